"""Where `quorumscope site` writes, and where it refuses to."""

import asyncio
import json
import re
from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image

from app.__main__ import main
from app.learn.lessons.skeleton import FILES
from app.rendering.file_versions import static_version
from app.site.cli import write_site
from app.site.folder import (
    FORMER,
    Names,
    SiteOptions,
    application,
    with_chosen_lessons,
    with_relative_addresses,
    write_missing,
    write_pages,
)
from app.site.metadata import BASE
from app.site.publishing import WRITING, named_in, publish
from app.texts import LANGS


def test_what_somebody_else_has_there_stays(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    mine = tmp_path / "thesis.tex"
    mine.write_text("chapter 1")
    assert write_site(tmp_path) == 1
    assert "holds something else" in capsys.readouterr().err
    assert write_site(mine) == 1
    assert "is a file" in capsys.readouterr().err
    assert [file.name for file in tmp_path.iterdir()] == ["thesis.tex"]
    assert mine.read_text() == "chapter 1"


@pytest.mark.parametrize(
    ("address", "lang", "home", "files"),
    [
        ("/", "en", "./", "./static/x.js"),
        ("/lessons/a", "en", "../../", "../../static/x.js"),
        ("/", "zh", "./", "../static/x.js"),
        ("/lessons/a", "zh", "../../", "../../../static/x.js"),
    ],
)
def test_addresses_hold_below_any_path(address: str, lang: str, home: str, files: str) -> None:
    """Pages lead to those of their own language, and to the same files."""
    page = f'<html ><title></title><a href="{BASE}/"></a><script src="{BASE}/static/x.js"></script>'
    html = with_relative_addresses(page, address, lang, Names("program.xz", ""))
    assert f'<a href="{home}"></a><script src="{files}">' in html
    assert BASE not in html


def test_all_pages_fetch_the_same_texts() -> None:
    asked = "?picture=raft"
    page = f'<html ><title></title><link href="{BASE}/i18n/en.json{asked}"><body data-begin="{asked}">'
    html = with_relative_addresses(page, "/", "en", Names("program.xz", ""))
    assert '<link href="./i18n/en.json"><body data-begin="">' in html


@pytest.mark.ci
def test_the_manual_has_its_pictures_and_its_former_addresses(tmp_path: Path) -> None:
    wanted = ["/manual/live-room", "/manual/images/live-room.png", *FORMER]

    async def write() -> None:
        async for _ in write_pages(application(), tmp_path, "zh", Names("program.xz", ""), wanted):
            pass

    asyncio.run(write())
    guide = tmp_path / "zh/manual/live-room"
    (picture,) = re.findall('<img src="([^"]+)"', (guide / "index.html").read_text(encoding="utf-8"))
    assert (guide / picture).read_bytes().startswith(b"\x89PNG")
    assert 'id="commands"' in (tmp_path / "zh/manual/protocol/index.html").read_text(encoding="utf-8")


HOME = "https://example.org/quorum"


@pytest.fixture
def without_scripts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Joining them takes longer than writing all pages, and no option changes them."""
    monkeypatch.setattr("app.site.folder._write_scripts", lambda *_: None)


@pytest.mark.ci
@pytest.mark.usefixtures("without_scripts")
def test_a_site_that_knows_its_address_tells_others_what_it_is(tmp_path: Path) -> None:
    """Search engines find each page in both languages, and a pasted address unfolds without a server."""
    own = tmp_path / "own" / "mine"
    own.mkdir(parents=True)
    for name, text in FILES.items():
        (own / name).write_text(text, encoding="utf-8")
    wanted = SiteOptions(HOME, "Our course", "Imprint: https://example.org/us", own.parent, ["mine"])
    wanted = wanted._replace(reports_to="mailto:us@example.org")
    app, names = application(wanted), Names("program.xz", "", HOME)

    async def write() -> None:
        for lang in LANGS:
            async for _ in write_pages(app, tmp_path, lang, names, ["/", "/lessons", "/lessons/mine"]):
                pass
        await write_missing(app, tmp_path, HOME)

    asyncio.run(write())
    pages = {
        file.parent.relative_to(tmp_path).as_posix(): file.read_text(encoding="utf-8")
        for file in tmp_path.rglob("index.html")
    }
    lesson = pages["zh/lessons/mine"]
    there = f"{HOME}/zh/lessons/mine/"
    assert f'<link rel="canonical" href="{there}">' in lesson
    assert 'data-reports-to="mailto:us@example.org"' in lesson
    assert f'hreflang="en" href="{HOME}/lessons/mine/"' in lesson
    assert f'property="og:image" content="{there}picture.png"' in lesson
    assert Image.open(BytesIO((tmp_path / "zh/lessons/mine/picture.png").read_bytes())).size == (1200, 750)
    player = json.loads((tmp_path / "zh/lessons/mine/oembed.json").read_text(encoding="utf-8"))
    assert f'src="{HOME}/embed/?lesson=mine' in player["html"]
    assert player["thumbnail_url"] == f"{there}picture.png"
    assert "raft-election" not in pages["lessons"]
    assert 'href="./lessons/mine"' in pages["."]
    assert '<a href="https://example.org/us"' in pages["."]
    missing = (tmp_path / "404.html").read_text(encoding="utf-8")
    for page in (*pages.values(), missing, json.dumps(player)):
        assert BASE not in page
        assert "site.invalid" not in page
    assert all(address.startswith("/quorum/") for address in re.findall('(?:href|src)="([^"]+)', missing))
    assert "<title>404 · Our course</title>" in missing


@pytest.mark.ci
@pytest.mark.usefixtures("without_scripts")
def test_a_site_with_one_lesson_has_every_page_that_it_links_to(tmp_path: Path) -> None:
    app = application(SiteOptions(only=["raft-election"]))

    async def write() -> list[str]:
        return [it async for it in write_pages(app, tmp_path, "en", Names("program.xz", ""))]

    assert {"/lessons/raft-election", "/practice/mistakes"} <= set(asyncio.run(write()))
    assert not (tmp_path / "lessons/2pc-blocks").exists()


def test_links_to_lessons_that_are_left_out_are_removed() -> None:
    kept = f'<a href="{BASE}/lessons/cap#cut">CAP</a> <a href="{BASE}/lessons/break-it">Break it</a>'
    sentence = f'See <a class="x" href="{BASE}/lessons/2pc-blocks#lock">2PC</a>.'
    button = f'<a href="{BASE}/lessons/saga" data-t="mistakes.lesson">The lesson</a>'
    page = with_chosen_lessons(f"<html lang=en>{kept}{sentence}{button}", ["cap"])
    assert page == f'<html data-lessons="cap" lang=en>{kept}See 2PC.'


@pytest.mark.parametrize(
    ("given", "said"),
    [
        (["--only", "raft-elektion"], "raft-elektion"),
        (["--lessons", "nowhere"], "no folder nowhere"),
        (["--address", "example.org"], "no address of a site"),
        (["--reports-to", "course@example.org"], "no address for reports"),
    ],
)
def test_what_a_site_cannot_have_is_said(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], given: list[str], said: str
) -> None:
    try:
        code = main(["site", str(tmp_path / "new"), *given])
    except SystemExit as ended:
        code = int(ended.code or 0)
    assert code > 0
    assert said in capsys.readouterr().err
    assert not (tmp_path / "new").exists()


def test_no_script_needs_a_type_that_web_servers_do_not_know() -> None:
    """Debian 12's nginx has none for .mjs, and browsers refuse a script without one."""
    assert not [name for name in static_version().files if name.endswith((".mjs", ".cjs"))]


def lay(folder: Path, program: str, *pages: str) -> None:
    """A site of these pages, beside the one that is there."""
    files = {f"program-{program}.xz": "", f"static/{program}/x.js": "", "i18n/en.json": program}
    html = f'<html data-program="program-{program}.xz"><script src="static/{program}/x.js">'
    for name, text in (files | {f"{page}index.html": html for page in pages}).items():
        file = folder / WRITING / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def whole(folder: Path) -> bool:
    pages = [page for page in folder.rglob("index.html") if WRITING not in page.parts]
    return all((folder / name).exists() for page in pages for name in named_in(page))


FIRST, SECOND, THIRD = "1" * 12, "2" * 12, "3" * 12


class Interrupted(Exception):
    """The machine is switched off."""


def test_a_site_that_is_written_over_an_older_one_is_whole_at_every_moment(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Also where it is interrupted at any of them; then it is written anew."""
    move, left = Path.replace, 100

    def watched(file: Path, to: Path) -> Path:
        nonlocal left
        if not left:
            raise Interrupted
        left -= 1
        moved = move(file, to)
        assert whole(tmp_path)
        return moved

    monkeypatch.setattr(Path, "replace", watched)
    lay(tmp_path, FIRST, "", "gone/", "lessons/")
    publish(tmp_path)
    (tmp_path / "CNAME").write_text("example.org")
    for moves in range(5):
        lay(tmp_path, SECOND, "", "lessons/")
        left = moves
        with pytest.raises(Interrupted):
            publish(tmp_path)
    left = 100
    lay(tmp_path, SECOND, "", "lessons/")
    publish(tmp_path)
    assert not (tmp_path / "gone" / "index.html").exists()
    assert (tmp_path / "CNAME").read_text() == "example.org"


def test_the_page_for_wrong_addresses_is_there_as_long_as_the_site_has_an_address(tmp_path: Path) -> None:
    for program, known in ((FIRST, True), (SECOND, True), (THIRD, False)):
        lay(tmp_path, program, "")
        if known:
            made = tmp_path / WRITING
            (made / "404.html").write_text((made / "index.html").read_text())
        publish(tmp_path)
        missing = tmp_path / "404.html"
        assert (named_in(missing) == named_in(tmp_path / "index.html")) == known == missing.exists()


def test_what_an_open_page_may_still_ask_for_stays_until_the_next_time(tmp_path: Path) -> None:
    for program, there in ((FIRST, {FIRST}), (SECOND, {FIRST, SECOND}), (THIRD, {SECOND, THIRD})):
        lay(tmp_path, program, "")
        publish(tmp_path)
        assert {path.name for path in (tmp_path / "static").iterdir()} == there
        assert not (tmp_path / WRITING).exists()
