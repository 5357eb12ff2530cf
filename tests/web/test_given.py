"""Lessons that visitors bring: kept under a private link, played, taught, replaced, deleted; or refused."""

from __future__ import annotations

import io
import json
from base64 import b64decode, b64encode
from typing import Any
from zipfile import ZipFile

import pytest

from app.learn.lessons.skeleton import FILES
from app.learn.lessons.submitted import examine, lesson_of, run_of
from app.learn.tasks.challenge import judge
from app.server.application import create_app
from app.settings import Settings
from app.site.asgi import ask
from tests.serving import Served, serving

PATIENCE = 180.0
"""Seconds: whatever is checked gives way to all that the machine does besides."""


def packed(old: str = "", new: str = "") -> str:
    data = io.BytesIO()
    with ZipFile(data, "w") as archive:
        for name, text in FILES.items():
            archive.writestr(f"my-lesson/{name}", text.replace(old, new) if old else text)
    return b64encode(data.getvalue()).decode()


def bring(served: Served, zip: str, key: str = "", status: int = 201) -> Any:
    proof = {"Authorization": f"Bearer {key}"} if key else {}
    answer = served.http.post("/api/lessons", json={"zip": zip}, headers=proof, timeout=PATIENCE)
    assert answer.status_code == status, answer.text
    return answer.json()


def rows(served: Served) -> list[tuple[Any, ...]]:
    return served.work(served.database.read("SELECT * FROM lesson"))


def test_from_a_zip_to_a_class(served: Served) -> None:
    made = bring(served, packed())
    address = f"/api/lessons/{made['name']}"
    assert served.http.get(address).json()["title"]["zh"] == "我的一课"
    assert served.http.post(f"{address}/rooms", json={"step": "try"}).status_code == 201
    assert served.http.get(f"/lessons/{made['name']}/text").status_code == 200
    assert made["name"] not in served.http.get("/api/lessons").text + served.http.get("/lessons").text
    parts = [{"kind": "lesson", "minutes": 5, "lesson": made["name"], "from": "leader"}]
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": parts}
    held = served.http.post("/api/classes", json={"plan": plan}).json()
    assert served.http.post("/api/plans", json={"plan": plan}).status_code == 201
    stored = str(rows(served))
    assert made["name"] not in stored
    assert made["key"] not in stored

    for wrong in ("a wrong key", made["name"]):
        bring(served, packed(), wrong, 404)
    assert bring(served, packed("A lesson of my own", "Another"), made["key"]) == made
    assert served.http.get(address).json()["title"]["en"] == "Another"
    proof = {"Authorization": f"Bearer {made['key']}"}
    assert served.http.get("/api/lessons/mine/uses", headers=proof).json() == {"classes": 1, "plans": 1}
    for headers in ({"Authorization": f"Bearer {made['name']}"}, proof):
        assert served.http.post("/api/classes", json={"lesson": made["name"]}).status_code == 201
        served.http.delete("/api/lessons", headers=headers)
    for new in ({"lesson": made["name"]}, {"plan": plan}):
        assert served.http.post("/api/classes", json=new).is_client_error, "it is deleted"
    for session in list(served.classes.sessions.values()):
        assert served.http.get(address).status_code == 200, "a class needs it"
        served.work(served.classes.forget(session))
    assert held["id"] not in served.classes.sessions
    assert served.http.get(address).status_code == 404
    assert rows(served) == []


def test_all_that_is_wrong_is_told_at_once_and_nothing_is_kept(served: Served) -> None:
    told = bring(served, packed("title", "titel"), status=422)
    assert [problem["zh"].split("，")[0] for problem in told["params"]["problems"]] == [
        "my-lesson/en.toml",
        "my-lesson/zh.toml",
    ]
    assert rows(served) == []


def test_its_challenge_may_be_tried_on_a_device_of_ones_own() -> None:
    text, _ = examine(b64decode(packed()))
    run = run_of(lesson_of("own", text), text)
    line = run.line.fork(run.line.head, run.line.time)
    line.execute("request c1 put x 7")
    line.advance(line.time + 1_000_000)
    assert judge(None, "own", "try", line.journal, line.head, text).reached


@pytest.mark.usefixtures("no_refill")
def test_a_server_takes_so_many() -> None:
    with serving(live=False, max_lessons=1, rooms_per_minute=1) as served:
        served.database.write("INSERT INTO lesson VALUES ('a', '', 9e12, 0)")
        assert bring(served, packed(), status=503)["code"] == "lessons-full"
        assert bring(served, packed(), status=429)["code"] == "too-many-new-rooms"
        assert len(rows(served)) == 1


@pytest.mark.anyio
async def test_where_a_setting_says_so_it_takes_none() -> None:
    app = create_app(Settings(live=False, zookeeper=False, database=":memory:", max_lessons=0))
    app.state.start.ready = True
    body = json.dumps({"zip": packed()}).encode()
    refused = await ask(app, "POST", "/api/lessons", {"content-type": "application/json"}, body)
    assert json.loads(refused.body)["code"] == "lessons-off"
