"""An experiment is passed on: as a question before *Go on*, as an answer after it, and as a file."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from app.sim.trace import encode
from app.texts import catalogue
from app.web.experiment_links import read_experiment
from tests.browser.sizes import LAPTOP, PHONE
from tests.browser.test_class_endings import LINKS
from tests.people.controls import from_menu, skip_to_result
from tests.people.hands import STEP_PACE, Hands

TEXTS = catalogue("en", "share", "whatif")
QUESTION = "What if “store x=8” reaches only n2, and n3 crashes, and n4 times out first?"
BEGINNING = ["c1 sends x=8 to n3.", "n3 logs x=8 and replicates it to followers."]
MAX_LINK_LENGTH = 500
STOP = re.compile(
    "|".join(re.sub(r"\{.*?}", r"[\\w, ]+", TEXTS[it]) for it in ("wave.sends", "wave.replies"))
)
"""The pace *Step* stops for messages that can be touched. In a frame none can."""


@pytest.fixture
def author(open_page) -> Hands:
    """Has arranged the guide's example, and has not gone on."""
    hands = Hands(open_page("/live?show=raft", LAPTOP, script=STEP_PACE, motion="reduce"))
    hands.start_over()
    hands.press("write")
    hands.stop_at("store x")
    hands.lose("→ n1", "→ n4", "→ n5")
    hands.server("n3")
    hands.timer("n4")
    return hands


@pytest.fixture
def read(open_page, served):
    def read(link: str, size=LAPTOP, **options) -> Hands:
        address = link.removeprefix(served.address)
        return Hands(open_page(address, size, script=STEP_PACE, motion="reduce", **options))

    return read


def link_in(page: Page) -> str:
    return page.locator("dialog textarea[readonly]").input_value()


def read_to_pose(reader: Hands) -> None:
    expect(reader.caption).to_have_text(BEGINNING[0])
    expect(reader.page.locator(".plan")).to_have_count(0)
    reader.next.click()
    expect(reader.page.locator(".plan")).to_have_count(1)
    expect(reader.caption).to_have_text(QUESTION)


def sentences_of(frame: Page) -> list[str]:
    """Step through a paused frame or file by its slider."""
    slider, said = frame.locator(".e-bar input"), []
    while True:
        words = frame.locator(".caption-words").inner_text()
        said += [words] if words and words not in said[-1:] else []
        position = slider.input_value()
        slider.press("ArrowRight")
        frame.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")
        if slider.input_value() == position:
            return said


def saved(page: Page, button: str, to: Path) -> Path:
    with page.expect_download() as saving:
        page.get_by_role("button", name=button, exact=True).click()
    saving.value.save_as(to)
    return to


@pytest.mark.slow
def test_a_question_waits_at_its_marks_and_can_be_read_again_and_changed(author, read, served):
    expect(author.caption).to_have_text(QUESTION)
    author.page.locator(".topbar .share").click()
    link = link_in(author.page)
    rooms = set(served.hub.rooms)

    reader = read(f"{link.replace('#', '%23')}).", PHONE, has_touch=True)
    page, heading = reader.page, reader.page.locator(".what-if h2")
    expect(heading).to_have_text(QUESTION)
    read_to_pose(reader)
    assert page.url.endswith(link[link.index("#") :])
    page.reload()
    expect(reader.caption).to_have_text(BEGINNING[0])
    skip_to_result(page)
    page.keyboard.press(".")  # at the last sentence, Next must not let the room run past the marks
    expect(reader.caption).to_have_text(QUESTION)
    (room,) = set(served.hub.rooms) - rooms
    pose = read_experiment(link.partition("#e=")[2]).pose
    assert served.hub.rooms[room].tree.current.timeline.time == pose.time
    expect(page.locator('[data-action="hands.clear"]')).to_be_visible()

    reader.touch(reader.pause)
    expect(page.locator(".ask-first")).to_contain_text("survive")
    reader.undo()
    reader.timer("n2")
    expect(heading).to_contain_text("n2 times out first")
    assert f"/rooms/{room}" in page.url
    reader.go()
    assert re.search("x=8 .*surviv", reader.story()[-1])
    from_menu(page, "Share")
    expect(page.locator("dialog [name=title]")).to_have_value(re.compile("n2 times out first"))


