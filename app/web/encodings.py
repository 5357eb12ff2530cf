"""Tells a page the encoding of a file that its visitor has picked (static/js/core/textfile.js)."""

from codecs import BOM_UTF16_BE

from fastapi import APIRouter, Request
from pydantic import Base64Bytes

from app.rendering.language import code_page
from app.sim.encoding import detect_encoding
from app.web.dependencies import Strict

router = APIRouter(include_in_schema=False)

LABELS = {"utf-8-sig": "utf-8", "utf-16-le": "utf-16le", "utf-16-be": "utf-16be"}
LABELS |= {"big5hkscs": "big5", "cp874": "windows-874", "cp932": "shift_jis", "cp949": "euc-kr"}
"""The names that a browser's TextDecoder knows, where they differ from Python's."""


class FileStart(Strict):
    data: Base64Bytes


@router.post("/api/encoding")
def encoding_of(start: FileStart, request: Request) -> dict[str, str | None]:
    """Return the encoding of a file that begins with these bytes, or null if it is not text."""
    encoding = detect_encoding(start.data, code_page(request))
    if encoding == "utf-16" and start.data.startswith(BOM_UTF16_BE):
        encoding = "utf-16-be"  # to a TextDecoder, "utf-16" means little-endian whatever the mark says
    return {"encoding": encoding and LABELS.get(encoding, encoding)}
