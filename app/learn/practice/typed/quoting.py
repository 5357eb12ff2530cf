"""Finds the author's own words for a piece of text that has been respelled."""

from __future__ import annotations

import re
from collections.abc import Sequence
from difflib import SequenceMatcher

from app.learn.practice.typed.lines import CELL, plain
from app.learn.practice.typed.words import HAN

TOKEN = re.compile(rf"(?:(?!{HAN})[^\W_])+|\S")
CLAUSE_ENDS = {*",;.:?|"}
GAP = " … "
"""Stands between the pieces of a line that were not read."""
BETWEEN_SENTENCES = re.compile(r"(?<=[。？！])(?![”）])|(?<=[^\d][.?!]) +(?=[A-Z(])")


def sentences_with(unread: Sequence[str], line: str) -> list[str]:
    """Return the sentences that have any of these words, or the whole line if some span two of them."""
    sentences = BETWEEN_SENTENCES.split(line.strip())
    pieces = [piece for it in unread for piece in it.split(GAP)]
    if not all(any(piece in it for it in sentences) for piece in pieces):
        return [line.strip()]
    return [it.strip() for it in sentences if any(piece in it for piece in pieces)]


def quoted(words: str, number: int, typed: Sequence[str]) -> tuple[int, str]:
    """Return the line and the stretch of it from which `words` were made. They were read in line `number`,
    but a table whose columns are nodes has been turned, so there they may come from any row."""
    if words in typed[number - 1]:
        return number, words
    rows = [at for at, it in enumerate(typed, start=1) if CELL.search(it)]
    found = {at: _stretch(words, typed[at - 1]) for at in [number, *(rows if number in rows else ())]}
    best = max(found, key=lambda at: found[at][0])
    return best, found[best][1]


def _stretch(words: str, line: str) -> tuple[int, str]:
    """Return how many characters agree, and where. An end that was respelled reaches as far as its clause."""
    tokens = [*TOKEN.finditer(line)]
    ours, theirs = TOKEN.findall(words.lower()), [plain(it[0]).strip().lower() for it in tokens]
    blocks = SequenceMatcher(None, ours, theirs, autojunk=False).get_matching_blocks()
    blocks = [
        it for it in blocks if any(map(str.isalnum, ours[it.a : it.a + it.size])) or it.size == len(ours)
    ]
    if not blocks:
        return 0, line.strip()
    first, last = blocks[0], blocks[-1]
    start, end = first.b, last.b + last.size
    while first.a and start and theirs[start - 1] not in CLAUSE_ENDS:
        start -= 1
    while last.a + last.size < len(ours) and end < len(theirs) and theirs[end] not in CLAUSE_ENDS:
        end += 1
    agreeing = sum(len(word) for it in blocks for word in ours[it.a : it.a + it.size])
    return agreeing, line[tokens[start].start() : tokens[end - 1].end()]
