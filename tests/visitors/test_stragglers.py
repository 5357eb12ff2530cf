"""No server gets data from nowhere: a message that outlives its sender's crash is told."""

from __future__ import annotations

import re
from itertools import product
from random import Random

import pytest

from app.sim.timeline import Timeline
from tests.sweeping import sampled
from tests.visitors.sequences import Experimenter
from tests.visitors.settling import after
from tests.visitors.visitors import Browser

WRITE = "put x 1"
REQUESTS = dict.fromkeys(("raft", "zab", "multi-paxos", "quorum"), WRITE) | {
    "paxos": "propose red",
    "2pc": "transfer 5",
    "3pc": "transfer 5",
}
UNDER_WAY = dict.fromkeys(("raft", "zab", "multi-paxos"), (0.2, 2))
"""The seconds of a short story in which its copies are in flight."""
DATA = {"log", "store", "accepted", "learned"}


def posthumous(line: Timeline) -> set[tuple[str, str]]:
    """Return the sender and receiver of each message that changed data after its sender had crashed.

    Two kinds are left out. A heartbeat only marks an entry that is there as chosen. And if a sender
    restarts in the microsecond in which it sends, a page cannot know which came first."""
    events = {e.seq: e for e in line.events(1, line.head)}
    crashes = [e for e in events.values() if e.kind == "crash"]
    restarts = {(e.node, e.time) for e in events.values() if e.kind == "restart"}

    def is_left_out(sent) -> bool:
        return sent.body[1] == "Heartbeat" or (sent.node, sent.time) in restarts

    return {
        (crash.node, e.node)
        for e in events.values()
        if e.kind == "deliver" and any(change[0] in DATA for change in e.patch)
        if not is_left_out(events[e.body[0]])
        for crash in crashes
        if crash.node == events[e.body[0]].node and e.body[0] < crash.seq < e.seq
    }


def quick_faults(it: Experimenter, rng: Random) -> None:
    """Crash and restart servers, mostly those with a message in flight, without waiting for the stories."""
    senders = sorted({m["src"] for m in it.line.view()["messages"].values()} & set(it.servers))
    for _ in range(rng.randint(2, 5)):
        it.begin(("node.click", rng.choice(senders * 3 + it.servers)))
        it.visitor.look_for(rng.choice((0, 0, 1, 2)))
    it.watch()


@pytest.mark.parametrize(("service", "runs"), sampled([("2pc", 5), *product(REQUESTS, [16])], 1))
def test_data_that_outlives_its_sender_is_told(browser: Browser, service: str, runs: int) -> None:
    untold, count = [], 0
    for seed in range(runs):
        rng = Random(f"{service} {seed}")
        it = after(browser, service, [], nodes=5)
        it.visitor.look_for(0.5)
        it.begin(("client.request", {"client": "c1", "text": REQUESTS[service]}))
        it.visitor.look_for(rng.uniform(*UNDER_WAY.get(service, (1, 7))))
        quick_faults(it, rng)
        for src, dst in posthumous(it.line):
            count += 1
            words = f"What .*{src}.* sent .*{dst}|.*{dst}.* receives? .* that {src} sent before"
            if not any(re.match(words, said) for said in it.visitor.said):
                untold.append((seed, src, dst, it.visitor.given, it.visitor.said))
        assert it.visitor.untrue == {}
    assert count
    assert not untold, "\n".join(map(str, untold))
