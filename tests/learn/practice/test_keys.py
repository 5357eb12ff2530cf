"""Keys agree with plain oracles and with known answers. benchmarks/practice.py does the same at scale."""

import json
from importlib import import_module
from itertools import combinations, combinations_with_replacement, product
from pathlib import Path

import pytest

from app.learn.practice.dice import Dice
from app.learn.practice.exercises import PROOF, generate, grade, solve, solve_text
from app.learn.practice.raft import histories
from app.learn.practice.raft.logs import draw_logs
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import VERSIONS
from app.sim.errors import Refused
from app.sim.expectations import run_scenario
from tests.learn.practice.oracles import paxos_possible, raft_append, raft_safe
from tests.sweeping import for_each, sampled

EXAMPLES = [json.loads(it) for it in (Path(__file__).parent / "examples.jsonl").read_text().splitlines()]


def named(logs):
    return {f"n{number}": [*log] for number, log in enumerate(logs, start=1)}


def assert_runs_work(exercise):
    for name in [PROOF] * exercise.key.has_proof_run + [it.rule for it in exercise.key.mistakes]:
        has_cluster = getattr(exercise.staged(name), "config", True)
        assert not (has_cluster and run_scenario(exercise.run(name)).failed), (exercise.given, name)


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(KINDS, 3))
def test_generated_keys_agree_with_the_oracle(name):
    oracle = import_module(f"tests.learn.practice.oracles.{name.replace('-', '_')}")
    records = [generate(name, seed, version=VERSIONS[seed % 2]).record() for seed in range(500, 545)]
    assert [it for it in records if oracle.answer(it["given"]) != it["answer"]] == []


@pytest.mark.ci
@for_each("example", EXAMPLES)
def test_the_examples_of_the_file_format(example):
    exercise = solve(example["kind"], example["given"])
    assert exercise.record() == example
    assert_runs_work(exercise)


def next_states(logs, term, longest):
    """Every outcome of one term, with nothing left out or merged."""
    yield logs
    for leader, base in enumerate(logs):
        if sum(raft_safe.rank(log) <= raft_safe.rank(base) for log in logs) >= 2:
            for own in (base + (term,) * count for count in range(longest - len(base) + 1)):
                sent = [own[:length] for length in range(len(own) + 1)]
                choices = [[log, *(it for it in sent if log[: len(it)] != it)] for log in logs]
                choices[leader] = [own]
                yield from (tuple(sorted(it)) for it in product(*choices))


@pytest.mark.ci
def test_all_logs_of_three_servers_up_to_term_four():
    reached = {((), (), ())}
    for term in range(1, 5):
        reached = {it for logs in reached for it in next_states(logs, term, longest=3)}
        short = sorted(it for n in range(3) for it in combinations_with_replacement(range(1, term + 1), n))
        for logs in combinations_with_replacement(short, 3):
            answer = solve("raft-possible", {"logs": named(logs), "term": term}).solution.answer
            assert answer == (logs in reached), (logs, term)


@pytest.mark.ci
def test_all_states_of_three_acceptors_up_to_ballot_five():
    for accepted in combinations([None, *product(range(1, 6), "xy")], 3):
        given = {"accepted": accepted}
        assert solve("paxos-possible", given).solution.answer == paxos_possible.answer(given), accepted


def test_any_message_to_a_follower():
    dice = Dice(1, "test")
    for _ in range(40):
        log, sent = (sorted(dice.between(1, 3) for _ in range(dice.between(0, 4))) for _ in range(2))
        index = dice.between(0, len(sent))
        given = {"log": log, "prevLogIndex": index, "prevLogTerm": [0, *sent][index], "entries": sent[index:]}
        exercise = solve("raft-append", given)
        assert exercise.solution.answer == raft_append.answer(given)
        assert_runs_work(exercise)


