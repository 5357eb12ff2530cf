"""What a committed transaction does to the tree (`DataTree.processTxn`): the same on every server."""

from __future__ import annotations

from enum import IntEnum

import msgspec

from protocols.zookeeper import quota
from protocols.zookeeper.errors import Code
from protocols.zookeeper.operations import Acl, Created, Done, Failed, Result, Results, StatOf
from protocols.zookeeper.paths import parent_of
from protocols.zookeeper.sealed import data_length
from protocols.zookeeper.transactions import (
    Body,
    CloseSessionTxn,
    CreateTxn,
    DeleteTxn,
    ErrorTxn,
    MultiTxn,
    SetAclTxn,
    SetDataTxn,
    Transaction,
)
from protocols.zookeeper.tree import Tree
from protocols.zookeeper.znode import Znode


class Event(IntEnum):
    """A type of event that a watch reports (`Watcher.Event.EventType`)."""

    CREATED = 1
    DELETED = 2
    DATA = 3
    CHILDREN = 4


Change = tuple[Event, str, tuple[Acl, ...]]
"""An event, the path of the znode that it is about, and that znode's ACL, which says who may hear of it."""
Changes = tuple[Change, ...]


class Applied(msgspec.Struct, frozen=True):
    """The tree from now on, what the client is answered (`result`, or a `code` that is not OK), and what
    watches are to be told, in this order."""

    tree: Tree
    result: Result | None = None
    code: Code = Code.OK
    changes: Changes = ()


def apply(tree: Tree, txn: Transaction) -> Applied:
    match txn.body:
        case CreateTxn():
            return create_znode(tree, txn, txn.body)
        case DeleteTxn(path):
            if path not in tree:
                return Applied(tree, code=Code.NO_NODE)
            return Applied(*delete_znode(tree, path, txn.zxid))
        case SetDataTxn(path) | SetAclTxn(path) if path not in tree:
            return Applied(tree, code=Code.NO_NODE)
        case SetDataTxn():
            return data_set(tree, txn, txn.body)
        case SetAclTxn(path, acl, version):
            tree = tree.change(path, acl=acl, aversion=version)
            return Applied(tree, StatOf(tree[path].stat))
        case CloseSessionTxn(paths):
            return session_closed(tree, txn, paths)
        case MultiTxn(bodies):
            return all_applied(tree, txn, bodies)
        case ErrorTxn(code, _, codes):
            if codes:  # a multi's own answer: the header says that all is well
                return Applied(tree, Results(tuple(Failed(c) for c in codes)))
            return Applied(tree, code=code)
    return Applied(tree, Done())


def create_znode(tree: Tree, txn: Transaction, body: CreateTxn) -> Applied:
    if body.path in tree:
        return Applied(tree, code=Code.NODE_EXISTS)
    node = Znode(
        body.data,
        body.acl,
        czxid=txn.zxid,
        mzxid=txn.zxid,
        pzxid=txn.zxid,
        ctime=txn.time,
        mtime=txn.time,
        owner=body.owner,
        container=body.container,
        ttl=body.ttl,
    )
    tree = tree.create(body.path, node, body.creates)
    tree = quota.count_created(tree, body.path, data_length(body.data))
    parent = parent_of(body.path)
    changes = ((Event.CREATED, body.path, body.acl), (Event.CHILDREN, parent, tree[parent].acl))
    return Applied(tree, Created(body.path, node.stat if body.with_stat else None), changes=changes)


def delete_znode(tree: Tree, path: str, zxid: int) -> tuple[Tree, Result, Code, Changes]:
    node, parent = tree[path], parent_of(path)
    tree = quota.count_deleted(tree.delete(path, zxid), path, data_length(node.data))
    changes = ((Event.DELETED, path, node.acl), (Event.CHILDREN, parent, tree[parent].acl))
    return tree, Done(), Code.OK, changes


def data_set(tree: Tree, txn: Transaction, body: SetDataTxn) -> Applied:
    more = data_length(body.data) - data_length(tree[body.path].data)
    tree = tree.change(body.path, data=body.data, version=body.version, mzxid=txn.zxid, mtime=txn.time)
    tree = quota.with_usage(tree, body.path, more, 0)
    node = tree[body.path]
    return Applied(tree, StatOf(node.stat), changes=((Event.DATA, body.path, node.acl),))


def session_closed(tree: Tree, txn: Transaction, paths: tuple[str, ...]) -> Applied:
    """Delete, in one transaction, all that a closed session has left."""
    changes: Changes = ()
    for path in paths:
        if path in tree:
            tree, _, _, told = delete_znode(tree, path, txn.zxid)
            changes += told
    return Applied(tree, Done(), changes=changes)


def all_applied(tree: Tree, txn: Transaction, bodies: tuple[Body, ...]) -> Applied:
    results: list[Result] = []
    changes: list[Change] = []
    for body in bodies:
        one = apply(tree, msgspec.structs.replace(txn, body=body))
        tree = one.tree
        results.append(one.result or Failed(one.code))
        changes += one.changes
    return Applied(tree, Results(tuple(results)), changes=tuple(changes))
