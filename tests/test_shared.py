"""Several servers with one PostgreSQL: any of them answers, and a room runs on one of them alone."""

import asyncio
import base64
import json
import re
import signal
import socket
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import httpx
import pytest
from websockets.exceptions import ConnectionClosed, InvalidHandshake

from app.teach.classes.session import Session
from tests.postgresql import Postgresql
from tests.proxies import running_nginx
from tests.serving import PATIENCE, Member, Served, http_client, serving, wait_until
from tests.storage.cable import Cable
from tests.teach.classes.held import Browser
from tests.test_killed import LOAD, ROOT, Process, five_free_ports, process

COME_AGAIN = 1012
PICTURE = re.compile(r'<div class="first-picture.*?</svg>.*?</div></div>', re.DOTALL)
"""A page has it if it is drawn in time."""


@contextmanager
def servers(database: str, count: int = 2, **settings: Any) -> Iterator[list[Served]]:
    """Long leases: on a busy machine a server may not be heard of for a while."""
    chosen = {"database": database, "lease_seconds": 60, "live": False} | settings
    with ExitStack() as running:
        yield [running.enter_context(serving(**chosen)) for _ in range(count)]


@pytest.fixture(scope="module")
def two(postgresql: Postgresql) -> Iterator[list[Served]]:
    with servers(postgresql.new_database()) as running:
        yield running


def patiently(ask: Callable[[], Any]) -> Any:
    """Asked again, as a page does, until it is answered."""
    end = time.monotonic() + PATIENCE
    while True:
        try:
            return ask()
        except AssertionError, ConnectionClosed, OSError, httpx.TransportError:
            if time.monotonic() > end:
                raise
            time.sleep(0.1)


def until_closed(member: Member) -> tuple[list[dict[str, Any]], int]:
    """What it is still told, and the code with which it is sent away."""
    messages = []
    try:
        while True:
            messages.append(json.loads(member.socket.recv(PATIENCE)))
    except ConnectionClosed as closed:
        return messages, closed.rcvd.code if closed.rcvd else 0


def test_any_server_answers_for_a_room(two: list[Served]) -> None:
    here, there = two
    made = here.make()
    assert made["id"] in here.hub.rooms
    path = f"/api/rooms/{made['id']}"
    with here.enter(made["id"]) as direct, there.enter(made["id"], token=made["token"]) as passed_on:
        assert passed_on.hear("welcome")["room"]["mine"]
        assert passed_on.ask("command", text="crash n2")["type"] == "ok"
        while not any("crash n2" in str(event) for event in direct.hear("events")["events"]):
            pass
        owned = {"Authorization": f"Bearer {made['token']}"}
        owned["Expect"] = "100-continue"  # as curl says before a large body
        answer = there.http.post(f"{path}/commands", json={"text": "crash n3"}, headers=owned)
        assert answer.json()["kept"]
        assert passed_on.ask("transport", action="pause")["type"] == "ok"
    for way in (path, f"{path}/branches/b1/trace.json", made["url"]):
        answers = [server.http.get(way) for server in two]
        assert answers[0].status_code == answers[1].status_code == 200
        # A page's preview names the address that was asked.
        texts = [it.text.replace(server.address, "") for server, it in zip(two, answers, strict=True)]
        assert len({"".join(PICTURE.sub("", text).split()) for text in texts}) == 1
        assert answers[0].headers["content-type"] == answers[1].headers["content-type"]
    assert made["id"] not in there.hub.rooms
    assert [server.http.get("/api/rooms/nowhere").status_code for server in two] == [404, 404]


def test_a_full_server_makes_rooms_elsewhere(postgresql: Postgresql) -> None:
    with servers(postgresql.new_database(), max_rooms=3) as (here, there), ExitStack() as watching:
        made = []
        while len(here.hub.rooms) + len(there.hub.rooms) < 6:
            made.append(patiently(lambda: here.make())["id"])
            watching.enter_context(here.enter(made[-1])).hear("welcome")
        assert all(here.http.get(f"/api/rooms/{id}").status_code == 200 for id in made)


