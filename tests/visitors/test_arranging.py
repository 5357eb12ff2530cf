"""What a visitor arranges is told truly, and can be undone. The judge checks every frame."""

from itertools import product
from random import Random

import pytest

from tests.judge.runs import LIVE
from tests.sweeping import sampled
from tests.visitors.arranger import asking
from tests.visitors.watching import NODES


@pytest.mark.basic
def test_undo_and_another_timer_give_the_other_ending(browser):
    it = asking(browser, "raft", "AppendEntries")
    leader, holder, *others = it.servers
    before = it.line.head
    it.lose("AppendEntries", *others, holder, holder)
    it.run("node.click", leader)
    it.run("timer.touch", holder)
    assert it.line.head == before
    assert it.finish().startswith(f"“store x=8” reaches only {holder}; {leader} crashes")
    assert (it.beats[-1], it.ask("prediction")) == ("conclusion.answer.race.kept", "yes")
    it.run("hands.undo")
    it.run("timer.touch", others[0])
    assert "x=8 is lost: " in it.finish()
    assert it.ask("prediction") == "no"


@pytest.mark.parametrize("service", sampled(["raft", "2pc", "zookeeper"], 1))
def test_an_undone_request_can_be_pressed_again(browser, service):
    it = asking(browser, service)
    [request] = it.visitor.given
    it.run("hands.undo")
    it.begin(next(iter(it.visitor.page.names.values())))
    it.finish()
    assert it.visitor.given == [request] * 2


def test_hidden_copies_are_lost_too(browser):
    it = asking(browser, "raft", "AppendEntries")
    leader, *followers = it.servers
    it.visitor.room.command(f"timeout {leader} heartbeat on raft", None)
    it.visitor.look_for(0.5)
    it.lose("AppendEntries", *followers)
    it.run("node.click", leader)
    assert "x=8 was certain to be lost" in it.finish()
    assert sum(text.startswith("drop") for text in it.visitor.given) >= 8


@pytest.mark.parametrize(
    ("service", "type", "receiver", "beat"),
    [
        ("raft", "AppendEntries", "n4", "beat.resent"),
        ("raft", "ClientReply", "c1", "conclusion.waits"),
        ("2pc", "Commit", "n3", "beat.resent"),
        ("zookeeper", "Proposal", "n2", "beat.stalls"),
        ("zookeeper", "Reply", "c1", "beat.arranged"),
    ],
)
def test_what_follows_a_loss_is_told(browser, service, type, receiver, beat):
    it = asking(browser, service, type)
    it.lose(type, receiver)
    it.finish()
    assert beat in it.beats


@pytest.mark.parametrize(
    ("type", "link", "way"),
    sampled([("Commit", "n5 n2", "commit"), ("Proposal", "n5 n2", "diff"), ("Ack", "n2 n5", "level")], 1),
)
def test_a_zab_follower_that_misses_a_message_rejoins(browser, type, link, way):
    it = asking(browser, "zookeeper", type)
    it.lose(type, link)
    it.finish()
    assert f"beat.zab.rejoins.{way}" in it.beats


def test_a_proposal_that_stalls_a_majority_ends_with_its_fate(browser):
    it = asking(browser, "zookeeper", "Proposal")
    it.lose("Proposal", "n1", "n2", "n3")
    it.finish()
    assert it.beats[-1] == "conclusion.answer.race.kept"


def test_a_commit_that_reaches_one_follower_ends_with_its_fate(browser):
    it = asking(browser, "zookeeper", "Commit")
    it.lose("Commit", "n1", "n2", "n3")
    it.run("node.click", "n5")
    it.finish()
    assert it.beats[-1] == "conclusion.answer.overlap"


def test_a_lost_answer_ends_with_its_request(browser):
    it = asking(browser, "quorum", "QuorumReply")
    it.lose("QuorumReply", "c1")
    it.finish()
    assert it.beats[-1] == "conclusion.quorum.time-out.stored"


def test_entries_are_not_said_to_reach_a_follower_that_rejects_them(browser):
    it = asking(browser, "raft", "AppendEntries")
    old, lagging, new, *others = it.servers
    it.lose("AppendEntries", lagging)
    it.run("time.go")
    it.stop_at("AppendEntriesReply")
    it.lose("AppendEntries", lagging)
    it.run("timer.touch", new)
    it.run("time.go")
    while it.rest() and it.visitor.page.beat != "beat.elects.holder":
        it.run("story.go")
    it.run("time.stop")
    it.lose("AppendEntries", *(f"{new} {name}" for name in (old, *others)))
    assert "reaches" not in it.finish()
    assert "conclusion.whole" not in it.beats


def test_after_back_touches_are_arranged_at_that_moment(browser):
    it = asking(browser, "2pc")
    it.finish()
    while not any(m["type"] == "Vote" for m in it.ask("touchable")):
        it.run("story.back")
    it.lose("Vote", "n2 n1")
    it.run("node.click", "n3")
    it.run("hands.undo")  # only that touch
    assert "No vote arrived from n2" in it.finish()
    assert "crash n3" not in it.visitor.given


def test_next_keeps_time_stopped_and_back_works_after_undo(browser):
    it = asking(browser, "2pc", "Prepare")
    it.run("story.go")
    it.lose("Vote", "n2 n1")
    it.finish()
    for action in ("hands.undo", "hands.clear", "story.back"):
        it.run(action)
    it.lose("Prepare", "n3")
    assert "No vote arrived from n3" in it.finish()


def test_a_held_message_stays_held_across_a_cut(browser):
    it = asking(browser, "2pc", "Prepare")
    [id] = [m["id"] for m in it.ask("touchable") if m["dst"] == "n2"]
    it.run("message.hold", id)
    it.run("network.partition", [["n2"], ["n1", "n3", "n4", "n5"]])
    assert "is held back, and n2 is cut off" in it.finish()
    for action in ("time.stop", "message.touch", "time.go"):
        it.run(action, id)
    assert it.line.view()["messages"][str(id)]["held"]
    it.run("time.stop")
    it.run("network.heal")
    it.run("message.touch", id)
    assert "is released, and the network heals" in it.finish()
    assert str(id) not in it.line.view()["messages"]


@pytest.mark.parametrize(("service", "seed"), sampled([*product(LIVE, range(12))], [("raft", 0), ("3pc", 1)]))
def test_random_losses_are_told_truly(browser, service, seed):
    rng = Random(f"{service} {seed}")
    it = asking(browser, service)
    for _ in range(seed % 4):
        if it.rest():
            it.run("story.go")
    it.rest()
    it.run("time.stop")
    messages = it.ask("touchable")
    lost = rng.sample(messages, rng.randint(1, len(messages))) if messages else []
    for message in lost:
        it.run("message.touch", message["id"])
    if not lost or rng.random() < 0.6:
        it.run("node.click", rng.choice([m["src"] for m in lost if m["src"] in NODES] or NODES))
    if (timers := it.ask("timers")) and rng.random() < 0.4:
        it.run("timer.touch", rng.choice(timers))
    it.finish()
    assert it.beats[-1] != "conclusion.whole"
