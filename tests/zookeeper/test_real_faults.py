"""Real clients while servers crash, time crawls, and people go back in it."""

import itertools
import random
import socket
import threading
import time
from collections import Counter
from collections.abc import Iterator
from typing import Any

import pytest
from kazoo.client import KazooState
from kazoo.exceptions import ConnectionLoss, KazooException, NodeExistsError, SessionExpiredError

from app.rooms import wire
from app.sim.timeline import Timeline
from protocols.zookeeper import jute
from protocols.zookeeper import operations as ops
from tests.serving import LIVE_TOKEN, PATIENCE
from tests.zookeeper.live import Live, Plain, eventually, live

LOST = (ConnectionLoss, SessionExpiredError)
PING = bytes.fromhex("fffffffe0000000b")


@pytest.fixture
def room() -> Iterator[Live]:
    with live() as running:
        yield running


@pytest.fixture
def slow() -> Iterator[Live]:
    """At a pace at which one virtual second takes a thousand; somebody watches."""

    async def look(text: str) -> None:
        pass

    with live(speed="1/1000") as running:
        running.served.inside(lambda: running.room.audience.join(wire.Hello(1), "en", look, trusted=True))
        yield running
        running.served.inside(lambda: running.room.tree.current.set_speed("max"))


def no_law_is_broken(room: Live) -> bool:
    return not any(room.timeline.sim.cluster.broken.values())


def test_a_session_survives_the_crash_of_its_server(room: Live) -> None:
    zk = room.client()
    states: list[str] = []
    zk.add_listener(states.append)
    zk.create("/mine", b"", ephemeral=True)
    session, server = zk.client_id[0], room.server_of(zk)
    room.do(f"crash {server}")
    eventually(lambda: KazooState.CONNECTED in states)
    assert states == [KazooState.SUSPENDED, KazooState.CONNECTED]
    assert zk.client_id[0] == session
    assert zk.exists("/mine").ephemeralOwner == session
    assert room.server_of(zk) != server


def test_somebody_in_the_room_ends_a_real_clients_session(room: Live) -> None:
    zk, witness = room.client(), room.client()
    states: list[str] = []
    zk.add_listener(states.append)
    zk.create("/mortal", b"", ephemeral=True)
    session = zk.client_id[0]
    sides = room.served.inside(
        lambda: {
            name: machine.processes[0].state.session
            for name, machine in room.timeline.sim.cluster.machines.items()
            if name.startswith("k")
        }
    )
    room.do(f"tell {next(name for name, its in sides.items() if its == session)} close")
    eventually(lambda: KazooState.CONNECTED in states)
    assert states == [KazooState.SUSPENDED, KazooState.LOST, KazooState.CONNECTED]
    assert zk.client_id[0] != session
    witness.sync("/")
    assert witness.exists("/mortal") is None


def test_who_comes_first_waits_for_the_first_leader(room: Live) -> None:
    with Plain(*room.served.zookeeper["n4"]) as first:
        assert first.session > 0


@pytest.mark.ci
def test_a_closed_session_and_one_that_is_silent(room: Live) -> None:
    """Closing deletes the ephemerals at once; a client that dies keeps them for its time-out."""
    polite, witness = room.client(), room.client()
    with Plain(*room.served.zookeeper["n2"], timeout=2000) as dead:
        begun = time.monotonic()
        dead.ask(ops.Create("/dead", b"", (ops.Acl(31, "world", "anyone"),), 1))
    polite.create("/polite", ephemeral=True)
    polite.stop()
    assert witness.sync("/")
    assert witness.exists("/polite") is None
    while witness.exists("/dead"):
        witness.set("/", b"hurry")
    assert time.monotonic() - begun > 1, "half its time at least, however much others hurry"


