"""Every invitation of every protocol does what it says, for the first visitor, the second and the tenth, and
after what the room plays by itself."""

from __future__ import annotations

from contextlib import suppress
from itertools import pairwise, product
from random import Random

import pytest

from app.rooms.room import Room
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.events import Sent
from app.sim.previews import first_room
from protocols.registry import PROTOCOLS
from tests.judge.runs import LIVE
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.inviting import SETTLED, enter, follow_all, press_at_random, settled_visitor
from tests.visitors.promises import LEADING, check
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import possible, press

VISITORS = 10
SEEDS = 4
SILENCE, ACT = 61, 3
"""Seconds on the wall after which a room plays by itself, and after which it is in the midst of that."""
WORK_STEADILY = ("raft", "quorum")
"""Protocols of the room that is always there which need no play."""
BETWEEN = 150_000
"""Virtual microseconds between two commands."""


def journal(room: Room) -> list[str]:
    return [text for _, _, text in room.tree.current.timeline.journal]


def repeat(room: Room, commands: list[str]) -> None:
    """Be a visitor who does the same, one thing after the other."""
    for text in commands:
        with suppress(Refused):  # it was about somebody who leads no more
            room.command(text, None)
        line = room.tree.current.timeline
        line.advance(line.time + BETWEEN)


def watch_play(visitor: Visitor) -> None:
    """See the room begin to play by itself, as soon as nothing else goes on."""
    room = visitor.room
    visitor.look_until(lambda: visitor.page.is_over)
    if room.tree.current.is_held:  # a story waits at its answer
        visitor.look(control=("story.go", None))
    room.demos.tick(SILENCE)
    given = len(journal(room))
    assert visitor.look_until(lambda: len(journal(room)) > given, patience=300), "the room plays nothing"
    visitor.look_for(ACT)


@pytest.mark.parametrize(
    ("service", "visitors"), sampled(product(PROTOCOLS, (1, 3, VISITORS)), [("raft", 1), ("saga", 3)])
)
def test_every_invitation_works_for_every_visitor(browser: Browser, service: str, visitors: int) -> None:
    """The first two and the last come themselves. The others only repeat the commands."""
    room = enter(service)
    commands: list[str] = []
    for number in range(1, visitors + 1):
        if number not in (1, 2, visitors):
            repeat(room, commands)
            continue
        visitor = Visitor(room, browser, service, background=True)
        follow_all(visitor)
        commands = visitor.given
        if PROTOCOLS[service].demo and service not in WORK_STEADILY:
            watch_play(visitor)
        visitor.leave()


@pytest.mark.parametrize(("seed", "presses"), sampled([(0, 6), *product(range(SEEDS), [40])], 1))
def test_any_press_on_any_tab_of_the_live_room_ends_in_a_true_conclusion(browser, seed, presses):
    visitor = Visitor(enter("raft"), browser, LIVE[seed % len(LIVE)], background=seed % 2 == 1)
    press_at_random(visitor, Random(seed), LIVE, presses)


@pytest.mark.parametrize(("service", "presses"), sampled([("2pc", 6), *product(PROTOCOLS, [25])], 1))
def test_any_press_in_a_protocols_own_room_ends_in_a_true_conclusion(browser, service, presses):
    visitor = Visitor(make_room(first_room(service)), browser, service)
    press_at_random(visitor, Random(service), [service], presses)


@pytest.mark.parametrize("service", sampled(["raft", "2pc"], 1))
def test_a_viewer_gets_the_conclusion_on_a_branch_of_their_own(browser: Browser, service: str) -> None:
    room = enter(service)
    room.tree.current.timeline.advance(SETTLED)
    visitor = Visitor(room, browser, service, drives=False)
    visitor.look_for(1)
    visitor.look(next(iter(visitor.page.buttons)))
    assert visitor.look_until(lambda: bool(visitor.page.conclusion), patience=25)
    assert visitor.viewer.private
    assert room.tree.current.story is None


