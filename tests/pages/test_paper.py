"""From the Teach page to an exam that can be printed."""

import io
from zipfile import ZipFile

import httpx

from app.learn.practice.registry import KINDS
from tests.simulated.expect import expect


def test_a_teacher_prints_an_exam_and_downloads_the_same_one(open_page):
    page = open_page("/plans", ready=False)
    page.locator("main").get_by_role("link", name="Print an exam").click()
    expect(page.locator("#language")).to_be_enabled()
    page.get_by_role("button", name="All or none").click()
    page.get_by_role("button", name="Open for printing").click()
    expect(page.locator("#problem")).to_have_text("Choose at least one skill.")

    page.get_by_role("button", name="All or none").click()
    expect(page.locator("[name=skill]:checked")).to_have_count(len(KINDS))
    page.get_by_role("button", name="All or none").click()
    page.get_by_label("Who can be elected?").check()
    page.get_by_label("Variants", exact=True).fill("2")
    page.get_by_label("Seed").fill("5")
    page.get_by_text("Your own questions").click()
    page.get_by_label("Your own questions").fill("# Why <b>odd</b>?\npoints: 3")
    name, content = page.download(page.get_by_role("button", name="Download as separate files").click)
    assert name == "exam-5-paper.zip"
    assert ZipFile(io.BytesIO(content)).namelist() == ["variant-A.html", "variant-B.html", "key.html"]

    sheets = []

    async def keep(respond):
        sheets.append(await respond())
        return httpx.Response(204)  # the sheets need a layout

    with page.routed("POST /paper/exam", keep):
        page.get_by_role("button", name="Open for printing").click()
    assert sheets[0].text.count("<article") == 8, "two questions in two variants, and in the key"
    assert "Why &lt;b&gt;odd&lt;/b&gt;?" in sheets[0].text
