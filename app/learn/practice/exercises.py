"""Generates, solves and grades questions of every kind.

A seed decides everything, including the difficulty, the conventions and the wrong rule that the question is
aimed at. So a kind, a seed and a version (`versions.py`) name a question, and choosing a harder question
means choosing another seed (`seed_for`, `seed_under`).
"""

from __future__ import annotations

import dataclasses
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from hashlib import blake2b
from typing import Any, Protocol

import msgspec

from app.learn.practice.dice import Dice
from app.learn.practice.drafts import Reading, given_of, read_text
from app.learn.practice.form import Draft
from app.learn.practice.frames import Run, config_of
from app.learn.practice.generators import generator_of
from app.learn.practice.generators.choosing import Aim, Generator, choose
from app.learn.practice.kind import DIFFICULTIES, Convention, Kind, Solution, WrongRule
from app.learn.practice.names import Names, renamed
from app.learn.practice.numbers import read_numbers, typed
from app.learn.practice.question import Data, Question, Response, same
from app.learn.practice.registry import kind_named
from app.learn.practice.text import Text, say
from app.learn.practice.versions import FIRST, check_version, named
from app.sim.config import ClusterConfig
from app.sim.errors import Refused

MAX_SEED = 2**53 - 1
"""The largest whole number that a browser can hold exactly."""
CONVENTION_SEEDS = 10**15
"""So many seeds in a row share their conventions. The first have none."""
MAX_DRAWS = 300
MAX_AMBIGUOUS_DRAWS = 25
"""After so many questions on which another wrong rule agrees with the targeted one, one of them will do."""
PROOF = "proof"
"""Names the solution's run, where the name of a wrong rule names that rule's run."""


class Mistake(Data, frozen=True):
    """A wrong rule, and the wrong response that it gives to one question."""

    rule: str
    response: Response
    name: Text
    diagnosis: Text
    lesson: str


class Key(Data, frozen=True):
    """All that grading needs. It must not reach the page of a student whom the server grades."""

    response: Response
    steps: list[Text]
    marks: list[str]
    has_proof_run: bool
    mistakes: list[Mistake]
    examples: dict[str, Text] = msgspec.field(default_factory=dict)
    """The labels of the solution's examples, by the names of their runs."""


class Verdict(Data, frozen=True):
    right: bool
    response: Response
    key: Key
    """Its `mistakes` are only those that give this response. None of them means: no diagnosis."""


@dataclass(frozen=True)
class Exercise:
    """A question with everything that belongs to it. Only `question` is public."""

    kind: Kind[Any]
    given: Any
    seed: int | None
    """None for a question that somebody has brought."""
    question: Question
    solution: Solution
    key: Key
    names: Names = dataclasses.field(default_factory=dict)
    """What its author calls the nodes."""
    version: int = FIRST
    """Of the generator that has drawn it."""
    left_out: Sequence[str] = ()
    """The words of a typed question that were not read. The first of the key's steps then quotes them."""

    @property
    def fingerprint(self) -> str:
        """Equal for equal questions, whatever their seeds."""
        return blake2b(msgspec.json.encode([self.kind.name, self.given]), digest_size=4).hexdigest()

    def record(self) -> dict[str, Any]:
        """Return the question as a line of the file format."""
        given = msgspec.json.decode(msgspec.json.encode(self.given))
        record = {"kind": self.kind.name, "given": given, "answer": self.solution.answer}
        if self.seed is None:
            return record | ({"leftOut": [*self.left_out]} if self.left_out else {})
        return record | {"seed": self.seed, "difficulty": difficulty_of(self.seed)} | named(self.version)

    def run(self, name: str = PROOF) -> ClusterConfig:
        """Return the run that proves the key, or that of a wrong rule which fails on this question. Raises
        Refused if there is none."""
        return config_of(self.staged(name))

    def staged(self, name: str = PROOF) -> Run:
        """Return the same, with its look on the question's board if it has one."""
        if name == PROOF and self.solution.run:
            return self.solution.run()
        for example_name, example in zip(self.key.examples, self.solution.examples, strict=True):
            if example_name == name:
                return example.run()
        for rule in self.kind.rules:
            if rule.name == name and any(mistake.rule == name for mistake in self.key.mistakes):
                return rule.run(self.given)
        raise Refused("practice-no-run", name=name[:60])


