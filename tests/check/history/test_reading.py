"""Histories in files: what is read, and the line and the reason when it cannot be."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from msgspec import UNSET

from app.__main__ import main
from app.check.history.operation import History
from app.check.history.reading import read_histories
from app.resources import SCENARIOS
from app.sim.config import read_config
from app.sim.errors import Refused
from app.sim.timeline import Timeline

DOCS = Path(__file__).parents[3] / "docs" / "histories.md"
GOOD = """
{"type": "call", "process": "a", "op": "put", "key": "x", "value": 7, "time": 10}

{"type": "call", "process": "b", "op": "get", "key": "x", "time": 10}
{"type": "return", "process": "a", "time": 30}
{"type": "return", "process": "b", "result": null, "op": "get", "key": "x"}
{"type": "call", "process": "a", "op": "add", "key": "x", "value": "1"}
{"type": "unknown", "process": "a"}
{"type": "call", "process": "a", "op": "delete", "key": "x"}
"""


def read(folder: Path, text: str) -> History:
    (history,) = read_histories(Path(written(folder, text))).histories.values()
    return history


def test_a_history_is_read_line_by_line(tmp_path: Path) -> None:
    put, get, add, delete = read(tmp_path, GOOD)
    assert (put.command.op, put.command.key, put.command.value) == ("put", "x", "7")
    assert (put.called, put.returned, put.result) == (2, 5, UNSET)
    assert (put.begun, put.ended) == (10, 30)
    assert (get.process, get.called, get.returned, get.result) == ("b", 4, 6, None)
    assert (add.returned, add.result) == (None, UNSET)
    assert (delete.called, delete.returned) == (9, None)


def test_processes_have_numbers_and_a_store_says_ok(tmp_path: Path) -> None:
    """As people write them down. `ok` is not the value that was put, and no wrong answer either."""
    put, get = read(
        tmp_path,
        """{"type": "call", "process": 1, "op": "put", "key": "x", "value": "a"}
        {"type": "return", "process": 1, "result": "OK"}
        {"type": "call", "process": "1", "op": "get", "key": "x"}
        {"type": "return", "process": 1, "result": "ok"}""",
    )
    assert (put.process, put.command.client, put.returned, put.result) == ("1", "1", 2, UNSET)
    assert get.result == "ok"


CALL = '{"type": "call", "process": "a", "op": "get", "key": "x", "time": 5}'


@pytest.mark.parametrize(
    ("second", "why"),
    [
        ("{", "history-shape"),
        ("7", "history-shape"),
        ('{"type": "begin", "process": "a"}', "history-shape"),
        ('{"type": "return"}', "history-shape"),
        ('{"type": "return", "process": "a", "colour": 1}', "history-shape"),
        ('{"type": "return", "process": "a", "result": true}', "history-result"),
        (CALL, "history-overlap"),
        ('{"type": "return", "process": "b", "result": "1"}', "history-no-call"),
        ('{"type": "unknown", "process": "b"}', "history-no-call"),
        ('{"type": "return", "process": "a", "op": "put"}', "history-other-call"),
        ('{"type": "return", "process": "a", "time": 4}', "history-time"),
        ('{"type": "call", "process": "b", "op": "swap", "key": "x"}', "history-operation"),
        ('{"type": "call", "process": "b", "op": "put", "key": "x"}', "history-arguments"),
        ('{"type": "call", "process": "b", "op": "get", "key": "x", "value": 1}', "history-arguments"),
        ('{"type": "call", "process": "b", "op": "get"}', "history-arguments"),
        ('{"type": "call", "process": "b", "op": "cas", "key": "x", "value": 1}', "history-arguments"),
    ],
)
def test_a_wrong_line_is_named_with_its_reason(tmp_path: Path, second: str, why: str) -> None:
    with pytest.raises(Refused) as refused:
        read(tmp_path, f"{CALL}\n\n{second}\n")
    assert refused.value.code == "history-line"
    assert refused.value.params["number"] == 3
    reason = refused.value.reasons["what"]
    assert reason.code == why
    for lang in ("en", "zh"):
        assert not re.search(r"\{\w+\}|errors\.", refused.value.message(lang))


def written(folder: Path, text: str) -> str:
    path = folder / "history"
    path.write_text(text, encoding="utf-8")
    return str(path)


def test_the_command_tells_by_its_exit_status(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    stale = GOOD + '{"type": "call", "process": "c", "op": "get", "key": "y"}\n'
    assert main(["check-history", written(tmp_path, stale)]) == 0
    assert capsys.readouterr().out == "Linearizable. Operations: 5, keys: 2.\n"
    stale += '{"type": "return", "process": "c", "result": 3}\n'
    assert main(["check-history", written(tmp_path, stale)]) == 1
    said = capsys.readouterr().out
    assert "For key y, no ordering explains why c’s get y returned 3 (lines 10–11)" in said
    assert "It could have returned no value." in said
    assert main(["check-history", written(tmp_path, stale), "--lang", "zh"]) == 1
    assert "不满足线性一致" in capsys.readouterr().out
    assert main(["check-history", written(tmp_path, stale), "--json"]) == 1
    assert json.loads(capsys.readouterr().out)["refusals"][0]["operation"]["returned"] == 11


def test_scripts_find_the_verdict_under_the_same_names(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    text = """
{"type": "call", "process": "a", "op": "put", "key": "x", "value": 7}
{"type": "return", "process": "a"}
{"type": "call", "process": "a", "op": "get", "key": "x"}
{"type": "return", "process": "a", "result": null}
"""
    assert main(["check-history", written(tmp_path, text), "--json"]) == 1
    verdict = json.loads(capsys.readouterr().out)
    names = {"service", "operations", "keys", "linearizable", "refusals", "given_up", "configurations"}
    assert verdict.keys() == names | {"sessions"}
    refusal, breach = verdict["refusals"][0], verdict["sessions"][0]
    names = {"key", "operation", "order", "possible", "core", "whatever_before", "at_first"}
    assert refusal.keys() == names
    assert breach.keys() == {"guarantee", "read", "wanted"}


def test_the_command_names_what_is_wrong_with_a_file(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["check-history", written(tmp_path, GOOD + CALL)]) == 2
    said = capsys.readouterr()
    assert said.out == ""
    assert said.err.startswith("quorumscope: Line 10: ")
    assert main(["check-history", str(tmp_path / "nowhere")]) == 2
    assert "nowhere" in capsys.readouterr().err
    for text in ("[1, 2]\n", '{"events": [1]}', '{"events": []}'):
        assert main(["check-history", written(tmp_path, text)]) == 2
        assert capsys.readouterr().err.count("\n") == 1


# --- other forms --------------------------------------------------------------------------------------------

REGISTER = [
    '{"type": "call", "process": "0", "op": "put", "key": "register", "value": 1}',
    '{"type": "call", "process": "1", "op": "cas", "key": "register", "expected": 1, "value": 2}',
    '{"type": "return", "process": "0"}',
    '{"type": "return", "process": "1", "result": true}',
    '{"type": "call", "process": "1", "op": "cas", "key": "register", "expected": 9, "value": 3}',
    '{"type": "fail", "process": "1"}',
    '{"type": "call", "process": "0", "op": "put", "key": "register", "value": 4}',
    '{"type": "unknown", "process": "0"}',
    '{"type": "call", "process": "1", "op": "get", "key": "register"}',
    '{"type": "return", "process": "1", "result": 2}',
]
LOG = """0 :invoke :write 1
1 :invoke :cas [1 2]
0 :ok :write 1
1 :ok :cas [1 2]
1 :invoke :cas [9 3]
1 :fail :cas [9 3]
0 :invoke :write 4
0 :info :write :timed-out
1 :invoke :read nil
1 :ok :read 2"""
EDN = [
    f"{{:process {process}, :type {kind}, :f {f}, :value {value}}}"
    for process, kind, f, value in (line.split(maxsplit=3) for line in LOG.split("\n"))
]
NEMESIS = "{:process :nemesis, :type :info, :f :start, :value nil}"


@pytest.mark.parametrize(
    ("text", "places"),
    [
        ("\n".join(REGISTER), "lines"),
        ("[" + ", ".join(REGISTER) + "]", "entries"),
        (LOG, "lines"),
        ("\n".join("INFO  jepsen.util - " + line.replace(" ", "\t", 3) for line in LOG.split("\n")), "lines"),
        ("\n".join([*EDN, NEMESIS]), "lines"),
        ("\n".join(f"{{:index {n}, {line[1:-1]}, :time {n}00}}" for n, line in enumerate(EDN)), "lines"),
        (" ".join(EDN), "entries"),
        ("[" + "\n ".join(EDN) + "]", "entries"),
        ("\n".join(f"#jepsen.history.Op{line}" for line in EDN), "lines"),
        ("; by hand\n[" + "\n".join(f"#jepsen.history.Op{line}" for line in EDN) + "]", "entries"),
        ("\n".join(re.sub(r":value (.+)}", r":value [register \1]}", line) for line in EDN), "lines"),
    ],
)
def test_one_history_in_every_form(tmp_path: Path, text: str, places: str) -> None:
    found = read_histories(Path(written(tmp_path, text)))
    assert found.places == places
    assert [
        (o.process, o.command.op, o.command.key, o.expected, o.command.value, o.called, o.returned)
        for o in found.histories[""]
    ] == [
        ("0", "put", "register", UNSET, "1", 1, 3),
        ("1", "cas", "register", "1", "2", 2, 4),
        ("0", "put", "register", UNSET, "4", 7, None),
        ("1", "get", "register", UNSET, "", 9, 10),
    ]
    assert found.histories[""][3].result == "2"


def test_a_client_with_a_name_is_not_taken_for_the_nemesis(tmp_path: Path) -> None:
    """Without its writes, what the others read would be wrong."""
    text = """{"process": "web-1", "type": "invoke", "f": "write", "value": 1}
        {"process": "web-1", "type": "ok", "f": "write", "value": 1}
        {"process": "nemesis", "type": "info", "f": "start-partition", "value": null}
        {"process": 2, "type": "invoke", "f": "read", "value": null}
        {"process": 2, "type": "ok", "f": "read", "value": 1}"""
    assert [o.process for o in read(tmp_path, text)] == ["web-1", "2"]
    assert main(["check-history", written(tmp_path, text)]) == 0


def test_lists_of_jepsen(tmp_path: Path) -> None:
    """A transaction of one operation is that operation; one of several has no place in a history of a key."""
    form = "{{:process 0, :type {}, :f :txn, :value [{}]}}\n"
    steps = [("[:append 5 1]",) * 2, ("[:append 5 2]",) * 2, ("[:r 5 nil]", "[:r 5 [1 2]]")]
    text = "".join(form.format(":invoke", call) + form.format(":ok", back) for call, back in steps)
    *_, last = read(tmp_path, text)
    assert (last.command.key, last.result) == ("5", "[1, 2]")
    assert main(["check-history", written(tmp_path, text)]) == 0
    assert main(["check-history", written(tmp_path, text.replace("[1 2]", "[2 1]"))]) == 1
    with pytest.raises(Refused, match="transaction with multiple operations"):
        read(tmp_path, form.format(":invoke", "[:append 5 1] [:r 5 nil]"))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("", "There are no operations in"),
        ("[]", "There are no operations in"),
        ('{"events": []}', "none of its services is a key-value store"),
        ("[{:type :invoke", "not valid EDN: a closing bracket is missing"),
        ('[{"type": "call"', "looks like a JSON array"),
        ("[" + "[" * 7000, "Line 1"),
        ("{:process 0, :type :invoke, :f :enqueue, :value 1}", "Line 1: The store does not support"),
        ('[{"type": "return", "process": "a"}]', "Entry 1: This completes a call, but a has no call pending"),
    ],
)
def test_what_cannot_be_judged_is_refused(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], text: str, said: str
) -> None:
    assert main(["check-history", written(tmp_path, text)]) == 2
    assert said in capsys.readouterr().err


BANNER = "2026-03-01 10:00:00,001{GMT}\tINFO\t[main] jepsen.core: Running test"


def test_a_log_is_known_by_its_operations_and_not_by_how_it_begins(tmp_path: Path) -> None:
    """What Jepsen says before, between and of what went wrong does not count."""
    lines = [
        f"2026-03-01 10:00:01,002{{GMT}}\tINFO\t[jepsen worker 0] jepsen.util: {line}"
        for line in LOG.split("\n")
    ]
    lines[7] += ' [:timeout "of {2 s'
    for banner in (BANNER, "[main] INFO jepsen.core - Running test", '{:name "register"}'):
        found = read_histories(Path(written(tmp_path, "\n".join([banner, *lines]))))
        assert [(o.command.op, o.called, o.returned) for o in found.histories[""]] == [
            ("put", 2, 4), ("cas", 3, 5), ("put", 8, None), ("get", 10, 11)
        ]  # fmt: skip


def edn(*operations: str) -> str:
    """`0 invoke read nil`, a line each."""
    parts = (operation.split(maxsplit=3) for operation in operations)
    return "\n".join(
        f"{{:process {p}, :type :{kind}, :f :{f}, :value {value}}}" for p, kind, f, value in parts
    )


@pytest.mark.parametrize(
    ("text", "why"),
    [
        (edn("0 invoke read nil", "0 ok read {0 60, 1 40}"), "Line 2: this read covers all"),
        (edn("0 invoke read [[:r 1 nil] [:r 2 nil]]"), "Line 1: a transaction with multiple operations"),
        (edn("0 invoke cas 3"), "Line 1: cas takes exactly these arguments: expected, value."),
        (edn("0 invoke write [1 2 3]"), "Line 1: put takes exactly these arguments: key, value."),
        (edn("0 invoke read nil", "0 ok read 1]"), "not valid EDN: line 2: ']"),
        (edn("0 invoke read nil", "0 ok read ~1"), "not valid EDN: line 2: '~1"),
        (
            "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :cas [1 2\n1 :ok :read 3",
            "Line 3: this is not valid",
        ),
        ("0 :invoke :write 1\n1 :invoke :write 1] [2", "Line 2: this is not valid"),
        ("; by hand\n" + edn("0 invoke read nil", "1 ok read 1").replace(", :f", "\n :f"), "Line 4: "),
        ('[{"type": "call",, 3}]', "at line 1, column 18"),
        ('[{"process": 0, "f": "write", "type": "invoke", "value": {"a": 1}}]', "Entry 1: put takes exactly"),
    ],
)
def test_what_is_not_judged_is_named_in_our_own_words(tmp_path: Path, text: str, why: str) -> None:
    with pytest.raises(Refused) as refused:
        read_histories(Path(written(tmp_path, text)))
    assert why in refused.value.message("en")


def test_a_read_that_is_a_transaction_of_one_read_is_a_read(tmp_path: Path) -> None:
    (read_,) = read(tmp_path, edn("4 invoke read [[:r 9 nil]]", "4 ok read [[:r 9 nil]]"))
    assert (read_.command.op, read_.command.key, read_.result) == ("get", "9", None)


def test_a_history_in_which_everything_failed_is_linearizable(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    failed = edn("0 invoke read nil", "0 fail read nil", "1 invoke write 3", "1 fail write 3")
    assert main(["check-history", written(tmp_path, failed)]) == 0
    assert capsys.readouterr().out.startswith("Linearizable. Operations: 0")


def test_a_store_of_texts_as_porcupine_writes_it(tmp_path: Path) -> None:
    steps = [("get", "nil", '""'), ("append", '"x"', '"x"'), ("append", '"y"', '"y"'), ("get", "nil", '"xy"')]
    form = '{{:process 0, :type :{}, :f :{}, :key "a", :value {}}}\n'
    text = "".join(form.format("invoke", f, asked) + form.format("ok", f, told) for f, asked, told in steps)
    assert main(["check-history", written(tmp_path, text)]) == 0
    assert main(["check-history", written(tmp_path, text.replace('"xy"', '"yx"'))]) == 1


def test_the_command_says_when_it_gave_up(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    lines = [
        f'{{"type": "call", "process": "p{n}", "op": "add", "key": "x", "value": {1 << n}}}' for n in range(9)
    ]
    lines += [CALL, '{"type": "return", "process": "a", "result": -1}']
    assert main(["check-history", written(tmp_path, "\n".join(lines)), "--limit", "100"]) == 3
    assert "The search stopped after" in capsys.readouterr().out


def test_a_limit_is_a_number_of_configurations(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit, match="2"):
        main(["check-history", "any.jsonl", "--limit", "-5"])
    assert "'-5' is not a whole number above 0" in capsys.readouterr().err


def test_an_exported_run_is_a_history(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Both forms hold the same: the lines of `simulate --json`, and a room's trace.json."""
    scenario = SCENARIOS / "raft" / "80-exactly-once.toml"
    assert main(["simulate", "--json", str(scenario)]) == 0
    from_lines = read_histories(Path(written(tmp_path, capsys.readouterr().out)))
    assert [o.command.op for o in from_lines.histories["raft"]]
    line = Timeline(read_config({"seed": 4, "clients": 2}))
    for client in ("c1", "c2"):
        line.execute(f"load {client} 100ms")
    line.advance(3_000_000)
    path = written(tmp_path, b"".join(line.trace_json()).decode())
    assert len(read(tmp_path, Path(path).read_text())) > 20
    assert main(["check-history", path]) == 0
    assert capsys.readouterr().out.startswith("raft: Linearizable.")


def test_the_examples_of_the_document_are_true(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    examples = re.findall(r"```jsonl\n(.+?)```\n\n```text\n(.+?)```", DOCS.read_text(encoding="utf-8"), re.S)
    assert examples
    for text, said in examples:
        main(["check-history", written(tmp_path, text)])
        assert capsys.readouterr().out == said


@pytest.mark.parametrize(
    ("text", "why"),
    [
        (
            r'{"process": "a", "type": "call", "op": "get", "key": "\udce9"}',
            r"\udce9 is not a valid character",
        ),
        ('{"events": ' + "[" * 7000 + "]" * 7000 + "}", "it is nested more than 100 levels deep"),
    ],
)
def test_what_no_parser_should_be_given_is_one_sentence(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], text: str, why: str
) -> None:
    (tmp_path / "history.json").write_text(text)
    assert main(["check-history", str(tmp_path / "history.json")]) == 2
    assert why in capsys.readouterr().err