def test_any_server_answers_over_plain_http(two: list[Served]) -> None:
    here, there = two
    made = here.make()
    with there.http.stream("GET", f"/sse/rooms/{made['id']}") as stream:
        lines = stream.iter_lines()
        name = next(line for line in lines if line.startswith("data: ")).removeprefix("data: ")
        for server, message in ((there, '{"type":"hello","version":1}'), (here, '{"type":"fork","id":1}')):
            assert server.http.post(f"/sse/{name}", content=message).status_code == 204
        assert next(line for line in lines if '"type":"ok"' in line)


def test_any_server_answers_for_a_class(two: list[Served]) -> None:
    here, there = two
    made = here.make()
    owned = {"Authorization": f"Bearer {made['token']}"}
    held = here.http.post("/api/classes", json={"room": made["id"]}, headers=owned).json()
    seat = there.http.post("/api/join", json={"code": held["code"], "name": "Ada"})
    assert (seat.status_code, seat.json()["name"]) == (201, "Ada")
    cookies = {"Cookie": "; ".join(f"{name}={value}" for name, value in seat.cookies.items())}
    with there.enter(held["id"], at="classes", role="student", headers=cookies) as student:
        assert student.hear("you")["name"] == "Ada"
    assert there.http.get(held["url"], headers=cookies).status_code == 200
    assert not there.classes.sessions


def test_only_another_server_may_say_for_whom_it_asks(two: list[Served]) -> None:
    here = two[0]
    ((secret,),) = here.work(here.database.read("SELECT value FROM secrets WHERE name = 'servers'"))
    for said, address in (("wrong", "127.0.0.1"), (secret, "203.0.113.9")):
        headers = {"X-Quorumscope-Passed-On": f"{said} https 203.0.113.9"}
        made = here.http.post("/api/rooms", json={"config": {}}, headers=headers).json()
        assert here.hub.rooms[made["id"]].audience.driver_addresses == {address}


@contextmanager
def nginx(folder: Path, upstreams: list[str]) -> Iterator[str]:
    """With the configuration that we ship, before these HOST:PORT."""
    text = (ROOT / "deploy/nginx.conf").read_text(encoding="utf-8")
    text = re.sub(r"server three:8000.*?;", "", text)
    for name, upstream in zip(("one:8000", "two:8000"), upstreams, strict=True):
        text = text.replace(name, upstream)
    with running_nginx(folder, text) as address:
        yield address


def fall_asleep(server: Served, room: str) -> None:
    """Then it is anybody's."""
    server.inside(lambda: server.hub._sleep(server.hub.rooms[room]))
    server.work(server.database.wait_until_settled(server.database.last_write))


def place_of(server: Served) -> str:
    return server.address.removeprefix("http://")


needs_nginx = pytest.mark.needs("nginx")


@needs_nginx
def test_behind_nginx_a_room_is_asked_for_at_one_server(two: list[Served], tmp_path: Path) -> None:
    with (
        nginx(tmp_path, list(map(place_of, two))) as address,
        httpx.Client(base_url=address, timeout=PATIENCE) as http,
    ):
        patiently(lambda: http.get("/healthz"))
        used: set[str] = set()
        tried = 0
        while tried < 4 or (len(used) < 2 and tried < 40):  # chance decides where each is
            tried += 1
            made = two[0].make()
            fall_asleep(two[0], made["id"])
            assert http.get(f"/api/rooms/{made['id']}").status_code == 200
            owner = next(server for server in two if made["id"] in server.hub.rooms)
            fall_asleep(owner, made["id"])
            with Member(address, made["id"], token=made["token"]) as member:
                assert member.ask("command", text="crash n1")["type"] == "ok"
            assert made["id"] in owner.hub.rooms
            used.add(owner.address)
        assert len(used) == 2, "and rooms are spread"


@pytest.mark.ci
@needs_nginx
def test_behind_nginx_a_server_that_stands_still_keeps_nobody_waiting(tmp_path: Path) -> None:
    """It takes connections, and says nothing."""
    with serving() as here, socket.create_server(("127.0.0.1", 0)) as silent:
        places = [f"127.0.0.1:{silent.getsockname()[1]}", place_of(here)]
        with nginx(tmp_path, places) as address, http_client(address) as http:
            patiently(lambda: http.get("/healthz"))
            for _ in range(8):  # some belong to the silent one
                made = http.post("/api/rooms", json={"config": {}}).json()
                assert http.get(f"/api/rooms/{made['id']}").status_code == 200
                with Member(address, made["id"], token=made["token"]) as member:
                    assert member.ask("command", text="crash n1")["type"] == "ok"


