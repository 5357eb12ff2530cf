"""A story goes from a class into its plan, and comes back in the teacher's words."""

import pytest
from playwright.sync_api import expect

from app.texts import full_catalogue
from tests.browser.sizes import LAPTOP
from tests.browser.test_class_endings import LINKS
from tests.browser.test_class_experiments import caption, forward, read_to_the_end
from tests.browser.test_class_tabs import SLIDE, button, tab
from tests.people.controls import large_button
from tests.people.held import PLAYHEAD, Held, on_plan
from tests.serving import wait_until

TEXTS = full_catalogue("en")
OWN = "So <b>nobody</b> is in charge for long."


def stored_plan(open_page, served, *parts):
    """The editor of a new plan."""
    page = open_page("/healthz", LAPTOP, ready=False, motion="reduce")
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": parts}
    key = page.request.post(f"{served.address}/api/plans", data={"plan": plan}).json()["key"]
    page.goto(f"{served.address}/plan#{key}")
    return page


def teach(open_page, served, editor):
    button(editor, "plans.teach").click()
    editor.wait_for_selector("body.informed")
    return Held(open_page, served, editor)


def test_a_story_is_added_to_the_plan_reworded_and_run_without_a_vote(open_page, served):
    held = teach(open_page, served, stored_plan(open_page, served, SLIDE))
    lead = held.lead
    held.begin()
    tab(lead, "Raft").click()
    large_button(lead, "crash-leader").click()
    button(lead, "class.predict.ask").click()
    button(lead, "class.ask.dismiss").click()
    read_to_the_end(lead)
    button(lead, "class.keep").click()
    with lead.context.expect_page() as opened:
        lead.get_by_role("link", name=TEXTS["class.keep.edit"]).click()

    editor = opened.value
    editor.locator(".fs-card[data-kind=experiment]").click()
    editor.locator(".pl-story textarea").last.fill(OWN)
    editor.get_by_label(TEXTS["plan.experiment.predicts"]).uncheck()
    held = teach(open_page, served, editor)
    ada, heard = held.phone("Ada"), []
    ada.on("websocket", lambda socket: socket.on("framereceived", lambda it: heard.append(str(it))))
    ada.reload()
    held.begin()
    button(editor, "class.plan.next").click()
    button(editor, "time.go").last.click()
    expect(forward(editor)).to_have_text(TEXTS["story.go"])
    expect(caption(editor)).to_contain_text("is down")
    expect(caption(ada)).to_have_text(caption(editor).inner_text())
    assert heard
    assert "in charge" not in "".join(heard)
    read_to_the_end(editor)
    expect(caption(ada)).to_have_text(OWN)
    assert not held.session.state.questions


@pytest.mark.slow
@pytest.mark.parametrize("name", list(LINKS))
def test_the_editor_lists_the_sentences_that_the_desk_tells(open_page, served, name):
    part = {"kind": "experiment", "minutes": 5, "moment": LINKS[name], "predicts": False}
    fields = stored_plan(open_page, served, part).locator(".pl-story textarea")
    fields.first.wait_for()
    listed = [it.input_value() for it in fields.all()]
    lead = on_plan(open_page, served, part, SLIDE).lead
    lead.keyboard.press("PageDown")
    expect(caption(lead)).not_to_be_empty()
    go_on = button(lead, "time.go").last
    while not go_on.count():
        said = forward(lead).inner_text(), caption(lead).inner_text()
        lead.keyboard.press("PageDown")
        wait_until(lambda said=said: said != (forward(lead).inner_text(), caption(lead).inner_text()))
        expect(forward(lead)).not_to_have_text(TEXTS["story.next"])
    go_on.click()
    expect(forward(lead)).to_have_text(TEXTS["story.go"])
    told = "p => p.state.beats.flatMap(b => Object.entries(b.narrations).map(it => p.textOf(...it)))"
    assert listed == lead.evaluate(f"({told})({PLAYHEAD}.roomPlayer)")
