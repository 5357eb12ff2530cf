"""In the live room, the board and the journey show what a visitor has asked for."""

from __future__ import annotations

import pytest

from tests.sweeping import sampled
from tests.visitors.promises import check
from tests.visitors.visitors import FRAME, Browser, Visitor
from tests.visitors.walk import press
from tests.visitors.watching import arrive


def watch_board(visitor: Visitor, browser: Browser, seconds: float) -> set[tuple[str, str]]:
    """Return each transaction that was on the board, with the balance of account A."""
    seen = set()
    for _ in range(round(seconds / FRAME)):
        visitor.look()
        board = browser.draw(ask="figure")["board"]
        if visitor.page.beat != "beat.commit.retry":  # that sentence names the new transfer, and shows it
            seen.add((board["about"]["txn"], board["rows"][1]["cells"]["disk"]["text"].split()[0]))
    return seen


@pytest.mark.parametrize(("service", "seconds"), sampled([("2pc", 3), ("2pc", 12), ("3pc", 3)], 1))
def test_the_board_stays_with_the_transfer_in_doubt(browser: Browser, service: str, seconds: int) -> None:
    """The coordinator repeats its previous decision, and the client's retry begins another transfer."""
    visitor = arrive(browser, service)
    press(visitor, "Transfer 1000")
    txn = press(visitor, "Crash the coordinator after the votes").conclusion[0]["params"]["txn"]
    seen = watch_board(visitor, browser, seconds)
    visitor.look("Restart n1")
    seen |= watch_board(visitor, browser, 1)
    assert service == "3pc" or "commit or abort?" in visitor.page.caption
    while not visitor.page.conclusion and visitor.seconds < 90:
        seen |= watch_board(visitor, browser, FRAME)
    seen |= watch_board(visitor, browser, 2)
    assert [name for name, _ in seen] == [txn]
    assert "abort" in visitor.page.caption
    visitor.look("Transfer 1000")
    assert watch_board(visitor, browser, 8) - seen, "it never moves on"


def test_a_journey_is_whole_where_the_client_uses_other_services_too(browser: Browser) -> None:
    visitor = arrive(browser, "zookeeper")
    press(visitor, "Create a znode")
    visitor.look_for(1)  # the room follows the picture
    stages = {stop["stage"] for stop in browser.draw(ask="journey")["stops"]}
    assert stages >= {"asks", "proposes", "logs", "acks", "commits", "answered"}


@pytest.mark.parametrize("node", sampled(["n1", "n3"], ["n3"]))
def test_a_slow_replica_misses_every_write(browser: Browser, node: str) -> None:
    visitor = arrive(browser, "quorum")
    visitor.look_until(lambda: visitor.page.time > 700_000)  # the room begins with a write of its own

    def play(seconds: float, **move: object) -> None:
        visitor.look(control=("board.play", move))
        visitor.look_for(seconds)

    for name in "wr":
        play(1, verb="step", name=name, by=-1)
    play(12, verb="slow", node=node, key="bill")
    for _ in range(3):
        check(press(visitor, "Write a value"))
        play(1, verb="read", node=node, key="bill")
        assert visitor.look_until(lambda: bool(visitor.page.conclusion), patience=20)
        assert "The read is stale" in visitor.page.caption


def test_replicas_that_run_apart_are_shown_to_be_too_few(browser: Browser) -> None:
    visitor = arrive(browser, "quorum")
    visitor.look(control=("node.crash", "n2"))
    visitor.look_for(12)
    end = press(visitor, "Cut the network")
    assert "reach at most 1 of bill’s 3 replicas" in end.caption
    slots = end.conclusion[0]["slots"]
    assert (len(slots["names"]), slots["need"]) == (1, 2)


def test_the_board_stays_with_the_ballot_that_wins_a_duel(browser: Browser) -> None:
    visitor = arrive(browser, "paxos")
    visitor.look("Let two propose")
    lit = []
    for beat in ("paxos.free", "paxos.chosen"):
        assert visitor.look_until(lambda beat=beat: visitor.page.beat.endswith(beat), patience=60)
        visitor.look_for(1)
        lit += [it["title"] for it in browser.draw(ask="figure")["board"]["columns"] if it.get("lit")]
    assert lit == ["ballot 1.n5"] * 2
