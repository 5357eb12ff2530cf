"""An answer to a teacher's question stays with its choice when the choices are edited."""

from random import Random

import pytest

from app.learn.tasks.attempt import Attempt
from app.learn.tasks.question import read_question
from app.teach.courses.assignments import Item, own_item
from tests.sweeping import for_each
from tests.teach.courses.term import LAB, Term, day_in, in_days


def question(choices):
    """`choices` are words, of which the key ends with a star."""
    words = choices.split()
    truth = next(({"truth": str(i)} for i, it in enumerate(words) if it.endswith("*")), {})
    return {
        "ask": "choices",
        "text": "A majority of seven?",
        "choices": [it.rstrip("*") for it in words],
    } | truth


def answers_after(first, *edits, hints=None):
    """Return what an answer to each of the first choices has become, with a star if it is right."""
    item = stored = Item("question:q", read_question(question(first)))
    for edit in edits:
        item = own_item(read_question(question(edit)), item, hints)
    if item.id != stored.id:
        return "a new question"
    task, indexes = item.own_task(), map(str, range(len(first.split())))
    attempts = [task.graded(Attempt(item.id, 1, False, False, response={"value": [it]})) for it in indexes]
    return " ".join(task.exported(it).response["words"][0] + "*" * it.completes for it in attempts)


@for_each(
    "edits, answers",
    [
        (["Four* Three Two"], "Two Three Four*"),
        (["One Two Three Four*"], "Two Three Four*"),
        (["Three Four*"], "Two Three Four*"),
        (["Three Four* Five"], "Two Three Four*"),
        (["Two Three*"], "Two Three* Four"),
        (["Two Three*", "Four* Two Three"], "Two Three Four*"),
        (["Four Two* Three"], "Two* Three Four"),
        (["2 3 4*"], "2 3 4*"),
        (["4* Three Two"], "Two Three 4*"),
        (["Five* Three Four"], "Two Three Four"),
        (["Four Two Three"], "Two* Three* Four*"),
        (["Yes* No"], "a new question"),
    ],
)
def test_an_edit_without_ids(edits, answers):
    assert answers_after("Two Three Four*", *edits) == answers


@for_each(
    "edit, hints, answers",
    [
        ("Zwei* Three Four", ["0", "1", "2"], "Zwei* Three Four"),
        ("Two Three Five*", ["0", "1", ""], "Two Three Four"),
        ("Four* Three Two", ["0", "1", "2"], "Two Three Four*"),
        ("Drei Vier* Vier", ["1", "2", "2"], "Two Drei Vier*"),
        ("A B C*", ["", "", "unknown"], "a new question"),
    ],
)
def test_an_edit_with_ids(edit, hints, answers):
    assert answers_after("Two Three Four*", edit, hints=hints) == answers


def test_choices_with_the_same_words_stay_apart():
    assert answers_after("Yes Yes* No", "Yes Yes* No Maybe") == "Yes Yes* No"
    assert answers_after("Yes Yes* No", "No Yes* Yes") == "Yes Yes* No"
    assert answers_after("Yes Yes* No", "Yes* No") == "Yes Yes* No"


def test_no_sequence_of_moves_additions_and_removals_changes_an_answer():
    for seed in range(100):
        rng = Random(seed)
        edits = [[*rng.sample("BCDEFG", 6)[:count], "A*"] for count in rng.sample(range(1, 7), 4)]
        edits = [" ".join(rng.sample(it, len(it))) for it in edits]
        first = "A* B C D E F G"
        assert answers_after(first, *edits) == first, edits


class Quiz:
    def __init__(self, served):
        self.term = Term(served)
        self.assignment = self.term.assign({"question": question("Two Three Four*")}, LAB)
        self.task = self.term.get()["assignments"][0]["tasks"][0]["id"]

    def edit(self, choices, status=204, **more):
        tasks = [LAB, {"id": self.task, "question": question(choices)} | more]
        path = f"/assignments/{self.assignment}"
        return self.term.post(path, status, title="Week", due=in_days(8), tasks=tasks, confirm=True)

    def scores(self):
        return {name: row["scores"][0] for name, row in self.term.rows().items()}


@pytest.fixture
def quiz(served):
    return Quiz(served)


def test_marks_pages_exports_and_copies_after_an_edit(quiz):
    term, ada, bob = quiz.term, quiz.term.student(), quiz.term.student("Bob")
    ada.hand_in(quiz.assignment, quiz.task, value="2")
    bob.hand_in(quiz.assignment, quiz.task, value="0")
    quiz.edit("Four* Three Two")
    assert quiz.scores() == {"Ada": 1, "Bob": 0}
    assert [it.posed(quiz.assignment, quiz.task)["feedback"]["value"] for it in (ada, bob)] == ["0", "2"]
    quiz.edit("Three Four*")
    assert term.student("Cy").hand_in(quiz.assignment, quiz.task, value="1")["right"]
    assert bob.posed(quiz.assignment, quiz.task)["feedback"]["removed"] == "Two"
    four, two = {"value": ["1"], "words": ["Four"]}, {"value": ["2"], "words": ["Two"]}
    assert [it["attempt"]["response"] for it in term.get("/export")["attempts"]] == [four, two, four]
    assert term.get(f"/students/{ada.id}/export")["assignments"][0]["attempts"][0]["response"] == four
    copy = Term(term.served, term.teacher, made=term.post("/copy", 201, title="Next", first_day=day_in(0)))
    assert copy.get()["assignments"][0]["tasks"][1]["question"].items() >= question("Three Four*").items()
    assert quiz.edit("Three Four*", 422, choice_ids=["1"])["code"] == "class-question-form"


def test_a_page_from_before_the_edit_answers_with_the_choice_that_it_shows(quiz):
    ada, bob = quiz.term.student(), quiz.term.student("Bob")
    two, _, four = ada.posed(quiz.assignment, quiz.task)["choice_ids"]
    quiz.edit("Four* Three")
    assert ada.hand_in(quiz.assignment, quiz.task, choice=four)["feedback"]["value"] == "0"
    assert bob.hand_in(quiz.assignment, quiz.task, 422, choice=two)["code"] == "assign-stale"
    bob.hand_in(quiz.assignment, quiz.task, value="0")
    assert quiz.scores() == {"Ada": 1, "Bob": 1}
