"""Records the runs of the latest edition: `python -m tests.released.runs`, at the release of that edition."""

from __future__ import annotations

import gzip
import json
from collections.abc import Iterator
from pathlib import Path
from random import Random
from typing import Any

from app.sim.errors import Refused
from app.sim.expectations import end_of
from app.sim.scenario import Scenario, catalogue
from app.sim.timeline import Timeline
from protocols.edition import LATEST

MAX_EVENTS = 3000
FAULTS = (
    "crash {0}",
    "restart {0}",
    "restart {1}",
    "pause {0}",
    "resume {0}",
    "cut {0} -> {1}",
    "partition {0} | {1}",
    "heal",
    "clock {0} 1.2",
)
FAULTY_RUNS = 3
"""For each folder of scenarios."""


def played(scenario: Scenario) -> Timeline:
    line = Timeline(scenario.config)
    line.advance(end_of(scenario.config), MAX_EVENTS)
    return line


def with_faults(scenario: Scenario) -> Timeline:
    line, rng = Timeline(scenario.config), Random(scenario.name)
    for _ in range(30):
        line.advance(line.time + rng.choice([5, 50, 400]) * 1000, MAX_EVENTS // 30)
        try:
            line.execute(rng.choice(FAULTS).format(*rng.choices(scenario.config.nodes, k=2)))
        except Refused:
            continue
    return line


def runs() -> Iterator[tuple[str, Timeline]]:
    scenarios = [it for it in catalogue() if it.config.edition == LATEST]
    for scenario in scenarios:
        yield f"{scenario.folder}/{scenario.name}", played(scenario)
    for folder in sorted({it.folder for it in scenarios}):
        for scenario in [it for it in scenarios if it.folder == folder][:FAULTY_RUNS]:
            yield f"{folder}/{scenario.name} with faults", with_faults(scenario)


def journal(name: str, line: Timeline) -> dict[str, Any]:
    config = line.config.model_dump(mode="json", by_alias=True, exclude_defaults=True) | {"edition": LATEST}
    end = {"seq": line.head, "time": line.time, "hash": line.hash()}
    return {"name": name, "config": config, "commands": line.journal} | end


if __name__ == "__main__":
    recorded = json.dumps([journal(*run) for run in runs()]).encode()
    Path(__file__).with_name(f"runs-{LATEST}.json.gz").write_bytes(gzip.compress(recorded, mtime=0))
