"""A text fills a draft, a draft is solved, and neither is answered as another question."""

import json
import re
import tomllib
from pathlib import Path
from random import Random

import msgspec
import pytest

from app.__main__ import main
from app.learn.practice.drafts import read_text
from app.learn.practice.exercises import solve_draft, solve_text
from app.learn.practice.form import Draft
from app.learn.practice.registry import KINDS
from app.learn.practice.sheets import edited, recording, sheet
from app.learn.practice.versions import LATEST
from app.sim.errors import Refused
from tests.sweeping import for_each, split

SHEETS = tomllib.loads((Path(__file__).parent / "sheets.toml").read_text(encoding="utf-8"))["sheet"]


def shown(kind, source):
    return json.loads(edited(kind, source))


@pytest.mark.ci
@for_each("it", SHEETS)
def test_a_sheet_is_answered_or_its_doubt_is_named(it):
    found = shown(it["kind"], it["text"])
    assert not re.search(r"practice\.[\w.-]+|errors\.", json.dumps(found))
    if "refused" in it:
        assert it["refused"] in found["problem"]["en"]
        assert any(found["draft"]["tables"].values()) or found["unread"]
    else:
        exercise = solve_draft(it["kind"], msgspec.convert(found["draft"], Draft))
        assert exercise.solution.answer == json.loads(it["answer"])
        assert found["sheet"]["key"]["response"] == exercise.key.response


SAYS_MORE = [
    ("zab-leader", "Leader: 1.1\nF1: 1.2\nF2: 1.1"),
    ("quorum", "N=3 W=2 R=1\nwrite to A, B, C\nread from A"),
    ("raft-electable", "Ann: 1 2\nBob: 1\nDave: unknown"),
    ("raft-electable", "S1: 1 2\nS2: 1\nS3: 1\nThe cluster has five servers."),
    ("raft-electable", "S1: 1 2\nS2: 1\nS3: 1\nS1 cannot be reached"),
    ("raft-electable", "S1: 1 2*\nS2: 1"),
    ("raft-electable", "S1: 1 2\nS2: 1\nThe cluster uses PreVote."),
    ("raft-safe", "S1: 1 2\nS2: 1\nS3: 1\nS1 已宕机"),
    ("raft-possible", "S1: 1 2 (term 2)\nS2: 1 3 (term 3)"),
    ("raft-append", "log: 1\nprevLogIndex: 1\nprevLogTerm: 1\nprevLogTerm: 2"),
    ("paxos-possible", "A1: 3 x\nA2: 3 x\nThere are five acceptors."),
    ("paxos-value", "own: w\nA1: 3 x\nA2 rejected the prepare"),
    ("paxos-value", "P1 sends prepare(1) to A and B. P1 sends accept(1, x) to A."),
    ("paxos-value", "P1 sends prepare(1) to A, B, C. B crashes. P1 sends accept(1, x) to A and B."),
    ("paxos-value", "P1 sends prepare(1) to A, B. P2 sends prepare(1) to B, C."),
    ("commit-recovery", "coordinator: down\nP1: ready\nP2: not committed"),
    ("commit-recovery", "3PC. The coordinator logs precommit and crashes."),
    ("commit-recovery", "2PC with three participants\ncoordinator: down\nP1: ready\nP2: ready"),
    ("zab-leader", "S1: 1.1\nS2: 1.2 (observer)\nS3: 1.1"),
    ("zab-leader", "S1: 1.1\nS2: 1.2\nS3: 1.1\nS1 is the leader"),
    ("zab-leader", "(1,14,2) (2,15,2) (3,14,2)"),
    ("zab-sync", "S1: 1.1 1.2\nS2: 1.1\nS3: 1.1\nS1 is down"),
    ("quorum", "N=3 W=2 R=2\nN=5"),
    ("quorum", "N=3 W=2 R=2\nn1 is down\nwrite\nread"),
    ("quorum", "N=3 W=2 R=2\nwrite x=7\nread"),
    ("history", "P1: W(x)1\nP2: R(x)0\nIs it linearizable?"),
    ("zookeeper-program", "c1: set /a 1\nc2: get /a\nThe session of c1 is lost."),
]


@for_each(("kind", "text"), SAYS_MORE)
def test_words_that_could_change_the_answer_hold_it_back(kind, text):
    found = shown(kind, text)
    assert found["isDoubt"]
    assert "sheet" not in found
    assert any(found["draft"]["tables"].values())
    with pytest.raises(Refused):
        solve_text(kind, text)


