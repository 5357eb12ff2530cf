"""Browsers that run no scripts, and those that want dark pages."""

import re

import pytest
from playwright.sync_api import expect

import quorumscope
from tests.browser.sizes import PHONE, viewport
from tests.sweeping import sampled

NEED_SCRIPTS = (
    *("/", "/live", "/open", "/workbench", "/lessons/raft-election", "/practice", "/exam", "/search"),
    *("/protocols", "/quorum", "/outage", "/logs", "/join", "/teach", "/plan", "/api/docs"),
)
READABLE = ("/glossary", "/manual", "/lessons/raft-election/text", "/nowhere")
WAITING = re.compile(r"…\s*$")
NOTICES = {"en-GB": "This page requires JavaScript", "zh-CN": "本页需要 JavaScript"}


@pytest.mark.parametrize("locale", sampled(NOTICES, 1))
def test_without_scripts_a_page_says_so_and_does_not_wait(browser, served, open_page, locale):
    held = served.http.post("/api/classes", json={"lesson": "raft-election"}).json()
    with browser.new_context(java_script_enabled=False, locale=locale, viewport=viewport(PHONE)) as context:
        page = context.new_page()
        for path in (*NEED_SCRIPTS, f"{held['url']}/projector"):
            page.goto(served.address + path)
            expect(page.locator("noscript p"), path).to_be_in_viewport(ratio=0.99)
            assert NOTICES[locale] in page.locator("body").inner_text(), path
            assert page.locator("p:visible", has_text=WAITING).count() == 0, path
            assert "" not in page.locator("noscript a").all_inner_texts(), path
        for path in READABLE:
            page.goto(served.address + path)
            assert NOTICES[locale] not in page.locator("body").inner_text(), path
    with_scripts = open_page("/healthz", ready=False, locale=locale)
    for path in ("/", "/lessons/raft-election", "/practice"):
        with_scripts.goto(served.address + path)
        assert "JavaScript" not in with_scripts.locator("body").inner_text(), path


def test_an_exported_player_locks_dark_reader_out_and_an_unknown_room_is_dark(browser, served, tmp_path):
    (tmp_path / "run.html").write_text(quorumscope.run("10-leader-crash").html(), encoding="utf-8")
    with browser.new_page() as page:
        page.goto((tmp_path / "run.html").as_uri())
        page.evaluate("document.documentElement.dataset.darkreaderScheme = 'dark'")
        expect(page.locator('head meta[name="darkreader-lock"]')).to_have_count(1)
        expect(page.locator("html")).to_have_attribute("data-theme", "dark")

        page.emulate_media(color_scheme="dark")
        assert page.goto(f"{served.address}/rooms/nowhere").status == 404
        expect(page.locator("main")).to_contain_text("nowhere")
        ground = page.evaluate("getComputedStyle(document.documentElement).backgroundColor")
        assert max(map(int, re.findall(r"\d+", ground))) < 60, ground
