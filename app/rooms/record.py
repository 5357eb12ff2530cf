"""What of a room survives a crash of the server."""

import hashlib
import hmac
import json
import secrets
import time
from collections.abc import Collection
from dataclasses import dataclass, field
from typing import Any

from app.rooms.branch import Branch
from app.rooms.tree import Tree
from app.sim.config import ClusterConfig
from app.sim.describe import describe_services
from app.sim.timeline import Timeline


def hash_token(token: str) -> bytes:
    """Return the token's hash. Tokens are long and random: nobody finds one again from its hash."""
    return hashlib.sha256(token.encode()).digest()


def new_life_id() -> str:
    return secrets.token_hex(6)


@dataclass
class Record:
    id: str
    title: dict[str, str]
    config: ClusterConfig
    """What a fresh branch begins with. After an upgrade, the live room's branches may have an earlier one,
    with the same machines and services."""
    tree: Tree
    token_hash: bytes
    """Of the token that drives the room; the token itself is not written down."""
    life: str = field(default_factory=new_life_id)
    """Another one says that the room's history is not the one that pages have seen."""
    last_used: float = field(default_factory=time.monotonic)
    _described: dict[str, dict[str, Any]] = field(default_factory=dict, init=False)

    @classmethod
    def begin(cls, id: str, title: dict[str, str], first: Timeline, token: str, max_branches: int) -> Record:
        """Return the record of a new room with one branch."""
        return cls(id, title, first.config, Tree(Branch("b1", first), max_branches), hash_token(token))

    @property
    def services(self) -> dict[str, Any]:
        return self._services_of(self.config)

    def _services_of(self, config: ClusterConfig) -> dict[str, Any]:
        if config.text not in self._described:
            self._described[config.text] = describe_services(config)
        return self._described[config.text]

    def proves(self, token: str | None) -> bool:
        return token is not None and hmac.compare_digest(hash_token(token), self.token_hash)

    def touch(self) -> None:
        """Note that the room is used just now."""
        self.last_used = time.monotonic()

    def describe(self, branch: Branch, mine: bool, services: Collection[str] = ()) -> dict[str, Any]:
        """Describe the room for a viewer of that branch, who drives it if it is `mine`: with these services
        and their clients, or with all if none of them runs here."""
        config = branch.timeline.config
        described = self._services_of(config)
        wanted = {name: it for name, it in described.items() if {name, it.get("server")} & {*services}}
        return {
            "id": self.id,
            "life": self.life,
            "title": self.title,
            "config": json.loads(config.text),
            "services": wanted or described,
            "mine": mine,
        }
