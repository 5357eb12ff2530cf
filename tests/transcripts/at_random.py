"""Writes a transcript by pressing what the page offers."""

from __future__ import annotations

from random import Random

from app.sim.show_me import claims
from tests.simulated.browsers import Browsers
from tests.simulated.server import serving
from tests.simulated.tabs import World
from tests.transcripts.play import WAYS, Person
from tests.transcripts.script import Press, Script

TABS = ("2pc", "3pc", "paxos", "raft", "zookeeper", "zookeeper&picture=tree", "quorum")
KEYS = ("Space", "Left", "Right", "V")
PRESSES = 3


def random_transcript(seed: int, browsers: Browsers) -> str:
    rng = Random(seed)
    address = f"/show/{rng.choice(sorted(claims()))}" if seed % 2 else f"/live?show={rng.choice(TABS)}"
    with serving() as server:
        person = Person(World(server, browsers, 0), Script.of(f"# Seed {seed}.\nopen {address}"), WAYS["0ms"])
        for _ in range(PRESSES):
            moment = _reach_moment(person, rng)
            person.press(Press.of(f"{moment}: {_choose(person, rng)}"))
        person.watch_to_the_end()
        return person.transcript


def _reach_moment(person: Person, rng: Random) -> str:
    """Watch until a new sentence or two have come, and return that moment's words. If none comes, it is
    named by the time since the last press."""
    moment = f"at {rng.choice((1, 1, 2))} +{rng.choice((0.5, 1.5))}"
    began = person.pressed_at
    if person.wait_for(Press.of(f"{moment}: nothing")):
        return moment
    return f"then +{person.now - began:g}"


def _choose(person: Person, rng: Random) -> str:
    offers = person.tab.offers()
    kinds = [["forward"], [f"key {key}" for key in KEYS], offers["buttons"], offers["servers"]]
    return rng.choice(rng.choice([kind for kind in kinds if kind]))
