"""Each request of a visitor gets its outcome told, also when another request or a fault comes before that."""

from __future__ import annotations

import pytest

from tests.sweeping import sampled
from tests.visitors.rooms import room_that_retries
from tests.visitors.sequences import Experimenter
from tests.visitors.settling import after, interrupt, live, request
from tests.visitors.tree import arrive, button, story, write_until
from tests.visitors.try_it import accept, try_it
from tests.visitors.visitors import Browser
from tests.visitors.watching import stop_time, watch_until


def check(it: Experimenter, *keys: str) -> None:
    assert [key for key in it.beats if key in keys] == list(keys), it.visitor.said
    assert it.visitor.untrue == {}


def test_each_queued_request_is_named_with_its_result(browser: Browser) -> None:
    it = after(browser, "raft", ["request c1 put a 1", "request c1 get a"])
    it.do(request(it))
    check(it, "beat.earlier.ended", "beat.earlier.answered", "conclusion.committed")
    assert any("a=1" in said for said in it.visitor.said)


def test_a_time_out_is_not_called_a_failure(browser: Browser) -> None:
    it = after(browser, "quorum", ["request c1 put x 1 at n1", 30_000, "crash n1"])
    it.do("read")
    check(it, "beat.earlier.unanswered")


@pytest.mark.parametrize(
    ("crashes", "key"), [(False, "beat.earlier.ended"), (True, "beat.earlier.unanswered")]
)
def test_the_first_of_two_creates_is_told(browser: Browser, crashes: bool, key: str) -> None:
    it = live(browser, "zookeeper")
    interrupt(it, "zab.acks")
    if crashes:
        it.begin(("node.crash", "n1"))
    stop_time(it.visitor)
    it.do(request(it))
    check(it, key)


def test_a_retry_beside_the_blocked_transfer_is_told(browser: Browser) -> None:
    it = live(browser, "2pc", room_that_retries())
    it.do("crash-after-votes")
    it.do(("node.restart", "n1"))
    check(it, "beat.commit.retry", "beat.earlier.transfer")


def test_a_press_that_skips_ahead_tells_what_has_finished(browser: Browser) -> None:
    it = live(browser, "2pc")
    interrupt(it, "commit.prepare")
    it.do(request(it))
    check(it, "conclusion.commit.committed", "beat.commit.ask", "conclusion.commit.committed")


def test_a_skipped_retry_does_not_pass_for_the_first_attempt(browser: Browser) -> None:
    it = live(browser, "2pc", room_that_retries())
    interrupt(it, "commit.prepare")
    it.begin(("node.crash", "n1"))
    it.begin(("node.restart", "n1"))
    watch_until(it.visitor, "commit.yes")
    it.do(request(it))
    check(it, "conclusion.answer.logged.abort", "beat.commit.ask")


def test_a_straggler_is_told_once(browser: Browser) -> None:
    it = live(browser, "raft")
    leader = it.servers[0]
    interrupt(it, "beat.copies")
    it.begin(("node.crash", leader))
    watch_until(it.visitor, "straggler.crashed")
    it.visitor.look_for(0.5)
    it.do(("node.restart", leader))
    assert "beat.straggler.crashed" not in it.beats


@pytest.mark.parametrize(("message", "is_lost"), [("Call", True), ("Proposal", False)])
def test_the_tree_says_whether_an_unanswered_write_took_effect(browser, message, is_lost) -> None:
    visitor = arrive(browser)
    story(visitor, button("setting"))
    story(visitor, button("change"))
    write_until(visitor, message)
    told = story(visitor, ("node.click", "n1")).split()
    assert ("lost.dropped" in told, "set" in told) == (is_lost, not is_lost)


def test_a_read_whose_answer_is_on_its_way_gets_its_value_told(browser: Browser) -> None:
    it = live(browser, "quorum")
    it.begin("read")
    watch_until(it.visitor, "quorum.newest")
    stop_time(it.visitor)
    it.do("write")
    check(it, "beat.earlier.answered")


def test_a_commit_without_an_answer_is_told_after_a_further_fault(browser: Browser) -> None:
    it = live(browser, "3pc", room_that_retries())
    it.begin("crash-after-precommit")
    watch_until(it.visitor, "timeout-commits.safe")
    it.visitor.look_for(0.5)
    it.do(("node.crash", "n2"))
    check(it, "beat.commit.unreported")


def test_a_repair_says_that_its_value_is_not_the_one_read(browser: Browser) -> None:
    it = after(
        browser,
        "quorum",
        [
            "crash n2",
            "crash n3",
            "request c1 put x 1 at n1",
            1_000_000,
            "restart n2",
            "restart n3",
            "link n1 -> n2 delay 40ms",
        ],
    )
    it.do(("client.request", {"client": "c1", "text": "get x", "at": "n2"}))
    assert "beat.quorum.repaired.late" in it.beats
    check(it)


