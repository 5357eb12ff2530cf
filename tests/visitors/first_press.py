"""A large button is pressed in a room of any size, at a moment that a seed chooses, and its story is read."""

from dataclasses import dataclass
from random import Random

from app.rooms.room import Room
from app.rooms.sizes import USUAL, Size, quiet_config
from app.rooms.start_over import OPENING_US
from app.sim.timeline import Timeline
from tests.visitors.rooms import live_config, room_on
from tests.visitors.sequences import Experimenter
from tests.visitors.visitors import Browser, Control, Visitor
from tests.visitors.walk import possible

CENTRE_BUTTONS = {
    "2pc": "crash-after-votes",
    "3pc": "cut-at-precommit",
    "paxos": "interrupt-proposal",
    "multi-paxos": "interrupt-write",
    "raft": "interrupt-write",
    "zookeeper": "interrupt-write",
}
REPAIRS = ("heal", "restart", "restart-all", "retry")
CANDIDACIES = {
    "raft": "start-election",
    "multi-paxos": "prepare",
    "paxos": "prepare",
    "zookeeper": "established",
}
"""The rule that is applied once in an election without a rival."""


@dataclass
class Reading:
    """What a visitor has seen after one press."""

    said: list[str]
    keys: list[str]
    seconds: float
    """From the press until the last sentence appears."""
    candidacies: int
    """After the fault."""


def opened_room(servers: Size, seed: int) -> Room:
    """The room of the usual size has the live room's background load."""
    config = live_config() if servers == USUAL else quiet_config(servers)
    line = Timeline(config.model_copy(update={"seed": seed, "scenario": None}))
    line.advance(OPENING_US + Random(seed).randrange(400_000))
    return room_on(line)


def visitor_at(browser: Browser, service: str, servers: Size, seed: int, lang: str = "en") -> Experimenter:
    """Odd seeds are public visitors. `seed % 3` stories come first, each with its repairs."""
    rng = Random(f"{service} {servers} {seed}")
    room = opened_room(servers, seed)
    it = Experimenter(Visitor(room, browser, service, drives=seed % 2 == 0, lang=lang, speed="double"))
    it.visitor.look_for(rng.uniform(1, 5))
    for _ in range(seed % 3):
        it.do(rng.choice([*possible(it.visitor).values()]))
        while repair := next((name for name in possible(it.visitor).values() if name in REPAIRS), ""):
            it.do(repair)
    it.begin(("story.speed", "read"))
    return it


def read(it: Experimenter, action: Control | str) -> Reading:
    """Press a button or use a control, and read its story at reading pace."""
    visitor = it.visitor
    began = visitor.seconds
    reading = Reading([], [], 0, 0)

    def is_over() -> bool:
        page = visitor.page
        if page.beat and [page.caption] != reading.said[-1:]:
            reading.said.append(page.caption)
            reading.keys.append(page.beat)
            reading.seconds = visitor.seconds - began
        return page.is_over

    it.begin(action)
    assert visitor.look_until(lambda: (visitor.page.step or [0])[0] == 1 and not visitor.page.is_over, 5)
    assert visitor.look_until(is_over, 90), visitor.said
    assert visitor.page.action
    events = it.line.events(visitor.page.action[0], it.line.head)
    rules = [rule for event in events if event.service == visitor.service for rule, _ in event.why]
    reading.candidacies = rules.count(CANDIDACIES.get(visitor.service, ""))
    return reading
