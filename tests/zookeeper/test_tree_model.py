"""The model behind the picture of the tree follows only the trace. It must hold what the servers hold."""

from __future__ import annotations

import json
import subprocess
from itertools import combinations
from pathlib import Path
from random import Random
from shlex import quote
from typing import Any

import pytest

from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.trace import encode, encode_events
from app.web.ensembles import _look
from app.web.znodes import outline_of
from protocols.registry import client_of
from protocols.zookeeper.shell.commands import COMMANDS
from tests.node import NODE
from tests.rooms.people import make_room
from tests.sweeping import sampled

LINES = [
    "create @ x", "create @ x", "create -e @ y", "create -s -e @ z", "create -c @", "set @ new",
    "delete @", "deleteall @", "get -w @", "ls -w @", "stat -w @", "addWatch @", "addWatch -m PERSISTENT @",
    "removewatches @ -a", "connect n2", f"set @ {'v' * 300}",
]  # fmt: skip
ACL = [{"perms": 31, "scheme": "world", "id": "anyone"}]


class Run:
    """An ensemble that purges its logs early, and what its servers hold after each command."""

    def __init__(self, seed: int = 1) -> None:
        options = {"zookeeper": {"snapshotEvery": 5, "committedLog": 3}}
        config = {"services": ["zookeeper"], "nodes": 3, "clients": 4, "seed": seed, "options": options}
        self.branch = make_room(ClusterConfig.model_validate(config)).tree.current
        self.line = self.branch.timeline
        self.line.advance(1_000_000)
        self.moments = [self.moment("", self.line.head)]

    def moment(self, command: str, since: int) -> Any:
        line = self.line
        events = json.loads(encode_events(line.events(since + 1, line.head))) if command else []
        outline = outline_of(_look(self.branch, line.head), line.passage(1, line.head))
        return json.loads(
            encode({"command": command, "events": events, "view": line.view(), "outline": outline})
        )

    def do(self, *commands: str, ms: int = 600) -> None:
        for text in commands:
            since = self.line.head
            self.line.execute(parse(text), text)
            self.line.advance(self.line.time + 1000 * ms)
            self.moments.append(self.moment(text, since))

    def type(self, client: str, *lines: str, ms: int = 300) -> None:
        self.do(*(f"tell {client} zk {quote(line)}" for line in lines), ms=ms)

    def followed(self, start: int = 0) -> list[Any]:
        """Return the model's reports for a page that comes at this moment, after checking each."""
        first, *later = self.moments[start:]
        told = first | {"side": client_of("zookeeper", ["zookeeper"]), "stretches": later}
        script = Path(__file__).with_name("tree_model.js")
        reports: list[Any] = json.loads(subprocess.check_output([NODE, script], input=encode(told)))
        outlined = [it for tree in first["outline"]["trees"].values() for it in tree]
        withheld = {(it["path"], it["mzxid"]) for it in outlined if it.get("protected")}
        for report, moment in zip(reports, later, strict=True):
            assert report["flaws"] == []
            assert in_order(report["watches"]) == in_order(moment["outline"]["watches"]), moment["command"]
            for name, copy in report["copies"].items():
                state = moment["view"]["nodes"][name]["services"]["zookeeper"]["state"]
                if state["phase"] == "broadcast":
                    held = moment["outline"]["trees"][state["tree"]["digest"]]
                    assert in_order(as_outlined(copy, withheld)) == in_order(as_outlined(held, withheld))
        return reports


def as_outlined(znodes: list[dict[str, Any]], withheld: set[tuple[str, int]]) -> list[dict[str, Any]]:
    """Leave out the data that an outline withholds: now, or when the page came."""
    return [
        it | {"data": ""} if it.get("protected") or (it["path"], it["mzxid"]) in withheld else it
        for it in znodes
    ]


def in_order(rows: list[dict[str, Any]]) -> list[Any]:
    """Without a quota's usage, which is in no transaction, and which the picture does not show."""
    rows = [row | {"data": ""} if row["path"].endswith("/zookeeper_stats") else row for row in rows]
    return sorted(sorted(row.items()) for row in rows)


