"""Practice in class, over real connections."""

import asyncio
import csv
import dataclasses
import io
import itertools
import json
import zlib

import msgspec
import pytest

from app.learn.levels.shelf import level_named
from app.learn.practice import exercises
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import LATEST
from app.learn.tasks.attempt import Attempt
from app.teach.classes.export import as_json
from app.teach.classes.facts import unpack
from app.teach.classes.practice import sheets
from app.teach.classes.practice.views import changes
from app.teach.classes.reduce import fold
from app.teach.classes.state import ClassState
from app.teach.classes.views import answers_of, view_for_all, view_for_lead
from tests.serving import PATIENCE
from tests.sweeping import sampled
from tests.teach.classes.crowd import Student, a_server, http, open_class, until
from tests.teach.classes.held import Browser

SKILL, RULE = "raft-electable", "longer-log"


class Practising:
    """A class with its lead's socket, and students who are connected."""

    def __init__(self, class_, *names):
        self.class_, self.id = class_, class_.id
        self.lead = class_.lead.talk(self.id, "lead")
        self.browsers = [class_.student(name) for name in names]
        self.phones = [browser.talk(self.id, "student") for browser in self.browsers]
        for phone in self.phones:
            phone.hear("you")

    def post(self, path="", status=204, **body):
        return self.class_.lead.post(f"classes/{self.id}/practice{path}", status, **body)

    def start(self, **body):
        self.post(**{"skill": SKILL} | body)
        return self.sheets()

    def sheets(self):
        return [phone.until("sheet", id=self.state.question.id) for phone in self.phones]

    @property
    def state(self):
        return self.class_.served.classes.get(self.id).state

    def variant(self, number):
        return self.state.question.practice.variant_of(f"p{number + 1}")

    def key(self, number):
        return json.loads(zlib.decompress(self.variant(number).sheet))["key"]

    def answer(self, number, rule=""):
        """The student answers by that wrong rule, or else rightly."""
        key = self.key(number)
        response = next(it for it in key["mistakes"] if it["rule"] == rule) if rule else key
        said = self.phones[number].does(
            "respond", question=self.state.question.id, response=response["response"]
        )
        assert said["type"] == "ok", said

    def reveal(self):
        assert self.lead.does("reveal")["type"] == "ok"
        with Browser(self.class_.served).talk(self.id, "projector") as wall:
            return wall.hear("class")["question"]

    def get(self, path, browser=None):
        return (browser or self.class_.lead).http.get(f"/api/classes/{self.id}/{path}")


@pytest.fixture
def practising(a_class):
    made = []

    def make(*names):
        made.append(Practising(a_class(), *names))
        return made[-1]

    yield make
    for one in made:
        for talk in (one.lead, *one.phones):
            talk.__exit__(None, None, None)


def users_of(question, rule):
    return sum(count for value, count in question["tallies"][0].items() if rule in value.split("|"))


@pytest.mark.ci
def test_the_wall_shows_the_class_by_rule_and_a_second_round_who_has_changed(practising):
    held = practising("Ada", "Bo", "Cy")
    first = held.start(rule=RULE)
    assert first[0]["question"] == first[1]["question"]
    held.answer(0, RULE), held.answer(1, RULE), held.answer(2)
    shown = held.reveal()
    assert (users_of(shown, RULE), shown["tallies"][0]["right"]) == (2, 1)
    assert shown["practice"]["rules"][RULE]["en"] == "The longer log wins"

    held.post("/repeat")
    assert held.sheets()[0]["question"] != first[0]["question"]
    held.answer(0), held.answer(1, RULE), held.answer(2)
    assert held.reveal()["practice"]["changes"] == {"corrected": 1, "same-rule": 1, "stayed-right": 1}

    rows = list(csv.DictReader(io.StringIO(held.get("answers.csv").text.lstrip("\ufeff"))))
    bo = [row for row in rows if row["name"] == "Bo" and row["what"] == "answer"]
    assert [("The longer log wins" in row["in words"], row["right"]) for row in bo] == [(True, "no")] * 2
    assert held.get("class.xlsx").is_success
    assert "Who can be elected? (round 2) (q2)" in held.get("students.csv").text
    exported = held.get("answers.json").json()["questions"][1]["practice"]
    assert exercises.grade(
        exercises.generate(SKILL, exported["seeds"]["p1"], version=exported["generators"]["p1"]),
        exported["responses"]["p1"],
    ).right


