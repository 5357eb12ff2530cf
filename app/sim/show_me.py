"""Loads the claims from scenarios/show-me.toml. A claim is a statement from a distributed systems course,
with a scenario that demonstrates it. Each tab lists its claims under *Show me…*."""

from functools import cache
from typing import Literal

import msgspec

from app.resources import SCENARIOS
from app.sim.errors import Refused
from app.sim.scenario import Scenario, shipped_scenario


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
