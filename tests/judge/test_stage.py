"""Everything that a stage says is true of the picture, in every frame, also where no driver leads a story."""

import re
from typing import Any

import pytest

from protocols.registry import PROTOCOLS
from tests.judge import runs
from tests.judge.runs import LIVE, alone_run, lesson_runs, live_run, room_run, watch
from tests.sweeping import sampled

SECONDS = 50


def errors(seen: Any) -> str:
    return "\n".join(
        f"{error['frames']} frames: {error['error']}\n  {error['sentence']}" for error in seen["errors"]
    )


@pytest.mark.parametrize("service", sampled(sorted(PROTOCOLS), ["2pc"]))
def test_a_room_says_what_is_true(service: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """In both languages; the live room's protocols are read in Chinese there."""
    if service == "pbft":  # its only request is over before the first sentence has been read
        monkeypatch.setattr(runs, "ACTS", sorted([*runs.ACTS, (12, "request c1 put x 1")]))
    run = room_run(service, SECONDS, acts=True)
    for lang in ("en",) if service in LIVE else ("en", "zh"):
        seen = watch(run, lang)
        assert seen["wrong"] == 0, errors(seen)
        assert seen["sentences"] > 3, "the stage hardly spoke"


@pytest.mark.ci
def test_no_read_is_promised_what_a_failed_write_has_left(monkeypatch: pytest.MonkeyPatch) -> None:
    acts = ((6, "request c1 get x at n1"), (12, "partition n3 | n1 n2"), (13, "request c1 put x 8 at n3"))
    monkeypatch.setattr(runs, "ACTS", acts)
    seen = watch(room_run("quorum", 45, acts=True), "en")
    assert seen["wrong"] == 0, errors(seen)


def test_a_server_alone_speaks_of_no_others() -> None:
    seen = watch(alone_run("raft", SECONDS), "en")
    assert seen["wrong"] == 0, errors(seen)


LOST = {
    "multi-paxos": (
        *((4.4, "pause n4"), (9.1, "timeout n3 election"), (15.3, "partition n2 n4 n5 | n1 n3")),
        *((21, "pause n5"), (22, "crash n4"), (26.45, "heal")),
    ),
    "zookeeper": (
        *((9.5, "partition n3 n4 n5 | n1 n2"), (15.35, "crash n3"), (24.73, "heal"), (25.46, "cut n1 -- n3")),
        (37.49, "crash n1"),
    ),
}
"""Somebody is elected, and no longer leads a moment later."""


@pytest.mark.ci
@pytest.mark.parametrize("service", LOST)
def test_who_has_lost_the_lead_counts_nobody(service: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(runs, "ACTS", LOST[service])
    seen = watch(room_run(service, LOST[service][-1][0] + 3, acts=True), "zh")
    assert seen["wrong"] == 0, errors(seen)


@pytest.mark.parametrize("service", sampled(LIVE, 1))
def test_the_live_room_says_what_is_true(service: str) -> None:
    seen = watch(live_run(service, SECONDS, acts=True), "zh")
    assert seen["wrong"] == 0, errors(seen)


@pytest.mark.parametrize(("name", "lang"), sampled([("generals", "en"), ("majority-lost", "zh")], 1))
def test_a_lesson_and_its_challenges_say_what_is_true(name: str, lang: str) -> None:
    """`python -m tests.judge --lessons` takes all of them."""
    for where, run in lesson_runs(name):
        seen = watch(run, lang)
        assert seen["wrong"] == 0, f"{where}\n{errors(seen)}"


@pytest.mark.parametrize("service", sampled(["raft", "zookeeper", "2pc"], 1))
def test_the_judge_notices_what_comes_late(service: str) -> None:
    """A sentence, and a label at a node."""
    seen = watch(room_run(service, SECONDS, acts=True), "en", late=50)
    assert seen["wrong"] > 0.04 * seen["frames"]
    assert any(re.match(r"[nc]\d: ", error["error"]) for error in seen["errors"])
