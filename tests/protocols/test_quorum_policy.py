"""A key's own N, sloppiness and read repair, in a store that was made with other options."""

from typing import Any

import pytest

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.timeline import Timeline


def run(*commands: str, **config: Any) -> Timeline:
    line = Timeline(read_config({"services": ["quorum"], "nodes": 5, "clients": 2, **config}))
    for text in commands:
        line.execute(parse(text))
        line.advance(line.time + 500_000)
    return line


def state(line: Timeline, name: str) -> Any:
    return line.sim.cluster.machines[name].processes[0].state


def holders(line: Timeline, key: str = "x") -> str:
    return " ".join(node for node in line.config.nodes if key in state(line, node).store)


def broken(line: Timeline) -> set[str]:
    return {e.body[0] for e in line.events(1, line.head) if e.kind == "violation"}


@pytest.mark.parametrize("n", range(1, 6))
def test_only_that_key_gets_that_many_copies_also_with_anti_entropy(n: int) -> None:
    line = run(
        f"tell c1 policy x {n} strict off", "request c1 put x 1", "request c1 put x 2", "request c1 put y 1",
        options={"quorum": {"antiEntropy": "50ms"}},
    )  # fmt: skip
    assert [len(holders(line, key).split()) for key in "xy"] == [n, 3]
    assert [a.outcome for a in state(line, "c1").answers] == ["ok"] * 3
    assert state(line, "n1").store["x"][0].generation == 2


def test_a_stand_in_hands_its_copy_home_although_it_would_be_a_replica_by_the_options() -> None:
    commands = ["tell c1 policy x 2 sloppy off", "crash n2", "request c1 put x 1 at n1"]
    assert holders(run(*commands)) == "n1 n3"
    line = run(*commands, "restart n2")
    assert (holders(line), broken(line)) == ("n1 n2", set())


@pytest.mark.parametrize(("repair", "expected"), [("off", "n1 n2"), ("on", "n1 n2 n3")])
def test_read_repair_is_the_readers_choice(repair: str, expected: str) -> None:
    line = run(
        "crash n3",
        "request c1 put x 1",
        "restart n3",
        f"tell c2 policy x 3 strict {repair}",
        "request c2 get x",
    )
    assert holders(line) == expected


@pytest.mark.parametrize(
    ("written", "read"), [("5 strict", "5 strict"), ("5 strict", "2 strict"), ("3 sloppy", "3 sloppy")]
)
def test_no_overlap_is_promised_by_the_stores_n_across_two_ns_or_with_stand_ins(
    written: str, read: str
) -> None:
    line = run(
        f"tell c1 policy x {written} off", f"tell c2 policy x {read} off", "partition n1 n2 | n3 n4 n5",
        "request c1 put x 1 at n3", "request c2 get x at n1",
    )  # fmt: skip
    outcomes = [(a.outcome, a.result) for name in ("c1", "c2") for a in state(line, name).answers]
    assert (outcomes, broken(line)) == ([("ok", "1"), ("ok", None)], set())


def test_the_overlap_is_still_judged_under_a_policy() -> None:
    line = run(
        "tell c1 policy x 5 strict off", "tell c1 levels 3 3", "crash n5",
        "request c1 put x 1 at n1", "restart n5",
        "request c1 get x at n5", mutants={"quorum": "quorum-takes-first-answer"},
    )  # fmt: skip
    assert broken(line) == {"quorum-overlap"}


@pytest.mark.parametrize("loss", [[], ["drop every Stored n4 -> n1"]], ids=["heard", "unheard"])
@pytest.mark.parametrize("edition", [12, 13])
def test_a_former_replica_that_stands_in_may_hand_its_copy_home(loss: list[str], edition: int) -> None:
    """A run of an earlier edition keeps its false alarm."""
    line = run(
        "tell c1 policy x 5 strict off", "tell c1 write x 1 5",
        "tell c1 policy x 3 sloppy off", "crash n3", *loss, "request c1 put x 2 at n1", "restart n3",
        "tell c1 policy x 5 strict off", "tell c1 route n4", "tell c1 read x 1", edition=edition,
    )  # fmt: skip
    assert (state(line, "c1").answers[-1].result, bool(broken(line))) == (None, edition == 12)


@pytest.mark.parametrize(
    ("order", "code"),
    [
        ("policy x 6 strict off", "quorum-n"),
        ("policy x 0 strict off", "quorum-n"),
        ("policy x ² strict off", "quorum-n"),
        ("policy x 3 yes off", "quorum-kind"),
        ("policy x 3 strict yes", "quorum-switch"),
        ("write x 1 3", "quorum-level"),
    ],
)
def test_what_cannot_be_is_refused_and_changes_nothing(order: str, code: str) -> None:
    line = run("tell c1 policy x 2 strict off")
    with pytest.raises(Refused) as refused:
        line.execute(parse(f"tell c1 {order}"))
    assert (refused.value.code, state(line, "c1").policy.n) == (code, 2)
