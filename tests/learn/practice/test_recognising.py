"""A text chooses its kind of question."""

import pytest

from app.learn.practice.recognising import SIGNS, recognise
from app.learn.practice.registry import KINDS
from tests.learn.practice.test_drafts import SHEETS
from tests.sweeping import for_each, split

LOGS = "A: 2 3 3\nB: 2 4\nC: 2 4\n"


def test_every_kind_has_signs():
    assert SIGNS.keys() == KINDS.keys()


@pytest.mark.ci
@pytest.mark.parametrize("sheets", split([it for it in SHEETS if "answer" in it], 40))
def test_every_sheet_that_has_an_answer_is_recognised(sheets):
    found = [(it, recognise(it["text"])) for it in sheets]
    assert [it["text"] for it, seen in found if it["kind"] not in seen.kinds or seen.asks_other] == []
    assert [it["text"] for it, seen in found if seen.kinds[0] != it["kind"] and "?" in it["text"]] == []


@for_each(
    ("question", "kind"),
    [
        ("Who could lead next? Why is the longest log not enough?", "raft-electable"),
        ("Which entries are committed?", "raft-safe"),
        ("Could this state arise?", "raft-possible"),
    ],
)
def test_the_question_decides_between_kinds_with_the_same_board(question, kind):
    assert recognise(LOGS + question)[:2] == ([kind], False)


@for_each(
    ("text", "kind"),
    [
        ("N1 10\nN2 3\nsend N1 N2 3\nsnapshot N2\ntick", "snapshot"),
        ("A initiates a snapshot and sends markers. How should A handle a $50 transfer?", "snapshot"),
        ("A message carries the vector [4, 2, 1], and P's is [1, 3, 0]. What is it then?", "clocks"),
        ("P1: A\nP2: B\nP3: C\nstart: (2,1,2) (1,2,2) (0,0,0)\nAre A and B concurrent?", "clocks"),
        ("P: send x\nQ: receive x\nWhat is held back in total order?", "delivery"),
    ],
)
def test_a_text_on_time_and_order_that_cannot_be_solved_opens_its_editor(text, kind):
    assert recognise(text).kinds == [kind]


def test_a_question_that_no_kind_answers_is_noticed():
    assert recognise(LOGS + "What is nextIndex for B?").asks_other
    assert recognise(LOGS + "Will the candidate A get a vote for term 5 from B?").asks_other


@for_each(
    "text",
    [
        "Why does Paxos need a majority?",
        "Why can 2PC block when the coordinator fails?",
        "A Raft cluster has 7 servers. How many failures can it tolerate?",
        "Why does Raft take snapshots?",
        "Why did Lamport call it Paxos?",
        "What is snapshot isolation?",
        "A Raft cluster has 5 nodes. The leader is cut off. What happens?",
        "什么是 CAP 定理？",
    ],
)
def test_a_text_without_a_board_has_no_kind(text):
    assert recognise(text).kinds == []


@for_each(
    ("text", "kind"),
    [
        ("Why does Kafka count epochs?", "kafka-write"),
        ("为什么Paxos需要多数派？", "paxos-value"),
        ("What is CAP?", ""),
    ],
)
def test_the_nearest_kind_is_of_the_protocol_that_is_named(text, kind):
    assert recognise(text).nearest == kind
