"""Sealed values: secrets of real clients, which a room encrypts before they enter its run.

Servers store and replicate a sealed value like any other, and cannot read it (`app/zookeeper/vault.py` can).
They only know its original length, which stats, quotas and limits count.
"""

from __future__ import annotations

MARK = b"~sealed~"
"""A sealed value is this mark and unpadded base64url of a tag, a salt and the encrypted bytes."""
TAG_BYTES, SALT_BYTES = 16, 8

SEALED_SCHEME = "sealed"
"""In place of `digest` in a real client's `addauth`. Its credential is the sealed id, and no password."""


def is_sealed(data: bytes | None) -> bool:
    return isinstance(data, bytes) and data.startswith(MARK)


def data_length(data: bytes | None) -> int:
    """Return the length of a znode's data as its client wrote it."""
    if data is None or not is_sealed(data):
        return len(data or b"")
    return max(0, (len(data) - len(MARK)) * 3 // 4 - TAG_BYTES - SALT_BYTES)
