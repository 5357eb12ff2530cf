"""Starts the practice rounds of a class, and gives each student a variant.

Variants are drawn in the work queue, a few at a time, and ahead of time where the next round is known. So a
round of five hundred students neither stalls the event loop nor waits for its slowest question.
"""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections import Counter
from collections.abc import Awaitable, Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from app.learn.levels.shelf import level_named
from app.learn.practice.registry import kind_named
from app.learn.practice.text import say
from app.learn.tasks.registry import task_named
from app.sim.errors import Refused, find
from app.storage.database import HeldElsewhere, NotKept
from app.teach.classes.events import LEAD, SERVER, Deal, Pose, Variant
from app.teach.classes.plan import PracticePart
from app.teach.classes.practice.levels import pose_level
from app.teach.classes.practice.rules import commonest_rule, question_named, revealed_round
from app.teach.classes.practice.sheets import Aim, draw_each, draw_shared, in_each_language
from app.teach.classes.session import Session
from app.teach.classes.state import ClassState, Question, Round
from app.texts import Lang

log = logging.getLogger("quorumscope.classes")

Compute = Callable[..., Awaitable[Any]]
"""Runs a function with its arguments in the work queue."""
BATCH = 40
"""Variants that are drawn, stored and sent at once."""
MAX_VARIANTS = 10_000
"""A class that has dealt so many starts no more rounds with variants. Each takes about 2 kB."""
MAX_FAILURES, RETRY_SECONDS = 5, 1.0


def check_practice(part: PracticePart, lessons: Path | None) -> None:
    """Raise Refused unless the part names either a skill or a level that this server has."""
    if bool(part.skill) == bool(part.level) or (part.level and (part.own or part.rule)):
        raise Refused("class-practice-form")
    if part.level:
        level_named(part.level, lessons)
        return
    rules = [rule.name for rule in kind_named(part.skill).rules]
    if part.rule:
        find(part.rule, rules, "class-practice-rule")


def title_of_practice(part: PracticePart, lessons: Path | None = None) -> dict[Lang, str]:
    return task_named(f"level:{part.level}" if part.level else f"skill:{part.skill}", lessons).title


def _pose(part: PracticePart, shared: Variant | None, follows: str = "", planned: bool = False) -> Pose:
    names = [rule.name for rule in kind_named(part.skill).rules]
    rules = {name: in_each_language(say(f"{part.skill}.rule.{name}")) for name in names}
    return Pose(
        part.skill, part.difficulty, part.rule, title_of_practice(part), rules, shared, follows, planned
    )


def _same_again(practice: Round, rule: str) -> PracticePart:
    pose = practice.pose
    return PracticePart(pose.skill, own=pose.shared is None, difficulty=pose.difficulty, rule=rule, minutes=1)


def aims_of(part: PracticePart) -> list[Aim]:
    easy_enough = [rule.name for rule in kind_named(part.skill).rules if rule.difficulty <= part.difficulty]
    rules = [part.rule] if part.rule else easy_enough
    return [Aim(part.skill, part.difficulty, rule) for rule in rules]


def aims_by_student(state: ClassState, part: PracticePart, before: Question | None) -> dict[str, Aim]:
    """Return what each present student's variant is aimed at: the wrong rule that the student used in the
    round `before`, else the chosen rule, else all rules in turn."""
    aims, answers = aims_of(part), before.practice.answers if before and before.practice else {}
    found = {}
    for person in state.present_people:
        aim, used = (
            aims[person.number % len(aims)],
            answers[person.id].diagnosed if person.id in answers else (),
        )
        found[person.id] = aim._replace(rule=used[0]) if used else aim
    return found


