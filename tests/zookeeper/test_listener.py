"""Real clients at the listener of an ensemble that is a dictionary: kazoo, bare frames, four-letter words."""

import asyncio
import logging
import re
import socket
from collections.abc import Callable

import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import NodeExistsError

from app.zookeeper.gateway import State
from protocols.zookeeper import jute
from protocols.zookeeper import operations as ops
from protocols.zookeeper.jute import ConnectRequest
from tests.serving import PATIENCE
from tests.zookeeper.opened import PASSWORD, Bare, opened, until

pytestmark = pytest.mark.anyio


# --- kazoo -------------------------------------------------------------------------------------------------


def use_and_lose_a_server(client: KazooClient, lose: Callable[[int], None]) -> list[object]:
    """What a kazoo user sees, in a thread of its own."""
    client.start(timeout=PATIENCE)
    seen: list[object] = [client.create("/a", b"one")]
    events: list[object] = []
    client.get("/a", watch=lambda event: events.append((event.type, event.path)))
    client.set("/a", b"two")
    seen.append(client.get("/a")[0])
    with pytest.raises(NodeExistsError):
        client.create("/a")
    seen += [client.exists("/b"), client.get_children("/", include_data=True)[0]]
    seen.append(client.server_version())
    session, _ = client.client_id
    lose(client._connection._socket.getpeername()[1])
    seen.append(client.retry(client.get, "/a")[0])
    seen += [client.client_id[0] == session, events]
    client.stop()
    client.close()
    return seen


async def test_kazoo_connects_uses_and_moves_to_another_server_with_its_session() -> None:
    lost: list[str] = []
    async with opened() as (listener, ensemble):
        loop = asyncio.get_running_loop()

        async def crash(port: int) -> None:
            lost.extend(server for server, address in listener.addresses.items() if address[1] == port)
            ensemble.crash(lost[0])

        def lose(port: int) -> None:
            asyncio.run_coroutine_threadsafe(crash(port), loop).result(PATIENCE)

        hosts = ",".join(f"{host}:{port}" for host, port in listener.addresses.values())
        client = KazooClient(hosts, timeout=PATIENCE)
        seen = await asyncio.wait_for(asyncio.to_thread(use_and_lose_a_server, client, lose), PATIENCE)
    path, data, missing, children, version, again, same, events = seen
    assert (path, data, missing, children, again) == ("/a", b"two", None, ["a"], b"two")
    assert version == (3, 8, 0)
    assert same is True
    assert events == [("CHANGED", "/a")]
    assert {line.server for line in ensemble.lines} > set(lost)


# --- a connection's life -----------------------------------------------------------------------------------


async def test_a_session_that_there_is_not_is_told_so_and_closed() -> None:
    async with opened() as (listener, _):
        bare = await Bare.to(listener)
        bare.frame(jute.write_connect(ConnectRequest(0, 10_000, session=999)))
        answer = await bare.connected()
        assert (answer.session, answer.timeout, answer.password) == (0, 0, bytes(16))
        assert await bare.rest() == b""


async def test_an_old_client_is_answered_without_the_byte_that_it_did_not_send() -> None:
    async with opened() as (listener, _):
        bare = await Bare.to(listener)
        bare.frame(jute.write_connect(ConnectRequest(0, 10_000, read_only=None)))
        answer = await bare.connected()
        assert (answer.read_only, answer.timeout, answer.password) == (None, 10_000, PASSWORD)


async def test_pings_are_answered_at_once_though_the_room_stands_still() -> None:
    async with opened() as (listener, ensemble):
        bare = await Bare.client(listener)
        ensemble.holds = True
        bare.ask(1, ops.GetData("/"))
        bare.ping()
        assert await bare.heard() == jute.write_pong(0)
        ensemble.release()
        header, _ = jute.read_reply(ops.GetData("/"), await bare.heard())
        assert header.xid == 1


async def test_a_paused_machine_answers_no_ping() -> None:
    async with opened() as (listener, ensemble):
        bare = await Bare.client(listener)
        ensemble.states["n1"] = State.PAUSED
        bare.ping()
        await until(lambda: next(iter(listener.clients.connections["n1"])).tally.received == 2)
        ensemble.states["n1"] = State.SERVING
        await bare.lives()


