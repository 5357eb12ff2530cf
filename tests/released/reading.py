"""Calls the reading routes that a server describes, and validates their answers against that description."""

import re
from collections.abc import Iterator
from fnmatch import fnmatch
from functools import cache
from typing import Any

import httpx

from app.server.application import create_app
from app.settings import Settings
from tests.released.json_schema import Json, mismatches
from tests.serving import Served

MAY_GROW = ("RoomTransport", "RoomStory")
"""They follow the socket's messages. In any other model, a field that is sent must be described."""


@cache
def description() -> Json:
    whole = create_app(Settings(live=False)).openapi()
    described = {"paths": whole["paths"], "schemas": whole["components"]["schemas"]}
    for name, schema in described["schemas"].items():
        if "properties" in schema and name not in MAY_GROW:
            schema["additionalProperties"] = False
    return described


def reading_routes(*beginnings: str) -> list[str]:
    paths = description()["paths"]
    return [path for path in paths if "get" in paths[path] and path.startswith(beginnings or "/")]


def faults_of(path: str, answer: httpx.Response) -> Iterator[str]:
    """Yield how an answer of this route differs from its description."""
    responses, status = description()["paths"][path]["get"]["responses"], str(answer.status_code)
    response = responses.get(status) or responses.get(f"{status[0]}XX")
    if response is None:
        yield f"the status {status} is not described: {answer.text:.200}"
        return
    sent = answer.headers["content-type"].partition(";")[0]
    content = next((it for kind, it in response["content"].items() if fnmatch(sent, kind)), None)
    if content is None:
        yield f"the type {sent} is not described"
    elif sent == "application/json":
        yield from mismatches(answer.json(), content["schema"], description()["schemas"])


def read(http: httpx.Client, path: str, values: Json) -> httpx.Response:
    """Call a route with those of `values` that it takes, and return its answer, which is as described.
    Where its path and its query have the same name, `?NAME` is the value for the query."""
    parameters = description()["paths"][path]["get"].get("parameters", [])
    lacking = [it["name"] for it in parameters if it["required"] and it["name"] not in values]
    assert not lacking, f"{path} needs a value for {lacking}"
    names = (it["name"] for it in parameters if it["in"] == "query")
    query = {name: values.get(f"?{name}", values[name]) for name in names if name in values}
    answer = http.get(re.sub(r"\{(\w+)\}", lambda name: str(values[name[1]]), path), params=query)
    assert list(faults_of(path, answer)) == [], answer.url
    return answer


def read_all(http: httpx.Client, paths: list[str], values: Json) -> set[str]:
    """Call these routes, and return those that did not refuse."""
    return {path for path in paths if read(http, path, values).is_success}


ROOM = "/api/rooms/{room}"
BRANCH = ROOM + "/branches/{branch}"


def read_room(served: Served, room: str, *private: str, **more: Any) -> Json:
    """Call every reading route of a room, on its public branches and on these private ones, for the present
    and for the past. Return the room's description."""
    answer = read(served.http, ROOM, {"room": room})
    assert answer.is_success, answer.text
    described: Json = answer.json()
    refusable = () if "zookeeper" in described["services"] else ("/znodes", "/zookeeper")
    refusable += ("/linearizability",)  # only some services have a history
    beside = "zk" if "kafka" in described["services"] else "n2"
    heads = {it["id"]: it["head"] for it in described["branches"]} | dict.fromkeys(private, 1)
    for branch, head in heads.items():
        now = {"room": room, "branch": branch, "text": "e", "line": "ls /"}
        past = now | {"seq": max(1, head // 2), "beside": beside, "from": 0, "to": 1000, "link": True}
        for path in reading_routes(ROOM):
            present = {"seq": head} if path.endswith("/history") else {}
            own = {"service": next(iter(described["services"]))} if path.endswith("/excerpt") else {}
            for values in (now | present | own | more, past | own):
                answer = read(served.http, path, values)
                if not answer.is_success:
                    is_trimmed = answer.json()["code"] in ("history-trimmed", "journal-forgotten")
                    assert is_trimmed or any(it in path for it in refusable), (answer.url, answer.text)
    return described
