"""*Show me…*: a claim is found, plays from its recording, and gets a room at the first action."""

import re

import pytest
from playwright.sync_api import Page, expect

from app.sim.show_me import claims
from tests.browser.conftest import OpenPage
from tests.browser.sizes import PHONE
from tests.people.controls import show_me
from tests.serving import Served
from tests.visitors.claims import sentences_of

CLAIM = claims()["2pc-single-point"]
SENTENCES = sentences_of(CLAIM)
STEP_BY_STEP = """localStorage.setItem('quorumscope.story', '{"speed": "wait"}')"""


def says(page: Page, sentence: str) -> None:
    expect(page.locator(".caption-words")).to_have_text(sentence)


def test_a_claim_plays_without_a_room_until_it_is_touched(open_page: OpenPage) -> None:
    page = open_page("/live?show=2pc")
    posted: list[str] = []
    page.on("request", lambda it: posted.append(it.url) if it.url.endswith("/api/rooms") else None)
    show_me(page, CLAIM.name).click()
    says(page, SENTENCES[1])
    assert not posted
    page.locator('.ready .node[data-node="n3"]').click()
    page.wait_for_url(f"**{CLAIM.address}#room=*")
    expect(page.locator('.node[data-node="n3"]')).to_have_accessible_name(re.compile("crashed"))
    page.locator(".topbar .undo").click()
    page.locator(".forward-button").click()
    says(page, SENTENCES[-1])
    assert len(posted) == 1


@pytest.mark.slow
def test_a_claim_of_nwr_plays_on_the_row_of_replicas(open_page: OpenPage) -> None:
    page = open_page(claims()["nwr-pigeonhole"].address)
    expect(page.locator(".row-client.r")).to_contain_text("42")


@pytest.mark.slow
def test_the_search_and_a_plans_add_find_it_by_another_name(open_page: OpenPage, served: Served) -> None:
    page = open_page("/search?q=协调者故障", ready=False)
    expect(page.locator(".se-shows a").first).to_have_attribute("href", CLAIM.address)
    plan = {"version": 1, "title": {"en": "A plan"}, "parts": []}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", ready=False)
    page.locator(".pl-search").fill("协调者故障")
    expect(page.locator(".pl-found b").first).to_have_text(CLAIM.scenario.title["en"])


def test_its_page_brings_the_first_sentence(served: Served) -> None:
    assert f">{SENTENCES[0]}</p>" in served.http.get(CLAIM.address).text
    assert served.http.get("/show/nothing").status_code == 404


def test_a_phone_shows_the_title_and_only_a_return_goes_on_halfway(open_page: OpenPage) -> None:
    page = open_page(CLAIM.address, size=PHONE, script=STEP_BY_STEP)
    expect(page.locator(".top-name")).to_have_text(f"{CLAIM.scenario.title['en']} · 2PC")
    expect(page.locator(".servers")).to_be_hidden()
    page.locator(".controls:has(.trail-marks .told) .forward-button").click()
    says(page, SENTENCES[1])
    page.reload()
    says(page, SENTENCES[1])
    show_me(page, "2pc-inconsistency").click()
    says(page, sentences_of(claims()["2pc-inconsistency"])[0])
    page.go_back()
    page.reload()  # without the browser's cache of the page
    says(page, SENTENCES[1])
    show_me(page, CLAIM.name).click()
    says(page, SENTENCES[0])
    page.locator('.ready .node[data-node="n3"]').click()
    page.locator(".show-me > summary").click()
    page.locator(".to-live").click()
    page.wait_for_url("**/live?show=2pc")
