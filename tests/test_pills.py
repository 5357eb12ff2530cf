"""The words on messages in stills of a real run."""

import json
from functools import cache
from xml.etree.ElementTree import fromstring

import pytest

from app.pictures.picture import Moment, Size, drawing
from app.sim.previews import full_run
from app.sim.scenario import load_scenario

SCENARIO = """
protocols = ["raft"]
nodes = 5
clients = 1
seed = 1
[[step]]
after = "400ms"
do = "request c1 put x 1"
[[step]]
after = "400ms"
do = "partition n1 | n2 n3 n4 n5"
[[step]]
after = "400ms"
do = []
"""


@cache
def run():
    return json.loads(full_run(load_scenario(SCENARIO, "pills").config))


def messages_at(time, lang="en"):
    seq = max(event[0] for event in run()["events"] if event[1] <= time)
    root = fromstring(drawing(Moment(run(), seq, "raft", time), lang, Size()).svg)
    return next(g for g in root.iter("g") if g.get("class") == "still-messages")


def words_of(group):
    return " ".join(text.text for text in group.iter("text"))


def first(kind, after_us, message_type=""):
    events = (event for event in run()["events"] if event[2] == kind and event[1] >= after_us)
    return next(event[1] for event in events if not message_type or message_type in event[6])


@pytest.mark.parametrize(
    ("message_type", "english", "chinese"),
    [("RequestVote", "vote for me, term 1", "请投我，任期 1"), ("ClientRequest", "write x=1", "写入 x=1")],
)
def test_a_message_says_what_it_carries(message_type, english, chinese):
    time = first("send", 0, message_type) + 1000
    assert english in words_of(messages_at(time))
    assert chinese in words_of(messages_at(time, "zh")).replace("， ", "，")  # it may have two lines


@pytest.mark.parametrize("message_type", ["AppendEntries", "AppendEntriesReply"])
def test_heartbeats_and_their_replies_are_dots(message_type):
    group = messages_at(first("send", 650_000, message_type) + 1000)
    assert list(group.iter("circle"))
    assert not words_of(group)


def test_a_lost_message_keeps_its_words_and_is_crossed():
    asked = first("send", 800_000, "RequestVote")
    drops = [
        event[1] for event in run()["events"] if event[2] == "drop" and asked < event[1] < asked + 30_000
    ]
    groups = [messages_at(time + 1000) for time in drops]
    crossed = [
        words_of(g)
        for group in groups
        for g in group.iter("g")
        if any(line.get("stroke") == "var(--alarm)" for line in g.iter("polyline"))
    ]
    assert any("vote for me, term 2" in words for words in crossed)