def test_the_link_the_file_and_the_still_tell_the_same_answer(author, read, served, tmp_path):
    page = author.page
    author.go()
    story = [*BEGINNING, *author.story()]
    page.locator(".topbar .share").click()
    assert len(link_in(page).replace(served.address, "https://quorum.example.org")) <= MAX_LINK_LENGTH
    expect(page.locator("dialog .button:visible")).to_have_text(
        ["✕", TEXTS["share.link.copy"], TEXTS["share.plan"]]
    )
    before, title = link_in(page), "Is <b>x=8</b> safe?"
    page.locator("dialog [name=title]").fill(title)
    expect(page.locator("dialog textarea[readonly]")).not_to_have_value(before)
    page.get_by_text(TEXTS["share.more"]).click()
    page.get_by_label(TEXTS["share.paused"]).check()
    file = saved(page, TEXTS["share.file"], tmp_path / "run.html")
    drawing = saved(page, "SVG", tmp_path / "still.svg").read_text(encoding="utf-8")
    still = re.sub(r"<[^>]*>", "", drawing)
    assert not [it for it in ("safe?", "reaches only", "n3 crashes", "waiting") if it not in still]
    assert "term 2" not in still
    assert drawing.count("textLength") == drawing.count('lengthAdjust="spacingAndGlyphs"') > 0
    rooms = set(served.hub.rooms)

    reader = read(link_in(page))
    expect(reader.page.locator(".what-if q")).to_have_text(title)
    assert reader.story() == story
    reader.page.get_by_role("button", name=TEXTS["whatif.again"]).click()
    expect(reader.caption).to_have_text(story[0])
    (room,) = set(served.hub.rooms) - rooms
    line = served.hub.rooms[room].tree.current.timeline
    originals = [it.timeline for it in served.hub.rooms["live"].tree if it.timeline.journal == line.journal]
    last = min(line.head, originals[0].head)
    assert encode(line.events(1, last)) == encode(originals[0].events(1, last))

    page.goto(file.as_uri())
    expect(page.locator(".e-title")).to_have_text(f"“{title}”")
    assert sentences_of(page) == [it for it in story if not STOP.fullmatch(it)]


@pytest.mark.slow
def test_a_questions_frame_ends_at_its_marks_in_the_readers_language(author, open_page, served):
    page = author.page
    from_menu(page, "Share")
    page.get_by_text(TEXTS["share.more"]).click()
    page.get_by_label(TEXTS["share.paused"]).check()
    page.get_by_role("button", name=TEXTS["share.frame"]).click()
    address = re.search(r'src="([^"]*)"', page.locator(".sh-frame").input_value())[1].replace("&amp;", "&")
    frame = open_page(address.removeprefix(served.address), (720, 450), locale="zh-CN")
    expect(frame.locator(".e-title")).to_contain_text("n3 宕机，并且 n4 最先超时，会怎样？")
    said = sentences_of(frame)
    assert (len(said), said[-1][:2]) == (3, "假设")
    expect(frame.locator(".e-act")).to_have_attribute("href", link_in(page).removeprefix(served.address))


@pytest.mark.slow
def test_a_whole_run_fits_a_frame_and_a_press_meanwhile_waits_its_turn(open_page, served):
    link = f"/open?show=raft#e={LINKS['raft: a timer as an action of its own']}"
    page = open_page(link, LAPTOP, script=STEP_PACE, motion="reduce")
    story = [it for it in Hands(page).story() if not STOP.fullmatch(it)]
    from_menu(page, "Share")
    page.get_by_text(TEXTS["share.more"]).click()
    page.get_by_label(TEXTS["share.paused"]).check()
    buttons = [page.get_by_role("button", name=it, exact=True) for it in (TEXTS["share.frame"], "PNG")]
    with page.expect_download():
        page.evaluate("all => all.forEach(it => it.click())", [it.element_handle() for it in buttons])
    address = re.search(r'src="([^"]*)"', page.locator(".sh-frame").input_value())[1].replace("&amp;", "&")
    assert sentences_of(open_page(address.removeprefix(served.address), (720, 450))) == story


