"""The record of what people have pressed, which Undo, Back, links and classes read.

An *action* is all the commands of one press. A *departure* is a press that has left a branch: *Start over*,
*Compare* or *Back to the room*. A branch has a tuple of both, the oldest first, beside its journal.
"""

import hashlib
from collections.abc import Iterable
from typing import Any

import msgspec

from app.rooms import wire

MAX_ACTIONS = 1_000
MAX_MARK_CHARS = 200_000
"""The commands in all marks of a branch. Beyond either limit, its oldest actions are forgotten."""


class Left(msgspec.Struct, frozen=True, omit_defaults=True):
    """What a departure has left."""

    at: wire.At
    marks: tuple[wire.Mark, ...] | None = None
    """Those that were waiting there."""
    room_branch: str = ""
    """The room's branch, if the departure has replaced it."""


class Action(msgspec.Struct, frozen=True, omit_defaults=True):
    id: str
    author: str
    seq: int
    """The event before its first command, or at which a departure has arrived."""
    time: int
    tab: tuple[str, str]
    marks: tuple[wire.Mark, ...] = ()
    origin: wire.Origin | None = None
    left: Left | None = None

    def describe(self) -> dict[str, Any]:
        """Return what its author is sent."""
        fields = {"id": self.id, "seq": self.seq, "time": self.time, "tab": self.tab, "marks": self.marks}
        return (
            fields | ({"origin": self.origin} if self.origin else {}) | ({"left": True} if self.left else {})
        )


Actions = tuple[Action, ...]


def author_of(tab: str) -> str:
    """Return the name under which a tab's actions and copies are stored. The tab's own name is a secret."""
    return hashlib.sha256(tab.encode()).hexdigest()[:32] if tab else ""


def inherited(actions: Actions, fork_seq: int) -> Actions:
    """Return those that have happened on a branch that forks after this event."""
    return tuple(it for it in actions if it.seq < fork_seq or (it.left and it.seq == fork_seq))


def within_limits(actions: Iterable[Action], oldest_event: int) -> Actions:
    """Return the latest ones that fit the limits, and whose moments are still in the history."""
    kept: list[Action] = []
    chars = 0
    for action in reversed(list(actions)):
        chars += sum(len(text) for mark in action.marks for text in mark.commands)
        is_trimmed = action.left is None and action.seq + 1 < oldest_event
        if is_trimmed or len(kept) == MAX_ACTIONS or (kept and chars > MAX_MARK_CHARS):
            break
        kept.append(action)
    return tuple(reversed(kept))


def with_origin(actions: Actions, origin: wire.Origin | None) -> Actions:
    """Give the last action the origin of its story. Return the same tuple if that changes nothing."""
    if origin is None or not origin.actions:
        return actions
    i = next((i for i in reversed(range(len(actions))) if actions[i].left is None), None)
    if i is None or origin == actions[i].origin or origin.since < actions[i].seq:
        return actions
    return (*actions[:i], msgspec.structs.replace(actions[i], origin=origin), *actions[i + 1 :])


def count_shared(one: Actions, other: Actions) -> int:
    """Return the length of their common beginning."""
    differing = (i for i, (a, b) in enumerate(zip(one, other, strict=False)) if a is not b)
    return next(differing, min(len(one), len(other)))
