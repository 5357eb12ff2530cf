"""The order of tests, their suites, and what they leave behind."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from app.custom_protocols.shelf import add_own, is_custom
from app.texts import as_json
from protocols.registry import PROTOCOLS
from tests.isolation import protocols_restored
from tests.progress import Progress

ROOT = Path(__file__).parents[1]
CONFTEST = """
from tests.progress import Progress

def pytest_configure(config):
    config.pluginmanager.register(Progress(config))
"""
FIVE_TESTS = """
import pytest

@pytest.mark.parametrize("n", range(5))
def test_it(n): ...
"""


def run(folder: Path, *options: str) -> subprocess.CompletedProcess[str]:
    (folder / "conftest.py").write_text(CONFTEST, encoding="utf-8")
    command = [sys.executable, "-m", "pytest", "-q", "-p", "tests.shuffling", "--rootdir", folder, folder]
    return subprocess.run([*command, *options], cwd=ROOT, capture_output=True, encoding="utf-8", check=False)


@pytest.mark.ci
def test_a_failure_is_reported_before_the_next_test_ends(tmp_path):
    tests = "def test_wrong(): assert 'a' == 'b'\ndef test_last(): print('the last')"
    (tmp_path / "test_a.py").write_text(tests, encoding="utf-8")
    before = run(tmp_path, "-s").stdout.partition("the last")[0]
    assert re.search(r"\nFAILED \S*::test_wrong\n.*test_a.py:1: .*\n.*'a' == 'b'", before)


KINDS = """
import pytest

def test_plain(): ...
def test_database(postgresql): ...
@pytest.mark.parametrize("kind", ["postgresql"])
def test_parameter(kind): ...
@pytest.mark.basic
def test_basic(): ...
@pytest.mark.ci
def test_ci(): ...
@pytest.mark.parametrize("n", [0, pytest.param(1, marks=pytest.mark.long)])
def test_sweep(n): ...
"""


@pytest.mark.ci
def test_each_test_is_in_one_suite_and_one_shard(tmp_path):
    for name in ("sim", "browser", "released"):
        (tmp_path / "tests" / name).mkdir(parents=True)
        (tmp_path / "tests" / name / f"test_{name}.py").write_text(KINDS, encoding="utf-8")

    def chosen(*options):
        listed = run(tmp_path, "-p", "tests.suites", "--collect-only", *options).stdout
        return sorted(map(" ".join, re.findall(r"test_(\w+)\.py::test_(\w+)", listed)))

    basic, ci, long = (chosen("--suite", name) for name in ("basic", "ci", "long"))
    assert basic == [
        "browser basic",
        *(f"{at} {it}" for at in ("released", "sim") for it in ("basic", "plain", "sweep")),
    ]
    assert long == ["browser sweep", "sim sweep"]
    assert sorted(basic + ci + long) == chosen()
    shards = [chosen("--suite=ci", f"--shard={k}/3") for k in (1, 2, 3)]
    assert sorted(it for shard in shards for it in shard) == ci not in shards
    assert chosen("--suite=long", "-m", "not browser") == ["sim sweep"]


LEFT_OUT = """
import pytest
from tests.sweeping import sampled

@pytest.mark.long
def test_whole(): ...
@pytest.mark.parametrize("n", [pytest.param(0, marks=pytest.mark.long)])
def test_by_its_inputs(n): ...
@pytest.mark.parametrize("n", sampled(range(9), 1))
def test_in_ci(n): ...
"""


@pytest.mark.ci
def test_no_suite_runs_while_a_function_has_no_input_in_ci(tmp_path):
    (tmp_path / "test_a.py").write_text(LEFT_OUT, encoding="utf-8")
    done = run(tmp_path, "-p", "tests.suites", "--suite=basic")
    assert done.returncode == pytest.ExitCode.USAGE_ERROR
    assert re.findall(r"::test_(\w+)", done.stderr) == ["by_its_inputs", "whole"]


def test_a_long_run_says_what_it_is_doing(pytestconfig):
    progress = Progress(pytestconfig)
    for test in ("a.py::one", "b.py::two"):
        progress.pytest_runtest_logstart(test)
    progress.pytest_runtest_logfinish("a.py::one")
    assert progress.describe(9) == "1 of 9 done. Running: b.py"


@pytest.mark.ci
def test_a_seed_gives_one_order_also_to_a_selection(tmp_path: Path) -> None:
    for name in "abcd":
        (tmp_path / f"test_{name}.py").write_text(FIVE_TESTS, encoding="utf-8")

    def order(*options: str) -> list[str]:
        return re.findall(r"test_(\w)\.py::test_it\[(\d)]", run(tmp_path, "--collect-only", *options).stdout)

    shuffled = order("--shuffle=1")
    assert sorted(shuffled) == order() != shuffled != order("--shuffle=2")
    assert len(shuffled) == 20
    assert all(len({file for file, _ in shuffled[at : at + 5]}) == 1 for at in range(0, 20, 5))
    assert order("--shuffle=1", "-k", "not test_b") == [it for it in shuffled if it[0] != "b"]


def test_a_protocol_of_a_test_leaves_neither_its_name_nor_its_texts() -> None:
    before = as_json("en"), dict(PROTOCOLS)
    with protocols_restored():
        add_own("passing", (ROOT / "tests/released/lens/ringb.py").read_text(encoding="utf-8"))
        PROTOCOLS["raft"] = PROTOCOLS["passing"]
        assert as_json("en") != before[0]
    assert (as_json("en"), dict(PROTOCOLS)) == before
    assert not is_custom("passing")
