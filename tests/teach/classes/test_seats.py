"""What each event does to the seats of a class, and to the work that hangs on them."""

from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.teach.classes import events as e
from app.teach.classes.facts import Fact
from app.teach.classes.reduce import fold, unique_name
from app.teach.classes.results import attempts_of, score_of
from app.teach.classes.state import Ballot, ClassState, Person, Question, Round, WrittenQuestion
from tests.sweeping import for_each

ADA = Person("p1", "Ada", "en", "s1", 10, links=1, follows=False, hand=11, node="n1", last=20, held=True)
ADA = replace(ADA, solved="one", tries="two", linked_seat="link", time_percent=150, due=500)
BOB = Person("p2", "Bob", "en", "s2", 5, links=1, last=30)
CLASS = ClassState(("n1", "n2"), 9, "room", people={"p1": ADA, "p2": BOB}, driver="p1", plays=True, begun=1)


def after(state, *said, at=99):
    return fold(state, (Fact(by, at, event) for by, event in said))


@for_each(
    "by, event, changes, driver",
    [
        (e.LEAD, e.Remove("p1"), {"removed": True, "hand": 0, "node": ""}, ""),
        (e.LEAD, e.Remove("p2"), {}, "p1"),
        (e.SERVER, e.Erase("p1"), {"name": "—", "removed": True, "hand": 0, "node": ""}, ""),
        (e.SERVER, e.Erase("p2"), {}, "p1"),
        (e.LEAD, e.End(), {"hand": 0, "node": ""}, ""),
        (e.LEAD, e.HandOver("p1"), {"hand": 0, "follows": True, "held": False}, "p1"),
        (e.LEAD, e.Hide("p1", True), {"hidden": True, "held": False}, "p1"),
        (e.LEAD, e.Release(people=("p1",)), {"held": False}, "p1"),
        (e.LEAD, e.Release(people=("p2",)), {}, "p1"),
        (e.LEAD, e.Lower(), {"hand": 0}, "p1"),
        (e.LEAD, e.Lower("p2"), {}, "p1"),
        (e.LEAD, e.Play(False), {"node": ""}, "p1"),
        (e.LEAD, e.Play(True, teams=True), {}, "p1"),
        (e.LEAD, e.Extend("p1", percent=0), {"time_percent": 0}, "p1"),
        (e.LEAD, e.Extend("p1", due=0), {"due": 0}, "p1"),
        (e.LEAD, e.Ask("node", "Who?"), {"follows": True}, "p1"),
        (e.LEAD, e.Ask("text", "Why?"), {}, "p1"),
        (e.SERVER, e.Relink("p1", "new"), {"linked_seat": "new"}, "p1"),
        (e.SERVER, e.Unlink("p1", "salt"), {"seat": "salt", "linked_seat": ""}, "p1"),
        (e.SERVER, e.Went("p1"), {"links": 0, "last": 99}, "p1"),
        (e.SERVER, e.Reach(0, 0, "room", ()), {"follows": True}, "p1"),
        (e.SERVER, e.Reach(0, 0, "new", ()), {"follows": True, "node": "", "solved": "", "tries": ""}, ""),
        (e.SERVER, e.GoLive("live", (), "raft"), {"follows": True, "node": ""}, ""),
        ("p1", e.Hand(True), {"last": 99}, "p1"),
        ("p1", e.Try("three"), {"tries": "three", "tried": 99, "last": 99}, "p1"),
    ],
)
def test_an_event_changes_just_this_of_a_seat(by, event, changes, driver):
    state = after(CLASS, (by, event))
    assert (state.people["p1"], state.driver) == (replace(ADA, **changes), driver)


def test_the_end_unlocks_a_class_and_who_comes_later_was_absent():
    state = after(replace(CLASS, locked=True, shares=True), (e.LEAD, e.End()))
    assert (state.locked, state.shares, state.plays, state.over) == (False, False, False, 99)
    state = after(state, (e.SERVER, e.Join("p3", "Eve", "en", "s3")), ("p2", e.Rename("Rob")), at=200)
    assert [(it.absent, it.last) for it in state.people.values()] == [(False, 20), (False, 30), (True, 200)]


def test_a_namesake_gets_the_first_free_number():
    names = {"p1": "Ada", "p2": "ada (2)", "p3": "x" * 24}
    state = replace(CLASS, people={id: replace(BOB, id=id, name=name) for id, name in names.items()})
    asked = [("ADA", "p4"), ("Ada", "p1"), ("Ada", "p2"), ("x" * 24, "p4")]
    assert [unique_name(state, *it) for it in asked] == ["ADA (3)", "Ada", "Ada (2)", "x" * 20 + " (2)"]


def test_a_prediction_about_a_node_counts_once_and_a_players_vote_never():
    casts = [("p1", "drop"), ("p2", "drop"), ("p2", "grant")]
    said = [(by, e.Cast("b1", "n1", 7, way)) for by, way in casts]
    state = after(CLASS, *said, (e.SERVER, e.Decide("b1", "n1", 7, "answer", "grant")))
    assert state.ballots == (Ballot("b1", "n1", 7, {"p1": "drop"}, {"p2": "grant"}, "answer", "grant"),)
    state = after(state, said[1], (e.SERVER, e.Decide("b1", "n1", 7, "drop", "nothing")))
    assert [(it.predicted, it.foresaw) for it in state.people.values()] == [(0, 0), (2, 1)]


