"""`permessage-deflate` (RFC 7692) for many viewers who get the same messages, as an extension of websockets.

The stock extension compresses every message for every viewer. This one compresses only large messages, each
by itself, so that one result serves all viewers. So it does for messages that differ only near their end,
as the welcomes of a class that enters a room.
"""

import zlib
from collections.abc import Sequence
from functools import lru_cache

from websockets.extensions import Extension
from websockets.extensions.permessage_deflate import ServerPerMessageDeflateFactory
from websockets.frames import Frame, Opcode
from websockets.typing import ExtensionParameter

LARGE_BYTES = 1_000
"""A longer message is compressed: a room's first one, but few of those that follow."""
HUGE_BYTES = 500_000
"""A longer message is compressed less, and three times as fast, because all rooms wait meanwhile."""
TAIL_BYTES = 1_024
"""At the end of a message, between this many bytes and twice as many are compressed apart from the rest."""


class SharedDeflateFactory(ServerPerMessageDeflateFactory):
    def __init__(self) -> None:
        super().__init__(server_no_context_takeover=True, client_no_context_takeover=True)

    def process_request_params(  # type: ignore[override]
        self, params: Sequence[ExtensionParameter], accepted_extensions: Sequence[Extension]
    ) -> tuple[list[ExtensionParameter], Extension]:
        agreed, stock = super().process_request_params(params, accepted_extensions)
        window_bits = int(dict(agreed).get("server_max_window_bits") or zlib.MAX_WBITS)
        return agreed, SharedDeflate(stock, compresses=window_bits == zlib.MAX_WBITS)


class SharedDeflate(Extension):
    """A viewer that asks for a smaller window than the usual one gets its messages uncompressed."""

    def __init__(self, stock: Extension, compresses: bool) -> None:
        self.name = stock.name
        self._stock = stock
        self._compresses = compresses

    def decode(self, frame: Frame, *, max_size: int | None = None) -> Frame:
        return self._stock.decode(frame, max_size=max_size)

    def encode(self, frame: Frame) -> Frame:
        if len(frame.data) > LARGE_BYTES and self._compresses and frame.opcode is Opcode.TEXT and frame.fin:
            return Frame(Opcode.TEXT, _deflate_message(bytes(frame.data)), rsv1=True)
        return frame


def _deflate_message(message: bytes) -> bytes:
    """Compress a message as section 7.2.1 says: without the last four bytes of the empty block at its end."""
    cut = max(0, len(message) // TAIL_BYTES - 1) * TAIL_BYTES
    return b"".join(_deflate(part) for part in (message[:cut], message[cut:]) if part)[:-4]


@lru_cache(maxsize=8)
def _deflate(data: bytes) -> bytes:
    """Return blocks that end on a byte and are not the last ones, so that others can follow them."""
    compressor = zlib.compressobj(1 if len(data) > HUGE_BYTES else 6, wbits=-zlib.MAX_WBITS)
    return compressor.compress(data) + compressor.flush(zlib.Z_SYNC_FLUSH)
