"""*Show me…*, other numbers of servers, and scenarios whose sentences point at things."""

import re

import pytest

from app.sim.show_me import claims
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import show_me
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import CRASHED
from tests.simulated.expect import expect
from tests.sweeping import sampled
from tests.visitors.claims import sentences_of

CLAIM = claims()["2pc-single-point"]
SENTENCES = sentences_of(CLAIM)
POINTED = "[data-server=n1] .cell:has(.decides)"
GAP = "Earlier events are not shown"
PLACE = r"""disc => /([-\d.]+)(?:px)?[ ,]+([-\d.]+)/.exec(
  disc.closest('[transform], [style*=translate]').cloneNode().outerHTML.split('translate')[1],
).slice(1).map(Number)"""


def says(page, sentence):
    expect(page.locator(".caption-words")).to_have_text(sentence)


def rooms_made(page):
    return sum(it.request.url.path == "/api/rooms" for it in page.link.responses)


def test_a_claim_plays_without_a_room_until_it_is_touched(open_page):
    page = open_page("/live?show=2pc")
    show_me(page, CLAIM.name).click()
    says(page, SENTENCES[1])
    assert rooms_made(page) == 0
    page.locator('.ready .node[data-node="n3"]').click()
    page.wait_for_url(f"**{CLAIM.address}#room=*")
    expect(page.locator('.node[data-node="n3"]')).to_have_accessible_name(re.compile("crashed"))
    page.locator(".topbar .undo").click()
    page.locator(".forward-button").click()
    says(page, SENTENCES[-1])
    assert rooms_made(page) == 1


def test_a_claim_of_nwr_plays_on_the_row_of_replicas(open_page):
    page = open_page(claims()["nwr-pigeonhole"].address)
    expect(page.locator(".row-client.r")).to_contain_text("42")


def test_the_search_and_a_plans_add_find_it_by_another_name(open_page, served):
    page = open_page("/search?q=协调者故障", ready=False)
    expect(page.locator(".se-shows a").first).to_have_attribute("href", CLAIM.address)
    plan = {"version": 1, "title": {"en": "A plan"}, "parts": []}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", ready=False)
    page.locator(".pl-search").fill("协调者故障")
    expect(page.locator(".pl-found b").first).to_have_text(CLAIM.scenario.title["en"])


def test_its_page_brings_the_first_sentence(served):
    assert f">{SENTENCES[0]}</p>" in served.http.get(CLAIM.address).text
    assert served.http.get("/show/nothing").status_code == 404


def test_a_phone_shows_the_title_and_only_a_return_goes_on_halfway(open_page):
    page = open_page(CLAIM.address, size=PHONE, script=STEP_PACE)
    expect(page.locator(".top-name")).to_have_text(f"{CLAIM.scenario.title['en']} · 2PC")
    expect(page.locator(".servers")).to_be_hidden()
    page.locator(".controls:has(.trail-marks .told) .forward-button").click()
    says(page, SENTENCES[1])
    page.reload()
    says(page, SENTENCES[1])
    show_me(page, "2pc-inconsistency").click()
    says(page, sentences_of(claims()["2pc-inconsistency"])[0])
    page.go_back()
    says(page, SENTENCES[1])
    show_me(page, CLAIM.name).click()
    says(page, SENTENCES[0])
    page.locator('.ready .node[data-node="n3"]').click()
    page.locator(".show-me > summary").click()
    page.locator(".to-live").click()
    page.wait_for_url("**/live?show=2pc")


def size(page, servers):
    """Return the button, and open *Try…* if that has it."""
    choice = page.locator(f'.size[data-servers="{servers}"]')
    choice.wait_for(state="attached")
    if not choice.is_visible():
        page.locator(".try > summary").click()
    return choice


def servers_on(page, service):
    return page.locator(f'.stage-box[data-service="{service}"] .node[data-node^="n"]')


@pytest.mark.parametrize("window", sampled([(PHONE,), (LAPTOP,)], 1))
def test_each_size_keeps_the_tab_and_five_leads_back(open_page, window):
    page = open_page("/live?show=2pc", window, motion="reduce")
    Hands(page).start_over()
    page.locator('[data-node="n2"]').click()
    expect(page.locator('[data-node="n2"]')).to_have_class(CRASHED)
    for servers in (3, 7):
        size(page, servers).click()
        expect(servers_on(page, "2pc")).to_have_count(servers)
        expect(page.locator(".size[aria-pressed=true]")).to_have_attribute("data-servers", str(servers))
        expect(page.locator(".node.crashed")).to_have_count(0)
    size(page, 5).click()
    page.wait_for_url("**/live?show=2pc")
    expect(page.locator('[data-node="n2"]')).to_have_class(CRASHED)


def test_a_frame_outlines_what_the_sentence_points_at(open_page):
    page = open_page("/embed/?scenario=10-leader-crash&say=2&paused=1")
    expect(page.locator(POINTED)).to_contain_text("y=8")
    expect(page.locator(".node[data-node=n1]")).to_have_attribute("aria-label", re.compile("y=8"))
    page.goto(page.url.replace("10-leader-crash&say=2", "20-split-vote"))
    expect(page.locator(".ready .e-words")).to_contain_text("candidates")
    assert GAP not in page.content()


def test_a_room_points_until_somebody_interferes_and_then_nothing_moves(open_page):
    page = open_page("/open?scenario=10-leader-crash&say=2")
    expect(page.locator(POINTED)).to_contain_text("y=8")
    server = page.locator(".node[data-node=n4] .body")
    before = server.evaluate(PLACE)
    page.locator(".node[data-node=n3]").click()
    expect(page.locator(POINTED)).to_have_count(0)
    assert server.evaluate(PLACE) == pytest.approx(before, abs=2)


def test_a_scenario_that_is_told_from_its_first_event_keeps_its_shelves(open_page):
    page = open_page("/open?scenario=22-zk-configuration")
    expect(page.locator(".shelf").first).to_contain_text("1.3")
