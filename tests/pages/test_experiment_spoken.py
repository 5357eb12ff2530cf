"""A newcomer with a screen reader poses an experiment in the live room, and reads a link."""

import re

import pytest

from tests.browser.sizes import LAPTOP
from tests.people.controls import (
    large_button,
)
from tests.people.desk import (
    button,
    text,
)
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import (
    CONTEXT,
)
from tests.people.readers import OTHER_ENDING, read_until
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.released.stored import EXPERIMENTS
from tests.simulated.expect import expect

pytestmark = pytest.mark.settings(live_seed=7)  # n3 leads Raft
QUESTION = "What if “store x=8” reaches only n2, and n3 crashes?"
IS_OFFERED = f"wanted => {CONTEXT}.hands.isOffered === wanted"


@pytest.fixture
def enter(open_page):
    def enter(script=""):
        hands = Hands(open_page("/live?show=raft", (1366, 640), script=LISTENING + script, motion="reduce"))
        hands.start_over()
        return hands

    return enter


def tab_and_enter(page, target, key="Tab"):
    expect(target).to_be_visible()
    for _ in range(25):
        if target.evaluate("it => it === document.activeElement"):
            return page.keyboard.press("Enter")
        page.keyboard.press(key)
    raise AssertionError(f"{key} does not reach {target}")


def choose(page, action):
    page.locator(f'[role="menu"] [data-action="{action}"]').press("Enter")


def hear_the_answer(hands):
    wait_to_hear(hands.page, QUESTION)
    hands.next.press("Enter")
    hands.begun()
    wait_to_hear(hands.page, "Playing.")
    wait_to_hear(hands.page, hands.story()[-1])
    wait_to_hear(hands.page, "The forward button now offers: What if nobody hears")
    expect(hands.page.locator(".topbar .share")).to_be_visible()


def test_tab_and_enter_pose_an_experiment(enter):
    hands = enter()
    page = hands.page
    hands.pause.focus()
    waits = page.get_by_role("button", name=text("hands.waits"))
    tab_and_enter(page, waits, "Shift+Tab")
    expect(waits).to_have_attribute("aria-pressed", "true")
    expect(waits).to_be_visible()
    tab_and_enter(page, page.get_by_role("button", name="Write a value"))
    hands.stop_at("store x")
    wait_to_hear(page, hands.caption.text_content() or "")
    wait_to_hear(page, text("hands.rests.messages"))
    for link in ("→ n5", "→ n4", "→ n1"):
        tab_and_enter(page, hands.message(f"store x=8” n3 {link}"), "Shift+Tab")
    tab_and_enter(page, page.locator('.node[data-node="n3"]'), "Shift+Tab")
    page.get_by_role("menuitem", name="Crash").first.press("Enter")
    hear_the_answer(hands)


def test_m_and_the_menu_pose_the_same_experiment_after_reading_with_the_arrows(enter):
    hands = enter(STEP_PACE)
    page = hands.page
    for key in ("ArrowDown", "ArrowDown", "ArrowUp"):
        page.keyboard.press(key)
    assert page.evaluate(IS_OFFERED, True)
    hands.press("write")
    hands.stop_at("store x")
    left = {"n1", "n4", "n5"}
    for _ in range(20):
        page.keyboard.press("m")
        chosen = page.evaluate(f"{CONTEXT}.playhead.shown.view.messages[{CONTEXT}.selection.get().message]")
        assert chosen["service"] == "raft"
        expect(page.locator(":focus")).to_have_accessible_name("The cluster")
        if chosen["dst"] in left and chosen["fields"].get("entries"):
            left.remove(chosen["dst"])
            page.keyboard.press("Enter")
            choose(page, "message.drop")
        if not left:
            break
    page.get_by_role("button", name="Crash the leader", exact=True).press("Enter")
    hear_the_answer(hands)


def test_a_request_in_a_pause_says_that_time_goes_on(enter):
    hands = enter()
    hands.pause.press("Enter")
    wait_to_hear(hands.page, text("hands.stopped"))
    assert "Playing." not in " ".join(spoken(hands.page))
    hands.press("write")
    wait_to_hear(hands.page, "Playing.")


def test_a_chosen_speed_says_what_it_costs_and_can_be_given_up(enter):
    page = enter().page
    for way_back in (lambda: page.keyboard.press("g"), page.locator(".start-over").click):
        page.keyboard.press("-")
        page.wait_for_function(IS_OFFERED, arg=False)
        wait_to_hear(page, text("hands.untold"))
        way_back()
        page.wait_for_function(IS_OFFERED, arg=True)


