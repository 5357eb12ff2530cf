"""A three-way merge of plans, for a teacher who has one open in several windows.

`base` is the plan as a window has last seen it, `mine` what that window has made of it, and `theirs` what is
stored by now. Merging the same change a second time changes nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass
from typing import Any, Literal, TypeVar

import msgspec

from app.sim.errors import Refused
from app.teach.classes.plan import MAX_NOTE_CHARS, MAX_PART_MINUTES, Plan, read_plan

T = TypeVar("T")
Side = Literal["mine", "theirs"]
Fields = dict[str, Any]
"""A part as JSON, without its defaults."""

ANNOTATIONS = ("minutes", "hidden", "hide", "notes")
TRANSLATED = ("text", "explanation")
"""These two groups are merged field by field. A part's other fields depend on each other, as the right
answer does on the choices, so they all come from one side."""


@dataclass(frozen=True)
class Merged:
    plan: Plan
    origins: list[int | None]
    """For each part, its index in `mine`, if it is there."""


def merge_plans(base: Plan, mine: Plan, theirs: Plan, prefer: Side | None = None) -> Merged:
    """Return a plan with the changes of both sides. Where they contradict each other, `prefer` decides;
    without it, this raises Refused."""
    if theirs in (base, mine):
        return Merged(mine, list(range(len(mine.parts))))
    merge = _Merge(prefer)
    old, own, other = (msgspec.to_builtins(it.parts) for it in (base, mine, theirs))
    sides = _identified(old, old), _identified(old, own), _identified(old, other)
    parts = merge.parts(*sides) or merge.conflict(*sides[1:])
    plan = {
        "version": mine.version,
        "title": _by_key(merge.value, base.title, mine.title, theirs.title),
        "parts": list(parts.values()),
        "home": merge.value(base.home, mine.home, theirs.home),
    }
    indexes = {id: index for index, id in enumerate(sides[1])}
    return Merged(read_plan(plan), [indexes.get(id) for id in parts])


def merge_notes(base: str, mine: str, theirs: str) -> str:
    """Return a note that keeps the words of both sides. Raises Refused if that is too long."""
    if theirs == base:
        return mine
    if mine == base or f"\n{mine}\n" in f"\n{theirs}\n" or not mine:
        return theirs
    # A side that goes on typing replaces its own earlier lines.
    others = f"\n{theirs}\n".replace(f"\n{base}\n", "\n", 1).strip() if base else theirs
    both = mine if mine.startswith(others) else f"{others}\n{mine}"
    if len(both) > MAX_NOTE_CHARS:
        raise Refused("plan-notes-long", limit=MAX_NOTE_CHARS)
    return both


@dataclass(frozen=True)
class _Merge:
    prefer: Side | None

    def conflict(self, mine: T, theirs: T) -> T:
        if self.prefer is None:
            raise Refused("plan-conflict")
        return mine if self.prefer == "mine" else theirs

    def value(self, base: T, mine: T, theirs: T) -> T:
        if mine == base:
            return theirs
        return mine if theirs in (base, mine) else self.conflict(mine, theirs)

    def parts(self, *sides: dict[Hashable, Fields]) -> dict[Hashable, Fields]:
        common = set(sides[0]).intersection(*sides[1:])
        order = self.value(*([id for id in side if id in common] for side in sides))
        for side in reversed(sides[1:]):
            place = 0
            for id in side:
                if id not in order:
                    order.insert(place, id)
                place = order.index(id) + 1
        merged = {id: self.part(*(side.get(id, {}) for side in sides)) for id in order}
        return {id: part for id, part in merged.items() if part}

    def part(self, *sides: Fields) -> Fields:
        """Merge one part. A side that lacks it has no fields."""
        if not all(sides):
            return self.value(*sides)
        rest = self.value(*(_without(it, *ANNOTATIONS, *TRANSLATED) for it in sides))
        fields = {
            **{name: _by_key(self.value, *(it.get(name, {}) for it in sides)) for name in TRANSLATED},
            "notes": _by_key(merge_notes, *(it.get("notes", {}) for it in sides)),
            "hidden": self.value(*(it.get("hidden", False) for it in sides)),
            "hide": self.hide(*(it.get("hide", ()) for it in sides)),
            "minutes": self.minutes(*sides),
        }
        return rest | {name: it for name, it in fields.items() if it or name in sides[1]}

    def hide(self, base: Sequence[str], mine: Sequence[str], theirs: Sequence[str]) -> Sequence[str]:
        kept = (set(mine) & set(theirs)) | ({*mine, *theirs} - set(base))
        return theirs if kept == set(theirs) else sorted(kept)

    def minutes(self, *sides: Fields) -> int:
        """Hiding a step shortens its part, so the changes of sides that hide different steps add up."""
        base, mine, theirs = (int(it["minutes"]) for it in sides)
        hidden, own, other = (set(it.get("hide", ())) for it in sides)
        if hidden == own == other:
            return self.value(base, mine, theirs)
        is_counted = own != hidden and own ^ hidden <= other ^ hidden
        return theirs if is_counted else max(1, min(MAX_PART_MINUTES, theirs + mine - base))


def _by_key(merge: Callable[..., Any], *sides: dict[Any, Any]) -> dict[Any, Any]:
    merged = {key: merge(*(it.get(key, "") for it in sides)) for key in sides[2] | sides[1]}
    return {key: value for key, value in merged.items() if value}


def _without(part: Fields, *names: str) -> Fields:
    return {name: value for name, value in part.items() if name not in names}


def _identified(base: Sequence[Fields], side: Sequence[Fields]) -> dict[Hashable, Fields]:
    """Return a side's parts in their order, by their indexes in `base`. A new part's id is its content."""
    found = _recognise(base, side)
    parts: dict[Hashable, Fields] = {}
    for index, part in enumerate(side):
        parts[found[index] if index in found else (_canonical(part), side[:index].count(part))] = part
    return parts


def _canonical(part: Fields) -> bytes:
    return msgspec.json.encode(part, order="sorted")


def _recognise(base: Sequence[Fields], side: Sequence[Fields]) -> dict[int, int]:
    """Map indexes in `side` to those in `base`. Parts have no ids, so each is known by its content, or else
    by its kind and the known part before it. One that stays in doubt counts as removed and added: a conflict
    is better than a note on the wrong slide."""
    found: dict[int, int] = {}
    for clue in CLUES:
        before = _unknown_by(clue, base, {index: index for index in found.values()})
        for key, indexes in _unknown_by(clue, side, found).items():
            if len(indexes) == len(before.get(key, ())):
                found.update(zip(indexes, before[key], strict=True))
    return found


Clue = Callable[[Fields, int], Hashable]
"""Describes a part that comes after the known part with this index in `base`."""
CLUES: tuple[Clue, ...] = (
    lambda part, _: _canonical(_without(part, *ANNOTATIONS)),
    lambda part, _: _canonical(part),
    lambda part, after: (after, _canonical(part)),
    lambda part, after: (after, part["kind"], part.get("lesson")),
)


def _unknown_by(clue: Clue, parts: Sequence[Fields], known: dict[int, int]) -> dict[Hashable, list[int]]:
    groups: dict[Hashable, list[int]] = {}
    after = -1
    for index, part in enumerate(parts):
        if index in known:
            after = known[index]
        else:
            groups.setdefault(clue(part, after), []).append(index)
    return groups
