"""Where the small stills of runs are. `.venv/bin/python -m scripts.record_moments` draws those of the shipped
lessons and scenarios beforehand, because neither a page nor a request can play all runs."""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path

from app.resources import STATIC
from app.sim.scenario import Scenario

STILLS = STATIC / "stills"
MOMENTS = Path(__file__).with_suffix(".json")
Flight = tuple[str, str, str, float]
"""From whom, to whom, the family of the message, and which part of its way lies behind it."""


def still_of(scenario: Scenario) -> str:
    """Return the address of a scenario's still, as static/js/figure/stills/small.js takes it."""
    return f"scenarios/{scenario.protocol}#{scenario.name}"


@cache
def _moments() -> dict[str, list[Flight]]:
    return json.loads(MOMENTS.read_text(encoding="utf-8"))  # type: ignore[no-any-return]


def flights_of(name: str) -> list[Flight]:
    """Return the messages in a scenario's still, and none if that shows a fault."""
    return _moments().get(name, [])
