"""`delivery`: which broadcasts are held back, and until when?"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any

import msgspec

from app.learn.practice.dice import Dice
from app.learn.practice.frames import Frame, Pictured
from app.learn.practice.kind import Convention, Kind, Solution, WrongRule
from app.learn.practice.numbers import spelled, typed
from app.learn.practice.order import reading
from app.learn.practice.order.drawing import draw_broadcasts, processes
from app.learn.practice.order.events import PLAIN, Event, Execution, Lanes, execution_of, names
from app.learn.practice.order.holding import ORDERS, Deliveries, Order, check_broadcasts
from app.learn.practice.order.keeping import KEEPING, breach
from app.learn.practice.order.misdelivery import disagreeing, needless_wait, overtaking, skipped_number
from app.learn.practice.order.pictures import Scene, sentences
from app.learn.practice.order.runs import Replay
from app.learn.practice.order.times import Time, times_of
from app.learn.practice.order.waiting import outcome
from app.learn.practice.question import Field, Option, Question, Response
from app.learn.practice.reading import convert
from app.learn.practice.text import Text, say
from app.sim.config import ClusterConfig
from app.sim.errors import Refused

NOW, NEVER = "now", "never"
LOST_MS = 60_000
"""The delay of a message that does not arrive within a run."""


class Delivery(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True, rename="camel"):
    events: Lanes
    orders: tuple[Order, ...] = ("fifo", "causal")
    sequencer: str = ""
    counts_itself: bool = True
    """Whether the vector that a message carries counts that message."""
    at: str = ""
    """The process that is asked about, in one order. Without one, all are."""

    @property
    def execution(self) -> Execution:
        return execution_of(self.events, (*PLAIN, "number"), self.sequencer)

    @property
    def lane(self) -> list[Event]:
        return self.execution.lanes[[*self.events].index(self.at)]

    @property
    def stamped(self) -> list[Event]:
        """The sends whose vectors are asked for."""
        sends = [it for it in self.execution.as_drawn if it.sends and "causal" in self.orders]
        return sends[-1:] if self.at else sends

    def under(self, order: Order) -> Deliveries:
        return Deliveries(self.execution, order, self.sequencer)

    def carried(self, send: Event, stamps: Mapping[str, Time]) -> Time:
        return tuple(
            it - (lane == send.lane and not self.counts_itself) for lane, it in enumerate(stamps[send.sends])
        )

    def choices(self) -> dict[Event, list[Event | None]]:
        """Return the arrivals that are asked about, each with the events at which it could be delivered."""
        lane = [it for it in self.lane if it.does != "local"]
        may_wait = len(lane) < len(self.execution.sends) or ("total" in self.orders and self.is_incomplete)
        later = {
            it: [
                it,
                *(other for other in lane[at + 1 :] if other.does != "send" or "total" in self.orders),
                *[None] * may_wait,
            ]
            for at, it in enumerate(lane)
            if it.does == "receive" or (it.does == "send" and "total" in self.orders)
        }
        return {it: events for it, events in later.items() if len(events) > 1} or later

    @property
    def is_incomplete(self) -> bool:
        total = self.under("total")
        return len(total.when) < len(total.arrivals)


def read(data: Any) -> Delivery:
    given = convert(data, Delivery)
    if not given.orders or (given.at and len(given.orders) > 1):
        raise Refused("practice-delivery-orders")
    if "total" in given.orders and not given.sequencer:
        raise Refused("practice-delivery-sequencer")
    execution = given.execution
    execution.check_processes(filter(None, [given.at, given.sequencer]))
    check_broadcasts(execution, given.lane if given.at else execution.events)
    return msgspec.structs.replace(given, orders=tuple(it for it in ORDERS if it in given.orders))


def draw(dice: Dice, difficulty: int, orders: Sequence[Order] = ORDERS) -> Delivery:
    order = dice.choice(orders)
    at, other, _ = dice.shuffled(processes(3))
    lanes = draw_broadcasts(dice, 2 + difficulty, at, difficulty == 3 and order != "total")
    if sum(it.startswith("receive") for it in lanes[at]) < 3:
        return draw(dice, difficulty, [order])
    return Delivery(lanes, (order,), other * (order == "total"), at=at)


def _scene(given: Delivery) -> Scene:
    rules = []
    if "causal" in given.orders or not given.at:
        rules.append(say("delivery.caption.own"))
        rules.append(
            say(
                "delivery.caption.itself" if given.counts_itself else "delivery.caption.earlier",
                processes=[*given.events],
            )
        )
    elif "fifo" in given.orders:
        rules.append(say("delivery.caption.own"))
    if "total" in given.orders:
        has_numbers = any(it.does == "number" for it in given.execution.events)
        rules.append(
            say(
                "delivery.caption.numbers" if has_numbers else "delivery.caption.total",
                sequencer=given.sequencer,
            )
        )
    return Scene(given.execution, sentences(rules))


def _option_id(arrival: Event, event: Event | None) -> str:
    if not event or event == arrival:
        return NOW if event else NEVER
    return f"{'#' * (event.does == 'number')}{event.message}"


def _option(arrival: Event, event: Event | None) -> Option:
    if not event or event == arrival:
        return Option(name := _option_id(arrival, event), say(f"delivery.{name}"))
    label = say(f"delivery.until.{event.does}", message=event.message)
    return Option(_option_id(arrival, event), label, covers=[event.name])


def _may_be_held(given: Delivery, order: Order) -> list[Event]:
    return [
        it for it in given.execution.events if it.does == "receive" or (it.does, order) == ("send", "total")
    ]


def _fields(given: Delivery) -> Iterator[Field]:
    for at, (it, events) in enumerate(given.choices().items() if given.at else ()):
        label = say("delivery.field.when", process=given.at, message=it.message)
        yield Field(f"when-{at + 1}", label, [_option(it, event) for event in events])
    for order in () if given.at else given.orders:
        options = [
            Option(it.name, say("delivery.at", message=it.message, process=given.execution.process(it)))
            for it in _may_be_held(given, order)
        ]
        yield Field(
            order,
            say("delivery.field.held", order=say(f"delivery.order.{order}")),
            options,
            subject=say("delivery.subject.held", order=say(f"delivery.order.{order}")),
            multiple=True,
            offers_none=True,
        )
    for it in given.stamped:
        label = say("delivery.field.vector", message=it.sends)
        yield Field(f"vector-{it.sends}", label, [], numbers=len(given.events), at=it.name)


def pose(given: Delivery) -> Question:
    orders = [say(f"delivery.order.{it}") for it in given.orders]
    prompt = say(
        "delivery.prompt.one" if given.at else "delivery.prompt.all", orders=orders, process=given.at
    )
    return Question(prompt, [_scene(given).diagram()], [*_fields(given)])


def respond(
    given: Delivery,
    rule: Callable[[Delivery, Order], Deliveries] = Delivery.under,
    stamps: Mapping[str, Time] | None = None,
) -> Response:
    if given.at:
        when = rule(given, given.orders[0]).when
        response = {f"when-{at + 1}": [_option_id(it, when.get(it))] for at, it in enumerate(given.choices())}
    else:
        response = {order: names(rule(given, order).held()) for order in given.orders}
    if given.stamped:
        stamps = stamps or given.under("causal").stamps
        response |= {f"vector-{it.sends}": typed(given.carried(it, stamps)) for it in given.stamped}
    return response


# --- the solution -------------------------------------------------------------------------------------------


def _why_held(given: Delivery, found: Deliveries, arrival: Event) -> Text:
    execution, until = given.execution, found.when.get(arrival)
    missing, sender = found.missing[arrival], execution.process(execution.sends[arrival.message])
    reason = say(
        f"delivery.because.{found.order if missing else 'number'}",
        missing=missing,
        sender=sender,
        message=arrival.message,
    )
    facts = {"process": execution.process(arrival), "message": arrival.message, "reason": reason}
    return (
        say("delivery.why.held", event=until.name, **facts) if until else say("delivery.why.stuck", **facts)
    )


def _argument(given: Delivery, found: Deliveries) -> Iterator[tuple[list[Event], Text]]:
    """Yield each step of the solution with the events that it is about."""
    execution, lanes = given.execution, [given.lane] if given.at else given.execution.lanes
    if found.order == "total":
        numbered = [it for it in found.arrivals if execution.process(it) == given.sequencer]
        yield numbered, say("delivery.why.sequence", sequencer=given.sequencer, messages=found.sequence)
    else:
        sends = [it for it in execution.as_drawn if it.sends]
        carried = {it: given.carried(it, found.stamps) for it in sends}
        listed = [
            f"{it.sends} {spelled(time if found.order == 'causal' else [time[it.lane]])}"
            for it, time in carried.items()
        ]
        yield (
            sends,
            say(
                f"delivery.why.{found.order}"
                + ".earlier" * (found.order == "fifo" and not given.counts_itself),
                messages=listed,
            ),
        )
    held = [it for it in found.held() if any(it in lane for lane in lanes)]
    yield from (([it, found.when.get(it, it)], _why_held(given, found, it)) for it in held)
    if not held:
        yield [], say("delivery.why.none")
    for lane in filter(None, lanes):
        facts = {"process": execution.process(lane[0]), "messages": found.delivered[lane[0].lane]}
        vectors = [
            f"{it.name} {spelled(found.vectors[it])}"
            for it in lane
            if not given.at and found.order != "total"
        ]
        yield (
            lane,
            say("delivery.why.vectors" if vectors else "delivery.why.delivers", vectors=vectors, **facts),
        )


def _as_arrived(given: Delivery) -> Text:
    """Say which orders the execution keeps if nothing is held back."""
    is_kept = {it: not breach(given.execution, it) for it in ORDERS}
    kept, broken = (
        [say(f"delivery.order.{it}") for it in ORDERS if is_kept[it] == wanted] for wanted in (True, False)
    )
    return say(
        "delivery.why.as-arrived." + ("some" if kept and broken else "all" if kept else "none"),
        kept=kept,
        broken=broken,
    )


def _config(given: Delivery, found: Deliveries, claim: Order | None = None) -> ClusterConfig | None:
    """Return no run for total order: the protocol's sequencer passes each message on, along other arrows."""
    if found.order == "total":
        return None
    execution = given.execution
    replay = Replay(execution, "broadcast", options={"order": found.order, "claim": claim or "none"})

    def arrivals(event: Event) -> dict[int, int]:
        lost = {lane: LOST_MS for lane in range(len(given.events)) if event.sends and lane != event.lane}
        return lost | {it.lane: replay.time(it) for it in execution.receipts(event.sends)}

    replay.play(lambda it: f"say {it.sends}" * bool(it.sends), arrivals)
    for node, delivered in zip(replay.nodes, found.delivered, strict=True):
        replay.script.expect(f"{node}.count == {len(delivered)}")
        for at, message in enumerate(delivered):
            replay.script.expect(f'{node}.chat[{at}].text == "{message}"')
    if claim:
        replay.script.expect_broken(f"broadcast-{claim}")
    return replay.script.config()


