"""A lecture's pages. What each press does is tested without a browser, in tests/teach/classes."""

import pytest
from playwright.sync_api import expect

from app.teach.classes.events import LEAD, Ask, Present
from app.texts import full_catalogue
from tests.browser.pages import barriers
from tests.browser.test_evening import editor_of, go_to_screen
from tests.people.desk import unfold
from tests.people.held import CRASHED, on_plan
from tests.serving import wait_until

TEXTS = full_catalogue("en")
RAFT = {"kind": "lesson", "minutes": 12, "lesson": "raft-election", "from": "votes"}
COMMIT = {"kind": "lesson", "minutes": 12, "lesson": "two-phases"}
COUNTING_LOCKS = "navigator.wakeLock.request = async () => ({release: () => locks--, n: locks++}); locks = 0"


def click(place, key):
    place.get_by_role("button", name=TEXTS[key], exact=True).click()


def test_a_lecture_is_previewed_changes_its_room_and_goes_on_next_week(open_page, served):
    held = on_plan(open_page, served, RAFT, COMMIT)
    lead, wall = held.lead, held.projector(script=COUNTING_LOCKS)
    click(wall, "class.full-screen")
    unfold(lead, ".k-lobby-more")
    go_to_screen(lead, "0/heartbeats/0")
    expect(lead.locator("#k-lesson")).to_contain_text("Step 2")
    coming = lead.locator(".k-preview .sb-words").inner_text()
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_have_text(coming)

    go_to_screen(lead, "0/majority/solution")
    expect(wall.locator(".k-solution")).to_be_visible()
    expect(wall.locator('[data-node="n1"]')).to_have_class(CRASHED)
    lead.keyboard.press("PageDown")
    expect(wall.locator('.stage-box[data-service="2pc"]')).to_be_visible()
    expect(wall.locator(".k-caption")).to_have_text(held.screen.words["en"])
    assert wall.evaluate("[Boolean(document.fullscreenElement), locks]") == [True, 1]
    wall.evaluate("document.exitFullscreen()")  # later tests resize this window

    click(lead, "class.end")
    click(lead, "class.yes")
    wall.wait_for_function("() => locks === 0")
    click(lead, "class.rest.open")
    expect(lead.locator(".k-unfinished")).to_have_count(0)
    unfold(lead, ".k-lobby-more")
    click(lead, "class.storyboard")
    expect(lead.locator(".fs-card")).to_have_count(1)


@pytest.mark.slow
def test_the_editor_changes_its_plan_and_prints_what_is_left(open_page, served):
    page = editor_of(open_page, served, RAFT | {"to": "heartbeats"})
    question = page.locator('[data-screen="0/votes/vote"] .sb-words').inner_text()
    click(page.locator('[data-screen="0/votes/0"]'), "storyboard.note")
    page.keyboard.type("Speak slowly")
    page.locator('[name="votes/vote"]').uncheck()
    expect(page.locator(".fs-total")).to_contain_text("0 votes · Saved.")
    expect(page.locator(".pl-minutes input")).not_to_have_value(str(RAFT["minutes"]))
    assert not barriers(page)
    key = {"Authorization": f"Bearer {page.url.partition('#')[2]}"}
    [part] = served.http.get("/api/plan", headers=key).json()["parts"]
    assert (part["hide"], part["notes"]) == (["votes/vote"], {"votes/0": "Speak slowly"})

    page.evaluate("() => { print = () => document.body.classList.add('printed'); }")
    click(page, "storyboard.print")
    page.wait_for_selector(".printed")
    page.emulate_media(media="print")
    expect(page.locator("img:visible")).to_have_count(2)
    printed = page.locator("body").inner_text()
    assert "RequestVote" in printed
    assert [it for it in (question, "Speak slowly") if it in printed] == []


@pytest.mark.slow
def test_a_class_builds_paxos_by_its_votes(open_page, served):
    held = on_plan(open_page, served, {"kind": "build", "minutes": 20})
    lead, ada = held.lead, held.phone("Ada")
    unfold(lead, ".k-lobby-more")
    click(lead, "class.storyboard")
    click(lead.locator('[data-screen$="/vote"]'), "storyboard.jump")
    ada.locator(".k-way").last.click()
    expect(lead.locator(".k-count")).to_contain_text("1 of 1")
    choice = ada.locator(".k-way").last.inner_text()
    click(lead, "class.step.votes")
    expect(ada.locator(".k-scene > p")).to_contain_text(choice)
    click(lead, "story.go")
    expect(ada.locator(".k-scene > p")).not_to_be_empty()
    expect(ada.locator(".k-scene svg").first).to_be_visible()
    expect(lead.locator(".k-preview .sb-words")).not_to_be_empty()


@pytest.mark.slow
def test_the_tree_stays_on_the_wall_from_press_to_press(open_page, served):
    held = on_plan(open_page, served, {"kind": "lesson", "minutes": 9, "lesson": "zk-lock", "from": "herd"})
    wall = held.projector()
    click(held.lead, "class.begin")
    tree = wall.wait_for_selector(".zt")
    for _ in range(2):
        coming = held.lead.locator(".k-preview .sb-words").inner_text()
        held.lead.keyboard.press("PageDown")
        for page in (wall, held.lead):
            expect(page.locator(".k-caption")).to_have_text(coming)
    assert tree.evaluate("it => it.isConnected")


@pytest.mark.slow
def test_a_walls_keys_work_without_the_desk_but_only_in_the_leads_browser(open_page, served):
    held = on_plan(open_page, served, *({"kind": "slide", "minutes": 1, "text": {"en": it}} for it in "ABC"))
    stranger, wall = held.projector(), held.projector_beside_lead()
    stranger.keyboard.press("PageDown")
    expect(stranger.get_by_text(TEXTS["class.clicker.no-rights"]).first).to_be_in_viewport()
    assert held.screen.kind == "lobby"
    wall.keyboard.press("PageDown")
    expect(held.lead.locator(".k-slide-text")).to_have_text("A")
    held.lead.goto("about:blank")
    wait_until(lambda: not held.session.state.leads)
    served.inside(lambda: held.session.say(LEAD, Ask("number", "Seen?")))  # so the wall has heard of that too
    expect(wall.locator(".k-question")).to_have_text("Seen?")
    served.inside(lambda: held.session.say(LEAD, Present()))
    for key, slide in (("PageDown", "B"), ("PageDown", "C"), ("PageUp", "B")):
        wall.keyboard.press(key)
        expect(wall.locator(".k-slide-text")).to_have_text(slide)


@pytest.mark.slow
def test_letting_phones_in_changes_the_addresses_without_a_reload(open_page, served):
    held = on_plan(open_page, served, {"kind": "break", "minutes": 5})
    lead, wall = held.lead, held.projector_beside_lead()
    lead.route("**/network", lambda route: route.fulfill(json={"address": "http://class.example"}))
    click(lead, "class.network")
    expect(wall.locator(".k-address b")).to_have_text("class.example/join")
    expect(lead.locator(".k-top")).to_contain_text("class.example/join")
    assert lead.input_value(".k-invite input").startswith("http://class.example/join?id=")
