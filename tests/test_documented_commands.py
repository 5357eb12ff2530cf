"""Every command in the READMEs and the manual is understood, and the quick ones run as they are written."""

import argparse
import io
import re
import shutil
from pathlib import Path

import pytest

from app.__main__ import COMMANDS as PROGRAM
from app.__main__ import _parser, main
from app.own_address import Interface
from app.server import cli
from tests.documented import COMMANDS, ROOT, commands_of_make
from tests.sweeping import for_each

NOT_RUN = re.compile(
    r"""quorumscope\ (site|raft-lab|quorum\ --table|hunt\ 2pc\ --every)  # not quick
    | quorumscope\ (teacher-link|tidy|practice\ .*--solve)  # their input is the reader's own
    | quorumscope\ hunt\ mine/  # tests/custom_protocols compares what they print with the manual""",
    re.VERBOSE,
)
STAND_INS = {"SCENARIO": "60-figure-8", "KIND": "raft-electable"}
LOGS = ROOT / "tests/operate/logs/clusters/etcd34-crash"
ZOO_CFG = "tickTime=2000\ninitLimit=10\nsyncLimit=5\n" + "".join(
    f"server.{number}={site}-zoo:2888:3888\n" for number, site in enumerate(("paris", "london", "york"), 1)
)
TRIPS = "paris london york\nparis 0 8 70\nlondon 8 0 65\nyork 70 65 0\n"


def parsers_below(parser):
    yield parser
    for action in parser._actions:
        if isinstance(action, argparse._SubParsersAction):
            for command in action.choices.values():
                yield from parsers_below(command)


def parse(words, is_complete=True):
    parser = _parser(words[1])
    for part in () if is_complete else parsers_below(parser):
        for action in part._actions:
            action.required = False
    try:
        return parser.parse_args(words[1:])
    except SystemExit as refusal:
        raise AssertionError(f"{' '.join(words)} is refused") from refusal


def test_the_commands_are_found():
    found = {(it.page, it.text) for it in COMMANDS}
    assert found >= {
        ("README.md", "make run"),
        ("README.zh.md", "make class"),
        ("docs/install.md", "quorumscope simulate 60-figure-8"),
        ("docs/logs.md", "quorumscope logs --follow -"),
        ("docs/storage.md", "quorumscope serve"),
    }


@for_each("command", [it for it in COMMANDS if it.text.startswith("quorumscope")])
def test_the_program_understands_it(command):
    for words in command.forms():
        parse(words, is_complete=not command.is_in_prose)


@for_each("text", sorted({it.text for it in COMMANDS if it.text.startswith("make")}))
def test_make_has_the_target_and_the_program_understands_its_recipe(text):
    for words in commands_of_make(text):
        parse(words)


def test_a_flag_whose_value_is_optional_works_without_one():
    flags = [
        (part.prog.split(), action)
        for name in PROGRAM
        for part in parsers_below(_parser(name))
        for action in part._actions
        if action.option_strings and action.nargs == "?"
    ]
    assert flags
    for words, flag in flags:
        assert getattr(parse([*words, flag.option_strings[0]], is_complete=False), flag.dest) == flag.const
    assert parse(["quorumscope", "logs", "--follow", "--network", "-"]).network == ""


@pytest.fixture
def laptop(tmp_path, monkeypatch, registry):
    """A folder with the files that the manual assumes, on a computer in a network. A server ends when it has
    printed its addresses."""
    monkeypatch.chdir(tmp_path)
    shutil.copytree(LOGS, "文件夹", ignore=shutil.ignore_patterns("truth*"))
    for number, log in enumerate(sorted(Path("文件夹").iterdir())):
        for name in (f"etcd{number + 1}.log", f"etcd-{number}.log"):
            shutil.copy(log, name)
    shutil.copy(ROOT / "tests/released/first/history.jsonl", "FILE")
    Path("zoo.cfg").write_text(ZOO_CFG)
    Path("trips.txt").write_text(TRIPS)
    Path("mine.txt").write_text("# Why does Raft randomise its time-outs?\n")
    Path("mine").mkdir()
    for name, value in {"HOST": "127.0.0.1", "PORT": "0", "ZOOKEEPER": "false"}.items():
        monkeypatch.setenv(f"QUORUMSCOPE_{name}", value)
    monkeypatch.setattr("app.own_address.interfaces", lambda: [Interface("wlan0", "192.168.1.20")])
    monkeypatch.setattr(cli, "_run_server", lambda _settings, _server, sockets: sockets[0].close() or 0)
    monkeypatch.setattr("app.operate.logs.cli._open_screen", lambda *_: None)


def examples_of(page):
    return [
        it for it in COMMANDS if it.page == page and not it.is_in_prose and it.text.startswith("quorumscope")
    ]


@pytest.mark.ci
@pytest.mark.usefixtures("laptop")
@pytest.mark.parametrize("page", sorted({it.page for it in COMMANDS if examples_of(it.page)}))
def test_the_quick_examples_of_a_page_run_in_their_order(page, monkeypatch, capfd):
    for command in examples_of(page):
        if not NOT_RUN.match(command.text):
            monkeypatch.setattr(
                "sys.stdin", io.TextIOWrapper(io.BufferedReader(io.BytesIO(Path("etcd1.log").read_bytes())))
            )
            words = [STAND_INS.get(word, word) for word in next(command.forms())]
            finds_a_fault = "--mutant" in words or "check-history" in words
            assert main(words[1:]) == finds_a_fault, (command.text, capfd.readouterr().err)


@pytest.mark.ci
@pytest.mark.usefixtures("laptop")
@pytest.mark.parametrize("target", ["run", "class"])
def test_make_prints_one_address_for_the_teacher(target, capfd):
    (words,) = commands_of_make(f"make {target}")
    assert main(words[1:]) == 0
    printed = capfd.readouterr().out
    assert printed.startswith("Quorumscope is at http://127.0.0.1:")
    assert ("Students join at http://192.168.1.20:" in printed) == (target == "class")
