"""What the leader makes of requests: transactions, whose bodies say what will be, not what is to be done.

A body holds the path with its sequence number, the new version, the number of creates: applying it twice
changes nothing the second time, and needs nobody's permission.
"""

from __future__ import annotations

from typing import Any

import msgspec
from msgspec.structs import astuple

from protocols.zookeeper.errors import Code
from protocols.zookeeper.operations import Acl, Operation
from protocols.zookeeper.sealed import data_length

LARGE = 256
"""A body with more bytes of paths and data is told in outline where a log is told."""
LONG = {"data", "bodies", "paths", "codes"}


class Body(msgspec.Struct, frozen=True, gc=False, rename="camel", tag_field="txn"):
    """The effect of a transaction, without who asked for it and when."""


class CreateTxn(Body, frozen=True, tag="create"):
    """`creates` is the parent's count from now on (ZooKeeper: parentCVersion); `owner` the session that an
    ephemeral belongs to; the request was answered with a stat or without."""

    path: str
    data: bytes | None
    acl: tuple[Acl, ...]
    creates: int
    owner: int = 0
    container: bool = False
    ttl: int = 0
    with_stat: bool = False


class DeleteTxn(Body, frozen=True, tag="delete"):
    path: str


class SetDataTxn(Body, frozen=True, tag="setData"):
    """`version` is the new one."""

    path: str
    data: bytes | None
    version: int


class SetAclTxn(Body, frozen=True, tag="setACL"):
    """`version` is the new aversion."""

    path: str
    acl: tuple[Acl, ...]
    version: int


class CheckTxn(Body, frozen=True, tag="check"):
    """Was true when the leader looked, and so it is when this is applied."""

    path: str
    version: int


class CreateSessionTxn(Body, frozen=True, tag="createSession"):
    """`timeout` in milliseconds."""

    timeout: int


class CloseSessionTxn(Body, frozen=True, tag="closeSession"):
    """The end of a session, with which all of its ephemerals are deleted."""

    paths: tuple[str, ...]


class ErrorTxn(Body, frozen=True, tag="error"):
    """A request that failed; it has its zxid all the same. `codes`, of a multi, says for each operation: 0
    before the culprit, the culprit's code, RUNTIME_INCONSISTENCY behind it."""

    code: Code
    path: str = ""
    codes: tuple[Code, ...] = ()


class MultiTxn(Body, frozen=True, tag="multi"):
    """Several changes under one zxid."""

    bodies: tuple[Body, ...]


class Transaction(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """A body and its header (`TxnHeader`): request `cxid` of `session`, at `time` by the leader's clock, in
    milliseconds since 1970."""

    zxid: int
    session: int
    cxid: int
    time: int
    body: Body


def describe_body(what: Operation | Body) -> str:
    """Return the name and the path of an operation, or of what a transaction does."""
    name = what.__struct_config__.tag
    path = getattr(what, "path", "")
    return f"{name} {path}" if path else str(name)


def size_of(body: Body) -> int:
    """Return how many bytes of paths and data a transaction has from its client."""
    match body:
        case MultiTxn(bodies):
            return sum(map(size_of, bodies))
        case CloseSessionTxn(paths):
            return sum(map(len, paths))
    return len(getattr(body, "path", "")) + data_length(getattr(body, "data", None))


def outline(txn: Transaction) -> dict[str, Any]:
    """Return the transaction without what may be long."""
    fields = zip(txn.body.__struct_encode_fields__, astuple(txn.body), strict=True)
    body = {"txn": txn.body.__struct_config__.tag} | {name: v for name, v in fields if name not in LONG}
    return {"session": txn.session, "cxid": txn.cxid, "time": txn.time, "body": body}
