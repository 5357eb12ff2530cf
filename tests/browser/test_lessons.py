"""Lessons in a browser: by keyboard alone, there and back, questions, challenges, as text, on screens."""

import json
import re
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from app.learn.lessons.lesson import HOME
from tests.browser.conftest import OpenPage
from tests.browser.pages import Pages, barriers, dress
from tests.browser.sizes import PHONE, PROJECTOR, WIDE
from tests.browser.test_looks import nothing_serious_in_any_theme
from tests.people.controls import at_rest, drawn, in_header, room_of, text_of
from tests.people.moves import play, to_screen, to_whole_room
from tests.serving import Served, serving

RAFT = "/lessons/raft-election"


def lesson(open_page: OpenPage, path: str = RAFT, **options: object) -> Page:
    page = open_page(path, ready=False, **options)
    page.wait_for_selector("body.ready .l-caption")
    page.wait_for_selector(".stage-box [data-node][aria-label]", state="attached")
    return page


def having_read(*names: str, far: int = 99) -> str:
    """Return a script after which these lessons' steps count as read, so that a test can jump past them."""
    return "".join(
        f"localStorage['quorumscope.progress.lesson:{it}'] ??= '{{\"far\": {far}}}';" for it in names
    )


def unfolded(page: Page, selector: str) -> Locator:
    """On the list of lessons: open the topic that has this card, and return the card."""
    topic = page.locator(".le-fold", has=page.locator(selector))
    if topic.get_attribute("open") is None:
        topic.locator("> summary").click()
    return page.locator(selector)


def card(page: Page) -> str:
    return page.locator("#card").get_attribute("data-phase") or ""


def shows(page: Page, name: str, role: str) -> None:
    """On stage, `name` is drawn in this role, or soon will be."""
    expect(page.locator(f'[data-node="{name}"]')).to_have_attribute("aria-label", re.compile(role))


def expect_step(page: Page, number: int) -> None:
    """The count shows only under the pointer, so this reads the dots."""
    expect(page.locator(".l-dot").nth(number - 1)).to_have_attribute("aria-current", re.compile("."))


def to_the_end(page: Page) -> None:
    """Skips what is being played."""
    page.keyboard.press("ArrowRight")
    page.wait_for_selector('#card[data-phase="done"]')


@pytest.mark.slow
def test_a_lesson_by_keyboard_alone(open_page: OpenPage) -> None:
    page = lesson(open_page)
    expect(page.locator(".l-caption")).to_contain_text("Five servers")
    page.keyboard.press("ArrowRight")
    page.wait_for_selector('#card[data-phase="ask"]')
    shows(page, "n3", "follower")
    page.keyboard.press("a")
    page.wait_for_selector('#card[data-phase="playing"]')
    page.keyboard.press(" ")
    at_rest(page, "document.querySelector('[data-timer=n1]').innerHTML")
    assert card(page) == "playing"
    to_the_end(page)
    shows(page, "n3", "candidate")
    to_screen(page, "mistake")
    expect(page.locator(".l-answer")).to_contain_text("Each timeout is drawn at random")
    for _ in range(40):
        if page.evaluate("location.hash") == "#majority":
            break
        page.keyboard.press({"ask": "b", "playing": "ArrowRight"}.get(card(page), "Enter"))
    expect(page).to_have_url(re.compile("#majority$"))
    page.keyboard.press("Enter")
    expect(page.locator(".l-challenge")).to_contain_text("no server can be elected")
    page.keyboard.press("Home")
    expect_step(page, 1)


TRANSLATE = """count => {
  for (const text of [...count.childNodes]) {
    if (text.nodeType !== Node.TEXT_NODE || !text.data.trim()) continue;
    const theirs = document.createElement('font');
    theirs.append(document.createElement('font'));
    theirs.firstChild.textContent = text.data;
    text.replaceWith(theirs);
  }
}"""
"""What a browser does to the words of a page."""


