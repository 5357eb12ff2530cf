"""The limits on what is stored: an address's share, and what the operator is told."""

import pytest

from app.rooms.quotas import IMAGES, LESSONS, PLANS, Quotas
from app.settings import Settings
from app.sim.errors import Refused
from app.storage.sqlite import Sqlite
from tests.serving import serving
from tests.teach.classes.held import Browser
from tests.teach.courses.term import in_days
from tests.teach.test_limits import EMPTY_PLAN, owned, visitor
from tests.test_shared import servers

SCHOOL, OTHER = "192.0.2.1", "192.0.2.2"
BODIES = {"plans": {"plan": EMPTY_PLAN}, "courses": {"title": "T", "ends": in_days(9)}}


@pytest.fixture
async def db():
    database = Sqlite(":memory:")
    await database.open()
    yield database
    await database.close()


@pytest.mark.parametrize("path", BODIES)
def test_a_share_matters_when_the_server_is_nearly_full_and_survives_a_restart(tmp_path, path):
    file, body = tmp_path / "q.db", BODIES[path]
    settings = {"live": False, "database": str(file), f"max_{path}": 5}
    with serving(**settings) as served:
        for _ in range(4):
            visitor(served, SCHOOL).post(path, **body)
    with serving(**settings) as served:
        assert visitor(served, SCHOOL).post(path, 429, **body)["code"] == "address-share"
        teacher = visitor(served, OTHER)
        teacher.post(path, **body)
        assert Browser(served).post(path, 503, **body)["code"] == f"too-many-{path}"
        assert sum(owned(teacher)) == 1
    assert SCHOOL.encode() not in file.read_bytes()


def test_servers_in_postgresql_count_one_share(postgresql):
    with servers(postgresql.new_database(), 2, max_plans=5) as (first, second):
        for _ in range(4):
            visitor(first, SCHOOL).post("plans", plan=EMPTY_PLAN)
        visitor(second, SCHOOL).post("plans", 429, plan=EMPTY_PLAN)
        second.work(second.state.quotas.count_all())
        visitor(second, OTHER).post("plans", plan=EMPTY_PLAN)


def test_only_rooms_with_a_command_count(tmp_path):
    def make_room(address, status=201, command=""):
        browser = visitor(served, address)
        made = browser.post("rooms", status, protocol="raft")
        if command:
            proof = {"Authorization": f"Bearer {made['token']}"}
            path = f"/api/rooms/{made['id']}/commands"
            browser.http.post(path, json={"text": command}, headers=proof).raise_for_status()
        served.work(served.state.quotas.count_all())
        return made

    with serving(live=False, database=str(tmp_path / "q.db"), max_kept_rooms=5) as served:
        for command in ("", "", *["crash n1"] * 4):
            make_room(SCHOOL, command=command)
        assert make_room(SCHOOL, 429)["code"] == "address-share"
        make_room(OTHER, command="crash n1")
        assert make_room("192.0.2.3", 503)["code"] == "too-many-rooms"
        Browser(served).post("classes", fresh=True)


async def store_lesson(quotas, db, address, id):
    (await quotas.admit(LESSONS, address)).record(db, id)
    db.write("INSERT INTO lesson VALUES (?, '', 0, 0)", id)


@pytest.mark.anyio
async def test_an_ipv6_network_has_one_share_and_deleting_gives_it_back(db):
    quotas = Quotas(db, Settings(max_lessons=10))
    for number in range(8):
        await store_lesson(quotas, db, f"2001:db8::{number}" if number < 2 else "127.0.0.1", str(number))
    with pytest.raises(Refused, match="share"):
        await quotas.admit(LESSONS, "2001:db8::9")
    db.write("DELETE FROM lesson WHERE id = '0'")
    await store_lesson(quotas, db, "2001:db8:1::9", "8")
    await quotas.admit(LESSONS, "2001:db8::9")
    await quotas.count_all()
    assert await db.read("SELECT id FROM holding ORDER BY id") == [("1",), ("8",)]


@pytest.mark.anyio
async def test_the_operator_is_warned_once_before_anybody_is_refused_and_again_at_the_limit(db, caplog):
    quotas = Quotas(db, Settings(max_lessons=10))
    for number in range(7):
        await store_lesson(quotas, db, SCHOOL, str(number))
    assert not caplog.messages
    await quotas.count_all()
    for number in range(7, 10):
        await store_lesson(quotas, db, "127.0.0.1", str(number))
    await quotas.count_all()
    early, late = caplog.messages
    assert early.startswith("Stored lessons: 7 of 10.")
    assert late.startswith("Stored lessons: 10 of 10. New ones are refused.")
    assert "quorumscope tidy" in early
    assert "QUORUMSCOPE_MAX_LESSONS" in early


@pytest.mark.anyio
async def test_what_does_not_fit_is_logged_and_what_adds_nothing_is_admitted(db, caplog):
    quotas = Quotas(db, Settings(max_image_megabytes=1, max_plans=1))
    db.write("INSERT INTO image VALUES ('a', 'image/png', 600000, '')")
    with pytest.raises(Refused):
        await quotas.admit(IMAGES, SCHOOL, 500_000)
    assert caplog.messages[0].startswith("Stored images: 0.6 MB of 1.0 MB. New ones are refused.")
    db.write("INSERT INTO plan VALUES ('a', '{}', 0)")
    await quotas.admit(PLANS, SCHOOL, 0)


def test_the_metrics_have_every_limit():
    with serving(live=False, metrics=True, max_plans=1) as served:
        Browser(served).post("plans", plan=EMPTY_PLAN)
        Browser(served).post("plans", 503, plan=EMPTY_PLAN)
        lines = served.http.get("/metrics").text.splitlines()
    for name in ("used", "limit", "refusals_total"):
        assert f'quorumscope_quota_{name}{{kind="plans"}} 1.0' in lines
        assert sum(line.startswith(f"quorumscope_quota_{name}{{") for line in lines) == 5
