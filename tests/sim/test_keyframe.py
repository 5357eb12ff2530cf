"""A moment as bytes: the run that goes on from it is the same run; other bytes do nothing."""

import os
import pickle
import subprocess
import sys
import zlib
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from app.resources import SCENARIOS
from app.sim.config import ClusterConfig
from app.sim.grammar import parse
from app.sim.keyframe import Unreadable, freeze, thaw
from app.sim.previews import first_config
from app.sim.records import every_kind, kind, name_of
from app.sim.scenario import catalogue, read_file
from app.sim.simulation import Simulation
from app.sim.trace import lines
from protocols.key_value import Command
from protocols.registry import PROTOCOLS
from tests.sweeping import for_each, sampled

LIVE = read_file(SCENARIOS / "live.toml").config


def go_on(sim: Simulation, events: int = 1_500) -> bytes:
    sim.advance(sim.now + 60_000_000, events)
    return lines(sim.take())


def half_way(config: ClusterConfig, events: int = 1_500) -> Simulation:
    sim = Simulation(config)
    sim.advance(60_000_000, events)
    sim.take()
    return sim


@pytest.mark.parametrize("name", sampled(["live", *PROTOCOLS], 4))
def test_the_run_goes_on_as_it_would_have(name: str) -> None:
    config = LIVE if name == "live" else first_config(name)
    sim = half_way(config)
    again = thaw(config, freeze(sim))
    assert again.cluster.view() == sim.cluster.view()
    assert go_on(again) == go_on(sim)


@for_each("scenario", [s for s in catalogue() if s.config.mutants][::6], sample=4)
def test_with_a_mutant_too(scenario: Any) -> None:
    sim = half_way(scenario.config, 150)
    assert go_on(thaw(scenario.config, freeze(sim))) == go_on(sim)


def test_after_clients_messages_and_disks_were_changed() -> None:
    sim = half_way(first_config("raft"))
    for text in (
        "join k1",
        "join k2",
        "leave k1",
        "hold every AppendEntries n1 -> n2",
        "disk n2 latency 9ms",
        "crash n3",
    ):
        sim.execute(parse(text))
    sim.advance(sim.now + 100_000, 500)
    sim.take()
    again = thaw(sim.config, freeze(sim))
    for one in (sim, again):
        one.execute(parse("restart n3"))
    assert go_on(again) == go_on(sim)


@pytest.mark.ci
def test_in_another_process_under_another_hash_seed(tmp_path: Path) -> None:
    sim = half_way(LIVE)
    (tmp_path / "keyframe").write_bytes(freeze(sim))
    program = (
        "import sys; from tests.sim.test_keyframe import *;"
        "sys.stdout.buffer.write(go_on(thaw(LIVE, open(sys.argv[1], 'rb').read())))"
    )
    done = subprocess.run(
        [sys.executable, "-c", program, str(tmp_path / "keyframe")],
        env=os.environ | {"PYTHONHASHSEED": "4711"},
        capture_output=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    assert done.stdout == go_on(sim)


class Evil:
    def __init__(self, what: Any, *args: Any) -> None:
        self.call = (what, args)

    def __reduce__(self) -> Any:
        return self.call


@pytest.mark.parametrize("version", [b"", b"\x02"], ids=["first", "present"])
@pytest.mark.parametrize("how", [os.mkdir, eval, exec])
def test_bytes_that_want_something_called_do_not_get_it(version: bytes, how: Any, tmp_path: Path) -> None:
    """An error alone proves nothing: it may come after the call."""
    made = tmp_path / "made"
    value = Evil(how, str(made) if how is os.mkdir else f"__import__('os').mkdir({str(made)!r})")
    pickle.loads(pickle.dumps(value))
    made.rmdir()
    with pytest.raises(Unreadable):
        thaw(LIVE, version + zlib.compress(pickle.dumps(value)))
    assert not made.exists()


@for_each(
    "value",
    [
        Evil(os.system, "true"),
        Evil(eval, "1 + 1"),
        Evil(getattr, "", "join"),
        Evil(pickle.loads, b""),
        Evil(half_way, LIVE),
        Evil(freeze, None),
        {"not": "a simulation"},
    ],
)
@for_each("version", [b"", b"\x02"])
def test_bytes_that_want_something_else_get_nothing(value: Any, version: bytes) -> None:
    with pytest.raises(Unreadable):
        thaw(LIVE, version + zlib.compress(pickle.dumps(value)))


@pytest.mark.parametrize("data", [b"", b"nonsense", zlib.compress(b"nonsense")])
def test_bytes_that_are_nothing(data: bytes) -> None:
    with pytest.raises(Unreadable):
        thaw(LIVE, data)


def test_a_keyframe_is_small() -> None:
    assert len(freeze(half_way(LIVE))) < 50_000


def test_every_kind_of_value_has_a_name_of_its_own() -> None:
    named = Counter(name_of(kind) for kind in every_kind(tuple(PROTOCOLS)))
    assert [name for name, count in named.items() if count > 1] == []


def test_a_field_that_is_new_gets_its_default_and_one_that_is_gone_is_told() -> None:
    assert kind(name_of(Command), ("op",))("get") == Command("get")
    with pytest.raises(Unreadable, match="Command has no weight"):
        kind(name_of(Command), ("op", "weight"))
