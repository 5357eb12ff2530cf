"""Events on lanes: typed times, a cut, past and future, the editor, and the mock exam's topics."""

from itertools import count

import pytest
from playwright.sync_api import expect

from app.learn.practice.exercises import generate
from tests.browser.test_access_practice import SITTING, listening
from tests.browser.test_looks import nothing_serious_in_any_theme
from tests.browser.test_practice import PHONE, answer
from tests.people.controls import like
from tests.people.spoken import MAGNIFIED, scrolls_sideways, wait_to_hear

pytestmark = pytest.mark.slow


def test_times_are_typed_and_only_then_events_show_their_past(open_page):
    drawn = (generate("clocks", seed, version=2) for seed in count())
    exercise = next(it for it in drawn if [f.numbers > 1 for f in it.question.fields] == [True, True])
    first, last = exercise.question.fields
    page = listening(open_page, f"/practice/clocks?seed={exercise.seed}&generator=2", PHONE)
    page.get_by_label(first.label.en).fill(exercise.key.response[first.name][0].strip("()").replace(",", " "))
    receipt = like("practice.diagram.receives", message="m1")
    expect(page.locator(".pd.down")).to_contain_text(receipt, use_inner_text=False)
    expect(page.locator(".pd button")).to_have_count(0)
    page.keyboard.press("Enter")
    expect(page.get_by_label(last.label.en)).to_be_focused()
    page.keyboard.press("Enter")
    wait_to_hear(page, f"Type {last.numbers} numbers")
    page.keyboard.type("9" * last.numbers)
    page.keyboard.press("Enter")
    wait_to_hear(page, exercise.key.response[last.name][0])
    expect(page.locator(".pq-blank.right")).to_have_count(1)
    expect(page.locator(".pq-blank.wrong s")).to_contain_text("(9,9")
    page.locator(f'[data-part="{last.at}"] button').press("Enter")
    wait_to_hear(page, f"Before {last.at}:")
    expect(page.locator(".pd .past").first).to_be_attached()
    nothing_serious_in_any_theme(page)
    page.get_by_role("button", name="Play the proof").click()
    page.locator(".pq-run input").press("End")
    expect(page.locator(".pq-run .pd")).to_contain_text(exercise.key.response[last.name][0])
    page.set_viewport_size(dict(zip(("width", "height"), MAGNIFIED, strict=True)))
    assert not scrolls_sideways(page)


def test_a_cut_is_dragged_clicked_and_moved_with_keys(open_page):
    key = generate("cut", 4, version=2).key.response
    page = listening(open_page, "/practice/cut?seed=4&generator=2")
    handles, first = page.get_by_role("slider"), page.locator(".pd-event").first
    handles.first.drag_to(page.locator(".pd-head").first)
    expect(handles.first).to_have_attribute("aria-valuetext", "before all its events")
    first.click()
    expect(handles.first).to_have_attribute("aria-valuenow", "1")
    nothing_serious_in_any_theme(page)
    answer(page, key)
    expect(page.locator(".pq-verdict.right")).to_be_visible()


def test_a_message_that_is_drawn_in_the_editor_changes_the_answer(open_page):
    page = open_page("/practice/cut#own=A: send m1, local; B: local, receive m1%0Acut: 1 1", ready=False)
    expect(page.locator("#own-status")).to_contain_text("Consistent")
    page.locator('[data-at="processes/0/1"]').click()
    page.get_by_role("button", name="Draw a message").click()
    page.locator('[data-at="processes/1/0"]').click()
    expect(page.locator("#own-status")).to_contain_text("Not consistent")
    page.locator('[data-at="processes/1/add"]').click()
    expect(page.locator('[data-at="processes/1/2"]')).to_be_focused()
    nothing_serious_in_any_theme(page)


def test_the_exam_asks_its_topics_and_without_any_twelve_questions(open_page):
    page = listening(open_page, "/exam")
    expect(page.locator("#exam")).to_contain_text("12 questions")
    expect(page.get_by_label("Normal: 20 minutes")).to_be_checked()
    page.get_by_label("Time and order").check()
    page.reload()
    expect(page.locator("#exam")).to_contain_text("16 questions")
    while page.locator("[name=topic]:checked").count():
        page.locator("[name=topic]:checked").first.click()
    page.locator("#start").click()
    wait_to_hear(page, "Choose at least one topic.")
    page.get_by_label("Paxos").check()
    expect(page.get_by_label("Normal: 4 minutes")).to_be_checked()
    page.locator("#start").click()
    page.wait_for_selector(".pq-prompt")
    assert page.evaluate(f"{SITTING}.sheets.map(it => it.kind)") == ["paxos-value", "paxos-possible"]


def test_a_text_that_cannot_be_read_offers_the_notation_of_its_kind(open_page):
    page = open_page("/practice/own", PHONE, ready=False)
    page.wait_for_selector("#own-board input")
    page.locator("#own-text").fill("P gets a message with the vector [4, 2, 1]. What is its clock then?")
    expect(page.locator("#own-kind")).to_have_value("clocks")
    page.get_by_text("Input format").click()
    expect(page.locator("#own-syntax")).to_contain_text("One process per line")
    page.locator("#own-text").fill("Compare (2,1,2) (3,2,2) (10,10,0)")
    expect(page.locator("#own-status")).to_contain_text("The first happened before")
    assert page.get_by_label("compare these vectors").evaluate("it => it.scrollWidth <= it.clientWidth")


def test_the_finding_stays_in_sight_under_lanes_that_are_taller_than_a_phone(open_page):
    page = open_page("/practice/clocks?seed=1532&generator=2&play=receipt-free", PHONE, ready=False)
    page.locator(".pq-run .pd").wait_for()
    page.locator(".pq-run input").press("End")
    page.locator(".pq-run").evaluate("it => it.scrollIntoView()")
    expect(page.locator(".pq-finding")).to_be_in_viewport(ratio=1)
    assert page.evaluate(
        """() => {
      const layer = it => parseInt(getComputedStyle(it).zIndex) || 0;
      const parts = [...document.querySelectorAll('.pq-scene *')];
      return layer(document.querySelector('.pq-strip')) > Math.max(...parts.map(layer));
    }"""
    )
    title, scene = (page.locator(f".pq-run {it}").bounding_box() for it in ("h3", ".pq-scene"))
    assert title["y"] < scene["y"], "the wrong rule's name must not head the caption of a correct step"
