"""The history of the plan's editor. tests/javascript/plan_history.test.js has its rules."""

from playwright.sync_api import expect

from tests.browser.test_evening import choose_part, drop, editor_of
from tests.browser.test_filmstrip import slide
from tests.browser.test_lecture import click
from tests.browser.test_plan_typing import QUESTION, WORDS, labelled, stored_parts
from tests.teach.classes.images import picture


def test_a_removed_card_comes_back_after_typing_and_a_double_click_removes_one_thing(open_page, served):
    page = editor_of(open_page, served, slide("One"), slide("Two"), QUESTION)
    before = stored_parts(page, served)
    labelled(page, "plan.remove", number=1).dblclick()
    text = page.locator(".pl-fields textarea")
    text.press("End")
    page.keyboard.type(" more words")
    page.keyboard.press("Control+z")
    expect(text).to_have_value("Two more")
    choose_part(page, 1)
    labelled(page, "plan.choice.remove", number=1).dblclick()
    after = stored_parts(page, served)
    assert after[1]["choices"] == WORDS[1:]
    page.keyboard.press("Control+z")
    labelled(page, "plan.undo").dblclick()
    assert stored_parts(page, served) == before
    expect(page.locator("#fs-chosen")).to_have_text("One")
    for _ in range(3):
        page.keyboard.press("Control+Shift+Z")
    assert stored_parts(page, served) == after


def test_an_image_comes_back_after_the_server_has_deleted_it(open_page, served):
    page = editor_of(open_page, served, slide("One"))
    drop(page, **{"1.png": ("image/png", picture())})
    expect(page.locator(".pl-description textarea")).to_be_focused()
    address = f"/api/images/{stored_parts(page, served)[1]['image']}"
    for key, status in (("plan.undo", 404), ("plan.redo", 200)):
        click(page, key)
        stored_parts(page, served)
        assert served.http.get(address).status_code == status
    expect(page.locator(".fs-card img")).to_have_js_property("naturalWidth", 16)
