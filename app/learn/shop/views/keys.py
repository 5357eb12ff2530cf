"""ZooKeeper's lock in the shop: a clerk who believes that the lock is theirs holds a key."""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from app.learn.shop.scene import News, Person, Scene, name_of
from app.learn.shop.views.view import View
from app.sim.process import UP
from app.sim.trace import Event
from protocols.zookeeper.operations import ChildrenOf
from protocols.zookeeper.programs import PAUSE, Sleep

LOCK = "/lock"


class Keys(View):
    goods = "key"
    situations = ("key", "refused")

    def person(self, name: str) -> Person:
        """Return a clerk. The recipe sleeps while it has the lock, and a key ends when its holder learns of
        the expiry."""
        s, status = self.state(name), self.cluster.machines[name].status
        if self.counts.rule("session-expired", name):
            return Person(name, status, "refused")
        if any(isinstance(it.waits, Sleep) and it.waits.micros > PAUSE for it in s.tasks.values()):
            return Person(name, status, "confirmed", holds="key")
        return Person(name, status, "open" if s.tasks else "none")

    def complete(self, scene: Scene) -> Scene:
        tree = max(map(self.state, self.servers), key=lambda s: s.last_processed).tree
        znodes = [tree.get(f"{LOCK}/{name}") for name in tree.children(LOCK)] if tree.get(LOCK) else []
        names = (
            (it.data or b"").decode(errors="replace") for it in sorted(znodes, key=lambda it: it.stat.czxid)
        )
        queue = tuple(name for name in names if name in self.people)
        is_doubled = sum(it.holds == "key" for it in scene.people) > 1
        people = tuple(replace(it, is_stuck=False, is_wronged=is_doubled) for it in scene.people)
        return replace(scene, people=people, queue=queue, stock=1)

    def cure(self, scene: Scene) -> list[tuple[News, Scene]]:
        """Fence off the older of two keys. That is the resource's job, so no server takes part."""
        sellers = [it for it in scene.people if it.holds == "key" and it.status == UP]
        if len(sellers) != 2:
            return []
        keys = (replace(it, value=str(self._number_of(it.id)), is_wronged=False) for it in sellers)
        old, new = sorted(keys, key=lambda it: int(it.value))
        numbered = _with_person(_with_person(scene, old), new)
        admitted = replace(numbered, fence=new.value)
        refused = _with_person(admitted, replace(old, order="refused"))
        return [
            (News("key.numbered"), numbered),
            (News("key.admitted", (), {"who": name_of(new.id), "number": new.value}), admitted),
            (News("key.outdated", (), {"who": name_of(old.id), "number": old.value}), refused),
            (News("key.fenced"), refused),
        ]

    def _number_of(self, clerk: str) -> int:
        """Return the sequence number of a clerk's znode. The recipe took the lock when that was the lowest
        among the children that it had listed."""
        results = (
            getattr(it, "result", None) for task in self.state(clerk).tasks.values() for it in task.inputs
        )
        listed = [it.names for it in results if isinstance(it, ChildrenOf)]
        return min(int(name[-10:]) for name in listed[-1])

    def news(self, events: list[Event], before: Scene, after: Scene) -> Iterator[News]:
        for who in before.queue:
            if who not in after.queue:
                yield News("key.expired", (), {"who": name_of(who)})
        yield from super().news(events, before, after)


def _with_person(scene: Scene, person: Person) -> Scene:
    return replace(scene, people=tuple(person if it.id == person.id else it for it in scene.people))
