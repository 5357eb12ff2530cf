"""The teacher's desk and the wall, from a click on a server until the class is back in its lesson."""

from tests.browser.sizes import LAPTOP, viewport
from tests.people.controls import text_of
from tests.people.held import CONTEXT, crash, on_lesson, on_plan, skip_prediction
from tests.people.lectures import expect_quiet
from tests.simulated.expect import expect

DELAY_COMMANDS = f"""() => {{
  const {{connection}} = {CONTEXT};
  const send = connection.command.bind(connection);
  const released = new Promise(resolve => {{ window.release = resolve; }});
  connection.command = (...all) => released.then(() => send(...all));
}}"""


RECORD = """selector => {
  window.seen = [];
  new MutationObserver(() => {
    const text = document.querySelector(selector)?.textContent;
    if (text && text !== window.seen.at(-1)) window.seen.push(text);
  }).observe(document.body, {subtree: true, childList: true, characterData: true});
}"""


def at_first_sentence(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, wall = held.lead, held.projector_beside_lead()
    lead.set_viewport_size(viewport(LAPTOP))
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_be_visible()
    held.together(lead, wall)
    return held, lead, wall


def test_no_screen_gives_anything_away_before_a_prediction(open_page, served):
    held, lead, wall = at_first_sentence(open_page, served)
    phone = held.phone("Ada")
    crash(lead, "n3")
    expect(wall.locator(".caption-words:visible")).to_contain_text("n3 is down")
    for page in (lead, wall, phone):
        expect(page.locator("body.untold .laws")).to_be_attached()
        expect(page.locator(".trail-marks")).to_be_hidden()
        expect(page.locator(".laws")).to_be_hidden()
    skip_prediction(lead)
    expect(wall.locator(".trail-marks")).to_be_visible()


def test_a_press_right_after_a_click_keeps_the_crash(open_page, served):
    held, lead, _ = at_first_sentence(open_page, served)
    lead.evaluate(DELAY_COMMANDS)
    lead.locator('[data-node="n3"]').click()
    expect(lead.locator(".k-next .primary")).to_have_text(text_of("story.next"))
    lead.keyboard.press("PageDown")
    lead.evaluate("release()")
    expect(lead.locator(".k-question")).to_be_visible()  # the press has waited for its turn
    assert held.session.state.detour


def test_the_lesson_goes_on_with_the_sentence_that_was_left_until_the_desk_ends_the_class(open_page, served):
    """The next sentence is about the same instant."""
    held = on_lesson(open_page, served, "raft-election", "votes")
    lead, wall = held.lead, held.projector_beside_lead()
    lead.keyboard.press("PageDown")
    lead.set_viewport_size(viewport(LAPTOP))
    lead.get_by_role("button", name=text_of("class.step.votes")).click()
    expect(wall.locator(".k-caption")).to_contain_text("asks the others")
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_contain_text("None of them has voted")
    held.together(lead, wall)
    expect(lead.locator(".k-next .primary")).to_have_text(text_of("story.go"))
    left = wall.locator(".k-caption").text_content()
    crash(lead, "n3")
    expect(wall.locator(".caption-words:visible")).to_contain_text("n3 is down")
    for page in (lead, wall):
        page.evaluate(RECORD, ".k-caption")
    lead.get_by_role("button", name=text_of("class.detour.lesson")).click()
    for page in (lead, wall):
        expect(page.locator(".k-caption")).to_have_text(left)
        assert page.evaluate("seen") == [left]
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_contain_text("saves its vote")
    expect_quiet(lead)
    for key in ("class.end", "class.yes"):
        lead.get_by_role("button", name=text_of(key), exact=True).click()
    expect(wall.locator(".k-over")).to_be_visible()


def test_on_the_wall_each_client_stands_on_its_own_side_of_the_cut(open_page, served):
    held = on_lesson(open_page, served, "cap", "split")
    wall = held.projector()
    wall.set_viewport_size({"width": 1366, "height": 768})  # both upper corners are on one side
    held.lead.keyboard.press("PageDown")
    expect(wall.locator(".links line.bar")).to_have_count(1)
    expect(wall.locator(".links .belongs")).to_have_count(0)


def test_a_vote_on_a_quorum_stores_scenario_shows_its_cut(open_page, served):
    vote = {"kind": "question", "minutes": 3, "ask": "choices", "text": {"en": "What does it give up?"}}
    vote |= {"choices": [{"en": "C"}, {"en": "A"}], "scenario": "split-cart", "at": "10ms"}
    wall = on_plan(open_page, served, vote).projector()
    expect(wall.locator("[data-wall]")).to_have_count(1)