@pytest.mark.slow
def test_there_and_back_and_in_the_middle_also_where_a_browser_translates(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#heartbeats")
    shows(page, "n3", "leader")
    page.locator(".l-dots").hover()
    expect(page.locator(".l-count")).to_have_text("4 / 9")
    page.locator(".l-count").evaluate(TRANSLATE)
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".l-count")).to_have_text("3 / 9")
    shows(page, "n3", "leader")
    expect(page.locator(".l-answer")).to_be_visible()
    page.keyboard.press("ArrowLeft")
    expect(page.locator(".l-verdict")).to_be_visible()
    last = page.locator(".l-caption").inner_text()
    page.keyboard.press("ArrowLeft")  # one sentence, and it stays there
    expect(page.locator(".l-caption")).not_to_have_text(last)
    expect(page.locator(".l-count")).to_have_text("3 / 9")
    expect(page.locator("#next")).to_contain_text("Next")
    page.keyboard.press("PageUp")
    shows(page, "n3", "candidate")
    page.keyboard.press(".")
    page.keyboard.press(">")
    expect(page.locator(".l-caption")).to_have_text(last)
    page.locator(".l-dot").nth(5).click()
    shows(page, "n3", "crashed")
    expect(page).to_have_url(re.compile("#back$"))
    for _ in ("the command", "the restart"):
        page.keyboard.press("Shift+ArrowRight")
    shows(page, "n3", "follower")


