"""Which compressions a request accepts (RFC 9110, section 12.5.3)."""

import gzip
import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import lru_cache, partial

from starlette.datastructures import Headers

WEIGHT = re.compile(r"q=(0(\.\d*)?|1(\.0*)?)")
MAX_SMALL_JSON_BYTES = 48_000
"""JSON up to this size, which includes a room's texts, is compressed with Brotli at its usual quality. That
takes about a millisecond for each kilobyte, and is done only once."""
MAX_BROTLI_JSON_BYTES = 300_000
QUICK_QUALITY = 6
"""The faster Brotli quality for JSON between the two sizes above, such as a lesson's recording."""

ENCODINGS: dict[str, Callable[[bytes], bytes]] = {"gzip": partial(gzip.compress, compresslevel=9, mtime=0)}
"""The compressions on offer, the best first."""
with suppress(ImportError):  # the extra `brotli`
    import brotli

    # Quality 11 saves another 2 %, and more than doubles the time for which the first visitor waits.
    ENCODINGS = {"br": partial(brotli.compress, quality=10), **ENCODINGS}


def accepted_encodings(headers: Headers, offered: Iterable[str]) -> list[str]:
    """Return those of `offered` that Accept-Encoding allows and does not rank below no compression. The most
    wanted comes first, and equals keep their order."""
    weights = _weights(",".join(headers.getlist("accept-encoding")))
    wanted = {name: weights.get(name, weights.get("*", 0)) for name in offered}
    allowed = (name for name, weight in wanted.items() if weight > 0 and weight >= weights.get("identity", 0))
    return sorted(allowed, key=lambda name: -wanted[name])


def compressed(
    headers: Headers, data: bytes, gzipped: bytes, media_type: str
) -> tuple[bytes, dict[str, str]]:
    """Return the data as the request accepts it best, and the header that says how it is compressed."""
    takes_brotli = media_type == "application/json" and len(data) <= MAX_BROTLI_JSON_BYTES
    for name in accepted_encodings(headers, ENCODINGS if takes_brotli else ["gzip"]):
        return gzipped if name == "gzip" else _with_brotli(data), {"Content-Encoding": name}
    return data, {}


@lru_cache(maxsize=256)
def _with_brotli(data: bytes) -> bytes:
    if len(data) > MAX_SMALL_JSON_BYTES:
        return bytes(brotli.compress(data, quality=QUICK_QUALITY))
    return ENCODINGS["br"](data)


def _weights(header: str) -> dict[str, float]:
    """Return the weight of each encoding that is named. One that cannot be read counts as 0."""
    weights = {}
    for offer in "".join(header.lower().split()).split(","):
        name, _, parameter = offer.partition(";")
        weight = WEIGHT.fullmatch(parameter or "q=1")
        weights["gzip" if name == "x-gzip" else name] = float(weight[1]) if weight else 0.0
    return weights
