"""What a ZooKeeper server holds at a moment: its tree, and whose sessions and watches it knows."""

from __future__ import annotations

import asyncio
from bisect import bisect_left
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from itertools import batched, islice
from typing import Annotated, Any

from fastapi import APIRouter, Query, Response

from app.sim.errors import Refused
from app.sim.timeline import Passage
from app.sim.trace import encode
from app.web.dependencies import ABranch, json_bytes
from app.web.ensembles import LONGEST_PATH, AnEnsemble, APath, AServer, Ensemble, Server, the_server
from app.web.room_models import EnsembleOutline, ExportedZnodes, FoundZnodes, ZnodePage, ZooKeeperSessions
from app.web.session_owners import owners_of
from app.web.znode_readers import AReader, Reader
from protocols.zookeeper.acl import is_protected
from protocols.zookeeper.paths import ROOT, join, name_of
from protocols.zookeeper.sealed import MARK, data_length
from protocols.zookeeper.shell import complete
from protocols.zookeeper.state import Database
from protocols.zookeeper.tree import Tree
from protocols.zookeeper.watches import KINDS, Watches
from protocols.zookeeper.znode import Znode

MOST_CHILDREN, MOST_FOUND, MOST_EXPORTED, MOST_OFFERED = 500, 200, 10_000, 200
MOST_OUTLINED, OUTLINED_BYTES = 20_000, 96
EXPORTED_AT_ONCE = 500
DIGITS = 10
"""A sequential znode's name ends with so many; nothing else tells that it is one."""
router = APIRouter(prefix="/api/rooms/{room}/branches/{branch}/znodes", tags=["zookeeper"])

# --- one znode, and its children ----------------------------------------------------------------------------


@router.get("", response_model=ZnodePage)
async def znode(
    ensemble: AnEnsemble,
    server: AServer,
    path: APath,
    reader: AReader,
    first: Annotated[int, Query(ge=0)] = 0,
    near: Annotated[str, Query(max_length=LONGEST_PATH)] = "",
    limit: Annotated[int, Query(ge=0, le=MOST_CHILDREN)] = 100,
    beside: Annotated[str, Query(max_length=40)] = "",
) -> Response:
    """Return a znode and a page of its children, in a room that runs `zookeeper`. They are as `server` has
    them after event `seq`; without these, as the leader has them now. The page has `limit` children from
    number `first` on, or is the one with the name `near`. With `beside`, the name of another server, it says
    how each child compares with that server's. docs/api.md#the-routes-for-znodes describes the answer.
    """
    other = the_server(ensemble, beside) if beside else None
    node = server.tree.get(path)
    theirs = other.tree if other else None
    names = _names(server.tree, theirs, path)
    if near and limit:
        first = bisect_left(names, near) // limit * limit
    page = names[first : first + limit]
    children = [_child(ensemble, server.tree, theirs, join(path, name)) for name in page]
    return json_bytes(
        encode(
            _describe_server(ensemble, server)
            | {"path": path, "node": None if node is None else _describe_fully(ensemble, path, node, reader)}
            | ({} if other is None else {"side": _side(server.tree, other.tree, path)})
            | {"children": children, "first": first, "count": len(names)}
        )
    )


def _describe_server(ensemble: Ensemble, server: Server) -> dict[str, Any]:
    s = server.state
    return {
        "server": server.name,
        "status": server.status,
        "seq": ensemble.seq,
        "time": ensemble.time,
        "lastProcessed": s.last_processed,
    } | server.tree.as_traced()


@lru_cache(maxsize=16)
def _names(tree: Tree, other: Tree | None, path: str) -> tuple[str, ...]:
    """Return the names of the children that either server has, sorted. The last results are kept, because
    whoever scrolls asks for page after page of the same children."""
    mine = tree.children(path) if path in tree else ()
    if other is None or path not in other:
        return mine
    return tuple(sorted({*mine, *other.children(path)}))


def _child(ensemble: Ensemble, tree: Tree, other: Tree | None, path: str) -> dict[str, Any]:
    """Return what a line of the explorer says of a znode. A znode that only the other server has is described
    as that server has it."""
    node = tree.get(path)
    if node is None and other is not None:
        node = other.get(path)
    assert node is not None
    return _znode_summary(ensemble, path, node) | (
        {} if other is None else {"side": _side(tree, other, path)}
    )


def _side(tree: Tree, other: Tree, path: str) -> str:
    mine, theirs = tree.get(path), other.get(path)
    if mine is None or theirs is None:
        return "there" if mine is None and theirs else "here" if mine else "nowhere"
    return "same" if mine.digest == theirs.digest and mine.children == theirs.children else "differs"


