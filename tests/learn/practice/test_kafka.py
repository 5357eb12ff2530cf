"""The kinds about Kafka agree with plain oracles on all small questions, and with the protocol on some."""

from itertools import combinations_with_replacement, product

import pytest

from app.learn.practice.board import CLIENT
from app.learn.practice.dice import Dice
from app.learn.practice.exercises import generate, grade, seed_for, solve, solve_text
from app.learn.practice.kafka import truncate, write
from app.learn.practice.kafka.epochs import kept, to_first_answer
from app.learn.practice.kafka.partition import fate_of
from app.learn.practice.versions import LATEST
from app.sim.errors import Refused
from tests.learn.practice.oracles import kafka_truncate, kafka_write
from tests.learn.practice.test_harm import WRONG, frames, rows, settings
from tests.learn.practice.test_keys import assert_runs_work
from tests.sweeping import for_each


def writes():
    for followers, at, acks, minimum, unclean, power in product(
        product(("fetches", "slow", "out", "down"), repeat=2),
        range(3),
        ("0", "1", "all"),
        range(1, 5),
        (False, True),
        (False, True),
    ):
        replicas = [*followers[:at], "leader", *followers[at:]]
        yield {"replicas": replicas, "acks": acks, "minimum": minimum, "unclean": unclean, "power": power}


def pairs_of_logs():
    logs = [it for length in range(5) for it in combinations_with_replacement(range(4), length)]
    for follower, leader, epoch in product(logs, logs, (3, 4)):
        given = {"follower": follower, "leader": leader, "epoch": epoch}
        try:
            yield given, truncate.read(given)
        except Refused:
            continue


def test_every_write_to_three_replicas():
    for given in writes():
        fate = fate_of(write.read(given))
        assert (fate.reply, fate.visible, fate.leader, fate.kept) == (*kafka_write.answer(given).values(),)


def test_epochs_find_the_common_prefix_of_all_short_logs():
    pairs = [*pairs_of_logs()]
    assert len(pairs) > 2000
    assert [given for given, logs in pairs if kept(logs) != kafka_truncate.answer(given)] == []


@pytest.mark.ci
def test_the_protocol_does_what_the_keys_say_also_in_unusual_states():
    dice = Dice(1, "test")
    for given in dice.sample(writes(), 15):
        assert_runs_work(solve("kafka-write", given))
    for given, _ in dice.sample(pairs_of_logs(), 15):
        assert_runs_work(
            solve("kafka-truncate", given | {"watermark": dice.between(0, len(given["follower"]))})
        )


@for_each(
    ("follower", "leader", "keeps", "cuts", "before_kip_279"),
    [
        ([1, 1], [1, 1, 1], 2, 0, 2),
        ([1, 1, 1, 1], [1, 1], 2, 1, 2),
        ([1, 1, 2], [1, 1, 1, 3], 2, 1, 3),
        ([0, 1, 3], [0, 2, 2, 2, 4, 4], 1, 2, 3),
        ([2, 2], [1, 3], 0, 1, 1),
        ([1, 3], [0, 2, 4], 0, 2, 2),
    ],
)
def test_the_solution_has_a_step_for_each_fetch(follower, leader, keeps, cuts, before_kip_279):
    exercise = solve("kafka-truncate", {"follower": follower, "leader": leader, "epoch": 4})
    assert (exercise.solution.answer, len(exercise.key.steps) - 1) == (keeps, cuts)
    assert to_first_answer(exercise.given) == before_kip_279


def test_a_generated_question_has_only_the_fields_of_the_file_format():
    exercise = generate("kafka-truncate", 0, version=LATEST)
    assert [*exercise.record()["given"]] == ["follower", "leader", "epoch"]
    assert "watermark" in [it.rule for it in exercise.key.mistakes]


def test_the_five_questions_of_a_first_day_expose_all_eight_rules():
    for variant in range(5):
        aims = zip((1, 1, 1, 2, 2), write.KIND.rules, strict=False)
        seeds = [seed_for(write.KIND, 100 * variant, level, it.name, LATEST) for level, it in aims]
        exposed = {
            it.rule for seed in seeds for it in generate("kafka-write", seed, version=LATEST).key.mistakes
        }
        assert exposed == {it.name for it in write.KIND.rules}


