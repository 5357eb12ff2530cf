"""A story ends when the cluster has settled, and tells what has changed until then."""

from __future__ import annotations

from itertools import product

import pytest

from tests.judge.runs import LIVE
from tests.sweeping import sampled
from tests.visitors.rooms import room_that_retries
from tests.visitors.sequences import Experimenter, run_sequence
from tests.visitors.settling import after, check, live
from tests.visitors.visitors import Browser
from tests.visitors.watching import NODES, stop_time, watch_until


@pytest.mark.parametrize(("service", "seed"), sampled([*product(LIVE, range(20))], [("2pc", 1)]))
def test_four_faults_and_repairs_each_end_settled(browser: Browser, service: str, seed: int) -> None:
    check(run_sequence(live(browser, service), seed))


def write_without_two(it: Experimenter) -> tuple[str, list[str]]:
    leader, *absent = it.servers[:3]
    for name in absent:
        it.do(("node.crash", name))
    it.do("still")
    return leader, absent


def test_a_restarted_follower_gets_no_entry_from_nowhere(browser: Browser) -> None:
    it = live(browser, "raft")
    leader, absent = write_without_two(it)
    it.do(("node.crash", leader))
    assert not [m for m in it.line.view()["messages"].values() if m["src"] == leader]
    it.begin(("node.restart", absent[0]))
    it.do(("node.restart", absent[1]))
    assert it.servers[0] not in absent
    assert any(said.startswith(f"{', '.join(absent)} restart") for said in it.visitor.said)
    check(it)


def test_after_a_quick_restart_the_old_leaders_message_is_told(browser: Browser) -> None:
    it = live(browser, "raft")
    leader, follower = it.servers[:2]
    it.do(("node.crash", follower))
    it.begin("still")
    watch_until(it.visitor, "beat.copies")
    it.begin(("node.crash", leader))
    it.do(("node.restart", follower))
    assert it.beats[1] == "beat.straggler.crashed"
    check(it)


def test_that_message_is_told_also_if_its_sender_is_back(browser: Browser) -> None:
    it = live(browser, "raft")
    leader, follower = it.servers[:2]
    it.do(("node.crash", follower))
    it.begin("still")
    watch_until(it.visitor, "beat.copies")
    it.visitor.look_for(0.5)
    it.begin(("node.crash", leader))
    it.begin(("node.restart", leader))
    it.do(("node.restart", follower))
    assert it.beats[1] == "beat.straggler.stopped"
    check(it)


def test_an_entry_of_an_earlier_term_is_not_said_to_be_committed_by_its_copies(browser: Browser) -> None:
    it = live(browser, "raft")
    it.begin("write")
    watch_until(it.visitor, "beat.copies")
    it.do("crash-leader")
    assert "beat.elects.holder" in it.beats
    assert "conclusion.committed" not in it.beats
    check(it)


def test_entries_survive_the_crash_of_all(browser: Browser) -> None:
    it = live(browser, "raft")
    for name in NODES:
        it.do(("node.crash", name))
    it.do("restart-all")
    assert "beat.raft.inherits" in it.beats
    check(it)


@pytest.mark.parametrize("shown", sampled(["raft", "zookeeper"], 1))
def test_zookeeper_stops_without_a_majority_on_any_tab(browser: Browser, shown: str) -> None:
    it = live(browser, shown)
    it.begin(("node.crash", "n2"))
    it.begin(("node.crash", "n3"))
    it.do(("node.crash", "n4"))
    nodes = it.line.view()["nodes"]
    assert {nodes[name]["services"]["zookeeper"]["state"]["role"] for name in ("n1", "n5")} == {"looking"}
    assert ("beat.yields.alone" in it.beats) == (shown == "zookeeper")
    check(it)


def test_a_client_keeps_its_session_and_lock_through_an_election(browser: Browser) -> None:
    it = after(browser, "zookeeper", ["tell c1 run lock /lock 600000", 1_000_000])
    it.do(("node.crash", it.servers[0]))
    assert it.beats[-1] == "beat.zookeeper.reconnects.lock"
    check(it)


def test_a_retry_is_told_as_a_new_transaction(browser: Browser) -> None:
    it = live(browser, "3pc")
    it.do("crash-after-votes")
    it.do(("node.restart", "n1"))
    it.do("retry")
    assert "beat.commit.retry" in it.beats
    check(it)


def test_each_client_that_waited_gets_its_result(browser: Browser) -> None:
    it = after(browser, "quorum", ["request c1 put x second at n1", "request c2 get x at n1"])
    it.do(("node.crash", "n1"))
    assert all(any(client in said for said in it.visitor.said[-3:]) for client in ("c1", "c2"))
    check(it)


