"""How many own copies a room carries. A copy is one viewer's private branch, with the private ones that it
came from. Copies count apart from the room's public branches."""

import time

from app.rooms.branch import Branch
from app.rooms.tree import Tree
from app.rooms.viewer import Viewer
from app.sim.errors import Refused

MAX_CLASS_COPIES = 200
"""The limit for the students of a class."""
KEPT_SECONDS = 900.0
"""A copy that nobody watches is not deleted for another visitor within this time."""


def make_way_for_copy(tree: Tree, viewer: Viewer, max_copies: int) -> None:
    """Free a place for a viewer's new private branch, or raise Refused.

    Only a watched copy takes processor time, so `max_copies` limits those. As many again can wait for their
    owners. A driver does not have to wait for a place.
    """
    copies = tree.copies()
    if any(_is_only_used_by(copy, viewer) and tree.is_leaf(copy) for copy in copies):
        return  # the new branch takes its place
    limit = max(max_copies, MAX_CLASS_COPIES) if viewer.seat else max_copies
    left = [copy for copy in copies if not copy.watchers]
    if len(copies) - len(left) >= limit and not viewer.drives:
        raise Refused("too-many-branches", limit=limit)
    if len(copies) < 2 * limit:
        return
    spare = [copy for copy in left if viewer.drives or time.monotonic() - copy.last_used > KEPT_SECONDS]
    if not spare:
        raise Refused("too-many-branches", limit=limit)
    tree.forget(min(spare, key=lambda copy: copy.last_used).id)


def _is_only_used_by(copy: Branch, viewer: Viewer) -> bool:
    return [watcher for watcher in copy.watchers.values() if watcher.host is None] == [viewer]
