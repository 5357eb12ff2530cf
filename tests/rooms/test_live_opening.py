"""What the live room opens with, and what becomes of rooms that have the opening of an earlier release."""

import gzip
import json
import sqlite3
from contextlib import asynccontextmanager, closing
from pathlib import Path

import pytest

from app.resources import SCENARIOS
from app.rooms import persistence, wire
from app.rooms.hub import Hub
from app.server.live_room import make_live
from app.settings import Settings
from app.sim import evaluation
from app.sim.config import read_journal_config
from app.sim.scenario import read_file
from app.sim.timeline import Timeline
from app.storage import sqlite
from app.storage.needed import ROOM, need, release
from app.teach.classes.rooms import fresh_cluster
from tests.released.stored import HERE
from tests.rooms.people import TOKEN, join, make_room
from tests.rooms.test_persistence import Server

pytestmark = pytest.mark.anyio
LIVE = read_file(SCENARIOS / "live.toml").config


@pytest.fixture(scope="module")
def released():
    """The configuration of the live room that 1.2.0 stored."""
    image = bytearray(gzip.decompress((HERE / "live-1.2.0.db.gz").read_bytes()))
    image[18:20] = b"\1\1"  # a database in memory has no write-ahead log
    with closing(sqlite3.connect(":memory:")) as db:
        db.deserialize(image)
        return read_journal_config(json.loads(db.execute("SELECT config FROM rooms").fetchone()[0]))


def states(line, service):
    nodes = line.view()["nodes"].items()
    return {name: it["services"][service]["state"] for name, it in nodes if service in it["services"]}


def holds(line, condition):
    return evaluation.holds(condition, line.sim.cluster, line.sim.counts)


HAS_TREE = "all(znode(n.name, '/welcome/en') and znode(n.name, '/welcome/zh') for n in nodes)"


@pytest.mark.parametrize("seed", [7, 1, 2])
def test_a_class_finds_a_tree_a_bare_majority_for_purple_and_a_key_of_the_quorum_store(seed):
    line = fresh_cluster(Hub(Settings(live_seed=seed))).tree.current.timeline
    assert holds(line, HAS_TREE)
    assert not any(it["sessions"] for it in states(line, "zookeeper").values())
    accepted = {name: it["accepted"]["value"] for name, it in states(line, "paxos").items() if it["accepted"]}
    assert accepted == dict.fromkeys(["n1", "n4", "n5"], "purple")
    assert {it["learned"] for it in states(line, "paxos").values()} == {"purple"}
    stored = {name: list(it["store"]) for name, it in states(line, "quorum").items() if it["store"]}
    assert stored == {name: ["bill"] for name in ("n1", "n2", "n3")}
    assert list(line.view()["nodes"]) == [*LIVE.nodes, "c1"]
    assert not line.view()["network"]["rules"]
    assert not [event for event in line.events(1, line.head) if event.kind == "refused"]


def test_the_first_real_client_finds_the_tree_and_no_other_session():
    line = make_live(Hub(Settings())).tree.current.timeline
    assert holds(line, HAS_TREE)
    assert not any(it["sessions"] for it in states(line, "zookeeper").values())


def test_a_visitor_who_acts_during_the_opening_keeps_their_session():
    room = make_room(LIVE)
    line = room.tree.current.timeline
    line.advance(300_000)
    room.command("tell c1 zk 'create -e /mine' on zookeeper", None)
    line.advance(1_200_000)
    assert holds(line, f"{HAS_TREE} and znode('n1', '/mine')")


@pytest.mark.parametrize("is_released", [True, False])
async def test_start_over_in_a_link_skips_the_opening_and_stops_the_loads(is_released, released):
    room = make_room(released if is_released else LIVE)
    driver = join(room, drives=True)
    driver.ask(wire.decode('{"type": "show", "id": 1, "services": ["raft"], "background": false}'))
    driver.ask(wire.decode('{"type": "start-over", "id": 2}'))
    room.tick(0.1)
    texts = [text for *_, text in room.tree.current.timeline.journal]
    assert texts == ["load c1 off on raft", "load c1 off on quorum"]


# -- a stored live room with the opening of 1.2.0 ------------------------------------------------------------


@asynccontextmanager
async def started(path: Path, config=LIVE):
    """A server whose live room has this configuration, unless it keeps a stored one."""
    running = Server(path, Settings())
    running.hub.add({}, Timeline(config.model_copy(update={"seed": 7})), token=TOKEN, id="live")
    await running.database.open()
    try:
        await running.hub.keep_in(running.database)
        yield running, running.hub.get("live")
    finally:
        await running.database.close()


