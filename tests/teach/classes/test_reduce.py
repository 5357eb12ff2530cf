"""The class model: tables of cases. A class is told what happened, and says what it is then."""

from __future__ import annotations

import io
from typing import Any
from xml.etree import ElementTree
from zipfile import ZipFile

import msgspec
import pytest

from app.sim.errors import Refused
from app.teach.classes.events import LEAD, SERVER, Event, Place
from app.teach.classes.export import answers_csv, as_json, students_table
from app.teach.classes.facts import FLEETING, Fact, pack, unpack
from app.teach.classes.plan import QuestionPart
from app.teach.classes.questions import (
    MOST_QUESTIONS,
    MOST_UNANSWERED,
    MOST_WRITTEN,
    check_planned,
    planned_question,
)
from app.teach.classes.reduce import fold, reduce
from app.teach.classes.state import ClassState
from app.teach.classes.views import view_for_all, view_for_lead, view_for_person
from app.teach.classes.workbook import workbook
from app.texts import LANGS, Lang
from tests.sweeping import for_each

NODES = ("n1", "n2", "n3")
MAIN = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
"""Of a spreadsheet's elements."""
TAGS = ("join", "came", "went", "plan", "part")
_events: msgspec.json.Decoder[Event] = msgspec.json.Decoder(Event)


def event(tag: str, **fields: Any) -> Event:
    return _events.decode(msgspec.json.encode({"type": tag} | fields))


def fact(by: str, tag: str, /, at: int = 1_000, **fields: Any) -> Fact:
    return Fact(SERVER if tag in TAGS else by, at, event(tag, **fields))


def a_class(*people: str, seats: int = 10) -> ClassState:
    state = ClassState(NODES, seats)
    for person in people:
        state = after(
            state, (person, "join", {"person": person, "name": person.upper(), "lang": "en", "seat": "x"})
        )
        state = after(state, (person, "came", {"person": person}))
    return state


def after(state: ClassState, *said: tuple[str, str, dict[str, Any]]) -> ClassState:
    return fold(state, (fact(by, tag, **fields) for by, tag, fields in said))


def refusal(state: ClassState, by: str, tag: str, **fields: Any) -> str:
    with pytest.raises(Refused) as refused:
        reduce(state, fact(by, tag, **fields))
    assert not refused.value.message("en").startswith("errors."), "it has its sentence"
    assert not refused.value.message("zh").startswith("errors.")
    return refused.value.code


JOIN: dict[str, Any] = {"name": "Ada", "lang": "en", "seat": "hash"}
WHICH: dict[str, Any] = {"kind": "choices", "text": "Who wins?", "choices": ["n1", "n2", "nobody"]}


# --- seats ------------------------------------------------------------------------------------------------


@for_each(
    ("name", "shown"),
    [
        ("  Ada   Lovelace ", "Ada Lovelace"),
        ("<b>Ada</b>", "<b>Ada</b>"),
        ("A\u202edA\n", "A dA"),
        ("x" * 60, "x" * 24),
        ("小明", "小明"),
        ("👩‍👩‍👧 Ada", "👩‍👩‍👧 Ada"),
        ("می‌خواهم", "می‌خواهم"),
        ("x" * 23 + "\u200d\u200d", "x" * 23),
    ],
)
def test_a_nickname_is_one_line_of_text(name: str, shown: str) -> None:
    state = after(a_class(), (SERVER, "join", JOIN | {"person": "p1", "name": name}))
    assert state.people["p1"].name == shown


@pytest.mark.parametrize("name", ["", "   ", "\u200b\n", "\u200d"])
def test_nobody_is_called_nothing(name: str) -> None:
    assert refusal(a_class(), SERVER, "join", person="p1", **(JOIN | {"name": name})) == "class-name"
    assert refusal(a_class("p1"), "p1", "rename", name=name) == "class-name"