@pytest.mark.ci
@pytest.mark.parametrize("seed", sampled(range(12), [0]))
def test_trees_and_watches_are_the_servers_own_under_faults(seed: int) -> None:
    run, rng = Run(seed), Random(seed)
    while len(run.moments) < 80:
        client, node = f"c{rng.randint(1, 4)}", f"n{rng.randint(1, 3)}"
        line = rng.choice(LINES).replace("@", rng.choice(("/a", "/a", "/a/b", "/c")))
        others = [
            f"crash {node}",
            f"crash {client}",
            f"isolate {node}",
            f"tell {client} run lock-demo /lock 400",
        ]
        repairs = [f"restart {node}", f"restart {client}", "heal"]
        try:
            run.do(
                rng.choice([f"tell {client} zk {quote(line)}"] * 24 + others + repairs * 6),
                ms=rng.choice((30, 250)),
            )
        except Refused:
            continue
    run.followed()
    run.followed(start=40)


ARGUMENTS = {
    "addauth": ["digest u:p", "nothing x"], "connect": ["n1", "n2"], "printwatches": ["on", "off"],
    "redo": ["1"], "create": ["@ x", "@", "@ x world:anyone:cdwa"], "set": ["@ new"],
    "setAcl": ["@ world:anyone:cdwa", "@ world:anyone:cdrwa"], "get": ["@", "@ watch"],
    "ls2": ["@", "@ watch"],
}  # fmt: skip
VALUES = {"m": ["PERSISTENT", "PERSISTENT_RECURSIVE"], "t": ["200"], "v": ["-1", "0"]}


def every_line() -> list[str]:
    """Each command of the shell: without options, with each, and with each two. `@` is the path."""
    lines = []
    for name, command in COMMANDS.items():
        options = [f"-{flag}" for flag in command.syntax.flags]
        options += [f"-{it} {value}" for it in command.syntax.valued for value in VALUES.get(it, ["2"])]
        for rest in ARGUMENTS.get(name, ["@" if command.syntax.least else ""]):
            lines += [" ".join([name, *some, rest]) for n in range(3) for some in combinations(options, n)]
    return lines


