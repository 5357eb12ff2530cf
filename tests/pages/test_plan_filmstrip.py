"""A plan as a filmstrip: in the editor, and as the desk's overview."""

import msgspec

from app.teach.classes.plan import ready_plans
from app.texts import full_catalogue
from tests.people.held import on_plan
from tests.people.stages import QUESTION, editor_of, slide
from tests.simulated.expect import expect

TEXTS = full_catalogue("en")


def click(place, key):
    place.get_by_role("button", name=TEXTS[key], exact=True).click()


def stored_parts(page, served):
    expect(page.get_by_text(TEXTS["plan.saved"], exact=True)).to_be_visible()
    key = {"Authorization": f"Bearer {page.url.partition('#')[2]}"}
    return served.http.get("/api/plan", headers=key).json()["parts"]


def choose_part(page, index):
    """Choose a card of the filmstrip, and return what stands beside the cards."""
    page.locator(".fs-card").nth(index).click()
    return page.locator(".fs-pane")


def test_cards_are_moved_and_deleted_by_keyboard_and_come_back(open_page, served):
    page = editor_of(open_page, served, *(slide(f"S{n}") for n in range(1, 7)))
    cards = page.locator(".fs-card")
    cards.first.focus()
    for key in ("ArrowRight", "Shift+ArrowLeft", "ArrowRight", "Shift+End", "Home", "ArrowRight", "Delete"):
        page.keyboard.press(key)
    expect(cards.nth(1)).to_be_focused()
    titles = [it["text"]["en"] for it in stored_parts(page, served)]
    assert (titles[:2], titles[-1]) == (["S2", "S4"], "S1")
    page.keyboard.press("Delete")
    for title in ("S4", "S3"):
        click(page, "plan.undo")
        expect(page.locator("#fs-chosen")).to_have_text(title)


def test_one_search_finds_lessons_and_scenarios_and_adds_after_the_chosen_part(open_page, served):
    page = editor_of(open_page, served, slide("First"), slide("Last"))
    for words, title in (("2pc votes NO", "One votes no"), ("选出领导者", "Raft: electing a leader")):
        click(page, "plan.add")
        page.keyboard.insert_text(words)
        page.locator(".pl-found button", has_text=title).first.click()
        expect(page.locator("#fs-chosen")).to_have_text(title)
        expect(page.locator(".fs-card[aria-selected=true] circle").first).to_be_visible()
    expect(page.locator(".pl-minutes input")).not_to_have_value("5")  # the lesson's own length
    names = [it.get("scenario") or it.get("lesson") for it in stored_parts(page, served)]
    assert names == [None, "20-one-votes-no", "raft-election", None]


def test_only_the_pages_language_has_fields_until_the_other_is_asked_for(open_page, served):
    page = editor_of(open_page, served, QUESTION, slide("") | {"text": {"zh": "只有中文"}})
    expect(page.locator(".pl-fields [lang=zh]")).to_have_count(0)
    page.get_by_label(TEXTS["class.ask.text"]).fill("How few?")
    page.locator(".pl-notice").get_by_role("button", name="Edit the Chinese version").click()
    expect(page.locator(".pl-fields [lang=zh]").first).to_have_value("几个？")
    expect(choose_part(page, 1).locator(".pl-fields textarea")).to_have_value("只有中文")


def test_a_slip_in_one_field_keeps_nothing_else_from_being_saved(open_page, served):
    page = editor_of(open_page, served, slide("One"))
    page.get_by_label(TEXTS["plan.name"]).fill("")
    page.locator(".pl-minutes input").fill("999")
    click(page, "plan.add")
    click(page, "plan.kind.question")
    page.keyboard.type("Unfinished?")
    expect(page.locator(".pl-lacks")).to_be_visible()
    first, second = stored_parts(page, served)
    assert (first["minutes"], second["text"]) == (240, {"en": "Unfinished?"})


def test_the_desks_overview_opens_at_the_present_part_and_jumps(open_page, served):
    held = on_plan(open_page, served, *map(slide, "ABC"))
    lead = held.lead
    click(lead, "class.begin")
    for present, key, wanted in (("A", "End", "C"), ("C", "ArrowLeft", "B")):
        click(lead, "class.storyboard")
        expect(lead.locator(".fs-card[aria-current]")).to_be_focused()
        expect(lead.locator("#fs-chosen")).to_have_text(present)
        lead.keyboard.press(key)
        click(lead, "storyboard.jump.part")
        expect(lead.locator(".k-slide-text")).to_have_text(wanted)


def test_each_part_of_an_evening_has_a_picture(open_page, served):
    parts = msgspec.to_builtins(ready_plans()["20-zookeeper-theory"])["parts"]
    page = editor_of(open_page, served, *parts, QUESTION)
    expect(page.locator(".fs-card:has(.h-still circle, .fs-lines)")).to_have_count(
        sum(it["kind"] in ("lesson", "scenario", "slide") for it in parts)
    )
