"""Quorums in closed form: of N replicas of a key, W must store a write and R must answer a read."""

from __future__ import annotations

from fractions import Fraction
from math import comb, nextafter

from app.sim.errors import Refused

MOST = 99


def check(n: int, w: int, r: int) -> None:
    """Raise Refused unless `n` is from 1 to `MOST`, and `w` and `r` are from 1 to `n`."""
    if not 1 <= n <= MOST:
        raise Refused("nwr-nodes", value=n, most=MOST)
    for level, value in (("W", w), ("R", r)):
        if not 1 <= value <= n:
            raise Refused("nwr-level", level=level, value=value, n=n)


def overlap(n: int, w: int, r: int) -> int:
    """Return how many replicas a read shares at least with a completed write; 0 or less: none for certain."""
    return w + r - n


def available(n: int, level: int, p: float) -> float:
    """Return the probability that at least `level` of `n` nodes are up, each of which is down with
    probability `p`."""
    return _as_float(_exactly_available(n, level, p))


def unavailable(n: int, level: int, p: float) -> float:
    """Return the probability that fewer are up. `1 - available(…)` would lose the digits of a small one."""
    return _as_float(1 - _exactly_available(n, level, p))


def _exactly_available(n: int, level: int, p: float) -> Fraction:
    down, whole = p.as_integer_ratio()
    ways = sum(comb(n, i) * (whole - down) ** i * down ** (n - i) for i in range(level, n + 1))
    return Fraction(ways, whole**n)


def _as_float(probability: Fraction) -> float:
    """Round a probability so that only a certainty becomes 0 or 1."""
    if probability in (0, 1):
        return float(probability)
    return min(max(float(probability), nextafter(0, 1)), nextafter(1, 0))


def probability_of_missing(n: int, w: int, r: int, k: int = 1) -> float:
    """Return the probability that a read of R random replicas sees none of the last `k` writes, when each is
    on W random replicas and spreads no further (PBS, section 3.1). It is 0 only if quorums overlap."""
    once = comb(n - w, r) / comb(n, r)
    return max(once**k, nextafter(0, 1)) if once else 0.0
