"""A request's body, which may have been a file: text in an encoding that the command line reads."""

from __future__ import annotations

from starlette.requests import Request
from starlette.types import Message, Receive

from app.rendering.language import code_page
from app.sim.encoding import decode_text
from app.sim.errors import Refused
from app.sim.json_text import in_file
from app.sim.wellformed import check_message


async def in_utf8(request: Request) -> Receive:
    """Read the whole body, and give it in UTF-8 to whoever asks next. Raises Refused. A body that
    is sent as plain text is somebody's file, so its refusal does not speak of a request."""
    text = decode_text(await request.body(), f"{request.method} {request.scope['path']}", code_page(request))
    try:
        check_message(text)
    except Refused as refused:
        if request.headers.get("content-type") == "text/plain":
            raise in_file(refused) from None
        raise Refused("bad-request", where="body", detail=refused) from None
    parts: list[Message] = [{"type": "http.request", "body": text.encode()}]

    async def receive() -> Message:
        return parts.pop() if parts else await request.receive()

    return receive
