"""The stories under ZooKeeper's tree, told to a visitor who presses buttons, and judged in every frame."""

from __future__ import annotations

from itertools import product
from random import Random

import pytest

from app.sim.config import ClusterConfig
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.rooms import live_room
from tests.visitors.tree import arrive, button, story
from tests.visitors.visitors import Browser, Control, Visitor

BUTTONS = "queue queue queue setting group master release crash-holder herd change observe restart heal cut"


def seconds_of(visitor: Visitor, control: Control) -> float:
    """Return how long a story takes to its result, on the page's own clock."""
    start = visitor.seconds
    story(visitor, control)
    return visitor.seconds - start


def leader_of(visitor: Visitor) -> Control:
    nodes = visitor.room.tree.current.timeline.view()["nodes"]
    states = {name: it["services"].get("zookeeper", {}).get("state", {}) for name, it in nodes.items()}
    leaders = (name for name, state in states.items() if state.get("role") == "leading")
    return "node.click", next(name for name in leaders if nodes[name]["status"] == "up")


def test_a_lock_is_held_until_its_holder_releases_it_or_expires(browser: Browser) -> None:
    visitor = arrive(browser)
    queued = [story(visitor, button("queue")) for _ in range(3)]
    assert queued == ["queued lock", "queued watches.before", "queued watches.before"]
    assert story(visitor, ("node.click", "c2")) == "silent.crashed expired notified.deleted lock"
    assert story(visitor, button("release")) == "released lock"
    assert "c4" in visitor.page.caption


def test_presses_before_the_room_has_answered_add_a_client_each(browser: Browser) -> None:
    visitor = arrive(browser)
    label = next(label for label, name in visitor.page.names.items() if name == "tree-queue")
    for _ in range(3):
        visitor._draw(heard=[], press=label, ms=None)
    visitor.look_for(2)
    assert [text.split()[1] for text in visitor.given if text.startswith("tell")] == ["c2", "c3", "c4"]


def test_a_story_that_repeats_is_quicker_and_one_that_may_ask_gives_nothing_away(browser: Browser) -> None:
    visitor, ends = arrive(browser, speed="read", asksFirst=True), []
    for _ in range(3):
        story(visitor, button("queue"))
        ends.append(visitor.seconds)  # on the page's own clock
    assert ends[2] - ends[1] < 0.7 * (ends[1] - ends[0])
    assert story(visitor, ("node.click", "c2")).startswith("crashed silent.crashed expired")


def test_the_switch_makes_a_herd_and_ends_it(browser: Browser) -> None:
    visitor = arrive(browser)
    for _ in range(4):
        story(visitor, button("queue"))
    assert story(visitor, button("herd")) == "watches.child"
    assert story(visitor, button("release")) == "released notified.herd lock watches.again"
    assert story(visitor, ("node.click", "c5")) == "silent.crashed expired"
    assert story(visitor, button("herd")) == "watches.before"


def test_watches_fire_once_and_are_set_again(browser: Browser) -> None:
    visitor = arrive(browser)
    assert story(visitor, button("setting")) == "created watches.value"
    assert story(visitor, button("change")) == "set notified.data watches.again"
    assert story(visitor, button("group")) == "created.ephemeral"
    assert story(visitor, button("observe")) == "watches.child"
    assert story(visitor, button("group")) == "created.ephemeral notified.children"


def test_a_session_moves_and_outlasts_a_lost_majority(browser: Browser) -> None:
    visitor = arrive(browser)
    assert story(visitor, button("master")) == "queued master"
    assert story(visitor, ("node.click", "n2")) == "crashed moved"
    assert story(visitor, ("node.click", "n1")) == "crashed stuck"
    assert story(visitor, ("node.click", "c2")) == "silent.crashed stuck"
    assert story(visitor, button("restart")) == "back elected expired"


def test_a_write_is_not_told_as_done_while_it_is_on_its_way(browser: Browser) -> None:
    visitor = arrive(browser)
    visitor.look(control=button("group"))
    visitor.look_for(0.5)
    assert visitor.page.beat == "beat.tree.asks"


