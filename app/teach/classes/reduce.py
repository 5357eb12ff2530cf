"""How a class goes on: a state and a fact make the next state, and say who must be told.

Nothing here waits, looks at a clock or rolls dice: what comes from outside is in the fact. Whatever cannot be
is refused with a sentence, and nothing has changed.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterable
from typing import Any

from msgspec.structs import replace

import app.teach.classes.ballots  # the rules of other events are registered in these modules
import app.teach.classes.detours
import app.teach.classes.homework.rules
import app.teach.classes.merging
import app.teach.classes.more_time
import app.teach.classes.questions
import app.teach.classes.results
import app.teach.classes.watched  # noqa: F401
from app.learn.tasks.free_answers import comparison_key
from app.sim.errors import Refused
from app.teach.classes.events import (
    LEAD,
    LONGEST_NAME,
    SERVER,
    Again,
    Ask,
    Assign,
    Attempted,
    Back,
    Begin,
    Came,
    Claim,
    Close,
    Cover,
    Deal,
    Decide,
    Demonstrate,
    Devices,
    Dismiss,
    End,
    Erase,
    Extend,
    Follow,
    GoLive,
    Group,
    Hand,
    HandOver,
    Hide,
    Homework,
    Improvise,
    Join,
    Lock,
    Lower,
    Merge,
    Moderate,
    Move,
    Place,
    Planned,
    Play,
    Pose,
    Present,
    Reach,
    Record,
    Release,
    Relink,
    Remove,
    Rename,
    Reopen,
    Resume,
    Reveal,
    Revise,
    Settle,
    Share,
    TakeBack,
    TimeUp,
    Try,
    Unlink,
    Warn,
    Watched,
    Went,
    Withdraw,
    Withhold,
)
from app.teach.classes.facts import Fact
from app.teach.classes.moderation import moderate
from app.teach.classes.moving import count_turn
from app.teach.classes.plan import VoicesPart
from app.teach.classes.rules import Audience, apply, find_person, with_changed_person
from app.teach.classes.state import ClassState, Person, Progress
from app.teach.classes.wording import one_line

MINUTE = 60_000
BY_THE_LEAD = (
    Begin, Ask, Close, Again, Reveal, Group, Cover, Dismiss, Lock, Back, HandOver, TakeBack, Hide, Remove,
    Lower, Settle, Share, Devices, Play, End, Homework, Resume, Reopen, Merge, Assign, Pose, Demonstrate,
    Extend, TimeUp, Release, Withhold, Moderate, Move, Present, Withdraw, Warn, Revise, Watched,
)  # fmt: skip
BY_THE_SERVER = (Join, Came, Went, Planned, Reach, Decide, Relink, Unlink, Deal, Erase, GoLive)
AFTER_THE_END = (Came, Went, Homework, Relink, Unlink, Merge, Assign, Extend, Erase, Settle, Watched)
DURING_HOMEWORK = (Join, Attempted, Rename, Lock, Remove)
BEGINNINGS = (Begin, Ask, Pose, Play, HandOver, Share, GoLive)
"""With the first of them people no longer wait for each other."""


def reduce(state: ClassState, fact: Fact) -> tuple[ClassState, Audience]:
    """Return the class after `fact`. Raises Refused when the fact is not allowed."""
    event = fact.event
    _check_speaker(state, fact.by, event)
    at_home = isinstance(event, DURING_HOMEWORK) and state.is_open(fact.at, fact.by)
    if state.ended and not (at_home or isinstance(event, AFTER_THE_END)):
        raise Refused("class-over")
    if isinstance(event, HandOver):
        _check_here(state, event.person)
    return _apply_fact(state, fact)


def _apply_fact(state: ClassState, fact: Fact) -> tuple[ClassState, Audience]:
    """Apply a fact that is known to be allowed. Its time becomes the time when its author was last seen, for
    a server that is killed records nobody's leaving."""
    if fact.present:
        state = state.with_attendance(fact.present, fact.at)
    applied, told = apply(fact.event, state, fact.by, fact.at)
    if applied.is_predicting and not state.is_predicting:
        applied, called = apply(Back(), applied, LEAD, fact.at)
        told = replace(called, people=(*told.people, *called.people))
    state = count_turn(state, moderate(state, applied, fact))
    if not state.begun and (isinstance(fact.event, BEGINNINGS) or state.progress.at > 0):
        state = replace(state if state.progress.is_timed else _with_clock(state, fact.at), begun=fact.at)
    person = state.people.get(fact.by)
    return (with_changed_person(state, person, last=fact.at) if person and not state.ended else state), told


def fold(state: ClassState, facts: Iterable[Fact]) -> ClassState:
    """Return the class after the facts that were kept. They are not judged again: they had been allowed, and
    who was there at the time is not kept."""
    for fact in facts:
        state, _ = _apply_fact(state, fact)
    return state


def _check_here(state: ClassState, person: str) -> None:
    found = find_person(state, person)
    if not found.is_connected:
        raise Refused("class-away", name=found.name)


