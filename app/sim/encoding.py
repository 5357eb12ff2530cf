"""Turns the bytes of a user's file into text."""

from __future__ import annotations

import sys

from app.sim.errors import Refused

ENCODINGS = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "gb18030", "cp1252")
"""With each further encoding, some short lists of names in these are misread."""
IN_BROWSER = sys.platform == "emscripten"
"""There, the program's files and the page's requests are all UTF-8, and chardet would be a download."""


def detect_encoding(data: bytes) -> str | None:
    """Return the encoding of a file that begins like this, or None if it is not text. ASCII counts as UTF-8,
    because only the first 200 kB are examined."""
    import chardet  # a browser downloads it at this moment: app/site/fetched_chardet.py

    found = chardet.detect(data, include_encodings=ENCODINGS, compat_names=False, prefer_superset=False)
    return "utf-8" if found["encoding"] == "ascii" else found["encoding"]


def decode_text(data: bytes, name: str) -> str:
    """Return the text of a file. Raises Refused, which calls the file `name`."""
    encoding = "utf-8" if IN_BROWSER else detect_encoding(data)
    if encoding is None:
        raise Refused("file-binary", path=name)
    try:
        return data.decode(encoding)
    except UnicodeError:
        raise Refused("file-encoding", path=name) from None
