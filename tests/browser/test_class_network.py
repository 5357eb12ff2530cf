"""The lobby offers the computer's other addresses, when the one that was guessed belongs to a VPN."""

import pytest
from playwright.sync_api import expect

from app.own_address import Interface
from tests.browser.test_class_experiments import END
from tests.people.held import on_plan


@pytest.fixture
def behind_vpn(served, monkeypatch):
    """The addresses are only shown: the server acts as if it listened at both."""
    networks = [Interface("Wi-Fi", "192.168.1.20"), Interface("Ethernet 2", "10.8.0.2")]
    monkeypatch.setattr("app.own_address.interfaces", lambda: networks)
    monkeypatch.setattr("app.own_address.source_address", lambda _: "10.8.0.2")
    state, settings = served.state, served.state.settings
    state.open_hosts = {it.address for it in networks}
    yield
    state.open_hosts, state.chosen_host, state.settings = set(), "", settings


@pytest.mark.slow
@pytest.mark.usefixtures("behind_vpn")
def test_the_lead_picks_the_network_of_the_phones(open_page, served):
    held = on_plan(open_page, served, END)
    lead, wall = held.lead, held.projector_beside_lead()
    lobby, code = lead.locator(".k-desk-lobby"), wall.locator(".k-qr").first
    expect(lobby).to_contain_text("10.8.0.2")
    before = code.get_attribute("src")
    lead.get_by_text("Phones can’t connect?").click()
    for word in ("WSL", "Hyper-V firewall"):
        expect(lobby).to_contain_text(word)
    wifi = lead.get_by_role("button", name="Wi-Fi · 192.168.1.20")
    wifi.click()
    expect(wifi).to_have_attribute("aria-pressed", "true")
    expect(wall.locator("#class")).to_contain_text("192.168.1.20")
    expect(code).not_to_have_attribute("src", before)
    lead.reload()
    expect(lobby).to_contain_text("192.168.1.20")
