"""The words on messages in stills of a real run."""

import json
import re
import subprocess
from functools import cache
from itertools import combinations
from math import hypot
from pathlib import Path
from xml.etree.ElementTree import fromstring

import pytest

from app.pictures.picture import Moment, Size, drawing
from app.sim.previews import full_run
from app.sim.scenario import load_scenario
from app.texts import catalogue
from tests.node import NODE
from tests.sweeping import sampled

pytestmark = pytest.mark.ci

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
    root = fromstring(drawing(Moment(run(), seq, "raft", time, details=True), lang, Size()).svg)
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


def scenario_of(service, *commands, nodes=5):
    steps = "".join(f'[[step]]\nafter = "{after}ms"\ndo = {json.dumps(do)}\n' for after, do in commands)
    text = f'protocols = ["{service}"]\nnodes = {nodes}\nclients = 1\nseed = 1\n{steps}'
    return json.loads(full_run(load_scenario(text, "pills").config))


def stills(recording, service, times):
    """Each moment on a laptop, on a phone and with the board alone."""
    asked = {"run": recording, "service": service, "texts": dict(catalogue("en")), "times": times}
    script = Path(__file__).with_name("judge") / "stills.js"
    done = subprocess.run(
        [NODE, script], input=json.dumps(asked).encode(), stdout=subprocess.PIPE, check=True
    )
    return [fromstring(svg) for svg in json.loads(done.stdout)]


def of_class(root, name):
    return [el for el in root.iter() if name in el.get("class", "").split()]


def origin_of(group):
    return [float(n) for n in re.findall(r"[-\d.]+", group.get("transform", "0 0"))]


def pills_of(root):
    """As (left, top, right, bottom). A pill's own rectangle is the one with a solid edge."""
    rects = [
        r
        for r in of_class(root, "still-messages")[0].iter("rect")
        if r.get("stroke") and r.get("fill") != "none"
    ]
    sides = [[float(r.get(name)) for name in ("x", "y", "width", "height")] for r in rects]
    return [(x, y, x + w, y + h) for x, y, w, h in sides]


def labels_of(root):
    """The least that their letters cover."""
    for group in (g for name in ("label", "client", "side-words") for g in of_class(root, name)):
        dx, dy = origin_of(group)
        for text in (t for t in group.iter("text") if t.text and t.get("x")):
            size = float(text.get("font-size"))
            wide = 0.45 * size * len(text.text)
            left = dx + float(text.get("x")) - wide * {"start": 0, "end": 1}.get(text.get("text-anchor"), 0.5)
            middle = dy + float(text.get("y"))
            yield left, middle - size / 2, left + wide, middle + size / 2


def overlap(a, b):
    return a[0] < b[2] and b[0] < a[2] and a[1] < b[3] and b[1] < a[3]


def covers_a_disc(pill, root):
    discs = [
        (*origin_of(g), float(of_class(g, "body")[0].get("r")))
        for name in ("node", "client")
        for g in of_class(root, name)
    ]
    return any(
        hypot(max(pill[0] - x, 0, x - pill[2]), max(pill[1] - y, 0, y - pill[3])) < r for x, y, r in discs
    )


def says_something(send):
    _, kind, fields, *_ = send[6]
    quiet = ("Ping", "Heartbeat", "AppendEntriesReply", "KeepAlive", "Alive")
    return kind not in quiet and fields.get("entries") != []


REQUESTS = {
    **dict.fromkeys(["raft", "zab", "multi-paxos", "quorum"], "request c1 put x 1"),
    **dict.fromkeys(["2pc", "3pc"], "request c1 transfer 1000 at n1"),
    "paxos": "request c1 propose red",
    "zookeeper": "tell c1 zk 'create /app hello'",
}


@pytest.mark.parametrize("service", sampled(list(REQUESTS), ["raft"]))
def test_pills_cover_nothing_when_they_have_just_left_and_in_a_partition(service):
    recording = scenario_of(service, (700, REQUESTS[service]), (50, "partition n1 n2 | n3 n4 n5"), (700, []))
    sent = sorted(
        {e[1] for e in recording["events"] if e[2] == "send" and e[1] >= 700_000 and says_something(e)}
    )
    times = [time + 9000 * (i % 2) for i, time in enumerate(sent[:: len(sent) // 8 + 1])]
    seen = 0
    for root in stills(recording, service, times):
        pills = pills_of(root)
        seen += len(pills)
        assert not any(overlap(a, b) for a, b in combinations(pills, 2))
        assert not any(overlap(pill, label) for pill in pills for label in labels_of(root))
        assert not any(covers_a_disc(pill, root) for pill in pills)
    assert seen > 5


def test_what_is_sent_again_and_again_to_a_crashed_node_is_quiet():
    recording = scenario_of("raft", (1, "crash n3"), (900, []), nodes=3)
    times = [
        e[1] for e in recording["events"] if e[2] == "send" and e[6][0] == "n3" and e[6][2].get("entries")
    ]
    first_time, again = (
        of_class(stills(recording, "raft", [t + 1000])[0], "still-messages")[0] for t in (times[0], times[-1])
    )
    assert words_of(first_time).count("store no-op") == 2
    assert not words_of(again)
