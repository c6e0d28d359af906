# The figure of draft.sh: loss against load, with 95 % confidence intervals. draft.sql writes the file `curves`.
# SPDX-License-Identifier: GPL-3.0-or-later
set terminal svg size 720,360 dynamic noenhanced font 'sans-serif,13' background '#ffffff'
set output 'draft.svg'
set border 3
set xlabel 'load, %'
set ylabel 'loss, %'
set xrange [57:113]
set yrange [0.1:100]
set logscale y
set xtics 10 nomirror out
set ytics nomirror out
set grid ytics linetype 1 linecolor '#e0e0e0'
set key outside right top Left reverse
set errorbars 0.5
set xtics offset 0, 0.3

# The rank is that of table `variant` in draft.sql.
of(rank) = sprintf("< awk '$1 == %d' curves", rank)
plot of(4) using 2:3:4:5 with yerrorlines lw 1.5 pt 8 lc '#d55e00' title 'timer reading, no DAD', \
     of(1) using 2:3:4:5 with yerrorlines lw 2.5 pt 7 lc '#555555' title 'static DHAAD', \
     of(6) using 2:3:4:5 with yerrorlines lw 1.5 pt 5 lc '#e69f00' title 'hybrid:safe', \
     of(5) using 2:3:4:5 with yerrorlines lw 1.5 pt 9 lc '#0072b2' title 'update reading, no DAD', \
     of(7) using 2:3:4:5 with yerrorlines lw 1.5 pt 13 lc '#009e73' title 'hybrid:tuned'