def _check_speaker(state: ClassState, by: str, event: Any) -> None:
    if isinstance(event, BY_THE_SERVER):
        allowed = by == SERVER
    elif isinstance(event, BY_THE_LEAD):
        allowed = by == LEAD
    elif isinstance(event, Place | Improvise):
        allowed = by == (state.driver or LEAD)
    else:
        allowed = by in state.people or (by == LEAD and isinstance(event, Rename))
        if by in state.people and state.people[by].removed:
            raise Refused("class-removed")
    if not allowed:
        raise Refused("class-not-yours")


# --- people -----------------------------------------------------------------------------------------------


def clean_name(name: str) -> str:
    return one_line(name, LONGEST_NAME)


def check_name_is_free(state: ClassState, name: str) -> None:
    """Raise Refused if a student of the class has that name."""
    key = comparison_key(clean_name(name))
    if any(comparison_key(p.name) == key for p in state.people.values() if not p.removed):
        raise Refused("class-name-taken", name=clean_name(name))


def unique_name(state: ClassState, name: str, person: str) -> str:
    """Return the name for that student, with a number if another student has it: `Ada (2)`."""
    taken = {comparison_key(p.name) for p in state.students if p.id != person}
    cleaned = clean_name(name)
    if comparison_key(cleaned) not in taken:
        return name
    numbered = (f"{cleaned[: LONGEST_NAME - len(f' ({n})')].rstrip()} ({n})" for n in itertools.count(2))
    return next(each for each in numbered if comparison_key(each) not in taken)


