"""Secrets that are readable in a room's past: how they are found, and sealed in commands and keyframes.

There are three causes. A znode got its ACL after its data, a driver typed a password before a real client
used it, or the room was stored by a release that sealed nothing.
"""

from __future__ import annotations

import copy
import dataclasses
from typing import Any

import msgspec
from msgspec.structs import astuple, replace

from app.sim.moment import describe, restore
from app.sim.simulation import Simulation
from app.zookeeper import SERVICE
from app.zookeeper.room_secrets import Secrets
from app.zookeeper.sealing import Sealer, is_sealed_id, without_sequence
from app.zookeeper.vault import new_salt
from protocols.law import Memory
from protocols.zab.deliveries import Deliveries
from protocols.zookeeper import operations as ops
from protocols.zookeeper.acl import is_protected
from protocols.zookeeper.client_state import Said
from protocols.zookeeper.laws import TreesAgree
from protocols.zookeeper.sealed import SEALED_SCHEME, is_sealed
from protocols.zookeeper.shell.memory import Lines
from protocols.zookeeper.transactions import CreateTxn, SetAclTxn, SetDataTxn
from protocols.zookeeper.tree import Tree

WRITES = (ops.Create, ops.SetData, ops.SetAcl, CreateTxn, SetDataTxn, SetAclTxn)
PROMPT_END = "] "


class PastSealer(Sealer):
    """Seals the known secrets wherever they are not sealed yet."""

    def __init__(self, secrets: Secrets) -> None:
        self.secrets = secrets
        self.sealed_data: dict[bytes, bytes] = {}
        """By the original. An answer names no path, so its data is recognised by its value."""
        self._salt = new_salt()
        self._found_ids: set[str] = set()

    def for_copies(self) -> PastSealer:
        """Return a sealer for private branches, which anybody can make. It knows only the ids that this one
        finds readable: by sealing others, it would tell a visitor which of their guesses is right."""
        twin = copy.copy(self)
        twin.secrets = dataclasses.replace(self.secrets, ids=self._found_ids)
        return twin

    def identity(self, id: str) -> str:
        sealed = self.secrets.sealed_if_known(id)
        if sealed != id:
            self._found_ids.add(sealed)
        return sealed

    def data(self, path: str, data: bytes) -> bytes:
        if is_sealed(data) or without_sequence(path) not in self.secrets.paths:
            return data
        if data not in self.sealed_data:
            self.sealed_data[data] = self.secrets.vault.seal(data, self._salt)
        return self.sealed_data[data]

    def real_login(self, op: ops.AddAuth) -> ops.AddAuth:
        return op if op.scheme == SEALED_SCHEME else super().real_login(op)


class Survey(PastSealer):
    """Adds the ids and the protected paths of all that it is shown to the secrets."""

    def __init__(self, secrets: Secrets) -> None:
        super().__init__(secrets)
        self.written: set[str] = set()

    def identity(self, id: str) -> str:
        if is_sealed_id(id):
            self.secrets.ids.add(id)
        else:
            self.secrets.add_id(id)
        return id

    def note_acl(self, path: str, protects: bool) -> None:
        if protects:
            self.secrets.paths.add(without_sequence(path))

    def data(self, path: str, data: bytes) -> bytes:
        self.written.add(without_sequence(path))
        return data

    def real_login(self, op: ops.AddAuth) -> ops.AddAuth:
        if op.scheme == SEALED_SCHEME and op.auth:
            self.identity(op.auth.decode(errors="replace"))
        return super().real_login(op)


def sealed_keyframe(keyframe: Simulation, sealer: PastSealer) -> Simulation:
    """Return a moment of a run with its secrets sealed, or the same object if it has none."""
    described = describe(keyframe.copy())
    if _Walk(sealer).value(described) is described:
        return keyframe
    sealed = _Walk(sealer).value(described)  # the first walk has found the data that answers repeat
    laws = {**sealed["laws"][SERVICE], TreesAgree.id: {}}  # the digests that it remembers have changed
    return restore(keyframe.config, sealed | {"laws": sealed["laws"] | {SERVICE: laws}})


class _Walk:
    """Copies nested values with their secrets sealed. A value without any stays the same object."""

    def __init__(self, sealer: PastSealer) -> None:
        self._sealer = sealer
        self._done: dict[object, tuple[Any, Any]] = {}
        """Each original is kept with its result, so that its `id` is not used again."""

    def value(self, value: Any) -> Any:
        if value is None or isinstance(value, int | float | bytes):
            return value
        if isinstance(value, str):
            return self._line(value)
        key = value if isinstance(value, Tree) else id(value)
        if key not in self._done:
            self._done[key] = value, self._sealed(value)
        original, sealed = self._done[key]
        return value if sealed is original else sealed

    def _sealed(self, value: Any) -> Any:
        sealed = self._secret_holder(value)
        if sealed is not None:
            return value if sealed == value else sealed
        match value:
            case dict():
                items = self._all(tuple(value.values()))
                return value if items is None else type(value)(dict(zip(value, items, strict=True)))
            case list() | tuple():
                items = self._all(value)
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
                return sealer.real_login(value)
            case ops.Sasl():
                return ops.Sasl(None)
            case ops.Acl():
                return sealer.acl((value,))[0]
            case ops.DataOf(data) if data:
                return replace(value, data=sealer.sealed_data.get(data, data))
            case tuple(("digest", str(id))):  # an identity of a connection
                return "digest", sealer.identity(id)
            case tuple(("digest", bytes(credential))):  # a login of a simulated client
                return astuple(sealer.login(credential))
            case Said(text=text):
                return replace(value, text=self._printed(text))
            case Lines():
                return Lines(*map(self._line, value.all))
            case Tree():
                return self._tree(value)
        return None

    def _tree(self, tree: Tree) -> Tree:
        sealed = tree
        for path, node in tree.walk():
            self._sealer.note_acl(path, is_protected(node.acl))
            data, acl = self._sealer.data_at(path, node.data), self._sealer.acl(node.acl)
            if (data, acl) != (node.data, node.acl):
                sealed = sealed.change(path, data=data, acl=acl)
        return sealed

    def _line(self, text: str) -> str:
        return (
            self._sealer.line(text) if text.startswith(("addauth ", "create ", "set ", "setAcl ")) else text
        )

    def _printed(self, text: str) -> str:
        """Seal a line of a shell's output: what was typed, an id of `getAcl`, or a line of `get`."""
        if text.startswith("[zk: "):
            prompt, end, line = text.partition(PROMPT_END)
            return prompt + end + self._line(line)
        if text.startswith("'digest,'"):
            return "'digest,'" + self._sealer.identity(text.removeprefix("'digest,'"))
        printed = (
            sealed
            for data, sealed in self._sealer.sealed_data.items()
            if text and text in data.decode(errors="replace").split("\n")
        )
        return next(printed, text.encode()).decode()
