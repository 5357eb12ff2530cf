"""What of a room survives a crash of the server."""

from __future__ import annotations

import hashlib
import hmac
import json
import secrets
import time
from collections.abc import Collection
from dataclasses import dataclass, field
from functools import cached_property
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
    tree: Tree
    token_hash: bytes
    """Of the token that drives the room; the token itself is not written down."""
    life: str = field(default_factory=new_life_id)
    """Another one says that the room's history is not the one that pages have seen."""
    last_used: float = field(default_factory=time.monotonic)

    @classmethod
    def begin(cls, id: str, title: dict[str, str], first: Timeline, token: str, max_branches: int) -> Record:
        """Return the record of a new room with one branch."""
        return cls(id, title, first.config, Tree(Branch("b1", first), max_branches), hash_token(token))

    @cached_property
    def services(self) -> dict[str, Any]:
        return describe_services(self.config)

    def proves(self, token: str | None) -> bool:
        return token is not None and hmac.compare_digest(hash_token(token), self.token_hash)

    def touch(self) -> None:
        """Note that the room is used just now."""
        self.last_used = time.monotonic()

    def describe(self, mine: bool, services: Collection[str] = ()) -> dict[str, Any]:
        """Describe the room for a visitor, who drives it if it is `mine`: with these services and their
        clients, or with all if none of them runs here."""
        wanted = {name: it for name, it in self.services.items() if {name, it.get("server")} & {*services}}
        return {
            "id": self.id,
            "life": self.life,
            "title": self.title,
            "config": json.loads(self.config.text),
            "services": wanted or self.services,
            "mine": mine,
        }
