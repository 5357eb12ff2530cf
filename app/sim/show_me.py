"""Loads the claims from scenarios/show-me.toml. A claim is a statement from a distributed systems course,
with a scenario that demonstrates it. Each tab lists its claims under *Show me…*."""

from functools import cache
from typing import Literal

import msgspec

from app.resources import SCENARIOS
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.scenario import Scenario, shipped_scenario
from app.sim.timeline import Timeline


class Claim(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    name: str
    """The name of the claim's scenario."""
    tab: Literal["2pc", "3pc", "paxos", "raft", "zab", "znodes", "nwr"]
    lesson: str
    names: tuple[str, ...]
    """Other names that courses use for the claim, in any language."""

    @property
    def scenario(self) -> Scenario:
        return shipped_scenario(self.name)

    @property
    def address(self) -> str:
        return f"/show/{self.name}"


@cache
def claims() -> dict[str, Claim]:
    """Return all claims by name, in the order in which *Show me…* lists them."""
    tables = msgspec.toml.decode((SCENARIOS / "show-me.toml").read_bytes())
    return {name: msgspec.convert({"name": name, **table}, Claim) for name, table in tables.items()}


def claim_called(name: str) -> Claim:
    """Return the claim of that name. Raises Refused if there is none."""
    if name not in claims():
        raise Refused("unknown-page", path=f"/show/{name[:60]}")
    return claims()[name]


def claim_after(claim: Claim) -> Claim | None:
    """Return the next claim of the same tab, or None after its last."""
    of_tab = [it for it in claims().values() if it.tab == claim.tab]
    return next(iter(of_tab[of_tab.index(claim) + 1 :]), None)


def at_first_sentence(config: ClusterConfig, keep_events: int) -> Timeline:
    """Return a new run of a claim at its first sentence. What comes before only sets the scene."""
    line = Timeline(config, keep_events)
    has_spoken = any(event.kind == "say" for event in line.events(1, line.head))
    if not has_spoken and any(step.say for step in config.script):
        line.step(lambda event: event.kind == "say")
    line.advance(line.time)
    return line
