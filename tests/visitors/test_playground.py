"""The NWR playground on the live cluster: it answers as chosen, and its picture and stories are true."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator
from itertools import combinations
from typing import Any

import pytest

from tests.sweeping import sampled
from tests.visitors.test_invitations import enter
from tests.visitors.visitors import Browser, Control, Visitor, browsing

SERVERS = ["n1", "n2", "n3", "n4", "n5"]


class Player:
    def __init__(self, browser: Browser) -> None:
        self.visitor = Visitor(enter("quorum"), browser, "quorum")
        self.visitor.look_for(2)

    def act(self, label: str = "", control: Control | None = None) -> str:
        """Return the story of a press, which must be true, and must not be refused."""
        visitor, said = self.visitor, len(self.visitor.said)
        visitor.look(label, control)
        for _ in range(4):
            assert visitor.page.notices == []
            visitor.look()
        assert visitor.look_until(lambda: visitor.page.is_over, 90), visitor.said[said:]
        visitor.look_for(0.5)  # for the room to catch up
        assert visitor.untrue == {}
        return " ".join(visitor.said[said:])

    def press(self, name: str) -> str:
        return self.act(next(label for label, its in self.visitor.page.names.items() if its == name))

    def move(self, **move: Any) -> str:
        return self.act(control=("move", move))

    @property
    def row(self) -> Any:
        self.visitor.look(control=("row", None))
        return json.loads(self.visitor.page.notices[-1])

    @property
    def values(self) -> list[str]:
        return [server["value"] for server in self.row["servers"]]

    @property
    def line(self) -> Any:
        return self.visitor.room.tree.current.timeline

    def outcome(self, client: str) -> Any:
        return self.line.sim.cluster.machines[client].processes[0].state.answers[-1]


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    with browsing("playground.js") as running:
        yield running


@pytest.fixture
def player(browser: Browser) -> Iterator[Player]:
    player = Player(browser)
    yield player
    assert "violation" not in {e.kind for e in player.line.events(1, player.line.head)}


LEVELS = [(n, w) for n in range(1, 6) for w in range(1, n + 1)]


@pytest.mark.parametrize(("n", "w"), sampled(LEVELS, [(3, 2)]))
def test_every_pair_of_sets_answers_as_chosen_and_as_the_strip_says(player: Player, n: int, w: int) -> None:
    for written in combinations(SERVERS[:n], w):
        player.move(settings={"n": n, "w": w}, write=written)
        write = player.outcome("Writer")
        assert sorted(write.quorum) == [*written]
        for read in (ids for r in range(1, n + 1) for ids in combinations(SERVERS[:n], r)):
            player.move(settings={"r": len(read)}, read=read)
            shared, row, got = {*read} & {*written}, player.row, player.outcome("Reader")
            assert (sorted(got.quorum), got.result == write.value) == ([*read], bool(shared))
            assert ({*row["overlap"]}, [*read] in row["stale"]) == (shared, not shared)
            assert row["clients"][1]["title"].endswith("stale") == (not shared)
            assert sum(it.held for it in player.line.sim.cluster.moved.values()) <= 2 * n - w - len(read)


FIRST_PRESSES = {
    "write": {"write": ["n1", "n2"]},
    "read": {"read": ["n2", "n3"]},
    "w": {"settings": {"w": 1}},
    "r": {"settings": {"r": 3}},
    "repair": {"settings": {"readRepair": True}},
}


@pytest.mark.parametrize("name", sampled(list(FIRST_PRESSES), ["w"]))
def test_the_first_press_uses_the_key_that_is_shown_and_keeps_its_value(player: Player, name: str) -> None:
    before = player.row
    assert (before["settings"]["key"], player.values[:3]) == ("bill", ["7"] * 3)
    said = player.move(**FIRST_PRESSES[name])
    assert player.row["settings"]["key"] == "bill"
    assert player.values[:3] == (["42", "42", "7"] if name == "write" else ["7"] * 3)
    assert {"read": "7", "w": "waits for 1", "r": "first 3", "repair": "repair is on"}.get(name, "42") in said


@pytest.mark.ci
def test_the_value_that_is_shown_outlasts_every_change_of_key(player: Player) -> None:
    player.move(write=["n1", "n2"])
    assert [it["version"] for it in player.row["servers"][:3]] == ["v2", "v2", "v1"]
    assert "copies 42 to the key seats" in player.move(settings={"n": 4})
    assert (player.values[:4], player.row["formula"]["w"]) == (["42"] * 4, 2)
    player.move(write=["n3", "n4"])
    assert "copies 17 to the key bill" in player.move(settings={"n": 3})
    assert (player.row["settings"]["key"], player.values[:3]) == ("bill", ["17"] * 3)
    assert "copies 17" in player.move(settings={"sloppy": True})
    assert "It has the same value" in player.move(settings={"sloppy": False})
    player.move(settings={"n": 4})
    assert player.values[:4] == ["17"] * 4


@pytest.mark.parametrize("value", ["9", "it's"])
def test_settings_before_the_first_write_keep_the_value_and_the_formula_follows(
    player: Player, value: str
) -> None:
    player.act(control=("client.request", {"text": f'put bill "{value}"'}))
    assert "copies" in player.move(settings={"n": 5})
    player.move(settings={"w": 4})
    assert (player.values, player.row["formula"]) == ([value] * 5, {"n": 5, "w": 4, "r": 2, "note": ""})


def test_a_result_is_drawn_only_with_the_values_that_gave_it(player: Player) -> None:
    player.move(settings={"n": 5}, write=["n1", "n2"])
    player.move(read=["n4", "n5"])
    assert player.row["clients"][1]["title"] == "Reader got 0: stale"
    player.press("deliver-late")
    reader = player.row["clients"][1]
    assert (player.values, reader["title"], "request" in reader) == (["42"] * 5, "Reader", False)


@pytest.mark.ci
def test_another_clients_result_loses_its_lines_when_the_copies_change(player: Player) -> None:
    visitor = player.visitor
    for text in (
        "tell c1 levels 1 1",
        "hold every StoreRequest n1 -> *",
        "request c1 put bill 9 at n1",
        "request c1 get bill at n3",
    ):
        visitor.room.command(f"{text} on quorum", None)
    assert visitor.look_until(lambda: "got" in player.row["clients"][-1]["title"], 90)
    assert player.row["clients"][-1]["request"]["quorum"] == ["n3"]
    for number in [number for number, it in player.line.sim.cluster.moved.items() if it.held]:
        visitor.room.command(f"deliver #{number}", None)
    assert visitor.look_until(lambda: player.values[:3] == ["9"] * 3, 90)
    reader = player.row["clients"][-1]
    assert (reader["title"], reader["sub"]) == ("c1 got 7: stale", "before the copies changed")
    assert "request" not in reader


def test_a_result_stays_while_its_servers_would_give_it_again(player: Player) -> None:
    player.press("write")
    player.move(read=["n2", "n3"])
    player.press("deliver-late")
    assert player.row["clients"][1]["title"] == "Reader got 42"


@pytest.mark.ci
@pytest.mark.parametrize("key", ["x", "y", "z"])
def test_the_buttons_go_on_with_the_key_that_another_client_has_used(player: Player, key: str) -> None:
    player.move(settings={"n": 5}, write=["n1", "n2"])
    player.move(read=["n1", "n2"])
    player.visitor.room.command("heal", None)
    player.act(control=("client.request", {"text": f"put {key} 9"}))
    replicas = [it["id"] for it in player.row["servers"] if it["value"] == "9"]
    assert len(replicas) == 3
    player.press("read")
    assert (player.outcome("Reader").key, player.outcome("Reader").result) == (key, "9")
    player.press("write")
    assert sorted(player.outcome("Writer").quorum) == replicas[:2]
    assert [it for it in player.values if it] == ["42", "42", "9"]


def test_a_finished_write_keeps_its_w_and_its_replicas(player: Player) -> None:
    player.move(settings={"n": 5}, write=["n1", "n2"])
    assert "The last one used W = 2" in player.move(settings={"w": 4})
    player.act(control=("node.click", "n1"))
    assert "stale" in player.move(read=["n4", "n5"])
    row = player.row
    assert (row["formula"]["w"], row["overlap"]) == (2, [])
    assert row["clients"][0]["request"]["quorum"] == ["n1", "n2"]
    player.move(settings={"n": 2})
    assert player.values == ["∅", "42", "", "", ""]


def test_each_cure_is_explained_and_tried_in_the_worst_case(player: Player) -> None:
    player.move(settings={"w": 1}, write=["n1"])
    assert "stale" in player.press("read")
    player.move(settings={"r": 3})
    assert "the read overlaps the last confirmed write" in player.press("read")
    player.move(settings={"w": 2, "r": 2})
    assert [it["aim"] for it in player.row["clients"]] == [["n1", "n2"], ["n2", "n3"]]
    assert "Each N has its own key" in player.move(settings={"n": 4})
    assert player.row["clients"][0]["title"] == "Writer wrote 42"


def test_one_button_leads_through_the_four_limits(player: Player) -> None:
    points = [
        "not rolled back", "so Reader read it", "An earlier read returned the newer",
        "succeeded", "Rival learns",
        "No write replaced the others", "are stand-ins", "Counting stand-in", "The read is stale",
        "hands off",
    ]  # fmt: skip
    for point in points * 2:
        assert point in player.press("try-next")
        assert (player.row["clients"][-1]["sub"] == "older than last read") == ("earlier" in point)
    assert player.values == [player.outcome("Writer").value] * 3 + ["", ""]


def test_a_read_repairs_only_when_that_is_switched_on(player: Player) -> None:
    player.press("write")
    player.move(read=["n2", "n3"])
    assert player.values[:3] == ["42", "42", "7"]
    player.move(settings={"readRepair": True})
    assert "Read repair:" in player.move(read=["n2", "n3"])
    assert player.values[:3] == ["42", "42", "42"]


def test_a_late_copy_is_not_delivered_to_a_crashed_server_or_across_a_cut(player: Player) -> None:
    player.move(settings={"n": 5}, write=["n1", "n2"])
    player.act(control=("node.click", "n4"))
    player.act(control=("network.partition", [SERVERS[:4], ["n5"]]))
    player.act(control=("invitation.quorum.deliver-late", None))
    assert player.values == ["42", "42", "42", "0", "0"]
    assert [it["id"] for it in player.row["late"]] == ["n4", "n5"]


def test_a_write_on_one_replica_is_missed_until_that_returns(player: Player) -> None:
    player.move(settings={"n": 3, "w": 1, "r": 2}, write=["n1"])
    for first, value in ((["n2", "n3"], "7"), (["n1", "n2"], "42")):
        player.act(control=("node.click", "n1"))
        player.move(read=first)
        assert player.outcome("Reader").result == value


def test_a_write_after_a_failed_one_replaces_it(player: Player) -> None:
    player.press("try-next")
    assert "has read" in player.move(write=["n1", "n2", "n3"])
    assert player.values == ["17", "17", "17", "0", "0"]


def test_a_second_read_takes_about_a_second(player: Player) -> None:
    """On the page's own clock."""
    player.press("write")
    player.press("read")
    visitor, began = player.visitor, player.visitor.seconds
    visitor.look(control=("move", {"read": ["n1", "n3"]}))
    visitor.look_for(0.4)
    assert visitor.look_until(lambda: "got" in player.row["clients"][1]["title"])
    assert visitor.seconds - began < 1.5