async def store(path, config, act=lambda running, room: None):
    """Store a live room whose only commands are `load`, apart from what `act` does. Return its life."""
    async with started(path, config) as (running, room):
        room.command("load c1 400ms on raft", None)
        room.command("load c1 off on raft", None)
        act(running, room)
        room.keep()
        return room.record.life


async def test_an_untouched_room_is_made_anew_once(tmp_path, released):
    old = await store(tmp_path / "q.db", released, lambda _, room: join(room).ask(wire.Fork(1)))
    async with started(tmp_path / "q.db") as (_, room):
        assert (room.config.script, len(list(room.tree))) == (LIVE.script, 1)
        assert not room.tree.current.timeline.journal
        life = room.record.life
    async with started(tmp_path / "q.db") as (_, room):
        assert room.record.life == life != old


def command_in_the_room(running, room):
    room.command("request c1 put load 1", None)


def command_in_a_copy(running, room):
    visitor = join(room)
    visitor.ask(wire.Fork(1))
    visitor.say("crash n1")


def command_in_a_branch_that_was_left(running, room):
    driver = join(room, drives=True)
    driver.say("crash n1")
    driver.ask(wire.decode('{"type": "start-over", "id": 1, "everybody": true}'))
    assert not room.tree.current.timeline.journal
    assert room.tree.current.id == "b2"


def commands_that_are_forgotten(running, room):
    with pytest.MonkeyPatch.context() as patch:
        for name in ("COMMANDS", "LINKED"):
            patch.setattr(persistence, name, 0)
        patch.setattr(persistence, "SHARE", float("inf"))
        for text in ("crash n1", "load c1 400ms on raft", "load c1 off on raft", "load c1 1s on raft"):
            room.command(text, None)
    assert room.persistence.branches["b1"].origin


def held_class(running, room):
    need(running.database, "a-class", ROOM, "live")


USES = [
    *(command_in_the_room, command_in_a_copy, command_in_a_branch_that_was_left),
    *(commands_that_are_forgotten, held_class),
]


@pytest.mark.parametrize("use", USES)
async def test_a_room_that_somebody_has_used_keeps_its_run(tmp_path, released, use):
    life = await store(tmp_path / "q.db", released, use)
    async with started(tmp_path / "q.db") as (_, room):
        assert (room.record.life, room.tree.current.timeline.config.script) == (life, released.script)


async def test_only_a_class_of_this_room_keeps_it(tmp_path, released):
    def use(running, room):
        held_class(running, room)
        release(running.database, "a-class")
        other = running.make()
        other.command("crash n1", None)
        need(running.database, "another-class", ROOM, other.id)

    await store(tmp_path / "q.db", released, use)
    async with started(tmp_path / "q.db") as (running, room):
        assert room.config.script == LIVE.script
        assert await running.database.read("SELECT count(*) FROM rooms WHERE id <> 'live'") == [(1,)]


def rows(path):
    with closing(sqlite3.connect(path)) as db:
        tables = {"rooms": "life", "branches": "id", "commands": "text"}
        return [db.execute(f"SELECT {it} FROM {table}").fetchall() for table, it in tables.items()]


async def test_a_crash_in_the_middle_leaves_the_old_room_or_the_new_one(tmp_path, released, monkeypatch):
    """The files are copied before each statement, as a crash at that moment would leave them."""
    path, crashes, connect = tmp_path / "q.db", [], sqlite.connect
    await store(path, released)
    old = rows(path)

    def copy_files(statement):
        if statement.startswith(("DELETE", "INSERT", "COMMIT")):
            crashes.append(tmp_path / f"crash-{len(crashes)}.db")
            for ending in ("", "-wal"):
                Path(f"{crashes[-1]}{ending}").write_bytes(Path(f"{path}{ending}").read_bytes())

    def traced(path):
        db = connect(path)
        db.set_trace_callback(copy_files)
        return db

    with monkeypatch.context() as patch:
        patch.setattr(sqlite, "connect", traced)
        async with started(path):
            pass
    new = rows(path)
    assert len(crashes) > 5
    assert new != old
    assert all(rows(crash) in (old, new) for crash in crashes)
    async with started(crashes[-1]) as (_, room):
        assert room.config.script == LIVE.script