def test_only_the_first_client_is_said_to_contact_zookeeper(browser: Browser) -> None:
    visitor = arrive(browser)
    for name in ("queue", "group", "queue", "setting", "change", "release"):
        story(visitor, button(name))
    assert {it for it in visitor.said if "contacts" in it} == {"c2 contacts ZooKeeper."}


def test_the_second_hand_over_tells_only_its_cause_and_its_result(browser: Browser) -> None:
    visitor = arrive(browser)
    assert [story(visitor, button("queue")) for _ in range(4)][-1] == "queued watches.before"
    told = [story(visitor, button("release")) for _ in range(3)]
    assert told == ["released notified.deleted lock", "released lock", "released lock"]


def test_the_second_hand_over_is_short_after_the_first_was_skipped(browser: Browser) -> None:
    visitor = arrive(browser, speed="read")
    for _ in range(3):
        story(visitor, button("queue"))
    earlier = visitor.page.action
    visitor.look(control=button("release"))
    assert visitor.look_until(lambda: visitor.page.action not in (None, earlier), 10)
    visitor.look(control=("story.result", None))
    assert visitor.look_until(lambda: visitor.page.is_over, 2)
    assert seconds_of(visitor, button("release")) < 2


def test_nobody_waits_for_a_sentence_that_was_read_before(browser: Browser) -> None:
    visitor = arrive(browser, nodes=5, speed="read")
    assert [seconds_of(visitor, button("queue")) for _ in range(4)][-1] < 2
    first, second = (seconds_of(visitor, button("crash-holder")) for _ in range(2))
    assert first > 10
    assert second < 3
    assert story(visitor, button("release")) == "released lock"  # the notification is known from the crashes
    first, second = (seconds_of(visitor, leader_of(visitor)) for _ in range(2))
    assert first > 8
    assert second < 3


def test_a_viewers_picture_keeps_up_with_a_program_that_repeats_itself(browser: Browser) -> None:
    visitor = arrive(browser, drives=False, speed="read")
    visitor.room.tree.current.speed = 1
    for number in range(12):
        visitor.room.command(f"tell c1 zk 'create /job{number} x'", None)
        visitor.look_for(1)
        assert number < 6 or f"/job{number}" in visitor.page.caption  # the welcome and the first are read


def test_back_gives_the_sentences_that_a_repeated_story_has_passed_over(browser: Browser) -> None:
    visitor = arrive(browser)
    told = [story(visitor, button(name)) for name in ["queue"] * 3 + ["crash-holder"] * 2]
    assert told[-1] == "silent.crashed lock"
    for kind in ("notified.deleted", "expired", "silent.crashed"):
        visitor.look(control=("story.back", None))
        visitor.look_for(0.5)
        assert visitor.page.beat == f"beat.tree.{kind}"


def test_a_repeated_change_is_told_as_the_change(browser: Browser) -> None:
    visitor = arrive(browser)
    story(visitor, button("setting"))
    assert [story(visitor, button("change")) for _ in range(3)][-1] == "set"


def test_requests_wait_for_a_majority_and_are_told_when_it_is_back(browser: Browser) -> None:
    visitor = arrive(browser)
    for control in (button("setting"), button("queue"), ("node.click", "n1"), ("node.click", "n2")):
        story(visitor, control)
    assert [story(visitor, button(name)) for name in ("change", "release", "queue")] == ["waits"] * 3
    assert {"set", "released", "queued"} <= set(story(visitor, button("restart")).split())


def test_a_write_that_loses_its_connection_does_not_vanish_unmentioned(browser: Browser) -> None:
    visitor = arrive(browser, asksFirst=True)  # which shows every request on its way
    for name in ("setting", "change"):
        story(visitor, button(name))
    visitor.look(control=button("change"))
    visitor.look_for(0.3)
    assert "lost" in story(visitor, ("node.click", "n1")).split()


def test_a_client_that_is_cut_off_is_no_holder_and_must_wait(browser: Browser) -> None:
    visitor = arrive(browser)
    for control in (button("queue"), button("queue"), ("node.partition", "c2")):
        story(visitor, control)
    assert story(visitor, button("release")) == "released"
    for control in (button("setting"), ("node.partition", "c1")):
        story(visitor, control)
    assert story(visitor, button("change")) == "waits.cut"


