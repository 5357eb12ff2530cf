"""With this folder on PYTHONPATH, the program sees what CPython has on Windows, as far as Linux can pretend.

What fails here fails there. What works here has still to be seen on Windows. Only our own modules are fooled:
those of Python and of the packages choose by the system that they are on.
"""

import asyncio.unix_events
import builtins
import io
import mimetypes
import ntpath
import os
import socket
import subprocess
import sys
import zoneinfo
from contextlib import suppress
from pathlib import Path
from types import ModuleType
from typing import Any

OURS = ("app", "protocols", "quorumscope")
NO_MODULES = {"fcntl", "grp", "pwd", "resource", "termios", "tty", "uvloop"}
NO_ATTRIBUTES = {
    "os": "chown fork getuid geteuid getloadavg killpg mkfifo nice setsid uname O_CLOEXEC O_NOFOLLOW sysconf",
    "select": "epoll poll",
    "signal": "SIGALRM SIGCHLD SIGHUP SIGKILL SIGPIPE SIGQUIT SIGUSR1 SIGUSR2 alarm setitimer",
    "socket": "AF_UNIX SCM_RIGHTS SO_REUSEPORT recv_fds send_fds",
    "sys": "",
}
OTHER_ATTRIBUTES = {"os": {"name": "nt", "sep": "\\"}, "sys": {"platform": "win32"}}


class AsOnWindows(ModuleType):
    """A module without what it lacks there."""

    def __init__(self, real: ModuleType) -> None:
        super().__init__(real.__name__)
        self.__dict__.update(OTHER_ATTRIBUTES.get(real.__name__, {}))
        self._real = real
        self._missing = NO_ATTRIBUTES[real.__name__].split()

    def __getattr__(self, name: str) -> Any:
        if name in self._missing:
            raise AttributeError(f"module {self.__name__!r} has no attribute {name!r} on Windows")
        return getattr(self._real, name)


_import = builtins.__import__
_seen: dict[str, ModuleType] = {}


def _import_as_there(
    name: str, globals: Any = None, locals: Any = None, fromlist: Any = (), level: int = 0
) -> ModuleType:
    package = ((globals or {}).get("__package__") or "").partition(".")[0]
    if (level == 0 and package in OURS) or name == "uvloop":
        if name in NO_MODULES:
            raise ModuleNotFoundError(f"No module named {name!r} on Windows", name=name)
        if name in NO_ATTRIBUTES:
            return _seen.setdefault(name, AsOnWindows(_import(name)))
    return _import(name, globals, locals, fromlist, level)


builtins.__import__ = _import_as_there


def _not_there(*_: Any, **__: Any) -> None:
    raise NotImplementedError


asyncio.unix_events._UnixSelectorEventLoop.add_signal_handler = _not_there  # type: ignore[method-assign]
asyncio.unix_events._UnixSelectorEventLoop.add_reader = _not_there  # type: ignore[method-assign]

zoneinfo.reset_tzpath([])  # the system has no rules of time zones

# -- processes -----------------------------------------------------------------------------------------------

_popen = subprocess.Popen.__init__


def _start(self: Any, *args: Any, **options: Any) -> None:
    if options.get("preexec_fn") or options.get("pass_fds"):
        raise ValueError("preexec_fn and pass_fds are not supported on Windows")
    if options.get("text") and not options.get("encoding"):
        options["encoding"] = "cp1252"
    _popen(self, *args, **options)


subprocess.Popen.__init__ = _start  # type: ignore[method-assign]

# -- SO_REUSEADDR there lets two servers have one port, as SO_REUSEPORT does here ----------------------------

_setsockopt = socket.socket.setsockopt


def _set(self: socket.socket, level: int, option: int, *value: Any) -> None:
    if (level, option) == (socket.SOL_SOCKET, socket.SO_REUSEADDR):
        _setsockopt(self, level, socket.SO_REUSEPORT, *value)
    _setsockopt(self, level, option, *value)


socket.socket.setsockopt = _set  # type: ignore[method-assign, assignment]

# -- files: \r\n ends a line, and what is open can be neither replaced nor deleted ---------------------------

_open = io.open


def _open_as_there(
    file: Any,
    mode: str = "r",
    buffering: int = -1,
    encoding: Any = None,
    errors: Any = None,
    newline: Any = None,
    *rest: Any,
) -> Any:
    if newline is None and "b" not in mode and set(mode) & set("wax"):
        newline = "\r\n"
    return _open(file, mode, buffering, encoding, errors, newline, *rest)


io.open = builtins.open = _open_as_there  # type: ignore[assignment]
for _stream in (sys.stdout, sys.stderr):
    _stream.reconfigure(newline="\r\n")  # type: ignore[union-attr]


def _is_open(path: Any) -> bool:
    if not Path(path).is_file():
        return False
    for descriptor in Path("/dev/fd").iterdir():
        with suppress(OSError):  # the listing's own descriptor is closed again
            if os.path.samestat(Path(path).stat(), os.fstat(int(descriptor.name))):
                return True
    return False


def _guarded(name: str) -> Any:
    real = getattr(os, name)

    def guarded(path: Any, *args: Any, **options: Any) -> Any:
        if options.get("dir_fd") is None and any(map(_is_open, [path, *args])):
            raise PermissionError(13, "The file is being used by another process", str(path))
        return real(path, *args, **options)

    return guarded


for _name in ("unlink", "remove", "rename", "replace"):
    setattr(os, _name, _guarded(_name))

# -- the registry of many machines, and the paths that Starlette makes there ---------------------------------

mimetypes.init()
mimetypes.add_type("text/plain", ".js")

try:
    from starlette import staticfiles
except ImportError:
    pass
else:
    _look_up = staticfiles.StaticFiles.lookup_path

    def _path(self: Any, scope: Any) -> str:
        return ntpath.normpath(ntpath.join(*staticfiles.get_route_path(scope).split("/")))

    staticfiles.StaticFiles.get_path = _path  # type: ignore[method-assign]
    staticfiles.StaticFiles.lookup_path = lambda self, path: _look_up(self, path.replace("\\", "/"))  # type: ignore[method-assign]
