"""The branches of a room, which of them is the room's, and which makes way when there are too many."""

import re
import secrets
from collections.abc import Iterable, Iterator
from typing import Any

from app.rooms import wire
from app.rooms.branch import Branch
from app.sim.errors import Refused

MAX_COPY_BRANCHES = 4
"""The private branches that one viewer keeps: each command in the past adds one."""
SPARE = "spare"
"""The name under which the spare is stored."""
PUBLIC_NAME = re.compile(r"(b[0-9]+)(?:-([1-9][0-9]{0,8}))?")
"""`b1` is replaced by `b1-2`, and that by `b1-3`. So a name leads to its successor without any record."""


def successor_name(name: str) -> str:
    stem, generation = _stem_and_generation(name)
    return f"{stem}-{generation + 1}"


def _stem_and_generation(name: str) -> tuple[str, int]:
    match = PUBLIC_NAME.fullmatch(name)
    return (match[1], int(match[2] or 1)) if match else (name, 1)


def check_moment(branch: Branch, name: str, seq: int) -> None:
    """Refuse an event of the branch `name` that was discarded when this branch replaced it."""
    if name != branch.id and seq > branch.timeline.head:
        raise Refused("moment-discarded", seq=seq, branch=name, successor=branch.id)


class Tree:
    def __init__(self, first: Branch, limit: int) -> None:
        self.current = first
        self._branches = {first.id: first}
        self._limit = limit
        self.branches_made = 1
        self.spare: Branch | None = None
        """The fork that is to replace the current branch (`renewal.py`). It is stored, but never shown."""

    def __iter__(self) -> Iterator[Branch]:
        return iter(list(self._branches.values()))

    def __len__(self) -> int:
        return len(self._branches)

    def get(self, name: str) -> Branch | None:
        return self._branches.get(name)

    def with_spare(self) -> list[Branch]:
        return [*self, self.spare] if self.spare else [*self]

    def find(self, name: str) -> Branch | None:
        """Return the branch of that name, or the one that has replaced it."""
        if name in self._branches:
            return self._branches[name]
        stem, generation = _stem_and_generation(name)
        named = ((branch, *_stem_and_generation(branch.id)) for branch in self)
        return next((branch for branch, same, later in named if same == stem and later > generation), None)

    def is_discarded(self, at: wire.At) -> bool:
        """Return whether a moment lies in the stretch that a replaced branch has given back."""
        branch = self.find(at.branch)
        return branch is not None and branch.id != at.branch and at.seq > branch.timeline.head

    def locate(self, at: wire.At) -> wire.At:
        """Return the moment under its branch's present name. Raises Refused if it was discarded."""
        branch = self.find(at.branch)
        if branch is None:
            return at
        check_moment(branch, at.branch, at.seq)
        return wire.At(branch.id, at.seq, at.time)

    def visible(self, name: str, private: str | None) -> Branch:
        """Return the branch of that name, for somebody whose private branch is `private`. Raises Refused if
        there is none that they may see."""
        branch = self.find(name)
        if branch is None or (branch.private and name not in self._line_of(private)):
            raise Refused("unknown-branch", branch=name)
        return branch

    def describe(self, private: str | None) -> list[dict[str, Any]]:
        """Describe all branches that are public, and those that lead to the viewer's private one."""
        own = self._line_of(private)
        return [branch.describe() for branch in self if not branch.private or branch.id in own]

    def next_name(self, private: bool = False) -> str:
        if private:
            return "p" + secrets.token_urlsafe(12)
        self.branches_made += 1
        return f"b{self.branches_made}"

    def add(self, branch: Branch) -> None:
        """Add a branch. A copy that has become too deep loses its oldest branch."""
        self._branches[branch.id] = branch
        for name in self._line_of(branch.id)[MAX_COPY_BRANCHES:]:
            if self._branches[name].private and not self._branches[name].watchers:
                del self._branches[name]

    def hold(self, branches: Iterable[Branch], made: int) -> None:
        """Replace all branches. `made` is how many have had a number."""
        self._branches, self.branches_made = {branch.id: branch for branch in branches}, made
        self.spare = self._branches.pop(SPARE, None)

    def copies(self) -> list[Branch]:
        """Return the private branches that somebody is on, or was on last."""
        parents = {branch.parent for branch in self}
        return [it for it in self if it.private and (it.watchers or it.id not in parents)]

    def leads_to(self, branch: Branch, name: str | None) -> bool:
        return branch.id in self._line_of(name)

    def is_leaf(self, branch: Branch) -> bool:
        return all(other.parent != branch.id for other in self)

    def forget(self, private: str) -> None:
        """Delete a private branch and the private ones it came from, up to one that somebody watches or that
        another branch came from."""
        for name in self._line_of(private):
            branch = self._branches[name]
            if not branch.private or branch.watchers or not self.is_leaf(branch):
                return
            del self._branches[name]

    def make_way(self, keeping: Branch | None = None) -> None:
        """Delete the oldest unused public branch if there are too many, or else the oldest between the first
        and the current one. A branch outlives the one that it came from, because it has its whole past."""
        public = [branch for branch in self if not branch.private]
        if len(public) < self._limit:
            return
        needed = {self.current.id, *(branch.parent for branch in public)}
        unused = [branch for branch in public if branch.id not in needed]
        passed = [it for it in public if it.parent and it is not self.current and it is not keeping]
        if not unused and not passed:
            raise Refused("too-many-branches", limit=self._limit)
        self.remove(min(unused or passed, key=lambda branch: branch.last_used))

    def remove(self, branch: Branch) -> None:
        """Delete a branch. Those that came from it now come from its parent."""
        del self._branches[branch.id]
        for child in self:
            if child.parent == branch.id:
                child.parent = branch.parent
                child.fork_seq = min(child.fork_seq, branch.fork_seq)
                child.fork_time = min(child.fork_time, branch.fork_time)

    def replace(self, old: Branch, new: Branch) -> None:
        """Delete a branch, and give its place in the tree to one that came from it."""
        for child in self:
            if child.parent == old.id and child is not new:
                child.parent = new.id
                child.fork_seq = min(child.fork_seq, new.fork_seq)
                child.fork_time = min(child.fork_time, new.fork_time)
        self.remove(old)

    def fork(self, parent: Branch, seq: int, time: int, private: bool) -> Branch:
        """Return a branch from that moment, which is not in the tree yet."""
        line = parent.timeline.fork(seq, min(time, parent.timeline.time))
        name = self.next_name(private)
        return Branch(name, line, parent=parent, fork_seq=line.head, fork_time=line.time, private=private)

    def last_common_event(self, one: Branch, other: Branch) -> int:
        """Return the last event that two branches of the tree share, or 0."""
        ours, theirs = set(self._line_of(one.id)), set(self._line_of(other.id))
        forks = [self._branches[name].fork_seq for name in ours ^ theirs]
        return min(forks, default=one.timeline.head) if ours & theirs else 0

    def _line_of(self, name: str | None) -> list[str]:
        """Return the names of that branch and of those it came from, as far as they are still here."""
        line = []
        while name is not None and name in self._branches:
            line.append(name)
            name = self._branches[name].parent
        return line
