"""`make looks` knows every page and tab, and says what became of each."""

import asyncio
import re
import shutil
import tomllib
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
from PIL import Image
from starlette.routing import Route

from app.server.application import all_routers
from scripts.looks.__main__ import compare, main, views_named
from scripts.looks.camera import WINDOWS, Shot
from scripts.looks.pages import VIEWS
from scripts.looks.sheets import Pair, Row, worth_a_look, write_sheets
from tests.sweeping import sampled

ROOT = Path(__file__).parents[1]
FOR_PROGRAMS = re.compile(r"^/api/(?!docs$)|\.(json|png|ico|xz|zip|txt|{kind})$")
NOT_SHOWN = {
    *("/healthz", "/readyz", "/metrics", "/embed/oembed", "/lti/keys"),  # for programs too
    "/lti/start",  # only redirects
    "/workbench/frame",  # hidden inside the workbench
    "/rooms/",  # the room's page again, while the server is full
    *("/embed/lti/login", "/embed/lti/choose"),  # need a learning platform
}


def test_every_route_of_a_page_has_a_view() -> None:
    routes = [it for router in all_routers() for it in router.routes if isinstance(it, Route)]
    pages = [it for it in routes if "GET" in it.methods and not FOR_PROGRAMS.search(it.path)]
    paths = [urlsplit(view.address).path for view in VIEWS if view.status == 200]
    shown = {next(it.path for it in pages if it.path_regex.match(path)) for path in paths}
    assert {it.path for it in pages} - shown == NOT_SHOWN, "add a new page to scripts/looks/pages.py"
    assert len({view.name for view in VIEWS}) == len(VIEWS)


def test_every_tab_of_the_live_room_and_its_panel_has_a_view() -> None:
    queries = [parse_qs(urlsplit(view.address).query) for view in VIEWS if view.address.startswith("/live?")]
    protocols = tomllib.loads((ROOT / "scenarios/live.toml").read_text(encoding="utf-8"))["protocols"]
    assert set(protocols) <= {it["show"][0] for it in queries if "open" not in it}
    source = (ROOT / "static/js/room/views/topbar-tabs.js").read_text(encoding="utf-8")
    common, own = re.findall(r"^const (?:COMMON|OWN) = ([^;]+);", source, re.MULTILINE)
    opened = {name for it in queries if "open" in it for name in it["open"][0].split(",")}
    assert set(re.findall(r"'([\w-]+)'", common + own)) <= opened


def test_each_page_gets_its_outcome_and_failures_come_first(tmp_path: Path) -> None:
    picture = Image.new("RGB", (390, 664), "white")
    picture.save(plain := tmp_path / "plain.png")
    picture.putpixel((5, 5), (255, 255, 200))
    picture.save(dotted := tmp_path / "dotted.png")
    pairs = {
        "same": Pair(Shot(plain), Shot(plain)),
        "dot": Pair(Shot(plain), Shot(dotted)),
        "added": Pair(Shot(None, "/added answers 404", is_missing=True), Shot(plain)),
        "mended": Pair(Shot(None, "/mended answers 500"), Shot(plain)),
        "gone": Pair(Shot(plain), Shot(None, "/gone answers 404", is_missing=True)),
        "throws": Pair(Shot(plain, "script error: x"), Shot(plain, "script error: x")),
    }
    found = worth_a_look([Row(name, {"phone": pair}) for name, pair in pairs.items()])
    assert [row.title for row in found] == [
        "gone: phone FAILS: /gone answers 404",
        "throws: phone FAILS: script error: x",
        "added: phone new",
        "mended: phone failed before: /mended answers 500",
        "dot: phone 0.1% differs",
    ]
    assert [it.is_file() for it in write_sheets(found, tmp_path)] == [True]


@pytest.mark.skipif(not (ROOT / ".git").exists(), reason="needs the repository")
@pytest.mark.parametrize(
    ("argument", "said"),
    [
        ("--since=no-such", "Git knows no commit 'no-such' here."),
        ("--since=--all", "Git knows no commit '--all' here."),
        ("--since=HEAD:app", "Git knows no commit 'HEAD:app' here."),
        ("--pages=outgae", "No page is called 'outgae'."),
    ],
)
@pytest.mark.skipif(not shutil.which("git"), reason="`make looks` compares commits, so it needs Git")
def test_a_wrong_name_gets_one_sentence(argument: str, said: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main([argument]) == 1
    assert capsys.readouterr().err.startswith(said)


@pytest.mark.needs("Playwright's driver", "Chromium")
@pytest.mark.parametrize("unchanged", sampled([["manual"], ["live-raft", "class-lead"]], 1))
def test_only_the_pages_that_differ_between_two_trees_are_found(tmp_path, monkeypatch, unchanged) -> None:
    monkeypatch.delitem(WINDOWS, "laptop")
    old = tmp_path / "old"
    for folder in ("app", "docs", "protocols", "scenarios", "static", "templates"):
        shutil.copytree(ROOT / folder, old / folder)
    shutil.copy(ROOT / "quorumscope.py", old)
    with (old / "static/css/outage.css").open("a") as styles:
        styles.write("h1 { margin-top: 99px !important; }")
    (old / "docs/live-room.md").unlink()
    (old / "templates/tools.html").write_text("{{ 1 / 0 }}")
    (old / "templates/assign.html").write_text('<script src="{{ files }}/throws.js"></script>')
    (old / "static/throws.js").write_text("throw new Error('on purpose');")
    views = views_named(["outage", "manual-live-room", "tools", "assign", *unchanged])
    found = worth_a_look(asyncio.run(compare(old, ROOT, views, tmp_path)))
    assert {row.name: row.pairs["phone"].outcome.rpartition("% ")[2] for row in found} == {
        "outage": "differs",
        "manual-live-room": "new",
        "tools": "failed before: /tools answers 500",
        "assign": "failed before: script error: on purpose",
    }