def test_each_client_that_keeps_waiting_is_named(browser: Browser) -> None:
    it = after(browser, "raft", ["crash n1", "request c1 put y 1", "request c2 put x 1"])
    it.do(("node.crash", "n2"))
    assert "conclusion.waits" in it.beats
    assert all(any(client in said for said in it.visitor.said[-3:]) for client in ("c1", "c2"))
    check(it)


def test_a_slow_copy_arrives_in_a_beat_of_its_own(browser: Browser) -> None:
    it = after(browser, "quorum", ["link n1 -> n3 delay 300ms"])
    it.visitor.look_for(0.5)
    it.do("write")
    assert it.beats[-2:] == ["conclusion.quorum.written", "beat.straggler.late"]
    check(it)


def test_a_store_without_x_is_asked_for_a_key_that_it_has(browser: Browser) -> None:
    it = after(browser, "quorum", ["request c1 put anna 5", 500_000])
    it.do("read")
    assert it.visitor.given == ["request c1 get anna"]


@pytest.mark.parametrize("service", sampled(["zookeeper", "raft", "multi-paxos"], 1))
def test_a_leader_can_be_asked_as_soon_as_it_is_cut_off(browser: Browser, service: str) -> None:
    it = live(browser, service, room_that_retries())
    it.begin("cut")
    stop_time(it.visitor)
    it.do("old-leader")
    assert "conclusion.old-leader.leads" in it.beats
    assert {"conclusion.zookeeper.changed", "conclusion.committed"} & {*it.beats[-2:]}  # by the next leader
    check(it)


def test_a_cut_off_acceptor_shows_no_promise_of_an_earlier_instance(browser: Browser) -> None:
    commands = ["tell n1 propose a", 500_000, "partition n3 | n1 n2", "tell n1 propose b", 500_000]
    after(browser, "paxos", commands)
    assert browser.draw(ask="figure")["board"]["rows"][2].get("sub") == ""


def test_a_choice_that_all_have_forgotten_can_be_put_to_the_test(browser: Browser) -> None:
    restarts = [f"{verb} {name}" for verb in ("crash", "restart") for name in NODES[:3]]
    it = after(browser, "paxos", ["tell n1 propose red", 500_000, *restarts])
    it.do("overrule")
    assert it.beats[-1] == "conclusion.paxos.other"
    check(it)


@pytest.mark.parametrize("waiting", [(), ("c1",), ("c1", "c2")], ids=str)
def test_in_a_detour_a_request_does_not_wait_for_a_patient_client(browser: Browser, waiting) -> None:
    lost = [f"request {client} put y 1 at n1 on raft" for client in waiting]
    config = {"services": ["raft", "zab"], "options": {"client": {"timeout": "60s"}}}
    it = after(browser, "raft", ["crash n1", *lost, 1_000_000], **config)
    browser.draw(ask="leaveLesson")
    it.visitor.look_for(1)
    it.do("still")
    assert it.beats[-1] == "conclusion.committed"
    assert not any("c2 put x 5" in text for text in it.visitor.given)  # the value that c1 begins with
    check(it)


def test_rules_that_keep_a_story_from_its_result_can_be_healed(browser: Browser) -> None:
    it = after(browser, "raft", ["drop every RequestVote * -> *"])
    it.do(("node.crash", it.servers[0]))
    it.do("heal")
    assert "conclusion.elected.raft" in it.beats


def test_a_report_that_its_proposer_has_not_heard_is_marked(browser: Browser) -> None:
    red = ["drop every Accept n1 -> *", "tell n1 propose red", 100_000, "cut n1 -> n2", "cut n1 -> n3"]
    after(browser, "paxos", [*red, "drop every Accept n3 -> n1", "tell n3 propose blue", 60_000])
    cells = browser.draw(ask="figure")["board"]["rows"][0]["cells"]
    assert [*cells.values()][-1]["sub"] == "not heard in time"


def test_a_server_that_has_never_run_is_not_called_crashed(browser: Browser) -> None:
    after(browser, "zab", ["crash n2"], script=[{"at": "0ms", "do": ["crash n1"]}])
    rows = browser.draw(ask="figure")["board"]["rows"]
    assert [row["title"] for row in rows[:2]] == ["not started", "crashed"]


def test_what_a_story_has_left_unsettled_is_told_on_its_own_tab(browser: Browser) -> None:
    it = live(browser, "quorum")
    it.begin(("node.crash", "n5"))
    it.visitor.turn_to("2pc")
    it.visitor.look_for(2)
    it.visitor.turn_to("zookeeper")
    assert it.visitor.look_until(lambda: it.visitor.page.is_over, 90)
    nodes = it.line.view()["nodes"]
    assert "leading" in {nodes[name]["services"]["zookeeper"]["state"]["role"] for name in NODES[:4]}
