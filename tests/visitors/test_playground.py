"""The NWR playground on the live cluster: it answers as chosen, and its picture and stories are true."""

from __future__ import annotations

import json
import random
from collections.abc import Iterator
from itertools import combinations
from typing import Any

import pytest

from app.rooms.room import Room
from protocols.quorum.client_state import versions_of_put
from protocols.quorum.state import QuorumState
from protocols.quorum.versions import includes_all
from tests.sweeping import sampled
from tests.visitors.rooms import quiet_room
from tests.visitors.visitors import Browser, Control, Visitor, browsing

SERVERS = ["n1", "n2", "n3", "n4", "n5"]


class Player:
    def __init__(self, browser: Browser, room: Room | None = None) -> None:
        self.visitor = Visitor(room or quiet_room(), browser, "quorum")
        self.visitor.look_for(1)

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


def test_raising_n_adds_empty_replicas_and_repair_fills_them(player: Player) -> None:
    player.move(write=["n1", "n2"])
    assert "n4, n5 become replicas and start empty" in player.move(settings={"n": 5})
    assert (player.row["settings"]["key"], player.values) == ("bill", ["42", "42", "7", "∅", "∅"])
    assert player.row["clients"][0]["request"]["asked"] == ["n1", "n2", "n3"]
    assert "found no value" in player.move(read=["n4", "n5"])
    assert "copies 42 to n3, n4, n5" in player.press("repair-replicas")
    assert (player.values, player.row["stale"]) == (["42"] * 5, [])
    assert not player.row["settings"]["readRepair"]
    assert "repair-replicas" not in player.visitor.page.names.values()


@pytest.mark.parametrize("change", sampled([{"n": 4}, {"n": 2}, {"sloppy": True}], 1), ids=str)
def test_no_setting_or_repair_brings_a_value_back_from_a_crashed_server(player: Player, change: Any) -> None:
    player.move(settings={"w": 1}, write=["n1"])
    player.act(control=("node.click", "n1"))
    player.move(settings=change)
    if "repair-replicas" in player.visitor.page.names.values():
        player.press("repair-replicas")
    assert [it["id"] for it in player.row["servers"] if it["value"] == "42"] == ["n1"]


def test_after_lowering_n_a_read_is_compared_with_the_n_of_the_write(player: Player) -> None:
    player.move(settings={"n": 5}, write=["n4", "n5"])
    assert "No replica has that value" in player.move(settings={"n": 3})
    assert player.values == ["7", "7", "7", "42", "42"]
    said = player.move(read=["n1", "n2"])
    assert "used N = 5, and 2+2 ≤ 5" in said
    assert "stale" in said
    assert player.row["formula"] == {"n": 5, "w": 2, "r": 2, "note": "last write’s N"}
    assert "with whatever it holds" in player.move(settings={"n": 4})
    assert player.row["clients"][1]["title"] == "Reader"
    player.press("deliver-late")
    assert player.values == ["42"] * 5


def test_a_larger_w_promises_nothing_for_a_value_from_before_n_was_raised(player: Player) -> None:
    player.move(resets=True)
    player.move(settings={"n": 5, "w": 4})
    assert player.row["stale"] == [["n4", "n5"]]
    assert player.row["formula"] == {"n": 5, "w": 3, "r": 2, "note": "last write’s W"}


@pytest.mark.parametrize(("n", "write"), sampled([(1, ["n1"]), (5, ["n4", "n5"])], [(1, ["n1"])]))
def test_the_rooms_own_client_keeps_its_n(player: Player, n: int, write: list[str]) -> None:
    player.move(settings={"n": n}, write=write)
    if n > 1:
        player.visitor.room.command("heal", None)
    said = player.act(control=("client.request", {"text": "put bill 9"}))
    assert "N = 3" in said
    assert "stand-in" not in said


