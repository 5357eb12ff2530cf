"""The front end uses no API that the oldest supported browsers lack, unless it can do without.

APIs are known by their names. A plain word such as `.size` can't be told from our own names, and is not
checked. Newer methods of arrays, sets and iterators are refused by `lib` in tsconfig.json.
"""

import re
from pathlib import Path

from app.resources import STATIC

NEWER = set((Path(__file__).parent / "newer_apis.txt").read_text(encoding="utf-8").partition("\n")[2].split())
GUARDED = {
    "core/linebreaks.js": {"Intl.Segmenter"},
    "figure/board/closeup.js": {".showPopover"},
    "pages/search/query.js": {"Intl.Segmenter"},
    "room/panels/spacetimepaint.js": {".currentCSSZoom"},
}
"""These files check first that the browser has it. A call with `?.` needs no entry."""
COMMENT = re.compile(r"/\*\*.*?\*/|(?<=\s)// [^\n]*", re.DOTALL)
NAMES = [
    re.compile(it + r"\b(?!\?\.)")
    for it in (r"\b[A-Z]\w+\.\w+", r"(?<!this)\.[a-z]+[A-Z]\w*", r"(?<![\w.])\w+?[A-Z]\w*")
]


def newer_apis(source: str) -> set[str]:
    code = COMMENT.sub("", source)
    return {name for pattern in NAMES for name in pattern.findall(code)} & NEWER


def test_newer_apis_are_recognised():
    code = "el.checkVisibility(); Response.json(1); Object.groupBy(a); requestIdleCallback(f); e.newState"
    assert len(newer_apis(code)) == 5
    assert not newer_apis("el.checkVisibility?.(); answer.json(); AbortSignal.timeout(1); a.findLast(f)")


def test_scripts_need_no_newer_api():
    root = STATIC / "js"
    used = {it.relative_to(root).as_posix(): newer_apis(it.read_text("utf-8")) for it in root.rglob("*.js")}
    assert {file: names for file, names in used.items() if names} == GUARDED


def test_styles_have_the_prefixes_that_safari_needs():
    for file in (STATIC / "css").glob("*.css"):
        text = file.read_text("utf-8")
        for name in ("user-select:", "backdrop-filter:"):
            assert text.count(name) == 2 * text.count(f"-webkit-{name}"), file.name