def test_changes_count_only_students_who_answered_twice():
    first = {"p1": "right", "p2": "a", "p3": "a|b", "p4": "other", "p5": "a"}
    second = {"p1": "a", "p2": "b", "p3": "b", "p4": "other", "p6": "right"}
    first, second = (
        {
            person: Attempt("skill:x", 1, it == "right", False, tuple({*it.split("|")} - {"right", "other"}))
            for person, it in votes.items()
        }
        for votes in (first, second)
    )
    assert changes(first, second) == {"slipped": 1, "still-wrong": 2, "same-rule": 1}


def test_each_student_gets_a_variant_also_late_and_the_same_one_again(practising):
    held = practising("Ada", "Bo")
    dealt = held.start(own=True)
    held.answer(0)
    with held.class_.student("Late").talk(held.id, "student") as late:
        dealt.append(late.hear("sheet"))
    assert len({json.dumps(sheet["question"]) for sheet in dealt}) == 3
    with held.browsers[0].talk(held.id, "student") as again:
        assert again.hear("sheet") == dealt[0] | {
            "response": held.state.question.practice.answers["p1"].response
        }


def test_a_second_variant_is_aimed_at_the_rule_that_the_student_used(practising):
    held = practising(*"ABCD")
    held.start(own=True)
    for number in range(4):
        held.answer(number, exercises.target_of(KINDS[SKILL], held.variant(number).seed, LATEST).name)
    held.answer(0)
    used = held.state.question.answers
    held.reveal()
    held.post("/repeat")
    held.sheets()
    for number in (1, 2, 3):
        assert (
            exercises.target_of(KINDS[SKILL], held.variant(number).seed, LATEST).name
            in used[f"p{number + 1}"]
        )


def everything_for(held, browser, role):
    """All that a page can get: the first messages of a new socket, its HTML, and each route of a class."""
    with browser.talk(held.id, role) as talk:
        talk.socket.send(json.dumps({"type": "say", "id": 7, "event": {"type": "reveal"}}))
        heard = [talk.socket.recv(PATIENCE)]
        while '"refused"' not in heard[-1]:
            heard.append(talk.socket.recv(PATIENCE))
    paths = ["mine", "plan", "lesson", "answers.json", "answers.csv", "students.csv", "practice/level"]
    paths += [f"practice/run?name={name}" for name in ("proof", RULE)]
    page = browser.http.get(f"/class/{held.id}{'/projector' * (role == 'projector')}").text
    return "\n".join([*heard, page, *(held.get(path, browser).text for path in paths)])


@pytest.mark.ci
@pytest.mark.parametrize("own", [False, True])
def test_no_key_seed_or_grade_reaches_a_student_or_the_wall_before_the_reveal(practising, own):
    held = practising("Ada", "Bo")
    pushed = []
    for link in held.class_.served.classes.get(held.id).links.values():
        if link.seat != "lead":
            link.push = lambda text, push=link.push: (pushed.append(text), push(text))
    held.start(own=own, rule=RULE)
    held.answer(0, RULE), held.answer(1)
    held.lead.does("close")
    assert held.post("/play", 422, run=RULE)
    secrets = [RULE, "mistakes", ':"right"', '"right":true', '"tallies"', "hasProofRun"]
    for number in (0, 1):
        variant = held.variant(number)
        secrets += [str(variant.seed), variant.fingerprint, held.key(number)["steps"][-1]["zh"]]
        secrets.append(msgspec.json.encode(variant.sheet).decode()[1:40])
    pages = [
        (held.browsers[0], "student"),
        (held.browsers[1], "student"),
        (Browser(held.class_.served), "projector"),
    ]

    def leaked():
        got = "\n".join([*(everything_for(held, *page) for page in pages), *pushed])
        return {secret for secret in secrets if secret in got}

    assert leaked() == set()
    held.reveal()
    assert {RULE, "mistakes", held.key(0)["steps"][-1]["zh"]} <= leaked()
    assert str(held.variant(0).seed) not in leaked()