class Slow(BaseHTTPRequestHandler):
    """It takes longer than nginx waits for a sign of life."""

    def do_GET(self) -> None:
        time.sleep(2.5)
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()


@pytest.mark.ci
@needs_nginx
def test_behind_nginx_busy_servers_are_waited_for(tmp_path: Path) -> None:
    """None is left out where all are slow, as when a whole school comes at once."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Slow) as slow:
        threading.Thread(target=slow.serve_forever, daemon=True).start()
        place = f"127.0.0.1:{slow.server_port}"
        with nginx(tmp_path, [place, place]) as address:
            patiently(lambda: httpx.get(f"{address}/api/rooms/a", timeout=PATIENCE))
            with ThreadPoolExecutor() as pool:
                urls = (address + path for path in ("/api/rooms/a", "/api/rooms/b", "/static/x.js"))
                assert set(pool.map(lambda url: httpx.get(url, timeout=PATIENCE).status_code, urls)) == {200}
        slow.shutdown()


@pytest.mark.ci
@needs_nginx
def test_behind_nginx_a_page_waits_for_the_first_server(tmp_path: Path) -> None:
    """As after a reboot."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        nobody = f"127.0.0.1:{free.getsockname()[1]}"
    with nginx(tmp_path, [nobody, nobody]) as address:
        answer = patiently(lambda: httpx.get(f"{address}/live", timeout=PATIENCE))
    assert answer.status_code == 503
    assert 'http-equiv="refresh"' in answer.text


@needs_nginx
def test_behind_nginx_the_server_says_what_is_too_large_and_knows_of_tls(tmp_path: Path) -> None:
    with serving() as here, nginx(tmp_path, [place_of(here)] * 2) as address:
        patiently(lambda: httpx.get(f"{address}/healthz", timeout=PATIENCE))
        for size, code in ((900_000, "lesson-refused"), (3_000_000, "too-large")):
            packed = base64.b64encode(bytes(size)).decode()
            refused = httpx.post(f"{address}/api/lessons", json={"zip": packed}, timeout=PATIENCE)
            assert refused.json()["code"] == code
        assert httpx.get(f"{address}/metrics", timeout=PATIENCE).status_code == 404
        made = here.make()
        owned = {"Authorization": f"Bearer {made['token']}", "X-Forwarded-Proto": "https"}
        opened = httpx.post(
            f"{address}/api/classes", json={"room": made["id"]}, headers=owned, timeout=PATIENCE
        )
        assert "Secure" in opened.headers["set-cookie"], "another proxy in front of this one has seen to TLS"


def began(session: Session) -> str:
    return session.class_facts.room


def now_in(session: Session) -> str:
    return session.state.room


def test_a_server_that_ends_hands_its_rooms_over(postgresql: Postgresql) -> None:
    with servers(postgresql.new_database(), count=1, live=True) as (stays,):
        with serving(database=stays.hub.settings.database, lease_seconds=60) as ends:
            made = ends.make(config=LOAD)
            live = next(server for server in (stays, ends) if "live" in server.hub.rooms)
            assert live is stays
            with ends.enter(made["id"], token=made["token"]) as member:
                for n in range(20):
                    assert member.ask("command", text=f"request c1 put x {n}")["type"] == "ok"
                parts = [{"kind": "scenario", "minutes": 5, "scenario": "10-leader-crash"}] * 2
                plan = {"version": 1, "title": {"en": "Two rooms"}, "parts": parts}
                lead = Browser(ends)
                held = lead.post("classes", plan=plan)["id"]
                lead.jump(held, 1)
                first, second = (f(ends.classes.sessions[held]) for f in (began, now_in))
                assert first != second
                ends.end()
                assert until_closed(member)[1] == COME_AGAIN
        assert stays.http.get(f"/api/rooms/{second}").status_code == 200
        assert stays.classes.sessions[held].room is stays.hub.rooms[second], "the class has come with it"
        journal = stays.http.get(f"/api/rooms/{made['id']}/branches/b1/journal").json()["commands"]
        assert [text for _, _, text in journal] == [f"request c1 put x {n}" for n in range(20)]


