"""Files that people pick: a browser decodes them by the same rule as the command line, wherever it runs."""

import asyncio
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import expect

from app.site import folder as site
from app.site.snapshot import QUICK
from app.texts import full_catalogue
from tests.encodings import CHINESE, READ, REFUSED, text_of
from tests.serving import hosting
from tests.sweeping import sampled


def pick(page, data, input="#own input[type=file]"):
    page.locator(input).set_input_files({"name": "mine.toml", "mimeType": "", "buffer": data})


def check_every_encoding(page):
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


async def write_site(folder):
    app, names = site.application(), site.write_files(folder, QUICK)
    async for _ in site.write_pages(app, folder, "en", names, ["/protocols"]):
        pass
    for address in ("/api/protocols", "/api/scenarios"):
        await site.write_answer(app, folder, address)


def on_a_static_site(browser, folder):
    """It fetches the detector only when a file is picked."""
    with ThreadPoolExecutor() as thread:  # Playwright has our loop
        thread.submit(asyncio.run, write_site(folder)).result()
    with hosting(folder) as address, browser.new_context(service_workers="block") as context:
        page, fetched = context.new_page(), []
        context.on("request", lambda request: fetched.append(request.url.rpartition("/")[2]))
        page.goto(f"{address}/protocols/")
        page.wait_for_load_state("networkidle")
        assert "chardet.zip" not in fetched
        check_every_encoding(page)
        assert fetched.count("chardet.zip") == 1


def on_the_workbench(page):
    """It reads a file without the server."""
    posted = []
    page.on("request", lambda request: request.method != "GET" and posted.append(request.url))
    pick(page, CHINESE.encode("gbk"), ".bench-file input")
    expect(page.locator(".bench-editor .cm-content").first).to_contain_text("宕机的节点不投票")
    assert not posted


@pytest.mark.parametrize("place", sampled(["server", "static site", "workbench"], 1))
def test_a_picked_file_is_read_in_its_encoding(browser, open_page, tmp_path, place):
    if place == "server":
        check_every_encoding(open_page("/protocols", ready=False))
    elif place == "static site":
        on_a_static_site(browser, tmp_path)
    else:
        on_the_workbench(open_page("/workbench", ready=False))
