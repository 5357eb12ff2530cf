"""A room: one cluster's branches, the people around it, and what they can do with it."""

import logging
from collections.abc import Callable
from contextlib import suppress
from time import monotonic
from typing import Any

from app.rooms import wire
from app.rooms.actions import Left, author_of, count_shared, with_origin
from app.rooms.audience import Audience
from app.rooms.branch import Branch
from app.rooms.branching import Branching
from app.rooms.bucket import Bucket
from app.rooms.clock import Clock
from app.rooms.demos import CopyDemos, Demos
from app.rooms.departures import Departures
from app.rooms.execution import ANSWER_SECONDS, Execution
from app.rooms.gate import Gate
from app.rooms.loads import Loads, has_live_script
from app.rooms.metrics import Metrics
from app.rooms.persistence import Persistence, StoredBranch, forget_room
from app.rooms.record import Record
from app.rooms.renewal import Renewal
from app.rooms.repairs import Repairs
from app.rooms.resting import AWAKE_SECONDS, Resting
from app.rooms.story_control import StoryControl
from app.rooms.tempo import Experiment
from app.rooms.viewer import Send, Viewer
from app.rooms.write_barrier import WriteBarrier
from app.settings import Settings
from app.sim.commands import Command, Tell
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.timeline import Journal
from app.sim.trace import Event
from app.storage.database import Database
from app.texts import Lang

log = logging.getLogger("quorumscope.rooms")

SETTLES = 2_000_000
"""Virtual microseconds in which a cluster that was repaired finds a leader, where nobody looks."""
MOST_SETTLING = 5_000
"""Events in that time."""
WILL_US = 100_000
"""Virtual time in which an order goes through a leader and reaches the others."""
SLOW_TICK = 0.25
"""Wall seconds between two ticks of a room that only waits for its page, as hundreds do in a lecture hall."""


