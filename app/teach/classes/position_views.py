"""What each role is told of the position: everybody the present screen, and only the lead what comes next."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import msgspec

from app.teach.classes.events import Ask, Demonstrate, Present, Reveal
from app.teach.classes.plan import AnyPart, ExperimentPart, SlidePart, shows_cluster
from app.teach.classes.position import Position
from app.teach.classes.presses import (
    Effect,
    Remove,
    Show,
    forward,
    lacks_answers,
    next_part,
    reveals,
    time_left,
)
from app.teach.classes.questions import planned_question
from app.teach.classes.screen import Screen, tab_content
from app.teach.classes.slides import view_of_slide, words_of_slide
from app.teach.classes.state import ClassState
from app.texts import LANGS

LABELS = {
    "explanation": "class.step.explain", "solution": "class.step.solution", "vote": "class.step.ask",
}  # fmt: skip


def view_of_screen(at: Position) -> dict[str, Any]:
    state = at.state
    screen = _live_screen(at) if state.is_live else at.screen
    return {
        "id": screen.id,
        "kind": screen.kind,
        "visit": state.visit,
        "isBack": state.position is None or state.position.is_back,
        "hasLesson": bool(state.lesson),
        "branch": at.branch,
        "clip": screen.clip,
        "taught": None if state.is_live else _taught(at),
        **screen.content,
    }


def _live_screen(at: Position) -> Screen:
    return Screen(at.screen.part, "live", "cluster", content=tab_content(at.state.live_tab))


def _taught(at: Position) -> dict[str, Any] | None:
    """Return how much a lesson has explained, for a part that goes on with that lesson's cluster."""
    stage = at.state.progress.stage
    steps = [it.content["step"] for it in at.screens if it.part == stage < at.screen.part and it.step]
    return {key: steps[-1][key] for key in ("plain", "letters", "hide", "show", "picture")} if steps else None


def public_warning(state: ClassState) -> str:
    """Return the key of the text that tells the wall why a press has not moved the class. Students with more
    time are never mentioned there."""
    if state.warning == "unanswered" and state.question and lacks_answers(state):
        return "class.ask.few" if state.question.answers else "class.ask.nobody"
    return "class.plan.last" if state.warning == "last" else ""


def view_for_desk(at: Position, now: int) -> dict[str, Any]:
    state, screen, effect = at.state, at.screen, forward(at)
    of_part = [it for it in at.screens if it.part == screen.part and (it is screen or not it.is_hidden)]
    steps = list(dict.fromkeys(it.step for it in of_part if it.step))
    reasons = (it.words for it in of_part if it.kind == "explanation" and it.step == screen.step)
    is_closed = state.question is not None and state.question.phase == "closed"
    following = effect.screen if isinstance(effect, Show) and not effect.screen.timer else None
    return {
        "turn": state.turn,
        "part": screen.part,
        "lesson": state.lesson,
        "label": _label(effect, at, now),
        "next": _preview_of(following, state.parts) if following else None,
        "reveals": reveals(effect, at),
        "lacksAnswers": lacks_answers(state),
        "isAside": at.aside is not None,
        "hasWithdrawn": isinstance(effect, Present) and not effect.explained,
        "hasNextPart": next_part(at) is not None,
        "step": {"at": steps.index(screen.step) + 1, "of": len(steps)} if screen.step else None,
        "title": screen.title,
        "authorNotes": _author_notes(screen, state.parts, following),
        "note": _note(screen, state.parts),
        "explanation": next(reasons, {}),
        "working": time_left(at, now) if is_closed or state.warning == "working" else [],
        "minutesBefore": sum(it.shown_minutes for it in state.parts[: screen.part]),
        "laterPicture": next((it.picture for it in at.later[1:] if it.picture and not it.is_hidden), ""),
        "question": _own_question(state.parts[screen.part]) if screen.name == "pose" and state.part else None,
        "predicts": not isinstance(state.part, ExperimentPart) or state.part.predicts,
        "sentences": state.part.sentences if isinstance(state.part, ExperimentPart) else {},
    }