@for_each(
    ("text", "response", "rules"),
    [
        ("A: leader\nB: fetches\nC: slow\nminimum 1", "acknowledged yes n2 yes", ["minimum", "majority"]),
        ("A: leader\nB: fetches\nC: slow", "none no n2 no", ["error-means-lost"]),
        ("A: leader\nB: fetches\nC: out", "none no n2 yes", ["every-replica"]),
        ("A: leader\nB: out\nC: out\nacks=1\nminimum 2", "refused no none no", ["refuses-any"]),
        ("A: leader\nB: out\nC: out\nacks=1\nminimum 2", "acknowledged yes none yes", ["reads-to-end"]),
        ("A: leader\nB: slow\nC: fetches", "none no n3 yes", ["longest-log"]),
        ("A: leader\nB: fetches\nC: down", "acknowledged yes none yes", ["live-majority"]),
    ],
)
def test_a_wrong_answer_is_diagnosed(text, response, rules):
    chosen = {
        key: [it] for key, it in zip(("reply", "visible", "leader", "kept"), response.split(), strict=True)
    }
    assert [it.rule for it in grade(solve_text("kafka-write", text), chosen).key.mistakes] == rules


@pytest.mark.parametrize(
    ("kind", "text", "rule", "column", "losers"),
    [
        ("kafka-write", "A: leader\nB: slow\nC: fetches\nminimum 2", "minimum", "x", ["n1", "n3"]),
        ("kafka-write", "A: leader\nB: out\nC: out", "live-majority", "x", ["n1"]),
        ("kafka-truncate", "leader: 1 1 2\nfollower: 1 1\nHW = 1", "watermark", "2", ["n1", "n2"]),
    ],
)
def test_an_acknowledged_record_ends_in_no_log(kind, text, rule, column, losers):
    *_, last = run = frames(kind, text, rule)
    cells = {name: row.cells[column] for name, row in rows(last).items() if row.standing != "client"}
    assert (rows(last)[CLIENT].cells[column].text, last.finding.harm, settings(run)) == ("✓", True, [WRONG])
    assert [name for name, it in cells.items() if it.look == "doomed"] == losers
    assert not any(it.look in ("solid", "dashed") for it in cells.values())


@pytest.mark.parametrize(
    ("rule", "log"), [("first-answer", "0 1 1 4 4 5"), ("leaders-length", "0 1 1 3 4 5")]
)
def test_a_follower_that_keeps_too_much_catches_up_with_another_log(rule, log):
    last = frames("kafka-truncate", "leader: 0 2 2 4 4\nfollower: 0 1 1 3", rule)[-1]
    assert " ".join(it.text for it in rows(last)["n2"].cells.values()) == log
    assert {"n1/2", "n2/2"} <= {*last.finding.marks}


def test_the_leader_has_the_record_until_the_follower_without_it_is_elected():
    run = frames("kafka-truncate", "leader: 1 1 2\nfollower: 1 1\nHW = 1", "watermark")
    elected = next(it for it in run if rows(it)["n2"].standing == "leads")
    assert [rows(elected)[it].cells["2"].look for it in ("n1", "n2")] == ["solid", "doomed"]


def test_a_record_is_dashed_until_the_high_watermark_passes_it():
    run = frames("kafka-write", "A: leader\nB: fetches\nC: slow\nacks=1", "proof")
    last = next(it for it in run if ("n1", f"{CLIENT}2") in it.sent)
    shown = [(row.cells["x"].text, row.cells["x"].look) for row in last.board.rows]
    assert shown == [("x", "dashed"), ("x", "dashed"), ("–", "none"), ("✓", "solid"), ("–", "hollow")]


@for_each(
    ("kind", "given", "words"),
    [
        ("kafka-write", {"replicas": ["leader"]}, "2 to 7 replicas"),
        ("kafka-write", {"replicas": ["leader", "out"], "minimum": 0}, "min.insync.replicas to a value"),
        ("kafka-write", {"replicas": ["leader", "leader"]}, "Exactly one"),
        ("kafka-truncate", {"follower": [2, 1], "leader": [], "epoch": 3}, "offset 1 on n2"),
        ("kafka-truncate", {"follower": [0, 2], "leader": [0, 0, 2], "epoch": 3}, "Epoch 2 has only one"),
        ("kafka-truncate", {"follower": [4], "leader": [1], "epoch": 3}, "a record has epoch 4"),
        ("kafka-truncate", {"follower": [-1], "leader": [], "epoch": 3}, "from 0 to 99"),
        ("kafka-truncate", {"follower": [1], "leader": [1], "epoch": 3, "watermark": 2}, "between 0 and 1"),
    ],
)
def test_what_cannot_be_is_refused(kind, given, words):
    with pytest.raises(Refused, match=words):
        solve(kind, given)
