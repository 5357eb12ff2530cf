"""Pages and their room keep the laws of `laws.py`, under seeded schedules and in chosen cases."""

from __future__ import annotations

import time
from itertools import count
from types import SimpleNamespace

import pytest

from tests.sweeping import sampled
from tests.visitors.schedules import (
    CASTS,
    EXPERIMENTERS,
    play,
    play_experiments,
)
from tests.visitors.visitors import Browser

RARE = [
    ("two drivers", 28),
    ("two drivers", 49),
    ("two drivers", 59),
    ("two drivers", 112),
    ("class", 25),
    ("round", 35),
    ("round", 38),
    ("round", 125),
    ("watched", 102),
]
"""Schedules with a race that the first seeds do not have."""
RARE_MISHAPS = [("laptop", 20), ("visitors", 13), ("visitors", 19), ("visitors", 38), ("both", 33)]


@pytest.mark.parametrize(
    ("cast", "seed"),
    sampled(
        [*((cast, seed) for seed in range(12) for cast in CASTS), *RARE],
        [("two drivers", 3), ("round", 3), ("class and program", 3)],
    ),
)
def test_a_schedule_breaks_no_law(browsers: list[Browser], cast: str, seed: int) -> None:
    play(browsers, cast, seed)


@pytest.mark.parametrize(
    ("cast", "seed"),
    sampled(
        [*((cast, seed) for seed in range(12) for cast in EXPERIMENTERS), *RARE_MISHAPS],
        [("laptop", 20), ("visitors", 11), ("both", 33)],
    ),
)
def test_no_mishap_changes_an_experiment(browsers, monkeypatch, cast, seed):
    monkeypatch.setattr(
        "app.rooms.repairs.Repairs.is_due", False
    )  # repairs are commands that no tab has given
    play_experiments(browsers, cast, seed)


def test_a_schedule_does_not_depend_on_the_speed_of_the_machine(browsers, monkeypatch):
    usual = play(browsers, "two drivers", 8).log
    racing = SimpleNamespace(monotonic=count(time.monotonic(), 10).__next__, time=time.time)
    for module in ("bucket", "persistence"):
        monkeypatch.setattr(f"app.rooms.{module}.time", racing)
    assert play(browsers, "two drivers", 8).log == usual
