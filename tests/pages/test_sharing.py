"""An experiment is passed on: as a question before *Go on*, as an answer after it, and as a frame or file."""

import re

import pytest

from app.sim.trace import encode
from app.texts import catalogue
from app.web.experiment_links import read_experiment
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import from_menu, skip_to_result
from tests.people.hands import STEP_PACE, Hands
from tests.people.sharing import (
    NO_PICTURES,
    STOP,
    TEXTS,
    WHOLE_RUN,
    arrange_example,
    frame_address,
    link_in,
    sentences_of,
)
from tests.people.znodes import TREE, forgetful_room, znode
from tests.simulated.expect import expect

pytestmark = pytest.mark.settings(live_seed=7)  # n3 leads Raft

QUESTION = "What if “store x=8” reaches only n2, and n3 crashes, and n4 times out first?"


BEGINNING = ["c1 sends x=8 to n3.", "n3 logs x=8 and replicates it to followers."]


MAX_LINK_LENGTH = 500


@pytest.fixture
def author(open_page):
    """Has arranged the guide's example, and has not gone on."""
    return arrange_example(open_page)


@pytest.fixture
def read(open_page, served):
    def read(link, size=LAPTOP, **options):
        address = link.removeprefix(served.address)
        return Hands(open_page(address, size, script=STEP_PACE, motion="reduce", **options))

    return read


def read_to_pose(reader):
    expect(reader.caption).to_have_text(BEGINNING[0])
    expect(reader.page.locator(".plan")).to_have_count(0)
    reader.next.click()
    expect(reader.page.locator(".plan")).to_have_count(1)
    expect(reader.caption).to_have_text(QUESTION)


def choose_paused(page):
    page.evaluate(NO_PICTURES)
    page.get_by_text(TEXTS["share.more"]).click()
    page.get_by_label(TEXTS["share.paused"]).check()


def copy_frame(page):
    page.get_by_role("button", name=TEXTS["share.frame"]).click()
    return frame_address(page)


def address_of_file(page):
    """Save the file, and return the address of a frame that plays its recording."""
    _, file = page.download(page.get_by_role("button", name=TEXTS["share.file"], exact=True).click)
    return "/embed/#run=" + re.search(r'<script type="text/plain" id="tape">([^<]+)', file.decode())[1]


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


def test_the_link_and_the_file_tell_the_same_answer(author, read, served):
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
    choose_paused(page)
    file = address_of_file(page)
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

    page.goto(file)
    expect(page.locator(".e-title")).to_have_text(f"“{title}”")
    assert sentences_of(page) == [it for it in story if not STOP.fullmatch(it)]


def test_a_questions_frame_ends_at_its_marks_in_the_readers_language(author, open_page, served):
    page = author.page
    from_menu(page, "Share")
    choose_paused(page)
    frame = open_page(copy_frame(page), (720, 450), locale="zh-CN")
    expect(frame.locator(".e-title")).to_contain_text("n3 宕机，并且 n4 最先超时，会怎样？")
    said = sentences_of(frame)
    assert (len(said), said[-1][:2]) == (3, "假设")
    expect(frame.locator(".e-act")).to_have_attribute("href", link_in(page).removeprefix(served.address))


def test_a_whole_run_fits_a_frame_and_a_press_meanwhile_waits_its_turn(open_page):
    link = f"/open?show=raft#e={WHOLE_RUN}"
    page = open_page(link, LAPTOP, script=STEP_PACE, motion="reduce")
    story = [it for it in Hands(page).story() if not STOP.fullmatch(it)]
    from_menu(page, "Share")
    choose_paused(page)
    with page.at_once():
        for name in (TEXTS["share.frame"], "PNG"):
            page.get_by_role("button", name=name, exact=True).click()
    page.world.until(lambda: page.downloads)
    page.goto(frame_address(page))
    page.wait_for_selector(".ready .node")
    assert sentences_of(page) == story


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


@pytest.mark.parametrize(
    ("tab", "presses", "picture"),
    [
        ("quorum", ['[data-action$=".write"]', '[data-action$=".read"]'], ".row-formula"),
        (
            "zookeeper&picture=tree",
            ['[data-action$=".tree-setting"]', '[data-action$=".tree-group"]'],
            ".zt-svg",
        ),
    ],
    ids=["nwr", "tree"],
)
def test_a_tab_with_its_own_picture_has_it_in_every_form(open_page, served, tab, presses, picture):
    def visit(address, size=LAPTOP):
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
    choose_paused(page)
    frame = visit(copy_frame(page), (720, 450))
    page.goto(address_of_file(page))

    told = Hands(visit(link)).story()
    assert [it for it in story[1:] if it not in told and "drag" not in it] == []
    for form in (frame, page):
        expect(form.locator(".e-title")).to_have_text(title)
        assert sentences_of(form) == told
        expect(form.locator(picture)).to_be_visible()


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


def test_an_exported_file_has_the_znodes_that_the_logs_have_lost(open_page, served):
    page = open_page(forgetful_room(served, 6000, playing=False).viewer + TREE, LAPTOP)
    expect(znode(page, "/old")).to_be_visible()
    page.evaluate("quorumscopeModules.get('js/room/room.js').context.dialogs.exports()")
    page.locator("dialog[open]").wait_for()
    page.evaluate(NO_PICTURES)
    page.goto(address_of_file(page))
    expect(znode(page, "/old")).to_contain_text("kept")
