"""One branch of a room: a timeline, how fast it runs, and who is watching it."""

import dataclasses
import math
import time
from collections.abc import Collection, Mapping, Sequence
from itertools import pairwise
from typing import Any, Literal, NamedTuple

from msgspec import Raw

from app.rooms import wire
from app.rooms.actions import Action, Actions, inherited, within_limits
from app.rooms.story import ABSENCE_SECONDS, Disconnect, Story
from app.rooms.tempo import Tempo
from app.rooms.viewer import Viewer
from app.sim.cluster import Cluster
from app.sim.errors import Refused
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline
from app.sim.trace import Event, encode, encode_events
from protocols.registry import client_of

SLOWEST, REALTIME = 0.001, 1.0
MAX = math.inf
"""Time leaps to the next event while a real client waits for something; else it goes on as in reality."""
MOST_STEPPED = 4_000
"""Events after which a step ends, whatever it looks for."""
MAX_MISSED_BYTES = 500_000
"""Of compressed events for a viewer who returns. 5,000 ordinary ones take about a quarter of that."""


class Control(NamedTuple):
    """Who may undo and resume a branch, and the marks that wait there, as they are stored."""

    owner: str
    left_by: str | None
    undo_floor: int
    last_action: tuple[str, int]
    arrangement: tuple[wire.Mark, ...] | None
    config: str = ""
    """The branch's configuration, if it is not the room's."""


