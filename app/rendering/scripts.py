"""Which scripts a page runs, so that a browser can fetch them all at once."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from threading import Lock

from app.bundles.module import names_with_imports
from app.bundles.pages import part_of, script_of
from app.custom_protocols.shelf import lens_of
from app.rendering.file_versions import static_version
from app.resources import STATIC

_JOINING = Lock()
"""Held while a page's modules are parsed. When many students open a new page at once, one request does that
work and the others wait for it."""


@dataclass(frozen=True)
class Scripts:
    """The module that a page begins with, and others that it needs at once (files in static/js)."""

    entry: str
    parts: tuple[str, ...]

    def addresses(self, sources: bool) -> list[str]:
        """Return the scripts' paths in static/, the page's own first: joined, or each module as it was
        written."""
        return list((_sources if sources else _joined)(self.entry, self.parts, static_version().name))

    def later_addresses(self, sources: bool, *parts: str) -> list[str]:
        """Return the paths of the scripts that these parts need in addition, which the browser fetches once
        the page has been seen."""
        known = self.addresses(sources)
        return [path for path in Scripts(self.entry, parts).addresses(sources) if path not in known]


def modules_of(entry: str, *parts: str) -> Scripts:
    return Scripts(entry, parts)


def lenses_of(services: Iterable[str]) -> list[str]:
    """Return the services that a file of their own draws: in static/js/lenses, or beside the protocol."""
    home = STATIC / "js" / "lenses"
    return [name for name in services if (home / f"{name}.js").is_file() or lens_of(name)]


def file_of(name: str) -> Path:
    """Return the file of a module, given its path in static/. The lens of a custom protocol lies beside the
    protocol."""
    file = STATIC / name
    if not file.is_file() and name.startswith("js/lenses/"):
        return lens_of(file.stem) or file
    return file


@lru_cache(maxsize=1024)
def _joined(entry: str, parts: tuple[str, ...], edition: str) -> tuple[str, ...]:
    """Return the page's first script, and one for each part that has modules of its own."""
    with _JOINING:
        begun = _in_first_script(entry, edition) if parts else ()
    return script_of(entry), *(part_of(entry, part) for part in parts if f"js/{part}" not in begun)


@lru_cache(maxsize=64)
def _in_first_script(entry: str, _edition: str) -> set[str]:
    return names_with_imports([f"js/{entry}"], file_of)


@lru_cache(maxsize=64)
def _sources(entry: str, parts: tuple[str, ...], _edition: str) -> tuple[str, ...]:
    """Return all modules that these import, themselves first."""
    paths = [f"js/{name}" for name in (entry, *parts)]
    ours = [path for path in paths if (STATIC / path).is_file()]  # a lens of one's own lies elsewhere
    return tuple(dict.fromkeys([*ours, *sorted(names_with_imports(ours))]))
