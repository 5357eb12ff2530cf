"""The desk keeps in sight what a teacher needs, and its editor takes a deck of slides."""

import json
import re

import pytest
from playwright.sync_api import expect

from app.teach.classes.events import Write
from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import barriers, check_looks, dress
from tests.browser.sizes import LAPTOP, PHONE, PROJECTOR, WIDE, viewport
from tests.people.controls import switch_details
from tests.people.desk import button, choose_part, end_class, next_part, reveal, text, unfold
from tests.people.held import on_plan, on_room
from tests.people.lectures import BLOCKED, BREAK, VOTES, editor_of
from tests.people.spoken import LISTENING, wait_to_hear
from tests.teach.classes.images import picture

DESCRIPTION = "Three logs"
FILLED = """() => {
  const colour = it => getComputedStyle(it).backgroundColor;
  const filled = colour(document.querySelector('.k-next .primary'));
  return [...document.querySelectorAll('button')]
    .filter(it => it.checkVisibility({visibilityProperty: true}) && colour(it) === filled)
    .map(it => it.textContent);
}"""
IS_ON_TOP = """element => {
  const {left, right, top, bottom} = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every(y => element.contains(document.elementFromPoint((left + right) / 2, y)));
}"""


def expect_whole(lead, *selectors):
    for selector in (".k-next .primary", ".k-roster summary", *selectors):
        expect(lead.locator(selector)).to_be_in_viewport(ratio=1)
    assert lead.locator("#class").evaluate("it => it.scrollHeight - it.clientHeight") <= 1
    assert len(lead.evaluate(FILLED)) == 1


def test_the_desk_is_whole_on_a_laptop_also_for_a_phone_without_sockets(open_page, served):
    held = on_plan(open_page, served, VOTES, VOTES | {"notes": {"votes/vote": "Say more. " * 90}})
    lead, ada = held.lead, held.phone("Ada", script=BLOCKED)
    lead.set_viewport_size({"width": 1366, "height": 768})
    assert not barriers(lead)
    held.begin()
    button(ada, "class.hand.up").click()
    expect(ada.locator("[data-node^=n]")).to_have_count(5)
    held.say("p1", Write("What if the leader crashes now?"))
    expect(lead.locator(".k-hands li")).to_have_count(2)
    wanted = (
        ".k-question",
        ".k-count",
        ".k-next .primary",
        ".k-notes",
        ".k-hands li >> nth=0",
        ".k-hands li >> nth=1",
    )
    assert [it for it in wanted if not lead.locator(it).evaluate(IS_ON_TOP)] == []
    assert lead.locator(".k-top").evaluate("it => it.offsetHeight") < 60
    assert lead.title().startswith("(2) ")
    button(lead, "class.settle").click()

    lead.set_viewport_size(viewport(LAPTOP))
    next_part(held)
    expect(lead.locator(".k-notes")).to_contain_text("Say more.")
    ada.locator(".k-way").first.click()
    expect_whole(lead, ".k-hands li", ".k-count", ".k-notes", ".hands .pause", ".topbar .undo")
    assert not barriers(lead)
    reveal(lead)
    expect_whole(lead, ".k-hands li", ".k-results", ".k-preview .sb-words", ".k-end button")
    assert not barriers(lead)
    lead.locator('[data-node="n2"]').click()
    expect_whole(lead, ".k-detour")
    unfold(lead, ".k-roster")
    button(lead, "class.grid.open").click()
    assert lead.get_by_role("button", name="Raised hands: 1.").evaluate(IS_ON_TOP)
    lead.reload()
    button(lead, "class.roster.lower").click()
    expect(button(ada, "class.hand.up")).to_be_attached()
    end_class(lead)
    expect(lead.locator(".k-grid")).to_be_visible()
    expect(lead.locator(":is(.bottom, .lens-tab, .node, .undo):visible")).to_have_count(0)
    assert not barriers(lead)