def test_one_press_plays_what_a_rule_breaks_and_another_returns(practising):
    held = practising("Ada")
    held.start(own=True, rule=RULE)
    held.answer(0, RULE)
    held.reveal()
    assert held.get(f"practice/run?name={RULE}").is_client_error
    held.post("/play", 422, run="no-such-rule")
    held.post("/play", run=RULE)
    run = held.get(f"practice/run?name={RULE}", Browser(held.class_.served))
    assert run.content == sheets.recording(SKILL, held.variant(0), RULE)
    assert "length-only-log-check" in run.text
    held.post("/play")
    assert held.state.question.practice.playing == ""


def test_what_makes_no_sense_is_refused_and_changes_nothing(practising):
    held = practising("Ada")
    for body in (
        {},
        {"skill": "none"},
        {"skill": SKILL, "rule": "none"},
        {"skill": SKILL, "level": "write-later"},
    ):
        assert held.class_.lead.http.post(f"/api/classes/{held.id}/practice", json=body).is_client_error
    held.browsers[0].post(f"classes/{held.id}/practice", 403, skill=SKILL)
    assert held.state.questions == ()
    held.start()
    before, [phone] = held.state.questions, held.phones
    refused = [
        phone.does("answer", question="q1", value="right"),
        phone.does("respond", question="q1", response={"now": ["n99"]}),
        phone.does("respond", question="q2", response={}),
        held.lead.does("respond", question="q1", response=held.key(0)["response"]),
        held.lead.does("again"),
    ]
    held.post("/repeat", 422)
    assert ({it["type"] for it in refused}, held.state.questions) == ({"refused"}, before)
    held.reveal()
    assert held.lead.does("reopen", question="q1")["type"] == "refused"
    assert phone.does("respond", question="q1", response=held.key(0)["response"])["type"] == "refused"


def test_merged_seats_keep_a_response_with_its_variant(practising):
    held = practising("Ada", "Ada's phone")
    held.start(own=True)
    held.answer(1)
    answered = held.variant(1)
    held.lead.does("merge", person="p2", into="p1")
    assert (held.variant(0), held.state.question.mark_of("p1")) == (answered, "right")


def test_a_stored_class_is_the_same_without_its_generators(practising, served, monkeypatch):
    held = practising("Ada", "Bo")
    held.start(own=True, rule=RULE)
    held.answer(0, RULE), held.answer(1)
    held.reveal()
    rows = served.work(
        served.database.read("SELECT fact FROM class_fact WHERE class = ? ORDER BY number", held.id)
    )
    for name in ("generate", "solve", "grade"):
        monkeypatch.setattr(sheets, name, None)
    restored = fold(ClassState(held.state.nodes, 10), (unpack(fact.encode()) for (fact,) in rows))
    assert as_json(restored)["questions"] == as_json(held.state)["questions"]
    explain = held.state.explanation_of
    assert answers_of(restored, "p1", explain) == answers_of(held.state, "p1", explain)


@pytest.mark.parametrize("skill", sampled(KINDS, 2))
def test_a_stored_variant_of_every_skill_is_graded_and_played(skill):
    rule = KINDS[skill].rules[0].name
    [variant] = sheets.draw_each([sheets.Aim(skill, 2, rule)], frozenset(), 1)
    exercise = exercises.generate(skill, variant.seed, version=variant.generator)
    for response in (exercise.key.response, *(it.response for it in exercise.key.mistakes)):
        assert sheets.verdict_on(variant, response) == exercises.grade(exercise, response)
    assert json.loads(sheets.recording(skill, variant, rule))["frames"]


