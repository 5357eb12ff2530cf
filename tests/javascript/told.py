"""What the simulator and the command line say of things that the front end computes, too.

A function for each file of tests.
"""

from __future__ import annotations

import json
import random
import tomllib
from dataclasses import replace
from pathlib import Path
from typing import Any

import msgspec

from app.check.history.check import check
from app.check.history.operation import Operation
from app.learn.lessons.compiled import lesson_as_json
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.words import BOUND, Texts
from app.learn.search.index import other_documents, question_documents, term_documents
from app.quorum.published import PUBLISHED, TOLERANCES
from app.rendering.navigation import ENTRANCES, IN_THE_COURSE
from app.sim.config import ClusterConfig, read_config
from app.sim.delays import NAMES, read_delay
from app.sim.describe import describe_services
from app.sim.expectations import run_scenario
from app.sim.previews import scenario_run
from app.sim.scenario import shipped_scenario
from app.sim.timeline import Timeline, plain_view
from protocols.key_value import Command
from protocols.quorum.ring import preference

COMMANDS = (
    "load c1 40ms",
    "join k1",
    "join k2 on raft",
    "load k1 40ms",
    "hold every AppendEntries n2 -> *",
    "crash n1",
    "partition n1 n2 | n3 n4 n5",
    "pause n4",
    "clock n5 1.5",
    "allow every AppendEntries n2 -> *",
    "restart n1",
    "link n3 -> n4 loss 0.3",
    "resume n4",
    "leave k1",
    "heal",
    "network manual",
    "request c1 add y 2",
    "network auto",
    "link * -> * duplicate 0.3",
    "byzantine n4 silent",
)


def trace() -> Any:
    """A run full of trouble: the view early on and after every command, and the events since."""
    line = Timeline(ClusterConfig.model_validate({"seed": 3, "disk": {"latency": "2ms..4ms"}}))
    line.advance(50_000)
    views = [line.view()]
    for text in COMMANDS:
        line.advance(line.time + 300_000)
        line.execute(text)
        views.append(line.view())
    return {"views": views, "events": line.events(views[0]["seq"] + 1, line.head)}


def situation() -> Any:
    """Recordings in which something is going on, of every protocol."""
    names = """
        10-leader-crash 30-partition 31-even-split 76-snapshot 42-all-uncertain 80-waits-for-a-lock
        50-new-coordinator 30-paxos-duel 20-paxos-adopted-value 20-multi-paxos-holes 20-zab-leader-dies
        10-zk-lock 12-zk-lock-holder-dies 20-nwr-hinted-handoff 30-nwr-siblings 11-nwr-stale-read
        10-hdfs-failover 21-snapshot-no-order 10-mutex-two 10-pow-payment 11-pbft-silent-primary
        2pc-aborts-alone 20-tcc-one-fails
    """
    own = {name: commanded(*it) for name, it in COMMANDED.items()}
    return {name: json.loads(scenario_run(name)) for name in names.split()} | own


ONE_COPY = (
    "request c1 put x 42 at n1", "tell c1 levels 1 2", "hold every StoreRequest n1 -> n2",
    "request c1 put x 43 at n1", "hold every StoreRequest n1 -> n3", "request c1 put x 17 at n1",
)  # fmt: skip
COMMANDED = {
    "crashed-copy": ("quorum", *ONE_COPY, "crash n1"),
    "paused-copy": ("quorum", *ONE_COPY, "pause n1"),
    "siblings-apart": (
        "quorum", "tell c1 levels 1 3", "tell c2 levels 1 3", "partition n1 c1 | n2 n3 c2",
        "request c1 put x 1 at n1", "request c2 put x 2 at n2", "heal",
    ),
    "master-and-lock": (
        "zookeeper", "tell c1 run election-demo /e 9000", "tell c2 run election-demo /e 9000",
        "tell c3 run lock /a 9000", "tell c4 run lock /b 9000",
    ),
    "readers": (
        "zookeeper", "tell c1 run read-lock /r 9000", "tell c2 run read-lock /r 9000",
        "tell c3 run write-lock /r 9000",
    ),
    "no-lock": (
        "zookeeper", "tell c1 run server /blocks", "tell c2 zk 'create -e /a'", "tell c2 zk 'get -w /a'",
    ),
}  # fmt: skip


