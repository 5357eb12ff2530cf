"""`question:ID`: a teacher's own question. Only the first answer counts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from msgspec import Meta, to_builtins
from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.choices import Choices
from app.learn.tasks.free_answers import as_number, as_text, comparison_key
from app.learn.tasks.task import Graded, Submission, Task, read
from app.sim.errors import Refused
from app.texts import LANGS

MAX_TEXT_CHARS, MAX_CHOICE_CHARS, MAX_ANSWER_CHARS, MAX_CHOICES = 1_000, 120, 300, 8

Text = Annotated[str, Meta(max_length=MAX_TEXT_CHARS)]
Choice = Annotated[str, Meta(max_length=MAX_CHOICE_CHARS)]
Value = Annotated[str, Meta(max_length=MAX_ANSWER_CHARS)]


class OwnQuestion(Submission, frozen=True, omit_defaults=True):
    ask: Literal["choices", "number", "text"]
    text: Text
    choices: Annotated[tuple[Choice, ...], Meta(max_length=MAX_CHOICES)] = ()
    truth: Value | None = None
    """Of choices, the index. Without it, every answer is right."""
    explanation: Text = ""
    hide_key: bool | None = None
    """Whether `truth` and `explanation` wait for the last deadline. Without it, they follow the answer."""

    def parse(self, value: str) -> str:
        """Return an answer in its usual form. Raises Refused if it does not fit the question."""
        parsed = as_number(value) if self.ask == "number" else as_text(value)
        if not parsed or (self.choices and parsed not in map(str, range(len(self.choices)))):
            raise Refused("class-answer", value=value[:60])
        return parsed

    @property
    def key_index(self) -> int | None:
        return int(self.parse(self.truth)) if self.choices and self.truth else None


def read_question(value: Any) -> OwnQuestion:
    """Return the question that a teacher has written. Raises Refused."""
    question = read(value, OwnQuestion, "task-question")
    choices, wants_choices = question.choices, question.ask == "choices"
    if not all(map(str.strip, (question.text, *choices))) or (len(choices) < 2 if wants_choices else choices):
        raise Refused("class-question-form")
    if question.truth:
        question.parse(question.truth)
    return question


class Answer(Submission, frozen=True):
    value: Value = ""
    """Of choices, the index in their present order."""
    choice: Value = ""
    """Or one of the posed `choice_ids`, which still means that choice after an edit."""


@dataclass(frozen=True, init=False)
class QuestionTask(Task):
    question: OwnQuestion
    choices: Choices
    is_over: bool
    """Whether everybody's deadline has passed."""

    def __init__(
        self,
        id: str,
        question: OwnQuestion | Mapping[str, Any],
        choices: Choices | None = None,
        is_over: bool = False,
    ) -> None:
        """`id` is the task's, with or without `question:`. Raises Refused if the question is malformed."""
        checked = read_question(to_builtins(question))
        title = dict.fromkeys(LANGS, as_text(checked.text))
        super().__init__(f"question:{id.removeprefix('question:')}", title, "", "")
        object.__setattr__(self, "question", checked)
        object.__setattr__(self, "choices", choices or Choices.first(checked.choices))
        object.__setattr__(self, "is_over", is_over)

    def is_closed(self, earlier: Sequence[Attempt]) -> bool:
        return bool(earlier)

    def pose(self, earlier: Sequence[Attempt], secret: int, person: str) -> dict[str, Any]:
        """Return `{ask, text, choices, choice_ids}`, and the `feedback` once it is answered or its key is
        shown."""
        question = self.question
        posed: dict[str, Any] = {
            "ask": question.ask,
            "text": question.text,
            "choices": list(question.choices),
        }
        posed |= {"choice_ids": self.choices.ids} if question.choices else {}
        if earlier:
            return posed | {"feedback": self._feedback(_counted(earlier))}
        if question.hide_key and self.is_over:
            return posed | {"feedback": {"value": None, "right": False} | self._key()}
        return posed

    def grade(
        self, earlier: Sequence[Attempt], secret: int, person: str, submission: dict[str, Any], at: int
    ) -> Graded:
        """Grade an answer. The feedback is `{value, right, truth, explanation}`, of the one that counts. A
        key that waits for the deadline is empty, and `hidden`. `removed` has the words of a choice that is no
        longer offered."""
        answer = read(submission, Answer)
        if earlier:
            return _counted(earlier), self._feedback(_counted(earlier))
        attempt = self.graded(
            Attempt(self.id, at, False, False, response={"value": [self._value_of(answer)]})
        )
        return attempt, self._feedback(attempt)

    def graded(self, attempt: Attempt) -> Attempt:
        """Return an attempt with the grade that the present key gives it."""
        (value,), truth = attempt.response["value"], self.question.truth
        right = not truth or comparison_key(value) == comparison_key(self._value_of(Answer(truth)))
        return replace(attempt, right=right, completes=right and not attempt.superseded)

    def exported(self, attempt: Attempt) -> Attempt:
        """Return an attempt with its choice's present index as `value`, and that choice's `words`."""
        if not self.question.choices:
            return attempt
        index, words = self.choices.place_of(attempt.response["value"][0])
        return replace(attempt, response={"value": [str(index)], "words": [words]})

    def _value_of(self, answer: Answer) -> str:
        """Return an answer as it is stored: a choice's id, a number or a text. Raises Refused."""
        if not answer.choice:
            value = self.question.parse(answer.value)
            return self.choices.ids[int(value)] if self.question.choices else value
        if answer.choice not in self.choices.ids:
            raise Refused("assign-stale")
        return answer.choice

    def _feedback(self, attempt: Attempt) -> dict[str, Any]:
        response = self.exported(attempt).response
        is_removed = self.question.choices and attempt.response["value"][0] not in self.choices.ids
        removed = {"removed": response["words"][0]} if is_removed else {}
        return {"value": response["value"][0], "right": attempt.right} | removed | self._key()

    def _key(self) -> dict[str, Any]:
        question = self.question
        if question.hide_key and question.truth and not self.is_over:
            return {"truth": None, "explanation": "", "hidden": True}
        return {"truth": question.truth or None, "explanation": question.explanation}


def _counted(attempts: Sequence[Attempt]) -> Attempt:
    """Return the answer that decides the point. Only merged rows have several."""
    return max(attempts, key=lambda it: (it.completes, not it.superseded))
