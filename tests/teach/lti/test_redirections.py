"""Only addresses that the operator has named are asked: where an answer leads elsewhere, nobody follows."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler

import pytest

from app.teach.lti.keys import client
from tests.serving import PlainServer

pytestmark = pytest.mark.anyio


class Leads(BaseHTTPRequestHandler):
    """From /away to another address of this server, which notes who comes."""

    came: list[str]

    def log_message(self, *_: object) -> None: ...

    def do_GET(self) -> None:
        self.came.append(self.path)
        self.send_response(302 if self.path == "/away" else 200)
        self.send_header("Location", "/elsewhere")
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_POST = do_GET


@pytest.fixture
def leading() -> Iterator[str]:
    Leads.came = []
    server = PlainServer(("127.0.0.1", 0), Leads)
    thread = threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True)
    thread.start()
    yield f"http://127.0.0.1:{server.server_port}/away"
    server.shutdown()
    server.server_close()
    thread.join()


async def test_a_redirection_of_a_platform_is_followed_by_nobody(leading: str) -> None:
    async with client() as web:
        for answer in (await web.get(leading), await web.post(leading, content=b"")):
            assert answer.status_code == 302
    assert Leads.came == ["/away", "/away"]
