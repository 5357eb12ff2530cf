"""A driver is asked before a command in the past ends the session of a real client."""

from kazoo.client import KazooState

from app.texts import catalogue
from tests.browser.sizes import WIDE
from tests.zookeeper.live import eventually, live

TEXTS = catalogue("en", "branched")


def test_nothing_changes_until_the_driver_agrees(pages):
    with live(speed="1/50") as room:
        zk, states = room.client(), []
        zk.add_listener(states.append)
        zk.create("/acknowledged")
        page = pages.take(WIDE, "", "light", "reduce", locale="en-GB")
        page.goto(f"{room.served.address}/live")
        node = page.locator('.ready .node[data-node="n2"]')
        node.press("Home")
        page.locator('.node[aria-label*="leader" i]').wait_for(state="detached")
        node.click()
        page.get_by_role("dialog").get_by_role("button", name=TEXTS["branched.ask.no"]).click()
        page.get_by_text(TEXTS["branched.cancelled"]).wait_for()
        assert (len(room.room.tree), states) == (1, [])
        node.click()
        page.get_by_role("button", name=TEXTS["branched.ask.yes"]).click()
        page.locator(".node.crashed").wait_for()
        pages.give_back(page)
        room.served.inside(lambda: setattr(room.room.tree.current, "playing", True))
        eventually(lambda: KazooState.LOST in states)
