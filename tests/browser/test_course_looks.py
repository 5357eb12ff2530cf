"""The pages of a course and of a plan fit a phone and 400 %, and have no barriers. An exam fits its paper."""

import io
import json
import re
from base64 import b64encode
from itertools import chain

import pytest
from PIL import Image

from app.learn.levels.shelf import level_named
from app.learn.practice.registry import KINDS
from app.teach.exams.items import Options
from app.teach.exams.markup import macros
from app.teach.exams.variants import make_exam
from tests.browser.pages import barriers, check_looks, dress
from tests.browser.sizes import PHONE, WIDE, viewport
from tests.people.desk import button
from tests.people.moves import play
from tests.people.spoken import MAGNIFIED, scrolls_sideways
from tests.people.teaching import editor_of, go_to, join, link_of, press, slide, start, stored_parts
from tests.people.term import Term, name_of
from tests.serving import wait_until
from tests.simulated.expect import expect
from tests.sweeping import sampled
from tests.teach.classes.images import picture
from tests.teach.courses.term import PLAN, day_in
from tests.teach.courses.term import Term as Course

LENIENT = """{
  const decode = createImageBitmap;
  window.createImageBitmap = file => decode(file).catch(() => decode(new ImageData(8, 8)));
}"""
"""WebKit decodes what there is of an image. Chromium refuses it."""
LETTER_HEIGHT_PX = (279 - 30) / 25.4 * 96
MISFITS = """() => [
  ...[...document.querySelectorAll('dialog')].filter(it => it.scrollWidth > it.clientWidth),
  ...[...document.querySelectorAll('main *')]
    .filter(it => /sticky|fixed/.test(getComputedStyle(it).position)),
].map(it => it.outerHTML.slice(0, 80))"""
SHEETS = """all => all.map(it =>
  [it.offsetHeight, it.scrollWidth - it.clientWidth, getComputedStyle(it).breakInside])"""
DROP = """([name, data]) => {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([new Uint8Array(data)], name, {type: 'image/png'}));
  document.body.dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true, cancelable: true}));
}"""


def export_views(page):
    press(page, "Moodle")
    page.get_by_label("As points").check()
    yield "dialog[open]"
    press(page, "Your own sheet")
    rows = b"Number,Name,Mark\n2026002,Bob Brown,\n2026099,Grace Hopper,"
    page.locator("#send [type=file]").set_input_files(
        {"name": "a.csv", "mimeType": "text/csv", "buffer": rows}
    )
    page.get_by_label("Into the column").select_option(label="Mark")
    expect(page.locator("#send")).to_contain_text("Grace Hopper")
    yield "dialog[open]"


def a_long_roster_keeps_its_button_in_sight(page):
    dress(page, WIDE)
    page.locator("#roster textarea").fill("\n".join(["ID,Name", *(f"5000{n},Zoe {n}" for n in range(33))]))
    press(page, "Preview")
    page.locator("#roster tbody tr").first.wait_for()
    expect(page.get_by_role("button", name="Import")).to_be_in_viewport(ratio=1)
    dress(page, MAGNIFIED)


def teachers_views(page, term):
    """Yield the part of the page that is new, at each screen."""
    page.locator("#link").wait_for()
    yield "body"
    press(page, "New course")
    page.locator("#preview li").first.wait_for()
    yield "dialog[open]"
    page.keyboard.press("Escape")
    term.enter(page)
    yield "main"
    press(page.locator(".tc-marks"), name_of(7))
    page.locator(".tc-result summary").first.click()
    yield "dialog[open]"
    page.keyboard.press("Escape")
    expect(page.locator(".tc-marks").get_by_role("button", name=name_of(7))).to_be_focused()
    for opener, shown in (("Add marks from elsewhere", "#outside"), ("Export to a platform", "#send")):
        press(page, opener)
        page.locator(shown).wait_for()
        yield "dialog[open]"
        if shown == "#send":
            yield from export_views(page)
        page.keyboard.press("Escape")
    go_to(page, "Students")
    page.locator("#roster").wait_for()
    yield "main"
    a_long_roster_keeps_its_button_in_sight(page)
    for view, shown in (("Settings", "#data"), ("Assignments", "#assignments")):
        go_to(page, view)
        page.locator(shown).wait_for()
        yield "main"
    press(page, "New assignment")
    page.get_by_role("searchbox").fill("second vote")
    press(page, "Write a question")
    yield "#editor"
    term.post("/api/course-files/open", title="Ready", first_day=day_in(0), ready="consensus")
    page.goto(term.served.address + "/teach")
    page.get_by_role("link", name="Ready").first.click()
    go_to(page, "Weeks")
    page.locator(".tc-week").first.wait_for()
    yield "main"


