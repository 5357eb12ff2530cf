"""Turns the bytes of a user's file into text."""

from __future__ import annotations

import sys

from app.sim.errors import Refused

ENCODINGS = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "gb18030", "cp1252")
"""With each further encoding, some short lists of names in these are misread. So a file gets only one
more: the code page of its user's language."""
CODE_PAGES = {
    "big5hkscs": ("zh-tw", "zh-hk", "zh-mo", "zh-hant"),
    "cp874": ("th",),
    "cp932": ("ja",),
    "cp949": ("ko",),
    "cp1250": ("bs", "cs", "hr", "hu", "pl", "ro", "sk", "sl", "sq", "sr-latn"),
    "cp1251": ("be", "bg", "kk", "ky", "mk", "mn", "ru", "sr", "uk"),
    "cp1253": ("el",),
    "cp1254": ("az", "tr"),
    "cp1255": ("he",),
    "cp1256": ("ar", "fa", "ur"),
    "cp1257": ("et", "lt", "lv"),
}
"""What Windows saves text in, with the beginnings of these languages' tags."""
IN_BROWSER = sys.platform == "emscripten"
"""There, the program's files and the page's requests are all UTF-8, and chardet would be a download."""


def code_page_of(languages: str) -> str:
    """Return the code page for an Accept-Language header, or "" if ENCODINGS has it. The first language
    decides that is not `en` or plain `zh`: many browsers prefer English, and pages put their own first."""
    tags = (it.partition(";")[0].strip() for it in languages.lower().split(","))
    tag = next((it for it in tags if it != "zh" and it.partition("-")[0] != "en"), "")
    fitting = (page for page, starts in CODE_PAGES.items() for it in starts if f"{tag}-".startswith(f"{it}-"))
    return next(fitting, "")


def detect_encoding(data: bytes, code_page: str = "") -> str | None:
    """Return the encoding of a file that begins like this, or None if it is not text. ASCII counts as UTF-8,
    because only the first 200 kB are examined."""
    import chardet  # a browser downloads it at this moment: app/site/fetched_chardet.py

    candidates = {*ENCODINGS, code_page} - {""}
    if code_page == "cp1254":
        candidates.remove("cp1252")  # it differs only in rare letters, which would stand for Turkish ones
    found = chardet.detect(data, include_encodings=candidates, compat_names=False, prefer_superset=False)
    return "utf-8" if found["encoding"] == "ascii" else found["encoding"]


def decode_text(data: bytes, name: str, code_page: str = "") -> str:
    """Return the text of a file. Raises Refused, which calls the file `name`."""
    encoding = "utf-8" if IN_BROWSER else detect_encoding(data, code_page)
    if encoding is None:
        raise Refused("file-binary", path=name)
    try:
        return data.decode(encoding)
    except UnicodeError:
        raise Refused("file-encoding", path=name) from None
