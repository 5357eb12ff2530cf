"""Adapters between attempts and the forms in which stored facts, sockets and exports have graded work."""

from __future__ import annotations

from typing import Any

from msgspec.structs import asdict

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.challenge import challenge_id
from app.teach.classes.events import Attempted, Graded, Prove, Responded, Solve
from app.teach.classes.rules import Audience, apply
from app.teach.classes.state import ClassState, Person, Round

RIGHT, OTHER, OR = "right", "other", "|"


@apply.register
def _(
    event: Graded | Prove | Responded | Solve, state: ClassState, by: str, at: int
) -> tuple[ClassState, Audience]:
    practice = state.question.practice if state.question else None
    task, is_level = (practice.pose.task, bool(practice.pose.level)) if practice else ("", False)
    match event:
        case Graded():
            fields = asdict(event)
            attempted = Attempted(Attempt(f"skill:{fields.pop('skill')}", at, **fields))
        case Solve(step, lesson):
            solved, own_room = (
                challenge_id(lesson or state.lesson, step),
                bool(lesson) and not state.was_planned,
            )
            attempted = Attempted(Attempt(solved, at, True, True, own_room=own_room))
        case Prove(question, moves):
            attempted = Attempted(Attempt(task, at, True, True, moves=moves), question)
        case Responded(question, response, value):
            rules = () if is_level or value in (RIGHT, OTHER) else tuple(value.split(OR))
            attempted = Attempted(
                Attempt(task, at, value == RIGHT, False, rules, response=response), question
            )
    return apply(attempted, state, by, at)


def wrong_rules(answer: Attempt) -> tuple[str, ...]:
    """Return the wrong rules of an answer in a round. Pages show a level's wrong verdict as one."""
    return (
        tuple(answer.response["verdict"]) if answer.kind == "level" and not answer.right else answer.diagnosed
    )


def vote_of(answer: Attempt) -> str:
    """Return the value under which an answer in a round is tallied."""
    return RIGHT if answer.right else OR.join(wrong_rules(answer)) or OTHER


def response_of(practice: Round | None, person: str) -> dict[str, list[str]] | None:
    return practice.answers[person].response if practice and person in practice.answers else None


def solved_challenges(state: ClassState, person: Person) -> dict[str, bool]:
    """Return whether each solved challenge was solved at home, by `LESSON/STEP`, or by `STEP` alone if that
    was in the room of a class that was not opened on a plan."""
    solved = [it for task, them in person.attempts.items() if task.startswith("challenge:") for it in them]
    found: dict[str, tuple[str, bool]] = {}
    for attempt in sorted(solved, key=lambda it: it.at):
        at_home = state.ended and attempt.at > state.over
        name = (
            attempt.name
            if at_home or attempt.own_room or state.was_planned
            else attempt.name.partition("/")[2]
        )
        found.setdefault(attempt.task, (name, at_home))
    return dict(found.values())


def solved_at_home(solved: dict[str, bool]) -> list[str]:
    return [name for name, at_home in solved.items() if at_home]


def homework_answer(attempt: Attempt) -> dict[str, Any]:
    fields = asdict(attempt) | {"skill": attempt.name}
    return {name: fields[name] for name in Graded.__struct_fields__}
