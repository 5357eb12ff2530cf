"""Questions: those that the lead asks the class, and those that students write."""

from __future__ import annotations

from typing import Any

from msgspec.structs import replace

from app.learn.tasks.free_answers import as_number, as_text, comparison_key, without_direction_marks
from app.sim.errors import Refused
from app.teach.classes.events import (
    LEAD,
    Again,
    Answer,
    Ask,
    Close,
    Cover,
    Dismiss,
    Group,
    Reopen,
    Reveal,
    Settle,
    Share,
    Vote,
    Write,
)
from app.teach.classes.plan import QuestionPart, question_by_language
from app.teach.classes.rules import Audience, apply
from app.teach.classes.state import ClassState, Question, WrittenQuestion
from app.texts import Lang

MOST_QUESTIONS, MOST_WRITTEN, MOST_UNANSWERED = 200, 500, 5
"""In one class: questions of the lead, written ones, and of these not yet answered from one student."""


# --- questions of the lead --------------------------------------------------------------------------------


def _open_question(state: ClassState) -> Question:
    if state.question is None:
        raise Refused("class-no-question")
    return state.question


def change_question(state: ClassState, **changes: Any) -> ClassState:
    questions = list(state.questions)
    questions[state.current] = replace(questions[state.current], **changes)
    return replace(state, questions=tuple(questions))


def reworded_for(question: Question | None) -> tuple[str, ...]:
    """Return the students whose pages may get their own answers in other words when the key is released."""
    return tuple(question.marks()) if question and (question.grouped or question.spellings) else ()


def _is_planned(state: ClassState, event: Ask) -> bool:
    """Return whether this is the question of the part of the plan that the class is in."""
    part = state.part
    return isinstance(part, QuestionPart) and not event.step and event.words == question_by_language(part)


def add_question(state: ClassState, question: Question) -> ClassState:
    """Return the class with a new question on the screens. The question gets its id and its part here."""
    count = len(state.questions)
    if count >= MOST_QUESTIONS:
        raise Refused("class-questions", limit=MOST_QUESTIONS)
    question = replace(question, id=f"q{count + 1}", part=state.progress.at)
    return replace(state, questions=(*state.questions, question)).with_question(count)


