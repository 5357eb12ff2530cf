"""*Start over*: a fresh cluster as a new branch. The branch that is left stays, so that Undo can return."""

from functools import cached_property

from app.rooms.audience import Audience
from app.rooms.branch import Branch
from app.rooms.copies import make_way_for_copy
from app.rooms.loads import LONGEST_SCRIPT_US, SETTLES_US
from app.rooms.record import Record
from app.rooms.viewer import Viewer
from app.settings import Settings
from app.sim.cluster import Cluster
from app.sim.config import ClusterConfig
from app.sim.errors import Refused
from app.sim.show_me import at_first_sentence
from app.sim.timeline import Timeline
from protocols.zookeeper.state import ZooKeeperState
from protocols.zookeeper.tree import Tree

OPENING_US = 1_500_000
"""By this virtual time, a new live cluster has answered the requests of its script."""


def fresh_branch(
    record: Record, audience: Audience, viewer: Viewer, settings: Settings, shared: bool
) -> Branch:
    """Return a branch with the room's cluster at its beginning, which is not in the tree yet. Raises
    Refused if there is no place for it.

    It is private wherever others would lose sight of their data: in a room that is `shared` with visitors or
    real clients, in a class, and unless this viewer is the only driver.
    """
    tree = record.tree
    drivers = [other for other in audience.viewers.values() if other.drives]
    is_alone = not shared and audience.class_driver is None and drivers == [viewer]
    left = audience.branch_shown_to(viewer)
    private = not is_alone or left is not tree.current
    if private:
        make_way_for_copy(tree, viewer, settings.max_copies)
    else:
        tree.make_way()
    branch = Branch(tree.next_name(private), _beginning(record, settings), private=private)
    if left.private and viewer.host is None:
        branch.parent = left.id  # a private branch is kept only while another comes from it
    return branch


def fresh_for_everybody(
    record: Record, audience: Audience, viewer: Viewer, settings: Settings, is_live: bool
) -> Branch:
    """Return such a branch for the room. Raises Refused unless the viewer drives it, in a class as its
    lead. A class tells no opening story, so its cluster has elected its leaders already. Its claim stands
    still until the desk begins to tell it."""
    if not viewer.drives or audience.class_driver not in (None, "lead"):
        raise Refused("not-driver")
    record.tree.make_way()
    timeline = _beginning(record, settings)
    is_class = audience.class_driver is not None
    if is_class and (is_live or record.config.scenario is None):
        timeline.advance(OPENING_US)
    branch = Branch(record.tree.next_name(), timeline)
    branch.playing = not (is_class and record.config.interruptible)
    return branch


def _beginning(record: Record, settings: Settings) -> Timeline:
    """Return a new run. That of a claim is at its first sentence, so that no click lands in its set-up."""
    begin = at_first_sentence if record.config.interruptible else Timeline
    return begin(record.config, settings.max_events)


class OpeningZnodes:
    """Tells the znodes that a room begins with from those that somebody has made."""

    def __init__(self, config: ClusterConfig) -> None:
        self._config = config

    def count_others(self, cluster: Cluster) -> int:
        """Return how many znodes somebody has made, on the server that has most."""
        trees = _trees_in(cluster)
        return max((len(tree) - sum(path in tree for path in self._paths) for tree in trees), default=0)

    @cached_property
    def _paths(self) -> set[str]:
        line = Timeline(self._config)
        while line.sim.next_step < len(self._config.script) and line.time < LONGEST_SCRIPT_US:
            line.advance(line.time + SETTLES_US)
        return {path for tree in _trees_in(line.sim.cluster) for path, _ in tree.walk()}


def _trees_in(cluster: Cluster) -> list[Tree]:
    states = (process.state for machine in cluster.machines.values() for process in machine.processes)
    return [state.tree for state in states if isinstance(state, ZooKeeperState)]
