"""`skill:KIND`: generated questions of one kind, until the goal is reached.

Mastery at /practice takes three days, which homework for tomorrow does not have. So all attempts count as a
learner's first day there, and the task is complete when that day's goal is reached.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Annotated, Any, NamedTuple

from msgspec import Meta, to_builtins

from app.learn.practice.dice import Dice
from app.learn.practice.exercises import Exercise, Verdict, generate, grade, seed_under
from app.learn.practice.mastery import POINTS_PER_DAY, Skill, most_telling, narrowed, next_seed, record
from app.learn.practice.question import Response
from app.learn.practice.registry import kind_named
from app.learn.practice.sheets import recording
from app.learn.practice.text import say
from app.learn.practice.versions import LATEST
from app.learn.tasks.attempt import Attempt, is_complete
from app.learn.tasks.task import MAX_ATTEMPTS, Graded, Submission, Task, read
from app.sim.errors import Refused
from app.texts import LANGS

GOAL_POINTS = POINTS_PER_DAY
FIRST_DAY = 1
MAX_REDRAWS = 20
"""Draws for a question that the student has not seen. After that, a known one is asked and counts again."""

OptionId = Annotated[str, Meta(max_length=200)]
Selection = Annotated[dict[OptionId, Annotated[list[OptionId], Meta(max_length=200)]], Meta(max_length=50)]
"""The selected options of a question, by field."""


class Answer(Submission, frozen=True):
    number: Annotated[int, Meta(ge=0)]
    fingerprint: Annotated[str, Meta(max_length=40)]
    """Both as the question was posed."""
    response: Selection


class Seat(NamedTuple):
    """Who a person was before a merge, and the attempts from which that seat's questions were drawn."""

    person: str
    attempts: tuple[Attempt, ...]


@dataclass(frozen=True)
class SkillTask(Task):
    generator: int = LATEST
    """The version of the generator for a first attempt. Later ones stay with that of the last."""
    conventions: tuple[str, ...] = ()
    former: tuple[Seat, ...] = field(default=(), hash=False)
    """The questions that were open in these seats can still be answered."""

    @classmethod
    def named(cls, name: str, generator: int = LATEST, conventions: tuple[str, ...] = ()) -> SkillTask:
        kind, title = kind_named(name), say(f"{name}.title")
        titles = {lang: title.in_language(lang) for lang in LANGS}
        return cls(
            f"skill:{name}", titles, kind.topic, f"/practice/{name}", max(generator, kind.since), conventions
        )

    def pose(self, earlier: Sequence[Attempt], secret: int, person: str) -> dict[str, Any] | None:
        """Return `{number, fingerprint, question}`. It is the same on every device until it is answered."""
        if self.is_closed(earlier):
            return None
        exercise = self.next_exercise(earlier, secret, person)
        question = to_builtins(exercise.question)
        return {"number": len(earlier), "fingerprint": exercise.fingerprint, "question": question}

    def grade(
        self, earlier: Sequence[Attempt], secret: int, person: str, submission: dict[str, Any], at: int
    ) -> Graded:
        """Only the first answer to a question counts. The feedback is the verdict on it."""
        answer = read(submission, Answer)
        same = [it for it in earlier if it.fingerprint == answer.fingerprint]
        if answer.number < len(earlier) and earlier[answer.number] in same:
            return self._repeat(earlier[answer.number])
        exercise = self._posed(earlier, secret, person, answer)
        if not exercise and same and self.former:  # the merge has renumbered it
            return self._repeat(same[-1])
        for seat in self.former:
            exercise = exercise or self._posed(seat.attempts[: answer.number], secret, seat.person, answer)
        if not exercise:
            check_open(earlier)
            raise Refused("assign-stale")
        verdict = narrowed(_skill_after(earlier), grade(exercise, in_order(answer.response)))
        return self._attempt(earlier, exercise, verdict, at), to_builtins(verdict)

    def _posed(self, earlier: Sequence[Attempt], secret: int, person: str, answer: Answer) -> Exercise | None:
        """Return the question after these attempts, if the answer is to that one."""
        if answer.number != len(earlier) or self.is_closed(earlier):
            return None
        exercise = self.next_exercise(earlier, secret, person)
        return exercise if exercise.fingerprint == answer.fingerprint else None

    def _repeat(self, first: Attempt) -> Graded:
        asked = generate(self.name, first.seed, version=first.generator)
        return first, to_builtins(narrowed(Skill(suspected=first.suspected), grade(asked, first.response)))

    def recording(self, earlier: Sequence[Attempt], number: int, run: str, fingerprint: str = "") -> bytes:
        """Return a run of a question that has been answered. Its `fingerprint` finds it after a merge has
        changed its number. Raises Refused."""
        number = next(
            (at for at, it in enumerate(earlier) if fingerprint and it.fingerprint == fingerprint), number
        )
        if not 0 <= number < len(earlier):
            raise Refused("assign-stale")
        return recording(self.name, earlier[number].seed, run, earlier[number].generator)

    def next_exercise(self, earlier: Sequence[Attempt], secret: int, person: str) -> Exercise:
        kind, skill = kind_named(self.name), _skill_after(earlier)
        dice = Dice(secret, f"homework/{person}/{self.name}/{len(earlier)}")
        seen = {attempt.fingerprint for attempt in earlier}
        version = earlier[-1].generator if earlier else self.generator
        seeds = [
            seed_under(kind, next_seed(kind, skill, dice, version), self.conventions, version)
            for _ in range(MAX_REDRAWS)
        ]
        drawn = (generate(kind.name, seed, version=version) for seed in seeds)
        fresh = most_telling(skill, (it for it in drawn if it.fingerprint not in seen))
        return fresh or generate(kind.name, seeds[-1], version=version)

    def _attempt(self, earlier: Sequence[Attempt], exercise: Exercise, verdict: Verdict, at: int) -> Attempt:
        skill = record(_skill_after(earlier), exercise, verdict, FIRST_DAY)
        # A rule at which no question is aimed could not be cleared.
        targets = {rule.name for rule in exercise.kind.targets(exercise.version)}
        suspected = {rule: left for rule, left in skill.suspected.items() if rule in targets}
        assert exercise.seed is not None
        return Attempt(
            self.id,
            at,
            verdict.right,
            completes=skill.points >= GOAL_POINTS and not suspected,
            diagnosed=tuple(mistake.rule for mistake in verdict.key.mistakes),
            suspected=suspected,
            response=verdict.response,
            points=skill.points,
            streak=skill.streak,
            seed=exercise.seed,
            generator=exercise.version,
            fingerprint=exercise.fingerprint,
        )


def check_open(earlier: Sequence[Attempt]) -> None:
    """Raise Refused unless another question of the skill can be answered."""
    if is_complete(earlier):
        raise Refused("assign-complete")
    if len(earlier) >= MAX_ATTEMPTS:
        raise Refused("assign-answers", limit=MAX_ATTEMPTS)


def in_order(response: Response) -> Response:
    return {field: sorted(set(options)) for field, options in response.items()}


def _skill_after(earlier: Sequence[Attempt]) -> Skill:
    """Return the record that the mastery rule continues. `seen` is empty, so that every answer counts."""
    if not earlier:
        return Skill()
    last = earlier[-1]
    return Skill(
        answered=len(earlier),
        streak=last.streak,
        points=last.points,
        day=FIRST_DAY,
        goal=GOAL_POINTS,
        suspected=last.suspected,
    )