async def test_what_is_sent_before_the_handshake_is_answered_waits_for_it() -> None:
    async with opened() as (listener, ensemble):
        ensemble.holds = True
        bare = await Bare.to(listener)
        bare.frame(jute.write_connect(ConnectRequest(0, 10_000)))
        bare.ask(1, ops.Exists("/"))
        await until(lambda: ensemble.lines)
        await asyncio.sleep(0.05)
        assert ensemble.lines[0].frames == []
        ensemble.release()
        assert (await bare.connected()).session == 1
        assert jute.read_reply(ops.Exists("/"), await bare.heard())[0].xid == 1


async def test_a_crash_cuts_its_servers_connections_and_no_others() -> None:
    async with opened() as (listener, ensemble):
        here, there = await Bare.client(listener, "n1"), await Bare.client(listener, "n2")
        ensemble.crash("n1")
        assert await here.rest() == b""
        assert [line.over for line in ensemble.lines] == [True, False]
        await there.lives()
        late = await Bare.to(listener, "n1")
        assert await late.rest() == b"", "accepted and closed"
        ensemble.states["n1"] = State.SERVING
        await (await Bare.client(listener, "n1")).lives()


async def test_a_server_without_a_leader_closes_a_handshake() -> None:
    async with opened() as (listener, ensemble):
        ensemble.states["n1"] = State.LOOKING
        bare = await Bare.to(listener)
        bare.frame(jute.write_connect(ConnectRequest(0, 10_000)))
        assert await bare.rest() == b""
        assert ensemble.lines == []


async def test_a_client_that_goes_hangs_up_in_the_room() -> None:
    async with opened() as (listener, ensemble):
        bare = await Bare.client(listener)
        bare.close()
        await until(lambda: ensemble.lines[0].over)
        assert not listener.clients.connections["n1"]


class HeldClock:
    """A connection's view of its loop: timers go off, but the time is what a test says."""

    def __init__(self) -> None:
        self.now, self.timers, self._loop = 0.0, 0, asyncio.get_running_loop()
        self.call_soon = self._loop.call_soon

    def time(self) -> float:
        return self.now

    def call_later(self, *timer) -> asyncio.TimerHandle:
        self.timers += 1
        return self._loop.call_later(*timer)


async def test_a_client_that_falls_silent_is_not_kept(caplog: pytest.LogCaptureFixture) -> None:
    async with opened() as (listener, ensemble):
        bare, clock = await Bare.to(listener), HeldClock()
        await until(lambda: listener.clients.connections["n1"])
        next(iter(listener.clients.connections["n1"])).loop = clock
        bare.frame(jute.write_connect(ConnectRequest(0, 100)))
        await bare.connected()
        for _ in range(3):
            bare.ping()
            await bare.heard()
            clock.now += 0.09
            await until(lambda timers=clock.timers: clock.timers > timers)
        assert not ensemble.lines[0].over, "pings keep it"
        clock.now += 0.02
        await until(lambda: ensemble.lines[0].over)
        assert caplog.text.count("It has been silent for") == 1


async def test_close_is_answered_and_ends_the_connection() -> None:
    async with opened() as (listener, ensemble):
        bare = await Bare.client(listener)
        bare.ask(1, ops.CloseSession())
        assert jute.read_reply(ops.CloseSession(), await bare.heard())[0].error == 0
        assert await bare.rest() == b""
        assert ensemble.lines[0].over


async def test_too_many_requests_are_not_read_until_others_are_answered() -> None:
    async with opened(max_outstanding=10) as (listener, ensemble):
        bare = await Bare.client(listener, lease=300)
        ensemble.holds = True
        for xid in range(1, 101):
            bare.ask(xid, ops.Exists("/"))
        line = ensemble.lines[0]
        await until(lambda: len(line.frames) == 10)
        unasked = [await bare.heard() for _ in range(3)]
        assert unasked == [jute.write_pong(0)] * 3, "it is told that we live, since we do not read its pings"
        assert len(line.frames) == 10
        ensemble.release()
        replies: list[int] = []
        while len(replies) < 100:
            frame = await bare.heard()
            if frame != jute.write_pong(0):
                replies.append(jute.read_reply(ops.Exists("/"), frame)[0].xid)
        assert replies == list(range(1, 101)), "in order"


