"""The quiet board has colour only for the thing at stake, and keeps in sight what a story compares."""

from collections.abc import Iterator
from typing import Any

import pytest

from tests.visitors.arranger import Arranger
from tests.visitors.visitors import Browser, Visitor, browsing
from tests.visitors.what_ifs import arranged, watched

pytestmark = pytest.mark.ci
Board = dict[str, Any]


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with browsing() as running:
        yield running


def cells_of(board: Board) -> list[dict[str, Any]]:
    return [cell for column in board["columns"] for cell in column["cells"].values()]


def coloured(board: Board) -> set[str]:
    """Return the cells that have colour although the sentence does not name them."""
    return {cell["text"] for cell in cells_of(board) if not (cell.get("isFaded") or cell.get("lit"))}


def boards_during(visitor: Visitor, browser: Browser, name: str) -> list[Board]:
    """Press a large button, and return the boards of a laptop and a phone in each frame of its story."""
    earlier, boards = visitor.page.action, list[Board]()

    def is_over() -> bool:
        if visitor.page.action in (None, earlier):
            return False
        boards.extend(browser.draw(ask="drawn"))
        return visitor.page.is_over

    visitor.look(next(label for label, it in visitor.page.names.items() if it == name))
    assert visitor.look_until(is_over, 60), visitor.said
    return boards


def arrive(browser: Browser, service: str) -> Visitor:
    it = Arranger(browser, service)
    it.run("story.speed", "double")
    return it.visitor


@pytest.mark.parametrize(
    ("service", "name"), [("raft", "x=8"), ("multi-paxos", "x=8"), ("zookeeper", "/hello#1")]
)
def test_only_the_write_at_stake_has_colour(browser: Browser, service: str, name: str) -> None:
    visitor = arrive(browser, service)
    assert [coloured(board) for board in browser.draw(ask="drawn")] == [set(), set()]
    boards = boards_during(visitor, browser, next(iter(visitor.page.names.values())))
    assert set().union(*map(coloured, boards)) == {name}
    assert {it["paint"] for it in cells_of(boards[-1]) if it["text"] == name} == {"append"}


def test_zab_shows_its_last_writes_and_folds_sessions_also_in_an_election(browser: Browser) -> None:
    visitor = arrive(browser, "zookeeper")
    for board in [*browser.draw(ask="drawn"), *boards_during(visitor, browser, "crash-leader")]:
        texts = {cell["text"] for cell in cells_of(board)}
        assert "/welcome/zh" in texts
        assert all(text.startswith("/") for text in texts)


def test_a_discarded_entry_is_struck_out_under_the_last_sentence(browser: Browser) -> None:
    it = arranged(browser, "zab", reached=0)
    watched(it.visitor, "time.go")
    for board in boards_during(it.visitor, browser, "restart")[-2:]:
        assert [cell["look"] for cell in board["columns"][-1]["cells"].values()] == ["removed"]


def test_two_proposers_columns_stay_and_the_instance_is_named_once(browser: Browser) -> None:
    boards = boards_during(arrive(browser, "paxos"), browser, "duel")
    last = boards[-1]
    keys = [column["key"] for column in last["columns"]]
    assert len(keys) >= 2
    for board in (it for it in boards if it["title"] == last["title"]):
        shown = [column["key"] for column in board["columns"]]
        assert len(shown) < 2 or shown == keys[: len(shown)]
        assert board["title"]
        assert not any(board["title"] in it["title"] for it in board["columns"])
