"""Secrets that are readable in a room's past, and how they are sealed in commands and keyframes.

There are two causes. A znode got its ACL after its data (`DataSealer`), or the room was stored by a release
that sealed less (`PastSealer`).
"""

from __future__ import annotations

import copy
import re
from collections.abc import Callable
from typing import Any

import msgspec
from msgspec.structs import astuple, replace

from app.sim.moment import describe, restore
from app.sim.simulation import Simulation
from app.zookeeper import SERVICE
from app.zookeeper.room_secrets import Secrets
from app.zookeeper.sealing import Sealer, without_sequence
from app.zookeeper.vault import new_salt
from protocols.law import Memory
from protocols.zab.deliveries import Deliveries
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import digest_id, is_protected
from protocols.zookeeper.client_state import Said
from protocols.zookeeper.laws import TreesAgree
from protocols.zookeeper.sealed import SEALED_SCHEME, is_sealed
from protocols.zookeeper.shell.memory import Lines
from protocols.zookeeper.transactions import CreateTxn, SetAclTxn, SetDataTxn
from protocols.zookeeper.tree import Tree

Check = Callable[[], None]
"""Called often. It lets others go on, and ends the work by raising an exception."""

WRITES = (ops.Create, ops.SetData, ops.SetAcl, CreateTxn, SetDataTxn, SetAclTxn)
BEFORE_TYPED_LINE = re.compile(r"\[zk: .*?\] |[0-9]+ - ")
"""In a shell's output: the prompt, or a number of `history`."""


class DataSealer(Sealer):
    """Seals all data of the znodes at `paths`, which have no sequence numbers."""

    def __init__(self, secrets: Secrets, paths: set[str]) -> None:
        self.secrets, self.paths = secrets, paths
        self.sealed_data: dict[bytes, bytes] = {}
        """By the original. An answer names no path, so its data is recognised by its value."""
        self._salt = new_salt()

    def for_copies(self) -> DataSealer:
        """Return a sealer for private branches, which anybody can make."""
        return self

    def identity(self, id: str) -> str:
        return id

    def data(self, path: str, data: bytes) -> bytes:
        if is_sealed(data) or without_sequence(path) not in self.paths:
            return data
        if data not in self.sealed_data:
            self.sealed_data[data] = self.secrets.vault.seal(data, self._salt)
        return self.sealed_data[data]

    def answer(self, data: bytes) -> bytes:
        return self.sealed_data.get(data, data)

    def printed_data(self, line: str) -> str:
        lines = (
            (sealed, data.decode(errors="replace").split("\n")) for data, sealed in self.sealed_data.items()
        )
        return next((sealed.decode() for sealed, own in lines if line and line in own), line)

    def real_login(self, op: ops.AddAuth) -> ops.AddAuth:
        return op


class PastSealer(DataSealer):
    """Also seals all credentials and hashes."""

    def __init__(self, secrets: Secrets, paths: set[str]) -> None:
        super().__init__(secrets, paths)
        self._found_ids: set[str] = set()
        self._is_for_copies = False

    def for_copies(self) -> PastSealer:
        """Return one that knows only the ids which this one has found readable. By sealing others, it would
        tell a visitor which of their guesses is right."""
        twin = copy.copy(self)
        twin._is_for_copies = True
        return twin

    def _knows(self, id: str) -> bool:
        if not self._is_for_copies:
            self._found_ids.add(id)
        return id in self._found_ids

    def identity(self, id: str) -> str:
        return self.secrets.identity(id) if self._knows(id) else id

    def login(self, credential: bytes) -> ops.AddAuth:
        knows = self._knows(digest_id(credential))
        return self.secrets.login(credential) if knows else super().login(credential)

    def real_login(self, op: ops.AddAuth) -> ops.AddAuth:
        is_login = op.scheme in ("digest", SEALED_SCHEME) and op.auth is not None
        return self.any_login(op) if is_login else ops.AddAuth(op.scheme, None)