@apply.register
def _(event: Ask, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    choices = tuple(" ".join(choice.split()) for choice in event.choices)
    if not event.text.strip() or (event.kind == "choices") != (len(choices) > 1) or not all(choices):
        raise Refused("class-question-form")
    question = Question(
        "", event.kind, event.text.strip(), choices, None, event.step, at,
        messages=event.messages, words=event.words, planned=_is_planned(state, event), reason=event.reason,
        key=event.key, predicts=event.predicts or bool(event.reason), link=event.link, other=event.other,
        awaits_run=event.predicts and (event.truth is not None or bool(event.reason)),
    )  # fmt: skip
    if event.truth is not None:
        question = replace(question, truth=_parse_answer(state, question, event.truth))
    if event.outcome is not None:
        question = replace(question, outcome=_parse_answer(state, question, event.outcome))
    return add_question(state, question), Audience(public=True, at_once=True)


@apply.register
def _(event: Close, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    question = _open_question(state)
    if question.phase != "open":
        raise Refused("class-closed")
    lasted = question.lasted + at - (question.reopened or question.asked)
    state = change_question(state, phase="closed", closed=at, lasted=lasted)
    return state, Audience(public=True, at_once=True)


@apply.register
def _(event: Again, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    question = _open_question(state)
    if question.phase == "revealed":
        raise Refused("class-revealed")
    if question.practice:
        raise Refused("class-practice-again")
    if len(question.votes) > 1:
        raise Refused("class-voted-twice")
    return change_question(
        state, phase="open", votes=(*question.votes, {}), times=(*question.times, {}), reopened=at, lasted=0
    ), Audience(public=True, at_once=True, people=tuple(state.people))


@apply.register
def _(event: Reveal, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Reveal how the class answered, and what is right. That may become known only later, when the run has
    decided it."""
    question = _open_question(state)
    truth = question.truth if event.truth is None else _parse_answer(state, question, event.truth)
    is_revealed = question.phase == "revealed"
    if is_revealed and truth == question.truth and not question.awaits_run and question.run != "goes-on":
        raise Refused("class-revealed")
    people = reworded_for(question)
    awaits_run = question.awaits_run and not is_revealed
    state = change_question(state, phase="revealed", truth=truth, awaits_run=awaits_run, run="")
    return state, Audience(public=True, at_once=True, people=people)


@apply.register
def _(event: Reopen, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Put a question back on the screens, and let its last vote go on."""
    part = state.progress.at
    found = (i for i, q in enumerate(state.questions) if q.id == event.question and q.part == part)
    index = next(found, None)
    if index is None:
        raise Refused("class-other-question")
    state = replace(state, explained="").with_question(index)
    if event.votes:
        if state.questions[index].practice and state.questions[index].phase == "revealed":
            raise Refused("class-practice-again")
        state = change_question(state, phase="open", reopened=at, was_revealed=False)
    return state, Audience(public=True, at_once=True, people=tuple(state.people))


@apply.register
def _(event: Dismiss, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Take the question off the screens. The plan's question comes back if another one had replaced it.
    A revealed question that waits for the end of a detour does not come back."""
    waiting = state.detour.question if state.detour and state.question is None else None
    if state.detour and waiting is not None and state.questions[waiting].phase == "revealed":
        return replace(state, detour=replace(state.detour, question=None)), Audience(lead=False)
    question = _open_question(state)
    back = None if question.planned or state.detour else state.planned_question(question.part)
    people = () if back is None else tuple(state.people)
    return state.with_question(back), Audience(public=True, at_once=True, people=people)


def question_to_answer(state: ClassState, id: str) -> Question:
    """Return the question on the screens. Raises Refused unless it has that id and takes answers."""
    question = _open_question(state)
    if question.id != id:
        raise Refused("class-other-question")
    if question.phase != "open":
        raise Refused("class-closed")
    return question


def with_answer(state: ClassState, person: str, value: str, at: int) -> ClassState:
    question = _open_question(state)
    answers, times = question.answers | {person: value}, question.times[-1] | {person: at}
    return change_question(state, votes=(*question.votes[:-1], answers), times=(*question.times[:-1], times))


@apply.register
def _(event: Answer, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Record an answer. While the question is open, one may answer as often as one likes: the last one
    counts, and nobody is asked to be quick."""
    question = question_to_answer(state, event.question)
    value, place = _parse_answer(state, question, event.value), f"{len(question.votes) - 1} {by}"
    if question.kind == "text" and (place in question.spellings or as_text(event.value) != value):
        state = change_question(state, spellings=question.spellings | {place: as_text(event.value)})
    return with_answer(state, by, value, at), Audience(public=True, people=(by,))


def _free_question(state: ClassState, *values: str) -> Question:
    """Return the question that is asked. Raises Refused unless `values` are free answers to it."""
    question = _open_question(state)
    given = {value for vote in question.votes for value in vote.values()}
    for value in values:
        if question.kind != "text" or value not in given:
            raise Refused("class-answer", value=value)
    return question


@apply.register
def _(event: Group, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Count a free answer with another one, or by itself again. Answers that were counted with it go with it
    to the other one."""
    question = _free_question(state, *filter(None, (event.value, event.into)))
    into = question.counted_as(event.into)
    grouped = {value: other for value, other in question.grouped.items() if value != event.value}
    if into and into != event.value:
        moved = {value: into if other == event.value else other for value, other in grouped.items()}
        grouped = moved | {event.value: into}
    people = tuple(question.answers) if question.phase == "revealed" else ()
    return change_question(state, grouped=grouped), Audience(public=True, people=people)


@apply.register
def _(event: Cover, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    question = _free_question(state, event.value)
    covered = question.covered | {event.value} if event.on else question.covered - {event.value}
    state = change_question(state, covered=covered, held=question.held - {event.value})
    return state, Audience(public=True, at_once=True)


def _parse_answer(state: ClassState, question: Question, value: str) -> str:
    """Return an answer as it is counted: the number of a choice, a node, a message's id, a number, or a text.
    Raises Refused when it does not fit the question."""
    wanted: tuple[str, ...] = ()
    if question.kind == "choices":
        wanted = tuple(str(i) for i in range(len(question.choices)))
    elif question.kind == "node":
        wanted = state.nodes
    elif question.kind == "message" and question.messages:
        wanted = tuple(question.messages)
    elif question.kind == "message" and value.isascii() and value.isdecimal():
        wanted = (value,)
    elif question.kind == "number":
        value = as_number(value)
        wanted = (value,)
    elif question.kind == "text":
        value = _said_before(question, as_text(value))
        wanted = (value,) if value else ()
    if value not in wanted:
        raise Refused("class-answer", value=value)
    return value


def _said_before(question: Question, value: str) -> str:
    """Return the words in which the same answer was given first, or `value` if it is new: answers that say
    the same are counted together."""
    said = [
        *([question.truth] if question.truth else []),
        *(v for vote in question.votes for v in vote.values()),
    ]
    return next((other for other in said if comparison_key(other) == comparison_key(value)), value)


# --- questions in writing ---------------------------------------------------------------------------------


@apply.register
def _(event: Write, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    text = without_direction_marks(event.text).strip()
    if not text:
        raise Refused("class-question-form")
    waiting = sum(w.person == by and not w.done for w in state.written)
    if waiting >= MOST_UNANSWERED or len(state.written) >= MOST_WRITTEN:
        raise Refused("class-written", limit=MOST_UNANSWERED)
    written = WrittenQuestion(len(state.written) + 1, by, text, at)
    return replace(state, written=(*state.written, written)), Audience(public=state.shares, people=(by,))


@apply.register
def _(event: Settle, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    found = next((w for w in state.written if w.id == event.written), None)
    if found is None:
        raise Refused("class-no-question")
    written = tuple(replace(w, done=True) if w is found else w for w in state.written)
    return replace(state, written=written), Audience(public=state.shares, people=(found.person,))


@apply.register
def _(event: Share, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return replace(state, shares=event.on), Audience(public=True, at_once=True, people=tuple(state.people))


@apply.register
def _(event: Vote, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    found = next((w for w in state.written if w.id == event.written and not w.done), None)
    if found is None or not (state.shares and found.released):
        raise Refused("class-no-question")
    votes = found.votes | {by} if event.on else found.votes - {by}
    written = tuple(replace(w, votes=votes) if w is found else w for w in state.written)
    return replace(state, written=written), Audience(public=True, people=(by,))


# --- questions of a plan ----------------------------------------------------------------------------------


def planned_question(part: QuestionPart, lang: Lang, nodes: tuple[str, ...]) -> Ask:
    """Return the plan's question as it is asked on this stage. If its right answer is a node that the stage
    does not have, the question has no right answer."""
    words = question_by_language(part)
    said = words.get(lang) or next(iter(words.values()))
    truth = None if part.ask == "node" and part.truth not in nodes else part.truth
    return Ask(part.ask, said.text, said.choices, truth, words=words)


def check_planned(part: QuestionPart) -> None:
    """Raise Refused when this question of a plan could not be asked."""
    apply(planned_question(part, "en", ()), ClassState((), 1), LEAD, 0)
