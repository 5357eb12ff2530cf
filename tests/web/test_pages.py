"""Pages, files, headers, and what the keepers of a server look at."""

import asyncio
import json
import os
import re
from pathlib import Path

import pytest

from app.bundles.pages import bundle_at
from app.keep_running import LastingTask
from app.rendering.file_versions import files_in, name_of, static_version
from protocols.registry import PROTOCOLS
from tests.serving import Served, serving
from tests.simulated import server as simulated
from tests.sweeping import for_each

PAGES = [
    "/",
    "/compare",
    "/topics",
    "/topics/raft",
    "/museum",
    "/quorum",
    "/quorum/table",
    "/outage",
    "/foundations",
    "/lessons",
    "/lessons/raft-election",
    "/lessons/2pc-blocks/text",
    "/lessons/nowhere",
    "/cap",
    "/teach",
    "/course/nowhere/lead",
    "/plans",
    "/plan",
    "/assign",
    "/live",
    "/open",
    "/api/docs",
    "/nowhere",
    "/rooms/nowhere",
]
HTML = {"Accept": "text/html"}


@for_each("path", PAGES)
def test_every_page_keeps_to_the_strict_policy(served: Served, path: str) -> None:
    answer = served.http.get(path, headers=HTML)
    policy = answer.headers["content-security-policy"]
    assert "default-src 'none'" in policy
    assert "unsafe" not in policy
    assert "frame-ancestors 'none'" in policy
    assert answer.headers["x-content-type-options"] == "nosniff"
    assert answer.headers["content-type"].startswith("text/html")
    page = answer.text
    assert " style=" not in page
    assert "<style" not in page
    assert " onclick=" not in page
    assert "<script>" not in page
    fetched = re.sub(
        r'<(meta property="og:|link rel="alternate"|a href="https?:)[^>]*>', "", page
    )  # but for what others fetch, and for links
    assert "//" not in fetched.replace("http://www.w3.org/", ""), "nothing is fetched from elsewhere"


@for_each("path", [*PAGES, "/healthz", "/readyz", "/static/css/base.css", "/api/rooms/live"])
def test_head_is_get_without_a_body(served: Served, path: str) -> None:
    get, head = served.http.get(path, headers=HTML), served.http.head(path, headers=HTML)
    assert head.content == b""
    assert head.status_code == get.status_code
    assert head.headers.keys() == get.headers.keys()
    assert head.headers["content-type"] == get.headers["content-type"]


@pytest.mark.parametrize(
    ("accepts", "lang"), [("zh-CN,zh;q=0.9,en;q=0.5", "zh"), ("en-GB,zh;q=0.5", "en"), ("fr", "en")]
)
def test_pages_speak_the_first_language_that_we_know(served: Served, accepts: str, lang: str) -> None:
    answer = served.http.get("/", headers=HTML | {"Accept-Language": accepts})
    assert f'<html lang="{lang}' in answer.text
    assert "Accept-Language" in answer.headers["vary"]


@pytest.mark.parametrize(
    ("lang", "sentence"), [("en", "was not found"), ("zh", "不存在，可能已因闲置而关闭")]
)
def test_a_room_that_is_not_there_is_a_page_for_people(served: Served, lang: str, sentence: str) -> None:
    answer = served.http.get("/rooms/<b>x", headers=HTML | {"Accept-Language": lang})
    assert answer.status_code == 404
    assert sentence in answer.text
    assert "<b>x" not in answer.text


def test_a_room_page_for_a_room_that_is_there(served: Served) -> None:
    assert served.http.get(served.make()["url"], headers=HTML).status_code == 200


def test_files_are_compressed_and_asked_after(served: Served) -> None:
    path = "/static/vendor/lit-html/lit-html.js"
    first = served.http.get(path)
    assert first.headers["content-encoding"] == "gzip"
    assert first.headers["cache-control"] == "no-cache"
    assert "Accept-Encoding" in first.headers["vary"]
    for header in (
        {"If-None-Match": first.headers["etag"]},
        {"If-Modified-Since": first.headers["last-modified"]},
    ):
        again = served.http.get(path, headers=header)
        assert (again.status_code, again.content) == (304, b"")


def test_the_files_of_an_edition_are_kept_for_good(served: Served) -> None:
    named = f"/static/{static_version().name}/js/core-pages/room-main.js"
    kept = served.http.get(named)
    assert "immutable" in kept.headers["cache-control"]
    assert kept.headers["content-encoding"] == "gzip"
    assert kept.text == served.http.get("/static/js/core-pages/room-main.js").text
    assert served.http.get(f"/static/{static_version().name}/js/nothing.js").status_code == 404
    assert served.http.get(f"/static/{static_version().name}/../../pyproject.toml").status_code == 404


