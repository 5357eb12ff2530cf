"""Which answer counts, which words wait for the lead, and when a key is released."""

import pytest
from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.sim.errors import Refused
from app.teach.classes import events as e
from app.teach.classes.disclosure import key_of, reached_parts
from app.teach.classes.facts import Fact
from app.teach.classes.moderation import needs_moderation
from app.teach.classes.more_time import may_answer_late
from app.teach.classes.plan import BreakPart, Plan
from app.teach.classes.reduce import fold
from app.teach.classes.results import attempts_of
from app.teach.classes.state import ClassState, Person, Progress, Question, Round, WrittenQuestion
from tests.sweeping import for_each

PEOPLE = {id: Person(id, id, "en", id, 1, time_percent=0 if id == "p3" else 100) for id in ("p1", "p2", "p3")}
CLASS = ClassState(("n1",), 9, people=PEOPLE)
QUESTION = Question("q1", "text", "Why?", (), "a", "", 1)
POSE = e.Pose("", 1, "", {"en": "X"}, {}, None, "", False, "x")
PARTS = tuple(BreakPart(minutes=10, hidden=number == 1) for number in range(4))
PLAN = Plan(1, {}, PARTS)


def after(state, *said, moderated=False):
    return fold(state, (Fact(by, at, it, moderated=moderated) for at, (by, it) in enumerate(said, 1)))


def asking(**changes):
    return replace(CLASS, questions=(replace(QUESTION, **changes),)).with_question(0)


def answers(**values):
    return [(by, e.Answer("q1", value)) for by, value in values.items()]


def test_the_last_answer_of_either_vote_is_graded_by_the_key_and_its_group():
    said = [*answers(p1="a", p2="c", p3="c"), (e.LEAD, e.Again()), *answers(p1="b", p3="A.")]
    state = after(asking(), *said, (e.LEAD, e.Group("c", "a")))
    marks = {"p1": "wrong", "p2": "right", "p3": "right"}
    assert state.question.marks() == {id: state.question.mark_of(id) for id in PEOPLE} == marks
    assert attempts_of(state) == {
        id: [Attempt("question:q1", at, value != "b", value != "b", response={"value": [value]})]
        for id, at, value in (("p1", 5, "b"), ("p2", 2, "c"), ("p3", 6, "a"))
    }
    assert attempts_of(after(asking(truth=None), *said)) == {id: [] for id in PEOPLE}


@for_each(
    "groups, grouped",
    [(["ab", "bc"], "ac bc"), (["bc", "ab"], "ac bc"), (["ab", "ba"], "ab"), (["ac", "bc", "a"], "bc")],
)
def test_groups_of_answers_form_no_chain_or_circle(groups, grouped):
    state = after(asking(), *answers(p1="a", p2="b", p3="c"), *((e.LEAD, e.Group(*it)) for it in groups))
    assert state.question.grouped == dict(map(tuple, grouped.split()))


@for_each("first, split", [("", False), ("a", False), ("ab", True), ("aaaaaaabbb", False), ("aab", True)])
def test_a_class_is_split_below_seven_tenths_of_its_first_vote(first, split):
    assert replace(QUESTION, votes=(dict(enumerate(first)), {"p1": "a"})).split is split


def test_a_round_keeps_the_shortest_proof():
    proofs = [("p1", e.Attempted(Attempt("level:x", 0, True, True, moves=n), "q1")) for n in (5, 3, 3, 4)]
    state = after(CLASS, (e.LEAD, POSE), (e.LEAD, e.Reveal()), *proofs)
    assert attempts_of(state)["p1"] == [Attempt("level:x", 4, True, True, moves=3)]
    for before in (after(CLASS, (e.LEAD, POSE)), after(state, (e.LEAD, e.End()))):
        with pytest.raises(Refused):
            after(before, proofs[0])


def test_a_variant_that_was_dealt_stays():
    one, two = e.Variant(b"", 1, ""), e.Variant(b"", 2, "")
    deals = [(e.SERVER, e.Deal("q1", it)) for it in ({"p1": one}, {"p1": two, "p2": two})]
    assert after(CLASS, (e.LEAD, POSE), *deals).question.practice.variants == {"p1": one, "p2": two}


