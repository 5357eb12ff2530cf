"""Who is in a room: its viewers, which of them drive it, and what each of them is shown."""

import itertools
import secrets
import time
from typing import Any

from app.rooms import wire
from app.rooms.actions import Actions, Left, author_of, count_shared
from app.rooms.branch import Branch
from app.rooms.copies import duplicate_copy, duplicate_left_copy, find_copy
from app.rooms.record import Record
from app.rooms.tree import PUBLIC_NAME
from app.rooms.viewer import Send, Viewer
from app.rooms.write_barrier import WriteBarrier
from app.settings import Settings
from app.sim.errors import Refused
from app.texts import Lang

PEOPLE_EVERY = 1.0  # seconds between two messages that say how many are here


class Audience:
    def __init__(self, record: Record, settings: Settings, barrier: WriteBarrier) -> None:
        self.viewers: dict[str, Viewer] = {}
        self.class_driver: str | None = None
        """Seat of the class that controls this room; None when no class is held."""
        self.is_predicting = False
        """Whether that class is predicting how the run goes on, so that its students must not try it out."""
        self.driver_addresses: set[str] = set()
        """Addresses from which the room's token was shown."""
        self._record = record
        self._tree = record.tree
        self._settings = settings
        self._barrier = barrier
        self._numbers = itertools.count(1)
        self._instance = secrets.token_hex(4)
        """Tells pages when the room has been loaded again, because stories are not stored."""
        self._has_changed = False
        self._people_told_at = 0.0
        self._last_welcome: tuple[object, str] | None = None
        """The last welcome's beginning, by what it depends on. It is kept for a second, because a
        class enters all at once."""
        self._wills: list[tuple[float, Viewer]] = []
        """Viewers who have left commands behind, and when those are due."""

    @property
    def is_empty(self) -> bool:
        """Whether no viewer is here, and none has left commands that are still to be given."""
        return not self.viewers and not self._wills

    def is_alone(self, viewer: Viewer) -> bool:
        return all(other.author == viewer.author for other in self.viewers.values())

    # -- coming and going ------------------------------------------------------------------------

    def join(self, hello: wire.Hello, lang: Lang, send: Send, trusted: bool, seat: str = "") -> Viewer:
        """Add a viewer, and send it the present state or the events that it missed. `trusted` lets it drive
        without a token; `seat` is its place in the class that is held here."""
        if hello.version != wire.VERSION:
            raise Refused("bad-version", version=hello.version, spoken=wire.VERSION)
        if hello.token is not None and not self._record.proves(hello.token):
            raise Refused("bad-token")
        pages = {hello.page, hello.replaces} - {""}
        for former in [it for it in self.viewers.values() if it.page in pages]:
            former.send_away()  # its connection is dead, which a ping would show only much later
            self.leave(former)
        if len(self.viewers) >= self._settings.max_viewers:
            raise Refused("room-full", limit=self._settings.max_viewers)
        viewer = Viewer(f"v{next(self._numbers)}", lang, send, self.resync, self._barrier)
        viewer.proved, viewer.seat = trusted or hello.token is not None, seat
        viewer.page, viewer.drives = hello.page, self._may_drive(viewer)
        viewer.described_services, viewer.wants_lead = hello.services, hello.leads
        viewer.author = author_of(hello.tab) or f"{self._instance}-{viewer.id}"
        if hello.page:  # or background work would begin before its `show`, and end with it
            viewer.background = False
        self._tree.current.catch_up()
        resume = hello.resume
        if resume is not None and resume.life not in (None, self._record.life):
            resume = None  # the same names, but another history
        branch, new_tab = self._place(viewer, hello, resume)
        branch.end_abandoned_story(viewer)
        branch.wake()
        self.viewers[viewer.id] = viewer
        missed = self._missed_events(branch, resume)
        branch.watchers[viewer.id] = viewer
        more: dict[str, Any] = {"tab": new_tab} if new_tab else {}
        if hello.actions:
            viewer.actions = (branch.id, self.actions_of(viewer))
            more["actions"] = [it.describe() for it in viewer.actions[1]]
        viewer.push(self._welcome(viewer, branch, missed is None, more))
        if missed is not None:
            viewer.push(missed)
        self._touch()
        return viewer

    def leave(self, viewer: Viewer) -> None:
        if self.viewers.pop(viewer.id, None) is None:
            return
        viewer.leave()
        if viewer.will and viewer.drives:
            self._wills.append((time.monotonic() + viewer.grace, viewer))
        self.branch_shown_to(viewer).note_departure(viewer)
        self._touch()

    def send_away(self) -> None:
        """Disconnect everybody: they have to come again."""
        for viewer in list(self.viewers.values()):
            viewer.send_away()

    def hasten_wills(self, author: str) -> None:
        """Stop waiting for an author who has gone."""
        self._wills = [(0.0 if viewer.author == author else at, viewer) for at, viewer in self._wills]

    def due_wills(self) -> list[Viewer]:
        """Return the viewers who have gone and whose last commands are due. A command is void while it is
        also in a will that is not due yet: that of the same page, loaded again, or of its twin."""
        now = time.monotonic()
        due = [viewer for at, viewer in self._wills if at <= now]
        self._wills = [(at, viewer) for at, viewer in self._wills if at > now]
        if due:
            present = [viewer for viewer in self.viewers.values() if not viewer.has_left]
            heirs = present + [viewer for _, viewer in self._wills]
            kept = {text for viewer in heirs for _, text in viewer.will}
            for viewer in due:
                viewer.will = tuple((command, text) for command, text in viewer.will if text not in kept)
        return due

    def _touch(self) -> None:
        self._record.touch()
        self._has_changed = True

    def _place(self, viewer: Viewer, hello: wire.Hello, resume: wire.Resume | None) -> tuple[Branch, str]:
        """Return the branch that a new viewer is shown, and a new secret if its tab duplicates one that is
        here. Only on the room's branch do a driver's tabs stay one author."""
        copy, new_tab = find_copy(self._tree, viewer.author, hello, resume.branch if resume else ""), ""
        originals = [it for it in self.viewers.values() if hello.actions and it.author == viewer.author]
        if originals and (copy is not None or not viewer.drives):
            new_tab = secrets.token_urlsafe(18)
            viewer.author = author_of(new_tab)
        is_same_seat, limit = all(it.seat == viewer.seat for it in originals), self._settings.max_copies
        if copy is not None and any(it.private == copy.id for it in originals):
            copy = duplicate_copy(self._tree, copy, viewer, limit) if is_same_seat else None
        elif copy is None and new_tab and is_same_seat:
            duplicate_left_copy(self._tree, originals[0].author, viewer, limit)
        if copy is not None:
            viewer.private, copy.owner = copy.id, copy.owner or viewer.author
        return copy or self._tree.current, new_tab

    def _missed_events(self, branch: Branch, resume: wire.Resume | None) -> str | None:
        if resume is None or resume.branch != branch.id:
            return None
        return branch.missed_events(resume.seq, self._settings.resume_events)

    # -- who drives ------------------------------------------------------------------------------

    def set_class_driver(self, seat: str | None) -> None:
        """Allow only that seat of a class to drive; None: whoever has proved that they may."""
        self._has_changed |= (seat is None) != (self.class_driver is None)
        self.class_driver = seat
        for viewer in self.viewers.values():
            drives = self._may_drive(viewer)
            if drives != viewer.drives:
                viewer.drives = drives
                viewer.push(self._people_message(viewer))

    def _may_drive(self, viewer: Viewer) -> bool:
        return viewer.proved if self.class_driver is None else viewer.seat == self.class_driver

    # -- which branch they see -------------------------------------------------------------------

    def branch_shown_to(self, viewer: Viewer) -> Branch:
        private = self._tree.get(viewer.private) if viewer.private else None
        return private or self._tree.current

    def actions_of(self, viewer: Viewer) -> Actions:
        """Return a viewer's actions on the branch that they see, and the departures that can be undone. A
        class's lead also has the actions of other devices, and of students who drive."""
        branch = self.branch_shown_to(viewer)
        has_all = viewer.seat == "lead" and not branch.private
        own = (it for it in branch.actions if it.author == viewer.author or (has_all and not it.left))
        return tuple(it for it in own if it.left is None or self._is_kept_for(viewer, it.left))

    def _is_kept_for(self, viewer: Viewer, left: Left) -> bool:
        """There is always a way from a copy to the room, but a branch may have been deleted since."""
        if left.room_branch and self._tree.find(left.room_branch) is None:
            return False
        if PUBLIC_NAME.fullmatch(left.at.branch):
            return bool(left.room_branch or viewer.private)
        copy = self._tree.get(left.at.branch)
        return copy is not None and (
            copy.left_by == viewer.author or self._tree.leads_to(copy, viewer.private)
        )

    def visit(self, viewer: Viewer, host: Viewer) -> None:
        """Show it what the host sees, wherever that one goes."""
        viewer.host = host
        self._show(viewer, self.branch_shown_to(host))

    def show(self, viewer: Viewer, branch: Branch) -> None:
        """Show a viewer that branch instead of the one that it sees, and show it to those who watch this
        viewer, too. A private branch that is left is deleted, unless it is kept for Undo."""
        viewer.host = None
        self._show(viewer, branch)
        for guest in [other for other in self.viewers.values() if other.host is viewer]:
            self._show(guest, branch)

    def _show(self, viewer: Viewer, branch: Branch) -> None:
        shown = self.branch_shown_to(viewer)
        shown.watchers.pop(viewer.id, None)
        is_kept = shown.left_by is not None
        branch.catch_up()
        left, viewer.private = viewer.private, branch.id if branch.private else None
        branch.watchers[viewer.id] = viewer
        if shown.owner == viewer.author:
            shown.owner = ""
        if branch.private and viewer.host is None:
            branch.owner = viewer.author
        if left is not None and not is_kept:
            self._tree.forget(left)
        self._tell_state(viewer, branch)

    def move_to(self, branch: Branch) -> None:
        """Make this branch the room's, and show it to everybody who was on the last one."""
        self._tree.current.catch_up()
        followers = list(self._tree.current.watchers.values())
        self._tree.current.watchers.clear()
        self._tree.current = branch
        for viewer in followers:
            branch.watchers[viewer.id] = viewer
        self.tell_branches()
        for viewer in followers:
            self._tell_config(viewer, branch)
            self._tell_actions(viewer)
        branch.show_transport()
        branch.show(branch.snapshot_message())

    # -- what they are told ----------------------------------------------------------------------

    def resync(self, viewer: Viewer) -> None:
        """Send a viewer who was behind everything that it may have missed."""
        viewer.push(self._people_message(viewer))
        self._tell_state(viewer, self.branch_shown_to(viewer), all_actions=True)

    def _tell_state(self, viewer: Viewer, branch: Branch, all_actions: bool = False) -> None:
        self._tell_branches(viewer)
        self._tell_config(viewer, branch)
        self._tell_actions(viewer, whole=all_actions)
        viewer.push(branch.transport_message())
        viewer.push(branch.snapshot_message())

    def tell_branches(self, only: Viewer | None = None) -> None:
        """Send the list of branches to everybody, or to one viewer."""
        public = wire.message("branches", branches=self._tree.describe(None), branch=self._tree.current.id)
        for viewer in [only] if only else self.viewers.values():
            if viewer.private:
                self._tell_branches(viewer)
            else:
                viewer.push(public)

    def _tell_branches(self, viewer: Viewer) -> None:
        branches = self._tree.describe(viewer.private)
        viewer.push(wire.message("branches", branches=branches, branch=self.branch_shown_to(viewer).id))

    def _tell_config(self, viewer: Viewer, branch: Branch) -> None:
        """Describe the room again if that branch has another configuration than the viewer knows."""
        if viewer.config_text != branch.timeline.config.text and not viewer.is_behind:
            viewer.push(wire.message("room", room=self._describe_room(viewer, branch)))

    def _describe_room(self, viewer: Viewer, branch: Branch) -> dict[str, Any]:
        viewer.config_text = branch.timeline.config.text
        return self._record.describe(branch, viewer.drives, viewer.described_services)

    def tell_actions(self, branch: Branch, author: str) -> None:
        """Send what has changed in this author's actions to those who may read them."""
        for viewer in branch.watchers.values():
            if viewer.author == author or viewer.seat == "lead":
                self._tell_actions(viewer)

    def _tell_actions(self, viewer: Viewer, whole: bool = False) -> None:
        if viewer.actions is None:
            return
        (name, sent), branch, actions = viewer.actions, self.branch_shown_to(viewer), self.actions_of(viewer)
        kept = 0 if whole else count_shared(sent, actions)
        if whole or kept < max(len(sent), len(actions)) or (actions and name != branch.id):
            viewer.actions = (branch.id, actions)
            added = [it.describe() for it in actions[kept:]]
            viewer.push(wire.message("actions", branch=branch.id, kept=kept, actions=added))

    def tell_people(self) -> None:
        """Send everybody the number of people who are here, if that has changed; once a second at most."""
        if self._has_changed and time.monotonic() - self._people_told_at >= PEOPLE_EVERY:
            self._has_changed, self._people_told_at = False, time.monotonic()
            self._last_welcome = None
            text = wire.message("people", people=self.people())
            for viewer in self.viewers.values():
                viewer.push(text)

    def people(self) -> dict[str, Any]:
        return {
            "viewers": len(self.viewers),
            "driving": any(viewer.drives for viewer in self.viewers.values()),
        } | ({} if self.class_driver is None else {"inClass": True})

    def _people_message(self, viewer: Viewer) -> str:
        return wire.message("people", people=self.people(), you=self._describe_viewer(viewer))

    def _describe_viewer(self, viewer: Viewer) -> dict[str, Any]:
        return {"id": viewer.id, "role": "driver" if viewer.drives else "viewer"}

    def _begin_welcome(self, viewer: Viewer, branch: Branch, with_view: bool) -> str:
        """Return a welcome with its large fields alone: the room, and the picture of a branch."""
        line = branch.timeline
        viewer.config_text = line.config.text
        moment = with_view and (line, line.head, line.time)
        key = (moment, viewer.config_text, viewer.drives, viewer.described_services)
        if self._last_welcome is None or self._last_welcome[0] != key:
            view, recent = (line.view(), line.recent_events()) if with_view else (None, [])
            room = self._describe_room(viewer, branch)
            text = wire.message("welcome", version=wire.VERSION, room=room, view=view, recent=recent)
            self._last_welcome = key, text
        return self._last_welcome[1]

    def _welcome(self, viewer: Viewer, branch: Branch, with_view: bool, more: dict[str, Any]) -> str:
        return wire.with_fields(
            self._begin_welcome(viewer, branch, with_view),
            branches=self._tree.describe(viewer.private),
            branch=branch.id,
            oldest=branch.timeline.oldest_event,
            now=branch.timeline.time,
            transport=branch.transport(),
            you=self._describe_viewer(viewer),  # what differs comes last: see app/server/compression.py
            people=self.people(),
            **({"instance": self._instance} if viewer.page else {}),
            **({"used": True} if viewer.page and self._tree.current.is_used else {}),
            **more,
        )
