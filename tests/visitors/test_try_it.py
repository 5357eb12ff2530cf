"""In a lesson's *Try it*, every button works, and what the lesson has set up is said."""

import json
from pathlib import Path

import pytest

from app.learn.lessons.compiled import lesson_as_json
from app.learn.lessons.lesson import HOME, read_lesson
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.trace import encode
from tests.sweeping import sampled
from tests.visitors.tree import button, story
from tests.visitors.try_it import accept, run_of, try_it
from tests.visitors.walk import REPAIRS
from tests.walk.lessons import LESSONS

PHRASES = json.loads((Path(__file__).parents[2] / "static/i18n/en/later/detour.json").read_bytes())
DRAWN = {
    "n",
    "w",
    "r",
    "balance",
    "voters",
    "observers",
    "snapshotEvery",
    "sessionTimeout",
    "versions",
    "claims",
}
ONLY_TIMING = {"heartbeat", "lockAlarm", "stay", "pause"}
NOT_JUST_NOW = {
    f"actions.why.{it}" for it in ("no-leader", "no-follower", "all-ask", "proposing", "nothing-chosen")
} | {"note.snapshot.no-money"}
"""The reasons for a grey button that the picture shows, and that pass as the run goes on."""


def refusal_of(sim, commands):
    if isinstance(commands, str):
        return commands
    try:
        for text in commands:
            sim.execute(parse(text))
    except Refused as refused:
        return f"{commands}: {refused}"
    return ""


@pytest.mark.parametrize("lesson", sampled(LESSONS, ["raft-election", "the-shop"]))
def test_every_button_works_or_waits_for_a_repair_that_is_offered(browser, lesson):
    faults = []
    for step in (it.step.id for it in run_of(lesson).spans):
        sim = try_it(browser, lesson, step).room.tree.current.timeline.sim
        offers = browser.draw(ask="offers")
        has_repair = any(name in REPAIRS for name in offers)
        for name, commands in offers.items():
            refusal = refusal_of(sim.copy(), commands)
            if (
                refusal
                and refusal not in NOT_JUST_NOW
                and not (has_repair and refusal == "actions.why.needs-repair")
            ):
                faults.append(f"step {step}, {name}: {refusal}")
    assert not faults, "\n".join(faults)


def test_each_option_that_a_lesson_sets_is_drawn_or_has_a_phrase():
    options = {
        f"detour.{service}.{name}"
        for lesson in LESSONS
        for service, values in read_lesson(HOME / lesson).config.options.items()
        for name in values.keys() - DRAWN - ONLY_TIMING
    }
    assert options <= {key.rpartition(".")[0] for key in PHRASES}


@pytest.mark.parametrize(
    ("lesson", "key", "params"),
    [
        ("raft-figure-8", "raft.electionTimeout.long", {"seconds": 20}),
        ("2pc-lost-commit", "2pc.acks.false", {}),
        ("three-phases", "client.timeout.long", {"seconds": 60}),
        ("the-shop", "spares", {"nodes": "spare1, spare2"}),
    ],
)
def test_what_the_lesson_has_set_up_is_said(browser, lesson, key, params):
    try_it(browser, lesson)
    assert PHRASES[f"detour.{key}"].format(**params) in browser.draw(ask="setup")


@pytest.mark.parametrize(("step", "is_erased"), [("pay", False), ("morning", True)])
def test_an_erased_disk_is_said(browser, step, is_erased):
    visitor, steps = try_it(browser, "the-shop", step), lesson_as_json(run_of("the-shop"))["steps"]
    phrase = PHRASES["detour.erased"].format(node="shop")
    assert visitor.look_until(lambda: phrase in browser.draw(ask="setup", steps=steps), 1) == is_erased


