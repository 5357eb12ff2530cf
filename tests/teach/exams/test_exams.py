"""Exams for paper and for quiz tools."""

import re
from dataclasses import replace
from functools import cache
from html.parser import HTMLParser
from io import BytesIO
from itertools import pairwise
from xml.etree import ElementTree
from zipfile import ZipFile

import pytest

from app.__main__ import main
from app.learn.practice.exercises import difficulty_of, generate, grade, target_of
from app.learn.practice.question import Bars
from app.learn.practice.registry import KINDS
from app.teach.exams.choices import choices_of
from app.teach.exams.files import files_of
from app.teach.exams.items import Options, name_of_variant
from app.teach.exams.markup import lanes_of, macros
from app.teach.exams.moodle import moodle_xml
from app.teach.exams.qti import qti_files
from app.teach.exams.variants import make_exam, slots_of
from tests.serving import serving

OPTIONS = Options(seed=5, variants=3, title="Quiz <b>1</b> & 2/3")
QTI = {"": "http://www.imsglobal.org/xsd/ims_qtiasiv1p2"}


@cache
def exam():
    return make_exam(OPTIONS)


def items():
    return [item for variants in exam() for item in variants]


class Page(HTMLParser):
    """The words and the tags of a piece of HTML. Fails if a tag is closed out of order."""

    def __init__(self, html):
        super().__init__()
        self.words, self.tags, self._open = [], set(), []
        self.feed(html)
        assert not self._open

    def handle_starttag(self, tag, attrs):
        self.tags.add(tag)
        if tag not in ("br", "input", "meta"):
            self._open.append(tag)

    def handle_endtag(self, tag):
        assert self._open.pop() == tag

    def handle_data(self, data):
        self.words += data.split()

    def __contains__(self, text):
        return " ".join(text.split()) in " ".join(self.words)


def test_variants_differ_and_are_equally_hard():
    assert [variants[0].kind for variants in exam()] == [*OPTIONS.kinds]
    for variants in exam():
        kind = KINDS[variants[0].kind]
        assert len({(difficulty_of(it.seed), target_of(kind, it.seed).name) for it in variants}) == 1
        assert len({generate(it.kind, it.seed).fingerprint for it in variants}) == OPTIONS.variants


def test_questions_are_spread_over_skills_and_their_wrong_rules():
    slots = slots_of(Options(seed=1, skills=("quorum", "raft-electable"), questions=7))
    assert sorted(sum(slot.kind == name for slot in slots) for name in ("quorum", "raft-electable")) == [3, 4]
    seeds = [slot.seed for slot in slots if slot.kind == "raft-electable"][:3]
    assert len({target_of(KINDS["raft-electable"], seed).name for seed in seeds}) == 3
    assert {difficulty_of(seed) for seed in seeds} == {1, 2, 3}


def test_variants_have_names_beyond_z():
    assert [name_of_variant(n) for n in (0, 25, 26, 49)] == ["A", "Z", "AA", "AX"]


def test_a_sheet_has_every_question_and_gives_nothing_away():
    files = files_of(exam(), OPTIONS, "paper")
    assert list(files) == ["variant-A.html", "variant-B.html", "variant-C.html", "key.html"]
    html = files["variant-B.html"].decode()
    sheet = Page(html)
    assert OPTIONS.title in sheet, "a heading stays text"
    assert not sheet.tags & {"a", "script", "link", "img"}
    assert "practice." not in html
    for variants in exam():
        question, key = variants[1].question, variants[1].key
        assert question.prompt.en in sheet
        assert all(option.label.en in sheet for field in question.fields for option in field.options)
        assert not any(step.en in sheet for step in key.steps)


def test_the_key_has_each_solution_each_diagnosis_and_a_link_to_the_question():
    html = files_of(exam(), OPTIONS, "paper")["key.html"].decode()
    key = Page(html)
    for item in items():
        assert all(step.en in key for step in item.key.steps)
        assert all(mistake.diagnosis.en in key for mistake in item.key.mistakes)
        assert re.search(rf'href="http://127.0.0.1:8000/practice/{item.kind}\?seed={item.seed}\b', html)


