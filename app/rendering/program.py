"""The program as pages load it: an archive of its sources and texts, for the Python in the browser."""

from __future__ import annotations

import lzma
from collections.abc import Iterable, Iterator
from functools import cache
from hashlib import blake2b
from io import BytesIO
from pathlib import Path
from zipfile import ZipFile, ZipInfo

import protocols
import quorumscope
from app.jobs.threads import OneAtATime
from app.resources import SCENARIOS, SITE_LESSONS, STATIC
from app.sim.encoding import decode_text

APP = Path(__file__).parent.parent
KINDS = (".py", ".toml", ".sql", ".json")
ELSEWHERE = ("site/folder.py", "site/metadata.py", "site/publishing.py", "site/cli.py")
"""What writes a site."""
USUAL = 6
"""How hard it is compressed: more saves nothing."""
QUICK = 1
"""Somebody waits for it: a fifth larger, in a fifth of the time."""
_pack = OneAtATime()
"""However many ask."""


async def program_name() -> str:
    """Return the name of this server's archive, which changes with the program."""
    name, _ = await _pack(_this_program)
    return name


async def program_archive() -> bytes:
    """Return this server's archive, compressed."""
    return await _pack(_this_program_compressed)


@cache
def _this_program() -> tuple[str, bytes]:
    return packed_program()


@cache
def _this_program_compressed() -> bytes:
    return _compress(_this_program()[1], QUICK)


def compressed_program(lessons: Iterable[Path] = (), effort: int = USUAL) -> tuple[str, bytes]:
    """Return the archive's name, which changes with the program, and the archive as pages load it. It
    also has these `lessons`, a folder each."""
    name, data = packed_program(lessons)
    return f"{name}.xz", _compress(data, min(effort, USUAL))


def packed_program(lessons: Iterable[Path] = ()) -> tuple[str, bytes]:
    """Return the archive's name and the archive, not yet compressed."""
    data = BytesIO()
    of_lessons = (it for folder in lessons for it in _files_in(f"{SITE_LESSONS.name}/{folder.name}", folder))
    in_utf8 = ((name, decode_text(content, name).encode()) for name, content in of_lessons)
    with ZipFile(data, "w") as archive:
        for name, content in sorted([*_program_files(), *in_utf8]):
            archive.writestr(ZipInfo(name), content)
    return f"program-{blake2b(data.getvalue(), digest_size=6).hexdigest()}", data.getvalue()


def _compress(archive: bytes, effort: int) -> bytes:
    """Compress the archive as a whole: half as large as file by file. It takes seconds."""
    return lzma.compress(archive, preset=effort)


def _program_files() -> Iterator[tuple[str, bytes]]:
    """Yield name and content of each file of the program, as it lies in a checkout, where app/resources.py
    finds it."""
    yield from _files_in("app", APP)
    yield from _files_in("protocols", Path(protocols.__path__[0]))
    yield from _files_in("scenarios", SCENARIOS)
    yield from _files_in("static/i18n", STATIC / "i18n")
    yield from ((f"static/js/lenses/{file.name}", b"") for file in (STATIC / "js" / "lenses").glob("*.js"))
    yield "quorumscope.py", Path(quorumscope.__file__).read_bytes()
    yield "rpds.py", (APP / "site" / "persistent.py").read_bytes()
    yield "chardet.py", (APP / "site" / "fetched_chardet.py").read_bytes()


def _files_in(folder_name: str, folder: Path) -> Iterator[tuple[str, bytes]]:
    for file in folder.rglob("*"):
        path = file.relative_to(folder).as_posix()
        if file.suffix in KINDS and not (folder_name == "app" and path.startswith(ELSEWHERE)):
            yield f"{folder_name}/{path}", file.read_bytes()
