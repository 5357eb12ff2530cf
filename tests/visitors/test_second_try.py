"""In the live room a retry is a press of its own, and no large button waits behind a patient client."""

from __future__ import annotations

import json
from random import Random

import pytest

from app.sim.timeline import Timeline
from tests.sweeping import sampled
from tests.visitors.rooms import room_that_retries
from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.walk import REPAIRS, possible
from tests.visitors.watching import arrive

SECOND = "y=8\N{NO-BREAK SPACE}(2)"
PATIENT = ["raft", "multi-paxos", "paxos", "2pc", "3pc", "2pc,3pc", "raft,zookeeper", "multi-paxos,raft"]


def after(browser: Browser, show: str, *presses: str) -> Experimenter:
    it = Experimenter(arrive(browser, show, speed="double"))
    if "," in show:
        it.visitor.turn_to(show.partition(",")[0])
    for name in presses:
        it.do(name)
    return it


def rules(line: Timeline, rule: str, after: int = 0) -> list[dict]:
    return [data for e in line.events(after + 1, line.head) for name, data in e.why if name == rule]


def offered(it: Experimenter) -> list[str]:
    return list(possible(it.visitor).values())


def waiting(it: Experimenter) -> list[str]:
    nodes = it.line.view()["nodes"].items()
    sides = (
        (name, side, one) for name, node in nodes if node["client"] for side, one in node["services"].items()
    )
    return [f"{name} {side}" for name, side, one in sides if "retry" in one["timers"]]


def lose_answer(it: Experimenter, request: str) -> None:
    def replies() -> list[dict]:
        return [m for m in it.line.view()["messages"].values() if m["type"] == "ClientReply"]

    it.begin(request)
    assert it.visitor.look_until(lambda: bool(replies()), 30)
    it.do(("message.drop", replies()[0]["id"]))


@pytest.mark.basic
def test_a_write_to_the_old_leader_is_lost_before_its_second_try_gets_a_name(browser):
    it = after(browser, "raft", "cut", "old-leader", "heal")
    logs = [
        node["services"]["raft"]["state"]["log"]
        for node in it.line.view()["nodes"].values()
        if not node["client"]
    ]
    assert not [entry for log in logs for entry in log if (entry["command"] or {}).get("value") == "8"]
    assert it.visitor.page.names[it.visitor.page.suggested] == "retry"
    said = len(it.visitor.said)
    it.do("retry")
    assert all(SECOND in text for text in (it.visitor.said[said], it.visitor.said[-1]))
    assert it.beats[-1] == "conclusion.committed.second-try"
    assert browser.draw(ask="title").endswith(" tries again?")
    assert SECOND in json.dumps(browser.draw(ask="shot"), ensure_ascii=False)
    assert (waiting(it), it.visitor.untrue) == ([], {})
    assert "retry" not in offered(it)


@pytest.mark.basic
def test_a_blocked_transfer_is_finished_before_the_retry(browser):
    it = after(browser, "2pc")
    head = it.line.head
    it.do("crash-after-votes")
    assert "retry" not in offered(it)
    it.do("restart")
    assert (len(rules(it.line, "begin", head)), it.unsettled) == (1, {})
    it.do("retry")
    assert [data["result"] for data in rules(it.line, "answered", head)] == ["committed"]
    assert it.visitor.untrue == {}


@pytest.mark.parametrize(
    ("service", "request_name", "presses", "takes", "key"),
    [
        pytest.param(
            "raft", "write", ["crash-leader"], "accept-command", "duplicate", marks=pytest.mark.basic
        ),
        ("multi-paxos", "write", [], "assign-slot", "duplicate"),
        ("2pc", "transfer", [], "begin", "duplicate.transfer"),
        ("2pc", "refuse", [], "begin", "duplicate.transfer"),
        ("3pc", "transfer", [], "begin", "duplicate.transfer"),
    ],
)
def test_a_request_whose_answer_was_lost_is_applied_once(browser, service, request_name, presses, takes, key):
    it = after(browser, service)
    head = it.line.head
    lose_answer(it, request_name)
    for name in (*presses, "retry"):
        it.do(name)
    assert it.beats[-1] == f"conclusion.{key}"
    assert (len(rules(it.line, takes, head)), waiting(it), it.visitor.untrue) == (1, [], {})