def test_bars_keep_their_order_in_time():
    pictures = [it for item in items() for it in item.question.pictures if isinstance(it, Bars)]
    assert pictures
    for picture in pictures:
        lanes = lanes_of(picture)
        assert len({sum(it.length for it in lane) for lane in lanes}) == 1
        starts = {
            bar.start - sum(it.length for it in lane[:at])
            for lane in lanes
            for at, (_, bar) in enumerate(lane)
            if bar
        }
        assert len(starts) == 1, "every bar is as far from the left edge as from the first start"


def test_choices_are_graded_and_diagnosed_as_in_practice():
    for item in items():
        exercise, choices = generate(item.kind, item.seed), choices_of(item)
        assert sum(choice.is_right for choice in choices) == 1
        assert sum(len(choice.mistakes) for choice in choices) == len(item.key.mistakes) > 0
        texts = sorted(macros(OPTIONS).response(item.question, choice.response) for choice in choices)
        assert all(one != other for one, other in pairwise(texts))
        for choice in choices:
            verdict = grade(exercise, choice.response)
            assert (verdict.right, verdict.key.mistakes) == (choice.is_right, choice.mistakes)


def check_imported(item, stem, answers):
    """`answers` are the text, the score and the feedback of each, as a quiz tool reads them."""
    assert item.question.prompt.en.partition("?")[0] in Page(stem)
    assert "table" in Page(stem).tags
    for choice, (text, score, feedback) in zip(choices_of(item), answers, strict=True):
        fields = item.question.fields
        labels = [it.label.en for f in fields for it in f.options if it.id in choice.response.get(f.name, ())]
        assert all(label in Page(text) for label in labels)
        assert score == (100 if choice.is_right else 0)
        assert bool(feedback) == bool(choice.mistakes)
        assert all(mistake.diagnosis.en in Page(feedback) for mistake in choice.mistakes)


def test_moodle_gets_a_category_for_each_question_and_feedback_for_each_mistake():
    quiz = ElementTree.fromstring(files_of(exam(), OPTIONS, "moodle")["moodle.xml"])
    categories = [it.text for it in quiz.findall("question[@type='category']/category/text")]
    assert len(set(categories)) == len(exam())
    assert all(it.startswith("top/Quiz ‹b›1‹//b› & 2//3 (") for it in categories)
    for item, question in zip(items(), quiz.findall("question[@type='multichoice']"), strict=True):
        answers = [
            (it.findtext("text"), int(it.get("fraction")), it.findtext("feedback/text"))
            for it in question.findall("answer")
        ]
        check_imported(item, question.findtext("questiontext/text"), answers)


def qti_answer(question, label):
    rules = [
        rule
        for rule in question.findall("resprocessing/respcondition", QTI)
        if rule.findtext("conditionvar/varequal", None, QTI) == label.get("ident")
    ]
    score = sum(int(rule.findtext("setvar", "0", QTI)) for rule in rules)
    shown = [it.get("linkrefid") for rule in rules for it in rule.findall("displayfeedback", QTI)]
    feedback = (question.findtext(f"itemfeedback[@ident='{it}']//mattext", None, QTI) for it in shown)
    return label.findtext("material/mattext", None, QTI), score, "".join(feedback)


def test_canvas_gets_a_group_for_each_question_and_feedback_for_each_mistake():
    package = ZipFile(BytesIO(files_of(exam(), OPTIONS, "qti")["canvas-qti.zip"]))
    path = ElementTree.fromstring(package.read("imsmanifest.xml")).find(".//{*}file").get("href")
    groups = ElementTree.fromstring(package.read(path)).findall("assessment/section/section", QTI)
    assert [group.findtext(".//selection_number", None, QTI) for group in groups] == ["1"] * len(exam())
    questions = [question for group in groups for question in group.findall("item", QTI)]
    assert len({question.get("ident") for question in questions}) == len(questions)
    for item, question in zip(items(), questions, strict=True):
        answers = [qti_answer(question, label) for label in question.findall(".//response_label", QTI)]
        check_imported(item, question.findtext("presentation/material/mattext", None, QTI), answers)


@pytest.mark.parametrize("lang", ["en", "zh"])
@pytest.mark.parametrize("format", ["moodle", "qti"])
def test_a_single_choice_does_not_ask_for_several_ticks(format, lang):
    options = replace(OPTIONS, lang=lang)
    (text,) = (
        (moodle_xml(exam(), options),) if format == "moodle" else [*qti_files(exam(), options).values()][1:]
    )
    assert not re.findall("(?i)select (?:every|all)|选出所有|全部选出", text.decode())


