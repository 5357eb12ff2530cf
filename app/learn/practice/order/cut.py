"""`cut`: is this cut consistent, and which is the latest consistent cut within it? (Mattern 1989)"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from typing import Any

import msgspec

from app.learn.practice.dice import Dice
from app.learn.practice.frames import Finding, Frame, Pictured
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.numbers import spelled, typed
from app.learn.practice.order import reading
from app.learn.practice.order.counting import COUNTED
from app.learn.practice.order.drawing import draw_lanes
from app.learn.practice.order.events import Cut, Event, Execution, Lanes, execution_of, names
from app.learn.practice.order.pictures import Scene, arrow_id, by_wrong_rule
from app.learn.practice.question import Field, Option, Question, Response
from app.learn.practice.reading import convert
from app.learn.practice.text import Text, say

Spoilers = Callable[[Execution, Cut], list[Event]]
"""The events that a rule does not allow in a cut."""


class Cutting(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    events: Lanes
    cut: dict[str, int]

    @property
    def execution(self) -> Execution:
        return execution_of(self.events)

    @property
    def counts(self) -> list[int]:
        return [self.cut[it] for it in self.events]


def read(data: Any) -> Cutting:
    given = convert(data, Cutting)
    given.execution.check_cut(given.cut)
    return given


def draw(dice: Dice, difficulty: int) -> Cutting:
    lanes = draw_lanes(
        dice, 4 if difficulty == 3 and dice.chance(0.5) else 3, 2 + difficulty + (difficulty > 1), 2
    )
    return Cutting(
        lanes, {name: dice.between(1, len(lane) - dice.chance(0.7)) for name, lane in lanes.items()}
    )


def orphans(execution: Execution, cut: Cut) -> list[Event]:
    """Return the receipts within the cut whose sends are beyond it."""
    inside = execution.within(cut)
    return [end for end, start in execution.source.items() if end in inside and start not in inside]


def in_flight(execution: Execution, cut: Cut) -> list[Event]:
    """Return the sends within the cut whose messages have yet to reach a receiver."""
    inside = execution.within(cut)
    return [
        it
        for message, it in execution.sends.items()
        if it in inside and not ((ends := execution.receipts(message)) and inside.issuperset(ends))
    ]


def retreat(execution: Execution, cut: Cut, spoilers: Spoilers = orphans) -> list[list[int]]:
    """Return the cut, and each that follows when it is moved before what spoils it, until nothing does."""
    cuts = [[*cut]]
    while found := spoilers(execution, cuts[-1]):
        cuts.append(
            [
                min([count, *(it.place for it in found if it.lane == lane)])
                for lane, count in enumerate(cuts[-1])
            ]
        )
    return cuts


def response_of(given: Cutting, latest: Cut) -> Response:
    return {"consistent": ["yes" if [*latest] == given.counts else "no"], "latest": typed(latest)}


def respond(given: Cutting, spoilers: Spoilers = orphans) -> Response:
    return response_of(given, retreat(given.execution, given.counts, spoilers)[-1])


def _scene(given: Cutting) -> Scene:
    return Scene(given.execution, say("cut.caption"), cut=given.counts)


def pose(given: Cutting) -> Question:
    fields = [
        Field(
            "consistent", say("cut.field.consistent"), [Option(it, say(f"cut.{it}")) for it in ("yes", "no")]
        ),
        Field(
            "latest",
            say("cut.field.latest", processes=[*given.events]),
            [],
            numbers=len(given.events),
            is_cut=True,
        ),
    ]
    return Question(say("cut.prompt"), [_scene(given).diagram()], fields)


def _argument(given: Cutting) -> Iterator[tuple[Scene, Text]]:
    """Yield each step of the solution with its picture."""
    execution, scene = given.execution, _scene(given)
    *spoilt, latest = retreat(execution, given.counts)
    for cut in spoilt:
        for end in orphans(execution, cut):
            start, key = execution.source[end], "orphan" if cut == given.counts else "domino"
            words = say(f"cut.why.{key}", message=end.message, receipt=end.name, send=start.name)
            yield replace(scene, cut=cut).about(start, end), words
    scene = replace(scene, cut=latest)
    frontier = names(execution.frontier(latest))
    key = "consistent" if not spoilt else "latest" if frontier else "empty"
    yield scene, say(f"cut.why.{key}", cut=spelled(latest), events=frontier)
    if sends := in_flight(execution, latest):
        ends = [
            end for it in sends for end in execution.receipts(it.sends) if end not in execution.within(latest)
        ]
        yield scene.about(*sends, *ends), say("cut.why.in-flight", messages=[it.sends for it in sends])


def _upright(given: Cutting) -> Scene:
    """Return the execution with delays that make its latest consistent cut one moment."""
    latest = retreat(given.execution, given.counts)[-1]
    return replace(
        _scene(given), cut=latest, columns=given.execution.earliest(given.execution.within(latest))
    )


def _frames(given: Cutting) -> list[Frame]:
    argued = [scene.frame(words) for scene, words in _argument(given)]
    return [
        _scene(given).frame(),
        *argued,
        _upright(given).frame(say("cut.run.upright"), say("order.setting.delays")),
    ]


def solve(given: Cutting) -> Solution:
    execution, steps = given.execution, [words for _, words in _argument(given)]
    if found := orphans(execution, given.counts):
        steps.append(say("cut.why.earliest", cut=spelled(execution.earliest_around(given.counts))))
    return Solution(
        not found, respond(given), steps, [*map(arrow_id, found)], lambda: Pictured(None, _frames(given))
    )


# --- wrong rules --------------------------------------------------------------------------------------------


def _crossing(execution: Execution, cut: Cut) -> list[Event]:
    return orphans(execution, cut) + in_flight(execution, cut)


def _slanted(execution: Execution, cut: Cut) -> list[Event]:
    inside = execution.within(cut)
    limit = min((column for it, column in execution.columns.items() if it not in inside), default=len(inside))
    return [it for it in inside if execution.columns[it] >= limit]


def _happens(name: str, spoilers: Spoilers, given: Cutting) -> Pictured:
    """Show the moment at which the system is in the state that the rule has rejected."""
    scene = _upright(given)
    found = sorted(spoilers(given.execution, scene.cut))
    crossing = [
        it
        for it in given.execution.source
        if given.execution.source[it] in found and it.place >= scene.cut[it.lane]
    ]
    marks = names(found) + [*map(arrow_id, crossing)] * (name == "in-flight")
    finding = Finding(
        say(f"cut.found.{name}", message=found[0].sends), marks, say("cut.claim", cut=spelled(scene.cut))
    )
    return Pictured(None, [*_frames(given), scene.ending(finding)])


def _once(given: Cutting) -> list[int]:
    return retreat(given.execution, given.counts)[:2][-1]


def _still_spoilt(given: Cutting) -> Pictured:
    scene = replace(_scene(given), cut=_once(given))
    end = orphans(given.execution, scene.cut)[0]
    start = given.execution.source[end]
    finding = Finding(
        say("cut.found.one-step", message=end.message), [start.name, end.name, arrow_id(end)], harm=True
    )
    words = say("cut.why.domino", message=end.message, receipt=end.name, send=start.name)
    frames = [_scene(given).frame(), scene.frame(say("cut.run.once"), by_wrong_rule())]
    return Pictured(None, [*frames, scene.about(start, end).ending(finding, words)])


def _rejecting(name: str, spoilers: Spoilers, lesson: str) -> WrongRule[Cutting]:
    return WrongRule(
        name, partial(respond, spoilers=spoilers), partial(_happens, name, spoilers), lesson, since=2
    )


KIND = Kind(
    name="cut",
    topic="broadcast",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _rejecting("in-flight", _crossing, "snapshot#marker"),
        _rejecting("vertical", _slanted, "snapshot#never"),
        WrongRule(
            "one-step",
            lambda it: response_of(it, _once(it)),
            _still_spoilt,
            "snapshot#twice",
            2,
            difficulty=2,
        ),
    ),
    read=read,
    form=reading.CUT,
    format=lambda given: reading.cut_text(given.events, given.counts),
    example="P1: local, send m1, local\nP2: receive m1, local\ncut: 1 2",
    lessons=("snapshot", "clocks"),
    since=2,
).with_variant(COUNTED)
