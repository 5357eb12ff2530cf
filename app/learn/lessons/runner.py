"""Runs a lesson's main line without a browser: each step's span, and what is true at its end.

A lesson is a configuration, a seed and its steps, so its run is the same every time and everywhere. It is
computed once; nobody who watches waits for it.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import cached_property, partial
from itertools import chain
from math import inf
from typing import Any

from app.learn.lessons.clean_record import with_witnesses, witnesses
from app.learn.lessons.lesson import FILE, Challenge, Lesson, Step, broken_rule
from app.learn.lessons.reading import add_place_to_refusals
from app.learn.lessons.rests import Moment as Moment
from app.learn.lessons.rests import Stretch, find_rests, stretches_of
from app.learn.lessons.struck import reaches_goal, without_rule
from app.sim.cluster import Cluster
from app.sim.config_parts import Expectation
from app.sim.errors import Refused
from app.sim.evaluation import Counts, holds
from app.sim.events import CommandRefused
from app.sim.expectations import what_is_there
from app.sim.grammar import parse
from app.sim.simulation import Simulation
from app.sim.timeline import Journal, Timeline, pass_time
from app.sim.trace import as_plain_values
from app.sim.units import micros, rounded_duration

PATIENCE = 60_000_000
"""Virtual microseconds that a step may wait."""
MOST_EVENTS = 12_000
"""A whole lesson has no more: it is sent to a browser in one piece."""


@dataclass(frozen=True)
class Span:
    """A step as it was run: from the end of the one before it to its own."""

    step: Step
    start: Moment
    end: Moment
    truths: dict[str, bool] = field(default_factory=dict)
    """Of its prediction's choices, which came true."""
    beats: list[Moment] = field(default_factory=list)
    """Where its beats begin. Those whose condition did not come true in time are missing."""
    rests: list[Moment] = field(default_factory=list)
    """Where the picture rests under the caption, each beat, and `after` if the step has those words."""

    @property
    def stretches(self) -> list[Stretch]:
        """What plays under each of these sentences. If the step takes no time, they all stand at its end."""
        if self.start.time == self.end.time:
            return [Stretch(self.end, self.end) for _ in self.rests]
        return stretches_of([self.start, *self.beats, self.end], self.rests)

    @property
    def answer(self) -> str:
        """The choice that came true, if exactly one did."""
        true = [choice for choice, is_true in self.truths.items() if is_true]
        return true[0] if len(true) == 1 else ""


@dataclass(frozen=True, eq=False)
class Run:
    lesson: Lesson
    line: Timeline
    spans: list[Span]

    @property
    def broken_laws(self) -> list[str]:
        return [law for law, seq in self.line.sim.cluster.broken.items() if seq]

    def at_end_of(self, span: Span) -> tuple[Simulation, Counts]:
        """Return the run as the step left it, with witnesses, and what had been counted by then. Both are
        there to go on with."""
        if span.end not in self._ends:
            sim, counts = with_witnesses(self.line, span.end.seq, span.end.time), Counts()
            sim.take()
            counts.add(self.line.events(1, span.end.seq))
            self._ends[span.end] = sim, counts
        sim, counts = self._ends[span.end]
        return sim.copy(), counts.copy()

    @cached_property
    def _ends(self) -> dict[Moment, tuple[Simulation, Counts]]:
        return {}


def run_lesson(lesson: Lesson, patience: int = PATIENCE) -> Run:
    """Run the lesson from its start to its end. Raises Refused, naming file, step and key, when a step cannot
    be done or never ends."""
    runner = _Runner(lesson, patience)
    return Run(lesson, runner.line, [runner.take(step) for step in lesson.about.step])