def categories_in(xml):
    """Split each path as Moodle does."""
    paths = ElementTree.fromstring(xml).findall("question[@type='category']/category/text")
    return {
        tuple(name.replace("//", "/").strip() for name in re.split("(?<!/)/(?!/)", it.text)) for it in paths
    }


@pytest.mark.parametrize("title", ["", "top", "/a/", "$system$", "a < b"])
def test_two_exams_with_one_title_share_no_category_and_no_quiz(title):
    options = [Options(seed, 1, ("quorum",), title=title) for seed in (123456789, 2)]
    one, other = (categories_in(moodle_xml(make_exam(it), it)) for it in options)
    assert not one & other
    assert all(len(path) == 3 and path[0] == "top" and "<" not in path[1] for path in one)
    one, other = (qti_files(make_exam(it), it) for it in options)
    assert one.keys() & other.keys() == {"imsmanifest.xml"}
    titles = [
        ElementTree.fromstring([*it.values()][1]).find("assessment", QTI).get("title") for it in (one, other)
    ]
    assert titles[0] != titles[1]
    assert "123456789" not in titles[0]


SMALL = ["--variants", "2", "--seed", "5", "--skills", "raft-electable,quorum", "--lang", "zh"]


@pytest.mark.ci
def test_the_page_gives_the_files_that_the_command_writes(tmp_path):
    with serving(live=False) as served:
        assert main(["exam", *SMALL, "--address", served.address, "--output", str(tmp_path / "new")]) == 0
        asked = "/paper/exam?skill=raft-electable&skill=quorum&variants=2&seed=5&lang=zh&questions=&title="
        archive = ZipFile(BytesIO(served.http.get(f"{asked}&format=paper").content))
        printable = served.http.get(asked)
        refused = served.http.get("/paper/exam?variants=50&questions=60")
    written = {file.name: file.read_bytes() for file in (tmp_path / "new").iterdir()}
    assert {name: archive.read(name) for name in archive.namelist()} == written
    assert all(words in Page(printable.text) for words in ("A 卷", "B 卷", "答案："))
    assert "script-src 'self';" in printable.headers["content-security-policy"]
    assert (refused.status_code, refused.json()["code"]) == (422, "paper-size")


@pytest.mark.parametrize(
    ("words", "said"),
    [
        (["--skills", "raft"], "Unknown question kind “raft”"),
        (["--variants", "51"], "1 to 50 variants"),
        (["--variants", "50", "--questions", "13"], "would have 50 variants with 13 questions"),
        (["--skills", "raft-safe，nope", "quorum", "--skills", "history"], "question kind “nope”"),
        (["--address", "https://example.edu/?lang=zh"], "“?”"),
        (["--address", "https://example.edu:port"], "Any port must be a number"),
        (["--output", __file__], "is a file"),
        (["--title", "a\nb"], "one line"),
        (["--address", "javascript:alert(1)"], "http://"),
        (["--points", "0"], "Points must be greater than 0"),
        (["--points", "1,2"], f"2 point values for {len(KINDS)} generated questions"),
        (["--lines", "26"], "0 to 25 lines"),
        (["--generator", "0"], "between 1 and"),
        (["--own", "no-such-file"], "no-such-file"),
        (["--seed", "9" * 20], "The seed must be"),
    ],
)
def test_a_bad_option_is_one_sentence_and_writes_nothing(words, said, tmp_path, capsys):
    assert main(["exam", "--output", str(tmp_path / "new"), *words]) == 2
    assert said in capsys.readouterr().err
    assert not (tmp_path / "new").exists()


def test_a_key_is_not_written_beside_variants_that_it_lacks(tmp_path, capsys):
    (tmp_path / "variant-C.html").write_text("earlier")
    assert main(["exam", *SMALL, "--output", str(tmp_path)]) == 2
    assert "variant-C.html" in capsys.readouterr().err
    assert [file.name for file in tmp_path.iterdir()] == ["variant-C.html"]


def test_a_seed_alone_says_that_it_uses_the_first_generators(capsys, tmp_path):
    for more, is_said in (
        (["--seed", "42"], True),
        (["--seed", "42", "--generator", "1"], False),
        ([], False),
    ):
        assert main(["exam", "--output", str(tmp_path), "--variants", "1", "--skills", "quorum", *more]) == 0
        assert ("add --generator 2" in capsys.readouterr().out) == is_said