def _znode_summary(ensemble: Ensemble, path: str, node: Znode) -> dict[str, Any]:
    return {
        "name": name_of(path),
        "kinds": list(_kinds(path, node)),
        "numChildren": len(node.children),
        "ephemeralOwner": node.owner,
        "dataLength": data_length(node.data),
        **_protection(node),
    } | ({"ttl": node.ttl, "ttlLeft": _ttl_left(ensemble, node)} if node.ttl else {})


def _protection(node: Znode) -> dict[str, bool]:
    return {"protected": True} if is_protected(node.acl) else {}


def _kinds(path: str, node: Znode) -> Iterator[str]:
    yield (
        "ephemeral" if node.owner else "container" if node.container else "ttl" if node.ttl else "persistent"
    )
    if len(path) > DIGITS and path[-DIGITS:].isdigit():
        yield "sequential"


def _ttl_left(ensemble: Ensemble, node: Znode) -> int | None:
    """Return the milliseconds until the leader may delete a znode, or None while it has children."""
    return None if node.children else max(0, node.ttl - (ensemble.now_ms - node.mtime))


def _describe_fully(ensemble: Ensemble, path: str, node: Znode, reader: Reader) -> dict[str, Any]:
    return _znode_summary(ensemble, path, node) | {"stat": node.stat} | reader.contents(path, node)


# --- searching, carrying away -------------------------------------------------------------------------------


@router.get("/search", response_model=FoundZnodes)
async def search(
    ensemble: AnEnsemble,
    server: AServer,
    text: Annotated[str, Query(min_length=1, max_length=200)],
    path: APath = ROOT,
) -> Response:
    """Return the first 200 znodes below `path`, in the tree's order, whose names contain `text`, whatever the
    case."""

    def look() -> list[dict[str, Any]]:
        wanted = text.casefold()
        below = server.tree.walk(path) if path in server.tree else iter(())
        hits = (
            _znode_summary(ensemble, p, node) | {"path": p}
            for p, node in below
            if wanted in name_of(p).casefold()
        )
        return list(islice(hits, MOST_FOUND + 1))

    found = await asyncio.to_thread(look)  # the tree is a value: the cluster goes on meanwhile
    return json_bytes(
        encode(
            _describe_server(ensemble, server)
            | {"found": found[:MOST_FOUND], "more": len(found) > MOST_FOUND}
        )
    )


@router.get("/export", response_model=ExportedZnodes)
async def export(ensemble: AnEnsemble, server: AServer, reader: AReader, path: APath = ROOT) -> Response:
    """Return a znode and all below it, at most 10,000, as the import takes them. Each has `text` or
    `data`. Parents come first. A protected znode is `withheld` without `Authorization: Bearer TOKEN`."""
    if path not in server.tree:
        raise Refused("no-such-znode", path=path[:100], node=server.name)
    size = await asyncio.to_thread(server.tree.count_below, path) + 1
    if size > MOST_EXPORTED:
        raise Refused("too-many-znodes", path=path[:100], count=size, most=MOST_EXPORTED)
    rows: list[dict[str, Any]] = []
    for znodes in batched(server.tree.walk(path), EXPORTED_AT_ONCE, strict=False):
        rows += [_znode_export(p, node, reader) for p, node in znodes]
        await asyncio.sleep(0)  # not in a thread, because the reader looks at the room as it is now
    about = {"server": server.name, "zxid": server.state.last_processed, "root": path}
    return Response(
        encode({"zookeeper": about, "znodes": rows}),
        media_type="application/json",
        headers={"Content-Disposition": 'attachment; filename="znodes.json"'},
    )


def _znode_export(path: str, node: Znode, reader: Reader) -> dict[str, Any]:
    """Return what is needed to make the znode again, and to notice that it has changed. Data that is text
    stands as text."""
    contents = reader.contents(path, node)
    row: dict[str, Any] = {"path": path}
    if contents["data"] is not None:
        with suppress(UnicodeDecodeError):
            row["text"] = contents["data"].decode()
            del contents["data"]
    row |= contents | {"kind": next(_kinds(path, node)), "version": node.version}
    row |= {"czxid": node.czxid, "creates": node.creates}
    return row | ({"ttl": node.ttl} if node.ttl else {})


# --- sessions and watches -----------------------------------------------------------------------------------


