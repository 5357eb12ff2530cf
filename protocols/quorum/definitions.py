"""What must be true of the store's nodes, defined over the whole history of a run."""

from __future__ import annotations

from protocols.history import History, one_value_per_key
from protocols.key_value import Command
from protocols.quorum.state import QuorumState, Work
from protocols.quorum.versions import Stamp, Version, includes, merge


def durable(history: History[QuorumState]) -> bool:
    """A node keeps what it has acknowledged, or something newer. A fallback may hand it to the replica."""
    now = dict(history.states())
    return all(
        has(history, now[node], work, version)
        or any(has(history, now[home], work, version) for home in homes_of(history, node, work))
        for _, s in history.surviving_states()
        for work in operations(s)
        if work.phase != "read"
        for node in work.quorum
        for version in work.versions
    )


def homes_of(history: History[QuorumState], node: str, work: Work) -> set[str]:
    """The replicas to which a node may hand off what it has acknowledged. A replica has some only if it has
    later become a stand-in, because the key's N was lowered."""
    if node in work.stood_in:
        return {work.stood_in[node]}
    hints = [hint for name, s in history.states() if name == node for hint in s.hints]
    return {hint.home for hint in hints if hint.key == work.command.key}


def written(history: History[QuorumState]) -> bool:
    """A write is acknowledged only when W nodes have it. In a strict quorum only replicas count."""
    for cluster, (_, old, new) in zip(history.moments(), history.steps(), strict=True):
        answered = {work.command for work in operations(old) if work.answered}
        for work in operations(new):
            version = own_version(work)
            if version and work.phase == "write" and work.answered and work.command not in answered:
                is_sloppy = (work.policy or history.options).sloppy
                nodes = set(cluster) if is_sloppy else set(work.asked) - set(work.stood_in)
                if sum(has(history, cluster[node], work, version) for node in nodes) < work.need:
                    return False
    return True


def later_wins(history: History[QuorumState]) -> bool:
    """An acknowledged write does not lose to one that was acknowledged before it began."""
    acknowledged: list[tuple[str, Version]] = []
    earlier: dict[Command, list[Version]] = {}
    for node, s in history.states():
        for work in [work for work in operations(s) if work.phase == "write"]:
            c = work.command
            earlier.setdefault(c, [v for key, v in acknowledged if key == c.key])
            own = own_version(work) or Version(c.value, Stamp(node, 0, work.since), (), c.client, c.serial)
            if work.answered and (c.key, own) not in acknowledged:
                acknowledged.append((c.key, own))
                kept = merge(history.options.versions, tuple(earlier[c]), (own,))
                if kept and own not in kept and kept[0].stamp.at != own.stamp.at:
                    return False
    return True


def version_unique(history: History[QuorumState]) -> bool:
    """A coordinator never gives the same number to two writes."""
    return one_value_per_key(
        ((v.stamp.node, v.stamp.counter), (v.client, v.serial, v.value))
        for _, s in history.surviving_states()
        for versions in s.store.values()
        for v in versions
        if v.stamp.node
    )


def operations(s: QuorumState) -> list[Work]:
    """The operations that a node coordinates, and the last that it finished."""
    return [*s.working.values(), *([s.done] if s.done else [])]


def own_version(work: Work) -> Version | None:
    c = work.command
    return next((v for v in work.versions if (v.client, v.serial) == (c.client, c.serial)), None)


def has(history: History[QuorumState], s: QuorumState, work: Work, version: Version) -> bool:
    """Whether the node stores this version of the key, or one that replaced it."""
    return includes(history.options.versions, s.store.get(work.command.key, ()), version.stamp)
