"""Whose copy is whose, and how many a room carries. A copy is one viewer's private branch, with the private
ones that it came from. Copies count apart from the room's public branches."""

import time

from msgspec.structs import replace

from app.rooms import wire
from app.rooms.actions import Action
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


def make_way_for_experiment(tree: Tree, max_copies: int) -> None:
    """Free a place for a driver's experiment that the room sets aside. It is never refused."""
    copies = tree.copies()
    left = [copy for copy in copies if not copy.watchers]
    if left and len(copies) >= 2 * max_copies:
        tree.forget(min(left, key=lambda copy: copy.last_used).id)


def _is_only_used_by(copy: Branch, viewer: Viewer) -> bool:
    return [watcher for watcher in copy.watchers.values() if watcher.host is None] == [viewer]


def find_copy(tree: Tree, author: str, hello: wire.Hello, resumed: str) -> Branch | None:
    """Return the copy that a returning viewer is on. Its name changes with every fork, so a page may have
    missed the latest one, and is found by its tab. Otherwise whoever knows the name may have the copy,
    because that cannot be guessed; but one that its owner has left is closed to tabs, except by Undo."""
    owned = [it for it in tree if hello.actions and it.owner == author]
    named = next((it for it in tree if it.private and it.id == resumed), None)
    if owned and named not in owned:
        return next((it for it in reversed(owned) if not it.watchers), named)
    return None if named is not None and named.left_by is not None and hello.tab else named


def duplicate_copy(tree: Tree, copy: Branch, viewer: Viewer, max_copies: int) -> Branch | None:
    """Give a duplicated tab a fork of its original's copy, with the same actions and marks, and with forks of
    the branches that Undo returns to. Return None if there is no place for it."""
    try:
        make_way_for_copy(tree, viewer, max_copies)
    except Refused:
        return None
    names: dict[str, str] = {}
    for original in [it for it in tree if it.private and tree.leads_to(it, copy.id)]:
        line = original.timeline
        twin = tree.fork(original, line.head, line.time, private=True)
        twin.parent = names.get(original.parent or "")  # neither tab's copy may keep or delete the other's
        if twin.parent:
            twin.fork_seq, twin.fork_time = original.fork_seq, original.fork_time
        twin.arrangement = original.arrangement
        twin.actions = tuple(_as_action_of(viewer, it, names) for it in original.actions)
        names[original.id] = twin.id
        tree.add(twin)
    return tree.get(names[copy.id])


def duplicate_left_copy(tree: Tree, author: str, viewer: Viewer, max_copies: int) -> None:
    """Let a duplicated tab undo *Back to the room*, if its original, `author`, can."""
    room = tree.current
    for action in [it for it in room.actions if it.author == author]:
        copy = tree.get(action.left.at.branch) if action.left else None
        if copy and copy.left_by == author and (twin := duplicate_copy(tree, copy, viewer, max_copies)):
            twin.left_by = viewer.author
            room.record(_as_action_of(viewer, action, {copy.id: twin.id}))


def _as_action_of(viewer: Viewer, action: Action, names: dict[str, str]) -> Action:
    """Return an action for a duplicated tab. `names` has that tab's name for each duplicated branch."""
    left = action.left
    if left is not None and left.at.branch in names:
        left = replace(left, at=replace(left.at, branch=names[left.at.branch]))
    return replace(action, author=viewer.author, left=left)
