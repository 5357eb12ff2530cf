"""A fact is who said an event and when. This is how it is stored."""

from __future__ import annotations

import msgspec

from app.teach.classes.events import (
    LEAD,
    Came,
    Event,
    Moderate,
    Place,
    Record,
    Release,
    Watched,
    Went,
    Withhold,
)

FLEETING = (Came, Place, Record)
"""What is true only while somebody is there; never stored."""


class Fact(msgspec.Struct, frozen=True):
    by: str
    at: int
    """Milliseconds of wall time since 1970."""
    event: Event
    present: tuple[str, ...] = ()
    """Students who were connected then: their attendance lasts until `at`. Older versions ignore it."""
    moderated: bool = False
    """The students' words that it would show to others wait for the lead: see moderation.py."""


class _Stored(msgspec.Struct, frozen=True, array_like=True, omit_defaults=True):
    """An event that was new to its database format has a field of its own, beside an `event` that changes
    nothing, so that servers of that format could still read the class."""

    by: str
    at: int
    event: Event
    present: tuple[str, ...] = ()
    added: Event | None = None
    """Of format 8."""
    moderated: bool = False
    moderation: Release | Withhold | Moderate | None = None
    """Of format 10."""
    watched: Watched | None = None
    """Of format 13, and the only one that is still written."""


def pack(fact: Fact) -> bytes:
    watched = fact.event if isinstance(fact.event, Watched) else None
    event = Went(LEAD) if watched else fact.event
    stored = _Stored(fact.by, fact.at, event, fact.present, moderated=fact.moderated, watched=watched)
    return msgspec.json.encode(stored)


def unpack(data: bytes) -> Fact:
    it = msgspec.json.decode(data, type=_Stored)
    return Fact(it.by, it.at, it.watched or it.moderation or it.added or it.event, it.present, it.moderated)
