"""The story of a transfer says which attempt it is about, who has decided, and why."""

import pytest

from app.sim.config import read_config
from tests.judge.detours import Detour
from tests.rooms.people import make_room

pytestmark = pytest.mark.ci

TRANSFER = "request c1 transfer 5 at n1"


def words_of(judge, service, script, **options):
    """Return the last command's story. A number lets milliseconds pass, and a hop takes 20."""
    config = {"services": [service], "nodes": 4, "network": {"delay": "20ms"}, "options": {service: options}}
    line = make_room(read_config(config)).tree.current.timeline
    *earlier, last = script.split("; ")
    for step in earlier:
        line.advance(line.time + 1000 * int(step)) if step.isdigit() else line.execute(step)
    verdict = judge.judge_next(line, last)
    assert verdict["untrue"] == []
    return " ".join(sentence["words"] for sentence in verdict["told"])


@pytest.mark.parametrize(
    ("service", "script", "expected"),
    [
        ("2pc", "30; crash n1; restart n1", "no commit record for t1 "),
        ("3pc", "30; crash n1; restart n1", "abort on timeout"),
        ("3pc", "50; crash n1; 2000; restart n1", "t1.1 after its restart"),
        ("3pc", "110; partition n3 c1 | n1 n2 n4", "n3 commits without n1"),
        ("2pc", f"50; crash n3; 300; tell n2 refuse; {TRANSFER}; 5; restart n3", "transfer t2 has failed"),
        ("3pc", "50; crash n1; restart n1", "has forgotten"),
        ("3pc", "90; crash n1; crash n2; 400; restart n2", "Every participant has now committed"),
        ("2pc", "70; partition n3 | n1 n2 n4; 20; heal", "sends the commit decision"),
        ("2pc", "drop every Commit n1 -> n3; 99; crash n3; restart n3", "asks for the outcome"),
        ("tcc", "50; crash n1; 100; restart n1", "no decision on t1"),
        ("tcc", "70; crash n1", "t1 succeeded"),
        ("2pc", "drop every Commit n1 -> *; 99; crash n3", "Blocked: n2, n4"),
        ("3pc", f"90; crash n1; 2000; {TRANSFER}; restart n1", "transfer t1 has succeeded"),
        ("3pc", "50; pause n1", "got no preCommit in time"),
        ("2pc", f"500; partition n3 c1 | n1 n2 n4; {TRANSFER}", "c1 cannot get a reply"),
        ("saga", f"500; partition n3 c1 | n1 n2 n4; {TRANSFER}", "c1 cannot get a reply"),
        ("tcc", f"50; crash n3; 99; {TRANSFER}; 400; restart n3", "cancelled t2"),
        ("tcc", "tell n3 refuse; 90; cut n2 -- n3", "cancelled t1"),
    ],
)
def test_an_interrupted_transfer_is_explained(judge, service, script, expected):
    assert expected in words_of(judge, service, f"{TRANSFER}; {script}")


@pytest.mark.parametrize(("delay", "count"), [(30, 1), (50, 1), (70, 0), (500, 0)])
def test_funds_are_called_frozen_once_and_only_if_they_are(judge, delay, count):
    assert words_of(judge, "tcc", f"{TRANSFER}; {delay}; crash n1").count("frozen") == count


@pytest.mark.parametrize(("delay", "reason"), [(50, "finds no preCommit"), (90, "finds a preCommit")])
def test_an_elected_coordinator_has_its_reason(judge, delay, reason):
    assert reason in words_of(judge, "3pc", f"{TRANSFER}; {delay}; crash n1", termination="elected")


def test_blocking_is_no_contrast_to_taking_no_writes(judge):
    told = judge.judge(Detour("three-phases", "crash-in-w", "end", "crash n2"))["told"]
    assert "comparison.differ" not in [sentence["key"] for sentence in told]


@pytest.mark.parametrize(
    "detour",
    [
        Detour("3pc-partition", "that-side", "start", f"{TRANSFER} on 2pc; {TRANSFER} on 3pc"),
        Detour("three-phases", "crash-in-w", "middle", f"{TRANSFER} on 2pc; {TRANSFER} on 3pc"),
        Detour("split-brain", "writes", "middle", "crash n3"),
        Detour("split-brain", "one", "middle", "crash n1"),
    ],
    ids=str,
)
def test_no_comparison_passes_over_what_was_under_way(judge, detour):
    keys = {sentence["key"] for sentence in judge.judge(detour)["told"]}
    assert not any(key.startswith("comparison.") for key in keys)


def test_a_recovered_transfer_is_not_called_new(judge):
    split = f"{TRANSFER}; 70; partition n1 n2 | n3 n4; crash n1; 2000; heal"
    assert "new transfer" not in words_of(judge, "3pc", f"{TRANSFER}; 500; {split}; restart n1")
