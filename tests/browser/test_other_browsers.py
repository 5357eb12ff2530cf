"""Browsers that run no scripts, and those with the extension Dark Reader."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect

import quorumscope
from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE
from tests.people.rooms import room_at
from tests.serving import Served

NEED_SCRIPTS = (
    *("/", "/live", "/open", "/workbench", "/lessons/raft-election", "/practice", "/exam", "/search"),
    *("/protocols", "/quorum", "/outage", "/logs", "/join", "/teach", "/plan", "/api/docs"),
)
READABLE = ("/glossary", "/manual", "/lessons/raft-election/text", "/nowhere")
WAITING = re.compile(r"…\s*$")


@pytest.mark.parametrize(
    ("locale", "notice"),
    [
        ("en-GB", "This page requires JavaScript"),
        pytest.param("zh-CN", "本页需要 JavaScript", marks=pytest.mark.slow),
    ],
)
def test_without_scripts_a_page_says_so_and_does_not_wait(
    browser: Browser, served: Served, locale: str, notice: str
) -> None:
    held = served.http.post("/api/classes", json={"lesson": "raft-election"}).json()
    with browser.new_context(java_script_enabled=False, locale=locale) as context:
        page = context.new_page()
        page.set_viewport_size({"width": PHONE[0], "height": PHONE[1]})
        for path in (*NEED_SCRIPTS, f"{held['url']}/projector"):
            page.goto(served.address + path)
            expect(page.locator("noscript p"), path).to_be_in_viewport(ratio=0.99)
            said = page.locator("body").inner_text()
            assert notice in said, path
            assert page.locator("p:visible", has_text=WAITING).count() == 0, path
            assert "" not in page.locator("noscript a").all_inner_texts(), path
        for path in READABLE:
            page.goto(served.address + path)
            assert notice not in page.locator("body").inner_text(), path


def test_with_scripts_nothing_says_that_they_are_needed(open_page: OpenPage) -> None:
    for path in ("/", "/lessons/raft-election"):
        assert "JavaScript" not in open_page(path, ready=False).locator("body").inner_text()


STARTS = "scheme => { document.documentElement.dataset.darkreaderScheme = scheme; }"
"""How Dark Reader marks a page that it recolours. It leaves again when the lock appears."""
LOCK = 'head meta[name="darkreader-lock"]'


def expect_locked(page: Page, theme: str) -> None:
    expect(page.locator(LOCK)).to_have_count(1)
    expect(page.locator("html")).to_have_attribute("data-theme", theme)


def test_dark_reader_is_locked_out_and_its_user_gets_the_dark_theme(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(room_at(served, 400).driver)
    expect(page.locator(LOCK), "or it would never show itself").to_have_count(0)
    page.evaluate(STARTS, "dark")
    expect_locked(page, "dark")
    assert page.evaluate("localStorage['quorumscope.theme']") is None, "that was no choice"
    page.keyboard.press("t")
    expect_locked(page, "projector")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("chosen", "scheme", "theme"),
    [("light", "dark", "light"), ("projector", "dark", "projector"), ("", "dimmed", "light")],
)
def test_a_chosen_theme_and_dark_readers_light_mode_stay(
    open_page: OpenPage, chosen: str, scheme: str, theme: str
) -> None:
    page = open_page("/glossary", ready=False, script=f"localStorage['quorumscope.theme'] = '{chosen}';")
    page.evaluate(STARTS, scheme)
    expect_locked(page, theme)


@pytest.mark.slow
def test_an_exported_player_locks_dark_reader_out_too(browser: Browser, tmp_path: Path) -> None:
    (tmp_path / "run.html").write_text(quorumscope.run("10-leader-crash").html(), encoding="utf-8")
    with browser.new_context() as context:
        page = context.new_page()
        page.goto((tmp_path / "run.html").as_uri())
        page.evaluate(STARTS, "dark")
        expect_locked(page, "dark")
