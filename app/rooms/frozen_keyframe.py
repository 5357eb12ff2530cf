"""A keyframe on its way into the database. Encoding it and reading it back takes a second for every two
megabytes of state, so a large one is encoded in a thread, while its run and all other rooms go on."""

import asyncio
import gc
import time

from app.sim.excerpts import cut_excerpts
from app.sim.keyframe import check, freeze, is_larger, with_excerpts
from app.sim.records import ignoring_appends
from app.sim.simulation import Simulation
from app.sim.timeline import Timeline

MAX_INLINE_BYTES = 100_000
"""Of uncompressed state. That of the live room has about 60,000, until somebody writes much."""


class FrozenKeyframe:
    """It waits until it has either `data` or an `error`."""

    def __init__(self, keyframe: Simulation, line: Timeline) -> None:
        self.keyframe, self.seq = keyframe, keyframe.seq
        self.data = b""
        self.error = ""
        self.seconds = 0.0
        """The time that encoding has taken."""
        self._excerpts = cut_excerpts(line.excerpts(), keyframe.seq)
        self.is_large = _is_on_event_loop() and is_larger(keyframe, MAX_INLINE_BYTES)
        if not self.is_large:
            self._encode()

    @property
    def is_waiting(self) -> bool:
        return not (self.data or self.error)

    async def encode_in_thread(self) -> None:
        gc.disable()  # the job's many objects all end with it, and a collection would stop every thread
        try:
            await asyncio.to_thread(self._encode)
        finally:
            gc.enable()
        if self.error:  # a user's protocol may have changed a value meanwhile that it shares with its copies
            self._encode()

    def _encode(self) -> None:
        begun, sim = time.monotonic(), self.keyframe.copy()
        try:
            with ignoring_appends():
                data = with_excerpts(freeze(sim), self._excerpts)
                check(sim, data)
            self.data, self.error = data, ""
        except Exception as error:  # whoever waits for it must get an answer
            self.error = str(error) or repr(error)
        self.seconds = time.monotonic() - begun


def _is_on_event_loop() -> bool:
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True
