"""A fact is who said an event and when. This is how it is stored."""

from __future__ import annotations

import msgspec

from app.teach.classes.events import LEAD, Came, Event, Explain, Extend, Late, Place, Record, TimeUp, Went

FLEETING = (Came, Place, Record, Explain)
"""What is true only while somebody is there; never stored."""

ADDED_TO_FORMAT = (Extend, Late, TimeUp)
"""Events that the first version of database format 8 does not know. They are stored in a field that it
ignores, beside an event that changes nothing, so it can still open the class."""


class Fact(msgspec.Struct, frozen=True, array_like=True, omit_defaults=True):
    by: str
    at: int
    """Milliseconds of wall time since 1970."""
    event: Event
    present: tuple[str, ...] = ()
    """Students who were connected then: their attendance lasts until `at`. Older versions ignore it."""


class _Stored(Fact, frozen=True):
    added: Event | None = None


def pack(fact: Fact) -> bytes:
    if isinstance(fact.event, ADDED_TO_FORMAT):
        fact = _Stored(fact.by, fact.at, Went(LEAD), fact.present, fact.event)
    return msgspec.json.encode(fact)


def unpack(data: bytes) -> Fact:
    stored = msgspec.json.decode(data, type=_Stored)
    return Fact(stored.by, stored.at, stored.added or stored.event, stored.present)