def commanded(service: str, *commands: str) -> Any:
    """A run of three servers that ends after these commands, as a recording without events."""
    config = read_config({"services": [service], "nodes": 3, "clients": 4, "seed": 1})
    line = Timeline(config)
    line.advance(800_000)
    for text in commands:
        line.execute(text)
        line.advance(line.time + 700_000)
    return {"services": describe_services(config), "view": line.view(), "events": []}


def counting() -> Any:
    """A leader counts a reply of an earlier term."""
    return json.loads(scenario_run("uses-stale-replies"))


def foundations() -> Any:
    """Runs under load: their events, when each answered operation began and ended, and what still waits."""
    return [tallied(name) for name in ("51-course-three-clients", "52-course-eight-clients")]


def tallied(name: str) -> Any:
    asked: dict[str, int] = {}
    done: list[tuple[int, int]] = []
    for e in run_scenario(shipped_scenario(name).config).events:
        for rule, _ in e.why:
            if rule == "issue":
                asked[e.node] = e.time
            elif rule == "answered":
                done.append((asked.pop(e.node), e.time))
    return {
        "events": json.loads(scenario_run(name))["events"],
        "done": done,
        "waiting": list(asked.values()),
    }


def quorum() -> Any:
    chance = random.Random(3)
    shares = [chance.random() for _ in range(50)] + [1e-9, 1 - 1e-9]
    texts = [*NAMES, *NAMES.values(), "75ms+lnkd-disk", "5ms..15ms", "20%1ms + 80% exp(0.5)", "2ms"]
    nodes = tuple(f"n{i}" for i in range(1, 8))
    keys = [f"key{i}" for i in range(50)] + ["购物车", "", "a" * 40]
    return {
        "shares": shares,
        "distributions": {text: [read_delay(text).quantile(u) for u in shares] for text in texts},
        "published": {
            fit: [[r, w, figures] for (r, w), figures in PUBLISHED[fit].items()]
            for fit in ("lnkd-ssd", "lnkd-disk", "ymmr", "wan")
        },
        "tolerances": TOLERANCES,
        "ring": [{"key": key, "nodes": preference(key, nodes)} for key in keys],
    }


# --- who was lied to ----------------------------------------------------------------------------------------


def cap() -> Any:
    chance = random.Random(5)
    names = ("10-cap-raft", "11-cap-zab", "12-cap-three-pieces", "13-cap-strict", "40-nwr-not-linearizable")
    return {"runs": {name: seen(name) for name in names}, "histories": [judged(chance) for _ in range(400)]}


def seen(name: str) -> Any:
    """A scenario's recording, what it lets clients ask, and what reads of the quorum store were answered."""
    config = shipped_scenario(name).config
    asked: list[list[str]] = []
    for text in [text for step in config.script for text in step.do if text.startswith("request")]:
        _, client, op, _, *rest = text.split()
        asked += [[service, client, op, rest[0] if op == "put" else ""] for service in config.services]
    events = run_scenario(config).events
    answered = [d for e in events if e.service == "client-quorum" for rule, d in e.why if rule == "answered"]
    results = [d["result"] for d in answered if d["op"].op == "get"]
    return {"recording": json.loads(scenario_run(name)), "asked": asked, "results": results}


def judged(chance: random.Random) -> Any:
    history = register(chance)
    return {
        "operations": history,
        "linearizable": check([operation(o) for o in history]).linearizable,
    }


def register(chance: random.Random) -> list[dict[str, Any]]:
    """Three clients write and read at once; a read returns nothing, or something whose write has begun."""
    moments = iter(range(1000))
    history: list[dict[str, Any]] = []
    open_: dict[str, dict[str, Any]] = {}
    while len(history) < 7 or open_:
        client = chance.choice(["c1", "c2", "c3"])
        if o := open_.pop(client, None):
            o["to"] = next(moments)
            o["outcome"] = "ok"
            if o["op"] == "get":
                begun = [[w["value"]] for w in history if w["op"] == "put"]
                o["results"] = chance.choice([[], *begun[-2:], *begun[-2:]])
        elif len(history) < 7:
            op = chance.choice(["put", "get", "get"])
            history.append(
                {"service": "s", "key": "x", "client": client, "op": op, "value": str(len(history)),
                 "from": next(moments), "to": None, "outcome": "", "results": []}
            )  # fmt: skip
            if op == "get" or chance.random() < 0.8:  # or nobody ever hears of it
                open_[client] = history[-1]
    return history


