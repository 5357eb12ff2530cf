"""Makes the rooms for the live clusters that a class can visit: the default cluster, the same with another
number of servers, and the demonstrations (claims) of *Show me…*. Each room is made on the first visit."""

from __future__ import annotations

from contextlib import suppress

from app.rooms.branch import Branch
from app.rooms.hub import Hub
from app.rooms.room import Room
from app.rooms.sizes import SIZES, USUAL
from app.sim.errors import Refused
from app.sim.show_me import at_first_sentence, claims
from app.teach.classes.presses import ShowLive
from app.teach.classes.rooms import fresh_cluster, live_config, live_room_with_clients
from app.teach.classes.screen import TREE
from app.teach.lecture.scenario_screens import tab_of

OTHER_SIZES = {str(it): it for it in SIZES if it != USUAL}


def resolve(show: ShowLive) -> ShowLive:
    """Validate the requested tab and cluster, and return them. For a claim (a *Show me…* demonstration), fill
    in the tab on which it plays. Raises Refused if the tab or the cluster is unknown."""
    if claim := claims().get(show.cluster):
        return ShowLive(tab_of(claim), claim.name)
    if show.tab not in (*live_config().services, TREE) or show.cluster not in ("", *OTHER_SIZES):
        raise Refused("class-no-screen", name=show.cluster or show.tab)
    return show


def is_like_live(room: Room) -> bool:
    return set(live_config().services) <= set(room.config.services) and len(room.config.nodes) == USUAL


async def live_room(hub: Hub, cluster: str, known: str, may_adopt: bool) -> Room:
    """Return the room with the id `known` if it still exists, or else a new room for `cluster`. For the
    default cluster, return the server's shared live room instead if `may_adopt` is true and real clients are
    connected to it."""
    if known:
        with suppress(Refused):  # it has been deleted
            return await hub.find(known)
    if claim := claims().get(cluster):
        line = at_first_sentence(claim.scenario.config, hub.settings.max_events)
        return hub.add(dict(claim.scenario.title), line, playing=False)
    if cluster:
        return fresh_cluster(hub, OTHER_SIZES[cluster])
    return (may_adopt and live_room_with_clients(hub)) or fresh_cluster(hub)


def begin_claim(room: Room, name: str) -> None:
    """Restart the *Show me…* demonstration `name` in its room: show a new branch that is paused at the
    demonstration's first sentence."""
    room.tree.make_way()
    line = at_first_sentence(claims()[name].scenario.config, room.settings.max_events)
    branch = Branch(room.tree.next_name(), line)
    branch.playing = False
    room.tree.add(branch)
    room.show_branch(branch)
