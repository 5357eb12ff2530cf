"""Own questions as problem sheets write them."""

from itertools import combinations, product

import pytest

from app.learn.practice.exercises import solve, solve_text
from app.sim.errors import Refused
from app.sim.expectations import run_scenario


@pytest.mark.parametrize(
    "text",
    [
        "(a) 1 1 2\n(b) 1 3",
        "a) 1 1 2\nb): 1 3",
        "a. 1 1 2\nb. 1 3",
        "A 1 1 2\nB 1 3",
        "1) 1 1 2\n2) 1 3",
        "S1 1 1 2\nS2 = 1 3",
        "S1[1,1,2]\nS2 [1,3]\nterm 3",
        "[1,1,2]\n[1,3]",
        "[[1,1,2], [1,3]]",
        "Server 1: 1 1 2\nServer 2 1 3",
        "S1: 1,1,2; S2: 1,3",
        "(a) 1 1 2 (b) 1 3",
        "S1: 1 1 2 S2: 1 3 term: 3",
        "S1 1 1 2, S2 1 3",
        "Server 1: 1, 1, 2. Server 2: 1, 3.",
        "a: 1 1 2 b: 1 3",
        "1 1 2; 1 3",
        "1,1,2 / 1,3",
        "1 | 1 | 2\n1, 3",
        "(1,1,2) (1,3)",
        "（ａ）１，１，２。\n（ｂ）１、３；",
        "Two servers have logs S1=[1,1,2], S2=[1,3]. Who can be leader?",
        "Suppose 2 nodes hold these logs: A = [1, 1, 2] and B = [1, 3], can B win?",
        "两台服务器的日志是S1=[1,1,2]，S2=[1,3]。S1能当选吗？",
        "服务器1：【1，1，2】\n服务器 2：【1，3】",
    ],
)
@pytest.mark.parametrize("kind", ["raft-electable", "raft-safe", "raft-possible"])
def test_logs(kind, text):
    exercise = solve_text(kind, text)
    assert list(exercise.given.logs.values()) == [(1, 1, 2), (1, 3)]
    assert solve_text(kind, exercise.kind.format(exercise.given)).given == exercise.given


@pytest.mark.parametrize(
    ("ending", "down"),
    [
        ("\nS3 has crashed", ["S3"]),
        (". Server 3 is down.", ["S3"]),
        (" (crashed)", ["S3"]),
        ("\ncrashed: s3", ["S3"]),
        ("，S3已宕机。", ["S3"]),
        (", S2 and S3 are down", ["S2", "S3"]),
        ("\nServers 2 and 3 have failed", ["S2", "S3"]),
        ("\ndown: S2\nS3 crashed", ["S2", "S3"]),
    ],
)
def test_servers_that_are_down(ending, down):
    given = solve_text("raft-electable", f"S1: 1 2 S2: 1 S3: 1 3{ending}").given
    assert (given.logs, [*given.down]) == ({"S1": (1, 2), "S2": (1,), "S3": (1, 3)}, down)


def test_a_crash_in_a_pasted_sentence_counts():
    given = solve_text("raft-electable", "The logs are S1=[1], S2=[1], S3=[2]. S3 is down. Who wins?").given
    assert ([*given.logs], [*given.down]) == (["S1", "S2", "S3"], ["S3"])


@pytest.mark.parametrize(
    "text",
    [
        "Of five servers, two have S1=[1,1,2], S2=[1,3]",
        "五台服务器里有S1=[1,1,2]，S2=[1,3]",
        "In election 4 the logs are S1=[1,1,2], S2=[1,3]",
        "The crashed servers have S1=[1,1,2], S2=[1,3]",
        "S1=[1,1,2], S2=[1,3]. Who wins if S2 is unreachable?",
        "S1=[1,1,2], S2=[1,3]. Can S3 win?",
        "S1=[1,1,2], S2=[1,3], and the last server has nothing.",
    ],
)
def test_a_sentence_that_may_say_more_than_its_logs_is_refused(text):
    with pytest.raises(Refused):
        solve_text("raft-electable", text)


def test_a_name_with_a_space_can_be_down():
    exercise = solve_text("raft-electable", "Server 1: 1\nServer 2: 1\nServer 3: 1 2\ndown: Server 3")
    assert exercise.solution.answer == ["Server 1", "Server 2"]
    assert not run_scenario(exercise.run()).failed