class Steady(threading.Thread):
    """Gives one command after the other to whichever of the servers it reaches."""

    def __init__(self, servers: list[Served], made: dict[str, Any]) -> None:
        super().__init__(daemon=True)
        self.servers, self.made = servers, made
        self.acknowledged: list[str] = []
        self.over = False

    def run(self) -> None:
        while not self.over:
            with suppress(ConnectionClosed, InvalidHandshake, OSError, TimeoutError):
                address = self.servers[0].address
                with Member(address, self.made["id"], token=self.made["token"]) as member:
                    while not self.over:
                        text = f"request c1 put x {time.monotonic_ns()}"
                        if member.ask("command", text=text)["type"] == "ok":
                            self.acknowledged.append(text)

    def goes_on(self) -> None:
        """Ten more are acknowledged."""
        wanted = len(self.acknowledged) + 10
        wait_until(lambda: len(self.acknowledged) >= wanted)


@pytest.mark.ci
def test_all_servers_are_replaced_while_somebody_works(postgresql: Postgresql) -> None:
    chosen: dict[str, Any] = {"database": postgresql.new_database(), "lease_seconds": 60, "live": False}
    with ExitStack() as first, ExitStack() as second, ExitStack() as third, ExitStack() as fourth:
        running = [stack.enter_context(serving(**chosen)) for stack in (first, second)]
        worker = Steady(running, running[0].make(config=LOAD))
        worker.start()
        for old, new in ((first, third), (second, fourth)):
            worker.goes_on()
            running.append(new.enter_context(serving(**chosen)))
            old.close()
            del running[0]
        worker.goes_on()
        worker.over = True
        worker.join(PATIENCE)
        journal = told(running[0], worker.made["id"])
        assert [text for text in journal if text in worker.acknowledged] == worker.acknowledged


def told(server: Process | Served, room: str) -> list[str]:
    answer = server.http.get(f"/api/rooms/{room}/branches/b1/journal")
    assert answer.status_code == 200
    return [text for _, _, text in answer.json()["commands"]]


@pytest.mark.ci
def test_a_server_that_stands_still_or_is_killed_loses_its_rooms_and_nothing_else(
    postgresql: Postgresql, tmp_path: Path
) -> None:
    database = postgresql.new_database()

    def time_goes_by() -> None:
        """Whoever is alive is heard of again at once."""
        postgresql.execute(database, "UPDATE quorumscope.servers SET until = clock_timestamp()")

    with process(tmp_path, DATABASE=database, LEASE_SECONDS="600") as first:
        made = [first.http.post("/api/rooms", json={"config": LOAD}).json() for _ in range(2)]
        room, token = made[0]["id"], made[0]["token"]
        life = first.http.get(f"/api/rooms/{room}").json()["life"]
        with (
            servers(database, count=1, live=True) as (second,),
            Member(first.address, room, token=token) as stale,
        ):
            assert stale.ask("command", text="request c1 put x before")["type"] == "ok"
            with second.enter(room) as passed_on, ThreadPoolExecutor() as people:
                passed_on.hear("welcome")
                first.child.send_signal(signal.SIGSTOP)
                asked = people.submit(second.http.get, f"/api/rooms/{room}")
                time_goes_by()
                assert until_closed(passed_on), "nobody waits for a server that does not answer"
                assert asked.result().status_code in (200, 503)
            with second.enter(room, token=token) as member:
                assert member.hear("welcome")["room"]["life"] == life
                assert member.ask("command", text="request c1 put x meanwhile")["type"] == "ok"
            stale.say({"type": "command", "id": 99, "text": "request c1 put x stale"})
            first.child.send_signal(signal.SIGCONT)
            messages, code = until_closed(stale)
            assert code == COME_AGAIN
            assert not [message for message in messages if message["type"] == "ok"]
            expected = ["request c1 put x before", "request c1 put x meanwhile"]
            assert patiently(lambda: told(first, room)) == expected, "it asks the other one now"
            assert made[1]["id"] not in second.hub.rooms
            first.kill()
            time_goes_by()
            assert patiently(lambda: told(second, made[1]["id"])) == []
            assert told(second, room) == expected
            live = patiently(
                lambda: told(second, "live")
            )  # it has come by itself, and may have rested its load
            assert [text for text in live if not text.startswith("load ")] == []


