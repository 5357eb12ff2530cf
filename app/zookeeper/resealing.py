"""Rewriting a room's branches, so that their past holds its secrets sealed (see `past_secrets.py`).

A branch is run again from its first command that changes. Sealed data has its original length for the
servers, so the same events happen at the same times, and real clients notice nothing.
"""

from __future__ import annotations

import logging

from msgspec.structs import replace

from app.rooms.branch import Branch
from app.rooms.room import Room
from app.sim.errors import Refused
from app.sim.simulation import Simulation
from app.sim.timeline import Journal, Timeline
from app.zookeeper.past_secrets import PastSealer, Survey, sealed_keyframe
from app.zookeeper.room_secrets import Secrets, trees_of
from app.zookeeper.sealing import TOLD, sealed_marks, without_sequence
from app.zookeeper.vault import Vault
from protocols.zookeeper.acl import is_protected

log = logging.getLogger("quorumscope.zookeeper")


def reseal(room: Room, secrets: Secrets) -> None:
    """Find the secrets in the room's past, add them to `secrets`, and seal them in all its branches."""
    branches = sorted(room.tree.with_spare(), key=lambda branch: branch.private)
    public = [branch for branch in branches if not branch.private]
    _survey(public, secrets)
    sealer = PastSealer(secrets)
    commands = {text: sealer.command(text) for text in _texts(public)}
    commands |= _sealed_apart(_texts(branches) - commands.keys())
    starts: dict[Simulation | None, Simulation | None] = {None: None}
    lines: dict[Branch, Timeline] = {}
    for branch in branches:
        old, own = branch.timeline, sealer.for_copies() if branch.private else sealer
        journal = [(seq, time, commands.get(text, text)) for seq, time, text in old.journal]
        start = _start_of(old)
        if start is not None and start not in starts:
            starts[start] = sealed_keyframe(start, own) if secrets.ids or secrets.paths else start
        if journal == old.journal and starts[start] is start:
            continue
        try:
            lines[branch] = _run_again(branch, journal, starts[start], lines)
        except Refused as error:
            log.error("Branch %s of room %s begins at its present: %s", branch.id, room.id, error)
            present = sealed_keyframe(old.sim.keyframe(), own)
            lines[branch] = Timeline.begin_at(old.config, present, old.keep_events)
    if lines:
        _replace_timelines(room, lines, sealer)


def _sealed_apart(texts: set[str]) -> dict[str, str]:
    """Seal the real clients' requests that only private branches have, such as those of a deleted branch. A
    visitor may have made them up, so they get a key of their own."""
    frames, secrets = [text for text in texts if _is_frame(text)], Secrets(Vault())
    survey, sealer = Survey(secrets), PastSealer(secrets)
    for text in frames:
        survey.command(text)
    return {text: sealer.command(text) for text in frames}


def _texts(branches: list[Branch]) -> set[str]:
    return {text for branch in branches for _, _, text in branch.timeline.journal}


def _is_frame(text: str) -> bool:
    told = TOLD.match(text)
    return told is not None and told[2] == "frame"


def _start_of(line: Timeline) -> Simulation | None:
    """Return the keyframe with which the history begins, or None if it begins with the run."""
    return line.keyframe_before(line.oldest_event)


def _survey(branches: list[Branch], secrets: Secrets) -> None:
    """Add what real clients have protected in these branches to `secrets`. Where commands are forgotten,
    nobody knows who has protected a znode, so all count."""
    survey = Survey(secrets)
    for text in filter(_is_frame, _texts(branches)):
        survey.command(text)
    for start in {_start_of(it.timeline) for it in branches if it.timeline.origin}:
        if start is not None:
            sealed_keyframe(start, survey)
    if not survey.written and not secrets.ids:
        return
    for tree in {tree for branch in branches for tree in trees_of(branch)}:
        for path, node in tree.walk():
            name = without_sequence(path) if is_protected(node.acl) else ""
            if name and (name in survey.written or any(secrets.knows(it.id) for it in node.acl)):
                secrets.paths.add(name)


def _run_again(
    branch: Branch, journal: Journal, start: Simulation | None, done: dict[Branch, Timeline]
) -> Timeline:
    """Return the branch's run with these commands, from this start. Raises Refused if they do not fit."""
    old = branch.timeline
    changed = next((new for new, was in zip(journal, old.journal, strict=True) if new != was), None)
    parent = next((line for it, line in done.items() if it.id == branch.parent), None)
    if parent is not None and parent.oldest_event <= branch.fork_seq <= min(parent.head, old.head):
        line = parent.fork(branch.fork_seq)
    elif changed is not None and start is _start_of(old) and changed[0] >= old.oldest_event:
        line = old.fork(changed[0])
    elif start is None:
        line = Timeline(old.config, old.keep_events)
    else:
        earlier = None if old.origin else [it for it in journal if it[0] < start.seq]
        line = Timeline.begin_at(old.config, start.copy(), old.keep_events, earlier)
    line.go_on([it for it in journal if it[0] >= line.head], old.head, old.time)
    if (line.head, line.sim.cluster.in_flight.keys()) != (old.head, old.sim.cluster.in_flight.keys()):
        raise Refused("journal-mismatch", seq=old.head, head=line.head)
    return line


def _replace_timelines(room: Room, lines: dict[Branch, Timeline], sealer: PastSealer) -> None:
    for branch, line in lines.items():
        branch.catch_up()
        branch.timeline = line
        if not branch.private:
            branch.actions = tuple(replace(it, marks=sealed_marks(it.marks, sealer)) for it in branch.actions)
    if room.persistence is not None:
        room.persistence.begin()
    for viewer in room.audience.viewers.values():
        if room.audience.branch_shown_to(viewer) in lines:
            room.audience.resync(viewer)
