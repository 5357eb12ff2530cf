"""A site of static files on a plain file server: its pages, its offline copy, and its next deployment."""

import re

import pytest
from playwright.sync_api import Error, expect

from tests.browser.deploying import CHANGED, NEW_VERSION, deploy_changed_word
from tests.browser.static_site import SAVES_DATA, UNLIKELY, forget_downloads, until
from tests.people.controls import in_header
from tests.people.shop import make, rest
from tests.site.written import PAGES

OPENED = {
    *("/", "/live", "/rooms/", "/compare", "/open", "/search", "/show/2pc-veto", "/lessons/raft-election"),
    *("/practice/rules/tired-of-waiting", "/lessons/shop-close", "/embed/"),
}
"""Those that other steps open."""
SCRIPTS = """() => performance.getEntriesByType('resource')
  .map(it => it.name.split(/static\\/\\w+\\//)[1])
  .filter(name => name?.endsWith('.js'))"""


def check_that_scripts_are_joined_and_parts_come_when_they_are_used(page):
    menu = "bundles/parts/js/room/views/menu-dialogs.js"
    loaded = set(page.evaluate(SCRIPTS))
    assert {name for name in loaded if "bundles/" not in name} == {"js/pages/theme.js", "js/site/language.js"}
    assert "bundles/core-pages/room-main.js" in loaded
    assert menu not in loaded
    page.locator('.node[data-node="n2"]').click(button="right")
    expect(page.get_by_role("menu")).to_be_visible()
    assert menu in page.evaluate(SCRIPTS)


def check_that_what_a_browser_keeps_is_one_tabs_at_a_time(first):
    with first.context.new_page() as second:
        second.goto(first.url)
        script = first.locator("script[type=module]").get_attribute("src")
        storage = script.replace("bundles/core-pages/open-main.js", "js/core/program/storage.js")
        load = f"import('{storage}').then(it => (globalThis.storage = it).load())"
        assert first.evaluate(load) == []
        first.evaluate("storage.keep({0: new Uint8Array([7])}, 1)")
        assert second.evaluate(f"{load}.then(([page]) => page[0])") == 7
        with pytest.raises(Error, match="another page has them"):
            first.evaluate("storage.keep({0: new Uint8Array([8])}, 1)")


def test_every_kind_of_page_opens_without_the_program(visit):
    page = visit("/live", SAVES_DATA)
    page.locator(".hands .pause").wait_for()
    check_that_scripts_are_joined_and_parts_come_when_they_are_used(page)
    check_that_what_a_browser_keeps_is_one_tabs_at_a_time(visit("/open", anew=True))
    for path in sorted({*PAGES} - OPENED):
        visit(path).wait_for_load_state("networkidle")
    page = visit("/embed/?lesson=raft-election&paused=1")
    expect(page.locator(".e-words")).to_contain_text("Five servers")
    visit("/join/?lang=zh")  # a link may ask for a language, as on a server
    expect(page).to_have_url(re.compile("/zh/join/"))
    expect(page.locator("main")).to_contain_text("quorumscope serve")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")


def test_the_first_round_needs_no_program_and_keeps_its_place_through_a_deployment(visit, host, tmp_path):
    page, documents = visit("/"), []
    page.on("request", lambda it: it.is_navigation_request() and documents.append(it.url))
    make(page, "crash n1")
    assert (rest(page), documents) == ("open", [])
    assert not visit.complaints

    host.site = deploy_changed_word(host.site, tmp_path / "below")
    with page.expect_event("load"):
        in_header(page, '[data-do="report"]').click()
    assert all("Failed to load resource" in it for it in visit.complaints), visit.complaints
    for of_the_old_page in (visit.complaints, host.missing, documents):
        of_the_old_page.clear()

    assert rest(page) == "open"
    make(page, "crash n2")
    assert (rest(page), documents) == ("won", [])
    expect(page.locator(".brand")).to_have_js_property("pathname", "/below/")
    page.reload()
    assert rest(page) == "won"
    page.get_by_role("button", name="Next round").click()
    expect(page.locator("h1:visible")).to_have_text("Round 2 of 7")
    assert not host.large_files()


def store_for_offline(page):
    page.locator("#keep-offline").click()
    page.locator(".site-said[data-key=stored]").wait_for()


def check_that_a_deployment_renews_only_what_has_changed(visit, host, folder):
    page = visit("/")
    (before,) = page.evaluate("caches.keys()")
    host.site = deploy_changed_word(host.site, folder / "below")
    host.asked.clear()
    page.evaluate("navigator.serviceWorker.ready.then(it => it.update()).then(() => {})")
    until(page, f"async () => !await caches.has('{before}')")
    store_for_offline(visit("/"))
    fetched = [path for path in host.asked if NEW_VERSION in path or "pyodide" in path]
    assert fetched == [f"/below/static/{NEW_VERSION}/{CHANGED}"]


def test_the_offline_copy_follows_a_deployment_searches_plays_and_says_what_it_lacks(visit, host, tmp_path):
    store_for_offline(visit("/compare/"))
    check_that_a_deployment_renews_only_what_has_changed(visit, host, tmp_path)
    visit("/compare/")
    page = visit("/search/?q=epoch")
    found = "[data-state=ready] .se-result[href*=glossary] >> nth=0"
    expect(page.locator(found)).to_have_attribute("href", "/below/glossary#term-epoch")
    files = ["search/", "search/terms.json", "search/questions.json", "search/index.json"]
    wanted = f"{files}.map(it => caches.match('{host.address}/' + it))"
    until(page, f"async () => (await Promise.all({wanted})).every(Boolean)")
    rest(visit("/lessons/shop-close/"))
    offline = page.context.new_page()  # its console may report failed requests
    page.close()  # it may still be fetching ahead
    host.go()
    forget_downloads(offline)

    offline.goto(f"{host.address}/search/?q=脑裂")
    expect(offline.locator(found)).to_have_attribute("href", "/below/glossary#term-split-brain")
    offline.goto(host.address + UNLIKELY)
    assert rest(offline) == "won"
    for path, words in ("/zh/museum/", "当前处于离线状态"), ("/museum/", "You are offline"):
        offline.goto(host.address + path)
        expect(offline.locator(".message")).to_contain_text(words)
        expect(offline).to_have_url(host.address + path)
    offline.get_by_role("link", name="Which protocol").click()
    expect(offline).to_have_url(f"{host.address}/compare/")
    expect(offline.locator("h1")).to_be_visible()
