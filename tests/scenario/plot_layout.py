"""Checks the text of PDF figures by the boxes that pdftotext measures in the finished files.

Usage: plot_layout.py FILE.pdf...   Each figure's gnuplot script must lie beside it.
"""

import html
import itertools
import pathlib
import re
import subprocess
import sys
from typing import Iterator, NamedTuple

# A box includes the font's line spacing, so boxes may share this many points without touching ink.
SLACK_PT = 0.5
QUOTED = r"""('[^'\n]*'|"[^"\n]*")"""


class Word(NamedTuple):
    text: str
    left: float
    top: float
    right: float
    bottom: float


def read_page(pdf: pathlib.Path) -> tuple[float, float, list[Word]]:
    page = subprocess.run(["pdftotext", "-bbox", pdf, "-"], check=True, capture_output=True,
                          encoding="utf-8").stdout
    (width, height), = re.findall(r'<page width="([\d.]+)" height="([\d.]+)"', page)
    words = [Word(html.unescape(text), *map(float, box)) for *box, text in re.findall(
        r'<word xMin="(.*?)" yMin="(.*?)" xMax="(.*?)" yMax="(.*?)">(.*?)</word>', page)]
    return float(width), float(height), words


def overlap(a: Word, b: Word) -> bool:
    return (min(a.right, b.right) - max(a.left, b.left) > SLACK_PT
            and min(a.bottom, b.bottom) - max(a.top, b.top) > SLACK_PT)


def unquoted(literal: str) -> str:
    if literal.startswith("'"):
        return literal[1:-1]
    return re.sub(r"\\([0-7]{3})", lambda escape: chr(int(escape[1], 8)), literal[1:-1])


def scripted_words(script: str) -> set[str]:
    """The words of all labels, legend entries and named tics that the script asks for."""
    texts = re.findall(r"(?:set [xy]?label(?: \d+)?|title) " + QUOTED, script)
    for tics in re.findall(r"set ytics scale 0 \((.*)\)", script):
        texts += [text.replace("%%", "%") for text in re.findall(QUOTED, tics)]
    return {word for text in texts for word in unquoted(text).split()}


def faults(pdf: pathlib.Path) -> Iterator[str]:
    width, height, words = read_page(pdf)
    wanted = scripted_words(pdf.with_suffix(".gp").read_text(encoding="utf-8"))
    if not wanted:
        yield "the script has no text"
    for word in words:
        if word.left < 0 or word.top < 0 or word.right > width or word.bottom > height:
            yield f"`{word.text}` leaves the page"
        # pdftotext joins labels that touch, such as the tics 1000 and 2000.
        if word.text not in wanted and re.fullmatch(r"\d{7,}|[\d.]*\.\d*\.[\d.]*|[\d:]{9,}",
                                                    word.text):
            yield f"tic labels run together: `{word.text}`"
    for a, b in itertools.combinations(words, 2):
        if overlap(a, b):
            yield f"`{a.text}` overlaps `{b.text}`"
    # pdftotext omits what lies wholly outside the page.
    for text in sorted(wanted - {word.text for word in words}):
        yield f"`{text}` is missing, cut or joined to another word"


def main() -> int:
    bad = 0
    for pdf in map(pathlib.Path, sys.argv[1:]):
        found = list(faults(pdf))
        if found:
            print(f"{pdf}: {len(found)} faults: {'; '.join(found[:4])}")
            bad += 1
    print(f"{bad} of {len(sys.argv) - 1} figures have faults")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
