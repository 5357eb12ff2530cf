"""Every task is completed by its solution, and not by a wrong answer."""

import pickle
from collections.abc import Iterator
from typing import Any

import msgspec
import pytest

from app.learn.invent.cards import PAXOS
from app.learn.lessons.runner import play_solution
from app.learn.levels.level import VERDICTS
from app.learn.levels.shelf import level_named
from app.learn.tasks.attempt import Attempt, is_complete, merged
from app.learn.tasks.challenge import run_of_lesson
from app.learn.tasks.question import QuestionTask
from app.learn.tasks.registry import shipped_tasks, task_named
from app.learn.tasks.skill import GOAL_POINTS
from app.learn.tasks.task import MAX_ATTEMPTS, Task
from app.sim.errors import Refused
from tests.serving import serving
from tests.sweeping import for_each

IDS = [task.id for task in shipped_tasks()]
ONE_OF_EACH = list({id.partition(":")[0]: id for id in reversed(IDS)}.values())
Submissions = Iterator[dict[str, Any]]


class Student:
    def __init__(self, task: Task) -> None:
        self.task, self.attempts = pickle.loads(pickle.dumps(task)), []

    def hand_in(self, submission: dict[str, Any]) -> tuple[Attempt, dict[str, Any]]:
        sent = msgspec.json.decode(msgspec.json.encode(submission))
        attempt, feedback = self.task.grade(self.attempts, 7, "p1", sent, len(self.attempts) + 1)
        if attempt not in self.attempts:
            self.attempts.append(attempt)
        return attempt, feedback

    def answer(self, right: bool) -> dict[str, Any]:
        """Return an answer to the next question of a skill."""
        posed = self.task.pose(self.attempts, 7, "p1")
        key = self.task.next_exercise(self.attempts, 7, "p1").key
        response = key.response if right else key.mistakes[0].response
        return {"number": posed["number"], "fingerprint": posed["fingerprint"], "response": response}


def submissions(student: Student, right: bool) -> Submissions:
    name, _, step = student.task.name.partition("/")
    match student.task.kind:
        case "skill":
            yield student.answer(right)
            while right and not is_complete(student.attempts):
                yield student.answer(right)
        case "level":
            level = level_named(name)
            yield {"verdict": next(it for it in VERDICTS if (it == level.about.verdict) == right)}
            yield {"moves": level.challenge.solution[: None if right else -1]}
        case "lesson":
            answers = {it.step.id: it.answer for it in run_of_lesson(None, name).spans if it.step.predict}
            yield {"answers": answers if right else dict(list(answers.items())[1:]) or {"none": "none"}}
        case "challenge" if name == "build-it":
            path = [f"{card}-{option}" for card, option in msgspec.structs.asdict(PAXOS).items()]
            yield {"path": ["need-all", *path[: None if right else -1]]}
        case "challenge":
            run = run_of_lesson(None, name)
            span = next(it for it in run.spans if it.step.id == step)
            line = play_solution(run, span) if right else run.line.fork(span.end.seq, span.end.time)
            events = line.events(span.end.seq + 1, line.head)
            texts = [text for part in span.step.challenge.solution for text in part.do]
            given = zip((it for it in events if it.kind == "command"), texts, strict=False)
            commands = [*line.journal, *((it.seq - 1, it.time, text) for it, text in given)]
            yield {"journal": {"config": {}, "commands": commands, "seq": line.head, "time": line.time}}
        case "lab":
            yield {"passed": right}


@for_each("id", IDS, sample=[*ONE_OF_EACH, "challenge:build-it/paxos"])
def test_a_task_is_completed_by_its_solution_only(id):
    task = task_named(id)
    solver, guesser = Student(task), Student(task)
    for submission in submissions(solver, True):
        attempt, feedback = solver.hand_in(submission)
        assert attempt.right
        assert attempt.task == id
        assert solver.hand_in(submission) == (attempt, feedback), "sent twice, it counts once"
    assert task.progress(solver.attempts)["complete"]
    assert len(solver.attempts) == {"skill": GOAL_POINTS, "level": 2}.get(task.kind, 1)

    for submission in submissions(guesser, False):
        try:
            assert not guesser.hand_in(submission)[0].right
        except Refused as refused:
            assert refused.code in ("challenge-unmet", "practice-response", "build-path")  # noqa: PT017
    assert not task.is_closed(guesser.attempts)


def test_a_round_of_an_earlier_release_is_found_but_not_offered():
    assert "challenge:break-cut/twice" not in IDS
    assert task_named("challenge:break-cut/twice").address == "/lessons/break-cut#twice"


def test_the_list_has_each_task_once_as_it_is_found_by_its_id():
    with serving() as served:
        listed = served.http.get("/api/tasks").json()
    assert listed == [task_named(id).info() for id in dict.fromkeys(IDS)]
    assert {it["kind"] for it in listed if it["grader"] == "browser"} == {"lesson", "lab"}
    assert len({(it["kind"], it["title"]["zh"]) for it in listed}) == len(listed)


@for_each(
    "id", ["", "skill", "skill:raft-safe/x", "level:../x", "lab:lock", "challenge:the-shop/x", "question:1"]
)
def test_an_unknown_id_is_refused(id):
    with pytest.raises(Refused):
        task_named(id)


