"""The quorum store in earlier editions, before each correction (see `protocols/edition.py`)."""

from __future__ import annotations

from collections.abc import Mapping

from protocols.edition import FORMER_REPLICAS_HAND_OFF, WHOLE_RUN_CHECKED, WRITE_BACKS_APART
from protocols.quorum.client_laws import Overlap, Scope
from protocols.quorum.laws import Durable, VersionUnique
from protocols.quorum.messages import Stored, StoreRequest
from protocols.quorum.policy import Policy
from protocols.quorum.replica import Replica
from protocols.quorum.state import Hint
from protocols.quorum.versions import Versions


class NamesNoVersions(Replica):
    """Its acknowledgements do not say which versions they are for."""

    def stored_reply(self, m: StoreRequest) -> Stored:
        return Stored(m.operation, m.key, ())


class UniqueOnceReplicated(VersionUnique):
    """Counts a write only once another node has it."""

    def note_own_writes(self, node: str, store: Mapping[str, Versions]) -> None:
        return


class DurableWithOneN(Durable):
    """Expects a replica to keep its copy, also after it has stood in for another."""

    def allow_handoff(self, node: str, hint: Hint) -> None:
        return


class OverlapWithOneN(Overlap):
    """Keeps promising an overlap after a sloppy write with a smaller N."""

    def is_wider(self, scope: Scope, policy: Policy) -> bool:
        return False


BEFORE = {
    NamesNoVersions: WRITE_BACKS_APART,
    UniqueOnceReplicated: WHOLE_RUN_CHECKED,
    DurableWithOneN: FORMER_REPLICAS_HAND_OFF,
    OverlapWithOneN: FORMER_REPLICAS_HAND_OFF,
}
