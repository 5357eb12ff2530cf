"""Which choice of an edited question is which choice of the question before the edit.

An answer is stored with its choice's id. A question's first ids are its indexes, and an edit never gives an
id to another choice.
"""

from __future__ import annotations

import secrets
from collections.abc import Callable, Hashable, Sequence
from typing import NamedTuple

import msgspec

from app.learn.tasks.free_answers import as_text

MAX_REMOVED = 100


class Choice(NamedTuple):
    id: str
    words: str


class Choices(msgspec.Struct, frozen=True, omit_defaults=True):
    offered: tuple[Choice, ...]
    removed: tuple[Choice, ...] = ()
    """Answers keep these, and one that is offered again gets its answers back."""

    @classmethod
    def first(cls, words: Sequence[str]) -> Choices:
        return cls(tuple(Choice(str(index), it) for index, it in enumerate(words)))

    @property
    def ids(self) -> list[str]:
        return [it.id for it in self.offered]

    def place_of(self, id: str) -> tuple[int, str]:
        """Return a choice's index and words. That of a removed choice lies beyond the offered ones."""
        known = (*self.offered, *self.removed)
        return next(((i, it.words) for i, it in enumerate(known) if it.id == id), (len(known), ""))

    def edited(self, words: Sequence[str], hints: Sequence[str]) -> Choices:
        """Return the choices with these words. Each is the earlier choice with the same words, or else the
        one whose id is its hint, or else new."""
        known = (*self.offered, *self.removed)
        found = _pair(known, [Choice(*it) for it in zip(hints, words, strict=True)])
        offered = tuple(Choice(found.get(i) or secrets.token_hex(4), it) for i, it in enumerate(words))
        return Choices(offered, tuple(it for it in known if it.id not in found.values())[:MAX_REMOVED])

    def guess_hints(self, words: Sequence[str], key_before: int | None, key: int | None) -> list[str]:
        """Return hints for an edit that has none. A reworded key stays the key, and another choice is the one
        that was at its index. So no guess gives a point to a student whose answer was wrong."""
        hints = [*self.ids, *[""] * len(words)][: len(words)]
        if key is not None and key_before is not None and key != key_before:
            hints = ["" if index == key_before else id for index, id in enumerate(hints)]
            hints[key] = self.ids[key_before]
        return hints


CLUES: tuple[Callable[[Choice], Hashable], ...] = (
    lambda it: (it.id, as_text(it.words)),  # tells apart choices that have the same words
    lambda it: as_text(it.words),
    lambda it: it.id,
)


def _pair(known: Sequence[Choice], wanted: Sequence[Choice]) -> dict[int, str]:
    """Map indexes in `wanted` to ids in `known`, each of which is used once."""
    found: dict[int, str] = {}
    for clue in CLUES:
        for index, choice in enumerate(wanted):
            free = (it.id for it in known if it.id not in found.values() and clue(it) == clue(choice))
            if index not in found and (id := next(free, None)):
                found[index] = id
    return found
