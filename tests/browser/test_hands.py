"""Textbook situations are posed by touches, undone and shared."""

import pytest
from playwright.sync_api import expect

from app.texts import catalogue
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import from_menu, switch_details
from tests.people.hands import GO_ON, STEP_PACE, Hands
from tests.people.held import CONTEXT, on_lesson

TEXTS = catalogue("en", "hands", "branched")
MAX_TOUCHES = 10


@pytest.fixture
def enter(open_page):
    def enter(service="raft", size=LAPTOP, script=STEP_PACE, **options) -> Hands:
        hands = Hands(open_page(f"/live?show={service}", size, script=script, **options))
        hands.start_over()
        return hands

    return enter


def reach_only_n2(hands: Hands) -> None:
    hands.press("write")
    hands.stop_at("store x")
    hands.lose("→ n1", "→ n4", "→ n5")
    hands.server("n3")


def open_shared(hands: Hands, open_page, served) -> Hands:
    from_menu(hands.page, "Share")
    link = hands.page.locator("dialog textarea[readonly]").input_value()
    return Hands(open_page(link.removeprefix(served.address), LAPTOP, script=STEP_PACE))


def test_one_press_shows_the_other_ending_also_to_a_reader(enter, open_page, served):
    hands = enter(motion="reduce")
    hands.press("write")
    hands.stop_at("store x")
    hands.lose("→ n1", "→ n4", "→ n5")
    hands.server("n3")
    hands.go()
    first = hands.story()[-1]
    for one in open_shared(hands, open_page, served), hands:
        hands.page.keyboard.press("Escape")
        assert one is hands or one.story()[-1] == first
        expect(one.next).to_contain_text("What if nobody hears n")
        one.next.click()
        expect(one.caption).to_contain_text("; nobody hears n")  # the story, after its question
        assert {"is lost" in it for it in (first, one.story()[-1])} == {True, False}
        expect(one.next).not_to_contain_text("What if")


@pytest.mark.slow
def test_a_phone_gets_both_endings_across_a_reload_and_shares_one(enter, open_page, served):
    hands = enter(size=PHONE, has_touch=True, motion="reduce")
    reach_only_n2(hands)
    hands.timer("n2")
    hands.go()
    assert "x=8 survives: " in hands.story()[-1]
    hands.page.reload()
    expect(hands.page.locator(".undo")).to_be_enabled()
    hands.undo()
    hands.timer("n4")
    hands.go()
    story = hands.story()
    assert "x=8 is lost: " in story[-1]
    assert hands.touches == 8 + 3

    reader = open_shared(hands, open_page, served)
    assert reader.story() == ["c1 sends x=8 to n3.", "n3 logs x=8 and replicates it to followers.", *story]
    expect(reader.next).to_contain_text("What if nobody hears")
    reader.undo()
    expect(reader.page.locator('.message-target[aria-pressed="true"]')).to_have_count(3)


@pytest.mark.slow
def test_a_link_tells_each_action_on_its_tab(enter, open_page, served):
    def tab(hands: Hands):
        return hands.page.locator(".lens-tab.on")

    hands, stories = enter("2pc"), []
    for name, button in (("2PC", "transfer"), ("Paxos", "propose")):
        hands.page.locator(".lens-tab").get_by_text(name, exact=True).click()
        hands.press(button)
        hands.begun()
        stories.append(hands.story())
    hands.page.locator(".lens-tab").get_by_text("Raft", exact=True).click()

    reader = open_shared(hands, open_page, served)
    expect(tab(reader)).to_have_text("2PC")
    assert reader.story() == [*stories[0], *stories[1]]
    reader.page.get_by_text(TEXTS["hands.link.yours"]).wait_for()
    expect(tab(reader)).to_have_text("Paxos")  # the answer stays until the reader acts
    reader.next.click()
    expect(tab(reader)).to_have_text("Raft")
    reader.page.locator(".undo").click()  # a lone action is gone, and time runs on
    expect(tab(reader)).to_have_text("Paxos")


@pytest.mark.slow
def test_a_link_tells_no_prevented_arrival_and_starts_over_quietly(enter, open_page, served):
    hands = enter()
    reach_only_n2(hands)
    hands.go()
    hands.stop_at("→ n2")
    hands.server("n2")
    hands.go()
    reader = open_shared(hands, open_page, served)
    assert "reaches" not in " ".join(reader.story())
    reader.page.locator(".start-over").click()
    expect(reader.page.locator(".node.crashed")).to_have_count(0)
    reader.page.locator(".node.leads").wait_for()
    reader.press("write")
    expect(reader.caption).to_have_text("c1 sends x=8 to n3.")


