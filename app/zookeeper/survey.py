"""Finds the secrets in commands and keyframes, and changes nothing."""

from __future__ import annotations

from app.zookeeper.sealing import Sealer, is_below, without_sequence
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import digest_id


class Survey(Sealer):
    def __init__(self) -> None:
        self.ids: set[str] = set()
        self.logins: set[str] = set()
        """The ids whose passwords it has seen."""
        self._protected: set[str] = set()
        self._subtrees: set[str] = set()
        self._written: set[str] = set()

    def protected_paths(self) -> set[str]:
        """Return the znodes that somebody has asked to protect, without sequence numbers."""
        below = {path for path in self._written if any(is_below(path, it) for it in self._subtrees)}
        return set(map(without_sequence, self._protected | below))

    def identity(self, id: str) -> str:
        self.ids.add(id)
        return id

    def login(self, credential: bytes) -> ops.AddAuth:
        self.logins.add(self.identity(digest_id(credential)))
        return ops.AddAuth("digest", credential)

    def note_acl(self, path: str, protects: bool, recursive: bool = False) -> None:
        if protects:
            self._protected.add(path)
        if protects and recursive:
            self._subtrees.add(path)

    def data(self, path: str, data: bytes) -> bytes:
        self._written.add(path)
        return data
