"""Keeps a room's secrets out of its run, and closes its gate while they are sealed in its past."""

from __future__ import annotations

import time
from collections.abc import Hashable, Sequence

from msgspec.structs import replace

from app.rooms.branch import Branch
from app.rooms.room import Room
from app.sim.trace import Event
from app.zookeeper import SERVICE
from app.zookeeper.room_secrets import RealRequests, Secrets, TypedCommands, protections
from app.zookeeper.sealing import unsealed_result, without_sequence
from app.zookeeper.sealing_job import SealingJob, Stage
from app.zookeeper.vault import Vault
from protocols.zookeeper.messages import Reply

SLOWED_SECONDS = 0.05
"""Between two requests of real clients, while a job catches up with them."""


def guard_of(room: Room, vault: Vault) -> Guard:
    """Return the room's guard, which it gets when it first needs one."""
    if not isinstance(room.gate.guard, Guard):
        room.gate.guard = Guard(room, vault)
    return room.gate.guard


class Guard:
    def __init__(self, room: Room, vault: Vault) -> None:
        self._room, self._secrets = room, Secrets(vault)
        self._job: SealingJob | None = None
        self._last_admitted: dict[Hashable, float] = {}
        for config in (room.config, *(it.timeline.config for it in room.tree)):
            self._secrets.note_public(text for step in config.script for text in step.do)
            if super_id := config.options.get(SERVICE, {}).get("superDigest"):
                self._secrets.public_ids.add(str(super_id))

    # -- what enters the run ---------------------------------------------------------------------------------

    def note_public_ids(self) -> None:
        """Note the ids of a lesson's or a link's commands, so that a login matches their ACLs."""
        if self._job is None:
            lines = (it.timeline for it in self._room.tree if not it.private)
            self._secrets.note_public(text for line in lines for _, _, text in line.journal)

    def typed(self, branch: Branch, is_in_past: bool) -> TypedCommands:
        self.note_public_ids()
        return TypedCommands(branch, self._secrets, is_in_past)

    def seal(self, frame: bytes) -> bytes:
        """Return a real client's request as it may enter the run now."""
        return RealRequests(self._room.tree.current, self._secrets).frame(frame)

    def unseal(self, reply: Reply) -> Reply:
        if reply.result is None:
            return reply
        return replace(reply, result=unsealed_result(self._secrets.vault, reply.result))

    @property
    def delays_requests(self) -> bool:
        return self._job is not None and self._job.stage is not Stage.SEALING

    def admit(self, connection: Hashable) -> bool:
        """Return whether the next request of a real client may enter the run now."""
        if self._job is None or self._job.stage is not Stage.CATCHING_UP:
            return not self.delays_requests
        now, last = time.monotonic(), self._last_admitted
        if connection in last and now - last[connection] < SLOWED_SECONDS * len(last):
            return False
        last[connection] = now
        return True

    # -- the past --------------------------------------------------------------------------------------------

    def seal_stored_run(self) -> None:
        """Seal a room that has come from the database: an earlier release, or a crash, may have left secrets
        readable."""
        self._begin_job(Stage.LOADING)

    def inspect(self, events: Sequence[Event]) -> None:
        """Seal the past of each znode that a server has just protected."""
        for event in events:
            for rule, details in event.why if event.service == SERVICE else ():
                if rule == "apply" and details["op"].startswith("setACL "):
                    self._note_new_acl(details["op"].removeprefix("setACL "))

    def _note_new_acl(self, path: str) -> None:
        """Do not ask only the trees: the same events may have deleted or opened the znode again."""
        secrets, name = self._secrets, without_sequence(path)
        if name not in secrets.sealed_paths and (
            secrets.may_have_been_protected(path) or True in protections(self._room.tree.current, path)
        ):
            secrets.note_sealed({name})
            (self._job or self._begin_job(Stage.SEALING)).add_path(name)

    def _begin_job(self, stage: Stage) -> SealingJob:
        job = self._job = SealingJob(self._room, self._secrets, stage)
        self._room.gate.close_during(self._run(job))
        return job

    async def _run(self, job: SealingJob) -> bool:
        has_changed = await job.run()
        self._job = None
        self._last_admitted.clear()
        return has_changed

    def on_end(self) -> None:
        if self._job is not None:
            self._job.end()
