"""Imports point one way. In the core: protocols, app.sim, app.rooms, app.rendering, app.web, app.server.
Then the wings: check, learn, teach, and operate beside them. No file and no folder imports itself by way of
others.
"""

import ast
import sys
from collections.abc import Collection, Iterator
from functools import cache
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

from app.server.wings import WINGS
from tests.sweeping import for_each
from tests.syntax import syntax_tree

ROOT = Path(__file__).parent.parent
SHARED = {
    "app.arguments",
    "app.children",
    "app.installing",
    "app.keep_running",
    "app.own_address",
    "app.resources",
    "app.terminal",
    "app.texts",
} | {"app"}
"""They know nobody."""
ENGINE = {
    *("app.bundles", "app.custom_protocols", "app.pictures", "app.quorum", "app.rooms", "app.settings"),
    *("app.sim", "app.storage", "app.zookeeper", "protocols"),
}
"""What knows nothing of requests and pages."""
CORE = ENGINE | {"app.rendering", "app.server", "app.visitors", "app.web", "app.jobs"}
MAY_IMPORT = {
    "protocols": set(),
    "app.storage": set(),
    "app.bundles": set(),
    "app.sim": {"protocols"},
    "app.quorum": {"app.sim", "app.bundles"},
    "app.pictures": {"app.bundles", "app.sim", "protocols"},
    "app.custom_protocols": {"app.sim", "protocols"},
    "app.rooms": {"app.sim", "app.settings", "app.storage", "protocols"},
    "app.zookeeper": {"app.rooms", "app.sim", "app.settings", "app.storage", "protocols"},
    "app.jobs": ENGINE | {"app.visitors"},
    "app.rendering": CORE - {"app.server", "app.web"},
    "app.web": CORE - {"app.server"},
    "app.server": CORE,
    "app.check": CORE,
    "app.learn": CORE | {"app.check"},
    "app.teach": CORE | {"app.check", "app.learn"},
    "app.operate": CORE,
    "app.check.history": {"app.sim", "protocols"},
    "app.check.explore": {"app.check.history", "app.custom_protocols", "app.sim", "protocols"},
    "app.teach.classes": ENGINE | {"app.check", "app.learn"},
    "app.teach.courses": ENGINE | {"app.learn", "app.teach.classes"},
    "app.teach.lti": {"app.sim", "app.storage"},
    "app.operate.configs": {"app.sim", "protocols"},
    "app.python_api": ENGINE | {"app.check", "app.learn"},
    "app.site": CORE | {"app.check", "app.learn", "app.python_api"},
}
"""What a package may import besides itself."""
# What a protocol must not touch: the outside, time, chance.
FORBIDDEN = {
    *("asyncio", "datetime", "logging", "os", "pathlib", "random", "secrets", "socket", "subprocess", "sys"),
    *("threading", "time", "uuid"),
}


def files(package: str) -> list[Path]:
    return sorted((ROOT / package.replace(".", "/")).rglob("*.py"))


@cache
def imports_in(path: Path) -> list[ast.Import | ast.ImportFrom]:
    """Anywhere in a file."""
    return [node for node in ast.walk(syntax_tree(path)) if isinstance(node, ast.Import | ast.ImportFrom)]


def imported(path: Path) -> Iterator[str]:
    """The modules that a file imports. We import no names relatively."""
    for node in imports_in(path):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        else:
            assert node.level == 0, f"{path}: relative import"
            yield node.module or ""


def within(module: str, packages: set[str]) -> bool:
    return any(module == package or module.startswith(package + ".") for package in packages)


@for_each("package", MAY_IMPORT)
def test_the_graph_points_one_way(package: str) -> None:
    assert files(package)
    for path in files(package):
        for module in imported(path):
            ours = within(module, {"app", "protocols"})
            allowed = within(module, {package, *MAY_IMPORT[package]}) or module in SHARED
            assert not ours or allowed, f"{path.relative_to(ROOT)} imports {module}"


def test_every_package_has_its_place_in_the_graph() -> None:
    assert {f"app.{file.parent.name}" for file in ROOT.glob("app/*/__init__.py")} <= set(MAY_IMPORT)


def test_the_files_at_the_top_of_app_know_no_wing() -> None:
    for path in ROOT.glob("app/*.py"):
        for module in imported(path):
            assert not within(module, set(WINGS)), f"{path.name} imports {module}"


def test_every_package_says_what_it_is_for() -> None:
    folders = {path.parent for path in files("app") + files("protocols") if "content" not in path.parts}
    for about in (folder / "__init__.py" for folder in folders):
        assert about.is_file(), about
        assert ast.get_docstring(syntax_tree(about)), about


def files_imported(path: Path, known: Collection[str]) -> Iterator[str]:
    """Those of the `known` modules that a file imports: `from package import module` means the module."""
    for node in imports_in(path):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names if alias.name in known)
        else:
            found = [f"{node.module}.{alias.name}" for alias in node.names]
            yield from (module if module in known else node.module or "" for module in found)


def import_graph() -> dict[str, set[str]]:
    """Return which modules of ours each of them imports."""
    paths = {
        ".".join(path.relative_to(ROOT).with_suffix("").parts).removesuffix(".__init__"): path
        for path in files("protocols") + files("app")
    }
    return {name: set(files_imported(path, paths)) for name, path in paths.items()}


def folder_of(module: str) -> str:
    """Return the folder of `app` that a module is in; `protocols` is one as a whole."""
    return "protocols" if within(module, {"protocols"}) else ".".join(module.split(".")[:2])


def test_no_file_imports_itself_by_way_of_others() -> None:
    fail_on_circle(import_graph())


def test_no_folder_imports_itself_by_way_of_others() -> None:
    folders: dict[str, set[str]] = {}
    for name, imports in import_graph().items():
        here = folder_of(name)
        folders.setdefault(here, set()).update({folder_of(other) for other in imports} - {here})
    fail_on_circle(folders)


def fail_on_circle(graph: dict[str, set[str]]) -> None:
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        pytest.fail(" imports ".join(reversed(error.args[1])))


def test_protocols_know_no_outside() -> None:
    for path in files("protocols"):
        for module in imported(path):
            top = module.partition(".")[0]
            assert top not in FORBIDDEN, f"{path.relative_to(ROOT)} imports {module}"
            assert top in sys.stdlib_module_names | {"msgspec", "protocols", "rpds"}, f"{path}: {module}"


def test_the_simulator_and_the_rooms_know_no_web() -> None:
    for path in (
        files("app.sim") + files("app.check.history") + files("app.learn.lessons") + files("app.rooms")
    ):
        for module in imported(path):
            assert not within(module, {"fastapi", "starlette", "uvicorn", "websockets"}), f"{path}: {module}"


def test_the_simulator_has_no_clock_and_no_chance_of_its_own() -> None:
    watchdog = ROOT / "app/sim/endless.py"  # it ends a handler that hangs, and decides nothing in a trace
    for path in {*files("app.sim"), *files("app.check.history")} - {watchdog}:
        for module in imported(path):
            assert not within(module, {"asyncio", "datetime", "random", "secrets", "time"}), (
                f"{path}: {module}"
            )
