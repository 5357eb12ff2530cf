"""How viewers get from one branch of a room to another: forks, copies and Undo."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from app.rooms import wire
from app.rooms.arrangement import is_disposable
from app.rooms.audience import Audience
from app.rooms.branch import Branch
from app.rooms.clock import Clock
from app.rooms.copies import make_way_for_copy, make_way_for_experiment
from app.rooms.record import Record
from app.rooms.tree import Tree
from app.rooms.viewer import Viewer
from app.settings import Settings
from app.sim.errors import Refused


@dataclass
class Branching:
    record: Record
    audience: Audience
    clock: Clock
    settings: Settings
    keep: Callable[[], None]
    """Stores what has changed."""

    @property
    def tree(self) -> Tree:
        return self.record.tree

    def undo(self, viewer: Viewer, at: wire.At, request: wire.Undo) -> dict[str, Any]:
        """Go back to a moment. The branch that is left is deleted unless it is needed."""
        left = self.audience.branch_shown_to(viewer)
        if at.seq < left.undo_floor:  # that would take back what somebody else has done
            raise Refused("not-yours-to-undo")
        if request.careful and not left.private:
            self.must_keep_sessions(left, at.seq)
        is_classes = self.audience.class_driver is not None and not left.private
        has_twin = left.private and len(left.watchers) > 1
        frees = is_disposable(self.tree, left) and not is_classes and not has_twin
        branch = (
            self.tree.fork(left, at.seq, at.time, left.private)
            if frees
            else self.fork(at, left.private, viewer)
        )
        branch.arrangement, branch.playing = request.marks, request.marks is None
        done = self.enter(branch, viewer)  # pages take the new branch's past from its parent
        if frees:
            self.tree.remove(left)
            self.audience.tell_branches(viewer if left.private else None)
        return done

    def fork(self, at: wire.At, private: bool, viewer: Viewer | None) -> Branch:
        """Return a new branch that is not in the tree yet, so that a refusal later leaves nothing behind."""
        at = self.tree.locate(at)
        parent = self.tree.visible(at.branch, viewer.private if viewer else None)
        if at.seq > parent.timeline.head:
            raise Refused("not-yet", seq=at.seq, head=parent.timeline.head)
        if private and viewer is not None:
            make_way_for_copy(self.tree, viewer, self.settings.max_copies)
        else:
            self.tree.make_way(parent)
        return self.tree.fork(parent, at.seq, at.time, private)

    def fork_for(self, viewer: Viewer, request: wire.Fork) -> dict[str, Any]:
        """Begin a branch for this viewer alone, or one that everybody is shown and that stands still."""
        shown, at = self.audience.branch_shown_to(viewer), request.at
        if at is not None and viewer.allows_rest and self.tree.is_discarded(at):
            at = None  # a press has crossed the renewal of the branch, and lands in the new present
        private = request.private or shown.private
        line = shown.timeline
        branch = self.fork(at or wire.At(shown.id, line.head, line.time), private=private, viewer=viewer)
        branch.playing = branch.playing and private
        return self.enter(branch, viewer)

    def enter(self, branch: Branch, viewer: Viewer | None) -> dict[str, Any]:
        """Add a new branch, and show it to this viewer or, unless it is private, to everybody."""
        if branch.private and viewer is not None:
            branch.actions = tuple(it for it in branch.actions if it.author == viewer.author)
        self.tree.add(branch)
        self.keep()
        if branch.private and viewer is not None:
            self.audience.show(viewer, branch)
        else:
            self.make_current(branch)
        return {"branch": branch.id, "seq": branch.timeline.head}

    def move_experiment(self, author: str) -> None:
        """Move an author's actions and marks from the room's branch to a copy of it, because the room is
        about to change without them. Their tab is shown the copy, now or when it comes back."""
        room = self.tree.current
        own = tuple(it for it in room.actions if it.author == author)
        has_work = room.arrangement or any(it.left is None for it in own)
        if not has_work or any(it.owner == author for it in self.tree):
            return
        make_way_for_experiment(self.tree, self.settings.max_copies)
        copy = self.tree.fork(room, room.timeline.head, room.timeline.time, private=True)
        copy.owner, copy.actions, copy.arrangement = author, own, room.arrangement
        room.actions = tuple(it for it in room.actions if it.author != author or it.left)
        self.tree.add(copy)
        self.keep()
        for viewer in [it for it in room.watchers.values() if it.author == author]:
            self.audience.show(viewer, copy)

    def replace_current(self, branch: Branch) -> None:
        """Make a fork of the room's branch the room's, and delete the one that it came from."""
        old = self.tree.current
        self.enter(branch, None)  # pages take the new branch's past from its parent
        self.tree.replace(old, branch)
        self.keep()
        self.audience.tell_branches()

    def leave_copy(self, viewer: Viewer, keeps: bool = False) -> dict[str, Any]:
        """Show the room's branch again. Of the copies that one tab has left, only the latest is kept."""
        if keeps and viewer.private is not None and viewer.host is None:
            for earlier in [it for it in self.tree if it.left_by == viewer.author]:
                earlier.left_by = None
                if self.tree.get(earlier.id):
                    self.tree.forget(earlier.id)
            self.audience.branch_shown_to(viewer).left_by = viewer.author
        if viewer.private is not None or viewer.host is not None:
            self.audience.show(viewer, self.tree.current)
        return {"branch": self.tree.current.id, "seq": self.tree.current.timeline.head}

    def switch(self, viewer: Viewer, request: wire.Switch) -> dict[str, Any]:
        if not viewer.drives:
            raise Refused("not-driver")
        branch = self.tree.visible(request.branch, None)
        if request.careful:
            self.must_keep_sessions(branch, branch.timeline.head)
        if branch is not self.tree.current:
            self.make_current(branch)
        if viewer.private:
            self.leave_copy(viewer)
        return {"branch": branch.id, "seq": branch.timeline.head}

    def make_current(self, branch: Branch) -> None:
        self.audience.move_to(branch)
        for clients in self.clock.external:
            clients.on_branch_changed()

    def must_keep_sessions(self, branch: Branch, seq: int) -> None:
        """Refuse to go to that moment if it lacks something that real clients have been told."""
        kept = min(seq, self.tree.last_common_event(self.tree.current, branch))
        if count := sum(clients.count_told_after(kept) for clients in self.clock.external):
            raise Refused("ends-sessions", count=count)
