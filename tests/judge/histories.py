"""Seeded random histories of one write: leaders reach some servers and crash, others return, and links break.

`python -m tests.judge.histories [COUNT [PROTOCOL …]]` judges so many for each protocol and
size, and prints the counts.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from itertools import combinations, product
from random import Random

from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.evaluation import leader
from app.sim.timeline import Timeline
from tests.judge.detours import detour_judge
from tests.predictions.asking import asking
from tests.predictions.endings import Ending

SERVICES = ("raft", "zab", "multi-paxos", "paxos")
SIZES = (3, 4, 5, 7)
MAX_LEADERS = 4
MAX_MAJORITIES = 5
"""So many are tried for a certain answer. An open one is tried until both endings have been seen."""
COLOURS = ("red", "blue", "green", "gold")
CARRIERS = ("AppendEntries", "Proposal", "NewLeader", "Accept")


class History:
    def __init__(self, service: str, size: int, seed: int) -> None:
        self.service, self.random = service, Random(f"{service} {size} {seed}")
        config = {"services": [service], "nodes": size, "clients": 1, "seed": seed}
        self.line = Timeline(read_config({**config, "options": {"client": {"patient": ["c1"]}}}))
        self.names = list(self.line.config.nodes)
        self.line.advance(1_500_000)

    @property
    def side(self) -> list[str]:
        """The running servers of the majority, or none."""
        cluster = self.line.sim.cluster
        up = [name for name in self.names if cluster.machines[name].status == "up"]
        sides = [[it for it in up if not cluster.network.is_severed(name, it)] for name in up]
        return next((side for side in sides if 2 * len(side) > len(self.names)), [])

    def actions(self) -> Iterator[list[str]]:
        """Yield the commands of each action, which the caller gives."""
        for number in range(MAX_LEADERS):
            self._propose(number)
            copies = self._next_copies()
            if not copies:
                return
            yield self._fault(copies)
            self._wait(0, 0, 8, 30)
            while not self.side or self.random.random() < 0.4:
                yield self._repair_or_crash()
                self._wait(0, 0, 30, 170, 240)

    def _wait(self, *milliseconds: int) -> None:
        self.line.advance(self.line.time + 1000 * self.random.choice(milliseconds))

    def _propose(self, number: int) -> None:
        if self.service == "paxos":
            with suppress(Refused):  # it may be proposing already
                self.line.execute(f"tell {self.random.choice(self.side)} propose {COLOURS[number]}")
        elif not number:
            self.line.execute(f"request c1 put x 8 at {leader(self.line.sim.cluster).machine.name}")

    def _next_copies(self) -> list[dict]:
        """Let time pass until a leader sends entries, and return those messages."""
        began = self.line.time
        while self.line.time < began + 1_500_000:
            self.line.advance(self.line.time + 4_000)
            messages = self.line.view()["messages"].values()
            copies = [it for it in messages if it["type"] in CARRIERS and it["fields"].get("entries", True)]
            copies = [it for it in copies if it["src"] in self.side and it["sent"] > began]
            if copies:
                return copies
        return []

    def _fault(self, copies: list[dict]) -> list[str]:
        sender = copies[0]["src"]
        reached = self.random.sample(self.names, self.random.choice((0, 1, 1, 2, 2, 3)))
        losses = [f"drop #{it['id']}" for it in copies if it["dst"] not in reached]
        others = [name for name in self.side if name != sender]
        few = [sender, *self.random.sample(others, self.random.randint(0, (len(self.names) - 3) // 2))]
        cut = f"partition {' '.join(few)} | {' '.join(it for it in self.names if it not in few)}"
        crash = f"crash {sender}"
        return [*losses, self.random.choice((crash, crash, crash, cut, f"crash {others[0]}"))]

    def _repair_or_crash(self) -> list[str]:
        view = self.line.view()
        repairs = [f"restart {name}" for name in self.names if view["nodes"][name]["status"] == "crashed"]
        repairs += ["heal"] * bool(view["network"]["cut"])
        return [self.random.choice(2 * repairs + [f"crash {name}" for name in self.side[-1:]])]

    def is_open(self) -> bool:
        """Return whether a server has a write, and none knows what is committed in its place."""
        states = [
            it["services"][self.service]["state"] for it in map(self.line.view()["nodes"].get, self.names)
        ]
        if self.service == "paxos":
            return any(s["accepted"] for s in states) and not any(s["learned"] for s in states)
        if self.service == "multi-paxos":
            return any(s["accepted"] for s in states) and not any(s["log"] for s in states)
        writes = [(i, it) for s in states for i, it in enumerate(s["log"], 1) if "put" in str(it["command"])]
        if not writes:
            return False
        index, entry = writes[0]
        if self.service == "raft":
            return all(s["commitIndex"] < index for s in states)
        is_past = [s["phase"] == "broadcast" and s["currentEpoch"] > entry["zxid"] >> 32 for s in states]
        return not any(is_past) and all(s["committed"] < entry["zxid"] for s in states)

    def endings(self, asked: dict) -> set[str]:
        """Return the endings of a free copy of the run, and of copies in which one majority is heard."""
        found = {Ending(self.line.sim, self.service, asked["params"], []).survives()}
        if not asked["params"]["timing"]["phrase"].endswith(".any") or asked["params"]["isRacing"]:
            return found  # silence would break the question's assumption
        majorities = list(combinations(self.side, len(self.names) // 2 + 1))
        self.random.shuffle(majorities)
        for majority in majorities[: None if asked["truth"] == "either" else MAX_MAJORITIES]:
            silences = [f"drop every * {name} -> *" for name in self.side if name not in majority]
            found.add(Ending(self.line.sim, self.service, asked["params"], silences).survives())
            if len(found) > 1:
                break
        return found


def judge_history(history: History, ask, judge, counts: Counter) -> Iterator[str]:
    """Yield what is wrong with the questions and stories of a history, and count them."""
    line = history.line
    for commands in history.actions():
        before = line.fork(line.head, line.time)
        asked = ask(line, commands, is_checked=False)
        if not history.is_open():
            return
        where = f"{history.service} at {line.time}, {commands}"
        verdict = judge.judge_next(before, "; ".join(commands))
        answers = [
            it
            for it in verdict["told"]
            if it["key"].startswith(("conclusion.answer.", "conclusion.undecided"))
        ]
        counts["stories"] += 1
        counts["without an answer"] += not answers
        counts["without certainty"] += any(
            "ending" in it["params"] and "truth" not in it["params"] for it in answers
        )
        yield from (f"{where}: {untrue}" for untrue in verdict["untrue"] + (asked["untrue"] if asked else []))
        if asked and asked["key"] == "survives":
            counts[asked["reason"]] += 1
            expected = {"yes", "no"} if asked["truth"] == "either" else {asked["truth"]}
            if (found := history.endings(asked)) != expected:
                yield f"{where}: {asked['reason']}, but the copies end with {found}"
        reporters = {
            it["params"].get("node")
            for it in verdict["told"]
            if it["key"].endswith(("elects.reported", "elects.own"))
        }
        kept = {it["params"]["decider"] for it in answers if ".race.kept" in it["key"]}
        if reporters and not kept <= reporters:
            yield f"{where}: the election names {reporters}, but the answer {kept}"
        if not answers:
            print(
                "no answer:", where, asked and asked["reason"], [it["words"] for it in verdict["told"]][-3:]
            )


if __name__ == "__main__":
    with asking() as ask, detour_judge() as judge:
        for service in sys.argv[2:] or SERVICES:
            counts: Counter[str] = Counter()
            for size, seed in product(SIZES, range(int(sys.argv[1]) if sys.argv[1:] else 5)):
                for error in judge_history(History(service, size, seed), ask, judge, counts):
                    print(f"{size} servers, seed {seed}: {error}")
            print(service, dict(counts), flush=True)