@pytest.mark.ci
def test_what_is_acknowledged_is_never_lost(room: Live) -> None:
    """A counter, a lock and a queue, while servers crash and restart. An increment that was acknowledged is
    counted once; one whose connection was lost, once or not at all."""
    room.client().ensure_path("/work")
    over = threading.Event()
    works = [adds, adds, locks, locks, puts, takes]
    said = [Counter[Any]() for _ in works]
    held: list[int] = []
    threads = [
        threading.Thread(target=work, args=(room.client(), over, mine, held), daemon=True)
        for work, mine in zip(works, said, strict=True)
    ]
    for thread in threads:
        thread.start()
    faults(room, said)
    over.set()
    for thread in threads:
        thread.join(PATIENCE)
        assert not thread.is_alive()

    reader = room.client()
    reader.sync("/work")
    added, unsure = (sum(mine[key] for mine in said[:2]) for key in ("added", "unsure"))
    assert added <= int(reader.get("/work/count")[0]) <= added + unsure
    assert not any(mine["two at once"] for mine in said[2:4])
    put = {key for key in said[4] if key.startswith("put")}
    left = {
        "put " + reader.get(f"/work/queue/{name}")[0].decode() for name in children(reader, "/work/queue")
    }
    taken = Counter({key.replace("took", "put"): n for key, n in said[5].items() if key.startswith("took")})
    maybe = {key.replace("perhaps", "put") for key in said[5] if key.startswith("perhaps")}
    assert max(taken.values()) == 1
    assert put <= left | set(taken) | maybe
    assert eventually(lambda: no_law_is_broken(room))


def acknowledged(said: Counter[Any]) -> int:
    return sum(count for what, count in dict(said).items() if what not in ("unsure", "two at once"))


def faults(room: Live, said: list[Counter[Any]]) -> None:
    """One server after another, the leader as well, never more than two at once; at least a dozen faults,
    and until each worker has been acknowledged ten times."""
    down: list[str] = []
    rng = random.Random(4)
    for fault in itertools.count():
        if fault >= 12 and min(map(acknowledged, said)) >= 10:
            break
        assert fault < 500, "the clients do not come on"
        if len(down) == 2 or (down and rng.random() < 0.4):
            room.do(f"restart {down.pop(0)}")
        else:
            down.append(rng.choice([n for n in room.served.zookeeper if n not in down]))
            room.do(f"crash {down[-1]}")
        more = sum(map(acknowledged, said)) + rng.randint(5, 20)
        eventually(lambda more=more: sum(map(acknowledged, said)) >= more)
    for name in down:
        room.do(f"restart {name}")


def adds(zk: Any, over: threading.Event, said: Counter[Any], held: list[int]) -> None:
    zk.retry(lambda: zk.ensure_path("/work/count"))
    while not over.is_set():
        try:
            data, stat = zk.get("/work/count")
            zk.set("/work/count", b"%d" % (int(data or b"0") + 1), version=stat.version)
            said["added"] += 1
        except LOST:
            said["unsure"] += 1
        except KazooException:  # somebody else was faster
            pass


def locks(zk: Any, over: threading.Event, said: Counter[Any], held: list[int]) -> None:
    """While its session lives, nobody else holds it."""
    session = zk.client_id[0]
    while not over.is_set():
        lock = zk.Lock("/work/lock")
        try:
            if not lock.acquire(timeout=2):
                continue
            held.append(1)
            if len(held) > 1 and zk.client_id[0] == session:
                said["two at once"] += 1
            said["held"] += 1
            time.sleep(0.01)
            held.pop()
            lock.release()
        except KazooException:
            pass


def puts(zk: Any, over: threading.Event, said: Counter[Any], held: list[int]) -> None:
    for n in range(10_000):
        if over.is_set():
            return
        try:
            zk.create("/work/queue/n-", b"%d" % n, sequence=True, makepath=True)
            said[f"put {n}"] += 1
        except KazooException:
            pass


