"""Which language a request is answered in, and which code page its files may have."""

from starlette.requests import HTTPConnection

from app.sim.encoding import code_page_of
from app.texts import Lang, pick


def language(connection: HTTPConnection) -> Lang:
    """Return the visitor's language: that of `?lang=`, else what the browser prefers."""
    return pick(connection.query_params.get("lang") or connection.headers.get("accept-language"))


def code_page(connection: HTTPConnection) -> str:
    """Return the further encoding that a file from this browser may have, or ""."""
    return code_page_of(connection.headers.get("accept-language", ""))