@for_each("votes, phase", [(({},), "open"), (({"p1": "b"},), "closed"), (({"p1": "b"}, {}), "closed")])
def test_hiding_the_results_again_lets_nobody_change_an_answer(votes, phase):
    state = after(asking(votes=votes, phase="revealed", closed=1), (e.LEAD, e.Present("q1", True)))
    assert (state.question.phase, may_answer_late(state, "p3", 2)) == (phase, False)


@for_each(
    "event, waits",
    [
        (e.Join("p4", "Ada", "en", "x"), True),
        (e.Rename("Ada"), True),
        (e.Answer("q1", "b"), True),
        (e.Late(e.Answer("q1", "b")), True),
        (e.Write("Why?"), True),
        (e.Share(True), True),
        (e.Reach(0, 0, "room", ()), True),
        (e.Hand(True), False),
    ],
)
def test_what_can_show_typed_words_is_moderated(event, waits):
    assert needs_moderation(asking(), "p1", event) is waits
    assert not needs_moderation(replace(asking(), moderates=False), "p1", event)


def test_the_leads_words_and_answers_without_words_do_not_wait():
    assert not needs_moderation(CLASS, e.LEAD, e.Rename("Ada", "p1"))
    assert not needs_moderation(asking(kind="number"), "p1", e.Answer("q1", "3"))


def test_an_answer_that_the_lead_has_decided_does_not_wait_again():
    decided = [(e.LEAD, e.Release(answers=("b",))), (e.LEAD, e.Cover("c", True))]
    said = [*answers(p1="b", p2="c", p3="d"), *decided, (e.LEAD, e.Again()), *answers(p1="c", p2="b", p3="e")]
    question = after(asking(), *said, moderated=True).question
    assert (question.held, [it for it in "bcde" if question.is_public(it)]) == ({"d", "e"}, ["b"])


@for_each(
    "shares, done, released",
    [(False, False, True), (True, True, True), (True, False, None), (True, False, False)],
)
def test_nobody_votes_for_a_question_that_is_not_shown(shares, done, released):
    state = replace(
        CLASS, shares=shares, written=(WrittenQuestion(1, "p2", "?", 1, done, released=released),)
    )
    with pytest.raises(Refused):
        after(state, ("p1", e.Vote(1, True)))


ALL, OWN = "screens own-answers review", "own-answers"


@for_each(
    "changes, in_class, afterwards",
    [
        ({"phase": "closed"}, "", OWN),
        ({"phase": "revealed"}, ALL, ALL),
        ({"phase": "revealed", "awaits_run": True}, "", OWN),
        ({"phase": "revealed", "run": "goes-on"}, "", OWN),
        ({"phase": "revealed", "run": "ends"}, "screens", ALL),
        ({"planned": True, "part": 1}, "", OWN),
        ({"planned": True, "part": 2}, "", ""),
        ({"step": "one", "part": 3}, "", ""),
        ({"planned": True, "part": 2, "practice": Round(POSE)}, "", OWN),
    ],
)
def test_a_key_is_released_once_it_is_shown_or_cannot_be_asked_again(changes, in_class, afterwards):
    for ended, outlets in ((False, in_class), (True, afterwards)):
        state = replace(asking(**changes), progress=Progress(PLAN, 2), ended=ended)
        assert [it for it in ALL.split() if key_of(state, state.question, it)] == outlets.split()


def reach(state, *visits):
    return fold(state, (Fact(e.SERVER, at, e.Reach(number, number, "room", ())) for number, at in visits))


def test_students_get_the_parts_up_to_the_furthest_without_hidden_ones():
    state = reach(replace(CLASS, progress=Progress(PLAN)), (2, 1), (0, 2))
    assert list(reached_parts(state)) == [0, 2]
    assert list(reached_parts(replace(state, alone=True))) == [0, 2, 3]


def test_a_late_start_is_on_time_and_the_clock_of_a_part_goes_on_when_the_class_returns():
    start = 10_000_000
    visits = [(2, start), (3, start + 40), (2, start + 100)]
    progress = reach(replace(CLASS, progress=Progress(PLAN)), *visits).progress
    assert (progress.begun, progress.since) == (start - 600_000, start + 60)
    assert progress.visited == {0: (0, 0), 2: (40, 0), 3: (60, 0)}
