"""The live room, as visitors find it."""

from functools import cache

from app.resources import SCENARIOS
from app.rooms.metrics import Metrics
from app.rooms.record import Record
from app.rooms.room import Room
from app.settings import Settings
from app.sim.config import read_journal_config
from app.sim.scenario import read_file
from app.sim.timeline import Timeline
from tests.rooms.people import TOKEN, join


@cache
def live_config():
    return read_file(SCENARIOS / "live.toml").config


def live_room(**changes) -> Room:
    """Its script has not begun."""
    return room_on(Timeline(live_config().model_copy(update={"scenario": None, **changes})))


def room_on(line: Timeline) -> Room:
    settings = Settings()
    return Room(
        Record.begin("live", {}, line, TOKEN, settings.max_branches), settings, Metrics(), TOKEN, True
    )


def room_that_retries() -> Room:
    """The live room of earlier releases, whose clients are not patient."""
    return live_room(options=read_journal_config({"frozen": "live-1"}).options)


def quiet_room() -> Room:
    """The live room after its first visitor has come: the script has ended, and the background work rests."""
    line = _quiet_line()
    return room_on(line.fork(line.head, line.time))


@cache
def _quiet_line() -> Timeline:
    room = live_room()
    join(room, drives=True, page="first")
    room.tick(0.1)
    return room.tree.current.timeline
