"""The quorum calculator: what it says, that it keeps up with the slider, and that its trials are right."""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from app.sim.cluster import Cluster
from app.sim.grammar import parse
from tests.browser.conftest import PATIENCE_MS, PHONE, PROJECTOR, WIDE, OpenPage, Room
from tests.browser.pages import QUIET, barriers, check_looks
from tests.serving import Served

COMPUTED = '#q-curves[data-trials="100000"]'


def calculator(open_page: OpenPage, query: str = "", **options: Any) -> Page:
    page = open_page(f"/quorum{query}", ready=False, **options)
    page.wait_for_selector(COMPUTED)
    return page


@pytest.fixture
def known(open_page: OpenPage) -> Page:
    """Three replicas, two of which write and read, and delays of one's own."""
    return calculator(open_page, "?n=3&w=2&r=2&fit=own")


def figure(page: Page, name: str) -> str:
    return page.locator(f"[data-figure={name}]").inner_text()


@pytest.mark.basic
def test_the_words_and_the_picture_follow_the_sliders(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=1&r=1")
    expect(page.locator("#q-verdict")).to_contain_text("R + W ≤ N")
    assert float(figure(page, "stale").removesuffix(" %")) == pytest.approx(56.3, abs=1)
    page.get_by_role("slider", name="must answer a read").fill("2")
    page.get_by_role("slider", name="must store a write").fill("2")
    expect(page.locator("#q-verdict")).to_contain_text("R + W > N")
    expect(page.locator(".q-node.new")).to_have_count(2)
    expect(page.locator(".q-both")).to_have_count(1)
    expect(page.locator("[data-figure=stale]")).to_have_text("0 %")
    assert [figure(page, f"fail-{what}") for what in ("reads", "writes", "data")] == ["1", "1", "1"]
    page.wait_for_url("**/quorum?n=3&w=2&r=2")
    page.get_by_role("button", name="Read one, write all").click()
    expect(page.get_by_role("slider", name="must store a write")).to_have_value("3")
    expect(page.locator("#q-classics")).to_contain_text("a single crashed replica blocks all writes")
    page.get_by_role("button", name="Try ZooKeeper").click()
    page.wait_for_url("**/quorum?n=5&w=3&r=1")


@pytest.mark.slow
def test_a_crashed_replica_is_an_outcome_not_an_error(known: Page) -> None:
    page = known
    page.locator("[data-node='1']").focus()
    page.keyboard.press("Enter")
    expect(page.locator(".q-node.down")).to_have_count(1)
    expect(page.locator("#q-verdict .q-outcome")).to_have_count(0)
    page.locator("[data-node='2']").click()
    expect(page.locator(".q-outcome")).to_contain_text("all requests fail")
    expect(page.locator("#q-fresh")).to_contain_text("Too few replicas are up")
    page.wait_for_url("**down=1%2C2")
    page.locator("[data-node='1']").click()
    page.wait_for_selector(COMPUTED)
    page.locator("[data-node='2']").click()
    expect(page.locator(".q-node.down")).to_have_count(0)


IMPOSSIBLE = [
    ("w-text", "4", "W cannot be “4”. It must be a whole number from 1 to N = 3."),
    ("r-text", "0", "R cannot be “0”"),
    ("n-text", "10", "N must be a whole number from 1 to 9"),
    ("p-text", "1.5", "“1.5” is not a valid probability"),
    ("ownW", "60%5ms+30%9ms", "add up to 90 % instead of 100 %"),
    ("ownArs", "soon", "“soon” is not a valid delay"),
    ("ownW", "pareto(1)", "is not a valid distribution"),
]


@pytest.mark.slow
def test_what_cannot_be_is_said_at_its_field_and_changes_nothing(known: Page) -> None:
    page = known
    before = page.locator("#q-verdict").inner_text(), figure(page, "available-reads")
    for field, typed, sentence in IMPOSSIBLE:
        input_, said = page.locator(f"#{field}"), page.locator(f".q-field:has(#{field}) .q-wrong")
        right = input_.input_value()
        input_.fill(typed)
        expect(input_).to_have_attribute("aria-invalid", "true")
        expect(said).to_contain_text(sentence)
        assert (page.locator("#q-verdict").inner_text(), figure(page, "available-reads")) == before
        input_.fill(right)
        expect(said).to_be_empty()
    page.wait_for_url("**/quorum?n=3&w=2&r=2&fit=own**")


@pytest.mark.slow
def test_everybody_can_use_it(known: Page) -> None:
    """Also when it draws more replicas, one of them crashed."""
    page = known
    page.get_by_role("slider", name="replicas of a key").fill("5")
    page.locator("[data-node='2']").click()
    expect(page.locator(".q-node.down")).to_have_count(1)
    page.wait_for_selector(COMPUTED)
    check_looks(page, (WIDE, "light"), (PROJECTOR, "dark"), (PHONE, "dark"))


@pytest.mark.slow
def test_a_link_that_cannot_be_says_so_and_opens_all_the_same(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=7&p=2", locale="zh-CN")
    expect(page.locator("#wrong-w")).to_contain_text("W 不能是“7”")
    expect(page.locator("#wrong-p")).to_contain_text("“2”不是有效的概率")


@pytest.mark.slow
def test_the_published_table_is_computed_while_one_looks(open_page: OpenPage) -> None:
    page = open_page("/quorum/table", ready=False, locale="zh-CN", size=PHONE)
    page.wait_for_selector('tr[data-trials="100000"]')
    expect(page.locator("tr[data-fit=lnkd-ssd] .q-error").first).to_have_text(re.compile(r"[✓≈] [−+]\d"))
    expect(page.locator("#progress")).to_contain_text("共 20 行，已算出")
    assert page.evaluate("document.documentElement.scrollWidth") <= PHONE[0]
    assert barriers(page, ignoring=()) == []


def samples(page: Page, count: int) -> None:
    page.wait_for_function(
        "count => Number(document.getElementById('q-live').dataset.samples) > count",
        arg=count,
        timeout=2 * PATIENCE_MS,
    )


@pytest.mark.slow
def test_numbers_are_tried_out_on_a_running_store(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=1&r=1")
    where = page.locator("#q-where")
    expect(where).to_have_value("live")  # unless somebody wants another
    where.select_option("")
    page.get_by_role("button", name="Run it").click()
    page.wait_for_selector("#q-stage .node")
    page.locator("[data-rate]").select_option("30")  # at the full rate, a page on a busy machine falls behind
    samples(page, 60)
    expect(page.locator("#q-live-charts .q-measured").first).to_be_attached()
    page.get_by_role("button", name="Write, and read at once").click()
    expect(page.locator(".q-latest li")).to_have_count(2)
    expect(page.locator(".q-latest li").last).to_contain_text("1 written: 1 of 1 has it")
    page.get_by_role("slider", name="must store a write").fill("3")
    page.locator("#q-picture [data-node='2']").click()
    page.locator("#q-stage").scroll_into_view_if_needed()  # it is not drawn where nobody sees it
    expect(page.locator("#q-live .node.crashed")).to_have_count(1)
    expect(page.locator("#q-live-charts")).to_contain_text("Too few replicas are up")
    page.get_by_role("button", name="n2: crashed").click()
    samples(page, 20)
    expect(page.locator("[data-figure=live-stale]")).to_have_text("0 %")
    page.get_by_role("slider", name="replicas of a key").fill("4")
    expect(page.locator("#q-live")).to_contain_text("differ from the calculator")
    assert barriers(page, ignoring=(), context="#q-live") == []  # the others are there without a store, too
    page.get_by_role("button", name="Stop").click()
    expect(page.get_by_role("button", name="Run it")).to_be_visible()


@pytest.mark.slow
def test_levels_that_are_set_without_a_connection_reach_the_store(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=1&r=1&room=")
    page.evaluate(
        """() => {
          const {send} = WebSocket.prototype;
          WebSocket.prototype.send = function (text) {
            if (window.cut || !text.includes('levels 3 1')) return send.call(this, text);
            window.cut = true;
            this.close();
          };
        }"""
    )
    page.get_by_role("button", name="Run it").click()
    page.locator("[data-rate]").select_option("30")
    page.wait_for_function("() => parseFloat(document.querySelector('[data-figure=live-stale]').textContent)")
    page.get_by_role("slider", name="must store a write").fill("3")
    page.wait_for_function(
        """() => document.getElementById('q-live').dataset.samples > 30
          && document.querySelector('[data-figure=live-stale]').textContent === '0 %'"""
    )


@pytest.mark.slow
def test_a_crash_is_noticed_by_a_page_that_has_fallen_behind(open_page: OpenPage, served: Served) -> None:
    """Such a page gets the present state in place of the events that it has missed."""
    page = calculator(open_page, "?n=3&w=3&r=1&room=")
    before = set(served.hub.rooms)
    page.get_by_role("button", name="Run it").click()
    samples(page, 5)
    (room,) = (served.hub.rooms[id] for id in served.hub.rooms.keys() - before)
    branch = room.tree.current

    def crash_unseen() -> None:
        (viewer,) = branch.watchers.values()
        viewer.is_behind = True
        branch.timeline.execute(parse("crash n2"))
        viewer.is_behind = False
        viewer.push(branch.snapshot_message())

    served.inside(crash_unseen)
    expect(page.locator("#q-live-charts")).to_contain_text("Too few replicas are up")


@pytest.mark.slow
def test_numbers_are_tried_out_on_the_machines_of_another_room(open_page: OpenPage, served: Served) -> None:
    """Raft runs there, too. Delays and N are the room's. When the page is left, so have its clients."""
    room = Room(served, services=["raft", "quorum"], nodes=5, speed=0.5)
    cluster = served.hub.rooms[room.id].tree.current.timeline.sim.cluster
    page = calculator(open_page, f"?room={room.id}&n=5&w=1&r=1")
    key = f"quorumscope.driver.{room.id}"
    page.evaluate("([key, token]) => localStorage.setItem(key, token)", [key, room.token])
    page.get_by_role("button", name="Run it").click()
    expect(page.locator(".q-place")).to_contain_text("has N = 3, so this runs in a new room with N = 5")
    expect(page.locator(".q-nodes tr")).to_have_count(5)
    expect(page.get_by_role("slider", name="replicas of a key")).to_have_value("5")
    page.get_by_role("button", name="Run N = 3 there").click()
    expect(page.locator(".q-place")).to_have_text("N = 3, on the shared cluster.")
    samples(page, 5)
    expect(page.get_by_role("slider", name="replicas of a key")).to_have_value("3")
    page.locator("[data-rate]").select_option("30")  # of three clients, each of which writes and reads
    wait_for(lambda: probes(cluster) == {200_000})
    page.locator("[data-rate]").select_option("0")
    wait_for(lambda: probes(cluster) == {0})
    page.get_by_role("button", name="n2: crashed").click()
    expect(page.locator("#q-picture .q-node.down")).to_have_count(1)
    wait_for(lambda: cluster.machines["n2"].status == "crashed")
    room.command("restart n2")  # somebody else, in the room
    expect(page.locator("#q-picture .q-node.down")).to_have_count(0)
    expect(page.locator("[data-figure=live-stale]")).to_have_text("0 %")
    page.locator("[data-fitted]").check()
    page.wait_for_function(
        "() => parseFloat(document.querySelector('[data-figure=live-stale]').textContent) > 2",
        timeout=2 * PATIENCE_MS,
    )
    assert sum(name.startswith("q") for name in cluster.machines) >= 3
    page.goto("about:blank")
    wait_for(lambda: not any(name.startswith("q") for name in cluster.machines))
    again = dict.fromkeys(("StoreRequest", "Stored", "FetchRequest", "Fetched"), "15ms..25ms")
    wait_for(lambda: cluster.network.links["n4"]["n1"].describe()["delays"] == again)


@pytest.mark.slow
@pytest.mark.parametrize("has_copy", [True, False])
def test_a_viewers_store_runs_on_the_viewers_own_copy(
    open_page: OpenPage, served: Served, has_copy: bool
) -> None:
    room = Room(served, services=["raft", "quorum"], nodes=5, speed=0.5)
    page = open_page(room.viewer, script=QUIET)
    if has_copy:
        page.get_by_role("button", name="Start over").click()
        expect(page.locator(".own-copy")).to_be_visible()
    page.goto(f"{served.address}/quorum?room={room.id}")
    page.get_by_role("button", name="Run it").click()
    expect(page.locator(".q-place")).to_have_text("N = 3, on your own copy of the cluster.")
    samples(page, 1)
    shared, own = served.hub.rooms[room.id].tree
    assert [any(name.startswith("q") for name in it.cluster.machines) for it in (shared, own)] == [
        False,
        True,
    ]
    expect(page.locator("#q-stage")).not_to_contain_text("not a replica of")
    with page.expect_popup() as opened:
        page.get_by_role("link", name="Open the room").click()
    expect(opened.value.locator(".chip.own-copy, .chip.back").locator("visible=true")).to_have_count(1)


def probes(cluster: Cluster) -> set[int]:
    """How often those clients write that write again and again."""
    states = [process.state for machine in list(cluster.machines.values()) for process in machine.processes]
    return {state.probe.every for state in states if getattr(state, "probe", None)}


def wait_for(true: Callable[[], bool]) -> None:
    end = time.monotonic() + PATIENCE_MS / 1000
    while not true():
        assert time.monotonic() < end
        time.sleep(0.05)


@pytest.mark.slow
def test_a_stale_read_is_found_and_played(open_page: OpenPage) -> None:
    page = calculator(open_page, "?n=3&w=1&r=1")
    page.get_by_role("button", name="a stale read").click()
    expect(page.locator(".q-result")).to_contain_text("R = 1. It takes only 2 requests and deliveries")
    page.get_by_role("button", name="Majority").click()
    page.get_by_role("button", name="a stale read").click()
    expect(page.locator(".q-result")).to_contain_text("No example exists for N = 3, W = 2, R = 2")
    page.get_by_role("button", name="although R + W > N").click()
    page.get_by_role("button", name="Watch it").click()
    page.wait_for_url("**/rooms/**")
    page.wait_for_selector(".ready .node")