def test_what_students_write_turns_no_text_around() -> None:
    turned = "why \u202eneve\u2066 not\u2069?"
    state = after(a_class("p1"), ("p1", "write", {"text": turned}))
    assert state.written[0].text == "why neve not?"
    state = after(state, (LEAD, "ask", {"kind": "text", "text": "?"}))
    state = after(state, ("p1", "answer", {"question": "q1", "value": turned}))
    assert state.questions[0].votes[-1] == {"p1": "why neve not?"}


@pytest.mark.parametrize(
    ("text", "asked"),
    [
        ({"en": "Who?", "zh": "谁？"}, {"en": "Who?", "zh": "谁？"}),
        ({"zh": "谁？"}, {"en": "谁？", "zh": "谁？"}),
        ({"en": "Who?"}, {"en": "Who?", "zh": "Who?"}),
    ],
)
def test_a_plans_question_is_asked_in_the_leads_language_or_in_the_one_it_has(
    text: dict[Lang, str], asked: dict[Lang, str]
) -> None:
    part = QuestionPart(minutes=1, ask="text", text=text)
    check_planned(part)
    for lang in LANGS:
        event = planned_question(part, lang, ())
        assert (event.text, list(event.words or {})) == (asked[lang], list(text))


def test_seats_are_counted_and_a_removed_one_is_free_again() -> None:
    full = a_class("p1", "p2", seats=2)
    assert refusal(full, SERVER, "join", person="p3", **JOIN) == "class-full"
    freed = after(full, (LEAD, "remove", {"person": "p1"}), (SERVER, "join", JOIN | {"person": "p3"}))
    assert view_for_all(freed)["seats"] == 2


def test_who_was_removed_can_say_nothing_and_what_was_answered_is_kept() -> None:
    state = after(
        a_class("p1"),
        (LEAD, "ask", WHICH),
        ("p1", "answer", {"question": "q1", "value": "2"}),
        (LEAD, "remove", {"person": "p1"}),
    )
    assert refusal(state, "p1", "hand", up=True) == "class-removed"
    assert refusal(state, SERVER, "came", person="p1") == "class-nobody"
    assert state.questions[0].answers == {"p1": "2"}


def test_a_locked_class_lets_nobody_in_but_those_who_are() -> None:
    state = after(a_class("p1"), (LEAD, "lock", {"on": True}), (SERVER, "went", {"person": "p1"}))
    assert refusal(state, SERVER, "join", person="p2", **JOIN) == "class-locked"
    assert view_for_all(state)["here"] == 0
    assert view_for_all(after(state, (SERVER, "came", {"person": "p1"})))["here"] == 1


def test_attendance_ends_when_a_student_leaves_or_the_class_is_over() -> None:
    def last(state: ClassState) -> list[str]:
        return [p["last"] for p in as_json(state)["attendance"]]

    def said(by: str, tag: str, second: int, **fields: Any) -> Fact:
        return fact(by, tag, at=second * 1_000, **fields)

    def clock(*seconds: int) -> list[str]:
        return [f"1970-01-01T{s // 3600:02}:{s // 60 % 60:02}:{s % 60:02}+00:00" for s in seconds]

    state = fold(a_class("p1", "p2"), [said(SERVER, "went", 3_000, person="p1")])
    assert last(state.with_attendance(["p2"], 9_000_000)) == clock(3_000, 9_000)
    end = msgspec.structs.replace(said(LEAD, "end", 5_000), present=("p2",))
    over = fold(state, [end, said(SERVER, "went", 7_000, person="p2")])
    assert last(over) == clock(3_000, 5_000)


def test_two_connections_of_one_seat_are_one_person() -> None:
    state = after(a_class("p1"), (SERVER, "came", {"person": "p1"}), (SERVER, "went", {"person": "p1"}))
    assert view_for_all(state)["here"] == 1
    assert view_for_all(after(state, (SERVER, "went", {"person": "p1"})))["here"] == 0


def test_a_hidden_name_is_a_number_to_all_but_the_lead() -> None:
    state = after(a_class("p1"), (LEAD, "play", {"on": True}), ("p1", "claim", {"node": "n2"}))
    assert view_for_all(state)["players"]["n2"]["name"] == "P1"
    hidden = after(state, (LEAD, "hide", {"person": "p1", "on": True}))
    assert view_for_all(hidden)["players"]["n2"] == {"id": "p1", "number": 1, "name": ""}
    assert view_for_lead(hidden)["roster"][0]["name"] == "P1"