@pytest.mark.parametrize(
    ("kind", "text", "plain"),
    [
        ("zab-leader", "Server 1 1.2\nS2 2.1\n服务器3：1.1。", "n1: 1.2\nn2: 2.1\nn3: 1.1"),
        ("zab-sync", "S1 [1.1, 1.2]\nS2 [1.1]", "n1: 1.1 1.2\nn2: 1.1"),
        ("zab-sync", "S1: 1.1 1.2; S2: 1.1 window: 1", "n1: 1.1 1.2\nn2: 1.1\nwindow: 1"),
        ("zab-leader", "S1: 1.2 S2: 2.1", "n1: 1.2\nn2: 2.1"),
        ("commit-recovery", "n1: w, n2: w, n3: w\nn1 has crashed", "n1: w down\nn2: w\nn3: w"),
        ("paxos-value", "own: w A1: 3 v1 A2: s1 2", "own: w\n3 v1\n2 s1"),
        ("commit-recovery", "Node 1: down\nn2 w\nn3：c。", "n1: down\nn2: w\nn3: c"),
        (
            "raft-append",
            "log=[1]\nprevLogIndex: 1, prevLogTerm: 1",
            "log: 1\nprevLogIndex: 1\nprevLogTerm: 1",
        ),
        (
            "paxos-value",
            "own: w\nA1 promised 5, accepted (3, X)\npromised: 5\nv1 2",
            "own: w\nballot: 5\n3 X\n-\n2 v1",
        ),
        ("paxos-possible", "(a) ballot 3, value X\n(b) accepted: ⟨3, X⟩\n(c) ⊥", "3 X\n3 X\n-"),
        ("paxos-possible", "甲：承诺 5，接受（3，X）", "promised 5, accepted 3 X"),
    ],
)
def test_other_kinds(kind, text, plain):
    assert solve_text(kind, text).given == solve_text(kind, plain).given


@pytest.mark.parametrize(
    ("kind", "text", "words"),
    [
        ("raft-safe", "(a) 1\na) 1", "Line 2: “a” is given twice"),
        ("raft-electable", "S1: 1\nS1 has not crashed", "Line 2: “S1 has not crashed”"),
        ("raft-electable", "S1: 1\nS1 crashed and restarted", "Line 2: “and restarted”"),
        ("raft-electable", "S1: 1\nS2 has crashed", "“S2” is mentioned, but"),
        ("raft-safe", "S1: 1\nS1 has crashed", "Line 2: “S1 has crashed”"),
        ("paxos-possible", "promised 2, accepted (3, X)", "n1’s promise"),
        ("paxos-possible", "promised 5, accepted X", "Line 1"),
        ("paxos-value", "own: w\npromised 5\npromised 6", "different ballots"),
    ],
)
def test_what_is_ambiguous_is_refused(kind, text, words):
    with pytest.raises(Refused, match=words):
        solve_text(kind, text)


def test_promises_limit_who_has_answered():
    text = "promised 5, accepted (3, X)\npromised {}, accepted none\npromised 1"
    assert [solve_text("paxos-possible", text.format(it)).solution.answer for it in (2, 3)] == [False, True]


def after_ballot(state, ballot):
    """Every outcome of one ballot, for three acceptors that are each (promised, accepted)."""
    for size in range(4):
        for asked in combinations(range(3), size):
            promised = [(ballot, it[1]) if at in asked else it for at, it in enumerate(state)]
            yield tuple(promised)
            for quorum in combinations(asked, 2):
                reported = max((state[at][1] for at in quorum if state[at][1]), default=None)
                for value in reported[1] if reported else "xy":
                    yield from product(*([it, (ballot, (ballot, value))] for it in promised))


def chooses(state, ballot):
    return sum(1 for _, accepted in state if accepted and accepted[0] == ballot) >= 2


@pytest.mark.ci
def test_all_promises_of_three_acceptors_up_to_ballot_four():
    reached = undecided = {((0, None),) * 3}
    for ballot in range(1, 5):
        reached = {it for state in reached for it in after_ballot(state, ballot)}
        undecided = {
            it for state in undecided for it in after_ballot(state, ballot) if not chooses(it, ballot)
        }
    proposals = [None, *product(range(1, 5), "xy")]
    acceptors = [(promise, it) for it in proposals for promise in range(it[0] if it else 0, 5)]
    for state in combinations(acceptors, 3):
        promised, accepted = zip(*state, strict=True)
        solution = solve("paxos-possible", {"accepted": accepted, "promised": promised}).solution
        assert solution.answer == (state in reached), state
        assert (solution.response == {"state": ["open"]}) == (state in undecided), state
