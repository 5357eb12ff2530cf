"""Lessons and embedded runs without eyes, without a mouse, and at 400 %."""

from itertools import pairwise

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.sizes import LAPTOP, PHONE
from tests.browser.test_lessons import RAFT, card, lesson, to_the_end
from tests.people.controls import in_header, text_of
from tests.people.moves import play
from tests.people.spoken import LISTENING, MAGNIFIED, scrolls_sideways, spoken, unseen_stops, wait_to_hear

RESULTS_ONLY = f"{LISTENING}; localStorage['quorumscope.announce'] = 'result';"


def heard(page: Page) -> str:
    return " ".join(spoken(page))


def test_a_step_is_spoken_once_and_the_focus_is_never_dropped(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#votes", script=RESULTS_ONLY)
    wait_to_hear(page, "Step 3 of 9. What do you think?")
    assert "A: " in heard(page)
    page.get_by_label("Wait after each sentence").press("Space")
    page.locator("#next").press("Enter")
    expect(page.locator(".l-choices")).to_be_focused()
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    sentences = []
    while True:
        expect(page.locator("#next")).to_be_focused()
        sentences.append(" ".join(page.locator(".l-caption").inner_text().split()))
        wait_to_hear(page, sentences[-1])
        if card(page) == "done":
            break
        page.keyboard.press("Enter")
    wait_to_hear(page, "You said: ")
    assert len(sentences) > 2
    assert [heard(page).count(it) for it in sentences] == [1] * len(sentences)
    expect(page.locator(".l-earlier p").last).to_have_text(sentences[-2], use_inner_text=False)
    page.get_by_role("button", name="Answer again").press("Enter")
    expect(page.locator(".l-choices")).to_be_focused()


@pytest.mark.slow
def test_beats_that_follow_by_themselves_are_spoken_or_wait(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#votes", script=RESULTS_ONLY)
    page.keyboard.press("a")
    wait_to_hear(page, "None of them has voted")
    page.get_by_label("Wait after each sentence").press("Space")
    expect(page.locator("#next")).to_contain_text("Next")
    assert card(page) == "playing"


@pytest.mark.slow
def test_words_and_terms_work_by_keyboard(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#votes", script=LISTENING)
    word, lit = page.locator(".l-caption .word.node").first, page.locator("[data-halo=n3]")
    page.wait_for_selector("[data-node=n3][aria-label*=candidate]")  # the word tells what is drawn
    word.press("Enter")
    expect(lit.first).to_be_visible()
    page.wait_for_function("() => spoken.some(line => /(^|[.?] )n3.*candidate/.test(line))", polling=100)
    page.keyboard.press("Escape")
    page.keyboard.press("Home")
    term = page.locator(".l-caption .defined").first
    term.press("Enter")
    expect(page.locator("dialog[open]")).to_be_visible()
    page.keyboard.press("Escape")
    expect(term).to_be_focused()


@pytest.mark.slow
def test_a_challenge_its_hints_and_its_outcome_are_spoken(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#majority", script=RESULTS_ONLY)
    wait_to_hear(page, "crash just enough servers")
    page.locator(".l-challenge .l-button").press("Enter")
    page.get_by_role("button", name="A hint").focus()
    for _ in range(3):
        page.keyboard.press("Enter")
        wait_to_hear(page, page.locator(".la-hints").inner_text())
    expect(page.locator(".la-solve")).to_be_focused()
    for name in ("n2", "n1"):
        play(page)
        page.locator(f'.node[data-node="{name}"]').press("Enter")
    play(page)
    wait_to_hear(page, "Solved!")
    expect(page.locator(".la-next")).to_be_focused()


@pytest.mark.slow
@pytest.mark.parametrize("path", [f"{RAFT}#votes", "/lessons/zk-barrier#crash"])
def test_at_400_percent_everything_is_in_one_column(open_page: OpenPage, path: str) -> None:
    page = lesson(open_page, path, size=MAGNIFIED)
    boxes = [page.locator(it).bounding_box() for it in ("#stage", ".l-caption", ".l-choices", "#next")]
    assert boxes[0]["height"] >= 180
    assert all(a["y"] + a["height"] <= b["y"] for a, b in pairwise(boxes))
    assert unseen_stops(page) == []
    page.locator(".l-choice").first.press("Enter")
    while card(page) != "done":
        page.keyboard.press("Enter")
    expect(page.locator("#next")).to_be_in_viewport()
    assert not scrolls_sideways(page)


@pytest.mark.slow
def test_at_400_percent_a_sentence_is_seen_with_its_picture_and_a_question_takes_the_focus(
    open_page: OpenPage,
) -> None:
    page = lesson(open_page, size=MAGNIFIED)
    for key in ("Tab", "Enter", "Enter"):  # the skip link, and then Next
        page.keyboard.press(key)
    expect(page.locator(".l-choices")).to_be_focused()
    expect(page.locator(".l-caption")).to_be_in_viewport(ratio=0.95)
    page.get_by_label("Wait after each sentence").check()
    page.locator(".l-choice").first.press("Enter")
    expect(page.locator("#next")).to_be_focused()
    for part in ("#stage", ".l-caption", "#next"):
        expect(page.locator(part)).to_be_in_viewport(ratio=0.95)


@pytest.mark.slow
@pytest.mark.parametrize("path", [RAFT, "/lessons/zk-lock", "/lessons/cap"])
def test_a_laptop_at_400_percent_begins_with_a_sentence(open_page: OpenPage, path: str) -> None:
    page = lesson(open_page, path, size=(341, 192))
    expect(page.locator(".l-caption")).to_be_in_viewport(ratio=0.95)
    expect(page.locator("#stage")).to_be_in_viewport()
    page.keyboard.press("Tab")
    expect(page.locator("#skip")).to_be_focused()


@pytest.mark.slow
def test_at_400_percent_every_theme_leaves_room_for_the_picture(open_page: OpenPage) -> None:
    page = lesson(open_page, size=(341, 192), script="localStorage['quorumscope.theme'] = 'projector';")
    expect(page.locator(".l-caption")).to_be_in_viewport(ratio=0.95)
    expect(page.locator("#stage")).to_be_in_viewport(ratio=0.5)
    expect(in_header(page, "#theme")).to_have_accessible_name("Light, dark, projector")


@pytest.mark.slow
@pytest.mark.parametrize("size", [(341, 192), LAPTOP])
def test_a_new_challenge_takes_the_focus_from_the_way_on(open_page: OpenPage, size: tuple[int, int]) -> None:
    page = lesson(open_page, "/lessons/exam-vote-on-disk", size=size)
    page.locator("#next").focus()
    while not page.locator(".l-challenge").count():
        page.keyboard.press("Enter")
    start = page.get_by_role("button", name="Start the challenge")
    expect(start).to_be_focused()
    for part in (start, page.locator(".l-task")):
        expect(part).to_be_in_viewport(ratio=0.95)
    page.keyboard.press("Tab")
    expect(page.locator("#next")).to_be_focused()


@pytest.mark.slow
def test_an_embedded_run_is_silent_until_it_is_operated(open_page: OpenPage) -> None:
    every_event = f"{LISTENING}; localStorage['quorumscope.announce'] = 'event';"
    page = open_page("/embed/?lesson=raft-election", script=every_event)
    expect(page.locator(".e-words")).to_contain_text("Five servers")
    expect(page.locator(".e-words")).not_to_contain_text("Five servers")
    assert spoken(page) == []
    expect(page.get_by_role("main")).to_contain_text(
        text_of("stage.picture", things="n1"), use_inner_text=False
    )
    expect(page.get_by_role("rowheader", name="n5")).to_be_attached()
    page.get_by_role("slider").press("ArrowRight")
    expect(page.get_by_role("button", name="Play")).to_be_visible()
    wait_to_hear(page, page.locator(".e-words").inner_text()[:20])


FILMED = "addEventListener('message', e => { globalThis.told = e.data; })"


@pytest.mark.slow
def test_a_drawing_shows_new_cells_after_they_have_landed(open_page: OpenPage) -> None:
    page = open_page("/embed/?scenario=30-coordinator-dies&film=svg", (720, 450), ready=False, script=FILMED)
    page.wait_for_function("() => globalThis.told?.blob", polling=100)
    assert '<g opacity="0.3">' not in page.evaluate("told.blob.text()")


@pytest.mark.slow
def test_a_picture_of_a_run_that_cannot_be_played_says_why(open_page: OpenPage) -> None:
    page = open_page("/embed/?film=png", ready=False, script=FILMED)
    page.wait_for_function("() => globalThis.told?.problem.includes('a run to play')", polling=100)


@pytest.mark.slow
@pytest.mark.parametrize("size", [(1920, 1080), PHONE])
def test_a_panel_covers_no_server(open_page: OpenPage, size: tuple[int, int]) -> None:
    page = lesson(open_page, "/lessons/safety-liveness#safety", size=size)
    expect(page.locator("#panel")).to_contain_text("Election Safety")
    expect(page.locator("[data-server]")).to_have_count(3)
    for disc in page.locator("#stage svg .node").all():
        disc.hover()  # which fails if something lies over it


@pytest.mark.slow
@pytest.mark.parametrize("step", ["how-many?challenge=three-votes#three-votes", "transfer#isolated"])
def test_on_a_phone_a_long_step_fits_its_card(open_page: OpenPage, step: str) -> None:
    page = lesson(open_page, f"/lessons/{step}", size=PHONE)
    expect(page.locator(".l-challenge, .l-choices")).to_be_visible()
    assert page.locator("#card").evaluate("el => el.scrollHeight - el.clientHeight") <= 1


@pytest.mark.slow
def test_shells_have_the_tree_beside_them(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/zk-barrier#leave", script=LISTENING)
    expect(page.locator("#stage .zt-svg")).to_contain_text("ready")
    expect(page.locator(".zt-eye").first).to_be_visible()
    expect(page.locator(".lt-client")).to_have_count(3)  # what they have when they are loaded is not spoken
    page.keyboard.press("ArrowRight")
    to_the_end(page)
    expect(page.locator('.zt-znode[data-path^="/work"][data-state=""]')).to_have_text(["work"])
    expect(page.locator(".zt-eye")).to_have_count(0)
    wait_to_hear(page, "c2 leaves with all others.")