# --- who may say what -------------------------------------------------------------------------------------

PLACE = {"branch": "b1", "seq": 17, "time": 2_000.5, "live": False, "services": ["raft"]}
LEADS = [
    ("ask", WHICH), ("close", {}), ("again", {}), ("reveal", {}), ("dismiss", {}), ("lock", {"on": True}),
    ("back", {}), ("hand-over", {"person": "p1"}), ("take-back", {}), ("hide", {"person": "p1", "on": True}),
    ("remove", {"person": "p1"}), ("lower", {}), ("settle", {"written": 1}), ("play", {"on": True}),
    ("share", {"on": True}), ("end", {}), ("place", PLACE), ("rename", {"person": "p2", "name": "x"}),
]  # fmt: skip
STUDENTS: list[tuple[str, dict[str, Any]]] = [
    ("answer", {"question": "q1", "value": "0"}), ("hand", {"up": True}), ("write", {"text": "why?"}),
    ("follow", {"on": False}), ("claim", {}), ("solve", {"step": "majority"}), ("try", {"step": "majority"}),
    ("vote", {"written": 1, "on": True}),
]  # fmt: skip


@for_each(("tag", "fields"), LEADS)
def test_only_the_lead_leads(tag: str, fields: dict[str, Any]) -> None:
    for by in ("p1", "projector", "nobody", ""):
        assert refusal(a_class("p1", "p2"), by, tag, **fields) == "class-not-yours"


@for_each(("tag", "fields"), STUDENTS)
def test_only_students_answer(tag: str, fields: dict[str, Any]) -> None:
    for by in (LEAD, "projector", SERVER, "p7"):
        assert refusal(a_class("p1"), by, tag, **fields) == "class-not-yours"


def test_nobody_speaks_for_the_server() -> None:
    for tag, fields in (
        ("join", JOIN | {"person": "p9"}),
        ("came", {"person": "p1"}),
        ("went", {"person": "p1"}),
    ):
        with pytest.raises(Refused):
            reduce(a_class("p1"), Fact(LEAD, 1, event(tag, **fields)))


@for_each(("tag", "fields"), [it for it in (*LEADS, *STUDENTS) if it[0] != "settle"])
def test_after_the_end_nothing_changes(tag: str, fields: dict[str, Any]) -> None:
    """Written questions can still be marked as answered: see test_moderation.py."""
    over = after(a_class("p1"), (LEAD, "end", {}))
    by = LEAD if (tag, fields) in LEADS else "p1"
    assert refusal(over, by, tag, **fields) == "class-over"


# --- following --------------------------------------------------------------------------------------------


def test_how_many_follow_and_bringing_everyone_back() -> None:
    state = after(a_class("p1", "p2", "p3"), ("p1", "follow", {"on": False}), ("p2", "follow", {"on": False}))
    assert view_for_all(state)["following"] == 1
    state, told = reduce(state, fact(LEAD, "back"))
    assert view_for_all(state)["following"] == 3
    assert told.at_once
    assert told.people == ("p1", "p2")


def test_one_driver_at_any_time() -> None:
    state = after(a_class("p1", "p2"), ("p1", "hand", {"up": True}))
    assert view_for_all(state)["driver"] is None, "the lead drives"
    state = after(state, (LEAD, "hand-over", {"person": "p1"}))
    assert view_for_all(state)["driver"]["id"] == "p1"
    assert view_for_all(state)["hands"] == 0, "the hand that was seen is down"
    state = after(state, (LEAD, "hand-over", {"person": "p2"}))
    assert view_for_all(state)["driver"]["id"] == "p2"
    assert view_for_all(after(state, (LEAD, "take-back", {})))["driver"] is None
    assert view_for_all(after(state, (LEAD, "remove", {"person": "p2"})))["driver"] is None
    away = after(state, (SERVER, "went", {"person": "p1"}))
    assert refusal(away, LEAD, "hand-over", person="p1") == "class-away"
    assert refusal(away, LEAD, "hand-over", person="p9") == "class-nobody"


