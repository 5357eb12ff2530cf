"""A question of one's own that is pasted as text, and the confirmation of what was read from it."""

import re

import pytest

from app.learn.practice.instructions import instructions
from app.learn.practice.registry import KINDS
from tests.browser.sizes import PHONE
from tests.people.practising import confirm, confirmation, editor
from tests.simulated.expect import expect
from tests.sweeping import split

UNREAD = "Some of the text wasn’t recognised"
DIFFERS = "Part of this text wasn’t recognised"
WITHOUT_LOGS = "The Raft logs are shown below. Who can be elected?"
TWO_PHASES = (
    "In two-phase commit, the coordinator sends PREPARE to participants A, B and C. All three vote yes. "
    "The coordinator sends COMMIT to A and then crashes. A also crashes. What can B and C do?"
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
]
THREE_PROCESSES = (
    "Three processes P1, P2, P3. P1 has events a, b; P2 has events c, d; P3 has events e, f. At b, P1 sends "
    "m1, which is received at c. At d, P2 sends m2, which is received at f. Give the Lamport and vector "
    "timestamps of each event. Are b and e concurrent?"
)


def unfold_omissions(page):
    """Beside a confirmed board's answer, what was not recognised is folded."""
    folded = page.locator("#own-outcome .pr-unread")
    if folded.get_attribute("open") is None:
        folded.locator("summary").click()
    return folded.locator("ul")


def test_an_edit_does_not_stand_for_a_confirmation(open_page):
    page = editor(open_page, "raft-electable", "1")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1\nS3: 1\nThink of <b> tags.\nWho wins?")
    expect(page.locator("#own-confirm q")).to_have_text("Think of <b> tags.")
    expect(page.locator("#own-answer")).to_have_attribute("inert", "")
    entry = page.get_by_role("textbox", name="entry 1, S2")
    entry.fill("x")
    expect(page.locator("#own-confirm")).to_contain_text("“x” is not valid for")
    page.get_by_label("I’ve checked the board against my question").check()
    expect(confirmation(page)).to_be_disabled()
    entry.fill("2")
    expect(page.locator("#own-confirm")).not_to_contain_text("is not valid for")
    expect(page.locator("#own-answer")).to_be_hidden()
    confirm(page)
    expect(page.locator("#own-status b")).to_have_text("Answer: S1, S2")
    expect(unfold_omissions(page)).to_have_text("Think of <b> tags.")
    entry.fill("1")
    expect(page.locator("#own-status b")).to_have_text("Answer: S1, S2, S3")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1\nS3: 1\nThink of <i> tags.\nWho wins?")
    expect(confirmation(page)).to_be_disabled()


def test_a_confirmed_board_needs_no_second_tick(open_page):
    page = editor(open_page, "raft-electable", "1")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1 2\nS3: 1\nThink it over carefully. Who wins?")
    expect(page.locator("#own-status")).to_contain_text(UNREAD)
    confirm(page)
    page.get_by_role("button", name="Which entries are safe?").click()
    expect(page.locator("#own-status")).to_contain_text("Answer: up to index")


@pytest.mark.parametrize("names", split(KINDS, 3))
def test_every_kind_shows_its_answer_first(open_page, names):
    page = editor(open_page, "raft-electable", "1")
    for name in names:
        page.locator("#own-text").fill(f"kind: {name}\n{KINDS[name].example}\nend")
        expect(page.locator("#own-kind")).to_have_value(name)
        confirm(page)
        expect(page.locator("#own-outcome > :first-child b").first).to_be_visible()
        expect(page.locator("#own-answer .pq-form .pq-option:visible")).to_have_count(0)


def test_the_blocks_of_a_reply_are_answered_one_after_the_other(open_page):
    page = editor(open_page, "raft-electable", "1")
    blocks = ("raft-electable\nS1: 1 2\nS2: 1 2\nS3: 1", "paxos-value\nA: 3 x\nB: none")
    page.locator("#own-text").fill("\n".join(f"```\nkind: {it}\nend\n```" for it in blocks))
    expect(page.locator("#own-confirm")).to_contain_text("Question 1 of 2")
    confirm(page)
    expect(page.locator("#own-status")).to_have_text("Answer: S1, S2")
    page.locator("#own").get_by_role("button", name="Next question").click()
    expect(page.locator("#own-confirm")).to_contain_text("Question 2 of 2")
    expect(confirmation(page)).to_be_disabled()
    confirm(page)
    expect(page.locator("#own-status")).to_have_text("Answer: x")
    page.get_by_role("button", name="Previous question").click()
    expect(page.locator("#own-kind")).to_have_value("raft-electable")


