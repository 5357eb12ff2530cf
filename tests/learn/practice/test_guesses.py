"""The page never shows a board that is known to differ from its text."""

import msgspec
import pytest

from app.learn.practice.exercises import generate, solve_draft
from app.learn.practice.form import Draft
from app.learn.practice.quorum.sizes import Sizes, format_sizes
from app.learn.practice.recognising import recognise
from app.learn.practice.registry import KINDS
from app.learn.practice.versions import LATEST
from app.sim.errors import Refused
from tests.learn.practice.test_drafts import shown
from tests.sweeping import for_each

LOGS = "S1: 1 2\nS2: 1\nS3: 1\n"
SHEET = (
    "3. (6 marks) A Raft cluster has five servers. The logs (term of each entry) are:\n"
    "S1: 1 1 2 2\nS2: 1 1 2\nS3: 1 1 3\nS4: 1 1\nS5: 1 1 1 1 1\n"
    "Which servers could be elected leader in the next term? Justify."
)
MISREAD = [
    "Two-phase commit with a coordinator and three participants A, B and C. All three vote YES. The "
    "coordinator sends COMMIT to A only and then crashes. A also crashes. B and C time out. What now?",
    "5. 三阶段提交中，协调者向参与者 P1 发送 PreCommit 后宕机，P2、P3 已投赞成票但尚未收到 PreCommit。"
    "超时后各参与者应提交还是中止？",
    "Q2. Consider Paxos with 5 acceptors. A proposer sends prepare(8) wanting to propose the value 'cat'. It "
    "gets promises from three acceptors: A1 has accepted (3, 'dog'), A2 has accepted (5, 'fish'), A3 has not "
    "accepted anything. Which value must it propose?",
    "P1 has events a, b, c. P2 has events d, e. P3 has events f, g. b is the sending of a message received "
    "at d. Give the vector timestamps. Are c and g concurrent?",
    "3. Raft 中某 Follower 的日志任期依次为 [1,1,2,2]，它收到 Leader 的 AppendEntries：prevLogIndex=3，"
    "prevLogTerm=2，entries=[3,3]。该 Follower 是否接受？处理后的日志是什么？",
    "4. 寄存器 x 初值为 0。客户端 A 在时刻 0 到 3 执行写 x=1；客户端 B 在时刻 4 到 5 读 x，返回 0。"
    "该历史是否满足线性一致性？是否满足顺序一致性？",
    "P1: a b\nP2: c d\na -> c\nb is the sending of a message received at d. Give the vector timestamps.",
    LOGS + "S1 is cut off from the rest. Who can be elected?",
    "N=5, W=3, R=2. A write reaches only the first two replicas. What can a read return?",
    "ZooKeeper 有三台服务器，zxid 最大的那台已经宕机，其余两台的 zxid 相同。谁成为 Leader？",
    "P1: g h\nP2: j k l\ng -> l\nTies go to the process with the higher id. Give the total order by "
    "Lamport time.",
    "P2 广播 m1。P3 收到 m1 后广播 m2。P1 先收到 m2，再收到 m1。按因果顺序，哪条消息要暂存？",
    "U: g h i\nV: j k l\nh -> k\nEvery event adds d = 3. Give the Lamport times.",
    "The Lamport clock of K reads 8 when it receives a message with the timestamp 12. Then K sends a "
    "message. Which timestamp does that carry?",
    "P2 broadcasts x. Message x arrives at P1. P1 broadcasts y. Message y arrives at P3. Message x "
    "arrives at P3. Message y arrives at P2.\nWhich message is buffered under causal order?",
    "P1 multicasts x. P3 multicasts y. P1 delivers y, then x. P2 delivers y, then x. P3 delivers y, "
    "then x. Is this total order?",
    "P3 multicasts m1 to the others. P1 multicasts m2 after it has received m1. P2 receives m2 before "
    "m1. P3 receives m2. Is this causal order?",
    "K has $70 and L has $40. K sends $15 to L. L starts the snapshot. L receives the $15. K receives "
    "the marker from L. What is recorded?",
    "P1 has the events e_1^1 to e_1^3, and P2 has e_2^1 to e_2^4. e_2^3 sends a message, which e_1^2 "
    "receives. A cut has e_1^3, e_2^3 and e_2^4 in its future, and the other events in its past. Is it "
    "consistent?",
    "A: s1 x r2\nB: y r1 s2\nHere s1, s2 are sends, and r1, r2 are the matching receives.\nWhat are the "
    "Lamport times?",
    "K and L pass one ball back and forth. K sends the ball to L, and at once starts a Chandy-Lamport "
    "snapshot. Where can the snapshot record the ball?",
    "S1: 2 2 5\nS2: 2 2 5\nS3: 2 2\nS4: 2 4\nS5: 2\nThe first server crashes and stays unreachable. Can S3 "
    "be elected?",
    "三个接受者X、Y、Z。X、Y收到编号为2的准备请求。之后Y、Z收到编号为6的准备请求。X、Y收到"
    "接受请求[2, 40]。Y、Z收到接受请求[6, 90]。最终选定哪个值？",
    "ZooKeeper集群有5台服务器，myid从1到5，都是新装的，按4、1、2、5、3的顺序启动。谁是Leader？",
    "2PC with coordinator K and participants U, V. Both vote yes. K sends COMMIT to V but crashes "
    "before it sends it to U. U hears nothing. What does U do?",
    "A Kafka partition has 4 replicas, and min.insync.replicas is set to 3. Two of the four are down. "
    "What does a producer with acks=all get?",
    "Kafka: broker X led in epoch 4 and has [a, b, c, d]. Broker Y has [a, b]. X crashes, and Y becomes"
    " the leader in epoch 5. What does X keep when it returns?",
]


