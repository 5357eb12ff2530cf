"""The branches of a room, which of them is the room's, and which makes way when there are too many."""

from collections.abc import Iterable, Iterator
from typing import Any

from app.rooms.branch import Branch
from app.sim.errors import Refused


class Tree:
    def __init__(self, first: Branch, limit: int) -> None:
        self.current = first
        self._branches = {first.id: first}
        self._limit = limit
        self.branches_made = 1

    def __iter__(self) -> Iterator[Branch]:
        return iter(list(self._branches.values()))

    def __len__(self) -> int:
        return len(self._branches)

    def get(self, name: str) -> Branch | None:
        return self._branches.get(name)

    def visible(self, name: str, private: str | None) -> Branch:
        """Return the branch of that name, for somebody whose private branch is `private`. Raises Refused if
        there is none that they may see."""
        branch = self._branches.get(name)
        if branch is None or (branch.private and name not in self._line_of(private)):
            raise Refused("unknown-branch", branch=name)
        return branch

    def describe(self, private: str | None) -> list[dict[str, Any]]:
        """Describe all branches that are public, and those that lead to the viewer's private one."""
        own = self._line_of(private)
        return [branch.describe() for branch in self if not branch.private or branch.id in own]

    def next_name(self) -> str:
        self.branches_made += 1
        return f"b{self.branches_made}"

    def add(self, branch: Branch) -> None:
        self._branches[branch.id] = branch

    def hold(self, branches: Iterable[Branch], made: int) -> None:
        """Replace all branches. `made` is how many have had a number."""
        self._branches, self.branches_made = {branch.id: branch for branch in branches}, made

    def forget(self, private: str, keeping: str | None) -> None:
        """Delete a private branch and the private ones it came from, but for those that `keeping` came from
        and those that somebody watches."""
        kept = self._line_of(keeping)
        for name in self._line_of(private):
            branch = self._branches[name]
            if branch.private and not branch.watchers and name not in kept:
                del self._branches[name]

    def widen(self, more: int) -> None:
        """Raise the limit by so many: in a class everybody may have a private branch."""
        self._limit = max(self._limit, len(self) + more)

    def make_way(self) -> None:
        """Delete one if there are too many: a private one that nobody watches, or the oldest public leaf."""
        if len(self) < self._limit:
            return
        line = self._line_of(self.current.id)
        idle = [branch for branch in self if not branch.watchers and branch.id not in line]
        parents = {branch.parent for branch in self}
        leaves = [branch for branch in idle if branch.id not in parents]
        if not leaves:
            raise Refused("too-many-branches", limit=self._limit)
        goes = min(leaves, key=lambda branch: (not branch.private, branch.last_used))
        del self._branches[goes.id]

    def _line_of(self, name: str | None) -> list[str]:
        """Return the names of that branch and of those it came from, as far as they are still here."""
        line = []
        while name is not None and name in self._branches:
            line.append(name)
            name = self._branches[name].parent
        return line
