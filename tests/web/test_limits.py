"""What a stranger can make the server do has limits, and whatever is asked is answered by a sentence."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest
from fastapi.routing import APIRoute

from app.operate.outage.routes import LONGEST_TEXT
from app.server.application import all_routers
from app.server.middleware import LONGEST_FORM
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from app.texts import as_json
from app.web import branches
from tests.serving import Served
from tests.sweeping import for_each

ROOT = Path(__file__).parents[2]

WRONG = ("\0", "x" * 300, "9" * 5_000, "-1", "http://[::1", "../..", "中\n", "1e400", "a+b", "null", "live")


def _routes() -> Iterator[tuple[str, str, APIRoute]]:
    for router in all_routers():
        for route in router.routes:
            if isinstance(route, APIRoute):
                for method in sorted(route.methods):
                    yield method, route.path, route


ROUTES = [*_routes()]
NAMES = [f"{method} {path}" for method, path, _ in ROUTES]


CHEAP = {"/paper/exam": {"skill": "raft-safe", "variants": "1"}}
"""A whole exam takes seconds."""


def _parameters(route: APIRoute) -> Iterator[str]:
    for field in route.dependant.query_params:
        yield from getattr(field.field_info.annotation, "model_fields", [field.alias])


@pytest.mark.ci
@for_each(("method", "path", "route"), ROUTES, sample=12)
def test_whatever_stands_in_an_address_is_answered_by_a_sentence(
    served: Served, method: str, path: str, route: APIRoute
) -> None:
    names, cheap = [*_parameters(route)], CHEAP.get(path, {})
    for wrong in WRONG if names or "{" in path else WRONG[:1]:
        address = re.sub(r"\{[^}]+\}", quote(wrong, safe=""), path)
        query = dict.fromkeys(names, wrong)
        for asked in (query, {}, *({name: wrong} for name in names)) if names else ({},):
            check(served, method, address, params=cheap | asked, data=cheap if method == "POST" else None)


def check(served: Served, method: str, address: str, **more: Any) -> None:
    answer = served.http.request(method, address, **more)
    assert answer.status_code < 500 or answer.json()["code"] not in ("failed", "http"), (address[:200], more)


@for_each("name", ["\0.js", "x" * 300 + ".js", "bundles/core", "bundles/\0.js", "js/\0/a.js", "js"])
def test_there_is_no_file_of_that_name(served: Served, name: str) -> None:
    files = re.search(r"/static/\w+", served.http.get("/").text)
    assert files
    for folder in (files[0], "/static"):
        assert served.http.get(f"{folder}/{quote(name)}").status_code == 404


def test_a_form_is_shorter_than_other_bodies(served: Served) -> None:
    form = {"Content-Type": "application/x-www-form-urlencoded"}
    for body in (b"a=b&" * (LONGEST_FORM // 4 + 1), iter([b"a=b&" * LONGEST_FORM])):
        refused = served.http.post("/lti/launch", content=body, headers=form)
        assert (refused.status_code, refused.json()["params"]["limit"]) == (413, LONGEST_FORM)


def test_every_address_has_a_row_about_its_limits() -> None:
    """Whoever adds one thinks of what a stranger can make the server do."""
    text = (ROOT / "docs/security.md").read_text(encoding="utf-8")
    section = text.partition("## What each address can cost")[2].partition("\n## ")[0]
    named = re.findall(r"`((?:GET|POST|PUT|DELETE) /[^`]*)`", section)
    assert sorted(named) == sorted(NAMES)


def test_a_configuration_is_as_long_as_its_reader_takes(served: Served) -> None:
    for field in ("text", "trips"):
        body = {"text": "tickTime=2000", field: "#" * (LONGEST_TEXT + 1)}
        refused = served.http.post("/api/cluster", json=body)
        assert (refused.status_code, refused.json()["code"]) == (422, "bad-request")


def test_a_map_has_so_many_situations(served: Served) -> None:
    for number in (10_000, -1):
        assert served.http.get(f"/api/protocols/paxos/map/{number}").status_code in (404, 422)


def test_the_address_in_a_frame_is_escaped(served: Served) -> None:
    query = {"url": f"{served.address}/open?scenario=30-partition&lang=zh"}
    assert "&amp;lang=zh" in served.http.get("/embed/oembed", params=query).json()["html"]


def test_catalogues_are_kept_only_for_names_that_have_texts() -> None:
    known = as_json("en", "raft,zab")
    assert as_json("en", "zab,nobody,raft") is known
    assert as_json("en", "nobody") is as_json("en", "none") is not as_json("en")


def test_a_diagram_has_so_many_events(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(branches, "MOST_DRAWN", 20)
    line = Timeline(ClusterConfig(seed=3))
    line.advance(3_000_000)
    past = line.passage(1, line.head).compress()
    assert "<svg" in branches.draw_spacetime(past, ["n1"], 0, 1_000, "en").decode()
    with pytest.raises(Refused, match="more than 20 events"):
        branches.draw_spacetime(past, ["n1"], 0, line.time, "en")
