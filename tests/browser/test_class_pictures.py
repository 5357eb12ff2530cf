"""Whatever a class does with a protocol that has shelves, each server is drawn once."""

from playwright.sync_api import Page, expect

from app.texts import full_catalogue
from tests.people.controls import switch_details
from tests.people.held import on_plan, on_room

TEXTS = full_catalogue("en")
QUESTION = {
    "kind": "question", "minutes": 1, "ask": "node", "text": {"en": "Who leads?"},
    "scenario": "10-leader-crash",
}  # fmt: skip


def expect_shelves(page: Page) -> None:
    expect(page.locator(".ring-picture .server")).to_have_count(5)
    expect(page.locator(".board-head")).to_have_count(0)


def test_a_planned_question_has_shelves(open_page, served):
    held = on_plan(open_page, served, QUESTION)
    wall, ada = held.projector(), held.phone("Ada")
    held.begin()
    for page in (wall, ada):
        expect(page.get_by_text("Who leads?").first).to_be_visible()
        expect_shelves(page)
        expect(page.locator('[data-picture="lined"]')).to_be_visible()


def test_a_student_tries_it_and_plays_a_server_with_shelves(open_page, make_room):
    held = on_room(open_page, make_room(services=["raft"], nodes=5))
    ada = held.phone("Ada")
    ada.get_by_role("button", name=TEXTS["class.plan.explore"]).click()
    back = ada.get_by_role("button", name=TEXTS["class.return"])
    expect(back).to_be_visible()
    expect_shelves(ada)

    back.click()
    switch_details(held.lead)
    held.lead.get_by_role("button", name=TEXTS["class.play.on"]).click()
    ada.locator(".k-card").get_by_role("button", name="n2").click()
    expect(ada.locator('[data-label^="role n2"]')).to_contain_text(TEXTS["class.guest"].format(number=1))
    expect_shelves(ada)
