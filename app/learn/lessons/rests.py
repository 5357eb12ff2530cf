"""Where the picture rests while each sentence of a step is read. Lessons, classes and frames all use this."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Container, Mapping
from dataclasses import dataclass


@dataclass(frozen=True, order=True)
class Moment:
    """The moment after event `seq`, at `time`."""

    seq: int
    time: int


@dataclass(frozen=True)
class Stretch:
    """The part of the run that plays under one sentence."""

    start: Moment
    rest: Moment


def find_rests(
    moments: list[Moment], beats: list[Moment], has_after: bool, shown: Mapping[int, Container[Moment]]
) -> list[Moment]:
    """Return where a step's caption, each of its beats, and its `after` rest.

    `moments` are all at which the step's picture can stand, from its commands to its end. `shown` has, by a
    sentence's index, those at which its `shows` is true.
    """
    starts, end = [moments[0], *beats], moments[-1]
    following = [*beats, end if has_after else None]
    rests = [
        _rest(moments, start, until, shown.get(index))
        for index, (start, until) in enumerate(zip(starts, following, strict=True))
    ]
    if has_after:  # it can go back into the moments of the sentence before it, which then stops there too
        rests.append(_rest(moments, starts[-1], None, shown.get(len(starts))))
        rests[-2] = min(rests[-2:])
    return rests


def _rest(
    moments: list[Moment], start: Moment, following: Moment | None, shown: Container[Moment] | None
) -> Moment:
    """Return a sentence's last moment at which its `shows` is true. It comes before all that happens at the
    next sentence's time if it can, else before that sentence's event, and else with that event."""
    latest = following or moments[-1]
    own = [it for it in moments if start <= it <= latest]
    choices = [own]
    if following:
        choices = [[it for it in own if it.time < following.time], own[:-1], own]
    true = [] if shown is None else [[it for it in choice if it in shown] for choice in choices]
    last = next(filter(None, true + choices))[-1]
    if last == latest:
        return last
    return Moment(last.seq, max(last.time, moments[bisect_right(moments, last)].time - 1))


def stretches_of(starts: list[Moment], rests: list[Moment]) -> list[Stretch]:
    """Return the stretches of sentences that are due at `starts`. After an early rest, the next sentence
    begins there, so that the picture does not jump."""
    begins = [
        start if start.time <= before.time + 1 and start <= rest else before
        for start, before, rest in zip(starts[1:], rests, rests[1:], strict=False)
    ]
    return [Stretch(*pair) for pair in zip([starts[0], *begins], rests, strict=True)]
