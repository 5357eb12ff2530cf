"""All that a learner has done is in one store: the file, *Forget it* and *Continue* cover it."""

# ruff: noqa: F811 (fixtures of other modules)

from __future__ import annotations

import gzip
import json
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from app.texts import catalogue
from tests.browser.conftest import OpenPage
from tests.browser.engines import Engine
from tests.browser.test_build_it import begin, choose
from tests.browser.test_engines import engine, press, wait_for  # noqa: F401
from tests.browser.test_lessons import lesson
from tests.browser.test_practice import answer
from tests.browser.test_released_storage import SAMPLES, opened
from tests.browser.test_site import START_MS, Host, Open, host, root, visit  # noqa: F401
from tests.learn.invent.test_guide import WINNING
from tests.people.moves import to_screen
from tests.people.shop import make, rest
from tests.serving import Served

TEXTS = catalogue("en", "lessons")
AT_RULE_7 = f'[data-turn="{WINNING[-1]}"]'
WON_PICTURE = '[data-round=shop-close].done .r-picture[href*="moves=crash+n1%2Ccrash+n2"]'
SETTINGS = {"quorumscope.story"}
"""What the games may store beside the progress."""


def released(name: str) -> Any:
    return json.loads(gzip.decompress((SAMPLES / "1.4.0" / f"{name}.json.gz").read_bytes()))


def contents(page: Page, address: str) -> None:
    page.goto(f"{address}/lessons")
    page.wait_for_selector("#export:enabled")


def saved(page: Page, address: str) -> bytes:
    contents(page, address)
    with page.expect_download() as download:
        page.locator("#export").click()
    return Path(download.value.path()).read_bytes()


def load(page: Page, file: bytes) -> None:
    page.locator("#import").set_input_files(
        {"name": "a.json", "mimeType": "application/json", "buffer": file}
    )


def play_both_games(page: Page, address: str) -> None:
    """From the front page: win the first round of *Break it*, and play *Build it* up to its last rule."""
    for move in ("crash n1", "crash n2"):
        make(page, move)
        rest(page)
    page.goto(address + "/")
    expect(page.locator(".h-returning a[href$='/lessons/break-it']")).to_be_visible()
    page.goto(f"{address}/lessons/build-it")
    begin(page)
    for turn in WINNING[:-1]:
        choose(page, turn)


def expect_both_games(page: Page, address: str) -> None:
    expect(page.locator("main .primary")).to_have_attribute("aria-describedby", "build-title")
    expect(page.locator("#build .le-go")).to_have_text(catalogue("en", "paths")["paths.continue"])
    page.goto(f"{address}/lessons/break-it")
    expect(page.locator(WON_PICTURE)).to_be_visible()
    page.goto(address + "/")
    page.locator(".h-returning a[href$='/lessons/build-it']").click()
    expect(page.locator(AT_RULE_7)).to_be_visible()


def test_the_front_page_continues_no_lesson_that_was_never_opened(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page("/lessons/pigeons#read", ready=False)
    page.wait_for_function("() => JSON.stringify(localStorage).includes('pigeons')")
    page.goto(served.address + "/")
    expect(page.locator(".h-returning a:visible")).to_have_attribute("href", "/lessons")


def test_a_file_brings_both_games_to_a_second_browser_and_forget_it_erases_them(
    open_page: OpenPage, served: Served
) -> None:
    first = open_page("/", ready=False)
    play_both_games(first, served.address)
    file = saved(first, served.address)
    first.locator("#forget").click()
    assert set(first.evaluate("Object.keys(localStorage)")) <= SETTINGS
    first.locator("#forget").click()
    assert json.loads(saved(first, served.address)) == json.loads(file)

    second = open_page("/lessons/build-it", ready=False)
    begin(second)
    choose(second, "need-boss")
    contents(second, served.address)
    load(second, file)
    expect(second.locator("#said")).to_contain_text(TEXTS["lessons.progress.has.game"])
    expect_both_games(second, served.address)

    second.goto(f"{served.address}/lessons/build-it?path=need-boss")  # a friend's link, or an old tab
    second.wait_for_selector("[data-turn=need-deputy]")
    second.goto(f"{served.address}/lessons/build-it")
    expect(second.locator(AT_RULE_7)).to_be_visible()


@pytest.mark.slow
def test_on_a_static_site_a_file_brings_both_games(open_page: OpenPage, visit: Open, host: Host) -> None:
    first = visit("/")
    play_both_games(first, host.address)
    file = saved(first, host.address)
    second = open_page("/healthz", ready=False)
    contents(second, host.address)
    load(second, file)
    expect_both_games(second, host.address)


CHOOSE_FILE = """(() => {{
  const picked = new DataTransfer(), input = document.querySelector('#import');
  picked.items.add(new File([{}], 'a.json'));
  input.files = picked.files;
  input.dispatchEvent(new Event('change'));
  URL.createObjectURL = blob => ((window.saved = blob), '#');
  HTMLAnchorElement.prototype.click = () => {{}};
}})()"""
"""It also catches the file that is saved next: the driver has no downloads."""


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["WebKit", pytest.param("Firefox", marks=pytest.mark.slow)], indirect=True)
def test_in_another_engine_a_file_brings_both_games(
    engine: Engine, open_page: OpenPage, served: Served
) -> None:
    file = saved(opened(open_page, released("played")["localStorage"], "/healthz"), served.address)
    engine.open(f"{served.address}/lessons")
    wait_for(engine, "document.querySelector('#export:enabled')")
    engine.run(CHOOSE_FILE.format(json.dumps(file.decode())))
    wait_for(engine, "document.querySelector('#said').textContent")
    press(engine, "#export")
    assert json.loads(engine.run("saved.text()"))["tasks"].keys() == json.loads(file)["tasks"].keys()
    engine.open(f"{served.address}/lessons/build-it")
    wait_for(engine, f"document.querySelector({AT_RULE_7!r})")
    engine.open(f"{served.address}/lessons/break-it")
    wait_for(engine, "document.querySelector('[data-round=shop-split].done .r-struck:not([hidden])')")


