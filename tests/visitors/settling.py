"""Visitors who watch each story until the cluster has settled."""

from app.rooms.room import Room
from app.sim.config import read_config
from tests.rooms.people import make_room
from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import Browser, Visitor
from tests.visitors.watching import arrive, watch_until


def shown_branch(it: Experimenter):
    return it.visitor.room.audience.branch_shown_to(it.visitor.viewer)


def live(browser: Browser, service: str, room: Room | None = None) -> Experimenter:
    return Experimenter(arrive(browser, service, room, speed="double"))


def after(browser: Browser, service: str, commands: list[str | int], **config: object) -> Experimenter:
    """A room in which these commands were given without a story, as in a lesson. A number is a wait in
    microseconds."""
    room = make_room(read_config({"services": [service], "nodes": 3, "clients": 2} | config))
    line = room.tree.current.timeline
    for command in (1_000_000, *commands):
        line.advance(line.time + command) if isinstance(command, int) else line.execute(command)
    return Experimenter(Visitor(room, browser, service, speed="double", led=True))


def check(it: Experimenter) -> None:
    assert (it.unsettled, it.visitor.untrue) == ({}, {}), it.visitor.given


def request(it: Experimenter) -> str:
    return next(iter(it.visitor.page.names.values()))


def interrupt(it: Experimenter, beat: str) -> None:
    it.begin(request(it))
    watch_until(it.visitor, beat)
