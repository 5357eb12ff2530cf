"""Who asks a route for znodes, and what they may see.

`Reader.contents` is the one place where data is unsealed for people. All other routes and messages give the
run as it is, which holds secrets only sealed while its room's gate is open (`app/rooms/gate.py`).
"""

from __future__ import annotations

import hmac
from dataclasses import dataclass
from typing import Annotated, Any

from fastapi import Depends, Header, Request

from app.rooms.branch import Branch
from app.rooms.room import Room
from app.sim.errors import Refused
from app.visitors import address
from app.web.dependencies import ABranch, AHub, ARoom, SomePorts
from app.zookeeper import SERVICE
from app.zookeeper.sealing import is_sealed_id, unsealed_id
from app.zookeeper.vault import Vault
from protocols.zookeeper.acl import Identity, allows, is_protected
from protocols.zookeeper.operations import ADMIN, Acl
from protocols.zookeeper.sealed import is_sealed
from protocols.zookeeper.znode import Znode


@dataclass(frozen=True)
class Reader:
    vault: Vault
    drives: bool
    is_in_copy: bool
    """Whether the branch is private. Its owner can change any ACL there, so that proves nothing."""
    room_branch: Branch

    def contents(self, path: str, node: Znode) -> dict[str, Any]:
        """Return a znode's whole `data` and its `acl`. Data that this reader may not see is `withheld`."""
        shows_hashes = allows(node.acl, ADMIN, ())
        acl = [Acl(it.perms, *self.identity((it.scheme, it.id), shows_hashes)) for it in node.acl]
        data = None if node.data is None else self.vault.unseal(bytes(node.data))
        is_foreign = is_sealed(data) and data == node.data  # a link has brought it from another room
        if self._may_read(path, node) and not is_foreign:
            return {"data": data, "acl": acl}
        return {"data": None, "withheld": True, "acl": acl}

    def _may_read(self, path: str, node: Znode) -> bool:
        if self.drives:
            return True
        if is_sealed(node.data):
            return self._has_been_opened(path, node)
        return self.is_in_copy or not is_protected(node.acl)

    def _has_been_opened(self, path: str, node: Znode) -> bool:
        """Return whether the room's znode has this very data now, and `setAcl` has opened it. An ACL at
        another moment proves nothing, nor does a lagging server's, nor the first one after Undo."""
        states = (it.state for it in self.room_branch.cluster.processes if it.service == SERVICE)
        latest = max(states, key=lambda it: (it.last_logged, it.last_processed, it.is_serving))
        now = latest.tree.get(path) if latest.is_serving else None
        return now is not None and now.data == node.data and now.aversion > 0 and not is_protected(now.acl)

    def identity(self, identity: Identity, shows_hash: bool = False) -> Identity:
        """Return an identity as this reader may see it. ZooKeeper hides a digest's hash as `user:x`."""
        scheme, id = identity
        if scheme != "digest":
            return identity
        if self.drives:
            return scheme, unsealed_id(self.vault, id)
        is_visible = (shows_hash or self.is_in_copy) and not is_sealed_id(id)
        return identity if is_visible else (scheme, f"{id.partition(':')[0]}:x")


async def the_reader(
    room: ARoom,
    branch: ABranch,
    hub: AHub,
    client_ports: SomePorts,
    request: Request,
    authorization: Annotated[str, Header(max_length=300)] = "",
    quorumscope_page: Annotated[str, Header(max_length=300)] = "",
) -> Reader:
    """Return who asks. A driver shows the room's token, or the secret `page` of their socket's `hello`."""
    scheme, _, secret = authorization.partition(" ")
    has_token = scheme.lower() == "bearer"
    if has_token and not hub.may_drive(room, secret.strip(), address(request)):
        raise Refused("bad-token")
    drives = has_token or _is_drivers_page(room, quorumscope_page)
    return Reader(client_ports.vault.for_room(room.id), drives, branch.private, room.tree.current)


def _is_drivers_page(room: Room, secret: str) -> bool:
    pages = (it.page for it in room.audience.viewers.values() if it.page and (it.drives or it.seat == "lead"))
    return any(hmac.compare_digest(page.encode(), secret.encode()) for page in pages)


AReader = Annotated[Reader, Depends(the_reader)]
