"""What `Database` promises, for each database: numbered writes, group commit; and moving between them."""

import ast
import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest

from app.storage import writer
from app.storage.database import Unavailable
from app.storage.file import CannotKeep
from app.storage.moving import TABLES, columns_of_tables, move
from app.storage.opening import database_at
from app.storage.writer import Writer
from app.teach.classes.images import Images
from tests.postgresql import Postgresql
from tests.serving import PATIENCE

pytestmark = pytest.mark.anyio
PUT = "INSERT INTO secrets (name, value) VALUES (?, ?)"


def an_empty(kind: str, request: pytest.FixtureRequest) -> str:
    if kind == "postgresql":
        url: str = request.getfixturevalue("postgresql").new_database()
        return url
    folder: Path = request.getfixturevalue("tmp_path")
    return str(folder / "below" / "q.db")


@pytest.fixture(params=["sqlite", "postgresql"])
def where(request: pytest.FixtureRequest) -> str:
    return an_empty(request.param, request)


@asynccontextmanager
async def opened(where: str) -> AsyncIterator[Writer]:
    db = database_at(where)
    await db.open()
    try:
        yield db
    finally:
        await db.close()


async def test_what_is_written_is_there_after_the_process(where: str) -> None:
    async with opened(where) as db:
        assert db.keeps
        number = db.write(PUT, "a", "1")
        assert db.last_settled_write < number, "it is not waited for"
        assert await db.wait_until_settled(number)
        assert db.last_settled_write >= number
        db.write(PUT, "b", "2")
    async with opened(where) as db:
        assert await db.read("SELECT name, value FROM secrets ORDER BY name") == [("a", "1"), ("b", "2")]


async def test_a_text_comes_back_as_it_was_whatever_is_in_it(where: str) -> None:
    told = ["a\0b", "\uffff0", "\uffff1\0", "\0\uffff", "\x01\u2028🎓", ""]
    async with opened(where) as db:
        for text in told:
            db.write(PUT, text, text)
        assert sorted(await db.read("SELECT name, value FROM secrets")) == sorted((t, t) for t in told)
        assert await db.read("SELECT count(*) FROM secrets WHERE name = ?", "a\0b") == [(1,)]


async def test_what_comes_together_is_written_in_one_transaction(where: str) -> None:
    async with opened(where) as db:
        heard: list[int] = []
        db.listen(lambda: heard.append(db.last_settled_write))
        last = [db.write(PUT, f"{n}", "x") for n in range(500)][-1]
        await db.wait_until_settled(last)
        assert db.commits == 1
        assert heard == [500]
        assert await db.read("SELECT count(*) FROM secrets") == [(500,)]


async def test_a_reader_who_gives_up_takes_nobody_elses_write_along(where: str) -> None:
    async with opened(where) as db:
        for n in range(50):
            db.write(PUT, f"{n}", "x")
            reading = asyncio.create_task(db.read("SELECT 1"))
            for _ in range(n % 5):
                await asyncio.sleep(0)
            reading.cancel()
        assert await db.read("SELECT count(*) FROM secrets") == [(50,)]


WRONG = [("a", "twice"), ("wrong", "caf\udce9"), ("wrong", 2**70), ("wrong", object())]
"""A rule of the database's, a text and a number that no database can hold, and a bug."""


async def names(db: Writer) -> str:
    return " ".join(name for (name,) in await db.read("SELECT name FROM secrets ORDER BY name"))


async def until_stored(db: Writer, number: int) -> None:
    async with asyncio.timeout(PATIENCE):
        while not db.is_stored(number):  # noqa: ASYNC110
            await asyncio.sleep(0.01)


async def test_a_wrong_write_is_dropped_with_its_companions_and_costs_nobody_else_his(
    where: str, caplog: pytest.LogCaptureFixture
) -> None:
    async def request(*rows: tuple[str, Any]) -> list[bool]:
        return [await db.wait_until_settled(number) for number in [db.write(PUT, *row) for row in rows]]

    async with opened(where) as db:
        await request(("a", "1"))
        for n, wrong in enumerate(WRONG):
            answers = await asyncio.gather(
                request((f"b{n}", "")), request(("before", ""), wrong, ("after", "")), request((f"c{n}", ""))
            )
            assert answers == [[True], [False, False, False], [True]]
        assert await names(db) == "a b0 b1 b2 b3 c0 c1 c2 c3"
        assert db.trouble == writer.REFUSED
        assert db.healthy
    assert "unique constraint" in caplog.text.lower()
    assert "Key (name)" not in caplog.text, "details quote what people wrote"