def _frames(given: Delivery, order: Order) -> list[Frame]:
    found = given.under(order)
    scene = outcome(found, given.lane if given.at else found.arrivals)
    return [scene.about(*events).frame(words) for events, words in _argument(given, found)]


def _proof(given: Delivery) -> Pictured:
    frames = [_scene(given).frame(), *(it for order in given.orders for it in _frames(given, order))]
    return Pictured(_config(given, given.under(given.orders[0])), frames)


def _answer(given: Delivery, found: Deliveries) -> dict[str, Any]:
    lanes = dict(zip(given.events, given.execution.lanes, strict=True))
    held = {it: until.place + 1 if (until := found.when.get(it)) else None for it in found.held()}
    answer: dict[str, Any] = {
        "delivered": dict(zip(lanes, found.delivered, strict=True)),
        "held": {name: {it.message: held[it] for it in lane if it in held} for name, lane in lanes.items()},
    }
    if found.order != "total":
        answer["vectors"] = {name: [[*found.vectors[it]] for it in lane] for name, lane in lanes.items()}
    if found.order == "causal":
        answer["carries"] = {
            name: [*given.carried(it, found.stamps)] for name, it in given.execution.sends.items()
        }
    return answer


def solve(given: Delivery) -> Solution:
    outcomes = [given.under(it) for it in given.orders]
    steps = [words for found in outcomes for _, words in _argument(given, found)]
    steps += [] if given.at else [_as_arrived(given)]
    marks = names(it for it in outcomes[0].held() if given.at and it in given.lane)
    return Solution(
        {it.order: _answer(given, it) for it in outcomes},
        respond(given),
        steps,
        marks,
        partial(_proof, given),
    )


