"""Encryption of the secrets that real clients bring into a room.

The construction is SIV (Rogaway and Shrimpton, 2006): a keyed hash of a value both authenticates it and seeds
its key stream. Equal values with equal salts are sealed equally, so servers can compare sealed identities.
"""

from __future__ import annotations

import hmac
import secrets
from base64 import urlsafe_b64decode, urlsafe_b64encode
from hashlib import shake_256

from app.storage.database import Database, keep_unless_disk_refuses
from protocols.zookeeper.sealed import MARK, SALT_BYTES, TAG_BYTES, is_sealed

NO_SALT = bytes(SALT_BYTES)


def new_salt() -> bytes:
    return secrets.token_bytes(SALT_BYTES)


class Vault:
    """Seals and unseals with one key. Without a `key` it makes a random one."""

    def __init__(self, key: bytes = b"") -> None:
        self._key = key or secrets.token_bytes(32)

    def for_room(self, room: str) -> Vault:
        """Return a room's own vault, so that no other room opens what is copied from its trace. A room that
        was set aside as `ROOM.LIFE` keeps its key."""
        return Vault(self._hash(b"room", room.partition(".")[0].encode()))

    def seal(self, value: bytes, salt: bytes = NO_SALT) -> bytes:
        tag = self._hash(b"tag", salt + value)[:TAG_BYTES]
        return MARK + urlsafe_b64encode(tag + self._crypt(tag, salt + value)).rstrip(b"=")

    def unseal(self, value: bytes) -> bytes:
        """Return the original of a value that this vault has sealed, and any other value as it is."""
        if not is_sealed(value):
            return value
        try:
            packed = urlsafe_b64decode(value[len(MARK) :] + b"==")
        except ValueError:
            return value
        tag = packed[:TAG_BYTES]
        salted = self._crypt(tag, packed[TAG_BYTES:])
        is_ours = hmac.compare_digest(tag, self._hash(b"tag", salted)[:TAG_BYTES])
        return salted[SALT_BYTES:] if is_ours else value

    def _crypt(self, tag: bytes, value: bytes) -> bytes:
        stream = shake_256(self._hash(b"stream", tag)).digest(len(value))
        return (int.from_bytes(value) ^ int.from_bytes(stream)).to_bytes(len(value))

    def _hash(self, purpose: bytes, value: bytes) -> bytes:
        return hmac.digest(self._key, purpose + b":" + value, "sha256")


async def stored_vault(database: Database) -> Vault:
    """Return the vault with the database's key, which the first server to start puts there."""
    find, key = "SELECT value FROM secrets WHERE name = 'zookeeper'", secrets.token_hex(32)
    if database.keeps and not await database.read(find):
        add = "INSERT INTO secrets (name, value) VALUES ('zookeeper', ?) ON CONFLICT DO NOTHING"
        await keep_unless_disk_refuses(database, database.write(add, key))
    rows = await database.read(find) if database.keeps else []
    return Vault(bytes.fromhex(rows[0][0] if rows else key))
