"""Seeded schedules: who is in a room, what they do, and what goes wrong around them."""

from __future__ import annotations

from collections.abc import Iterable
from random import Random

from app.rooms.room import Room
from app.sim.config import ClusterConfig
from tests.rooms.people import make_room
from tests.visitors.experiments import Experiments
from tests.visitors.laws import Laws
from tests.visitors.programs import Program
from tests.visitors.tabs import Tab, World
from tests.visitors.visitors import Browser

CASTS = {
    "alone": ("driver",),
    "watched": ("driver", "viewer"),
    "two drivers": ("driver", "driver", "viewer"),
    "class": ("lead", "wall", "phone"),
    "round": ("learner",),
    "class and program": ("lead", "wall", "phone"),
}
EXPERIMENTERS = {"laptop": ("driver",), "visitors": ("viewer", "viewer"), "both": ("driver", "viewer")}
"""In the live room, each of these has a cluster of their own."""
PACES = ("read", "double", "wait")
DELAYS = (0, 0.15, 0.4)
SETTLED_US = 1_000_000
MOVES = 24


def gather(
    browsers: Iterable[Browser], cast: str, delay: float = 0, pace: str = "read", settled_us: int = SETTLED_US
) -> World:
    """Return a Raft room whose pages have loaded. From now on the laws are checked."""
    world = make_world(browsers, "raft", 7, settled_us)
    for role in CASTS[cast]:
        world.open(role, delay, pace)
    return begin(world)


def make_world(
    browsers: Iterable[Browser],
    service: str,
    seed: int,
    settled_us: int,
    has_program: bool = False,
    is_live: bool = False,
) -> World:
    services = [service, "zookeeper"] if has_program else [service]
    room = make_room(ClusterConfig(services=services, seed=seed))
    if is_live:
        room = Room(room.record, room.settings, room.metrics, room.token, permanent=True)
    room.tree.current.timeline.advance(settled_us)
    world = World(room, browsers, service, seed)
    world.program = Program(world) if has_program else None
    return world


def begin(world: World) -> World:
    Laws(world)
    world.run_until(lambda: all(tab.is_well for tab in world.tabs))
    return world


def play(browsers: Iterable[Browser], cast: str, seed: int) -> World:
    """Play one schedule. At its end nothing is wrong any more, and every story must come to its end."""
    rng = Random(f"{cast} {seed}")
    service = rng.choice(("raft", "raft", "raft", "multi-paxos", "zab", "2pc"))
    has_program = "program" in cast
    world = make_world(
        browsers, "raft" if has_program and service == "zab" else service, seed, SETTLED_US, has_program
    )
    for role in CASTS[cast]:
        world.open(role, rng.choice(DELAYS), rng.choice(PACES))
    begin(world)
    for _ in range(MOVES):
        tab = rng.choice([*world.tabs, *(tab for tab in world.tabs if tab.drives)])
        if world.program and rng.random() < 0.25:
            (world.program.kill if world.program.runs else world.program.start)()
        (act if rng.random() < 0.7 else disturb)(tab, rng)
        world.run(rng.choice((0.1, 0.1, 0.2, 0.4, 0.6, 1, 2, 3, 6)))
    world.run_until(lambda: all(tab.is_well for tab in world.tabs))
    world.run(7)
    finish(world)
    return world


def play_experiments(browsers: Iterable[Browser], cast: str, seed: int) -> World:
    """Play a schedule in which everybody arranges, undoes and starts over."""
    rng = Random(f"{cast} {seed}")
    world = make_world(
        browsers, rng.choice(("raft", "raft", "multi-paxos", "2pc")), seed, SETTLED_US, is_live=True
    )
    for role in EXPERIMENTERS[cast]:
        world.open(role, rng.choice(DELAYS), rng.choice(PACES))
    law = Experiments(world)
    world.run_until(lambda: all(tab.is_well for tab in world.tabs))
    for _ in range(MOVES):
        tab, chance = rng.choice(world.tabs), rng.random()
        if chance < 0.1 and len(world.tabs) < 3 and law.may_duplicate(tab):
            law.add(world.duplicate(tab), tab)
            world.run_until(lambda: all(tab.is_well for tab in world.tabs))
        elif chance < 0.75:
            experiment(tab, rng)
        else:
            disturb(tab, rng)
        world.run(rng.choice((0.1, 0.2, 0.4, 1, 2, 3, 7, 7)))
    world.run_until(lambda: all(tab.is_well for tab in world.tabs))
    world.run(7)
    return world


def experiment(tab: Tab, rng: Random) -> None:
    if not tab.screen.is_drawn or tab.is_hidden:
        return
    if rng.random() < 0.25:
        tab.link.lose_next_answer(rng.choice((0.5, 3)))
    choices = [("node.click", rng.choice(tab.world.room.config.nodes))] * 4
    choices += [("press", label) for label in tab.screen.buttons[:3]]
    choices += [("hands.undo",)] * 4 + [("time.stop",), ("time.go",), ("story.back",), ("branch.startOver",)]
    tab.do(*rng.choice(choices))


def act(tab: Tab, rng: Random) -> None:
    screen = tab.screen
    if not screen.is_drawn or tab.is_hidden:
        return
    node = rng.choice(tab.world.room.config.nodes)
    steering = [("story.go",), ("story.go",), ("story.back",), ("story.back",), ("story.result",)]
    choices = [*steering, ("pace", rng.choice(PACES))] if screen.count or not tab.drives else []
    if tab.role == "learner":
        is_up = tab.world.branch.timeline.view()["nodes"][node]["status"] == "up"
        choices += [("round.move", f"{'crash' if is_up else 'restart'} {node}"), ("round.go",)]
    elif tab.drives:
        choices += [("node.click", node)] * 2 + [("press", label) for label in screen.buttons[:2]]
    tab.do(*rng.choice(choices))


def disturb(tab: Tab, rng: Random) -> None:
    seconds = rng.choice((0.5, 0.5, 1, 2, 2, 5, 24))
    match rng.choice(("lose", "lose", "stall", "stall", "hide", "hide", "reload", "reload", "restart")):
        case "lose":
            tab.lose_connection(min(seconds, 5), unnoticed=rng.choice((0, 10)))
        case "stall":
            tab.stall(seconds)
        case "hide":
            tab.hide(seconds)
        case "reload":
            tab.reload(imports_fail=rng.choice((0, 0, 5)))
        case _:
            tab.world.restart_server(min(seconds, 2))


def finish(world: World) -> None:
    """Press Next until nobody holds the room. A driver who has gone back holds it too."""
    for _ in range(40):
        if not world.branch.is_held:
            return
        for tab in world.tabs:
            if tab.screen.leads or (tab.drives and not tab.screen.is_live):
                tab.do("story.go")
        world.run(1)
    raise AssertionError(world.report("The room stays held"))