@for_each(
    ("accepted", "encoding"),
    [
        ("gzip, deflate, br, zstd", "br"),
        ("gzip, deflate", "gzip"),
        ("br;q=0, GZIP;q=0.5", "gzip"),
        ("", None),
    ],
)
def test_a_joined_script_comes_in_the_best_encoding_that_is_accepted(
    served: Served, accepted: str, encoding: str | None
) -> None:
    path = "core-pages/room-main/js/lenses/raft.js"
    address = f"/static/{static_version().name}/bundles/{path}"
    answer = served.http.get(address, headers={"Accept-Encoding": accepted})
    assert answer.headers.get("content-encoding") == encoding
    assert "Accept-Encoding" in answer.headers["vary"]
    assert answer.text == bundle_at(path)


def test_a_page_from_before_an_update_goes_on_with_what_there_is(served: Served) -> None:
    """Nobody keeps that: it is not what its address said."""
    old = served.http.get("/static/0123456789ab/js/core-pages/room-main.js")
    assert old.text == served.http.get("/static/js/core-pages/room-main.js").text
    assert old.headers["cache-control"] == "no-cache"


def test_an_edition_is_named_by_what_is_in_it(tmp_path: Path) -> None:
    """Installed files may all have the same time."""

    def name(text: str) -> str:
        (tmp_path / "a.js").write_text(text)
        os.utime(tmp_path / "a.js", (0, 0))
        return name_of(tuple(files_in(str(tmp_path))))

    assert name("one") == name("one") != name("two")


@pytest.mark.parametrize("lang", ["en", "zh"])
def test_the_catalogue(served: Served, lang: str) -> None:
    first = served.http.get(f"/i18n/{lang}.json")
    texts = first.json()
    assert texts["server.live"] == {"en": "The live cluster", "zh": "实时集群"}[lang]
    assert first.headers["content-encoding"] == "gzip"
    assert (
        served.http.get(f"/i18n/{lang}.json", headers={"If-None-Match": first.headers["etag"]}).status_code
        == 304
    )


def test_health(served: Served) -> None:
    assert served.http.get("/healthz").json()["status"] == "ok"
    assert served.http.get("/readyz").json() == {"status": "ready"}


def test_a_browser_that_shows_bare_json_gets_its_icon(served: Served) -> None:
    answer = served.http.get("/favicon.ico")
    assert (answer.status_code, answer.headers["content-type"]) == (200, "image/svg+xml")


def test_not_ready_when_time_stands_still(served: Served, monkeypatch: pytest.MonkeyPatch) -> None:
    with monkeypatch.context() as still:
        still.setattr(served.hub, "_pump", LastingTask("nothing", asyncio.Event().wait))
        assert served.http.get("/readyz").status_code == 503
    assert served.http.get("/readyz").status_code == 200


