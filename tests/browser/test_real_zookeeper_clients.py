"""The tree with real programs: kazoo's clients, at the ports of a server of their own."""

import re
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

from playwright.sync_api import expect

from tests.browser.clock import pass_time
from tests.people.controls import show
from tests.people.hands import take_fresh_copy
from tests.people.znodes import TREE, row
from tests.zookeeper.live import eventually, live

GUIDE = Path(__file__).parents[2] / "docs" / "zookeeper.md"


def the_driver_opens_and_closes_ports(page, served):
    made = served.make(config={"services": ["zookeeper"], "nodes": 3})
    page.goto(f"{served.address}{made['url']}#driver={made['token']}")
    show(page, "ports")
    page.get_by_role("button", name="Open ports").click()
    expect(page.locator(".z-ports tr")).to_have_count(3)
    addresses = served.http.get(f"/api/rooms/{made['id']}/zookeeper").json()["servers"]
    expect(page.locator(".z-code").last).to_contain_text(f"127.0.0.1:{addresses['n1'][1]},")
    page.get_by_role("button", name="Close the ports").click()
    expect(page.get_by_role("button", name="Open ports")).to_be_visible()


def test_a_real_session_keeps_its_name_and_a_copy_says_where_it_is(browser):
    with live(speed=0.02) as room, browser.new_page() as page:
        page.goto(f"{room.served.address}/live{TREE}")
        expect(page.locator(".zt-address")).to_contain_text(f"127.0.0.1:{room.served.zookeeper['n1'][1]}")
        client = room.client(timeout=30.0)
        client.create("/mine", ephemeral=True)
        [name] = room.machines()
        disc = page.locator(".zt-client", has=page.get_by_text(name, exact=True))
        expect(disc).to_be_visible()
        room.do("crash n1", "crash n2", "crash n3")
        eventually(lambda: not client.connected)
        room.do("restart n1", "restart n2", "restart n3")
        eventually(lambda: client.connected)
        assert re.fullmatch(f"{name}[a-z]+", room.machines()[-1])
        page.reload()
        expect(disc).to_be_visible()
        expect(row(page, "/mine")).to_have_accessible_name(re.compile(f"owned by {name}$"))
        page.locator(".zt-copy").select_option("n2")
        take_fresh_copy(page)
        expect(page.locator(".zt-address")).to_have_text("Connect your program…")
        expect(page.locator(".zt-copy")).to_have_value("")
        page.locator(".zt-address").click()
        page.get_by_role("button", name="Go to the shared room").click()
        expect(row(page, "/mine")).to_be_visible()
        page.locator(".start-over").click()
        page.get_by_role("dialog").get_by_role("button", name="Start over").click()
        expect(row(page, "/mine")).to_have_count(0)
        expect(page.locator(".zt-address")).to_contain_text("127.0.0.1")
        the_driver_opens_and_closes_ports(page, room.served)


def in_a_visitors_copy_clients_have_no_program_and_can_be_crashed(page):
    client = page.locator('.zt-client[data-node="k2"]')
    page.get_by_role("button", name="Watch a setting").click()
    expect(page.get_by_text("k2, k3 cannot react or reconnect").first).to_be_visible()
    expect(client).to_have_attribute("aria-label", re.compile("no program here"))
    client.press("Enter")
    expect(page.get_by_role("menuitem").first).to_have_text("Crash")
    page.get_by_role("menuitem").first.click()
    pass_time(page, until=page.locator(".caption-words", has_text="notifies k3"))
    expect(client).to_have_count(1)


def test_the_guides_program_queues_and_a_killed_holder_hands_over(browser):
    [program] = re.findall(r"```python\n(.*?)```", GUIDE.read_text(), re.DOTALL)
    with live(live_loopback_drives=False, speed=0.02) as room, ExitStack() as stack:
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
        expect(page.locator(".zt-key, .zt-fault"), "no server knows of a lock or a crash").to_have_count(0)

        in_a_visitors_copy_clients_have_no_program_and_can_be_crashed(page)
        assert len(room.client().get_children("/jobs")) == 2