def test_the_desks_controls_stay_put_and_no_panel_covers_next(open_page, make_room):
    held = on_room(open_page, make_room(services=["raft", "zookeeper"], nodes=3))
    lead = held.lead
    lead.set_viewport_size(viewport(LAPTOP))
    expect(button(lead, "class.end")).to_be_in_viewport(ratio=1)
    held.begin()
    expect(lead.locator("body.quiet-desk")).to_be_attached()
    expect(button(lead, "class.end")).to_be_in_viewport(ratio=1)
    assert lead.locator("#stage").bounding_box()["width"] > 0.75 * LAPTOP[0]
    button(lead, "class.paused.run").click()
    lead.locator(".hands .pause[aria-pressed=false]").click()
    expect(lead.locator(".timer-target").first).to_be_in_viewport()
    lead.locator(".timer-target").first.click()
    button(lead, "hands.clear").click()
    znodes = lead.locator(".lens-tabs").get_by_role("button", name="Znodes")
    expect(znodes).to_be_in_viewport(ratio=1)
    box = znodes.bounding_box()
    znodes.click()
    expect(lead.locator(".lens-tabs .on")).to_have_text("Znodes")
    assert znodes.bounding_box() == pytest.approx(box, abs=3)

    lead.locator("[data-opens=shell]").click()
    for size in (PHONE, LAPTOP):
        dress(lead, size)
        expect(lead.locator("#panel")).to_be_in_viewport(ratio=1)
        lead.locator(".k-next button").first.click(trial=True)
    lead.locator(".panel-head").get_by_role("button", name="Close").click()

    switch_details(lead)
    for size in (PROJECTOR, LAPTOP):
        dress(lead, size)
        assert lead.locator(".class").evaluate("it => it.scrollWidth - it.clientWidth") == 0
    expect(button(lead, "class.practice.open")).to_be_in_viewport(ratio=1)
    button(lead, "class.practice.open").click()
    expect(button(lead, "class.practice.start")).to_be_in_viewport(ratio=0.9)


def drop(page, **files):
    given = [[name, kind, list(data)] for name, (kind, data) in files.items()]
    script = """files => {
      const dataTransfer = new DataTransfer();
      for (const [name, type, data] of files)
        dataTransfer.items.add(new File([new Uint8Array(data)], name, {type}));
      document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true}));
    }"""
    page.evaluate(script, given)


def describe_and_move_by_keyboard(page):
    label = page.get_by_label(text("plan.slide.label"))
    expect(label).to_be_focused()
    expect(label).to_have_value("")
    expect(page.locator(".pl-undescribed")).to_contain_text("2 images have no description")
    page.keyboard.type(DESCRIPTION)
    expect(page.locator(".pl-undescribed")).to_contain_text("1 image has")
    page.get_by_role("button", name="Move part 2 earlier").press("Enter")
    wait_to_hear(page, "Part 2 is now part 1.")
    expect(page.get_by_role("button", name="Move part 1 earlier")).to_be_focused()


def test_a_deck_is_dropped_described_ordered_saved_and_opened_again(open_page, served, tmp_path):
    page = editor_of(open_page, served, BREAK, script=LISTENING)
    cards = page.locator(".fs-card")
    large, small = ("image/png", picture("red", size=(2400, 200))), ("image/jpeg", picture("teal", "JPEG"))
    drop(page, Slide1=small, Drawing=("image/svg+xml", b"<svg/>"))
    expect(page.locator(".pl-problem")).to_contain_text("Drawing cannot be used as a slide")
    expect(cards).to_have_count(1)
    drop(page, Slide10=large, Slide2=small)
    expect(cards).to_have_count(3)
    describe_and_move_by_keyboard(page)
    cards.last.drag_to(cards.first, target_position={"x": 4, "y": 20})
    expect(page.locator(".fs-title")).to_have_text(["Slide", re.compile(f"Slide|{DESCRIPTION}"), "Break"])
    stop_clock(page)
    cards.first.press("Delete")
    pass_time(page, until=page.get_by_text(text("plan.saved"), exact=True))  # its image is deleted too
    page.get_by_role("button", name="Undo").click()
    expect(cards).to_have_count(3)
    choose_part(page, 1).get_by_role("button", name=text("plan.slide.write")).click()
    page.get_by_label(text("plan.slide.text")).fill("# Terms <img src=x>")
    pass_time(page, until=page.get_by_text(text("plan.saved"), exact=True))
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
    expect(choose_part(page, 1).get_by_label(text("plan.slide.label"))).to_have_value(DESCRIPTION)
    page.locator(".fs-bar .primary").click()
    button(page, "class.begin").click()
    button(page, "class.plan.next").click()
    expect(page.locator(".k-slide-image")).to_have_attribute("alt", DESCRIPTION)
    wait_to_hear(page, f"Image: {DESCRIPTION}.")
