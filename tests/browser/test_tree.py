"""ZooKeeper's tab: the tree as the picture, as the explorer, and with somebody's own program."""

from __future__ import annotations

import re
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Locator, Page, expect

from tests.browser.conftest import OpenPage
from tests.browser.pages import barriers
from tests.browser.sizes import LAPTOP, PHONE
from tests.people.controls import large_button
from tests.people.hands import STEP_PACE, Hands
from tests.people.held import on_lesson
from tests.people.moves import address_of
from tests.people.rooms import Room, room_at
from tests.serving import Served
from tests.zookeeper.live import live

TREE = "?show=zookeeper&picture=tree"
GUIDE = Path(__file__).parents[2] / "docs" / "zookeeper.md"


def znode(page: Page, path: str) -> Locator:
    return page.locator(f'.zt-znode[data-path="{path}"]')


def forgetful_room(served: Served, ms: int, playing: bool) -> Room:
    """The logs have lost /old before the page comes."""
    lines = ["create /old kept", *["set / x"] * 8]
    script = [{"at": "600ms", "do": [f"tell c1 zk '{line}'" for line in lines]}]
    options = {"zookeeper": {"snapshotEvery": 2, "committedLog": 2}}
    return room_at(
        served, ms, playing=playing, services=["zookeeper"], nodes=3, script=script, options=options
    )


def test_a_visitor_types_opens_a_znode_and_sees_how_the_servers_agreed(
    open_page: OpenPage, served: Served
) -> None:
    page = open_page(forgetful_room(served, 2500, playing=True).viewer, LAPTOP)
    expect(page.locator(".to-summary")).to_have_attribute("href", "/topics/zab")
    page.locator(".lens-tabs").get_by_role("button", name="Znodes").click()
    expect(page.locator(".to-summary")).to_have_attribute("href", "/topics/zookeeper")
    expect(znode(page, "/old")).to_contain_text("kept")
    page.locator('[data-opens="shell"]').click()
    for line, shape in (
        ("create -e /mine", ".zt-owns"),
        ("get -w /old", ".zt-eye"),
        ("set /old new", ".zt-notice"),
    ):
        page.locator("#z-line").fill(line)
        page.locator("#z-line").press("Enter")
        expect(page.locator(shape)).to_have_count(1)
    page.locator('.zt-item[data-path="/old"]').click()
    expect(page.locator(".z-card .z-data")).to_have_text("new")
    assert barriers(page) == []
    page.locator(".zt-agreed").click()
    expect(page.locator(".caption-words")).to_contain_text("PROPOSAL")
    expect(znode(page, "/old")).to_contain_text("new")


