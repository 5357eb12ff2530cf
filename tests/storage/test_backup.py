"""`quorumscope backup`: one file with every committed write, whatever the server is doing."""

import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from app.__main__ import main
from app.storage.file import CannotKeep, connect, version
from tests.serving import serving

ROOT = Path(__file__).parents[2]
ADD = "INSERT INTO secrets (name, value) VALUES (?, 'x')"


@pytest.fixture
def source(tmp_path, monkeypatch):
    path = tmp_path / "data" / "quorumscope.db"
    monkeypatch.setenv("QUORUMSCOPE_DATABASE", str(path))
    return path


def names_in(path):
    with closing(sqlite3.connect(path)) as db:
        return [name for (name,) in db.execute("SELECT name FROM secrets WHERE value = 'x' ORDER BY name")]


def test_a_copy_beside_a_running_server_has_what_is_committed_and_no_more(source, tmp_path):
    with closing(connect(str(source))) as server:
        server.execute(ADD, ("committed",))
        server.execute("BEGIN")
        server.execute(ADD, ("open",))
        piped = subprocess.run([sys.executable, "-m", "app", "backup", "-"], cwd=ROOT, capture_output=True)
        server.execute("COMMIT")
    assert piped.returncode == 0, piped.stderr
    (tmp_path / "copy.db").write_bytes(piped.stdout)
    assert names_in(tmp_path / "copy.db") == ["committed"]
    assert names_in(source) == ["committed", "open"]


def test_a_copy_after_a_kill_has_the_write_ahead_log_and_can_be_served(source, tmp_path):
    with closing(connect(str(tmp_path / "running" / source.name))) as server:
        server.execute(ADD, ("in the log",))
        shutil.copytree(tmp_path / "running", source.parent)
    copy = tmp_path / "copies" / "copy.db"
    copy.parent.mkdir()
    assert main(["backup", str(copy)]) == 0
    assert names_in(copy) == ["in the log"]
    assert list(copy.parent.iterdir()) == [copy]
    assert copy.stat().st_mode & 0o077 == 0
    connect(str(copy)).close()


def test_each_restore_gives_a_room_a_new_life_so_that_open_pages_start_afresh(source, tmp_path):
    def life_in(database):
        with serving(database=str(database)) as served:
            return served.work(served.hub.find("live")).record.life

    original = life_in(source)
    assert main(["backup", str(tmp_path / "copy.db")]) == 0
    first, second = (shutil.copy(tmp_path / "copy.db", tmp_path / name) for name in ("first.db", "second.db"))
    restored = life_in(first)
    assert len({original, restored, life_in(second)}) == 3
    assert (life_in(source), life_in(first)) == (original, restored)


def test_a_copy_before_an_upgrade_migrates_nothing(source, tmp_path):
    with closing(connect(str(source))) as db:
        db.execute("PRAGMA user_version = 4")
    assert main(["backup", str(tmp_path / "copy.db")]) == 0
    for path in (source, tmp_path / "copy.db"):
        with closing(sqlite3.connect(path)) as db:
            assert version(db) == 4


def test_a_second_server_is_still_refused_after_a_copy(source, tmp_path):
    with closing(connect(str(source))):
        assert main(["backup", str(tmp_path / "copy.db")]) == 0
        with pytest.raises(CannotKeep, match="another server uses it"):
            connect(str(source))


@pytest.mark.parametrize(
    ("database", "target", "said"),
    [
        ("missing.db", "copy.db", "There is no file"),
        (":memory:", "copy.db", "There is no file"),
        ("empty.db", "copy.db", "no database of Quorumscope"),
        ("notes.txt", "copy.db", "cannot be read"),
        ("postgresql://me:secret@host/name", "copy.db", "pg_dump"),
        ("whole.db", "whole.db", "exists already"),
        ("whole.db", "no/folder.db", "No copy was written"),
    ],
)
def test_a_refusal_is_one_sentence_and_leaves_no_file(database, target, said, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("QUORUMSCOPE_DATABASE", database)
    connect("whole.db").close()
    Path("empty.db").touch()
    Path("notes.txt").write_text("notes " * 100)
    before = sorted(tmp_path.iterdir())
    assert main(["backup", target]) == 1
    (line,) = capsys.readouterr().err.splitlines()
    assert said in line
    assert sorted(tmp_path.iterdir()) == before
