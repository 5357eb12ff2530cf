"""An exported picture of the quiet view shows what decides an election: terms, votes, and ZAB's cards."""

import json
from xml.etree.ElementTree import fromstring

import pytest

from app.pictures.picture import Moment, Size, drawing, picture
from app.sim.config import read_config
from app.sim.describe import describe_services
from app.sim.timeline import Timeline, origin_view
from app.sim.trace import encode

pytestmark = pytest.mark.ci
PHONE = Size(390, 450)


def started(service):
    line = Timeline(read_config({"services": [service], "nodes": 5, "clients": 1, "seed": 1}))
    line.advance(1_000_000)
    return line


def states(line):
    nodes = line.view()["nodes"]
    return {name: nodes[name]["services"][line.config.services[0]]["state"] for name in line.config.nodes}


def having(line, role):
    return [name for name, state in states(line).items() if state["role"] == role]


def run_until(line, holds):
    end = line.time + 3_000_000
    while not holds():
        assert line.time < end
        line.advance(line.time + 1000)


def flying(line, kind):
    return [m for m in line.view()["messages"].values() if m["type"] == kind]


def moment(line, **beat):
    config = line.config
    events = line.events(1, line.head)
    run = {"services": describe_services(config), "view": origin_view(config), "events": events}
    plain = {"from": 0, "to": line.time, "key": "beat.raft.race", "params": {}, "subject": [], "message": 0}
    told = plain | {"board": True} | beat if beat else None
    recorded = json.loads(encode(run | {"now": line.time, "speed": config.speed}))
    return Moment(recorded, line.head, config.services[0], line.time, quiet=True, beat=told)


def drawn(line, lang="en", **beat):
    return fromstring(drawing(moment(line, **beat), lang, PHONE, type_px=13).svg)


def of_class(root, name):
    return [it for it in root.iter() if name in it.get("class", "").split()]


def words(element):
    return [it.text for it in element.iter() if it.text]


def labels(root):
    return {it.get("data-label-of"): words(it)[0] for it in of_class(root, "label") if words(it)}


def test_each_leader_has_its_term_at_rest():
    line = started("raft")
    [old] = having(line, "leader")
    line.execute(f"partition {old} | {' '.join(having(line, 'follower'))}")
    run_until(line, lambda: len(having(line, "leader")) == 2)
    terms = {name: states(line)[name]["currentTerm"] for name in having(line, "leader")}
    said = labels(drawn(line))
    assert {name: said[name] for name in terms} == {name: f"term {term}" for name, term in terms.items()}
    assert not set(said) & set(having(line, "follower"))


@pytest.mark.parametrize(("lang", "term", "vote"), [("en", "term", "1 vote"), ("zh", "任期", "1 票")])
def test_a_rival_has_its_votes_and_the_subject_its_slots(lang, term, vote):
    line = started("raft")
    first, rival, *_ = having(line, "follower")
    for name in (first, rival):
        line.execute(f"timeout {name} election")
    number = states(line)[rival]["currentTerm"]
    slots = {"label": "beat.slots.votes", "node": first, "need": 3, "names": [[first, 0]]}
    said = labels(drawn(line, lang, subject=[first], slots=slots))
    assert said[rival] == f"{term} {number} · {vote}"
    assert said[first].endswith(f"{term} {number}")


@pytest.mark.parametrize(("service", "answer"), [("zab", "Ack"), ("raft", "AppendEntriesReply")])
def test_answers_that_the_slots_lack_are_on_their_way(service, answer):
    line = started(service)
    [leader] = having(line, "leading" if service == "zab" else "leader")
    known = len(states(line)[leader]["log"])
    line.execute(f"request c1 put x 1 at {leader}")
    run_until(line, lambda: all(len(state["log"]) > known for state in states(line).values()))
    slots = {"label": "beat.slots.copies", "node": leader, "need": 3, "names": [[leader, 0]]}
    [messages] = of_class(drawn(line, slots=slots), "still-messages")
    dots = [it for it in messages if it.tag.endswith("circle")]
    assert 3 <= len(dots) <= len(flying(line, answer))


def test_a_vote_is_the_same_card_in_its_row_and_as_a_message():
    line = started("zab")
    line.execute("request c1 put x 1 at n5")
    run_until(line, lambda: flying(line, "Proposal"))
    for command in ("crash n5", *(f"drop Proposal n5 -> {name}" for name in ("n1", "n3", "n4"))):
        line.execute(command)
    run_until(line, lambda: states(line)["n4"]["vote"]["leader"] == "n2")
    beat = {
        "subject": ["n4"],
        "message": [m for m in flying(line, "Notification") if m["src"] == "n4"][-1]["id"],
    }
    root = drawn(line, **beat)
    cards = {it.get("data-label-of"): words(it) for it in of_class(root, "zab-card")}
    assert (cards["n2"], cards["n4"]) == (["1", "1.1", "n2"], ["1", "1.1 > 0.0", "n2"])
    assert words(*of_class(root, "still-messages")) == cards["n2"]
    assert labels(root) == {}
    assert ">1.1 &gt; 0.0<" in picture(moment(line, **beat), theme="dark")
