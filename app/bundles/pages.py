"""Joins the scripts of a page: one has all that the page begins with, and one each what it fetches later.

`bundles/core-pages/room-main.js` begins the page whose module is `js/core-pages/room-main.js`.
`bundles/core-pages/room-main/js/lenses/raft.js` has that lens, and what it needs beyond the first script.
"""

from __future__ import annotations

import logging
import re
from functools import cache

from app.bundles.css import minify_css
from app.bundles.module import (
    CannotJoin,
    Find,
    closure,
    functions,
    in_static,
    loader,
)
from app.resources import STATIC, TEMPLATES

log = logging.getLogger("quorumscope")
FOLDER = "bundles/"
LENS = re.compile(r"js/lenses/[a-z0-9-]+\.js")
PART = re.compile(r"(?P<entry>.+?)/(?P<part>(?:js|vendor)/.+\.js)")
ENTRIES = frozenset(file.relative_to(STATIC / "js").as_posix() for file in (STATIC / "js").rglob("*main.js"))
"""The modules with which pages begin: `main.js` or `NAME-main.js`. There are scripts for no others."""
FETCHES = re.compile(r"""(?<!typeof )\bimport\(\s*['"`](\.[^'"`]+)['"`](?!\)\.[A-Z])""")
"""And not what a comment says of types, as `import('./a.js').A` and `typeof import('./a.js')`."""
STYLES = re.compile(r"\bstyles\(([^)]+)\)")


def script_of(entry: str) -> str:
    """Return the path in static/ of the script that begins with the module `entry`, one of `ENTRIES`."""
    assert entry in ENTRIES, entry
    return f"{FOLDER}{entry}"


def part_of(entry: str, part: str) -> str:
    """Return the path of what the page of `entry` fetches for `part`, which its first script lacks."""
    return f"{FOLDER}{entry.removesuffix('.js')}/js/{part}"


def bundle_at(path: str, find: Find = in_static) -> str | None:
    """Return the content of the file at a path below `FOLDER`, or None if no page asks for it."""
    if path.endswith(".css"):
        names = path.removesuffix(".css")
        return _styles(names.split("+")) if names in styles_together() else None
    found = PART.fullmatch(path)
    entry = f"{found['entry']}.js" if found else path
    if entry not in ENTRIES:
        return None
    if found is None:
        return beginning(f"js/{entry}", _parts_in(f"js/{entry}"), find)
    name = found["part"]
    is_lens = LENS.fullmatch(name) and find(name).is_file()  # which may lie beside a protocol of one's own
    return _part(f"js/{entry}", name, find) if is_lens or name in fetched_later() else None


@cache
def styles_together() -> frozenset[str]:
    """Return the groups of files in static/css that templates ask for as one file, each written as
    `room+stage`."""
    texts = (file.read_text(encoding="utf-8") for file in TEMPLATES.rglob("*.html"))
    asked = (names for text in texts for names in STYLES.findall(text))
    return frozenset("+".join(re.findall(r"[\w-]+", names)) for names in asked)


@cache
def fetched_later() -> frozenset[str]:
    """Return all modules that another one fetches only once it is needed."""
    found = set[str]()
    for file in (STATIC / "js").rglob("*.js"):
        for address in FETCHES.findall(file.read_text(encoding="utf-8")):
            pattern = re.sub(r"\$\{[^}]*\}", "*", address)
            found |= {
                it.resolve().relative_to(STATIC.resolve()).as_posix() for it in file.parent.glob(pattern)
            }
    return frozenset(found)


def _styles(names: list[str]) -> str:
    texts = ((STATIC / "css" / f"{name}.css").read_text(encoding="utf-8") for name in names)
    return minify_css("\n".join(texts))


def _parts_in(entry: str) -> str:
    return f"{FOLDER}{entry.removeprefix('js/').removesuffix('.js')}/"


def beginning(entry: str, parts: str, find: Find = in_static) -> str:
    """Return the script that begins with the module `entry`; what it fetches later lies in the folder
    `parts`."""
    begun = closure([entry], find)
    root = f"new URL('{'../' * entry.count('/')}',import.meta.url).href"
    waiting = [f"'{name}'" for name, it in begun.items() if it.waits]
    waited = f"for(const name of[{','.join(waiting)}])modules.made[name]=await modules.get(name);\n"
    shared = "globalThis.quorumscopeModules=modules;\n"
    return f"{loader(root, parts)}{shared}{functions(begun.values())}{waited}modules.get('{entry}');\n"


def _part(entry: str, name: str, find: Find) -> str:
    begun = closure([entry], find)
    try:
        more = [it for other, it in closure([name], find).items() if other not in begun]
    except (CannotJoin, FileNotFoundError) as problem:
        log.warning("%s. It is served as it was written.", problem)
        return _as_written(f"{_parts_in(entry)}{name}", name)
    # The errors of a custom lens are shown to its author, so it keeps the names of its variables.
    return part("".join(functions([it], plain=find(it.name) != in_static(it.name)) for it in more))


def _as_written(path: str, name: str) -> str:
    """Return a script at that path which fetches a module by itself, with modules of its own."""
    there = f"{'../' * path.count('/')}{name}"
    return f"import * as it from'{there}';\nglobalThis.quorumscopeModules.functions['{name}']??=()=>it;\n"


def part(modules: str) -> str:
    """Return a script that makes more modules known to the page."""
    return f"const modules=globalThis.quorumscopeModules;\n{modules}"
