"""Files that people pick in the browser: every form reads them by the same rule as the command line."""

from __future__ import annotations

import asyncio
import json
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

from app.site import folder as site
from app.site.snapshot import QUICK
from app.texts import full_catalogue
from tests.browser.conftest import OpenPage
from tests.encodings import CHINESE, READ, REFUSED, text_of
from tests.serving import Served, hosting


def pick(page: Page, data: bytes, input: str = "#own input[type=file]") -> None:
    page.locator(input).set_input_files({"name": "mine.toml", "mimeType": "", "buffer": data})


def check_every_encoding(page: Page) -> None:
    box, texts = page.locator("#own textarea"), full_catalogue("en")
    for name, data in READ.items():
        if len(data) < 1_000:
            box.fill("not yet read")
            pick(page, data)
            expect(box).to_have_value(text_of(name))
    for data, code in REFUSED.values():
        box.fill("typed")
        pick(page, data)
        expect(page.locator("#own .h-problem")).to_have_text(texts[f"errors.{code}"].format(path="mine.toml"))
        expect(box).to_have_value("typed")


def test_a_scenario_from_a_file(open_page: OpenPage) -> None:
    check_every_encoding(open_page("/protocols", ready=False))


async def write_site(folder: Path) -> None:
    app, names = site.application(), site.write_files(folder, QUICK)
    async for _ in site.write_pages(app, folder, "en", names, ["/protocols"]):
        pass
    for address in ("/api/protocols", "/api/scenarios"):
        await site.write_answer(app, folder, address)


@pytest.mark.slow
@pytest.mark.patience(90)
def test_a_static_site_reads_them_too_and_fetches_the_detector_only_for_that(
    browser: Browser, tmp_path: Path
) -> None:
    with ThreadPoolExecutor() as thread:  # Playwright has our loop
        thread.submit(asyncio.run, write_site(tmp_path)).result()
    with hosting(tmp_path) as address, browser.new_context(service_workers="block") as context:
        page, fetched = context.new_page(), []
        context.on("request", lambda request: fetched.append(request.url.rpartition("/")[2]))
        page.goto(f"{address}/protocols/")
        page.wait_for_load_state("networkidle")
        assert "chardet.zip" not in fetched
        check_every_encoding(page)
        assert fetched.count("chardet.zip") == 1


@pytest.mark.slow
@pytest.mark.patience(90)
def test_the_workbench_reads_a_file_without_the_server(open_page: OpenPage) -> None:
    page, posted = open_page("/workbench", ready=False), []
    page.on("request", lambda request: request.method != "GET" and posted.append(request.url))
    pick(page, CHINESE.encode("gbk"), ".bench-file input")
    expect(page.locator(".bench-editor .cm-content").first).to_contain_text("宕机的节点不投票")
    assert not posted


def test_an_exported_run_opens_as_the_same_run(served: Served, open_page: OpenPage, tmp_path: Path) -> None:
    made = served.make(config={"seed": 5, "nodes": 3, "clients": 1})
    line = served.hub.rooms[made["id"]].tree.current.timeline
    served.inside(lambda: line.execute("load c1 50ms"))
    served.inside(lambda: line.advance(2_000_000))
    url = f"/api/rooms/{made['id']}/branches/b1/trace.json"
    file = tmp_path / "trace.json"
    file.write_bytes(served.http.get(url).content)
    page = open_page("/protocols", ready=False)
    page.locator("#own input[type=file]").set_input_files(file)
    page.wait_for_url("**/rooms/*")
    page.wait_for_selector(".ready .node")
    again = served.http.get(f"/api/rooms/{page.url.rsplit('/', 1)[1]}/branches/b1/trace.json").json()
    assert again["hash"] == json.loads(file.read_bytes())["hash"]
