# The figure of draft.sh: loss against load, with 95 % confidence intervals. draft.sql writes the file `curves`.
# SPDX-License-Identifier: GPL-3.0-or-later
set terminal svg size 840,400 dynamic noenhanced font 'sans-serif,13' background '#ffffff'
set output 'draft.svg'
set border 3
set xlabel 'load, %' offset 0, 0.7
set ylabel 'loss, %' offset 1.5, 0
set xrange [57:113]
set yrange [0.1:100]
set logscale y
set xtics 10 nomirror out
set ytics nomirror out
set grid ytics linetype 1 linecolor '#e0e0e0'
set key Left reverse samplen 2
set errorbars 0.5
set xtics offset 0, 0.3

# The rank is that of table `variant` in draft.sql.
of(rank) = sprintf("< awk '$1 == %d' curves", rank)
bars = 'using 2:3:4:5 with yerrorlines'
curve = bars . ' linewidth 1.5 pointsize 0.8'
static = "pt 7 lc '#555555' title 'static DHAAD'"
timer = "pt 5 lc '#d55e00' title 'decides on timers'"
update = "pt 9 lc '#0072b2' title 'decides at Binding Updates'"

set multiplot layout 1,3 margins 0.08, 0.99, 0.35, 0.9 spacing 0.03
set key at graph 0, screen 0.21 left top
set title 'the draft, without DAD' offset 0, -0.5
plot of(1) @curve @static, of(4) @curve @timer, of(5) @curve @update

unset ylabel
set format y ''
set title 'repaired (hybrid:safe)'
plot of(1) @curve @static, of(6) @curve @timer, of(7) @curve @update

# The curve of fair is thin and has large rings, because it nearly coincides with that of hybrid:tuned.
set title 'alternatives'
plot of(1) @curve @static, \
     of(9) @curve pt 11 lc '#cc79a7' title 'assign:round-robin', \
     of(8) @curve pt 13 lc '#009e73' title 'hybrid:tuned', \
     of(10) @bars linewidth 0.7 pointsize 1.3 pt 6 lc '#000000' title 'fair'
unset multiplot
