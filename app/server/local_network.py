"""Serving a class in the room: phones in the same network reach this computer at its address there."""

from __future__ import annotations

import socket

from app.own_address import own_address
from app.server.uvicorn_server import listen
from app.settings import EVERYWHERE, Settings


def listen_to_network(settings: Settings, address: str) -> tuple[socket.socket, Settings]:
    """Listen to other computers, too; links for people begin with that address, or for "" with the one that
    is found. What a setting says of either holds. Raises CannotListen and NoNetwork."""
    if not address and not settings.public_url:
        address = own_address()
    if "host" not in settings.model_fields_set:
        settings = settings.model_copy(update={"host": EVERYWHERE[0]})
    sock = listen(settings)
    if not settings.public_url:
        settings = settings.model_copy(update={"public_url": f"http://{address}:{sock.getsockname()[1]}"})
    return sock, settings
