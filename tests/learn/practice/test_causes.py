"""A wrong rule's run draws the cause of what happens, and what the correct rule does in its place."""

import pytest

from app.learn.practice.board import CLIENT
from app.learn.practice.exercises import generate
from tests.learn.practice.test_boards import played
from tests.learn.practice.test_harm import WRONG, frames, notes, rows, settings


def drawn(kind, seed, rule):
    return played(generate(kind, seed, version=2), rule)


def before(run, setting):
    return run[: next(at for at, it in enumerate(run) if it.setting and it.setting.en == setting)]


def column(frame, key):
    return [row.cells[key] for row in frame.board.rows if key in row.cells and row.standing != "client"]


def test_both_halves_of_the_majority_rule_do_harm():
    ends = [rows(it)["n3"].cells["then"] for it in drawn("commit-recovery", 2192, "majority") if it.finding]
    assert [(it.text.en, it.sub.en) for it in ends] == [("waits", "only 1 of 5"), ("aborted", "2 of 5 ready")]


def test_a_survivor_takes_over_and_counts_before_it_aborts():
    run = drawn("commit-recovery", 8851, "restarts-count")
    cells = dict.fromkeys(cell for it in run if (cell := rows(it)["n4"].cells.get("then")))
    assert [it.text.en for it in cells] == ["takes over", "aborted", "committed"]
    assert [it.sub.en for it in cells] == ["0 of 1 ready", "0 of 1 ready", "1 of 3 ready"]


def test_only_the_candidate_that_gets_answers_takes_over():
    run = drawn("commit-recovery", 1883, "any-group")
    assert max(sum(cell.text.en == "takes over" for cell in column(it, "then")) for it in run) == 1


def test_every_reply_that_is_counted_has_an_arrow():
    run = frames("paxos-value", "own: w\n2 x\n5 y\n-", "lowest")
    assert ["I promise"] * 3 in [[words.en for words in it.says] for it in run]


def test_the_controller_sees_no_logs_and_all_of_the_isr_has_what_is_committed():
    run = drawn("kafka-write", 1016, "longest-log")
    view, choice, last, *_ = run[len(before(run, "What the controller sees")) :]
    assert {it.text for it in column(view, "x") + column(choice, "w")} == {"?"}
    assert choice.sent == [(":controller", "n2")]
    assert [it.foot.text.en for it in last.board.columns[1:]] == ["3 of 3", "1 of 3"]
    assert rows(last)[f"{CLIENT}2"].note.text.en == "reads only w"


def test_a_replica_that_is_not_awaited_is_not_elected_either():
    last = frames("kafka-write", "n1: out\nn2: leader\nn3: fetches", "every-replica")[-1]
    assert (rows(last)["n3"].standing, rows(last)["n3"].cells["x"].look) == ("leads", "solid")


@pytest.mark.parametrize("others", ["B: fetches\nC: slow", "B: fetches\nC: out", "B: out\nC: out"])
def test_a_record_that_is_read_too_early_is_lost(others):
    run = frames("kafka-write", f"A: leader\n{others}\nacks=1\nminimum 3", "reads-to-end")
    assert [rows(it[-1])[f"{CLIENT}2"].cells["x"].text for it in (before(run, WRONG), run)] == ["–", "x"]
    assert {it.look for it in column(run[-1], "x")} == {"doomed", "none"}
    crashed = next(row for it in run if (row := rows(it)["n1"]).status)
    assert bool(crashed.note.sub) == ("fetches" not in others)  # It says that the power has failed.


def test_the_same_replicas_refuse_only_acks_all():
    run = drawn("kafka-write", 1738, "refuses-any")
    answers = dict.fromkeys(rows(it)[CLIENT].note.text.en for it in run if CLIENT in rows(it))
    assert [*answers] == ["waits", "refused", "acknowledged"]


def test_waiting_for_the_isr_keeps_what_a_live_majority_loses():
    right = before(drawn("kafka-write", 1470, "live-majority"), WRONG)[-1]
    assert (rows(right)["n4"].standing, rows(right)["n4"].cells["x"].look) == ("leads", "solid")


def test_a_follower_first_cuts_correctly_by_the_leaders_numbers():
    right = before(drawn("kafka-truncate", 1856, "first-answer"), WRONG)
    said = [words.en for it in right for words in it.says]
    assert said[:2] == ["epoch 3 ends before offset 4", "epoch 2 ends before offset 3"]


@pytest.mark.parametrize(
    ("seed", "rule", "looks"), [(5560, "zxid-only", ["doomed"]), (919, "counter-only", ["solid"] * 5)]
)
def test_the_correct_leader_deletes_or_hands_on_the_write(seed, rule, looks):
    right = before(drawn("zab-leader", seed, rule), "Back to before the election")[-1]
    assert [it.look for it in column(right, "write")] == looks
    assert right.board.remark.text.en.endswith(f"is on {looks.count('solid')} of 5")


def test_an_event_travels_to_its_client_and_uses_up_the_watch():
    _, watching, firing, told, silent, *_ = drawn("zookeeper-program", 418, "watch-stays")
    assert (watching.sent, told.sent) == ([("c1", "n1")], [("n1", "c1")])
    assert [rows(it)["n1"].cells["watch"].look for it in (firing, told)] == ["solid", "doomed"]
    assert [rows(it)["n1"].cells["/job"].text for it in (told, silent)] == ["4", "5"]
    assert not rows(firing)["c1"].cells
    client = rows(silent)["c1"]
    assert (client.cells["watch"].sub.en, client.note.sub.en) == ("for call 2", "for call 3")


@pytest.mark.parametrize(("call", "rule"), [("sync", "sync-ignored"), ("create /z", "own-write-missed")])
def test_a_claim_names_the_call_after_which_it_is_false(call, rule):
    last = frames("zookeeper-program", f"/a = 0\nc1: set /a 1\nthen\nc2: {call}; get /a", rule)[-1]
    assert last.finding.claim.en == f"c2 can read “0” after its {call.split()[0]}"


def test_no_lag_hides_an_ephemeral_znode_and_a_failed_create_shows_no_commit():
    _, *run = drawn("zookeeper-program", 728, "ephemeral-ends")
    assert {cell.look for it in run for cell in column(it, "/lock")} == {"solid"}
    assert sum(bool(it.sent) for it in run) == 1


def test_a_run_of_quorums_names_their_sizes():
    run = frames("quorum", "N=3 W=2 R=1\nwrite\nread", "sum-equals-n")
    assert settings(run) == ["Correct protocol: N=3, W=2, R=1"]


def test_the_swapped_operations_are_those_on_which_a_read_depends():
    run = drawn("history", 797, "fixed-order")
    assert settings(run) == ["Just as correct: R(x)5 before W(x)9"]
    assert run[-1].finding.claim


def test_correct_times_come_before_the_wrong_ones():
    _, right, *_, last = drawn("clocks", 1532, "receipt-free")
    assert [notes(it)[2][0] for it in (right, last)] == ["(2,0,1)", "(2,0,0)"]


def test_the_correct_sum_comes_before_the_one_without_channels():
    run = frames("snapshot", "P: record, receive m\nQ: send m $5, marker P\nbalances: 50", "empty")
    assert run[1].pictures[0].caption.en.endswith("= 100")


def test_states_are_recorded_one_by_one_as_the_markers_arrive():
    run = drawn("snapshot", 353, "same-time")
    assert [sum(map(any, notes(it))) for it in run] == [0, 1, 2, 3, 3]
