"""What people type into the ZooKeeper shell and explorer, on its way into a room's journal."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cache
from typing import TYPE_CHECKING

from app.rooms import wire
from app.rooms.branch import Branch
from app.rooms.room import Room
from app.rooms.viewer import Viewer
from app.sim.commands import Tell
from app.sim.encoding import IN_BROWSER
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.zookeeper import SERVICE
from app.zookeeper.sealing import TOLD, Sealer, sealed_marks
from app.zookeeper.vault import Vault
from protocols.zookeeper.shell import corrected

if TYPE_CHECKING:
    from app.zookeeper.guard import Guard


def as_meant(text: str) -> str:
    """Return a command as it is, but a line of the shell that needs correcting with the order `zk-pasted`."""
    if " zk " in text:
        with suppress(Refused):  # the room says why
            command = parse(text)
            if isinstance(command, Tell) and command.order == "zk" and corrected(command.args[0])[1]:
                return str(command.model_copy(update={"order": "zk-pasted"}))
    return text


def guard_if_needed(room: Room, vault: Vault) -> Guard | None:
    """Return the guard of a room that runs ZooKeeper. A room in a browser has no viewers, and no cipher."""
    if IN_BROWSER or SERVICE not in room.config.services:
        return None
    from app.zookeeper.guard import guard_of

    return guard_of(room, vault.for_room(room.id))


def drivers_commands(room: Room, vault: Vault, branch: Branch, at: wire.At | None) -> Callable[[str], str]:
    """Return a function that corrects and seals the commands of one request of a driver."""
    is_in_past = at is not None and (at.branch, at.seq) != (branch.id, branch.timeline.head)

    @cache
    def sealer() -> Sealer | None:
        guard = guard_if_needed(room, vault)
        return guard.typed(branch, is_in_past) if guard else None

    def prepare(text: str) -> str:
        found = sealer() if TOLD.match(text) else None
        return as_meant(found.command(text) if found else text)

    return prepare


def prepare_request(room: Room, viewer: Viewer, request: wire.Request, vault: Vault) -> None:
    """Correct the commands in a viewer's request, and seal the secrets in a driver's. Sealing a
    visitor's would tell them whether they have guessed one."""
    at = request.at if isinstance(request, wire.Command | wire.Ahead) else None
    branch = room.audience.branch_shown_to(viewer)
    prepare = drivers_commands(room, vault, branch, at) if viewer.drives else as_meant
    match request:
        case wire.Command():
            request.before = tuple(map(prepare, request.before))
            request.text = prepare(request.text)
            request.also = request.also and tuple(map(prepare, request.also))
        case wire.Will() | wire.Ahead():
            request.commands = tuple(map(prepare, request.commands))
    for marked in _with_marks(request) if viewer.drives else ():
        if marked.marks:
            marked.marks = sealed_marks(marked.marks, prepare)


def _with_marks(request: wire.Request) -> Sequence[wire.Press | wire.Arrange | wire.Undo | wire.PastAction]:
    match request:
        case wire.Command() | wire.Return() | wire.StartOver() if request.action is not None:
            return [request.action]
        case wire.Arrange() | wire.Undo():
            return [request]
        case wire.Adopt():
            return request.actions
    return []