class _Runner:
    def __init__(self, lesson: Lesson, patience: int) -> None:
        self.lesson = lesson
        self.patience = patience
        self.file = lesson.folder / FILE
        self.line = Timeline(lesson.config)
        self.counts = Counts()
        self.counts.add(self.line.events(1, self.line.head))
        with add_place_to_refusals(self.file, "cast"):
            for text in lesson.about.cast:
                self.counts.add(self.line.execute(text))

    def take(self, step: Step) -> Span:
        start = self._current_moment()
        with add_place_to_refusals(self.file, "do", step.id):
            for text in step.do:
                self.counts.add(self.line.execute(text))
        moments: list[Moment] = []
        beats: list[Moment] = []
        conditions = {index: it for index, it in enumerate(step.conditions_shown.values()) if it}
        shown: dict[int, set[Moment]] = {index: set() for index in conditions}
        with add_place_to_refusals(self.file, "until", step.id):
            for moment in chain(
                [self._current_moment()], () if step.until is None else self._wait(step.until)
            ):
                coming = step.beat[len(beats) :]
                if moments and coming and self._holds(coming[0].when):
                    beats.append(moment)
                moments.append(moment)
                for index, condition in conditions.items():
                    if self._holds(condition):
                        shown[index].add(moment)
        choices = step.predict.choices if step.predict else {}
        truths = {choice: self._holds(condition) for choice, condition in choices.items()}
        rests = find_rests(moments, beats, self.lesson.has_after(step), shown)
        return Span(step, start, moments[-1], truths, beats, rests)

    def _holds(self, condition: str) -> bool:
        return holds(condition, self.line.sim.cluster, self.counts)

    def _current_moment(self) -> Moment:
        return Moment(self.line.head, self.line.time)

    def _wait(self, condition: str) -> Iterator[Moment]:
        """Run until the condition holds, and yield each moment on the way."""
        sim, begun = self.line.sim, self.line.time
        if holds(condition, sim.cluster, self.counts):
            raise Refused("lesson-at-once")
        while not holds(condition, sim.cluster, self.counts):
            made = self.line.step()
            if not made or self.line.time - begun > self.patience or self.line.head > MOST_EVENTS:
                waited = rounded_duration(self.line.time - begun)
                seen = str(what_is_there(Expectation(that=condition), sim.cluster, self.counts))
                raise Refused("lesson-never", time=waited, events=self.line.head, seen=seen)
            self.counts.add(made)
            yield self._current_moment()


@dataclass(frozen=True)
class BrokenLaw:
    """How a law was broken: by event `seq`, and by what, as data for the law's sentence."""

    seq: int
    data: dict[str, Any]


@dataclass(frozen=True)
class Verdict:
    reached: Moment | None
    """When the goal was true first."""
    given: int
    """Commands so far."""
    problem: Refused | None
    """Why reaching it does not count."""
    again: dict[str, BrokenLaw] = field(default_factory=dict)
    """The laws that the lesson had broken and that are broken again."""
    refused: bool = False
    """The goal was not reached: a node has refused to let it happen, which meets the challenge, too."""


def is_met(challenge: Challenge, cluster: Cluster, counts: Counts) -> bool:
    """Return whether the goal is true now, or has been refused where it cannot be met at all."""
    return any(holds(text, cluster, counts) for text in (challenge.goal, challenge.refused) if text)


def is_shown(challenge: Challenge, cluster: Cluster, counts: Counts) -> bool:
    """Return whether a challenge that has been met can rest on this picture."""
    return challenge.shows is None or holds(challenge.shows, cluster, counts)


