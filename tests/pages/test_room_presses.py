"""A room's large buttons and its caption: what a press does, and what is told of it."""

import re

import pytest

from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import large_button, like, skip_to_result, switch_details, text_of
from tests.people.hands import GO_ON, Hands
from tests.people.held import PLAYHEAD
from tests.people.room_visits import open_room
from tests.people.rooms import quiet, room_at
from tests.simulated.expect import expect
from tests.sweeping import sampled

WELCOME = like("welcome.raft", count=5)


def accept(page, name):
    page.locator(".invitations").get_by_role("button", name=name, exact=True).click()


def crashed(page, count):
    expect(page.locator(".node.crashed")).to_have_count(count)


def test_an_election_is_watched(open_page, served):
    page = open_page(room_at(served, 140, speed=0.02).driver)
    page.locator(GO_ON).click()
    leader = page.locator(".node.leads").get_attribute("data-node")
    expect(page.locator(".caption-words")).to_contain_text(leader)
    assert page.locator("g.node").count() == 5
    expect(page.locator(".node.leads")).to_have_attribute("aria-label", re.compile("leader"))
    switch_details(page)
    page.locator("#stage").press("e")
    expect(page.locator(".caption-source")).to_contain_text("§")


def test_the_caption_tells_the_situation_in_both_languages(open_page, served):
    page = open_page(room_at(served, 600).driver)
    words = page.locator(".caption-words")
    page.keyboard.press("Home")
    expect(words).to_have_text(text_of("situation.raft.nobody"))
    page.keyboard.press("l")
    expect(words).to_have_text(text_of("situation.raft.nobody", "zh"))
    page.keyboard.press("End")
    expect(words).to_contain_text(re.compile(r"n1.*[一-龥]"))


def test_a_newcomer_is_told_what_is_to_be_seen(open_page, make_room):
    """Once: the next time, the story goes on at once."""
    page = open_page(make_room().driver)
    words = page.locator(".caption-words")
    expect(words).to_have_text(WELCOME)
    expect(words).not_to_contain_text(WELCOME)
    page.reload()
    page.wait_for_selector(".ready .node")
    expect(words).not_to_have_text("")
    expect(words).not_to_contain_text(WELCOME)


def test_the_welcome_gives_way_to_what_somebody_does(open_page, served):
    """Also before it has been read: five servers do not keep one list when one of them is down."""
    page = open_page(room_at(served, 1000, playing=True, speed=0.02).driver)
    words = page.locator(".caption-words")
    expect(words).to_contain_text(WELCOME)
    accept(page, text_of("invitation.crash-leader"))
    crashed(page, 1)
    assert not WELCOME.search(words.inner_text())


@pytest.mark.basic
def test_rafts_invitations_follow_what_goes_on(open_page, served):
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page = open_page(room.driver, motion="reduce")
    expect(page.locator(".invitation")).to_have_text(
        [
            text_of("invitation.interrupt-write"),
            text_of("invitation.write"),
            text_of("invitation.cut"),
            text_of("invitation.crash-leader"),
        ]
    )
    page.wait_for_selector(".node.leads")
    accept(page, text_of("invitation.write"))
    expect(page.locator(".label-request")).to_contain_text(re.compile(r"x=\d"))
    accept(page, text_of("invitation.crash-leader"))
    crashed(page, 1)
    large_button(page, "crash-more").click()
    crashed(page, 2)
    large_button(page, "write").click()
    expect(page.locator(".label-request")).to_contain_text(re.compile(r"x=\d"))
    accept(page, text_of("invitation.restart-all"))
    crashed(page, 0)
    accept(page, text_of("invitation.cut"))
    expect(page.locator("[data-wall]")).not_to_have_count(0)
    accept(page, text_of("invitation.heal"))
    expect(page.locator("[data-wall]")).to_have_count(0)


def test_a_press_ends_in_a_conclusion_for_all_who_watch(open_page, served):
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page, other = open_page(room.driver, motion="reduce"), open_page(room.driver, motion="reduce")
    page.wait_for_selector(".node.leads")
    accept(page, text_of("invitation.crash-leader"))
    skip_to_result(page)
    for one in (page, other):
        expect(one.locator(".caption-words")).to_contain_text(like("conclusion.elected.raft"))
    expect(page.locator(".invitation.suggested")).to_have_text(text_of("invitation.write"))