def test_a_level_takes_verdicts_and_then_proofs(practising):
    held = practising("Ada", "Bo")
    level, proof = level_named("write-later"), f"classes/{held.id}/practice/proof"
    sheet, _ = held.start(skill="", level=level.name)
    assert sheet["diff"]
    assert level.words["en"].why not in json.dumps(sheet)
    held.answer(0), held.answer(1, "harmless")
    held.browsers[0].post(proof, 422, moves=level.challenge.solution)
    assert held.reveal()["tallies"] == [{"harmless": 1, "right": 1}]
    held.browsers[0].post(proof, 422, moves=level.challenge.solution[:-1])
    held.browsers[1].post(proof, 204, moves=level.challenge.solution)
    assert held.get("answers.json").json()["questions"][0]["practice"]["proofs"] == {"p2": level.par}
    held.post("/play", run="proof")
    assert held.get("practice/run?name=proof").json()["changed"]
    held.post("/repeat", 422)


def test_a_round_keeps_its_results_when_the_verdict_of_its_level_is_corrected(practising, monkeypatch):
    held, level = practising("Ada", "Bo"), level_named("slow-heartbeat")
    earlier = dataclasses.replace(level, about=level.about.model_copy(update={"verdict": "stalls"}))
    with monkeypatch.context() as patched:
        patched.setattr("app.teach.classes.practice.levels.level_named", lambda *_: earlier)
        held.start(skill="", level=level.name)
    held.answer(0), held.answer(1, "harmless")
    assert held.reveal()["tallies"] == [{"harmless": 1, "right": 1}]
    responses = held.get("answers.json").json()["questions"][0]["practice"]["responses"]
    assert responses == {"p1": {"verdict": ["stalls"]}, "p2": {"verdict": ["harmless"]}}
    held.browsers[0].post(f"classes/{held.id}/practice/proof", 204, moves=["run"])


def test_a_plan_starts_its_round_once_and_names_a_wrong_part(served):
    lead, part = Browser(served), {"kind": "practice", "minutes": 5, "skill": SKILL, "own": True}

    def plan(*parts):
        return {"version": 1, "title": {"en": "Plan"}, "parts": parts}

    wrong = lead.http.post("/api/classes", json={"plan": plan(part, part | {"rule": "none"})})
    assert wrong.is_client_error
    assert RULE in wrong.text
    id = lead.post("classes", plan=plan(part, {"kind": "break", "minutes": 5}))["id"]
    assert served.classes.get(id).state.questions == ()
    for number in (0, 1, 0):
        lead.jump(id, number)
    state = served.classes.get(id).state
    assert (len(state.questions), state.question.planned, state.shows_cluster) == (1, True, False)


@pytest.mark.ci
def test_no_acknowledged_answer_is_lost_when_the_server_is_killed(tmp_path):
    acknowledged = {}

    async def answer(student, server):
        fields = student.sheet["question"]["fields"]
        response = {field["name"]: [field["options"][0]["id"]] for field in fields}
        await student.say(type="respond", question="q1", response=response)
        acknowledged[student] = student.sheet | {"response": response}
        if len(acknowledged) == 30:
            server.kill()

    async def before(server, port, made, cookie):
        students = [Student(port, made["id"]) for _ in range(60)]
        for student in students:
            await student.join(made["code"])
            await student.connect()
        await http(port, f"/api/classes/{made['id']}/practice", {"skill": SKILL, "own": True}, cookie)
        await until(lambda: all(student.sheet for student in students))
        answering = [asyncio.create_task(answer(student, server)) for student in students]
        await asyncio.gather(*(student.hearing for student in students), return_exceptions=True)
        await asyncio.wait(answering, timeout=0.1)
        return students

    async def after(port, made, students):
        late = Student(port, made["id"])
        await late.join(made["code"])
        shown = {student: student.sheet["question"] for student in students}
        for student in (*students, late):
            student.port, student.sheet, student.answered = port, {}, asyncio.Event()
            await student.connect()
        await until(lambda: all(student.sheet for student in (*students, late)))
        assert {student: student.sheet for student in acknowledged} == acknowledged
        assert {student: student.sheet["question"] for student in students} == shown
        await asyncio.gather(*(student.leave() for student in (*students, late)))

    with a_server(tmp_path / "class.db") as (server, port):
        made, cookie = open_class(port)
        students = asyncio.run(before(server, port, made, cookie))
    assert len(acknowledged) >= 30
    with a_server(tmp_path / "class.db") as (_, port):
        asyncio.run(after(port, made, students))