@for_each(
    "absent, times",
    [("", (5, 30, False)), ("p1", (5, 30, False)), ("p2", (10, 20, False)), ("p1 p2", (5, 30, True))],
)
def test_merged_seats_keep_the_attendance_of_those_that_were_there(absent, times):
    people = {id: replace(it, absent=id in absent) for id, it in CLASS.people.items()}
    for merge in (e.Merge("p1", "p2"), e.Merge("p2", "p1")):
        kept = after(replace(CLASS, people=people), (e.LEAD, merge)).people[merge.into]
        assert (kept.joined, kept.last, kept.absent) == times
        assert (kept.solved, kept.due, kept.time_percent) == ("one", 500, 150)


def test_a_merge_moves_all_work_and_the_answer_of_the_seat_that_stays_counts():
    done, begun = Attempt("skill:a", 1, True, True), Attempt("skill:a", 2, True, False, points=4)
    other = Attempt("skill:b", 3, False, False)
    people = {
        "p1": replace(ADA, attempts={"skill:a": (done,), "skill:b": (other,)}, predicted=3, foresaw=1),
        "p2": replace(BOB, attempts={"skill:a": (begun,)}, predicted=4, foresaw=2),
    }
    votes, times = ({"p1": "a", "p2": "b"}, {"p1": "c"}), ({"p1": 4, "p2": 5}, {"p1": 6})
    question = Question("q1", "text", "?", (), None, "", 1, votes=votes, times=times)
    written = WrittenQuestion(1, "p1", "Why?", 1, votes=frozenset({"p1", "p2"}))
    state = replace(CLASS, people=people, questions=(question,), written=(written,))
    state = after(state, (e.LEAD, e.Merge("p1", "p2")))
    (kept,) = state.students
    assert kept.attempts == {"skill:a": (begun, done), "skill:b": (other,)}
    assert (kept.id, kept.predicted, kept.foresaw) == ("p2", 7, 3)
    assert state.questions == (
        replace(question, votes=({"p2": "b"}, {"p2": "c"}), times=({"p2": 5}, {"p2": 6})),
    )
    assert state.written == (replace(written, person="p2", votes=frozenset({"p2"})),)


@for_each("answered, counts", [((), "p2"), (("p1",), "p1"), (("p2",), "p2"), (("p1", "p2"), "p2")])
def test_a_merged_response_stays_with_its_variant(answered, counts):
    variants = {id: e.Variant(b"", 1, id) for id in CLASS.people}
    answers = {id: Attempt("skill:a", 1, True, False, fingerprint=id) for id in answered}
    practice = Round(e.Pose("a", 1, "", {}, {}, None, "", False), variants, answers, proofs=answers)
    question = Question("q1", "practice", "?", (), "right", "", 1, practice=practice)
    merged = after(replace(CLASS, questions=(question,)), (e.LEAD, e.Merge("p1", "p2"))).questions[0].practice
    assert merged.variants == {"p2": variants[counts]}
    assert merged.answers == merged.proofs == ({"p2": answers[counts]} if answered else {})


def test_unlinking_and_erasing_reach_every_seat_of_a_chain_of_merges():
    joins = [(e.SERVER, e.Join(id, "Eve", "en", id)) for id in ("p3", "p4")]
    writes = [(id, e.Write("Why?")) for id in ("p1", "p4")]
    state = after(CLASS, *joins, *writes, (e.LEAD, e.Merge("p1", "p2")), (e.LEAD, e.Merge("p2", "p3")))
    state = after(state, (e.SERVER, e.Unlink("p3", "salt")), (e.SERVER, e.Erase("p1")))
    assert [(it.name, it.seat) for it in state.people.values()] == [*[("—", "salt")] * 3, ("Eve", "p4")]
    assert [it.text for it in state.written] == ["—", "Why?"]


def test_work_after_the_point_is_not_kept_and_work_at_home_lies_after_the_end():
    work = [Attempt("skill:a", 0, right, right) for right in (False, True, False)]
    state = after(replace(CLASS, ended=True, over=200), *(("p2", e.Attempted(it)) for it in work))
    assert attempts_of(state) == {"p1": [], "p2": [replace(it, at=201) for it in work[:2]]}
    assert state.attempt_count == 2


@for_each(
    "assignment, score",
    [(None, (1, 2)), (e.Assign(("a", "b"), 1, 1), (2, 4)), (e.Assign(("a", "b"), 1, 1, False), (1, 2))],
)
def test_the_score_counts_what_is_assigned(assignment, score):
    tasks = {"skill:a": True, "skill:b": False, "skill:c": True, "challenge:x/1": True}
    work = [("p2", e.Attempted(Attempt(task, 0, True, completes))) for task, completes in tasks.items()]
    state = after(replace(CLASS, assignment=assignment), *work)
    assert score_of(state, "p2", ["challenge:x/1", "challenge:x/2"]) == score


@for_each("lesson, solved", [("x", "two"), ("y", "one")])
def test_only_a_challenge_of_the_lesson_on_the_stage_shows_as_solved(lesson, solved):
    met = e.Attempted(Attempt("challenge:x/two", 0, True, True))
    assert after(replace(CLASS, lesson=lesson), ("p1", met)).people["p1"].solved == solved