class Watch:
    """Follows a branch in which somebody tries a challenge: was its goal ever true?

    The branch is run again beside the room, command by command, so that a goal that was true for a moment
    between two pictures counts, and nothing that a browser says has to be believed.
    """

    def __init__(self, run: Run, step: Step) -> None:
        assert step.challenge is not None
        self.challenge = step.challenge
        span = next(span for span in run.spans if span.step.id == step.id)
        self.start = span.end
        self.journal = [entry for entry in run.line.journal if entry[0] < span.end.seq]
        self.sim, self.counts = run.at_end_of(span)
        self.reached: Moment | None = None
        self.rest: Moment | None = None
        """Where the picture of a win stands: at the goal, or later where the challenge's `shows` is true."""
        self.refused = False
        self.commands_given = 0
        self.lost_after: int | None = None
        """How many commands had been given when the goal went out of reach, as long as it stays so."""
        self._ahead: UndisturbedRun | None = None
        self.again: dict[str, BrokenLaw] = {}

    def follow(self, journal: Journal, seq: int, seconds: float = inf) -> None:
        """Continue the run to event `seq`, with the journal's commands where they were given. After so many
        seconds of processor time it stops, and the next call continues. Raises Refused if the branch does not
        begin at this challenge."""
        if _outline(journal[: len(self.journal)]) != _outline(self.journal) or seq < self.start.seq:
            raise Refused("not-this-challenge")
        until = time.thread_time() + seconds
        for at_seq, at_time, text in journal[len(self.journal) + self.commands_given :]:
            if at_seq >= seq:
                break
            if not self._advance_to_event(at_seq, until):
                return
            if at_time > self.sim.now:
                pass_time(self.sim, at_time)
            self.sim.execute(parse(text))
            self.commands_given += 1
            self._ahead = None
            self.judge()
        self._advance_to_event(seq, until)

    def wait(self, time: int) -> None:
        """Advance the run's clock to that time, up to which nothing else happens."""
        if time > self.sim.now:
            pass_time(self.sim, time)
            self.judge()

    def verdict(self, journal: Journal) -> Verdict:
        """Return the verdict on the run so far. The challenge's rules bind all commands of the journal."""
        given = [text for _, _, text in journal[len(self.journal) :]]
        problem = broken_rule(self.challenge, given)
        reached = None if self.refused and not self._has_tested_rule(journal) else self.reached
        return Verdict(reached, self.commands_given, problem, self.again, self.refused)

    def _has_tested_rule(self, journal: Journal) -> bool:
        """Where a rule can be struck out, a refusal counts only if the attack succeeds without that rule."""
        shop = self.challenge.shop
        if shop is None or shop.mutant is None:
            return True
        until = self.sim.now + micros(shop.turn)
        return reaches_goal(without_rule(self.sim.config, shop.mutant), journal, until, self.challenge.goal)

    def _advance_to_event(self, seq: int, until: float) -> bool:
        """Run the branch up to event `seq`, and return whether it has come so far in time."""
        while self.sim.seq < seq and self.sim.step():
            self.judge()
            if time.thread_time() > until:
                return self.sim.seq >= seq
        return True

    def judge(self) -> None:
        """Check the laws and the goal after a step of the run."""
        self.counts.add(self.sim.take())
        for witness in witnesses(self.sim.cluster):
            if witness.first_breach is not None and witness.law.id not in self.again:
                self.again[witness.law.id] = BrokenLaw(self.sim.seq, as_plain_values(witness.first_breach))
        if self.reached is None and is_met(self.challenge, self.sim.cluster, self.counts):
            self.reached = Moment(self.sim.seq, self.sim.now)
            self.refused = not holds(self.challenge.goal, self.sim.cluster, self.counts)
            self._ahead = None
        if self.reached and self.rest is None and is_shown(self.challenge, self.sim.cluster, self.counts):
            self.rest = Moment(self.sim.seq, self.sim.now)
        is_lost = self.challenge.lost is not None and holds(
            self.challenge.lost, self.sim.cluster, self.counts
        )
        self.lost_after = (
            (self.commands_given if self.lost_after is None else self.lost_after) if is_lost else None
        )

    def way_back(self, journal: Journal, seconds: float = inf) -> Moment | None:
        """Return the moment before the command that put the goal out of reach, or None if it can still be
        met. Where no more commands may be given, the run is simulated to its end to know: after so many
        seconds of processor time that stops, None is returned, and the next call continues."""
        own = journal[len(self.journal) :]
        spoilt = next((n for n, entry in enumerate(own) if broken_rule(self.challenge, [entry[2]])), None)
        most = self.challenge.most
        if spoilt is None and most is not None and len(own) > most:
            spoilt = most
        if spoilt is None and self.reached is None:
            spoilt = self._lost_by(len(own), seconds)
        if spoilt is None:
            return None
        return Moment(*own[spoilt][:2]) if spoilt >= 0 else self.start

    def _lost_by(self, commands: int, seconds: float) -> int | None:
        """Return the index of the command after which the goal was out of reach: -1 if time alone took it
        there, None if it may still be reached, or if that is not known after so many seconds."""
        if self.lost_after is not None:
            return self.lost_after - 1
        if commands != self.challenge.most or commands != self.commands_given:
            return None
        return commands - 1 if self.undisturbed().reaches_goal(seconds) is False else None

    def undisturbed(self) -> UndisturbedRun:
        """Return how the run goes on after the latest command, if no other follows: to the goal, or after a
        win to the challenge's `shows`."""
        self._ahead = self._ahead or UndisturbedRun(self, is_shown if self.reached else is_met)
        return self._ahead


