"""The routes and Python names that the last release has documented are there.

`interfaces.json` lists them. `test_answers.py` calls the routes, and `tests/test_library.py` runs the
manual's Python.
"""

import inspect
import json
import re
from pathlib import Path

import quorumscope
from tests.released.reading import description

DOCUMENTED = json.loads(Path(__file__).with_name("interfaces.json").read_text(encoding="utf-8"))


def test_the_documented_routes_are_served() -> None:
    paths = description()["paths"]
    served = {f"{method.upper()} {path}" for path in paths for method in paths[path]}
    assert [route for route in DOCUMENTED["routes"] if route not in served] == []


def members_of(kind: type) -> set[str]:
    """Return the attributes of a class, and those that it gives to its instances."""
    ours = [base for base in kind.__mro__ if base.__module__.startswith(("app.", "protocols."))]
    fields = {name for base in ours for name in inspect.get_annotations(base)}
    assigned = {name for base in ours for name in re.findall(r"\bself\.(\w+)", inspect.getsource(base))}
    return {*dir(kind), *fields, *assigned}


def test_the_documented_python_names_are_offered() -> None:
    public = {name: getattr(quorumscope, name) for name in quorumscope.__all__}
    members = {
        f"{name}.{it}" for name, kind in public.items() if inspect.isclass(kind) for it in members_of(kind)
    }
    assert [name for name in DOCUMENTED["python"] if name not in {*public, *members}] == []