# --- predict, then reveal ---------------------------------------------------------------------------------


def test_answers_are_hidden_until_they_are_revealed_and_only_counted() -> None:
    state = after(
        a_class("p1", "p2"),
        (LEAD, "ask", WHICH | {"truth": "1"}),
        ("p1", "answer", {"question": "q1", "value": "2"}),
    )
    shown = view_for_all(state)["question"]
    assert (shown["count"], shown["of"], shown["phase"]) == (1, 2, "open")
    assert not {"truth", "tallies", "votes"} & set(shown)
    assert view_for_person(state, state.people["p1"])["answer"] == {
        "question": "q1",
        "round": 1,
        "value": "2",
    }
    assert view_for_person(state, state.people["p2"])["answer"] is None
    shown = view_for_all(after(state, (LEAD, "reveal", {})))["question"]
    assert shown["truth"] == "1"
    assert shown["tallies"] == [{"0": 0, "1": 0, "2": 1}]


def test_the_last_answer_counts_while_the_question_is_open() -> None:
    state = after(a_class("p1"), (LEAD, "ask", WHICH))
    for value in "012":
        state = after(state, ("p1", "answer", {"question": "q1", "value": value}))
    assert view_for_all(state)["question"]["count"] == 1
    closed = after(state, (LEAD, "close", {}))
    assert refusal(closed, "p1", "answer", question="q1", value="0") == "class-closed"
    assert closed.questions[0].answers == {"p1": "2"}


def test_a_second_vote_keeps_the_first_and_the_split() -> None:
    said = [("p1", "0"), ("p2", "1"), ("p3", "1")]
    state = after(a_class("p1", "p2", "p3"), (LEAD, "ask", WHICH))
    state = after(state, *((p, "answer", {"question": "q1", "value": v}) for p, v in said))
    state = after(state, (LEAD, "again", {}))
    assert view_for_all(state)["question"] | {"round": 2, "count": 0} == view_for_all(state)["question"]
    assert refusal(state, LEAD, "again") == "class-voted-twice"
    state = after(
        state, *((p, "answer", {"question": "q1", "value": "1"}) for p, _ in said), (LEAD, "reveal", {})
    )
    assert view_for_all(state)["question"]["tallies"] == [{"0": 1, "1": 2, "2": 0}, {"0": 0, "1": 3, "2": 0}]
    assert view_for_lead(state)["questions"][0]["split"], "two of three are less than seven tenths"
    assert refusal(state, LEAD, "again") == "class-revealed"


def test_a_revealed_question_is_asked_again_and_keeps_its_answers() -> None:
    state = after(
        a_class("p1", "p2"), (LEAD, "ask", WHICH), ("p1", "answer", {"question": "q1", "value": "0"})
    )
    state = after(state, (LEAD, "reveal", {}), (LEAD, "ask", WHICH), (LEAD, "dismiss", {}))
    assert refusal(state, "p1", "reopen", question="q1") == "class-not-yours"
    assert refusal(state, LEAD, "reopen", question="q3") == "class-other-question"
    state = after(
        state, (LEAD, "reopen", {"question": "q1"}), ("p2", "answer", {"question": "q1", "value": "1"})
    )
    assert "truth" not in view_for_all(state)["question"]
    assert [q.votes for q in state.questions] == [({"p1": "0", "p2": "1"},), ({},)]


def test_a_question_comes_back_as_it_was() -> None:
    state = after(a_class("p1"), (LEAD, "ask", WHICH), (LEAD, "reveal", {}))
    back = after(state, (LEAD, "dismiss", {}), (LEAD, "reopen", {"question": "q1", "votes": False}))
    assert view_for_all(back)["question"] == view_for_all(state)["question"]


