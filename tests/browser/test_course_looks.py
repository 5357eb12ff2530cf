"""The pages of a course and of a plan fit a phone and 400 %, and have no barriers. An exam fits its paper."""

import io
import re
from itertools import chain

import pytest
from PIL import Image

from app.learn.practice.registry import KINDS
from app.teach.exams.items import Options
from app.teach.exams.markup import macros
from app.teach.exams.variants import make_exam
from tests.browser.pages import barriers, check_looks, dress
from tests.browser.sizes import PHONE, WIDE, viewport
from tests.people.desk import button
from tests.people.spoken import MAGNIFIED, scrolls_sideways
from tests.people.teaching import editor_of, go_to, join, press, slide, start, stored_parts
from tests.people.term import Term, name_of
from tests.serving import wait_until
from tests.simulated.expect import expect
from tests.sweeping import sampled
from tests.teach.classes.images import picture
from tests.teach.courses.term import day_in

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
        page.keyboard.press("Escape")
    for view, shown in (("Students", "#roster"), ("Settings", "#data"), ("Assignments", "#assignments")):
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

    print_an_exam(page, served)