def test_a_pasted_text_chooses_its_kind_and_is_never_a_dead_end(open_page):
    page = open_page("/practice/own", PHONE, ready=False)
    page.wait_for_selector("#own-board input")
    text, kind, status = (page.locator(f"#own-{it}") for it in ("text", "kind", "status"))
    text.fill("A: W(x)1 0-2\nB: R(x)0 3-4\nIs this linearizable?")
    expect(status).to_have_text("Answer: No")
    expect(status).to_be_visible()
    expect(page.locator("#own-read")).to_have_text("Is this history linearizable?")
    kind.select_option("quorum")
    page.get_by_role("button", name="Switch to: Linearizability").click()
    expect(status).to_have_text("Answer: No")
    text.fill("S1: 1 2\nS2: 1\nWhat is nextIndex for S2?")
    expect(status).to_contain_text("seems to ask something else")
    expect(kind).to_have_value("raft-electable")
    text.fill("A: W(y)7\nB:       R(y)0\nIs this strictly consistent?")
    expect(page.locator("#own-confirm b")).to_have_text("Is this history linearizable?")
    confirm(page)
    expect(status.locator("b")).to_have_text("Answer: No")
    text.fill("Why is Kafka fast?")
    expect(kind).to_have_value("kafka-write")
    text.fill("Why is a majority needed?")
    expect(status).to_contain_text("could not be turned into a board")
    expect(page.locator("#own-answer")).to_be_hidden()
    page.get_by_role("link", name="Search for this question").click()
    expect(page.locator("#search-field")).to_have_value("Why is a majority needed?")


def test_the_previous_question_does_not_choose_for_the_next_text(open_page):
    page = editor(open_page, "paxos-value", "A: 3 x%0AB: none")
    text, asked, status = (page.locator(f"#own-{it}") for it in ("text", "read", "status"))
    expect(status).to_have_text("Answer: x")
    page.get_by_role("button", name="New question").click()
    expect(text).to_be_focused()
    page.keyboard.insert_text("Acceptors\nA: (1, x)\nB: (1, x)\nC: (2, y)")
    expect(status).to_contain_text("What would you like to ask about this board")
    expect(page.locator("#own-answer")).to_be_hidden()
    page.get_by_role("button", name="Can the acceptors be in this state?").click()
    expect(status).to_have_text("Answer: It cannot occur")
    page.get_by_role("button", name="What must be proposed?").click()
    expect(status).to_have_text("Answer: y")
    expect(asked).to_contain_text("Which value must the proposer send")


def test_any_text_that_is_left_over_waits_for_a_confirmation(open_page):
    page = editor(open_page, "raft-electable", "S1: 1 2%0AS2: 1%0AS3: 1%0AWho wins?")
    expect(page.locator("#own-status")).to_have_text("Answer: S1, S2, S3")
    page.locator("#own-text").fill("S1: 1 2\nS2: 1\nS3: 1\nShorter logs are preferred. Who wins?")
    expect(page.locator("#own-status")).to_contain_text(UNREAD)
    expect(page.locator("#own-confirm q")).to_have_text("Shorter logs are preferred.")
    expect(page.locator("#own-confirm q")).to_be_visible()
    expect(page.locator("#own-answer")).to_be_hidden()
    confirm(page)
    expect(page.locator("#own-status b")).to_have_text("Answer: S1, S2, S3")
    expect(page.locator("#own-status")).to_be_visible()
    expect(page.locator("#own-outcome")).to_be_focused()
    expect(unfold_omissions(page)).to_have_text("Shorter logs are preferred.")
    page.locator("#own-text").fill("raft logs\nS1: 1 2\nS2: 1 2\nS3: 1\nWho wins?")
    expect(page.locator("#own-status")).to_have_text("Answer: S1, S2")
    expect(page.locator(".pr-unread")).to_have_count(0)


def test_prose_goes_to_an_assistant_and_its_reply_comes_back_to_be_checked(open_page):
    prose = "P1 multicasts x. P2 multicasts y. Both deliver y, then x. Is this total order?"
    page = editor(open_page, "raft-electable", "1")
    page.locator("#own-text").fill(prose)
    page.locator("#own-outcome").get_by_role("button", name="Copy instructions for an assistant").click()
    expect(page.locator("#own-outcome")).to_contain_text("paste its reply above")
    assert page.clipboard == f"{instructions().en}\n{prose}"
    block = (
        "kind: delivery\nP1: send x, receive y, receive x\nP2: send y, receive x\nIs this total order?\nend"
    )
    page.locator("#own-text").fill(f"Sure, P3 is not needed:\n```\n{block}\n```\nAnything else?")
    expect(page.locator("#own-status")).to_contain_text("AI assistants can misread")
    expect(page.locator("#own-kind")).to_have_value("delivery")
    expect(page.locator("#own-board")).to_be_visible()
    confirm(page)
    expect(page.locator("#own-status b")).to_have_text("Answer: Yes")
    expect(page.locator("#own")).not_to_contain_text("not your text")


