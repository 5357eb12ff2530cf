"""Keeps the secrets of a room's real clients out of its run, and decides when its past is sealed again."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable

from msgspec.structs import replace

from app.rooms.room import Room
from app.sim.trace import Event
from app.zookeeper.resealing import reseal
from app.zookeeper.room_secrets import RealRequests, Secrets, TypedCommands, protections
from app.zookeeper.sealing import unsealed_result
from app.zookeeper.vault import Vault
from protocols.zookeeper.messages import Reply

RESEALING_SHARE = 0.2
"""The largest share of the time that is spent on sealing the past, for a client that sets many ACLs."""


class Guard:
    def __init__(self, room: Room, vault: Vault, resume: Callable[[], None]) -> None:
        self._room, self._secrets, self._resume = room, Secrets.of(room, vault), resume
        self._real = RealRequests(room, self._secrets)
        self.holds_requests = False
        """Whether real clients wait until the past is sealed, which ends with a call of `resume`."""
        self._timer: asyncio.TimerHandle | None = None
        self._earliest = 0.0

    def typed(self) -> TypedCommands:
        return TypedCommands(self._room, self._secrets)

    def seal(self, frame: bytes, is_alone: bool) -> bytes:
        """Return a real client's request as it may enter the run. `is_alone`: no other is under way."""
        if is_alone:
            self._real.pending.clear()
        known = len(self._secrets.ids)
        sealed = self._real.frame(frame)
        if len(self._secrets.ids) > known and self._may_have_typed_ids():
            self.holds_requests = True  # a typed ACL does not match the new id before both are sealed
            self._schedule()
        return sealed

    def unseal(self, reply: Reply) -> Reply:
        if reply.result is None:
            return reply
        return replace(reply, result=unsealed_result(self._secrets.vault, reply.result))

    def note(self, event: Event) -> None:
        """Seal the past if a server has just protected a znode, whose data was readable until then."""
        for rule, details in event.why:
            if rule == "apply" and details["op"].startswith("setACL "):
                path = details["op"].removeprefix("setACL ")
                if self._timer is None and True in protections(self._room.tree.current, path):
                    self._schedule()

    def reseal(self) -> None:
        self.close()
        begun = time.monotonic()
        try:
            reseal(self._room, self._secrets)
        finally:
            self._earliest = begun + (time.monotonic() - begun) / RESEALING_SHARE
            self.holds_requests = False

    def close(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None

    def _schedule(self) -> None:
        """Branches must not be replaced in the middle of a tick, so that happens in a later turn."""
        self.close()
        delay = 0 if self.holds_requests else self._earliest - time.monotonic()
        self._timer = asyncio.get_running_loop().call_later(max(0, delay), self._reseal_and_resume)

    def _reseal_and_resume(self) -> None:
        try:
            self.reseal()
        finally:
            self._resume()
            self._room.wake_pump()

    def _may_have_typed_ids(self) -> bool:
        lines = (branch.timeline for branch in self._room.tree if not branch.private)
        return any(line.origin or any("digest" in text for _, _, text in line.journal) for line in lines)
