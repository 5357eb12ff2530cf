"""The rules of the events that store a lecture's position. presses.py decides which of them follow
from a press."""

from __future__ import annotations

from msgspec.structs import replace

from app.teach.classes.events import Move, Present, Revise, Warn, Withdraw
from app.teach.classes.questions import change_question, reworded_for
from app.teach.classes.rules import Audience, apply
from app.teach.classes.state import ClassState, Question

EVERYBODY = Audience(public=True, at_once=True)


def count_turn(before: ClassState, after: ClassState) -> ClassState:
    """Begin a new turn if an event has changed what a press does. A warning lasts for one turn."""
    return after if _cursor(before) == _cursor(after) else replace(after, turn=after.turn + 1, warning="")


def _cursor(state: ClassState) -> tuple[object, ...]:
    q = state.question
    vote = q and (q.id, q.phase, len(q.votes), q.practice and q.practice.playing)
    # A prediction with a reason goes on to that, whether or not its answer has appeared meanwhile.
    ending = q and q.predicts and (q.id == state.explained if q.reason else q.awaits_run)
    return state.visit, state.progress.at, state.detour is None, vote, ending


@apply.register
def _(event: Move, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    part, _, name = event.screen.partition("/")
    step, is_in_step, _ = name.partition("/")
    seen = state.steps_seen | {(int(part), step)} if is_in_step else state.steps_seen
    questions = tuple(_after_move(it, event) for it in state.questions)
    state = replace(state, position=event, visit=state.visit + 1, steps_seen=seen, questions=questions)
    return state, replace(EVERYBODY, people=reworded_for(state.question))


def _after_move(question: Question, move: Move) -> Question:
    """Return the question after a move. A run that the class leaves early has not shown its answer."""
    if question.id == move.question:
        return replace(question, run=move.run)
    return replace(question, run="") if question.run == "ends" else question


@apply.register
def _(event: Present, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    """Show a question. Those who have seen the right answer cannot change theirs, so a vote that has answers
    stays closed when its results are hidden again."""
    index = next((i for i, it in enumerate(state.questions) if it.id == event.question), None)
    withdrawn = {key: id for key, id in state.withdrawn.items() if id != event.question}
    state = replace(state, withdrawn=withdrawn, explained=event.question if event.explained else "")
    state = state.with_question(index)
    question = state.question
    if question and event.before_reveal and question.phase == "revealed":
        phase = "closed" if any(question.votes) else "open"
        state = change_question(state, phase=phase, closed=0, reopened=at, was_revealed=True)
    elif question and event.explained:
        state = change_question(state, awaits_run=False)
    return state, replace(EVERYBODY, people=tuple(state.people) if question else ())


@apply.register
def _(event: Withdraw, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    withdrawn = state.withdrawn | {event.at: state.questions[state.current].id}
    return replace(state, withdrawn=withdrawn).with_question(None), EVERYBODY


@apply.register
def _(event: Warn, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    return replace(state, warning=event.reason, turn=state.turn + 1), EVERYBODY


@apply.register
def _(event: Revise, state: ClassState, by: str, at: int) -> tuple[ClassState, Audience]:
    plan = state.progress.plan.with_part(event.number, event.part)
    return replace(state, progress=replace(state.progress, plan=plan)), EVERYBODY
