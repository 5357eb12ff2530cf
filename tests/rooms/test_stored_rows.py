"""Which sleeping rooms are deleted, and that a deletion touches no other room or branch."""

import pytest

from app.rooms import persistence, recovery
from app.storage.sqlite import Sqlite

pytestmark = pytest.mark.anyio


@pytest.fixture
async def db():
    database = Sqlite(":memory:")
    await database.open()
    yield database
    await database.close()


def store(db, id, used=10, command="load c1 1s", origin=0):
    db.write(persistence.ROOM, id, "{}", "{}", b"token", "life", "b1", 2, used)
    for branch in ("b1", "b2"):
        db.write(persistence.BRANCH, id, branch, None, 0, 0, 0, 0, 1.0, 1, origin, None, 1, 1)
        db.write(persistence.COMMAND, id, branch, 1, 1, command)
        db.write(persistence.KEYFRAME, id, branch, 1, b"")
        db.write(persistence.ACTION, id, branch, 0, "{}")


async def test_expired_rooms_go_and_beyond_the_limit_the_oldest_untouched_ones(db):
    store(db, "touched", command="crash n1")
    store(db, "trimmed", origin=1)
    for id, used in {"awake": 1, "class": 1, "expired": 9, "older": 10, "newer": 11}.items():
        store(db, id, used)
    db.write("INSERT INTO needed VALUES ('room', 'class', 'k')")
    for most, surplus in ((4, []), (3, ["older"]), (2, ["newer", "older"]), (0, ["newer", "older"])):
        assert await recovery.old_rooms(db, ["awake"], 10, most) == ["expired", *surplus]
    untouched = {"touched": False, "trimmed": False, "class": False, "older": True}
    assert {id: await recovery.is_untouched(db, id) for id in untouched} == untouched


async def test_all_rows_of_a_branch_or_a_room_go_or_move_together(db):
    for id in ("cut", "gone", "moved"):
        store(db, id)
    persistence.forget_branch(db, "cut", "b1")
    persistence.forget_room(db, "gone")
    aside = persistence.set_aside(db, "moved", "life")
    assert await db.read("SELECT id FROM rooms ORDER BY id") == [("cut",), (aside,)]
    for table, column in {
        "branches": "id",
        "commands": "branch",
        "keyframes": "branch",
        "actions": "branch",
    }.items():
        rows = await db.read(f"SELECT room, {column} FROM {table}")
        assert sorted(rows) == [("cut", "b2"), (aside, "b1"), (aside, "b2")], table


async def test_a_room_and_a_branch_that_are_stored_again_have_all_new_values(db):
    store(db, "r")
    room = ("r", '{"en": "T"}', '{"seed": 1}', b"new", "another", "b2", 7, 99)
    branch = ("b2", "b1", 3, 4, 0, 1, 0.5, 0, 6)
    db.write(persistence.ROOM, *room)
    db.write(persistence.BRANCH, "r", *branch, "control", 8, 9)
    assert await db.read("SELECT * FROM rooms") == [room]
    assert (await recovery.read_room(db, "r")).branches[1] == (*branch, 8, 9, "control")
