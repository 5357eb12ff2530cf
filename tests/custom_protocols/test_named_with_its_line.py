"""Whatever is wrong with a protocol of one's own is told in one sentence, in each place where it runs."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

import quorumscope
from app.__main__ import main
from app.check.explore.judge import hunt
from app.custom_protocols.sharing import Unrepeatable
from app.custom_protocols.shelf import add_own
from app.rooms.hub import Hub
from app.settings import Settings
from app.sim.config import read_config
from app.sim.endless import Endless
from app.sim.errors import Refused
from protocols.registry import PROTOCOLS
from tests.custom_protocols.test_custom_protocols import RING
from tests.rooms.people import TOKEN, join
from tests.zookeeper.opened import until

pytestmark = pytest.mark.usefixtures("registry")

RAISES = RING.replace("        s.working = False\n", "        s.working = False\n        s.missing += 1\n")
ENDLESS = RING.replace(
    "        s.working = False\n", "        s.working = False\n        while True:\n            pass\n"
)


def saved(folder: Path, source: str) -> tuple[str, str]:
    """Write the protocol, and a scenario that runs it."""
    (folder / "ring.py").write_text(source, encoding="utf-8")
    scenario = folder / "ring.toml"
    scenario.write_text('protocol = "ring"\nnodes = 3\nclients = 0\nuntil = "1s"\n', encoding="utf-8")
    return str(folder / "ring.py"), str(scenario)


def line_of(source: str, text: str) -> int:
    return source[: source.index(text)].count("\n") + 1


def test_simulate_and_hunt_print_the_same_sentence(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file, scenario = saved(tmp_path, RAISES)
    said = (
        f"ring.py, line {line_of(RAISES, 's.missing')}: AttributeError: 'RingState' object has no attribute"
    )
    assert main(["simulate", scenario, "--protocols", str(tmp_path)]) == 2
    assert said in capsys.readouterr().err
    assert main(["hunt", file, "--runs", "5"]) == 1
    assert said in capsys.readouterr().err


@pytest.mark.anyio
async def test_a_room_says_what_is_wrong_in_both_languages() -> None:
    add_own("ring", RAISES)
    hub = Hub(Settings(ticks_per_second=60))
    config = read_config({"services": ["ring"], "nodes": ["n1", "n2", "n3"], "clients": [], "speed": 1})
    viewer = join(hub.add({"en": "A", "zh": "一"}, hub.timeline(config), token=TOKEN))
    hub.start()
    try:
        await until(lambda: viewer.of("transport"))
    finally:
        await hub.stop()
    failed = viewer.of("transport")[-1]["transport"]["failed"]
    assert failed["en"].startswith(f"ring.py, line {line_of(RAISES, 's.missing')}: AttributeError")
    assert failed["zh"].startswith("ring.py 第 ")


@pytest.mark.parametrize(
    ("right", "wrong", "place", "told"),
    [
        (
            "def on_token(self, s, src, m, out)",
            "def on_token(self, s, m, out)",
            "def on_token",
            "on_token(self, s, src",
        ),
        ('    fields = frozenset({"working"})\n', "", "class OneWorks", "OneWorks must declare which state"),
        ("class Ring(", "turns = []\n\n\nclass Ring(", "", ""),
    ],
)
def test_what_would_come_up_late_is_found_when_the_file_is_read(
    right: str, wrong: str, place: str, told: str
) -> None:
    changed = RING.replace(right, wrong, 1)
    if not told:
        add_own("ring", changed)  # a global that nobody changes does no harm
        return
    with pytest.raises(Refused) as refused:
        add_own("ring", changed)
    assert str(refused.value).startswith(f"ring.py, line {line_of(changed, place)}: ")
    assert told in str(refused.value)


def test_nodes_may_share_nothing() -> None:
    """What a handler does must depend on its state alone, or all that is said of all schedules is wrong."""
    at_once = RING.replace("class Ring(", "latest = 0\n\n\nclass Ring(").replace(
        "        if m.turn <= s.latest:", "        global latest\n        if m.turn <= latest:"
    )
    at_once = at_once.replace(
        "        s.latest, s.working", "        latest = m.turn\n        s.latest, s.working"
    )
    add_own("ring", at_once)  # it can be played, as such programs always could
    told = f"line {line_of(at_once, 'latest = m.turn')}: “latest” is shared between nodes"
    with pytest.raises(Unrepeatable, match=told):
        list(hunt("ring", source=at_once, runs=5))
    later = RING.replace(
        "        s.working = False\n",
        "        self.turns = getattr(self, 'turns', 0) + 1\n        s.working = self.turns == 1\n",
    )
    with pytest.raises(Unrepeatable, match=r"“self.turns” is shared between nodes"):
        list(hunt("ring", source=later, runs=5))


def test_where_nothing_happens_nobody_says_that_all_was_tried(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    file, _ = saved(tmp_path, RING.replace("if self.me == self.members[0]", 'if self.me == "n9"'))
    assert main(["hunt", file, "--every"]) == 0
    assert "nothing to explore" in capsys.readouterr().err


@pytest.mark.ci
def test_a_handler_that_never_ends_is_ended(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(
        "app.sim.endless.LOOK", 0.2
    )  # loading the file counts too, and a busy machine is slow
    file, scenario = saved(tmp_path, ENDLESS)
    said = f"ring.py, line {line_of(ENDLESS, 'while True')}"
    for command in (["hunt", file], ["simulate", scenario, "--protocols", str(tmp_path)]):
        assert main(command) == 2
        told = capsys.readouterr().err
        assert "This code does not terminate" in told
        assert re.search(
            rf"line ({line_of(ENDLESS, 'while True')}|{line_of(ENDLESS, 'while True') + 1}):", told
        ), said


def test_a_notebook_shows_the_line_that_never_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    """What calls `run` and `hunt` may be in the same cell, and may take long."""
    monkeypatch.setattr("app.sim.endless.LOOK", 0.02)
    monkeypatch.delattr("__main__.__file__", raising=False)
    cell: dict[str, Any] = {"__name__": "__main__"}
    exec(compile(ENDLESS, "<cell 3>", "exec", dont_inherit=True), cell)
    laws = (cell["OneWorks"],)
    PROTOCOLS["ring"] = quorumscope.Protocol(cell["Ring"], cell["RingState"], quorumscope.Options, {}, laws)
    asked = "quorumscope.hunt('ring')", "quorumscope.run({'protocol': 'ring', 'clients': 0})"
    for question in asked:
        with pytest.raises(Endless, match="This code does not terminate") as ended:
            exec(compile(question, "<cell 3>", "exec"), {"quorumscope": quorumscope})
        place = ended.traceback[-1]
        assert str(place.path).endswith("<cell 3>")
        assert place.lineno + 1 - line_of(ENDLESS, "while True") in (0, 1)


@pytest.mark.parametrize("span", ["Span(0)", "Span(1, 2)"])
def test_timers_that_hold_time_up_are_named(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], span: str
) -> None:
    again = f"        out.set_timer('done', {span})\n        return\n"
    _, scenario = saved(tmp_path, RING.replace("        s.working = False\n", again))
    assert main(["simulate", scenario, "--protocols", str(tmp_path)]) == 2
    assert "n1 repeatedly sets the timer “done”" in capsys.readouterr().err


def test_a_protocol_that_was_registered_has_words() -> None:
    add_own("ring", RING.replace("        if m.turn <= s.latest:\n            return\n", ""))
    PROTOCOLS["other-ring"] = PROTOCOLS["ring"]
    *_, last = hunt("other-ring", runs=20)
    assert "“one works”" in last.scenario
