"""Finds the question in an assistant's reply (`instructions.py`), among code fences and remarks."""

from __future__ import annotations

import re
from itertools import pairwise
from typing import NamedTuple

from app.learn.practice.typed.lines import plain

KIND_LINE = re.compile(r"[\s>*#]*(?:kind|题型)[\s*]*:[\s*]*([a-z-]{1,40})[\s*.]*", re.I)
END_LINE = re.compile(r"[\s>*]*end[\s*.]*", re.I)
FENCE = re.compile(r"[\s>]*(?:```|~~~)[`~]* ?\w{0,20}\s*")
UNSUPPORTED = r"^unsupported ?:.*"
"""With this, an assistant passes on what no form can say."""


class Transcript(NamedTuple):
    kind: str
    """As the reply names it. Empty for a code block that names none."""
    lines: range
    """Its lines in the reply, from 1."""


def is_frame(line: str) -> bool:
    """Return whether a line only says where a transcript begins or ends."""
    return bool(FENCE.fullmatch(line) or END_LINE.fullmatch(plain(line)) or KIND_LINE.fullmatch(plain(line)))


def transcripts_in(text: str) -> list[Transcript]:
    """Return each block from `kind: NAME` to `end`. Copying often loses the fences, so they are optional."""
    lines = text.splitlines()
    frames = [number for number, line in enumerate(lines, start=1) if is_frame(line)]
    found = []
    for start in frames:
        if named := KIND_LINE.fullmatch(plain(lines[start - 1])):
            first = start + 1 + bool(lines[start:] and FENCE.fullmatch(lines[start]))
            end = next((it for it in frames if it >= first), len(lines) + 1)
            found.append(Transcript(named[1].lower(), range(first, end)))
    return found


def parts_of(text: str) -> list[str]:
    """Cut a reply of several blocks after each, so that a remark stays with the block that it introduces."""
    lines = text.splitlines()
    ends = [it.lines.stop for it in transcripts_in(text)[:-1]]
    cuts = [0, *(it - bool(KIND_LINE.fullmatch(plain(lines[it - 1]))) for it in ends), len(lines)]
    return ["\n".join(lines[start:end]) for start, end in pairwise(cuts)] if ends else []


def code_block_in(text: str) -> Transcript | None:
    """Return the text's code block, if it has exactly one."""
    fences = [number for number, line in enumerate(text.splitlines(), start=1) if FENCE.fullmatch(line)]
    return Transcript("", range(fences[0] + 1, fences[1])) if len(fences) == 2 else None