def test_the_lead_explains_a_revealed_answer_until_it_is_asked_again() -> None:
    state = after(a_class("p1"), (LEAD, "ask", WHICH))
    state = after(state, (LEAD, "reveal", {}), (LEAD, "present", {"question": "q1", "explained": True}))
    assert view_for_all(state)["question"]["explained"]
    for then in (("reopen", {"question": "q1"}), ("ask", WHICH)):
        assert not view_for_all(after(state, (LEAD, *then), (LEAD, "reveal", {})))["question"]["explained"]


def test_what_is_right_may_become_known_after_the_reveal() -> None:
    state = after(
        a_class("p1"), (LEAD, "ask", {"kind": "node", "text": "Who leads next?"}), (LEAD, "reveal", {})
    )
    assert view_for_all(state)["question"]["truth"] is None
    state = after(state, (LEAD, "reveal", {"truth": "n3"}))
    assert view_for_all(state)["question"]["truth"] == "n3"
    assert refusal(state, LEAD, "reveal", truth="n3") == "class-revealed"


@for_each(
    ("kind", "value", "counted"),
    [
        ("choices", "2", "2"), ("choices", "3", None), ("choices", "-1", None), ("choices", "n1", None),
        ("node", "n3", "n3"), ("node", "n4", None), ("node", "0", None),
        ("message", "1187", "1187"), ("message", "-1", None), ("message", "x", None), ("message", "²", None),
        ("number", "3", "3"), ("number", "3.0", "3"), ("number", "-2.50", "-2.5"), ("number", "nan", None),
        ("number", "1e999", None), ("number", "three", None),
    ],
)  # fmt: skip
def test_an_answer_fits_its_question(kind: str, value: str, counted: str | None) -> None:
    asked = {"kind": kind, "text": "?", "choices": WHICH["choices"] if kind == "choices" else []}
    state = after(a_class("p1"), (LEAD, "ask", asked))
    if counted is None:
        assert refusal(state, "p1", "answer", question="q1", value=value) == "class-answer"
    else:
        assert (
            after(state, ("p1", "answer", {"question": "q1", "value": value})).questions[0].tally()[counted]
            == 1
        )


def test_a_message_is_chosen_among_those_that_were_on_their_way_and_keeps_its_words() -> None:
    asked = {"kind": "message", "text": "Which?", "messages": {"12": "Prepare n1 → n2"}}
    state = after(a_class("p1"), (LEAD, "ask", asked))
    assert refusal(state, "p1", "answer", question="q1", value="13") == "class-answer"
    state = after(state, ("p1", "answer", {"question": "q1", "value": "12"}))
    assert view_for_all(state)["question"]["messages"] == asked["messages"]
    assert "Prepare n1 → n2" in answers_csv(state, "en").splitlines()[1]


@pytest.mark.parametrize(
    "asked",
    [
        {"kind": "choices", "text": "?", "choices": ["one"]},
        {"kind": "choices", "text": "?", "choices": ["one", " "]},
        {"kind": "node", "text": "?", "choices": ["a", "b"]},
        {"kind": "number", "text": "  "},
    ],
)
def test_a_question_that_cannot_be_answered_is_not_asked(asked: dict[str, Any]) -> None:
    assert refusal(a_class(), LEAD, "ask", **asked) == "class-question-form"


def test_an_answer_to_another_question_counts_for_none() -> None:
    state = after(a_class("p1"), (LEAD, "ask", WHICH), (LEAD, "ask", WHICH))
    assert refusal(state, "p1", "answer", question="q1", value="0") == "class-other-question"
    gone = after(state, (LEAD, "dismiss", {}))
    assert view_for_all(gone)["question"] is None
    assert refusal(gone, "p1", "answer", question="q2", value="0") == "class-no-question"
    assert len(gone.questions) == 2, "what was asked is kept"


def test_a_class_has_room_for_so_many_questions() -> None:
    state = after(a_class(), *[(LEAD, "ask", WHICH)] * MOST_QUESTIONS)
    assert refusal(state, LEAD, "ask", **WHICH) == "class-questions"