async def test_a_room_that_is_full_turns_away(caplog: pytest.LogCaptureFixture) -> None:
    async with opened() as (listener, ensemble):
        ensemble.limit = 0
        bare = await Bare.to(listener)
        bare.frame(jute.write_connect(ConnectRequest(0, 10_000)))
        assert await bare.rest() == b""
        assert "The room has 0 clients, and takes no more." in caplog.text


# --- ports -------------------------------------------------------------------------------------------------


async def test_a_taken_port_is_said_and_the_others_serve(caplog: pytest.LogCaptureFixture) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        async with opened(port=port) as (listener, _):
            assert "n1" not in listener.addresses
            said = [record.message for record in caplog.records if record.levelno == logging.WARNING]
            assert f"ZooKeeper clients cannot connect to n1 at 127.0.0.1:{port}: " in said[0]
            assert listener.addresses.get("n2", ("", port + 1))[1] == port + 1, (
                "unless somebody else has that"
            )


async def test_there_is_no_port_above_65535(caplog: pytest.LogCaptureFixture) -> None:
    async with opened(port=65_535) as (listener, _):
        assert not {"n2", "n3"} & set(listener.addresses)
    assert "cannot connect to n2 at 127.0.0.1:65536" in caplog.text


# --- the four-letter words ---------------------------------------------------------------------------------


async def asked(*words: str, server: str = "n1", **settings: object) -> str:
    """What the last of these words is answered, by a server with one client that has asked something."""
    async with opened(**settings) as (listener, ensemble):
        ensemble.zxid = 7
        client = await Bare.client(listener, server)
        await client.lives()
        for word in words:
            bare = await Bare.to(listener, server)
            bare.writer.write(word.encode())
            answer = (await bare.rest()).decode()
        return answer


async def test_ruok_and_isro() -> None:
    assert await asked("ruok") == "imok"
    assert await asked("isro") == "rw"


async def test_wchs() -> None:
    assert await asked("wchs") == "1 connections watching 2 paths\nTotal watches:3\n"


SUMMARY = (
    r"Latency min/avg/max: \d+/\d+\.\d+/\d+\nReceived: 3\nSent: 2\nConnections: 2\nOutstanding: 0\n"
    r"Zxid: 0x7\nMode: follower\nNode count: 1\n"
)


async def test_srvr() -> None:
    assert re.fullmatch(r"Zookeeper version: 3\.8\.0-\S+, built on .+ UTC\n" + SUMMARY, await asked("srvr"))


async def test_stat() -> None:
    clients = (
        r"Clients:\n(?: /127\.0\.0\.1:\d+\[1\]\(queued=0,recved=2,sent=2\)\n"
        r"| /127\.0\.0\.1:\d+\[0\]\(queued=0,recved=1,sent=0\)\n){2}\n"
    )
    assert re.fullmatch(r"Zookeeper version: .+\n" + clients + SUMMARY, await asked("stat"))


async def test_cons() -> None:
    answer = await asked("cons")
    assert re.search(
        r"^ /127\.0\.0\.1:\d+\[1\]\(queued=0,recved=2,sent=2,sid=0x1,lop=EXIS,est=\d{13},to=120000,"
        r"lcxid=0x4d,lzxid=0x7,lresp=\d+,llat=\d+,minlat=\d+,avglat=\d+,maxlat=\d+\)$",
        answer,
        re.MULTILINE,
    )
    assert answer.endswith(")\n\n")


