# Reduces an SVG of `mip6sim plot` to what it shows, for the pictures of the manual. The caption
# names the code version and the checksum depends on it, so both would change after any edit of the
# models. Usage: sed -E -f picture.sed FILE.svg
/^<metadata>.*<\/metadata>$/d
/^<!-- Written by mip6sim.* -->$/d
/^<desc>Produced by GNUPLOT/d
s/^[[:space:]]+//
/^$/d
