"""No part of a typed question is dropped in silence."""

import json
import re
from functools import cache

import msgspec
import pytest
from hypothesis import example, given
from hypothesis import strategies as st

import quorumscope
from app.__main__ import main
from app.learn.practice.drafts import given_of, read_text
from app.learn.practice.registry import KINDS
from app.sim.errors import Refused
from tests.learn.practice.test_drafts import SHEETS, shown
from tests.sweeping import examples, for_each

EVENTS = "U: g h i\nV: j k l\nh -> k\n"
LOGS = "S1: 1 2\nS2: 1\nS3: 1\n"
CLOSINGS = [
    "What happens?",
    "Explain your answer.",
    "结果是什么？",
    "请问是否可能？",
    "是一致的吗",
    "请说明理由。",
]
JOINTS = ["\n", " ", ", ", "，", ". ", "。", "; "]
RESPELLINGS = [
    (" ", "  "),
    (r" ?([,;:=]) ?", r"\1"),
    (r"([,;:=])", r" \1 "),
    (r" ?-> ?", "→"),
    (r"(?<=[\u4e00-\u9fff]) | (?=[\u4e00-\u9fff])", ""),
    (r"([\u4e00-\u9fff]+)", r" \1 "),
    (", ?", "，"),
    (", ?", "、"),
    (": ?", "："),
    (r"\(([^()]*)\)", r"（\1）"),
    (r"\. ", "。"),
    (r"(?m)(?<=\w)$", "."),
    (r"(?m)(?<=\w)$", "；"),
    (r"(?m)^", "  "),
    ("\n", "\r\n"),
    ("\n", "\n\n"),
]
MORE = [
    ("cut", EVENTS + "割集{g, j, k}"),
    ("cut", EVENTS + "割集 g, j, k"),
    ("cut", EVENTS + "cut: (g, k)"),
    ("clocks", "P1：发送 m1，接收 m2\nP2：接收 m1，发送 m2"),
    ("raft-electable", LOGS + "down: S2, S3"),
    ("raft-electable", "S1: 1 2\nS2: 1\nS3: -"),
    ("paxos-value", "A: 3 x\nB: none\nown: w"),
]


def board(kind, text):
    """Return the question that the page answers without a confirmation, if it does."""
    reading = read_text(KINDS[kind], text)
    if reading.doubt or reading.needs_check:
        return None
    try:
        found, names = given_of(KINDS[kind], reading.draft)
    except Refused:
        return None
    fields = msgspec.to_builtins(found)
    shown_only = {"clock", "at"} if kind == "clocks" else set()
    return {key: it for key, it in fields.items() if key not in shown_only}, str(names).replace(" ", "")


@cache
def whole_texts():
    """Leave out bars that are drawn with dashes, whose columns are their times."""
    texts = [*MORE, *((it.name, it.example) for it in KINDS.values())]
    return [
        it for it in texts + [(it["kind"], it["text"]) for it in SHEETS] if "--" not in it[1] and board(*it)
    ]


@pytest.mark.ci
@examples(400)
@given(
    source=st.deferred(lambda: st.sampled_from(whole_texts())),
    respellings=st.lists(st.sampled_from(RESPELLINGS), max_size=3),
    ending=st.just("") | st.builds(str.__add__, st.sampled_from(JOINTS), st.sampled_from(CLOSINGS)),
)
@example(source=MORE[0], respellings=[], ending="是一致的吗？")
@example(source=MORE[1], respellings=[], ending="是一致的吗？")
@example(source=MORE[4], respellings=[], ending=" 谁能当选？")
@example(source=("raft-safe", "  1 2\n" + LOGS), respellings=[("\n", "\n\n")], ending="")
@example(source=MORE[4], respellings=[], ending=", What happens?")
@example(source=("quorum", "N=3 W=2 R=2\nwrite\nread"), respellings=[], ending=" 结果是什么？")
@example(source=("zab-sync", KINDS["zab-sync"].example), respellings=[], ending=" 结果是什么？")
@example(
    source=("zookeeper-program", KINDS["zookeeper-program"].example), respellings=[("\n", ".\n")], ending=""
)
@example(source=("raft-safe", "index: 1 2\n" + LOGS), respellings=[(":", " :")], ending="")
def test_spacing_punctuation_and_a_closing_question_never_change_the_board_in_silence(
    source, respellings, ending
):
    kind, text = source
    for pattern, spelling in respellings:
        text = re.sub(pattern, spelling, text)
    assert board(kind, text + ending) in (None, board(*source))