def test_a_crash_that_the_lesson_has_armed_is_said(browser):
    visitor, steps = try_it(browser, "two-phases"), lesson_as_json(run_of("two-phases"))["steps"]
    visitor.room.command("crash n1 after save", None)
    phrase = PHRASES["detour.trap"].format(node="n1")
    assert visitor.look_until(lambda: phrase in browser.draw(ask="setup", steps=steps), 3)


def test_a_request_goes_to_a_server_that_its_client_can_reach(browser):
    visitor = try_it(browser, "raft-partition", "majority")
    visitor.look(control=("node.crash", "n3"))
    visitor.look_for(1)
    _, client, *_, server = browser.draw(ask="offers")["still"][-1].split()
    assert not visitor.room.tree.current.timeline.sim.cluster.network.is_severed(client, server)


def test_a_client_joins_where_the_lesson_has_none(browser):
    visitor = try_it(browser, "raft-election")
    assert accept(visitor, "write").conclusion[-1]["key"] == "conclusion.committed"
    assert accept(visitor, "read-key").commands == ["request c1 get x"]
    assert visitor.untrue == {}


def test_a_timed_crash_hits_the_transfer_that_the_lesson_has_just_sent(browser):
    visitor = try_it(browser, "three-phases", "second", share=0.3, show=("2pc", "3pc"))
    assert accept(visitor, "crash-after-votes").commands == ["crash n1"]
    assert visitor.look_until(lambda: "conclusion.commit.blocked" in browser.draw(ask="beats"), 30)


def test_the_lessons_key_can_be_read(browser):
    visitor = try_it(browser, "the-shop", "pay")
    assert "400" in accept(visitor, "read-key").caption
    assert visitor.untrue == {}


@pytest.mark.parametrize(
    ("lesson", "step", "name"), [("2pc-lost-commit", "second", "transfer"), ("generals", "two", "attack")]
)
def test_a_press_does_not_wait_for_what_never_finishes(browser, lesson, step, name):
    assert accept(try_it(browser, lesson, step), name).conclusion


def test_the_trees_buttons_make_no_second_master_or_holder(browser):
    try_it(browser, "zk-master", "first", "tree")
    assert " /master " in browser.draw(ask="offers")["tree-master"][-1]
    try_it(browser, "zk-lock-shell", "crash", "tree")
    assert browser.draw(ask="offers")["tree-queue"] == "detour.why.by-hand"


def test_a_lessons_loss_of_messages_can_be_healed_at_once(browser):
    visitor = try_it(browser, "zab-recovery", "lonely")
    accept(visitor, "heal")
    assert not visitor.room.tree.current.timeline.sim.cluster.network.rules


def test_two_quick_changes_of_a_setting_write_two_prices(browser):
    visitor = try_it(browser, "zk-master", "first", "tree")
    story(visitor, button("setting"))
    for _ in range(2):
        visitor.look(control=button("change"))
        visitor.look_for(1)
    assert len({text for text in visitor.given if "setData" in text}) == 2


def test_both_sides_get_the_same_write_from_the_same_client(browser):
    visitor = try_it(browser, "which-one", "split")
    visitor.look_for(2)
    first, second = (text.split()[:5] for text in browser.draw(ask="offers")["race"])
    assert first == second


@pytest.mark.parametrize("name", ["old-leader", "read-old-leader"])
def test_a_request_to_the_old_leader_reaches_it(browser, name):
    visitor = try_it(browser, "raft-partition", "majority")
    visitor.look_for(1)
    accept(visitor, name)
    line = visitor.room.tree.current.timeline
    assert len(json.loads(encode(line.view()))["nodes"]["n1"]["services"]["raft"]["state"]["log"]) == 2
    assert visitor.untrue == {}


@pytest.mark.parametrize(
    ("lesson", "fault", "name"),
    [
        ("proof-of-work", "partition n1 n2 | n3 n4 n5", "luck"),
        ("generals", "crash n2", "traitor"),
        ("pbft", "crash n2", "lying-backup"),
        ("snapshot", "pause n3", "take-snapshot"),
        ("vector-clocks", "pause n3", "payment-2"),
    ],
)
def test_what_a_lesson_is_about_can_be_tried_during_a_fault(browser, lesson, fault, name):
    visitor = try_it(browser, lesson)
    visitor.room.command(fault, None)
    assert visitor.look_until(lambda: "still" in browser.draw(ask="offers"), 5)
    assert isinstance(browser.draw(ask="offers")[name], list)


