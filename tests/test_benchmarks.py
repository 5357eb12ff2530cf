"""Benchmarks use the helpers of the tests, never the other way round, and each can be run by its name."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]
FILES = [file for file in (ROOT / "benchmarks").glob("[!_]*.py") if file.stem != "measure"]


def python(*words: str) -> str:
    done = subprocess.run([sys.executable, *words], cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout


def test_every_file_and_every_name_in_the_docs_is_offered() -> None:
    offered = {*python("-m", "benchmarks", "--help").rpartition(": ")[2].strip().split(", ")}
    assert offered == {file.stem.replace("_", "-") for file in FILES}
    docs = "".join(
        file.read_text(encoding="utf-8") for file in [*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")]
    )
    assert {name.replace("_", "-") for name in re.findall(r"-m benchmarks[ .]([\w-]+)", docs)} <= offered


@pytest.mark.ci
def test_every_benchmark_can_be_imported_and_has_something_to_run() -> None:
    python("-c", "import " + ", ".join(f"benchmarks.{file.stem}" for file in FILES))
    runs = re.compile(r'^(def report\(|if __name__ == "__main__")', re.MULTILINE)
    assert [file.name for file in FILES if not runs.search(file.read_text(encoding="utf-8"))] == []


def test_no_test_imports_a_benchmark() -> None:
    imports = re.compile(r"^\s*(from|import) benchmarks\b", re.MULTILINE)
    files = (ROOT / "tests").rglob("*.py")
    assert [file for file in files if imports.search(file.read_text(encoding="utf-8"))] == []