def operation(o: dict[str, Any]) -> Operation:
    command = Command(o["op"], "x", o["value"] if o["op"] == "put" else "", o["client"], 0)
    result = o["value"] if o["op"] == "put" else next(iter(o["results"]), None)
    return Operation(o["client"], command, o["from"], o["to"], msgspec.UNSET if o["to"] is None else result)


def pending() -> Any:
    return crashed_view("raft", 900)


def spoken() -> Any:
    """A moment of some protocols at which n1 is at work and n2 has crashed."""
    at_work = {"raft": 900, "2pc": 120, "multi-paxos": 400, "proof-of-work": 700}
    return {service: crashed_view(service, time) for service, time in at_work.items()}


def crashed_view(service: str, milliseconds: int) -> Any:
    options = {"raft": {"snapshotEvery": 5}} if service == "raft" else {}
    script = [{"at": "20ms", "do": ["request c1 transfer 1000" if service == "2pc" else "load c1 50ms"]}]
    config = read_config(
        {"services": [service], "clients": 1, "seed": 1, "options": options, "script": script}
    )
    line = Timeline(config)
    line.advance(milliseconds * 1000)
    line.execute("crash n2")
    return {
        "show": service,
        "config": {"seed": 1},
        "services": describe_services(config),
        "view": line.view(),
    }


def narrator() -> Any:
    """A cluster that has a leader, its election, and the latest event, which says nothing."""
    config = read_config({"services": ["raft"], "seed": 1})
    line = Timeline(config)
    line.advance(900_000)
    events = line.events(1, line.head)
    elected = next(e for e in events if any(rule == "become-leader" for rule, _ in e.why))
    silent = next(e for e in reversed(events) if e.kind == "send")
    return {
        "run": {
            "show": "raft",
            "config": {"seed": 1},
            "services": describe_services(config),
            "view": line.view(),
        },
        "events": [elected, silent],
    }


def search() -> dict[str, Any]:
    sets = tomllib.loads((Path(__file__).parent.parent / "learn/search/questions.toml").read_text("utf-8"))
    shelf = Shelf()
    pages = [*ENTRANCES["learn"], *ENTRANCES["live"], *IN_THE_COURSE]
    documents = term_documents(shelf) + question_documents(shelf) + other_documents(shelf, pages)
    return {"documents": documents, "questions": sets["english"] + sets["chinese"]}


def wording() -> Any:
    """Return the steps of some lessons three times: as written, without words, and with suggestive words."""
    suggestive = "timer ring watermark term holder server session version mZxid 1\u00a02\u00a00 定时器 任期"

    def reword(value: Any, words: str) -> Any:
        if isinstance(value, dict):
            return {key: reword(it, words) for key, it in value.items()}
        if isinstance(value, list):
            return [reword(it, words) for it in value]
        marked = (f"[{words}]({it[2]})" if it[2] else f"**{words}**" for it in BOUND.finditer(value or ""))
        return value and words + "".join(marked)

    def steps(run: Any, words: str) -> Any:
        texts = {lang: Texts(**reword(it.model_dump(), words)) for lang, it in run.lesson.texts.items()}
        lesson = replace(run.lesson, texts=texts, is_custom=True)
        return lesson_as_json(replace(run, lesson=lesson))["steps"]

    runs = [Shelf().run(name) for name in ("raft-election", "vector-clocks", "2pc-blocks", "break-lock")]
    return [[lesson_as_json(run)["steps"], steps(run, "…"), steps(run, suggestive)] for run in runs]


def stories() -> Any:
    """Return a calm cluster of Raft, and what follows from each of some commands."""
    config = read_config({"services": ["raft"], "nodes": 3})

    def after(command: str) -> Any:
        line = Timeline(config)
        line.advance(1_000_000)
        view, given = plain_view(line.sim), line.execute(command)
        return {"view": view, "given": given, "later": line.advance(2_000_000), "end": line.time}

    commands = (
        "crash leader",
        "pause leader",
        "hold every RequestVote * -> *",
        "drop every RequestVote n1 -> n2",
        "cut n1 -- n2",
    )
    return {"services": describe_services(config), "runs": {command: after(command) for command in commands}}