@pytest.mark.parametrize("part", ["hub", "classes"])
def test_not_alive_when_what_drives_it_stays_dead(
    served: Served, part: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(LastingTask, "is_lost", property(lambda task: task in vars(driver).values()))
    driver = getattr(served, part)
    assert served.http.get("/healthz").status_code == 503


def test_not_ready_while_nobody_writes() -> None:
    with simulated.serving() as served:
        served.advance(1)
        served.inside(served.database._writer.cancel)
        served.advance(0.1)
        answer = served.http.get("/readyz")
        assert (answer.status_code, answer.json()["status"]) == (503, "waiting")
        assert answer.json()["storage"]
        number = served.inside(lambda: served.database.write("DELETE FROM secrets"))
        assert served.work(served.database.wait_until_settled(number))
        assert served.http.get("/readyz").json() == {"status": "ready"}


def test_metrics_only_when_asked_for(served: Served) -> None:
    assert served.http.get("/metrics").status_code == 404
    with serving(metrics=True) as other, other.enter("live") as member:
        member.ask("command", text="crash n1")
        member.ask("command", text="crash n1")
        member.hear("events")
        member.hear("events")
        figures = dict(
            line.rsplit(" ", 1) for line in other.http.get("/metrics").text.splitlines() if line[0] != "#"
        )
        assert float(figures["quorumscope_viewers"]) == 1
        assert float(figures["quorumscope_rooms"]) == 1
        assert float(figures["quorumscope_commands_total"]) == 2
        assert float(figures["quorumscope_refusals_total"]) == 1
        assert float(figures["quorumscope_events_total"]) > 0
        assert float(figures["quorumscope_tick_seconds_count"]) > 0


def test_the_api_describes_itself_from_our_own_files(served: Served) -> None:
    description = served.http.get("/api/openapi.json").json()
    assert "/api/rooms" in description["paths"]
    assert "http" not in json.dumps(description["paths"])
    page = served.http.get("/api/docs", headers=HTML).text
    files = f"/static/{static_version().name}"
    for part in ("vendor/swagger-ui/swagger-ui.css", "vendor/swagger-ui/swagger-ui-bundle.js", "api/docs.js"):
        assert f"{files}/{part}" in page
        assert served.http.get(f"{files}/{part}").status_code == 200


@pytest.mark.parametrize(
    ("page", "entry"),
    [
        ("/live", "core-pages/room-main.js"),
        ("/", "core-pages/home/main.js"),
        ("/compare", "core-pages/compare/main.js"),
        ("/museum", "learn/museum-main.js"),
        ("/quorum", "room/quorum/main.js"),
        ("/quorum/table", "room/quorum/table-main.js"),
        ("/foundations", "learn/foundations/main.js"),
        ("/cap", "learn/cap/main.js"),
    ],
)
def test_a_page_has_one_script_and_names_the_parts_that_it_needs_at_once(
    served: Served, page: str, entry: str
) -> None:
    """So that a browser fetches them together; one that is missing here is fetched a round trip later."""
    text = served.http.get(page).text
    scripts = f"/static/{static_version().name}/bundles/"
    assert f'<script type="module" src="{scripts}{entry}"></script>' in text
    named = re.findall(r'rel="modulepreload" href="([^"]+)"', text)
    for later in re.findall(r'data-then="([^"]+)"', text):
        named += later.split()
    assert len(named) == len(set(named))
    for address in named:
        assert address.startswith(f"{scripts}{entry.removesuffix('.js')}/js/")
        assert served.http.get(address).status_code == 200


def test_for_those_who_change_them_modules_are_served_as_they_are_written() -> None:
    with serving(sources=True) as other:
        text = other.http.get("/live").text
        named = re.findall(r'rel="modulepreload" href="([^"]+)"', text)
        assert f'src="/static/{static_version().name}/js/core-pages/room-main.js"' in text
        assert f"/static/{static_version().name}/js/core/store.js" in named
        assert "/** " in other.http.get(named[0]).text


def test_a_room_first_names_what_draws_the_service_shown(served: Served) -> None:
    """The other lenses come when they are shown."""
    for asked, first, other in (("", "raft", "quorum"), ("?show=quorum", "quorum", "raft")):
        page = served.http.get(f"/live{asked}").text
        assert f"lenses/{first}.js" in page
        assert f"lenses/{other}.js" not in page


def test_a_room_has_its_title_before_any_script_runs(served: Served) -> None:
    made = served.make(toml='title = {en = "Two <b>leaders</b>", zh = "两个领导者"}\nprotocol = "raft"')
    for lang, title in (("en", "Two &lt;b&gt;leaders&lt;/b&gt;"), ("zh", "两个领导者")):
        page = served.http.get(made["url"], headers=HTML | {"Accept-Language": lang}).text
        assert f"<title>{title} · Quorumscope</title>" in page


@pytest.mark.ci
@pytest.mark.parametrize("accepted", ["gzip, br", "gzip"])
def test_the_files_that_the_live_room_names_are_few_and_compressed(
    monkeypatch: pytest.MonkeyPatch, accepted: str
) -> None:
    """This counts the page and the files that its HTML names. A visit loads more: what scripts import and
    fetch, and the socket's messages. benchmarks/loading.py measures all of that, and has the limit.

    The page has a picture of the room, so it needs a room that nobody has used, and time to draw it."""
    monkeypatch.setattr("app.rendering.first_picture.PATIENCE", None)
    with serving() as fresh:
        fresh.http.headers["Accept-Encoding"] = accepted
        page = fresh.http.get("/live", headers=HTML)
        named = re.findall(r'(?:href|src)="(/(?:static|i18n)/[^"]+)"', page.text)
        (then,) = re.findall(r'data-then="([^"]*)"', page.text)
        answers = [page, *(fresh.http.get(address) for address in dict.fromkeys([*named, *then.split()]))]
    assert "data-node" in page.text
    assert all(answer.status_code == 200 for answer in answers)
    assert len(answers) <= 30
    sent = sum(answer.num_bytes_downloaded for answer in answers)
    print(f"The page and the {len(answers) - 1} files that its HTML names: {sent // 1000} kB with {accepted}")
    assert 50_000 < sent < sum(len(answer.content) for answer in answers) / 2


def test_a_room_is_told_what_its_own_protocols_say(served: Served) -> None:
    everything = served.http.get("/i18n/en.json").json()
    for name, protocol in PROTOCOLS.items():
        told = served.http.get(f"/i18n/en.json?services={name}").json()
        orders = dict(protocol.actor.orders)
        wanted = {f"order.{order}" for order in orders} | {f"law.{law.id}" for law in protocol.laws}
        wanted |= {f"argument.{place}" for places in orders.values() for place in places}
        wanted |= {f"mutant.{mutant}" for mutant in protocol.mutants}
        assert wanted & everything.keys() <= told.keys()
        assert f"protocol.{name}" in told
        assert any(key.startswith(f"rule.{told.get(f'like.{name}', name)}.") for key in told)
    assert not any(key.startswith("rule.pbft.") for key in told)


def test_without_a_live_room_the_front_page_leads_to_the_protocols() -> None:
    with serving(live=False) as served:
        page = served.http.get("/", follow_redirects=True)
    assert (page.status_code, page.url.path) == (200, "/protocols")