def test_a_failed_write_is_followed_by_the_read_that_returns_it(browser: Browser) -> None:
    room = make_room(first_room("quorum"))
    room.command("tell c1 levels 3 2", None)
    visitor = Visitor(room, browser, "quorum")
    visitor.look_for(1)
    assert "but writes to x fail" in press(visitor, "Crash a node").caption
    visitor.look_for(1)
    assert "only 2 of the 3 required" in press(visitor, visitor.page.suggested).said[-2]
    visitor.look_for(1)
    assert visitor.page.suggested == "Read it"
    assert "a replica stored the value" in press(visitor, "Read it").caption


@pytest.mark.parametrize(("duels", "tries"), sampled([(2, 2), (3, 4)], 1))
def test_paxos_is_never_asked_for_the_value_that_it_has_chosen(browser, duels, tries):
    visitor = Visitor(make_room(first_room("paxos")), browser, "paxos")
    visitor.look_for(1)
    for number in range(duels):
        duel = press(visitor, "Let two propose")
        check(duel)
        assert number == 0 or "new Paxos instance" in duel.caption
        for _ in range(tries):
            [said] = press(visitor, "Try to change it").conclusion
            assert said["key"] == "conclusion.paxos.other"
    assert "no value was reported" in " ".join(press(visitor, "Propose in a new instance").said)


def test_each_write_to_the_quorum_store_can_be_told_from_the_one_before(browser: Browser) -> None:
    visitor = Visitor(make_room(first_room("quorum")), browser, "quorum")
    visitor.look_for(1)
    values = [press(visitor, "Write a value").commands[0].split()[4] for _ in range(20)]
    assert all(one != next for one, next in pairwise(values))
    assert all(int(value) % 2 == 0 for value in values), "a steady load writes the odd ones"


@pytest.mark.parametrize(
    ("service", "label", "said"),
    sampled(
        [("raft", "Write a value", "is committed"), ("zookeeper", "Create a znode", "had no effect")],
        1,
    ),
)
def test_a_crash_says_what_became_of_the_request_that_it_hit(
    browser: Browser, service: str, label: str, said: str
) -> None:
    room = make_room(ClusterConfig(services=[service], seed=7))
    room.tree.current.timeline.advance(SETTLED)
    visitor = Visitor(room, browser, service)
    visitor.look_for(0.5)
    press(visitor, label)
    visitor.look(label)
    visitor.look_for(0.4)
    pressed = press(visitor, "Crash the leader")
    assert pressed.conclusion[0]["key"].startswith("conclusion.elected")
    assert said in pressed.caption
    assert len(pressed.said) <= 8


def test_at_a_chosen_speed_the_raw_run_is_narrated(browser: Browser) -> None:
    room = make_room(ClusterConfig(seed=7))
    room.tree.current.timeline.advance(SETTLED)
    visitor = Visitor(room, browser, "raft")
    room.command("set speed 1/100", None)
    visitor.look_for(0.5)
    visitor.look("Crash the leader")
    assert visitor.look_until(lambda: "is a candidate in term" in visitor.page.caption, patience=60)
    assert visitor.seconds > 10
    assert visitor.page.step is None


def test_a_conclusion_stays_until_it_can_have_been_read(browser: Browser) -> None:
    """Although the room's steady load has something new to say."""
    visitor = Visitor(enter("raft"), browser, "raft", background=True)
    visitor.look_until(lambda: visitor.page.buttons.get("Crash the leader") == "false")
    said, since = press(visitor, "Crash the leader").caption, visitor.seconds
    assert visitor.look_until(lambda: visitor.page.caption != said, patience=120)
    assert visitor.seconds - since > len(said.split()) / 4