@pytest.mark.parametrize(
    "texts", split([*MISREAD, THREE_PROCESSES, WITHOUT_LOGS], [MISREAD[1], THREE_PROCESSES, WITHOUT_LOGS])
)
def test_a_board_that_differs_from_the_text_is_withheld_and_an_empty_one_is_offered(open_page, texts):
    page = editor(open_page, "raft-electable", "1")
    text, status, board = (page.locator(f"#own-{it}") for it in ("text", "status", "board"))
    for prose in texts:
        text.fill(prose)
        expect(status).to_contain_text(DIFFERS)
        expect(page.locator("#own-doubt .button").first).to_have_text("Copy instructions for an assistant")
        expect(page.get_by_role("button", name="Copy instructions")).to_have_count(1)
        expect(page.get_by_role("link", name="Search for this question")).to_be_visible()
        expect(board).to_be_hidden()
        expect(page.locator("#own-confirm *, #own q")).to_have_count(0)
        page.get_by_role("button", name="Enter it on the board").click()
        expect(board).to_be_visible()
        expect(board.locator(".filled, .pe-name")).to_have_count(0)
        expect(text).to_be_visible()
        expect(page.locator("#own-answer")).to_be_hidden()
    page.get_by_role("button", name="Add server").click()
    page.keyboard.type("1 2")
    expect(status).to_have_text(re.compile("^Answer: .1$"))
    page.get_by_role("button", name="Empty the board").click()
    expect(text).to_have_value(prose)
    text.fill("S1: 1 2\nS2: 1 or 2\nS3: 1\nWho wins?")
    expect(page.locator("#own-outcome q")).to_have_text("S2: 1 or 2")
    expect(board).to_be_hidden()


def test_an_answer_names_its_subject_and_no_list_looks_like_a_vector(open_page):
    page = open_page(
        "/practice/clocks#own=P: a b%0AQ: c%0Ab -> c",
        PHONE,
        ready=False,
    )
    expect(page.locator("#own-status span").first).to_have_text(
        "What are the Lamport timestamps of a, b? 1, 2"
    )
    page.locator("#own-text").fill("kind: paxos-possible\nA: (1, x)\nB: (1, x)\nC: none\nend")
    confirm(page)
    expect(page.locator("#own-read")).to_contain_text("this state")
    page.locator("#own-text").fill("P: a b\nQ: c e\nb -> e\nAre b and c concurrent?")
    expect(page.locator("#own-status span").first).to_have_text("b and c? Concurrent")


def test_a_reply_that_leaves_a_fact_out_is_confirmed_where_its_board_is_seen(open_page):
    left_out = "unsupported: B has accepted (2, Y) but did not reply"
    page = editor(open_page, "raft-electable", "1")
    page.get_by_text("Input format").click()
    for block, omitted, answer in (
        (f"paxos-value\nown: Z\nballot: 3\nacceptors: 3\nA: 1 X\nC: -\n{left_out}", left_out, "Answer: X"),
        ("raft-electable\nS1: 1 2\nS2: 1\nS3: 1\ndown: S7", "“S7” is mentioned", "Answer: S1, S2, S3"),
    ):
        page.locator("#own-text").fill(f"Here it is:\n```\nkind: {block}\nend\n```")
        expect(page.locator("#own-confirm")).to_contain_text(omitted)
        expect(confirmation(page)).to_be_visible()
        expect(page.locator("#own-board")).to_be_visible()
        expect(page.locator("#own-syntax")).to_be_hidden()
        expect(page.get_by_role("button", name="Copy instructions")).to_have_count(0)
        confirm(page)
        expect(page.locator("#own-status b")).to_have_text(answer)
        expect(unfold_omissions(page)).to_contain_text(omitted)


def test_the_text_survives_a_reload_until_it_is_cleared(open_page):
    page = editor(open_page, "raft-electable", "1")  # Neither this link nor the drill may come back.
    text = page.locator("#own-text")
    text.fill(TWO_PHASES)
    page.reload()
    expect(page.locator("#own-status")).to_contain_text(DIFFERS)
    expect(text).to_have_value(TWO_PHASES)
    page.get_by_role("button", name="New question").click()
    page.reload()
    expect(page.locator("#own-answer")).to_contain_text("Worked solution")
    expect(text).to_have_value("")


def test_a_text_that_cannot_be_read_offers_the_notation_of_its_kind(open_page):
    page = open_page("/practice/own", PHONE, ready=False)
    page.wait_for_selector("#own-board input")
    page.locator("#own-text").fill("P gets a message with the vector [4, 2, 1]. What is its clock then?")
    expect(page.locator("#own-status")).to_contain_text(re.compile("recognised|turned into a board"))
    expect(page.locator("#own-kind")).to_have_value("clocks")
    page.get_by_text("Input format").click()
    expect(page.locator("#own-syntax")).to_contain_text("One process per line")
    page.locator("#own-text").fill("Compare (2,1,2) (3,2,2) (10,10,0)")
    expect(page.locator("#own-status")).to_contain_text("The first happened before")
