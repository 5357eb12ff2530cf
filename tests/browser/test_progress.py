"""Progress in the native storage of a static site, and of another engine."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.engines import press, started, wait_for
from tests.browser.pages import barriers
from tests.needs import need
from tests.people.learner import released, with_stored
from tests.people.progress import AT_RULE_7, contents, expect_both_games, load, play_both_games
from tests.sweeping import sampled


@pytest.fixture
def engine(request):
    need(request.param)
    with started(request.param) as page:
        yield page


def saved(page, address):
    contents(page, address)
    with page.expect_download() as download:
        page.locator("#export").click()
    return Path(download.value.path()).read_bytes()


def test_on_a_static_site_a_file_brings_both_games(visit, host):
    first = visit("/")
    play_both_games(first, host.address)
    file = saved(first, host.address)
    second = visit("/join/", anew=True)
    contents(second, host.address)
    load(second, file)
    expect(second.locator("#said")).to_contain_text("Loaded")
    assert barriers(second) == []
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


@pytest.mark.parametrize("engine", sampled(["WebKit", "Firefox"], 1), indirect=True)
def test_in_another_engine_a_file_brings_both_games(engine, open_page, served):
    file = saved(with_stored(open_page, released("played")["localStorage"], "/healthz"), served.address)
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


STORE_PAGES = """pages => new Promise(done => {
  const request = indexedDB.open('quorumscope', 1);
  request.onupgradeneeded = () => {
    const store = request.result.createObjectStore('pages');
    pages.forEach((page, number) => store.put(Uint8Array.fromBase64(page), number));
  };
  request.onsuccess = () => done(request.result.close());
})"""


def test_a_static_site_opens_the_room_that_1_4_0_has_stored(visit, host):
    stored = released("static-site")
    page = visit("/join/")
    page.evaluate("stored => Object.assign(localStorage, stored)", stored["localStorage"])
    page.evaluate(STORE_PAGES, stored["indexedDB"])
    page.goto(f"{host.address}/live/")
    page.locator('.node.crashed[data-node="n2"]').wait_for()