def is_answered(kind, text):
    """Return whether presses alone lead to an answer."""
    found = shown(kind, text)
    if found.get("needsEdit"):
        return False
    try:
        return bool(solve_draft(kind, msgspec.convert(found["draft"], Draft)))
    except Refused:
        return False


@pytest.mark.ci
@for_each("text", MISREAD, sample=4)
def test_prose_that_is_misread_is_answered_under_no_kind(text):
    assert [kind for kind in KINDS if is_answered(kind, text)] == []
    assert all(shown(kind, text).get("needsEdit") for kind in recognise(text).kinds)


@for_each(
    ("kind", "text", "quotes"),
    [
        ("raft-electable", LOGS + "Note. S1 cannot be reached.\nWho wins?", ["Note. S1 cannot be reached."]),
        ("raft-electable", "S1: 1 2\nS2: 1 or 2\nS3: 1", ["S2: 1 or 2"]),
        ("raft-electable", LOGS + "down: S7", []),
        ("raft-electable", "Who can win with the logs shown?", []),
        ("commit-recovery", MISREAD[1], []),
    ],
)
def test_lines_are_quoted_whole_and_only_beside_rows_that_were_read(kind, text, quotes):
    found = shown(kind, text)
    assert (found["needsEdit"], found["quotes"]) == (True, quotes)


@for_each(
    ("kind", "text", "quotes"),
    [
        ("raft-electable", LOGS + "Think hard. Who wins?", ["Think hard."]),
        (
            "quorum",
            "某存储系统中，N=5，W=2，R=3，请思考。结果是什么？",
            ["某存储系统中，N=5，W=2，R=3，请思考。"],
        ),
        ("history", "A: W(y)7\nB:       R(y)0\nIs this linearizable?", []),
        (
            "raft-electable",
            f"kind: raft-electable\n{LOGS}unsupported: S1 lags\nend",
            ["unsupported: S1 lags"],
        ),
    ],
)
def test_harmless_words_an_assumption_and_a_reply_need_only_a_tick(kind, text, quotes):
    found = shown(kind, text)
    assert (found["needsCheck"], found.get("needsEdit"), found["quotes"]) == (True, None, quotes)


def test_rows_between_an_introduction_and_a_question_need_only_a_tick():
    found = shown("raft-electable", SHEET)
    assert (found["needsCheck"], found.get("needsEdit")) == (True, None)
    assert [row["name"] for row in found["draft"]["tables"]["servers"]] == ["S1", "S2", "S3", "S4", "S5"]


@for_each(
    ("old", "new"),
    [
        ("five", "seven"),
        ("The logs", "The first server crashes. The logs"),
        ("Justify.", "S1 is cut off."),
        ("S2: 1 1 2", "S2: 1 1 or 2."),
        ("S5: 1 1 1 1 1", "S5: 1 1 1 1 1\nCarol: ???"),
    ],
)
def test_a_fact_that_is_not_read_withholds_the_board(old, new):
    assert shown("raft-electable", SHEET.replace(old, new))["needsEdit"]


def test_quorums_that_miss_each_other_say_how_large_each_must_be():
    found = shown("quorum", "N=5 W=2 R=3\nDo they overlap?")
    assert [it["answer"]["en"] for it in found["findings"]] == ["4", "3"]
    assert any("保持 W 不变，把 R 增加到至少 4" in it["zh"] for it in found["sheet"]["key"]["steps"])
    assert shown("quorum", "N=5 W=3 R=3\nDo they overlap?")["findings"] == []


@pytest.mark.ci
@for_each("kind", KINDS)
def test_no_answer_is_labelled_with_an_instruction(kind):
    for seed in range(8):
        fields = generate(kind, seed, version=LATEST).question.fields
        assert len(fields) == 1 or not any("select" in (it.subject or it.label).en.lower() for it in fields)


def test_an_empty_zxid_shows_the_value_that_it_stands_for():
    slots = KINDS["zab-leader"].form.layout().tables[0].slots
    hint = next(it.hint for it in slots if it.key == "zxid")
    empty, filled = (shown("zab-leader", it)["sheet"] for it in ("servers: 1\norder: 1", f"n1: {hint}"))
    assert empty["question"]["board"] == filled["question"]["board"]


def test_the_printed_form_of_quorum_sizes_is_answered_at_once() -> None:
    page = shown("quorum", format_sizes(Sizes(5, 2, 3)))
    assert page["sheet"]
    assert not page["needsCheck"]
