"""Rooms and classes with a university's cookies, and on a network that lets a socket wait for ever."""

import pytest
from playwright.sync_api import expect

from tests.people.held import CONTEXT, on_plan

LESSON = {"kind": "lesson", "minutes": 5, "lesson": "raft-election"}
HANGING = """window.WebSocket = class {
  static CONNECTING = 0; static OPEN = 1; static CLOSED = 3;
  readyState = 0;
  close() {}
};"""


def test_sockets_open_with_60_kilobytes_of_cookies(open_page, served):
    held = on_plan(open_page, served, LESSON)
    phone = held.phone("Ada")
    cookies = [{"name": f"c{n}", "value": "x" * 400, "url": served.address} for n in range(150)]
    phone.context.add_cookies(cookies)
    with (
        phone.expect_websocket(lambda it: "/rooms/" in it.url) as room,
        phone.expect_websocket(lambda it: "/classes/" in it.url) as line,
    ):
        phone.reload()
    phone.wait_for_selector(".ready .node")
    phone.get_by_role("button", name="Raise hand").click()
    expect(held.lead.get_by_role("button", name="Lower the hand")).to_be_attached()
    assert not room.value.is_closed()
    assert not line.value.is_closed()
    assert not phone.evaluate(f"{CONTEXT}.connection.usesHttp")
    phone.context.clear_cookies()


@pytest.mark.slow
def test_sockets_without_an_answer_give_way_to_server_sent_events(open_page, served):
    held = on_plan(open_page, served, LESSON)
    phone = held.phone("Ada", script=HANGING)
    phone.wait_for_selector(".ready .node")
    phone.get_by_role("button", name="Raise hand").click()
    expect(held.lead.get_by_role("button", name="Lower the hand")).to_be_attached()
