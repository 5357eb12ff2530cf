"""The order of tests, their second tries, their time limit, and what they leave behind."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from app.custom_protocols.shelf import add_own, is_custom
from app.texts import as_json
from protocols.registry import PROTOCOLS
from tests.isolation import protocols_restored

ROOT = Path(__file__).parents[1]
CONFTEST = """
from tests.second_tries import SecondTries

def pytest_configure(config):
    config.addinivalue_line("markers", "browser: drives a browser")
    config.pluginmanager.register(SecondTries())
"""
FAILS_ONCE = """
import pytest
tried = set()

@pytest.mark.browser
@pytest.mark.parametrize("n", range({}))
def test_it(n):
    is_first = n not in tried
    tried.add(n)
    assert not is_first, "too early"
"""


def run(folder: Path, *options: str) -> subprocess.CompletedProcess[str]:
    (folder / "conftest.py").write_text(CONFTEST, encoding="utf-8")
    command = [sys.executable, "-m", "pytest", "-q", "-p", "tests.shuffling", "--rootdir", folder, folder]
    return subprocess.run([*command, *options], cwd=ROOT, capture_output=True, encoding="utf-8", check=False)


@pytest.mark.slow
@pytest.mark.parametrize(("count", "workers", "code"), [(10, 0, 0), (11, 0, 1), (11, 1, 1)])
def test_second_tries_are_named_and_eleven_fail_a_run(
    tmp_path: Path, count: int, workers: int, code: int
) -> None:
    (tmp_path / "test_a.py").write_text(FAILS_ONCE.format(count), encoding="utf-8")
    done = run(tmp_path, f"--numprocesses={workers}")
    assert (done.returncode, f"{count} passed" in done.stdout) == (code, True), done.stdout
    assert re.findall(r"SECOND TRY \S*test_a.py::test_it\[(\d+)]", done.stdout) == [*map(str, range(count))]
    assert "too early" in done.stdout


TAKES_AN_HOUR = """
import pytest

@pytest.mark.parametrize("n", range(6))
def test_it(n, request):
    if n == {}:
        plugins = request.config.pluginmanager.get_plugins()
        next(it for it in plugins if hasattr(it, "left_out")).end -= 3600
"""


@pytest.mark.slow
@pytest.mark.parametrize(("last", "workers", "code"), [(5, 0, 0), (2, 1, 0), (1, 0, 1), (1, 1, 1)])
def test_what_has_no_time_is_named_and_more_than_half_fails_a_run(tmp_path, last, workers, code):
    (tmp_path / "test_a.py").write_text(TAKES_AN_HOUR.format(last), encoding="utf-8")
    done = run(tmp_path, "-p", "tests.time_limit", "--minutes=30", f"--numprocesses={workers}")
    assert (done.returncode, f"{last + 1} passed" in done.stdout) == (code, True), done.stdout
    assert re.findall(r"NOT RUN \S*test_a.py: (\d)", done.stdout) == [str(5 - last)][: 5 - last]


@pytest.mark.slow
def test_a_test_that_has_begun_in_time_gets_its_second_try(tmp_path):
    late = "    import time; time.monotonic = lambda now=time.monotonic: now() + 3600\n    tried.add(n)"
    source = FAILS_ONCE.format(1).replace("    tried.add(n)", late)
    (tmp_path / "test_a.py").write_text(source, encoding="utf-8")
    done = run(tmp_path, "-p", "tests.time_limit", "--minutes=30")
    assert (done.returncode, "SECOND TRY" in done.stdout) == (0, True), done.stdout


@pytest.mark.slow
def test_a_seed_gives_one_order_also_to_a_selection(tmp_path: Path) -> None:
    for name in "abcd":
        (tmp_path / f"test_{name}.py").write_text(FAILS_ONCE.format(5), encoding="utf-8")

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