def takes(zk: Any, over: threading.Event, said: Counter[Any], held: list[int]) -> None:
    while not over.is_set():
        value = name = None
        try:
            names = children(zk, "/work/queue")
            if names:
                name = f"/work/queue/{names[0]}"
                value = zk.get(name)[0].decode()
                zk.delete(name)
                said[f"took {value}"] += 1
        except KazooException:
            if value is not None:
                said[f"perhaps {value}"] += 1


def children(zk: Any, path: str) -> list[str]:
    try:
        return sorted(zk.get_children(path))
    except KazooException:
        return []


# -- wall time and virtual time ------------------------------------------------------------------------------


def ping_during_a_write(plain: Plain) -> bytes:
    """Ask for a write, ping, and return the first answer."""
    plain.say(jute.write_request(1, ops.Create("/later", b"", (ops.Acl(31, "world", "anyone"),), 0)))
    plain.say(PING)
    return plain.hear()


def test_slow_motion_delays_neither_a_handshake_nor_a_ping(slow: Live) -> None:
    with Plain(*slow.served.zookeeper["n1"]) as plain:
        assert ping_during_a_write(plain)[:4] == PING[:4], "the write takes its virtual tenth of a second"
        assert slow.machines() != []


def test_time_that_stands_is_answered_as_well(room: Live) -> None:
    with Plain(*room.served.zookeeper["n1"]) as plain:
        room.served.inside(lambda: setattr(room.room.tree.current, "playing", False))
        stood = room.timeline.time
        assert ping_during_a_write(plain)[:4] == PING[:4]
        ticks = room.served.hub.metrics.ticks
        eventually(lambda: room.served.hub.metrics.ticks > ticks + 2)
        assert room.timeline.time == stood
        room.served.inside(lambda: setattr(room.room.tree.current, "playing", True))
        assert plain.hear().endswith(b"/later")


def test_whom_nobody_watches_gets_real_time() -> None:
    with live(speed="1/1000") as room:
        zk = room.client()

        def is_fast() -> bool:
            """A busy machine can slow any single write down, but cannot speed one up."""
            began, then = time.monotonic(), room.timeline.time
            zk.set("/", b"")
            return room.timeline.time - then > 10_000 * (time.monotonic() - began)  # ten times that pace

        eventually(is_fast)


@pytest.mark.ci
def test_a_server_that_stands_still_is_left(room: Live) -> None:
    zk = room.client(timeout=1.0)
    session, server = zk.client_id[0], room.server_of(zk)
    room.do(f"pause {server}")
    zk.create("/elsewhere") if zk.retry(lambda: zk.exists("/elsewhere")) is None else None
    assert room.server_of(zk) != server
    assert zk.client_id[0] == session


# -- the past ------------------------------------------------------------------------------------------------


def moment(room: Live, back: int) -> wire.At:
    branch = room.room.tree.current
    return wire.At(branch.id, branch.timeline.head - back, 0)


def go_back(room: Live, at: wire.At, text: str) -> None:
    room.served.inside(lambda: room.room.command(text, at))


@pytest.mark.parametrize("told", ["write", "read", "watch"])
def test_going_back_ends_only_the_sessions_that_were_told_of_the_old_future(room: Live, told: str) -> None:
    zk, writer, idle = room.client(), room.client(), room.client()
    states, fired, idle_states = [], [], []
    zk.add_listener(states.append)
    idle.add_listener(idle_states.append)
    zk.create("/lock", ephemeral=True)
    idle.create("/before", ephemeral=True)
    zk.exists("/after", watch=fired.append if told == "watch" else None)
    at = room.served.inside(lambda: moment(room, 0))
    (zk if told == "write" else writer).create("/after")
    eventually(lambda: told == "write" or (fired if told == "watch" else zk.exists("/after")))
    go_back(room, at, "clock n1 1.1")
    eventually(lambda: zk.connected and KazooState.LOST in states)
    assert sorted(zk.get_children("/")) == ["before", "welcome", "zookeeper"]
    eventually(lambda: idle_states[-1:] == [KazooState.CONNECTED])
    assert KazooState.LOST not in idle_states