def test_a_file_is_read_as_editors_save_it_or_the_message_names_the_cause(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page("/lessons", ready=False)
    page.wait_for_selector("#export:enabled")
    file = (SAMPLES / "1.4.0" / "progress-file.json").read_bytes()
    load(page, file[:-20])
    expect(page.locator("#said")).to_have_text(TEXTS["lessons.progress.damaged"])
    tasks = {"lesson:saga": {"at": "fails"}, "badge:gold": {}}
    text = json.dumps({"tasks": tasks, "version": 2}, indent=2).replace("\n", "\r\n")
    for encoding in ("utf-8-sig", "utf-16"):
        page.locator("#forget").click()
        load(page, text.encode(encoding))
        expect(page.locator("#said")).to_contain_text("1 lesson. 1 record was left out")


def test_an_exam_under_way_outlasts_its_tab_and_forget_it_erases_it(
    open_page: OpenPage, served: Served
) -> None:
    """1.4.0 has begun it, and has one answer."""
    sitting = json.loads(released("played")["sessionStorage"]["quorumscope.exam.sitting"]) | {
        "deadline": None
    }
    page = open_page("/healthz", ready=False)
    page.evaluate("it => { sessionStorage['quorumscope.exam.sitting'] = it; }", json.dumps(sitting))
    page.goto(f"{served.address}/exam")
    answer(page, sitting["sheets"][1]["key"]["response"])
    page.evaluate("sessionStorage.clear()")
    page.reload()
    expect(page.locator(".pr-numbers .answered")).to_have_count(2)
    page.locator(".pr-numbers .answered").first.click()
    contents(page, served.address)
    page.locator("#forget").click()
    page.goto(f"{served.address}/exam")
    expect(page.locator("#start")).to_be_visible()


@pytest.mark.parametrize("end", ["#twice", pytest.param("#lesson.end", marks=pytest.mark.slow)])
def test_a_link_to_the_end_begins_a_lesson_and_the_skipped_steps_finish_it(
    open_page: OpenPage, served: Served, end: str
) -> None:
    page = lesson(open_page, f"/lessons/snapshot{end}")
    page.wait_for_selector('#card[data-phase="done"]')
    contents(page, served.address)
    state = page.locator("[data-lesson=snapshot] .le-word")  # in a folded part
    expect(state).to_have_text(TEXTS["lessons.state.begun"].format(at=1, of=7), use_inner_text=False)
    page.goto(f"{served.address}/lessons/snapshot#twice")
    to_screen(page, "ending")
    page.locator("#skipped").click()
    page.wait_for_url("**#bank")
    for step in range(1, 6):
        page.locator(".l-dot").nth(step).click()
    contents(page, served.address)
    expect(state).to_have_text(TEXTS["lessons.state.done"], use_inner_text=False)


def test_a_path_does_not_skip_a_lesson_whose_end_was_only_linked(open_page: OpenPage, served: Served) -> None:
    page = lesson(open_page, "/lessons/one-or-many?path=short#lesson.end")
    contents(page, served.address)
    expect(page.locator("[data-stop].done")).to_have_count(0)
    first = served.http.get("/api/lessons/one-or-many").json()["steps"][0]["id"]
    expect(page.locator("main .primary")).to_have_attribute(
        "href", f"/lessons/one-or-many?path=short#{first}"
    )


STORE_PAGES = """pages => new Promise(done => {
  const request = indexedDB.open('quorumscope', 1);
  request.onupgradeneeded = () => {
    const store = request.result.createObjectStore('pages');
    pages.forEach((page, number) => store.put(Uint8Array.fromBase64(page), number));
  };
  request.onsuccess = () => done(request.result.close());
})"""


@pytest.mark.slow
def test_a_static_site_opens_the_room_that_1_4_0_has_stored(visit: Open, host: Host) -> None:
    stored = released("static-site")
    page = visit("/join/")
    page.evaluate("stored => Object.assign(localStorage, stored)", stored["localStorage"])
    page.evaluate(STORE_PAGES, stored["indexedDB"])
    page.goto(f"{host.address}/live/")
    page.locator('.node.crashed[data-node="n2"]').wait_for(timeout=START_MS)