def test_a_button_keeps_the_focus_and_its_write_reaches_every_log(open_page, served):
    page = open_room(open_page, room_at(served, 1000, playing=True, services=["raft"], nodes=5))
    cells = page.locator('.shelf .cell:not([data-look="empty"])')
    expect(cells).to_have_text(["no-op"] * 5)
    large_button(page, "write").click()
    expect(page.locator(".trail-marks")).to_be_visible()
    expect(large_button(page, "write")).to_be_focused()
    skip_to_result(page)
    expect(cells).to_have_text(["no-op", re.compile(r"^x=\d$")] * 5)


def test_a_story_comes_to_its_result_with_reduced_motion(open_page, served):
    page = open_room(open_page, room_at(served, 400), motion="reduce")
    large_button(page, "crash-leader").click()
    expect(page.locator(".caption-words")).to_contain_text("is the new leader")


def test_a_press_in_the_past_is_concluded_on_its_new_branch(open_page, served):
    room = room_at(served, 600, playing=True, speed=0.1)
    quiet(room)
    page = open_page(room.driver, motion="reduce")
    page.wait_for_selector(".node.leads")
    page.keyboard.press("ArrowLeft")
    accept(page, text_of("invitation.crash-leader"))
    skip_to_result(page)
    expect(page.locator(".caption-words")).to_contain_text(like("conclusion.elected.raft"))
    assert served.hub.rooms[room.id].tree.current.id == "b2"


def test_transactions_are_asked_for_and_refused(open_page, make_room):
    page = open_page(make_room(services=["2pc"], speed=0.1).driver, motion="reduce")
    for name, mood, outcome in (("transfer", "glad", "committed"), ("refuse", "sad", "aborted")):
        large_button(page, name).click()
        expect(page.locator("g.client")).to_have_attribute("data-mood", "waiting")
        skip_to_result(page)
        expect(page.locator("g.client")).to_have_attribute("data-mood", mood)
        expect(page.locator('[data-server="n1"] .cell')).to_contain_text(outcome)


def test_the_coordinator_crashes_when_all_have_voted(open_page, make_room):
    room = make_room(services=["2pc"], speed=0.005)
    quiet(room)
    page = open_page(room.driver, motion="reduce")
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    expect(page.locator('.node.crashed[data-node="n1"]')).to_be_visible()
    expect(page.locator('.server[data-status="up"] .cell')).to_contain_text(
        [text_of("shelf.commit.state.locked")] * 4
    )


def test_other_protocols_have_invitations_of_their_own(open_page, served):
    room = room_at(served, 1000, playing=True, services=["paxos", "quorum", "zookeeper"], speed=0.1)
    quiet(room)
    znodes = f"/api/rooms/{room.id}/branches/b1/znodes/export?path=/"
    page = open_page(room.driver, motion="reduce")
    large_button(page, "propose").click()
    skip_to_result(page)
    expect(page.locator('[data-server="n1"]')).to_contain_text(re.compile("red|blue|purple|green|gold"))
    page.get_by_role("button", name="NWR", exact=True).click()
    accept(page, text_of("invitation.write"))
    expect(page.locator(".row-client.w")).to_contain_text("wrote 42")
    accept(page, text_of("invitation.read"))
    expect(page.locator(".row-client.r")).to_contain_text("got 42")
    page.get_by_role("button", name="ZAB", exact=True).click()
    page.wait_for_selector(".node.leads")
    accept(page, text_of("invitation.create"))
    page.world.until(lambda: "/hello-" in room.served.http.get(znodes).text)
    page.locator(".lens-tabs").get_by_role("button", name=text_of("stage.tab.znodes")).click()
    large_button(page, "tree-queue").click()
    page.world.until(lambda: "/lock" in room.served.http.get(znodes).text)
    page.get_by_role("button", name="NWR", exact=True).click()
    page.locator("[data-picture=row] .node[data-node=n3]").click()
    crashed(page, 1)


@pytest.mark.parametrize("size", sampled([(LAPTOP,), (PHONE,)], 1))
def test_the_boards_controls_lead_to_a_stale_read(open_page, served, size):
    room = room_at(served, 600, playing=True, services=["quorum"], options={"quorum": {"ask": "r"}})
    page = open_room(open_page, room, size=size)
    page.get_by_role("button", name=text_of("board.quorum.less", name="R")).click()
    page.get_by_role("button", name=text_of("board.quorum.do.slow.name", node="n3")).click()
    skip_to_result(page)
    page.get_by_role("button", name=text_of("board.quorum.do.read.name", key="x", node="n3")).click()
    expect(page.locator(".caption-words")).to_contain_text("The read is stale")


