"""In the live room, a board has the marks of the request that it follows, also after a reload."""

import pytest

from tests.sweeping import sampled
from tests.visitors.rooms import room_that_retries
from tests.visitors.settling import after, check, live
from tests.visitors.visitors import Visitor
from tests.visitors.walk import press
from tests.visitors.watching import arrive

pytestmark = pytest.mark.ci


def board_in(browser):
    return browser.draw(ask="figure")["board"]


def label_of(visitor, name):
    visitor.look_for(1)
    return next(label for label, its_name in visitor.page.names.items() if its_name == name)


def accept(visitor, name):
    return press(visitor, label_of(visitor, name))


def decided_alone(board):
    marks = [it for one in board["lanes"]["rounds"] for it in one["back"].items()]
    return {node: mark["sign"] for node, mark in marks if mark.get("isAlone")}


def test_after_precommit_all_participants_commit_without_the_coordinator(browser):
    visitor = arrive(browser, "3pc")
    accept(visitor, "crash-after-precommit")
    assert decided_alone(board_in(browser)) == dict.fromkeys(["n2", "n3", "n4", "n5"], "yes")
    assert len(set(visitor.page.names.values())) == 4
    assert visitor.untrue == {}


def test_a_reloaded_page_fetches_the_time_outs_of_a_cut_during_precommit(browser):
    visitor = arrive(browser, "3pc")
    accept(visitor, "cut-at-precommit")
    assert list(visitor.page.names.values()).index("heal") == 2
    accept(visitor, "heal")
    visitor.look_for(5)
    watched = board_in(browser)
    assert decided_alone(watched) == {"n1": "yes"} | dict.fromkeys(["n3", "n4", "n5"], "no")
    visitor.room.leave(visitor.viewer)
    late = Visitor(visitor.room, browser, "3pc")
    assert board_in(browser)["hasGap"]
    assert late.look_until(lambda: not board_in(browser)["hasGap"], patience=10)
    assert board_in(browser)["lanes"]["rounds"] == watched["lanes"]["rounds"]


@pytest.mark.parametrize("nodes", sampled([3, 4, 5, 7], [3]))
@pytest.mark.parametrize(
    ("service", "name", "tones", "is_locked"),
    [
        ("3pc", "cut-at-precommit", ["bad"], False),
        ("2pc", "crash-after-votes", [None], True),
    ],
)
def test_a_split_loses_money_and_a_block_keeps_it(browser, nodes, service, name, tones, is_locked):
    it = after(browser, service, [], nodes=nodes, clients=1)
    it.do(name)
    money = board_in(browser)["money"]
    assert [note.get("tone") for note in money["notes"]] == tones
    assert [account["isLocked"] for account in money["accounts"]] == [is_locked] * 2
    check(it)


def test_a_request_that_cannot_begin_leaves_a_split_on_the_board(browser):
    it = live(browser, "3pc")
    it.do("cut-at-precommit")
    split = board_in(browser)["about"]
    it.do(("node.crash", "n1"))
    it.do("still")
    assert board_in(browser)["about"] == split


def test_the_board_returns_to_a_blocked_transfer_and_keeps_its_beginning(browser):
    it = live(browser, "2pc", room_that_retries())  # so that later transfers take the board
    it.do("crash-after-votes")
    blocked = board_in(browser)["about"]
    for name in ("cut", "restart", "still"):
        it.do(name)
    assert it.visitor.look_until(lambda: f"{blocked['txn']} is blocked" in it.visitor.page.caption, 60)
    assert board_in(browser)["about"] == blocked
    it.do(("node.crash", "n5"))
    it.do("heal")
    assert (board_in(browser)["about"], board_in(browser)["hasGap"]) == (blocked, False)


def test_a_split_is_shown_with_its_sentence_after_many_later_transfers(browser):
    it = live(browser, "3pc")
    it.do("cut-at-precommit")
    split = board_in(browser)["about"]
    for _ in range(3):
        it.do("still")
    it.do("heal")
    assert it.beats[-1] == "conclusion.commit.mixed"
    assert board_in(browser)["about"] == split


@pytest.mark.parametrize("service", ["2pc", "3pc"])
def test_the_next_transfer_begins_with_empty_lanes(browser, service):
    visitor = arrive(browser, service)
    accept(visitor, "transfer")
    visitor.look(label_of(visitor, "transfer"))
    assert visitor.look_until(lambda: visitor.page.beat.endswith("commit.ask"), patience=10)
    visitor.look_for(0.5)
    assert not any(one["out"] for one in board_in(browser)["lanes"]["rounds"])


@pytest.mark.parametrize(("service", "name"), [("2pc", "crash-after-votes"), ("paxos", "propose")])
def test_a_page_that_watches_has_no_gap_while_it_is_ahead_of_the_room(browser, service, name):
    visitor = arrive(browser, service)
    assert visitor.look_until(lambda: not board_in(browser)["hasGap"], patience=10)
    visitor.look(label_of(visitor, name))
    assert not visitor.look_until(lambda: board_in(browser)["hasGap"], patience=25)


def play(visitor, seconds, **move):
    visitor.look(control=("board.play", move))
    visitor.look_for(seconds)


def test_a_stale_read_names_the_w_of_its_write_and_each_copy_its_version(browser):
    visitor = arrive(browser, "quorum")
    accept(visitor, "write")
    play(visitor, 1, verb="step", name="r", by=-1)
    play(visitor, 25, verb="slow", node="n3", key="x")
    copies = [row["cells"]["holds"]["sub"].split(", v") for row in board_in(browser)["rows"][:3]]
    assert [age for age, _ in copies] == ["new", "new", "old"]
    assert int(copies[0][1]) > int(copies[2][1])
    play(visitor, 1, verb="step", name="w", by=1)
    play(visitor, 20, verb="read", node="n3", key="x")
    board = board_in(browser)
    assert board["columns"][1]["title"] == "W = 3"
    assert "W = 2" in board["remark"]["sub"]


def test_a_read_after_a_failed_write_has_no_marks_of_the_write_before(browser):
    visitor = arrive(browser, "quorum")
    accept(visitor, "write")
    play(visitor, 1, verb="step", name="w", by=1)
    for name in ("crash-one", "still", "read"):
        accept(visitor, name)
    assert {key for row in board_in(browser)["rows"] for key in row["cells"]} == {"holds", "r"}


def test_an_outcome_that_the_coordinator_passes_on_has_its_own_round(browser):
    visitor = arrive(browser, "3pc")
    accept(visitor, "crash-after-precommit")
    accept(visitor, "restart")
    rounds = board_in(browser)["lanes"]["rounds"]
    *answers, passed_on = [it["out"]["n1"]["sign"] for it in rounds if it["title"] == "doCommit"]
    assert (set(answers), passed_on) == ({"to"}, "from")