def test_safe_entries_also_when_future_leaders_append():
    dice = Dice(1, "test")
    for servers in (2, 3, 4, 5) * 5:
        given = {"logs": named(draw_logs(dice, servers, 5, 3).values()), "term": 5}
        assert solve("raft-safe", given).solution.answer == raft_safe.answer(given, new_entries=1)


@pytest.mark.parametrize(
    ("kind", "text", "answer"),
    [
        ("raft-possible", "1 1 3 2", False),
        ("raft-possible", "1 1 3\n1 2 3", False),
        ("raft-possible", "1 2\n1 2\n1 3\nterm: 3", False),
        ("raft-possible", "1 2\n1 2\n1 3\nterm: 4", True),
        ("raft-possible", "S1：[１，２]\r\nS2 = 1, 2\r\nS3 1 3  # any term", True),
        ("raft-safe", "1 1 2 2 2 2\n1 1 3\n1 1 2 2 2\n1 1\n1 1 2 2 2\nterm: 4", [1, 1]),
        # n4 cannot win now. It can once n1 has overwritten a 5 with its second 2, and crashed.
        ("raft-safe", "1 2 2 4\n1 2 5\n1 2 5\n1 3\n1", [1]),
        ("raft-electable", "1 2\n1\n1\n1 2 3\n1 2 3\ndown: n4 n5", ["n1"]),
        ("paxos-possible", "2 x\n2 x\n2 x\n1 y\n-", True),
        ("paxos-possible", "2 x\n2 x\n2 x\n3 y\n-", False),
        # Only through a ballot 2 with y, which was overwritten.
        ("paxos-possible", "1 x\n3 x\n4 y", True),
        ("paxos-possible", "1 x\n2 x\n3 y", False),
        ("paxos-value", "own: tea\nA: (3, 苹果)\nB: pear 2\nC: none", "苹果"),
    ],
)
def test_questions_that_people_bring(kind, text, answer):
    exercise = solve_text(kind, text)
    assert exercise.solution.answer == answer
    assert_runs_work(exercise)


def test_an_incomplete_search_is_undecided(monkeypatch):
    monkeypatch.setattr(histories, "MAX_STEPS", 1)
    exercise = solve_text("raft-possible", "1 2\n1 2\n1 3\nterm: 4")
    assert (exercise.solution.answer, exercise.key.response, exercise.key.mistakes) == (None, {}, [])


@pytest.mark.parametrize(
    ("kind", "text", "words"),
    [
        ("raft-electable", "n1: 1 1\n\nn2: 1 x", "Line 3: “x”"),
        ("raft-electable", "n1: 1 1\nn2: 1 0", "entry 2 on n2"),
        ("raft-electable", "n1: 1\nn1: 2", "Line 2: “n1” is given twice"),
        ("raft-safe", "1 3 2\n1\n1", "Entry 3 on n1"),
        ("raft-safe", "1 3\n2 3\n1", "Entry 2 on n1 and entry 2 on n2"),
        ("raft-append", "log: 1\nprevLogIndex: 1", "prevLogTerm"),
        ("paxos-value", "own: w\n1 x\n1 y", "n1 and n2"),
        ("paxos-possible", "1 x\n2 y z", "Line 2"),
    ],
)
def test_bad_input_names_the_cell_or_line(kind, text, words):
    with pytest.raises(Refused, match=words):
        solve_text(kind, text)


def test_an_answer_that_no_rule_gives_is_not_diagnosed():
    exercise = solve_text("raft-electable", "1 1 1\n1 2\n1 3")
    assert [it.rule for it in grade(exercise, {"now": ["n3", "n2", "n1"]}).key.mistakes] == [
        "longer-log",
        "anybody",
    ]
    verdict = grade(exercise, {"now": ["n2"]})
    assert (verdict.right, verdict.key.mistakes) == (False, [])
    for response in ({"now": ["n4"]}, {"now": [], "other": []}):
        with pytest.raises(Refused):
            grade(exercise, response)