def test_a_run_in_which_each_n_has_its_own_key_is_told_truly_and_goes_on(player: Player) -> None:
    """Release 1.4 gave these commands for *Raise N*, and its links and rooms have them."""
    player.move(write=["n1", "n2"])
    orders = ["Writer policy seats 4 strict off", "Reader policy seats 4 strict off", "Writer route n1"]
    texts = [
        "allow every StoreRequest n1 -> n3",
        *(f"tell {it}" for it in [*orders, "Writer write seats 42 2"]),
    ]
    said = player.act(control=("commands", [f"{text} on quorum" for text in texts]))
    assert "copies 42 to another key, seats" in said
    player.move(settings={"n": 5})
    assert (player.row["settings"]["key"], player.values) == ("seats", ["42"] * 4 + ["∅"])


def test_a_result_is_drawn_only_with_the_values_that_gave_it(player: Player) -> None:
    player.move(settings={"n": 5}, write=["n1", "n2"])
    player.move(read=["n4", "n5"])
    assert player.row["clients"][1]["title"] == "Reader got ∅: stale"
    player.press("deliver-late")
    reader = player.row["clients"][1]
    assert (player.values, reader["title"], "request" in reader) == (["42"] * 5, "Reader", False)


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


@pytest.mark.parametrize("key", sampled(["x", "y", "z"], ["y"]))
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
    assert "without the last confirmed write" in player.move(read=["n4", "n5"])
    row = player.row
    assert (row["formula"]["w"], row["overlap"]) == (2, [])
    assert row["clients"][0]["request"]["quorum"] == ["n1", "n2"]
    player.move(settings={"n": 2})
    assert player.values == ["42", "42", "7", "", ""]


def test_each_cure_is_explained_and_tried_in_the_worst_case(player: Player) -> None:
    player.move(settings={"w": 1}, write=["n1"])
    assert "stale" in player.press("read")
    player.move(settings={"r": 3})
    assert "the read overlaps the last confirmed write" in player.press("read")
    player.move(settings={"w": 2, "r": 2})
    assert [it["aim"] for it in player.row["clients"]] == [["n1", "n2"], ["n2", "n3"]]
    assert "n4 becomes a replica" in player.move(settings={"n": 4})
    assert player.row["clients"][0]["title"] == "Writer wrote 42"


POINTS = [
    "not rolled back", "so Reader read it", "An earlier read returned the newer",
    "succeeded", "Rival learns",
    "No write replaced the others", "are stand-ins", "Counting stand-in", "The read is stale",
    "hands off",
]  # fmt: skip
"""A part of each story to which the last large button leads."""


def test_one_button_leads_through_the_four_limits(player: Player) -> None:
    for point in POINTS * 2:
        assert point in player.press("try-next")
        assert (player.row["clients"][-1]["sub"] == "older than last read") == ("earlier" in point)
    assert player.values[:3] == [player.outcome("Writer").value] * 3
    player.move(settings={"n": 5, "r": 1})
    assert "found no value" in player.move(read=["n5"]), "it has handed its copy home, which breaks no law"


@pytest.mark.parametrize("key", sampled(["y", "z", "a b"], ["z"]))
def test_the_four_limits_can_be_reached_with_a_key_whose_home_is_elsewhere(player: Player, key: str) -> None:
    player.act(control=("client.request", {"text": f'put "{key}" 9'}))
    for point in POINTS:
        assert point in player.press("try-next")
    assert player.row["settings"]["key"] == key


def test_a_move_says_which_of_the_visitors_settings_it_changes(player: Player) -> None:
    player.move(settings={"readRepair": True})
    said = player.press("try-next")
    assert "Read repair is switched off" in said
    assert "W = 3, and a read for R = 3" in said
    assert "switched" not in player.press("try-next")


def test_a_change_of_n_says_what_else_it_changes(player: Player) -> None:
    player.move(settings={"sloppy": True})
    assert "Sloppy quorum is switched off" in player.move(settings={"n": 5})
    assert "W = 1, and a read for R = 1" in player.move(settings={"n": 1})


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
    assert player.values == ["42", "42", "42", "∅", "∅"]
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


