"""The front end's modules that need no page: Node runs each file of tests in this folder.

What `told.NAME` computes is told to `NAME.test.js`.
"""

import os
from pathlib import Path

import pytest

from app.sim.trace import encode
from tests.javascript import told
from tests.node import node

FILES = sorted(Path(__file__).parent.glob("*.test.js"))
MARKS = {"search.test.js": pytest.mark.ci}
"""That one asks the whole index hundreds of questions."""


@pytest.mark.parametrize("file", [pytest.param(it, marks=MARKS.get(it.name, ()), id=it.name) for it in FILES])
def test_without_a_page(file: Path, tmp_path: Path) -> None:
    facts = getattr(told, file.name.partition(".")[0], dict)()
    (tmp_path / "told.json").write_bytes(encode(facts))
    done = node(
        [str(file)],
        capture_output=True,
        encoding="utf-8",
        env={**os.environ, "TOLD": str(tmp_path / "told.json")},
    )
    assert done.returncode == 0, done.stdout + done.stderr
