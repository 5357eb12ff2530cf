"""When a cluster has settled: the time to which a story runs, so that nothing is left to strike unseen.

A cluster is never silent. Leaders send heartbeats, a minority holds elections in vain, and its clients retry.
So it counts as settled when every node of every service only repeats itself.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from app.sim.trace import Event
from protocols.registry import protocol_of

LONGEST_ROUND_US = 200_000
"""How long the messages of a repeated round are waited for. Rounds that overlap may leave no pause."""
NEVER_REPEATED = frozenset({"session-expires"})
"""Rules that, like an answer, end something else each time that they apply."""

Notable = dict[int, list[tuple[str, str]]]
"""By event, the rules that are more than routine."""


def settling_time(now: int, head: int, future: Sequence[Event]) -> int:
    """Return the time at which a run has settled, as far as its future after the event `head` shows.

    By then the messages in flight have landed, no node applies a rule for the first time any more, and no
    request is answered. What a script does next belongs to another story.
    """
    scripted = next((e.time for e in future if e.kind in ("command", "say")), None)
    events = list(_without_new_work(takewhile(lambda e: e.time != scripted, future)))
    landings = [e.time for e in events if e.kind in ("deliver", "drop") and e.body[0] <= head]
    notable = {e.seq: rules for e in events if e.why and (rules := _notable_rules(e))}
    return _next_pause(max([now, *landings, *_times_of_change(events, notable)]), events, notable)


def _without_new_work(events: Iterator[Event]) -> Iterator[Event]:
    """Leave out what nodes begin of their own accord, such as a steady load, and the messages that follow."""
    work: set[int] = set()
    for event in events:
        if event.kind == "timeout":
            is_work = event.body[0] in protocol_of(event.service).actor.work_timers
        else:
            is_work = event.cause in work
        if is_work:
            work.add(event.seq)
        else:
            yield event


def _times_of_change(events: Sequence[Event], notable: Notable) -> Iterator[int]:
    seen: set[tuple[str, str, str]] = set()
    for event in events:
        if event.kind == "crash":  # at a disk write, where no rule is applied
            yield event.time
        for name, mark in notable.get(event.seq, ()):
            rule = (event.service, event.node, name)
            if (mark == "answer" or name in NEVER_REPEATED) and rule in seen:
                seen.clear()  # what follows a further one is new again
            if rule not in seen:
                seen.add(rule)
                yield event.time


def _next_pause(time: int, events: Sequence[Event], notable: Notable) -> int:
    """Return the first time from this one on at which only routine messages are in flight."""
    arrivals = {e.body[0]: e.time for e in events if e.kind == "deliver" and e.seq in notable}
    pause = time
    for event in events:
        if event.time <= pause:
            pause = max(pause, arrivals.get(event.seq, 0))
    return pause if pause <= time + LONGEST_ROUND_US else time


def _notable_rules(event: Event) -> list[tuple[str, str]]:
    """Return the name and the mark of each rule that the event applies, except routine ones."""
    rules = ((name, protocol_of(event.service).rules.get(name)) for name, _ in event.why)
    return [(name, rule.mark if rule else "") for name, rule in rules if not (rule and rule.routine)]
