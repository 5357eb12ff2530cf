"""Practice questions: generate, solve and grade them. The kinds are loaded on first use."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from app.python_api.runs import Run
from app.sim.expectations import run_scenario

if TYPE_CHECKING:
    from app.learn.practice.exercises import Exercise


@dataclass(frozen=True)
class Grade:
    """What came of an answer. `diagnoses` has the wrong rules that give it, each with its explanation."""

    right: bool
    diagnoses: dict[str, str]


class Question:
    """A practice question with its key. `print` shows it without the key."""

    def __init__(self, exercise: Exercise, lang: str = "en") -> None:
        self._exercise, self._lang = exercise, lang
        record = exercise.record()
        self.kind: str = record["kind"]
        self.seed: int | None = exercise.seed
        self.generator: int | None = None if exercise.seed is None else exercise.version
        self.given: dict[str, Any] = record["given"]
        self.answer: Any = record["answer"]
        """As in the file format. None if it is undecided."""
        self.left_out: list[str] = [*exercise.left_out]
        """The words of a typed question that were not read, and so have no part in the answer."""

    @property
    def options(self) -> dict[str, list[str]]:
        """What can be selected, for each part of the question. A part without options is typed: `"1,0,2"`."""
        return {field.name: [it.id for it in field.options] for field in self._exercise.question.fields}

    @property
    def solution(self) -> str:
        """The answer and the worked solution, in words."""
        from app.learn.practice.terminal import solution_text

        return solution_text(self._exercise, self._lang)

    def grade(self, response: Mapping[str, str | Sequence[str]]) -> Grade:
        """Judge a selection from `options`. Raises Refused if it is none."""
        from app.learn.practice.exercises import grade

        selected = {name: [it] if isinstance(it, str) else [*it] for name, it in response.items()}
        verdict = grade(self._exercise, selected)
        return Grade(
            verdict.right, {it.rule: it.diagnosis.in_language(self._lang) for it in verdict.key.mistakes}
        )

    def run(self, name: str = "proof") -> Run:
        """Return the run that proves the key, or with the name of a wrong rule, the run in which that rule
        fails. Raises Refused if there is none."""
        return Run(self.kind, run_scenario(self._exercise.run(name)))

    def __str__(self) -> str:
        from app.learn.practice.terminal import question_text

        return question_text(self._exercise.question, self._lang)

    def __repr__(self) -> str:
        left_out = f", leaving out {self.left_out}" if self.left_out else ""
        return f"<Question {self.kind}: {self.given}{left_out}>"


def practice(
    kind: str, seed: int, *, difficulty: int | None = None, lang: str = "en", generator: int = 1
) -> Question:
    """Return the question of a kind and a seed, in that version of the generators. Raises Refused."""
    from app.learn.practice.exercises import generate

    return Question(generate(kind, seed, difficulty, generator), lang)


def solve(kind: str, given: Mapping[str, Any] | str, *, lang: str = "en") -> Question:
    """Answer your own question: a `given` of the file format, or text as on the page. Raises Refused."""
    from app.learn.practice import exercises

    exercise = exercises.solve_text(kind, given) if isinstance(given, str) else exercises.solve(kind, given)
    return Question(exercise, lang)