@pytest.mark.parametrize("service", sampled(["raft", "multi-paxos"], ["multi-paxos"]))
def test_another_client_writes_while_the_first_waits(browser, service):
    it = after(browser, service, "cut", "old-leader")
    head = it.line.head
    it.do("still")
    assert [data["op"]["client"] for data in rules(it.line, "answered", head)] == ["c2"]
    assert not rules(it.line, "retry", head)
    assert len(it.line.view()["nodes"]["c2"]["services"]) == 1
    assert "retry" in offered(it)


def test_another_client_also_writes_while_time_stands_before_the_first_has_waited_long(browser):
    it = after(browser, "raft", "cut")
    it.begin("old-leader")
    assert it.visitor.look_until(lambda: it.visitor.page.beat == "beat.raft.checks", 30)
    it.begin(("time.stop", None))
    it.do("still")
    assert it.visitor.given[-1].startswith("request c2 put x")


def test_a_page_that_arrives_later_can_let_the_client_try_again(browser):
    it = after(browser, "2pc", "crash-after-votes", "restart")
    it.visitor.leave()
    later = Experimenter(Visitor(it.visitor.room, browser, "2pc", speed="double"))
    assert later.visitor.look_until(lambda: "retry" in later.visitor.page.names.values(), 30)
    later.do("retry")
    assert waiting(later) == []


def test_a_room_of_an_earlier_release_retries_by_itself(browser):
    it = Experimenter(arrive(browser, "2pc", room_that_retries(), speed="double"))
    it.do("crash-after-votes")
    it.do("restart")
    assert waiting(it) == []
    assert "retry" not in offered(it)


@pytest.mark.parametrize(
    ("show", "seed"), sampled([(show, seed) for seed in range(6) for show in PATIENT], 1)
)
def test_after_any_presses_the_buttons_get_every_client_its_answer(browser, show, seed):
    it, rng = after(browser, show), Random(f"{show} {seed}")
    for _ in range(7):
        nodes = it.line.view()["nodes"]
        crashes = [("node.crash", name) for name in it.line.config.nodes if nodes[name]["status"] == "up"]
        it.begin(rng.choice([*offered(it), *rng.sample(crashes, min(1, len(crashes)))]))
        it.visitor.look_until(lambda: it.visitor.page.is_over, rng.choice((2, 40, 40)))
    it.visitor.look_until(lambda: it.visitor.page.is_over, 40)
    for _ in range(12):
        if name := next((name for name in offered(it) if name in (*REPAIRS, "retry")), ""):
            it.do(name)
        elif crashed := [name for name, node in it.line.view()["nodes"].items() if node["status"] != "up"]:
            it.do(("node.restart", crashed[0]))
    it.visitor.look_until(lambda: not waiting(it), 30)  # side by side, a queued request has the next story
    assert (waiting(it), it.visitor.untrue) == ([], {}), it.visitor.given


# -- Compare ----------------------------------------------------------------------------------------------


def compare(it: Experimenter) -> list[str]:
    """Press *Compare*, and return the commands of the new branch."""
    it.visitor._browser.draw(ask="asQuietRoom")
    it.begin(("page.compareOwn", None))
    it.visitor.look_for(2)
    it.watch()
    return [text for *_, text in it.line.journal if not text.startswith("load ")]


TRANSFERS = ["request c1 transfer 1000 on 2pc", "request c1 transfer 1000 on 3pc"]


@pytest.mark.parametrize(
    ("service", "presses", "commands"),
    [
        pytest.param(
            "2pc",
            ["crash-after-votes"],
            ["crash n1 before save on 2pc,3pc", *TRANSFERS],
            marks=pytest.mark.basic,
        ),
        ("2pc", ["crash-after-votes", "restart", "retry"], ["crash n1 before save on 2pc,3pc", *TRANSFERS]),
        ("2pc", ["transfer", "refuse"], ["tell n2 refuse on 2pc", "tell n2 refuse on 3pc", *TRANSFERS]),
        ("2pc", ["cut", "still"], ["partition n1 n2 | n3 n4 n5", *TRANSFERS]),
        ("3pc", ["cut-at-precommit"], [*TRANSFERS, "partition n1 n2 | n3 n4 n5"]),
        ("3pc", ["crash-after-precommit"], [*TRANSFERS, "crash n1 before save on 3pc,2pc"]),
    ],
)
def test_compare_presses_the_last_button_on_both(browser, service, presses, commands):
    it = after(browser, service, *presses)
    assert sorted(compare(it)) == sorted(commands)
    assert all(key.startswith(("comparison.", "conclusion.")) for key in browser.draw(ask="beats"))
    assert it.visitor.untrue == {}