class Room:
    """A room. `token` drives it; "" when it has come back, for only the hash is stored. A `permanent` one
    never sleeps."""

    def __init__(
        self, record: Record, settings: Settings, metrics: Metrics, token: str = "", permanent: bool = False
    ) -> None:
        self.record = record
        self.id, self.config, self.tree = record.id, record.config, record.tree
        self.settings = settings
        self.metrics = metrics
        self.token = token
        self.permanent = permanent
        self.barrier = WriteBarrier()
        self.audience = Audience(record, settings, self.barrier)
        self.gate = Gate(self.audience)
        self.clock = Clock(record, settings, self._publish, self._on_branch_stopped)
        self.demos = Demos(record, self.clock, self.audience, self.external_command, permanent)
        self.copy_demos = CopyDemos(record, self.clock, self.audience, self._execute_on, permanent)
        self.loads = Loads(record, self._publish) if permanent else None
        self.stories = StoryControl(record, self.clock, self.audience, permanent)
        self.branching = Branching(record, self.audience, self.clock, settings, self.keep)
        self.repairs = Repairs(self.branching, self.external_command) if permanent else None
        self.execution = Execution(
            self.tree, self.audience, self.branching, self.demos, self.copy_demos, self.repairs, metrics,
            self._publish,
        )  # fmt: skip
        self.departures = Departures(self.branching)
        self.resting = Resting(self.tree, self.audience, self.clock)
        self.renewal = Renewal(record, self.resting, self.branching) if permanent else None
        self.persistence: Persistence | None = None
        self.http_bucket = Bucket(settings.message_rate, settings.message_burst)
        self.wake_pump: Callable[[], None] = lambda: None
        """A viewer has come, or an external client has asked: called so that the pump looks here at once."""
        self._has_failed = False
        self._skipped_seconds = 0.0
        self._oldest_events: dict[str, int] = {}
        """The oldest event of each branch that viewers know of."""

    @property
    def active(self) -> bool:
        repairs = self.repairs is not None and self.repairs.is_due
        return not self.audience.is_empty or self.clock.has_clients or repairs

    @property
    def is_broken(self) -> bool:
        """Whether an error has stopped it, and nobody has set it going again since."""
        return self._has_failed and not any(branch.playing for branch in self.tree)

    def stop_broken(self) -> None:
        """Stop all its branches because of the present error, and say so to whoever is here."""
        log.exception("Room %s has stopped because of an error. The others go on.", self.id)
        self._has_failed = True
        for branch in self.tree:
            branch.stop_failed()

    # -- what outlives the server ----------------------------------------------------------------

    def keep_in(self, database: Database, stored: dict[str, StoredBranch] | None = None) -> None:
        """Write it to that database from now on. `stored` is what is there of it already."""
        database = database.of(self.id)
        self.barrier.wait_for(database)
        self.persistence = Persistence(
            self.record, self.barrier, self.clock.is_running, database, stored or {}
        )
        if stored is None:
            forget_room(database, self.id)
        else:
            self.await_stories()
        self.keep()

    def await_stories(self) -> None:
        """Give no commands of its own for a while. They would end a story that was under way before the
        room was loaded again, and whose driver is about to come back."""
        if self.tree.current.timeline.journal:
            self.demos.be_silent()
            if self.loads is not None:
                self.loads.stay_off()

    def keep(self) -> None:
        if self.persistence is not None:
            self.persistence.store_changes()

    def end(self) -> None:
        for clients in self.clock.external:
            clients.on_end()
        if self.gate.guard is not None:
            self.gate.guard.on_end()
        self.barrier.close()

    # -- people ----------------------------------------------------------------------------------

    def join(self, hello: wire.Hello, lang: Lang, send: Send, trusted: bool, seat: str = "") -> Viewer:
        """Add a viewer. A newcomer renews the live room, and a visitor has it repaired, if that is due."""
        is_visitor = not trusted and hello.token is None
        if is_visitor and self.repairs is not None and self.repairs.prepare_for_visitor():
            self._settle()
        if self.renewal is not None and hello.resume is None:
            self.renewal.renew(author_of(hello.tab))
        viewer = self.audience.join(hello, lang, send, trusted, seat)
        self.wake_pump()
        if viewer.private is not None or (hello.tab and viewer.author != author_of(hello.tab)):
            self.keep()  # the copy may be new, or have a new owner
        return viewer

    def leave(self, viewer: Viewer) -> None:
        self.metrics.behind += viewer.times_behind
        self.audience.leave(viewer)
        try:
            self._execute_wills()
            self.keep()
        except Exception:
            self.stop_broken()

    def _execute_wills(self) -> None:
        """Execute the commands that viewers left behind, as far as they make sense by now."""
        due = self.audience.due_wills()
        for viewer in due:
            for command, text in viewer.will:
                with suppress(Refused):
                    self.execution.execute(command, text, None, viewer)
        if any(isinstance(command, Tell) for viewer in due for command, _ in viewer.will):
            self._run_on(self.tree.current)
        if due:
            self.keep()

    def _run_on(self, branch: Branch) -> None:
        """Let a will's orders take effect at once. In slow motion, a closed page's ephemeral znodes would
        stay for ten more seconds."""
        line, before = branch.timeline, branch.timeline.time
        if branch.playing and branch.has_usual_speed:
            events = line.advance(before + WILL_US, self.settings.events_per_tick)
            branch.note_skipped(line.time - before, ANSWER_SECONDS)
            self._publish(branch, events)

    # -- time ------------------------------------------------------------------------------------

    def tick(self, wall_seconds: float, show: bool = True) -> None:
        """Advance the room by the elapsed wall time. With `show`, everybody is shown what has happened.
        Behind a closed gate, time goes on only for external clients."""
        if self.gate.is_closed:
            self.clock.tick_for_clients(wall_seconds)
            return
        seconds = self._skipped_seconds = self._skipped_seconds + wall_seconds
        if seconds < SLOW_TICK and self.loads is None and self.resting.only_waits():
            return
        self._skipped_seconds = 0.0
        self._execute_wills()
        if any(clients.are_present for clients in self.clock.external):
            self.tree.current.outrun_story()
        if self.audience.class_driver is None and self.tree.current.story is not None:
            self.tree.current.story.is_class = False  # the class has ended
        self.demos.tick(seconds)
        self.copy_demos.tick(seconds)
        if self.loads is not None and self.audience.class_driver is None:
            self.loads.tick(wall_seconds)
        if self.repairs is not None and self.repairs.tick(wall_seconds):
            self._settle()
        if self.resting.tick(seconds):
            self.keep()
        self.clock.tick(wall_seconds, show)
        if show:
            self.audience.tell_people()

    def _settle(self) -> None:
        """Keep what was repaired. Where time stands still, as nobody looks, let the cluster find a leader."""
        branch = self.tree.current
        if not self.clock.is_running(branch) and self.repairs is not None and not self.repairs.is_due:
            until = branch.timeline.time + SETTLES
            self._publish(branch, branch.timeline.advance(until, max_events=MOST_SETTLING))
        self.keep()

    def _publish(self, branch: Branch, events: list[Event], at_once: bool = True) -> None:
        self.metrics.events += len(events)
        self.metrics.batches += 1
        if self.gate.guard is not None and branch is self.tree.current:
            self.gate.guard.inspect(events)
        if self.persistence is not None:
            self.persistence.store_branch(branch)
        if at_once:
            branch.show_events(events)
        else:
            branch.show_later(events)
        if any(event.kind == "command" for event in events):
            branch.wake()
        if self._oldest_events.get(branch.id, 1) != branch.timeline.oldest_event:
            self._oldest_events[branch.id] = branch.timeline.oldest_event
            self.audience.tell_branches()
        if branch is self.tree.current:
            if self.renewal is not None:
                self.renewal.note(events)
            for clients in self.clock.external:
                clients.on_events(events)

    def _on_branch_stopped(self, branch: Branch) -> None:
        branch.show_transport()
        self.keep()

    # -- what viewers ask for --------------------------------------------------------------------

    def ask(self, viewer: Viewer, request: wire.Request) -> dict[str, Any]:
        """Execute what a message asks for and return the fields of its `ok`. Raises Refused when that is not
        possible, and then nothing has changed."""
        self.record.touch()
        is_attention = not isinstance(request, wire.Tell | wire.Ahead)  # a page sends these by itself
        viewer.is_away &= not is_attention
        horizon = request.ahead if isinstance(request, wire.Move) else None
        try:
            if horizon is not None:
                self.stories.check(horizon)
            done = self._answer(viewer, request)
            if isinstance(request, wire.Move | wire.Show):
                self._adjust_loads(viewer)
            return done | (self.stories.look_ahead_on_arrival(viewer, horizon) if horizon else {})
        finally:
            shown = self.audience.branch_shown_to(viewer)
            self._note_story(shown)
            if is_attention:
                shown.wake()
                shown.update_leaders()
            if is_attention and not isinstance(
                request, wire.Show | wire.Lead
            ):  # `_publish` stores for the rest
                self.keep()

    def _adjust_loads(self, viewer: Viewer) -> None:
        """Do now what the next tick would do, because that would contradict a leader's look-ahead."""
        branch = self.audience.branch_shown_to(viewer)
        if self.loads is not None and self.audience.class_driver is None and branch.leaders:
            self.loads.adjust(branch)
            branch.catch_up()

    def _note_story(self, branch: Branch) -> None:
        """Record the origin of the last action's story."""
        actions = with_origin(branch.actions, branch.story.origin if branch.story else None)
        if actions is not branch.actions:
            changed, branch.actions = actions[count_shared(actions, branch.actions)], actions
            if self.persistence is not None:
                self.persistence.store_branch(branch)
            self.audience.tell_actions(branch, changed.author)

    def _answer(self, viewer: Viewer, request: wire.Request) -> dict[str, Any]:
        is_held_back = self.audience.is_predicting and viewer.seat != "lead"
        if is_held_back and not isinstance(request, wire.Return | wire.Show | wire.Lead):
            raise Refused("class-predicting")
        match request:
            case wire.Switch():
                return self.branching.switch(viewer, request)
            case wire.Fork():
                if not request.private:
                    self._must_drive(viewer)
                return self.branching.fork_for(viewer, request)
            case wire.Return():
                return self.departures.return_to_room(viewer, request)
            case wire.StartOver():
                return self._start_over(viewer, request)
            case wire.Undo():
                return self._undo(viewer, request)
            case wire.Show(services=services, paced=paced, background=background):
                viewer.shown_services, viewer.paced, viewer.background = services, paced, background
                viewer.picture, viewer.allows_rest = request.picture, request.rests
                viewer.reads_until = monotonic() + AWAKE_SECONDS if request.past else 0.0
                return {}
            case wire.Lead():
                viewer.wants_lead = request.leads
                return {}
            case _:
                if not self.stories.is_pacing_class(viewer, request):
                    self._must_drive(viewer)
                return self._answer_driver(viewer, request)

    def _answer_driver(self, viewer: Viewer, request: wire.DriverRequest) -> dict[str, Any]:
        shown = self.audience.branch_shown_to(viewer)
        if isinstance(request, wire.Transport | wire.Arrange):
            self._hold_repairs(viewer)
        match request:
            case wire.Command():
                return self._driver_command(viewer, request)
            case wire.Transport():
                return self.execution.transport(shown, request)
            case wire.Arrange():
                shown.arrange(request.marks)
                return {"branch": shown.id, "seq": shown.timeline.head}
            case wire.Adopt():
                shown.adopt(viewer.author, request.actions)
                self.audience.tell_actions(shown, viewer.author)
                return {}
            case wire.Will(commands=commands, after=after):
                viewer.will, viewer.grace = tuple((parse(text), text) for text in commands), after
                return {}
            case wire.Ahead():
                self._adjust_loads(viewer)
                return self.stories.look_ahead(viewer, request)
            case wire.Tell():
                return self.stories.tell(viewer, request)
            case wire.Experiment():
                return self._experiment(shown, request)

    def _driver_command(self, viewer: Viewer, request: wire.Command) -> dict[str, Any]:
        command, earlier = parse(request.text), [(parse(text), text) for text in request.before]
        shown, press = self.audience.branch_shown_to(viewer), request.action
        if press is not None and shown.has_executed(viewer.author, press.id, request.text):
            return {"branch": shown.id, "seq": shown.timeline.head, "repeated": True}
        self._prepare_command(viewer, request)
        try:
            return self._execute_press(viewer, request, command, earlier)
        except Refused:
            self.stories.cancel_unbegun(viewer)
            raise

    def _execute_press(
        self, viewer: Viewer, request: wire.Command, command: Command, earlier: list[tuple[Command, str]]
    ) -> dict[str, Any]:
        shown, at, press = self.audience.branch_shown_to(viewer), request.at, request.action
        first = (at.seq if at else shown.timeline.head) + 1
        done: dict[str, Any] = {}
        for one, text in earlier:
            done["before"] = (
                first,
                self.execution.execute(one, text, at, viewer, request.hold, press=press)["seq"],
            )
            at = None
        if request.after is not None and at is None:
            self.stories.skip(viewer, request.after)
        own_first = (at.seq if at else self.audience.branch_shown_to(viewer).timeline.head) + 1
        done |= self.execution.execute(command, request.text, at, viewer, request.hold, request.also, press)
        if request.hold and request.ahead is not None:
            self._rest_loads(self.audience.branch_shown_to(viewer))
            told = (own_first if request.after else first, done["seq"])
            done |= {"first": own_first} | self.stories.hold(viewer, request.ahead, told)
        return done | (self.execution.run_to_answer(command, viewer) if request.answer else {})

    def _prepare_command(self, viewer: Viewer, request: wire.Command) -> None:
        """Refuse what would fail only later, and advance to the moment on the sender's screen."""
        if request.careful and request.at is not None and viewer.private is None:
            self.branching.must_keep_sessions(self.tree.visible(request.at.branch, None), request.at.seq)
        if request.ahead is not None:
            self.stories.check(request.ahead)
        if request.seen is not None:
            self.stories.reach(viewer, request.seen)

    def _experiment(self, branch: Branch, request: wire.Experiment) -> dict[str, Any]:
        """Begin an experiment, in place of any other, or end this one. All who watch are told."""
        first, last = request.events
        if not request.over:
            if not first <= last <= branch.timeline.head:
                raise Refused("not-yet", seq=max(first, last), head=branch.timeline.head)
            if branch is self.tree.current:
                self.demos.be_silent()
            self._rest_loads(branch)
            crashes = (e.time for e in branch.timeline.events(last, last) if e.kind == "crash")
            branch.tempo.begin(
                Experiment(request.events, request.speedup, next(crashes, None), request.unseen)
            )
        elif branch.tempo.experiment and branch.tempo.experiment.events == request.events:
            branch.tempo.end()
        branch.show_transport()
        return {}

    def _undo(self, viewer: Viewer, request: wire.Undo) -> dict[str, Any]:
        """Take back the sender's last action."""
        target = self._before_last_action(viewer, request.action)
        if isinstance(target, Left):
            done = self.departures.undo(viewer, target, request.careful)
        else:
            self._must_drive(viewer)
            done = self.branching.undo(viewer, target, request)
        self._hold_repairs(viewer)
        return done

    def _before_last_action(self, viewer: Viewer, id: str) -> wire.At | Left:
        last = next(reversed(self.audience.actions_of(viewer)), None)
        if last is None or last.id != id or viewer.host is not None:
            raise Refused("not-yours-to-undo")
        return last.left or wire.At(self.audience.branch_shown_to(viewer).id, last.seq, last.time)

    def _hold_repairs(self, viewer: Viewer) -> None:
        if self.repairs is not None and viewer.drives and viewer.private is None:
            self.repairs.note(viewer)

    def _start_over(self, viewer: Viewer, request: wire.StartOver) -> dict[str, Any]:
        done = self.departures.start_over(viewer, request, self.permanent)
        if self.repairs is not None:
            self.repairs.give_up(viewer)
        if self.loads is None and has_live_script(self.config):
            # In a link from the live room, only the journal had stopped the background work.
            self.loads = Loads(self.record, self._publish)
        return done

    def _rest_loads(self, branch: Branch) -> None:
        if self.loads is not None and self.audience.class_driver is None:
            self.loads.rest(branch)

    def _must_drive(self, viewer: Viewer) -> None:
        watches = viewer.host is not None
        if watches or (not viewer.drives and self.audience.branch_shown_to(viewer) is self.tree.current):
            raise Refused("not-driver")

    def command(self, given: Command | str, at: wire.At | None) -> dict[str, Any]:
        """Execute a command from a class, or from a driver who comes by HTTP; that is always about the room's
        own branch."""
        command, text = (parse(given), given) if isinstance(given, str) else (given, str(given))
        try:
            return self.execution.execute(command, text, at, None)
        finally:
            self.keep()

    def external_command(self, command: Command, text: str | None = None) -> None:
        """Execute a command that no viewer has given on the room's branch, and end its story. Viewers are
        shown it with the next batch."""
        self._execute_on(self.tree.current, command, text)

    def client_command(self, command: Command, text: str | None = None) -> None:
        """Execute a real client's command in the same way, but leave a story that is under way."""
        branch = self.tree.current
        self.metrics.commands += 1
        self._publish(branch, branch.timeline.execute(command, text), at_once=False)
        branch.outrun_story()

    def _execute_on(self, branch: Branch, command: Command, text: str | None = None) -> None:
        self.metrics.commands += 1
        self._publish(branch, branch.timeline.execute(command, text), at_once=False)
        branch.tell(None)

    def show_branch(self, branch: Branch) -> None:
        """Make it the room's branch, which everybody sees."""
        branch.arrangement = None
        if branch is not self.tree.current:
            self.branching.make_current(branch)
        branch.show_transport()
        self.keep()

    def go_on(self, journal: Journal, seq: int, time: int) -> None:
        """Run the room's branch on to that moment, with these commands where the journal has them."""
        branch = self.tree.current
        head = branch.timeline.head
        branch.arrange(None)
        if seq >= head:
            branch.tell(None)
            branch.timeline.go_on(journal, seq, time)
            self._publish(branch, branch.timeline.events(head + 1, branch.timeline.head))
        self.keep()
