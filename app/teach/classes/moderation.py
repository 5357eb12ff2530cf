"""What a student types (a name, a question, a free answer) waits for the lead before others see it.

Each fact says whether it was moderated, so a stored class shows again exactly what it has shown.
"""

from __future__ import annotations

from collections.abc import Container

from msgspec.structs import replace

from app.sim.errors import Refused
from app.teach.classes.events import (
    LEAD,
    Answer,
    Event,
    HandOver,
    Hide,
    Join,
    Late,
    Moderate,
    Reach,
    Release,
    Rename,
    Share,
    Withhold,
    Write,
)
from app.teach.classes.facts import Fact
from app.teach.classes.nicknames import is_made_up
from app.teach.classes.questions import change_question
from app.teach.classes.rules import Audience, apply, find_person, with_changed_person
from app.teach.classes.state import ClassState, Question


def needs_moderation(state: ClassState, by: str, event: Event) -> bool:
    """Return whether the event could show others some words that the lead wants to read first."""
    if not state.moderates:
        return False
    if isinstance(event, Join | Rename):
        return by != LEAD and not is_made_up(event.name)
    if isinstance(event, Answer | Late):
        return state.question is not None and state.question.kind == "text"
    return isinstance(event, Write | Share | Reach)


def moderate(before: ClassState, state: ClassState, fact: Fact) -> ClassState:
    """Return the class, to which the fact has been applied, with the students' words held or released."""
    match fact.event:
        case Join() | Rename() | Hide() | HandOver() as event:  # the lead has read a name to act on it
            return with_changed_person(state, state.people[event.person or fact.by], held=fact.moderated)
        case Answer() | Late() if fact.moderated and before.question and state.question:
            decided = _given(before.question) - before.question.held
            return change_question(state, held=_given(state.question) - decided)
        case Write() | Share() | Reach() if state.shares and not fact.moderated:
            return _with_written(state, _undecided(state), True)
    return state


def _given(question: Question) -> frozenset[str]:
    """Return the answers that a tally can show. A group keeps its words when their author answers anew."""
    return frozenset(question.grouped.values()).union(*(vote.values() for vote in question.votes))


def _undecided(state: ClassState) -> set[int]:
    return {it.id for it in state.written if it.released is None}


def _with_written(state: ClassState, ids: Container[int], released: bool) -> ClassState:
    written = (replace(it, released=released) if it.id in ids else it for it in state.written)
    return replace(state, written=tuple(written))


def _check_written(state: ClassState, ids: set[int]) -> None:
    if not ids <= {it.id for it in state.written}:
        raise Refused("class-no-question")


@apply.register
def _(event: Release, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    _check_written(state, set(event.written))
    people = {id: replace(find_person(state, id), held=False) for id in set(event.people)}
    state = _with_written(replace(state, people=state.people | people), set(event.written), True)
    if not event.answers:
        return state, Audience(public=True, at_once=True)
    if (question := state.question) is None:
        raise Refused("class-no-question")
    state = change_question(state, held=question.held.difference(event.answers))
    return state, Audience(public=True, at_once=True, people=tuple(question.answers))


@apply.register
def _(event: Withhold, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    _check_written(state, {event.written})
    return _with_written(state, {event.written}, False), Audience(public=True, at_once=True)


@apply.register
def _(event: Moderate, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Keep holding what waits already: the lead may have left it for a reason."""
    state = _with_written(state, _undecided(state), False)
    return replace(state, moderates=event.on), Audience(public=True, at_once=True)
