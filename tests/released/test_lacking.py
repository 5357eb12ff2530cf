"""Commit 90e53e7 wrote keyframes without data of more than 4,096 bytes. What commands still hold comes back.

`lacking.db.gz` is of a server that was started three times, and lost data each time.
"""

import gzip
import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from app.rooms.hub import LIVE
from protocols.zookeeper.database import apply_once
from tests.serving import serving

LENGTHS = {"/early": 19_998, "/later1": 8_995, "/later2": 8_995, "/small": 1}


@pytest.fixture
def file(tmp_path: Path) -> Path:
    file = tmp_path / "q.db"
    file.write_bytes(gzip.decompress((Path(__file__).parent / "lacking.db.gz").read_bytes()))
    return file


def lengths(file: Path) -> dict[str, int]:
    """How long the data of each znode is, after another start; of a process that knows no tree yet."""
    apply_once.cache_clear()
    with serving(database=str(file)) as served:
        found = served.http.get(f"/api/rooms/{LIVE}/branches/b1/znodes/export", params={"path": "/"}).json()
        return {node["path"]: len(node["text"]) for node in found["znodes"] if node["path"] in LENGTHS}


@pytest.mark.ci
def test_what_the_commands_hold_comes_back(file: Path, caplog: pytest.LogCaptureFixture) -> None:
    assert lengths(file) == LENGTHS
    told = "A keyframe of branch b1 of room live lacks data"
    assert caplog.text.count(told) == 1
    assert lengths(file) == LENGTHS
    assert caplog.text.count(told) == 1, "it was written down anew"


@pytest.mark.ci
def test_what_is_in_no_command_is_gone_and_the_rest_stays(file: Path) -> None:
    with closing(sqlite3.connect(file)) as db:
        ((beginning,),) = db.execute("SELECT min(seq) FROM keyframes").fetchall()
        db.execute("DELETE FROM commands WHERE seq < ?", (beginning,))
        db.execute("UPDATE branches SET origin = ?", (beginning,))
        db.commit()
    assert lengths(file) == dict.fromkeys(LENGTHS, 0) | {"/small": 1}
    assert lengths(file) == dict.fromkeys(LENGTHS, 0) | {"/small": 1}
