"""The site's header: its tabs, its links, its menu, and the addresses of the tabs."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from app.texts import full_catalogue
from tests.browser.conftest import OpenPage
from tests.browser.sizes import LAPTOP

TEXTS = full_catalogue("en")


@pytest.mark.parametrize(
    ("show", "services", "picture"),
    [("zab", ["zookeeper"], ""), ("NWR", ["quorum"], ".playground"), ("Znodes", ["zookeeper"], ".zt"),
     ("2PC,multi paxos", ["2pc", "multi-paxos"], "")],
)  # fmt: skip
def test_an_address_may_name_a_tab_as_it_is_labelled(
    open_page: OpenPage, show: str, services: list[str], picture: str
) -> None:
    page = open_page(f"/live?show={show}", LAPTOP)
    expect(page.locator(picture or ".ring").first).to_be_attached()
    assert [it.get_attribute("data-service") for it in page.locator(".stage-box").all()] == services
    expect(page.locator(".notice.shown")).to_have_count(0)


def test_an_unknown_tab_gets_a_sentence(open_page: OpenPage) -> None:
    page = open_page("/live?show=<b>constructor", LAPTOP)
    sentence = TEXTS["stage.no-such-tab"].format(name="<b>constructor", shown="Raft")
    expect(page.locator(".notice")).to_have_text(sentence)
