"""Kafka's board and captions are true of all its scenarios, known bugs included."""

import pytest

from app.sim.scenario import shipped_files
from tests.judge import runs, test_boards
from tests.sweeping import sampled

NAMES = [name for name in shipped_files() if "kafka-" in name and "zk-" not in name]


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(NAMES, ["21-kafka-unclean-election"]))
def test_the_board_and_the_caption_say_what_is_true(name: str) -> None:
    run = runs.scenario_run(name, 4000)
    seen = test_boards.watch(run, "en")
    assert seen["errors"] == []
    assert seen["boards"] > 3
    own = {e.body[0]["zh"] for batch in run["batches"] for e in batch["events"] if e.kind == "say"}
    untrue = [it for it in runs.watch(run, "zh")["errors"] if it["error"].partition(": ")[2] not in own]
    assert not untrue