def test_zab_discards_a_proposal_that_conflicts_with_nothing(browser: Browser) -> None:
    it = live(browser, "zookeeper")
    interrupt(it, "zookeeper.forwarded")
    it.do("cut")
    it.do("heal")
    check(it, "beat.zab.truncates")


def test_a_crash_at_a_disk_write_belongs_to_the_story(browser: Browser) -> None:
    armed = ["crash n1 after save", "request c1 transfer 5 at n1"]
    it = after(browser, "2pc", armed, disk={"latency": "6ms"}, options={"client": {"timeout": "60s"}})
    it.do(("network.partition", [["n1"], ["n2", "n3"]]))
    assert it.line.view()["nodes"]["n1"]["status"] == "crashed"
    assert "situation.transfer.without" not in it.beats


def test_the_tree_names_a_client_that_is_cut_off(browser: Browser) -> None:
    visitor = arrive(browser)
    story(visitor, button("queue"))
    assert story(visitor, ("network.partition", [["c2"], ["n1", "n2", "n3"]])) == "cut.client expired"


def test_ones_own_saga_is_told_beside_an_older_one(browser: Browser) -> None:
    it = after(browser, "saga", ["crash n3", "request c2 transfer 5", 200_000], nodes=4)
    it.do(request(it))
    it.do(("node.restart", "n3"))
    check(it, "conclusion.resumed.done", "beat.earlier.ended")
    assert "n1 has completed t2." in it.visitor.said


def test_a_watch_is_set_again_between_two_notifications(browser: Browser) -> None:
    visitor = arrive(browser)
    story(visitor, button("setting"))
    visitor.look(control=button("change"))
    line = visitor.room.tree.current.timeline
    assert visitor.look_until(lambda: "getData" in str(line.view()["messages"]), 10)
    stop_time(visitor)
    assert story(visitor, button("change")).startswith("watches.again set")


def test_a_commit_that_outlasts_a_restart_is_told_as_the_cause(browser: Browser) -> None:
    it = live(browser, "3pc")
    interrupt(it, "commit.commit.acked")
    it.begin(("node.crash", "n1"))
    watch_until(it.visitor, "straggler.crashed")
    it.begin(("node.crash", "n3"))
    it.do(("node.restart", "n3"))
    check(it, "beat.straggler.crashed")
    assert "beat.commit.asks" not in it.beats


def test_a_watch_left_on_a_lagging_server_is_called_so(browser: Browser) -> None:
    visitor = arrive(browser)
    story(visitor, button("setting"))
    story(visitor, button("change"))
    told = []
    for message in ("Call", "Proposal", "Ack") * 3:
        write_until(visitor, message)
        told.append(story(visitor, button("change")))
    assert any("set watches.stale" in kinds for kinds in told), told


def test_a_read_that_is_lost_is_said_to_leave_no_watch(browser: Browser) -> None:
    visitor = arrive(browser)
    story(visitor, button("setting"))
    story(visitor, button("change"))
    visitor.room.command("tell c1 zk 'get -w /config'", None)
    assert "lost.watch" in story(visitor, ("node.click", "n1")).split()


def test_a_create_behind_a_lost_one_is_answered_after_the_outage(browser: Browser) -> None:
    it = live(browser, "zookeeper")
    interrupt(it, "zookeeper.forwarded")
    for node in ("n2", "n3"):
        it.begin(("node.crash", node))
    it.do(("node.crash", "n4"))
    assert any(said.startswith("n2, n3, n4 ") for said in it.visitor.said)
    it.do(request(it))
    it.do("restart-all")
    check(it, "conclusion.zookeeper.created", "conclusion.answer.race.kept")


def test_a_cut_off_leader_does_not_seem_to_commit_alone(browser: Browser) -> None:
    it = live(browser, "raft")
    interrupt(it, "conclusion.committed")
    it.do("cut")
    check(it, "conclusion.committed.in-time")
    assert "conclusion.committed" not in it.beats


def test_acknowledgements_that_outlive_a_restart_are_drawn_after_it(browser: Browser) -> None:
    it = live(browser, "3pc")
    it.begin("crash-after-precommit")
    watch_until(it.visitor, "conclusion.ask.coordinator")
    it.do(("node.restart", "n1"))
    rounds = browser.draw(ask="figure")["board"]["lanes"]["rounds"]
    assert [one["title"] for one in rounds][2:5] == ["outcome?", "ack", "doCommit"]
    assert [mark.get("fate") for mark in rounds[1]["back"].values()] == ["late"] * 4
    assert rounds[3]["back"] == {"n1": {"sign": "to", "word": "late"}}
    check(it, "beat.commit.commit.acked")


def test_the_value_of_an_earlier_instance_is_not_called_the_chosen_one(browser: Browser) -> None:
    it = live(browser, "paxos")
    it.do("cut")
    it.do("still")
    it.do(("client.request", {"client": "c1", "text": "propose gold", "at": "n1"}))
    assert it.beats == ["beat.paxos.ask", "conclusion.paxos.earlier"]


