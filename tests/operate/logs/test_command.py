"""What people type, and what they get."""

from __future__ import annotations

import json
import lzma
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

import pytest

from app.__main__ import main
from app.operate.logs.gathering import Logs
from app.operate.logs.hiding import hide_names
from app.sim.errors import Refused
from tests.operate.logs.judging import CLUSTERS, read_cluster, tell_files
from tests.operate.logs.wrappings import WRAPPINGS, plain_files


def test_the_command_tells_it(capsys) -> None:
    files = sorted(map(str, (CLUSTERS / "etcd34-crash").glob("*.xz")))
    assert main(["logs", *files]) == 0
    assert "etcd2, crashed" in capsys.readouterr().out
    assert main(["logs", *files, "--lang", "zh"]) == 0
    assert "领导者 etcd2 宕机" in capsys.readouterr().out
    assert main(["logs", *files, "--proof"]) == 0
    assert "became leader at term 3" in capsys.readouterr().out


def test_a_folder_is_all_its_files(capsys) -> None:
    assert main(["logs", str(CLUSTERS / "etcd34-crash")]) == 0
    said = capsys.readouterr().out
    assert "etcd2, crashed" in said
    assert "Skipped truth.json" in said


def test_files_of_the_same_name(tmp_path: Path, capsys) -> None:
    """Each server's log is in a folder of its own, as one gets them with scp."""
    for name, text in read_cluster(CLUSTERS / "consul17-graceful").items():
        (tmp_path / name).mkdir()
        (tmp_path / name / "server.log").write_text(text)
    assert main(["logs", str(tmp_path), "--proof"]) == 0
    said = capsys.readouterr().out
    assert "consul-2, was shut down" in said
    assert "consul-2/server.log:" in said


def test_what_is_no_log_is_refused(tmp_path: Path, capsys) -> None:
    note = tmp_path / "note.txt"
    note.write_text("nothing here\n")
    assert main(["logs", str(note)]) == 2
    assert "None of these lines" in capsys.readouterr().err
    assert main(["logs", str(tmp_path / "missing.log")]) == 2
    assert "cannot be read" in capsys.readouterr().err
    assert main(["logs", "--follow", str(note)]) == 2


@pytest.mark.ci
def test_following_tells_what_is_new_while_it_goes_on() -> None:
    """The first leader is told before the stream goes on with the next."""
    (data,) = WRAPPINGS["compose"](read_cluster(CLUSTERS / "etcd34zap-pause")).values()
    before, found, after = data.partition(b"is starting a new election at term 2")
    command = [sys.executable, "-m", "app", "logs", "--follow", "-"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdin
        assert process.stdout
        process.stdin.write(before[: before.rindex(b"\n") + 1])
        process.stdin.flush()
        said = ""
        while "etcd2 became leader in term 2" not in said:
            said += process.stdout.readline().decode()
        assert "etcd3 became leader" not in said
        time.sleep(0.01)
        process.stdin.write(before[before.rindex(b"\n") + 1 :] + found + after)
        process.stdin.close()
        said = process.stdout.read().decode()
    assert "etcd2, froze" in said
    assert "etcd3 became leader in term 3" in said
    assert "etcd2 became leader in term 2" not in said


def test_hidden_names_are_in_no_part_of_the_story() -> None:
    story = tell_files(plain_files(read_cluster(CLUSTERS / "nomad111-pause")))
    names = {name for server in story.servers for name in (server.name, *server.known_as, *server.files)}
    text = json.dumps([line.text for line in hide_names(story).lines]) + str(hide_names(story))
    assert not [name for name in names if name in text]
    assert "127.0.0.1" not in text
    assert [server.name for server in hide_names(story).servers] == ["n1", "n2", "n3"]
    assert hide_names(story).outages[0].old in ("n1", "n2", "n3")


def test_a_compressed_file_in_any_pieces() -> None:
    data = lzma.compress(b"2026-01-01 10:00:00.000000 I | raft: aaaaaaa1 became leader at term 5\n")
    assert tell_files({"a.log.xz": data}, 3).reigns == tell_files({"a.log.xz": data}).reigns


@pytest.mark.parametrize("cluster", ["etcd34-crash", "zk38-pause"])
def test_a_log_that_comes_in_parts_tells_the_same_in_the_end(cluster: str) -> None:
    """At first only one server has written, and the story is told again and again meanwhile."""
    for name, data in WRAPPINGS["compose"](read_cluster(CLUSTERS / cluster)).items():
        logs = Logs()
        file = logs.open(name)
        first = data.index(b"\n") + 1
        for part in (data[:first], *(data[at : at + 20_000] for at in range(first, len(data), 20_000))):
            file.feed(part)
            file.flush()
            with suppress(Refused):
                logs.story()
        file.close()
        assert logs.story() == logs.story() == tell_files({name: data})