def test_the_property_has_texts_of_every_kind():
    assert {kind for kind, _ in whole_texts()} == KINDS.keys()


@for_each(
    ("kind", "text"),
    [
        ("raft-electable", LOGS + "Who can be elected? Explain your answer."),
        ("raft-electable", LOGS + "Can S2 win in term 4?"),
        ("raft-electable", LOGS + "哪些节点可能当选？"),
        ("cut", EVENTS + "割集{g, j, k}是一致的吗？"),
        ("clocks", EVENTS + "Which events are concurrent with h?"),
        ("clocks", EVENTS + "求各事件的向量时钟。"),
        ("clocks", "Are (1,2) and (2,1) concurrent?"),
    ],
)
def test_a_recognised_question_needs_no_confirmation(kind, text):
    assert shown(kind, text)["needsCheck"] is False
    assert quorumscope.solve(kind, text).left_out == []


@for_each(
    ("kind", "text", "words"),
    [
        ("raft-electable", LOGS + "Shorter logs are preferred.", "Shorter logs are preferred"),
        ("raft-electable", LOGS + "Who can win ignoring S1?", "ignoring S1"),
        ("raft-electable", LOGS + "Who can win and S1 is lost?", "S1 is lost"),
        ("raft-electable", LOGS + "哪些节点不可能当选？", "不可能"),
        ("raft-electable", "S1: 1 2 # asleep\nS2: 1", "# asleep"),
        ("clocks", EVENTS + "Give the Lamport time of k counting only sends.", "counting only sends"),
        ("cut", EVENTS + "Is the cut {g, j} consistent over lossy channels?", "lossy channels"),
    ],
)
def test_other_words_need_a_confirmation_and_the_answer_quotes_them(kind, text, words):
    assert shown(kind, text)["needsCheck"] is True
    question = quorumscope.solve(kind, text)
    assert words in " ".join(question.left_out)
    assert re.search(f"^This answer ignores the following: “.*{words}", question.solution, re.M)


def test_the_command_says_what_its_answer_leaves_out(capsys, tmp_path):
    file = tmp_path / "question"
    file.write_text(LOGS + "Shorter logs are preferred. Who wins?")
    assert main(["practice", "raft-electable", "--solve", str(file)]) == 0
    assert "S3\nThis answer ignores the following: “Shorter logs are preferred”.\n" in capsys.readouterr().out
    assert main(["practice", "raft-electable", "--solve", str(file), "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["leftOut"] == ["Shorter logs are preferred"]


@for_each(
    ("kind", "text"),
    [
        ("clocks", EVENTS + "Ties go to the process with the higher id. Give the total order."),
        ("cut", EVENTS + "割集 g, j, k 是一致的吗？"),
        ("kafka-write", "Leader: 1 Replicas: 1,2,3 Isr: 1 Elr: 2 LastKnownElr: "),
    ],
)
def test_what_would_be_answered_wrongly_is_refused(kind, text):
    assert shown(kind, text)["isDoubt"]


@for_each(
    ("kind", "text"),
    [
        ("commit-recovery", "The coordinator sends PREPARE to A, B and C. All three vote yes."),
        ("raft-electable", LOGS + "The cluster has five servers."),
        ("raft-electable", LOGS + "down: S7"),
        ("raft-electable", LOGS + "S1 cannot be reached"),
        ("raft-electable", "Who can win with the logs shown?"),
        ("raft-electable", LOGS + "Shorter logs are preferred."),
        ("history", "A: W(y)7\nB:       R(y)0\nIs this linearizable?"),
    ],
)
def test_a_board_that_may_differ_from_the_text_waits_and_says_why(kind, text):
    found = shown(kind, text)
    assert found["needsCheck"]
    assert found["unread"] or found["objections"]


@for_each("title", ["raft logs", "Raft logs:", "Raft", "# Raft leader election", "Raft 日志：", "\nServers"])
def test_a_title_that_only_names_the_kind_needs_no_confirmation(title):
    assert board("raft-electable", f"{title}\n{LOGS}") == board("raft-electable", LOGS)


@for_each("title", ["Paxos logs", "Reversed raft logs", "Raft logs, newest first", "Committed entries"])
def test_a_title_that_says_more_is_not_passed_over(title):
    assert board("raft-electable", f"{title}\n{LOGS}") is None
