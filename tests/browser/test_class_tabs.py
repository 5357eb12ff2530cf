"""A tab takes desk, wall and phones to the class's live cluster, and the clicker takes them back."""

from playwright.sync_api import expect

from app.texts import full_catalogue
from tests.browser.test_class_endings import LINKS
from tests.people.held import CRASHED, on_plan

SLIDE = {"kind": "slide", "minutes": 5, "text": {"en": "# Why agree?"}}
VOTE = {"kind": "question", "minutes": 5, "ask": "choices", "text": {"en": "Who decides?"}}
VOTE["choices"] = [{"en": "All"}, {"en": "A majority"}]


def button(page, key):
    return page.get_by_role("button", name=full_catalogue("en")[key], exact=True)


def tab(page, name):
    return page.locator("#topbar :is(.top-tabs > a, .lens-tab):visible", has_text=name).first


def stage(page, service):
    return page.locator(f'.stage-box[data-service="{service}"]')


def test_a_tab_leads_to_the_live_cluster_and_the_clicker_back_to_the_vote(open_page, served):
    held = on_plan(open_page, served, SLIDE, VOTE)
    lead, wall, ada = pages = held.lead, held.projector(), held.phone("Ada")
    held.begin()
    lead.keyboard.press("PageDown")
    ada.get_by_role("button", name="A majority").click()
    tab(lead, "2PC").click()
    for page in pages:
        expect(stage(page, "2pc")).to_be_visible()
    tab(lead, "Raft").click()
    for page in pages:
        expect(stage(page, "raft")).to_be_visible()
    expect(lead.locator("#invitations button").first).to_be_visible()
    lead.locator('[data-node="n2"]').first.click()
    expect(wall.locator('[data-node="n2"]').first).to_have_class(CRASHED)
    expect(lead.locator(".k-next .primary")).to_have_text("Let the class predict")  # it led back until now

    button(lead, "class.detour.plan").click()
    expect(wall.get_by_text("Who decides?")).to_be_visible()
    expect(ada.get_by_role("button", name="A majority")).to_have_attribute("aria-pressed", "true")
    expect(lead.locator("#invitations")).to_have_count(0)

    tab(lead, "Raft").click()
    expect(wall.locator('[data-node="n2"]').first).to_have_class(CRASHED)
    button(lead, "actions.start-over").click()
    expect(wall.locator('[data-node="n2"]').first).not_to_have_class(CRASHED)
    lead.keyboard.press("PageDown")
    expect(wall.get_by_text("Who decides?")).to_be_visible()


def test_a_slide_has_tabs_after_an_experiment_and_the_clicker_works_in_the_shell(open_page, served):
    held = on_plan(
        open_page,
        served,
        {"kind": "experiment", "minutes": 5, "moment": LINKS["raft: the other ending"]},
        SLIDE,
    )
    lead = held.lead
    held.begin()
    lead.get_by_role("button", name="Next part").last.click()
    expect(lead.locator("body.no-cluster")).to_be_visible()
    tab(lead, "Znodes").click()
    lead.locator("[data-opens=shell]").click()
    lead.locator("#z-line").fill("ls /")
    lead.keyboard.press("PageDown")
    expect(lead.locator("body.no-cluster")).to_be_visible()


def test_a_link_of_the_header_opens_beside_the_class(open_page, served):
    held = on_plan(open_page, served, SLIDE)
    ada = held.phone("Ada")
    for page in (held.lead, ada):
        page.set_viewport_size({"width": 1366, "height": 640})
        with page.context.expect_page():
            page.locator("a.brand").click()
        assert f"/class/{held.id}" in page.url