async def test_nothing_of_an_owner_is_stored_past_a_gap_until_it_is_filled(where: str) -> None:
    async with opened(where) as db:
        db.again = 0.01
        room, other, visited = db.of("room"), db.of("other"), db.of("visited")
        await db.wait_until_settled(db.write(PUT, "obstacle", ""))
        first = [room.write(PUT, "r1", ""), other.write(PUT, "o1", ""), room.write(PUT, "obstacle", "mine")]
        assert [await db.wait_until_settled(number) for number in first] == [False, True, False]
        later = [
            visited.write(PUT, "v1", ""),  # together with the next, which belongs to both
            room.of("visited").write(PUT, "class", ""),
            other.write(PUT, "o2", ""),
            room.write("UPDATE secrets SET value = value || ' later' WHERE name = 'obstacle'"),
        ]
        assert [await db.wait_until_settled(number) for number in later] == [False, False, True, False]
        assert await names(db) == "o1 o2 obstacle"
        assert (room.trouble, other.trouble, db.waiting_writes) == (writer.REFUSED, "", 5)
        await db.check_complete("other")
        with pytest.raises(Unavailable):
            await db.check_complete("room")

        db.write("DELETE FROM secrets WHERE name = 'obstacle'")
        await until_stored(db, later[-1])
        assert await names(db) == "class o1 o2 obstacle r1 v1"
        assert await db.read("SELECT value FROM secrets WHERE name = 'obstacle'") == [("mine later",)]
        assert (db.trouble, db.waiting_writes) == ("", 0)


async def test_an_owner_who_is_owed_too_much_is_given_up_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(writer, "MOST_OWED", 3)
    async with opened(":memory:") as db:
        room = db.of("room")
        room.write(PUT, "wrong", object())
        for n in range(6):
            assert not await room.wait_until_settled(room.write(PUT, f"{n}", ""))
        assert await db.wait_until_settled(db.of("other").write(PUT, "other", ""))
        assert (await names(db), db.waiting_writes, room.trouble) == ("other", 0, writer.REFUSED)


async def test_a_statement_that_reads_other_tables_sees_what_was_written_before_it(where: str) -> None:
    """Here a plan is deleted while another gets an image."""
    async with opened(where) as db:
        await db.wait_until_settled(db.write("INSERT INTO plan VALUES ('p', '', 0)"))
        images = Images(db)
        images.drop_orphans()
        db.write("INSERT INTO image VALUES ('i', '', 0, ?)", b"")
        images.update("p", set(), {"i"})
        assert await db.read("SELECT plan, image FROM plan_image") == [("p", "i")]


def test_no_caller_ignores_whether_its_write_is_stored() -> None:
    asking = ("wait_until_settled", "wait_until_durable", "is_stored", "keep_new")
    ignored = [
        f"{file}:{node.lineno}"
        for file in (Path(__file__).parents[2] / "app").rglob("*.py")
        if file.parent.name != "storage" and any(name in file.read_text("utf-8") for name in asking)
        for node in ast.walk(ast.parse(file.read_text("utf-8")))
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Await)
        if getattr(getattr(node.value.value, "func", None), "attr", "") in asking
    ]
    assert not ignored


