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
from threading import Lock
from typing import NamedTuple

from app.resources import STATIC

REST_FACTOR = 20
"""After a look at the files, the next one waits this many times as long as it took, and a second at least.
Beside a thread that computes, a look takes a hundred times as long as on an idle server."""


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


class LatestVersion:
    """The edition of the static files. They are looked at again and again, so an editor's next reload has
    what was saved. One thread looks, and the others go on with what is known."""

    def __init__(self) -> None:
        self._looking = Lock()
        self._known: StaticFilesVersion | None = None
        self._next_look = float("-inf")

    def __call__(self) -> StaticFilesVersion:
        if self._looking.acquire(blocking=self._known is None):
            try:
                if time.monotonic() >= self._next_look:
                    self._look()
            finally:
                self._looking.release()
        assert self._known is not None
        return self._known

    def _look(self) -> None:
        began = time.monotonic()
        files = tuple(sorted(files_in(str(STATIC))))
        rest = max(1, REST_FACTOR * (time.monotonic() - began))
        self._known = _edition_of(files)
        self._next_look = time.monotonic() + rest


static_version = LatestVersion()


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
