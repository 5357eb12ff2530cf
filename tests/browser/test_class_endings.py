"""However an experiment was shared, a clicker leads through its vote and both endings, and a student's link
tells what the class has seen."""

import json
from pathlib import Path

import pytest
from playwright.sync_api import expect

from app.web.experiment_links import read_experiment
from tests.browser.test_class_experiments import END, caption, forward, press, read_to_the_end
from tests.people.held import PLAYHEAD, on_plan
from tests.serving import wait_until

LINKS = json.loads(Path(__file__).with_name("class-links.json").read_text(encoding="utf-8"))
SLOW_UPLINK = """() => {
  const {send} = WebSocket.prototype;
  WebSocket.prototype.send = function (text) { setTimeout(() => send.call(this, text), 80) };
}"""
"""The desk then has its story before the room has heard of it."""


def case(name, key, ending, other, marks=pytest.mark.slow):
    return pytest.param(name, key, ending, other, marks=marks, id=name)


@pytest.mark.parametrize(
    ("name", "key", "ending", "other"),
    [
        case("raft: marks, shared after the run", "Either", "is lost", "survives", marks=()),
        case("raft: a timer as an action of its own", "Yes", "survives", "is lost"),
        case("raft: the other ending", "Yes", "survives", "is lost"),
        case("zab: the other ending", "No", "is lost", "survives"),
        case("multi-paxos: the large button", "Either", "survives", "is lost"),
        case("paxos: a rival asks the server that has the value", "Yes", "survives", "is lost"),
        case("paxos: the other ending", "No", "is lost", "survives"),
    ],
)
def test_a_clicker_leads_through_the_vote_and_both_endings(open_page, served, name, key, ending, other):
    held = on_plan(open_page, served, {"kind": "experiment", "minutes": 5, "moment": LINKS[name]}, END)
    lead, shared = held.lead, read_experiment(LINKS[name])
    lead.keyboard.press("PageDown")
    read_to_the_end(lead)
    lead.evaluate(SLOW_UPLINK)
    if not name.startswith("paxos"):
        expect(lead.locator(".shelf .tone-stake").first).to_be_visible()
    press(lead, "Let the class predict")
    lead.wait_for_function(f"() => {PLAYHEAD}.roomPlayer.session.isConfirmed")
    expect(lead.locator(".k-count")).to_be_visible()
    press(lead, "Reveal votes")
    read_to_the_end(lead)
    expect(caption(lead)).to_contain_text(ending)
    expect(lead.locator(".k-results .right")).to_contain_text(key)
    press(lead, "Explain why")
    expect(forward(lead)).to_contain_text("What if nobody hears")
    lead.keyboard.press("PageDown")
    read_to_the_end(lead)
    expect(caption(lead)).to_contain_text(other)

    wait_until(lambda: len(held.session.state.watched) == 2)
    first = held.session.state.watched[0]
    ours, authors = (
        it.actions[-1].origin for it in (read_experiment(first.link.partition("#e=")[2]), shared)
    )
    assert first.title["en"] == shared.title
    assert (ours.get("arranged"), ours["actions"]) == (authors.get("arranged"), authors["actions"])
