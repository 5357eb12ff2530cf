"""Protocols of one's own: read from a file, told in their own words, and never half changed."""

import json
import re
from pathlib import Path

import pytest

from app.__main__ import main
from app.check.explore.judge import hunt
from app.custom_protocols.reading import read_protocol
from app.custom_protocols.shelf import ProtocolFolder, add_own
from app.custom_protocols.watching import Watch
from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.expectations import run_scenario
from app.sim.transcript import text_lines
from protocols.registry import PROTOCOLS
from tests.serving import serving, wait_until

PAGE = (Path(__file__).parents[2] / "docs/your-protocol.md").read_text(encoding="utf-8")
RING = re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)[0]


pytestmark = pytest.mark.usefixtures("registry")


@pytest.mark.parametrize(
    ("right", "wrong", "place", "told"),
    [
        ("s.working = False", "s.working = = False", "= =", "invalid syntax"),
        ('("done",)', '("over",)', "class Ring(", "Ring must define the method on_over_timeout(self, s,"),
        ("Token(1)", "Token(one)", "Token(one)", "NameError: name 'one' is not defined"),
        ("(Token,)", "(Token)", "(Token)", "messages = (Token) is not a tuple. A tuple with one item"),
        ("(Token,)", "()", "Token(s.latest", "Token is not listed in the actor’s messages"),
        ('timer("done"', 'timer("over"', '"over"', '"over" is not listed in the actor’s timers'),
        (
            "Span(5_000)",
            "5_000",
            "5_000",
            "A timer’s duration must be a Span in microseconds, such as Span(5000)",
        ),
        (", turn=m.turn", "", "out.explain", "{turn} has no value. Add turn=…"),
        (
            "        out.save(s)",
            "        import time; time.sleep(1)",
            "import time",
            "Using time.sleep would make every run different",
        ),
        ("def initial", "def begin", "class Ring(", "Ring must define the method initial(self, durable)."),
    ],
)
def test_a_mistake_is_one_sentence_with_its_line(right: str, wrong: str, place: str, told: str) -> None:
    add_own("ring", RING)
    before = PROTOCOLS["ring"]
    changed = RING.replace(right, wrong, 1)
    line = changed[: changed.index(place)].count("\n") + 1
    with pytest.raises(Refused) as refused:
        add_own("ring", changed)
    assert str(refused.value).startswith(f"ring.py, line {line}: {told}")
    assert PROTOCOLS["ring"] is before


@pytest.mark.parametrize(
    ("right", "wrong", "told"),
    [
        ("self.members[after % len(self.members)]", '"n9"', "no node or client of that name"),
        ("self.members[after % len(self.members)]", "self.me", "to itself"),
        ("if len(self.at_work) > 1", "and True if s.latest > 1", "OneWorks.judge returned True."),
        ("if s.working", 'if before["latest"]', 'before.get("latest", s.latest)'),
    ],
)
def test_what_cannot_be_is_one_sentence(right: str, wrong: str, told: str) -> None:
    *_, last = hunt("ring", source=RING.replace(right, wrong), runs=20)
    assert told in last.found
    assert last.steps == 0


def test_a_protocol_that_was_only_read_has_not_taken_the_name() -> None:
    read_protocol("only-read", RING, "ring.py")
    add_own("only-read", RING)


def test_no_name_of_ours_is_taken() -> None:
    for name in ("raft", "law", "client-ring"):
        with pytest.raises(Refused, match="taken"):
            add_own(name, RING)


def test_a_folder_on_a_server(tmp_path: Path) -> None:
    """It is in rooms and in the catalogues, in its own words; saved, it is read again; a lens beside it draws
    it."""
    file = tmp_path / "ring.py"
    file.write_text(RING, encoding="utf-8")
    (tmp_path / "ring.js").write_text("export default base => base;\n", encoding="utf-8")
    with serving(protocols=tmp_path) as served:
        texts = served.http.get("/i18n/zh.json").json()
        assert texts["rule.ring.works in turn {turn}"] == "{node} works in turn {turn}."
        assert texts["law.one-works.text"] == "Never do two nodes work at the same time."
        assert served.http.get("/static/js/lenses/ring.js").status_code == 200
        bench = served.http.get("/workbench").text  # where a visitor's `ring` is another
        assert "ring" not in re.findall(r'data-lenses="(.*?)"', bench)[0].split()
        texts = served.http.get("/i18n/zh.json" + re.findall(r'data-texts="(.*?)"', bench)[0]).json()
        assert texts["protocol.raft"] == "Raft"
        assert not [key for key in texts if key.startswith(("protocol.ring", "rule.ring.", "law.one-works"))]
        made = served.make(toml='protocol = "ring"\nclients = 0')
        assert 'data-lenses="ring"' in served.http.get(made["url"], headers={"Accept": "text/html"}).text
        with served.enter(made["id"], token=made["token"]) as driver:
            assert driver.hear("welcome")["room"]["services"]["ring"]["laws"] == ["one-works"]

        def source() -> str:
            return str(served.http.get("/api/source/ring").json()["source"])

        assert source() == RING
        file.write_text(RING.replace("5_000", "7_000"), encoding="utf-8")
        wait_until(lambda: "7_000" in source())


