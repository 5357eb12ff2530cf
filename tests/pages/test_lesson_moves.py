"""Each challenge of the course and of the exam is solved through the controls that it shows."""

import pytest

from app.learn.lessons import exam
from app.learn.lessons.lesson import read_lesson
from app.learn.lessons.rounds import ALL_ROUNDS
from app.learn.lessons.shelf import Shelf
from tests.browser.sizes import PHONE
from tests.people.moves import DOUBLE_PRESS_MS, address_of, play
from tests.simulated.expect import expect
from tests.sweeping import sampled

PRESSES = {
    "2pc-blocks/moment": "> @n1",
    "2pc-lost-commit/one-message": "> > > commit",
    "2pc-patience/only-late": "> > slow",
    "2pc-single-point/by-themselves": "> prepare @n1",
    "3pc-partition/only-slow": "> > slow",
    "base/again": "heal read write",
    "cap/merge": "cut-c2 write-n3 read-n1",
    "clocks/cause": "n3-n2 n2-n1",
    "consistency-models/again": "n2 c2 n3 c3",
    "did-it-happen/puzzle": "answers",
    "exam-deposed/task": "reply",
    "exam-half-a-transfer/task": "drop @n3 @n3 impossible",
    "exam-same-place/task": "n2 > write-n2 impossible",
    "exam-these-logs/task": "cut-n1 drop-n2 write n2",
    "exam-two-leaders/task": "@n3 @n3 deliver impossible",
    "exam-two-of-three/task": "@n1 n2-n3",
    "exam-two-values/task": "@n1 n2-n3 n3 impossible",
    "exam-vote-on-disk/task": "@n3 @n3 deliver",
    "four-reads/clocks": "others > cut > > > write > > read",
    "generals/two": "n1 n2 order",
    "how-many/three-votes": "spread @east1 @east2 write",
    "in-doubt/read-the-log": "n2-commit n3-commit",
    "kafka-acks/back": "@n2 write",
    "kafka-epochs/swap": "cut write > @n2 > > heal @n2",
    "kafka-leader/mysql": "@n2",
    "kafka-unclean/power": "n1 n2 n3 @n2",
    "majority-lost/two-left": "n4 add",
    "measures/rush": "c1-x c3-y c5-w",
    "mutual-exclusion/first": "n3 n1",
    "old-term/again": "heal n3",
    "one-or-many/grow": "n4 n5 @n1 @n4 write",
    "ordered-delivery/queue": "lunch hold pizza",
    "own-writes/mend": "token read",
    "paxos-duel/again": "@n2 n3 write",
    "paxos-parliament/absent": "@n5",
    "paxos-safe/save-red": "@n3 propose",
    "pbft/two": "n1 n2 c1 c2",
    "pigeons/stale": "n1 write read",
    "proof-of-work/undo": "n1",
    "raft-compaction/your-turn": "@n2 x5 x6 x7 @n2",
    "raft-election/majority": "@n2 leader",
    "raft-figure-8/own-term": "write",
    "raft-members/replace": "swap",
    "raft-partial/free": "@n4",
    "raft-partition/depose": "leader",
    "raft-replication/fork": "cut old new",
    "raft-survive/rescue": "@n1 heal @n1 timeout",
    "safety-liveness/adversary": "long",
    "saga/half": "> > @n1",
    "silence/trick": "> > answer",
    "snapshot/twice": "begin fast pay",
    "split-brain/your-turn": "n2",
    "tcc/half-way": "> > @n1",
    "the-shop/your-turn": "@shop anna",
    "three-choices/choose": "two write read",
    "three-phases/without": "> > > @n1",
    "transfer/spoil": "refuse",
    "two-crashes/mixed": "n4 @n1 @n2",
    "two-phases/one-message": "> prepare",
    "vector-clocks/reach": "n1-n2 n2-n3",
    "waiting-for-whom/slow-raft": "n3",
    "what-logs-say/which": "n1",
    "which-one/your-turn": "@n3 @n4 @n5 write",
    "zab-broadcast/read": "hold write n2",
    "zab-election/smallest": "@n2 write @n4 @n5 @n2 @n3",
    "zab-recovery/restore": "heal @n4 @n2",
    "zab-survive/rescue": "@n5 heal @n5",
    "zk-barrier/ghost": "@c2 arrive",
    "zk-config/skip": "'c1: set /config a' 'c3: set /config b'",
    "zk-drill/limits": "'c1: setquota -n 2 /queue'",
    "zk-drill/locked": "'c1: addauth digest a:b' 'c1: delete /notice' "
    "'c1: create /notice closed world:anyone:r,auth::cdrwa' 'c2: set /notice mine'",
    "zk-drill/old": "'c1: deleteall /queue'",
    "zk-drill/oldest": "'c1: ls /queue' 'c1: delete /queue/job-0000000000'",
    "zk-drill/once": "'c1: ls -w /servers' 'c2: create /servers/s2' 'c2: create /servers/s3'",
    "zk-drill/parent": "'c1: create /shop' 'c1: create /shop/orders'",
    "zk-drill/present": "'c1: create -e /here'",
    "zk-drill/rights": "'c1: addauth digest a:b' 'c1: setAcl /diary auth::cdrwa' 'c2: get /diary'",
    "zk-drill/version": "'c1: set -v 2 /stock 3'",
    "zk-drill/words": "'c1: create /motto \"open all day\"'",
    "zk-group/unseen": "slow-c1 @c2 @c2 join",
    "zk-hdfs/both": "pause-n2",
    "zk-lock-asleep/both": "slow cut-c1",
    "zk-lock-shell/build": "'c1: create -e /lock c1' 'c2: stat -w /lock' @c1 > 'c2: create -e /lock c2'",
    "zk-lock/past": "c4 c2",
    "zk-lock/share": "> > first second write",
    "zk-master/depose": "close",
    "zk-naming/twice": "delete draw",
    "zk-oversold/without": "'till1: set -v 5 /bicycles 0' 'till2: set -v 5 /bicycles 0'",
    "zk-purpose/silent": "all",
    "zk-queue/lose": "> @c3",
    "zk-roles/stop": "@n1 @n2",
    "zk-servers/wrong": "web",
    "zk-sessions/vanish": "all",
    "zk-shell/same-again": "'c1: set /n 8' 'c2: set -v 4 /n 9'",
    "zk-stale/last": "move get",
    "zk-watches/all": "'c2: addWatch /a' 'c1: set /a 5' 'c1: set /a 6' 'c1: set /a 7'",
    "zk-znodes/make": "'c1: create /made' 'c1: set /made x' 'c1: set /made y' "
    "'c1: create /made/a' 'c1: create /made/b' 'c1: delete /made/a'",
}
"""See `play`. The rounds of *Break it* are in test_lesson_rounds.py."""


