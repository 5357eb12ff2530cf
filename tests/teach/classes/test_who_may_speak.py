"""Who may say each event to a class, and until when."""

from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.sim.errors import Refused
from app.teach.classes import events as e
from app.teach.classes.facts import Fact
from app.teach.classes.plan import BreakPart, Plan
from app.teach.classes.reduce import reduce
from app.teach.classes.state import DAY, ClassState, Person
from tests.sweeping import for_each

PEOPLE = {id: Person(id, id, "en", id, 1, links=1, removed=id == "p3") for id in ("p1", "p2", "p3")}
CLASS = ClassState(("n1",), 9, people=PEOPLE)
OVER = replace(CLASS, ended=True, over=DAY, homework_days=1)
WORK, JOIN = e.Attempted(Attempt("skill:x", 1, True, False)), e.Join("p4", "Eve", "en", "seat")
PLACE, IMPROVISE = e.Place("b1", 0, 0, True), e.Improvise("b1", 0, 0)
LEADS = [
    e.Begin(), e.Ask("text", "Why?"), e.Close(), e.Again(), e.Reveal(), e.Group("a"), e.Cover("a", True),
    e.Dismiss(), e.Lock(True), e.Back(), e.HandOver("p1"), e.TakeBack(), e.Hide("p1", True), e.Remove("p1"),
    e.Lower(), e.Settle(1), e.Share(True), e.Devices(True), e.Play(True), e.End(), e.Homework(1), e.Resume(),
    e.Reopen("q1"), e.Merge("p2", "p1"), e.Assign((), 1, 1), e.Demonstrate("run"), e.Extend("p1", 200),
    e.Pose("x", 1, "", {"en": "X"}, {}, None, "", False), e.TimeUp(), e.Release(), e.Withhold(1),
    e.Moderate(False), e.Move("0", "b1"), e.Present(), e.Withdraw("0"), e.Warn("last"),
    e.Revise(0, BreakPart(minutes=1)), e.Watched("story", {}, ""),
]  # fmt: skip
SERVERS = [
    JOIN, e.Came("p1"), e.Went("p1"), e.Planned(Plan(1, {}, ())), e.Reach(0, 0, "r", ()), e.Deal("q1", {}),
    e.Decide("b1", "n1", 1, "a", "a"), e.Relink("p1", "x"), e.Unlink("p1", "x"), e.Erase("p1"),
    e.GoLive("r", (), "raft"),
]  # fmt: skip
STUDENTS = [
    e.Answer("q1", "a"), e.Hand(True), e.Write("Why?"), e.Vote(1, True), e.Try("step"), e.Follow(False),
    e.Claim(), e.Record(1), e.Cast("b1", "n1", 1, "a"), WORK,
]  # fmt: skip
SPOKEN = [(by, it) for by, them in ((e.LEAD, LEADS), (e.SERVER, SERVERS), ("p1", STUDENTS)) for it in them]


def refusal(state, by, event, at=1):
    try:
        reduce(state, Fact(by, at, event))
    except Refused as refused:
        return refused.code
    return ""


@for_each("speaker, event", SPOKEN)
def test_an_event_has_one_kind_of_speaker(speaker, event):
    others = {e.LEAD, e.SERVER, e.PROJECTOR, "p1", "p9"} - {speaker}
    assert {refusal(CLASS, by, event) for by in others} == {"class-not-yours"}
    if speaker != "p1":
        assert refusal(replace(CLASS, driver="p1"), "p1", event) == "class-not-yours"
    assert refusal(CLASS, "p3", event) == ("class-removed" if speaker == "p1" else "class-not-yours")


@for_each("event", [PLACE, IMPROVISE])
def test_only_the_driver_moves_the_picture(event):
    for driver, allowed in (("", e.LEAD), ("p1", "p1")):
        state = replace(CLASS, driver=driver)
        assert [by for by in (e.LEAD, e.SERVER, "p1", "p2") if not refusal(state, by, event)] == [allowed]


def test_a_student_renames_nobody_else():
    said = [("p1", ""), ("p1", "p1"), (e.LEAD, "p2"), ("p1", "p2"), (e.LEAD, "p3")]
    found = [refusal(CLASS, by, e.Rename("Ada", whom)) for by, whom in said]
    assert found == ["", "", "", "class-not-yours", "class-nobody"]


def test_what_may_be_said_during_the_homework_and_after_it():
    def allowed(at):
        said = [*SPOKEN, ("p1", e.Rename("Ada"))]
        return {type(it) for by, it in said if refusal(OVER, by, it, at) != "class-over"}

    always = {e.Came, e.Went, e.Homework, e.Relink, e.Unlink, e.Merge, e.Assign, e.Extend, e.Erase}
    assert allowed(2 * DAY + 1) == always | {e.Settle, e.Watched}
    assert allowed(2 * DAY) - allowed(2 * DAY + 1) == {e.Join, e.Attempted, e.Rename, e.Lock, e.Remove}


@for_each("own, last", [(0, 2 * DAY), (DAY + 5, 2 * DAY), (3 * DAY, 3 * DAY)])
def test_an_own_deadline_counts_where_it_is_later_and_for_nobody_else(own, last):
    state = replace(OVER, people=PEOPLE | {"p1": replace(PEOPLE["p1"], due=own)})
    assert [refusal(state, "p1", WORK, at) for at in (last, last + 1)] == ["", "class-over"]
    assert refusal(state, "p2", WORK, 2 * DAY + 1) == "class-over"
    assert state.last_deadline == last


def test_the_deadline_of_a_removed_student_keeps_nothing_open():
    assert replace(OVER, people={"p3": replace(PEOPLE["p3"], due=9 * DAY)}).last_deadline == 2 * DAY


@for_each(
    "events, days, until",
    [
        ([], 1, 2 * DAY),
        ([e.Homework(0)], 0, 0),
        ([e.Assign((), 3 * DAY, 1)], 2, 3 * DAY),
        ([e.Assign((), 3 * DAY + 1, 1)], 3, 3 * DAY + 1),
        ([e.Assign((), 3 * DAY, 1), e.Homework(5)], 5, 6 * DAY),
    ],
)
def test_the_deadline_is_the_one_that_was_set_last(events, days, until):
    state = OVER
    for event in events:
        state, _ = reduce(state, Fact(e.LEAD, DAY, event))
    assert (state.home_days, state.home_until) == (days, until)


def test_an_extension_ends_in_the_next_ninety_days():
    dues = [0, DAY, DAY + 1, 91 * DAY, 91 * DAY + 1]
    found = [refusal(OVER, e.LEAD, e.Extend("p1", due=due), DAY) for due in dues]
    assert found == ["", "assign-due", "", "", "assign-due"]


def test_homework_is_assigned_only_after_the_class():
    assert refusal(CLASS, e.LEAD, e.Assign(("x",), DAY, 1)) == "assign-early"
