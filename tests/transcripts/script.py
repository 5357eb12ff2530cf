"""The input of a transcript: its lines that are not indented. tests/README.md has the syntax."""

from __future__ import annotations

import re
from dataclasses import dataclass

READ_SECONDS = 1.5
"""How long a press waits unless its line says otherwise. The longest wave of messages flies for 1.4 s."""
OPENING = re.compile(r"(?P<verb>open|class) (?P<what>.+?)(?P<phone> on a phone)?")
FOLLOWER = re.compile(r"(wall|phone):")
PRESS = re.compile(
    r'(?:at (?P<at>\d+|"[^"]+"|end|each|once)|then)(?: \+(?P<seconds>[\d.]+))?: '
    r"(?P<verb>forward|press|click|key|nothing|restart the server) ?(?P<what>.*)"
)


@dataclass(frozen=True)
class Press:
    line: str
    at: str
    """A number, quoted words, `end`, `each`, `once`, or nothing for `then`."""
    seconds: float
    verb: str
    what: str

    @classmethod
    def of(cls, line: str) -> Press:
        found = PRESS.fullmatch(line)
        if not found:
            raise ValueError(f"This is no press: {line}")
        at = found["at"] or ""
        seconds = 0 if at == "once" else float(found["seconds"] or READ_SECONDS)
        return cls(line, at, seconds, found["verb"], found["what"])


@dataclass(frozen=True)
class Script:
    comments: list[str]
    opening: re.Match[str]
    presses: list[Press]
    followers: list[str]

    @classmethod
    def of(cls, text: str) -> Script:
        lines = [line for line in text.splitlines() if line and not line.startswith(" ")]
        first, *rest = [line for line in lines if not line.startswith("#")]
        opening = OPENING.fullmatch(first)
        if not opening:
            raise ValueError(f"A transcript begins with `open` or `class`, and not with: {first}")
        return cls(
            [line for line in lines if line.startswith("#")],
            opening,
            [Press.of(line) for line in rest if not FOLLOWER.fullmatch(line)],
            [line.removesuffix(":") for line in rest if FOLLOWER.fullmatch(line)],
        )
