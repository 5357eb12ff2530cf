"""The program as somebody runs it: what it prints, how it ends."""

import io
import json
import os
import re
import resource
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from functools import partial
from pathlib import Path
from urllib.request import urlopen

import pytest
from platformdirs import user_data_path

from app.__main__ import COMMANDS, main
from app.server import local_network
from app.settings import Settings
from app.storage.file import connect
from app.terminal import suit_terminal
from tests.serving import PATIENCE, Member, read_answer, serving, wait_until
from tests.sweeping import sampled

ROOT = Path(__file__).parent.parent


@contextmanager
def program(
    cwd: Path | None = None,
    environment: Mapping[str, str] = os.environ,
    limits: tuple[int, int] | None = None,
    options: tuple[str, ...] = (),
) -> Iterator[subprocess.Popen[str]]:
    running = subprocess.Popen(
        [sys.executable, "-m", "app", "serve", *options],
        cwd=cwd,
        env={
            "QUORUMSCOPE_PORT": "0",
            "QUORUMSCOPE_ZOOKEEPER_PORT": "0",
            **environment,
            "PYTHONPATH": str(ROOT),
        },
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
        preexec_fn=partial(resource.setrlimit, resource.RLIMIT_NOFILE, limits) if limits else None,
    )
    try:
        yield running
    finally:
        running.kill()
        running.communicate()


def printed(running: subprocess.Popen[str]) -> tuple[str, str]:
    assert running.stdout is not None
    return running.stdout.readline(), running.stdout.readline()


def test_it_runs(monkeypatch: pytest.MonkeyPatch) -> None:
    """One program is enough for what does not change it."""
    hard = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    with program(limits=(64, hard)) as running:
        where, link = printed(running)
        address = where.split()[-1]
        the_link_that_it_prints_drives(address, link)
        it_may_open_as_many_files_as_its_visitors_need(address)
        with monkeypatch.context() as patch:
            patch.setenv("QUORUMSCOPE_PORT", address.rpartition(":")[2])
            patch.setenv("http_proxy", "http://127.0.0.1:1")  # a school's, which does not know us
            assert main(["healthcheck"]) == 0
        it_stops_at_once_though_somebody_watches(running, address, signal.SIGTERM)


def the_link_that_it_prints_drives(address: str, link: str) -> None:
    found = re.search(r"(http://127\.0\.0\.1:\d+)/live#driver=(\S+)$", link.strip())
    assert found
    assert found[1] == address
    with urlopen(f"{address}/healthz", timeout=PATIENCE) as answer:
        assert answer.status == 200
    forwarded = {"X-Forwarded-For": "203.0.113.9"}
    with Member(address, "live", token=found[2], headers=forwarded) as member:
        assert member.hear("welcome")["you"]["role"] == "driver"