def test_an_abort_rests_on_the_vote_that_is_missing(open_page, served):
    room = room_at(served, 600, playing=True, services=["2pc"])
    room.command("crash n2")
    page = open_room(open_page, room)
    page.get_by_role("button", name="Transfer 1000", exact=True).click()
    expect(page.locator(".caption-words")).to_contain_text("No vote arrived from n2")
    expect(page.locator('[data-server="n1"]')).to_contain_text("no vote from n2")
    expect(page.locator(".stage-svg")).to_contain_text("vote missing")


def test_no_tick_of_an_earlier_transfer_stands_beside_an_abort(open_page, served):
    script = [
        {"at": "10ms", "do": ["request c1 transfer 1000"]},
        {"at": "500ms", "do": ["partition n1 n5 | n2 n3 n4"]},
    ]
    room = room_at(served, 600, playing=True, services=["3pc"], nodes=5, clients=1, script=script)
    page = open_room(open_page, room)
    for label, result, state in (
        ("Transfer 1000", "to abort", "aborted"),
        ("Heal the network", "are up and connected", "idle"),  # the abort is no part of this story
    ):
        page.get_by_role("button", name=label, exact=True).click()
        skip_to_result(page)
        expect(page.locator(".caption-words")).to_contain_text(result)
        expect(page.locator('[data-server="n5"] .cell')).to_contain_text(state)
        expect(page.locator(".cell", has_text="committed")).to_have_count(0)


def test_a_partition_has_its_majority_in_a_band(open_page, served):
    script = [{"at": "0ms", "do": ["partition n3 | n1 n2 n4 n5"]}]
    room = room_at(served, 900, nodes=5, clients=1, script=script)
    page = open_room(open_page, room, size=PHONE)
    expect(page.locator(".label-majority")).to_contain_text("4 of 5")
    for name in ("n1", "n2"):
        room.command(f"crash {name}")
    expect(page.locator(".node.crashed")).to_have_count(2)
    expect(page.locator(".label-majority")).to_have_count(0)


def test_heal_gives_up_its_place_under_a_resting_mouse(open_page, served):
    room = room_at(served, 600, playing=True, services=["raft"])
    room.command("partition n1 n2 | n3 n4 n5")
    page = open_room(open_page, room)
    page.get_by_role("button", name="Heal the network").click()
    expect(page.get_by_role("button", name="Cut the network")).to_be_visible()


def test_start_over_gives_a_fresh_cluster_and_leaves_no_trail(open_page, served):
    page = open_room(open_page, room_at(served, 600, playing=True, services=["3pc"]))
    large_button(page, "crash-after-votes").click()
    skip_to_result(page)
    crashed(page, 1)
    expect(page.locator(".trail-marks")).to_be_visible()
    page.get_by_role("button", name="Start over").click()
    expect(page.get_by_text("starting with a fresh cluster.").first).to_be_visible()
    expect(page.locator(".trail-marks")).to_be_hidden()
    crashed(page, 0)


def test_the_result_of_the_previous_press_says_so(open_page):
    hands = Hands(open_page("/live?show=2pc", (1000, 640), motion="reduce"))
    hands.press("refuse")
    expect(hands.caption).to_contain_text("n1")
    hands.press("transfer")
    expect(hands.caption).to_contain_text("Previously: The transfer was certain to abort")
    client = hands.page.locator(".label-request").first
    expect(client).to_contain_text("1000")
    expect(client).not_to_contain_text("…")


def test_a_notice_in_chinese_stays_until_it_can_have_been_read(open_page, served):
    page = open_room(open_page, room_at(served, 1000, services=["raft"]))
    stays_ms = page.evaluate("""() => {
      const [before, delays] = [setTimeout, []];
      window.setTimeout = (run, ms) => delays.push(ms) && before(run, ms);
      quorumscopeModules.get('js/room/room.js').context.actions.notice('字'.repeat(40));
      window.setTimeout = before;
      return Math.max(...delays);
    }""")
    assert stays_ms >= 400 + 125 * 40  # two characters count as a word, of which people read four a second


NO_LONG_TIMERS = """;{
  const later = setTimeout;
  window.setTimeout = (run, ms) => (ms >= 5000 ? 0 : later(run, ms));
}"""


def test_the_first_press_waits_for_no_download_of_the_player(open_page, served):
    page = open_page(room_at(served, 2000, playing=True).driver, PHONE, script=NO_LONG_TIMERS)
    page.wait_for_function(f"() => Boolean({PLAYHEAD}.roomPlayer)")
