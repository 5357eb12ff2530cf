"""`make` keeps an environment that it can use, and makes any other anew."""

import os
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest

ROOT = Path(__file__).parent.parent
SOURCES = ("Makefile", "requirements.lock", "requirements-build.lock", "pyproject.toml", "app/__init__.py")


@pytest.fixture
def checkout(tmp_path):
    """A checkout that has been set up. Its pip is an empty module."""
    (tmp_path / "app").mkdir()
    for name in SOURCES:
        shutil.copy2(ROOT / name, tmp_path / name)
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", tmp_path / ".venv"], check=True)
    pip_in(tmp_path).touch()
    (tmp_path / ".venv/bin/quorumscope").write_text(f"#!{tmp_path.resolve()}/.venv/bin/python\n")
    (tmp_path / ".venv/.stamp-run").touch()
    return tmp_path


def pip_in(checkout):
    return Path(sysconfig.get_path("purelib", vars={"base": checkout / ".venv"}), "pip.py")


def make(checkout, *words):
    alone = {name: value for name, value in os.environ.items() if not name.startswith("MAKE")}
    return subprocess.run(["make", *words], cwd=checkout, env=alone, capture_output=True, text=True)


DAMAGE = {
    "no pip": lambda checkout: pip_in(checkout).unlink(),
    "an old Python": lambda checkout: pip_in(checkout).write_text("import sys; sys.version_info = (3, 11)"),
    "no Python": lambda checkout: (checkout / ".venv/bin/python").unlink(),
    "moved": lambda checkout: (checkout / ".venv/bin/quorumscope").write_text("#!/old/.venv/bin/python\n"),
}


@pytest.mark.parametrize("damage", DAMAGE)
def test_only_an_unusable_environment_is_made_anew(checkout, damage):
    assert "venv --clear" not in make(checkout, "--dry-run", "run").stdout
    DAMAGE[damage](checkout)
    planned = make(checkout, "--dry-run", "run").stdout
    assert planned.index("venv --clear") < planned.index("-r requirements.lock")


def test_nothing_is_deleted_without_a_python_to_replace_it(checkout):
    DAMAGE["no pip"](checkout)
    assert "needs Python 3.15" in make(checkout, "PYTHON=false", "run").stderr
    assert (checkout / ".venv/bin/quorumscope").exists()
