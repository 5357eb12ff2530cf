"""A moment of a run as bytes, and back: from where a journal can begin anew when it has become too long.

The first byte is the format's version; then comes what `moment.describe` tells, written by `records` and
compressed. A second compressed part may follow: the branch's excerpts, as JSON.
"""

from __future__ import annotations

import zlib
from typing import Any

import msgspec

from app.sim.config import ClusterConfig
from app.sim.difference import difference
from app.sim.excerpts import Excerpts
from app.sim.keyframe_1 import is_first, read_first
from app.sim.moment import describe, dismantle, restore
from app.sim.records import TooLarge, Unreadable, read, write
from app.sim.simulation import Simulation
from app.sim.trace import encode

VERSION = 2

__all__ = ["Unreadable", "check", "excerpts_in", "freeze", "is_larger", "is_whole", "thaw", "with_excerpts"]


def freeze(sim: Simulation) -> bytes:
    """Return this moment of a run as bytes, without the events that have not been taken yet. Raises
    Unreadable if it holds a value that cannot be written."""
    try:
        return bytes([VERSION]) + zlib.compress(write(describe(sim)), 1)
    except Exception as error:  # a protocol of somebody's own may hold anything
        raise Unreadable(str(error)) from error


def is_larger(sim: Simulation, max_bytes: int) -> bool:
    """Return whether this moment has more bytes before compression. No more than these are written."""
    try:
        write(describe(sim.copy()), max_bytes)
    except Exception as error:  # `freeze` reports any other
        return isinstance(error, TooLarge)
    return False


def with_excerpts(data: bytes, excerpts: Excerpts) -> bytes:
    return data + zlib.compress(encode(excerpts), 1) if excerpts else data


def excerpts_in(data: bytes) -> Excerpts:
    """Return the excerpts behind a moment. Earlier releases wrote none, and a run can go on without them."""
    moment = zlib.decompressobj()
    try:
        moment.decompress(data[1:])
        return msgspec.json.decode(zlib.decompress(moment.unused_data), type=Excerpts)
    except zlib.error, msgspec.DecodeError:
        return {}


def check(sim: Simulation, data: bytes) -> None:
    """Raise Unreadable if these bytes give back another moment than this one."""
    thawed = thaw(sim.config, data)
    where = difference(describe(sim), describe(thawed))
    dismantle(thawed)
    if where is not None:
        raise Unreadable(f"another value comes back: {where}")


def is_whole(data: bytes) -> bool:
    """Return whether the moment lacks no value that this version of the program needs."""
    if is_first(data):
        return True
    try:
        told = _read_description(data)
    except Unreadable:
        return False
    processes = told.get("processes", []) if isinstance(told, dict) else []
    while processes:
        processes.pop()  # freed one at a time, so that other threads get a turn
    return bool(told)


def thaw(config: ClusterConfig, data: bytes, lacking: bool = False) -> Simulation:
    """Restore a moment of a run from its bytes, whichever version of the program wrote them. Raises
    Unreadable if that fails. With `lacking`, values that an older version did not write are accepted and stay
    empty."""
    told = read_first(data) if is_first(data) else _read_description(data, lacking)
    try:
        return restore(config, told)
    except Exception as error:  # it may be a moment of another cluster, or of none
        raise Unreadable(repr(error)) from error


def _read_description(data: bytes, lacking: bool = False) -> Any:
    if data[:1] != bytes([VERSION]):
        raise Unreadable(f"version {data[0] if data else None}")
    try:
        return read(zlib.decompress(data[1:]), lacking)
    except zlib.error as error:
        raise Unreadable(str(error)) from error
