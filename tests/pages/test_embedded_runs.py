"""What a frame shows for its address, and where its keys and its link lead."""

import re

import pytest

from tests.browser.sizes import LAPTOP
from tests.people.controls import drawn, from_menu, text_of
from tests.people.hands import GO_ON
from tests.people.sharing import NO_PICTURES, frame_address
from tests.people.znodes import znode
from tests.simulated.expect import expect


@pytest.mark.parametrize(
    ("what", "title"),
    [
        ("scenario=10-leader-crash&from=300ms&to=0.5s", "The leader crashes"),
        ("protocol=raft&lang=zh", "Raft"),
    ],
)
def test_a_frame_shows_the_title_and_not_the_name_in_its_address(open_page, what, title):
    frame = open_page(f"/embed/?{what}&title=1&paused=1")
    expect(frame.locator(".e-title")).to_have_text(title)


@pytest.mark.parametrize("what", ["scenario=60-figure-8", "protocol=raft"])
def test_who_takes_over_is_at_the_moment_that_was_watched(open_page, what):
    frame = open_page(f"/embed/?{what}&paused=1")
    frame.get_by_role("slider").fill("500")
    crashed = frame.locator(".node.crashed")
    expect(crashed).to_have_count(1)
    frame.get_by_role("link", name=text_of("embed.act")).click()
    room = open_page(frame.world.until(lambda: frame.popups)[0])
    expect(room.locator(".ready .node.crashed")).to_have_attribute(
        "data-node", crashed.get_attribute("data-node") or ""
    )
    expect(room.locator(GO_ON)).to_be_visible()  # the room waits


def test_a_frame_concludes_nothing_beside_its_question(open_page):
    page = open_page("/embed/?lesson=raft-replication&from=answer&to=answer&paused=1", (720, 600))
    expect(page.locator('.cell[data-look="solid"]')).to_be_visible()
    expect(page.locator(".label-verdict, .label-majority")).to_have_count(0)
    page.keyboard.press("ArrowRight")  # the same moment, with the step's caption
    expect(page.locator(".label-verdict")).to_have_count(1)


def test_a_small_frame_lines_the_logs_up(open_page):
    page = open_page("/embed/?scenario=60-figure-8&paused=1", (480, 300))
    expect(page.locator("[data-server]")).to_have_count(5)
    expect(page.locator(".label-title").first).to_contain_text("index")


def test_a_frame_of_a_first_lesson_has_no_board(open_page):
    page = open_page("/embed/?lesson=one-or-many&paused=1", (960, 600))
    expect(page.locator(".e-words p")).to_be_visible()
    expect(page.locator(".board-head")).to_have_count(0)


def test_keys_go_through_the_beats_of_a_run_without_sentences(open_page):
    page = open_page("/embed/?lesson=raft-election&solution=majority&paused=1", (720, 450))
    expect(page.locator(".ring-picture")).to_be_visible()
    for words in ("Leader n1 is down", "Only 2 of 5 nodes are running"):
        expect(page.locator(".caption-words")).to_contain_text(words)
        page.keyboard.press("ArrowRight")
    page.get_by_role("slider").fill("1000")
    drawn(page)
    expect(page.locator(".caption-words")).to_contain_text("majority")


def test_a_key_leads_to_where_a_scenarios_sentence_has_come_true(open_page):
    page = open_page("/embed/?scenario=60-figure-8&paused=1", (720, 450))
    page.keyboard.press("ArrowRight")
    expect(page.locator(".e-words")).to_contain_text("n5 is elected")
    expect(page.locator(".node.leads")).to_have_attribute("data-node", "n5")


def test_a_solution_is_played_on_the_tree(open_page):
    page = open_page("/embed/?lesson=zk-lock&solution=past", LAPTOP)
    expect(znode(page, "/lock")).to_be_visible()
    expect(page.locator(".caption-words")).to_contain_text("ZooKeeper deletes its ephemeral znode")


def test_a_lessons_frame_begins_at_the_chosen_step_and_says_if_there_is_none(open_page):
    page = open_page("/lessons/raft-election")
    from_menu(page, "Share")
    page.locator("select[name=from]").select_option("votes")
    page.get_by_role("button", name="Copy the frame").click()
    address = frame_address(page)
    page.goto(address)
    expect(page.locator(".e-words")).to_contain_text("How many votes does it need")
    expect(page.locator(".e-words")).to_contain_text("asks the others for their votes")
    expect(page.locator(".node.leads")).to_have_count(1)
    page.goto(address.replace("from=votes", "from=nowhere"))
    expect(page.locator(".e-problem")).to_contain_text("is not part of this run")


def test_markdown_leads_to_the_moment_of_its_picture(open_page):
    page = open_page("/lessons/raft-election")
    from_menu(page, "Share")
    page.locator("select[name=to]").select_option("votes")
    page.evaluate(NO_PICTURES)
    name, _ = page.download(page.get_by_role("button", name="Markdown").click)
    expect(page.locator(".p-said")).to_contain_text("has been saved")
    text = page.locator(".sh-frame").input_value()
    assert text.startswith(f"[![Raft: electing a leader]({name})](")
    assert text.endswith("/lessons/raft-election#votes)")


@pytest.mark.settings(public_url="https://quorum.example.org")
def test_pictures_are_made_where_the_public_address_is_not_reached(open_page, served):
    """As on a site of static files that its author looks at before it is published."""
    page = open_page(served.make(scenario="10-leader-crash", time=600_000)["url"] + "?open=tools")
    from_menu(page, "Share")
    page.locator("dialog[open]").wait_for()
    page.evaluate(NO_PICTURES)
    page.get_by_role("button", name="Copy the frame").click()
    frame = re.compile(r'src="https://quorum.example.org/embed/#run=.* url\(data:image/svg')
    expect(page.locator(".sh-frame")).to_have_value(frame)
    assert page.evaluate("pictureAddress").startswith("/embed/")