def stored(player: Player) -> dict[str, set[tuple[str, int]]]:
    """Return the writes of the playground's key on each server's disk."""
    machines = player.line.sim.cluster.machines
    stores = {
        node: it.state.store
        for node in SERVERS
        for it in machines[node].processes
        if isinstance(it.state, QuorumState)
    }
    return {node: {(v.client, v.serial) for v in store.get("bill", ())} for node, store in stores.items()}


@pytest.mark.parametrize("seed", sampled(range(20), [0]))
def test_what_the_page_claims_holds_while_n_changes_under_crashes_and_cuts(player: Player, seed: int) -> None:
    chance = random.Random(seed)
    player.press("write")
    for _ in range(20):
        row, names = player.row, player.visitor.page.names.values()
        kind = chance.choice(["n", "n", "n", "levels", "write", "write", "read", "repair", "crash", "cut"])
        if kind == "crash" or all(it["isDown"] for it in row["servers"]):
            player.act(control=("node.click", chance.choice(SERVERS)))
        elif kind == "n":
            change_n(player, chance.choice([n for n in range(1, 6) if n != row["settings"]["n"]]))
        elif kind == "levels":
            n = row["settings"]["n"]
            levels = {"w": chance.randint(1, n), "r": chance.randint(1, n)}
            if not levels.items() <= row["settings"].items():
                player.move(settings=levels)
        elif kind == "write":
            player.move(write=chance.sample(SERVERS[: row["settings"]["n"]], row["settings"]["w"]))
        elif kind == "read" and row["reads"]:
            read_and_compare(player, chance.choice(row["stale"] or row["reads"]))
        elif kind == "repair" and "repair-replicas" in names:
            repair(player)
        elif kind == "cut" and "heal" in names:
            player.press("heal")
        elif kind == "cut":
            at = chance.randint(1, 4)
            player.act(control=("network.partition", [SERVERS[:at], SERVERS[at:]]))
        row = player.row
        formula = row["formula"]
        if formula["w"] + formula["r"] > formula["n"] and "failed" not in formula["note"]:
            assert row["stale"] == [], row


def change_n(player: Player, n: int) -> None:
    before = stored(player)
    assert f"N = {n}:" in player.move(settings={"n": n})
    assert (player.row["settings"]["key"], stored(player)) == ("bill", before)
    for place, (node, value) in enumerate(zip(SERVERS, player.values, strict=True)):
        assert (value in ("∅", "")) == (not before[node])
        assert (player.row["servers"][place]["tone"] == "spare") == (place >= n)


def read_and_compare(player: Player, ids: list[str]) -> None:
    """The strip, the picture and the run must agree on whether a read is stale."""
    is_marked = ids in player.row["stale"]
    player.move(read=ids)
    got, machines = player.outcome("Reader"), player.line.sim.cluster.machines
    writes = [a for a in machines["Writer"].processes[0].state.answers if (a.op, a.outcome) == ("put", "ok")]
    stamps = [v.stamp for write in writes for v in versions_of_put(write)]
    is_stale = not includes_all("vector-clock", got.versions, stamps)
    assert sorted(got.quorum) == ids
    assert is_marked == player.row["clients"][-1]["title"].endswith("stale") == is_stale


def repair(player: Player) -> None:
    """The running replicas end up alike, with nothing that none of them had, and no other server changes."""
    before, row = stored(player), player.row
    running = [it["id"] for it in row["servers"][: row["settings"]["n"]] if not it["isDown"]]
    assert "Read repair copies" in player.press("repair-replicas")
    after = stored(player)
    assert after[running[0]] <= set().union(*(before[node] for node in running))
    assert after == before | dict.fromkeys(running, after[running[0]])


@pytest.mark.parametrize("is_in_class", [False, True])
def test_only_somebody_who_can_drag_is_told_to(player: Player, is_in_class: bool) -> None:
    if is_in_class:
        player.visitor.look(control=("class", None))
    assert ("drag the reader" in player.press("write")) is not is_in_class