@pytest.mark.slow
def test_requests_on_two_tabs_are_both_told_and_a_question_stands_alone(open_page, read):
    hands = Hands(open_page("/live?show=raft", LAPTOP, script=STEP_PACE, motion="reduce"))
    page = hands.page
    hands.start_over()
    hands.press("write")
    skip_to_result(page)
    expect(hands.caption).to_contain_text("committed")
    page.get_by_role("button", name="2PC", exact=True).click()
    hands.press("transfer")
    expect(hands.caption).to_contain_text("c1")
    from_menu(page, "Share")
    title = page.locator("dialog [name=title]")
    expect(title).to_have_value(re.compile("^What if c1 writes x=8 in Raft, and then .* in 2PC"))
    expect(read(link_in(page)).caption).to_have_text(BEGINNING[0])
    page.keyboard.press("Escape")
    hands.server("n2")
    from_menu(page, "Share")
    expect(title).to_have_value("What if c1 requests a transfer, and then n2 crashes?")
    expect(read(link_in(page)).caption).to_contain_text("transfer")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tab", "presses", "picture"),
    [
        ("quorum", ['[data-action$=".write"]', ".pg-strip .button >> nth=-1"], ".row-formula"),
        (
            "zookeeper&picture=tree",
            ['[data-action$=".tree-setting"]', '[data-action$=".tree-group"]'],
            ".zt-svg",
        ),
    ],
    ids=["nwr", "tree"],
)
def test_a_tab_with_its_own_picture_has_it_in_every_form(open_page, served, tmp_path, tab, presses, picture):
    def visit(address: str, size=LAPTOP) -> Page:
        address = address.removeprefix(served.address).replace("&amp;", "&")
        return open_page(address, size, ready=False, script=STEP_PACE, motion="reduce")

    author, story = Hands(visit(f"/live?show={tab}")), [""]
    page = author.page
    author.start_over()
    for button in presses:
        page.locator(button).click()
        expect(author.caption).not_to_have_text(story[-1])
        author.begun()
        story += author.story()
    from_menu(page, "Share")
    title, link = page.locator("dialog [name=title]").input_value(), link_in(page)
    assert "command" not in title
    page.get_by_text(TEXTS["share.more"]).click()
    page.get_by_label(TEXTS["share.paused"]).check()
    page.get_by_role("button", name=TEXTS["share.frame"]).click()
    expect(page.locator("dialog li", has_text=TEXTS["share.frame"]).locator("progress")).to_be_visible()
    frame = visit(re.search(r'src="([^"]*)"', page.locator(".sh-frame").input_value())[1], (720, 450))
    page.goto(saved(page, TEXTS["share.file"], tmp_path / "run.html").as_uri())

    told = Hands(visit(link)).story()
    assert [it for it in story[1:] if it not in told and "drag" not in it] == []
    for form in (frame, page):
        expect(form.locator(".e-title")).to_have_text(title)
        assert sentences_of(form) == told
        drawn, caption = (form.locator(it).bounding_box() for it in (picture, ".caption-words"))
        assert drawn["y"] + drawn["height"] <= caption["y"] + 1


@pytest.mark.slow
def test_the_result_of_a_link_is_its_last_actions_and_stays(author, read):
    author.go()
    skip_to_result(author.page)
    expect(author.caption).to_contain_text("lost")
    author.story()
    author.press("restart")
    expect(author.caption).to_contain_text("n3 restarts")
    if "restarts?" in author.caption.inner_text():  # a mark, in runs whose last answer is still in flight
        author.go()
    ending = author.story()[-1]
    from_menu(author.page, "Share")
    reader = read(link_in(author.page))
    expect(reader.caption).to_have_text(BEGINNING[0])
    skip_to_result(reader.page)
    expect(reader.caption).to_have_text(ending)
    reader.page.get_by_text(catalogue("en", "hands")["hands.link.yours"]).wait_for()
    expect(reader.caption).to_have_text(ending)
    reader.press("write")
    expect(reader.caption).to_contain_text(" sends ")


@pytest.mark.slow
def test_a_question_is_asked_again_from_the_start_and_keeps_its_heading_when_changed(author, read):
    from_menu(author.page, "Share")
    reader = read(link_in(author.page))
    page, heading = reader.page, reader.page.locator(".what-if h2")
    expect(reader.caption).to_have_text(BEGINNING[0])
    reader.next.click()
    expect(reader.caption).to_have_text(QUESTION)
    reader.pause.click()
    page.locator(".ask-first").wait_for()
    page.get_by_role("button", name=TEXTS["whatif.again"]).click()
    read_to_pose(reader)
    reader.timer("n2")
    page.wait_for_url(re.compile("/rooms/"))
    changed = heading.inner_text()
    page.reload()
    expect(heading).to_have_text(changed)


@pytest.mark.slow
def test_the_ending_is_not_painted_before_the_scripts_run(author, open_page, served):
    author.go()
    from_menu(author.page, "Share")
    link = link_in(author.page)
    page = open_page("/open", ready=False)
    page.route(re.compile(r"room-main[^/]*\.js"), lambda route: route.fulfill(content_type="text/javascript"))
    page.goto(link)
    expect(page.locator(".first-picture")).to_have_count(1)
    expect(page.locator(".first-picture")).to_be_hidden()


@pytest.mark.parametrize("rest", ["#e=400.ZZBBbsMgEEX3", ""])
def test_a_cut_link_says_so(open_page, rest):
    page = open_page(f"/open?show=raft{rest}", ready=False)
    expect(page.locator("#opening")).to_have_text(TEXTS["errors.link-cut"])