def _own_question(part: AnyPart) -> dict[str, Any] | None:
    """Return the fields of the `ask` that the teacher has written for an experiment, if any."""
    if not isinstance(part, ExperimentPart) or part.question is None:
        return None
    ask = msgspec.to_builtins(planned_question(part.question, "en", ()))
    reason = {lang: text for lang, text in part.explanation.items() if text.strip()}
    return {key: value for key, value in ask.items() if key != "type"} | {"reason": reason}


def card_of(screen: Screen, parts: Sequence[AnyPart]) -> dict[str, Any]:
    """Return a screen as the preview, the storyboard and the handout show it."""
    part, ask = parts[screen.part] if parts else None, screen.question
    wordings = ask.words if isinstance(ask, Ask) and screen.kind in ("vote", "reveal") else {}
    return {
        "id": screen.id,
        "name": screen.name,
        "kind": screen.kind,
        "step": screen.step,
        "words": screen.words,
        "choices": {lang: it.choices for lang, it in wordings.items()},
        "truth": ask.truth if isinstance(ask, Ask) else None,
        "picture": screen.picture,
        "slide": view_of_slide(part) if isinstance(part, SlidePart) else None,
        "note": _note(screen, parts),
        "authorNotes": screen.author_notes,
        "switch": screen.switch,
        "isHidden": screen.is_hidden,
    }


def _preview_of(screen: Screen, parts: Sequence[AnyPart]) -> dict[str, Any]:
    """Return a card with what the desk needs to picture a screen that has no still."""
    has_cluster = bool(parts) and shows_cluster(parts[screen.part])
    return card_of(screen, parts) | {"scene": screen.content.get("scene"), "hasCluster": has_cluster}


def _author_notes(screen: Screen, parts: Sequence[AnyPart], following: Screen | None) -> dict[str, str]:
    """Return a screen's notes, and the text of the slides that the next press passes over. So the teacher
    reads the ready evenings' corrections, which the class sees only if they are switched on."""
    passed = parts[screen.part + 1 : following.part] if following else ()
    slides = [it for it in passed if isinstance(it, SlidePart)]
    notes = {
        lang: [screen.author_notes.get(lang, ""), *(words_of_slide(it, lang) for it in slides)]
        for lang in LANGS
    }
    return {lang: "\n".join(filter(None, texts)) for lang, texts in notes.items() if any(texts)}


def _note(screen: Screen, parts: Sequence[AnyPart]) -> str:
    return parts[screen.part].notes.get(screen.name, "") if parts else ""


def _label(effect: Effect, at: Position, now: int) -> str:
    """Return the key of the text on the button for Next, or "" if nothing follows."""
    if reveals(effect, at):
        insists = public_warning(at.state) if at.state.vote else time_left(at, now)
        return "class.step.anyway" if insists else _label_of_reveal(effect, at)
    match effect:
        case Show(screen):
            return _label_of_screen(screen, at)
        case Present(explained=is_explained):
            return "class.step.explain" if is_explained else "class.ask.reopen"
        case Reveal():
            return "class.step.reveal"
        case Demonstrate():
            return "class.practice.return"
        case Remove():
            return "class.ask.dismiss"
    return ""


def _label_of_reveal(effect: Effect, at: Position) -> str:
    """Promise no answer where there is none, as in a game, or where it comes with a later screen."""
    if at.aside and not at.aside.practice and (at.aside.predicts or at.aside.truth is None):
        return "class.step.votes"
    content = effect.screen.content if isinstance(effect, Show) else {}
    return "class.step.votes" if "scene" in content or "runGoesOn" in content else "class.step.reveal"


def _label_of_screen(screen: Screen, at: Position) -> str:
    if at.state.is_live and not at.state.parts:
        return "class.live.back"
    if at.layer != at.screen.id and screen is at.screen:
        return (
            "class.detour.lesson"
            if "step" in screen.content and not at.state.is_live
            else "class.detour.plan"
        )
    if at.screen.kind == "lobby":
        return "class.begin"
    if screen.part != at.screen.part:
        return "class.plan.next"
    if screen.timer:
        return "class.experiment.other"
    if screen.name == "reveal" and "runGoesOn" in at.screen.content:
        return "class.step.reveal"
    return "class.next" if screen.step != at.screen.step else LABELS.get(screen.kind, "story.go")