def cycle_of(kind: Kind[Any], version: int = FIRST) -> int:
    """Return how many consecutive seeds cover every difficulty and target. Seeds that differ by a multiple of
    it give equally hard variants."""
    return len(DIFFICULTIES) * (len(kind.targets(version)) + 1)


def difficulty_of(seed: int) -> int:
    return DIFFICULTIES[seed % len(DIFFICULTIES)]


def target_of(kind: Kind[Any], seed: int, version: int = FIRST) -> WrongRule[Any] | None:
    """Return the wrong rule that fails on the seed's question. Some seeds have none: if the obvious answer
    were always wrong, that would give the key away."""
    return (*kind.targets(version), None)[seed % cycle_of(kind, version) // len(DIFFICULTIES)]


def seed_for(
    kind: Kind[Any], seed: int, difficulty: int | None = None, rule: str | None = None, version: int = FIRST
) -> int:
    """Return a seed near `seed` that has this difficulty and is aimed at this wrong rule."""
    variant, rest = divmod(seed, cycle_of(kind, version))
    target, level = divmod(rest, len(DIFFICULTIES))
    if difficulty is not None:
        level = DIFFICULTIES.index(difficulty)
    if rule is not None:
        target = [it.name for it in kind.targets(version)].index(rule)
    return variant * cycle_of(kind, version) + target * len(DIFFICULTIES) + level


def conventions_of(kind: Kind[Any], seed: int) -> list[Convention[Any]]:
    return [it for bit, it in enumerate(kind.conventions) if seed // CONVENTION_SEEDS >> bit & 1]


def seed_under(kind: Kind[Any], seed: int, conventions: Collection[str], version: int = FIRST) -> int:
    """Return a seed with the difficulty and the aim of an ordinary one, and with those of these conventions
    that the kind has."""
    first = CONVENTION_SEEDS * sum(
        1 << bit for bit, it in enumerate(kind.conventions) if it.name in conventions
    )
    return seed + first + -first % cycle_of(kind, version)


def generate(name: str, seed: int, difficulty: int | None = None, version: int = FIRST) -> Exercise:
    """Return the question of a kind and a seed. With a `difficulty`, it is that of the nearest seed that has
    it. A kind that is newer than the version begins with its own first. Raises Refused."""
    kind = kind_named(name)
    check_version(version)
    version = max(version, kind.since)
    if not 0 <= seed <= MAX_SEED:
        raise Refused("practice-seed", most=MAX_SEED)
    if difficulty not in (None, *DIFFICULTIES):
        raise Refused("practice-difficulty", known=", ".join(map(str, DIFFICULTIES)))
    seed = seed_for(kind, seed, difficulty, version=version)
    return replace(_exercise(kind, _draw(kind, seed, version), seed), version=version)


def _draw(kind: Kind[Any], seed: int, version: int) -> Any:
    if version == FIRST:
        return _draw_first(kind, seed)
    dice, target = Dice(seed, f"practice/{kind.name}/{version}"), target_of(kind, seed, version)
    difficulty = difficulty_of(seed)
    aim = Aim(max(difficulty, target.difficulty), target.name) if target else Aim(difficulty, "")
    generator = generator_of(kind)
    for convention in conventions_of(kind, seed):
        generator = _under(convention, generator)
    return choose(generator, [it.for_generators() for it in kind.targets(version)], dice, aim)


def _under(convention: Convention[Any], generator: Generator[Any]) -> Generator[Any]:
    return replace(generator, draw=lambda dice, aim: convention.apply(generator.draw(dice, aim)))


def _draw_first(kind: Kind[Any], seed: int) -> Any:
    """Draw until the targeted rule gives a wrong response, if possible one that no other rule gives."""
    dice, target = Dice(seed, f"practice/{kind.name}"), target_of(kind, seed)
    decided, ambiguous = [], []
    for _ in range(MAX_DRAWS):
        given = kind.draw(dice, difficulty_of(seed))
        solution = kind.solve(given)
        if solution.answer is None:
            continue
        if target is None:
            return given
        decided.append(given)
        wrong = target.respond(given)
        if wrong is None or same(wrong, solution.response):
            continue
        if not any(same(wrong, rule.respond(given)) for rule in kind.targets(FIRST) if rule is not target):
            return given
        ambiguous.append(given)
        if len(ambiguous) == MAX_AMBIGUOUS_DRAWS:
            break
    return (ambiguous or decided)[0]


def solve(name: str, given: Any) -> Exercise:
    """Return the exercise for a `given` of the file format. Raises Refused."""
    kind = kind_named(name)
    return _exercise(kind, kind.read(given), None)


def solve_text(name: str, text: str) -> Exercise:
    """Return the exercise for a question that somebody has typed. Raises Refused, also if words that could
    change the answer were not understood."""
    return solve_reading(name, read_text(kind_named(name), text))


def solve_reading(name: str, reading: Reading) -> Exercise:
    """Return the exercise for what was read of a text. Raises Refused."""
    if reading.doubt:
        raise reading.doubt
    exercise = solve_draft(name, reading.draft)
    if not (caveat := reading.caveat):
        return exercise
    key = msgspec.structs.replace(exercise.key, steps=[caveat, *exercise.key.steps])
    return replace(exercise, key=key, left_out=reading.left_out)


def solve_draft(name: str, draft: Draft) -> Exercise:
    """Return the exercise for what stands in the editor, under its author's names. Raises Refused."""
    kind = kind_named(name)
    given, names = given_of(kind, draft)
    exercise = _exercise(kind, given, None)
    question, key = renamed(exercise.question, names), renamed(exercise.key, names)
    return replace(exercise, question=question, key=key, names=names)


def _exercise(kind: Kind[Any], given: Any, seed: int | None) -> Exercise:
    solution = kind.solve(given)
    mistakes = [
        _mistake(kind, rule, response)
        for rule in (kind.rules if solution.answer is not None else ())
        if (response := rule.respond(given)) is not None and not same(response, solution.response)
    ]
    examples = {f"example-{at + 1}": example.label for at, example in enumerate(solution.examples)}
    key = Key(
        solution.response, [*solution.steps], [*solution.marks], solution.run is not None, mistakes, examples
    )
    return Exercise(kind, given, seed, kind.pose(given), solution, key)


def _mistake(kind: Kind[Any], rule: WrongRule[Any], response: Response) -> Mistake:
    key = f"{kind.name}.rule.{rule.name}"
    return Mistake(rule.name, response, say(key), say(f"{key}.diagnosis"), rule.lesson)


class Gradable(Protocol):
    """An exercise, or what a class has stored of one."""

    @property
    def question(self) -> Question: ...

    @property
    def key(self) -> Key: ...


def grade(exercise: Gradable, response: Response) -> Verdict:
    """Judge a response, and name the wrong rules that give it. Raises Refused if it does not fit the form.
    static/js/learn/practice/grade.js does the same for somebody who practises alone."""
    response, key = _checked(exercise.question, response), exercise.key
    matching = [mistake for mistake in key.mistakes if same(mistake.response, response)]
    return Verdict(same(key.response, response), response, msgspec.structs.replace(key, mistakes=matching))


def _checked(question: Question, response: Response) -> Response:
    """Return the response with what was typed in its one spelling."""
    fields, spelled = {field.name: field for field in question.fields}, {}
    for name in sorted({*fields, *response}):
        field, given = fields.get(name), set(response.get(name, ()))
        if (
            field
            and field.numbers
            and len(given) == 1
            and (numbers := read_numbers(min(given), field.numbers))
        ):
            spelled[name] = typed(numbers)
        elif (
            not field
            or not given <= {it.id for it in field.options}
            or not (field.multiple or len(given) == 1)
        ):
            raise Refused("practice-response", field=name[:60])
    return response | spelled
