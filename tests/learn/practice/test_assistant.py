"""The instructions for an assistant, its replies, and the forms that they need."""

import json
import re

import pytest

from app.__main__ import main
from app.learn.practice.drafts import read_text
from app.learn.practice.exercises import solve_text
from app.learn.practice.instructions import instructions
from app.learn.practice.recognising import recognise
from app.learn.practice.registry import KINDS
from app.learn.practice.sheets import recognised, recording
from app.sim.errors import Refused
from tests.learn.practice.test_drafts import shown
from tests.sweeping import for_each

LOGS = "S1: 1 2\nS2: 1\nS3: 1\ndown: S1"
BLOCK = f"kind: raft-electable\n{LOGS}\nend"
BEFORE, AFTER = "Sure! I see 5 servers, and S2 has 1 9 9.", "Note: S3 is not down. Shall I solve it?"


def solved(capsys, tmp_path, text, *flags):
    (file := tmp_path / "reply").write_text(text, encoding="utf-8")
    assert main(["practice", "--solve", str(file), "--json", *flags]) == 0
    return [json.loads(line) for line in capsys.readouterr().out.splitlines()]


@pytest.mark.ci
@for_each("lang", ["en", "zh"])
def test_each_example_in_the_instructions_is_read_whole(capsys, tmp_path, lang):
    assert main(["practice", "--instructions", "--lang", lang]) == 0
    prompt = capsys.readouterr().out
    assert prompt.strip() == instructions().in_language(lang)
    records = solved(capsys, tmp_path, prompt)
    assert [it["kind"] for it in records] == [*KINDS]
    assert [it["answer"] for it in records] == [
        json.loads(json.dumps(solve_text(name, kind.example).solution.answer)) for name, kind in KINDS.items()
    ]


@pytest.mark.ci
@for_each("name", KINDS)
def test_an_example_is_recognised_without_its_kind(name):
    assert not read_text(KINDS[name], KINDS[name].example).unread
    found = recognise(KINDS[name].example).kinds
    assert name in found or (name, found) == ("paxos-possible", ["paxos-value"])  # They answer a story alike.


@for_each(
    "reply",
    [
        BLOCK,
        f"{BEFORE}\n\n```text\n{BLOCK}\n```\n\n{AFTER}",
        f"{BEFORE}\n{BLOCK}\n{AFTER}",
        f"{BEFORE}\n~~~\nkind: raft-electable\n{LOGS}\n~~~\n{AFTER}",
        f"**Kind:** `raft-electable`\n```\n{LOGS}\n```\n{AFTER}",
        f"好的：\r\n```yaml\r\nkind：raft-electable\r\n{LOGS}\r\nEND\r\n```\r\n如有需要请告诉我。",
        f"{BEFORE * 150}\n{BLOCK}",
    ],
)
def test_a_reply_fills_the_board_and_waits_to_be_checked(reply):
    assert recognise(reply).kinds == ["raft-electable"]
    found = shown("raft-electable", reply)
    assert found["draft"] == shown("raft-electable", LOGS)["draft"]
    assert found["needsCheck"]
    assert (AFTER in reply) == (AFTER in [it["words"] for it in found["unread"]])


def test_a_code_block_without_a_kind_is_read_unless_a_remark_seems_to_state_a_fact():
    found = shown("raft-electable", f"Here you are:\n```text\n{LOGS}\n```\nGood luck!")
    assert (found["draft"], found["needsCheck"]) == (shown("raft-electable", LOGS)["draft"], True)
    assert shown("raft-electable", f"```text\n{LOGS}\n```\nS2 cannot be reached.")["isDoubt"]


def test_what_an_assistant_could_not_express_holds_the_answer_back():
    with pytest.raises(Refused) as refused:
        solve_text("raft-electable", f"kind: raft-electable\n{LOGS}\nunsupported: voters are lazy\nend")
    assert "voters are lazy" in refused.value.message("en")