@pytest.mark.ci
def test_zookeepers_ports_are_opened_when_the_server_before_has_left_them(postgresql: Postgresql) -> None:
    port = five_free_ports()
    chosen = {"live": True, "zookeeper": True, "zookeeper_port": port}
    with (
        socket.create_server(("127.0.0.1", port)) as taken,
        servers(postgresql.new_database(), count=1, **chosen) as (server,),
    ):
        assert len(server.zookeeper) == 4
        taken.close()
        wait_until(lambda: len(server.zookeeper) == 5)


@contextmanager
def cabled(database: str) -> Iterator[tuple[str, Cable, asyncio.AbstractEventLoop]]:
    """A way to the database that can be cut, with a loop of its own."""
    loop, cable = asyncio.new_event_loop(), Cable(database)
    thread = threading.Thread(target=loop.run_forever, daemon=True)
    thread.start()
    asyncio.run_coroutine_threadsafe(cable.start(), loop).result(PATIENCE)
    try:
        yield cable.url, cable, loop
    finally:
        asyncio.run_coroutine_threadsafe(cable.stop(), loop).result(PATIENCE)
        loop.call_soon_threadsafe(loop.stop)
        thread.join(PATIENCE)
        loop.close()


@pytest.mark.ci
def test_when_the_database_goes_away_whoever_asks_for_what_is_elsewhere_comes_again(
    postgresql: Postgresql, capfd: pytest.CaptureFixture[str]
) -> None:
    """At once, too, while this server is still sure of its own rooms."""
    database = postgresql.new_database()
    with (
        cabled(database) as (way, cable, loop),
        servers(database, count=1) as (second,),
        servers(way, count=1) as (first,),
    ):
        made = second.make()
        room = f"/api/rooms/{made['id']}"
        assert first.http.get(room).status_code == 200
        loop.call_soon_threadsafe(cable.cut)
        with ThreadPoolExecutor() as pool:
            asked = [
                pool.submit(first.http.get, room),
                pool.submit(first.http.get, made["url"], headers={"Accept": "text/html"}),
                pool.submit(first.http.get, "/api/plan", headers={"Authorization": "Bearer a-plan"}),
                pool.submit(first.http.post, "/api/join", json={"code": "ABCDEF", "name": "Ada"}),
            ]
            with pytest.raises(ConnectionClosed) as closed, first.enter(made["id"]) as member:
                member.hear("welcome")
            assert closed.value.rcvd is not None
            assert closed.value.rcvd.code == COME_AGAIN
            assert [each.result().status_code for each in asked] == [503] * 4
        loop.call_soon_threadsafe(cable.mend)
        patiently(lambda: first.http.get(room).raise_for_status())
    assert "Traceback" not in capfd.readouterr().err


@pytest.mark.ci
def test_a_server_cut_off_from_the_database_lets_its_rooms_go(
    postgresql: Postgresql, capfd: pytest.CaptureFixture[str]
) -> None:
    database = postgresql.new_database()
    with (
        cabled(database) as (way, cable, loop),
        servers(way, count=1, lease_seconds=8) as (first,),
    ):
        made = first.make(config=LOAD)
        with servers(database, count=1) as (second,), first.enter(made["id"], token=made["token"]) as stale:
            assert stale.ask("command", text="request c1 put x before")["type"] == "ok"
            loop.call_soon_threadsafe(cable.cut)
            stale.say({"type": "command", "id": 99, "text": "request c1 put x lost"})
            messages, code = until_closed(stale)
            assert code == COME_AGAIN
            assert not [message for message in messages if message["type"] == "ok"]
            assert first.http.get("/readyz").status_code == 503
            with patiently(lambda: second.enter(made["id"], token=made["token"])) as member:
                assert member.ask("command", text="request c1 put x meanwhile")["type"] == "ok"
            loop.call_soon_threadsafe(cable.mend)
            expected = ["request c1 put x before", "request c1 put x meanwhile"]
            assert patiently(lambda: told(first, made["id"])) == expected, "it asks the other one now"
            assert patiently(lambda: first.http.get("/readyz").raise_for_status())
    assert "Traceback" not in capfd.readouterr().err
