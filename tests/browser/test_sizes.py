"""One press gives another number of servers, and 5 leads back to the live room as it was."""

import pytest
from playwright.sync_api import Locator, Page, expect

from app.sim.show_me import claims
from tests.browser.sizes import PHONE
from tests.browser.test_class_tabs import SLIDE, VOTE, stage, tab
from tests.people.desk import main_button, text
from tests.people.hands import Hands
from tests.people.held import CRASHED, on_plan


def size(page: Page, servers: int) -> Locator:
    """Return the button, and open *Try…* if that has it."""
    button = page.locator(f'.size[data-servers="{servers}"]')
    button.wait_for(state="attached")
    if not button.is_visible():
        page.locator(".try > summary").click()
    return button


def servers_on(page: Page, service: str) -> Locator:
    return stage(page, service).locator('.node[data-node^="n"]')


@pytest.mark.parametrize("window", [PHONE, pytest.param((1366, 640), marks=pytest.mark.slow)])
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


def test_a_class_visits_a_size_and_a_claim_and_the_clicker_leads_back_to_the_vote(open_page, served):
    held = on_plan(open_page, served, SLIDE, VOTE)
    lead, wall, ada = pages = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="A majority").click()
    tab(lead, "Raft").click()
    size(lead, 3).click()
    for page in pages:
        expect(servers_on(page, "raft")).to_have_count(3)

    tab(lead, "Znodes").click()
    lead.locator(".show-me > summary").click()
    lead.locator('.show-me a[href$="/show/znodes-sequential"]').click()
    expect(wall.locator(".k-claim")).to_have_text(claims()["znodes-sequential"].scenario.title["en"])
    expect(main_button(lead)).to_have_text(text("story.go"))  # the sentence is there before its story
    for step in claims()["znodes-sequential"].scenario.config.script:
        if step.say:
            for page in pages:
                expect(page.locator(".caption-words")).to_have_text(step.say["en"])
            lead.keyboard.press("PageDown")
    expect(wall.get_by_text("Who decides?")).to_be_visible()
    expect(ada.get_by_role("button", name="A majority")).to_have_attribute("aria-pressed", "true")


def test_a_class_draws_a_claim_of_a_protocol_that_its_cluster_lacks(open_page, served):
    held = on_plan(open_page, served, SLIDE)
    lead, wall = held.lead, held.projector()
    held.begin()
    tab(lead, "ZAB").click()
    lead.locator(".show-me > summary").click()
    lead.locator('.show-me a[href$="/show/zab-cold-start"]').click()
    expect(wall.locator(".k-claim")).to_have_text(claims()["zab-cold-start"].scenario.title["en"])
    for page in lead, wall:
        expect(page.locator(".shelf").first).to_contain_text("myid")