def test_a_routine_request_is_told_if_a_fault_interrupts_it(browser: Browser) -> None:
    visitor = arrive(browser, asksFirst=True)
    story(visitor, button("queue"))
    visitor.look(control=button("queue"))
    visitor.look_for(0.5)
    assert "queued" in story(visitor, ("node.click", "n1")).split()


def test_a_restarted_client_takes_the_next_recipe(browser: Browser) -> None:
    visitor = arrive(browser)
    for control in (("node.click", "c1"), ("node.click", "c1"), button("setting")):
        story(visitor, control)
    assert visitor.page.caption.startswith("c1 reads “price=400”")


@pytest.mark.parametrize(("client", "line"), [("z1", "quit"), ("z1", "close"), ("c2", "ls /")])
def test_no_recipe_is_given_to_a_shell(browser: Browser, client: str, line: str) -> None:
    visitor = arrive(browser)
    for text in (f"join {client}", f"tell {client} zk 'ls /'", f"tell {client} zk '{line}'"):
        visitor.room.command(text, None)
    visitor.look_for(25)
    story(visitor, button("queue"))
    assert visitor.given[0].startswith("join c")


def test_a_barrier_is_told_to_its_end(browser: Browser) -> None:
    visitor = arrive(browser)
    visitor.room.command("tell c1 run double-barrier /work 1 200", None)
    assert story(visitor, ("node.click", "n2")).endswith("barrier.left")


@pytest.mark.parametrize(("seed", "presses"), sampled([(0, 10), *product(range(6), [30])], 1))
def test_nothing_false_is_said_to_an_impatient_visitor(browser: Browser, seed: int, presses: int) -> None:
    visitor, rng = arrive(browser, seed, nodes=5), Random(seed)
    for _ in range(presses):
        node = rng.choice(list(visitor.room.tree.current.cluster.machines))
        visitor.look(
            control=("node.click", node) if rng.random() < 0.25 else button(rng.choice(BUTTONS.split()))
        )
        visitor.look_for(rng.choice((0.5, 2, 6, 10)))
    assert visitor.untrue == {}


def test_a_detour_that_is_too_long_to_tell_leaves_no_stale_sentence(browser: Browser) -> None:
    room = make_room(ClusterConfig.model_validate({"services": ["zookeeper"], "nodes": 3, "clients": 6}))
    line = room.tree.current.timeline
    line.advance(1_000_000)
    visitor = Visitor(room, browser, "zookeeper&picture=tree", speed="double", led=True)
    assert visitor.look_until(lambda: "tree-queue" in visitor.page.names.values(), patience=2000)
    for number in range(1, 7):
        room.command(f"tell c{number} run double-barrier /work 6 {200 * number}", None)
    visitor.look_for(1)
    story(visitor, ("node.click", "n1"))
    assert "start to work" in visitor.page.caption
    assert visitor.look_until(lambda: "delete" in visitor.page.caption, 60), visitor.said


@pytest.mark.parametrize("seconds", sampled([3, 4, 7, 30], 2))
def test_a_heal_ends_when_all_have_rejoined_or_says_who_has_not(browser: Browser, seconds: int) -> None:
    visitor = arrive(browser, nodes=5)
    line = visitor.room.tree.current.timeline
    visitor.room.command("partition n1 n5 | n2 n3 n4", None)
    line.advance(line.time + seconds * 1_000_000)
    visitor = Visitor(visitor.room, browser, "zookeeper&picture=tree", speed="double")
    assert visitor.look_until(lambda: "tree-queue" in visitor.page.names.values(), patience=2000)
    told = story(visitor, ("network.heal", None))
    assert told.endswith("joining") or visitor.page.conclusion[0]["params"] == {"count": 5, "of": 5}


def test_no_client_is_said_to_reconnect_to_a_minority(browser: Browser) -> None:
    room = live_room()
    line = room.tree.current.timeline
    for command in ("tell c1 connect n1 on zookeeper", "crash n3", "crash n1"):
        line.advance(line.time + 900_000)
        line.execute(command)
    line.advance(line.time + 100_000)
    visitor = Visitor(room, browser, "zookeeper&picture=tree", speed="double")
    assert visitor.look_until(lambda: "tree-queue" in visitor.page.names.values(), patience=2000)
    assert story(visitor, ("node.click", "n4")) == "crashed stuck"
