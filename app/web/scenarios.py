"""What comes with Quorumscope, for programs: scenarios, their runs, and the sources of protocols."""

from typing import Annotated, Any

from fastapi import APIRouter, Path, Request, Response

from app.rendering.caching import cached_response
from app.rendering.moments import Flight, flights_of
from app.sim.errors import Refused
from app.sim.law_source import definitions_of
from app.sim.previews import scenario_run
from app.sim.scenario import Scenario, catalogue, shipped_scenario
from app.sim.source import source_map
from app.web.dependencies import PROBLEMS, Strict
from protocols.registry import PROTOCOLS, clients

router = APIRouter(prefix="/api", tags=["api"], responses=PROBLEMS)


class Picture(Strict):
    """The data from which a small still of a scenario can be drawn."""

    names: list[str]
    commands: list[str]
    logs: dict[str, list[int]]
    mutant: str
    flights: list[Flight]
    """The messages that are on their way, where the commands alone say little."""


class ScenarioSummary(Strict):
    name: str
    title: dict[str, str]
    summary: dict[str, str]
    protocol: str
    nodes: int
    picture: Picture


@router.get("/scenarios")
async def scenarios() -> list[ScenarioSummary]:
    """List the scenarios that come with Quorumscope. `title` and `summary` are `{en, zh}`. `picture` has what
    is needed to draw a small still image; its `logs` are `{node: [term…]}`."""
    return [_summary(scenario) for scenario in catalogue()]


def _summary(scenario: Scenario) -> ScenarioSummary:
    return ScenarioSummary(
        name=scenario.name,
        title=dict(scenario.title),
        summary=dict(scenario.summary),
        protocol=scenario.protocol,
        nodes=len(scenario.config.nodes),
        picture=_picture(scenario),
    )


def _picture(scenario: Scenario) -> Picture:
    config, protocol = scenario.config, scenario.protocol
    logs = {node: services.get(protocol, {}).get("log", []) for node, services in config.initial.items()}
    return Picture(
        names=list(config.nodes),
        commands=[text for step in config.script for text in step.do],
        logs={node: [_era(entry) for entry in log] for node, log in logs.items() if log},
        mutant=config.mutants.get(protocol, ""),
        flights=flights_of(scenario.name),
    )


def _era(entry: Any) -> int:
    """Return the term of a log's entry or the epoch of a transaction, and 0 in a log that has neither."""
    if isinstance(entry, dict):
        entry = entry.get("term", entry.get("zxid", 0))
    return int(str(entry).partition(".")[0])


@router.get("/scenarios/{name}/recording")
def scenario_recording(request: Request, name: Annotated[str, Path(max_length=100)]) -> Response:
    """Return a scenario's run, to be played without a room: `{services, view, events, now, speed}`. `view` is
    the one before the first event. The bytes are the same each time."""
    return cached_response(request, scenario_run(shipped_scenario(name).name), "application/json")


@router.get("/source/{service}")
async def source(service: str) -> dict[str, Any]:
    """Return a protocol's source, and the lines of its rules and handlers: `{file, source, rules: {rule:
    [line, function, first, last]}, handlers: {function: [first, last]}, programs: {name: [first, last]}}`."""
    if service not in (*PROTOCOLS, *clients()):
        raise Refused("unknown-page", path=f"/api/source/{service[:40]}")
    return source_map(service)


@router.get("/laws/{service}")
async def law_definitions(service: str) -> dict[str, str]:
    """Return the plain definition of each of a protocol's laws, as Python source: `{law: source}`."""
    if service not in (*PROTOCOLS, *clients()):
        raise Refused("unknown-page", path=f"/api/laws/{service[:40]}")
    return definitions_of(service)
