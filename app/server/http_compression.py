"""Compresses HTTP responses, with headers that tell the encodings apart."""

from starlette.datastructures import MutableHeaders
from starlette.middleware.gzip import DEFAULT_EXCLUDED_CONTENT_TYPES, GZipMiddleware
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from app.rendering.encodings import ENCODINGS, accepted_encodings

PACKED = (*DEFAULT_EXCLUDED_CONTENT_TYPES, "application/octet-stream", "application/x-xz")
"""What is not compressed again."""


class Compression:
    """Starlette's middleware looks only for the word `gzip`, so it is given just the accepted encodings."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = GZipMiddleware(app, minimum_size=1000, compresslevel=6, exclude_content_types=PACKED)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        request = MutableHeaders(scope=scope)
        accepted = accepted_encodings(request, ENCODINGS)
        # The weights keep the order for whoever reads the header next.
        request["accept-encoding"] = ",".join(f"{name};q=0.{9 - n}" for n, name in enumerate(accepted))

        async def send_labelled(message: Message) -> None:
            if message["type"] == "http.response.start":
                _label(MutableHeaders(scope=message), may_be_compressed=bool(accepted))
            await send(message)

        await self._app(scope, receive, send_labelled)


def _label(headers: MutableHeaders, may_be_compressed: bool) -> None:
    """Keep a strong ETag and byte ranges for the uncompressed bytes only. The request decides whether the tag
    is weak, because a 304 needs the tag of its 200, and has no Content-Encoding."""
    if "content-encoding" in headers:
        del headers["accept-ranges"]
    if tag := headers.get("etag"):
        if may_be_compressed:
            headers["etag"] = f"W/{tag.removeprefix('W/')}"
        if "accept-encoding" not in headers.get("vary", "").lower():
            headers.add_vary_header("Accept-Encoding")