async def test_a_writer_that_has_died_is_started_again_and_loses_nothing(
    where: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(writer, "RESTART", 0.01)
    async with opened(where) as db:
        for n in range(30):
            db.write(PUT, f"{n}", "before")
            for _ in range(n % 6):
                await asyncio.sleep(0)
            db._writer.cancel()
            await asyncio.wait([db._writer])
            assert not db.healthy
            assert db.trouble
            assert await db.wait_until_settled(db.write(PUT, f"{n} later", "x"))
            assert db.healthy
            assert not db.trouble
        assert await db.read("SELECT count(*) FROM secrets") == [(60,)]


@pytest.mark.parametrize("pauses", [0, 1, 2, 3, 5, 20])
async def test_closing_writes_what_was_asked_for_before_and_meanwhile(where: str, pauses: int) -> None:
    db = database_at(where)
    await db.open()
    db.write(PUT, "a", "1")
    for _ in range(pauses):
        await asyncio.sleep(0)
    db.write(PUT, "b", "2")
    closing = asyncio.create_task(db.close())
    late = 0
    while not closing.done() and late < 100:
        db.write(PUT, f"late {late}", "3")
        late += 1
        await asyncio.sleep(0.0002)
    await closing
    async with opened(where) as again:
        assert await again.read("SELECT count(*) FROM secrets") == [(2 + late,)]


# -- from one to the other -----------------------------------------------------------------------------------

ROWS = {
    "secrets": ("live-token", "x"),
    "rooms": ("r", '{"zh": "房间"}', "{}", b"\x00\xff", "life", "b1", 3, 1.5),
    "branches": ("r", "b2", None, 0, 0, 1, 0, 0.02, 1, None, 2**52, 7, '["", null, 0, ["", 0], null]'),
    "commands": ("r", "b2", 5, 2**52, "request c1 put x 'é\0'"),
    "keyframes": ("r", "b2", 9, bytes(range(256))),
    "actions": ("r", "b2", 3, '{"id": "é"}'),
    "class": ("c", "ABCDEF", "r", "hash", "{}", "[]", 30, 2**41, 2**41, "", "plan", "k", 1, "w", 2**41),
    "class_fact": ("c", 1, '["p1", 0, {}]'),
    "plan": ("hash", "{}", 2**41),
    "lti_activity": ("hash", "c", 1),
    "lti_seat": (
        "c",
        "p1",
        "https://lms.example 1",
        "7",
        "https://lms.example/scores",
        None,
        2**41,
        "",
        1,
        422,
    ),
    "lti_nonce": ("n", "x", 2**41),
    "lesson": ("hash", "{}", 2**41, 1),
    "needed": ("room", "r", "c"),
    "image": ("i", "image/png", 2, b"\x89\x00"),
    "plan_image": ("plan", "i"),
    "zookeeper_sessions": ("-5", b"\x01", b"\x02", "b2", "life"),
    "teacher": ("t", "hash", 1, 2**41),
    "teacher_item": ("t", "plan", "hash"),
    "course": ("k", "ABCDEFG", "t", "", 2**63 - 1, "课程", 2**41, 0),
    "course_student": ("k", "s", "张三", "007", 1, 2**41, "s@example.edu", "zs", "881"),
    "course_merge": ("k", "t", "s", 0, "s"),
    "course_key": ("k", "hash", "s", 2**41),
    "course_assignment": ("k", "a", "Week", 2**41, "[]", 0, 2**41, "w"),
    "course_term": ("k", "{}"),
    "course_column": ("k", "e", "考试", 10_000, 2**41),
    "course_mark": ("k", "s", "e", 8_550),
    "course_extension": ("k", "s", "a", 2**41),
    "course_attempt": ("k", "s", "a", "skill:quorum", "s", 0, 2**41, 1, "+rule", "{}"),
    "course_seat": ("k", "c", "p1", "s", 1),
    "class_report": ("c", 1, "{}"),
    "class_erasure": ("c", "p1"),
    "holding": ("plan", "hash", "0f91f"),
    "lti_course": ("context", "k"),
    "lti_link": ("hash", "context", "https://lms.example/scores", "hash", "k", "a"),
    "lti_learner": ("k", "context", "7", "https://lms.example 1", "s", "salt"),
    "lti_mark": ("hash", "7", "k", "s", "a", "https://lms.example 1", "", None, 2**41, "", 1, 422),
}


async def test_both_have_the_same_tables(postgresql: Postgresql) -> None:
    """A migration of one without the other shows here."""
    async with opened(":memory:") as file, opened(postgresql.new_database()) as server:
        tables = await file.read("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY name")
        columns = await server.read(
            "SELECT table_name::text, column_name::text FROM information_schema.columns"
            " WHERE table_schema = 'quorumscope' AND column_name <> 'rowid' ORDER BY ordinal_position"
        )
    assert {name for (name,) in tables} == TABLES.keys()
    of_file = columns_of_tables()
    assert {table: [c for t, c in columns if t == table] for table in of_file} == of_file


@pytest.mark.needs("PostgreSQL")
@pytest.mark.parametrize("kinds", [("sqlite", "postgresql"), ("postgresql", "sqlite")])
async def test_everything_moves_from_one_to_the_other(
    request: pytest.FixtureRequest, kinds: tuple[str, str]
) -> None:
    source, target = (an_empty(kind, request) for kind in kinds)
    columns = "room, id, parent, fork_seq, fork_time, private, playing, speed, whole, seq, time, origin"
    columns += ", control"
    async with opened(source) as db:
        for table, row in ROWS.items():
            into = f"{table} ({columns})" if table == "branches" else table
            db.write(f"INSERT INTO {into} VALUES ({', '.join('?' * len(row))})", *row)
        older = list(ROWS["branches"])
        older[1] = "b1"
        db.write(f"INSERT INTO branches ({columns}) VALUES ({', '.join('?' * len(older))})", *older)
    assert await move(source, target) == {table: 1 + (table == "branches") for table in TABLES}
    async with opened(target) as db:
        for table, row in ROWS.items():
            what = columns if table == "branches" else "*"
            assert (await db.read(f"SELECT {what} FROM {table}"))[0] == row
        assert await db.read("SELECT id FROM branches ORDER BY rowid") == [("b2",), ("b1",)]
    with pytest.raises(CannotKeep, match="is not empty"):
        await move(source, target)