@router.get("/sessions", response_model=ZooKeeperSessions)
async def sessions(ensemble: AnEnsemble, server: AServer, reader: AReader) -> Response:
    """Return every session that a server knows of. Its `client` and `server` say where it is (`""`
    when nobody is connected), and `expires` when the leader gives it up."""
    at = {
        link.session: (other, client, link)
        for other in ensemble.servers.values()
        for client, link in other.state.clients.items()
        if link.session
    }
    rows = []
    for session, timeout in sorted(server.state.sessions.items()):
        other, client, link = at.get(session, (None, "", None))
        rows.append(
            {
                "id": session,
                "timeout": timeout,
                "client": client,
                "server": other.name if other else "",
                "identities": [reader.identity(it) for it in link.identities] if link else (),
                "waiting": len(link.requests) if link else 0,
                "expires": _expires(ensemble, session),
                "ephemerals": server.tree.ephemerals_of(session)[:MOST_FOUND],
                "watches": [
                    {"path": path, "kind": kind}
                    for path, kind in (
                        other.state.watches.watches_of_session(session)[:MOST_FOUND] if other else ()
                    )
                ],
            }
        )
    return json_bytes(encode(_describe_server(ensemble, server) | {"sessions": rows}))


def _expires(ensemble: Ensemble, session: int) -> int | None:
    """Return when the leader will close the session if its client stays silent."""
    leads = (s.state.deadlines for s in ensemble.servers.values() if s.state.role == "leading")
    return next((deadlines[session] for deadlines in leads if session in deadlines), None)


# --- what the picture of the tree begins with ---------------------------------------------------------------


@router.get("/outline", response_model=EnsembleOutline)
async def outline(ensemble: AnEnsemble, branch: ABranch) -> Response:
    """Return what a view has only digests of: each tree that a server holds, by its digest, and all servers'
    watches. A tree has at most 20,000 znodes, the upper ones first, with the first 96 bytes of their data.
    That of a protected znode is `~sealed~`."""
    past = branch.timeline.passage(1, ensemble.seq)
    return json_bytes(await asyncio.to_thread(lambda: encode(outline_of(ensemble, past))))


def outline_of(ensemble: Ensemble, past: Passage) -> dict[str, Any]:
    trees = {_held_tree(server) for server in ensemble.servers.values()}
    watches = [
        {"server": server.name, "client": client, "session": link.session, "path": path, "kind": kind}
        | {"tables": _tables_with(server.state.watches, link.session, path, kind)}
        for server in ensemble.servers.values()
        for client, link in server.state.clients.items()
        for path, kind in server.state.watches.watches_of_session(link.session)
    ]
    sessions = {session for server in ensemble.servers.values() for session in server.state.sessions}
    return {
        "trees": {tree.as_traced()["digest"]: _outline(tree) for tree in trees},
        "watches": watches,
        "owners": owners_of(sessions, past),
    }


def _tables_with(watches: Watches, session: int, path: str, kind: str) -> list[str]:
    """Return the tables that hold a watch. A persistent one begins in both, and can be removed from each."""
    tables = {"data": watches.data, "child": watches.child}
    if kind in tables:
        return [kind]
    return [name for name, table in tables.items() if table.modes(session, path) & KINDS[kind]]


def _held_tree(server: Server) -> Tree:
    """Return the tree in a server's memory, or its snapshot while it has loaded none."""
    snapshot = server.state.snapshot
    return (
        snapshot.tree if isinstance(snapshot, Database) and not server.state.last_processed else server.tree
    )


def _outline(tree: Tree) -> list[dict[str, Any]]:
    paths = [ROOT]
    for path in paths:  # which grows, level by level
        paths += [join(path, name) for name in tree.children(path)[: MOST_OUTLINED - len(paths)]]
    return [_outline_znode(path, tree[path]) for path in paths]


def _outline_znode(path: str, node: Znode) -> dict[str, Any]:
    numbers = {
        name: getattr(node, name) for name in ("owner", "version", "creates", "czxid", "mzxid", "pzxid")
    }
    return {
        "path": path,
        "data": MARK if node.data and is_protected(node.acl) else (node.data or b"")[:OUTLINED_BYTES],
        **_protection(node),
        "children": len(node.children),
    } | numbers


# --- the shell ----------------------------------------------------------------------------------------------


@router.get("/completion", response_model=list[str])
async def completion(server: AServer, line: Annotated[str, Query(max_length=LONGEST_PATH)] = "") -> Response:
    """Return what the last word of a line of the shell can become, as far as this server knows: `[word…]`."""

    def children_of(path: str) -> tuple[str, ...]:
        return server.tree.children(path) if path in server.tree else ()

    return json_bytes(encode(complete(line, children_of)[:MOST_OFFERED]))