DOUBLE_TAP = """async () => {
  const [first, second] = [1, 2].map(() => new MouseEvent('click', {bubbles: true, detail: 1}));
  document.querySelector('.la-return').dispatchEvent(first);
  while (document.querySelector('.lm').dataset.state !== 'open') await new Promise(requestAnimationFrame);
  document.querySelector('.lm-on').dispatchEvent(second);
}"""
"""Both events are made at once, so that their times are close on a busy machine, too."""


def test_every_challenge_has_moves_of_its_own_and_is_played_here():
    lessons = [it for it in Shelf().course() if it.name not in ALL_ROUNDS]
    lessons += [read_lesson(exam.HOME / name) for name in exam.tasks()]
    steps = [(it.name, step) for it in lessons for step in it.about.step if step.challenge]
    assert [(name, step.id) for name, step in steps if not step.challenge.has_moves] == []
    assert {f"{name}/{step.id}" for name, step in steps} == PRESSES.keys()


@pytest.mark.parametrize("challenge", sampled(PRESSES, ["kafka-acks/back"]))
def test_it_is_solved_by_its_clicks_and_buttons(open_page, served, challenge):
    page = open_page(address_of(served, challenge), motion="reduce")
    assert play(page, PRESSES[challenge]) == "won", page.locator(".lm").inner_text()


def test_a_shell_tells_a_mistake_and_its_task_leads_to_the_next(open_page, served):
    page = open_page(address_of(served, "zk-drill/present"), motion="reduce")
    assert play(page, "'c1: create /here'") == "open"
    expect(page.locator(".lm-said")).to_contain_text("belongs to no session")
    expect(page.locator(".lm-buttons button")).to_have_count(0)
    assert play(page, "'c1: delete /here' 'c1: create -e /here'") == "won"
    expect(page.locator(".la-next")).to_have_attribute("href", "/lessons/zk-drill#version")


def test_a_challenge_draws_the_numbers_to_reach(open_page, served):
    page = open_page(address_of(served, "zk-znodes/make"), PHONE, ready=False, motion="reduce")
    play(page, "'c1: create /made'")
    made = page.locator('.zt-znode[data-path="/made"]')
    for field in ("dataVersion 0", "cversion 0", "numChildren 0"):
        expect(made).to_contain_text(field)


def test_a_refused_move_says_why_and_is_not_counted(open_page, served):
    page = open_page(address_of(served, "clocks/cause"), motion="reduce")
    assert play(page, "n2-n1") == "open"
    expect(page.locator(".lm-said")).to_contain_text("cannot pay")
    assert play(page, PRESSES["clocks/cause"]) == "won"


def test_a_double_tap_is_one_press(open_page, served):
    """The second tap comes when the next button has taken the place of the first."""
    page = open_page(address_of(served, "saga/half"), motion="reduce")
    assert play(page, "@n2") == "lost"
    page.evaluate(DOUBLE_TAP)
    page.wait_for_timeout(DOUBLE_PRESS_MS)
    assert play(page, "@n1") == "lost"  # after one step, it would be the right moment


def test_a_restart_is_not_told_as_a_crash(open_page, served):
    page = open_page(address_of(served, "raft-survive/rescue"), motion="reduce")
    play(page, "@n1 @n1")
    expect(page.locator('.node.up[data-node="n1"]')).to_be_visible()
    said = page.locator(".caption-words").inner_text()
    assert not said or "n1 restarts" in said  # where no story has a sentence, a challenge says nothing


def test_an_old_read_counts_only_if_it_is_made_in_the_challenge(open_page, served):
    page = open_page(address_of(served, "four-reads/clocks"), motion="reduce")
    assert play(page, "others > cut > > > write > >") == "open"


def test_a_move_that_came_too_late_can_be_made_in_time(open_page, served):
    page = open_page(address_of(served, "2pc-patience/only-late"), motion="reduce")
    assert play(page, "> > > slow") == "lost"
    assert play(page, f"again {PRESSES['2pc-patience/only-late']}") == "won"


def test_a_delivered_message_is_no_longer_called_held(open_page, served):
    page = open_page(address_of(served, "exam-two-leaders/task"))
    play(page)
    expect(page.locator(".banner:visible")).to_contain_text("Held")
    play(page, "deliver")
    expect(page.locator(".banner")).to_be_hidden()
