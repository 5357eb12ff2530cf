"""Faults for a transfer, and the judges of the boards that show it."""

from app.sim.describe import describe_services
from app.sim.timeline import origin_view
from app.sim.trace import encode
from tests.judge.on_boards import HOME
from tests.node import answer_of


def judged(lines, script="orders.js"):
    """Return what that script finds on the boards of these runs: by default what is false, and the last lanes
    of each."""
    runs = {
        name: {
            "show": line.config.services[0],
            "config": {},
            "services": describe_services(line.config),
            "view": origin_view(line.config),
            "events": line.events(1, line.head),
            "now": line.time,
        }
        for name, line in lines.items()
    }
    return answer_of(HOME / script, encode(runs))


def disturbances(line, rng):
    """Return commands that could be given now, for one node and one message."""
    view, node = line.view(), rng.choice(line.config.nodes)
    machine, others = view["nodes"][node], " ".join(it for it in line.config.nodes if it != node)
    if machine["status"] != "up":
        return [f"restart {node}", f"resume {node}", f"resume {node} timers first"]
    commands = [
        f"crash {node}",
        f"pause {node}",
        f"partition {node} | {others}",
        "heal",
        f"tell {node} refuse",
    ]
    commands += [
        f"timeout {node} {name}" for name in machine["services"][line.config.services[0]]["timers"]
    ] * 2
    commands += [f"tell {node} abort t1", f"crash {node} before save"]
    if view["messages"]:
        message = f"#{rng.choice(list(view['messages']))}"
        commands += [f"{verb} {message}" for verb in ("drop", "duplicate", "hold", "deliver")]
        commands += [f"delay {message} {rng.choice([15, 60, 700])}ms"] * 3
    return commands
