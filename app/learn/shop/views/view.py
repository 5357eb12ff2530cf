"""The part of a scene that is the same for all goods: servers, people, the cut and waiting letters."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, ClassVar

from msgspec.structs import replace

from app.learn.shop.scene import Letter, News, Person, Scene, Server, Slip, name_of
from app.sim.cluster import Cluster
from app.sim.evaluation import Counts
from app.sim.process import CRASHED, UP
from app.sim.trace import Event

Data = Mapping[str, Any]
"""What an actor has explained a rule with."""
REASONS_TO_STEP_DOWN = {"newer-term": "deposed.outdated", "quorum-lost": "deposed.alone"}
"""The sentence for each rule that ends a leadership."""


class View:
    """Reads a cluster at its present moment, and changes nothing."""

    goods: ClassVar[str]
    rules: ClassVar[Collection[str]] = ()
    """The rules that have a sentence, `GOODS.RULE`, which names only the servers that applied them."""
    situations: ClassVar[Collection[str]] = ()
    """The situations of a person (`situation_of`) that have a sentence, `GOODS.SITUATION`."""

    def __init__(self, cluster: Cluster, counts: Counts) -> None:
        self.cluster, self.counts = cluster, counts
        self.servers = [name for name, it in cluster.machines.items() if not it.is_client]
        self.people = [name for name, it in cluster.machines.items() if it.is_client]

    def state(self, name: str) -> Any:
        return self.cluster.machines[name].processes[0].state

    # --- the scene ----------------------------------------------------------------------------------------

    def scene(self, stuck: Collection[str] = (), letters: tuple[Letter, ...] = ()) -> Scene:
        """Return the picture. `stuck` are the people who got no answer during a whole turn."""
        people = (self.person(name) for name in self.people)
        return self.complete(
            Scene(
                self.goods,
                tuple(map(self.server, self.servers)),
                tuple(replace(it, is_stuck=it.order == "open" and it.id in stuck) for it in people),
                self.cluster.network.groups,
                letters,
            )
        )

    def server(self, name: str) -> Server:
        machine = self.cluster.machines[name]
        leads = machine.processes[0].actor.leadership(self.state(name)) is not None
        return Server(name, machine.status, leads and machine.status != CRASHED, self.slips(name))

    def slips(self, server: str) -> tuple[Slip, ...]:
        return ()

    def person(self, name: str) -> Person:
        s, status = self.state(name), self.cluster.machines[name].status
        if s.pending is not None:
            return Person(name, status, "open", s.server)
        if not s.answers:
            return Person(name, status)
        return self.answered(Person(name, status, "confirmed", s.answers[-1].server), s.answers[-1])

    def answered(self, person: Person, answer: Any) -> Person:
        """Return the person as their latest answer leaves them."""
        return person

    def complete(self, scene: Scene) -> Scene:
        """Add what belongs to the goods."""
        return scene

    def owner(self, sent: Event) -> str:
        """Return the person on whose behalf a server has sent a message, if the message itself shows that."""
        return ""

    def buyer_in(self, sent: Event) -> str:
        """Return the person whom a letter names."""
        return self.owner(sent)

    def ranked(self, letter: Letter, sent: Event) -> Letter:
        """Add the rank of its message to a letter, where messages have ranks."""
        return letter

    def cure(self, scene: Scene) -> list[tuple[News, Scene]]:
        """Return the steps by which the shop itself can prevent the harm in this scene, if it can."""
        return []

    # --- what is said -------------------------------------------------------------------------------------

    def news(self, events: list[Event], before: Scene, after: Scene) -> Iterator[News]:
        """Yield what is worth a sentence in these events, which have turned one scene into the other."""
        for was, now in zip(before.servers, after.servers, strict=True):
            if was.crown != now.crown and was.status == now.status == UP:
                yield News("elected" if now.crown else _why_deposed(events), (now.id,))
        for event in events:
            for rule, data in event.why:
                if found := self.of_rule(event.node, rule, data, after):
                    yield found
        for earlier, person in zip(before.people, after.people, strict=True):
            situation = situation_of(person)
            if situation != situation_of(earlier) and situation in self.situations:
                yield self.of_person(person, f"{self.goods}.{situation}", after)

    def of_request(self, person: str, server: str, request: str) -> News:
        return News(f"send.{self.goods}", (server,), {"who": name_of(person)})

    def of_rule(self, node: str, rule: str, data: Data, scene: Scene) -> News | None:
        return News(f"{self.goods}.{rule}", (node,)) if rule in self.rules else None

    def of_person(self, person: Person, key: str, scene: Scene) -> News:
        return News(key, (), {"who": name_of(person.id)})


def _why_deposed(events: list[Event]) -> str:
    rules = (rule for event in events for rule, _ in event.why)
    return next((REASONS_TO_STEP_DOWN[it] for it in rules if it in REASONS_TO_STEP_DOWN), "deposed")


def is_stuck(name: str, scene: Scene) -> bool:
    return any(it.id == name and it.is_stuck for it in scene.people)


def situation_of(person: Person) -> str:
    if person.is_stuck:
        return "stuck"
    return person.holds if person.order == "confirmed" and person.holds else person.order


class Bicycle(View):
    """The one bicycle goes to the buyer who is confirmed first, and a second gets only a receipt."""

    goods = "bicycle"
    situations = ("bicycle", "receipt", "refused", "stuck")

    def complete(self, scene: Scene) -> Scene:
        buyers = [it.id for it in scene.people if it.order == "confirmed"]
        first = next((node for rule, node in self.counts.rules if rule == "answered" and node in buyers), "")
        people = tuple(
            replace(it, holds="bicycle" if it.id == first else "receipt", is_wronged=it.id != first)
            if it.id in buyers
            else it
            for it in scene.people
        )  # `counts.rules` is in the order in which rules were first applied
        return replace(scene, people=people, stock=int(not buyers))

    def of_rule(self, node: str, rule: str, data: Data, scene: Scene) -> News | None:
        if rule == "retry" and is_stuck(node, scene):
            return News("bicycle.retry", (), {"who": name_of(node)})
        return None
