"""When a skill is mastered, when it is due again, and which question comes next.

static/js/learn/progress/mastery.js is its twin, for a page that has no Python yet. A test compares them.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import combinations, islice
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from app.learn.practice.dice import Dice
from app.learn.practice.exercises import Exercise, Verdict, cycle_of, seed_for
from app.learn.practice.kind import DIFFICULTIES, Kind
from app.learn.practice.question import same
from app.learn.practice.versions import FIRST

POINTS_PER_DAY, MASTERY_POINTS, MAX_POINTS = 5, 15, 18
"""A right answer to a fresh question is one point, so mastery takes three days or more."""
PENALTY_POINTS = 3
"""For a wrong answer. Somebody who guesses right half of the time loses a point per question."""
ANSWERS_TO_CLEAR = 2
"""Right answers that a diagnosed rule would get wrong, after which it is no longer suspected."""
INTERVAL_DAYS = (1, 1, 3, 7, 16, 35)
ANSWERS_PER_DIFFICULTY = 3
MAX_SEEN = 300
VARIANTS = 100_000
MAX_COMPARED = 10
"""Of so many questions, the one that best separates several diagnosed rules is asked."""


class Skill(Struct, frozen=True, rename="camel"):
    """One learner's record in one kind. Days are counted from 1970, in the learner's time zone."""

    answered: int = 0
    streak: int = 0
    points: int = 0
    day: int = 0
    goal: int = 0
    """The most points that can be reached on `day`."""
    interval: int = 0
    """Which of `INTERVAL_DAYS` comes next."""
    due: int = 0
    suspected: dict[str, int] = {}
    """Wrong rules that were diagnosed, and how many right answers will clear each."""
    seen: tuple[str, ...] = ()

    @property
    def is_mastered(self) -> bool:
        return self.points >= MASTERY_POINTS and not self.suspected

    @property
    def diagnosed(self) -> list[str]:
        """The suspected rules that no right answer has contradicted since."""
        return [rule for rule, left in self.suspected.items() if left == ANSWERS_TO_CLEAR]


def narrowed(skill: Skill, verdict: Verdict) -> Verdict:
    """Of several rules that give an answer, leave out those that the learner has since avoided, if another is
    still diagnosed. Only so can a rule be named that never fails without a more general one."""
    if not any(it.rule in skill.diagnosed for it in verdict.key.mistakes):
        return verdict
    avoided = {*skill.suspected} - {*skill.diagnosed}
    mistakes = [it for it in verdict.key.mistakes if it.rule not in avoided]
    return replace(verdict, key=replace(verdict.key, mistakes=mistakes))


def record(skill: Skill, exercise: Exercise, verdict: Verdict, today: int) -> Skill:
    """Return the skill after an answer. A question that was answered before changes nothing."""
    if exercise.fingerprint in skill.seen:
        return skill
    if today > skill.day:
        points = min(skill.points, MASTERY_POINTS)
        skill = replace(skill, day=today, points=points, goal=min(points + POINTS_PER_DAY, MAX_POINTS))
    skill = replace(skill, answered=skill.answered + 1, seen=(*skill.seen, exercise.fingerprint)[-MAX_SEEN:])
    if verdict.right:
        return _after_right(skill, {mistake.rule for mistake in exercise.key.mistakes})
    diagnosed = dict.fromkeys((it.rule for it in narrowed(skill, verdict).key.mistakes), ANSWERS_TO_CLEAR)
    return replace(
        skill,
        streak=0,
        points=max(0, skill.points - PENALTY_POINTS),
        interval=0 if diagnosed else max(0, skill.interval - 1),
        due=skill.day,
        suspected=skill.suspected | diagnosed,
    )


def _after_right(skill: Skill, refuted: set[str]) -> Skill:
    suspected = {rule: left for rule, was in skill.suspected.items() if (left := was - (rule in refuted))}
    skill = replace(
        skill, streak=skill.streak + 1, points=min(skill.points + 1, skill.goal), suspected=suspected
    )
    if skill.points < skill.goal or suspected or skill.due > skill.day:
        return skill
    following = min(skill.interval + 1, len(INTERVAL_DAYS) - 1)
    return replace(skill, due=skill.day + INTERVAL_DAYS[skill.interval], interval=following)


def next_seed(kind: Kind[Any], skill: Skill, dice: Dice, version: int = FIRST) -> int:
    """Return the seed of the next question. After a diagnosis it is aimed at that rule, so that the rule is
    not rewarded with a right answer. Once it has been avoided, only every other question is, so that the
    answer which clears it cannot be inferred from the last. Otherwise the first ones try each rule."""
    rules = [rule.name for rule in kind.targets(version)]
    suspected = [rule for rule in rules if rule in skill.suspected]
    rule = dice.choice(suspected) if suspected and dice.chance(0.5) else None
    if diagnosed := [name for name in suspected if name in skill.diagnosed]:
        rule = dice.choice(diagnosed)
    elif skill.answered < len(rules):
        rule = rules[skill.answered]
    level = min(max(skill.points, skill.streak) // ANSWERS_PER_DIFFICULTY, len(DIFFICULTIES) - 1)
    near = dice.between(0, VARIANTS * cycle_of(kind, version) - 1)
    return seed_for(kind, near, DIFFICULTIES[level], rule, version)


def confusion(skill: Skill, exercise: Exercise) -> int:
    """Return how many pairs of diagnosed rules give the same answer to a question, right or wrong."""
    wrong = {it.rule: it.response for it in exercise.key.mistakes}
    answers = [wrong.get(rule, exercise.key.response) for rule in skill.diagnosed]
    return sum(same(*pair) for pair in combinations(answers, 2))


def most_telling(skill: Skill, fresh: Iterable[Exercise]) -> Exercise | None:
    """Return the first question that separates the diagnosed rules, or else the one that comes closest."""
    compared = []
    for exercise in islice(fresh, MAX_COMPARED):
        if not confusion(skill, exercise):
            return exercise
        compared.append(exercise)
    return min(compared, key=lambda it: confusion(skill, it), default=None)