@for_each("line", ["unsupported: voters are lazy", "S2 cannot be reached", "down: S7", f"end\n{BLOCK}"])
def test_a_reply_can_be_confirmed_and_says_what_it_leaves_out(line):
    found = shown("raft-electable", f"kind: raft-electable\n{LOGS}\n{line}\nend")
    assert (found["isDoubt"], found["needsCheck"]) == (True, True)
    assert found["objections"] or any(it.get("matters") for it in found["unread"])


@for_each(
    ("kind", "prose"),
    [
        ("clocks", "P1: a b\nP2: c d\nWhat leaves the first at b gets to the second at c."),
        ("raft-electable", "S1: 1\nS2 has crashed\nIts log is twice as long."),
        ("cut", "P: a b\nQ: c\nb -> c\nThe line passes behind everything."),
    ],
)
def test_an_objection_says_what_was_not_read_rather_than_what_the_text_lacks(kind, prose):
    objection = shown(kind, prose)["objections"][0]
    assert re.search("could (not )?be read", objection["en"])
    assert "未能识别" in objection["zh"]


def test_the_proposers_ballot_is_in_the_instructions_and_is_otherwise_called_assumed():
    example = KINDS["paxos-value"].example
    assert "promised ballot 7." in solve_text("paxos-value", example).question.prompt.en
    unsaid = solve_text("paxos-value", example.replace("ballot: 7\n", ""))
    assert "assumed to be 5)." in unsaid.question.prompt.en


def test_the_command_answers_each_block_and_a_draft_says_that_it_has_the_first(capsys, tmp_path):
    reply = f"{BLOCK}\n{BLOCK.replace('down: S1', 'down: S2')}"
    records = solved(capsys, tmp_path, reply)
    assert [(it["answer"], "leftOut" in it) for it in records] == [(["S2", "S3"], False), (["S1"], False)]
    assert "contains 2 questions" in shown("raft-electable", reply)["problem"]["en"]


@for_each("frame", ["{}\nend", "```\n{}\nend\n```", "```text\n{}\n```", "Next case:\n{}\nend", "{}"])
def test_a_reply_is_cut_into_its_questions(frame):
    names = ["raft-electable", "clocks", "raft-electable"]
    reply = "\n".join(frame.format(f"kind: {it}\n{KINDS[it].example}") for it in names)
    for name, part in zip(names, json.loads(recognised(reply))["parts"], strict=True):
        assert recognise(part).kinds == [name]
        found = shown(name, part)
        assert found["draft"] == shown(name, KINDS[name].example)["draft"]
        assert [it["words"] for it in found["unread"]] == re.findall("Next case:", frame)
    assert json.loads(recognised(BLOCK))["parts"] == []


@for_each(
    ("asked", "label", "answer"),
    [
        ("Are b and e concurrent?", "b and e?", "Concurrent"),
        ("at: c, a", "c and a?", "a happened before c"),
        ("at: a, c", "a and c?", "a happened before c"),
        ("", "Concurrent pairs?", "a∥e, b∥e, c∥e"),
    ],
)
def test_the_answer_says_how_events_are_related(asked, label, answer):
    (found,) = shown("clocks", f"P: a b\nQ: c\nR: e\nb -> c\n{asked}")["findings"]
    assert (found["label"]["en"], found["answer"]["en"]) == (label, answer)


@for_each("rule", ["further-left", "smaller-time", "vector-sums"])
def test_a_run_that_swaps_two_events_ends_by_calling_them_concurrent(rule):
    text = "P: a\nQ: b c d\nR: e\nd -> e\nrelation: concurrent\nat: a"
    ending = json.loads(recording("clocks", text, rule))["frames"][-1]["finding"]["text"]
    assert ("concurrent" in ending["en"], "并发" in ending["zh"]) == (True, True)


