"""What a teacher types into a plan is kept, and can be undone.

tests/javascript/plan_history.test.js has the history's rules.
"""

import json
from base64 import b64encode

import pytest

from tests.people.controls import text_of
from tests.people.teaching import editor_of, slide, stored_parts
from tests.simulated.expect import expect
from tests.teach.classes.images import picture

WORDS = [{"en": "Two", "zh": "二"}, {"en": "Three", "zh": "三"}, {"en": "Five", "zh": "五"}]
QUESTION = {
    "kind": "question", "minutes": 2, "ask": "choices", "text": {"en": "How many?", "zh": "几个？"},
    "choices": WORDS, "truth": "1",
}  # fmt: skip
ID = "0" * 64
SLIDE = {"kind": "slide", "minutes": 1, "text": {"en": "a"}}
PLAN = {"version": 1, "title": {"zh": "选举"}, "parts": [SLIDE, SLIDE | {"image": ID}]}


def labelled(page, key, **params):
    return page.get_by_label(text_of(key, **params)).first


def plan_file(image):
    return json.dumps(PLAN | {"images": {ID: b64encode(image).decode()}}, indent=2, ensure_ascii=False)


@pytest.mark.basic
def test_the_key_and_the_translation_stay_with_their_choice(open_page, served):
    page = editor_of(open_page, served, QUESTION)
    page.get_by_role("textbox", name="Choice 1").first.press("Home")
    page.keyboard.press("Enter")
    page.keyboard.type("One")
    labelled(page, "plan.choice.up", number=4).click()
    labelled(page, "plan.choice.remove", number=2).click()
    page.get_by_role("textbox", name="Choice 3").first.fill("3")
    for ask in ("number", "choices"):
        page.get_by_role("combobox", name=text_of("plan.answers")).select_option(ask)
    [part] = stored_parts(page, served)
    assert (part["choices"], part["truth"]) == ([{"en": "One"}, WORDS[2], {"en": "3", "zh": "三"}], "2")
    labelled(page, "plan.choice.remove", number=3).click()
    assert "truth" not in stored_parts(page, served)[0]


def test_a_reload_keeps_what_the_server_has_not_confirmed(open_page, served):
    async def lose_answer(respond):
        await respond()

    page = editor_of(open_page, served, QUESTION)
    field = page.get_by_role("textbox", name="Choice 1").first
    with page.routed("/api/plan$", lose_answer):
        field.fill("Tw")
        page.wait_for_timeout(3000)
        field.press_sequentially("elve")
        expect(page.get_by_text(text_of("plan.saved"), exact=True)).to_have_count(0)
    page.reload()
    expect(field).to_have_value("Twelve")
    assert stored_parts(page, served)[0]["choices"][0]["en"] == "Twelve"


def test_a_removed_card_comes_back_after_typing_and_a_double_click_removes_one_thing(open_page, served):
    page = editor_of(open_page, served, slide("One"), slide("Two"), QUESTION)
    before = stored_parts(page, served)
    labelled(page, "plan.remove", number=1).dblclick()
    text = page.locator(".pl-fields textarea")
    text.press("End")
    page.keyboard.type(" more words")
    page.keyboard.press("Control+z")
    expect(text).to_have_value("Two more")
    page.locator(".fs-card").nth(1).click()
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


def test_a_plan_with_a_mistake_is_refused_with_its_cause(open_page):
    large = picture().ljust(450_000)
    whole = plan_file(large)
    page = open_page("/plans", ready=False)

    def pick(text):
        data = text.replace("\n", "\r\n").encode("utf-16")
        page.locator("#file:enabled").set_input_files({"name": "a.json", "mimeType": "", "buffer": data})

    for text, said in (
        (whole.replace('"选举"', '"选举",'), "Line 4, column 15: JSON does not allow a comma"),
        (whole.replace('"version": 1', '"title": {}'), "Line 3, column 3: “title” is given twice"),
        (whole.replace('"version": 1', '"version": NaN'), "Line 2, column 14: JSON does not allow NaN"),
        (whole[:-9_000] + "\\q" + whole[-9_000:], "a backslash in JSON must be doubled"),
        (whole[:-9_000], "ends too early"),
        (whole.replace('"a"', f'"{"a" * 4_001}"', 1), "Part 1: “text.en” has 4001 characters"),
        (plan_file(picture()[:-20]), "Part 2: This image is incomplete"),
        ("", "The file is empty."),
    ):
        pick(text)
        expect(page.locator("#problem")).to_contain_text(said)
    page.refusals()
    # With these, the file is larger than a request may be.
    unused = "".join(f'"{n}": "{b64encode(large).decode()}",' for n in range(4))
    pick(whole.replace('"images": {', '"images": {' + unused))
    assert page.request("GET", page.locator(".fs-card img").get_attribute("src")).content == large
