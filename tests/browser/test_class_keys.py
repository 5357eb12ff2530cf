"""A phone during a lesson's vote."""

import pytest
from playwright.sync_api import expect

from app.texts import full_catalogue
from tests.people.held import on_plan
from tests.serving import wait_until

TEXTS = full_catalogue("en")


@pytest.mark.ci
def test_a_vote_calls_an_explorer_back_until_its_reveal(open_page, served):
    lesson = {"kind": "lesson", "minutes": 5, "lesson": "raft-election", "from": "heartbeats", "to": "crash"}
    held = on_plan(open_page, served, lesson)
    ada = held.phone("Ada")
    explore, back = (
        ada.get_by_role("button", name=TEXTS[it]) for it in ("class.plan.explore", "class.return")
    )

    def press():
        turn = held.session.state.turn
        held.lead.keyboard.press("PageDown")
        wait_until(lambda: held.session.state.turn > turn)

    press()
    explore.click()
    expect(back).to_be_visible()
    while held.screen.kind != "vote":
        press()
    ada.locator(".k-way").first.click()
    expect(explore.or_(back)).to_have_count(0)
    wait_until(lambda: not any(it.private for it in held.session.room.audience.viewers.values()))
    wait_until(lambda: held.session.state.question.answers)
    while held.screen.kind == "vote":
        press()
    expect(explore).to_be_visible()
