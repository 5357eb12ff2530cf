"""A room's secrets, and the two ways by which they could enter its run.

Everybody may watch, copy and export a run, so it holds secrets only sealed: credentials, the hashes in ACLs,
and the data of znodes that not everybody may read. `RealRequests` seals what real clients send, and
`TypedCommands` what drivers type.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from app.rooms.branch import Branch
from app.zookeeper import SERVICE
from app.zookeeper.sealing import Sealer, is_below, is_sealed_id, sealed_id, without_sequence
from app.zookeeper.survey import Survey
from app.zookeeper.vault import Vault, new_salt
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import digest_id, is_protected
from protocols.zookeeper.client_state import ClientState
from protocols.zookeeper.prepare import DEFAULTS
from protocols.zookeeper.sealed import MARK, SEALED_SCHEME, is_sealed
from protocols.zookeeper.tree import Tree

MAX_PENDING = 10_000


@dataclass
class Secrets:
    """What is known of a room's secrets. Its sets of paths have no sequence numbers."""

    vault: Vault
    public_ids: set[str] = field(default_factory=lambda: {DEFAULTS.super_digest})
    """Digests that are readable in a configuration, a lesson or a link. Servers must recognise them."""
    public_logins: set[str] = field(default_factory=lambda: {DEFAULTS.super_digest})
    """Those whose passwords are readable there too, or in the manual."""
    paths: set[str] = field(default_factory=set)
    """The znodes that somebody has ever asked to protect."""
    subtrees: set[str] = field(default_factory=set)
    """The same for `setAcl -R`."""
    sealed_paths: set[str] = field(default_factory=set)
    """The znodes of which the run has no readable data, once the job under way has ended."""
    pending: dict[str, bool] = field(default_factory=dict)
    """By whole path, whether a request that may still be under way protects it."""

    def note_public(self, commands: Iterable[str]) -> None:
        """Note the ids that are readable in these commands."""
        survey = Survey()
        for text in {it for it in commands if "digest" in it and MARK.decode() not in it}:
            survey.command(text)
        self.public_ids |= survey.ids
        self.public_logins |= survey.logins

    def note_sealed(self, paths: set[str]) -> None:
        self.paths |= paths
        self.sealed_paths |= paths

    def may_have_been_protected(self, path: str) -> bool:
        return without_sequence(path) in self.paths or any(is_below(path, it) for it in self.subtrees)

    def identity(self, id: str) -> str:
        """Return an id sealed, unless it is sealed already or no secret."""
        return id if id in self.public_ids or is_sealed_id(id) else sealed_id(self.vault, id)

    def login(self, credential: bytes) -> ops.AddAuth:
        id = digest_id(credential)
        if id in self.public_logins:
            return ops.AddAuth("digest", credential)
        return ops.AddAuth(SEALED_SCHEME, self.identity(id).encode())


def trees_of(branch: Branch) -> Iterator[Tree]:
    """Yield each server's tree, and the leader's with its proposals."""
    for process in branch.cluster.processes:
        if process.service == SERVICE:
            yield from (process.state.tree, process.state.prepared)


def protections(branch: Branch, path: str) -> set[bool]:
    """Return whether a znode is protected, in each tree that has it."""
    return {is_protected(tree[path].acl) for tree in trees_of(branch) if path in tree}


def _has_requests(branch: Branch) -> bool:
    clients = (p.state for p in branch.cluster.processes if p.service and isinstance(p.state, ClientState))
    return any(it.requests or it.unsent or it.lines or it.typing for it in clients)


class Incoming(Sealer):
    """Seals one request on its way into a branch."""

    def __init__(self, branch: Branch, secrets: Secrets) -> None:
        self._branch, self._secrets = branch, secrets
        if secrets.pending and not branch.private and not _has_requests(branch):
            secrets.pending.clear()

    def note_acl(self, path: str, protects: bool, recursive: bool = False) -> None:
        pending = self._secrets.pending
        pending[path] = pending.pop(path, False) or protects
        if len(pending) > MAX_PENDING:
            del pending[next(iter(pending))]
        if protects:
            self._secrets.paths.add(without_sequence(path))
        if protects and recursive:
            self._secrets.subtrees.add(path)
            pending |= dict.fromkeys(self._paths_below(path), True)

    def _paths_below(self, path: str) -> Iterator[str]:
        tree = max(trees_of(self._branch), key=len)
        return (below for below, _ in tree.walk(path)) if path in tree else iter(())

    def _protections(self, path: str) -> set[bool]:
        found = protections(self._branch, path)
        if path in self._secrets.pending:
            found.add(self._secrets.pending[path])
        if True in found:
            self._secrets.paths.add(without_sequence(path))
        return found

    def _readable(self, path: str, data: bytes) -> bytes:
        self._secrets.sealed_paths.discard(without_sequence(path))
        return data


class RealRequests(Incoming):
    """Seals every credential and hash, and all data but that of znodes which are known to be open."""

    def identity(self, id: str) -> str:
        """Also seal the default superuser, which is only for the room's own clients, and an id that looks
        sealed."""
        is_public = id in self._secrets.public_ids and id != DEFAULTS.super_digest
        return id if is_public or id == self._super_id else sealed_id(self._secrets.vault, id)

    def any_login(self, op: ops.AddAuth) -> ops.AddAuth:
        return self.real_login(op)

    @property
    def _super_id(self) -> str | None:
        return self._branch.timeline.config.options.get(SERVICE, {}).get("superDigest")

    def data(self, path: str, data: bytes) -> bytes:
        """Also seal a write to a missing znode, which clients often create next, with an ACL. Seal data that
        looks sealed again, or a client could have any value of the trace unsealed."""
        if self._protections(path) == {False} and not is_sealed(data):
            return self._readable(path, data)
        return self._secrets.vault.seal(data, new_salt())


class TypedCommands(Incoming):
    """Seals a driver's commands. It gives the same text each time, by which a room recognises a command that
    is sent again."""

    def __init__(self, branch: Branch, secrets: Secrets, is_in_past: bool) -> None:
        super().__init__(branch, secrets)
        self._is_in_past = is_in_past

    def identity(self, id: str) -> str:
        return self._secrets.identity(id)

    def login(self, credential: bytes) -> ops.AddAuth:
        return self._secrets.login(credential)

    def data(self, path: str, data: bytes) -> bytes:
        """Also seal it where the present says nothing of a znode that was protected once."""
        if is_sealed(data):
            return data
        found = self._protections(path)
        is_unknown = self._is_in_past or not found
        if True in found or (is_unknown and self._secrets.may_have_been_protected(path)):
            return self._secrets.vault.seal(data)
        return self._readable(path, data)
