"""Watches the boards of a run."""

from pathlib import Path

from app.sim.trace import encode
from protocols.registry import PROTOCOLS
from tests.node import answer_of

HOME = Path(__file__).with_name("boards")
JUDGED = sorted(name for name in PROTOCOLS if (HOME / f"{name}.js").is_file())


def watch(run, lang, late=0):
    """With `late`, each board is held against the state of that many moments later."""
    asked = encode({"run": run, "lang": lang, "late": late})
    return answer_of(HOME / "watch.js", asked)