@pytest.mark.ci
@pytest.mark.parametrize(("seed", "most"), sampled([(0, 30), *((seed, None) for seed in range(4))], 1))
def test_trees_and_watches_are_the_servers_own_after_every_command_and_flag(
    seed: int, most: int | None
) -> None:
    rng, lines = Random(seed), every_line()
    rng.shuffle(lines)
    for start in range(0, most or len(lines), 30):
        run = Run(seed)
        run.type("c1", "create /a", "create /a/b", "addWatch /a", "setquota -n 9 /a", ms=900)
        for line in lines[start : start + 30]:
            path = rng.choice(("/a", "/a", "/a/b", "/c"))
            run.type("c1", *(it.replace("@", path) for it in (rng.choice(LINES), line)))
            if line.startswith(("close", "quit", "addauth")):
                run.type("c1", "connect n1")
        run.followed()
        run.followed(start=len(run.moments) // 2)


@pytest.mark.ci
@pytest.mark.parametrize("mode", VALUES["m"])
def test_a_watch_that_stays_goes_when_it_has_left_both_tables(mode: str) -> None:
    run, add = Run(), f"addWatch -m {mode} /a"
    run.type("c1", add, "removewatches /a -d", add, "removewatches /a -c", "removewatches /a -d")
    assert [len(report["watches"]) for report in run.followed()] == [1, 1, 1, 1, 0]
    assert run.followed(start=-2)[-1]["watches"] == []


def test_a_stale_read_and_a_wrong_version_are_facts() -> None:
    run = Run()
    run.type("c1", "create /a old", "set -v 7 /a x")
    run.type("c2", "get /a")
    run.do("hold every Commit n3 -> n2", ms=1)
    run.type("c1", "set /a new", ms=110)
    run.type("c2", "get /a", ms=50)
    facts = [fact for report in run.followed() for fact in report["facts"]]
    assert facts == ["created c1", "refused.version c1", "read c2", "set c1", "stale c2"]


def test_an_ephemeral_of_a_crashed_client_still_names_that_client() -> None:
    run = Run()
    run.type("c1", "create -e /mine")
    run.do("crash c1", "crash n1", ms=50)
    assert [row["client"] for row in run.followed()[-1]["rows"] if row["owner"]] == ["c1"]


def test_recipes_meet_znodes_that_somebody_has_typed() -> None:
    run = Run()
    run.type("c1", "create -e /taken", "create /lock", "create /lock/note")
    run.do("tell c2 run election /taken", "tell c3 run lock-demo /lock")
    assert [report["facts"] for report in run.followed()[-2:]] == [["fails c2"], ["queued c3", "lock c3"]]


def test_a_sleeper_has_a_key_and_no_znode_until_it_learns() -> None:
    run = Run()
    run.do("tell c1 run lock /lock 60000", "tell c2 run lock /lock 60000")
    run.do("pause c1", ms=1500)
    clients = {it["name"]: (it["belief"], it["phase"]) for it in run.followed()[-1]["clients"]}
    assert clients == {"c1": ("lock", "expired"), "c2": ("lock", "")}
    run.do("resume c1", ms=1500)
    assert [it["name"] for it in run.followed()[-1]["clients"] if it["belief"]] == ["c2"]


@pytest.mark.ci
@pytest.mark.parametrize(
    ("watch", "command", "truth", "notified"),
    [
        ("before", "crash c1", "after-expiry", ["c2"]),
        ("before", "crash c2", "one", ["c3"]),
        ("before", "crash c3", "nobody", []),
        ("before", "tell c1 wake", "one", ["c2"]),
        ("parent", "crash c1", "all", ["c2", "c3"]),
    ],
)
def test_a_prediction_comes_true(watch: str, command: str, truth: str, notified: list[str]) -> None:
    run = Run()
    run.do(*(f"tell c{n} run lock-demo /lock 60000 {watch}" for n in (1, 2, 3)))
    run.do(command, ms=1500)
    last = run.followed()[-1]
    assert last["prediction"]["truth"] == f"tree.{truth}"
    assert sorted(fact.split()[1] for fact in last["facts"] if fact.startswith("notified")) == notified


@pytest.mark.ci
@pytest.mark.parametrize("children", sampled([300, 5000], 1))
def test_many_children_a_long_name_and_a_deep_path_are_folded(children: int) -> None:
    run = Run()
    for paths in (
        ["/big", *(f"/big/{n}" for n in range(children))],
        ["/d" * n for n in range(1, 40)],
        ["/" + "长" * 600],
    ):
        creates = [{"op": "create", "path": path, "data": "", "acl": ACL, "flags": 0} for path in paths]
        run.do(f"tell c1 ask {quote(json.dumps({'op': 'multi', 'operations': creates}))}")
    run.type("c1", f"get -w {'/d' * 39}")
    many, _, _, deep = ({row["path"]: row for row in report["rows"]} for report in run.followed())
    assert many["/big"]["folded"] + sum(path.startswith("/big/") for path in many) == children
    assert "/d" * 39 in deep


def crowded() -> Run:
    """Somebody's shell has a znode, and then ten more clients come."""
    run = Run()
    run.type("c1", "create /config x", "create /jobs", "create -e /jobs/mine")
    for number, recipe in enumerate(["subscribe /config"] * 2 + ["lock-demo /lock"] * 8, start=5):
        run.do(f"join c{number}", f"tell c{number} run {recipe} 60000", ms=250)
    return run


@pytest.mark.ci
def test_a_crowd_keeps_the_holder_its_successor_and_ones_own_client() -> None:
    reports = crowded().followed()
    assert {"c1", "c7", "c8", "c14"} <= {row["client"] for row in reports[-1]["rows"]}
    for report in reports:
        drawn = {it["name"] for it in report["clients"]}
        assert {row["client"] for row in report["rows"] if row["owner"]} <= drawn


def test_a_client_is_said_to_queue_before_it_gets_the_lock() -> None:
    run = Run()
    run.type("c1", "create /lock")
    run.type("c2", "sync /")
    run.do("tell c1 run lock-demo /lock", ms=150)
    run.do("tell c2 run lock-demo /lock")
    assert run.followed()[-1]["sentences"][2:] == ["queued c1", "lock c1", "queued c2", "watches.before c2"]


def test_a_failed_multi_is_a_fact_and_changes_no_znode() -> None:
    run = Run()
    parts = [
        {"op": "create", "path": "/a", "data": "", "acl": ACL},
        {"op": "check", "path": "/", "version": 7},
    ]
    run.do(f"tell c1 ask {quote(json.dumps({'op': 'multi', 'operations': parts}))}")
    assert run.followed()[-1]["facts"] == ["refused.multi c1"]


def test_a_real_clients_place_is_that_of_the_queue_in_which_it_waits() -> None:
    """Two readers share a lock. The writer behind them is first in another queue."""
    run = Run()
    run.type("c3", "create /services", "create -s -e /services/api-")
    run.do(*(f"tell c{n} run {kind}-lock /file 60000" for n, kind in enumerate(("read", "read", "write"), 1)))
    places = [(it["belief"], *it["place"].values()) for it in run.followed()[-1]["ifReal"]]
    assert places == [("first", "/file", 1), ("unwatching", "/file", 2), ("behind", "/file", 3)]


@pytest.mark.parametrize("lost", [("n1", "n2"), ("n1", "n3"), ("n2", "n3")])
def test_a_page_that_comes_late_knows_whose_session_nobody_uses(lost: tuple[str, str]) -> None:
    run = Run()
    run.type("c1", "create -e /mine")
    run.do(*(f"crash {name}" for name in (*lost, "c1")), ms=1)
    run.do("crash c3", "crash c4")
    [report] = run.followed(start=-2)
    assert [row["client"] for row in report["rows"] if row["owner"]] == ["c1"]
    assert [(it["name"], it["status"]) for it in report["clients"] if it["session"]] == [("c1", "crashed")]


def test_a_notification_names_its_znode_if_another_fault_has_come_between() -> None:
    run = Run()
    run.type("c3", "create /a")
    run.type("c1", "get -w /a")
    run.do("hold every Commit n3 -> n1", ms=1)
    run.type("c3", "delete /a", ms=90)
    run.do("crash c4", ms=1)
    run.do(*(f"deliver #{number}" for number, it in run.line.sim.cluster.moved.items() if it.held), ms=60)
    assert run.followed()[-1]["sentences"][-3:] == ["deleted c3", "crashed c4", "notified.gone c1"]


def test_idle_znodes_are_folded_before_watched_and_ephemeral_ones() -> None:
    run = Run()
    run.type("c1", *["create -s /idle-"] * 12, "create /config x", ms=150)
    run.do("tell c2 run subscribe /config 9", "tell c3 run member /group 60000")
    run.type("c1", "create -s /idle-", "ls /")
    for report in run.followed()[-2:]:
        assert {"/config", "/group/c3"} <= {row["path"] for row in report["rows"]}


def test_a_closed_session_is_named_as_the_cause_of_its_notification() -> None:
    run = Run()
    run.type("c1", "create -e /a x", "get -w /a", "quit")
    assert run.followed()[-1]["caption"] == "beat.tree.closed.notified"


@pytest.mark.parametrize(
    "lines", [["quit"], ["create -e /a x", "close"], ["create -e /a", "get -w /a", "quit"]]
)
def test_a_new_session_ends_the_sentence_about_the_closed_one(lines: list[str]) -> None:
    run = Run()
    run.type("c1", "ls /", *lines, "connect")
    assert run.followed()[-1]["caption"] == "beat.tree.opened"


def test_the_client_that_sets_a_room_up_is_neither_told_of_nor_drawn() -> None:
    run = Run()
    run.do("join setup on zookeeper", "tell setup zk 'create /a'", "tell setup close")
    reports = run.followed()
    assert [it["facts"] + it["clients"] for it in reports] == [[]] * 3
    assert "/a" in [row["path"] for row in reports[-1]["rows"]]


@pytest.mark.parametrize(
    ("old", "new", "label"), [("a=1", "a=2", "a=1 → a=2"), ("price=400", "price=450", "uses price=450")]
)
def test_a_subscribers_label_has_room_for_the_new_value(old: str, new: str, label: str) -> None:
    run = Run()
    run.type("c1", f"create /config {old}")
    run.do("tell c2 run subscribe /config 9")
    run.type("c1", f"set /config {new}")
    assert run.followed()[-1]["beliefs"]["c2"] == label
