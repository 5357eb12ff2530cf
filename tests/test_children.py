"""Child processes run this program, whatever lies in the current folder or on the path."""

import ast
import subprocess
import sys
from pathlib import Path

import pytest

from app.children import start_module
from tests.syntax import syntax_tree

ROOT = Path(__file__).parent.parent


def version_from_a_child() -> bytes:
    return start_module("app", "--version", stdout=subprocess.PIPE).communicate()[0]


def plant(folder: Path, name: str) -> None:
    (folder / name).parent.mkdir(exist_ok=True)
    (folder / name).write_text("raise SystemExit('somebody else has written this')")


@pytest.mark.parametrize("name", ["app.py", "protocols/__init__.py", "argparse.py"])
def test_nothing_is_imported_from_the_current_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    plant(tmp_path, name)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "path", ["", *sys.path])
    assert version_from_a_child().startswith(b"quorumscope ")


def test_another_app_on_the_path_is_not_taken_for_ours(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """As after `python -m quorumscope` in the folder of another project."""
    plant(tmp_path, "app/__init__.py")
    monkeypatch.syspath_prepend(tmp_path)
    assert version_from_a_child().startswith(b"quorumscope ")


def test_python_is_started_in_one_place() -> None:
    named = {
        file.relative_to(ROOT).as_posix()
        for file in (ROOT / "app").rglob("*.py")
        if b"sys.executable" in file.read_bytes()
        for node in ast.walk(syntax_tree(file))
        if isinstance(node, ast.List | ast.Tuple) and node.elts
        if ast.unparse(node.elts[0]) == "sys.executable"
    }
    assert named == {"app/children.py", "app/installing.py"}  # the second only prints a command
