"""The wheel installs one name, and the library and the command work from it without the checkout."""

import subprocess
import sys
import sysconfig
from pathlib import Path
from zipfile import ZipFile

import pytest
from hatchling.builders.wheel import WheelBuilder

import quorumscope

ROOT = Path(__file__).parent.parent
pytestmark = pytest.mark.ci

IN_A_PROJECT = """
import doctest, sys
import quorumscope
flags = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE
found = doctest.testfile(sys.argv[1], module_relative=False, optionflags=flags)
assert found.attempted and not found.failed
assert quorumscope.practice("raft-electable", seed=1)
assert "<svg" in quorumscope.run("60-figure-8", until="1s").svg("1s")
assert not {"app", "protocols"} & sys.modules.keys()
import app.main
assert app.main.whose == "theirs"
"""
EARLIER_EDITION = {"protocol": "zab", "edition": 1, "until": "3s"}


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    folder = tmp_path_factory.mktemp("wheel")
    (wheel,) = WheelBuilder(str(ROOT)).build(directory=str(folder), versions=["standard"])
    with ZipFile(wheel) as archive:
        archive.extractall(folder / "site-packages")
    return folder / "site-packages"


@pytest.fixture
def python(installed, tmp_path):
    """Runs Python in a project whose `app` has no __init__.py. With -S, the checkout is not on the path."""
    (tmp_path / "app").mkdir()
    (tmp_path / "app" / "main.py").write_text("whose = 'theirs'\n")

    def run(*arguments):
        path = f"{installed}:{sysconfig.get_path('purelib')}"
        done = subprocess.run(
            [sys.executable, "-S", *arguments],
            cwd=tmp_path, env={"PYTHONPATH": path}, capture_output=True, text=True, check=False,
        )  # fmt: skip
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return run


def test_the_wheel_installs_one_name(installed):
    names = {path.name for path in installed.iterdir() if path.suffix != ".dist-info"}
    assert names - {"__pycache__"} == {"quorumscope", "quorumscope.py"}


def test_the_library_works_beside_a_projects_own_app(python):
    python("-c", IN_A_PROJECT, ROOT / "docs/python.md")


def test_the_library_runs_an_earlier_edition_as_the_checkout_does(python):
    program = f"import quorumscope; print([repr(it) for it in quorumscope.run({EARLIER_EDITION}).events()])"
    assert python("-c", program).strip() == str(
        [repr(it) for it in quorumscope.run(EARLIER_EDITION).events()]
    )


def test_the_command_works_there_too(python):
    assert "4 of 4" in python("-m", "quorumscope", "simulate", "60-figure-8")
