"""Two seats of one student become one, and a student's seats are erased."""

from __future__ import annotations

import math

from msgspec.structs import replace

from app.learn.tasks.attempt import merged
from app.sim.errors import Refused
from app.teach.classes.events import Erase, Merge, Remove
from app.teach.classes.rules import Audience, apply, find_person
from app.teach.classes.state import ClassState, Person, Question, Round, WrittenQuestion

ERASED = "—"


@apply.register
def _(event: Merge, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    other, kept = find_person(state, event.person), find_person(state, event.into)
    if other is kept:
        raise Refused("class-merge-same")
    state, _ = apply(Remove(other.id), state, by, at)
    people = {
        id: replace(p, merged_into=kept.id) if other.id in (id, p.merged_into) else p
        for id, p in state.people.items()
    }
    state = replace(
        state,
        people=people | {kept.id: _with_work_of(kept, other)},
        questions=tuple(_merge_answers(q, event) for q in state.questions),
        written=tuple(_merge_written(w, event) for w in state.written),
    )
    return state, Audience(public=True, at_once=True, people=(other.id, kept.id))


@apply.register
def _(event: Erase, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    seats = state.seats_of(event.person)
    erased = {id: replace(state.people[id], name=ERASED, removed=True, hand=0, node="") for id in seats}
    written = tuple(replace(it, text=ERASED) if it.person in seats else it for it in state.written)
    driver = "" if state.driver in seats else state.driver
    state = replace(state, people=state.people | erased, written=written, driver=driver)
    return state, Audience(public=True, at_once=True, people=tuple(seats))


def _with_work_of(kept: Person, other: Person) -> Person:
    both = (kept, other)
    attended = [p for p in both if not p.absent] or both
    tasks = kept.attempts | other.attempts
    return replace(
        kept,
        solved=kept.solved or other.solved,
        absent=kept.absent and other.absent,
        joined=min(p.joined for p in attended),
        last=max(p.last for p in attended),
        predicted=kept.predicted + other.predicted,
        foresaw=kept.foresaw + other.foresaw,
        attempts={task: merged(kept.attempts.get(task, ()), other.attempts.get(task, ())) for task in tasks},
        time_percent=max((p.time_percent for p in both), key=lambda percent: percent or math.inf),
        due=max(p.due for p in both),
    )


def _merge_answers(question: Question, event: Merge) -> Question:
    return replace(
        question,
        votes=tuple(_move(vote, event) for vote in question.votes),
        times=tuple(_move(times, event) for times in question.times),
        spellings=_merge_spellings(question, event),
        practice=question.practice and _merge_round(question.practice, event),
    )


def _merge_spellings(question: Question, event: Merge) -> dict[str, str]:
    """Move each spelling with its answer. Otherwise a right answer would come back in the key's words."""
    spellings = dict(question.spellings)
    for number, vote in enumerate(question.votes):
        typed = spellings.pop(f"{number} {event.person}", None)
        if typed is not None and event.into not in vote:
            spellings[f"{number} {event.into}"] = typed
    return spellings


def _merge_round(practice: Round, event: Merge) -> Round:
    """Merge so that a response stays with the variant that it answers."""
    variants = practice.variants
    if event.person in practice.answers and event.into not in practice.answers:
        variants = {person: variant for person, variant in variants.items() if person != event.into}
    answers, proofs = _move(practice.answers, event), _move(practice.proofs, event)
    return replace(practice, variants=_move(variants, event), answers=answers, proofs=proofs)


def _move[T](by_person: dict[str, T], event: Merge) -> dict[str, T]:
    """Where both seats have a value, that of the seat that stays counts."""
    moved = dict(by_person)
    if event.person in moved:
        moved.setdefault(event.into, moved.pop(event.person))
    return moved


def _merge_written(written: WrittenQuestion, event: Merge) -> WrittenQuestion:
    def holder(person: str) -> str:
        return event.into if person == event.person else person

    return replace(written, person=holder(written.person), votes=frozenset(map(holder, written.votes)))
