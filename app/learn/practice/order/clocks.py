"""`clocks`: which times do these events have, and which happened before which?"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import combinations
from typing import Any, Literal

import msgspec

from app.learn.practice.dice import Dice
from app.learn.practice.frames import Finding, Pictured
from app.learn.practice.kind import Convention, Kind, Solution, WrongRule
from app.learn.practice.numbers import spelled, typed
from app.learn.practice.order import reading
from app.learn.practice.order.comparing import COMPARED
from app.learn.practice.order.drawing import draw_lanes
from app.learn.practice.order.events import Event, Execution, Lanes, check_numbers, execution_of, names
from app.learn.practice.order.pictures import Scene, by_wrong_rule, event_options, sentences
from app.learn.practice.order.times import Merge, Time, Times, counts, is_less, maximum, times_of
from app.learn.practice.question import Field, Option, Question, Response, Stated
from app.learn.practice.reading import MAX_QUOTED_CHARS, convert
from app.learn.practice.text import Text, plain, say
from app.sim.errors import Refused

Clock = Literal["", "lamport", "vector"]
Relation = Literal["", "before", "concurrent"]
CLOCKS: tuple[Clock, ...] = ("lamport", "vector")
RELATIONS: tuple[Relation, ...] = ("before", "concurrent")
Before = Callable[[Event, Event], bool]
Timing = Callable[["Clocks", str], Times]


class Clocks(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True, rename="camel"):
    events: Lanes
    receipts: bool = True
    """Whether a receipt is an event. Otherwise it only takes the maximum."""
    start: dict[str, int] = {}
    start_vectors: dict[str, list[int]] = {}
    clock: Clock = ""
    relation: Relation = ""
    """Without a clock and a relation, everything is asked."""
    at: list[str] = []
    """The events that are asked about. Without any, times are asked of all."""
    shows: Clock = ""
    step: int = 1
    """What each event adds."""
    ties: Literal["", "lower", "higher"] = ""
    """Asks for the total order, in which this process comes first if Lamport times are equal."""

    @property
    def asks_all(self) -> bool:
        return not (self.clock or self.relation)

    @property
    def clocks(self) -> list[Clock]:
        return [it for it in CLOCKS if self.asks_all or it == self.clock]

    @property
    def execution(self) -> Execution:
        return execution_of(self.events)

    @property
    def counted(self) -> list[Event]:
        return [it for it in self.execution.events if counts(it, self.receipts)]

    @property
    def asked(self) -> list[Event]:
        return [self.execution.named[it] for it in self.at]

    def first(self, clock: str) -> dict[str, list[int]]:
        return self.start_vectors if clock == "vector" else {name: [it] for name, it in self.start.items()}

    def size(self, clock: str) -> int:
        return len(self.events) if clock == "vector" else 1

    def times(self, clock: str, merge: Merge = maximum) -> Times:
        return times_of(self.execution, self.size(clock), self.first(clock), self.receipts, merge, self.step)

    def is_before(self, one: Event, other: Event) -> bool:
        return one in self.execution.past[other]

    def impossible(self) -> Refused | None:
        """Object to a first vector that counts events which their process has not had. The events that it
        has next would seem known, so that the vectors would order what no path does."""
        for name, vector in self.start_vectors.items():
            for at, (other, known) in enumerate(zip(self.events, vector, strict=True)):
                if known > (own := self.start_vectors.get(other, [0] * len(vector))[at]):
                    facts: dict[str, Any] = {"process": name, "other": other, "known": known, "own": own}
                    return Refused("practice-clocks-knows", **facts, at="settings/start-vectors")
        return None

    def relations(self) -> list[tuple[str, Event]]:
        return [
            (it, event) for event in self.asked for it in RELATIONS if self.asks_all or it == self.relation
        ]

    def timed(self) -> list[tuple[str, str, list[Event]]]:
        """Return the name, the clock and the events of each field of times. An event has room for one, so
        beside the vectors, Lamport times are asked lane by lane."""
        clock, lanes = self.clock or "vector", enumerate(self.execution.lanes, start=1)
        events = self.asked if self.clock and self.at else self.execution.events
        fields = [(f"lamport-{at}", "lamport", it) for at, it in lanes if it and self.asks_all]
        return fields + [(f"{clock}-{it.name}", clock, [it]) for it in events if self.clocks]


def read(data: Any) -> Clocks:
    given = convert(data, Clocks)
    given.execution.check_processes([*given.start, *given.start_vectors])
    check_numbers([*given.start.values(), *(it for vector in given.start_vectors.values() for it in vector)])
    check_numbers([given.step], least=1)
    if any(len(it) != len(given.events) for it in given.start_vectors.values()):
        raise Refused("practice-clocks-entries", count=len(given.events))
    for name in given.at:
        if name not in names(given.counted) or given.at.count(name) > 1:
            raise Refused("practice-clocks-asked", name=name[:MAX_QUOTED_CHARS])
    if given.relation and len(given.at) != 1:
        raise Refused("practice-clocks-one")
    # Sheets have such vectors to practise the maximum, so times are still computed.
    if (refused := given.impossible()) and (given.asks_all or given.relation or given.shows):
        raise refused
    return given


def draw(dice: Dice, difficulty: int, clocks: Sequence[Clock] = CLOCKS, shows: Clock = "") -> Clocks:
    """Ask for the times of late events, or with no `clocks` for the relations of one in the middle. Harder
    questions ask both of one event, so that half of the skill is not enough."""
    count = 4 if difficulty == 3 and dice.chance(0.4) else 3
    lanes = draw_lanes(dice, count, 2 + difficulty, dice.between(1, 3))
    events, clock = execution_of(lanes).as_drawn, dice.choice(clocks or [it for it in CLOCKS if it != shows])
    if difficulty == 1 and clocks:
        return Clocks(lanes, clock=clock, at=names(dice.sample(events[len(events) // 2 :], 2)))
    at, relation = [dice.choice(events[3:-1]).name], dice.choice(RELATIONS)
    return Clocks(lanes, clock=clock if difficulty > 1 else "", relation=relation, at=at, shows=shows)


def _without_receipts(given: Clocks) -> Clocks:
    given = msgspec.structs.replace(given, receipts=False)
    return msgspec.structs.replace(given, at=[it for it in given.at if it in names(given.counted)])


def _notes(times: Times) -> dict[Event, Text]:
    return {it: plain(spelled(time)) for it, time in times.items()}


def _scene(given: Clocks) -> Scene:
    firsts = [f"{name} = {spelled(it)}" for clock in CLOCKS for name, it in given.first(clock).items()]
    has_vectors = "vector" in (*given.clocks, given.shows)
    caption = say(
        "clocks.caption",
        receipts=say("clocks.receipts.count" if given.receipts else "clocks.receipts.merge", step=given.step),
        start=say("clocks.start", values=firsts) if firsts else say("clocks.start.zero"),
        entries=say("clocks.entries", processes=[*given.events]) if has_vectors else "",
    )
    notes = _notes(given.times(given.shows)) if given.shows else {}
    return Scene(given.execution, caption, notes, given.asked if given.relation else ())


def _fields(given: Clocks) -> Iterator[Field]:
    if given.ties:
        orders = [_in_total_order(given, it) for it in ("lower", "higher")]
        orders += [names(given.counted), [it.name for it in given.execution.as_drawn if it in given.counted]]
        distinct = {" ".join(it): Option(" ".join(it), plain(it)) for it in sorted(orders)}
        yield Field("total", say(f"clocks.field.total.{given.ties}"), [*distinct.values()])
    for name, clock, events in given.timed():
        if given.asks_all and clock == "lamport":
            label = say("clocks.field.lane", events=names(events))
            yield Field(name, label, [], numbers=len(events), is_list=True)
        else:
            label = say(f"clocks.field.{clock}", event=events[0].name)
            yield Field(name, label, [], numbers=given.size(clock), at=events[0].name)
    for relation, event in given.relations():
        options = event_options((it for it in given.counted if it != event), not given.asks_all)
        label = say(f"clocks.field.{relation}", event=event.name)
        name, subject = _name(given, relation, event), say(f"clocks.subject.{relation}", event=event.name)
        yield Field(name, label, options, multiple=True, offers_none=True, subject=subject)


def pose(given: Clocks) -> Question:
    events = say("clocks.events", events=given.at) if given.at else say("clocks.each")
    asked = [say(f"clocks.prompt.{it}", events=events) for it in (given.clock, given.relation) if it]
    return Question(
        sentences(asked or [say("clocks.prompt.all")]), [_scene(given).diagram()], [*_fields(given)]
    )


def _name(given: Clocks, relation: str, event: Event) -> str:
    return relation if len(given.at) == 1 else f"{relation}-{event.name}"


def _related(given: Clocks, relation: str, event: Event, is_before: Before) -> list[Event]:
    others = [it for it in given.counted if it != event]
    if relation == "before":
        return [it for it in others if is_before(it, event)]
    return [it for it in others if not is_before(it, event) and not is_before(event, it)]


def respond(given: Clocks, timing: Timing = Clocks.times, is_before: Before | None = None) -> Response:
    times: dict[str, Times] = {clock: timing(given, clock) for clock in given.clocks}
    response = {
        name: typed([entry for it in events for entry in times[clock][it]])
        for name, clock, events in given.timed()
    }
    if given.ties:
        response["total"] = [" ".join(_in_total_order(given, given.ties))]
    for relation, event in given.relations():
        response[_name(given, relation, event)] = names(
            _related(given, relation, event, is_before or given.is_before)
        )
    return response


# --- the solution -------------------------------------------------------------------------------------------


def _why_time(given: Clocks, clock: str, times: Times, event: Event) -> Text:
    execution = given.execution
    previous, source = execution.previous(event), execution.source.get(event)
    first = given.first(clock).get(execution.process(event), [0] * given.size(clock))
    facts = {
        "event": event.name,
        "own": spelled(times[previous] if previous else first),
        "time": spelled(times[event]),
        "step": given.step,
    }
    if not source:
        return say(f"clocks.why.{clock}.step", process=execution.process(event), **facts)
    key = f"{clock}.receipt" if counts(event, given.receipts) else "merge"
    carried = spelled(times[source])
    return say(
        f"clocks.why.{key}", process=execution.process(event), message=event.message, carried=carried, **facts
    )


def _needed(given: Clocks) -> list[Event]:
    """Return the events on which the times that are asked depend, from left to right."""
    asked = given.asked if given.clock else []
    wanted = set(asked).union(*(given.execution.past[it] for it in asked))
    return [it for it in given.execution.as_drawn if it in wanted or not asked]


def _why_related(given: Clocks, event: Event) -> Iterator[Text]:
    before, concurrent = (_related(given, it, event, given.is_before) for it in RELATIONS)
    after = [it for it in given.counted if given.is_before(event, it)]
    for key, events in (("before", before), ("after", after), ("concurrent", concurrent)):
        yield say(f"clocks.why.{key}" + ".none" * (not events), event=event.name, events=names(events))


def _in_total_order(given: Clocks, ties: str) -> list[str]:
    times, direction = given.times("lamport"), -1 if ties == "higher" else 1
    return [it.name for it in sorted(given.counted, key=lambda it: (times[it], direction * it.lane))]


def _total_order(given: Clocks) -> Text:
    return say(f"clocks.why.total.{given.ties or 'lower'}", events=_in_total_order(given, given.ties))


def _concurrent_pairs(given: Clocks) -> list[str]:
    execution = given.execution
    return [f"{a.name}∥{b.name}" for a, b in combinations(given.counted, 2) if execution.concurrent(a, b)]


def _findings(given: Clocks) -> Iterator[Stated]:
    """Say how the events that are asked about are related, or else which are concurrent."""
    if not given.asks_all:
        return
    for pair in combinations(given.asked, 2):
        cause, effect = reversed(pair) if given.is_before(pair[1], pair[0]) else pair
        is_before = given.is_before(cause, effect)
        before = say("clocks.before", cause=cause.name, effect=effect.name)
        label = say("clocks.field.compared", one=pair[0].name, other=pair[1].name)
        yield Stated(label, before if is_before else say("clocks.compared.concurrent"), is_asked=True)
    if not given.at:
        pairs = _concurrent_pairs(given)
        yield Stated(say("clocks.field.pairs"), plain(pairs) if pairs else say("clocks.why.pairs.none"))


def _why_all(given: Clocks) -> Iterator[Text]:
    execution, lamport, vector = given.execution, given.times("lamport"), given.times("vector")
    for name, lane in zip(execution.processes, execution.lanes, strict=True):
        listed = [
            say("clocks.both", event=it.name, time=lamport[it][0], vector=spelled(vector[it])) for it in lane
        ]
        yield say("clocks.why.lane", process=name, times=listed)
    yield _total_order(given)
    pairs = _concurrent_pairs(given)
    yield say("clocks.why.pairs" + ".none" * (not pairs), count=len(pairs), pairs=pairs)


def _steps(given: Clocks) -> Iterator[Text]:
    if refused := given.impossible():
        yield Text(refused.message("en"), refused.message("zh"))
    if given.asks_all:
        yield from _why_all(given)
    elif given.ties:
        yield _total_order(given)
    if given.clock:
        times, told = given.times(given.clock), {*given.execution.source, *(given.asked or given.counted)}
        yield from (_why_time(given, given.clock, times, it) for it in _needed(given) if it in told)
    for event in given.asked if given.relations() else ():
        yield from _why_related(given, event)
    if given.shows:
        yield say(f"clocks.why.shows.{given.shows}")


def _proof(given: Clocks) -> Pictured:
    scene, execution = _scene(given), given.execution
    frames = [scene.frame()]
    for clock in given.clocks:
        times, done = given.times(clock), Times()
        for it in _needed(given):
            done[it] = times[it]
            moment = replace(scene, notes=_notes(done), shown=done).about(it, *execution.causes(it))
            frames.append(moment.frame(_why_time(given, clock, times, it)))
    for event in given.asked if given.relations() else ():
        past, future = execution.past[event], {it for it in execution.events if given.is_before(event, it)}
        groups = (past, future, {*execution.events} - past - future)
        for group, words in zip(groups, _why_related(given, event), strict=True):
            frames.append(replace(scene, shown={event, *group}).about(event, *group).frame(words))
    return Pictured(None, frames)


def solve(given: Clocks) -> Solution:
    lamport, vector = given.times("lamport"), given.times("vector")
    lanes = dict(zip(given.events, given.execution.lanes, strict=True))
    answer: dict[str, Any] = {
        "lamport": {name: [lamport[it][0] for it in lane] for name, lane in lanes.items()},
        "vector": {name: [[*vector[it]] for it in lane] for name, lane in lanes.items()},
    }
    if given.ties:
        answer["total"] = _in_total_order(given, given.ties)
    proof, findings = partial(_proof, given), [*_findings(given)]
    return Solution(answer, respond(given), [*_steps(given)], given.at, proof, findings=findings)


# --- wrong rules --------------------------------------------------------------------------------------------


def _senders_entry(own: Time, carried: Time, sender: int) -> Time:
    return (*own[:sender], max(own[sender], carried[sender]), *own[sender + 1 :])


def _miscounted(timing: Timing, given: Clocks) -> Pictured:
    """Show a cause whose time, by the rule, is not less than that of its effect. Starting values can hide
    that, and then the first wrong time stands beside the right one."""
    clock = next(it for it in given.clocks if timing(given, it) != given.times(it))
    wrong, right, execution = timing(given, clock), given.times(clock), given.execution
    scene = replace(_scene(given), notes=_notes(wrong))
    frames = [_scene(given).frame(), scene.frame(say("clocks.run.times"), by_wrong_rule())]
    for effect in (it for it in execution.as_drawn if it in given.counted):
        causes = [it for it in execution.as_drawn if it in given.counted and given.is_before(it, effect)]
        if cause := next((it for it in reversed(causes) if not is_less(wrong[it], wrong[effect])), None):
            path = [it for it in execution.past[effect] if given.is_before(cause, it)]
            facts = {
                "cause": cause.name,
                "effect": effect.name,
                "one": spelled(wrong[cause]),
                "other": spelled(wrong[effect]),
            }
            correct = replace(scene, notes=_notes(right)).about(cause, *path, effect)
            frames.insert(1, correct.frame(say("clocks.run.right", **facts)))
            promise, marks = say("clocks.before", **facts), [cause.name, effect.name]
            finding = Finding(say("clocks.found.not-less", **facts), marks, harm=True, promise=promise)
            ending = scene.about(cause, effect, *path).ending(finding, say("clocks.run.not-less", **facts))
            return Pictured(None, [*frames, ending])
    event = next(it for it in execution.as_drawn if wrong[it] != right[it])
    claim, text = (
        say("clocks.found.time", event=event.name, time=spelled(it[event])) for it in (wrong, right)
    )
    ending = replace(scene, notes=_notes(right)).ending(
        Finding(text, [event.name], claim), _why_time(given, clock, right, event)
    )
    return Pictured(None, [frames[0], ending])


def _counting(name: str, timing: Timing, lesson: str) -> WrongRule[Clocks]:
    def believed(given: Clocks) -> Response | None:
        return respond(given, timing) if given.clocks else None

    return WrongRule(name, believed, partial(_miscounted, timing), lesson, since=2)


def _ranking(name: str, clock: str, lesson: str) -> WrongRule[Clocks]:
    """Return the rule that orders events by the sums of their times, or without a clock, as drawn."""

    def ranks(given: Clocks) -> dict[Event, int]:
        return (
            {it: sum(time) for it, time in given.times(clock).items()} if clock else given.execution.columns
        )

    def believed(given: Clocks) -> Response | None:
        if not given.relations():
            return None
        rank = ranks(given)
        return respond(given, is_before=lambda one, other: rank[one] < rank[other])

    def run(given: Clocks) -> Pictured:
        """Show the execution with other delays, in which two concurrent events change places."""
        rank, execution = ranks(given), given.execution
        pairs = [
            (it, event) for event in given.asked for it in given.counted if execution.concurrent(it, event)
        ]
        pairs += [(b, a) for a, b in pairs if given.relation != "before"]
        early, late = max(
            (it for it in pairs if rank[it[0]] < rank[it[1]]),
            key=lambda it: execution.columns[it[1]] - execution.columns[it[0]],
        )
        scene = replace(_scene(given), notes=_notes(given.times(clock)) if clock else {}).about(early, late)
        past, facts = {late, *execution.past[late]}, {"cause": early.name, "effect": late.name}
        finding = Finding(
            say("clocks.found.swapped", **facts), [early.name, late.name], say("clocks.before", **facts)
        )
        frames = [
            _scene(given).frame(),
            scene.frame(
                say(f"clocks.run.{name}", one=rank[early], other=rank[late], **facts),
                say("order.setting.drawn"),
            ),
            replace(scene, shown=past).frame(say("clocks.run.no-path", **facts)),
        ]
        moved = replace(scene, columns=execution.earliest(past))
        frames.append(moved.frame(say("order.run.delays"), say("order.setting.delays")))
        return Pictured(None, [*frames, moved.ending(finding)])

    def is_in_sight(given: Clocks) -> bool:
        return clock in ("", given.shows, *given.clocks)

    return WrongRule(name, believed, run, lesson, since=2, drawn_where=is_in_sight)


KIND = Kind(
    name="clocks",
    topic="broadcast",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _counting(
            "receipt-free",
            lambda given, clock: msgspec.structs.replace(given, receipts=False).times(clock),
            "clocks#message",
        ),
        _counting(
            "senders-entry", lambda given, clock: given.times(clock, _senders_entry), "vector-clocks#merge"
        ),
        _ranking("further-left", "", "clocks#beside"),
        _ranking("smaller-time", "lamport", "vector-clocks#limit"),
        _ranking("vector-sums", "vector", "vector-clocks#compare"),
    ),
    read=read,
    form=reading.CLOCKS,
    format=lambda given: reading.clocks_text(msgspec.to_builtins(given)),
    example="P1: a local, b send m1, c receive m2\nP2: d send m2, e receive m1\nstart: 0 4",
    lessons=("clocks", "vector-clocks"),
    since=2,
    conventions=(Convention("receipts-merge", _without_receipts),),
).with_variant(COMPARED)
