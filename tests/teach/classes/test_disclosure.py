"""A student asks every route and both sockets at random moments of random classes, and gets nothing early.

Each secret is a word that occurs nowhere else. What may be out follows from the screens that were shown.
"""

import json
from random import Random

import pytest

from app.learn.lessons.shelf import Shelf
from app.learn.lessons.skeleton import FILES
from app.teach.classes.events import LEAD, Reveal
from app.teach.classes.facts import Fact
from app.teach.classes.plan import LessonPart
from app.teach.classes.position import locate
from app.teach.classes.reduce import fold, reduce
from app.teach.classes.views import answers_of, view_for_all, view_for_person
from app.teach.lecture.screens import unfold
from app.teach.web.routers import ROUTERS
from tests.sweeping import sampled
from tests.teach.classes.test_keys import NOTE, QUESTION, REASON, plan_of, with_student
from tests.teach.classes.test_reduce import a_class, after
from tests.teach.courses.term import Term, get
from tests.web.test_given import bring, packed

PRESSES = ["next"] * 8 + ["back", "back", "next-part", "reveal", "ask-again", "jump"]
ROUTES = [it.path for router in ROUTERS for it in router.routes if "GET" in it.methods and "{id}" in it.path]
LAST_STEP = ("leader/1", "leader/why", "try/")


@pytest.fixture(scope="module")
def lesson(served):
    return bring(served, packed())["name"]


def random_part(rng, n):
    text = {"text": {"en": f"words-{n}."}}
    asked = text | {
        "kind": "question",
        "ask": "text",
        "truth": f"truth-{n}-x",
        "explanation": {"en": f"reason-{n}."},
    }
    kinds = [text | {"kind": kind} for kind in ("slide", "break", "explore")]
    part = rng.choice([*kinds, asked, asked, asked | {"scenario": "leader-cut-off"}])
    return part | {
        "hidden": rng.random() < 0.2,
        "notes": dict.fromkeys(("vote", part["kind"]), "private-note"),
    }


class RandomClass:
    def __init__(self, served, lesson, seed):
        self.served, self.lesson, self.rng = served, lesson, Random(seed)
        self.parts = [random_part(self.rng, n) for n in range(4)]
        self.parts[seed % 3] = {"kind": "lesson", "lesson": lesson, "from": "leader"}
        self.term = Term(served)
        self.ada = self.term.student()
        self.id = self.term.open_class(plan_of(*self.parts))
        self.ada.attend()
        self.shown = {}

    @property
    def position(self):
        session = self.served.classes.get(self.id)
        return locate(session.lecture.screens, session.state, session.room)

    def press(self, desk, phone):
        at, way = self.position, self.rng.choice(PRESSES)
        desk.ask("press", way=way, turn=at.state.turn, screen=self.rng.choice(at.screens[1:]).id)
        self.shown[self.position.screen.id] = self.position.screen
        if question := self.position.state.question:
            guess = (
                f"TRUTH-{question.part}-X" if question.phase == "open" and self.rng.random() < 0.3 else "0"
            )
            phone.does("answer", question=question.id, value=guess)

    def secrets(self, is_ended):
        """Yield what must not be out now."""
        yield from ("private-note", NOTE)
        at = max((it.part for it in self.shown.values()), default=0)
        for n, part in enumerate(self.parts):
            names = [it.name for it in self.shown.values() if it.part == n and it.kind != "lobby"]
            is_passed = is_ended and n < self.position.screen.part
            if part["kind"] == "lesson":
                is_answered = (is_passed and names) or any(it.startswith(LAST_STEP) for it in names)
                yield from [REASON] * (not is_answered) + [self.lesson] * (not (is_answered and is_ended))
                continue
            is_listed = (
                not part["hidden"]
                and part["kind"] != "question"
                and n <= at
                and (is_ended or part["kind"] != "slide" or n == 0)
            )
            yield from [f"words-{n}."] * (not (names or is_listed))
            if not ({"reveal", "why"} & set(names) or (is_passed and names)):
                yield from (f"truth-{n}-x", f"reason-{n}.")

    def ask_everything(self):
        fields = {"held": self.id, "student": self.ada.id, "assignment": "a", "skill": "clocks"}
        for route in ROUTES:
            id = self.term.id if "/course" in route else self.id
            yield route, self.ada.browser.http.get(route.format(id=id, **fields)).text
        for role in ("student", "projector"):
            with self.ada.browser.talk(self.id, role) as page:
                page.hear("you" if role == "student" else "class")
                yield role, json.dumps(page.seen)
        with self.ada.browser.watch(self.served.classes.get(self.id).state.room) as stage:
            stage.hear("welcome")
            yield "room", json.dumps(stage.seen)

    def check(self, answers, is_ended=False):
        secrets = list(self.secrets(is_ended))
        leaks = [(where, it) for where, text in answers for it in secrets if it in text]
        assert not leaks, list(self.shown)

    def hold(self):
        with (
            self.term.teacher.talk(self.id, "lead") as desk,
            self.ada.browser.talk(self.id, "student") as phone,
        ):
            desk.hear("lead")
            count = self.rng.randrange(1, 20)
            moment = self.rng.randrange(count)
            for number in range(count):
                if number == moment:
                    self.check(self.ask_everything())
                self.press(desk, phone)
                phone.does("hand", up=False)
                mine = self.ada.browser.http.get(f"/api/classes/{self.id}/mine").text
                self.check([("phone", json.dumps(phone.seen)), ("mine", mine)])
            desk.does("end")
        self.check(self.ask_everything(), is_ended=True)