class UndisturbedRun:
    """A watched run that goes on without further commands, for as long as the solution may take."""

    def __init__(self, watch: Watch, goal: Callable[[Challenge, Cluster, Counts], bool] = is_met) -> None:
        self._is_there = partial(goal, watch.challenge)
        self._sim, self._counts = watch.sim.copy(), watch.counts.copy()
        self._until = watch.sim.now + micros(watch.challenge.within)
        self._reached: bool | None = None

    @property
    def time(self) -> int:
        """How far it has come: to the goal, once that is reached."""
        return self._sim.now

    def reaches_goal(self, seconds: float = inf) -> bool | None:
        """Return whether the goal is reached, or None if so many more seconds of processor time do not
        tell."""
        until = time.thread_time() + seconds
        while self._reached is None:
            if self._sim.now >= self._until or not self._sim.step(self._until):
                self._reached = False
                break
            self._counts.add(self._sim.take())
            if self._is_there(self._sim.cluster, self._counts):
                self._reached = True
            elif time.thread_time() > until:
                break
        return self._reached


@dataclass(frozen=True)
class SolutionTrial:
    """How the author's solution of a challenge went."""

    was_met_before: bool
    """Whether the goal was true already."""
    is_met: bool
    """Whether the solution has reached the goal."""
    refused: list[Refused]
    unfinished: int
    values_seen: str
    commands: int
    was_lost: bool
    """Whether the goal was called out of reach on the way."""
    is_shown: bool
    """Whether the challenge's `shows` has come true after the goal."""


def try_solution(run: Run, span: Span) -> SolutionTrial:
    """Try the author's solution of the step's challenge, from where the step ends, and return how it went."""
    challenge = span.step.challenge
    assert challenge is not None
    watch = Watch(run, span.step)
    sim = watch.sim
    before = is_met(challenge, sim.cluster, watch.counts)
    _script_solution(sim, watch)
    refused, lost = _follow_script(watch, sim, challenge)
    seen = str(what_is_there(Expectation(that=challenge.goal), sim.cluster, watch.counts))
    commands = sum(len(part.do) for part in challenge.solution)
    left = len(challenge.solution) - sim.next_step
    shown = bool(watch.rest or (watch.reached and watch.undisturbed().reaches_goal()))
    return SolutionTrial(before, watch.reached is not None, refused, left, seen, commands, lost, shown)


def play_solution(run: Run, span: Span) -> Timeline:
    """Return the run continued from the step's end with the author's solution, to the picture of its win."""
    watch = Watch(run, span.step)
    line = run.line.fork(span.end.seq, span.end.time)
    _script_solution(line.sim, watch)
    watch.counts.add(line.advance(line.time))
    for is_there in (is_met, is_shown):
        while not is_there(watch.challenge, line.sim.cluster, watch.counts):
            made = line.step()
            if not made or line.time > span.end.time + PATIENCE:
                return line
            watch.counts.add(made)
    return line


def _script_solution(sim: Simulation, watch: Watch) -> None:
    """Make the simulation give the solution's commands, each at its moment."""
    sim.config = sim.config.model_copy(update={"script": watch.challenge.solution})
    sim.counts, sim.next_step, sim.step_since = watch.counts.copy(), 0, sim.now
    sim.take_due_steps()


def _follow_script(watch: Watch, sim: Simulation, challenge: Challenge) -> tuple[list[Refused], bool]:
    """Run until the goal is reached, or until `within` has passed since the last command. Return the
    commands' refusals, and whether the goal was declared out of reach meanwhile."""
    refused: list[Refused] = []
    last, lost = sim.now, False
    while True:
        made = sim.cluster.events
        answers = [CommandRefused(*e.body) for e in made if e.kind == "refused"]
        refused += [Refused(answer.code, **answer.params) for answer in answers]
        last = max([last, *(e.time for e in made if e.kind == "command")])
        if made:
            watch.judge()
        lost = lost or (watch.lost_after is not None and watch.reached is None)
        if watch.reached or sim.now > last + micros(challenge.within) or not sim.step(last + PATIENCE):
            return refused, lost


def _outline(journal: Journal) -> Journal:
    """Return commands without what they tell ZooKeeper's shell, because a room may have sealed that."""
    return [(seq, at, text.partition(" zk ")[0]) for seq, at, text in journal]