@pytest.mark.parametrize("seed", sampled(range(20), [0]))
def test_random_moves_and_faults_are_told_truly(player: Player, seed: int) -> None:
    chance = random.Random(seed)
    player.press("write")
    for _ in range(25):
        row, page = player.row, player.visitor.page
        kind = chance.choice(["button", "button", "read", "read", "settings", "crash", "cut"])
        if kind == "button" or all(it["isDown"] for it in row["servers"]):
            player.act(chance.choice([label for label, why in page.buttons.items() if why == "false"]))
        elif kind == "read" and row["reads"]:
            ids = chance.choice(row["reads"])
            player.move(read=ids)
            assert player.row["clients"][-1]["title"].endswith("stale") == (ids in row["stale"])
        elif kind == "settings":
            numbers = {name: chance.randint(1, 5) for name in "nwr"}
            switches = {name: chance.random() < 0.3 for name in ("sloppy", "readRepair")}
            player.move(settings=numbers | switches, resets=chance.random() < 0.3)
        elif kind == "crash":
            player.act(control=("node.click", chance.choice(SERVERS)))
        elif kind == "cut" and not player.line.sim.cluster.network.groups:
            at = chance.randint(1, 4)
            player.act(control=("network.partition", [SERVERS[:at], SERVERS[at:]]))


@pytest.mark.ci
@pytest.mark.parametrize("is_in_class", [False, True])
def test_only_somebody_who_can_drag_is_told_to(player: Player, is_in_class: bool) -> None:
    if is_in_class:
        player.visitor.look(control=("class", None))
    assert ("drag the reader" in player.press("write")) is not is_in_class
