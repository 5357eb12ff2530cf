"""A file without a log line is given up at a stated limit, and a log that begins before it is read."""

import bz2
import gzip
import io
import lzma
import tarfile
import zipfile
from random import Random

import pytest

from app.operate.logs import gathering, reading, unpacking
from app.operate.logs.exports import Objects
from app.operate.logs.gathering import Logs
from app.operate.logs.wording import write_story
from app.sim.errors import Refused

LOG = b"\n2026-01-01 10:00:00.000000 I | raft: aaaaaaa1 became leader at term 2\n"
LIMIT = 4_000_000
PIECE = 1 << 18
NOISE = Random(1).randbytes(20_000)
FILLERS = {"lines": b"the draft of a craft\n", "one line": b"x", "binary": NOISE}


@pytest.fixture(autouse=True)
def _small_limit(monkeypatch):
    for module in (gathering, reading, unpacking):
        monkeypatch.setattr(module, "MAX_PREAMBLE_BYTES", LIMIT)


def _fill(kind, size):
    return FILLERS[kind] * (size // len(FILLERS[kind]))


def _zip(data):
    with zipfile.ZipFile(packed := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("a.log", data)
    return packed.getvalue()


def _tar(data):
    member = tarfile.TarInfo("a.log")
    member.size = len(data)
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w:gz") as archive:
        archive.addfile(member, io.BytesIO(data))
    return packed.getvalue()


def _read(**files):
    logs = Logs()
    for name, data in files.items():
        source = io.BytesIO(data)
        file = logs.open(name, source)
        while not file.has_enough and (piece := source.read(PIECE)):
            file.feed(piece)
        file.close()
    return logs


@pytest.mark.ci
@pytest.mark.parametrize("kind", FILLERS)
def test_the_limit_is_stated_and_a_log_before_it_is_read(kind):
    logs = _read(a=_fill(kind, 3 * LIMIT) + LOG)
    with pytest.raises(Refused) as refused:
        logs.story()
    assert "The first 4 MB of a contain no log lines" in refused.value.message("en")
    assert logs.files[0].size < LIMIT + 2 * PIECE
    assert _read(a=_fill(kind, LIMIT - 1000) + LOG + _fill(kind, LIMIT)).story().reigns


@pytest.mark.ci
@pytest.mark.parametrize(
    "pack", [gzip.compress, _zip, _tar, bz2.compress, lambda data: lzma.compress(data, preset=0)]
)
def test_a_packed_file_is_not_unpacked_to_its_end(pack):
    logs = _read(a=pack(_fill("one line", 3 * LIMIT)))
    with pytest.raises(Refused) as refused:
        logs.story()
    assert "so the rest was not read" in refused.value.message("en")
    assert sum(file.size for file in logs.files) < LIMIT
    assert _read(a=pack(_fill("one line", 900_000) + LOG + _fill("one line", LIMIT))).story().reigns


def test_files_without_a_log_line_share_the_limit_and_are_named():
    junk = _fill("lines", 2 * LIMIT)
    logs = _read(a=junk, b=junk, c=LOG)
    assert logs.files[1].size < LIMIT // 2
    assert "Stopped reading a because the first 4 MB" in " ".join(write_story(logs.story()))


def _bundle(first):
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w:gz", compresslevel=1) as archive:
        for name, data in (("snap.db", first), ("a.log", LOG)):
            member = tarfile.TarInfo(name)
            member.size = len(data)
            archive.addfile(member, io.BytesIO(data))
    return packed.getvalue()


def test_a_binary_member_counts_only_towards_its_own_limit(monkeypatch):
    monkeypatch.setitem(unpacking.MAX_SKIPPED_BYTES, "gzip", 2 * LIMIT)
    logs = _read(a=_bundle(_fill("binary", LIMIT)))
    assert logs.story().reigns
    assert "Skipped snap.db because Quorumscope does not search binary" in " ".join(write_story(logs.story()))
    with pytest.raises(Refused) as refused:
        _read(a=_bundle(_fill("binary", 3 * LIMIT))).story()
    assert "The first 8 MB of a contain no log lines" in refused.value.message("en")


@pytest.mark.parametrize(
    "data", [bytes(2000) + LOG, bytes(100) + LOG, (LOG * 4).decode().encode("utf-16-le")]
)
def test_zeros_do_not_make_a_log_binary(data):
    assert _read(a=_tar(data)).story().reigns


def test_tiny_objects_are_not_parsed_and_lines_keep_their_numbers():
    assert Objects().feed('[{"a":1},\n{},\n', is_last=False) == "\n\n"
    assert Objects().feed('[{},\n{"message": "a line of a log"}]', is_last=True).startswith('\n{"message"')