def test_a_click_wakes_a_paused_server(browser):
    visitor = try_it(browser, "snapshot")
    visitor.look_for(1)
    accept(visitor, "pause-one")
    visitor.look(control=("node.click", "n3"))
    assert visitor.look_until(lambda: "resume n3" in visitor.given, 3)


def test_a_client_can_be_cut_off(browser):
    visitor = try_it(browser, "zk-master", "first", "tree")
    visitor.look(control=("node.partition", "c1"))
    assert visitor.look_until(lambda: "partition c1 | n1 n2 n3" in visitor.given, 3)


def test_a_sloppy_write_goes_to_a_stand_in_when_all_replicas_are_down(browser):
    visitor = try_it(browser, "base")
    for node in ("n1", "n2", "n3"):
        if visitor.room.tree.current.timeline.sim.cluster.machines[node].status == "up":
            visitor.room.command(f"crash {node}", None)
    assert visitor.look_until(lambda: " at n4" in str(browser.draw(ask="offers").get("still")), 5)


@pytest.mark.parametrize(("step", "is_told"), [("unclean", True), ("return", False)])
def test_kafka_tells_a_loss_until_a_later_record_is_acknowledged(browser, step, is_told):
    visitor = try_it(browser, "kafka-unclean", step)
    visitor.look_for(1)
    assert ("has been lost" in visitor.page.caption) == is_told


@pytest.mark.parametrize(
    ("lesson", "step", "node", "repair", "words"),
    [
        ("saga", "first", "n1", "restart", "duplicate"),
        ("zab-recovery", "lonely", "n2", "heal", "y=2 survives"),
    ],
)
def test_a_repair_tells_what_becomes_of_the_open_request(browser, lesson, step, node, repair, words):
    visitor = try_it(browser, lesson, step)
    visitor.room.tree.current.playing = True
    visitor.look(control=("node.crash", node))
    assert visitor.look_until(lambda: visitor.page.is_over)
    accept(visitor, repair)
    assert visitor.look_until(lambda: any(words in said for said in visitor.said), 60), visitor.said
    assert visitor.untrue == {}


def test_an_answer_is_not_given_to_the_question_of_the_lesson(browser):
    visitor = try_it(browser, "ordered-delivery", "fifo", share=0.4)
    visitor.look_for(1)
    accept(visitor, "ask-and-answer")
    assert visitor.look_until(lambda: visitor.page.is_over, 60)
    assert not any("concurrent" in said for said in visitor.said)


def test_the_button_for_a_retry_calls_a_customer_by_name(browser):
    visitor = try_it(browser, "raft-partition", "election")
    visitor.room.tree.current.playing = True
    accept(visitor, "heal")
    visitor.look_for(1)
    assert visitor.page.suggested == "Let Anna try again"


def test_a_client_with_a_long_time_out_can_try_again_now(browser):
    visitor = try_it(browser, "raft-replication", "request")
    visitor.room.tree.current.playing = True
    assert "retry" not in visitor.page.names.values()
    visitor.look(control=("node.crash", "n1"))
    assert visitor.look_until(lambda: visitor.page.is_over)
    visitor.look_for(1)
    assert visitor.page.suggested == "Let c1 try again"
    assert "restart" in visitor.page.names.values()
    pressed = accept(visitor, "retry")
    assert pressed.commands == ["timeout c1 retry"]
    assert pressed.conclusion[0]["key"].startswith("conclusion.committed"), pressed.said
    visitor.look_for(5)
    assert "retry" not in visitor.page.names.values()
    assert visitor.untrue == {}
