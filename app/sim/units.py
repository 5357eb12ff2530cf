"""Durations as people write them (`250us`, `30ms`, `1.5s`, `5ms..10ms`) and as the simulator counts them."""

from __future__ import annotations

import math
import re
from decimal import Decimal
from functools import lru_cache

from app.sim.errors import Refused
from protocols.actor import Span

FACTORS = {"us": 1, "µs": 1, "ms": 1_000, "s": 1_000_000, "min": 60_000_000, "h": 3_600_000_000}
LONGEST = 365 * 24 * FACTORS["h"]
_PATTERN = re.compile(r"([0-9]{1,14}(?:\.[0-9]{1,9})?)\s*(us|µs|ms|s|min|h)")


@lru_cache(maxsize=4096)
def micros(text: str) -> int:
    """Return a duration in microseconds: `30ms` -> 30000. Raises Refused for what is no duration, or one over
    a year."""
    match = _PATTERN.fullmatch(text.strip())
    value = int(Decimal(match[1]) * FACTORS[match[2]]) if match else LONGEST + 1
    if value > LONGEST:
        raise Refused("duration", text=text)
    return value


def fraction(text: str) -> float:
    """Read a number such as `1/50` or `0.02`. Raises ValueError for anything else. `Fraction` would take
    minutes over `1e99999999`."""
    numerator, slash, denominator = text.partition("/")
    try:
        value = int(numerator) / int(denominator) if slash else float(text)
    except ArithmeticError:
        raise ValueError(text) from None
    if not math.isfinite(value):
        raise ValueError(text)
    return value


def span(text: str) -> Span:
    """Read a span of durations: `5ms..10ms` or `5ms`. Raises Refused when an end is no duration, or the ends
    are the wrong way round."""
    low, dots, high = text.partition("..")
    found = Span(micros(low), micros(high) if dots else None)
    if found.high < found.low:
        raise Refused("span-reversed", text=text)
    return found


def part_of_run(length: int, start: str, end: str | None) -> Span:
    """Return that part of a run of this length; without an `end`, all that follows. Raises Refused where the
    run is over by then."""
    part = span(f"{start}..{end or duration_text(length)}")
    if part.high > length:
        raise Refused("run-over", end=duration_text(length), time=end)
    return part


def duration_text(value: int) -> str:
    """Return the shortest exact way to write a duration: 30000 -> `30ms`."""
    for unit in ("s", "ms"):
        if value and value % FACTORS[unit] == 0:
            return f"{value // FACTORS[unit]}{unit}"
    if value >= 1_000 and value % 10 == 0:
        return f"{value // 1_000}.{value % 1_000:03}".rstrip("0") + "ms"
    return f"{value}us"


def rounded_duration(value: int) -> str:
    """Return a duration as people write what was measured: 23958199 -> `23.96s`."""
    unit = "s" if value >= FACTORS["s"] else "ms"
    return f"{value / FACTORS[unit]:.4g}{unit}"


def spoken_span(value: Span) -> str:
    """Return a range of durations in the form that `span` reads."""
    return (
        duration_text(value.low)
        if value.low == value.high
        else f"{duration_text(value.low)}..{duration_text(value.high)}"
    )
