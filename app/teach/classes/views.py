"""What each may see of a class: everybody, one student of itself, the lead."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Any, TypeVar

import msgspec
from msgspec.structs import replace

from app.teach.classes.ballots import said_by
from app.teach.classes.disclosure import Explain, key_of, shown_part
from app.teach.classes.plan import (
    AnyPart,
    BreakPart,
    ExperimentPart,
    ExplorePart,
    QuestionPart,
    VoicesPart,
    question_by_language,
)
from app.teach.classes.practice.views import diagnoses_of, result_of_round, sheet_for, view_of_round
from app.teach.classes.released import response_of, solved_at_home, solved_challenges
from app.teach.classes.state import ClassState, Person, Question

T = TypeVar("T")
MOST_SHARED = 30
"""Written questions that everybody is shown."""
MOST_ARRIVED = 60
"""Names for which a wall has room."""


def view_for_all(state: ClassState) -> dict[str, Any]:
    """Return what every screen shows, the projector's too. It contains nobody's answer, and no count by
    answers until it is revealed."""
    state = _without_removed(state)
    here, solvers = state.present_people, [p for p in state.people.values() if p.solved and not p.removed]
    return {
        "here": len(here),
        "seats": sum(not p.removed for p in state.people.values()),
        "following": sum(p.follows for p in here),
        "hands": sum(p.hand > 0 for p in here),
        "solved": Counter(p.solved for p in solvers),
        "solvedAway": Counter(p.solved for p in solvers if not p.is_connected),
        "turn": state.turn,
        "waits": state.waits,
        "lead": state.leads > 0,
        "locked": state.locked,
        "devices": state.devices,
        "ended": state.ended,
        "alone": state.alone,
        "until": state.home_until if state.ended else 0,
        "plays": state.plays,
        "nodes": state.nodes,
        "teams": Counter(p.node for p in here if p.node) if state.teams else None,
        "players": {p.node: _view_of_person(p) for p in state.people.values() if p.node},
        "driver": _view_of_person(state.people[state.driver]) if state.driver else None,
        "question": _question(state, state.question, here) if state.question else None,
        "plan": _progress(state, state.part) if state.part else None,
        "isLive": state.is_live,
        "shared": _shared_questions(state) if state.shares else None,
        "cluster": state.shows_cluster,
        "mayExplore": not state.is_predicting,
        "detour": msgspec.structs.asdict(state.detour.origin) if state.detour else None,
        "days": state.home_days,
        "skills": len(state.skills),
        "countsChallenges": state.counts_challenges,
        "hasLessons": bool(state.ended and state.lessons),
        "moderates": state.moderates,
    }


def _without_removed(state: ClassState) -> ClassState:
    """Return the class as screens count it. Exports still have the answers of removed students."""
    removed = {p.id for p in state.students if p.removed}

    def kept(by_person: dict[str, T]) -> dict[str, T]:
        return {person: value for person, value in by_person.items() if person not in removed}

    def counted(q: Question) -> Question:
        practice = q.practice and replace(
            q.practice, answers=kept(q.practice.answers), proofs=kept(q.practice.proofs)
        )
        return replace(q, votes=tuple(map(kept, q.votes)), practice=practice)

    return replace(state, questions=tuple(map(counted, state.questions))) if removed else state


def _progress(state: ClassState, part: AnyPart) -> dict[str, Any]:
    progress, shown = state.progress, shown_part(state)
    text = shown.text if isinstance(shown, ExplorePart | VoicesPart | BreakPart) else {}
    return {
        "at": progress.at,
        "of": len(progress.plan.parts),
        "kind": part.__struct_config__.tag,
        "text": text,
        "minutes": part.minutes,
        "since": progress.since,
        "begun": progress.begun,
        "stopwatch": part.stopwatch if isinstance(part, ExplorePart) else "",
        "whole": progress.plan.minutes_before(len(progress.plan.parts)),
        "record": progress.record_microseconds,
        "run": isinstance(part, QuestionPart) and part.has_scenario,
    }


def view_of_arrivals(state: ClassState) -> list[dict[str, Any]]:
    """Return the people who are present, the latest arrival first, for the wall that shows who joins."""
    latest = sorted(state.present_people, key=lambda p: -p.joined)
    return [_view_of_person(person) for person in latest[:MOST_ARRIVED]]


def _shared_questions(state: ClassState) -> list[dict[str, Any]]:
    """Return the open questions that the lead has released, those first that most people want answered.
    Nobody's name is in them."""
    released = (w for w in state.written if w.released and not w.done)
    waiting = sorted(released, key=lambda w: (-len(w.votes), w.id))
    return [{"id": w.id, "text": w.text, "votes": len(w.votes)} for w in waiting[:MOST_SHARED]]