LONG = "x" * 20_000
MALFORMED = [
    None, [], {}, {"other": 1}, {"passed": "yes"}, {"verdict": "fine"}, {"verdict": "unsafe", "moves": []},
    {"moves": ["run"] * 61}, {"moves": [LONG]}, {"moves": ["explode"]}, {"answers": {LONG: "a"}},
    {"answers": {"a": ["b"]}}, {"journal": {"commands": [[0, 0, LONG]], "seq": 1}},
    {"journal": {"commands": [], "seq": -1}}, {"journal": {"commands": [], "seq": 2**53}},
    {"number": -1, "fingerprint": "", "response": {}}, {"number": 0, "fingerprint": "", "response": {}},
    {"value": LONG}, {"value": 1}, {"value": " "},
]  # fmt: skip


@for_each("submission", MALFORMED)
def test_a_malformed_submission_gets_one_short_sentence(submission):
    for task in (*map(task_named, ONE_OF_EACH), QuestionTask("1", {"ask": "text", "text": "Why?"})):
        with pytest.raises(Refused) as refused:
            task.grade([], 7, "p1", submission, 1)
        assert len(str(refused.value)) < 200
        assert "errors." not in refused.value.message("zh")


def test_only_the_first_answer_to_a_question_of_a_skill_counts():
    student = Student(task_named("skill:raft-electable"))
    wrong, right = student.answer(False), student.answer(True)
    attempt, verdict = student.hand_in(wrong)
    assert attempt.diagnosed
    assert set(attempt.diagnosed) == set(attempt.suspected)
    assert student.hand_in(right) == (attempt, verdict)
    with pytest.raises(Refused, match="not your current question"):
        student.hand_in(student.answer(True) | {"number": 5})


def test_a_level_keeps_its_first_verdict_and_is_completed_by_moves_after_a_wrong_one():
    student = Student(task_named(next(id for id in IDS if id.startswith("level:"))))
    (wrong, _), (right, moves) = submissions(student, False), submissions(student, True)
    first, _ = student.hand_in(wrong)
    assert student.hand_in(right)[0] is first
    with pytest.raises(Refused, match="200 attempts"):
        student.task.grade([first] * MAX_ATTEMPTS, 7, "p1", moves, 1)
    assert student.hand_in(moves)[0].completes


CHOICES = {"ask": "choices", "text": "Who?", "choices": ["All", "Some"], "truth": "1", "explanation": "So."}


@for_each(
    "question, value, right",
    [
        (CHOICES, "1", True),
        (CHOICES, "0", False),
        ({"ask": "number", "text": "?", "truth": "3.0"}, " 3", True),
        ({"ask": "number", "text": "?", "truth": "3"}, "-3", False),
        ({"ask": "text", "text": "?", "truth": "Two leaders"}, "ｔｗｏ  leaders。", True),
        ({"ask": "text", "text": "?"}, "anything", True),
    ],
)
def test_a_teachers_question_counts_the_first_answer(question, value, right):
    student = Student(QuestionTask("q1", question))
    assert set(student.task.pose([], 7, "p1")) - {"choice_ids"} == {"ask", "text", "choices"}
    attempt, feedback = student.hand_in({"value": value})
    assert (attempt.task, attempt.right, attempt.completes) == ("question:q1", right, right)
    assert student.hand_in({"value": question.get("truth", "other")}) == (attempt, feedback)
    assert student.task.is_closed(student.attempts)


@for_each("change", [{"truth": "2"}, {"choices": ["All"]}, {"text": " "}, {"ask": "number"}, {"text": LONG}])
def test_a_malformed_question_is_refused(change):
    with pytest.raises(Refused):
        QuestionTask("q1", CHOICES | change)


def test_merged_attempts_end_with_those_that_have_come_further():
    ahead, behind = [Attempt("skill:x", 1, True, False, points=3)], [Attempt("skill:x", 2, False, False)]
    assert merged(ahead, behind) == merged(behind, ahead) == (*behind, *ahead)
    assert merged([], behind) == tuple(behind)


def test_a_prediction_that_depends_on_chance_counts_whichever_way_the_run_goes():
    asked = [it for it in run_of_lesson(None, "raft-election").spans if it.step.predict]
    wrong = {it.step.id: next(c for c in it.step.predict.choices if c != it.answer) for it in asked}
    attempt, feedback = Student(task_named("lesson:raft-election")).hand_in({"answers": wrong})
    assert 0 < feedback["right"] == sum(it.step.predict.chance for it in asked) < len(asked)
    assert (attempt.completes, attempt.right) == (True, False)


def test_enough_points_complete_no_skill_while_a_wrong_rule_is_suspected():
    student = Student(task_named("skill:raft-electable"))
    wrong, _ = student.hand_in(student.answer(False))
    student.attempts = [msgspec.structs.replace(wrong, points=GOAL_POINTS - 1)]
    right, _ = student.hand_in(student.answer(True))
    assert (right.points, bool(right.suspected), right.completes) == (GOAL_POINTS, True, False)
