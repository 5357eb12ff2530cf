"""What a course takes from a class, and when a wrong rule counts as treated or as alive."""

from msgspec.structs import replace

from app.learn.tasks.attempt import Attempt
from app.teach.classes.events import Pose
from app.teach.classes.plan import BreakPart, LessonPart, Plan
from app.teach.classes.state import ClassState, Person, Progress, Question, Round
from app.teach.courses.marks import Records
from app.teach.courses.misconceptions import Misconception, Share, misconceptions_of
from app.teach.courses.reports import Report, Tally, report_of
from app.teach.courses.seats import Seat
from tests.sweeping import for_each

SKILL, RULE = "raft-electable", "longer-log"
TASK = f"skill:{SKILL}"


def test_a_report_has_each_answer_under_its_skill_or_the_lesson_before_it():
    def poll(part, value):
        votes, times = ({"p1": value},), ({"p1": part + 1},)
        return Question(f"q{part}", "text", "?", (), "a", "", 1, votes=votes, times=times, part=part)

    def round_of(skill, at, answers):
        practice = Round(Pose(skill, 1, "", {}, {}, None, "", False), answers=answers)
        return Question(f"r{at}", "practice", "?", (), "right", "", at, practice=practice)

    pause, wrong = BreakPart(minutes=1), Attempt("skill:s", 11, False, False, ("r",))
    plan = Plan(1, {}, (pause, LessonPart("x", minutes=1), LessonPart("y", minutes=1), pause))
    polls = (poll(0, "a"), poll(1, "b"), poll(2, "b"), poll(3, "a"))
    rounds = (
        round_of("s", 10, {"p1": wrong}),
        *(round_of(*it, {}) for it in (("s", 20), ("s", 30), ("t", 40))),
    )
    people = {id: Person(id, id, "en", id, 1) for id in ("p1", "p2")}
    state = ClassState((), 9, progress=Progress(plan), people=people, questions=(*polls, *rounds))
    tallies = [("", 1, 0, 1), ("lesson:x", 1, 1, 2), ("lesson:y", 2, 1, 4), ("skill:s", 1, 1, 11)]
    signs = {"p1": {"skill:s": {"answers": (11, 11), "+r": (11, 11)}}}
    report = Report(signs, {"s": 20}, (), 0, {"p1": [Tally(*it) for it in tallies]})
    assert report_of(state) == report
    over = replace(report, rounds={"s": 20, "t": 50}, lessons=("x", "y"), over=50)
    assert report_of(replace(state, ended=True, over=50)) == over


@for_each(
    "rounds, attended, treated, before, after",
    [
        ({"c1": 20}, 0, "", Share(3, 4), None),
        ({"c1": 20}, 1, "c1", Share(2, 3), Share(1, 3)),
        ({"c1": 19}, 1, "c1", Share(1, 2), Share(2, 4)),
        ({"c1": 19, "c2": 20, "c3": 40}, 1, "c2", Share(2, 3), Share(1, 3)),
        ({"c1": 40}, 1, "c1", Share(3, 4), Share(0, 0)),
    ],
)
def test_a_wrong_rule_is_compared_around_the_latest_class_with_answers_on_both_sides(
    rounds, attended, treated, before, after
):
    answers = {"ada": (1, 10, 40), "bob": (0, 20, 20), "eve": (0, 30, 35), "joe": (0, 5, 25)}
    standings = [(id, "w", TASK, *it) for id, it in answers.items()]
    signs = [("ada", "+", 10), ("bob", "+", 20), ("eve", "+", 30), ("eve", "-", 35)]
    rules = [(id, TASK, sign + RULE, at, at) for id, sign, at in signs]
    records = Records([], [], {}, [], [Seat(id, "p1", "ada", attended) for id in rounds], standings)
    found = misconceptions_of(records, rules, {id: Report(rounds={SKILL: at}) for id, at in rounds.items()})
    assert found == [Misconception(SKILL, RULE, ["bob"], treated, before, after)]
