"""What would have happened with other commands at a past moment. The room stays as it is."""

from collections.abc import Collection
from contextlib import redirect_stdout
from typing import Any

from app.rooms import wire
from app.rooms.arrangement import execute_all
from app.rooms.branch import Branch
from app.rooms.story import look_ahead
from app.sim.errors import Refused


def look_ahead_of_copy(branch: Branch, request: wire.Ahead, services: Collection[str]) -> dict[str, Any]:
    """Return the look-ahead of a copy that has got the request's commands, as an arrangement gives them.
    Their events come first."""
    at, line = request.at, branch.timeline
    if at is None or at.branch != branch.id or at.time > line.time:
        raise Refused("bad-message", detail="commands need a past moment of the branch that is shown")
    if at.seq > line.head:
        raise Refused("not-yet", seq=at.seq, head=line.head)
    with redirect_stdout(None):
        copy = line.fork(at.seq, at.time)
        given = execute_all(Branch(branch.id, copy), request.commands)
    return look_ahead(copy, services, request.span, given=given)