def test_beats_point_at_a_vote_and_then_at_the_majority(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#votes")
    band = page.locator(".label-majority")
    expect(page.locator('[data-cell="vote"]')).to_have_count(5)
    expect(band).to_have_count(0)
    page.keyboard.press("b")
    page.locator(".l-dot[aria-current]").click()  # to where the step begins

    def step_to(words: str) -> None:
        for _ in range(60):
            if words in page.locator(".l-caption").inner_text():
                break
            page.keyboard.press("Shift+ArrowRight")
        expect(page.locator(".l-caption")).to_contain_text(words)

    step_to("Each voter saves")
    expect(page.locator("[data-server=n1] .cell:has(.decides)")).to_contain_text("n3")
    step_to("Three votes of five")
    expect(band).to_contain_text("voted for n3")


@pytest.mark.slow
def test_a_word_under_the_pointer_gets_the_halo(open_page: OpenPage) -> None:
    waits = "localStorage['quorumscope.lesson-waits'] = 'on'"
    page = lesson(open_page, f"{RAFT}#same-moment", script=waits)
    halo, words = page.locator("[data-halo]"), page.locator(".l-caption .word.node")
    page.locator(".l-choice").first.click()
    expect(words).to_have_count(3)
    words.last.hover()
    expect(halo).to_have_attribute("data-halo", "n4")
    page.mouse.move(5, 5)
    expect(halo).to_have_count(0)


@pytest.mark.basic
def test_a_question_is_answered_on_the_stage_and_remembered(open_page: OpenPage) -> None:
    """Where chance decides, no answer is wrong."""
    page = lesson(open_page, f"{RAFT}#crash")
    page.keyboard.press("a")
    to_the_end(page)
    expect(page.locator(".l-verdict.chance")).to_contain_text("This time it was n5. It could have gone")
    page.get_by_role("button", name="Answer again").click()
    page.wait_for_selector('#card[data-phase="ask"]')
    page.locator('[data-node="n5"]').click()
    page.wait_for_selector('#card[data-phase="playing"]')
    to_the_end(page)
    expect(page.locator(".l-verdict.right")).to_contain_text("You said: n5")
    page.reload()
    page.wait_for_selector("body.ready .l-caption")
    expect(page.locator(".l-verdict.right")).to_contain_text("You said: n5")
    page.locator(".l-dot[aria-current]").click()
    assert card(page) == "ready", "it has been answered already"
    page.goto(page.url.split("/lessons")[0] + "/lessons")
    one = unfolded(page, '[data-lesson="raft-election"]')
    expect(one).to_contain_text(text_of("lessons.state.begun", at=5, of=9))
    expect(one.locator("h3 a")).to_have_attribute("href", f"{RAFT}#crash")


def test_the_first_lesson_shows_values_only_and_outlines_spare_servers(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/one-or-many#crash")
    expect(page.locator("#stage .node")).to_have_count(1)
    page.evaluate("location.hash = 'second'")
    page.wait_for_selector('[data-node="n2"]')
    to_the_end(page)
    expect(page.locator("#stage .cell")).to_have_text(["x=6", "x=6"])
    expect(page.locator("#stage [data-timer] *")).to_have_count(0)
    expect(page.locator('.node[data-node="n2"] .body')).to_have_css("stroke-dasharray", "none")
    expect(page.locator('.node[data-node="n3"] .body')).to_have_css("stroke-dasharray", re.compile("px"))


@pytest.mark.slow
def test_a_question_sends_nobody_to_nodes_that_are_no_answers(open_page: OpenPage) -> None:
    """Its choices are n3 and “one of the other two”: a click on n1 would do nothing."""
    page = lesson(open_page, "/lessons/old-term#election")
    expect(page.locator(".l-peek")).to_have_text("Just show me")
    expect(page.locator(".l-aside")).to_have_count(0)
    page.goto(page.url.split("/lessons")[0] + f"{RAFT}#crash")
    expect(page.locator(".l-aside")).to_contain_text("click it in the picture")


@pytest.mark.slow
def test_the_first_challenge_speaks_plainly_and_starts_with_the_first_command(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/the-shop?challenge=your-turn#your-turn")
    page.locator(".l-challenge .l-button").click()
    to_whole_room(page)
    expect(page.locator(".caption")).to_contain_text("Click a machine")
    page.locator('[data-node="shop"]').click()
    expect(page.locator(".caption")).to_contain_text("is the leader and keeps working without shop")
    expect(page.locator(".moment.violation, .mark.violation")).to_have_count(0)
    page.get_by_role("button", name="Pause", exact=True).click()
    page.get_by_role("button", name="Start the clock").click()
    expect(page.get_by_role("button", name="Pause", exact=True)).to_be_visible()


@pytest.mark.slow
def test_a_challenge_that_needs_commands_at_one_moment_waits(open_page: OpenPage, served: Served) -> None:
    page = lesson(open_page, "/lessons/snapshot?challenge=twice#twice")
    page.locator(".l-challenge .l-button").click()
    to_whole_room(page)
    page.evaluate("quorumscopeModules.get('js/room/room.js').context.connection.command('tell n1 snapshot')")
    expect(page.get_by_role("button", name="Start the clock")).to_be_visible()
    assert not served.hub.rooms[room_of(page)].tree.current.playing


def test_a_challenge_is_met_in_a_room_of_ones_own(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#majority")
    page.locator(".l-challenge .l-button").click()
    to_whole_room(page)
    expect(page.locator(".la .la-task")).to_contain_text("crash just enough servers")
    page.wait_for_selector("body.ready .node")
    expect(page.locator(".la")).to_contain_text("Commands given: 0")
    page.get_by_role("button", name="A hint").click()
    expect(page.locator(".la-hints li")).to_have_count(1)
    assert barriers(page, context=".la") == []  # test_looks.py has the room
    for _ in range(2):
        page.get_by_role("button", name="Another hint").click()
    page.get_by_role("button", name="Show the solution").click()
    solution = page.frame_locator(".la-solution iframe")
    expect(solution.locator(".node.crashed")).to_have_count(3)
    page.keyboard.press("Escape")
    page.locator(".la").evaluate("el => document.activeElement.blur()")
    for number in "12":
        page.keyboard.press(number)
        page.keyboard.press("c")
        expect(page.locator(f'.crashed[data-node="n{number}"]')).to_be_visible()
    for _ in range(4):
        page.keyboard.press("ArrowUp")
    page.wait_for_selector(".la.met")
    page.get_by_role("link", name="Back to the lesson").click()
    page.wait_for_selector("body.ready .l-challenge.solved")


@pytest.mark.slow
def test_a_challenge_with_moves_has_no_menus_and_leads_on_along_the_path(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/one-or-many?path=short&challenge=grow#grow")
    page.locator(".l-challenge .l-button").click()
    play(page)
    expect(page.locator(".node .spare")).to_have_count(2)
    page.locator('[data-node="bob"]').click()
    expect(page.locator(".notice.shown")).to_contain_text("You can click")
    page.get_by_role("button", name="A hint").click()
    page.get_by_role("button", name="Another hint").click()
    page.get_by_role("button", name="Show the solution").click()
    expect(page.frame_locator(".la-solution iframe").locator(".node").first).to_be_visible()
    page.keyboard.press("Escape")
    play(page, "n4")
    page.locator(".la-anew").click()
    assert play(page, "n4 n5 @n1 @n4 write") == "won"
    expect(page.locator(".la-next")).to_have_attribute("href", "/lessons/one-or-many#lesson.end")


SHEET = "navigator.canShare = () => true; navigator.share = async it => { window.sent = it; };"
SENT = """() => {
  const [{name, type, size}] = window.sent.files;
  return {...window.sent, files: [name, type, size > 9999]};
}"""


@pytest.mark.slow
def test_on_a_small_phone_a_long_challenge_begins_without_scrolling(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/3pc-partition?challenge=only-slow#only-slow", size=(360, 740))
    expect(page.locator(".l-bounds")).to_have_text("One command only.")
    button = page.locator(".l-challenge .l-button").bounding_box()
    bar = page.locator(".l-bar").bounding_box()
    assert button
    assert bar
    assert button["y"] + button["height"] <= bar["y"]


@pytest.mark.slow
def test_on_a_phone_nothing_covers_the_way_to_practice(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/pigeons", size=PHONE, script=having_read("pigeons"))
    in_header(page, "#steps li:last-child button").click()
    to_screen(page, "ending")
    above, button, below = (page.locator(it).bounding_box() for it in (".l-caption", "#practise", ".l-bar"))
    assert above["y"] + above["height"] <= button["y"] <= below["y"] - button["height"]


@pytest.mark.slow
def test_a_challenge_that_was_met_is_sent_to_a_friend(open_page: OpenPage, served: Served) -> None:
    """With a picture that moves, through the system's sheet. The link leads to the challenge."""
    solved = {"at": "", "far": 0, "done": False, "answers": {}, "solved": ["moment"], "again": {}}
    page = open_page("/healthz", ready=False)
    kept = json.dumps({"version": 1, "lessons": {"2pc-blocks": solved}})
    page.evaluate("kept => { localStorage['quorumscope.lessons'] = kept; }", kept)
    page.goto(f"{served.address}/lessons/2pc-blocks?challenge=moment#moment")
    page.evaluate(SHEET)
    page.get_by_role("button", name="Dare a friend").click()
    page.wait_for_selector(".dare img")
    assert barriers(page, context=".dare") == []
    page.get_by_role("button", name="Send it").click()
    sent = page.evaluate(SENT)
    assert sent["text"] == "I froze a bank with one crash. Can you?"
    assert sent["files"] == ["quorumscope-2pc-blocks.gif", "image/gif", True]
    page.goto(sent["url"])
    expect(page.locator(".l-challenge")).to_contain_text("all three participants end up blocked")


EXAM = "/lessons/exam-half-a-transfer"


@pytest.mark.slow
def test_a_guess_in_the_exam_does_not_count(open_page: OpenPage) -> None:
    """It is told as one, nothing is played, and the task comes back."""
    page = lesson(open_page, f"{EXAM}#answer")
    page.get_by_role("button", name="It cannot").click()
    expect(page.locator(".l-verdict.right")).to_contain_text("You guessed right.")
    page.keyboard.press("a")
    expect(page.locator(".l-verdict")).to_contain_text("You said: It cannot")
    assert card(page) == "ask"
    page.goto(page.url.split("/lessons")[0] + "/exam")
    expect(page.locator("#score")).to_have_text("0 of 8 done.")
    expect(page.locator("[data-task=exam-half-a-transfer] .le-word")).to_have_text(
        "You guessed right. Now prove it"
    )


@pytest.mark.slow
def test_the_exam_is_judged_by_what_one_does(open_page: OpenPage) -> None:
    """What is impossible has to be tried first, until a node refuses. Then its explanation is played, and
    nothing is asked. No solution is shown before."""
    page = lesson(open_page, f"{EXAM}?challenge=task#task", motion="reduce")
    page.locator(".l-challenge .l-button").click()
    assert play(page, "impossible") == "open"
    expect(page.locator(".lm-said")).to_contain_text("You guessed right")
    expect(page.locator(".la-hints")).to_be_visible()
    expect(page.get_by_role("button", name="Show the solution")).to_have_count(0)
    assert play(page, "drop @n3 @n3") == "open"  # the refusal alone does not count
    assert play(page, "impossible") == "won"
    expect(page.locator(".lm-said")).to_contain_text("Every possible order of events was checked")
    page.get_by_role("link", name="See why").click()
    page.wait_for_selector('#card[data-phase="ready"]')
    page.goto(page.url.split("/lessons")[0] + "/exam")
    expect(page.locator("#score")).to_have_text("1 of 8 done.")


@pytest.mark.slow
def test_the_first_challenge_is_met_with_its_large_buttons(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/the-shop#your-turn", motion="reduce")
    page.locator(".l-challenge .l-button").click()
    to_whole_room(page)
    expect(page.locator(".invitation")).to_have_text(["Crash the leader", "Anna: read bob"])
    page.locator('[data-node="anna"]').click()
    expect(page.locator(".menu-form").get_by_label("Operation")).to_have_value("get")
    page.keyboard.press("Escape")
    for name in ("Crash the leader", "Anna: read bob"):
        page.get_by_role("button", name=name).click()
    expect(page.locator(".la-met")).to_be_visible()


@pytest.mark.slow
def test_what_cannot_be_met_any_more_offers_the_way_back(open_page: OpenPage, served: Served) -> None:
    """And what would not count is not even done: neither by the large buttons nor by hand."""
    page = lesson(open_page, f"{RAFT}#majority")
    page.locator(".l-challenge .l-button").click()
    to_whole_room(page)
    asks_for_nothing_to_go_on(served, page)
    expect(page.locator(".invitation", has_text="Crash")).to_be_visible()
    expect(page.locator(".invitation", has_text="Cut")).to_have_count(0)
    room = served.hub.rooms[room_of(page)]
    roles = {
        name: machine.processes[0].state.role for name, machine in room.tree.current.cluster.machines.items()
    }
    followers = [name for name, role in roles.items() if role == "follower" and name != "n5"]
    for name in followers[:2]:
        page.keyboard.press(name[1])
        page.keyboard.press("c")
        expect(page.locator(f'.crashed[data-node="{name}"]')).to_be_visible()
    expect(page.locator(".la .la-problem")).to_contain_text("can no longer be reached")
    expect(page.locator(".la-play")).to_have_count(0)  # it would not help
    page.locator(".la-return").click()
    expect(page.locator(f'[data-node="{followers[1]}"]:not(.crashed)')).to_be_visible()
    expect(page.locator(".la .la-problem")).to_have_count(0)
    expect(page.locator(f'.crashed[data-node="{followers[0]}"]')).to_be_visible()
    given = len(room.tree.current.timeline.journal)
    page.locator(f'[data-node="{followers[1]}"]').click(button="right")
    expect(page.get_by_role("menuitem").first).to_be_visible()
    expect(page.get_by_role("menuitem", name="Pause", exact=True)).to_have_count(0)
    assert len(room.tree.current.timeline.journal) == given


def asks_for_nothing_to_go_on(served: Served, page: Page) -> None:
    audience = served.hub.rooms[room_of(page)].audience
    assert [viewer.shown_services for viewer in audience.viewers.values()] == [()]


@pytest.mark.slow
def test_leaving_to_play_and_coming_back(open_page: OpenPage, served: Served) -> None:
    page = lesson(open_page, f"{RAFT}#votes")
    page.keyboard.press("p")
    page.wait_for_selector("body.ready .node")
    page.wait_for_selector(".la-back")
    asks_for_nothing_to_go_on(served, page)
    shows(page, "n3", "candidate")
    page.keyboard.press("3")
    page.keyboard.press("c")
    expect(page.locator('[data-node="n3"].crashed')).to_have_count(1)
    page.locator(".la-back").click()
    page.wait_for_selector('#card[data-phase="ask"]')
    shows(page, "n3", "candidate")  # the lesson is as it was


@pytest.mark.slow
def test_progress_is_taken_along(open_page: OpenPage, tmp_path: Path) -> None:
    page = lesson(open_page, f"{RAFT}#votes")
    page.keyboard.press("b")
    page.goto(page.url.split("/lessons")[0] + "/lessons")
    one, begun = unfolded(page, '[data-lesson="raft-election"]'), text_of("lessons.state.begun", at=3, of=9)
    with page.expect_download() as download:
        page.locator("#export").click()
    file = tmp_path / "progress.json"
    download.value.save_as(file)
    page.locator("#forget").click()
    expect(one).to_contain_text(text_of("lessons.state.new"))
    page.get_by_role("button", name="Undo").click()
    expect(one).to_contain_text(begun)
    expect(page.locator("#loss")).to_contain_text("may delete your progress")
    page.locator("#forget").click()
    expect(page.locator("#loss")).to_be_hidden()
    page.locator("#import").set_input_files(file)
    expect(page.locator("#said")).to_have_text("Loaded: 1 lesson.")
    expect(one).to_contain_text(begun)
    (tmp_path / "other.json").write_text("[1, 2]")
    page.locator("#import").set_input_files(tmp_path / "other.json")
    expect(page.locator("#said")).to_contain_text("does not contain progress")
    expect(one).to_contain_text(begun)
    assert barriers(page) == []


@pytest.mark.slow
def test_as_text_with_stills(open_page: OpenPage) -> None:
    page = open_page("/lessons/2pc-blocks/text", ready=False, locale="zh-CN")
    page.wait_for_selector("body.ready .lt-still")
    assert page.locator(".lt-step > .lt-still, .lt-step > figure > .lt-still").count() == 11
    question = page.locator(".lt-step", has=page.locator("details")).first
    expect(question.locator("details .lt-still")).to_be_hidden()  # it gives the answer away
    expect(page.locator(".lt-step").nth(1)).to_contain_text("c1 要转 1000 元")
    assert page.locator(".lt-step").nth(1).locator("svg circle").count() > 12
    page.locator("#language").click()
    expect(page.locator(".lt-step").nth(1)).to_contain_text("c1 asks to move 1000")
    page.evaluate("document.querySelectorAll('.lt-step:nth-of-type(n + 4)').forEach(step => step.remove())")
    assert barriers(page) == []  # the other steps are made of the same parts, and axe looks at each figure


@pytest.mark.slow
def test_axe_finds_nothing_serious(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#crash")
    nothing_serious_in_any_theme(page, "#card")  # what stands around the question stays
    page.keyboard.press("a")
    to_the_end(page)
    nothing_serious_in_any_theme(page)


@pytest.mark.slow
def test_nothing_runs_off_the_page(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#same-moment", locale="zh-CN")
    page.keyboard.press("a")
    to_the_end(page)
    nothing_runs_off(page)
    in_header(page, "#language").click()
    expect(page.locator(".l-caption")).to_contain_text("Each has two votes")
    nothing_runs_off(page)


@pytest.mark.slow
@pytest.mark.parametrize("size", [PHONE, (768, 1024), (900, 700), (1366, 650)], ids=str)
def test_a_panel_leaves_the_servers_in_sight(open_page: OpenPage, size: tuple[int, int]) -> None:
    page = lesson(open_page, "/lessons/safety-liveness#safety", size=size)
    expect(page.locator(".p-law").nth(1)).to_be_in_viewport()
    for server in ("n1", "n2", "n3"):
        expect(page.locator(f"[data-server={server}]")).to_be_in_viewport(ratio=0.99)


@pytest.mark.slow
def test_on_a_phone_the_swap_button_stands_outside_the_figure(open_page: OpenPage) -> None:
    page = lesson(open_page, "/lessons/kafka-acks#back", size=(375, 521))  # too low for ring and board
    expect(page.locator(".l-world .stage-swap")).to_be_hidden()
    before = page.locator(".board-alone").count()
    page.locator(".topbar .stage-swap").click()
    expect(page.locator(".board-alone")).to_have_count(1 - before)


def nothing_runs_off(page: Page) -> None:
    for size in (WIDE, PROJECTOR, PHONE):
        dress(page, size)
        whole = page.evaluate("[document.documentElement.scrollWidth, document.documentElement.scrollHeight]")
        assert whole == [*size]
        outside = page.evaluate("""() => [...document.querySelectorAll('.topbar *, .l-card *')]
            .filter(e => e.checkVisibility()).filter(e => { const b = e.getBoundingClientRect();
              return b.width && (b.right > innerWidth + 1 || b.left < -1); }).map(e => e.className)""")
        assert outside == [], size
        stage = page.locator("#stage").bounding_box()
        assert stage
        assert stage["height"] > size[1] * 0.33, "the stage is still a stage"


@pytest.mark.slow
def test_without_motion_messages_do_not_fly(open_page: OpenPage) -> None:
    page = lesson(open_page, f"{RAFT}#votes", motion="reduce")
    page.keyboard.press("b")
    page.wait_for_selector('#card[data-phase="playing"]')
    shows(page, "n1", "follower")
    times = set(
        page.evaluate("""async () => {
            const seen = [], timer = document.querySelector('[data-timer=n1]');
            for (let i = 0; i < 4; i++) {
                seen.push(timer.innerHTML);
                await new Promise(requestAnimationFrame);
            }
            return seen; }""")
    )
    assert len(times) <= 2, "it steps from event to event"
    to_the_end(page)
    shows(page, "n3", "leader")


# --- being written ------------------------------------------------------------------------------------------


@pytest.fixture
def author(tmp_path: Path) -> Iterator[tuple[Served, Path]]:
    folder = tmp_path / "mine"
    folder.mkdir()
    for file in (HOME / "raft-election").iterdir():
        (folder / file.name).write_text(file.read_text(encoding="utf-8"), encoding="utf-8")
    with serving(lessons=tmp_path, live=False) as running:
        yield running, folder


@pytest.mark.slow
def test_a_saved_lesson_is_shown_at_once(pages: Pages, author: tuple[Served, Path]) -> None:
    served, folder = author
    change: Callable[[str, str], int] = lambda old, new: (folder / "en.toml").write_text(  # noqa: E731
        (folder / "en.toml").read_text(encoding="utf-8").replace(old, new), encoding="utf-8"
    )
    page = pages.take(WIDE, "", "light", "no-preference", locale="en-GB")
    page.goto(f"{served.address}/lessons/mine#heartbeats")
    page.wait_for_selector("body.ready .l-caption")
    change("even when there's nothing new", "also when all is said")
    expect(page.locator(".l-caption")).to_contain_text("also when all is said")
    expect_step(page, 4)
    change("title =", "titel =")
    expect(page.locator(".l-problem")).to_contain_text("mine/en.toml, titel")
    change("titel =", "title =")
    expect(page.locator(".l-problem")).to_have_count(0)
    pages.give_back(page)


@pytest.mark.slow
def test_znodes_are_what_the_log_says_and_the_shells_what_was_typed(open_page: OpenPage) -> None:
    first = lesson(open_page, "/lessons/zk-znodes").locator(".zt-znode")
    expect(first).to_have_text(["/", "zookeeper", "config", "quota"])  # before anybody writes
    page = lesson(open_page, "/lessons/zk-znodes#child")
    app = page.locator('.zt-znode[data-path="/app"]')
    page.keyboard.press("b")
    to_the_end(page)
    expect(app).to_contain_text("cversion 1")
    page = lesson(open_page, "/lessons/zk-znodes#stat")
    to_the_end(page)
    drawn(page)  # the button follows the latest call that the panel shows
    page.locator(".l-follow button").click()
    expect(page.locator(".z-journey h3")).to_have_text("c1: create /app")
    expect(page.locator(".z-stop.current")).to_contain_text("c1 receives the reply")
    expect(page.locator(".z-journey")).to_contain_text(re.compile(r"Transaction 1\.\d+ \(0x1\w+\)"))
    expect(page.locator(".z-stops")).to_contain_text(re.compile(r"assigns zxid 1\.\d+ to .*, logs"))
    expect(page.locator(".z-stops")).not_to_contain_text("0x1000")
    page.locator(".z-stop button").nth(1).click()
    expect(page.locator(".z-stop.current")).to_contain_text("n1")
    page.get_by_role("button", name="Stop following").click()
    expect(page.locator(".z-typed").last).to_be_visible()
    page.goto(page.url.replace("zk-znodes#stat", "zk-stale#stale"))
    page.wait_for_selector("body.ready .l-caption")
    page.keyboard.press("a")
    to_the_end(page)
    expect(page.locator("#panel .z-screen").last).to_contain_text("old")


@pytest.mark.slow
def test_logical_clocks_stand_beside_the_stage(open_page: OpenPage) -> None:
    """And show nothing that is still to come."""
    page = lesson(open_page, "/lessons/clocks#message")
    diagram = page.locator('#panel[data-panel="lamport"]')
    expect(diagram.locator(".p-order")).to_contain_text("Lamport")
    seen = []
    for _ in range(2):
        to_the_end(page)
        seen.append(at_rest(page, "document.querySelector('#panel canvas').toDataURL().length"))
        page.keyboard.press("ArrowRight")
    assert seen[0] < seen[1]
