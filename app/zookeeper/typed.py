"""What people type into the ZooKeeper shell and explorer, on its way into a room's journal."""

from __future__ import annotations

from contextlib import suppress
from functools import partial

from app.rooms import wire
from app.rooms.room import Room
from app.rooms.viewer import Viewer
from app.sim.commands import Tell
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.zookeeper.sealing import Sealer, sealed_marks
from protocols.zookeeper.shell import corrected


def as_meant(text: str) -> str:
    """Return a command as it is, but a line of the shell that needs correcting with the order `zk-pasted`."""
    if " zk " in text:
        with suppress(Refused):  # the room says why
            command = parse(text)
            if isinstance(command, Tell) and command.order == "zk" and corrected(command.args[0])[1]:
                return str(command.model_copy(update={"order": "zk-pasted"}))
    return text


def typed_sealer(room: Room) -> Sealer | None:
    """Return what seals real clients' secrets in a driver's commands, if the room has had such clients."""
    if not room.clock.external:
        return None
    from app.zookeeper.room_gateway import RoomGateway

    return next((it.guard.typed() for it in room.clock.external if isinstance(it, RoomGateway)), None)


def drivers_command(room: Room, text: str) -> str:
    """Return a driver's command as a room is to take it."""
    sealer = typed_sealer(room)
    return as_meant(sealer.command(text) if sealer else text)


def prepare_request(room: Room, viewer: Viewer, request: wire.Request) -> None:
    """Correct the commands in a viewer's request, and seal the secrets in a driver's. Sealing a
    visitor's would tell them whether they have guessed one."""
    if isinstance(request, wire.Command):
        prepare = partial(drivers_command, room) if viewer.drives else as_meant
        request.text = prepare(request.text)
        request.also = request.also and tuple(map(prepare, request.also))
        request.before = tuple(map(prepare, request.before))
    marked = request.action if isinstance(request, wire.Command) else request
    if viewer.drives and isinstance(marked, wire.Press | wire.Arrange | wire.Undo) and marked.marks:
        sealer = typed_sealer(room)
        marked.marks = sealed_marks(marked.marks, sealer) if sealer else marked.marks
