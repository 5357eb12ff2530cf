"""Ends a handler of one's own that never ends, in a notebook or a script: its line is in the traceback."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from inspect import isfunction

import protocols
from app.custom_protocols.sharing import first_snapshot
from app.sim.endless import Endless, EndlessSearch, ending_endless, watch_file
from protocols.protocol import Protocol
from protocols.registry import PROTOCOLS, SHIPPED


@contextmanager
def ending_own(services: Iterable[str]) -> Iterator[None]:
    """Raise Endless where a protocol of one's own among these services runs for too long."""
    own = [PROTOCOLS[name] for name in services if name in PROTOCOLS and name not in SHIPPED]
    if not own:
        yield
        return
    for protocol in own:
        first_snapshot(protocol.actor)  # a later hunt must know what was there before any run
        for file in _files_of(protocol):
            watch_file(file)
    caller = sys._getframe(2)  # what is above it is the script or the cell itself, and may take long
    try:
        with ending_endless(EndlessSearch, caller):
            yield
    except EndlessSearch as ended:
        raise Endless().with_traceback(ended.__traceback__) from None


def _files_of(protocol: Protocol) -> set[str]:
    """Return the files of a protocol's actor and laws. In a notebook each cell is one."""
    kinds = {kind for given in (protocol.actor, *protocol.laws) for kind in given.__mro__}
    own = (kind for kind in kinds if not kind.__module__.startswith(f"{protocols.__name__}."))
    return {f.__code__.co_filename for kind in own for f in vars(kind).values() if isfunction(f)}
