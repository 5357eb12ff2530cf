"""A class to take away: its questions, answers and attendance, for a spreadsheet or a program."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime
from typing import Any

from app.teach.classes.csv_text import csv_text
from app.teach.classes.homework import tables as homework
from app.teach.classes.practice.views import round_as_json, words_of
from app.teach.classes.released import homework_answer, solved_at_home, solved_challenges
from app.teach.classes.results import attempts_of, score_of, scored_tasks
from app.teach.classes.state import ClassState, Person, Question
from app.texts import Lang, full_catalogue


def as_json(state: ClassState, challenges: Sequence[str] = ()) -> dict[str, Any]:
    """`challenges` are the ids of those in the class's lessons, here and in the table of students."""
    scores = {p.id: score_of(state, p.id, challenges).met for p in state.students}
    return {
        "attendance": [
            {"id": p.id, "name": p.name, "joined": _text(_time(p.joined)), "last": _text(_time(p.last)),
             "absent": p.absent, "solved": list(solved), "solved_at_home": solved_at_home(solved),
             "score": scores[p.id]}
            for p in state.students
            for solved in [solved_challenges(state, p)]
        ],
        "questions": [
            {
                "id": q.id, "kind": q.kind, "text": q.text, "choices": q.choices, "messages": q.messages,
                "truth": q.truth, "step": q.step, "part": q.part, "asked": _text(_time(q.asked)),
                "split": q.split, "votes": q.votes,
                "times": [{person: _text(_time(at)) for person, at in times.items()} for times in q.times],
                "practice": q.practice and round_as_json(q.practice),
            }
            for q in state.questions
        ],
        "written": [
            {"person": w.person, "text": w.text, "at": _text(_time(w.at)), "done": w.done}
            for w in state.written
        ],
        "homework": _homework_as_json(state, scores) if state.skills else None,
        "full_score": len(scored_tasks(state, challenges)),
    }  # fmt: skip


def _homework_as_json(state: ClassState, scores: dict[str, int]) -> dict[str, Any]:
    return {
        "skills": state.skills,
        "due": _text(_time(state.home_until)),
        "scores": scores,
        "answers": [
            {"person": p.id, "at": _text(_time(attempt.at))} | homework_answer(attempt)
            for p, _, attempt in homework.answers_of(state)
        ],
    }


Table = list[list[object]]
"""Texts, numbers and times, below a row of headings."""
COLUMNS = ("what", "person", "name", "at", "question", "text", "vote", "answer", "words", "right", "said")


def answers_table(state: ClassState, lang: Lang) -> Table:
    """Return a table with one line an answer; then one line a student and one line a written question, in the
    same columns."""
    said = _headings(lang, *COLUMNS, "attendance", "written", "homework", "yes", "no")
    rows: Table = [[said[column] for column in COLUMNS]]
    for q in state.questions:
        for vote, answers in enumerate(q.votes, 1):
            for person, value in answers.items():
                right = "" if q.truth is None else said["yes" if q.is_right(value) else "no"]
                about = [
                    said["answer"],
                    person,
                    state.people[person].name,
                    _time(q.asked),
                    q.id,
                    _title(q, lang),
                ]
                said_at = _time(q.times[vote - 1][person])
                words = _words(q, person, value, lang)
                given = homework.response_text(q.practice.answers[person]) if q.practice else words
                rows.append([*about, vote, given, words, right, said_at])
    for p in state.students:
        about = [said["attendance"], p.id, p.name, _time(p.joined)]
        rows.append([*about, "", "", "", _time(p.last), "", "", ""])
    for w in state.written:
        about = [said["written"], w.person, state.people[w.person].name, _time(w.at)]
        rows.append([*about, "", w.text, "", "", "", "", ""])
    for p, number, attempt in homework.answers_of(state):
        cells, at = homework.answer_cells(attempt, number, lang), _time(attempt.at)
        rows.append([said["homework"], p.id, p.name, at, *cells, at])
    return rows


ABOUT = (
    "person", "name", "joined", "left", "solved", "answered", "rights", "written", "predicted", "foresaw"
)  # fmt: skip


WORK = ("attended", "wrongs", "in-class", "at-home")


def students_table(state: ClassState, lang: Lang, challenges: Sequence[str] = ()) -> Table:
    """Return a table with one line a student: attendance, challenges and counts; the last answer to each
    question; what was solved in class and at home; whether each answer was right; homework; and the score."""
    said = _headings(lang, *ABOUT, *WORK, "yes", "no", "mark", "mark.right", "mark.wrong", "score")
    judged = [q for q in state.questions if q.truth is not None]
    full_score, attempts = len(scored_tasks(state, challenges)), attempts_of(state)
    headings = [
        *(said[column] for column in ABOUT),
        *(_title(q, lang) for q in state.questions),
        *(said[column] for column in WORK),
        *(said["mark"].format(question=_title(q, lang)) for q in judged),
        *homework.student_headings(state, lang),
        *([said["score"].format(count=full_score)] if full_score else []),
    ]

    def row(p: Person) -> list[object]:
        solved, rights = solved_challenges(state, p), [it.right for it in attempts[p.id] if it.response]
        polls = sum(q.mark_of(p.id) == "said" for q in state.questions)
        written = sum(w.person == p.id for w in state.written)
        return [
            p.id, p.name, _time(p.joined), _time(p.last), " ".join(solved), len(rights) + polls, sum(rights),
            written, p.predicted, p.foresaw,
            *(_words(q, p.id, q.last_answer(p.id), lang) for q in state.questions),
            said["no" if p.absent else "yes"], rights.count(False),
            " ".join(name for name in solved if not solved[name]), " ".join(solved_at_home(solved)),
            *((mark := q.mark_of(p.id)) and said[f"mark.{mark}"] for q in judged),
            *homework.student_cells(state, p, lang),
            *([score_of(state, p.id, challenges).met] if full_score else []),
        ]  # fmt: skip

    return [[*headings], *map(row, state.students)]


def answers_csv(state: ClassState, lang: Lang) -> str:
    return _csv(answers_table(state, lang))


def students_csv(state: ClassState, lang: Lang, challenges: Sequence[str] = ()) -> str:
    return _csv(students_table(state, lang, challenges))


def _headings(lang: Lang, *words: str) -> dict[str, str]:
    texts = full_catalogue(lang)
    return {word: texts[f"class.csv.{word}"] for word in words}


def _csv(table: Table) -> str:
    """Return the table as CSV. Where numbers have a comma, spreadsheets want semicolons between the cells:
    for them there is app/teach/classes/workbook.py."""
    return csv_text(map(_text, row) for row in table)


def _title(q: Question, lang: Lang) -> str:
    """Return a question's text. Rounds of one skill have the same, so their ids tell them apart."""
    return f"{q.words[lang].text} ({q.id})" if q.practice else q.text


def _words(q: Question, person: str, value: str | None, lang: Lang) -> object:
    if value is None:
        return ""
    if q.practice:
        return words_of(q.practice, person, lang)
    if q.kind == "number" and value.isdecimal() and value == str(int(value)):
        return int(value)
    return answer_text(q, value)


def answer_text(q: Question, value: str) -> str:
    """Return the choice or the message itself, for an answer that is stored as its index or id."""
    return q.choices[int(value)] if q.kind == "choices" else q.messages.get(value, value)


def _time(ms: int) -> datetime | None:
    return datetime.fromtimestamp(ms // 1000, UTC) if ms else None


def _text(cell: object) -> str:
    if isinstance(cell, datetime):
        return cell.isoformat(timespec="seconds")
    return "" if cell is None else str(cell)
