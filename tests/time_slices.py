"""Longer time slices for all processes of a run.

There are more of them than processors. With Linux' usual slice of a millisecond or two, each finds the
processor's caches full of another's data whenever its turn comes. Linux 6.12 lets anybody ask for more.
"""

import ctypes
import os
import platform
import struct
import sys

SLICE = 20_000_000
"""Nanoseconds."""
SCHED_SETATTR = {"x86_64": 314, "aarch64": 274}
"""The number of the system call, for which Python has no function."""
ATTRIBUTES = struct.Struct("IIQiIQQQ")
"""Size, policy, flags, nice value, priority, runtime, deadline and period, as in `man sched_setattr`."""


def lengthen() -> None:
    """For this process and those that it starts. Where that cannot be had, nothing changes."""
    if sys.platform == "linux" and sys.maxsize > 2**32 and (call := SCHED_SETATTR.get(platform.machine())):
        wanted = ATTRIBUTES.pack(ATTRIBUTES.size, os.sched_getscheduler(0), 0, os.nice(0), 0, SLICE, 0, 0)
        ctypes.CDLL(None).syscall(call, 0, wanted, 0)