@for_each(
    ("text", "lamport"),
    [
        ("P1：发送m1，接收m2\nP2：接收m1，发送m2", {"P1": [1, 4], "P2": [2, 3]}),
        ("P1发送m1给P2。P2收到m1。", {"P1": [1], "P2": [2]}),
        ("L: g h\nM: j k\nh -> j", {"L": [1, 2], "M": [3, 4]}),
        ("M1: send m1\nM2: receive m1", {"M1": [1], "M2": [2]}),
        ("K: g h\nL: j k\nM: h -> j", {"K": [1, 2], "L": [3, 4]}),
        ("U: g h i\nV: j k l\nh -> k\nstep: 3", {"U": [3, 6, 9], "V": [3, 9, 12]}),
        ("S: send m1\nK: receive m1, send m2\nstart: 11 8", {"S": [12], "K": [13, 14]}),
    ],
)
def test_forms_of_clocks(text, lamport):
    exercise = solve_text("clocks", text)
    assert exercise.solution.answer["lamport"] == lamport
    assert solve_text("clocks", exercise.kind.format(exercise.given)).given == exercise.given


def test_a_step_is_added_to_vectors_and_is_at_least_one():
    exercise = solve_text("clocks", "A: send m1\nB: receive m1\nstep: 2\nclock: vector")
    assert exercise.solution.answer["vector"] == {"A": [[2, 0]], "B": [[2, 2]]}
    assert "adds 2" in exercise.key.steps[0].en
    with pytest.raises(Refused):
        solve_text("clocks", "A: send m1\nB: receive m1\nstep: 0")


@for_each(
    ("lines", "order"),
    [
        ("", "g, j, h, k, l"),
        ("ties: higher", "j, g, k, h, l"),
        ("ties: higher\nclock: lamport", "j, g, k, h, l"),
    ],
)
def test_ties_in_the_total_order(lines, order):
    steps = solve_text("clocks", f"P1: g h\nP2: j k l\ng -> l\n{lines}").key.steps
    assert any(it.en.endswith(f"in a tie, gives {order}.") for it in steps)


@for_each(
    ("first", "second", "kept"),
    [
        ("send x, receive y, receive x", "send y, receive x", [True, True, True]),
        ("send x, receive y", "send y, receive x", [True, True, False]),
        ("send x, send y, receive y, receive x", "receive y, receive x", [False, False, True]),
        ("send x, receive y, receive x", "receive x, send y", [True, False, False]),
    ],
)
def test_a_sender_can_deliver_its_own_message_later(first, second, kept):
    exercise = solve_text("delivery", f"P1: {first}\nP2: {second}\nEvery message is delivered on arrival.")
    assert exercise.solution.answer == dict(zip(("fifo", "causal", "total"), kept, strict=True))
    assert len(exercise.question.pictures[0].arrows) == 2


def test_an_own_message_is_refused_where_messages_are_held_back():
    assert shown("delivery", "P1: send x, receive x\nP2: receive x")["at"] == "settings/on-arrival"


def test_a_start_order_is_about_zab():
    text = "servers: 3\norder: 3 1 2"
    assert recognise(text).kinds == ["zab-leader"]
    assert "n1, n3 tie for the highest" in solve_text("zab-leader", text).key.steps[2].en


@for_each("elr", ["Elr: \tLastKnownElr: ", "Elr: N/A\tLastKnownElr: N/A"])
def test_what_kafka_describes_is_read_whole(elr):
    exercise = solve_text(
        "kafka-write",
        "Topic: t\tTopicId: a-B1\tPartitionCount: 1\tReplicationFactor: 3\t"
        "Configs: min.insync.replicas=2,segment.bytes=1024\n"
        f"\tTopic: t\tPartition: 0\tLeader: 2\tReplicas: 2,0,1\tIsr: 2,1\t{elr}",
    )
    given = exercise.given
    assert (given.replicas, given.minimum, exercise.left_out) == (("leader", "out", "fetches"), 2, ())


@for_each(("rule", "words"), [("minimum", "1 copy is enough"), ("majority", "3 copies are enough")])
def test_a_run_counts_the_copies_that_its_wrong_rule_asks_for(rule, words):
    text = "n1: leader\nn2: slow\nn3: fetches\nn4: fetches\nn5: fetches\nmin.insync.replicas=1"
    assert words in recording("kafka-write", text, rule).decode()
