"""What pages are made of, static/, under an address that changes whenever one of its files does.

Browsers keep what comes from such an address for good: whoever goes from one page to the next, or comes back,
fetches no module twice. Modules import each other by relative addresses, so they are all of one edition.
"""

import os
import time
from collections.abc import Iterable, Iterator
from functools import lru_cache
from hashlib import blake2b
from pathlib import Path
from typing import NamedTuple

from app.resources import STATIC


class File(NamedTuple):
    path: str
    changed_at: int
    """Nanoseconds, as the file system says."""
    size: int


class StaticFilesVersion(NamedTuple):
    """The static files as they are at one time."""

    name: str
    files: dict[str, File]
    """By their paths in static/."""


def static_version() -> StaticFilesVersion:
    """Return the edition of the files as they are now. The files are looked at once a second at most, so an
    editor's next reload has what was saved."""
    return _edition_at(int(time.monotonic()))


@lru_cache(maxsize=1)
def _edition_at(_second: int) -> StaticFilesVersion:
    return _edition_of(tuple(sorted(files_in(str(STATIC)))))


@lru_cache(maxsize=1)
def _edition_of(files: tuple[File, ...]) -> StaticFilesVersion:
    home = len(str(STATIC)) + 1
    return StaticFilesVersion(name_of(files), {file.path[home:].replace(os.sep, "/"): file for file in files})


def name_of(files: Iterable[File]) -> str:
    """Return a name that changes with the content of these files. Their times do not tell one installed
    version from another."""
    tag = blake2b(digest_size=6)
    for file in files:
        tag.update(f"{file.path.rpartition(os.sep)[2]} {file.size} ".encode())
        tag.update(Path(file.path).read_bytes())
    return tag.hexdigest()


def files_in(folder: str) -> Iterator[File]:
    for entry in os.scandir(folder):
        if entry.is_dir():
            yield from files_in(entry.path)
        else:
            found = entry.stat()
            yield File(entry.path, found.st_mtime_ns, found.st_size)
