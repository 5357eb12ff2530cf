"""A course over real connections: its teacher, and students who each have a browser."""

import json
from datetime import UTC, datetime, timedelta

from app.learn.tasks.skill import SkillTask
from app.teach.classes.session import wall_milliseconds
from app.teach.classes.state import DAY
from app.teach.courses.attempts import Place, attempts_at
from app.teach.courses.course import find_course
from tests.teach.classes.held import Browser

SKILL = "skill:raft-electable"
LAB = "lab:acceptor/promise"
QUESTION = {"ask": "choices", "text": "Who votes?", "choices": ["All", "Some"], "truth": "0"}
PLAN = {"version": 1, "title": {"en": "Week"}, "parts": [{"kind": "explore", "minutes": 5}]}


def in_days(days):
    return wall_milliseconds() + round(days * DAY)


def day_in(days):
    return f"{datetime.now(UTC) + timedelta(days=days):%Y-%m-%d}"


def token_of(link):
    return link["url"].rpartition("=")[2]


def get(browser, path, status=200):
    answer = browser.http.get(f"/api/{path}")
    assert answer.status_code == status, answer.text
    return answer.json()


class Term:
    def __init__(self, served, teacher=None, title="Distributed systems", made=None):
        self.served, self.teacher = served, teacher or Browser(served)
        made = made or self.teacher.post("courses", title=title, ends=in_days(100))
        self.id, self.code, self.path = made["id"], made["code"], f"courses/{made['id']}"

    @classmethod
    def from_file(cls, served, file, first_day=0):
        """From a ready course's name or from a file, whose images are uploaded as a page does it."""
        teacher, source = (
            Browser(served),
            {"ready": file} if isinstance(file, str) else {"file": json.dumps(file)},
        )
        made = teacher.post(
            "course-files/open", title="Distributed systems", first_day=day_in(first_day), **source
        )
        for it in made["uploads"]:
            image, key = {"data": file["images"][it["image"]]}, {"Authorization": f"Bearer {it['plan']}"}
            assert teacher.http.post("/api/plan/images", json=image, headers=key).is_success
        return cls(served, teacher, made=made)

    def weeks(self):
        return self.get("/weeks")["term"]["weeks"]

    def set_weeks(self, weeks, status=204, **more):
        term = self.get("/weeks")["term"] or {"first_day": day_in(0)}
        return self.post("/weeks", status, **term | {"weeks": weeks} | more)

    def get(self, path="", status=200):
        return get(self.teacher, self.path + path, status)

    def post(self, path, status=204, **body):
        return self.teacher.post(self.path + path, status, **body)

    def delete(self, path=""):
        return self.teacher.http.delete(f"/api/{self.path}{path}").status_code

    def assign(self, *tasks, title="Week 1", days=7):
        return self.post("/assignments", 201, title=title, due=in_days(days), tasks=list(tasks))["id"]

    def student(self, name="Ada", **more):
        browser = Browser(self.served)
        browser.post("join", code=self.code, name=name, **more)
        return Pupil(self, browser)

    def by_link(self, link):
        browser = Browser(self.served)
        browser.post(f"{self.path}/enter", 200, token=token_of(link))
        return browser

    def assistant(self):
        return self.by_link(self.post("/assistants", 201))

    def open_class(self, plan=PLAN):
        return self.teacher.post("classes", plan=plan, course=self.id)["id"]

    def end_class(self, id):
        with self.teacher.talk(id, "lead") as desk:
            assert desk.does("end")["type"] == "ok"

    def hold_class(self, *present):
        id = self.open_class()
        for student in present:
            student.attend()
        self.end_class(id)
        return id

    def rows(self):
        return {row["name"]: row for row in self.get("/marks")["students"]}


class Pupil:
    def __init__(self, term, browser):
        self.term, self.browser = term, browser
        self.id = self.page()["you"]["id"]

    def page(self):
        return get(self.browser, f"{self.term.path}/me")

    def attend(self):
        return self.browser.post("join", code=self.term.code)

    def other_device(self):
        return Pupil(self.term, self.term.by_link(self.browser.post(f"{self.term.path}/me/link", 200)))

    def posed(self, assignment, task=SKILL):
        return get(self.browser, f"{self.term.path}/assignments/{assignment}/task?id={task}")["posed"]

    def hand_in(self, assignment, task, status=200, **submission):
        path = f"{self.term.path}/assignments/{assignment}/attempts"
        return self.browser.post(path, status, task=task, submission=submission)

    def next_answer(self, assignment, believes=""):
        """The submission for the next question of the skill, by that wrong rule if it gives another
        answer."""
        served, db = self.term.served, self.term.served.database
        course = served.work(find_course(db, self.term.id))
        earlier = served.work(attempts_at(db, Place(course.id, self.id, assignment, SKILL)))
        exercise = SkillTask.named(SKILL.partition(":")[2]).next_exercise(earlier, course.secret, self.id)
        key = exercise.key
        response = next((it.response for it in key.mistakes if it.rule == believes), key.response)
        return {"number": len(earlier), "fingerprint": exercise.fingerprint, "response": response}

    def answer(self, assignment, believes=""):
        return self.hand_in(assignment, SKILL, **self.next_answer(assignment, believes))

    def complete(self, assignment):
        return next(n for n in range(1, 99) if self.answer(assignment)["task"]["complete"])