def students_views(page, term):
    page.goto(f"{term.served.address}/join")
    expect(page.locator("#code:valid")).to_have_count(1)  # until it is sent empty
    page.locator("#enter:enabled").press("Enter")
    expect(page.locator("#code:invalid")).to_be_focused()
    page.goto(f"{term.served.address}/course/{term.id}")
    page.get_by_label("Student number").fill("2027001")
    yield "main"
    join(page, "Zoe Young")
    page.locator(".s-assignment").first.wait_for()
    yield "main"
    start(page, "Who can be elected?")
    page.locator(".pq-submit").wait_for()
    yield "main"


@pytest.mark.parametrize("theme", sampled(["light", "dark"], 1))
def test_every_view_of_a_course_has_no_barriers_and_fits_at_400_percent(open_page, served, theme):
    term = Term(served, students=8, assignments=2)
    page = open_page(term.link, MAGNIFIED, ready=False, color_scheme=theme, motion="reduce")
    for part in chain(teachers_views(page, term), students_views(page, term)):
        assert not scrolls_sideways(page), page.url
        assert not re.findall(r"\bteach\.[a-z]|\{\w+\}", page.inner_text("body"))
        assert barriers(page, context=part) == [], page.url
        assert page.evaluate(MISFITS) == [], page.url


def catch_up_and_look_at_results(page):
    looks = (WIDE, "dark"), (MAGNIFIED, "light"), (PHONE, "light")
    expect(page.locator("#homework h2").first).to_have_text("You missed “Week”")
    check_looks(page, *looks)
    page.locator(".s-classes").get_by_role("link", name="Week").click()
    expect(page.locator(".s-slides strong")).to_have_text("leader")
    check_looks(page, *looks)
    page.go_back()
    page.locator(".s-result summary").first.click()
    press(page, "Sign out of this browser")
    page.get_by_role("button", name="Sign out", exact=True).wait_for()
    check_looks(page, *looks)


def hand_in_a_level(page, level):
    start(page, "Level")
    page.locator("[data-verdict=unsafe]").click()
    page.get_by_text("All moves as a list").click()
    for count, move in enumerate(level_named(level).challenge.solution, 1):
        page.locator(f'[data-offer="{move}"]').click()
        expect(page.locator(".lv-count b")).to_contain_text(re.compile(rf"\b{count}\b.*\d"))
    expect(page.locator(".assigned")).to_contain_text("submitted and recorded")
    expect(page.locator(".assigned")).to_be_in_viewport()


def hand_in_a_challenge(page):
    start(page, "Challenge")
    expect(page.locator(".l-context")).to_be_in_viewport()
    expect(page.locator(".assigned")).to_be_visible()
    assert barriers(page, (), context=".assigned") == []
    page.locator(".l-challenge .l-button").click()
    page.wait_for_url("**/rooms/**")
    assert play(page, "@n2 leader") == "won"
    expect(page.locator(".la .assigned")).to_contain_text("submitted and recorded")
    expect(page.locator(".la .assigned")).to_be_in_viewport(ratio=1)
    assert barriers(page, (), context=".la .assigned") == []


