"""Journals that people have stored go on giving the same run: those recorded with each released edition."""

import gzip
import hashlib
import json
from pathlib import Path

import pytest

from app.sim.config import read_journal_config
from app.sim.scenario import read_file
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline
from app.sim.trace import lines
from protocols.edition import LATEST
from tests.sweeping import sampled

RECORDS = sorted(Path(__file__).parent.glob("runs-*.json.gz"))
RUNS = [run for file in RECORDS for run in json.loads(gzip.decompress(file.read_bytes()))]
PARTS = 16


@pytest.mark.parametrize("part", sampled(range(PARTS), 2))
def test_a_recorded_journal_gives_the_run_that_it_gave(part: int) -> None:
    changed = []
    for run in RUNS[part::PARTS]:
        config = read_journal_config(run["config"])
        line = Timeline.replay(config, [tuple(entry) for entry in run["commands"]], run["seq"], run["time"])
        if line.hash() != run["hash"]:
            changed.append(f"{run['name']} (edition {config.edition})")
    assert not changed, "a correction that changes a run begins with a new edition: see protocols/edition.py"


def test_a_scenario_that_names_its_edition_gives_the_run_that_it_gave() -> None:
    """As commit 4a3d509 ran it. Later editions have more events."""
    config = read_file(Path(__file__).parent / "edition-1.toml").config
    old, new = (Simulation(each) for each in (config, config.model_copy(update={"edition": LATEST})))
    for run in (old, new):
        run.advance(600_000)
    digest = hashlib.sha256(lines(old.take())).hexdigest()
    assert digest == "6de138b6e926c8dccbc4e98013df5bf2215135aca6a161055eecace164cb6576"
    assert new.seq > old.seq == 37
