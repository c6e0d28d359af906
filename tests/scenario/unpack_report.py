"""Saves the configurations of a report, and prints its commands. Usage: unpack_report.py PAGE

SPDX-License-Identifier: GPL-3.0-or-later
"""

import html
import re
import sys
from pathlib import Path

page = Path(sys.argv[1]).read_text()
for name, text in re.findall(r'(?s)\(([\w-]+\.ini)\)</summary>\s*<pre>(.*?)</pre>', page):
    Path(name).write_text(html.unescape(text))
print(html.unescape(re.findall(r'(?s)id="reproduce".*?<pre>(.*?)</pre>', page)[0]))