def test_a_class_has_room_for_so_many_questions_in_writing() -> None:
    people = [f"p{n}" for n in range(1, MOST_WRITTEN // MOST_UNANSWERED + 2)]
    written = [(p, "write", {"text": "why?"}) for p in people[:-1] for _ in range(MOST_UNANSWERED)]
    state = after(a_class(*people, seats=len(people)), *written)
    assert refusal(state, people[-1], "write", text="why?") == "class-written"


# --- hands, questions in writing --------------------------------------------------------------------------


def test_the_first_hand_stands_first() -> None:
    state = a_class("p1", "p2")
    for at, by in ((5, "p2"), (6, "p1"), (7, "p2")):
        state, _ = reduce(state, fact(by, "hand", at=at, up=True))
    assert [(p.id, p.hand) for p in sorted(state.people.values(), key=lambda p: p.hand)] == [
        ("p2", 5),
        ("p1", 6),
    ]
    assert view_for_all(after(state, (LEAD, "lower", {"person": "p2"})))["hands"] == 1
    assert view_for_all(after(state, (LEAD, "lower", {})))["hands"] == 0


def test_questions_in_writing_reach_the_lead_alone() -> None:
    state = after(a_class("p1", "p2"), ("p1", "write", {"text": " <i>why?</i> "}))
    assert "why" not in str(view_for_all(state))
    assert view_for_person(state, state.people["p2"])["written"] == []
    assert view_for_lead(state)["written"] == [
        {"id": 1, "person": "p1", "name": "P1", "text": "<i>why?</i>", "votes": 0, "released": False}
    ]
    settled = after(state, (LEAD, "settle", {"written": 1}))
    assert view_for_lead(settled)["written"] == []
    assert view_for_person(settled, settled.people["p1"])["written"] == [
        {"id": 1, "text": "<i>why?</i>", "done": True}
    ]
    many = after(state, *[("p1", "write", {"text": "and?"})] * (MOST_UNANSWERED - 1))
    assert refusal(many, "p1", "write", text="and?") == "class-written"
    assert refusal(state, LEAD, "settle", written=7) == "class-no-question"


# --- playing the nodes ------------------------------------------------------------------------------------


def test_one_node_a_student_and_one_student_a_node() -> None:
    state = after(a_class("p1", "p2"))
    assert refusal(state, "p1", "claim", node="n1") == "class-no-play"
    state = after(state, (LEAD, "play", {"on": True}), ("p1", "claim", {"node": "n1"}))
    assert refusal(state, "p2", "claim", node="n1") == "class-taken"
    assert refusal(state, "p2", "claim", node="n9") == "unknown-node"
    state = after(state, ("p1", "claim", {"node": "n2"}), ("p2", "claim", {"node": "n1"}))
    assert {n: p["id"] for n, p in view_for_all(state)["players"].items()} == {"n2": "p1", "n1": "p2"}
    assert view_for_all(after(state, (LEAD, "play", {"on": False})))["players"] == {}
    assert set(view_for_all(after(state, ("p1", "claim", {})))["players"]) == {"n1"}


def test_the_node_of_somebody_who_stays_away_may_be_taken() -> None:
    state = after(a_class("p1", "p2"), (LEAD, "play", {"on": True}), ("p1", "claim", {"node": "n1"}))
    state = after(state, (SERVER, "went", {"person": "p1"}))
    assert refusal(state, "p2", "claim", node="n1", at=1_500) == "class-taken", (
        "a phone that slept comes back"
    )
    state, _ = reduce(state, fact("p2", "claim", node="n1", at=90_000))
    assert view_for_all(state)["players"]["n1"]["id"] == "p2"
    assert state.people["p1"].node == ""


# --- keeping it -------------------------------------------------------------------------------------------


def test_the_same_facts_make_the_same_class_again() -> None:
    facts = [fact(SERVER, "join", person=p, **JOIN) for p in ("p1", "p2")]
    facts += [
        fact(LEAD, "ask", **WHICH),
        fact("p2", "answer", question="q1", value="1"),
        fact("p1", "write", text="?"),
    ]
    once = fold(ClassState(NODES, 10), facts)
    assert fold(ClassState(NODES, 10), [unpack(pack(f)) for f in facts]) == once


def test_what_was_allowed_is_allowed_again_though_nobody_is_there_yet() -> None:
    """Who is connected is not kept: a server that starts again must not judge by it."""
    said = [fact(SERVER, "join", person=p, **JOIN) for p in ("p1", "p2", "p3")]
    said += [fact(SERVER, "came", person=p, at=2_000) for p in ("p1", "p2", "p3")]
    said += [
        fact("p1", "hand", up=True),
        fact(LEAD, "hand-over", person="p1"),
        fact(LEAD, "play", on=True),
        fact("p2", "claim", node="n2"),
        fact(SERVER, "went", person="p2", at=3_000),
        fact("p3", "claim", node="n2", at=90_000),
        fact(LEAD, "remove", person="p3"),
    ]
    state = ClassState(NODES, 10)
    for each in said:
        state, _ = reduce(state, each)
    again = fold(ClassState(NODES, 10), [each for each in said if not isinstance(each.event, FLEETING)])
    assert (
        (again.driver, again.played_nodes, again.plays)
        == (state.driver, state.played_nodes, state.plays)
        == ("p1", set(), True)
    )


def test_who_comes_late_sees_where_the_lead_is() -> None:
    state = after(a_class(), (LEAD, "place", PLACE))
    assert isinstance(state.place, Place)
    assert (state.place.seq, state.place.services) == (17, ("raft",))


def test_whoever_has_the_controls_says_where_the_class_is() -> None:
    state = after(a_class("p1", "p2"), (LEAD, "hand-over", {"person": "p1"}))
    assert refusal(state, LEAD, "place", **PLACE) == "class-not-yours"
    assert refusal(state, "p2", "place", **PLACE) == "class-not-yours"
    state = after(state, ("p1", "place", PLACE), (LEAD, "take-back", {}))
    assert state.place is not None
    assert refusal(state, "p1", "place", **PLACE) == "class-not-yours"


@pytest.mark.parametrize("teams", [True, False])
def test_hundreds_who_choose_their_teams_are_a_few_messages(teams: bool) -> None:
    """The size of a team is a count, which may wait for the next; a node for one player is taken at once."""
    state = after(a_class("p1"), (LEAD, "play", {"on": True, "teams": teams}))
    _, told = reduce(state, fact("p1", "claim", node="n2"))
    assert (told.public, told.at_once, told.people) == (True, not teams, ("p1",))


def test_what_is_taken_away_has_everything_and_no_formulas() -> None:
    state = after(
        a_class("p1"),
        (LEAD, "ask", WHICH | {"truth": "2"}),
        ("p1", "answer", {"question": "q1", "value": "2", "at": 5_000}),
        ("p1", "rename", {"name": "=1+1"}),
        ("p1", "write", {"text": "@why"}),
    )
    assert answers_csv(state, "zh").splitlines()[1].startswith("回答,p1,")
    rows = answers_csv(state, "en").splitlines()
    asked, answered = "1970-01-01T00:00:01+00:00", "1970-01-01T00:00:05+00:00"
    assert rows[1] == f"answer,p1,'=1+1,{asked},q1,Who wins?,1,nobody,nobody,yes,{answered}"
    assert [row.partition(",")[0] for row in rows[2:]] == ["attendance", "written"]
    assert "'@why" in rows[3]
    taken = as_json(state)
    assert taken["questions"][0]["votes"] == ({"p1": "2"},)
    assert taken["attendance"][0]["name"] == "=1+1"
    assert "seat" not in taken["attendance"][0]


def test_a_spreadsheet_gets_numbers_and_times_as_such_and_no_formula() -> None:
    """Where numbers have a comma, a spreadsheet opens a CSV in one column."""
    asked = {"kind": "number", "text": "How <many>?", "truth": "3"}
    state = after(
        a_class("p1"),
        (LEAD, "ask", asked),
        ("p1", "answer", {"question": "q1", "value": "3"}),
        ("p1", "rename", {"name": "=1+1"}),
    )
    tables = {"学生": students_table(state, "zh"), "答案": [["十个汉字有这么宽的"], ["\x07!"]]}
    with ZipFile(io.BytesIO(workbook(tables, minutes=480))) as file:
        parts = {name: ElementTree.fromstring(file.read(name)) for name in file.namelist()}
    assert [sheet.get("name") for sheet in parts["xl/workbook.xml"].iter(f"{MAIN}sheet")] == ["学生", "答案"]
    texts = [text.findtext(f"{MAIN}t") for text in parts["xl/sharedStrings.xml"]]
    assert "How <many>?" in texts
    wide = parts["xl/worksheets/sheet2.xml"].find(f".//{MAIN}col")
    assert wide is not None
    assert float(wide.get("width") or 0) > 20, "nine Chinese characters are as wide as eighteen others"
    _, row = parts["xl/worksheets/sheet1.xml"].iter(f"{MAIN}row")
    values = [cell.findtext(f"{MAIN}v") or "" for cell in row]
    assert texts[int(values[1])] == "=1+1"
    assert values[9] == "3", "the answer; an empty cell is left out"
    joined = float(values[2])
    assert joined == pytest.approx(25569 + 8 / 24, abs=1 / 24 / 60), "the first days of 1970, in China"


@for_each(
    ("written", "cell"),
    [("-2.5", "-2.5"), ("+7", "+7"), ("-2.5+cmd()", "'-2.5+cmd()"), ("+-7", "'+-7"), ("-x", "'-x")],
)
def test_a_number_is_no_formula(written: str, cell: str) -> None:
    state = after(a_class("p1"), ("p1", "write", {"text": written}))
    assert answers_csv(state, "en").splitlines()[-1].split(",")[5] == cell


def test_who_has_met_a_challenge_is_counted_by_step_also_after_leaving() -> None:
    state = after(a_class("p1", "p2", "p3"), ("p1", "solve", {"step": "majority"}))
    state = after(state, ("p2", "solve", {"step": "majority"}), ("p3", "solve", {"step": "votes"}))
    state = after(state, ("p2", "went", {"person": "p2"}))
    assert view_for_all(state)["solved"] == {"majority": 2, "votes": 1}
    assert view_for_all(state)["solvedAway"] == {"majority": 1}
    assert view_for_person(state, state.people["p2"])["solved"] == "majority"
    assert [p["solved"] for p in view_for_lead(state)["roster"]] == ["majority", "majority", "votes"]


def test_the_lead_sees_how_each_has_answered_and_what_it_has_solved() -> None:
    state = after(
        a_class("p1", "p2", "p3"),
        (LEAD, "ask", WHICH | {"truth": "2"}),
        ("p1", "answer", {"question": "q1", "value": "2"}),
        ("p2", "answer", {"question": "q1", "value": "1"}),
        (LEAD, "ask", WHICH),
        ("p2", "answer", {"question": "q2", "value": "1"}),
        ("p3", "solve", {"step": "majority"}),
    )
    roster = view_for_lead(state)["roster"]
    assert [p["marks"] for p in roster] == [["right", ""], ["wrong", "said"], ["", ""]]
    assert roster[2]["done"] == ("majority",)


def test_all_screens_count_the_same_students() -> None:
    state = after(
        a_class("p1", "p2", "p3"),
        (LEAD, "ask", WHICH | {"truth": "2"}),
        *((person, "answer", {"question": "q1", "value": "2"}) for person in ("p1", "p2")),
        ("p2", "solve", {"step": "majority"}),
        (LEAD, "remove", {"person": "p2"}),
        (LEAD, "reveal", {}),
    )
    wall, lead = view_for_all(state), view_for_lead(state)
    for question in (wall["question"], *lead["questions"]):
        assert (question["count"], question["of"], question["tallies"][0]["2"]) == (1, 2, 1)
    assert [p["marks"] for p in lead["roster"]] == [["right"], [""]]
    assert not wall["solved"]
    assert list(as_json(state)["questions"][0]["votes"][0]) == ["p1", "p2"]
