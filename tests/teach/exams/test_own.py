"""Points, room for reasoning, and the teacher's own questions."""

import re
from xml.etree import ElementTree

import pytest

from app.__main__ import main
from app.sim.errors import Refused, sentence
from app.teach.exams.files import files_of
from app.teach.exams.items import Options
from app.teach.exams.own import own_questions
from app.teach.exams.qti import qti_files
from app.teach.exams.variants import make_exam
from tests.serving import serving
from tests.sweeping import for_each

OWN = """Why is <b>2f + 1</b> enough?
Think of two majorities.
Points: 2.5
answer: They intersect.
Always.

# Which are safety properties?
- [x] Agreement
- [ ] Termination
- [x] Validity
lines: 0
"""
OPTIONS = Options(5, 3, ("quorum", "raft-safe"), points=(2, 3), lines=1, own=OWN)


def test_a_sheet_has_points_lines_and_the_teachers_questions_without_their_answers():
    files = {name: it.decode() for name, it in files_of(make_exam(OPTIONS), OPTIONS, "paper").items()}
    sheet = files["variant-B.html"]
    assert re.findall(r'class="score">/ ([\d.]+)', sheet) == ["8.5", "2", "3", "2.5", "1"]
    assert [it.count('class="line"') for it in sheet.split("<article>")[1:]] == [1, 1, 6, 0]
    assert all(it in sheet for it in ("Student number", "&lt;b&gt;2f + 1", "Think of two", '"Variant B · "'))
    assert not re.findall("intersect|Always", sheet)
    assert "They intersect. Always." in files["key.html"]


def test_the_right_options_stand_elsewhere_in_each_variant():
    places = {
        tuple(it.id in item.key.response["choice"] for it in item.question.fields[0].options)
        for item in own_questions(OPTIONS)[1]
    }
    assert len(places) == 3


@pytest.mark.parametrize("lang", ["en", "zh"])
def test_the_pages_example_is_read(lang):
    words, choice, solved = (
        it[0] for it in own_questions(Options(1, own=sentence("paper.own.example", {}, lang)))
    )
    assert (words.points, words.lines, len(words.key.steps), words.text) == (4, 8, 1, "")
    assert choice.key.response == {"choice": ["0"]}
    assert solved.key.response == {"now": ["S1", "S2"]}


def test_quiz_tools_get_the_points_and_each_own_question_once():
    exam = make_exam(OPTIONS)
    questions = ElementTree.fromstring(files_of(exam, OPTIONS, "moodle")["moodle.xml"]).findall("*[name]")
    essay, choice = questions[6:]
    assert [it.findtext("defaultgrade") for it in questions] == [*"222333", "2.5", "1"]
    assert (essay.get("type"), "intersect" in essay.findtext("graderinfo/text")) == ("essay", True)
    assert "Agreement, Validity" in choice.findtext("answer[@fraction='100']/text")
    quiz = ElementTree.fromstring([*qti_files(exam, OPTIONS).values()][1])
    assert [it.text for it in quiz.findall(".//{*}points_per_item")] == ["2", "3", "2.5", "1"]
    assert (len(quiz.findall(".//{*}response_str")), len(quiz.findall(".//{*}response_lid"))) == (1, 7)


@for_each(
    ("own", "said"),
    [
        ("# a\n# b\npoints: many", "Your question 2: Points must be"),
        ("# a\nanswer: b\nc?\nanswer: d", "“answer” appears twice"),
        ("#\ntext", "on the first line"),
        ("# a\n[x] b", "2 to 6 distinct options"),
        ("# a\n[x] b\n[ ] b", "2 to 6 distinct options"),
        ("# a\n[ ] b\n[ ] c", "mark each correct one"),
        ("kind: raft\n1 2", "Unknown question kind"),
        ("kind: raft-safe\n1 2\n[x] a", "Remove your answer options"),
        ("# a\x00", "control character"),
        ("# a\n" * 21, "20 custom questions"),
        ("a" * 20_001, "20000 characters"),
    ],
)
def test_a_mistake_is_named(own, said):
    with pytest.raises(Refused) as refusal:
        own_questions(Options(1, own=own))
    assert said in refusal.value.message("en")


@pytest.mark.ci
def test_the_form_gives_the_files_that_the_command_writes(tmp_path):
    (tmp_path / "own.txt").write_text(OWN)
    same = {"seed": "5", "generator": "2", "variants": "2", "points": "1.5", "lines": "4", "format": "moodle"}
    flags = [it for name, value in same.items() for it in (f"--{name}", value)]
    with serving(live=False) as served:
        more = ["--skills", "quorum", "--own", str(tmp_path / "own.txt"), "--address", served.address]
        assert main(["exam", *flags, *more, "--output", str(tmp_path)]) == 0
        posted = served.http.post(
            "/paper/exam", data=same | {"skill": "quorum", "own": OWN.replace("\n", "\r\n")}
        )
        refused = served.http.post("/paper/exam", data={"variants": "many"})
    assert posted.content == (tmp_path / "moodle.xml").read_bytes()
    assert refused.json()["code"] == "bad-request"