def test_an_election_that_a_crashed_server_wins_is_told(browser: Browser) -> None:
    it = live(browser, "zookeeper")
    it.begin("crash-leader")
    watch_until(it.visitor, "zab.better")
    it.do(("node.crash", "n4"))
    check(it, "beat.zab.in-vain", "beat.zab.better", "conclusion.elected.zab")


def test_a_stale_server_that_is_made_to_stand_is_refused(browser: Browser) -> None:
    it = live(browser, "raft")
    stale = it.servers[1]
    it.do(("node.crash", stale))
    it.do("still")
    it.begin(("node.restart", stale))
    it.do(("node.timeout", {"id": stale, "timer": "election"}))
    check(it, "beat.raft.refuses.shorter")


def test_a_write_to_the_old_leader_is_followed_up_after_the_heal(browser: Browser) -> None:
    it = live(browser, "zookeeper")
    it.do(("network.partition", [["n4", "n5", "c1"], ["n1", "n2", "n3"]]))
    it.do("old-leader")
    it.do("heal")
    check(it, "conclusion.zookeeper.created")


def test_an_earlier_request_that_succeeds_by_a_retry_is_told(browser: Browser) -> None:
    it = after(browser, "raft", ["partition c1 | n1 n2 n3", "request c1 put a 1", 100_000, "heal"])
    it.do(request(it))
    check(it, "beat.earlier.ended", "conclusion.committed")


def test_a_candidate_in_a_membership_change_gets_no_single_count(browser: Browser) -> None:
    visitor = try_it(browser, "raft-members", "joint")
    for name in ("crash-leader", "heal"):
        accept(visitor, name)
    assert visitor.look_until(lambda: "needs both majorities" in str(browser.draw(ask="figure")), 20)
    assert visitor.untrue == {}


def test_a_count_in_a_membership_change_names_its_group(browser: Browser) -> None:
    try_it(browser, "raft-members", "joint")
    assert "Old voters: has 1, needs 2" in str(browser.draw(ask="figure"))


@pytest.mark.parametrize(
    ("lesson", "step", "share", "crashed", "key"),
    sampled(
        [
            ("raft-members", "joint", 1, "n3 n1", "no-leader"),
            ("tcc", "confirm", 0.1, "n3", "transfer.unfinished"),
        ],
        1,
    ),
)
def test_a_request_names_what_an_earlier_fault_left_open(browser, lesson, step, share, crashed, key) -> None:
    it = Experimenter(try_it(browser, lesson, step, share=share))
    it.visitor.room.tree.current.playing = True
    for node in crashed.split():
        it.do(("node.click", node))
    it.do(request(it))
    check(it, f"conclusion.{key}")


@pytest.mark.parametrize(("service", "phase"), [("2pc", 1), ("3pc", 0), ("tcc", 0), ("saga", 0)])
def test_the_phase_that_made_a_transfer_fail_is_marked(browser, service, phase) -> None:
    for amount, setback in [(5, None), (99_000, phase)]:
        it = after(browser, service, [f"request c1 transfer {amount}", 500_000], nodes=4)
        it.visitor.look_for(1)
        assert browser.draw(ask="figure")["operation"].get("setback") == setback


def test_a_commit_in_a_membership_change_names_both_majorities(browser: Browser) -> None:
    it = Experimenter(try_it(browser, "raft-members", "catch-up"))
    it.visitor.room.tree.current.playing = True
    it.do(("network.partition", [["n1", "n2"], ["n3", "n4", "n5"]]))
    it.do(request(it))
    it.do("heal")
    check(it, "conclusion.committed.joint")


def test_a_proposal_that_a_new_leaders_snapshot_replaces_is_told(browser: Browser) -> None:
    it = Experimenter(try_it(browser, "split-brain", "read"))
    it.visitor.room.tree.current.playing = True
    it.do(("node.click", "n2"))
    it.do("heal")
    check(it, "beat.elects.newer", "conclusion.answer.beaten")


def test_a_story_waits_for_a_second_session_to_expire(browser: Browser) -> None:
    it = Experimenter(try_it(browser, "zk-sessions", "pings"))
    it.visitor.room.tree.current.playing = True
    for client in ("c1", "c2"):
        it.begin(("node.crash", client))
        it.visitor.look_for(1)
    it.do(("node.click", "n1"))
    check(it, "beat.zookeeper.deletes", "beat.zookeeper.deletes")


def test_the_board_names_one_transfer_of_several(browser: Browser) -> None:
    it = after(browser, "2pc", ["request c1 transfer 5", 500_000])
    it.do(request(it))
    assert browser.draw(ask="figure")["board"]["columns"][0]["title"] == "t2 on disk"
