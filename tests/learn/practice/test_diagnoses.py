"""A learner who always follows one wrong rule is never told that it was another."""

from functools import partial
from itertools import combinations

import msgspec
import pytest

from app.learn.practice.exercises import cycle_of, generate, grade
from app.learn.practice.history import allowed
from app.learn.practice.registry import KINDS
from app.learn.practice.sheets import recording_of
from app.learn.practice.versions import LATEST
from app.learn.practice.zookeeper import program
from tests.learn.practice.oracles import clocks
from tests.sweeping import sampled


def by_time(clock, exercise):
    """Order events by the oracle's times, whether or not the question shows these."""
    given = exercise.given
    times = clocks.answer(msgspec.to_builtins(given))[clock]
    values = [it if clock == "lamport" else sum(it) for lane in times.values() for it in lane]
    rank = dict(zip((it.name for it in given.execution.events), values, strict=True))
    if not given.relation:
        return None
    asked = rank.pop(given.at[0])
    chosen = [
        name for name, it in rank.items() if (it < asked if given.relation == "before" else it == asked)
    ]
    return exercise.key.response | {given.relation: chosen}


def impossible(exercise, option):
    (field,) = exercise.question.fields
    return {field.name: [option]}


def one_value(exercise):
    values = {it[1] for it in exercise.given.accepted if it}
    return impossible(exercise, "impossible") if len(values) > 1 else None


def logs_cannot_differ(reason, exercise):
    pairs = combinations(exercise.given.logs.values(), 2)
    differ = any(a != b for one, other in pairs for a, b in zip(one, other, strict=False))
    return impossible(exercise, reason) if differ else None


def models_alike(exercise):
    found = allowed.search(exercise.given)
    strongest = found.get("linearizable")
    return allowed.response_of(exercise.given, dict.fromkeys(found, strongest)) if strongest else None


def lagging(rule, exercise):
    return program.respond(rule, exercise.given)


LEARNERS = {
    "smaller-time": partial(by_time, "lamport"),
    "vector-sums": partial(by_time, "vector"),
    "one-value": one_value,
    "cannot-differ": partial(logs_cannot_differ, "matching"),
    "leader-has-all": partial(logs_cannot_differ, "leaders"),
    "models-alike": models_alike,
    "sync-ignored": partial(lagging, "sync-ignored"),
    "own-write-missed": partial(lagging, "own-write-missed"),
}
"""For the rules that a learner can apply where the kind might not expect it. None is the right answer."""


def questions(name, rounds):
    kind = KINDS[name]
    for version in range(kind.since, LATEST + 1):
        yield from (generate(name, seed, version=version) for seed in range(rounds * cycle_of(kind, version)))


@pytest.mark.parametrize("name", sampled(KINDS, ["clocks", "paxos-possible"]))
def test_no_other_rule_is_named_alone(name):
    named, blamed = set(), []
    for exercise in questions(name, 2):
        for rule in KINDS[name].rules:
            learner = LEARNERS.get(rule.name)
            response = learner(exercise) if learner else rule.respond(exercise.given)
            fitting = [it.rule for it in grade(exercise, response).key.mistakes] if response else []
            named |= {rule.name} & {*fitting}
            if fitting and rule.name not in fitting:
                blamed.append((exercise.version, exercise.seed, rule.name, fitting))
    assert blamed == []
    assert named == {it.name for it in KINDS[name].rules}


@pytest.mark.parametrize("name", ["clocks", "paxos-possible"])
def test_a_rule_also_has_a_run_where_the_generators_ignore_it(name):
    runs = [
        recording_of(exercise, rule.name)
        for exercise in questions(name, 1)
        for rule in KINDS[name].rules
        if not rule.drawn_where(exercise.given) and rule.name in [it.rule for it in exercise.key.mistakes]
    ]
    assert runs
    assert all(b'"finding"' in it for it in runs)
