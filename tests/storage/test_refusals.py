"""A server whose database really refuses: a password, a privilege, a database or its disk is gone."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import httpx
import pytest
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss

from app.storage.postgresql import Postgresql
from app.storage.sqlite import Sqlite
from tests.postgresql import BY_PASSWORD
from tests.postgresql import Postgresql as Running
from tests.serving import PATIENCE, Served, serving, wait_until
from tests.storage.life import Life, bearer, plan
from tests.teach.classes.held import Class
from tests.teach.classes.homework import QUORUM, tomorrow

OPTIONS: dict[str, Any] = {"live": False, "metrics": True, "rooms_per_minute": 1_000}


@pytest.fixture(autouse=True)
def _quick_and_without_tracebacks(
    monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> Iterator[None]:
    monkeypatch.setattr(Sqlite, "again", 0.05)
    monkeypatch.setattr(Postgresql, "wait_seconds", 0.1)
    monkeypatch.setattr("app.storage.postgresql.PATIENCE", 0.5)
    yield
    assert not [record.message for record in caplog.get_records("call") if record.exc_info]


class Account:
    """A database of its own for a role that needs a password."""

    def __init__(self, postgresql: Running) -> None:
        self._postgresql, self._admin = postgresql, postgresql.new_database()
        self.name = self._admin.rpartition("/")[2]
        self.url = self._admin.replace("tests@", f"{self.name}:one@")
        self.sql("CREATE ROLE {0} LOGIN PASSWORD 'one' IN ROLE " + BY_PASSWORD)
        self.sql("ALTER DATABASE {0} OWNER TO {0}")

    def sql(self, text: str, inside: bool = True) -> None:
        where = self._admin if inside else self._admin.replace(self.name, "postgres")
        self._postgresql.execute(where, text.format(self.name))


def homework(served: Served, lang: str = "en") -> httpx.Response:
    return served.http.post(f"/api/homework?lang={lang}", json={"skills": [QUORUM], "due": tomorrow()})


def commander(served: Served) -> Callable[[str], httpx.Response]:
    made = served.make(protocol="raft", time=0)
    path, headers = f"/api/rooms/{made['id']}/commands", bearer(made["token"])
    return lambda text: served.http.post(path, json={"text": text}, headers=headers)


def refusal(answer: httpx.Response) -> tuple[int, str]:
    return answer.status_code, answer.json().get("code")


def shows_trouble(served: Served) -> bool:
    in_metrics = "quorumscope_storage_trouble 1.0" in served.http.get("/metrics").text
    return in_metrics and "storage" in served.http.get("/readyz").json()


def wait_until_well(served: Served) -> None:
    wait_until(lambda: served.http.get("/readyz").json() == {"status": "ready"})


def test_a_changed_password(postgresql: Running) -> None:
    """Only the writer's connection ends, so the server can still read."""
    account = Account(postgresql)
    with serving(database=account.url, **OPTIONS) as served:
        command = commander(served)
        account.sql("ALTER ROLE {0} PASSWORD 'two'")
        account.sql(f"SELECT pg_terminate_backend({served.database._backend}, 10000)")
        assert refusal(command("crash n1")) == (503, "no-database")
        assert homework(served, "zh").json()["message"] == "服务器暂时无法使用数据库，请稍后再试。"
        assert served.http.get("/readyz").status_code == 503
        assert shows_trouble(served)
        wait_until(lambda: not served.hub.is_sole_owner)  # a server that can write may take its rooms

        account.sql("ALTER ROLE {0} PASSWORD 'one'")
        wait_until_well(served)
        assert command("crash n2").json()["kept"]
        stored = served.work(served.database.read("SELECT text FROM commands ORDER BY seq"))
        assert stored == [("crash n1",), ("crash n2",)]
        assert served.work(served.database.read("SELECT id FROM class")) == [], "nobody has its token"


def test_a_revoked_privilege(postgresql: Running) -> None:
    account = Account(postgresql)
    with serving(database=account.url, **OPTIONS) as served:
        command, held = commander(served), Class(served)
        ada = held.student()
        account.sql("REVOKE INSERT ON quorumscope.class_fact FROM {0}")
        with ada.talk(held.id, "student") as phone:
            assert phone.does("hand", up=True)["kept"] is False
        assert refusal(homework(served)) == (503, "not-kept")
        assert refusal(served.http.post("/api/join", json={"id": held.id})) == (503, "not-kept")
        for action in ("link", "delete"):
            assert refusal(held.lead.http.post(f"/api/classes/{held.id}/{action}")) == (503, "not-kept")
        assert len(held.lead.http.get(f"/api/classes/{held.id}/answers.json").json()["attendance"]) == 1
        assert command("crash n1").json()["kept"], "another room goes on"
        assert shows_trouble(served)
        assert served.http.get("/readyz").status_code == 200, "a balancer still sends the others here"

        account.sql("GRANT INSERT ON quorumscope.class_fact TO {0}")
        wait_until_well(served)
        facts = served.work(served.database.read("SELECT fact FROM class_fact ORDER BY number"))
        assert [json.loads(fact)[2]["type"] for (fact,) in facts] == ["join", "hand", "went"]

        account.sql("REVOKE SELECT ON quorumscope.plan FROM {0}")
        assert refusal(served.http.get("/api/plan", headers=bearer("key"))) == (503, "no-database")


def test_a_dropped_database(postgresql: Running) -> None:
    account = Account(postgresql)
    with serving(database=account.url, **OPTIONS) as served:
        command = commander(served)
        account.sql("DROP DATABASE {0} WITH (FORCE)", inside=False)
        for ask in (
            lambda: served.http.get("/api/plan", headers=bearer("key")),
            lambda: command("crash n1"),
            lambda: homework(served),
            lambda: served.http.get("/api/rooms/asleep"),
            lambda: served.http.post("/api/join", json={"code": "ABCDEF"}),
        ):
            assert refusal(ask()) == (503, "no-database")
        assert served.http.get("/readyz").status_code == 503


def set_writable(served: Served, is_writable: bool) -> None:
    served.work(served.database._fetch(f"PRAGMA query_only = {int(not is_writable)}"))


def test_a_lecture_goes_on_while_the_disk_refuses_and_is_stored_afterwards(tmp_path: Path) -> None:
    where = str(tmp_path / "q.db")
    with serving(database=where, **OPTIONS) as served:
        set_writable(served, False)
        life = Life(served).play()
        assert list(life.promises) == ["room: no gap"]
        assert {"room: restart n1", "class: seat", "class: part", "class: answer"} < set(life.unacknowledged)
        assert refusal(homework(served)) == (503, "not-kept")
        assert served.http.post("/api/classes", json={"plan": plan("Another")}).status_code == 202
        assert shows_trouble(served)
        assert served.http.get("/readyz").status_code == 200
        set_writable(served, True)
        wait_until_well(served)
    with serving(database=where, **OPTIONS) as again:
        lecture, _ = again.classes.sessions.values()
        assert lecture.state.questions[0].votes == ({"p1": "1"},)


def test_a_zookeeper_client_gets_no_answer_that_is_not_stored(tmp_path: Path) -> None:
    with serving(database=str(tmp_path / "q.db"), zookeeper=True, zookeeper_port=0) as served:
        host, port = served.zookeeper["n1"]
        client = KazooClient(f"{host}:{port}", timeout=30)
        client.start(PATIENCE)
        try:
            client.create("/before")
            set_writable(served, False)
            with pytest.raises(ConnectionLoss):
                client.create("/meanwhile")
            set_writable(served, True)
            assert client.retry(client.exists, "/before")
        finally:
            client.stop()
            client.close()
