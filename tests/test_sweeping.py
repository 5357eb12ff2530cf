"""CI and `make test-long` together try each input of a sweep exactly once."""

import subprocess
import sys
from pathlib import Path

import pytest

from tests.sweeping import sampled

SWEEPS = """
import pytest
from tests.sweeping import for_each, sampled, split

@pytest.mark.parametrize(("letter", "n"), sampled([("a", 1), ("a", 2), ("a", 3)], [("a", 2)]))
def test_sampled(letter, n):
    print(f"<{letter}{n}>")

@pytest.mark.parametrize("seeds", split(range(4), 2))
def test_split(seeds):
    print(*(f"<b{seed}>" for seed in seeds))

@for_each("letter", "cd")
@for_each("n", range(3), sample=1)
def test_for_each(letter, n, tmp_path):
    print(f"<{letter}{n}>")
"""


@pytest.mark.ci
@pytest.mark.parametrize(
    ("marks", "tried"), [("not long", "a2 b0 b2 c0 d0"), ("long", "a1 a3 b1 b3 c1 c2 d1 d2")]
)
def test_the_sample_and_the_rest_share_the_inputs(tmp_path, marks, tried):
    (tmp_path / "test_sweeps.py").write_text(SWEEPS)
    command = [sys.executable, "-m", "pytest", "-qs", "-m", marks, "--rootdir", tmp_path, tmp_path]
    done = subprocess.run(command, cwd=Path(__file__).parents[1], capture_output=True, text=True, check=True)
    assert sorted(word[:2] for word in done.stdout.split("<")[1:]) == tried.split()


def test_a_sample_cannot_name_an_input_that_is_gone():
    with pytest.raises(AssertionError, match="no input"):
        sampled(["raft", "paxos"], ["zab"])