def test_a_student_on_a_phone_sees_what_is_set_handed_in_and_missed(open_page, served):
    course, level = Course(served), "answer-first"
    ada, bob = course.student(), course.student("Bob")
    lesson = {"kind": "lesson", "minutes": 5, "lesson": "2pc-blocks"}
    held = course.open_class(PLAN | {"parts": [slide("# Raft\n\n- one **leader**\n- five nodes"), lesson]})
    bob.attend()
    course.end_class(held)
    course.assign(f"level:{level}", "challenge:raft-election/majority")
    page = open_page(link_of(ada), PHONE, ready=False, motion="reduce")
    home = f"{served.address}/course/{course.id}"
    hand_in_a_level(page, level)
    page.goto(served.address)
    link = page.get_by_role("link", name="Distributed systems 1 task to do")
    expect(link).to_be_in_viewport()
    link.click()
    hand_in_a_challenge(page)
    page.goto(home)
    catch_up_and_look_at_results(page)


def upload_a_plan_with_an_image(page, served):
    id = "0" * 64
    plan = PLAN | {"parts": [slide("One") | {"image": id}], "images": {id: b64encode(picture()).decode()}}
    page.goto(f"{served.address}/plans")
    file = {"name": "plan.json", "mimeType": "", "buffer": json.dumps(plan).encode()}
    page.locator("#file:enabled").set_input_files(file)
    expect(page.locator(".fs-card img")).to_have_js_property("naturalWidth", 16)


def print_an_exam(page, served):
    dress(page, WIDE)
    page.goto(f"{served.address}/paper")
    expect(page.locator("#language")).to_be_enabled()
    page.get_by_label("Variants", exact=True).fill("1")
    page.get_by_label("Seed").fill("5")
    with page.expect_popup() as opened:
        page.get_by_role("button", name="Open for printing").click()
    sheets = opened.value
    expect(sheets.locator("article:visible")).to_have_count(len(KINDS))  # the key is not shown yet
    sheets.get_by_label("Worked solutions").check()
    sheets.emulate_media(media="print")
    sizes = sheets.locator("article").evaluate_all(SHEETS)
    assert max(height for height, _, _ in sizes) < LETTER_HEIGHT_PX, "each question fits on one sheet"
    assert {(wider, breaks) for _, wider, breaks in sizes} == {(0, "avoid")}

    options = Options(seed=5, variants=2, questions=24)
    stems = "".join(macros(options).stem(item) for items in make_exam(options) for item in items)
    sheets.goto("about:blank")
    sheets.emulate_media(media="screen")
    sheets.set_viewport_size(viewport((280, 600)))
    sheets.set_content(f"<body style='font: 15px sans-serif'>{stems}")
    assert sheets.evaluate("document.documentElement.scrollWidth") == 280, (
        "a quiz tool's pictures fit a phone"
    )


def test_a_whole_image_becomes_a_slide_and_comes_back_and_an_exam_fits_its_paper(
    open_page, served, computing_here
):
    page = editor_of(open_page, served, slide("One"))
    page.evaluate(DROP, ["notes.png", list(b"%PDF-1.7")])
    expect(page.locator(".pl-problem")).to_contain_text("is not really an image file")
    page.evaluate(f"() => {LENIENT}")
    for number, kind in enumerate(("PNG", "JPEG", "WEBP", "GIF", "BMP"), 1):
        file = io.BytesIO()
        Image.effect_noise((40, 30), 50).save(file, kind, exif=b"Exif\0\0" + picture(kind="JPEG"))
        page.evaluate(DROP, [kind, list(file.getvalue()[:-100])])
        expect(page.locator(".pl-problem")).to_contain_text(f"{kind} is incomplete")
        page.evaluate(DROP, [kind, list(file.getvalue())])  # its content counts, not its name
        expect(page.locator(".fs-card img")).to_have_count(number)
    expect(page.locator(".pl-description textarea")).to_be_focused()
    address = f"/api/images/{stored_parts(page, served)[-1]['image']}"
    for key, status in (("plan.undo", 404), ("plan.redo", 200)):
        button(page, key).click()
        wait_until(lambda status=status: served.http.get(address).status_code == status)
    expect(page.locator(".fs-card img").last).to_have_js_property("naturalWidth", 40)
    check_looks(page, (WIDE, ""), (PHONE, ""))

    upload_a_plan_with_an_image(page, served)
    print_an_exam(page, served)
