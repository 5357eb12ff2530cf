"""The general rules that lessons draw from their runs withstand an attack, and false ones do not."""

import re
import shutil
import tomllib
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest

from app.__main__ import main
from app.learn.lessons.attack import Attack, attacks_on
from app.learn.lessons.check import check
from app.learn.lessons.lesson import FILE, HOME, read_lesson
from app.learn.lessons.rules import GeneralRule
from app.learn.lessons.runner import Run, run_lesson
from app.sim.errors import Refused
from tests.sweeping import for_each, sampled

FOLDERS = {file.parent.name: file.parent for file in sorted(HOME.parent.glob(f"*/*/{FILE}"))}
WITH_RULES = [
    name for name, folder in FOLDERS.items() if "[[step.rule]]" in (folder / FILE).read_text("utf-8")
]
FALSE_RULES = tomllib.loads(Path(__file__).with_name("false_rules.toml").read_text("utf-8"))


@cache
def run_of(name: str) -> Run:
    return run_lesson(read_lesson(FOLDERS[name]))


def problem_of(lesson: str, step: str, **rule) -> Refused | None:
    run = run_of(lesson)
    span = next(span for span in run.spans if span.step.id == step)
    return Attack(run, span, GeneralRule(**{"says": "a rule"} | rule)).problem()


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(WITH_RULES, ["2pc-single-point", "paxos-safe", "pigeons"]))
def test_no_rule_of_a_lesson_has_a_counter_example(name: str) -> None:
    problems = [attack.problem() for attack in attacks_on(run_of(name))]
    assert problems
    assert [str(problem) for problem in problems if problem] == []


@pytest.mark.ci
@pytest.mark.parametrize(
    "name", sampled(FALSE_RULES, ["raft-next-leader", "zab-next-leader", "majority-can-talk"])
)
def test_a_false_rule_is_broken(name: str) -> None:
    assert "has a counter-example" in str(problem_of(**FALSE_RULES[name]))


BUGS = [
    ("raft-figure-8", "counts-old-terms"),
    ("raft-replication", "no-log-check"),
    ("raft-election", "vote-not-durable"),
    ("paxos-parliament", "paxos-accepted-lost"),
    ("paxos-safe", "paxos-picks-lowest"),
    ("two-phases", "2pc-majority"),
    ("saga", "saga-compensates-forwards"),
]


@pytest.mark.parametrize(("name", "mutant"), sampled(BUGS, [BUGS[-1]]))
def test_a_lesson_s_rule_is_broken_if_the_protocol_has_a_bug(name: str, mutant: str) -> None:
    lesson = read_lesson(FOLDERS[name])
    config = lesson.config.model_copy(update={"mutants": {lesson.config.services[0]: mutant}})
    attacks = attacks_on(run_lesson(replace(lesson, config=config)))
    assert any("has a counter-example" in str(attack.problem()) for attack in attacks)


def test_a_rule_whose_premise_is_never_reached_is_not_covered() -> None:
    rule = {"if": "c2.answers[-1].result == 'never written'", "then": "false"}
    assert "nothing was tested" in str(problem_of("pigeons", "read", **rule))


def test_a_premise_that_only_an_attack_reaches_counts() -> None:
    rule = {"if": "n1.status == 'crashed'", "then": "len(nodes) < 3"}
    assert problem_of("pigeons", "apples", **rule) is None


def test_once_remembers_its_premise_and_if_does_not() -> None:
    crashed = "n1.status == 'crashed'"
    assert problem_of("pigeons", "apples", **{"if": crashed, "then": crashed}) is None
    assert re.search(
        r"crash n1; \S+ restart n1$", str(problem_of("pigeons", "apples", once=crashed, then=crashed))
    )


def test_within_allows_that_much_time_and_no_more() -> None:
    """The write is answered after four hops of 20 ms."""
    rule = {"if": "c1.serial == 1", "then": "c1.answered >= 1", "faults": ["duplicate"]}
    assert "broken at 15ms" in str(problem_of("pigeons", "write", **rule, within="15ms"))
    assert problem_of("pigeons", "write", **rule, within="2s") is None


# --- in a lesson of one's own -------------------------------------------------------------------------------

OWN = {
    "says": '"Cause a stale read"',
    "if": "\"n1.status == 'crashed'\"",
    "then": '"len(nodes) < 3"',
    "start": '"apples"',
}


def own_lesson(tmp_path: Path, **changes: str | None) -> Path:
    """Return a copy of a lesson whose last step has one more rule."""
    folder = Path(shutil.copytree(HOME / "pigeons", tmp_path / "mine"))
    lines = [f"{key} = {value}" for key, value in (OWN | changes).items() if value is not None]
    with (folder / FILE).open("a", encoding="utf-8") as file:
        file.write("\n".join(["", "[[step.rule]]", *lines, ""]))
    return folder


MISTAKES = [
    ({"says": '"Words that are not there"'}, "rule.says: no text in this step contains"),
    ({"if": None}, "rule: a rule must have a premise"),
    ({"then": '"n1.stor == 1"'}, "rule.then: "),
    ({"start": '"aples"'}, "rule.start: "),
    ({"faults": '["lie"]'}, "rule.faults: There is no fault"),
    ({"requests": '["put x {number}"]'}, "rule.requests: only these words"),
    ({"orders": '["n9 exchange"]'}, "rule.orders: "),
    ({"within": '"soon"'}, "within"),
    ({"within": '"1s..2s"'}, "rule.within: "),
]


@for_each("changes, said", MISTAKES)
def test_a_mistake_in_a_rule_gets_one_sentence(changes, said, tmp_path_factory) -> None:
    _, problems = check(own_lesson(tmp_path_factory.mktemp("lesson"), **changes))
    (problem,) = problems
    assert said in str(problem)


def test_lesson_check_attacks_rules_only_when_asked(tmp_path: Path, capsys) -> None:
    folder = str(own_lesson(tmp_path, then='"len(nodes) == 3"'))
    assert main(["lesson", "check", folder]) == 0
    assert main(["lesson", "check", "--rules", "--lang", "zh", folder]) == 1
    assert re.search(r"规则“Cause a stale read”有反例.* crash n1", capsys.readouterr().out)