# --- wrong rules --------------------------------------------------------------------------------------------


def _similar(given: Delivery, run: Callable[[Delivery], Pictured], *lanes: list[str]) -> Pictured:
    """Give the first processes other events, where a rule does no harm with those of the question."""
    similar = run(Delivery(dict(zip(given.events, lanes, strict=False)), counts_itself=given.counts_itself))
    frames = [
        msgspec.structs.replace(
            it, setting=it.setting and say("delivery.setting.similar", setting=it.setting)
        )
        for it in similar.frames[1:]
    ]
    return Pictured(similar.config, [_scene(given).frame(), *frames])


def _only_fifo(given: Delivery) -> Pictured:
    fifo = given.under("fifo")
    return Pictured(_config(given, fifo, "causal"), overtaking(fifo, given.under("causal"), given.at))


def _only_causal(given: Delivery) -> Pictured:
    causal = given.under("causal")
    if frames := disagreeing(causal, given.at):
        return Pictured(_config(given, causal, "total"), frames)
    return _similar(given, _only_causal, ["send x", "receive y"], ["send y", "receive x"])


def _waits_for_all(given: Delivery) -> Pictured:
    fifo = given.under("fifo")
    return Pictured(_config(given, fifo), needless_wait(given.under("causal"), fifo, given.at, given.carried))


