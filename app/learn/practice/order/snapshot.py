"""`snapshot`: what does the algorithm of Chandy and Lamport (1985) record?

Beside its messages, an execution has `record` where a process begins the snapshot, and `marker P` where the
marker of P arrives. Only each process's first marker is needed: on FIFO channels, the place of the others
follows from where their senders record.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from functools import partial
from itertools import permutations
from typing import Any, NamedTuple

import msgspec

from app.learn.practice.dice import Dice
from app.learn.practice.frames import Finding, Frame, Pictured
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.numbers import typed
from app.learn.practice.order import reading
from app.learn.practice.order.drawing import draw_snapshot
from app.learn.practice.order.events import PLAIN, Event, Execution, Lanes, check_numbers, execution_of, names
from app.learn.practice.order.pictures import Scene, arrow_id, by_wrong_rule, event_options
from app.learn.practice.order.runs import Replay
from app.learn.practice.question import Field, Option, Question, Response
from app.learn.practice.reading import MAX_QUOTED_CHARS, convert
from app.learn.practice.text import Text, plain, say
from app.sim.config import ClusterConfig
from app.sim.errors import Refused

VERBS = (*PLAIN, "record", "marker")
NOMINAL = 10
"""What a message without an amount pays in a run of the bank."""


class Message(NamedTuple):
    name: str
    start: Event
    end: Event | None
    to: int
    """The receiver's lane."""


class Recorded(NamedTuple):
    events: set[Event]
    """Those that the recorded states include."""
    channels: list[Message]