@for_each(
    ("asked", "prompt", "answers"),
    [
        ("linearizable", "Is this history linearizable?", ["No"]),
        ("sequentially consistent", "Is this history sequentially consistent?", ["Yes"]),
        ("causal", "Is this history causally consistent?", ["Yes"]),
        ("PRAM", "Is this history FIFO consistent?", ["Yes"]),
        ("linearizable or causal", "Which consistency models allow this history?", ["Forbidden", "Allowed"]),
    ],
)
def test_a_question_about_one_model_is_answered_with_yes_or_no(asked, prompt, answers):
    exercise = solve_text("history", f"A: W(x)1 0-2\nB: R(x)0 3-4\nIs it {asked}?")
    question, key = exercise.question, exercise.key.response
    said = [it.label.en for field in question.fields for it in field.options if it.id in key[field.name]]
    assert (question.prompt.en, said) == (prompt, answers)


def test_a_question_states_no_fact():
    found = shown("commit-recovery", "coordinator: down\nP1: ready\nP2: ready\nShould P2 abort?")
    assert found["sheet"]["key"]["response"] == {"n2": ["wait"]}
    assert found["unread"] == [{"line": 4, "words": "Should P2 abort?", "onlyAsks": True}]


def test_a_board_names_the_other_questions_about_it():
    assert shown("raft-safe", "1 2; 1")["siblings"] == ["raft-electable", "raft-possible"]
    assert shown("quorum", "N=3")["siblings"] == []


def test_a_coordinator_that_recovers_sends_its_decision_again():
    exercise = solve_text("commit-recovery", "coordinator: committed, restarted\nP1: ready")
    assert "sends its decision again" in exercise.question.fields[0].options[0].label.en


def test_ballots_with_a_dot_keep_their_order_and_their_names():
    exercise = solve_text("paxos-value", "A: (3.5, x)\nB: (10.1, y)\nC: (3.12, z)")
    assert "ballot is 10.1, from B" in exercise.key.steps[0].en
    assert [it.title for it in exercise.question.board.columns] == ["3.5", "3.12", "10.1", "10.2"]


def test_a_conflict_that_takes_a_search_shows_where_an_order_gets_stuck():
    steps = solve_text("history", "A: q.enq(x) 0-1, q.deq(y) 4-5\nB: q.enq(y) 2-3").key.steps
    assert "E(q)x → E(q)y, but then D(q)y by A would return x" in steps[1].en


def test_a_role_does_not_repeat_the_name():
    notes = [
        solve_text("commit-recovery", f"{name}: down\nP1: ready").question.board.rows[0].note.sub
        for name in ("coordinator", "TC")
    ]
    assert (notes[0], notes[1].en) == ("", "coordinator")


def test_five_servers_get_no_second_question():
    assert list(solve_text("raft-electable", "1 2; 1; 1; 1 3; 1").key.response) == ["now"]


@for_each(
    ("kind", "text", "name"),
    [
        ("history", "P0: W(a)7\nP1: R(a)7", "P0"),
        ("zookeeper-program", "Ann: create /a\nBob: exists -w /a", "Bob"),
        ("quorum", "N=3 W=2 R=2\nwrite down B\nread", "C"),
        ("commit-recovery", "coordinator: down\nP1: ready\nP2: init", "P2"),
        ("zab-sync", "K: 3.1 3.2\nL: 3.1\nM: 3.1", "K"),
    ],
)
def test_the_solution_and_the_run_have_the_authors_names(kind, text, name):
    exercise = solve_text(kind, text)
    run = json.loads(recording(kind, text, next(iter(exercise.key.examples), "proof")))
    for said in (
        str(exercise.key.steps) + str(exercise.question.prompt),
        str([it.get("words") for it in run["frames"]]),
    ):
        assert name in said or kind == "history"
        assert not re.search(
            r"\bc[1-3]\b" if kind in ("history", "zookeeper-program") else r"\bn[1-3]\b", said
        )
    assert name in str(run["frames"])


def test_the_numbers_in_names_are_the_ids_of_zookeeper_servers():
    rows = [{"name": name} for name in ("S3", "S1", "S2")]
    draft = {"tables": {"servers": rows, "steps": [{"values": {"servers": "1 3"}}]}}
    assert "S3" in solve_draft("zab-leader", msgspec.convert(draft, Draft)).key.steps[-1].en.split()[2:4]


@for_each(
    ("rows", "at", "words"),
    [
        ([{"name": "A"}, {"name": "A"}], "servers/1/name", "must be unique"),
        (
            [{"name": "A", "items": [{"term": "1"}, {"term": "x"}]}],
            "servers/0/1/term",
            "“x” is not valid for “term of A”",
        ),
        ([{"name": "A", "values": {"up": "on"}}], "", "“up” doesn’t apply"),
        ([], "", "Add at least one server"),
    ],
)
def test_a_wrong_draft_names_its_slot(rows, at, words):
    found = shown("raft-electable", msgspec.convert({"tables": {"servers": rows}}, Draft))
    assert (found["at"], words in found["problem"]["en"]) == (at, True), found["problem"]


