"""The lab's cluster, live: crashed, asked, cut, rewound and led into another future."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from app.check.raft_lab.building import build
from app.check.raft_lab.lab import find_go, find_lab
from app.check.raft_lab.live_cluster import live_timeline
from app.check.raft_lab.talking import Program
from app.rooms.tempo import Experiment, Tempo
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from tests.check.raft_lab.test_raft_lab import LAB, registered

__all__ = ["registered"]


@pytest.fixture(scope="module")
def file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build(find_lab(LAB), find_go(), "stage", tmp_path_factory.mktemp("stage"))


@pytest.fixture
def program(file: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Program]:
    monkeypatch.delenv("MISTAKE", raising=False)
    found = Program(file, servers=3)
    yield found
    found.end()


def states(line: Timeline) -> dict[str, Any]:
    return {n: m.processes[0].state for n, m in line.sim.cluster.machines.items() if not m.is_client}


def leader(line: Timeline) -> str:
    up = {n: m for n, m in line.sim.cluster.machines.items() if not m.is_client and m.status == "up"}
    return max((m.processes[0].state.current_term, n) for n, m in up.items() if _leads(m))[1]


def _leads(machine: Any) -> bool:
    return bool(machine.processes[0].state.role == "leader")


def test_clients_read_what_the_program_agrees_on(program: Program) -> None:
    line = live_timeline(program)
    line.advance(2_000_000)
    line.execute("request c1 put x 7")
    line.advance(line.time + 1_000_000)
    first = leader(line)
    line.execute(f"crash {first}")
    line.advance(line.time + 3_000_000)
    assert leader(line) != first
    line.execute("request c1 add x 1")
    line.advance(line.time + 2_000_000)
    line.execute(f"restart {first}")
    line.advance(line.time + 2_000_000)
    assert [s.data for s in states(line).values()] == [{"x": "8"}] * 3
    assert not any(line.sim.cluster.broken.values())


def test_a_held_message_waits_and_a_cut_link_carries_nothing(program: Program) -> None:
    line = live_timeline(program)
    line.execute("hold every RequestVote * -> *")
    line.advance(line.time + 2_000_000)
    assert {s.role for s in states(line).values()} == {"candidate"}
    line.execute("heal")
    line.execute("network manual")
    line.execute("network auto")
    line.advance(line.time + 3_000_000)
    first = leader(line)
    line.execute(f"partition {first} | {' '.join(n for n in states(line) if n != first)}")
    line.advance(line.time + 3_000_000)
    assert leader(line) != first
    assert states(line)[first].role == "leader"  # it has heard nothing


def test_another_future_begins_at_any_moment_and_the_old_one_stays(program: Program) -> None:
    line = live_timeline(program)
    line.advance(2_000_000)
    then, first = (line.head, line.time), leader(line)
    line.execute(f"crash {first}")
    line.advance(line.time + 2_000_000)
    other = line.fork(*then)
    other.advance(line.time)
    assert leader(other) == first
    again = line.fork(line.head, line.time)
    assert again.hash() == line.hash()
    assert again.view() == line.view()
    for branch in (line, again):
        branch.advance(branch.time + 1_000_000)
    assert again.hash() == line.hash()


def test_what_the_program_alone_decides_is_refused(program: Program) -> None:
    line = live_timeline(program)
    for command in ("pause n0", "clock n0 2", "crash n0 before save"):
        with pytest.raises(Refused) as refused:
            line.execute(command)
        assert refused.value.code == "lab-cannot"


def test_a_rooms_tempo_starts_no_copy_of_the_program(program: Program) -> None:
    line = live_timeline(program)
    running = set(program.processes)
    tempo = Tempo()
    tempo.begin(Experiment((1, 1)))
    assert tempo.speed(line, set(line.config.services), 0.02, 0.05) == 0.02
    assert set(program.processes) == running
