"""What must hold between pages and their room in every frame, whatever the network and the visitors do."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from app.rooms import wire
from protocols.registry import protocol_of
from tests.visitors.tabs import Screen, Tab, World

PATIENCE_SECONDS = 1.7
"""A wait of one second, and the time in which a page notices it."""
RETURN_SECONDS = 6
"""A page that is back has its story again within this time, which is that of a few round trips."""
MAX_HOLD_SECONDS = 20
PRIVATE = "p"
"""The first letter of a private branch."""
LATE = "The cluster had already moved on"
WAITED = "Skipped ahead"


@dataclass
class Watch:
    """What the laws remember of one tab. Times are wall seconds."""

    before: Screen = field(default_factory=Screen)
    well_since: float = 0
    paused_at: float = 0
    online_since: float = 0
    cut_off_since: float = 0
    still_since: float = 0
    """Since when picture and caption have been the same."""
    beat_since: float = 0
    acted_at: float = -99
    place: Screen | None = None
    """Where it was in its own story, as long as nobody has had a reason to end or move that."""
    was_interrupted: bool = False
    clicked_on: list[Screen] = field(default_factory=list)
    """The pictures on which it gave commands that have not been executed yet."""
    is_owed_story: bool = False
    owes_notice_since: float | None = None


class Laws:
    def __init__(self, world: World) -> None:
        self.world = world
        self.watches = {tab: Watch() for tab in world.tabs}
        self.moved_at = -99.0
        """When the room last executed a command, or got another driver."""
        self.driver: Tab | None = None
        self.told_at = 0.0
        """When it last accepted a command or a position, which came from `driver`."""
        self.released_at = 0.0
        """When a story last held the room."""
        self.restarts = 0
        self.is_restarted = False
        """Whether the room has had no story since a restart."""
        self.was_outrun = False
        self.skipped_to = 0
        """The virtual time to which it had come by then. Up to there, a story goes on in its past."""
        self.held = (0, "", 0.0)
        """The room's time and its driver, and since when others have waited there for an idle driver."""
        self.commanded_at: int | None = None
        """The virtual time of the command whose story is under way, unless a restart has interrupted that."""
        self.furthest: dict[str, float] = {}
        """The latest time that a driver has shown of its own story, by branch."""
        for tab in world.tabs:
            tab.link.on_answer = partial(self._on_answer, tab)
        world.after_frame.append(self.check)

    def check(self) -> None:
        if self.restarts != self.world.restarts:
            self.restarts, self.is_restarted, self.commanded_at = self.world.restarts, True, None
            for watch in self.watches.values():
                watch.is_owed_story = False
        if self.world.branch.is_held:
            self.released_at = self.world.now
        else:
            self.commanded_at = None
        is_outrun = self.world.branch.has_outrun_story
        for tab, watch in self.watches.items():
            if is_outrun and not self.was_outrun:  # the story is cut again, as after a lost connection
                watch.well_since, watch.was_interrupted = self.world.now, True
            self._remember(tab, watch)
        self.was_outrun = is_outrun
        for tab, watch in self.watches.items():
            self._require(not tab.screen.errors, tab, f"has thrown {tab.screen.errors}")
            self._require(not tab.screen.untrue, tab, f"says what is untrue: {tab.screen.untrue}")
            self._interruption_loses_nothing(tab, watch)
            self._action_has_its_story(tab, watch)
            self._late_action_is_admitted(tab, watch)
            self._follower_shows_the_drivers_beat(tab, watch)
            self._class_is_not_ahead_of_its_teacher(tab)
            self._waiting_is_explained(tab, watch)
            self._verdict_follows_the_result(tab, watch)
        self._absent_driver_lets_go()
        for tab, watch in self.watches.items():
            watch.before = tab.screen

    def _require(self, holds: object, tab: Tab | None, text: str) -> None:
        assert holds, self.world.report(f"At {self.world.now} s, {tab.name if tab else 'the room'} {text}")

    def _remember(self, tab: Tab, watch: Watch) -> None:
        now, screen, before = self.world.now, tab.screen, watch.before
        if not tab.is_well:
            watch.well_since, watch.was_interrupted = now, True
        if tab.link.is_down or tab.link.is_stalled or not screen.is_online:
            watch.online_since = now
        if not (tab.link.is_down or _misses_something(tab)) or not screen.is_drawn:
            watch.cut_off_since = now
        if (screen.time, screen.caption) != (before.time, before.caption) or not screen.is_drawn:
            watch.still_since = now
        if (screen.beat, screen.leads) != (before.beat, before.leads):
            watch.beat_since = now
        if tab.action or screen.is_live != before.is_live:
            watch.acted_at = watch.still_since = now
        if tab.action and tab.action[0] in ("node.click", "round.move"):
            watch.clicked_on = [before]
        elif tab.action and tab.action[0] == "press":
            watch.clicked_on = []  # a button may wait for its moment
        if screen.leads or (tab.role == "lead" and before.leads):
            self.furthest[screen.branch] = max(self.furthest.get(screen.branch, 0), screen.position)
        elif tab is self.driver and screen.beat:  # a skip can end a story before its last beat is drawn
            begins = int(screen.beat.split()[-1])
            self.furthest[screen.branch] = max(self.furthest.get(screen.branch, 0), begins)

    def _interruption_loses_nothing(self, tab: Tab, watch: Watch) -> None:
        """A driver's story goes on beat by beat until its last, unless somebody moves the room on."""
        now, screen, place = self.world.now, tab.screen, watch.place
        last_action = max([self.moved_at, *(it.acted_at for one, it in self.watches.items() if one.drives)])
        is_taken_over = any(other.screen.leads for other in self.watches if other is not tab)
        is_gone = self.is_restarted and self.world.program is not None  # the page says so
        if now - last_action < 1 or is_taken_over or is_gone or self._may_be_overtaken(tab):
            watch.place = None
        elif screen.leads and screen.beat and screen.is_drawn:
            if place and place.beat != screen.beat:
                steps = (-1, 0, 1) if watch.was_interrupted else (0, 1)  # the last message may have been lost
                self._require(screen.index - place.index in steps, tab, f"has jumped from {place}")
            is_known = tab.is_well and now - max(watch.well_since, last_action) > 2 * tab.link.delay
            if is_known or place:
                watch.place = screen if screen.index < screen.count - 1 else None
            watch.was_interrupted &= not is_known
        elif place:
            self._require(now - watch.well_since < RETURN_SECONDS, tab, f"has lost its story at {place}")

    def _on_answer(self, tab: Tab, request: wire.Request, text: str) -> None:
        done, now = json.loads(text), self.world.now
        if done["type"] != "ok" or not isinstance(request, wire.Tell | wire.Command):
            return
        if isinstance(request, wire.Command) or tab is not self.driver:
            self.moved_at = now
            for watch in self.watches.values():
                watch.is_owed_story = False
        self.driver, self.told_at = tab, now
        if self.is_restarted:
            self.is_restarted, self.skipped_to = False, self.world.branch.timeline.time
        if isinstance(request, wire.Command):
            self.commanded_at = self.world.branch.timeline.time
            self.world.note(None, f"executes {request.text} at {self.world.branch.timeline.time}")
            self.watches[tab].is_owed_story = request.hold and tab.screen.has_player
            self._action_lands_where_it_was_seen(tab, request, done)

    def _action_has_its_story(self, tab: Tab, watch: Watch) -> None:
        if tab.screen.leads or self._may_be_overtaken(tab):
            watch.is_owed_story = False
        waited = self.world.now - max(watch.well_since, self.moved_at)
        self._require(not watch.is_owed_story or waited < RETURN_SECONDS, tab, "has no story for its action")

    def _may_be_overtaken(self, tab: Tab) -> bool:
        is_absent = self.world.now - self.told_at > MAX_HOLD_SECONDS - 2
        return is_absent and len(self.watches) > 1 and tab.role != "lead"

    def _action_lands_where_it_was_seen(self, tab: Tab, request: wire.Command, done: dict[str, Any]) -> None:
        watch = self.watches[tab]
        if not watch.clicked_on or request.text.split()[0] not in ("crash", "restart"):
            return
        seen, line = watch.clicked_on.pop(), self.world.room.tree.get(done["branch"]).timeline
        is_arranged_in_past = request.also is not None and self.world.program is not None
        is_past = not seen.is_live or is_arranged_in_past
        self._require(request.at is None or is_past, tab, "has begun a branch without going back")
        rules = protocol_of(self.world.service).rules
        unseen = line.events(seen.seq + 1, done["seq"]) if seen.seq < done["seq"] else []
        marks = {
            rules[rule].mark for e in unseen for rule, _ in e.why if rule in rules and e.time < line.time
        }
        if marks & {"candidate", "leader"} or (seen.beat and line.time < seen.time - 1):
            is_alone = sum(other.drives for other in self.watches) == 1
            is_undisturbed = (
                seen.leads and self.world.branch.is_held and self.world.now - watch.well_since > 3
            )
            is_undisturbed &= seen.time >= self.skipped_to and self.world.program is None
            self._require(
                not (is_alone and is_undisturbed), tab, f"acted at {line.time}, and saw {seen.time}"
            )
            watch.owes_notice_since = self.world.now

    def _late_action_is_admitted(self, tab: Tab, watch: Watch) -> None:
        if any(LATE in notice or WAITED in notice for notice in tab.screen.notices) or not tab.is_well:
            watch.owes_notice_since = None
        if watch.owes_notice_since is not None:
            is_in_time = self.world.now - watch.owes_notice_since < 1 + tab.link.delay
            self._require(is_in_time, tab, "has not said that its action came at another moment")

    def _follower_shows_the_drivers_beat(self, tab: Tab, watch: Watch) -> None:
        now, screen = self.world.now, tab.screen
        if screen.leads or not screen.is_live or not screen.is_drawn:
            return
        if screen.beat and not tab.drives:
            begins = int(screen.beat.split()[-1])
            self._require(begins <= self.furthest.get(screen.branch, 0), tab, "is ahead of the driver")
        for driver, its in self.watches.items():
            since = max(its.beat_since, its.well_since, watch.well_since, watch.acted_at, self.moved_at)
            has_arrived = now - since > 1 + driver.link.delay + 3 * tab.link.delay
            is_shared = not screen.branch.startswith(PRIVATE) and not driver.screen.branch.startswith(PRIVATE)
            is_led = driver.screen.leads and driver.screen.beat and self.world.branch.is_held
            if is_shared and is_led and has_arrived:
                led = driver.screen
                has_stop = led.is_at_stop or screen.is_at_stop
                is_same = screen.index == led.index if has_stop else screen.beat == led.beat
                self._require(is_same, tab, f"does not show {led.beat}")

    def _class_is_not_ahead_of_its_teacher(self, tab: Tab) -> None:
        """From a teacher's command to the end of its story, no other picture passes the teacher's. A restart
        is the exception: the room does not store the story, and runs until the teacher is back."""
        lead = next((it for it in self.watches if it.role == "lead"), None)
        if lead is None or tab is lead or not tab.screen.is_drawn or tab.screen.branch != lead.screen.branch:
            return
        is_telling = lead.screen.leads or self.watches[lead].is_owed_story
        if is_telling and self.commanded_at is not None and tab.screen.is_online and lead.is_well:
            limit = max(self.furthest.get(tab.screen.branch, 0), self.commanded_at)
            self._require(
                tab.screen.time <= limit + 1, tab, f"is at {tab.screen.time}, and the teacher at {limit}"
            )

    def _waiting_is_explained(self, tab: Tab, watch: Watch) -> None:
        now, screen = self.world.now, tab.screen
        is_paused = screen.is_online and not screen.is_playing
        if is_paused:
            watch.paused_at = now
        if screen.awaits or not screen.is_live or is_paused:
            return
        is_noticed = now - watch.cut_off_since > PATIENCE_SECONDS + tab.link.delay
        self._require(not is_noticed, tab, "does not say that it is cut off")
        is_held = self.world.branch.is_held
        is_going_on = not is_held and now - self.released_at < 1
        needs_no_word = screen.leads or (tab.link.seat and is_held) or is_going_on
        read_at = max(watch.still_since, watch.beat_since) + screen.reading_seconds
        waited = now - max(read_at, watch.paused_at, watch.online_since + 4 * tab.link.delay)
        self._require(needs_no_word or waited < PATIENCE_SECONDS, tab, "does not say what it waits for")

    def _verdict_follows_the_result(self, tab: Tab, watch: Watch) -> None:
        if tab.screen.verdicts > watch.before.verdicts:
            self._require(watch.place is None, tab, f"judges a turn whose story stands at {watch.place}")
        is_stuck = tab.role == "learner" and tab.screen.leads and not tab.screen.is_playing
        is_waiting = self.world.now - max(watch.still_since, watch.well_since) > RETURN_SECONDS
        self._require(
            not (is_stuck and is_waiting and tab.screen.index < tab.screen.count - 1), tab, "stays paused"
        )

    def _absent_driver_lets_go(self) -> None:
        world = self.world
        branch, story = world.branch, world.branch.story
        teller = story.teller if story and story.holds else None
        others = [viewer for viewer in branch.watchers.values() if viewer.id != teller]
        drivers = [(tab, it) for tab, it in self.watches.items() if tab.drives]
        is_active = any(tab.action or tab.screen.index != it.before.index for tab, it in drivers)
        is_waiting = teller and others and branch.playing and not is_active
        if teller and (not is_waiting or self.held[:2] != (branch.timeline.time, teller)):
            self.held = (branch.timeline.time, teller, world.now)
        if is_waiting and world.room.audience.class_driver is None:
            self._require(world.now - self.held[2] <= MAX_HOLD_SECONDS, None, "is held for too long")


def _misses_something(tab: Tab) -> bool:
    """A page that leads is sent nothing unasked, so it notices a stall only by its own requests."""
    viewer = tab.link.viewer
    leads = viewer is not None and viewer.id in tab.world.room.audience.branch_shown_to(viewer).leaders
    return tab.link.is_stalled and (not leads or tab.link.has_requests)
