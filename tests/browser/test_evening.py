"""A teacher's evening: own slides, improvising, hands, homework on another device, and past classes."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers, check_looks
from tests.browser.sizes import PHONE, WIDE
from tests.people.desk import button, end_class, reveal, reveal_unanswered, text, unfold
from tests.people.held import CRASHED, Held, on_lesson, on_plan, skip_prediction
from tests.serving import Served
from tests.teach.classes.images import picture

DESK, WALL = {"width": 1366, "height": 768}, {"width": 1280, "height": 720}
LESSON = {"kind": "lesson", "minutes": 9, "lesson": "raft-election"}
QUESTION = {
    "kind": "question",
    "minutes": 2,
    "ask": "choices",
    "text": {"en": "How many leaders?"},
    "choices": [{"en": "One"}, {"en": "Two"}],
    "truth": "1",
    "explanation": {"en": "One in each term."},
}
IS_ON_TOP = """element => {
  const {left, right, top, bottom} = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every(y => element.contains(document.elementFromPoint((left + right) / 2, y)));
}"""


def is_in_sight(locator: Locator) -> bool:
    """Return whether it can be seen from its top to its bottom, without scrolling."""
    return bool(locator.evaluate(IS_ON_TOP))


def editor_of(open_page: OpenPage, served: Served, *parts: dict[str, Any]) -> Page:
    plan = {"version": 1, "title": {"en": "Evening"}, "parts": parts}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", ready=False, motion="reduce")
    page.locator(".fs-card").first.wait_for()
    return page


def choose_part(page: Page, index: int) -> Locator:
    """Choose a card of the filmstrip, and return what stands beside the cards."""
    page.locator(".fs-card").nth(index).click()
    return page.locator(".fs-pane")


def go_to_screen(lead: Page, screen: str) -> None:
    """Jump to a screen from the desk's overview."""
    button(lead, "class.storyboard").click()
    row = choose_part(lead, int(screen.partition("/")[0])).locator(f'[data-screen="{screen}"]')
    button(row, "storyboard.jump").click()


def drop(page: Page, **files: tuple[str, bytes]) -> None:
    given = [[name, kind, list(data)] for name, (kind, data) in files.items()]
    script = """files => {
      const dataTransfer = new DataTransfer();
      for (const [name, type, data] of files)
        dataTransfer.items.add(new File([new Uint8Array(data)], name, {type}));
      document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true}));
    }"""
    page.evaluate(script, given)


@pytest.mark.slow
def test_a_deck_is_dropped_ordered_saved_and_opened_again(
    open_page: OpenPage, served: Served, tmp_path: Path
) -> None:
    page = editor_of(open_page, served, {"kind": "break", "minutes": 5})
    large, small = ("image/png", picture("red", size=(4000, 2000))), ("image/jpeg", picture("teal", "JPEG"))
    drop(page, Slide1=small, Drawing=("image/svg+xml", b"<svg/>"))
    expect(page.locator(".pl-problem")).to_contain_text("Drawing cannot be used as a slide")
    cards = page.locator(".fs-card")
    expect(cards).to_have_count(1)
    drop(page, Slide10=large, Slide2=small)
    expect(cards).to_have_count(3)
    expect(page.get_by_label(text("plan.slide.label"))).to_be_focused()
    cards.last.drag_to(cards.first, target_position={"x": 4, "y": 20})
    expect(page.locator(".fs-title")).to_have_text(["Slide", "Break", "Slide"])
    cards.first.press("Delete")
    expect(
        page.get_by_text(text("plan.saved"), exact=True)
    ).to_be_visible()  # the server has deleted its image
    page.get_by_role("button", name="Undo").click()
    expect(cards).to_have_count(3)
    choose_part(page, 2).get_by_role("button", name=text("plan.slide.write")).click()
    page.get_by_label(text("plan.slide.text")).fill("# Terms <img src=x>")
    expect(page.locator(".fs-slide h1")).to_have_text("Terms <img src=x>")
    check_looks(page, (PHONE, "dark"), (WIDE, ""))

    page.get_by_role("button", name="More").click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Save as a file").click()
    download.value.save_as(file := tmp_path / "plan.json")
    page.get_by_role("button", name="Delete").click()
    button(page, "class.yes").click()
    page.locator("#file:enabled").wait_for(state="attached")
    images = json.loads(file.read_text(encoding="utf-8"))["images"]
    assert [served.http.get(f"/api/images/{id}").status_code for id in images] == [404, 404]
    page.locator("#file").set_input_files(file)
    expect(page.locator(".fs-card img").first).to_have_js_property("naturalWidth", 1920)


