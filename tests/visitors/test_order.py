"""Each sentence comes at its moment and belongs to its request, also for a visitor who does not wait."""

from __future__ import annotations

from itertools import product
from random import Random

import pytest

from tests.judge.runs import LIVE
from tests.sweeping import sampled
from tests.visitors.sequences import Experimenter
from tests.visitors.settling import after, live
from tests.visitors.tree import arrive, button, story, write_until
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.watching import stop_time, watch_until


def hurry(it: Experimenter, seed: int, actions: int = 12) -> None:
    """Press buttons, cause faults and visit other tabs, each after a random number of sentences."""
    visitor, home = it.visitor, it.visitor.service
    rng = Random(f"{home} {seed}")
    for _ in range(actions):
        page = visitor.page
        offered = [page.names[label] for label, why_not in page.buttons.items() if why_not == "false"]
        it.begin(rng.choice(offered if offered and rng.random() < 0.75 else it.options(rng)))
        for _ in range(rng.choice((0, 1, 2, 3, 4, 12))):
            visitor.look(control=("story.go", None))
            visitor.look_for(0.2)
        if visitor.service != home or rng.random() < 0.15:
            visitor.turn_to(rng.choice(LIVE) if visitor.service == home else home)
        visitor.look_for(rng.uniform(0.2, 1.5))


@pytest.mark.parametrize(("service", "seed"), sampled([*product(LIVE, range(6))], [("paxos", 0)]))
def test_nothing_is_misplaced_for_a_hurried_visitor(browser: Browser, service: str, seed: int) -> None:
    it = live(browser, service)
    browser.draw(ask="misplaced")
    hurry(it, seed)
    check(browser, it.visitor)


def check(browser: Browser, visitor: Visitor) -> None:
    assert (browser.draw(ask="misplaced"), visitor.untrue) == ([], {}), visitor.given


INTERRUPTIONS = [
    ("paxos", "overrule", "paxos.adopt", "propose"),
    ("raft", "write", "beat.copies", "write"),
    ("quorum", "write", "quorum.copies", "read"),
    ("zookeeper", "cut", "ask.cut-off", "old-leader"),
]


@pytest.mark.parametrize(("service", "first", "beat", "second"), sampled(INTERRUPTIONS, 1))
def test_each_answer_is_told_once_and_for_its_request(browser, service, first, beat, second) -> None:
    it = live(browser, service)
    browser.draw(ask="misplaced")
    it.begin(first)
    watch_until(it.visitor, beat)
    stop_time(it.visitor)
    it.do(second)
    check(browser, it.visitor)


def test_a_request_that_has_waited_for_a_repair_gets_its_answer(browser: Browser) -> None:
    it = after(browser, "zookeeper", ["crash n1", "crash n2", 1_000_000])
    it.do(next(iter(it.visitor.page.names.values())))
    it.do(("node.restart", "n1"))
    assert "conclusion.zookeeper.created" in it.beats


def test_a_last_sentence_stays_in_a_quiet_room_until_its_tab_is_left(browser: Browser) -> None:
    it = live(browser, "raft")
    it.do("write")
    it.visitor.look_for(10)
    assert it.visitor.page.beat == "conclusion.committed"
    for service in ("2pc", "raft"):
        it.visitor.turn_to(service)
        it.visitor.look_for(0.5)
    assert not it.visitor.page.beat


def test_the_tree_does_not_open_on_old_news(browser: Browser) -> None:
    it = live(browser, "raft")
    it.do(("node.crash", "n4"))
    it.do(("node.restart", "n4"))
    visitor = it.visitor
    visitor.turn_to("zookeeper tree")
    assert visitor.look_until(lambda: "tree-queue" in visitor.page.names.values(), patience=2000)
    visitor.look_for(10)
    assert visitor.page.caption
    assert "n4" not in visitor.page.caption


def test_no_retry_is_told_after_the_answer_has_left(browser: Browser) -> None:
    slow = ["link n1 -> c1 delay 150ms", "link n2 -> c1 delay 150ms", "link n3 -> c1 delay 150ms"]
    it = after(
        browser, "raft", ["request c1 put x 1", 1_000_000, *slow], options={"client": {"timeout": "200ms"}}
    )
    it.begin("write")
    watch_until(it.visitor, "beat.copies")
    it.do(("node.crash", it.servers[1]))
    assert "beat.ask.again" not in it.beats


def test_a_repeated_story_keeps_the_expiry_that_passes_the_lock_on(browser: Browser) -> None:
    visitor = arrive(browser)
    browser.draw(ask="misplaced")
    for name in ["queue"] * 4 + ["crash-holder"] * 3:
        story(visitor, button(name))
    check(browser, visitor)


def test_a_write_that_a_new_leader_commits_follows_its_election(browser: Browser) -> None:
    visitor = arrive(browser)
    story(visitor, button("setting"))
    story(visitor, button("change"))
    write_until(visitor, "Proposal")
    told = story(visitor, ("node.click", "n3")).split()
    assert told.index("elected.commits") < told.index("set")


def test_a_broken_law_is_not_told_again_after_its_story(browser: Browser) -> None:
    it = after(browser, "3pc", [], nodes=4)
    it.do("cut-at-precommit")
    it.visitor.look_for(15)
    assert sum("Atomicity" in said for said in it.visitor.said) == 1


def test_the_end_of_an_older_transfer_does_not_pass_for_ones_own(browser: Browser) -> None:
    blocked = ["crash n1 before save", "request c2 transfer 1000", 1_000_000]
    it = after(browser, "2pc", blocked, options={"client": {"timeout": "60s"}})
    it.do(next(iter(it.visitor.page.names.values())))
    it.do(("node.restart", "n1"))
    assert any(said.startswith("c1 has no answer") for said in it.visitor.said[-3:])
