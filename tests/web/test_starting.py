"""While rooms come back from the database: what waits, what is told so, and what answers as always."""

import asyncio
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from app.__main__ import main
from app.rooms.hub import Hub
from app.server.starting import Start
from app.storage.database import Database
from tests.serving import Served, serving, wait_until

HTML = {"Accept": "text/html"}


@pytest.fixture
def rooms_come_back() -> threading.Event:
    """Not before this is set."""
    return threading.Event()


@pytest.fixture
def waiting(monkeypatch: pytest.MonkeyPatch) -> list[float | None]:
    """For each request that has come too early, the seconds that it may wait."""
    found, wait = [], Start.wait_until_ready
    monkeypatch.setattr(Start, "wait_until_ready", lambda it, most: found.append(most) or wait(it, most))
    return found


@pytest.fixture
def starting(monkeypatch: pytest.MonkeyPatch, rooms_come_back: threading.Event) -> Iterator[Served]:
    keep_in = Hub.keep_in

    async def slowly(hub: Hub, database: Database) -> None:
        while not rooms_come_back.is_set():  # noqa: ASYNC110 — it is set by another thread
            await asyncio.sleep(0.01)
        await keep_in(hub, database)

    monkeypatch.setattr(Hub, "keep_in", slowly)
    monkeypatch.setattr("app.server.starting.SHORT", 0.01)
    with serving(ready=False) as served:
        yield served


def test_it_is_alive_and_not_ready(starting: Served) -> None:
    assert starting.http.get("/healthz").status_code == 200
    ready = starting.http.get("/readyz")
    assert (ready.status_code, ready.json()) == (503, {"status": "starting"})
    assert starting.http.get("/static/css/base.css").status_code == 200


@pytest.mark.parametrize(("lang", "sentence"), [("en", "The server is starting"), ("zh", "服务器正在启动")])
def test_a_page_says_so(starting: Served, lang: str, sentence: str) -> None:
    page = starting.http.get("/lessons", headers=HTML | {"Accept-Language": lang})
    assert (page.status_code, page.headers["retry-after"]) == (503, "1")
    assert sentence in page.text
    assert "default-src 'none'" in page.headers["content-security-policy"]
    assert starting.http.get("/lessons").json()["code"] == "starting"


def test_programs_and_sockets_wait(starting: Served, waiting: list, rooms_come_back: threading.Event) -> None:
    with ThreadPoolExecutor(2) as beside:
        made = beside.submit(starting.make)
        member = beside.submit(starting.enter)
        wait_until(lambda: waiting == [None, None])
        assert starting.http.get("/lessons").status_code == 503
        assert not made.done()
        assert not member.done()
        rooms_come_back.set()
        assert made.result()["id"] in starting.hub.rooms
        with member.result() as here:
            assert here.hear("welcome")["you"]["role"] == "driver"
    assert starting.http.get("/lessons").status_code == 200


def test_a_server_that_ends_before_it_is_ready_keeps_nobody_waiting(starting: Served, waiting: list) -> None:
    with ThreadPoolExecutor(1) as beside:
        asked = beside.submit(starting.http.get, "/api/rooms/live")
        wait_until(lambda: waiting == [None])
        starting.end()
        assert asked.result().status_code == 503


def test_a_start_that_fails_ends_the_server(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    async def failing(hub: Hub, database: Database) -> None:
        raise OSError("the disk has gone")

    monkeypatch.setattr(Hub, "keep_in", failing)
    monkeypatch.setenv("QUORUMSCOPE_PORT", "0")
    assert main(["serve"]) == 1
    assert "The server cannot start." in caplog.messages