@for_each("kind", KINDS)
def test_a_generated_question_stands_in_its_editor(kind):
    generated = json.loads(sheet(kind, 5, LATEST))
    assert not read_text(KINDS[kind], generated["text"]).unread
    again = shown(kind, msgspec.convert(generated["draft"], Draft))
    assert again["sheet"]["fingerprint"] == generated["fingerprint"]


@pytest.mark.ci
@pytest.mark.parametrize("sheets", split(SHEETS, 20))
def test_any_text_fills_a_draft_for_any_kind(sheets):
    rng = Random(1)
    for it in sheets:
        for kind in (it["kind"], it["kind"], it["kind"], rng.choice([*KINDS])):
            words = re.split(r"(\W)", it["text"])
            for _ in range(3):
                words[rng.randrange(len(words))] = rng.choice([*words, "0", "999999999999", "\n", "²", "-"])
            assert {"sheet", "problem"} & shown(kind, "".join(words)).keys()


def test_the_command_says_how_it_has_read_the_text(capsys, tmp_path):
    file = tmp_path / "question"
    file.write_text("A: 3.1 3.2\nB: 3.1\nC: 3.1 (late)\nWho leads?")
    assert main(["practice", "zab-sync", "--solve", str(file)]) == 0
    read = "Read as:\n  A: 3.1 3.2\n  B: 3.1\n  C: 3.1, late\n"
    assert capsys.readouterr().out.startswith(read)
    assert main(["practice", "zab-sync", "--solve", str(file), "--json"]) == 0
    out, err = capsys.readouterr()
    assert (json.loads(out)["names"], err.strip()) == ({"n1": "A", "n2": "B", "n3": "C"}, read.strip())


def test_a_ruler_that_begins_later_is_no_server_and_holds_the_answer_back():
    with pytest.raises(Refused) as refused:
        solve_text("raft-possible", "    10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5")
    assert refused.value.message("en").startswith("Line 1 numbers the columns from 10, but")


def test_only_the_authors_own_words_are_quoted():
    for kind, text in [*SAYS_MORE, *((it["kind"], it["text"]) for it in SHEETS)]:
        for it in read_text(KINDS[kind], text).unread:
            assert all(words in text.splitlines()[it.line - 1] for words in it.words.split(" … ")), text


@for_each(
    ("kind", "text", "line", "words"),
    [
        ("raft-possible", "Is it possible?\n10 11 12\nS1: 3\nS2: 3 3 4", 2, "10 11 12"),
        (
            "commit-recovery",
            "2PC. Gossip reaches all participants. It is late.",
            1,
            "Gossip reaches all participants",
        ),
        (
            "commit-recovery",
            "P1: ready\nThe transaction manager hesitates.",
            2,
            "The transaction manager hesitates",
        ),
        (
            "raft-electable",
            "S1: 1\nS2: 1\nS3: 1\nWe cannot reach S1-S3, sadly",
            4,
            "We cannot reach S1-S3, sadly",
        ),
        ("raft-electable", "S1：1\nS2：1\n网络分区（很久）", 3, "网络分区（很久）"),
        ("commit-recovery", "node | TC | P1\nstate | commit | ready\nstatus | down | sleepy", 3, "sleepy"),
        ("quorum", "N=5\nTwo replicas are down", 2, "Two replicas are down"),
    ],
)
def test_words_that_were_respelled_are_quoted_as_they_were_typed(kind, text, line, words):
    first = read_text(KINDS[kind], text).unread[0]
    assert (first.line, first.words, first.matters) == (line, words, True)


@for_each(
    ("rows", "allowed"),
    [
        ("A: W(y)7\nB:       R(y)0", False),
        ("A:       W(y)7\nB: R(y)0", True),
        ("A: W(y)7\nB:   R(y)0    R(y)7", True),
        ("B：\t\tRy0\nA：\tWy7", False),
    ],
)
def test_columns_give_a_history_its_times_once_they_are_confirmed(rows, allowed):
    for question in ("Is it linearizable?", "Is it strictly consistent?", "是否满足严格一致性？"):
        found = shown("history", f"{rows}\n{question}")
        assert "sheet" not in found
        assert "with your original question" in found["problem"]["en"]
        assert found["prompt"]["en"] == "Is this history linearizable?"
        exercise = solve_draft("history", msgspec.convert(found["draft"], Draft))
        assert exercise.solution.answer == {"linearizable": allowed}


@for_each("rows", ["A: W(y)7\nB: R(y)0", "A:      W(y)7\nR(y)7\nB: R(y)0", "A: W(y)7    B: R(y)0"])
def test_rows_that_are_not_laid_out_have_no_times(rows):
    assert "Either give times" in shown("history", f"{rows}\nIs it linearizable?")["problem"]["en"]


def test_a_long_quotation_ends_with_a_whole_word():
    found = shown("raft-electable", f"S1: 1\nS2: 1\nNobody is {'unreachable ' * 9}")
    assert "unreachable…”" in found["problem"]["en"]
