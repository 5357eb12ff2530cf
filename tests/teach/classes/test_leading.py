"""Leading a class from another computer or a phone, by a new private link."""

from __future__ import annotations

import sys
from pathlib import Path

import httpx
import pytest
from websockets.exceptions import ConnectionClosed

from app.own_address import Interface
from tests.serving import PATIENCE, serving
from tests.teach.classes.held import Browser, Class


def test_a_new_private_link_leads_and_the_old_one_ends(tmp_path: Path) -> None:
    """Also after a restart, and the file has neither."""
    with serving(database=str(tmp_path / "db")) as first:
        held = Class(first)
        other, phone = Browser(first), Browser(first)
        assert other.post(f"classes/{held.id}/link", 403)["code"] == "class-lead"
        other.post(f"classes/{held.id}/lead", 204, token=held.token)
        with other.talk(held.id, "lead") as page, other.watch(held.room["id"], "lead") as stage:
            page.hear("lead")
            assert stage.ask("command", text="crash n1")["type"] == "ok"
            made = held.lead.post(f"classes/{held.id}/link")
            for ended in (page, stage):
                with pytest.raises(ConnectionClosed):
                    ended.hear("error")
        assert other.http.get(f"/api/classes/{held.id}/answers.csv").status_code == 403
        assert held.lead.http.get(f"/api/classes/{held.id}/answers.csv").status_code == 200
        assert made["qr"].startswith("data:image/svg+xml")
        way, token = made["url"].split("#lead=")
        assert way == f"{first.address}/class/{held.id}/lead"
    with serving(database=str(tmp_path / "db")) as second:
        phone.http.base_url = second.address
        assert phone.post(f"classes/{held.id}/lead", 403, token=held.token)["code"] == "class-lead"
        phone.post(f"classes/{held.id}/lead", 204, token=token)
        assert phone.http.get(f"/api/classes/{held.id}/answers.csv").status_code == 200
    for file in tmp_path.iterdir():
        assert token.encode() not in file.read_bytes()


@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere the loopback has one address")
def test_the_lead_lets_phones_in_from_the_servers_own_computer(monkeypatch: pytest.MonkeyPatch) -> None:
    """A second address of the loopback stands for the one in the network."""
    networks = [Interface("wlan0", "127.0.0.2")]
    monkeypatch.setattr("app.own_address.interfaces", lambda: networks)
    with serving() as served:
        held = Class(served)
        there = served.address.replace("127.0.0.1", "127.0.0.2")
        with pytest.raises(httpx.ConnectError):
            httpx.get(f"{there}/healthz", timeout=PATIENCE)
        assert Browser(served).post(f"classes/{held.id}/network", 403)["code"] == "class-lead"
        strange = {"X-Forwarded-For": "192.0.2.7"}
        refused = held.lead.http.post(f"/api/classes/{held.id}/network", json={}, headers=strange)
        assert refused.json()["code"] == "network-elsewhere"
        for _ in range(2):  # it is open already the second time
            assert held.lead.post(f"classes/{held.id}/network", 200)["address"] == there
        assert httpx.get(f"{there}/join?id={held.id}", timeout=PATIENCE).status_code == 200
        assert held.lead.post(f"classes/{held.id}/link")["url"].startswith(there)

        networks[0] = Interface("wlan0", "127.0.0.3")  # nobody has let that network in
        assert held.lead.post(f"classes/{held.id}/link")["url"].startswith(served.address)
        there = held.lead.post(f"classes/{held.id}/network", 200)["address"]
        assert "127.0.0.3" in there
        assert httpx.get(f"{there}/join?id={held.id}", timeout=PATIENCE).status_code == 200


@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere the loopback has one address")
def test_the_lead_chooses_another_address_than_a_vpns(monkeypatch: pytest.MonkeyPatch) -> None:
    networks = [Interface("Wi-Fi", "127.0.0.2"), Interface("Ethernet 2", "127.0.0.3")]
    monkeypatch.setattr("app.own_address.interfaces", lambda: networks)
    monkeypatch.setattr("app.own_address.source_address", lambda _: "127.0.0.3")
    with serving() as served:
        held = Class(served)
        route = f"classes/{held.id}/network"
        guessed = held.lead.post(route, 200)
        assert "127.0.0.3" in guessed["address"]
        assert [it["name"] for it in guessed["networks"]] == ["Ethernet 2", "Wi-Fi"]
        assert held.lead.post(route, 422, host="127.0.0.4")["code"] == "network-gone"
        there = held.lead.post(route, 200, host="127.0.0.2")["address"]
        assert "127.0.0.2" in there
        assert httpx.get(f"{there}/join?id={held.id}", timeout=PATIENCE).status_code == 200
        assert held.lead.post(route, 200)["address"] == there
        assert held.lead.post(f"classes/{held.id}/link")["url"].startswith(there)
        assert held.lead.post(route, 200, host="127.0.0.3")["address"] == guessed["address"]
        held.lead.post(route, 200, host="127.0.0.2")
        del networks[0]  # the laptop has left that network
        assert held.lead.post(route, 200)["address"] == guessed["address"]


def test_the_wall_shows_who_comes_until_the_class_begins() -> None:
    with serving() as served:
        held = Class(served)
        ada, eve = held.student("Ada"), held.student("Eve")
        with (
            held.lead.talk(held.id, "lead") as lead,
            Browser(served).talk(held.id, "projector") as wall,
            ada.talk(held.id, "student") as phone,
            eve.talk(held.id, "student"),
        ):
            assert lead.does("release", people=["p1", "p2"])["type"] == "ok"
            while [p["name"] for p in wall.hear("arrived")["people"]] != ["Eve", "Ada"]:
                pass
            assert lead.does("hide", person="p2", on=True)["type"] == "ok"
            while [p["name"] for p in wall.hear("arrived")["people"]] != ["", "Ada"]:
                pass
            assert lead.ask("press", way="next", turn=0)["type"] == "ok"
            wall.until("class", waits=False)
            assert not any(message["type"] == "arrived" for message in phone.seen), "it is for walls"


def test_a_plan_that_begins_with_a_question_asks_it_when_everybody_is_here() -> None:
    question = {"kind": "question", "minutes": 3, "ask": "node", "text": {"en": "Who leads?"}}
    scenario = {"kind": "scenario", "minutes": 5, "toml": 'protocol = "raft"'}
    with serving() as served:
        for first in (question, scenario):
            lead = Browser(served)
            made = lead.post("classes", plan={"version": 1, "title": {"en": "Mine"}, "parts": [first]})
            session = served.classes.get(made["id"])
            assert session.room is not None
            branch = session.room.tree.current
            assert (session.state.waits, session.state.question, branch.playing) == (True, None, False)
            lead.jump(made["id"], 0)
            assert (session.state.waits, branch.playing) == (False, first is scenario)  # a vote stops the run
            assert bool(session.state.question) is (first is question)
            assert session.state.progress is not None
            assert session.state.progress.begun
