"""The frames in which the wrong rules of `delivery` fail. Of several failures, the simplest is drawn."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from app.learn.practice.frames import Finding, Frame
from app.learn.practice.numbers import spelled
from app.learn.practice.order.events import Event, names
from app.learn.practice.order.holding import Deliveries, disagreements
from app.learn.practice.order.pictures import Scene
from app.learn.practice.order.times import Time
from app.learn.practice.order.waiting import excerpts, explained
from app.learn.practice.text import plain, say

Carried = Callable[[Event, Mapping[str, Time]], Time]
"""What a send's message carries, in the question's convention."""


def _arrivals(found: Deliveries, lane: int, *messages: str) -> list[Event]:
    return [it for it in found.arrivals if it.lane == lane and it.message in messages]


def overtaking(fifo: Deliveries, causal: Deliveries, asked: str) -> list[Frame]:
    """Light the chain from a cause to its effect, which causal order holds back and FIFO order does not."""
    execution = fifo.execution

    def scenes(arrival: Event, cause: str) -> list[Scene]:
        return excerpts(
            [*_arrivals(fifo, arrival.lane, arrival.message, cause), execution.sends[cause]], causal, fifo
        )

    def merit(arrival: Event, cause: str) -> tuple[bool, bool, int]:
        is_held = cause in causal.missing[arrival]
        return is_held, execution.process(arrival) == asked, len(scenes(arrival, cause)[0].omitted)

    arrival, cause = max(fifo.overtaken(), key=lambda it: merit(*it))
    (bare, right, scene), send = scenes(arrival, cause), execution.sends[arrival.message]
    chain = [execution.sends[cause], *_arrivals(fifo, send.lane, cause), send]
    facts = {"process": execution.process(arrival), "early": arrival.message, "late": cause}
    path = " → ".join(it.name for it in chain)
    why = say("delivery.caption.chain", chain=path, sender=execution.process(send), **facts)
    scene = explained(scene.about(*chain, arrival), why)
    marks = names(_arrivals(fifo, arrival.lane, arrival.message, cause))
    text, promise = say("delivery.found.first", **facts), say("delivery.promise.cause", **facts)
    return [
        bare.frame(),
        right.frame(say("delivery.run.causal-suffices"), say("delivery.setting.causal")),
        scene.frame(say("delivery.run.fifo-suffices"), say("delivery.setting.only-fifo")),
        scene.ending(Finding(text, marks, harm=True, promise=promise)),
    ]


def disagreeing(causal: Deliveries, asked: str) -> list[Frame]:
    """Show two processes that deliver concurrent messages in different orders, if any do. If possible, one is
    the process that was asked about."""

    def events(one: int, other: int, *messages: str) -> list[Event]:
        return _arrivals(causal, one, *messages) + _arrivals(causal, other, *messages)

    def merit(one: int, other: int, *messages: str) -> tuple[bool, int]:
        is_asked = any(causal.execution.processes[it] == asked for it in (one, other))
        return is_asked, len(excerpts(events(one, other, *messages), causal)[0].omitted)

    if not (found := [*disagreements(causal.delivered)]):
        return []
    one, other, a, b = max(found, key=lambda it: merit(*it))
    text, promise = (
        say("delivery.found.first", process=causal.execution.processes[lane], early=early, late=late)
        for lane, early, late in ((one, a, b), (other, b, a))
    )
    bare, scene = excerpts(marked := events(one, other, a, b), causal)
    scene = explained(scene, say("delivery.caption.concurrent", one=b, other=a))
    return [
        bare.frame(),
        scene.frame(say("delivery.run.causal-suffices"), say("delivery.setting.only-causal")),
        scene.about(*marked).ending(Finding(text, names(marked), harm=True, promise=promise)),
    ]


def needless_wait(causal: Deliveries, fifo: Deliveries, asked: str, carried: Carried) -> list[Frame]:
    """Show a wait for another sender, and then the number that is all a receiver has in FIFO order."""
    execution = fifo.execution
    arrival = min(
        (it for it in fifo.arrivals if fifo.when.get(it) != causal.when.get(it)),
        key=lambda it: (
            execution.process(it) != asked,
            len(fifo.needs(it.message, [])),
            len(causal.missing[it]),
        ),
    )
    message, send, until = arrival.message, execution.source[arrival], fifo.when[arrival]
    own = [execution.sends[it] for it in (*fifo.needs(message, []), message)]
    numbers = {it.message: carried(it, fifo.stamps)[it.lane] for it in own}
    others = [it for it in causal.missing[arrival] if it not in numbers]
    awaited = [*_arrivals(fifo, arrival.lane, *others), *(execution.sends[it] for it in others)]
    known = _arrivals(fifo, arrival.lane, *numbers)
    bare, believed, real = excerpts(known + awaited, causal, fifo)
    facts = {
        "message": message,
        "others": others,
        "sender": execution.process(send),
        "number": numbers[message],
    }
    claim = say("delivery.claim.waits", **facts)
    real = replace(real, lit=own + known, labels={it: f"{it} #{number}" for it, number in numbers.items()})
    real = explained(real, say("delivery.caption.unaware", process=execution.process(arrival), **facts))
    return [
        bare.frame(),
        believed.about(arrival, *awaited).frame(
            say("delivery.run.waits-for-all"), say("delivery.setting.wrong", claim=claim)
        ),
        replace(real, shown=own + known).frame(
            say("delivery.run.fifo-suffices"), say("delivery.setting.fifo", **facts)
        ),
        real.ending(Finding(say("delivery.found.at", event=until.name, **facts), [until.name], claim)),
    ]


def _with_vectors(scene: Scene, found: Deliveries, carried: Carried) -> Scene:
    vectors = {it: plain(spelled(carried(it, found.stamps))) for it in found.execution.sends.values()}
    return replace(scene, notes={**scene.notes, **vectors})


def skipped_number(wrong: Deliveries, right: Deliveries, carried: Carried) -> list[Frame]:
    """Show a message, if any, that is stuck only because its sender has counted events that sent nothing."""
    execution = right.execution
    stuck = [
        it
        for it in right.when
        if it not in wrong.when and not right.needs(it.message, wrong.delivered[it.lane])
    ]
    if not stuck:
        return []
    arrival = min(stuck, key=lambda it: (len(execution.past[execution.source[it]]), len(right.missing[it])))
    message, send = arrival.message, execution.source[arrival]
    silent = [it for it in execution.lanes[send.lane][: send.place] if it.does != "send"]
    here = _arrivals(right, arrival.lane, message, *right.needs(message, []))
    bare, real, believed = excerpts(silent + here, right, wrong)
    due, has = (carried(send, it.stamps)[send.lane] for it in (right, wrong))
    facts = {"message": message, "sender": execution.process(send), "due": due, "has": has}
    count = right.stamps[message][send.lane] - 1
    check = say("delivery.caption.expects", process=execution.process(arrival), count=count, **facts)
    skips = say("delivery.caption.skips", events=names(silent), **facts)
    real = explained(_with_vectors(real, right, carried), check).about(send, arrival)
    believed = explained(explained(_with_vectors(believed, wrong, carried), skips), check)
    # A message that overtakes an earlier one of its sender meets a lower counter on arrival.
    is_next = wrong.vectors[arrival][send.lane] == count
    notes = {**believed.notes, arrival: plain(f"✗ {has}≠{due}")} if is_next else believed.notes
    believed = replace(believed, notes=notes, lit=[*silent, send, arrival])
    words = say("delivery.run.counts-events", vector=spelled(carried(send, wrong.stamps)), **facts)
    text, promise = say("delivery.found.stuck", **facts), say("delivery.promise.arrived", **facts)
    return [
        bare.frame(),
        real.frame(say("delivery.run.counts-broadcasts"), say("delivery.setting.broadcasts")),
        believed.frame(words, say("delivery.setting.events")),
        believed.ending(Finding(text, [arrival.name], harm=True, promise=promise)),
    ]
