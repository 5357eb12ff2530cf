"""A page that arrives late, reloads or was offline has the board of one that watched, or marks the gap."""

from contextlib import suppress
from random import Random

import pytest

from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.scenario import open_scenario, shipped_files
from app.sim.timeline import Timeline, origin_view
from app.sim.trace import encode
from tests.judge.on_boards import HOME, JUDGED
from tests.judge.runs import scenario_run
from tests.node import answer_of
from tests.sweeping import sampled

pytestmark = pytest.mark.ci


def scenarios_of(service):
    names = [name for name, path in shipped_files().items() if path.parent.name == service]
    assert names
    return names


def check(runs):
    errors = answer_of(HOME / "late.js", encode(runs))
    assert not errors, "\n".join(errors)


def with_random_faults(service, rng):
    """Return one of the protocol's scenarios, disturbed by quick and slow faults and repairs."""
    config = open_scenario(rng.choice(scenarios_of(service))).config
    line = Timeline(config)
    for _ in range(12):
        line.advance(line.time + rng.choice([15_000, 40_000, 900_000]), 120)
        node, *others = rng.sample(config.nodes, len(config.nodes))
        power = "restart" if line.sim.cluster.machines[node].status == "crashed" else "crash"
        commands = [f"{power} {node}", f"partition {node} | {' '.join(others)}", "heal"]
        with suppress(Refused):
            line.execute(*rng.choices(commands, [6, 1, 2]))
    batch = {"now": line.time, "events": line.events(1, line.head)}
    room = {"show": config.services[0], "config": {}, "services": describe_services(config)}
    return room | {"view": origin_view(config), "batches": [batch]}


@pytest.mark.parametrize("service", sampled(JUDGED, ["3pc"]))
def test_a_late_page_has_the_same_board_or_marks_the_gap(service):
    check({name: scenario_run(name, 1000) for name in scenarios_of(service)})


@pytest.mark.parametrize("service", sampled(JUDGED, ["2pc"]))
def test_under_random_faults_no_page_omits_or_moves_a_crash(service):
    check({f"seed {seed}": with_random_faults(service, Random(seed)) for seed in range(8)})
