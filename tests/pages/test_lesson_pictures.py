"""A step's picture and panel show what its sentence speaks of, and no more."""

import re

import pytest

from tests.browser.sizes import PHONE
from tests.people.controls import drawn, text_of
from tests.people.learner import answered, ended, lesson, to_the_end
from tests.people.spoken import LISTENING, spoken, wait_to_hear
from tests.simulated.expect import expect
from tests.sweeping import sampled

TALL_LAPTOP = (1366, 768)


def test_the_first_lesson_shows_values_only(open_page):
    page = lesson(open_page, "/lessons/one-or-many#crash")
    expect(page.locator("#stage .node")).to_have_count(1)
    page.evaluate("location.hash = 'second'")
    page.wait_for_selector('[data-node="n2"]')
    to_the_end(page)
    expect(page.locator("#stage .cell")).to_have_text(["x=6", "x=6"])
    expect(page.locator("#stage [data-timer] *")).to_have_count(0)


def test_znodes_are_what_the_log_says_and_the_shells_what_was_typed(open_page):
    page = lesson(open_page, "/lessons/zk-znodes")
    first = page.locator(".zt-znode")
    expect(first).to_have_text(["/", "zookeeper", "config", "quota"])  # before anybody writes
    page.goto("/lessons/zk-znodes#child")
    app = page.locator('.zt-znode[data-path="/app"]')
    page.keyboard.press("b")
    to_the_end(page)
    expect(app).to_contain_text("cversion 1")
    page.goto("/lessons/zk-znodes#stat")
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


def test_a_map_says_that_it_loads_and_then_shows_its_broken_laws(open_page):
    page = lesson(open_page, "/lessons/3pc-partition", size=TALL_LAPTOP)
    with page.holding("/3pc/map$"):
        page.evaluate("location.hash = 'every'")
        expect(page.locator("#panel")).to_contain_text("Drawing the map")
    broken = page.locator(".m-chart .m-dot.broken")
    broken.first.wait_for()
    expect(page.locator("#panel")).not_to_contain_text("Drawing the map")


def test_a_map_has_its_codes_while_it_is_used(open_page):
    page = lesson(open_page, "/lessons/2pc-blocks#every", size=TALL_LAPTOP)
    dots = page.locator(".m-chart .m-dot")
    expect(dots.last).to_be_visible()
    expect(dots.last.locator("text")).to_be_hidden()
    dots.first.focus()
    expect(dots.last.locator("text")).to_be_visible()


def test_znodes_have_no_numbers_that_the_step_does_not_speak_of(open_page):
    page = answered(open_page, "zk-barrier#done", size=TALL_LAPTOP)
    expect(page.locator('.zt-znode[data-state="deleted"]')).to_have_text("c3")
    expect(page.locator(".zt-znode .zt-note")).to_have_count(0)


def test_a_client_in_a_corner_leaves_room_for_a_role(open_page):
    page = lesson(open_page, "/lessons/zk-hdfs#fence", size=TALL_LAPTOP)
    expect(page.locator('#stage [data-label-of="n4"] .role')).to_have_text("JournalNode")


def test_a_failed_write_is_not_counted_against_a_later_w(open_page):
    page = lesson(open_page, "/lessons/pigeons#stale", size=TALL_LAPTOP)
    expect(page.locator(".row-client.w")).to_contain_text("waits for 1 of 3")
    expect(page.locator(".rail")).to_have_count(0)


def test_only_the_leader_has_a_lease(open_page):
    page = lesson(open_page, "/lessons/four-reads#clocks", size=TALL_LAPTOP)
    expect(page.locator("#stage .label-note", has_text="has a lease")).to_have_count(1)


def test_kafkas_board_marks_the_replica_that_delays_a_commit(open_page):
    page = lesson(open_page, "/lessons/kafka-acks#quorum", size=TALL_LAPTOP)
    expect(page.locator("#stage .board").first).to_contain_text(text_of("board.kafka.awaited"))


def test_a_terminal_has_only_the_words_of_its_step(open_page):
    screens = ended(open_page, "zk-drill#limits", size=TALL_LAPTOP).locator(".z-screen")
    expect(screens.first.locator(".z-typed").first).to_have_text("setquota 2 /queue")
    expect(screens.nth(1)).to_be_empty()


def test_the_other_of_two_clients_keeps_its_last_command(open_page):
    screens = ended(open_page, "zk-lock-shell#second", size=TALL_LAPTOP).locator(".z-screen")
    expect(screens.first).to_contain_text("create /lock c1")


