"""Practice in class, with a lead, a wall and a phone."""

from tests.people.desk import (
    answer_practice,
    begin_with_details,
    button,
    end_class,
    reveal,
    text,
)
from tests.people.held import (
    on_plan,
    on_room,
)
from tests.people.lectures import (
    expect_focus_in,
)
from tests.people.levels import play_moves
from tests.people.spoken import LISTENING, wait_to_hear
from tests.simulated.expect import expect

ROUND = {"kind": "practice", "minutes": 5, "skill": "raft-electable"}


def test_a_round_its_run_and_a_second_round(open_page, make_room):
    held = on_room(open_page, make_room())
    lead, wall, phone = held.lead, held.projector(), held.phone("Ada", script=LISTENING)
    begin_with_details(held)
    button(lead, "class.practice.open").click()
    expect_focus_in(lead, ".k-chooser")
    lead.locator("select[name=who]").select_option("own")
    lead.locator("select[name=aim]").select_option("longer-log")
    button(lead, "class.practice.start").click()
    wait_to_hear(phone, "Practice round.")
    expect(phone.locator(".pq-prompt")).to_be_focused()
    wait_to_hear(phone, phone.locator(".pq-prompt").inner_text()[:20])
    answer_practice(held, phone, "longer-log")
    wait_to_hear(phone, "Sent:")
    phone.reload()
    expect(phone.get_by_text("Sent:")).to_be_visible()
    reveal(lead)
    expect(wall.locator(".k-rules")).to_contain_text("The longer log wins")
    expect(phone.locator(".pq-verdict.wrong")).to_be_focused()
    lead.get_by_text(text("class.practice.answers")).first.click()
    lead.locator(".k-students").first.get_by_role("button", name="Ada").click()
    expect(lead.locator(".k-student-sheet .pq-verdict.wrong")).to_be_visible()
    lead.locator(".k-student-sheet").get_by_role("button", name="Close").click()

    lead.locator('.k-rules [data-run="longer-log"]').click()
    expect(wall.locator(".k-run .pq-words")).not_to_be_empty()  # the run has begun
    button(lead, "class.practice.return").last.click()
    expect(wall.locator(".k-run")).to_have_count(0)

    lead.get_by_role("button", name="Another round").click()
    answer_practice(held, phone)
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
    answer_practice(held, phone)
    reveal(lead)
    button(phone, "class.practice.prove").click()
    for made, move in enumerate(served.http.get("/api/levels/write-later").json()["solution"]):
        expect(phone.locator(".lv-count")).to_contain_text(f"{made} of")
        play_moves(phone, [move])
    expect(lead.locator(".k-proved").first).to_contain_text("1 student has proved it")


def test_an_answer_that_no_rule_gives_is_shown_also_after_the_class(open_page, served):
    held = on_plan(open_page, served, ROUND)
    lead, phone = held.lead, held.phone("Ada")
    held.begin()
    phone.locator(".pq-form .pq-option").last.click()  # wins while two are down, but not while all are up
    button(phone, "class.practice.send").dblclick()
    expect(phone.get_by_text("Sent:")).to_be_visible()
    reveal(lead)
    expect(lead.locator(".k-unexplained").first).to_contain_text("1 × none · n")
    expect(phone.locator(".pq-option.missed").first).to_be_visible()
    end_class(lead)
    lead.locator(".k-grid").wait_for()
    lead.reload()
    lead.locator(".k-grid").get_by_role("button", name="no known misconception").click()
    expect(lead.locator(".k-student-sheet .pq-option.missed").first).to_be_visible()


def test_the_wall_calls_a_misconception_wrong_and_counts_who_did_not_answer(open_page, served):
    held = on_plan(open_page, served, ROUND | {"rule": "longer-log"})
    lead, wall, ada = held.lead, held.projector(), held.phone("Ada")
    held.phone("Bo")
    held.begin()
    answer_practice(held, ada, "longer-log")
    ada.close()  # somebody who has answered and left must not stand in for Bo
    expect(wall.locator(".k-people")).to_have_text("1 here")
    expect(wall.locator(".k-count")).to_contain_text("1 of 2")
    reveal(lead, 1, of=2)
    expect(wall.locator(".k-rules")).to_contain_text("✗Wrong: “The longer log wins”")
    expect(wall.locator(".k-unanswered")).to_have_text("1 of 2 did not answer")