def test_the_help_keeps_its_words_apart_and_tells_the_way(enter):
    page = enter().page
    expect(page.get_by_role("button", name="Screen reader and keys")).not_to_have_attribute(
        "aria-haspopup", "dialog"
    )
    page.keyboard.press("?")
    sheet = page.locator("dialog.p-help")
    expect(sheet).to_have_accessible_description(re.compile("^This is the real protocol"))
    for words in ("Lessons ZooKeeper course", "M Next message", "Ctrl Z Undo", text("hands.waits")):
        expect(sheet).to_contain_text(words)


def hear_the_situation(page):
    page.evaluate("spoken.length = 0")
    page.keyboard.press("Alt+w")
    wait_to_hear(page, "Raft.")
    return " ".join(spoken(page))


def ask_for_the_other_ending(hands):
    """Return the question of the new experiment."""
    page = hands.page
    wait_to_hear(page, "now offers")
    expect(page.locator(OTHER_ENDING)).to_have_attribute("aria-disabled", "false")
    question = f"{QUESTION[:-1]}, and {hands.next.inner_text().removeprefix('What if ')}"
    page.evaluate("spoken.length = 0")
    hands.next.press("Enter")
    wait_to_hear(page, "; nobody hears")
    assert spoken(page)[0].startswith(question)
    assert "rule" not in " ".join(spoken(page))
    expect(hands.next).to_be_focused()
    return question


def test_the_other_ending_of_a_button_has_its_own_question_also_in_a_link(enter, open_page, served):
    hands = enter(STEP_PACE)
    page = hands.page
    large_button(page, "interrupt-write").press("Enter")
    hands.story()
    first = ask_for_the_other_ending(hands)
    hands.story()
    page.evaluate("globalThis.focused = []; addEventListener('focusin', e => focused.push(e.target.tagName))")
    page.locator(".topbar .share").press("Enter")
    dialog = page.get_by_role("dialog", name="Share", exact=True)
    expect(dialog).to_have_accessible_description(re.compile("^It tells what you did"))
    expect(dialog.get_by_role("button", name="Copy the link")).to_be_focused()
    assert "DIALOG" not in page.evaluate("focused")  # Orca would read all of it in one breath
    link = dialog.locator("textarea[readonly]").input_value().removeprefix(served.address)
    page.close()

    page = open_page(link, (1366, 640), ready=False, script=LISTENING + STEP_PACE, motion="reduce")
    reader = Hands(page)
    read_until(page, "document.querySelector('.is-asking')")
    page.locator(".ask-first button").first.click()
    read_until(page, "document.querySelector('.has-verdict')")
    second = ask_for_the_other_ending(reader)
    assert second != first
    expect(page.locator(".what-if h2")).to_have_text(second)
    expect(page).to_have_title(f"{second} · Quorumscope")
    assert "#e=" not in page.url
    assert hear_the_situation(page).startswith(second)


def test_a_link_is_heard_in_order_and_ends_in_the_present(open_page):
    link = EXPERIMENTS["raft-after"]["link"]
    page = open_page(link, (1366, 640), ready=False, script=LISTENING, motion="reduce")
    wait_to_hear(page, "Will x=8 survive?")
    expect(page.get_by_role("group", name="Will x=8 survive?").locator(":focus")).to_have_text("Yes")
    page.wait_for_function(f"{CONTEXT}.hands.mode === 'stepping'")
    page.wait_for_timeout(1000)  # a hint would have been announced by now
    assert "Press Next" not in " ".join(spoken(page))
    page.keyboard.press("Enter")
    for words in ("You said", "now offers", text("hands.link.yours")):
        wait_to_hear(page, words)
    assert re.search("x=8 survives.*You said.*now offers", " ".join(spoken(page)))
    situation = hear_the_situation(page)
    assert "earlier point" not in situation
    assert "Write x=8:" not in situation  # the quiet view draws no phases


def test_a_room_begins_with_a_link_before_its_scripts_run(served):
    """Orca starts at the first control, and in focus mode if that is the menu."""
    controls = re.findall("<(a|button|summary)[ >]", served.http.get("/live").text)
    assert controls[0] == "a"


@pytest.mark.settings(live_loopback_drives=False)
def test_a_visitor_is_offered_a_clean_cluster_only_in_a_room_that_was_used(open_page, served):
    page = open_page("/live", LAPTOP, motion="reduce")
    clean = button(page, "hands.clean")
    page.locator(".hands .pause").wait_for()
    expect(clean).to_be_hidden()
    served.inside(lambda: served.hub.get("live").command("crash n1", None))
    page.reload()
    clean.click()
    page.locator(".own-copy").wait_for()
    expect(page.locator(".node.crashed")).to_have_count(0)
    page.locator(".undo").click()
    expect(page.locator(".own-copy")).to_be_hidden()
    expect(clean).to_be_hidden()