@pytest.mark.slow
def test_each_screen_shows_what_belongs_to_the_part(open_page: OpenPage, served: Served) -> None:
    slide = {"kind": "slide", "minutes": 1, "text": {"en": "# Agenda\n" + "- a point\n" * 14, "zh": "# 议程"}}
    with_run = QUESTION | {"scenario": "leader-cut-off", "at": "205ms"}
    held = on_plan(open_page, served, slide, {"kind": "break", "minutes": 10}, QUESTION, with_run)
    lead, wall, ming = held.lead, held.projector(), held.phone("小明", locale="zh-CN")
    wall.set_viewport_size(WALL)
    button(lead, "class.begin").click()
    expect(ming.locator(".k-board h1")).to_have_text("议程")
    expect(wall.locator(".k-lobby")).to_have_count(0)
    wall.wait_for_function(f"() => ({IS_ON_TOP})(document.querySelector('.k-board li:last-child'))")
    assert not barriers(ming)
    lead.keyboard.press("g")
    expect(lead.get_by_text(text("story.why.led"))).to_be_visible()  # though the stage is not

    lead.locator("#topbar").get_by_role("link", name="Raft").first.click()
    expect(wall.locator('[data-node="n1"]')).to_be_visible()
    button(lead, "class.detour.plan").click()
    expect(wall.locator(".k-board h1")).to_be_visible()
    expect(lead.locator(".k-board h1")).to_be_visible()
    lead.keyboard.press("ArrowRight")
    expect(wall.get_by_role("timer")).to_contain_text("9:5")
    button(lead, "class.plan.next").click()
    expect(wall.get_by_text("How many leaders?")).to_be_visible()
    for page in (lead, wall, ming):
        expect(page.locator('[data-node="n1"]')).to_be_hidden()

    button(lead, "class.plan.next").click()
    expect(wall.locator('[data-node="n1"]')).to_be_visible()
    reveal_unanswered(lead)
    held.together(lead, wall, ming, before=0)
    expect(wall.locator(".k-caption:visible")).to_contain_text(
        "n1 has not heard of it, and still leads term 1"
    )
    assert wall.locator(".k-unbroken").evaluate_all("all => all.map(it => it.offsetHeight < 40)") == [
        True,
        True,
    ]
    button(lead, "class.step.explain").click()
    expect(wall.get_by_text("One in each term.")).to_be_visible()


def play_step(held: Held) -> None:
    held.play_at_reading_pace()
    held.begin()


@pytest.mark.slow
def test_the_lead_sees_question_notes_and_hands_without_scrolling(
    open_page: OpenPage, served: Served
) -> None:
    held = on_plan(open_page, served, LESSON | {"from": "votes"})
    lead, ada = held.lead, held.phone("Ada")
    lead.set_viewport_size(DESK)
    play_step(held)
    button(ada, "class.hand.up").click()
    button(ada, "class.write").click()
    ada.locator("textarea").fill("What if the leader crashes now?")
    button(ada, "class.write.send").click()
    expect(lead.locator(".k-hands li")).to_have_count(2)
    wanted = (
        ".k-question",
        ".k-count",
        ".k-next .primary",
        ".k-notes",
        ".k-hands li >> nth=0",
        ".k-hands li >> nth=1",
    )
    assert [it for it in wanted if not is_in_sight(lead.locator(it))] == []
    assert lead.locator(".k-top").evaluate("it => it.offsetHeight") < 60
    assert not barriers(lead)
    unfold(lead, ".k-roster")
    button(lead, "class.grid.open").click()
    assert is_in_sight(lead.get_by_role("button", name="Raised hands: 1. Written questions: 1."))
    assert lead.title().startswith("(2) ")