def it_may_open_as_many_files_as_its_visitors_need(address: str) -> None:
    """The usual limit is 1,024, and a class of 600 needs 1,200."""
    with ExitStack() as over:
        for each in connections(address, 100, over):
            each.sendall(b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")
            assert read_answer(each)[0] == 200


def it_stops_at_once_though_somebody_watches(
    running: subprocess.Popen[str], address: str, stop: signal.Signals
) -> None:
    with Member(address, "live") as member:
        member.hear("events")
        running.send_signal(stop)
        assert running.wait(PATIENCE) in (0, -signal.SIGTERM)
    assert running.stderr is not None
    assert running.stderr.read() == ""


@pytest.mark.ci
def test_links_begin_with_the_address_that_people_know() -> None:
    """As in a container: it listens everywhere, and ports are published by others."""
    everywhere = {"QUORUMSCOPE_HOST": "0.0.0.0", "QUORUMSCOPE_ZOOKEEPER_HOST": "0.0.0.0"}
    with program(environment=os.environ | everywhere) as running:
        assert running.stdout is not None
        assert "name it with QUORUMSCOPE_PUBLIC_URL" in [*printed(running), running.stdout.readline()][2]
        assert "Nothing is stored" in running.stdout.readline()
        assert "connect to 127.0.0.1:" in running.stdout.readline()
    known = {"QUORUMSCOPE_PUBLIC_URL": "https://quorum.example.org/"}
    with program(environment=os.environ | everywhere | known) as running:
        assert running.stdout is not None
        assert "https://quorum.example.org/live#driver=" in printed(running)[1]
        running.stdout.readline()
        assert "connect to quorum.example.org:" in running.stdout.readline()


@pytest.mark.ci
def test_one_option_lets_phones_in() -> None:
    """The QR code leads to this computer's address in the network, also from a page opened at 127.0.0.1."""
    here = os.environ | {"QUORUMSCOPE_HOST": "127.0.0.1"}
    with program(environment=here, options=("--network", "laptop.example")) as running:
        link = printed(running)[1]
        found = re.search(r"http://127.0.0.1:(\d+)/live#driver=", link)
        assert found
        teacher, students = (line.split()[-1] for line in printed(running))
        assert teacher == f"http://127.0.0.1:{found[1]}/teach"
        assert students == f"http://laptop.example:{found[1]}/join"
        with urlopen(f"http://127.0.0.1:{found[1]}/join", timeout=PATIENCE) as page:
            assert f'data-home="http://laptop.example:{found[1]}"' in page.read().decode()
        it_stops_at_once_though_somebody_watches(running, f"http://127.0.0.1:{found[1]}", signal.SIGINT)


def test_with_that_option_it_listens_to_other_computers(monkeypatch: pytest.MonkeyPatch) -> None:
    heard: list[str] = []
    monkeypatch.setattr(
        local_network, "listen", lambda settings: heard.append(settings.host) or socket.socket()
    )
    for settings in (Settings(), Settings(host="127.0.0.1")):
        sock, _ = local_network.listen_to_network(settings, "laptop.example")
        sock.close()
    assert heard == ["0.0.0.0", "127.0.0.1"]


def connections(address: str, count: int, over: ExitStack) -> list[socket.socket]:
    host, _, port = address.removeprefix("http://").partition(":")
    return [over.enter_context(socket.create_connection((host, int(port)), PATIENCE)) for _ in range(count)]


@pytest.mark.ci
def test_connections_beyond_what_the_system_allows_are_one_line_in_the_log() -> None:
    with program(limits=(300, 300)) as running:
        address = printed(running)[0].split()[-1]
        assert running.stderr is not None
        assert running.stderr.readline().startswith("This process may open 300 files, enough for about 22 ")
        with urlopen(f"{address}/", timeout=PATIENCE) as page:  # who comes early waits until it has started
            assert page.status == 200
        with ExitStack() as over:
            connections(address, 300, over)
            assert running.stderr.readline().startswith("ERROR quorumscope: Connections are refused: ")
        wait_until(partial(is_well, address))  # as soon as it has noticed that they are gone
        running.send_signal(signal.SIGTERM)
        assert running.stderr.read() == ""


def is_well(address: str) -> bool:
    try:
        with urlopen(f"{address}/healthz", timeout=PATIENCE) as answer:
            return answer.status == 200
    except OSError:
        return False


def test_a_port_that_is_taken_is_one_sentence(capsys: pytest.CaptureFixture[str]) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        assert main(["serve", "--port", str(port)]) == 1
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err.startswith(f"Quorumscope cannot serve on 127.0.0.1:{port}: address already in use. Set")
    assert said.err.count("\n") == 1


def test_the_health_check_where_nobody_answers(
    capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        port = silent.getsockname()[1]
        monkeypatch.setenv("QUORUMSCOPE_PORT", str(port))
        assert main(["healthcheck"]) == 1
    said = f"No server answers at http://127.0.0.1:{port}. Start one with"
    assert capsys.readouterr().err.startswith(said)


@pytest.mark.parametrize("arguments", [[], ["dance"], ["serve", "now"]])
def test_wrong_arguments_end_with_2(arguments: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit) as ended:
        main(arguments)
    assert ended.value.code == 2
    assert "usage: quorumscope" in capsys.readouterr().err


def test_help_lists_every_command(capsys: pytest.CaptureFixture[str]) -> None:
    for words, code in ((["--help"], 0), (["no-such-command", "serve"], 2)):
        with pytest.raises(SystemExit) as end:
            main(words)
        said = capsys.readouterr()
        assert end.value.code == code
        assert all(name in said.out + said.err for name in COMMANDS)


@pytest.mark.parametrize(
    ("words", "spared"),
    sampled(
        [
            (["--version"], "pydantic"),
            (["--help"], "pydantic"),
            (["serve", "--help"], "pydantic"),
            (["quorum", "--trials", "10"], "pydantic"),
            (["simulate", "60-figure-8", "--quiet"], "asyncio"),
        ],
        1,
    ),
)
def test_a_command_imports_only_what_it_needs(words: list[str], spared: str) -> None:
    """Whoever types one waits for its imports."""
    code = (
        f"import sys, app.__main__ as it\ntry: it.main({words})\nfinally: sys.exit({spared!r} in sys.modules)"
    )
    subprocess.run([sys.executable, "-c", code], cwd=ROOT, stdout=subprocess.DEVNULL, check=True)


def test_a_named_file_that_cannot_be_used_is_one_sentence(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (tmp_path / "notes").write_text("milk, bread\n" * 100)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("QUORUMSCOPE_DATABASE", str(tmp_path / "notes" / "q.db"))
        assert main(["serve"]) == 1
        patch.delenv("QUORUMSCOPE_DATABASE")
        patch.chdir(tmp_path)
        (tmp_path / ".quorumscope").mkdir()
        (tmp_path / ".quorumscope" / "quorumscope.db").write_text("milk, bread\n" * 100)
        assert main(["serve"]) == 1
    said = capsys.readouterr()
    assert said.out == ""
    unusable, damaged = said.err.splitlines()
    assert unusable.startswith(
        f"Nothing can be stored in {tmp_path}/notes/q.db: file exists. Name another file"
    )
    assert damaged.startswith(".quorumscope/quorumscope.db is damaged, or no database at all")


def test_a_second_server_on_the_default_database_refuses_to_start(tmp_path, monkeypatch, capsys):
    monkeypatch.delenv("QUORUMSCOPE_DATABASE")
    monkeypatch.chdir(tmp_path)
    with closing(connect(".quorumscope/quorumscope.db")):
        assert main(["serve", "--port", "0"]) == 1
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err.startswith(
        "Nothing can be stored in .quorumscope/quorumscope.db: another server uses it."
    )
    assert "QUORUMSCOPE_DATABASE" in said.err


def test_the_default_database_is_the_users_unless_the_folder_has_one(tmp_path, monkeypatch):
    monkeypatch.delenv("QUORUMSCOPE_DATABASE")
    found = {}
    for name in ("first", "second", "old"):
        (tmp_path / name / ".quorumscope").mkdir(parents=True)  # `logs --follow` makes this folder, too
        monkeypatch.chdir(tmp_path / name)
        if name == "old":
            Path(".quorumscope/quorumscope.db").touch()
        found[name] = Path(Settings().database).absolute()
    assert found["first"] == found["second"] == user_data_path("quorumscope", False) / "quorumscope.db"
    assert found["old"] == tmp_path / "old/.quorumscope/quorumscope.db"


@pytest.mark.ci
@pytest.mark.skipif(sys.platform != "linux", reason="only there does a variable move the data folder")
def test_the_start_names_the_database(tmp_path):
    environment = {k: v for k, v in os.environ.items() if k != "QUORUMSCOPE_DATABASE"}
    with program(
        cwd=tmp_path, environment=environment | {"XDG_DATA_HOME": str(tmp_path / "data")}
    ) as running:
        file = tmp_path / "data/quorumscope/quorumscope.db"
        assert [*printed(running), running.stdout.readline()][2] == f"Data is stored in {file}\n"
        assert file.exists()


def test_whoever_reads_the_first_lines_only_gets_no_traceback() -> None:
    """`quorumscope simulate FILE --json | head -1`, through a pipe that holds less than what follows."""
    scenario = ROOT / "scenarios/museum/zab-prefers-older-history.toml"
    command = [sys.executable, "-m", "app", "simulate", str(scenario), "--json"]
    pipe = subprocess.PIPE
    with subprocess.Popen(command, cwd=ROOT, stdout=pipe, stderr=pipe, pipesize=4096, bufsize=0) as running:
        assert running.stdout is not None
        assert running.stderr is not None
        running.stdout.readline()
        running.stdout.close()
        assert running.stderr.read() == b""
    assert running.returncode == 128 + signal.SIGPIPE


def test_it_finds_its_own_code(tmp_path: Path) -> None:
    """Whatever lies in the current folder or on PYTHONPATH."""
    for name in ("app.py", "protocols.py"):
        (tmp_path / name).write_text("raise ImportError('this is somebody else’s')")
    command = [sys.executable, "-m", "quorumscope", "simulate", "60-figure-8", "--quiet"]
    environment = os.environ | {"PYTHONPATH": f"{tmp_path}:{ROOT}"}
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=True)
    assert done.stdout.endswith("4 of 4 expectations met\n")


def test_a_scenario_is_a_file_or_a_shipped_one(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert main(["simulate", "60-figure-8", "--quiet"]) == 0
    (tmp_path / "60-figure-8").write_text('protocol = "paxos"\nuntil = "1ms"')
    assert main(["simulate", "60-figure-8", "--quiet"]) == 0
    assert main(["simulate", "figure-8"]) == 2
    said = capsys.readouterr()
    shipped, own = said.out.splitlines()
    assert shipped.startswith("1047 events")
    assert "1ms of virtual time" in own
    assert "Did you mean: 60-figure-8" in said.err


SCENARIO = str(ROOT / "scenarios/museum/zab-prefers-older-history.toml")


@pytest.mark.parametrize(
    ("command", "code"),
    sampled(
        [
            (["simulate", SCENARIO, "--lang", "zh"], 0),
            (["simulate", "没有.toml"], 2),
            (["check-history", "没有.edn", "--lang", "zh"], 2),
            (["lesson", "check", "raft-election", "--lang", "zh", "--steps"], 0),
            (["quorum", "--n", "0", "--lang", "zh"], 2),
        ],
        1,
    ),
)
def test_a_terminal_that_lacks_a_sign_gets_its_number(
    monkeypatch: pytest.MonkeyPatch, command: list[str], code: int
) -> None:
    monkeypatch.setenv("PYTHONIOENCODING", "ascii")
    written = io.BytesIO()
    for name in ("stdout", "stderr"):
        monkeypatch.setattr(sys, name, io.TextIOWrapper(written, "ascii", write_through=True))
    assert main(command) == code
    assert re.search(rb"\\u[0-9a-f]{4}", written.getvalue())


def test_a_drawing_is_utf_8_in_every_terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    written = io.BytesIO()
    monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(written, "gbk", write_through=True))
    monkeypatch.setenv("PYTHONIOENCODING", "gbk")
    assert main(["simulate", SCENARIO, "--svg", "--lang", "zh"]) == 0
    assert "时空图" in written.getvalue().decode()


def test_what_would_be_printed_goes_to_a_file(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file = tmp_path / "run.txt"
    command = ["simulate", "--lang", "zh", "--output", str(file)]
    assert main([*command, SCENARIO]) == 0
    assert "选举" in (whole := file.read_text(encoding="utf-8"))
    assert main([*command, "nothing.toml"]) == 2
    assert file.read_text(encoding="utf-8") == whole, "what is refused changes nothing"
    assert main([*command[:-1], str(tmp_path), SCENARIO]) == 2
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err.endswith(f"{tmp_path} cannot be written: is a directory.\n")


@pytest.mark.parametrize(("chosen", "encoding"), sampled([("", "cp1252"), ("ascii", "ascii")], 1))
def test_json_is_json_in_every_encoding(monkeypatch: pytest.MonkeyPatch, chosen: str, encoding: str) -> None:
    """On Windows a pipe has an encoding that JSON may not have."""
    monkeypatch.setenv("PYTHONIOENCODING", chosen)
    written = io.BytesIO()
    monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(written, encoding, write_through=True))
    suit_terminal()
    print(json.dumps("é…选😀\ud800", ensure_ascii=False))
    assert json.loads(written.getvalue()) == "é…选😀\ud800"


def test_a_folder_of_lessons_that_is_not_there_is_a_line_in_the_log(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    with serving(lessons=tmp_path / "none"):
        assert f"There is no folder {tmp_path / 'none'} yet" in caplog.text