@apply.register
def _(event: Join, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    if state.locked:
        raise Refused("class-locked")
    taken = sum(not p.removed for p in state.people.values())
    if taken >= state.seats:
        raise Refused("class-full", limit=state.seats)
    if event.person in state.people:
        raise Refused("class-name", name=event.person)
    name = clean_name(event.name)
    if not name:
        raise Refused("class-name", name=event.name)
    person = Person(event.person, name, event.lang, event.seat, joined=at, last=at, absent=state.ended)
    return replace(state, people={**state.people, person.id: person}), Audience(public=True)


@apply.register
def _(event: Relink, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    person = find_person(state, event.person)
    return with_changed_person(state, person, linked_seat=event.seat), Audience(lead=False)


@apply.register
def _(event: Unlink, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    for id in state.seats_of(event.person):
        state = with_changed_person(state, state.people[id], seat=event.salt, linked_seat="")
    return state, Audience(lead=False)


@apply.register
def _(event: Came, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    if event.person == LEAD:
        return replace(state, leads=state.leads + 1), Audience(public=True)
    person = find_person(state, event.person)
    return with_changed_person(state, person, links=person.links + 1), Audience(public=True)


@apply.register
def _(event: Went, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    if event.person == LEAD:
        return replace(state, leads=max(0, state.leads - 1)), Audience(public=True)
    person = state.people[event.person]
    last = person.last if state.ended else at
    return with_changed_person(state, person, links=max(0, person.links - 1), last=last), Audience(
        public=True
    )


@apply.register
def _(event: Rename, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    if by != LEAD and event.person not in ("", by):
        raise Refused("class-not-yours")
    person = find_person(state, event.person or by)
    name = clean_name(event.name)
    if not name:
        raise Refused("class-name", name=event.name)
    return with_changed_person(state, person, name=name), Audience(public=True, people=(person.id,))


@apply.register
def _(event: Hide, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    person = find_person(state, event.person)
    return with_changed_person(state, person, hidden=event.on), Audience(public=True, at_once=True)


@apply.register
def _(event: Remove, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Remove a student's seat; the student's answers are kept."""
    person = find_person(state, event.person)
    state = with_changed_person(state, person, removed=True, hand=0, node="")
    driver = "" if state.driver == person.id else state.driver
    return replace(state, driver=driver), Audience(public=True, at_once=True, people=(person.id,))


@apply.register
def _(event: Lock, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return replace(state, locked=event.on), Audience(public=True, at_once=True)


@apply.register
def _(event: End, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """End the class. It is unlocked, so that students who were absent can join for the homework."""
    state = replace(state, locked=False, detour=None)
    people = {id: replace(p, node="", hand=0) for id, p in state.people.items()}
    state = replace(
        state, ended=True, alone=event.alone, over=at, driver="", plays=False, shares=False, people=people
    )
    return state, Audience(public=True, at_once=True, people=tuple(people))


@apply.register
def _(event: Homework, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return replace(state, homework_days=event.days, due=0), Audience(public=True, at_once=True)


# --- the plan ---------------------------------------------------------------------------------------------


@apply.register
def _(event: Planned, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return replace(state, progress=Progress(event.plan), was_planned=True), Audience()


@apply.register
def _(event: Reach, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Move the class to a part of the plan, or from its live cluster back to the room of an empty plan."""
    progress = state.progress
    if event.number >= max(1, len(progress.plan.parts)):
        raise Refused("plan-no-part", number=event.number + 1)
    if event.room != progress.rooms.get(progress.stage, state.room):
        state = replace(state, people={id: replace(p, solved="", tries="") for id, p in state.people.items()})
    rooms = progress.rooms | {event.stage: event.room}
    begun = _start_of_part(progress, event.number, at)
    left = (max(0, at - progress.since) if progress.begun else 0, progress.record_microseconds)
    visited = progress.visited | {progress.at: left}
    spent, record = visited.get(event.number, (0, 0))
    progress = Progress(progress.plan, event.number, event.stage, at - spent, begun, rooms, record, visited)
    state = replace(
        state.in_room(event.room, event.nodes),
        progress=progress,
        lesson=progress.lesson.lesson if progress.lesson else "",
        shares=isinstance(progress.part, VoicesPart),
        detour=None,
        position=None,
    ).with_question(_question_of_part(state, event.number))
    return state, Audience(public=True, at_once=True, people=tuple(state.people))


def _question_of_part(state: ClassState, number: int) -> int | None:
    """Return the index of the question that a class finds when it returns to that part."""
    if state.questions and state.questions[-1].part == number:
        return len(state.questions) - 1
    return state.planned_question(number)


def _start_of_part(progress: Progress, number: int, at: int) -> int:
    """Return when the plan's time began to count, or 0 if it has not. In a class that is opened early it
    begins with the class, or with a later part, which is then on time."""
    return progress.begun or (at - progress.plan.minutes_before(number) * MINUTE if number else 0)


@apply.register
def _(event: Begin, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return _with_clock(state, at), Audience(public=True, at_once=True)


def _with_clock(state: ClassState, at: int) -> ClassState:
    """Return the class with its plan's time counting, from `at` unless it counts already."""
    progress = state.progress
    return state if progress.begun else replace(state, progress=replace(progress, since=at, begun=at))


@apply.register
def _(event: Record, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    progress = state.progress
    if event.microseconds <= progress.record_microseconds:
        return state, Audience(lead=False)
    progress = replace(progress, record_microseconds=event.microseconds)
    return replace(state, progress=progress), Audience(public=True)


@apply.register
def _(event: Devices, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return replace(state, devices=event.on), Audience(public=True, at_once=True)


# --- following --------------------------------------------------------------------------------------------


@apply.register
def _(event: Place, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Store what the driver is looking at. Everybody is told in a message of its own: see
    app/teach/classes/session.py."""
    return replace(state, place=event), Audience(lead=False)


@apply.register
def _(event: Follow, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return with_changed_person(state, state.people[by], follows=event.on), Audience(public=True, people=(by,))


@apply.register
def _(event: Back, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    strayed = tuple(p.id for p in state.people.values() if not p.follows)
    people = {id: replace(p, follows=True) for id, p in state.people.items()}
    return replace(state, people=people), Audience(public=True, at_once=True, people=strayed)


@apply.register
def _(event: HandOver, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Make a student the driver. There is one at any time: whoever had the controls has them no longer."""
    state = with_changed_person(state, find_person(state, event.person), hand=0, follows=True)
    return replace(state, driver=event.person), Audience(public=True, at_once=True, people=(event.person,))


@apply.register
def _(event: TakeBack, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return replace(state, driver=""), Audience(public=True, at_once=True)


# --- challenges ----------------------------------------------------------------------------------------


@apply.register
def _(event: Try, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return with_changed_person(state, state.people[by], tries=event.step, tried=at), Audience()


# --- hands, and questions in writing ----------------------------------------------------------------------


@apply.register
def _(event: Hand, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Raise or lower a hand. A hand that is raised again keeps its place in the queue."""
    person = state.people[by]
    return with_changed_person(state, person, hand=(person.hand or at) if event.up else 0), Audience(
        public=True, people=(by,)
    )


@apply.register
def _(event: Lower, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    up = [p for p in state.people.values() if p.hand and event.person in ("", p.id)]
    if event.person:
        find_person(state, event.person)
    people = {**state.people, **{p.id: replace(p, hand=0) for p in up}}
    return replace(state, people=people), Audience(public=True, people=tuple(p.id for p in up))


# --- playing the nodes ------------------------------------------------------------------------------------


@apply.register
def _(event: Play, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Begin or end the game in which students play nodes. When it ends, no student has a node any more."""
    players = tuple(p.id for p in state.people.values() if p.node)
    people = state.people if event.on else {id: replace(p, node="") for id, p in state.people.items()}
    state = replace(state, plays=event.on, teams=event.on and event.teams, ballots=(), people=people)
    return state, Audience(public=True, at_once=True, people=players)


@apply.register
def _(event: Claim, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Assign a node to a student: one node a student, and but for teams one student a node. A team's size may
    wait: hundreds choose."""
    if event.node and not state.plays:
        raise Refused("class-no-play")
    if event.node and event.node not in state.nodes:
        raise Refused("unknown-node", name=event.node, known=", ".join(state.nodes))
    player = None if state.teams else state.player(event.node)
    if player is not None and player.id != by and (player.is_connected or at - player.last < AWAY):
        raise Refused("class-taken", node=event.node)
    if player is not None and player.id != by:
        state = with_changed_person(state, player, node="")
    state = with_changed_person(state, state.people[by], node=event.node)
    return state, Audience(public=True, at_once=not state.teams, people=(by,))


AWAY = 60_000
"""Milliseconds after which the node of somebody who has gone may be taken by another."""
