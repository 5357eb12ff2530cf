"""Rewriting runs, so that their past holds its secrets sealed (see `past_secrets.py`).

A branch is run again from its first command that changes. Sealed data has its original length for the
servers, so the same events happen at the same times, and real clients notice nothing. All of this works on
copies of a room's branches, in a thread (`sealing_job.py`).
"""

from __future__ import annotations

import logging
from collections.abc import Iterable, Iterator

from app.rooms.branch import Branch
from app.sim.errors import Refused
from app.sim.excerpts import cut_excerpts
from app.sim.simulation import Simulation
from app.sim.timeline import Journal, Timeline
from app.zookeeper.past_secrets import Check, DataSealer, PastSealer, sealed_keyframe
from app.zookeeper.room_secrets import Secrets
from app.zookeeper.sealing import TOLD
from app.zookeeper.survey import Survey
from app.zookeeper.vault import Vault

log = logging.getLogger("quorumscope.zookeeper")


def survey_of(branches: list[Branch], check: Check) -> Survey:
    """Return what has been protected in the public branches."""
    survey, public = Survey(), [it for it in branches if not it.private]
    for text in _checked(_texts(public), check):
        survey.command(text)
    for start in {_start_of(it.timeline) for it in public if it.timeline.origin}:
        if start is not None:
            sealed_keyframe(start, survey, check)
    return survey


def reseal(branches: list[Branch], sealer: DataSealer, check: Check) -> list[Branch]:
    """Give each branch a timeline with its secrets sealed, and return those that have changed."""
    public = [it for it in branches if not it.private]
    commands = {text: sealer.command(text) for text in _checked(_texts(public), check)}
    commands |= _sealed_in_copies(_texts(branches) - commands.keys(), sealer)
    starts: dict[Simulation | None, Simulation | None] = {None: None}
    sealed: dict[str | None, Branch] = {}
    changed = []
    for branch in sorted(branches, key=lambda it: it.private):
        check()
        old, own = branch.timeline, sealer.for_copies() if branch.private else sealer
        journal = [(seq, time, commands[text]) for seq, time, text in old.journal]
        start = _start_of(old)
        if start is not None and start not in starts:
            starts[start] = sealed_keyframe(start, own, check)
        sealed[branch.id] = branch
        if journal == old.journal and starts[start] is start:
            continue
        try:
            line = _last_sealed_moment(branch, journal, starts[start], sealed.get(branch.parent))
            follow(line, old, journal, check)
        except Refused as error:
            log.error("Branch %s begins at its present, because it is sealed: %s", branch.id, error)
            line = _begun_at(old, sealed_keyframe(old.sim.keyframe(), own, check), None)
        branch.timeline = line
        changed.append(branch)
    return changed


def follow(line: Timeline, leader: Timeline, journal: Journal, check: Check) -> None:
    """Run `line` on to the leader's present, with these commands. Raises Refused if they do not fit."""
    if leader.origin <= line.head:
        line.go_on([it for it in journal if it[0] >= line.head], leader.head, leader.time, check)
    if (line.head, line.sim.cluster.in_flight.keys()) != (leader.head, leader.sim.cluster.in_flight.keys()):
        raise Refused("journal-mismatch", seq=leader.head, head=line.head)


def _sealed_in_copies(texts: set[str], sealer: DataSealer) -> dict[str, str]:
    """Seal the commands that only private branches have, such as those of a deleted branch. A visitor may
    have made up a real client's request, so the secrets that only it names get a key of their own."""
    own = sealer.for_copies()
    sealed = {text: own.command(text) for text in texts}
    if not isinstance(sealer, PastSealer):
        return sealed
    frames, survey = [text for text in texts if _is_frame(text)], Survey()
    for text in frames:
        survey.command(text)
    apart = PastSealer(Secrets(Vault()), survey.protected_paths())
    return sealed | {text: apart.command(sealed[text]) for text in frames}


def _texts(branches: list[Branch]) -> set[str]:
    return {text for branch in branches for _, _, text in branch.timeline.journal}


def _checked(texts: Iterable[str], check: Check) -> Iterator[str]:
    for text in texts:
        check()
        yield text


def _is_frame(text: str) -> bool:
    told = TOLD.match(text)
    return told is not None and told[2] == "frame"


def _start_of(line: Timeline) -> Simulation | None:
    """Return the keyframe with which the history begins, or None if it begins with the run."""
    return line.keyframe_before(line.oldest_event)


def _last_sealed_moment(
    branch: Branch, journal: Journal, start: Simulation | None, parent: Branch | None
) -> Timeline:
    """Return as much of the branch's sealed run as is known without computing it. `journal` and `start` are
    sealed, and so is `parent`."""
    old = branch.timeline
    changed = next((new[0] for new, was in zip(journal, old.journal, strict=True) if new != was), 0)
    own = changed if start is _start_of(old) and changed >= old.oldest_event else 0
    if parent and max(own, parent.timeline.oldest_event) <= branch.fork_seq <= min(
        parent.timeline.head, old.head
    ):
        return parent.timeline.fork(branch.fork_seq)
    if own:
        return old.fork(own)
    if start is None:
        return Timeline(old.config, old.keep_events)
    return _begun_at(old, start, None if old.origin else [it for it in journal if it[0] < start.seq])


def _begun_at(old: Timeline, start: Simulation, earlier: Journal | None) -> Timeline:
    excerpts = cut_excerpts(old.excerpts(), start.seq)
    return Timeline.begin_at(old.config, start.copy(), old.keep_events, earlier, excerpts)
