"""Write tests/newer_apis.txt: the names of browser APIs that one of the oldest supported browsers lacks.

    python scripts/list_newer_apis.py DATA

DATA is the file data.json of the npm package @mdn/browser-compat-data (CC0).
"""

import json
import re
import sys
import textwrap
from collections.abc import Iterator
from pathlib import Path
from typing import Any

OLDEST = {"safari": 16.4, "chrome": 111, "firefox": 121}
"""As docs/deployment.md promises."""
NEVER = float("inf")


def since(feature: dict[str, Any], browser: str) -> float:
    """Return the first version that has the feature under its standard name."""
    support = feature.get("__compat", {}).get("support", {}).get(browser, [])
    entries = support if isinstance(support, list) else [support]
    plain = (it for it in entries if not it.keys() & {"flags", "prefix", "alternative_name"})
    versions = (re.search(r"\d+(\.\d+)?", str(it["version_added"])) for it in plain)
    return min((float(it[0]) for it in versions if it), default=NEVER)


def is_old(feature: dict[str, Any]) -> bool:
    return all(since(feature, browser) <= version for browser, version in OLDEST.items())


def features(data: dict[str, Any]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield features as code names them: `Global`, `Global.static` or `.member`."""
    builtins = data["javascript"]["builtins"]
    for owner, members in (data["api"] | builtins).items():
        yield owner, members
        for name, feature in members.items() if is_old(members) or owner.endswith("Event") else ():
            is_static = owner in builtins and ".prototype" not in str(feature.get("__compat"))
            if name.endswith("_static") or (is_static and name.isalnum()):
                yield f"{owner}.{name.removesuffix('_static')}", feature
            elif name.isalnum() and name != owner:
                yield f".{name}", feature
                if owner == "Window":
                    yield name, feature


def main(file: str) -> None:
    data = json.loads(Path(file).read_text(encoding="utf-8"))
    found = list(features(data))
    # What only one browser has is left out, and so are names that an older API has too.
    names = {name for name, it in found if sum(since(it, browser) < NEVER for browser in OLDEST) > 1}
    names -= {name for name, it in found if is_old(it)}
    source = (
        f"# Written by scripts/list_newer_apis.py from @mdn/browser-compat-data {data['__meta']['version']}."
    )
    text = textwrap.fill(" ".join(sorted(names)), 120)
    (Path(__file__).parent.parent / "tests/newer_apis.txt").write_text(
        f"{source}\n{text}\n", encoding="utf-8"
    )


if __name__ == "__main__":
    main(sys.argv[1])