def test_a_znode_hangs_on_its_owner_and_does_not_repeat_that_name(open_page):
    page = ended(open_page, "zk-lock#one-each", size=TALL_LAPTOP)
    expect(page.locator(".zt-owns")).to_have_count(5)
    expect(page.locator(".zt-owned").first).to_have_text("…lock-0000000000")


def test_a_read_meets_the_concurrent_write_that_it_returned(open_page):
    page = lesson(open_page, "/lessons/three-choices#majority", size=TALL_LAPTOP)
    page.locator("#next").click()
    expect(page.locator(".row-request.w .answered")).to_have_attribute("data-tabs", "n1 n2")
    expect(page.locator("[data-server=n2]")).to_contain_text("in both")


def test_shells_are_shown_before_anything_is_typed(open_page):
    expect(
        lesson(open_page, "/lessons/zk-shell#prompt", size=TALL_LAPTOP).locator(".z-screen:visible")
    ).to_have_count(2)


@pytest.mark.parametrize("step", sampled(["zk-servers#dead", "zk-lock#past"], 1))
def test_sequential_names_are_spelled_one_way(open_page, step):
    page = lesson(open_page, f"/lessons/{step}", size=TALL_LAPTOP)
    expect(page.locator(".zt-owned").first).to_have_text(re.compile(r"^…[a-z]+-\d{10}$"))


def test_a_question_about_an_earlier_transfer_has_that_transfer_on_the_shelves(open_page):
    page = lesson(open_page, "/lessons/2pc-lost-commit#asks", size=PHONE)
    expect(page.locator("[data-server=n1] .cell")).to_contain_text("committed")
    expect(page.locator("[data-server=n3] .cell")).to_contain_text("locked")


def test_shells_have_the_tree_beside_them(open_page):
    page = lesson(open_page, "/lessons/zk-barrier#leave", script=LISTENING)
    expect(page.locator("#stage .zt-svg")).to_contain_text("ready")
    expect(page.locator(".zt-eye").first).to_be_visible()
    expect(page.locator(".lt-client")).to_have_count(3)  # what they have when they are loaded is not spoken
    page.keyboard.press("ArrowRight")
    to_the_end(page)
    expect(page.locator('.zt-znode[data-path^="/work"][data-state=""]')).to_have_text(["work"])
    expect(page.locator(".zt-eye")).to_have_count(0)
    wait_to_hear(page, "c2 leaves with all others.")


def test_as_text_with_stills(open_page):
    page = open_page("/lessons/2pc-blocks/text", ready=False, locale="zh-CN")
    page.wait_for_selector("body.ready .lt-still")
    assert page.locator(".lt-step > .lt-still, .lt-step > figure > .lt-still").count() == 11
    question = page.locator(".lt-step", has=page.locator("details")).first
    expect(question.locator("details .lt-still")).to_be_hidden()  # it gives the answer away
    expect(page.locator(".lt-step").nth(1)).to_contain_text("c1 要转 1000 元")
    assert page.locator(".lt-step").nth(1).locator("svg circle").count() > 12
    page.locator("#language").click()
    expect(page.locator(".lt-step").nth(1)).to_contain_text("c1 asks to move 1000")


def test_a_still_of_the_text_has_the_shelves_that_its_sentence_points_at(open_page):
    page = open_page("/lessons/zab-recovery/text")
    expect(page.locator("#half .ring-picture").last.locator(".cell:has(.decides)")).to_have_count(3)


def test_an_abort_is_not_answered_with_done(open_page):
    page = open_page("/lessons/two-crashes/text")
    page.locator("#returns summary").first.click()
    still = page.locator("#returns .ring-picture").last
    expect(still).to_contain_text("aborted")
    expect(still).not_to_contain_text("done")


def test_an_embedded_run_is_silent_until_it_is_operated(open_page):
    every_event = f"{LISTENING}; localStorage['quorumscope.announce'] = 'event';"
    page = open_page("/embed/?lesson=raft-election", script=every_event)
    expect(page.locator(".e-words")).to_contain_text("Five servers")
    expect(page.locator(".e-words")).not_to_contain_text("Five servers")
    assert spoken(page) == []
    expect(page.get_by_role("main")).to_contain_text(
        text_of("stage.picture", things="n1"), use_inner_text=False
    )
    expect(page.locator("tbody th", has_text="n5")).to_be_attached()
    page.get_by_role("slider").press("ArrowRight")
    expect(page.get_by_role("button", name="Play")).to_be_visible()
    wait_to_hear(page, page.locator(".e-words").inner_text()[:20])
