"""Practice in class, with a lead, a wall and a phone."""

import json
import zlib

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP, viewport
from tests.people.desk import begin_with_details, button, end_class, reveal, text
from tests.people.held import on_lesson, on_plan, on_room
from tests.people.levels import press_move

ROUND = {"kind": "practice", "minutes": 5, "skill": "raft-electable"}


def answer(held, phone, rule=""):
    key = json.loads(zlib.decompress(held.session.state.question.practice.variant_of("p1").sheet))["key"]
    chosen = next(it for it in key["mistakes"] if it["rule"] == rule) if rule else key
    for field, options in chosen["response"].items():
        for option in options:
            phone.locator(f'[data-field="{field}"][data-option="{option}"]').first.click()
    button(phone, "class.practice.send").dblclick()  # an empty selection takes two presses
    expect(phone.get_by_text("Sent:")).to_be_visible()


@pytest.mark.slow
def test_a_round_its_run_and_a_second_round(open_page, make_room):
    held = on_room(open_page, make_room())
    lead, wall, phone = held.lead, held.projector(), held.phone("Ada")
    begin_with_details(held)
    button(lead, "class.practice.open").click()
    lead.locator("select[name=who]").select_option("own")
    lead.locator("select[name=aim]").select_option("longer-log")
    button(lead, "class.practice.start").click()
    phone.locator(".pq-submit").wait_for()
    answer(held, phone, "longer-log")
    phone.reload()
    expect(phone.get_by_text("Sent:")).to_be_visible()
    reveal(lead)
    expect(wall.locator(".k-rules")).to_contain_text("The longer log wins")
    expect(phone.locator(".pq-verdict.wrong")).to_be_visible()
    mistake = phone.locator(".pq-option:is(.wrong, .missed)").first
    expect(mistake).to_be_in_viewport(ratio=0.9)
    assert mistake.locator("> .pq-state").bounding_box()["width"] > 20  # its word can be read
    lead.get_by_text(text("class.practice.answers")).first.click()
    lead.locator(".k-students").first.get_by_role("button", name="Ada").click()
    expect(lead.locator(".k-student-sheet .pq-verdict.wrong")).to_be_visible()
    lead.locator(".k-student-sheet").get_by_role("button", name="Close").click()

    lead.locator('.k-rules [data-run="longer-log"]').click()
    expect(wall.locator(".k-run .pq-words")).not_to_be_empty()  # the run has begun
    button(lead, "class.practice.return").last.click()
    expect(wall.locator(".k-run")).to_have_count(0)

    lead.get_by_role("button", name="Another round").click()
    phone.locator(".pq-submit").wait_for()
    answer(held, phone)
    reveal(lead)
    expect(wall.locator(".k-changes")).to_have_text("1 student changed from wrong to right")
    button(lead, "class.ask.dismiss").click()
    expect(wall.locator(".stage-svg").first).to_be_visible()

    button(lead, "class.grid.open").click()
    expect(lead.locator(".k-grid dl")).to_contain_text("(round 2)")
    lead.locator(".k-grid").get_by_role("button", name="The longer log wins").click()
    expect(lead.locator(".k-student-sheet .pq-verdict.wrong")).to_be_visible()


def test_a_level_of_a_plan_is_judged_and_proved_on_a_phone(open_page, served):
    held = on_plan(open_page, served, {"kind": "practice", "minutes": 5, "level": "write-later"})
    lead, phone = held.lead, held.phone("Ada")
    lead.keyboard.press("x")
    phone.locator(".pq-submit").wait_for()
    answer(held, phone)
    reveal(lead)
    button(phone, "class.practice.prove").click()
    for made, move in enumerate(served.http.get("/api/levels/write-later").json()["solution"]):
        expect(phone.locator(".lv-count")).to_contain_text(f"{made} of")
        press_move(phone, move)
    expect(lead.locator(".k-proved").first).to_contain_text("1 student has proved it")


@pytest.mark.slow
def test_an_answer_that_no_rule_gives_is_shown_also_after_the_class(open_page, served):
    held = on_plan(open_page, served, ROUND)
    lead, phone = held.lead, held.phone("Ada")
    held.begin()
    phone.locator(".pq-form .pq-option").last.click()  # wins while two are down, but not while all are up
    button(phone, "class.practice.send").dblclick()
    expect(phone.get_by_text("Sent:")).to_be_visible()
    reveal(lead)
    expect(lead.locator(".k-unexplained").first).to_contain_text("1 × none · n")
    expect(phone.locator(".pq-option.missed").first).to_be_in_viewport(ratio=0.9)
    end_class(lead)
    lead.locator(".k-grid").wait_for()
    lead.reload()
    lead.locator(".k-grid").get_by_role("button", name="no known misconception").click()
    expect(lead.locator(".k-student-sheet .pq-option.missed").first).to_be_visible()


@pytest.mark.slow
def test_the_wall_calls_a_misconception_wrong_and_counts_who_did_not_answer(open_page, served):
    held = on_plan(open_page, served, ROUND | {"rule": "longer-log"})
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    held.phone("Bo")
    held.begin()
    ada.locator(".pq-submit").wait_for()
    answer(held, ada, "longer-log")
    ada.goto(f"{held.served.address}/healthz")  # somebody who has answered and left must not stand in for Bo
    expect(wall.locator(".k-people")).to_have_text("1 here")
    expect(wall.locator(".k-count")).to_contain_text("1 of 2")
    reveal(lead, 1, of=2)
    expect(wall.locator(".k-rules")).to_contain_text("✗Wrong: “The longer log wins”")
    expect(wall.locator(".k-unanswered")).to_have_text("1 of 2 did not answer")


@pytest.mark.slow
def test_the_lead_can_start_practice_without_scrolling(open_page, served):
    held = on_lesson(open_page, served, "raft-election")
    lead = held.lead
    begin_with_details(held)
    lead.set_viewport_size(viewport(LAPTOP))
    expect(button(lead, "class.practice.open")).to_be_in_viewport(ratio=1)
    button(lead, "class.practice.open").click()
    expect(button(lead, "class.practice.start")).to_be_in_viewport(ratio=0.9)
