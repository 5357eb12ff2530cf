"""Recorded runs that pages play without a room: a short one for each protocol, and the shipped scenarios.
Also the configuration of a protocol's first room."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from app.sim.config import ClusterConfig
from app.sim.config_parts import POINTING
from app.sim.describe import describe_services
from app.sim.expectations import end_of
from app.sim.scenario import famous, shipped_scenario
from app.sim.subject import picture_of_run
from app.sim.timeline import Timeline, origin_view
from app.sim.trace import encode
from protocols.registry import PROTOCOLS, clients_side, until_replaced

LONGEST = 1_200_000
"""Virtual microseconds: a minute on screen at the usual pace."""
MOST = 480
"""Events: some ten kilobytes on the wire."""
MOST_PLAYED = 5_000
"""Events of a scenario that a page plays."""
WIDEST = 7
"""Nodes that a small picture has room for."""


def first_config(service: str) -> ClusterConfig:
    """Return the configuration of a cluster in which the protocol has something to do: it follows the
    protocol's own script, or else a client works steadily."""
    steadily = {"script": [{"at": "30ms", "do": ["load c1 400ms"]}]} if takes_load(service) else {}
    return _cluster([service], {**steadily, **PROTOCOLS[service].room})


def first_room(service: str) -> ClusterConfig:
    """Return the configuration of a protocol's first room, where people watch. If the protocol has a demo,
    the demo begins at once, because it shows more than steady work does."""
    protocol = PROTOCOLS[service]
    return _cluster([service], protocol.room) if protocol.demo else first_config(service)


def takes_load(service: str) -> bool:
    """Return whether the service's clients can be told to work steadily."""
    asks = getattr(clients_side(service).actor, "asks", None)
    return asks in PROTOCOLS[service].actor.messages


def side_by_side(*services: str) -> ClusterConfig:
    """Return a cluster with several protocols on the same machines, busy when one of these crashes and comes
    back."""
    script = [
        {"at": "30ms", "do": [f"load c1 400ms on {service}" for service in services]},
        {"at": "475ms", "do": ["crash n1"]},
        {"at": "1400ms", "do": ["restart n1"]},
    ]
    return _cluster(list(services), {"script": script})


def _cluster(services: list[str], room: Mapping[str, Any]) -> ClusterConfig:
    return ClusterConfig.model_validate({"services": services, "seed": 7, **room})


def preview_config(service: str) -> ClusterConfig:
    """Return the configuration that a protocol's preview plays: that of the first shipped scenario of this
    protocol alone, without mutants."""
    for scenario in famous():
        config = scenario.config
        if config.services == [service] and not config.mutants and len(config.nodes) <= WIDEST:
            return config
    return first_config(service)


@until_replaced
@lru_cache(maxsize=64)
def preview(service: str) -> bytes:
    """Return the beginning of a protocol's preview as JSON."""
    return _run(preview_config(service), LONGEST, MOST)


@lru_cache(maxsize=64)
def scenario_run(name: str) -> bytes:
    """Return the run of a shipped scenario as JSON, up to the largest number of events that a page plays."""
    return full_run(shipped_scenario(name).config)


def full_run(config: ClusterConfig) -> bytes:
    """Return the run of any configuration that has a script, in the same form as `scenario_run`."""
    return _run(config, end_of(config), MOST_PLAYED)


def _run(config: ClusterConfig, until: int, most: int) -> bytes:
    """Run a configuration and return as JSON the descriptions of its services, the view before the first
    event, and the events."""
    line = Timeline(config)
    line.advance(until, most)
    events = line.events(1, most)
    fields = {
        "services": describe_services(config),
        "view": origin_view(config),
        "events": events,
        "now": events[-1].time,
        "speed": config.speed,
    }
    if picture := picture_of_run(config):
        fields["picture"] = picture
    needed = {PROTOCOLS[service].needs for service in config.services}
    if len(compared := [service for service in config.services if service not in needed]) == 2:
        fields["pair"] = compared
    if directing := directing_steps(config):
        fields["script"] = directing
    return encode(fields)


def directing_steps(config: ClusterConfig) -> list[dict[str, Any]]:
    """Return the script's steps that control what the picture shows: those with `point`, `topics` or
    `rest`."""
    directing = (step for step in config.script if step.point is not None or step.topics or step.rest)
    return [step.model_dump(include={"say", *POINTING}) for step in directing]