async def test_crst_and_srst_begin_to_count_anew() -> None:
    assert await asked("crst") == "Connection stats reset.\n"
    assert "[1](queued=0,recved=0,sent=0,sid=0x1,lop=NA," in await asked("crst", "cons")
    assert await asked("srst", server="n3") == "Server stats reset.\n"
    before, after = await asked("srvr", server="n3"), await asked("srst", "srvr", server="n3")
    assert "\nReceived: 3\nSent: 2\n" in before
    assert "last/min/max: 3/1/5\n" in before
    assert "\nReceived: 1\nSent: 0\n" in after
    assert "last/min/max: -1/-1/-1\n" in after


async def test_wchc_and_wchp_list_watches_by_session_and_by_path() -> None:
    assert await asked("wchc") == "0x1\n\t/a\n\t/b\n0x2\n\t/a\n\n"
    assert await asked("wchp") == "/a\n\t0x1\n\t0x2\n/b\n\t0x1\n\n"


EPHEMERALS = "ephemeral nodes dump:\nSessions with Ephemerals (1):\n0x1:\n\t/e\n\t/f\nConnections dump:\n"
CONNECTION = r"\tip: /127\.0\.0\.1:\d+ sessionId: 0x"


async def test_dump() -> None:
    """Only the leader knows when a session expires."""
    follower, leader = await asked("dump"), await asked("dump", server="n3")
    assert follower.startswith(
        f"SessionTracker dump:\nGlobal Sessions(2):\n0x1\t10000ms\n0x2\t4000ms\n{EPHEMERALS}"
    )
    assert leader.startswith(
        "SessionTracker dump:\nSession Sets (1)/(2):\n"
        f"2 expire at Thu Jan 01 00:00:01 UTC 2026:\n\t0x1\n\t0x2\n{EPHEMERALS}"
    )
    assert re.search(r"Connections Sets \([12]\)/\(2\):\n[12] expire at .+ UTC \d{4}:\n\tip", follower)
    assert {each[-1] for each in re.findall(CONNECTION + r"\d", follower)} == {"0", "1"}


async def test_conf_and_dirs() -> None:
    answer = await asked("conf", max_connections_per_server=60)
    values, membership = answer.split("membership: \n")
    settings = dict(line.split("=") for line in values.splitlines())
    assert int(settings.pop("clientPort")) > 0
    assert settings == {
        "dataDirSize": "70", "dataLogSize": "80", "tickTime": "50", "peerType": "0", "maxClientCnxns": "60",
    }  # fmt: skip
    assert membership == "server.1=n1:2888:3888:participant\nversion=0"
    assert await asked("dirs") == "datadir_size: 70\nlogdir_size: 80\n"


async def test_mntr() -> None:
    lines = dict(line.split("\t") for line in (await asked("mntr")).splitlines())
    assert lines["zk_server_state"] == "follower"
    assert lines["zk_num_alive_connections"] == "2"
    assert lines["zk_watch_count"] == "3"
    assert lines["zk_packets_received"] == "3"
    assert lines["zk_ephemerals_count"] == "2"
    assert 3 < int(lines["zk_open_file_descriptor_count"]) <= int(lines["zk_max_file_descriptor_count"])
    assert "zk_synced_followers" not in lines
    assert "\nzk_pending_syncs\t4\n" in await asked("mntr", server="n3")


async def test_words_that_are_not_allowed() -> None:
    refused = "{} is not executed because it is not in the whitelist.\n"
    assert await asked("stat", words="mntr, ruok") == refused.format("stat")
    assert await asked("ruok", words="mntr, ruok") == "imok"
    assert (await asked("srvr", words="")).startswith("Zookeeper version"), "its own scripts ask it"
    assert await asked("gtmk") == refused.format("gtmk")


async def test_a_server_that_does_not_serve_says_so() -> None:
    not_serving = "This ZooKeeper instance is not currently serving requests\n"
    expected = {"ruok": "imok", "isro": "null", "srvr": not_serving, "mntr": not_serving, "wchs": not_serving}
    async with opened() as (listener, ensemble):
        ensemble.states["n1"] = State.LOOKING
        for word, answer in expected.items():
            bare = await Bare.to(listener)
            bare.writer.write(word.encode())
            assert (await bare.rest()).decode() == answer
