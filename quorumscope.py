"""Run protocols of distributed systems, and look at what happened.

    >>> import quorumscope
    >>> run = quorumscope.run("60-figure-8")
    >>> run
    <Run 60-figure-8: 1047 events in 3s, 4 of 4 expectations met>
    >>> run.at("1s").leader.currentTerm
    5

`__all__` names what is public, and docs/python.md shows it in use. Everything else in the program is inside:
any release may change it.
"""

from __future__ import annotations

import builtins
import sys
from collections.abc import Mapping, Sequence
from functools import cache
from importlib import import_module
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from importlib.util import find_spec
from pathlib import Path
from types import ModuleType
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from app.python_api import *  # noqa: F403

__all__ = [  # noqa: F405
    "PROTOCOLS",
    "Actor",
    "ClientReply",
    "ClientRequest",
    "Command",
    "Effects",
    "Event",
    "Expected",
    "Grade",
    "HistoryVerdict",
    "Impossible",
    "Law",
    "Message",
    "Model",
    "Moment",
    "Node",
    "Options",
    "Persistent",
    "Protocol",
    "Question",
    "Refused",
    "Rule",
    "Run",
    "Span",
    "State",
    "Trial",
    "Volatile",
    "Written",
    "check_history",
    "hunt",
    "practice",
    "run",
    "scenarios",
    "solve",
]  # fmt: skip


if not TYPE_CHECKING:

    def __getattr__(name: str) -> Any:
        """Import a public name when it is first asked for: to import this module loads nothing else."""
        if name not in __all__:
            raise AttributeError(f"module 'quorumscope' has no attribute {name!r}")
        value = globals()[name] = getattr(import_module(_inside("app.python_api")), name)
        return value


def __dir__() -> list[str]:
    return __all__


def main(argv: Sequence[str] | None = None) -> int:
    """Run the command line. This process is the program's own, and so are the names `app` and `protocols`."""
    sys.path.insert(0, str(_HOME))
    for package in _PACKAGES:
        import_module(package)
    sys.path.remove(str(_HOME))
    status: int = import_module("app.__main__").main(argv)
    return status


# -- where the program is ------------------------------------------------------------------------------------

_INSTALLED = Path(__file__).resolve().with_name("quorumscope")
_HOME = _INSTALLED if (_INSTALLED / "app").is_dir() else _INSTALLED.parent
"""The folder of the program: the checkout, or the folder `quorumscope` that a wheel installs."""
_PACKAGES = ("app", "protocols")
"""What the program consists of. Many projects have an `app` of their own, so a wheel does not install these
names. Where they do not mean our packages, these are called `quorumscope.app` and `quorumscope.protocols`."""
__path__ = [str(_HOME)]


def _inside(module: str) -> str:
    """Return the name that a module of the program has in this process."""
    return f"quorumscope.{module}" if module.partition(".")[0] in _renamed() else module


@cache
def _renamed() -> tuple[str, ...]:
    """Return those of our packages that cannot be imported by their own names. `app` needs `protocols`."""
    return _PACKAGES if not _is_ours("protocols") else () if _is_ours("app") else ("app",)


def _is_ours(package: str) -> bool:
    try:
        spec = find_spec(package)
    except ValueError:  # it was made by hand
        return False
    return spec is not None and Path(spec.origin or "").resolve().parent == _HOME / package


class _Finder:
    """A finder of modules below `quorumscope`, which has them loaded by `_Loader`."""

    def find_spec(
        self, name: str, path: Sequence[str] | None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name.startswith("quorumscope.") else None
        if spec and isinstance(spec.loader, SourceFileLoader):
            spec.loader = _Loader(name, spec.loader.path)
        return spec


class _Loader(SourceFileLoader):
    """A loader for modules that import `app`: they get the one of this program."""

    def exec_module(self, module: ModuleType) -> None:
        vars(module)["__builtins__"] = vars(builtins) | {"__import__": _import}
        super().exec_module(module)


def _import(
    name: str,
    globals: Mapping[str, object] | None = None,
    locals: Mapping[str, object] | None = None,
    fromlist: Sequence[str] = (),
    level: int = 0,
) -> ModuleType:
    if level:
        return builtins.__import__(name, globals, locals, fromlist, level)
    module = builtins.__import__(_inside(name), globals, locals, fromlist)
    # `import app.sim` binds the first part of the name, which must not become `quorumscope`.
    return module if fromlist else sys.modules[_inside(name.partition(".")[0])]


sys.meta_path.insert(0, _Finder())

if __name__ == "__main__":
    sys.exit(main())
