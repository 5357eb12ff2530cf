"""Before a class begins: its code, its links, and the networks that phones can use."""

import re

import pytest

from app.own_address import Interface
from tests.browser.sizes import PHONE
from tests.limits import report_over
from tests.people.controls import large_button, open_class
from tests.people.desk import button, text, unfold
from tests.people.held import Held, on_plan, on_room
from tests.people.lectures import END
from tests.simulated.expect import expect

CONTROLS = ":is(a, button, input, select, summary, [role=button]):visible"


def test_the_lobby_has_the_code_the_names_the_links_and_begin(open_page, served):
    lead = open_page("/teach", ready=False, motion="reduce")
    lead.locator("#teacher button").first.click()
    lead.locator(".k-desk-lobby").wait_for()
    held = Held(open_page, served, lead)
    wall = held.projector()
    held.phone("<b>Ada</b>")
    expect(lead.locator(".k-names li")).to_have_text(["<b>Ada</b>"])
    expect(lead.locator(".k-code")).to_have_text(held.session.class_facts.code)
    expect(lead.locator(".primary:visible")).to_have_text(["Begin"])
    report_over(12, "controls", lead.locator(CONTROLS).all_inner_texts())
    expect(lead.locator(".k-link input")).to_be_hidden()
    lead.get_by_text("Links and more").click()
    expect(lead.locator(".k-link input:visible")).to_have_value(re.compile("#lead="))
    expect(lead.get_by_label(text("class.invite"))).to_have_value(f"{served.address}/join?id={held.id}")
    expect(lead.get_by_text("Students at home can’t open this address.")).to_be_visible()
    button(lead, "class.invite.copy").click()
    expect(lead.locator(".k-invite .button")).to_have_text(text("class.link.copied"))
    assert lead.clipboard == f"{served.address}/join?id={held.id}"
    manual = lead.get_by_role("link", name=text("class.at.remote.help")).get_attribute("href")
    assert "Running a server for others" in served.http.get(manual).text
    expect(wall.locator(".k-no-way")).to_be_visible()
    held.begin()
    expect(large_button(lead, "crash-leader")).to_be_visible()
    expect(wall.locator(".k-no-way")).to_have_count(0)


def test_a_class_that_was_left_open_keeps_nobody_from_opening_one(open_page, make_room):
    room = make_room()
    first = on_room(open_page, room)
    page = open_page(room.driver)
    open_class(page)
    page.locator(".k-desk-lobby").wait_for()
    assert Held(open_page, room.served, page).session.room is not first.session.room
    assert not first.session.state.ended
    unfold(page, ".k-lobby-more")
    page.get_by_role("heading", name=text("class.link.title")).wait_for()
    assert "#lead=" in page.get_by_label(text("class.link.copy")).input_value()
    button(page, "class.link.done").click()
    assert "lead=" not in page.url, "the token has left the address"
    for key in ("class.at.local", "class.at.remote"):
        expect(page.get_by_text(text(key))).to_be_visible()


@pytest.fixture
def behind_vpn(served, monkeypatch):
    """The addresses are only shown: the server acts as if it listened at both."""
    networks = [Interface("Wi-Fi", "192.168.1.20"), Interface("Ethernet 2", "10.8.0.2")]
    monkeypatch.setattr("app.own_address.interfaces", lambda: networks)
    monkeypatch.setattr("app.own_address.source_address", lambda _: "10.8.0.2")
    served.state.open_hosts = {it.address for it in networks}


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


def test_letting_phones_in_changes_the_addresses_without_a_reload(open_page, served):
    held = on_plan(open_page, served, {"kind": "break", "minutes": 5})
    lead, wall = held.lead, held.projector_beside_lead()
    with lead.answering("/network", 200, json={"address": "http://class.example"}):
        button(lead, "class.network").click()
    expect(wall.locator(".k-address b")).to_have_text("class.example/join")
    expect(lead.locator(".k-top")).to_contain_text("class.example/join")
    assert lead.locator(".k-invite input").input_value().startswith("http://class.example/join?id=")


def test_join_works_again_on_a_page_that_back_has_restored(open_page):
    """An answer without content keeps the page as it is, like the back/forward cache."""
    page = open_page("/join", PHONE, ready=False)
    page.locator("#code").fill("ABCDEF")
    with page.answering("POST /api/join", 200, json={"url": "/elsewhere"}), page.answering("/elsewhere", 204):
        for _ in range(2):
            page.locator("#enter").click()
            expect(page.locator("#enter")).to_be_disabled()
            for event in ("pagehide", "pageshow"):
                page.evaluate(
                    "type => dispatchEvent(Object.assign(new Event(type), {persisted: true}))", event
                )
