"""A wrong rule's run counts what it draws, and ends on what the student has answered."""

from itertools import pairwise

from app.learn.practice.exercises import PROOF
from tests.learn.practice.test_causes import column, drawn
from tests.learn.practice.test_harm import frames, rows


def arrows(frame, words):
    return {pair for pair, it in zip(frame.sent, frame.says, strict=True) if it.en == words}


def remarks(run):
    return [it.board.remark.text.en if it.board.remark else "" for it in run]


def test_votes_beyond_the_majority_are_counted():
    assert remarks(drawn("raft-electable", 1922, "best-only"))[-1] == "Votes received: 4, needed: 3"


def test_a_new_coordinator_commits_on_the_acknowledgements():
    *_, asks, acks, _, _ = drawn("commit-recovery", 2192, "majority")
    assert [rows(it)["n2"].cells["then"].sub.en for it in (asks, acks)] == ["awaits acks", "5 of 5 ready"]


def test_all_that_acknowledge_were_asked_in_the_frame_before():
    *_, asks, acks, _, _ = drawn("commit-recovery", 2192, "majority")
    assert arrows(asks, "pre-commit") == {("n2", f"n{it}") for it in range(3, 7)}
    assert arrows(acks, "acknowledged") == {(f"n{it}", "n2") for it in range(3, 7)}


def test_a_commit_in_doubt_meets_a_hidden_no():
    last = rows(drawn("commit-recovery", 3233, "commit-in-doubt")[-1])
    assert last["n1"].cells["failure"].text.en == "aborted"
    assert last["n2"].cells["failure"].sub.en == "voted no"


def test_waiting_groups_do_not_repeat_a_frame():
    run = drawn("commit-recovery", 3233, "commit-in-doubt")
    assert all(one.board != other.board for one, other in pairwise(run))


def test_the_entry_that_the_student_chose_is_lost():
    last = drawn("raft-safe", 8749, "longest-log")[-1]
    assert (last.finding.text.en, last.finding.marks) == ("Entry 5, term 2: lost", ["n1/5"])


def test_a_new_leader_drops_a_write_while_it_sees_what_it_saw_in_the_question():
    run = drawn("zab-sync", 1327, "drops-uncommitted")
    drops = next(it for it in run if any(cell.look == "doomed" for cell in column(it, "2")))
    assert [it.id for it in drops.board.rows if it.status] == ["n4", "n5"]
    assert run[remarks(run).index("n1 sees the same in both runs")].board.rows == run[1].board.rows


def test_a_failed_write_is_followed_to_the_read_that_returns_it():
    run = drawn("quorum", 3134, "no-trace")
    assert rows(run[-1])["n2"].cells["1"].means.en == "2 copies < W=3: fails, but nothing is undone"
    assert (run[-1].finding.text.en, run[-1].finding.marks) == ("The failed write is read", ["n2/1", "n2/5"])


def test_a_changed_vote_has_the_arrow_that_changed_it():
    votes = (arrows(it, "this is my vote") for it in drawn("zab-leader", 5560, "highest-id"))
    assert next(filter(None, votes)) == {("n4", "n1"), ("n4", "n2"), ("n4", "n3")}


def test_the_longer_logs_are_cut_after_the_election():
    last = drawn("kafka-write", 1016, "longest-log")[-1]
    assert [it.look for it in column(last, "x") if it.text == "x"] == ["doomed"] * 2


def test_the_process_that_was_asked_about_is_one_that_disagrees():
    finding = drawn("delivery", 4790, "causal-suffices")[-1].finding
    assert "P1" in finding.text.en + finding.promise.en


def test_an_acknowledged_abort_does_not_say_that_none_is_ready():
    last = frames("commit-recovery", "3pc quorum\nn1: down\nn2: w\nn3: w\nn4: w", PROOF)[-1]
    assert "no preCommit" in [it.sub.en for it in column(last, "then")]


def test_a_longer_log_says_why_it_votes_for_a_shorter_one():
    assert rows(drawn("raft-safe", 8749, "longest-log")[3])["n1"].note.sub.en == "last term 2 < 3"


def test_a_guess_in_doubt_is_opposed_by_a_participant():
    text = "2pc\nn1: down\nn2: w\nn3: w\npartition: n2 | n3"
    for rule in ("commit-in-doubt", "abort-in-doubt"):
        last = rows(frames("commit-recovery", text, rule)[-1])
        assert {last[it].cells["then"].text.en for it in ("n2", "n3")} == {"committed", "aborted"}
