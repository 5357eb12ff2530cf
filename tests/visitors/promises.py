"""What each button promises and what each conclusion claims, checked against the server's trace."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from app.sim.trace import as_plain_values
from tests.visitors.walk import Pressed

LONGEST_SECONDS = 45
"""Eight beats of 18 words at reading pace, on the page's own clock, which a busy machine does not change.
An election that also answers waiting requests can have up to three more."""
LEADING = ("leader", "leading", "coordinator", "active", "primary", "commander")


class Facts:
    """What has happened between a press and its conclusion."""

    def __init__(self, pressed: Pressed) -> None:
        self.pressed, self.service = pressed, pressed.service
        self.view = pressed.after
        self.members = [name for name, node in self.view["nodes"].items() if not node["client"]]
        self.up = [name for name in self.members if self.view["nodes"][name]["status"] == "up"]
        self.majority = len(self.members) // 2 + 1
        self.target = pressed.commands[0].split()[1] if " " in pressed.commands[0] else ""

    def state(self, node: str, view: Any = None) -> Any:
        return (view or self.view)["nodes"][node]["services"][self.service]["state"]

    def reach(self, node: str) -> list[str]:
        return [other for other in self.up if [node, other] not in self.view["network"]["cut"]]

    @property
    def largest(self) -> int:
        return max((len(self.reach(node)) for node in self.up), default=0)

    def applied(self, *rules: str, node: str = "", **data: Any) -> list[Any]:
        """Return the data of these rules where the service or its clients applied them with such data."""
        events = [e for e in self.pressed.events if e.service.endswith((self.service, "client"))]
        found = [
            as_plain_values(it) for e in events if node in ("", e.node) for rule, it in e.why if rule in rules
        ]
        return [it for it in found if data.items() <= it.items()]

    def nodes_that(self, kind: str) -> set[str]:
        return {e.node for e in self.pressed.events if e.kind == kind}

    def led(self, node: str) -> bool:
        """Return whether the node led at the press, or came to lead before the button's commands.
        A crash wipes its role, so the rules that only a leader applies count too."""
        views = (self.pressed.before, self.view)
        has_led = bool(self.applied("established", "accept-command", "assign-slot", node=node))
        return has_led or any(self.state(node, view).get("role") in LEADING for view in views)

    def outcomes(self, txn: str) -> set[str]:
        return {self.state(node)["states"].get(txn) for node in self.up} - {None}

    def answer(self, p: Any) -> Any:
        """Return the answer that the client of a sentence has to its request, or None."""
        sides = self.view["nodes"][p["client"]]["services"]
        side = sides.get(f"client-{self.service}") or sides["client"]
        return next((a for a in side["state"]["answers"] if a["serial"] == p["serial"]), None)

    @property
    def txn(self) -> str:
        """The transaction that began last."""
        return self.applied("begin")[-1]["txn"]

    @property
    def voters_of_last_transaction(self) -> int:
        """How many participants have a yes on their disks for it. It may have begun before the press."""
        logs = [self.state(name)["log"] for name in self.members[1:]]
        txn = self.txn if self.applied("begin") else logs[0][-1]["txn"]
        return sum(any((it["kind"], it["txn"]) == ("yes", txn) for it in log) for log in logs)

    @property
    def is_asked(self) -> bool:
        return bool(self.nodes_that("request") | self.nodes_that("order") | self.nodes_that("timeout"))


PROMISES: dict[str, Callable[[Facts], Any]] = {
    "crash-leader|crash-active": lambda f: f.target in f.nodes_that("crash") and f.led(f.target),
    "crash-one|crash-more": lambda f: f.nodes_that("crash") >= {f.target},
    "pause-one|pause-active": lambda f: f.nodes_that("pause") == {f.target},
    "resume": lambda f: f.target in f.pressed.label and f.target in f.up,
    "restart": lambda f: f.target in f.up,
    "restart-all": lambda f: all(node["status"] != "crashed" for node in f.view["nodes"].values()),
    "cut|cut-at-precommit": lambda f: f.view["network"]["cut"],
    "old-leader": lambda f: (
        f.is_asked and len(f.reach(re.findall(r"\bn\d+", " ".join(f.pressed.commands))[0])) < f.majority
    ),
    "heal": lambda f: not f.view["network"]["cut"],
    "honest": lambda f: not f.view["nodes"][f.target].get("byzantine"),
    "lie-more|traitor|two-faced|silent-primary|lying-backup": lambda f: (
        f.nodes_that("byzantine") and f.is_asked
    ),
    "crash-after-votes|crash-after-precommit": lambda f: (
        f.nodes_that("crash") == {"n1"} and f.voters_of_last_transaction == len(f.members) - 1
    ),
    "interrupt-write": lambda f: f.is_asked and [f.led(name) for name in f.nodes_that("crash")] == [True],
    "interrupt-proposal": lambda f: set() < f.nodes_that("crash") < f.nodes_that("order"),
    "crash-half-way": lambda f: f.nodes_that("crash") == {"n1"} and f.applied("reserve", "step"),
    "refuse": lambda f: f.applied("vote-no-refused") and f.applied("answered", result="aborted"),
    "fail-last": lambda f: f.applied("one-failed", "failed", participant=f.members[-1]),
    "enter-two": lambda f: len(f.nodes_that("order")) == 2 and len(f.applied("enter")) >= 2,
    "ask-and-answer": lambda f: f.applied("say", text="Lunch?") and f.applied("will-answer"),
    "next-order": lambda f: all(
        f"{f.state(n)['order'].replace('none', 'no')} order" in f.pressed.label.lower() for n in f.up
    ),
    "speak-at-once": lambda f: len(f.nodes_that("order")) == 2 <= len(f.applied("say")),
    "duel": lambda f: len(f.nodes_that("order")) == 2 and len(f.applied("prepare")) >= 2,
    "slow-follower": lambda f: f.view["network"]["slow"] and f.is_asked,
    "speed-up": lambda f: not f.view["network"].get("slow"),
    "power-loss": lambda f: f.view["nodes"][f.target].get("how") == "power",
    "produce|consume": lambda f: f.is_asked,
    "retry": lambda f: f.applied("retry", node=f.target) and f.target in f.pressed.label,
    "overrule": lambda f: f.is_asked and not f.applied("free"),
    "luck": lambda f: f.applied("found", node=f.target),
    "write|read|still|transfer|propose|create|lock|mkdir|attack|pay|pay-100|take-snapshot|enter": lambda f: (
        f.is_asked
    ),
}
"""By the names of invitations."""


def leads(p: Any, f: Facts) -> bool:
    return f.state(p["leader"])["role"] in LEADING and len(f.reach(p["leader"])) == p["have"] >= f.majority


def was_asking(p: Any, f: Facts) -> bool:
    """Return whether the client was already waiting for that node at the press."""
    sides = f.pressed.before["nodes"][p["client"]]["services"].values()
    return any(it["state"].get("pending") and it["state"]["server"] == p["old"] for it in sides)


def is_stranded(p: Any, f: Facts) -> bool:
    """Return whether the client has sent something to that node, which has no majority and gave no result."""
    sent = [e for e in f.pressed.events if e.kind == "send" and e.node == p["client"]]
    return (
        (any(e.body[0] == p["old"] for e in sent) or was_asking(p, f))
        and len(f.reach(p["old"])) == p["have"] < p["need"] == f.majority
        and not f.applied("answered", node=p["client"], server=p["old"])
    )


def keeps(p: Any, f: Facts) -> bool:
    return all(f.state(node)["store"][p["op"]["key"]] for node in p["nodes"])


def said_and_shown(f: Facts, node: str) -> list[str]:
    """Return the words that were said since the press, as far as the node has delivered them."""
    ids = [it["id"] for it in f.applied("say")]
    return [it["text"] for it in f.applied("deliver", "release", node=node) if it["id"] in ids]


def shows_first(f: Facts, node: str, text: str, other: str) -> bool:
    shown = said_and_shown(f, node)
    return other in shown[shown.index(text) + 1 :]


CLAIMS: dict[str, Callable[[Any, Facts], Any]] = {
    "none": lambda p, f: not f.up,
    "whole": lambda p, f: f.largest == len(f.members) == p["of"],
    r"majority\.no-reads": lambda p, f: all(f.state(n)["phase"] != "broadcast" for n in f.up),
    r"no-leader\.zab": lambda p, f: sum(f.state(n)["phase"] == "broadcast" for n in f.up) < f.majority,
    "rules": lambda p, f: f.view["network"]["rules"],
    "absent": lambda p, f: p["have"] <= f.largest,
    "honest": lambda p, f: not f.view["nodes"][p["node"]].get("byzantine"),
    r"transfer\.promised": lambda p, f: f.applied("answered", node=p["client"], result="committed"),
    "no-answer": lambda p, f: f.answer(p) is None,
    "no-service": lambda p, f: f.largest < f.majority,
    r"answered(\.read|\.nothing)?": lambda p, f: f.answer(p)["result"] == p["result"],
    r"majority\.down": lambda p, f: len(f.up) == p["have"] < p["need"] == f.majority,
    r"majority\.cut": lambda p, f: f.largest == p["have"] < p["need"] == f.majority,
    r"elected\.(raft|multi-paxos|zab)": lambda p, f: leads(p, f),
    r"elected\.(cut-off|two)": lambda p, f: len(f.reach(p["old"])) == p["have"] < f.majority,
    r"elected\.majority-back": lambda p, f: f.pressed.name in ("restart", "restart-all", "heal"),
    r"paxos\.orphan": lambda p, f: p["node"] not in f.up,
    r"paxos\.orphan\.chosen": lambda p, f: p["node"] not in f.up and f.applied("accept", value=p["value"]),
    r"paxos\.orphans": lambda p, f: not {*p["nodes"]} & {*f.up},
    r"snapshot\.waits": lambda p, f: p["to"] not in f.up,
    r"paxos\.undecided": lambda p, f: not f.applied("chosen"),
    r"broadcast\.missed": lambda p, f: (
        not any(
            f.applied("deliver", "release", node=n, id=f"{p['sender']}.{p['number']}") for n in p["nodes"]
        )
    ),
    r"pow\.undone": lambda p, f: f.applied("reorganise"),
    r"hdfs\.exited": lambda p, f: all(f.applied("exit", node=n) for n in p["nodes"]),
    r"deaf(\.asked|\.leads)?": lambda p, f: len(f.reach(p["old"])) == 1,
    r"old-leader\.leads": lambda p, f: is_stranded(p, f) and f.state(p["old"])["role"] in LEADING,
    r"old-leader\.gave-up": lambda p, f: is_stranded(p, f) and f.state(p["old"])["role"] not in LEADING,
    "still-leads": lambda p, f: leads(p, f) and set(p["nodes"]) == set(f.members) - set(f.reach(p["leader"])),
    "rejoined": lambda p, f: (
        f.state(p["leader"])["role"] in LEADING
        and all(f.state(n)["leaderId"] == p["leader"] for n in p["nodes"])
    ),
    r"rejoined\.surplus": lambda p, f: f.state(p["node"])["leaderId"] == p["leader"],
    r"committed(\.second-try|\.earlier)?": lambda p, f: (
        f.answer(p)["server"] == p["server"] and p["need"] == f.majority
    ),
    r"zookeeper\.created": lambda p, f: any(p["path"] in it["op"] for it in f.applied("apply", result="OK")),
    r"zookeeper\.(lost\.change|unknown)": lambda p, f: f.applied(
        "server-silent", "server-hung-up", node=p["client"]
    ),
    r"paxos\.duel(\.next)?": lambda p, f: (
        p["wanted"] != p["other"] and f.applied("chosen", value=p["value"], quorum=p["quorum"])
    ),
    r"paxos\.(decree|final|learned)": lambda p, f: f.applied("chosen", value=p["value"], quorum=p["quorum"]),
    r"zookeeper\.locked": lambda p, f: f.applied("says", text=f"{p['client']} has the lock /lock"),
    r"zookeeper\.in-line": lambda p, f: not f.applied("says", text=f"{p['client']} has the lock /lock"),
    r"zookeeper\.failed": lambda p, f: f.applied("answer-to", "program-ends", error=p["error"]),
    r"zookeeper\.expired": lambda p, f: f.applied("session-expired", node=p["client"]),
    r"commit\.(alone\.|terminated\.|learned\.)?committed": lambda p, f: (
        "c" in f.outcomes(p["txn"]) <= {"c", "w", "p"}
    ),
    r"commit\.(alone\.|terminated\.|learned\.)?aborted(\.some)?": lambda p, f: (
        "c" not in f.outcomes(p["txn"])
    ),
    r"commit\.blocked(\.peer|\.committed|\.restarted|\.minority)?": lambda p, f: all(
        p["txn"] in f.state(n)["inDoubt"] and f.state(n)["locks"] for n in p["nodes"]
    ),
    r"commit\.stays-aborted": lambda p, f: f.outcomes(p["txn"]) == {"a"} and p["coordinator"] in f.up,
    r"commit\.mixed": lambda p, f: all(
        nodes and all(f.state(n)["states"][p["txn"]] == outcome for n in nodes if n in f.up)
        for outcome, nodes in (("c", p["committed"]), ("a", p["aborted"]))
    ),
    r"tcc\.done": lambda p, f: len(f.applied("confirm", txn=p["txn"])) == p["of"],
    r"tcc\.(cancelled|undecided)": lambda p, f: f.applied("cancel-all", txn=p["txn"]),
    r"saga\.done": lambda p, f: f.applied("complete", txn=p["txn"]),
    r"saga\.(undone|refused)": lambda p, f: len(f.applied("compensate", txn=p["txn"])) >= p["number"] - 1,
    r"(tcc|saga)\.half-way": lambda p, f: p["coordinator"] not in f.up,
    r"resumed\.done": lambda p, f: (
        f.applied("complete", "over", txn=p["txn"]) and not f.applied("cancel", txn=p["txn"])
    ),
    r"resumed\.undone": lambda p, f: not f.applied("complete", "confirm", txn=p["txn"]),
    r"quorum\.(written|read|stale|empty|siblings|read-failed-write)": lambda p, f: (
        f.answer(p)["outcome"] == "ok"
    ),
    r"quorum\.(write|read)-failed": lambda p, f: f.answer(p)["outcome"] == "failed" and p["have"] < p["need"],
    r"quorum\.time-out(\.stored|\.unstored)?": lambda p, f: f.answer(p)["outcome"] == "time-out",
    r"quorum\.behind": lambda p, f: all(
        any(f.state(n)["store"].get(p["key"]) != f.state(other)["store"].get(p["key"]) for other in f.up)
        for n in p["nodes"]
    ),
    r"paxos\.unaware": lambda p, f: any(
        (f.state(n)["accepted"] or {}).get("value") == p["value"] for n in f.members
    ),
    r"quorum\.kept": keeps,
    r"paxos\.stranded(\.chosen)?": lambda p, f: all(len(f.reach(n)) < f.majority for n in p["nodes"]),
    r"multi-paxos\.chosen": lambda p, f: (
        f.majority
        <= sum(any(it["value"] == p["op"] for it in f.state(n)["accepted"].values()) for n in f.members)
    ),
    r"transfer\.unfinished": lambda p, f: p["coordinator"] in f.up and not f.applied("over", txn=p["txn"]),
    r"paxos\.(chosen|other|earlier|late)": lambda p, f: f.applied(
        "answered", node=p["client"], result=p["value"]
    ),
    r"pbft\.(executed|read|despite|deceivable)": lambda p, f: f.answer(p),
    r"pbft\.replaced": lambda p, f: f.answer(p) and f.state(p["primary"])["view"] >= p["view"],
    r"generals\.none-loyal": lambda p, f: all(f.view["nodes"][n].get("byzantine") for n in f.members[1:]),
    r"generals\.unheard": lambda p, f: all(
        f.state(n)["battle"] < f.state("n1")["battle"] for n in p["nodes"]
    ),
    r"pow\.paid": lambda p, f: f.applied("confirmed", coin=p["coin"], result="paid"),
    r"pow\.(spread|contested)": lambda p, f: f.applied("found", node=p["node"], height=p["height"]),
    r"hdfs\.made": lambda p, f: f.applied("answered", server=p["node"]),
    r"hdfs\.(took-over|still|fenced|cut-off)": lambda p, f: f.state(p["node"])["role"] == "active",
    r"kafka\.(written|acks-1)": lambda p, f: f.answer(p)["result"] == "ok",
    r"kafka\.written\.without": lambda p, f: (
        f.answer(p)["result"] == "ok" and not {*p["nodes"]} & {*f.state(f.answer(p)["server"])["isr"]}
    ),
    r"kafka\.refused": lambda p, f: f.answer(p)["result"] == "NOT_ENOUGH_REPLICAS",
    r"kafka\.(read\.)?error": lambda p, f: f.answer(p)["result"] == p["result"] != "ok",
    r"kafka\.read": lambda p, f: len(f.answer(p)["result"].split()) == p["count"],
    r"kafka\.read\.nothing": lambda p, f: f.answer(p)["result"] == "",
    r"kafka\.power": lambda p, f: (
        len(f.state(p["node"], f.pressed.before)["log"]) - len(f.state(p["node"])["log"]) <= p["count"]
        and f.view["nodes"][p["node"]].get("how") == "power"
    ),
    r"duplicate(\.transfer)?": lambda p, f: not f.applied("accept-command", "assign-slot", "begin"),
    r"kafka\.elected": lambda p, f: f.applied("leads", node=p["node"]) and not f.applied("elect-unclean"),
    r"kafka\.joined(\.cut)?": lambda p, f: {*p["nodes"]} <= {*f.state(p["node"])["isr"]},
    r"kafka\.left": lambda p, f: f.led(p["node"]) and not {*p["nodes"]} & {*f.state(p["node"])["isr"]},
    r"kafka\.same": lambda p, f: f.led(p["node"]) and p["nodes"] == f.state(p["node"])["isr"],
    r"kafka\.(frozen|stuck)": lambda p, f: f.led(p["node"]) and "zk" not in f.reach(p["node"]),
    "unsettled": lambda p, f: (
        f.service == "hdfs" and all(f.state(n)["role"] != "active" for n in f.up)
    ),  # a failover that first fails
    r"broadcast\.caught-up": lambda p, f: f.applied("deliver", "release", node=p["node"], text=p["text"]),
    r"snapshot\.incomplete": lambda p, f: p["have"] < len(f.members),
    r"generals\.rest": lambda p, f: all(f.state(n)["decision"] == p["order"] for n in p["nodes"]),
    r"mutex\.behind": lambda p, f: {*p["nodes"]} <= {*f.state(p["first"])["deferred"]},
    r"mutex\.entered": lambda p, f: f.applied("enter", node=p["node"]),
    r"mutex\.(tie|in-turn)": lambda p, f: (p["number"], p["first"]) < (p["other"], p["second"]),
    r"broadcast\.early\.(none|fifo|other)": lambda p, f: shows_first(f, p["node"], p["text"], p["other"]),
    r"broadcast\.differ": lambda p, f: (
        shows_first(f, p["node"], p["text"], p["other"])
        and shows_first(f, p["witness"], p["other"], p["text"])
    ),
    r"broadcast\.held\.(fifo|causal|total)": lambda p, f: f.applied(
        "release", node=p["node"], text=p["text"]
    ),
    r"broadcast\.same": lambda p, f: len({tuple(said_and_shown(f, n)) for n in f.members}) == 1,
    r"broadcast\.partial": lambda p, f: all(
        len(said_and_shown(f, n)) < len(f.applied("say")) for n in p["nodes"]
    ),
    r"snapshot\.paid": lambda p, f: f.applied("received", "on-its-way", node=p["to"], amount=p["amount"]),
    r"snapshot\.lost": lambda p, f: (
        f.state(p["src"])["sent"][p["dst"]] > f.state(p["dst"])["received"][p["src"]]
    ),
}
"""By the keys of conclusions. Situations that serve as conclusions are checked by `tests/judge`."""


def entry_for(name: str, table: dict[str, Any]) -> Any:
    found = [value for pattern, value in table.items() if re.fullmatch(pattern, name)]
    assert found, f"nothing is known of {name}"
    return found[0]


def check(pressed: Pressed) -> None:
    """Assert that what the label promises has happened and was concluded truly, or that the page said why
    it could not happen."""
    if not pressed.commands:
        assert pressed.notices, f"silence after {pressed}"
        return
    assert pressed.conclusion, str(pressed)
    assert pressed.seconds <= LONGEST_SECONDS * max(1, min(len(pressed.said), 11) / 8), str(pressed)
    facts = Facts(pressed)
    assert entry_for(pressed.name, PROMISES)(facts), f"not what the label promises: {pressed}"
    asks = any(text.startswith(("request", "tell", "timeout")) for text in pressed.commands)
    own = pressed.conclusion if asks or not pressed.interrupts else pressed.conclusion[:1]
    if not asks:
        facts = Facts(replace(pressed, events=pressed.earlier + pressed.events))
    for sentence in own:
        kind, _, key = sentence["key"].partition(".")
        if kind == "conclusion":
            assert entry_for(key, CLAIMS)(sentence["params"], facts), f"{key} is untrue: {pressed}"
    assert "{" not in pressed.caption, str(pressed)
