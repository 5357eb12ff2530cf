"""The text of a log in any encoding and with any line ends, also from an export, as lines of UTF-8."""

from __future__ import annotations

import codecs
import re

from app.operate.logs.exports import find_export
from app.operate.logs.pace import CLOCK
from app.sim.encoding import detect_encoding

PARTIAL = re.compile(
    rb"^(\S+ std(?:out|err)) P ((?:.*\n\S+ std(?:out|err) P )*.*\n\S+ std(?:out|err) F .*)", re.M
)
"""A line that a CRI runtime has written in parts."""
JOINT = re.compile(rb"\n\S+ std(?:out|err) [PF] ")


class Decoder:
    """A converter for one file, chosen by its first bytes."""

    def __init__(self, head: bytes) -> None:
        encoding = detect_encoding(head) or "utf-8"  # zeros and control characters can be damage
        text = head.decode(encoding, "replace")
        self._export = find_export(text)
        self.is_export = self._export is not None
        self._has_returns = "\r" in text and "\n" not in text
        self._is_plain = encoding == "utf-8" and not self._export and not self._has_returns
        self._decoder = codecs.getincrementaldecoder(encoding)("replace")

    def decode(self, data: bytes, *, is_last: bool = False) -> bytes:
        """Return the next piece of the file as plain lines."""
        if self._is_plain:
            return data
        text = self._decoder.decode(data, is_last)
        if self._has_returns:
            text = text.replace("\r", "\n")
        return (self._export.feed(text, is_last=is_last) if self._export else text).encode(errors="replace")


def join_partial_lines(block: bytes) -> bytes:
    """Join the parts of long lines. Empty lines take their places, so that others keep their numbers."""

    def join(found: re.Match[bytes]) -> bytes:
        line, count = JOINT.subn(b"", found[2])
        return found[1] + b" F " + line + b"\n" * count

    return PARTIAL.sub(join, block) if JOINT.search(block, 0, 20_000) and b" P " in block else block


def is_binary(head: bytes) -> bool:
    """Return whether a file that begins like this is no text. A log that was truncated while it was open
    begins with zeros."""
    rest = head.lstrip(b"\0")
    return detect_encoding(rest) is None and not CLOCK.search(rest)