def test_the_commonest_unexplained_answers_are_counted_after_the_reveal(practising):
    class_ = practising("Ada", "Bo", "Cy", "Di")
    fields = class_.start()[0]["question"]["fields"]
    first, key = fields[0], class_.key(0)
    known = [sorted(it["response"][first["name"]]) for it in (key, *key["mistakes"])]
    pairs = itertools.combinations(first["options"], 2)
    rare, common = [pair for pair in pairs if sorted(it["id"] for it in pair) not in known][:2]
    for phone, options in zip(class_.phones, (rare, common, common[::-1]), strict=False):
        response = {it["name"]: [] for it in fields} | {first["name"]: [it["id"] for it in options]}
        assert phone.does("respond", question="q1", response=response)["type"] == "ok"
    class_.answer(3)
    assert "unexplained" not in view_for_all(class_.state)["question"]["practice"]
    found = class_.reveal()["practice"]["unexplained"]
    assert [(it["count"], it["fields"][0]) for it in found] == [
        (2, [it["label"] for it in common]),
        (1, [it["label"] for it in rare]),
    ]


def test_only_the_lead_gets_the_sheet_and_the_wrong_rule_of_a_student(practising):
    class_ = practising("Ada", "Bo")
    own = class_.start(own=True, rule=RULE)
    class_.answer(0)
    class_.answer(1, RULE)
    path = "practice/sheet?question=q1&person=p2"
    assert class_.get(path).json()["key"] is None
    class_.reveal()
    class_.post("/repeat")
    class_.lead.does("end")
    sheet = class_.get(path).json()
    assert sheet["question"] == own[1]["question"]
    assert sheet["response"] != sheet["key"]["response"]
    assert class_.get(path, class_.browsers[0]).status_code == 403
    for unknown in ("question=q9&person=p1", "question=q1&person=p9"):
        assert class_.get(f"practice/sheet?{unknown}").is_client_error
    lead = view_for_lead(class_.state)
    assert lead["roster"][0]["diagnoses"] == {}
    assert RULE in lead["roster"][1]["diagnoses"]["q1"]
    assert [it["text"] for it in lead["questions"]] == [
        "Who can be elected?",
        "Who can be elected? (round 2)",
    ]


@pytest.mark.ci
def test_typed_answers_are_counted_in_one_spelling_after_the_reveal(practising):
    class_ = practising("Ada", "Bo", "Cy")
    class_.start(skill="cut")
    key = class_.key(0)["response"]
    nines = ["9"] * len(key["latest"][0].split(","))
    for phone, text in zip(
        class_.phones, (" ".join(nines), f"[{', '.join(nines)}]", key["latest"][0]), strict=True
    ):
        assert phone.does("respond", question="q1", response=key | {"latest": [text]})["type"] == "ok"
    assert "typed" not in view_for_all(class_.state)["question"]["practice"]
    (part,) = class_.reveal()["practice"]["typed"]
    assert part["answers"] == [
        {"text": f"({','.join(nines)})", "count": 2, "right": False},
        {"text": key["latest"][0], "count": 1, "right": True},
    ]
