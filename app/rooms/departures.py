"""*Start over* and *Back to the room*, and the way back from both. The branch that is left stays for Undo."""

from typing import Any

from app.rooms import wire
from app.rooms.actions import Action, Left
from app.rooms.branch import Branch
from app.rooms.branching import Branching
from app.rooms.start_over import OpeningZnodes, fresh_branch, fresh_for_everybody
from app.rooms.viewer import Viewer
from app.sim.errors import Refused


class Departures:
    def __init__(self, branching: Branching) -> None:
        self._branching = branching
        self._record, self._tree = branching.record, branching.tree
        self._audience, self._clock = branching.audience, branching.clock
        self._znodes = OpeningZnodes(self._record.config)

    def start_over(self, viewer: Viewer, request: wire.StartOver, is_live: bool) -> dict[str, Any]:
        branching, shown = self._branching, self._audience.branch_shown_to(viewer)
        if request.everybody:
            if request.careful and viewer.drives:
                self._must_remove_nothing()
            fresh = fresh_for_everybody(self._record, self._audience, viewer, branching.settings, is_live)
        else:
            is_shared = is_live or bool(self._clock.external)
            fresh = fresh_branch(self._record, self._audience, viewer, branching.settings, is_shared)
        self._note(viewer, request.action, shown, fresh)
        done = branching.enter(fresh, viewer)
        return branching.leave_copy(viewer, request.action is not None) if request.everybody else done

    def return_to_room(self, viewer: Viewer, request: wire.Return) -> dict[str, Any]:
        shown, room = self._audience.branch_shown_to(viewer), self._tree.current
        if request.keep and shown.private and viewer.host is None:
            room.actions = tuple(it for it in room.actions if not _is_return_of(viewer, it))
            self._note(viewer, request.action, shown, room)
        return self._branching.leave_copy(viewer, request.keep)

    def undo(self, viewer: Viewer, departure: Left, careful: bool) -> dict[str, Any]:
        """Take a viewer back to what they have left. `Audience.actions_of` has checked that it is there."""
        target = self._tree.find(departure.at.branch)
        if departure.room_branch:
            self._restore_room(viewer, self._tree.visible(departure.room_branch, None), careful)
        if target is not None and target.private:
            target.left_by = None
            self._audience.show(viewer, _reopened(target))
            return {"branch": target.id, "seq": target.timeline.head}
        if target is not None and not departure.room_branch and _has_own_work(viewer, target, departure):
            return self._restore_work(viewer, target, departure, careful)
        return self._branching.leave_copy(viewer)

    def _note(self, viewer: Viewer, press: wire.Press | None, shown: Branch, arrival: Branch) -> None:
        if press is None:
            return
        line, room = shown.timeline, self._tree.current
        replaced = room.id if not arrival.private and arrival is not room else ""
        marks = None if shown.private or not viewer.drives else shown.arrangement  # a copy keeps its own
        left = Left(wire.At(shown.id, line.head, line.time), marks, replaced)
        there = arrival.timeline
        arrival.record(Action(press.id, viewer.author, there.head, there.time, press.tab, left=left))

    def _must_remove_nothing(self) -> None:
        sessions = sum(clients.count_told_after(0) for clients in self._clock.external)
        znodes = self._znodes.count_others(self._tree.current.cluster)
        if sessions or znodes:
            raise Refused("removes-data", sessions=sessions, znodes=znodes)

    def _restore_room(self, viewer: Viewer, former: Branch, careful: bool) -> None:
        """Make the former branch the room's. A lone driver may do so also after a program has written."""
        room = self._tree.current
        is_untouched = room.undo_floor == 0 and room.last_author in ("", viewer.author)
        if not viewer.drives or self._audience.class_driver not in (None, "lead"):
            raise Refused("not-driver")
        if not is_untouched and not self._audience.is_alone(viewer):
            raise Refused("not-yours-to-undo")
        if careful:
            self._branching.must_keep_sessions(former, former.timeline.head)
        self._branching.make_current(_reopened(former))

    def _restore_work(self, viewer: Viewer, shared: Branch, left: Left, careful: bool) -> dict[str, Any]:
        """Fork the shared branch where it was left, because the live room has repaired it meanwhile. For a
        lone driver, that fork is the room's branch."""
        is_own = viewer.drives and self._audience.is_alone(viewer) and self._audience.class_driver is None
        is_public = is_own and shared is self._tree.current and shared.undo_floor <= left.at.seq
        has_changed = shared.timeline.journal[-1:] and shared.timeline.journal[-1][0] >= left.at.seq
        if is_public and not has_changed and shared.arrangement == left.marks:
            return self._branching.leave_copy(viewer)
        if is_public and careful:
            self._branching.must_keep_sessions(shared, left.at.seq)
        branch = self._branching.fork(left.at, not is_public, viewer)
        branch.arrangement, branch.playing = left.marks, left.marks is None
        done = self._branching.enter(branch, viewer)
        return self._branching.leave_copy(viewer) if is_public else done


def _is_return_of(viewer: Viewer, action: Action) -> bool:
    return action.author == viewer.author and action.left is not None and not action.left.room_branch


def _has_own_work(viewer: Viewer, shared: Branch, left: Left) -> bool:
    """Return whether the viewer had acted or arranged there, at a moment that the branch still has."""
    has_acted = any(it.author == viewer.author and it.left is None for it in shared.actions)
    is_kept = shared.timeline.oldest_event <= left.at.seq <= shared.timeline.head
    return is_kept and (has_acted or bool(left.marks))


def _reopened(branch: Branch) -> Branch:
    """Return a branch that has stood unwatched, without the story that was cut off when it was left."""
    branch.tell(None)
    branch.playing = branch.arrangement is None
    return branch
