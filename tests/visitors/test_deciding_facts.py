"""The fact that decides a story is on the ring."""

from collections.abc import Iterator
from typing import Any

import pytest

from tests.visitors.arranger import Arranger
from tests.visitors.visitors import Browser, browsing

pytestmark = pytest.mark.ci
Shot = dict[str, Any]


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with browsing() as running:
        yield running


def rests(it: Arranger, action: Any = ("time.go", None)) -> list[Shot]:
    """Press, and return the shot of each sentence."""
    it.begin(action)
    shots = []
    while it.rest():
        shots.append(it.ask("shot"))
        it.run("story.go")
    assert it.visitor.untrue == {}
    return [*shots, it.ask("shot")]


def stopped_at(browser: Browser, service: str, type: str) -> Arranger:
    it = Arranger(browser, service)
    it.begin(next(iter(it.visitor.page.names.values())))
    it.stop_at(type)
    return it


def timed_out(shot: Shot) -> list[str]:
    return [node for node, tag in shot["stake"]["tags"].items() if tag["isTimedOut"]]


def test_a_missing_vote_is_marked_to_the_end(browser: Browser) -> None:
    it = stopped_at(browser, "2pc", "Vote")
    it.lose("Vote", "n4 n1")
    last = rests(it)[-1]
    assert (last["stake"]["missing"], timed_out(last)) == (["n4"], ["n1"])


def test_participants_are_seen_ready_before_they_commit_alone(browser: Browser) -> None:
    it = stopped_at(browser, "3pc", "PreCommit")
    it.run("node.click", "n1")
    shots = rests(it)
    assert any({tag["text"] for tag in shot["stake"]["tags"].values()} == {"ready"} for shot in shots)
    assert timed_out(shots[-1]) == ["n2", "n3", "n4", "n5"]


def test_a_cut_shows_the_precommits_that_it_loses(browser: Browser) -> None:
    shots = rests(Arranger(browser, "3pc"), "cut-at-precommit")
    assert [len(shot["lost"]) for shot in shots if "lost" in shot] == [3]


def test_an_old_leaders_slots_stay_under_the_last_sentence(browser: Browser) -> None:
    it = Arranger(browser, "raft")
    rests(it, "cut")
    slots = rests(it, "old-leader")[-1]["slots"]
    assert (len(slots["names"]), slots["need"]) == (2, 3)


def test_zabs_band_keeps_its_members(browser: Browser) -> None:
    shots = rests(Arranger(browser, "zookeeper"), "interrupt-write")
    bands = [sorted(shot["band"]["members"]) for shot in shots if shot["band"]]
    assert bands == [bands[0]] * 2


def test_an_interrupted_create_spells_its_znode_like_the_client(browser: Browser) -> None:
    it = stopped_at(browser, "zookeeper", "Proposal")
    it.lose("Proposal", "n1", "n3")
    assert "“create /hello#N” took effect" in it.finish()
