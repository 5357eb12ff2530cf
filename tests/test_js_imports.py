"""The imports of `static/js` point one way: core, lenses, figure, pages, room, then the wings. An `import()`
counts like any other."""

from functools import cache
from pathlib import PurePosixPath

from app.bundles.module import module
from app.resources import STATIC
from tests.sweeping import for_each
from tests.test_imports import fail_on_circle

LAYERS = ("core", "lenses", "figure", "pages", "room")
MAY_IMPORT = {
    **{layer: set(LAYERS[:i]) for i, layer in enumerate(LAYERS)},
    "check": {*LAYERS},
    "learn": {*LAYERS, "check"},
    "teach": {*LAYERS, "check", "learn"},
    "operate": {*LAYERS},
    "core-pages": {*LAYERS, "check", "learn"},
    "site": {"core", "pages"},
}
"""What a folder of `static/js` may import besides itself."""


@cache
def graph() -> dict[PurePosixPath, set[PurePosixPath]]:
    """Return what each module imports, at once or later, as paths in `static/js`."""
    found = {}
    for file in (STATIC / "js").glob("*/**/*.js"):
        it = module(file.relative_to(STATIC).as_posix())
        ours = (name for name in (*it.imports, *it.fetches) if name.startswith("js/"))
        found[PurePosixPath(it.name[3:])] = {PurePosixPath(name[3:]) for name in ours}
    return found


def folder_of(file: PurePosixPath) -> str:
    """Return the folder within a layer or wing. Those that hold a documented module of the lenses count as
    `lenses/shared`."""
    folder = "/".join(file.parent.parts[:2])
    is_documented = folder in ("lenses/conclusions", "lenses/situations", "lenses/stories")
    return "lenses/shared" if is_documented else folder


def test_every_folder_has_its_place_in_the_graph() -> None:
    assert {file.parts[0] for file in graph()} == set(MAY_IMPORT)
    assert [file.name for file in (STATIC / "js").glob("*.js")] == ["types.js"]


@for_each("folder", MAY_IMPORT)
def test_the_graph_points_one_way(folder: str) -> None:
    allowed = {folder, *MAY_IMPORT[folder]}
    upwards = [
        f"{file} imports {other}"
        for file, imports in graph().items()
        for other in imports
        if file.parts[0] == folder and other.parts[0] not in allowed
    ]
    assert not upwards


def test_the_folders_within_a_layer_or_wing_form_no_cycle() -> None:
    """The files that lie directly in a layer are left out: they are both shared parts and entries."""
    folders: dict[str, set[str]] = {}
    for file, imports in graph().items():
        here, *others = (folder_of(it) for it in (file, *imports))
        if "/" in here:
            folders.setdefault(here, set()).update(set(others) - {here})
    fail_on_circle(folders)


def test_a_protocols_folder_imports_only_what_is_shared_or_what_it_builds_on() -> None:
    """Otherwise a page that shows one protocol would load another."""
    edges = {(folder_of(file), folder_of(other)) for file, imports in graph().items() for other in imports}
    between = {
        (here, there)
        for here, there in edges
        if here.startswith("lenses/") and there.startswith("lenses/") and there not in (here, "lenses/shared")
        if here != "lenses/shipped"
    }
    assert between == {("lenses/zookeeper", "lenses/zab")}