def _confused(
    name: str, asked: Order, taken: Order, run: Callable[[Delivery], Pictured], lesson: str
) -> WrongRule[Delivery]:
    """Return the rule that answers a question about one order with another."""

    def believed(given: Delivery) -> Response | None:
        if asked not in given.orders:
            return None
        response = respond(given, lambda it, order: it.under(taken if order == asked else order))
        offered = {it.name: {option.id for option in it.options} for it in _fields(given) if it.options}
        return response if all({*response[name]} <= ids for name, ids in offered.items()) else None

    return WrongRule(name, believed, run, lesson, since=2)


def _event_times(given: Delivery) -> dict[str, Time]:
    times = times_of(given.execution, len(given.events))
    return {name: times[it] for name, it in given.execution.sends.items()}


def _waits_for_events(given: Delivery) -> Pictured:
    wrong = Deliveries(given.execution, "causal", stamps=_event_times(given))
    if frames := skipped_number(wrong, given.under("causal"), given.carried):
        return Pictured(None, frames)
    return _similar(given, _waits_for_events, ["send x", "receive y"], ["receive x", "send y"])


KIND = Kind(
    name="delivery",
    topic="broadcast",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _confused("fifo-suffices", "causal", "fifo", _only_fifo, "ordered-delivery#two-senders"),
        _confused("causal-suffices", "total", "causal", _only_causal, "ordered-delivery#concurrent"),
        WrongRule(
            "counts-events",
            lambda given: respond(given, stamps=_event_times(given)) if given.stamped else None,
            _waits_for_events,
            "ordered-delivery#causal",
            since=2,
        ),
        _confused("waits-for-all", "fifo", "causal", _waits_for_all, "ordered-delivery#held"),
    ),
    read=read,
    form=reading.DELIVERY,
    format=lambda it: reading.delivery_text(it.events, it.orders, it.sequencer, it.counts_itself, it.at),
    example="P1: send m1, send m2\nP2: receive m2, receive m1\norder: fifo",
    lessons=("ordered-delivery",),
    since=2,
    conventions=(
        Convention("vector-before", lambda given: msgspec.structs.replace(given, counts_itself=False)),
    ),
).with_variant(KEEPING)
