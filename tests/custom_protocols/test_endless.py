"""How long a handler of one's own may run."""

import itertools
import sys
from types import SimpleNamespace

import pytest

from app.sim import endless


@pytest.mark.parametrize(
    ("share", "looks"),
    [(1.0, 11), (2.0, 11), (0.0, 11), (0.125, 81)],
    ids=["alone", "threads", "waits", "busy"],
)
def test_a_call_gets_as_much_processor_time_on_a_busy_machine(monkeypatch, share, looks):
    clock, raised, counted = itertools.count(0, share * endless.LOOK), [], []
    api = SimpleNamespace(PyThreadState_SetAsyncExc=lambda *_: raised.append(len(counted)))
    frame = sys._getframe()
    monkeypatch.setattr(endless, "time", SimpleNamespace(process_time=lambda: next(clock)))
    monkeypatch.setattr(endless, "_own_call", lambda *_: frame)
    monkeypatch.setattr("ctypes.pythonapi", api)
    endless._watch(0, endless.Endless, None, SimpleNamespace(wait=lambda _: counted.append(1) or raised))
    assert raised == [looks]
