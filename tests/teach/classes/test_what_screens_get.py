"""Whom the screens count, and which names, questions and answers they may show."""

from msgspec.structs import replace

from app.teach.classes import events as e
from app.teach.classes.ballots import ballots_of_nodes, decision_after_vote
from app.teach.classes.facts import Fact
from app.teach.classes.plan import ExplorePart, Plan, QuestionPart
from app.teach.classes.reduce import fold
from app.teach.classes.state import Ballot, ClassState, Person, Progress, Question, WrittenQuestion
from app.teach.classes.views import answers_of, view_for_all, view_for_lead, view_for_person, view_of_arrivals
from app.teach.classes.watched import experiments_of
from tests.sweeping import for_each

SEATS = [
    Person("p1", "Ada", "en", "", 1, links=2, hand=5, node="n1", solved="one"),
    Person("p2", "Bob", "en", "", 3, links=1, follows=False, node="n1", hidden=True, held=True),
    Person("p3", "Eve", "en", "", 2, links=1, held=True),
    Person("p4", "Gone", "en", "", 4, hand=6, node="n1", solved="one"),
    Person("p5", "Removed", "en", "", 5, links=1, solved="one", removed=True),
]
CLASS = ClassState(("n1", "n2"), 9, people={it.id: it for it in SEATS}, plays=True, teams=True)
QUESTION = Question("q1", "text", "Why?", (), "Quorum", "", 1)


def asking(**changes):
    return replace(CLASS, questions=(replace(QUESTION, **changes),)).with_question(0)


def test_the_screens_count_those_who_are_here_and_no_removed_student():
    view = view_for_all(asking(votes=({"p1": "a", "p4": "b", "p5": "c"},), phase="revealed"))
    counts = {"here": 3, "seats": 4, "following": 2, "hands": 1, "teams": {"n1": 2}}
    counts |= {"solved": {"one": 2}, "solvedAway": {"one": 1}}
    assert {name: view[name] for name in counts} == counts
    assert [view["question"][name] for name in ("count", "of", "tallies")] == [2, 4, [{"a": 1, "b": 1}]]


def test_a_name_that_is_hidden_or_held_is_not_shown_and_only_a_held_one_waits():
    assert [(it["id"], it["name"]) for it in view_of_arrivals(CLASS)] == [
        ("p2", ""),
        ("p3", ""),
        ("p1", "Ada"),
    ]
    assert [it["held"] for it in view_for_lead(CLASS)["roster"]] == [False, False, True, False]


def test_shared_questions_are_released_and_open_and_the_most_wanted_come_first():
    kinds = [(False, 0, True), (False, 1, True), (False, 0, True), (True, 2, True), (False, 2, None)]
    written = tuple(
        WrittenQuestion(id, f"p{id}", "?", 1, done, frozenset(["p1", "p2"][:votes]), released)
        for id, (done, votes, released) in enumerate(kinds, 1)
    )
    state = replace(CLASS, written=written)
    assert view_for_all(state)["shared"] is None
    assert [it["id"] for it in view_for_all(replace(state, shares=True))["shared"]] == [2, 1, 3]
    own = view_for_person(state, SEATS[1])
    assert ([it["id"] for it in own["written"]], own["wants"]) == ([2], [4, 5])


@for_each("kept, words", [({}, "QUORUM!"), ({"p2": "quorum"}, "quorum"), ({"p2": "other"}, "other")])
def test_a_merged_answer_keeps_its_spelling_so_that_it_does_not_tell_the_key(kept, words):
    answers = [Fact(by, 1, e.Answer("q1", value)) for by, value in ({"p1": "QUORUM!"} | kept).items()]
    state = fold(asking(), [*answers, Fact(e.LEAD, 2, e.Merge("p1", "p2"))])
    assert view_for_person(state, state.people["p2"])["answer"]["value"] == words
    assert [it["answer"] for it in answers_of(state, "p2", lambda _: {})] == [words]


EXPLORE, PLAIN = ExplorePart(minutes=1), QuestionPart("text", {"en": "?"}, minutes=1)


@for_each(
    "part, changes, gives_away",
    [
        (PLAIN, {"planned": True}, False),
        (replace(PLAIN, moment="j"), {"planned": True}, True),
        (replace(PLAIN, toml="x"), {"planned": True, "phase": "closed"}, True),
        (replace(PLAIN, moment="j"), {}, False),
        (PLAIN, {"step": "one", "phase": "closed"}, True),
        (PLAIN, {"predicts": True}, True),
        (PLAIN, {"predicts": True, "phase": "revealed"}, False),
        (PLAIN, {"kind": "message"}, True),
        (PLAIN, {"kind": "node", "phase": "closed"}, False),
        (EXPLORE, {"kind": "node"}, False),
    ],
)
def test_nobody_explores_or_gets_experiments_while_the_run_has_the_answer(part, changes, gives_away):
    progress, watched = Progress(Plan(1, {}, (part,))), (e.Watched("story", {}, ""),)
    state = replace(asking(**changes), progress=progress, watched=watched)
    assert (state.is_predicting, not experiments_of(state)) == (gives_away, gives_away)
    assert not replace(state, ended=True).is_predicting


def test_a_member_who_has_gone_neither_counts_nor_is_waited_for():
    vote = e.Cast("b1", "n1", 7, "a")
    earlier = [{"p4": "a"}, {"p2": "a"}]
    states = [replace(CLASS, ballots=(Ballot("b1", "n1", 7, votes),)) for votes in earlier]
    assert [decision_after_vote(it, vote, "p1") for it in states] == ["", "a"]


def test_the_screens_show_the_open_ballots_without_counts_and_the_last_decision():
    ballots = (
        *(Ballot("b1", "n1", message, {"p1": "a"}, way="a") for message in (1, 2)),
        *(Ballot("b1", "n1", message, {"p1": "a"}) for message in (0, 3, 4)),
        Ballot("b2", "n1", 3),
        Ballot("b1", "n2", 3),
    )
    shown = ballots_of_nodes(replace(CLASS, ballots=ballots), "b1", {3})
    assert [(it["message"], it.get("counts")) for it in shown] == [(0, None), (3, None), (2, {"a": 1})]
