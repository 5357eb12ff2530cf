"""How a run really ends, in the choices of a prediction. Each function plays a copy of the run on."""

from itertools import combinations

from app.sim.errors import Refused
from app.sim.grammar import parse
from protocols.paxos.ballot import decree_of
from protocols.zab.messages import epoch_of

SPAN_US = 3_000_000
LANDING_US = 100_000


class Ending:
    """A copy of a run at a question, with other timers and delays."""

    def __init__(self, sim, service, params, commands, span=SPAN_US):
        self.sim, self.service, self.params, self.span = sim.copy(), service, params, span
        self.nodes = sim.config.nodes
        self.before = {name: self.state(name).__copy__() for name in self.nodes}
        self.eras = {name: self.leadership(name) for name in self.nodes}
        is_held = bool(sim.cluster.network.rules)  # `delay` would release a message that is held
        self.give(*(text for text in commands if not (is_held and text.startswith("delay"))))

    def process(self, name):
        processes = self.sim.cluster.machines[name].processes
        return next(p for p in processes if p.service == self.service or name == "c1")

    def state(self, name):
        return self.process(name).state

    def leadership(self, name):
        return self.process(name).actor.leadership(self.state(name))

    @property
    def up(self):
        return [name for name in self.nodes if self.sim.cluster.machines[name].status == "up"]

    def is_cut(self, a, b):
        network = self.sim.cluster.network
        return a != b and (network.is_severed(a, b) or network.links[a][b].cut)

    def give(self, *commands):
        for text in commands:
            try:
                self.sim.execute(parse(text))
            except Refused:
                continue  # such as a timer of a server that is down

    def run(self):
        """Let time pass, and return the rules that were applied, with their nodes and data."""
        self.sim.take()
        self.sim.advance(self.sim.now + self.span)
        events = [e for e in self.sim.take() if e.service == self.service]
        return [(rule, e.node, data) for e in events for rule, data in e.why]

    def answer(self):
        """Let time pass, and return the answer to the client's pending request, or None."""
        serial = self.state("c1").serial
        self.run()
        return next((it for it in self.state("c1").answers if it.serial == serial), None)

    def leaders_with_majority(self):
        self.run()
        unheard = [rule.split()[3] for rule in self.sim.cluster.network.rules if " every * " in rule]
        leaders = [name for name in self.up if self.leadership(name) is not None and name not in unheard]
        voters = [
            it
            for it in self.nodes
            if it not in self.sim.config.options.get(self.service, {}).get("observers", ())
        ]
        up = [name for name in self.up if name in voters]
        return [it for it in leaders if 2 * sum(not self.is_cut(it, other) for other in up) > len(voters)]

    # --- one for each question ----------------------------------------------------------------------------

    def leader(self):
        leaders, node = self.leaders_with_majority(), self.params["node"]
        if leaders == [node] and self.leadership(node) == self.eras[node]:
            return "same-leader"
        return "no-leader" if not leaders else "new-leader" if node not in leaders else "elected again"

    def majority(self):
        return yes_if(self.leaders_with_majority())

    def survives(self):
        """Clients are paused, so that no retry stands in for the write. Both kinds of Paxos get a rival."""
        clients = self.sim.config.clients
        self.give(*(text for it in clients for text in (f"pause {it}", f"drop * {it} -> * if any")))
        if self.service == "paxos":
            return yes_if(self._chosen_against_rival() == self.params["value"])
        (leader,) = self.leaders_with_majority()
        place, op = self.params["place"], self.params["op"]
        if self.service == "multi-paxos":
            self.give("join rival", f"request rival put y 0 at {leader}")
            self.run()
            value = list(self.state(leader).log)[place - 1]
            return yes_if(value and (value.client, value.serial) == (op["client"], op["serial"]))
        state = self.state(leader)
        if self.service != "raft":
            is_in_snapshot = place <= state.snapshot.zxid and epoch_of(state.snapshot.zxid) == epoch_of(place)
            return yes_if(is_in_snapshot or any(it.zxid == place for it in state.log))
        place -= state.snapshot.last_included_index if state.snapshot else 0
        if place < 1:  # a snapshot has it, or whatever has replaced it
            return yes_if(state.sessions[op["client"]].serial >= op["serial"])
        return yes_if(any(it.term == self.params["era"] for it in list(state.log)[place - 1 : place]))

    def _chosen_against_rival(self):
        """Return the latest instance's value, once each server that does not know it has proposed. In a
        livelock nobody learns it, and the highest ballot has it."""
        decree = max(decree_of(self.state(name).promised) for name in self.nodes)
        is_led = self.params["timing"]["phrase"] == "predict.timing.proposer"  # it finishes first
        self.sim.advance(self.sim.now + (self.span if is_led else LANDING_US))
        for name in reversed(self.up):
            if self.state(name).learned is None:
                self.give(f"tell {name} propose late")
                self.sim.advance(self.sim.now + self.span // 10)
        self.run()
        current = [self.state(it) for it in self.nodes if decree_of(self.state(it).promised) == decree]
        if learned := {s.learned for s in current if s.learned}:
            (value,) = learned
            return value
        return max((s.accepted for s in current if s.accepted), key=lambda it: it.ballot).value

    def electable(self):
        winners = [node for rule, node, _ in self.run() if rule == "become-leader"]
        return yes_if(winners[:1] == [self.params["node"]])

    def confirms(self):
        answer = self.answer()
        return yes_if(answer and answer.server == self.params["node"])

    def write(self):
        answer = self.answer()
        return yes_if(answer and getattr(answer, "outcome", "ok") == "ok")

    stores = write

    def value(self):
        self.run()
        decree = max(decree_of(self.state(name).promised) for name in self.nodes)
        current = [self.state(it) for it in self.nodes if decree_of(self.state(it).promised) == decree]
        accepted = [s.accepted for s in current if s.accepted]
        chosen = {it.value for it in accepted if 2 * accepted.count(it) > len(self.nodes)}
        chosen |= {s.learned for s in current if s.learned}
        return next((it for it in ("first", "second") if self.params.get(it) in chosen), "no-value")

    def proposal(self):
        """Every server that is free proposes, twice: one that is behind only catches up the first time."""
        applied = []
        for _ in range(3):
            self.give(*(f"tell {name} propose late" for name in self.up))
            applied += self.run()
        return yes_if(any(rule == "free" for rule, _, _ in applied))

    def wins(self):
        chosen = [(node, data["value"]) for rule, node, data in self.run() if rule == "chosen"]
        return yes_if((self.params["node"], self.params["first"]) in chosen)

    def replaced(self):
        """Every server proposes another value. One that has learned the choice begins the next instance."""
        decree = max(decree_of(self.state(name).promised) for name in self.nodes)
        self.give(*(f"tell {name} propose late" for name in self.up if not self.state(name).learned))
        chosen = [data for rule, _, data in self.run() if rule == "chosen"]
        return yes_if(
            any(decree_of(it["ballot"]) == decree and it["value"] != self.params["chosen"] for it in chosen)
        )

    def adopts(self):
        """Each majority that can talk is restarted, which keeps only its disks, and then holds a ballot."""
        proposed = set()
        for side in combinations(self.up, len(self.nodes) // 2 + 1):
            if not any(self.is_cut(a, b) for a, b in combinations(side, 2)):
                proposed.add(Ending(self.sim, self.service, self.params, [])._proposed_by(side))
        return yes_if(proposed == {self.params["value"]})

    def _proposed_by(self, side):
        self.give(*(f"crash {name}" for name in self.sim.cluster.machines))
        self.run()  # what is in flight is lost
        proposer = max(side, key=lambda name: decree_of(self.state(name).promised))
        self.give("heal", *(f"restart {name}" for name in side), f"tell {proposer} propose late")
        return next(data["value"] for rule, _, data in self.run() if rule in ("free", "adopt"))

    def outcome(self):
        ended = {self.params["txn"]} - {""}
        named = [(rule, data["txn"]) for rule, _, data in self.run() if "txn" in data]
        begun = [txn for rule, txn in named if rule == "begin" or rule.startswith("vote")]
        (txn,) = ended or begun[:1]
        states = {self.state(name).states.get(txn) for name in self.up} - {None}
        names = {frozenset("c"): "commit", frozenset("a"): "abort", frozenset("ac"): "split"}
        return names.get(frozenset(states), "blocked")

    def learns(self):
        self.run()
        return yes_if(
            not set(self.before[self.params["node"]].in_doubt) & set(self.state(self.params["node"]).in_doubt)
        )

    consults = learns

    def commits(self):
        self.give("request c1 transfer 1")
        answer = self.answer()
        return yes_if(answer and answer.result == "committed")

    def writable(self):
        self.run()
        for name in self.up:
            self.give(f"request c1 put {self.params['key']} 99 at {name}")
            if self.write() == "yes":
                return "yes"
        return "no"

    def read(self):
        stored = [v for s in self.before.values() for v in getattr(s, "store", {}).get("x", ())]
        newest = max(stored, key=lambda it: it.stamp.at).value
        answer = self.answer()
        return "fails" if answer.outcome != "ok" else "new" if answer.result == newest else "old"


def yes_if(is_so):
    return "yes" if is_so else "no"
