"""Bugs that only clients notice, who ask at the same time: each is found, and nobody else is accused."""

from pathlib import Path

import pytest

from app.check.explore.every.limits import Limits, cluster_of
from app.check.explore.histories import histories
from app.check.explore.judge import hunt
from app.custom_protocols.shelf import add_own
from app.sim.expectations import run_scenario
from app.sim.scenario import load_scenario
from tests.sweeping import sampled

SEEDED = Path(__file__).parent / "seeded"

pytestmark = pytest.mark.usefixtures("registry")


def source(name: str, bug: str = "") -> str:
    text = (SEEDED / f"{name}.py").read_text(encoding="utf-8")
    assert text.count('BUG = ""') == 1
    return text.replace('BUG = ""', f'BUG = "{bug}"')


@pytest.mark.parametrize(
    ("name", "bug"),
    sampled(
        [
            ("chain", "head-answers"),
            ("chain", "middle-answers"),
            ("chain", "stale-tail"),
            ("viewstamped", "executed-twice"),
        ],
        1,
    ),
)
def test_a_seeded_bug_is_found_and_is_gone_without_it(name: str, bug: str) -> None:
    add_own(name, source(name, bug))
    first, again = (next(filter(None, histories(name, {}))) for _ in range(2))
    assert first == again
    *_, last = hunt(name, runs=0)
    assert last.found == "linearizable"
    config = load_scenario(last.scenario, "found").config
    assert not run_scenario(config).failed
    add_own(name, source(name))
    assert run_scenario(config).failed


@pytest.mark.ci
@pytest.mark.parametrize(("name", "runs"), sampled([("chain", 2), ("chain", 40), ("viewstamped", 40)], 1))
def test_a_correct_protocol_is_not_accused(name: str, runs: int) -> None:
    *_, last = hunt(name, source=source(name), runs=runs)
    assert (last.found, last.runs) == ("", runs)


@pytest.mark.ci
@pytest.mark.parametrize("nodes", [3, 5])
def test_histories_are_tried_on_clusters_of_any_usual_size(nodes: int) -> None:
    add_own("viewstamped", source("viewstamped"))
    tried = list(histories("viewstamped", {}, nodes=nodes))
    assert tried
    assert not any(tried)
    add_own("viewstamped", source("viewstamped", "executed-twice"))
    assert any(histories("viewstamped", {}, nodes=nodes))


def test_who_reads_later_may_not_see_less() -> None:
    """A write that is on its way along the chain is seen by one reader, and then not by the next."""
    add_own("steady", source("steady"))
    assert not any(histories("steady", {}))
    add_own("steady", source("steady", "middle-answers"))
    assert any(histories("steady", {}))


def test_clients_ask_for_nothing_else_than_the_trial_says() -> None:
    add_own("steady", source("steady"))
    asked = cluster_of("steady", Limits(requests=4)).limits.requests
    assert [request.split()[0] for request in asked] == ["put", "get", "put", "get"]