@pytest.mark.parametrize("drives", [True, False], ids=["driver", "viewer"])
@pytest.mark.parametrize("service", sampled(PROTOCOLS, ["raft"]))
def test_no_button_is_silent_in_a_room_that_stands_still(
    browser: Browser, service: str, drives: bool
) -> None:
    """Who may not drive it acts on a branch of their own."""
    room = make_room(first_room(service))
    line = room.tree.current.timeline
    line.advance(SETTLED)
    room.tree.current.playing = False
    visitor = Visitor(room, browser, service, drives)
    visitor.look_for(1)
    for place in (2, 1, 0):  # the first breaks something, and others take its place
        offered = list(visitor.page.buttons)
        name = offered[min(place, len(offered) - 1)]
        given, said = len(visitor.given), list[str]()
        visitor.look(name)
        for _ in range(15):  # a press may first wait for a moment at which it fits
            said += visitor.page.notices
            visitor.look()
        assert len(visitor.given) > given or said, name
    assert visitor.given, "nothing could be done"
    assert drives == (line.journal != [])


@pytest.mark.parametrize(
    ("service", "result"),
    sampled([("raft", "leads"), ("multi-paxos", "leads"), ("zab", "gave-up"), ("zookeeper", "gave-up")], 2),
)
def test_in_a_partition_the_old_leader_can_be_asked_and_commits_nothing(
    browser: Browser, service: str, result: str
) -> None:
    visitor = settled_visitor(browser, service)
    nodes = visitor.room.tree.current.timeline.view()["nodes"]
    servers = [name for name in nodes if not nodes[name]["client"]]
    [old] = [name for name in servers if nodes[name]["services"][service]["state"]["role"] in LEADING]
    visitor.room.command(f"partition {old} | {' '.join(name for name in servers if name != old)}", None)
    label = "Write to the old leader"
    assert visitor.look_until(lambda: visitor.page.beat.startswith("conclusion.elected"), patience=60)
    for _ in range(2):  # the second time, the client is still busy with the first
        pressed = press(visitor, label)
        check(pressed)
        [said] = pressed.conclusion
        assert (said["key"], said["params"]["old"]) == (f"conclusion.old-leader.{result}", old)


@pytest.mark.parametrize("service", ["2pc", "3pc"])
def test_a_press_that_waits_in_vain_says_so_and_hides_no_repair(browser: Browser, service: str) -> None:
    visitor = settled_visitor(browser, service)
    label = {"2pc": "Let one vote no", "3pc": "Crash the coordinator after preCommit"}[service]
    visitor.look("Crash the coordinator after the votes")
    visitor.look_for(0.5)
    visitor.aim_at(label)
    visitor.look(label)
    assert visitor.look_until(lambda: bool(visitor.page.notices), patience=3)
    assert visitor.look_until(lambda: "Restart n1" in possible(visitor), patience=20)


def test_a_write_that_took_two_attempts_blocks_nobody_in_a_race(browser: Browser) -> None:
    room = make_room(ClusterConfig(services=["raft", "2pc"], seed=7))
    room.tree.current.timeline.advance(SETTLED)
    visitor = Visitor(room, browser, "raft")
    visitor.look_for(0.5)
    press(visitor, "Write a value")
    press(visitor, "Cut the network")
    visitor.look_for(0.5)
    press(visitor, "Write to the old leader")
    assert browser.draw(ask="blocked") == "the client"
    visitor.look(control=("story.go", None))  # the story has stopped there
    assert visitor.look_until(lambda: browser.draw(ask="blocked") == "none", patience=120)
    shown, line = visitor.page.shown, room.tree.current.timeline
    assert visitor.look_until(lambda: line.head >= shown, 2)  # the picture is ahead of the room
    assert sum(rule == "answered" for e in line.events(1, shown) for rule, _ in e.why) == 2


def test_a_race_says_that_writes_are_blocked_before_anybody_asks(browser: Browser) -> None:
    visitor = settled_visitor(browser, "quorum")
    for node in ("n1", "n2", "n3"):
        visitor.room.command(f"crash {node}", None)
    assert visitor.look_until(lambda: browser.draw(ask="blocked") == "some writes", patience=20)


