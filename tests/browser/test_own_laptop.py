"""The live room on somebody's own laptop, beside a program of theirs."""

import re

import pytest
from kazoo.client import KazooState
from playwright.sync_api import expect

from app.texts import catalogue
from tests.browser import sizes
from tests.people.hands import take_fresh_copy
from tests.people.held import CONTEXT, PLAYHEAD
from tests.zookeeper.live import eventually, live

TEXTS = catalogue("en", "branched")


@pytest.fixture
def visit(pages):
    opened = []

    def open_it(address, size=sizes.LAPTOP):
        opened.append(pages.take(size, "", "light", "reduce", locale="en-GB"))
        opened[-1].goto(address)
        return opened[-1]

    yield open_it
    for page in opened:
        pages.give_back(page)


def start_over(page):
    page.locator(".ready .start-over").click()


def test_start_over_resets_the_room_after_a_question_but_in_a_copy_leaves_the_znodes(visit):
    with live(speed="1/50") as room:
        zk, states = room.client(), []
        zk.add_listener(states.append)
        zk.create("/mine")
        page = visit(f"{room.served.address}/live?show=znodes")
        start_over(page)
        dialog = page.get_by_role("dialog")
        expect(dialog).to_contain_text(re.compile(r"1 znode .* 1 connected program"))
        dialog.get_by_role("button", name=TEXTS["branched.alone.yes"]).click()
        eventually(lambda: KazooState.LOST in states and zk.connected)
        assert not zk.retry(zk.exists, "/mine")
        zk.retry(zk.create, "/after")
        page.get_by_text("after", exact=True).wait_for()
        expect(page.locator(".own-copy")).to_be_hidden()
        page.locator(".undo").click()
        dialog.get_by_role("button", name=TEXTS["branched.ask.yes"]).click()
        page.get_by_text("mine", exact=True).wait_for()

        take_fresh_copy(page)
        first = page.evaluate(f"{CONTEXT}.store.branch")
        start_over(page)
        page.wait_for_function(f"first => {CONTEXT}.store.branch !== first", arg=first)
        expect(page.locator(".own-copy")).to_be_visible()
        assert room.client().exists("/mine")


def test_a_class_beside_a_program_stays_on_the_teachers_sentence(visit):
    with live(speed="1/50") as room:
        room.client()
        lead = visit(f"{room.served.address}/live")
        lead.locator("body.ready").wait_for()
        lead.evaluate("quorumscopeModules.get('js/room/room.js').context.actions.run('page.class')")
        lead.get_by_role("button", name="Begin", exact=True).click()
        class_id = lead.url.split("/")[4]
        phone = visit(f"{room.served.address}/healthz", sizes.PHONE)
        assert phone.request.post(f"{room.served.address}/api/join", data={"id": class_id, "name": "Ada"}).ok
        phone.goto(f"{room.served.address}/class/{class_id}")
        phone.locator('.node[aria-label*="leader" i]').wait_for()
        lead.locator('.node[aria-label*="leader" i] .body').click()
        for page in (lead, phone):
            expect(page.locator(".caption-words")).to_contain_text("is down")
        eventually(lambda: room.timeline.time > 300_000 + lead.evaluate(f"{PLAYHEAD}.shown.time"))
        expect(phone.locator(".caption-words")).to_contain_text("is down")
        assert phone.evaluate(f"{PLAYHEAD}.shown.time") <= lead.evaluate(f"{PLAYHEAD}.shown.time") + 1