def test_a_careful_driver_is_refused_what_would_end_sessions(room: Live) -> None:
    zk = room.client()
    states: list[str] = []
    zk.add_listener(states.append)
    with room.served.enter(token=LIVE_TOKEN) as driver:
        seq = driver.ask("command", text="clock n1 1.1")["seq"]
        driver.ask("command", text="clock n2 1.1")
        rewind = {"text": "clock n3 1.1", "at": {"branch": "b1", "seq": seq, "time": 0}, "careful": True}
        assert driver.ask("command", **rewind)["branch"] == "b2"
        eventually(lambda: states[-1:] == [KazooState.CONNECTED])
        zk.create("/acknowledged")
        for answer in (driver.ask("command", **rewind), driver.ask("switch", branch="b1", careful=True)):
            assert (answer["code"], answer["params"]) == ("ends-sessions", {"count": 1})
        assert zk.exists("/acknowledged")
        assert KazooState.LOST not in states
        driver.ask("switch", branch="b1")
        eventually(lambda: KazooState.LOST in states)


def test_a_session_of_another_world_is_nobody_elses(room: Live) -> None:
    """Both worlds give the same number; whose it is here is asked."""
    first = room.client()
    at = room.served.inside(lambda: moment(room, 0))
    stranger = room.client("n1")
    number = stranger.client_id[0]
    states: list[str] = []
    stranger.add_listener(states.append)
    go_back(room, at, "crash n5")
    newer = [room.client("n1") for _ in range(3)]
    eventually(lambda: KazooState.LOST in states and stranger.connected)
    numbers = [zk.client_id[0] for zk in newer]
    assert len({*numbers, stranger.client_id[0], first.client_id[0]}) == 5
    stranger.create("/works")
    assert number != stranger.client_id[0] or number not in numbers


def test_whatever_clients_did_is_in_the_journal(room: Live) -> None:
    """The same commands, without any client, give the same run."""
    zk = room.client()
    zk.create("/a", b"\x00\xff" * 50)
    with pytest.raises(NodeExistsError):
        zk.create("/a")
    zk.get("/a", watch=lambda e: None)
    zk.set("/a", b"")
    zk.stop()
    eventually(lambda: room.machines() == [])
    line = room.timeline
    journal, seq, time_, hash_ = room.served.inside(
        lambda: (list(line.journal), line.head, line.time, line.hash())
    )
    assert Timeline.replay(line.config, journal, seq, time_).hash() == hash_


# -- the platform goes on ------------------------------------------------------------------------------------


def test_a_port_that_is_taken_is_told_and_stops_nothing(caplog: pytest.LogCaptureFixture) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        with live(zookeeper_port=port) as room:
            assert "n1" not in room.served.zookeeper
            assert room.served.http.get("/healthz").status_code == 200
    told = [record.getMessage() for record in caplog.records if f":{port}:" in record.getMessage()]
    assert told == [f"ZooKeeper clients cannot connect to n1 at 127.0.0.1:{port}: address already in use."]


def test_more_requests_than_the_room_takes_wait_outside() -> None:
    """Else time would stand still, with so many messages on their way."""
    with live(max_messages=300) as room:
        clients = [room.client() for _ in range(4)]
        asked = [zk.create_async(f"/c{n}-", sequence=True) for n, zk in enumerate(clients) for _ in range(60)]
        assert len({each.get(timeout=PATIENCE) for each in asked}) == 240
        assert room.room.tree.current.playing


def test_a_person_may_send_a_client_away(room: Live) -> None:
    zk = room.client()
    states: list[str] = []
    zk.add_listener(states.append)
    (machine,) = room.machines()
    room.do(f"leave {machine}")
    eventually(lambda: states == [KazooState.SUSPENDED, KazooState.CONNECTED])
    assert room.machines() not in ([], [machine])
