"""Every message of each protocol's normal run, one at a time: it comes late, overtaken by others, or
twice, also after a restart.

No law may break by it, and what was asked for is done in the end.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from copy import copy
from dataclasses import dataclass, field, replace
from typing import Any

import pytest

from app.sim.config import ClusterConfig
from app.sim.evaluation import holds
from app.sim.events import Sent
from app.sim.grammar import parse
from app.sim.process import Process
from app.sim.simulation import Simulation
from app.sim.trace import Event
from protocols.actor import Effects
from protocols.client import ClientRequest
from protocols.registry import PROTOCOLS
from tests.sweeping import sampled

LATE = {"30ms": 30_000, "150ms": 150_000, "600ms": 600_000}
"""By so much a message is late: others overtake it; all have gone on; somebody has given up waiting."""
AFTER, AGAIN = 100_000, 300_000
"""So many virtual microseconds are judged after a late message has come, and after one has come again: an
election timeout, for whoever forgot something."""
MORE, PATIENCE = 50_000, 400
"""So much longer, and so many times, may it take until all is done."""
STORM = 20
"""No message may lead to so many times the messages of the normal run."""


Twin = tuple[str, Simulation, int]
"""What was done to one message, the run with it, and how long that is judged at least."""
States = defaultdict[int, list[Any]]
"""The states in which its receiver was when a message came again."""


@dataclass(frozen=True)
class Run:
    """What is done at which millisecond, and what is true in the end."""

    steps: Mapping[int, str]
    done: str
    nodes: int = 3
    clients: int = 1
    options: Mapping[str, Any] = field(default_factory=dict)
    until: int = 600


ADDS = "request c1 add x 1; request c1 add x 1; request c1 get x"
BOTH_LED = Run(
    {0: "timeout n1 election", 60: ADDS, 250: "timeout n2 election", 320: ADDS},
    "c1.answered == 6 and c1.answers[-1].result == '4'",
    until=900,
)
"""Two leaders, one after the other."""
TRANSFERS = Run(
    {
        10: "request c1 transfer 1000 at n1",
        30: "request c2 transfer -200 at n2",
        200: "request c1 transfer 9000 at n1; tell n3 refuse",
        400: "request c2 transfer 300 at n1",
    },
    "c1.answered == 2 and c2.answered == 2",
    clients=2,
)
"""Two at the same time, one that is more than there is, and one that a participant refuses."""

RUNS = {
    "raft": BOTH_LED,
    "multi-paxos": replace(BOTH_LED, until=650),
    "paxos": Run(
        {
            0: "request c1 propose red at n1",
            30: "request c2 propose blue at n2",
            250: "request c1 propose green at n3",
        },
        "c1.answered == 2 and c2.answered == 1",
        clients=2,
    ),
    "2pc": TRANSFERS,
    "3pc": TRANSFERS,
    "tcc": TRANSFERS,
    "saga": TRANSFERS,
    "zab": Run(
        {250: "request c1 add x 1 at n3; request c1 add x 1; request c1 get x"},
        "c1.answered == 3 and c1.answers[-1].result == '2'",
    ),
    "zookeeper": Run(
        {250: "tell c1 zk 'create /a x'", 400: "tell c1 zk 'get -w /a'", 450: "tell c1 zk 'set /a y'"},
        "len(c1.tasks) == 0 and len(c1.queue) == 0",
    ),
    "quorum": Run(
        {0: "request c1 put x 1", 30: "request c2 put x 2", 60: "request c1 get x", 90: "request c2 get x"},
        "c1.answered == 2 and c2.answered == 2",
        clients=2,
        until=300,
    ),
    "snapshot": Run(
        {10: "tell n2 pay n1 100; tell n1 pay n3 200", 20: "tell n1 snapshot", 100: "tell n2 snapshot"},
        "all(len(n.records['1'].open) == 0 for n in nodes)",
        clients=0,
        until=300,
    ),
    "byzantine-generals": Run(
        {10: "request c1 order attack", 200: "request c1 order retreat"},
        "c1.answered == 2",
        nodes=4,
        until=400,
    ),
    "pbft": Run(
        {0: ADDS},
        "c1.answered == 3 and c1.answers[-1].result == '2'",
        nodes=4,
        options={"checkpointEvery": 2},
    ),
    "proof-of-work": Run(
        {
            10: "request c1 pay coin1 ann at n1",
            60: "timeout n3 mine",
            65: "timeout n2 mine",
            150: "timeout n3 mine",
        },
        "c1.answered == 1",
        options={"interval": "400ms"},
    ),
    "hdfs": Run(
        {
            0: "tell n1 transition-to-active",
            220: "request c1 mkdir /a at n1",
            300: "tell n1 transition-to-standby; tell n2 transition-to-active",
            620: "request c1 mkdir /b at n2",
            2000: "tell n2 start-namenode; tell n2 transition-to-active",
        },
        "c1.answered == 2",
        nodes=5,
        until=800,
    ),
    "kafka": Run(
        {800: "request c1 produce x; request c1 produce y; request c1 consume", 900: "tell n2 elect n2"},
        "c1.answered == 3",
        options={"minInsyncReplicas": 2},
        until=1100,
    ),
    "ricart-agrawala": Run(
        {
            10: "tell n1 enter; tell n2 enter",
            100: "tell n3 enter",
            280: "tell n1 enter",
            330: "tell n2 enter",
        },
        "all(n.number == 0 for n in nodes)",
        clients=0,
        options={"pause": "100s"},
    ),
    "broadcast": Run(
        {
            10: "tell n1 say a; tell n1 say b",
            50: "tell n2 say c",
            100: "tell n2 use total; tell n3 use total; tell n2 say d; tell n3 say e",
        },
        "all(n.count == 5 for n in nodes)",
        clients=0,
        options={"order": "causal"},
    ),
}
"""What each protocol does when all goes well."""


def run_of(service: str) -> Run:
    """What is done there; without an entry in RUNS, what a client asks for that works steadily."""
    actor = PROTOCOLS[service].actor
    if service in RUNS:
        return RUNS[service]
    assert ClientRequest in actor.messages, (
        f"{service} needs an entry in RUNS: what is asked for, and what follows"
    )
    asked = [actor.workload(number) for number in (1, 2)]
    texts = [" ".join(filter(None, ("request c1", c.op, c.key, c.value))) for c in asked]
    return Run({250: "; ".join(texts)}, "c1.answered == 2")


def begun(service: str) -> Simulation:
    run = run_of(service)
    steps = [{"at": f"{at}ms", "do": do.split("; ")} for at, do in run.steps.items()]
    values = {
        "services": [service], "nodes": run.nodes, "clients": run.clients, "options": {service: run.options},
        "seed": 7, "script": steps,
    }  # fmt: skip
    return Simulation(ClusterConfig.model_validate(values))


def trouble(sim: Simulation, run: Run, most: int, at_least: int = 0) -> str:
    """Let it run to its end, and for so long; gives the laws that broke, what was not done, or nothing."""
    limit, end = sim.seq + most, max(run.until * 1000, sim.now + at_least)
    for _ in range(PATIENCE):
        sim.advance(end, limit - sim.seq)
        if broken := [law for law, seq in sim.cluster.broken.items() if seq]:
            return ", ".join(broken)
        if holds(run.done, sim.cluster, sim.counts):
            return ""
        end += MORE
    return "a storm of messages" if sim.seq >= limit else "something was never done"


def schedules(sim: Simulation, until: int) -> Iterator[Twin]:
    """The normal run with one message late, or doubled, for every message and every such moment."""
    sent: dict[int, Event] = {}
    heard: dict[tuple[str, str], dict[tuple[str, str], Event]] = {}
    tried: States = defaultdict(list)
    going = True
    while going:
        events = sim.take()
        sent |= {event.seq: event for event in events if event.kind == "send"}
        yield from late(sim, [event for event in events if event.seq in sim.cluster.in_flight])
        for event in events:
            if event.kind in ("deliver", "timeout"):
                before = heard.setdefault((event.node, event.service), {})
                for message in before.values():
                    yield from again(sim, message, tried)
                if event.kind == "deliver":
                    message = sent[event.body[0]]
                    before.setdefault((message.node, repr(message.body[2])), message)
        going = sim.step(until)


def late(sim: Simulation, sent: list[Event]) -> Iterator[Twin]:
    """These have just been sent: one takes longer, or all of a kind."""
    kinds = Counter(f"{event.body[1]} {event.node} -> *" for event in sent)
    for which in [*(f"#{event.seq}" for event in sent), *(kind for kind, n in kinds.items() if n > 1)]:
        for by, lasts in LATE.items():
            twin = sim.copy()
            twin.execute(parse(command := f"delay {which} {by}"))
            yield f"event {sim.seq}: {command}", twin, lasts + AFTER


def again(sim: Simulation, sent: Event, tried: States) -> Iterator[Twin]:
    """The message was delivered some time ago, and comes a second time now; or so late that its receiver
    has restarted, and forgotten what was not on its disk."""
    to = Sent(*sent.body)
    how = f"event {sim.seq}: #{sent.seq}, {to.type} {sent.node} -> {to.dst}, comes again"
    if matters(sim, sent, tried):
        yield how, repeated(sim.copy(), sent), AGAIN
    receiver = receiver_of(sim, sent)
    if receiver.actor.crashes and not receiver.machine.is_client:
        twin = sim.copy()
        twin.execute(parse(f"crash {to.dst}"))
        twin.execute(parse(f"restart {to.dst}"))
        if matters(twin, sent, tried):
            yield f"{how} after a restart", repeated(twin, sent), AGAIN


def matters(sim: Simulation, sent: Event, tried: States) -> bool:
    """Whether it would change anything, and has not come to its receiver in the same state before."""
    receiver, message = receiver_of(sim, sent), Sent(*sent.body).fields
    if receiver.state in tried[sent.seq]:
        return False
    tried[sent.seq].append(copy(receiver.state))
    state, out = copy(receiver.state), Effects(sim.now)
    receiver.handlers[type(message)](state, sent.node, message, out)
    return state != receiver.state or bool(out.outbox or out.timers)


def repeated(sim: Simulation, sent: Event) -> Simulation:
    to = Sent(*sent.body)
    sim.cluster.send(sender_of(sim, sent), to.dst, to.fields, 0, copy_of=sent.seq)
    sim.execute(parse(f"deliver #{sim.seq}"))
    return sim


def sender_of(sim: Simulation, sent: Event) -> Process:
    return next(p for p in sim.cluster.processes if (p.node, p.service) == (sent.node, sent.service))


def receiver_of(sim: Simulation, sent: Event) -> Process:
    return sim.cluster.processes[sender_of(sim, sent).targets[sent.body[0]]]


@pytest.mark.parametrize("service", sampled(PROTOCOLS, ["2pc", "paxos"]))
def test_one_late_or_doubled_message_does_no_harm(service: str) -> None:
    run = run_of(service)
    normal = begun(service)
    assert not trouble(normal, run, 100_000)
    found = {}
    for how, sim, lasts in schedules(begun(service), run.until * 1000):
        if wrong := trouble(sim, run, STORM * normal.seq, lasts):
            found.setdefault(wrong, how)
    assert not found