class Snapshot(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    events: Lanes
    balances: dict[str, int] = {}
    amounts: dict[str, int] = {}

    @property
    def execution(self) -> Execution:
        return execution_of(self.events, VERBS)

    @property
    def messages(self) -> list[Message]:
        return [
            _message(self.execution, name)
            for name in sorted(self.execution.sends, key=lambda it: (len(it), it))
        ]

    @property
    def recordings(self) -> list[Event]:
        return [self.execution.recording(lane) for lane in range(len(self.events))]

    def change(self, event: Event, default: int = 0) -> int:
        """Return what an event adds to its process's balance."""
        got = self.amounts.get(event.message, default) * (event.does == "receive")
        return got - self.amounts.get(event.sends, default) * bool(event.sends)

    def balances_after(self, events: Collection[Event]) -> dict[str, int]:
        return {
            name: self.balances[name] + sum(self.change(it) for it in lane if it in events)
            for name, lane in zip(self.events, self.execution.lanes, strict=True)
            if self.balances
        }

    def channel(self, message: Message) -> str:
        return f"{self.execution.process(message.start)}→{self.execution.processes[message.to]}"


def _message(execution: Execution, name: str) -> Message:
    start, ends = execution.sends[name], execution.receipts(name)
    others = {*range(len(execution.lanes))} - {start.lane}
    lanes = {it.lane for it in ends} | ({execution.processes.index(start.to)} if start.to else set())
    if len(lanes or others) != 1:
        raise Refused("practice-snapshot-receiver", message=name)
    return Message(name, start, ends[0] if ends else None, min(lanes or others))


def read(data: Any) -> Snapshot:
    given = convert(data, Snapshot)
    execution, recordings = given.execution, given.recordings
    for it in execution.events:
        if it.does == "record" and it not in recordings:
            raise Refused("practice-snapshot-again", process=execution.process(it))
        if it.does == "receive" and it.sends:
            raise Refused("practice-order-one-each", event=it.name)
    for sender, receiver in permutations(recordings, 2):
        _check_fifo(given, sender, receiver)
    _check_money(given)
    return msgspec.structs.replace(given, amounts=dict(sorted(given.amounts.items())))


def _check_fifo(given: Snapshot, sender: Event, receiver: Event) -> None:
    """Check one channel. A marker that is not drawn arrives some time after its receiver has recorded."""
    execution, never = given.execution, len(given.execution.events)
    marker = _marker(execution, sender, receiver.lane)
    sent = sorted(
        (it.start.place, it.end.place if it.end else never, it.name)
        for it in given.messages
        if (it.start.lane, it.to) == (sender.lane, receiver.lane)
    )
    channel = f"{execution.process(sender)}→{execution.process(receiver)}"
    for at, (start, end, name) in enumerate(sent):
        if overtaken := [other for _, later, other in sent[:at] if later > end]:
            raise Refused("practice-snapshot-fifo", message=name, other=overtaken[0], channel=channel)
        if start > sender.place and end < (marker or receiver).place:
            raise Refused("practice-snapshot-early", message=name, channel=channel)
        if start < sender.place and marker and end > marker.place:
            raise Refused("practice-snapshot-late", message=name, channel=channel)


def _marker(execution: Execution, recording: Event, lane: int) -> Event | None:
    return next((it for it in execution.lanes[lane] if execution.source.get(it) == recording), None)


def _check_money(given: Snapshot) -> None:
    execution = given.execution
    execution.check_processes(given.balances)
    check_numbers(given.balances.values())
    check_numbers(given.amounts.values(), 1)
    if unknown := given.amounts.keys() - execution.sends.keys():
        raise Refused("practice-snapshot-amount", message=min(unknown)[:MAX_QUOTED_CHARS])
    missing = [it for it in given.events if given.balances and it not in given.balances]
    missing += [it for it in execution.sends if (given.balances or given.amounts) and it not in given.amounts]
    if missing:
        raise Refused("practice-snapshot-missing", name=missing[0])
    for lane in execution.lanes if given.balances else ():
        for it in lane:
            if given.balances[execution.process(it)] + sum(map(given.change, lane[: it.place + 1])) < 0:
                raise Refused("practice-snapshot-overdrawn", process=execution.process(it), message=it.sends)


def draw(dice: Dice, difficulty: int) -> Snapshot:
    messages = 5 if difficulty == 3 else dice.between(3, 4)
    lanes = draw_snapshot(dice, 2 if difficulty == 1 else 3, messages)
    if difficulty == 2:
        return Snapshot(lanes)
    amounts = dice.sample(range(5, 50, 5), messages)
    return Snapshot(lanes, dict.fromkeys(lanes, 200), {f"m{at + 1}": it for at, it in enumerate(amounts)})


def across(given: Snapshot, events: set[Event]) -> Recorded:
    """Return these events, with the messages that they have sent and not received."""
    return Recorded(events, [it for it in given.messages if it.start in events and it.end not in events])


def recorded(given: Snapshot) -> Recorded:
    return across(given, given.execution.within([it.place for it in given.recordings]))


def respond(given: Snapshot, rule: Callable[[Snapshot], Recorded] = recorded) -> Response:
    events, channels = rule(given)
    balances = given.balances_after(events).values()
    states = {f"balance-{at + 1}": typed(it) for at, it in enumerate(balances)}
    return (states or {"states": names(it for it in events if it.does in PLAIN)}) | {
        "channels": [it.name for it in channels]
    }


def _scene(given: Snapshot) -> Scene:
    labels = {name: f"{name}: {amount}" for name, amount in given.amounts.items() if name != f"${amount}"}
    caption = say("snapshot.caption.money" if given.balances else "snapshot.caption")
    return Scene(given.execution, caption, labels=labels, states=given.balances)


def _selection(name: str, options: list[Option]) -> Field:
    label, subject = say(f"snapshot.field.{name}"), say(f"snapshot.subject.{name}")
    return Field(name, label, options, multiple=True, offers_none=True, subject=subject)


def pose(given: Snapshot) -> Question:
    execution = given.execution
    states = [
        Field(f"balance-{at + 1}", say("snapshot.field.balance", process=name), [], numbers=1)
        for at, name in enumerate(given.events)
        if given.balances
    ]
    events = event_options(it for it in execution.events if it.does in PLAIN)
    messages = [
        Option(
            it.name,
            say("snapshot.on", message=it.name, channel=given.channel(it)),
            [arrow_id(it.end)] if it.end else [],
        )
        for it in given.messages
    ]
    fields = [
        *(states or [_selection("states", events)]),
        _selection("channels", messages),
    ]
    begins = [
        say("snapshot.begins", process=execution.process(it), event=it.name)
        for it in given.recordings
        if it.does == "record"
    ]
    return Question(say("snapshot.prompt", begins=begins), [_scene(given).diagram()], fields)


def _total(given: Snapshot, found: Recorded) -> int:
    return sum(given.balances_after(found.events).values()) + sum(
        given.amounts[it.name] for it in found.channels
    )


def _listed(members: list[str]) -> str:
    return f"[{','.join(members)}]" if members else "∅"


def _at_cut(given: Snapshot, found: Recorded) -> Scene:
    """Return the cut. Each state stands where it is recorded, and the whole snapshot below."""
    scene = replace(_scene(given), cut=given.execution.cut_of(found.events))
    if not (balances := given.balances_after(found.events)):
        lanes = given.execution.lanes
        states = {it: _listed(names(lanes[it.lane][: it.place])) for it in given.recordings}
        caption = say(
            "snapshot.caption.states",
            states=[f"{given.execution.process(it)}\u00a0{state}" for it, state in states.items()],
            messages=_listed([it.name for it in found.channels]),
        )
        return replace(scene, notes={it: plain(state) for it, state in states.items()}, caption=caption)
    parts = [*balances.items(), *((it.name, given.amounts[it.name]) for it in found.channels)]
    terms = " + ".join(f"{amount}\u00a0({name})" for name, amount in parts)
    notes = {it: plain(balances[given.execution.process(it)]) for it in given.recordings}
    return replace(
        scene, notes=notes, caption=say("snapshot.caption.sum", terms=terms, total=_total(given, found))
    )


def _argument(given: Snapshot) -> Iterator[tuple[Scene, Text]]:
    """Yield each step of the solution with its picture."""
    execution, scene, found = given.execution, _scene(given), recorded(given)
    balances = given.balances_after(found.events)
    for it in sorted(given.recordings, key=execution.columns.__getitem__):
        name, before = execution.process(it), execution.lanes[it.lane][: it.place]
        terms = "".join(
            f" {'+' if change > 0 else '−'} {abs(change)}"
            for other in before
            if (change := given.change(other))
        )
        if balances:
            state = say(
                "snapshot.state.balance",
                sum=f"{given.balances[name]}{terms} = " * bool(terms),
                balance=balances[name],
            )
        else:
            state = say("snapshot.state.events" if before else "snapshot.state.first", events=names(before))
        words = say(f"snapshot.why.{it.does}", process=name, event=it.name, sender=it.message, state=state)
        yield scene.about(it, *filter(None, [execution.source.get(it)])), words
    scene = _at_cut(given, found)
    for channel in dict.fromkeys(map(given.channel, found.channels)):
        on_it = sorted((it for it in found.channels if given.channel(it) == channel), key=lambda it: it.start)
        listed = [scene.labels.get(it.name, it.name) for it in on_it]
        sender, receiver = channel.split("→")
        words = say(
            "snapshot.why.channel", channel=channel, messages=listed, sender=sender, receiver=receiver
        )
        yield scene.about(*(end for it in on_it for end in (it.start, it.end) if end)), words
    yield scene, say("snapshot.why.others" if found.channels else "snapshot.why.empty")
    if balances:
        yield scene, say("snapshot.why.total", total=_total(given, found))


def _config(given: Snapshot, mutant: str = "") -> ClusterConfig:
    """In the bank, all accounts begin alike."""
    execution, found = given.execution, recorded(given)
    amounts = {it: given.amounts.get(it, NOMINAL) for it in execution.sends}
    balance = max(given.balances.values()) if given.balances else sum(amounts.values())
    keys = {"mutant": mutant} if mutant else {}
    replay = Replay(execution, "snapshot", options={"balance": balance, "pause": "1000s"}, **keys)
    messages, nodes = {it.start: it for it in given.messages}, replay.nodes

    def order(event: Event) -> str:
        if event in messages:
            return f"pay {nodes[messages[event].to]} {amounts[event.sends]}"
        return "snapshot" * (event.does == "record")

    def arrivals(event: Event) -> dict[int, int]:
        if it := messages.get(event):
            return {it.to: replay.time(it.end) if it.end else replay.end}
        return {
            to.lane: replay.time(marker)
            if (marker := _marker(execution, event, to.lane))
            else max(map(replay.time, (event, to))) + 2
            for to in given.recordings
            if event in given.recordings and to != event
        }

    replay.play(order, arrivals)
    for lane, node in enumerate(nodes):
        change = sum(given.change(it, NOMINAL) for it in found.events if it.lane == lane)
        replay.script.expect(f"{node}.records['1'].balance == {balance + change}")
    for sender, to in permutations(range(len(nodes)), 2):
        amount = sum(amounts[it.name] for it in found.channels if (it.start.lane, it.to) == (sender, to))
        replay.script.expect(
            f"{nodes[to]}.records['1'].channels.{nodes[sender]} == {0 if mutant else amount}"
        )
    if mutant:
        replay.script.expect_broken("snapshot-sum")
    return replay.script.config()


def _run(given: Snapshot, steps: list[Frame] | None = None) -> Pictured:
    frames = [_scene(given).frame(), *(steps or (scene.frame(words) for scene, words in _argument(given)))]
    return Pictured(_config(given), frames, len({*given.balances.values()}) != 1)


def solve(given: Snapshot) -> Solution:
    execution, found = given.execution, recorded(given)
    channels: dict[str, dict[str, list[str]]] = {
        a: {b: [] for b in given.events if b != a} for a in given.events
    }
    for it in sorted(found.channels, key=lambda it: it.start):
        channels[execution.process(it.start)][execution.processes[it.to]].append(it.name)
    answer: dict[str, Any] = {
        "cut": {execution.process(it): it.place for it in given.recordings},
        "channels": channels,
    }
    answer |= {"balances": given.balances_after(found.events)} if given.balances else {}
    steps = [words for _, words in _argument(given)]
    return Solution(answer, respond(given), steps, names(given.recordings), partial(_run, given))


# --- wrong rules --------------------------------------------------------------------------------------------


def _no_channels(given: Snapshot) -> Recorded:
    return Recorded(recorded(given).events, [])


def _unclosed(given: Snapshot) -> Recorded:
    events = recorded(given).events
    return Recorded(events, [it for it in given.messages if it.end not in events])


def _at_once(given: Snapshot) -> Recorded:
    columns = given.execution.columns
    begin = min(columns[it] for it in given.recordings)
    return across(given, {it for it in given.execution.events if columns[it] < begin})


def _closing(given: Snapshot, message: Message) -> Frame:
    """Show the right snapshot, with the marker that is ahead of a message on its channel."""
    scene, start = _at_cut(given, recorded(given)), given.recordings[message.start.lane]
    if marker := _marker(given.execution, start, message.to):
        scene = replace(scene.about(start, marker), notes={marker: say("snapshot.closes"), **scene.notes})
    setting = say("snapshot.setting.closes", channel=given.channel(message), message=message.name)
    return scene.frame(say("snapshot.run.cut"), setting)


def _miscounts(name: str, rule: Callable[[Snapshot], Recorded], mutant: str, given: Snapshot) -> Pictured:
    right, wrong = recorded(given), rule(given)
    amiss = [it for it in given.messages if (it in right.channels) != (it in wrong.channels)]
    scene, messages = _at_cut(given, wrong), [it.name for it in amiss]
    marks = [arrow_id(it.end) if it.end else it.start.name for it in amiss]
    if given.balances:
        text = say("snapshot.found.total", total=_total(given, wrong))
        promise = say("snapshot.promise.total", total=_total(given, right))
    else:
        text, promise = (
            say(f"snapshot.found.{name}", message=messages[0]),
            say(
                f"snapshot.promise.{name}",
                message=messages[0],
                sender=given.execution.process(amiss[0].start),
            ),
        )
    lit = scene.about(*(end for it in amiss for end in (it.start, it.end) if end))
    frames = [
        _scene(given).frame(),
        _closing(given, amiss[0])
        if rule is _unclosed
        else _at_cut(given, right).about(*lit.lit).frame(say("snapshot.run.cut")),
        scene.frame(say("snapshot.run.cut"), by_wrong_rule()),
        lit.ending(
            Finding(text, marks, harm=True, promise=promise), say(f"snapshot.run.{name}", messages=messages)
        ),
    ]
    return Pictured(_config(given, mutant) if mutant else None, frames, len({*given.balances.values()}) != 1)


def _spreading(given: Snapshot) -> Iterator[Frame]:
    """Let time pass from one recording to the next. What has yet to happen is faint."""
    execution = given.execution
    columns, states = execution.columns, _at_cut(given, recorded(given)).notes
    for now, (scene, words) in zip(
        sorted(given.recordings, key=columns.__getitem__), _argument(given), strict=False
    ):
        past = {it for it in execution.events if columns[it] <= columns[now]}
        notes = {it: state for it, state in states.items() if it in past}
        yield replace(scene, shown=past, notes=notes).frame(words)


def _goes_on(given: Snapshot) -> Pictured:
    """Light what processes do before they can know of the snapshot, and mark where the last one learns."""
    events = recorded(given).events
    unaware = sorted(events - _at_once(given).events)
    late = (given.recordings[it.lane] for it in unaware)
    last = max(late, key=given.execution.columns.__getitem__)
    finding = Finding(
        say("snapshot.found.same-time", process=given.execution.process(last), event=last.name),
        [last.name],
        say("snapshot.claim.same-time"),
    )
    scene = replace(_at_cut(given, recorded(given)), shown={*events, *given.recordings})
    ending = scene.about(*unaware).ending(finding, say("snapshot.run.same-time", events=names(unaware)))
    return _run(given, [*_spreading(given), ending])


def _rule(
    name: str, rule: Callable[[Snapshot], Recorded], run: Callable[[Snapshot], Pictured], step: str
) -> WrongRule[Snapshot]:
    return WrongRule(name, partial(respond, rule=rule), run, f"snapshot#{step}", since=2)


KIND = Kind(
    name="snapshot",
    topic="broadcast",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _rule(
            "empty",
            _no_channels,
            partial(_miscounts, "empty", _no_channels, "snapshot-forgets-channels"),
            "counted",
        ),
        _rule("same-time", _at_once, _goes_on, "never"),
        _rule("unclosed", _unclosed, partial(_miscounts, "unclosed", _unclosed, ""), "marker"),
    ),
    read=read,
    form=reading.SNAPSHOT,
    format=lambda given: reading.snapshot_text(given.events, given.balances, given.amounts),
    example="P1: record, receive m1, marker P2\nP2: send m1 $10, marker P1\nbalances: 100 50",
    lessons=("snapshot",),
    since=2,
)
