"""Requests that wait behind others, or for a majority, are told in their order and with their results."""

from __future__ import annotations

import pytest

from tests.visitors.settling import after
from tests.visitors.visitors import Browser

TRANSFER = "request c1 transfer 1000"


@pytest.mark.parametrize(("service", "ahead"), [("2pc", 1), ("3pc", 2)])
def test_a_queued_transfer_follows_the_results_before_it(browser: Browser, service: str, ahead: int) -> None:
    it = after(browser, service, ["crash n3", *[TRANSFER] * ahead])
    it.do(next(iter(it.visitor.page.names.values())))
    assert it.beats[:3] == ["conclusion.ask.queued", "beat.earlier.transfer", "beat.commit.ask"]
    assert it.visitor.untrue == {}


@pytest.mark.parametrize("service", ["2pc", "3pc"])
def test_transfers_that_a_restart_lets_run_are_announced_and_end(browser: Browser, service: str) -> None:
    it = after(browser, service, ["crash n1", TRANSFER, TRANSFER, 200_000])
    it.do(("node.restart", "n1"))
    start = it.beats.index("beat.commit.prepare")
    assert it.beats[start - 1] in ("beat.commit.ask", "beat.commit.about"), it.beats
    assert "conclusion.commit.learned.committed" in it.beats[start:]
    assert it.visitor.untrue == {}


def test_a_restarted_participant_is_seen_to_ask_before_it_decides(browser: Browser) -> None:
    it = after(browser, "3pc", [TRANSFER, 65_000, "crash n3", 2_000_000, "crash n1", 100_000])
    it.do(("node.restart", "n3"))
    assert it.beats[:2] == ["conclusion.ask.restart.in-doubt", "beat.commit.asks"]
    assert it.visitor.untrue == {}


def test_a_no_because_of_an_older_lock_is_explained(browser: Browser) -> None:
    it = after(
        browser,
        "2pc",
        ["drop every Commit n1 -> n3", TRANSFER, 500_000, "cut n2 -- n3"],
        options={"2pc": {"cooperative": False}},
    )
    it.do(next(iter(it.visitor.page.names.values())))
    assert "beat.commit.no.locked" in it.beats
    assert it.visitor.untrue == {}


def test_the_end_of_an_earlier_transfer_is_shown_on_its_own_board(browser: Browser) -> None:
    it = after(browser, "3pc", [TRANSFER, TRANSFER, 60_000])
    it.begin(("network.partition", [["n1", "n2"], ["n3"]]))
    shown = set()

    def has_ended() -> bool:
        page = it.visitor.page
        if "transfer t1 has" in page.caption or "Atomicity" in page.caption:
            shown.add(browser.draw(ask="figure")["board"]["about"]["txn"])
        return page.is_over

    assert it.visitor.look_until(has_ended, 60), it.visitor.said
    assert shown == {"t1"}
