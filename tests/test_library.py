"""`import quorumscope`: its documents are true, it loads no more than a page's worker has, and it finds its
own code where others use the same names."""

import doctest
import re
import subprocess
import sys
from copy import copy
from importlib import import_module
from pathlib import Path

import pytest

import quorumscope
from app.python_api.events import FIELDS

ROOT = Path(__file__).parent.parent
AS_PRINTED = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE
MODULES = ("quorumscope", *(f"app.python_api.{name}" for name in ("runs", "events", "moment", "history")))


@pytest.mark.ci
@pytest.mark.usefixtures("registry")
def test_its_page_is_true() -> None:
    found = doctest.testfile(str(ROOT / "docs/python.md"), module_relative=False, optionflags=AS_PRINTED)
    assert found.attempted
    assert not found.failed


@pytest.mark.parametrize("module", MODULES)
def test_its_docstrings_are_true(module: str) -> None:
    known = {"quorumscope": quorumscope}
    found = doctest.testmod(import_module(module), extraglobs=known, optionflags=AS_PRINTED)
    assert found.attempted
    assert not found.failed


def test_every_kind_of_event_has_the_fields_of_the_document() -> None:
    document = (ROOT / "docs/reference/events.md").read_text(encoding="utf-8")
    told = {}
    for kinds, body in re.findall(r"^\| ((?:`[a-z]+`(?:, )?)+) \| `\[(.*?)\]` \|", document, re.MULTILINE):
        names = tuple(re.sub(r"\{.*?\}", "words", body).split(", ")) if body else ()
        told |= dict.fromkeys(re.findall("[a-z]+", kinds), names)
    assert told == FIELDS


@pytest.mark.usefixtures("registry")
def test_a_protocol_may_be_defined_again() -> None:
    """As in a notebook, where a cell is changed and run once more."""
    for field in ("first", "second"):
        state = type("S", (quorumscope.State,), {"__annotations__": {field: int}, field: 7})
        actor = type("A", (quorumscope.Actor,), {"initial": lambda self, durable, state=state: state()})
        quorumscope.PROTOCOLS["draft"] = quorumscope.Protocol(actor, state, quorumscope.Options, {})
        expected = {"that": f"n1.{field} == 7"}
        assert quorumscope.run({"protocol": "draft", "clients": 0, "expect": [expected]}).ok


def test_events_and_nodes_can_be_copied() -> None:
    run = quorumscope.run("60-figure-8", until="100ms")
    event, node = run.events("send")[0], run.at("50ms")["n1"]
    assert copy(event) == event
    assert copy(event).type == event.type
    assert copy(node).role == node.role


def test_a_test_can_assert_a_history() -> None:
    calls = [
        {"type": "call", "process": 1, "op": "get", "key": "x"},
        {"type": "return", "process": 1, "result": None},
    ]
    assert quorumscope.check_history(calls)
    assert not quorumscope.check_history([calls[0], calls[1] | {"result": "7"}])


LOADS = """
import sys, threading
import quorumscope
assert not {"app", "msgspec", "pydantic"} & sys.modules.keys()
run = quorumscope.run("60-figure-8")
assert not {"asyncio", "fastapi", "subprocess", "uvicorn"} & sys.modules.keys()
assert threading.active_count() == 1
"""


def python(program: str, folder: Path, path: str = str(ROOT)) -> None:
    """Run it in that folder; it must end well."""
    done = subprocess.run(
        [sys.executable, "-c", program],
        cwd=folder, env={"PYTHONPATH": path}, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize(("end", "said"), [("100ms", "the wrong way round"), ("1s", "ended at 300ms")])
def test_a_page_plays_no_stretch_that_is_not_there(end: str, said: str) -> None:
    run = quorumscope.run({"protocol": "raft", "nodes": 3, "until": "300ms"})
    with pytest.raises(quorumscope.Refused, match=said):
        run.html("200ms", end)


def test_it_loads_what_a_worker_of_a_page_has(tmp_path: Path) -> None:
    python(LOADS, tmp_path)


THEIRS = """
import quorumscope, app
assert app.whose == "theirs"
assert not quorumscope.run("60-figure-8").problems
from protocols import registry
assert (registry.PROTOCOLS is quorumscope.PROTOCOLS) == {ours}
"""


@pytest.mark.parametrize("taken", [["app"], ["app", "protocols"]], ids="+".join)
def test_names_that_others_use_too(tmp_path: Path, taken: list[str]) -> None:
    """In the current folder and on PYTHONPATH: a project's own modules stay its own."""
    for name in taken:
        (tmp_path / name).mkdir()
        (tmp_path / name / "__init__.py").write_text("whose = 'theirs'\n")
        (tmp_path / name / "registry.py").write_text("PROTOCOLS = {}\n")
    python(THEIRS.format(ours="protocols" not in taken), tmp_path, path=f"{tmp_path}:{ROOT}")