class Branch:
    def __init__(
        self,
        id: str,
        timeline: Timeline,
        *,
        parent: Branch | None = None,
        fork_seq: int = 0,
        fork_time: int = 0,
        private: bool = False,
    ) -> None:
        self.id = id
        self.timeline = timeline
        self.parent = parent.id if parent else None
        self.fork_seq = fork_seq
        self.fork_time = fork_time
        self.private = private
        self.playing: bool = parent.playing if parent else True
        self.rests = False
        """Whether its clock stands although it is playing, because nobody attends to it (`resting.py`)."""
        self.unattended_seconds = 0.0
        self.due_seconds = 0.0
        """The wall time of ticks that it has not run through yet."""
        self.failed: bool | Mapping[str, str] = False
        """Whether an error has stopped it; where a protocol of one's own is wrong, the sentence that says so,
        by language. It may be set going again."""
        self.speed: float = parent.speed if parent else _limit_speed(timeline.base_speed)
        self.tempo = Tempo()
        self.story: Story | None = None
        self.leaders: tuple[str, ...] = ()
        """The viewers whose pages move its time. Without any it is *free*, and runs by itself."""
        self.serves_clients = False
        """Whether real clients need its time to pass."""
        self.awaited_seconds = 0.0
        """The wall time for which viewers have waited for the next report of whoever leads."""
        self.actions: Actions = inherited(parent.actions, fork_seq) if parent else ()
        self.owner = ""
        """The tab that is on this copy, also while it has no connection."""
        self.left_by: str | None = None
        """The tab that has left this copy, and may still undo that."""
        self.arrangement: tuple[wire.Mark, ...] | None = None
        """What a driver has marked while time stands. It ends when time goes on."""
        self.undo_floor: int = min(parent.undo_floor, fork_seq) if parent else 0
        """The earliest event to which Undo may return: all actions since are one driver's."""
        self._last_action: tuple[str, int] = (
            (parent._last_action[0], min(parent._last_action[1], fork_seq)) if parent else ("", 0)
        )
        self.repair = 0
        """The event of the latest command with which the room has repaired itself."""
        self.watchers: dict[str, Viewer] = {}
        self.last_used = time.monotonic()
        self._owed = 0.0  # virtual microseconds, less than one
        self._skipped = 0  # virtual microseconds that the next batch covers beyond what `speed` says
        self._unshown: list[Event] = []
        self._snapshot: tuple[tuple[Timeline, int, int, int], str] | None = None

    @property
    def is_used(self) -> bool:
        """Whether anybody has given a command here."""
        return self._last_action[1] > 0

    @property
    def last_author(self) -> str:
        return self._last_action[0]

    def note_action(self, author: str = "") -> None:
        """Note who has given the latest command. One without an author is never undone."""
        (former, seq), head = self._last_action, self.timeline.head
        self._last_action = (author, head)
        if self.private or author == former != "":
            return
        self.undo_floor = seq if author else head
        if former:
            self.show_transport()

    def record(self, action: Action) -> None:
        """Add an action, unless it continues the last one."""
        if not any((it.author, it.id) == (action.author, action.id) for it in self.actions[-1:]):
            self.actions = within_limits((*self.actions, action), self.timeline.oldest_event)

    def has_executed(self, author: str, id: str, text: str) -> bool:
        """Return whether that action has given this command already. Its answer may have been lost."""
        action = next((it for it in reversed(self.actions) if (it.author, it.id) == (author, id)), None)
        return action is not None and any(
            seq >= action.seq and given == text for seq, _, given in self.timeline.journal
        )

    def adopt(self, author: str, past: Sequence[wire.PastAction]) -> None:
        """Replace an author's actions by these. Raises Refused if anybody else has acted here."""
        moments = [*(it.seq for it in past), self.timeline.head]
        if any(a >= b for a, b in pairwise(moments)):
            raise Refused("bad-message", detail="actions must be in order, and before the latest event")
        if any(it.author != author for it in self.actions):
            raise Refused("not-yours-to-undo")
        actions = (
            Action(f"past-{it.seq}", author, it.seq, it.time, it.tab, it.marks, it.origin) for it in past
        )
        self.actions = within_limits(actions, self.timeline.oldest_event)

    @property
    def control(self) -> Control:
        return Control(self.owner, self.left_by, self.undo_floor, self._last_action, self.arrangement)

    @control.setter
    def control(self, stored: Control) -> None:
        self.owner, self.left_by, self.undo_floor, self._last_action, self.arrangement, _ = stored

    def arrange(self, marks: tuple[wire.Mark, ...] | None) -> None:
        if marks is not None or self.arrangement is not None:
            self.arrangement, self.playing = marks, self.playing and marks is None
            self.show_transport()

    # -- time ------------------------------------------------------------------------------------

    @property
    def cluster(self) -> Cluster:
        """The branch's machines, network and messages as they are now."""
        return self.timeline.sim.cluster

    def wake(self) -> None:
        """Note a sign of attention."""
        self.unattended_seconds = 0.0
        self.set_resting(False)

    def set_resting(self, rests: bool) -> None:
        if rests != self.rests:
            self.rests = rests
            self.catch_up()
            self.show_transport()

    def rehearsal(self) -> Simulation:
        """Return a copy of the simulation on which commands can be tried."""
        return self.timeline.sim.copy()

    @property
    def messages(self) -> int:
        """The number of messages in flight, with those that are held."""
        return len(self.cluster.in_flight)

    def advance(self, wall_seconds: float, max_events: int, at_least: float = SLOWEST) -> list[Event]:
        """Virtual time goes on by what the wall clock did; what a busy tick could not do is not owed."""
        self.last_used, self.arrangement = time.monotonic(), None
        self._wait_for_leader(wall_seconds)
        if self.leaders or (self.is_held and not self.has_outrun_story):
            return self.timeline.advance(self.timeline.time, max_events)
        if self.tempo.count(wall_seconds):
            self.show_transport()
        usual, before = min(max(self.speed, at_least), REALTIME), self.timeline.time
        services = self._paced_services() if usual < REALTIME else ()
        speed = self.tempo.speed(self.timeline, services, usual, wall_seconds) if services else usual
        exact = wall_seconds * 1_000_000 * speed + self._owed
        whole = int(exact)
        events = self.timeline.advance(before + whole, max_events=max_events)
        self._owed = exact - whole if self.timeline.time == before + whole else 0.0
        if speed > self.speed:
            self.note_skipped(self.timeline.time - before, wall_seconds)
        return events

    def _find_leaders(self) -> tuple[str, ...]:
        must_run = self.serves_clients or self.has_outrun_story or self.tempo.experiment is not None
        if must_run or not self.has_usual_speed or not self.cluster.is_cheap_to_copy:
            return ()
        return tuple(viewer.id for viewer in self.watchers.values() if viewer.may_lead)

    def update_leaders(self) -> None:
        if self._find_leaders() != self.leaders:
            self.show_transport()

    @property
    def is_alone_with_leader(self) -> bool:
        """Whether nobody waits for anybody here, so that it needs no ticks."""
        is_own_story = self.story is None or self.story.teller in self.leaders
        return len(self.watchers) == len(self.leaders) == 1 and is_own_story

    def _wait_for_leader(self, wall_seconds: float) -> None:
        """Count the wall time of a tick, and go on without a driver who is gone or silent."""
        if self.story is not None and self._has_lost_teller(self.story):
            self.tell(None)
        story = self.story if self.is_held else None
        awaited = {story.teller} if story else set(self.leaders)
        if awaited and self.watchers.keys() - awaited and not (story and story.is_class):
            self.awaited_seconds += wall_seconds
        if self.awaited_seconds <= ABSENCE_SECONDS:
            return
        for name in awaited & self.watchers.keys():
            self.watchers[name].is_away = True
        if story is not None:
            self.tell(
                dataclasses.replace(story, holds=False, is_behind=False) if story.is_at_answer else None
            )
        self.awaited_seconds = 0.0
        self.update_leaders()

    def _has_lost_teller(self, story: Story) -> bool:
        """Return whether its teller no longer drives, or has left its last sentence and is not back."""
        if teller := self.watchers.get(story.teller):
            return not (teller.drives or self.private or story.is_class or story.by_student)
        is_back = story.disconnect and any(
            it.author == story.disconnect.author for it in self.watchers.values()
        )
        return not (story.holds or story.is_at_answer or is_back)

    def outrun_story(self) -> None:
        """Let the clock run on without the story, which goes on in the past."""
        story = self.story
        if story is None or not story.holds:
            self.tell(None)
        elif not story.is_behind:
            story.is_behind = True
            self.show_transport()

    def note_departure(self, viewer: Viewer) -> None:
        self.watchers.pop(viewer.id, None)
        self.last_used = time.monotonic()
        if self.story is not None and self.story.teller == viewer.id:
            self.story.disconnect = Disconnect(viewer.page, viewer.author, self.last_used)

    def end_abandoned_story(self, newcomer: Viewer) -> None:
        """Count the whole absence of a story's driver against it when somebody else comes, because an empty
        room gets no ticks. Only its owner comes to a private branch."""
        story = self.story
        if story is None or story.disconnect is None or story.is_class or self.private:
            return
        if newcomer.page and newcomer.page == story.disconnect.page:
            return
        self.awaited_seconds = max(self.awaited_seconds, time.monotonic() - story.disconnect.wall_time)
        if self.awaited_seconds > ABSENCE_SECONDS:
            self.tell(None)

    @property
    def is_held(self) -> bool:
        return self.story is not None and self.story.holds

    @property
    def has_outrun_story(self) -> bool:
        return self.story is not None and self.story.is_behind

    def tell(self, story: Story | None) -> None:
        """Put that story in the place of the present one, and say so to all who watch."""
        if story is not self.story:
            self.story, self.awaited_seconds = story, 0.0
            self.catch_up()
            self.show_transport()

    @property
    def background_wishes(self) -> set[bool | None]:
        """Whether its watchers want background work. A visitor can have that only in a private branch."""
        return {it.background and (it.drives or self.private) for it in self.watchers.values()}

    @property
    def wants_background(self) -> bool:
        """Whether the room's own clients may work here: if anybody asks for them, or else unless a driver or
        all who watch ask for quiet. They do not work where nobody watches."""
        wishes = self.background_wishes
        refused = any(viewer.drives and viewer.background is False for viewer in self.watchers.values())
        return True in wishes or not (refused or wishes <= {False})

    def note_skipped(self, covered: int, wall_seconds: float) -> None:
        """Tell watchers with the next batch that `covered` virtual microseconds are to be shown in so much
        wall time."""
        if self.watchers:
            self._skipped += max(0, covered - round(wall_seconds * 1_000_000 * min(self.speed, REALTIME)))

    @property
    def has_usual_speed(self) -> bool:
        """Whether its speed is the configuration's, and not one that somebody has chosen."""
        return self.speed == _limit_speed(self.timeline.base_speed)

    def _paced_services(self) -> set[str]:
        """Return the services whose events set the tempo, with their clients' sides. There are none where
        the speed is to stay as it is: somebody has chosen it, or no driver asks for anything else."""
        config, watchers = self.timeline.config, self.watchers.values()
        wishes = {viewer.paced for viewer in watchers if viewer.drives or self.private}
        if not self.has_usual_speed or False in wishes or not (self.tempo.experiment or True in wishes):
            return set()
        shown = {name for viewer in watchers for name in viewer.shown_services} & {*config.services}
        return shown | {client_of(name, config.services) for name in shown}

    def set_speed(self, speed: float | Literal["max"]) -> None:
        if speed != "max" and not SLOWEST <= speed <= REALTIME:
            raise Refused("bad-speed", speed=speed)
        self.speed = MAX if speed == "max" else speed
        self.story = None

    def step(self, to_rule: bool, services: Collection[str] = ()) -> list[Event]:
        """Advance to the next event, or with `to_rule` to the next one that explains itself. If `services`
        are given, only their events count."""

        def wanted(e: Event) -> bool:
            return (not services or e.service in services) and (bool(e.why) or not to_rule)

        self.tell(None)
        self.arrange(None)
        self.playing = False
        events = self.timeline.step(wanted, MOST_STEPPED)
        if not events:
            raise Refused("nothing-ahead")
        return events

    def stop_failed(self) -> None:
        """Stop it because of an error in the server, and tell its watchers."""
        self.playing, self.failed = False, True
        self.show_transport()

    # -- what it tells its watchers --------------------------------------------------------------

    def show(self, text: str) -> None:
        for viewer in self.watchers.values():
            viewer.push(text)

    def show_events(self, events: list[Event]) -> None:
        """Send events to all watchers, after those that were kept for later. All are encoded only once."""
        if self._unshown:
            events, self._unshown = self._unshown + events, []
        skipped, self._skipped = self._skipped, 0
        if self.watchers:
            until = self.story.until if self.story is not None and self.story.is_behind else None
            self.show(wire.batch(self.id, self.timeline.time, encode_events(events), skipped, until))

    def show_later(self, events: list[Event]) -> None:
        if self.watchers:
            self._unshown += events

    def catch_up(self) -> None:
        """Show those who are here everything that has happened."""
        if self._unshown:
            self.show_events([])

    def show_transport(self) -> None:
        self.show(self.transport_message())

    def transport_message(self) -> str:
        return wire.message("transport", branch=self.id, transport=self.transport())

    def transport(self) -> dict[str, Any]:
        speed, leaps = min(self.speed, REALTIME), self.speed == MAX
        failed = {"failed": self.failed} if self.failed and not self.playing else {}
        experiment = {"experiment": self.tempo.experiment.events} if self.tempo.experiment else {}
        state: dict[str, Any] = {
            "playing": self.playing,
            "speed": speed,
            "max": leaps,
            "now": self.timeline.time,
        }
        story = {"story": self.story and self.story.describe()}
        state |= failed | experiment | ({"repair": self.repair} if self.repair else {}) | story
        if self.rests:
            state["rests"] = True
        self.leaders = self._find_leaders()
        if self.leaders:
            state["leaders"] = self.leaders
        if self.arrangement is not None and not self.playing:
            state["arrangement"] = self.arrangement
        return state | ({"undoFloor": self.undo_floor} if self.undo_floor else {})

    def snapshot_message(self) -> str:
        """Return the present state as a message. Many may ask for the same moment (everybody, when the room
        moves to a branch): it is encoded once."""
        self.catch_up()
        line = self.timeline
        moment = (line, line.head, line.time, line.oldest_event)
        if self._snapshot is None or self._snapshot[0] != moment:
            text = wire.message(
                "snapshot",
                branch=self.id,
                view=Raw(encode(self.cluster.view())),
                recent=line.recent_events(),
                oldest=line.oldest_event,
                now=line.time,
            )
            self._snapshot = (moment, text)
        return self._snapshot[1]

    def missed_events(self, seq: int, limit: int) -> str | None:
        """Return the message with the events after `seq`, for somebody who saw the branch up to there; None
        if there are more than `limit`, they are very large, or the branch does not have them all."""
        self.catch_up()
        line = self.timeline
        if seq > line.head or seq + 1 < line.oldest_event or line.head - seq > limit:
            return None
        if sum(map(len, line.passage(seq + 1, line.head).packed)) > MAX_MISSED_BYTES:
            return None
        return wire.batch(self.id, line.time, line.events_json_after(seq))

    def describe(self) -> dict[str, Any]:
        line = self.timeline
        return {
            "id": self.id,
            "parent": self.parent,
            "forkSeq": self.fork_seq,
            "forkTime": self.fork_time,
            "head": line.head,
            "time": line.time,
            "oldest": line.oldest_event,
            "private": self.private,
        }


def _limit_speed(speed: float) -> float:
    return min(max(speed, SLOWEST), REALTIME)
