"""The command, the Python module and the routes offer the same questions."""

import asyncio
import json
from pathlib import Path
from unittest.mock import AsyncMock

import pytest

import quorumscope
from app.__main__ import main
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import LATEST, flags
from app.learn.web import practice as routes
from tests.serving import serving

EXAMPLES = [json.loads(it) for it in (Path(__file__).parent / "examples.jsonl").read_text().splitlines()]


@pytest.fixture(scope="module")
def served():
    with serving() as server:
        yield server


def printed(capsys, *arguments):
    assert main(["practice", *map(str, arguments), "--json"]) == 0
    return [json.loads(line) for line in capsys.readouterr().out.splitlines()]


def test_the_command_and_the_module_generate_the_same(capsys):
    lines = printed(capsys, "raft-safe", "--seed", 7, "--count", 3)
    questions = [quorumscope.practice("raft-safe", seed) for seed in (7, 8, 9)]
    assert [(it["given"], it["answer"]) for it in lines] == [(it.given, it.answer) for it in questions]
    hard = printed(capsys, "raft-safe", "--seed", 7, "--count", 2, "--difficulty", 3)
    assert [(it["seed"], it["difficulty"]) for it in hard] == [(8, 3), (11, 3)]


def test_a_new_question_names_its_version_and_a_bare_seed_means_the_first(capsys, served):
    (new,) = printed(capsys, "raft-safe")
    assert new["generator"] == LATEST
    assert printed(capsys, "raft-safe", "--seed", new["seed"], "--generator", LATEST) == [new]
    assert "generator" not in printed(capsys, "raft-safe", "--seed", new["seed"])[0]
    question = quorumscope.practice("raft-safe", 7, generator=LATEST)
    assert question.given != quorumscope.practice("raft-safe", 7).given
    sheet = served.http.get(f"/api/practice/raft-safe/7?generator={LATEST}").json()
    assert (sheet["generator"], quorumscope.solve("raft-safe", sheet["text"]).given) == (
        LATEST,
        question.given,
    )
    assert (
        served.http.get(f"/api/practice/raft-safe/7?generator={LATEST + 1}").json()["code"]
        == "practice-generator"
    )


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_is_solved_in_order(capsys, tmp_path, encoding):
    lines = [json.dumps({"kind": it["kind"], "given": it["given"]}) for it in EXAMPLES]
    (tmp_path / "sheet").write_bytes("\r\n\r\n".join(lines).encode(encoding))
    assert printed(capsys, "--solve", tmp_path / "sheet") == EXAMPLES


@pytest.mark.parametrize("line", ["{", "[]", '{"kind": [], "given": 1}', '{"kind": "paxos", "given": {}}'])
def test_a_bad_line_is_named_and_nothing_is_printed(capsys, tmp_path, line):
    (tmp_path / "sheet").write_text(f"{json.dumps(EXAMPLES[0])}\n{line}")
    assert main(["practice", "--solve", str(tmp_path / "sheet"), "--json"]) == 2
    out, err = capsys.readouterr()
    assert (out, err.count("\n"), err.startswith("quorumscope: Line 2")) == ("", 1, True)


@pytest.mark.parametrize("name", KINDS)
def test_a_question_is_printed_without_its_key(capsys, name):
    question = quorumscope.practice(name, 4, lang="zh")
    assert main(["practice", name, "--seed", "4", "--lang", "zh"]) == 0
    assert capsys.readouterr().out == f"# {name} {flags(4, KINDS[name].since)}\n\n{question}\n\n"
    assert question.solution.startswith("答案：")


def test_the_module_diagnoses_and_plays():
    question = quorumscope.solve("paxos-value", "own: w\n2 x\n2 x\n5 y")
    assert question.grade({"value": "y"}).right
    assert "commonest" in question.grade({"value": "x"}).diagnoses
    assert question.run().laws["paxos-agreement"] is None
    assert question.run("commonest").laws["paxos-agreement"] is not None


@pytest.mark.ci
def test_the_routes(served):
    sheet = served.http.get("/api/practice/raft-electable/0").json()
    assert sheet["key"]["response"]["now"] == quorumscope.practice("raft-electable", 0).answer
    own = served.http.post("/api/practice/raft-electable/own", json={"text": sheet["text"]}).json()
    assert own == sheet | {"seed": None}
    run = served.http.get("/api/practice/raft-electable/0/runs/longer-log")
    again = served.http.post("/api/practice/raft-electable/own/runs/longer-log", json={"text": sheet["text"]})
    assert run.json()["events"]
    assert run.content == again.content


@pytest.mark.parametrize("path", ["nothing/1", "quorum/-1", f"quorum/{2**60}", "quorum/x", "quorum/1/runs/x"])
def test_bad_addresses_are_refused(served, path):
    answer = served.http.get(f"/api/practice/{path}")
    assert 400 <= answer.status_code < 500
    assert answer.json()["message"]


@pytest.mark.parametrize(("kind", "in_process"), [("raft-safe", False), ("raft-possible", True)])
def test_only_a_search_waits_for_a_process(monkeypatch, kind, in_process):
    compute, take_turn = AsyncMock(return_value=b"{}"), AsyncMock(return_value=b"{}")
    monkeypatch.setattr(routes, "compute", compute)
    monkeypatch.setattr(routes, "take_turn", take_turn)
    asyncio.run(routes.own_practice_question(None, kind, routes.TypedQuestion(text="1 2")))
    assert (compute.called, take_turn.called) == (in_process, not in_process)


@pytest.mark.ci
def test_an_unknown_skill_has_no_page(served):
    assert served.http.get("/practice/nothing").status_code == 404