def test_the_page_is_true(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    """What its command lines say, with the file as it is and without the lines that it speaks of; and what it
    shows of a notebook."""
    monkeypatch.chdir(tmp_path)
    careless = re.sub(r"        if m\.turn <= s\.latest:\n            return\n", "", RING)
    hunts = re.findall(r"^    \$ quorumscope (hunt .*)\n    (.*)$", PAGE, re.MULTILINE)
    assert len(hunts) == 4
    Path("mine").mkdir()
    for text, (command, told) in zip((RING, careless) * 2, hunts, strict=True):
        Path("mine/ring.py").write_text(text, encoding="utf-8")
        assert main(command.split()) == (text is careless)
        assert capfd.readouterr().err == f"{told}\n"
        if text is careless:
            assert main(["simulate", "found.toml", "--quiet", "--protocols", "mine"]) == 0
            found = Path("found.toml").read_text(encoding="utf-8")
            until = re.findall(r'^until = "(\d+)ms"$', found, re.MULTILINE)
            assert [int(end) < 200 for end in until] == [True], "nobody waits long for it"
            capfd.readouterr()
    exec(RING + re.findall(r"```python\n(.*?)```", PAGE, re.DOTALL)[1], {"__name__": "__main__"})


def test_what_a_handler_prints_stands_at_its_event_and_nowhere_else(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    talks = RING.replace("        out.save(s)\n", "        out.save(s)\n        print('turn', m.turn)\n")
    Path("ring.py").write_text(f'print("read")\n{talks}')
    Path("run.toml").write_text('protocol = "ring"\nclients = 0\nuntil = "50ms"\n')
    simulate = ["simulate", "run.toml", "--protocols", "."]
    assert main(simulate) == 0
    lines = capfd.readouterr().out.splitlines()
    turns = [(lines[at - 2].split()[3:5], line.strip()) for at, line in enumerate(lines) if "print:" in line]
    assert turns[:2] == [(["n1", "start"], "print: turn 1"), (["n2", "deliver"], "print: turn 2")]
    assert main([*simulate, "--json"]) == 0
    assert all(json.loads(line) for line in capfd.readouterr().out.splitlines())
    assert main(["hunt", "ring.py", "--runs", "3"]) == 0
    assert capfd.readouterr().out == ""


COUNTER = """
from quorumscope import Actor, ClientReply, ClientRequest, Options, State

class Counter(Actor[State, Options]):
    messages = (ClientRequest,)
    def initial(self, durable): return State()
    def on_client_request(self, s, src, m, out): out.send(src, ClientReply(m.command.serial, "ok", "1"))
"""


def test_clients_cite_no_paper_where_the_protocol_has_none() -> None:
    add_own("counter", COUNTER)
    config = read_config({"services": ["counter"], "script": [{"at": "1ms", "do": ["request c1 get x"]}]})
    run = run_scenario(config, 100_000)
    said = "\n".join(text_lines(run.events))
    assert "c1 sends get x to n1." in said
    assert "§" not in said


def test_a_folder_that_is_not_there_is_named(tmp_path: Path, caplog: pytest.LogCaptureFixture) -> None:
    watch = Watch(tmp_path / "later")
    assert f"There is no folder {tmp_path}/later yet" in caplog.text
    (tmp_path / "later").mkdir()
    (tmp_path / "later/ring.py").write_text(RING)
    watch.look()
    assert "ring" in PROTOCOLS


GOOD = """
from quorumscope import Actor, Law, Message, Options, Protocol, State, Volatile


class S(State):
    n: Volatile[int] = 0


class Hello(Message):
    pass


class Greeter(Actor[S, Options]):
    messages = (Hello,)

    def initial(self, durable):
        return S()

    def on_hello(self, s, src, m, out):
        s.n += 1


class FewGreetings(Law[S]):
    fields = frozenset({"n"})

    def judge(self, node, s, before):
        return {"n": s.n} if s.n > 5 else None


PROTOCOL = Protocol(Greeter, S, Options, {}, (FewGreetings,))
"""


def test_one_wrong_file_is_one_line_and_the_others_count(tmp_path: Path) -> None:
    """Those before it and those behind it; and when it is right, it counts too."""
    (tmp_path / "a-good.py").write_text(GOOD)
    (tmp_path / "b-nowhere.py").symlink_to(tmp_path / "gone")
    (tmp_path / "c-ends.py").write_text("import sys\nsys.exit(3)\n")
    (tmp_path / "d-no-protocol.py").write_text("PROTOCOL = 3\n")
    (tmp_path / "e-law.py").write_text(GOOD.replace("(FewGreetings,)", "(3,)"))
    (tmp_path / "z-good.py").write_text(GOOD)
    shelf = ProtocolFolder(tmp_path)
    said = [str(refused) for refused in shelf.refresh()]
    assert len(said) == 4
    for name, line in zip(("b-nowhere", "c-ends", "d-no-protocol", "e-law"), said, strict=True):
        assert f"{name}.py" in line
    assert {"a-good", "z-good"} <= set(PROTOCOLS)
    assert [law.id for law in PROTOCOLS["a-good"].laws] == ["few-greetings"]
    assert not shelf.refresh()
    (tmp_path / "gone").write_text(GOOD)
    assert not shelf.refresh()
    assert "b-nowhere" in PROTOCOLS