@pytest.mark.slow
def test_the_guides_program_queues_and_a_killed_holder_hands_over(browser: Browser) -> None:
    [program] = re.findall(r"```python\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    with live(speed=0.02) as room, ExitStack() as stack:
        host, port = room.served.zookeeper["n1"]
        program, count = re.subn(r'"127\.0\.0\.1:2181[^"]*"', f'"{host}:{port}"', program)
        assert count == 1
        page = stack.enter_context(browser.new_page())
        page.goto(f"{room.served.address}/live{TREE}")
        workers = []
        for number in (1, 2, 3):
            workers.append(
                stack.enter_context(subprocess.Popen([sys.executable, "-c", program], stdin=subprocess.PIPE))
            )
            stack.callback(workers[-1].kill)
            expect(page.locator(".zt-owns")).to_have_count(number)
        page.reload()
        expect(page.locator(".zt-eye")).to_have_count(2)
        holder, second = (page.locator(".zt-client", has_text=name) for name in ("k1", "k2"))
        expect(holder).to_contain_text("first in /jobs")
        expect(second).to_contain_text("no. 2 in /jobs")
        workers[0].kill()
        expect(holder).to_contain_text("expires in")
        expect(second).to_contain_text("first in /jobs")
        expect(page.locator(".caption-words")).to_contain_text("and notified k2")
        expect(page.locator(".zt-notice")).to_have_count(1)
        expect(page.locator(".zt-key, .zt-fault")).to_have_count(
            0
        )  # no server knows of a lock, or of a crash


@pytest.mark.slow
@pytest.mark.parametrize(
    ("query", "tab"), [("show=zookeeper", "ZAB"), ("show=zookeeper&open=sheet", "Znodes")]
)
def test_released_links_open_what_they_meant(open_page: OpenPage, query: str, tab: str) -> None:
    expect(open_page(f"/live?{query}", LAPTOP).locator(".lens-tab.on")).to_have_text(tab)


@pytest.mark.slow
def test_a_challenge_is_told_in_the_trees_sentences(open_page: OpenPage, served: Served) -> None:
    page = open_page(address_of(served, "zk-lock/past"), LAPTOP)
    expect(page.locator(".lm")).to_have_attribute("data-state", "open")
    page.locator('[data-move="c4"]').click()
    expect(page.locator(".caption-words")).to_contain_text("ZooKeeper deletes its ephemeral znode")


@pytest.mark.slow
def test_a_text_page_and_a_topics_player_draw_the_tree(open_page: OpenPage) -> None:
    expect(znode(open_page("/lessons/zk-znodes/text", ready=False), "/app").first).to_be_attached()
    page = open_page("/topics/zookeeper", ready=False)
    page.locator('[data-play="zookeeper-ephemerals-stay"][aria-haspopup]').click()
    expect(znode(page, "/master")).to_be_visible()


@pytest.mark.slow
def test_an_exported_file_has_the_znodes_that_the_logs_have_lost(
    open_page: OpenPage, served: Served, tmp_path: Path
) -> None:
    page = open_page(forgetful_room(served, 6000, playing=False).viewer + TREE, LAPTOP)
    expect(znode(page, "/old")).to_be_visible()
    page.evaluate("quorumscopeModules.get('js/room/room.js').context.dialogs.exports()")
    with page.expect_download() as saved:
        page.get_by_role("button", name="Download the file").click()
    saved.value.save_as(tmp_path / "run.html")
    page.goto((tmp_path / "run.html").as_uri())
    expect(znode(page, "/old")).to_contain_text("kept")


@pytest.mark.slow
def test_a_solution_is_played_on_the_tree(open_page: OpenPage) -> None:
    page = open_page("/embed/?lesson=zk-lock&solution=past", LAPTOP)
    expect(znode(page, "/lock")).to_be_visible()
    expect(page.locator(".caption-words")).to_contain_text("ZooKeeper deletes its ephemeral znode")


@pytest.mark.slow
def test_a_phone_lists_the_znodes_above_the_shells(open_page: OpenPage) -> None:
    page = open_page("/lessons/zk-stale#slow", PHONE)
    expect(page.locator(".zt-list b", has_text="/a")).to_be_visible()


@pytest.mark.slow
def test_three_shells_fit_on_a_wall(open_page: OpenPage, served: Served) -> None:
    held = on_lesson(open_page, served, "zk-group", "again")
    wall = held.projector()
    held.lead.keyboard.press("PageDown")
    wall.set_viewport_size({"width": 1366, "height": 768})
    expect(wall.locator(".lt-client")).to_have_count(3)
    for shell in wall.locator(".lt-client:not(.lt-idle)").all():
        expect(shell).to_be_in_viewport(ratio=0.99)


@pytest.mark.slow
def test_a_detour_from_a_lesson_keeps_the_tree(open_page: OpenPage) -> None:
    page = open_page("/lessons/zk-lock#middle", PHONE)
    expect(page.locator(".zt-owned")).to_have_count(5)
    page.get_by_role("button", name="Try it").click()
    expect(page.locator(".zt-search")).to_be_visible()
    page.get_by_role("tree").press("Home")
    page.locator('.zt-client[data-node="c1"] .zt-body').click(force=True)
    expect(page.locator(".caption-words")).to_contain_text("c1 has crashed")
    expect(page.locator(".zt-client")).to_have_count(5)


@pytest.mark.slow
def test_the_ring_seats_the_client_that_a_sentence_names(open_page: OpenPage, served: Served) -> None:
    script = [{"at": "600ms", "do": ["tell c5 zk 'create /a'"]}]
    room = room_at(served, 1500, playing=True, services=["zookeeper"], nodes=3, clients=5, script=script)
    page = open_page(room.driver, LAPTOP)
    page.locator('#stage .node[data-node="n2"]').click()
    expect(page.locator(".caption-words")).to_contain_text("c5 reconnects")
    expect(page.locator('#stage [data-node="c5"]').first).to_be_visible()


@pytest.mark.slow
def test_what_is_typed_while_the_shell_loads_reaches_its_prompt(open_page: OpenPage, served: Served) -> None:
    page = open_page(forgetful_room(served, 2500, playing=True).viewer + TREE, LAPTOP)
    page.locator('[data-opens="shell"]').evaluate("""button => {
        button.click();
        for (const key of [...'get /old', 'Enter', ...'ls /'])
            button.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
    }""")
    expect(page.locator("#z-line")).to_have_value("ls /")
    expect(page.locator(".z-screen")).to_contain_text("kept")
    expect(page.locator("#z-line")).to_be_focused()


@pytest.mark.slow
def test_a_real_client_in_a_visitors_copy_has_no_program_and_can_be_crashed(browser: Browser) -> None:
    with live(live_loopback_drives=False, speed=0.02) as room, browser.new_page() as page:
        holder, waiter = room.client(), room.client()
        holder.create("/mine", ephemeral=True)
        waiter.exists("/mine", watch=print)
        page.goto(f"{room.served.address}/live{TREE}")
        client = page.locator('.zt-client[data-node="k1"]')
        expect(znode(page, "/mine")).to_be_visible()
        page.get_by_role("button", name="Watch a setting").click()
        expect(page.get_by_text("k1, k2 cannot react or reconnect").first).to_be_visible()
        expect(client).to_have_attribute("aria-label", re.compile("no program here"))
        client.press("Enter")
        expect(page.get_by_role("menuitem").first).to_have_text("Crash")
        page.get_by_role("menuitem").first.click()
        expect(page.locator(".caption-words")).to_contain_text("notifies k2", timeout=40_000)
        expect(client).to_have_count(1)
        assert holder.exists("/mine")


def test_the_keys_belong_to_the_story_of_a_button_that_has_gone(open_page: OpenPage) -> None:
    hands = Hands(open_page(f"/live{TREE}", LAPTOP, script=STEP_PACE, motion="reduce"))
    hands.start_over()
    page, told = hands.page, hands.page.locator(".trail-marks .told")
    large_button(page, "tree-queue").click()
    hands.story()
    crash = page.locator('.zt-action[data-action$="crash-holder"]')
    crash.click()
    expect(crash).to_be_hidden()
    hands.begun()
    page.keyboard.press("ArrowRight")
    expect(told).to_have_count(2)