def _view_of_person(person: Person) -> dict[str, Any]:
    """Return what is shown of a person: only the number where the name is hidden or held."""
    name = "" if person.hidden or person.held else person.name
    return {"id": person.id, "number": person.number, "name": name}


def _question(state: ClassState, q: Question, here: Iterable[Person]) -> dict[str, Any]:
    shown = {
        "id": q.id,
        "kind": q.kind,
        "text": q.text,
        "choices": q.choices,
        "messages": q.messages,
        "step": q.step,
        "part": q.part,
        "words": q.words,
        "round": len(q.votes),
        "phase": q.phase,
        "count": len(q.answers),
        "of": len(q.answers.keys() | {person.id for person in here}),
        "planned": q.planned,
        "practice": q.practice and view_of_round(q.practice),
        "closed": q.closed,
        "lasted": q.lasted,
        "predicts": q.predicts,
        "isGenerated": _is_generated(state, q),
    }
    if q.phase != "revealed":
        return shown
    key = key_of(state, q, "screens")
    if key is None:
        votes = _on_the_wall(state, replace(q, truth=None))
        waits = {"awaitsRun": True} if q.awaits_run else {}
        return shown | votes | {"explanation": {}, "explained": False} | waits
    return (
        shown
        | _on_the_wall(state, q)
        | {"explanation": key.explanation, "explained": q.id == state.explained}
        | ({} if key.outcome is None else {"outcome": key.outcome})
    )


def _is_generated(state: ClassState, q: Question) -> bool:
    """Return whether the desk has worded a prediction. What the lead types in class has no `words`."""
    part = state.parts[q.part] if state.parts else None
    own = part.question if isinstance(part, ExperimentPart) else None
    return bool(q.predicts and q.words) and not (own and q.words == question_by_language(own))


def _on_the_wall(state: ClassState, q: Question) -> dict[str, Any]:
    """Return the result, without the answers that the lead hides or has yet to release."""
    result = _result(state, q)
    tallies = [{v: n for v, n in tally.items() if q.is_public(v)} for tally in result["tallies"]]
    waiting = [sum(n for v, n in tally.items() if q.is_held(v)) for tally in result["tallies"]]
    return result | {"tallies": tallies, "waiting": waiting}


def _result(state: ClassState, q: Question) -> dict[str, Any]:
    return {
        "truth": None if q.truth is None else q.counted_as(q.truth),
        "tallies": [q.tally(i) for i in range(len(q.votes))],
        "practice": q.practice and result_of_round(state, q.practice),
    }


def view_for_person(state: ClassState, person: Person) -> dict[str, Any]:
    q = state.question
    answer = _own_answer(state, q, person.id) if q else None
    return {
        "id": person.id,
        "number": person.number,
        "name": person.name,
        "hand": person.hand > 0,
        "follows": person.follows,
        "node": person.node,
        "solved": person.solved,
        "removed": person.removed,
        "answer": (
            {"question": q.id, "round": len(q.votes), "value": answer} if q and answer is not None else None
        ),
        "written": [
            {"id": w.id, "text": w.text, "done": w.done} for w in state.written if w.person == person.id
        ],
        "said": said_by(state, person.id),
        "predicted": person.predicted,
        "foresaw": person.foresaw,
        "wants": [w.id for w in state.written if person.id in w.votes],
        "first": _first_answer(state, q, person.id) if q and len(q.votes) > 1 else None,
        "merged": bool(person.merged_into),
        "response": _response(q, person.id) if q else None,
        "percent": person.time_percent,
        "due": person.due,
    }


