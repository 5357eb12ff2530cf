"""No mishap changes an experiment. This law keeps its own account of each tab's presses, from the journals
alone, and holds the room and the page against it."""

from __future__ import annotations

import json
from dataclasses import dataclass, field, replace

from app.rooms import wire
from tests.visitors.network import PRESSES
from tests.visitors.tabs import Tab, World

SETTLE_SECONDS = 5
"""A page that is well again has caught up within this time."""
THE_ROOM = ((-1, 0, "whatever its driver has done"),)
LOST = "The connection broke"


@dataclass(frozen=True)
class Place:
    """A tab's cluster, as the commands that have made it."""

    journal: tuple[tuple[int, int, str], ...]
    is_departure: bool = False


@dataclass
class Account:
    before_presses: list[Place] = field(default_factory=list)
    """What Undo must lead to, the next one last."""
    journal: tuple[tuple[int, int, str], ...] = ()
    marks: list[str] = field(default_factory=list)
    """Those that the room has accepted last, or brought back."""
    unheard: set[str] = field(default_factory=set)
    """The actions that the page has sent, and the room has not received."""
    executed: set[str] = field(default_factory=set)
    calm_since: float = 0


class Experiments:
    """Each tab must have its cluster to itself: it is the only driver, or a viewer."""

    def __init__(self, world: World) -> None:
        self.world, self.accounts = world, {}
        for tab in world.tabs:
            self.add(tab)
        world.after_frame.append(self.check)

    def add(self, tab: Tab, original: Tab | None = None) -> None:
        """A duplicated tab has its original's actions, up to the last one that has left a branch."""
        known = self.accounts.get(original) or Account(journal=() if tab.drives else THE_ROOM)
        presses = known.before_presses
        first = max((i + 1 for i, it in enumerate(presses) if it.is_departure), default=0)
        to_room = [it for it in presses[:first][-1:] if it.journal == THE_ROOM]
        self.accounts[tab] = replace(
            known, before_presses=[*to_room, *presses[first:]], unheard=set(), calm_since=self.world.now
        )
        tab.link.on_request.append(lambda request, answer: self._on_request(tab, request, answer))

    def may_duplicate(self, tab: Tab) -> bool:
        """Return whether the tab is at rest in a copy. Duplicates of any other tab share their cluster."""
        is_calm = self.world.now - self.accounts[tab].calm_since > 1
        return is_calm and tab.is_well and tab.screen.branch.startswith("p") and not tab.drives

    def _journal(self, tab: Tab, name: str | None = None):
        branch = (
            self.world.room.tree.get(name)
            if name
            else self.world.room.audience.branch_shown_to(tab.link.viewer)
        )
        if not branch.private and not tab.drives:
            return THE_ROOM
        return tuple(it for it in branch.timeline.journal if not it[2].startswith("load "))

    def _on_request(self, tab: Tab, request: wire.Request, answer) -> str:
        account, before = self.accounts[tab], self._journal(tab)
        text = answer()
        press = getattr(request, "action", None)
        if isinstance(press, wire.Press):
            account.unheard.discard(press.id)
        if isinstance(request, PRESSES):
            self._note(tab, request, json.loads(text), before)
            shown = self.world.room.audience.branch_shown_to(tab.link.viewer)
            account.journal, account.calm_since = self._journal(tab), self.world.now
            account.marks = [text for mark in shown.arrangement or () for text in mark.commands]
        return text

    def _note(self, tab: Tab, request: wire.Request, done: dict, before) -> None:
        account, after = self.accounts[tab], self._journal(tab)
        presses = account.before_presses
        if done["type"] != "ok":
            is_owed = isinstance(request, wire.Undo) and presses and done["code"] != "ends-sessions"
            self._require(not is_owed, tab, f"is refused its Undo: {done}")
        elif isinstance(request, wire.Undo):
            self._require(presses, tab, "has undone a press that it has not made")
            wanted = presses.pop()
            self._require(after == wanted.journal, tab, f"has undone to {after}, and not to {wanted.journal}")
        elif isinstance(request, wire.StartOver | wire.Return):
            presses.append(Place(before, is_departure=True))
        elif isinstance(request, wire.Command):
            self._require(request.action.id not in account.executed, tab, "has had a press executed twice")
            account.executed.add(request.action.id)
            kept = tuple(it for it in before if request.at is None or it[0] < request.at.seq)
            while presses and not presses[-1].is_departure and len(presses[-1].journal) >= len(kept):
                presses.pop()  # a press in the past replaces the later ones
            presses.append(Place(kept))

    def check(self) -> None:
        now = self.world.now
        for tab, account in self.accounts.items():
            screen = tab.screen
            self._require(not screen.errors, tab, f"has thrown {screen.errors}")
            account.unheard |= set(tab.sent_actions)
            if tab.has_loaded or any(LOST in notice for notice in screen.notices):
                account.unheard.clear()
            if tab.action or not tab.is_well or tab.has_loaded:
                account.calm_since = now
            if now - account.calm_since > SETTLE_SECONDS:
                self._page_shows_its_experiment(tab, account)

    def _page_shows_its_experiment(self, tab: Tab, account: Account) -> None:
        screen = tab.screen
        self._require(not account.unheard, tab, "has not said that a press was lost")
        self._require(self.world.room.tree.get(screen.branch), tab, "shows a branch that is gone")
        journal = self._journal(tab, screen.branch)
        self._require(journal == account.journal, tab, f"has {journal} in place of {account.journal}")
        if journal != THE_ROOM:
            self._require(
                screen.marks == account.marks, tab, f"has the marks {screen.marks}, not {account.marks}"
            )
        self._require(screen.may_undo or not account.before_presses, tab, "cannot undo")

    def _require(self, holds: object, tab: Tab, text: str) -> None:
        assert holds, self.world.report(f"At {self.world.now} s, {tab.name} {text}")