@pytest.mark.slow
def test_homework_from_another_device_and_the_class_afterwards(open_page: OpenPage, served: Served) -> None:
    open_page = partial(open_page, motion="reduce")
    easy = QUESTION | {"text": {"en": "An easy one?"}, "truth": "0"}
    lead = editor_of(open_page, served, LESSON | {"from": "votes", "to": "votes"}, easy, QUESTION)
    editor = lead.url
    expect(choose_part(lead, 2).locator(".fs-begins")).to_have_text("at 11 min")
    lead.get_by_role("button", name="More").click()
    expect(lead.locator(".pl-home")).to_contain_text("lessons become homework")
    button(lead, "plans.teach").click()
    lead.locator(".k-top").wait_for()
    held = Held(open_page, served, lead)
    ada = held.phone("Ada")
    play_step(held)
    for question in ("An easy one?", "How many leaders?"):
        button(lead, "class.plan.next").click()
        expect(ada.locator(".k-question")).to_have_text(question)
        ada.get_by_role("button", name="One").click()
        expect(lead.get_by_text(text("class.question.count", count=1, of=1))).to_be_visible()
    reveal(lead)
    end_class(lead)

    button(ada, "class.seat").click()
    link = ada.get_by_label(text("class.seat.link"), exact=True).input_value()
    laptop = open_page(link[link.index("/class/") :], ready=False)
    expect(laptop.locator(".k-mine")).to_contain_text(text("class.question.yours", value="One"))
    absent = open_page(f"/join?code={held.session.class_facts.code}", PHONE, ready=False)
    absent.locator("#name").fill("Ada")
    absent.locator("#enter:enabled").click()
    expect(absent.locator("#taken")).to_contain_text("Somebody called “Ada” is already in this class.")
    assert len(held.session.state.people) == 1
    button(absent, "join.namesake").click()
    expect(absent.get_by_text("You are Ada (2).")).to_be_visible()
    expect(absent.get_by_role("button", name="Challenge")).to_be_visible()

    for address, classes in ((f"{served.address}/teach", "#classes li"), (editor, ".taught-classes li")):
        lead.goto(address)
        if address == editor:
            button(lead, "plan.more.taught").click()
        expect(lead.locator(classes).first).to_contain_text("2 students")
    lead.locator(".taught-classes a").click()
    expect(lead.locator(".k-grid thead th")).to_contain_text(["Students", "Q1", "Q2", "Q3", "C1"])
    expect(lead.locator(".k-grid thead th")).to_have_count(5)
    expect(lead.locator(".k-grid thead small")).to_have_text(
        ["nobody", "1 of 1 right", "0 of 1 right", "nobody"]
    )
    expect(lead.locator(".k-grid tbody tr").last).to_contain_text(text("class.roster.absent"))
    expect(lead.locator(".k-kept li").first).to_contain_text("1 of 1 wrong Q3 · How many leaders?")
    expect(lead.locator(".k-roster li").first).to_contain_text("1 right, 1 wrong")
    assert not barriers(lead)

    lead.get_by_role("button", name="Actions for Ada (2)").click()
    lead.get_by_text("Same person as").click()
    lead.get_by_label(text("class.merge.into")).select_option(label="Ada")
    button(lead, "class.merge.do").click()
    expect(lead.locator(".k-grid tbody tr")).to_have_count(1)
    expect(absent.locator(".k-mine")).to_contain_text(text("class.question.yours", value="One"))


@pytest.mark.slow
def test_a_detour_goes_on_and_back_by_sentences_on_all_screens(open_page: OpenPage, served: Served) -> None:
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, wall, ada = held.lead, held.projector_beside_lead(), held.phone("Ada")

    def all_show(words: str) -> None:
        for page in (lead, wall, ada):
            expect(page.locator(".caption-words:visible")).to_contain_text(words)
            expect(page.locator('[data-node="n3"]')).to_have_class(CRASHED)

    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_contain_text("These messages are its")
    left = held.together(lead, wall, ada)
    lead.locator('[data-node="n3"]').dblclick()  # which must not restart it
    all_show("n3 is down")
    skip_prediction(lead)
    all_show("timer runs out")
    lead.keyboard.press("PageUp")
    all_show("n3 is down")
    wall.keyboard.press("PageDown")
    all_show("timer runs out")
    button(lead, "class.clicker.back").click()
    all_show("n3 is down")
    lead.reload()
    all_show("n3 is down")
    expect(wall.locator(".k-detour")).to_have_text(text("class.detour.wall.lesson"))
    expect(wall.locator(".trail-button:visible")).to_have_count(0)
    button(lead, "class.detour.lesson").click()
    for page in (lead, wall, ada):
        expect(page.locator(".k-caption")).to_contain_text("These messages are its")
        expect(page.locator('[data-node="n3"]')).not_to_have_class(CRASHED)
    expect(wall.locator(".k-detour")).to_have_count(0)
    assert held.together(lead, wall, ada) == left