def _first_answer(state: ClassState, q: Question, person: str) -> str | None:
    return q.votes[0].get(person) if key_of(state, q, "screens") else q.own_words(person, 0)


def _own_answer(state: ClassState, q: Question, person: str) -> str | None:
    """Return a student's answer, and after the reveal the answer that it is counted with."""
    if q.practice or person not in q.answers:  # a round's answer is its grade
        return None
    if q.phase != "revealed":
        return q.own_words(person)
    counted = q.counted_as(q.answers[person])
    if key_of(state, q, "screens"):
        return counted if q.is_public(counted) or q.is_right(counted) else q.answers[person]
    return counted if replace(q, truth=None).is_public(counted) else q.own_words(person)


def _response(q: Question, person: str) -> dict[str, Any] | None:
    response = response_of(q.practice, person)
    return None if response is None else {"question": q.id, "value": response}


def answers_of(state: ClassState, person: str, explain: Explain) -> list[dict[str, Any]]:
    """Return every question with that student's last answer; and what is right, once that is no secret."""
    return [
        {
            "kind": q.kind,
            "text": q.text,
            "choices": q.choices,
            "messages": q.messages,
            "words": msgspec.to_builtins(q.words),
            "answer": q.last_answer(person) if key else _last_words(q, person),
            "truth": key.truth if key else None,
            "right": bool(key) and q.mark_of(person) == "right",
            "explanation": key.explanation if key else {},
            "sheet": _plain(sheet_for(q, person, bool(key))),
            "predicts": q.predicts,
            "link": key.link if key else "",
        }
        for q in state.questions
        for key in [key_of(state, q, "own-answers", explain)]
    ]


def _last_words(q: Question, person: str) -> str | None:
    votes = [number for number, vote in enumerate(q.votes) if person in vote]
    return q.own_words(person, votes[-1]) if votes and not q.practice else None


def _plain(value: object) -> Any:
    return msgspec.json.decode(msgspec.json.encode(value))


def view_for_lead(state: ClassState) -> dict[str, Any]:
    state = _without_removed(state)
    q = state.question
    marks = [question.marks() for question in state.questions]
    return {
        "roster": [
            {
                "id": p.id,
                "number": p.number,
                "name": p.name,
                "here": p.is_connected,
                "follows": p.follows,
                "hand": p.hand,
                "node": p.node,
                "solved": p.solved,
                "tries": p.tries,
                "met": len(solved),
                "done": tuple(solved),
                "marks": [of_question.get(p.id, "") for of_question in marks],
                "tried": p.tried,
                "hidden": p.hidden,
                "answered": bool(q and p.id in q.answers),
                "home": solved_at_home(solved),
                "absent": p.absent,
                "diagnoses": diagnoses_of(state, p.id),
                "percent": p.time_percent,
                "due": p.due,
                "held": p.held and not p.hidden,
            }
            for p in state.people.values()
            if not p.removed
            for solved in [solved_challenges(state, p)]
        ],
        "written": [
            {
                "id": w.id,
                "person": w.person,
                "name": state.people[w.person].name,
                "text": w.text,
                "votes": len(w.votes),
                "released": bool(w.released),
            }
            for w in state.written
            if not w.done
        ],
        "questions": [
            _question(state, question, state.present_people if question is q else ())
            | _result(state, question)
            | {"split": question.split, "grouped": question.grouped, "covered": sorted(question.covered)}
            | {"explanation": state.explanation_of(question), "key": question.key}
            | {"held": sorted(filter(question.is_held, question.held - question.covered))}
            for question in state.questions
        ],
    }
