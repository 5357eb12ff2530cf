"""A button can cause a fault at a certain point of a request, in one round trip."""

import pytest

from app.rooms import wire
from app.sim.errors import Refused
from tests.visitors.settling import after, check, live
from tests.visitors.watching import watch_until


@pytest.mark.parametrize(
    ("service", "button", "point"),
    [
        ("3pc", "cut-at-precommit", "conclusion.answer.split"),
        ("3pc", "crash-after-precommit", "beat.commit.timeout-commits.safe"),
        ("multi-paxos", "interrupt-write", "beat.elects.own"),
    ],
)
def test_the_request_and_its_fault_leave_together(browser, service, button, point):
    it = live(browser, service)
    visitor = it.visitor
    visitor.look(next(label for label, name in visitor.page.names.items() if name == button))
    assert [text.split()[0] for text in visitor.given[:2]] in (["request", "crash"], ["request", "partition"])
    it.watch()
    assert it.beats[0] in ("beat.commit.yes", "beat.commit.precommit", "beat.multi-paxos.proposes")
    assert point in it.beats
    check(it)


def test_a_moment_that_does_not_come_changes_nothing(browser):
    it = after(browser, "3pc", [])
    before = it.line.head, it.line.time
    command = wire.Command(1, "crash n1", after=wire.Sending("3pc", "PreCommit", 1))
    with pytest.raises(Refused, match="PreCommit"):
        it.visitor.room.ask(it.visitor.viewer, command)
    assert (it.line.head, it.line.time) == before


def test_the_next_transfer_is_set_apart_from_one_that_breaks_a_law(browser):
    it = live(browser, "3pc")
    it.begin("cut-at-precommit")
    watch_until(it.visitor, "ask.cut.side")
    it.visitor.look()  # the buttons follow in the next frame
    it.do("still")
    assert it.beats[:2] == ["conclusion.answer.split", "beat.commit.ask"]
    check(it)


def test_a_fault_is_told_although_the_visitor_acts_during_its_request(browser):
    it = live(browser, "3pc")
    it.begin("crash-after-precommit")
    it.do(("node.crash", "n2"))
    assert it.beats[:2] == ["conclusion.ask.coordinator", "conclusion.ask.crash"]
    check(it)
