"""Which encoding a text file is in. `static/js/core/textfile.js` has the same rule for the browser."""

from __future__ import annotations

import re
from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from collections.abc import Iterator
from functools import cache
from itertools import islice

from app.sim.errors import Refused


@cache
def _hanzi(encoding: str, first: int, last: int, low: int) -> frozenset[str]:
    """Return the Chinese characters whose first byte is `first` to `last`, and whose second is at least
    `low`."""
    pairs = [bytes((a, b)) for a in range(first, last + 1) for b in range(low, 0xFF)]
    return frozenset(c for pair in pairs for c in pair.decode(encoding, "ignore") if "一" <= c <= "鿿")


def _characters_between(first: str, last: str) -> frozenset[str]:
    return frozenset(map(chr, range(ord(first), ord(last) + 1)))


PUNCTUATION = frozenset("—‘’“”…、。《》！（），：；？")
COMMON = ("gb18030", 0xB0, 0xD7, 0xA1)
"""Level 1 of GB 2312: the 3,755 most frequent characters, in the order of their pronunciation."""
S_TO_Z = ("gb18030", 0xC9, 0xD7, 0xA1)
"""The last third of them. Korean in EUC-KR has its syllables in the place of the other two."""
WITHOUT_S_TO_Z = 10
"""So many Chinese characters without one of those are no Chinese text."""
_FOREIGN = re.compile(r"[^\x00-\x7f]+")
ENOUGH = 20_000
NEVER = _characters_between("\ue000", "\uf8ff") | _characters_between("︐", "︙")
"""Private characters, and vertical forms that some decoders have in the place of a few of them."""
KANA = _characters_between("ぁ", "ヿ")


def _probable_encodings() -> Iterator[tuple[str, str, frozenset[str], float]]:
    """Yield the encodings that an unreadable text probably has. Each comes with Python's name for the variant
    that Windows and browsers use, its usual characters, and the least share of these in a text."""
    yield "Shift_JIS", "cp932", KANA, 0.3
    yield "EUC-JP", "euc-jp", KANA, 0.3
    yield "EUC-KR", "cp949", _characters_between("가", "힣"), 0.75
    yield "Big5", "big5hkscs", _hanzi("big5", 0xA4, 0xC6, 0x40) | PUNCTUATION, 0.75


def decode_text(data: bytes, name: str) -> str:
    """Decode the text of a file: UTF-8, UTF-16, or GB 18030 if that gives common Chinese characters.

    Most bytes mean something in every old encoding, so no other encoding is guessed. Raises Refused, which
    calls the file `name` and says which encoding it probably has.
    """
    text = _decode_or_none(data, _utf_16(data) or "utf-8-sig")
    if text is None and b"\0" not in data:
        text = _decode_or_none(data, "gb18030")
        if text is None or not _is_chinese(_foreign_characters(text)):
            raise _refusal(data, name)
    if text is None or "\0" in text:
        raise Refused("file-binary", path=name)
    return text


def _decode_or_none(data: bytes, encoding: str) -> str | None:
    try:
        return data.decode(encoding)
    except UnicodeError:
        return None


def _utf_16(data: bytes) -> str | None:
    """Return the text's UTF-16 encoding, or None, by its byte-order mark or by the zeros beside its ASCII
    characters."""
    if data.startswith((BOM_UTF16_LE, BOM_UTF16_BE)):
        return "utf-16"
    zeros = data[::2].count(0), data[1::2].count(0)
    return None if zeros == (0, 0) else "utf-16-be" if zeros[0] > zeros[1] else "utf-16-le"


def _foreign_characters(text: str) -> str:
    """Return the first characters that are not ASCII. They are enough to tell the encoding of a text of any
    length."""
    return "".join(found[0] for found in islice(_FOREIGN.finditer(text), ENOUGH))[:ENOUGH]


def _share(text: str, usual: frozenset[str]) -> float:
    """Return the share of the text's East Asian characters that are among the usual ones."""
    found = [c for c in text if c in usual or c >= "ぁ"]
    return sum(c in usual for c in found) / len(found) if found else 0


def _is_chinese(text: str) -> bool:
    hanzi = [c for c in text if "一" <= c <= "鿿"]
    korean = len(hanzi) >= WITHOUT_S_TO_Z and _hanzi(*S_TO_Z).isdisjoint(hanzi)
    return _share(text, _hanzi(*COMMON) | PUNCTUATION) >= 0.5 and not korean and NEVER.isdisjoint(text)


def _refusal(data: bytes, name: str) -> Refused:
    """Return why the file cannot be read: the first line that is not UTF-8 if most of it is, else the likely
    encoding."""
    text = data.decode("utf-8", "replace")
    wrong = text.count("\ufffd")
    if len(text) - len(text.encode("ascii", "ignore")) > 2 * wrong:
        return Refused("file-damaged", path=name, line=text[: text.index("\ufffd")].count("\n") + 1)
    likely = (
        encoding
        for encoding, codec, usual, least in _probable_encodings()
        if _share(_foreign_characters(_decode_or_none(data, codec) or ""), usual) >= least
    )
    return Refused("file-encoding", path=name, encoding=next(likely, "Windows-1252"))
