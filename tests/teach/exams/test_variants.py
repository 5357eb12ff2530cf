"""A neighbour's sheet is of no use."""

from collections import Counter

import pytest

from app.learn.practice.exercises import difficulty_of, generate
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import LATEST
from app.teach.exams.files import files_of
from app.teach.exams.items import Options
from app.teach.exams.variants import make_exam
from tests.sweeping import sampled


def exam_of(skill, seed, variants=4, questions=3):
    return make_exam(Options(seed, variants, (skill,), questions, version=LATEST))


@pytest.mark.ci
@pytest.mark.parametrize("name", sampled(KINDS, ["paxos-possible"]))
def test_no_answer_is_right_in_more_than_half_of_the_variants(name):
    for items in exam_of(name, 1):
        assert max(Counter(str(it.key.response) for it in items).values()) <= 2
        assert len({difficulty_of(it.seed) for it in items}) == 1
        assert len({generate(name, it.seed, version=LATEST).fingerprint for it in items}) == 4
        assert all(generate(name, it.seed, version=LATEST).question == it.question for it in items)


@pytest.mark.parametrize("variants", sampled([4, 2, 12], 1))
def test_half_of_the_variants_say_yes_in_no_fixed_order(variants):
    exam = exam_of("raft-possible", 2, variants, questions=6)
    says_yes = [tuple(it.key.response["possible"] == ["yes"] for it in items) for items in exam]
    assert {sum(it) for it in says_yes} == {variants // 2}
    assert variants == 2 or any(it[0] == it[1] or it[1] == it[2] for it in says_yes)


def test_variants_are_about_the_same_protocol():
    for items in exam_of("commit-recovery", 3, questions=2):
        assert len({it.question.prompt for it in items}) == 1


def test_the_key_links_to_the_version_of_its_questions():
    options = Options(1, 1, ("quorum",), version=LATEST)
    ((item,),) = exam = make_exam(options)
    key = files_of(exam, options, "paper")["key.html"].decode()
    assert f"/practice/quorum?seed={item.seed}&amp;generator={LATEST}" in key