class Dealer:
    def __init__(self, session: Session, compute: Compute, lessons: Path | None) -> None:
        self._lessons = lessons
        self._session = session
        self._compute = compute
        self._stock: dict[Aim, list[Variant]] = {}
        self._shared: dict[tuple[Aim, ...], Variant] = {}
        """Common questions that were drawn ahead for the plan."""
        self._announced: PracticePart | None = None
        self._task: asyncio.Task[None] | None = None

    # -- rounds ----------------------------------------------------------------------------------------------

    def announce(self, part: PracticePart) -> None:
        """Draw ahead for a round that the lead is choosing, before it is known whether it has variants."""
        self._announced = None if part.level else replace(part, own=True)
        self.wake()

    async def start(self, part: PracticePart, follows: str = "") -> None:
        """Start a round. Raises Refused."""
        self._session.say(LEAD, await self.prepare(part, follows))

    async def prepare(self, part: PracticePart, follows: str = "", planned: bool = False) -> Pose:
        """Return the event that starts a round. Raises Refused."""
        if part.level:
            return await asyncio.to_thread(pose_level, part.level, self._lessons, planned)
        if part.own and sum(len(it.variants) for it in self._rounds()) >= MAX_VARIANTS:
            raise Refused("class-practice-variants", limit=MAX_VARIANTS)
        aims = aims_of(part)
        shared = (
            None if part.own else self._shared.pop(tuple(aims), None) or await self._draw(draw_shared, aims)
        )
        self._announced = None
        return _pose(part, shared, follows, planned)

    async def repeat(self) -> None:
        """Start another round after the revealed one, with fresh questions. Raises Refused."""
        question, practice = revealed_round(self._session.state)
        if practice.pose.level:
            raise Refused("class-practice-once")
        aimed = practice.pose.rule
        rule = aimed if practice.pose.shared is None else commonest_rule(practice) or aimed
        await self.start(_same_again(practice, rule), question.id)

    def _rounds(self) -> list[Round]:
        return [it.practice for it in self._session.state.questions if it.practice]

    async def _draw(self, draw: Callable[..., Any], aims: list[Aim]) -> Any:
        dealt = [v for it in self._rounds() for v in (it.pose.shared, *it.variants.values()) if v]
        stocked = [variant for variants in self._stock.values() for variant in variants]
        seen = frozenset(variant.fingerprint for variant in (*dealt, *stocked, *self._shared.values()))
        return await self._compute(draw, aims, seen, secrets.randbits(62))

    # -- variants --------------------------------------------------------------------------------------------

    def wake(self) -> None:
        """Deal to students who wait, and draw ahead. Call it whenever there may be some."""
        if not self.is_working:
            self._task = asyncio.create_task(self._work())

    @property
    def is_working(self) -> bool:
        return self._task is not None and not self._task.done()

    def stop(self) -> None:
        if self._task is not None:
            self._task.cancel()

    async def _work(self) -> None:
        """Work while pages are connected. A class that was deleted or is on another server has none."""
        failures = 0
        while self._session.links and failures < MAX_FAILURES:
            try:
                if not await self._step():
                    return
            except Refused as refused:
                log.warning("Class %s gets no variants: %s", self._session.id, refused)
                failures += 1
                await asyncio.sleep(RETRY_SECONDS)

    async def _step(self) -> bool:
        """Deal one batch, or else draw one. Return whether there was anything to do."""
        waiting = self._waiting()
        if variants := self._take(waiting):
            session, question = self._session, self._session.state.question
            assert question is not None
            session.say(SERVER, Deal(question.id, variants))
            with suppress(NotKept, HeldElsewhere):  # the answers are behind it, and will say so
                await session.keep()
            session.show_sheets(variants.keys())
            await asyncio.sleep(0)  # the write need not have waited
            return True
        wanted = Counter(waiting.values() if waiting else self._expected())
        self._stock = {aim: self._stock.get(aim, []) for aim in wanted}
        missing = wanted - Counter({aim: len(variants) for aim, variants in self._stock.items()})
        aims = list(missing.elements())[:BATCH]
        if aims:
            for aim, variant in zip(aims, await self._draw(draw_each, aims), strict=True):
                self._stock[aim].append(variant)
        return bool(aims) or await self._draw_shared_ahead()

    async def _draw_shared_ahead(self) -> bool:
        """Draw one common question that the plan will soon ask. Return whether one was missing."""
        for part in self._planned():
            if not (part.own or part.level) and (aims := tuple(aims_of(part))) not in self._shared:
                self._shared[aims] = await self._draw(draw_shared, list(aims))
                return True
        return False

    def _planned(self) -> list[PracticePart]:
        """Return the rounds of this part and the next that have not begun."""
        state = self._session.state
        at = state.progress.at
        near = [it for n, it in enumerate(state.parts[at : at + 2], at) if state.planned_question(n) is None]
        return [it for it in near if isinstance(it, PracticePart) and not state.ended]

    def _waiting(self) -> dict[str, Aim]:
        """Return the present students who have no variant of the open round."""
        state = self._session.state
        practice = state.question.practice if state.question and state.vote and not state.ended else None
        if practice is None or practice.pose.shared:
            return {}
        before = question_named(state, practice.pose.follows)
        aims = aims_by_student(state, _same_again(practice, practice.pose.rule), before)
        return {person: aim for person, aim in aims.items() if person not in practice.variants}

    def _take(self, waiting: dict[str, Aim]) -> dict[str, Variant]:
        taken: dict[str, Variant] = {}
        for person, aim in waiting.items():
            if len(taken) < BATCH and self._stock.get(aim):
                taken[person] = self._stock[aim].pop()
        return taken

    def _expected(self) -> list[Aim]:
        """Return the aims of the rounds that can come next: the one that the lead is choosing, another one
        after a revealed round, and the plan's."""
        state = self._session.state
        question = state.question
        rounds: list[tuple[PracticePart | None, Question | None]] = [(self._announced, None)]
        if question and question.practice and question.phase == "revealed":
            rounds.append((_same_again(question.practice, question.practice.pose.rule), question))
        rounds += [(part, None) for part in self._planned()]
        own = [(part, before) for part, before in rounds if part and part.own and not state.ended]
        return [aim for part, before in own for aim in aims_by_student(state, part, before).values()]