SITUATIONS = [
    ("raft", "press write; stop_at store x; lose → n1, → n2, → n4, → n5; server n3; go", "to be lost"),
    ("raft", "press write; stop_at store x; lose → n1, → n4; server n3; timer n4; go", "certain to survive"),
    ("raft", "press write; stop_at → c1; server n3; go", "certain to survive"),
    ("raft", "stop; server n3; timer n1; timer n2; go; stop_at vote for; lose n1 → n4, n2 → n5; go",
     "is split"),
    ("zookeeper", "press create; stop_at n5 → n2; lose → n1, → n2, → n3, → n4; server n5; go; story; "
     "press restart; begun", "n5 discards"),
    ("paxos", "press propose; stop_at accept blue; lose → n3, → n4, → n5; server n1; server n3; "
     "press overrule; begun",
     "blue was certain to survive"),
    ("paxos", "press propose; stop_at accept blue; lose → n4, → n5; server n1; go", "certain to survive"),
    ("2pc", "press transfer; stop_at I vote; lose n2 →; go", "certain to abort"),
    ("2pc", "press transfer; stop_at commit the; lose → n3, → n4, → n5; server n1; go",
     "n3, n4, n5 are certain to stay blocked"),
    ("3pc", "press transfer; stop_at pre-commit; server n1; go", "commits even without n1"),
    ("3pc", "press transfer; stop_at pre-commit; lose → n2, → n3, → n4, → n5; server n1; go",
     "aborts without n1"),
    ("3pc", "press transfer; stop_at pre-commit; lose → n3, → n4; server n1; go", "split was certain"),
]  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(("service", "steps", "ending"), SITUATIONS, ids=range(len(SITUATIONS)))
def test_a_situation_takes_at_most_ten_touches(enter, service, steps, ending):
    hands = enter(service)
    for step in steps.split("; "):
        method, _, arguments = step.partition(" ")
        getattr(hands, method)(*filter(None, arguments.split(", ")))
    assert ending in " ".join(hands.story())
    assert hands.touches <= MAX_TOUCHES


def test_a_touch_near_a_moving_message_only_stops_time(enter):
    hands = enter(script="")
    page = hands.page
    hands.press("write")
    expect(hands.caption).to_contain_text("replicates")
    while not page.evaluate(f"{CONTEXT}.playhead.arrangement !== null"):  # until one passes the middle
        assert hands.next.get_attribute("data-action") == "story.go"
        hands.touch(page.locator(".stage-svg"))
    expect(hands.next).to_have_text(TEXTS["time.go"])
    expect(page.locator(".hands-hint")).to_have_text(TEXTS["hands.hint.lose"])
    marked = page.locator('.message-target[aria-pressed="true"]')
    expect(marked).to_have_count(0)
    page.locator(".message-target").first.press("Enter")
    expect(marked).to_have_count(1)
    expect(page.locator(".hands-hint")).to_be_hidden()
    page.keyboard.press("Control+z")
    expect(marked).to_have_count(0)


def test_a_touch_in_a_lesson_begins_a_quiet_detour(open_page):
    page = open_page("/lessons/raft-election#heartbeats", LAPTOP, script=STEP_PACE)
    page.locator('.node[data-node="n3"]').click()
    page.locator(".is-quiet .plan").wait_for()
    hands = Hands(page)
    hands.timer("n5")
    hands.go()
    assert "n5 is the new leader" in " ".join(hands.story())
    page.locator(".la-back").click()
    page.wait_for_url("**/lessons/raft-election#heartbeats")


@pytest.mark.slow
def test_a_detour_that_begins_too_early_can_step_on(open_page):
    page = open_page("/lessons/raft-replication", LAPTOP, script=STEP_PACE)
    while "asks the leader" not in page.locator("#card").inner_text():
        page.locator("#next").click()
    expect(page.locator("#stage")).to_contain_text("x=5")
    page.locator('.node[data-node="n1"]').click()
    hands = Hands(page)
    page.locator('[data-action="hands.clear"]').click()
    page.locator(GO_ON).click()
    hands.stop_at("n1 → n2")
    hands.lose("n1 → n2", "n1 → n3")
    hands.go()
    expect(hands.caption).to_contain_text("reaches only n4 and n5")


@pytest.mark.slow
def test_the_wall_shows_what_the_desk_arranges(open_page, served):
    held = on_lesson(open_page, served, "raft-election", "heartbeats")
    lead, wall = held.lead, held.projector_beside_lead()
    switch_details(lead)
    lead.keyboard.press("PageDown")
    expect(wall.locator(".k-caption")).to_be_visible()
    held.together(lead, wall)
    hands = Hands(lead)
    hands.stop()
    hands.server("n3")
    hands.server("n1")
    expect(wall.locator(".plan")).to_have_text(["will crash"] * 2)
    expect(lead.locator(".k-next .primary")).to_have_text("Let the class predict")
    hands.pause.click()
    expect(wall.locator(".caption-words:visible")).to_have_text("n1 and n3 crash.")
    expect(lead.locator(".k-next .primary")).to_have_text("Let the class predict")
    hands.undo()
    expect(wall.locator(".plan")).to_have_count(2)
    for timer in lead.locator(".timer-target").all():
        expect(timer).to_be_in_viewport(ratio=1)
    lead.get_by_role("button", name="Back to the lesson").click()
    expect(wall.locator(".plan, .node.crashed")).to_have_count(0)


def test_a_driver_is_asked_before_the_room_is_reset_for_everybody(open_page, served):
    room = served.make(protocol="raft", time=1_000_000)
    viewer = open_page(f"/rooms/{room['id']}", LAPTOP)
    page = open_page(f"/rooms/{room['id']}#driver={room['token']}", LAPTOP)
    Hands(page).server("n1")
    crashed = viewer.locator('.node.crashed[data-node="n1"]')
    page.keyboard.press("o")
    for answer, left in (("branched.ask.no", 1), ("branched.reset.yes", 0)):
        page.locator(".tools").get_by_role("button", name=TEXTS["hands.reset"]).click()
        page.get_by_role("dialog").get_by_role("button", name=TEXTS[answer]).click()
        expect(crashed).to_have_count(left)