@pytest.mark.ci
@pytest.mark.parametrize("seed", sampled(range(40), range(4)))
def test_a_student_gets_no_key_note_or_part_before_the_class_has_reached_it(served, lesson, seed):
    RandomClass(served, lesson, seed).hold()


@pytest.mark.ci
@pytest.mark.parametrize(
    ("screen", "is_released"),
    [
        ("0/break", False),
        ("1/rest/0", False),
        ("1/leader/vote", False),
        ("1/leader/0", False),
        ("1/leader/1", True),
    ],
)
def test_a_class_that_ends_early_releases_only_a_lesson_that_it_has_finished(
    served, lesson, screen, is_released
):
    term = Term(served)
    ada, id = (
        term.student(),
        term.open_class(plan_of({"kind": "break"}, {"kind": "lesson", "lesson": lesson})),
    )
    ada.attend()
    term.teacher.jump(id, screen)
    term.end_class(id)
    for path in (f"classes/{id}/mine", f"classes/{id}/homework", f"{term.path}/classes/{id}/review"):
        assert (lesson in str(get(ada.browser, path))) == is_released, path
    assert get(term.teacher, f"classes/{id}/answers.json")["full_score"] == is_released


@pytest.mark.ci
def test_no_key_is_given_while_the_phone_says_that_the_answer_follows(served, lesson):
    asked = QUESTION | {"scenario": "leader-cut-off", "explanation": {"en": "So."}}
    id, lead, ada = with_student(served, plan=plan_of({"kind": "lesson", "lesson": lesson}, asked))
    for screen, keys in (
        ("0/leader/0", (None, None)),
        ("0/leader/1", ("0", "0")),
        ("1/reveal", ("0", None)),  # the page marks the answer when this screen's run has been played
        ("1/why", ("0", "0")),
    ):
        lead.jump(id, screen)
        with ada.talk(id, "student") as phone:
            pushed = phone.hear("class")["question"]["truth"]
        own = get(ada, f"classes/{id}/mine")["answers"][-1]
        assert (pushed, own["truth"], bool(own["explanation"])) == (*keys, bool(keys[1])), screen


def test_the_spelling_of_an_own_answer_does_not_tell_that_it_is_right():
    state = after(
        a_class("p1"),
        (LEAD, "ask", {"kind": "text", "text": "Who decides?", "truth": "A majority"}),
        ("p1", "answer", {"question": "q1", "value": "a MAJORITY"}),
        (LEAD, "again", {}),
        ("p1", "answer", {"question": "q1", "value": "A MAJORITY"}),
    )
    you = view_for_person(state, state.people["p1"])
    assert (you["first"], you["answer"]["value"]) == ("a MAJORITY", "A MAJORITY")
    assert "A majority" not in str([view_for_all(state), answers_of(state, "p1", state.explanation_of)])
    state, told = reduce(state, Fact(LEAD, 1, Reveal()))
    assert told.people == ("p1",)
    assert view_for_person(state, state.people["p1"])["answer"]["value"] == "A majority"


def test_a_replaced_lesson_explains_each_choice_that_the_class_has_voted_on(tmp_path):
    def screens(folder, swap, asked=()):
        (folder / "mine").mkdir(parents=True)
        one, two = 'one = "n1.currentTerm == 1"', 'two = "n1.currentTerm == 2"'
        for name, text in FILES.items():
            swapped = text.replace(f"{one}, {two}", f"{two}, {one}") if swap else text
            (folder / "mine" / name).write_text(swapped, encoding="utf-8")
        return {it.name: it for it in unfold([LessonPart("mine", minutes=1)], Shelf(folder), asked)}

    first = screens(tmp_path / "first", swap=False)
    state = fold(a_class(), [Fact(LEAD, 1, first["leader/vote"].question)])
    second = screens(tmp_path / "second", swap=True, asked=state.questions)
    assert second["leader/vote"].question.choices == ("Term 2", "Term 1")
    assert second["leader/why"].content["step"]["predict"] == first["leader/why"].content["step"]["predict"]
