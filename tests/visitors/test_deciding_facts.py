"""The fact that decides a story is on the ring."""

import re
from pathlib import Path
from typing import Any

from tests.visitors.arranger import Arranger
from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import Browser
from tests.visitors.watching import arrive

Shot = dict[str, Any]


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


def cells_of(shot: Shot) -> dict[str, dict[str, Any]]:
    return {it["id"]: it["shelf"]["cells"][0] for it in shot["servers"]}


def timed_out(shot: Shot) -> list[str]:
    return [node for node, cell in cells_of(shot).items() if cell.get("icon") == "alarm"]


def test_a_missing_vote_is_marked_to_the_end(browser: Browser) -> None:
    it = stopped_at(browser, "2pc", "Vote")
    it.lose("Vote", "n4 n1")
    last = rests(it)[-1]
    assert (cells_of(last)["n1"]["label"], timed_out(last)) == ("no vote from n4", ["n1"])


def test_participants_are_seen_ready_before_they_commit_alone(browser: Browser) -> None:
    it = stopped_at(browser, "3pc", "PreCommit")
    it.run("node.click", "n1")
    shots = rests(it)
    assert any({cell["text"] for cell in cells_of(shot).values()} == {"pre-committed"} for shot in shots)
    assert timed_out(shots[-1]) == ["n2", "n3", "n4", "n5"]


def test_an_old_leaders_rim_keeps_its_count_under_the_last_sentence(browser: Browser) -> None:
    it = Arranger(browser, "raft")
    rests(it, "cut")
    shelves = [server["shelf"] for server in rests(it, "old-leader")[-1]["servers"]]
    assert [shelf["votes"] for shelf in shelves if shelf.get("hasCrown") and "votes" in shelf] == [2]


def test_zabs_band_keeps_its_members(browser: Browser) -> None:
    shots = rests(Arranger(browser, "zookeeper"), "interrupt-write")
    bands = [set(shot["majority"]["members"]) for shot in shots if shot["majority"]]
    assert bands[-2] <= bands[-1], "it only gains those that follow late"


def test_an_interrupted_create_spells_its_znode_like_the_client(browser: Browser) -> None:
    it = stopped_at(browser, "zookeeper", "Proposal")
    it.lose("Proposal", "n1", "n3")
    assert "“create /hello#N” took effect" in it.finish()


def test_a_later_instance_of_paxos_is_named_in_every_picture(browser: Browser) -> None:
    it = Arranger(browser, "paxos")
    it.visitor.look_for(4)
    assert "remark" not in it.ask("shot")["shelves"]
    assert all("instance 2" in shot["shelves"]["remark"] for shot in rests(it, "interrupt-proposal"))


def test_a_dead_proposer_has_no_band_and_its_value_is_marked_as_open(browser: Browser) -> None:
    it = stopped_at(browser, "paxos", "Accept")
    assert it.ask("shot")["majority"]
    it.lose("Accept", "n2", "n4", "n5")
    it.run("node.click", "n1")
    shots = rests(it)
    assert shots[-1]["majority"] is None
    assert [it["id"] for it in shots[-1]["servers"] if it["shelf"]["cells"][1].get("note")] == ["n3"]


def test_each_wave_of_a_rivals_second_ballot_is_seen(browser: Browser) -> None:
    it = Experimenter(arrive(browser, "paxos", speed="double"))
    retried = set()
    for _ in range(3):
        head, seen = it.line.head, set()
        it.begin("duel")
        while not it.visitor.page.is_over:
            seen |= {
                flight["id"] for flight in browser.draw(ask="air")["flights"] if flight["look"] != "passing"
            }
            it.visitor.look()
        it.watch()
        sends = [e for e in it.line.events(head + 1, it.line.head) if (e.kind, e.node) == ("send", "n1")]
        again = [e for e in sends if e.service == "paxos" and e.body[1] in ("Prepare", "Accept")][4:]
        assert {e.seq for e in again} <= seen
        retried |= {e.body[1] for e in again}
    assert retried == {"Prepare", "Accept"}
    assert it.visitor.untrue == {}


def test_a_question_on_a_waiting_line_is_not_printed_on_its_message_too(browser: Browser) -> None:
    it = Arranger(browser, "2pc")
    it.begin("crash-after-votes")
    asking = 0
    while it.rest():
        air, waits = it.ask("air"), it.ask("shot")["shelves"]["waits"]
        assert air["words"] not in [one.get("words") for one in waits]
        asking += bool(waits) and any(one["type"] == "DecisionRequest" for one in air["flights"])
        it.run("story.go")
    assert asking


def test_chinese_sentences_spell_a_value_of_paxos_as_the_picture_does() -> None:
    files = list(Path(__file__).parents[2].glob("scenarios/*/*paxos*.toml"))
    assert files
    assert [
        it.name for it in files if re.search("(?<!变)[红蓝紫橙]", it.read_text()) and "multi" not in it.name
    ] == []