def test_a_clients_retry_is_told(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft")
    press(visitor, "Write a value")
    press(visitor, "Cut the network")
    visitor.look("Write a value")
    assert visitor.look_until(lambda: "and tries again" in visitor.page.caption, patience=40)


def test_a_heal_says_what_became_of_the_old_leaders_entry(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft")
    press(visitor, "Cut the network")
    assert "Write to the old leader" in possible(visitor)
    press(visitor, "Write to the old leader")
    pressed = press(visitor, "Heal the network")
    check(pressed)
    assert "deletes only conflicting entries" in " ".join(pressed.said)


@pytest.mark.parametrize(
    ("options", "reads", "said"),
    [({}, True, "was 1, until read repair"), ({"antiEntropy": "50ms"}, False, "by anti-entropy")],
)
def test_the_board_says_what_overtook_a_held_write(
    browser: Browser, options: dict, reads: bool, said: str
) -> None:
    room = make_room(ClusterConfig(services=["quorum"], options={"quorum": {"w": 1, "r": 1, **options}}))
    visitor = Visitor(room, browser, "quorum")
    hold = "hold every StoreRequest * -> n3 on quorum"
    commands = ["request c1 put x 1 at n1", hold, "request c1 put x 2 at n1", "request c1 get x at n3"]
    for text in commands if reads else commands[:-1]:
        visitor.watch_command(text)
    assert visitor.look_until(lambda: browser.draw(ask="copies")["n3"] == said, patience=30)
    assert browser.draw(ask="copies")["n2"].startswith("new")


def copies_after(browser: Browser, options: dict, *commands: str) -> dict:
    room = make_room(ClusterConfig(services=["quorum"], clients=2, options={"quorum": options}))
    visitor = Visitor(room, browser, "quorum")
    for text in commands:
        visitor.watch_command(text)
    return browser.draw(ask="copies")


def test_a_repaired_copy_says_what_it_gave_the_read(browser: Browser) -> None:
    writes = ["request c1 put x 1 at n1", "crash n3", "request c1 put x 2 at n1", "restart n3"]
    assert copies_after(browser, {}, *writes, "request c1 get x at n3")["n3"] == "was 1, until read repair"


def test_of_two_concurrent_versions_neither_is_called_new(browser: Browser) -> None:
    writes = ["request c1 put x 1 at n1", "request c2 put x 2 at n2"]
    copies = copies_after(browser, {"w": 1}, "partition n1 | n2 n3", *writes)
    assert copies["n1"] == copies["n2"] == "concurrent"


def test_two_crashed_acceptors_can_be_restarted_by_a_button(browser: Browser) -> None:
    visitor = settled_visitor(browser, "paxos")
    for node in ("n4", "n5"):
        visitor.room.command(f"crash {node}", None)
    assert visitor.look_until(lambda: "restart-all" in possible(visitor).values(), 20)


@pytest.mark.parametrize(("service", "decision"), [("2pc", "commit"), ("3pc", "doCommit")])
def test_a_decision_that_outlives_a_restart_is_drawn_after_it(
    browser: Browser, service: str, decision: str
) -> None:
    room = make_room(ClusterConfig(services=[service]))
    visitor = Visitor(room, browser, service)

    def rounds() -> list[tuple[str, dict]]:
        lanes = browser.draw(ask="figure")["board"]["lanes"]
        return [(it["title"], it["out"]["n3"]) for it in lanes["rounds"] if "n3" in it["out"]]

    message = f"{decision[0].upper()}{decision[1:]} n1 -> n3"
    for text in (f"hold every {message}", "request c1 transfer 100 at n1"):
        room.command(text, None)
    visitor.look_for(1)
    assert visitor.look_until(lambda: decision in dict(rounds()), 30)
    for text in ("crash n1", "crash n2", "crash n3", "restart n3", f"delay {message} 10ms"):
        room.command(text, None)
    assert visitor.look_until(lambda: rounds()[-1] == (decision, {"sign": "to", "word": "late"}), 10), (
        rounds()
    )
    assert [title for title, _ in rounds()].count(decision) == 1


@pytest.mark.parametrize(
    ("service", "decision"), [("2pc", "Commit"), ("3pc", "DoCommit"), ("tcc", "Confirm")]
)
def test_the_board_stays_on_the_latest_transfer(browser: Browser, service: str, decision: str) -> None:
    room = make_room(ClusterConfig(services=[service]))
    line = room.tree.current.timeline
    transfer = "request c1 transfer 100 at n1"
    for text in (f"drop every {decision} n1 -> n3", transfer, "crash n3", transfer):
        line.execute(text)
        line.advance(line.time + 200_000)
    line.advance(line.time + 2_000_000)
    Visitor(room, browser, service).look_for(1)
    assert browser.draw(ask="figure")["board"]["about"] == {"txn": "t2"}


def test_buttons_keep_their_places(browser: Browser) -> None:
    visitor = settled_visitor(browser, "raft")
    for label, names in [
        ("Crash the leader", ["still", "cut", "restart", "crash-more"]),
        ("Crash one more", ["still", "cut", "restart-all", "crash-more"]),
        ("Restart all", ["write", "cut", "crash-leader", "interrupt-write"]),
        ("Cut the network", ["still", "heal", "crash-leader", "old-leader"]),
        ("Heal the network", ["write", "cut", "crash-leader", "interrupt-write"]),
    ]:
        press(visitor, label)
        assert list(possible(visitor).values()) == names


def test_whoever_comes_to_the_empty_live_room_sees_an_election(browser: Browser, monkeypatch) -> None:
    room = enter("raft")
    line = room.tree.current.timeline
    line.advance(SETTLED)
    for now, expected in [(0, 1), (5, 0), (5 + SILENCE, 1)]:
        monkeypatch.setattr("app.rooms.opening_election.monotonic", lambda now=now: now)
        head = line.head
        visitor = Visitor(room, browser, "raft", background=True)
        visitor.look_for(15)
        won = [e for e in line.events(head + 1, line.head) for rule, _ in e.why if rule == "become-leader"]
        assert len(won) == expected, now
        visitor.leave()
        room.tree.current.tell(None)  # as after the wait for a driver who has left


def test_switching_background_clients_on_is_no_arrival(browser: Browser) -> None:
    room = enter("raft")
    line = room.tree.current.timeline
    line.advance(SETTLED)
    Visitor(room, browser, "raft").look_for(1)
    for viewer in room.tree.current.watchers.values():
        viewer.background = True
    room.demos.tick(0.1)
    assert not [text for text in journal(room) if text.startswith("timeout")]


@pytest.mark.parametrize(("service", "label"), [("raft", "Write a value"), ("zookeeper", "Create a znode")])
def test_the_request_keeps_its_words_after_a_crash(browser: Browser, service: str, label: str) -> None:
    visitor = settled_visitor(browser, service)
    press(visitor, "Crash the leader")
    assert next(iter(possible(visitor))) == label


@pytest.mark.parametrize("crashes", [["Crash the leader"], ["Crash the leader", "Crash one more"]])
def test_a_spent_restart_does_not_stay_under_the_mouse(browser: Browser, crashes: list[str]) -> None:
    visitor = settled_visitor(browser, "raft")
    for label in crashes:
        press(visitor, label)
    restart = [label for label in possible(visitor) if label.startswith("Restart")][-1]
    visitor.aim_at(restart)
    press(visitor, restart)
    assert list(visitor.page.names.values()) == ["write", "cut", "crash-leader", "interrupt-write"]


@pytest.mark.parametrize("service", ["saga", "tcc"])
def test_a_crash_half_way_comes_with_the_first_answer_in_one_press(browser: Browser, service: str) -> None:
    visitor = settled_visitor(browser, service, speed="double")
    visitor.look("Crash the coordinator half-way")
    assert visitor.look_until(lambda: visitor.page.beat == f"conclusion.{service}.half-way", 60), visitor.said
    branch = visitor.room.tree.current
    events = branch.timeline.events(1, branch.timeline.head)
    answer = next(it for it in events if it.kind == "send" and Sent(*it.body).type in ("Stepped", "Tried"))
    assert [it.time for it in events if it.kind == "crash"] == [answer.time]
    assert len(branch.actions) == 1
    assert visitor.untrue == {}
