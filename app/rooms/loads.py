"""The background work of the live room: the steady load that its script begins.

It uses the same client and keys as the buttons do, so it would delay a person's request and overwrite the
value before they read it. It rests while somebody experiments, where those who watch ask for quiet, and while
nobody watches. Its commands are ordinary ones, so they stand in the journal.
"""

from contextlib import suppress

from app.resources import SCENARIOS
from app.rooms.branch import Branch
from app.rooms.clock import Publish
from app.rooms.cooldown import Cooldown
from app.rooms.record import Record
from app.sim.commands import Load
from app.sim.config import ClusterConfig
from app.sim.config_parts import Step
from app.sim.errors import Refused
from app.sim.grammar import parse
from app.sim.scenario import read_file
from protocols.registry import client_of

LONGEST_SCRIPT_US, LOOK_US = 3_000_000, 20_000
"""The virtual time in which the script is expected to end, and that between two looks at whether it has."""
SETTLES_US = 250_000
"""The virtual time in which the requests that are under way are answered."""

RELEASED_SCRIPTS = (
    [
        Step(when="leader is not none and leader.commitIndex >= 1", do=["request c1 put x 5"]),
        Step(when="c1.answered == 1"),
        Step(after="150ms", do=["request c1 put y 2"]),
        Step(when="c1.answered == 2"),
        Step(after="150ms", do=["request c1 put x 7"]),
        Step(
            when="c1.answered == 3",
            do=[
                "request c1 propose blue",
                "request c1 transfer 1000",
                "load c1 400ms on raft",
                "load c1 400ms on quorum",
            ],
        ),
    ],
)
"""The live room's scripts of earlier releases, which links and stored rooms still have. Up to 1.2.0 there was
one."""


def has_live_script(config: ClusterConfig) -> bool:
    return config.script in (read_file(SCENARIOS / "live.toml").config.script, *RELEASED_SCRIPTS)


class Loads:
    """The loads that a room's script begins. `publish` is given the events of their commands."""

    def __init__(self, record: Record, publish: Publish) -> None:
        self._config, self._tree = record.config, record.tree
        self._publish = publish
        commands = (parse(text) for step in record.config.script for text in step.do)
        self._scripted = [command for command in commands if isinstance(command, Load) and command.service]
        self._cooldown = Cooldown()
        current = self._tree.current
        self._resting = {it.service for it in self._scripted if not self._interval(current, it)}
        """The services whose load is to begin again. After a restart of the server: all that are off."""

    def rest(self, branch: Branch) -> None:
        if branch is self._tree.current:
            self._cooldown.begin()
        self._stop(branch)

    def stay_off(self) -> None:
        """Let loads that are off rest as they do after a command."""
        if self._resting:
            self._cooldown.begin()

    def tick(self, wall_seconds: float) -> None:
        """Stop or continue the loads. One that somebody has set to another interval is left alone."""
        self._cooldown.tick(self._tree.current, wall_seconds)
        for branch in self._tree:
            if (
                not (branch.private and branch.leaders) or branch.wants_background
            ):  # else its requests do this
                self.adjust(branch)

    def adjust(self, branch: Branch) -> None:
        if branch.is_held or not (branch.watchers or (branch is self._tree.current and branch.playing)):
            return
        if not branch.wants_background:
            self._quieten(branch)
        elif branch is self._tree.current and self._cooldown.is_active:
            self._stop(branch)
        elif self._has_begun(branch):
            self._continue(branch)

    def _has_begun(self, branch: Branch) -> bool:
        return branch.timeline.sim.next_step == len(branch.timeline.config.script)

    def _quieten(self, branch: Branch) -> None:
        """Stop the loads. In a new room, the script's own requests pass at once."""
        line = branch.timeline
        before = line.time
        is_new = branch.playing and not line.journal and not self._has_begun(branch)
        while is_new and not self._has_begun(branch) and line.time < LONGEST_SCRIPT_US:
            self._publish(branch, line.advance(line.time + LOOK_US), False)
        if self._stop(branch) and branch.playing:
            self._publish(branch, line.advance(line.time + SETTLES_US), False)
        branch.note_skipped(line.time - before, 0)

    def _stop(self, branch: Branch) -> bool:
        """Return whether any load was running."""
        running = [load for load in self._scripted if self._interval(branch, load) == load.every]
        for load in running:
            self._resting.add(load.service)
            self._try(branch, load.model_copy(update={"every": 0}))
        return bool(running)

    def _continue(self, branch: Branch) -> None:
        is_asked_for = True in branch.background_wishes
        if branch is not self._tree.current and not is_asked_for:
            return
        for load in self._scripted:
            if (is_asked_for or load.service in self._resting) and not self._interval(branch, load):
                self._try(branch, load)
        if branch is self._tree.current:
            self._resting.clear()

    def _interval(self, branch: Branch, load: Load) -> int:
        """Return the interval at which that client works for that service now; 0 if it does not."""
        side = client_of(load.service or "", self._config.services)
        processes = branch.cluster.machines[load.client].processes
        return next(int(p.state.load) for p in processes if p.service == side)

    def _try(self, branch: Branch, load: Load) -> None:
        with suppress(Refused):  # somebody has paused the client
            self._publish(branch, branch.timeline.execute(load), False)
            if not branch.is_held:
                branch.tell(None)