def sealed_keyframe(keyframe: Simulation, sealer: Sealer, check: Check) -> Simulation:
    """Return a moment of a run with its secrets sealed, or the same object if it has none."""
    described = describe(keyframe.copy())
    if _Walk(sealer, check).value(described) is described:
        return keyframe
    sealed = _Walk(sealer, check).value(described)  # the first walk has found the data that answers repeat
    laws = {**sealed["laws"][SERVICE], TreesAgree.id: {}}  # the digests that it remembers have changed
    return restore(keyframe.config, sealed | {"laws": sealed["laws"] | {SERVICE: laws}})


class _Walk:
    """Copies nested values with their secrets sealed. A value without any stays the same object."""

    def __init__(self, sealer: Sealer, check: Check) -> None:
        self._sealer, self._check = sealer, check
        self._done: dict[object, tuple[Any, Any]] = {}
        """Each original is kept with its result, so that its `id` is not used again."""

    def value(self, value: Any) -> Any:
        if value is None or isinstance(value, int | float | bytes):
            return value
        if isinstance(value, str):
            return self._line(value)
        key = value if isinstance(value, Tree) else id(value)
        if key not in self._done:
            self._check()
            self._done[key] = value, self._sealed(value)
        original, sealed = self._done[key]
        return value if sealed is original else sealed

    def _sealed(self, value: Any) -> Any:
        sealed = self._secret_holder(value)
        if sealed is not None:
            return value if sealed == value else sealed
        match value:
            case dict():
                now = dict(value)  # a law's memory may grow meanwhile
                items = self._all(tuple(now.values()))
                return value if items is None else type(value)(dict(zip(now, items, strict=True)))
            case list() | tuple():
                items = self._all(tuple(value))
                return value if items is None else getattr(value, "_make", type(value))(items)
            case msgspec.Struct():
                items = self._all(astuple(value))
                if items is not None:
                    return replace(value, **dict(zip(value.__struct_fields__, items, strict=True)))
            case Memory() | Deliveries() if (attributes := self.value(vars(value))) is not vars(value):
                twin = copy.copy(value)
                vars(twin).update(attributes)
                return twin
        return value

    def _all(self, values: Any) -> list[Any] | None:
        """Return these values sealed, or None if none of them changes."""
        sealed = [self.value(it) for it in values]
        return None if all(a is b for a, b in zip(sealed, values, strict=True)) else sealed

    def _secret_holder(self, value: Any) -> Any:
        """Return the value sealed if it is of a kind that holds secrets itself, and otherwise None."""
        sealer = self._sealer
        match value:
            case _ if isinstance(value, WRITES):
                return sealer.fields(value)
            case ops.AddAuth():
                return sealer.any_login(value)
            case ops.Sasl():
                return ops.Sasl(None)
            case ops.Acl():
                return sealer.acl((value,))[0]
            case ops.DataOf(data) if data:
                return replace(value, data=sealer.answer(data))
            case tuple(("digest", str(id))):  # an identity of a connection
                return "digest", sealer.identity(id)
            case tuple(("digest" | "sealed" as scheme, bytes(credential))):  # a simulated client's login
                return astuple(sealer.any_login(ops.AddAuth(scheme, credential)))
            case Said(text=text):
                return replace(value, text=self._printed(text))
            case Lines():
                return Lines(*map(sealer.line, value.all))
            case Tree():
                return self._tree(value)
        return None

    def _tree(self, tree: Tree) -> Tree:
        sealed = tree
        for path, node in tree.walk():
            self._check()
            self._sealer.note_acl(path, is_protected(node.acl))
            data, acl = self._sealer.data_at(path, node.data), self._sealer.acl(node.acl)
            if (data, acl) != (node.data, node.acl):
                sealed = sealed.change(path, data=data, acl=acl)
        return sealed

    def _line(self, text: str) -> str:
        is_line = text.startswith(("addauth ", "create ", "set ", "setAcl "))
        return self._sealer.line(text) if is_line else text

    def _printed(self, text: str) -> str:
        """Seal a line of a shell's output: what was typed, an id of `getAcl`, or a line of `get`."""
        if before := BEFORE_TYPED_LINE.match(text):
            text = before[0] + self._sealer.line(text[before.end() :])
        if text.startswith("'digest,'"):
            return "'digest,'" + self._sealer.identity(text.removeprefix("'digest,'"))
        return self._sealer.printed_data(text)