@pytest.mark.parametrize(
    "button", sampled(["cut-at-precommit", "crash-after-precommit"], ["cut-at-precommit"])
)
def test_a_fault_at_precommit_is_compared_too(browser, button):
    it = after(browser, "3pc", button)
    compare(it)
    assert "comparison.differ" in browser.draw(ask="beats")
    assert it.visitor.untrue == {}


def test_a_crash_after_precommit_finds_both_transfers_undecided(browser):
    it = after(browser, "3pc", "crash-after-precommit")
    compare(it)
    n2 = it.line.view()["nodes"]["n2"]["services"]
    assert [list(n2[side]["state"]["states"].values())[-1] for side in ("2pc", "3pc")] == ["w", "c"]
    it.visitor.turn_to("2pc")
    it.visitor.look()
    assert it.visitor.page.caption.startswith("2PC blocks")


def sent_by(line: Timeline, node: str, service: str, after: int = 0) -> list[str]:
    events = line.events(after + 1, line.head)
    sent = [e.body[1] for e in events if (e.kind, e.node, e.service) == ("send", node, service)]
    return [type for type in sent if type != "ClientReply"]


def transfer_until(browser: Browser, service: str, message: str) -> tuple[Experimenter, list[dict]]:
    """Begin a transfer, and watch it until such messages are in flight."""
    it = after(browser, service)

    def flying() -> list[dict]:
        return [m for m in it.line.view()["messages"].values() if m["type"] == message]

    it.begin("transfer")
    assert it.visitor.look_until(lambda: bool(flying()), 30)
    return it, flying()


@pytest.mark.parametrize(
    ("service", "message", "node", "count"),
    [
        pytest.param("2pc", "Vote", "n1", 4, marks=pytest.mark.basic),
        ("2pc", "Commit", "n2", 1),
        ("3pc", "PreCommit", "n1", 8),
    ],
)
def test_compare_repeats_a_click_at_the_same_point_of_both(browser, service, message, node, count):
    it, _ = transfer_until(browser, service, message)
    it.do(("node.click", node))
    assert sorted(compare(it)) == sorted([*TRANSFERS, f"crash {node}"])
    asked = next(seq for seq, _, text in it.line.journal if text in TRANSFERS)
    assert [len(sent_by(it.line, node, side, asked)) for side in ("2pc", "3pc")] == [count, count]
    assert it.visitor.untrue == {}


def test_compare_repeats_a_lost_message(browser):
    it, commits = transfer_until(browser, "2pc", "Commit")
    it.do(("message.drop", commits[0]["id"]))
    compare(it)
    lost = [
        it.line.events(e.body[0], e.body[0])[0] for e in it.line.events(1, it.line.head) if e.kind == "drop"
    ]
    assert {("2pc", "Commit"), ("3pc", "PreCommit")} <= {(e.service, e.body[1]) for e in lost}


@pytest.mark.parametrize(
    ("presses", "commands"),
    sampled(
        [
            ([("node.click", "n1")], ["crash n1"]),
            (["transfer", ("node.click", "n1"), ("node.click", "n2")], ["crash n1", "crash n2"]),
            ([("node.click", "n1"), ("node.click", "n1"), ("node.click", "n2")], ["crash n2"]),
            ([("node.click", "n2"), "still"], ["crash n2", *TRANSFERS]),
        ],
        1,
    ),
)
def test_compare_repeats_clicks_between_transfers(browser, presses, commands):
    assert compare(after(browser, "2pc", *presses)) == commands


def test_compare_does_not_press_a_button_that_was_undone(browser):
    it = after(browser, "2pc", "transfer", "crash-after-votes")
    it.begin(("hands.undo", None))
    assert compare(it) == TRANSFERS
