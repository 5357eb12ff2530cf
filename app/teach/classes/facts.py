"""A fact is who said an event and when. This is how it is stored."""

from __future__ import annotations

import msgspec

from app.teach.classes.events import (
    LEAD,
    Came,
    Event,
    Explain,
    Extend,
    Late,
    Moderate,
    Place,
    Record,
    Release,
    TimeUp,
    Watched,
    Went,
    Withhold,
)

FLEETING = (Came, Place, Record, Explain)
"""What is true only while somebody is there; never stored."""

ADDED_TO_FORMAT = (Extend, Late, TimeUp)
"""Events that the first version of database format 8 does not know. They are stored in a field that it
ignores, beside an event that changes nothing, so it can still open the class."""
MODERATION = (Release, Withhold, Moderate)
"""The same for the first version of format 10, in a further field."""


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
    by: str
    at: int
    event: Event
    present: tuple[str, ...] = ()
    added: Event | None = None
    moderated: bool = False
    moderation: Release | Withhold | Moderate | None = None
    watched: Watched | None = None
    """Added to format 13 in the same way."""


def pack(fact: Fact) -> bytes:
    added = fact.event if isinstance(fact.event, ADDED_TO_FORMAT) else None
    moderation = fact.event if isinstance(fact.event, MODERATION) else None
    watched = fact.event if isinstance(fact.event, Watched) else None
    event = Went(LEAD) if added or moderation or watched else fact.event
    return msgspec.json.encode(
        _Stored(fact.by, fact.at, event, fact.present, added, fact.moderated, moderation, watched)
    )


def unpack(data: bytes) -> Fact:
    it = msgspec.json.decode(data, type=_Stored)
    return Fact(it.by, it.at, it.watched or it.moderation or it.added or it.event, it.present, it.moderated)
