"""A limit on words or controls is named in the run's summary, and fails nothing."""

import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]
TESTS = """
import warnings
from tests.limits import report_over

def test_within(): report_over(2, "words", ["a", "b"])
def test_over(): report_over(1, "controls", ["Next", "Back"])
def test_another_warning(): warnings.warn("still an error")
"""


@pytest.mark.ci
def test_a_parallel_run_reports_what_is_over_and_passes_it(tmp_path: Path) -> None:
    (tmp_path / "test_some.py").write_text(TESTS)
    command = [sys.executable, "-m", "pytest", "-n", "1", "-c", "pyproject.toml", str(tmp_path)]
    said = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False).stdout
    assert "Over the limit: 2 controls, not 1: ['Next', 'Back']" in said
    assert "1 failed, 2 passed, 1 warning" in said
