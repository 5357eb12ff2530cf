"""From the Teach page to an exam that can be printed."""

from zipfile import ZipFile

import pytest
from playwright.sync_api import expect

from app.learn.practice.registry import KINDS
from app.teach.exams.items import Options
from app.teach.exams.markup import macros
from app.teach.exams.variants import make_exam
from tests.serving import PATIENCE

LETTER_HEIGHT_PX = (279 - 30) / 25.4 * 96


def test_a_teacher_prints_an_exam_and_downloads_the_same_one(open_page, computing_here):
    page = open_page("/plans", ready=False)
    page.locator("main").get_by_role("link", name="Print an exam").click()
    expect(page.locator("#language")).to_be_enabled()
    page.get_by_role("button", name="All or none").click()
    page.get_by_role("button", name="Open for printing").click()
    expect(page.locator("#problem")).to_have_text("Choose at least one skill.")

    page.get_by_role("button", name="All or none").click()
    page.get_by_label("Variants", exact=True).fill("2")
    page.get_by_label("Seed").fill("5")
    page.get_by_text("Your own questions").click()
    page.get_by_label("Your own questions").fill("# Why <b>odd</b>?\npoints: 3")
    with page.expect_popup(timeout=2000 * PATIENCE) as opened:
        page.get_by_role("button", name="Open for printing").click()
    sheets = opened.value
    count = len(KINDS) + 1
    expect(sheets.locator("article")).to_have_count(2 * 2 * count)
    expect(sheets.locator("article:visible")).to_have_count(2 * count)
    expect(sheets.locator("article:visible").last).to_contain_text(f"/ 3{count}. Why <b>odd</b>?")
    sheets.get_by_label("Worked solutions").check()
    sheets.emulate_media(media="print")
    sizes = sheets.locator("article").evaluate_all(
        "l => l.map(a => [a.offsetHeight, a.scrollWidth - a.clientWidth, getComputedStyle(a).breakInside])"
    )
    assert max(height for height, _, _ in sizes) < LETTER_HEIGHT_PX, "each question fits on one sheet"
    assert {(wider, breaks) for _, wider, breaks in sizes} == {(0, "avoid")}

    with page.expect_download(timeout=2000 * PATIENCE) as download:
        page.get_by_role("button", name="Download as separate files").click()
    assert download.value.suggested_filename == "exam-5-paper.zip"
    assert ZipFile(download.value.path()).namelist() == ["variant-A.html", "variant-B.html", "key.html"]


@pytest.mark.slow
def test_a_quiz_tools_pictures_fit_a_phone(open_page):
    options = Options(seed=5, variants=2, questions=24)
    stems = "".join(macros(options).stem(item) for items in make_exam(options) for item in items)
    page = open_page("/paper", ready=False)
    page.goto("about:blank")
    page.set_viewport_size({"width": 280, "height": 600})
    page.set_content(f"<body style='font: 15px sans-serif'>{stems}")
    assert page.evaluate("document.documentElement.scrollWidth") == 280
