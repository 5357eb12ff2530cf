"""What a teacher types is kept, and means what it meant."""

import pytest
from playwright.sync_api import expect

from app.texts import full_catalogue
from tests.browser.test_evening import editor_of
from tests.browser.test_teaching import go_to, press
from tests.browser.test_two_tabs import second_tab
from tests.people.term import Term

TEXTS = full_catalogue("en")
WORDS = [{"en": "Two", "zh": "二"}, {"en": "Three", "zh": "三"}, {"en": "Five", "zh": "五"}]
QUESTION = {
    "kind": "question", "minutes": 2, "ask": "choices", "text": {"en": "How many?", "zh": "几个？"},
    "choices": WORDS, "truth": "1",
}  # fmt: skip


def labelled(page, key, **params):
    return page.get_by_label(TEXTS[key].format(**params)).first


def stored_parts(page, served):
    expect(page.get_by_text(TEXTS["plan.saved"], exact=True)).to_be_visible()
    key = {"Authorization": f"Bearer {page.url.partition('#')[2]}"}
    return served.http.get("/api/plan", headers=key).json()["parts"]


def test_the_key_and_the_translation_stay_with_their_choice(open_page, served):
    page = editor_of(open_page, served, QUESTION)
    page.get_by_role("textbox", name="Choice 1").first.press("Home")
    page.keyboard.press("Enter")
    page.keyboard.type("One")
    labelled(page, "plan.choice.up", number=4).click()
    labelled(page, "plan.choice.remove", number=2).click()
    page.get_by_role("textbox", name="Choice 3").first.fill("3")
    for ask in ("number", "choices"):
        page.get_by_role("combobox", name=TEXTS["plan.answers"]).select_option(ask)
    [part] = stored_parts(page, served)
    assert (part["choices"], part["truth"]) == ([{"en": "One"}, WORDS[2], {"en": "3", "zh": "三"}], "2")
    labelled(page, "plan.choice.remove", number=3).click()
    assert "truth" not in stored_parts(page, served)[0]


def test_a_reload_keeps_what_the_server_has_not_confirmed(open_page, served):
    with second_tab(editor_of(open_page, served, QUESTION)) as page:  # its console may complain
        field = page.get_by_role("textbox", name="Choice 1").first

        def lose_answer(route):
            route.fetch()
            route.abort()

        field.wait_for()
        page.route("**/api/plan", lose_answer)
        with page.expect_event("requestfailed"):
            field.fill("Tw")
        field.press_sequentially("elve")
        expect(page.get_by_text(TEXTS["plan.saved"], exact=True)).to_have_count(0)
        page.unroute_all(behavior="wait")
        page.reload()
        expect(field).to_have_value("Twelve")
        assert stored_parts(page, served)[0]["choices"][0]["en"] == "Twelve"


def test_a_key_without_a_text_is_reported_and_not_shown(modules):
    found = modules("""
      const {I18n} = await m('core/i18n.js');
      const [i18n, {error}, reported] = [new I18n('en', {load: async () => ({})}), console, []];
      await i18n.ready();
      console.error = text => reported.push(text);
      const shown = i18n.t('class.screen.lead-up');
      console.error = error;
      return [shown, ...reported];
    """)
    assert found == ["lead up", "No text for the key class.screen.lead-up"]


@pytest.mark.slow
def test_a_course_keeps_an_unsaved_assignment_and_says_saved_only_of_what_is(open_page, served):
    page = open_page(Term(served, 1, 0).link, ready=False)
    page.get_by_role("link", name="Distributed Systems").click()
    go_to(page, "Assignments")
    press(page, TEXTS["teach.assignment.new"])
    press(page, TEXTS["teach.question.add"])
    page.keyboard.type("Why?")
    page.reload()
    expect(page.locator(".tc-question textarea")).to_have_value("Why?")
    go_to(page, "Settings")
    press(page, "Save")
    page.locator(".tc-done").wait_for()
    page.locator("[name=title]").press("x")
    expect(page.locator(".tc-done")).to_have_count(0)
