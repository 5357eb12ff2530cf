"""Without its captions, a wrong rule's run shows what was promised and that it is broken."""

from itertools import pairwise

import pytest

from app.learn.practice.board import CLIENT
from app.learn.practice.exercises import generate, solve_text
from app.learn.practice.frames import Staged
from app.learn.practice.raft.electable import by_length
from app.learn.practice.raft.harm import LENGTH, lose_committed
from app.learn.practice.raft.logs import recency
from app.learn.practice.raft.staging import Stage
from app.sim.expectations import run_scenario
from tests.learn.practice.test_boards import played


def frames(kind, text, rule):
    exercise = solve_text(kind, text)
    run = exercise.staged(rule)
    assert not (isinstance(run, Staged) and run_scenario(run.config).failed)
    return played(exercise, rule)


def rows(frame):
    return {row.id: row for row in frame.board.rows}


def settings(run):
    return [it.setting.en for it in run if it.setting]


WRONG, ELSEWHERE = "By the wrong rule", "By the wrong rule, from a similar state"


@pytest.mark.parametrize(
    ("kind", "text", "rule", "lost", "setting"),
    [
        ("raft-electable", "1 2\n1 2\n1 1 1", "longer-log", "2", WRONG),
        ("raft-electable", "1 1 1\n2\n3", "longer-log", "4", WRONG),  # must first commit an entry
        ("raft-electable", "1\n2\n3", "longer-log", "2", ELSEWHERE),
        ("raft-electable", "1 1\n1 1\n1", "last-term-only", "1", WRONG),
        ("raft-electable", "1\n2\n3", "anybody", "4", WRONG),
        ("zab-leader", "n1: 1.3\nn2: 1.2\nn3: 1.1", "highest-id", "1.2", WRONG),
        ("zab-leader", "n1: 1.9\nn2: 2.1\nn3: 1.2", "counter-only", "3.1", WRONG),
        ("zab-sync", "n1: 1.1 1.2\nn2: 1.1 1.2\nn3: 1.1\ncommitted: 1.1", "drops-uncommitted", "1.2", WRONG),
        ("zab-sync", "n1: 1.1\nn2: -\nn3: -", "drops-uncommitted", "1.1", ELSEWHERE),
    ],
)
def test_a_client_was_told_of_what_is_lost(kind, text, rule, lost, setting):
    *_, last = run = frames(kind, text, rule)
    ((column, told),) = rows(last)[CLIENT].cells.items()
    marked = [rows(last)[row].cells[key] for row, key in (it.split("/") for it in last.finding.marks)]
    assert (told.text, last.finding.harm, settings(run)[-1]) == ("✓", True, setting)
    assert last.finding.promise.en.startswith("A client was told")
    assert 2 * len(marked) > len(last.board.rows) - 1
    assert {it.text if it.look == "doomed" else it.sub for it in marked} == {lost}
    assert not any(
        it.text == lost and it.look == "solid" for row in last.board.rows if (it := row.cells.get(column))
    )


@pytest.mark.parametrize("text", ["1 1 3\n1 1 2 2\n-\n1 1\n1 1 2 2", "1 2\n1 2\n1 1", "1 2\n1 2\n1 1 1"])
def test_the_log_that_wins_for_being_longer_is_longer(text, monkeypatch):
    elections, play = [], Stage.play

    def watched(stage, reign):
        elections.append((reign, dict(stage.logs)))
        return play(stage, reign)

    monkeypatch.setattr(Stage, "play", watched)
    logs = solve_text("raft-electable", text).given.logs
    lose_committed(logs, by_length(logs, len(logs)), LENGTH)
    fatal, before = max(elections, key=lambda it: it[0].term)
    own = before[fatal.leader]
    misled = [before[it] for it in fatal.voters if recency(before[it]) > recency(own)]
    assert misled
    assert all(len(it) < len(own) for it in misled)


def test_an_election_by_the_wrong_rule_follows_the_correct_one_on_the_questions_disks():
    asked, before, right, *run = frames("zab-leader", "n1: 1.3\nn2: 1.2\nn3: 1.1", "highest-id")
    assert [rows(before)[it.id].cells["zxid"] for it in asked.board.rows] == [
        it.cells["zxid"] for it in asked.board.rows
    ]
    assert (before.board.remark.text.en, settings(run)[-1]) == ("1.2 is on 2 of 3: committed", WRONG)
    assert (rows(right)["n1"].standing, rows(right)["n1"].note.sub.en) == ("leads", "keeps 1.2")
    cell = rows(run[-1])["n1"].cells["zxid"]
    assert (cell.text, cell.sub.en) == ("1.1", "was 1.3")


def test_the_old_leader_commits_a_write_before_the_client_is_told():
    run = frames("zab-sync", "n1: 1.1 1.2 1.3\nn2: 1.1 1.2\nn3: 1.1\nlate: n1", "drops-uncommitted")
    assert [it.sent for it in run[2:5]] == [[("n1", "n2")], [("n2", "n1")], [("n1", CLIENT)]]
    assert [CLIENT in rows(it) for it in run[:5]] == [False] * 4 + [True]
    assert rows(run[5])["n1"].status == "crashed"


def test_each_acceptor_that_was_not_asked_has_a_row_and_accepts_nothing_more():
    last = frames("paxos-value", "own: w\n2 x\n5 y\n-", "lowest")[-1]
    assert [[*rows(last)[it].cells] for it in ("n4", "n5")] == [["5"], ["5"]]
    assert last.board.remark.text.en == "Chosen: y by 3 of 5, and x by 3 of 5"


def test_a_second_run_changes_only_what_the_guessing_nodes_cannot_see():
    text = "2pc\nn1: down\nn2: a\nn3: w\npartition: n2 | n3"
    _, view, twin, *_, last = frames("commit-recovery", text, "abort-in-doubt")
    assert [row.cells["failure"].text == "?" for row in view.board.rows] == [True, True, False]
    assert twin.setting.en == "Another run, identical for n3"
    assert [row.id for row in last.board.rows if row.cells["failure"].lit] == ["n1", "n2"]


def test_a_lost_election_shows_the_logs_of_its_time_and_what_each_voter_compared():
    last = frames("raft-possible", "1 1 2\n1 3 3\n1 1\nterm: 3", "matching-suffices")[-1]
    assert [*rows(last)["n2"].cells] == ["1"]
    assert [rows(last)[it].note.sub.en for it in ("n1", "n3")] == ["last term 2 > 1", "length 2 > 1"]


def test_the_picture_of_a_history_says_what_its_dots_are():
    run = frames("history", "c1: W(x)1 0-5\nc2: W(x)2 1-4\nc3: R(x)? 6-7", "last-to-begin")
    assert "Any moment within its bar is allowed" in run[-1].pictures[0].caption.en


@pytest.mark.parametrize(
    ("text", "rule", "assumed", "setting", "found"),
    [
        ("c1: W(x)1 0-5\nc2: W(x)2 1-4\nc3: R(x)? 6-7", "last-to-begin", 2, "W(x)2 before W(x)1", 1),
        ("c1: W(x)1 0-3\nc2: W(x)6 0-5\nc3: R(x)? 1-6", "fixed-order", 6, "W(x)6 before W(x)1", 1),
        ("c1: W(x)1 2-9\nc2: W(x)3 1-5\nc3: R(x)? 0-3", "fixed-order", 0, "W(x)3 before R(x)→A", 3),
        ("c1: W(x)1 0-3\nc2: R(x)? 1-6", "fixed-order", 1, "R(x)→A before W(x)1", 0),
    ],
)
def test_the_rules_order_is_followed_by_one_that_it_excludes(text, rule, assumed, setting, found):
    run = frames("history", text, rule)
    reads = [it.pictures[0].lanes[-1].bars[-1].text.en for it in (run[1], run[-1])]
    assert reads == [f"R(x)→A = {assumed}", f"R(x)→A = {found}"]
    assert settings(run) == ["An order that the wrong rule allows", f"Just as correct: {setting}"]


@pytest.mark.parametrize(
    "text",
    [
        "n1: 1.1 1.2\nn2: 1.1\nn3: 1.1\nlate: n1",
        "n1: 1.1 1.2\nn2: 1.1 2.1 2.2\nn3: 1.1 2.1 2.2\nwindow: 1",
    ],
)
def test_a_kept_write_is_read_at_one_server_and_missing_at_the_others(text):
    _, before, *between, last = frames("zab-sync", text, "keeps-everything")
    assert settings(between) == ["What ZooKeeper does", "By the wrong rule"]
    assert "Lost: 1.2" in between[-4].board.remark.text.en
    assert before.board.remark.text.en == "1.2 is on only 1 of 3: never committed"
    assert [row.id for row in last.board.rows[:3] if "2" in row.cells] == ["n1"]
    assert [row.note.text.en for row in last.board.rows[3:]] == ["sees 1.2", "sees no 1.2"]
    assert last.finding.harm


def test_a_leader_that_has_cut_its_log_shows_none_of_the_questions_modes():
    text = "n1: 1.1\nn2: 1.1 1.2\nn3: 1.1 1.2 1.3\ncommitted: 1.1\nlate: n2\nwindow: 2"
    last = frames("zab-sync", text, "drops-uncommitted")[-1]
    assert [rows(last)[it].note.text.en for it in ("n1", "n2")] == ["follows n3"] * 2


def test_a_guess_does_harm_in_the_questions_own_state_if_it_can():
    run = frames("commit-recovery", "2pc\nn1: down\nn2: w\nn3: q\npartition: n2 | n3", "commit-in-doubt")
    assert settings(run) == ["Correct 2PC", "Instead: 2PC, wrong rule"]
    assert [rows(run[-1])[it].cells["then"].text.en for it in ("n2", "n3")] == ["committed", "aborted"]


def test_a_coordinator_aborts_for_want_of_a_vote_if_all_participants_meet():
    text = "2pc\nn1: down\nn2: w restarted\nn3: w\nn4: w"
    _, view, voting, *run = frames("commit-recovery", text, "commit-in-doubt")
    assert [row.cells["failure"].look for row in view.board.rows if row.cells["failure"].lit] == ["hollow"]
    assert voting.board.remark.text.en == "Votes received: 2, needed: 3"
    assert [rows(run[-1])[it].cells["failure"].sub.en for it in ("n1", "n4")] == ["timed out", "vote is lost"]


def test_a_second_run_says_so_if_it_needs_other_groups_and_why_they_abort():
    text = "3pc quorum\nn1: down\nn2: p\nn3: w\nn4: w\npartition: n2 | n3 | n4"
    _, _, _, regrouped, *_, last = frames("commit-recovery", text, "commit-in-doubt")
    assert regrouped.board.remark.text.en == "Groups in this run: n2 | n3 n4"
    assert [rows(last)[it].cells["then"].sub.en for it in ("n3", "n4")] == ["told by n4", "no preCommit"]


def test_a_majority_of_those_that_are_up_gives_two_leaders():
    last = frames("raft-electable", "1\n1 1\n1 1 1\n1\n1\ndown: n4 n5", "majority-of-up")[-1]
    assert [(row.id, row.side) for row in last.board.rows if row.standing == "leads"] == [
        ("n2", 1),
        ("n4", 2),
    ]


def test_a_late_message_cuts_off_what_was_acknowledged_before_it_arrived():
    run = frames("raft-append", "log: 1 1 1\nprevLogIndex: 1\nprevLogTerm: 1\nentries: 1", "always-truncate")
    assert [it.says[0].en for it in run if it.says][-2:] == ["stored up to index 3", "store these entries"]
    assert run[-1].finding.marks == ["follower/3"]
    assert rows(run[-1])["entries"].standing == "message"


@pytest.mark.parametrize(
    ("text", "setting"),
    [("1 x\n2 y\n3 x", []), ("1 x\n3 x\n-", []), ("1 x\n2 x\n-", ["Correct protocol, from a similar state"])],
)
def test_another_value_is_chosen_after_a_majority_in_different_ballots(text, setting):
    run = frames("paxos-possible", text, "any-ballots")
    assert run[-1].board.remark.text.en == "y is chosen in ballot 4, by 3 of 3"
    assert settings(run) == setting


def test_another_value_is_accepted_only_after_the_choice():
    run = frames("paxos-possible", "2 x\n2 x\n1 y", "nothing-else")
    chosen = next(it for it in run[1:] if it.board.remark.tone == "good")
    assert rows(chosen)["n3"].cells["1"].means.en == "its Accept is delayed"
    assert rows(run[-1])["n3"].cells["1"].look == "solid"


def test_a_ballot_with_a_free_value_chooses_a_second_one():
    last = frames("paxos-possible", "1 x\n1 x\n2 y", "any-value")[-1]
    assert last.board.remark.text.en == "Chosen: x by 2 of 3, and y by 2 of 3"


def test_a_stale_read_is_shown_with_its_lagging_server_and_without_sessions():
    last = frames("zookeeper-program", "c1: create -e /a; disconnect\nthen\nc2: exists /a", "fresh-reads")[-1]
    lines = [line.text.en for picture in last.pictures for it in picture.listings for line in it.lines]
    assert lines == ["create /a", "exists /a →\u00a0no"]
    assert [row.cells["/a"].look for row in last.board.rows] == ["solid", "solid", "none", "hollow"]
    assert rows(last)["n2"].note.text.en == "lags by 1"
    assert (rows(last)["to-2"].note.text.en, rows(last)["to-2"].standing) == ("1 commit", "message")
    assert last.finding.claim.en == "c2 cannot read “no” here"


@pytest.mark.parametrize(
    ("call", "rule", "message"),
    [("sync", "sync-ignored", "sync reply"), ("create /z", "own-write-missed", "own commit")],
)
def test_a_call_waits_for_a_message_that_is_queued_behind_the_commits(call, rule, message):
    text = f"/a = 0\nc1: set /a 1\nthen\nc2: {call}; get /a"
    _, _, queued, applied, answered, *_ = frames("zookeeper-program", text, rule)

    def queue(frame):
        lines = [row for row in frame.board.rows if row.id.endswith("-2")]
        return [cell.text.en for row in lines for cell in row.cells.values()]

    cell = "reply" if call == "sync" else "own"
    assert [*map(queue, (queued, applied, answered))] == [["1", cell], [cell], []]
    assert rows(queued)["to-2"].cells["/a"].means.en == "on its way from the leader"  # true of a reply too
    assert [rows(it)["n2"].cells["/a"].text for it in (queued, applied)] == ["0", "1"]
    assert answered.says[0].en == message


def test_a_watch_is_used_up_by_the_first_of_two_changes():
    text = "/a = 0\nc1: get -w /a\nthen\nc2: set /a 1; set /a 2"
    last = frames("zookeeper-program", text, "watch-stays")[-1]
    assert (last.finding.claim.en, last.finding.text.en) == ("c1 gets 2 events", "c1 gets 1 event")
    assert rows(last)["n1"].cells["watch"].look == "doomed"


def test_a_kept_tail_gives_the_deciding_vote_against_a_committed_entry():
    text = "log: 1 1 1\nprevLogIndex: 1\nprevLogTerm: 1\nentries: 2"
    *_, elected, _, last = frames("raft-append", text, "never-truncate")
    votes = [rows(elected)[it].note.text.en for it in ("follower", "fourth", "fifth")]
    assert votes == ["votes yes", "refuses", "votes yes"]
    assert [key for key, it in rows(last)["follower"].cells.items() if it.lit] == ["3"]
    assert (last.finding.marks, rows(last)["fourth"].cells["2"].sub) == (["fourth/2"], "2")
    assert [*rows(last)[CLIENT].cells] == ["2"]


@pytest.mark.parametrize(
    ("zxid", "setting"),
    [("1.2", "Earlier, by the correct protocol"), ("1.1", "Suppose n3 had also logged 1.2")],
)
def test_a_vote_without_the_epoch_brings_back_a_discarded_write(zxid, setting):
    text = f"n1: epoch 2 zxid 1.1\nn2: epoch 2 zxid 1.1\nn3: epoch 1 zxid {zxid}"
    _, before, right, *_, last = run = frames("zab-leader", text, "zxid-only")
    assert settings(run) == [setting, "What ZooKeeper does", "Back to before the election", WRONG]
    assert (rows(right)["n2"].standing, rows(right)["n2"].note.sub.en) == ("leads", "without 1.2")
    assert ["write" in row.cells for row in before.board.rows[:3]] == [False, False, True]
    assert [row.cells["write"].text for row in last.board.rows] == ["1.2", "1.2", "1.2", "–", "1.2"]
    assert [rows(last)[it.split("/")[0]].name for it in last.finding.marks] == ["c1", "c1"]


def test_an_election_without_harm_marks_the_numbers_that_decide_it():
    last = frames("zab-leader", "n1: epoch 2 zxid 1.1\nn2: epoch 1 zxid 1.2", "zxid-only")[-1]
    assert last.finding.marks == ["n2/epoch", "n1/epoch"]
    assert last.board.remark.text.en == "The epoch comes first: 2 > 1"


@pytest.mark.parametrize(("state", "rule"), [("w", "majority"), ("q", "unvoted-waits")])
def test_a_needless_wait_never_ends_if_the_silent_nodes_have_crashed(state, rule):
    protocol = "3pc" if state == "w" else "2pc"
    text = f"{protocol}\nn1: down\nn2: {state}\nn3: w\nn4: w\npartition: n2 | n3 n4"
    right, last = next(it for it in pairwise(frames("commit-recovery", text, rule)) if it[1].finding)
    assert [rows(it)["n2"].cells["then"].text.en for it in (right, last)] == ["aborted", "waits"]
    assert [row.id for row in last.board.rows if not row.status] == ["n2"]
    assert protocol.upper() in last.setting.en
    assert ("crashes never block" in last.finding.promise.en) == (protocol == "3pc")


def test_a_majority_that_outvotes_a_precommit_aborts_what_the_coordinator_has_committed():
    _, _, earlier, *_, last = played(generate("commit-recovery", 71, version=2), "majority")
    assert earlier.sent == [("n2", "n1"), ("n3", "n1"), ("n4", "n1")]
    assert last.finding.marks == ["n1/failure", "n4/then", "n5/then", "n6/then"]
    assert last.board.remark.text.en == "Majority: 3 of 5 participants, without n1"


@pytest.mark.parametrize(
    ("n2", "n3", "outcomes"),
    [
        ("w", "p restarted", ["aborted", "committed", "aborted"]),
        ("w restarted", "p restarted", ["waits", "committed", "aborted"]),
        ("w restarted", "w restarted", ["waits", "aborted", "committed"]),
    ],
)
def test_survivors_decide_while_a_node_is_down_and_without_a_partition(n2, n3, outcomes):
    text = f"3pc\nn1: down\nn2: {n2}\nn3: {n3}\nn4: p\npartition: n2 n3 | n4"
    _, *run, right, last = frames("commit-recovery", text, "restarts-count")
    decided = next(it for it in run if "then" in rows(it)["n4"].cells)
    assert rows(decided)["n3"].status == rows(last)["n4"].status == "crashed"
    assert not any(row.side for it in (*run, last) for row in it.board.rows)
    shown = rows(right)["n3"], rows(last)["n3"], rows(last)["n4"]
    assert [it.cells["then"].text.en for it in shown] == outcomes


@pytest.mark.parametrize(
    ("zxid", "steps", "why", "write"),
    [
        ("1.1", "start n1 n2 n3", "id: n5 > n3", "2.1"),
        ("1.2", "start n1 n2 n3 n4\ncrash n1", "1.2 > 1.1", "2.2"),
    ],
)
def test_a_latecomer_would_have_won_but_its_takeover_loses_a_write(zxid, steps, why, write):
    text = f"n1: 1.1\nn2: 1.1\nn3: 1.1\nn4: 1.1\nn5: {zxid}\n{steps}\nstart n5"
    _, elected, *_, right, wrong, _, last = frames("zab-leader", text, "latecomer")
    assert elected.board.remark.text.en.endswith(why)
    assert [rows(it)["n5"].cells["zxid"].text for it in (right, wrong)] == [write, zxid]
    assert [rows(it)["n5"].standing for it in (right, wrong)] == ["", "leads"]
    assert (last.finding.text.en, len(last.finding.marks)) == (f"{write} is on no server", 3)


def test_a_server_that_returns_follows_too():
    text = "servers: 3\nstart n1 n2 n3\ncrash n3\nstart n3"
    assert frames("zab-leader", text, "latecomer")[-1].finding.text.en == "n2 stays the leader"


def test_causal_order_holds_back_what_fifo_order_delivers():
    _, right, wrong, _ = played(generate("delivery", 7096, version=2), "fifo-suffices")
    assert [notes(it)[1] for it in (right, wrong)] == [["", "✓m1 m3"], ["✓m3", "✓m1"]]


def test_a_sequential_order_can_be_read_from_left_to_right():
    timed, slid = generate("history", 1915, version=2).staged("models-alike").frames[-1].pictures
    assert [[it.order for it in lane.bars] for lane in timed.lanes] == [
        [it.end for it in lane.bars] for lane in slid.lanes
    ]


def notes(frame):
    return [[it.note.en if it.note else "" for it in lane.events] for lane in frame.pictures[0].processes]


def test_a_snapshot_shows_the_balances_that_it_adds_up():
    last = frames("snapshot", "P: record, receive m\nQ: send m $5, marker P\nbalances: 50", "empty")[-1]
    assert notes(last) == [["50", ""], ["", "45"]]
    assert last.pictures[0].caption.en == "Recorded: 50\u00a0(P) + 45\u00a0(Q) = 95"


def test_a_needless_wait_is_drawn_without_the_other_messages():
    lanes = "P: send q, receive r, send s\nQ: receive q, send r\nR: receive r, receive q, receive s"
    _, wrong, right, last = frames("delivery", f"{lanes}\norder: fifo\nat: R", "waits-for-all")
    assert notes(wrong) == [["✓q"], ["✓q", ""], ["", "✓q r"]]
    assert notes(last) == [["✓q"], ["✓q", ""], ["✓r", "✓q"]]
    assert (last.finding.claim.en, right.setting.en) == ("r waits for q", "In FIFO, r carries only “Q, #1”")


def test_the_chain_from_a_cause_to_its_effect_is_lit():
    (picture,) = played(generate("delivery", 77, version=2), "fifo-suffices")[-1].pictures
    assert [(it.start, it.end, it.lit) for it in picture.arrows] == [
        ("f", "d", True),
        ("e", "p", True),
        ("f", "q", False),
        ("g", "r", False),  # ends the wait in causal order
    ]


def test_causal_order_disagrees_in_a_similar_run_if_not_in_the_question():
    run = played(generate("delivery", 123, version=2), "causal-suffices")
    assert settings(run)[0].startswith("A similar run")
    assert notes(run[-1]) == [["✓x", "✓y"], ["✓y", "✓x"]]


def test_counting_events_fails_at_the_first_skipped_number():
    _, right, _, last = played(generate("delivery", 7, version=2), "counts-events")
    assert notes(right)[1:] == [["✓m2", "(0,1,1)"], ["(0,0,1)", "✓m1"]]
    assert notes(last)[1:] == [["✓m2", "(0,2,1)"], ["(0,0,1)", "✗ 2≠1"]]
    overtaking = played(generate("delivery", 3638, version=2), "counts-events")[-1]
    assert notes(overtaking)[2][1:] == ["✓m4", "✗m1", "✓m2"]


@pytest.mark.ci
def test_each_drawn_arrival_shows_its_fate_and_each_bar_ends_in_a_delivery():
    for exercise in (generate("delivery", seed, version=2) for seed in range(30)):
        for mistake in exercise.key.mistakes:
            (picture,) = played(exercise, mistake.rule)[-1].pictures
            noted = {it.id: it.note.en for lane in picture.processes for it in lane.events if it.note}
            assert {it.end for it in picture.arrows} <= {*noted, *(it.start for it in picture.spans)}
            assert all(it.label.en in noted[it.end] for it in picture.spans)


@pytest.mark.parametrize("more", ["minimum 1", "minimum 3", "minimum 3\npower loss"])
def test_a_write_that_timed_out_is_read_in_the_end(more):
    last = frames("kafka-write", f"A: leader\nB: fetches\nC: slow\n{more}", "error-means-lost")[-1]
    assert [row.note.text.en for row in last.board.rows[2:]] == ["fetches", "timed out", "reads x"]
    assert [row.cells["isr"].text for row in last.board.rows[:3]] == ["✓"] * 3


def test_kafka_waits_beyond_the_minimum_because_a_slow_replica_can_lead():
    *run, last = frames("kafka-write", "n1: leader\nn2: fetches\nn3: slow\nminimum 3", "majority")
    waited = next(it for it in run if CLIENT in rows(it) and rows(it)[CLIENT].note.text.en == "timed out")
    assert waited.board.remark.text == "acks=all · min.insync.replicas=2"
    assert settings(run)[:2] == ["Correct protocol, from a similar state", WRONG]
    assert [row.cells["x"].text for row in last.board.rows if row.standing == "leads"] == ["–"]
    assert last.finding.harm


def test_a_minority_gets_a_leader_from_the_isr_and_loses_nothing():
    _, first, *_, last = played(generate("kafka-write", 1769, version=2), "live-majority")
    assert "similar" in first.setting.en
    assert (rows(first)["n3"].cells["isr"].text, rows(last)["n3"].cells["x"].look) == ("✓", "solid")
    assert last.finding.promise.en.startswith("1 of 3 up is enough")


@pytest.mark.parametrize(("acks", "why"), [("1", "acks=1 never promised"), ("all", "never acknowledged")])
def test_the_board_says_why_a_shorter_log_leads_and_may(acks, why):
    last = frames("kafka-write", f"n1: leader\nn2: slow\nn3: fetches\nacks={acks}", "longest-log")[-1]
    assert rows(last)["n2"].note.sub.en == "first live in ISR"
    assert why in last.finding.promise.en


def test_a_candidate_wins_by_its_votes_and_not_by_the_last_refusal():
    run = frames("raft-electable", "1 1\n1\n1 1 1", "best-only")
    won = next(it for it in run if rows(it)["n1"].standing == "leads")
    assert [it.en for it in won.says] == ["yes", "no"]


def test_impossible_logs_are_not_called_correct():
    run = frames("raft-possible", "1 1 2\n1 3 3\n1 1\nterm: 3", "matching-suffices")
    assert run[1].setting.en == "These logs satisfy Log Matching"


def test_a_process_cannot_record_before_it_learns_of_the_snapshot():
    finding = played(generate("snapshot", 221, version=2), "same-time")[-1].finding
    assert (finding.text.en, finding.marks) == ("P3 is unaware until r", ["r"])


def test_a_server_lags_only_behind_another_clients_later_write():
    last = rows(played(generate("zookeeper-program", 391, version=2), "own-write-missed")[-1])
    assert (last["n2"].note.text.en, last["n2"].note.sub.en) == ("has all up to", "c2’s create")
    assert last["to-2"].note.sub.en == "by c1"


def test_a_marker_closes_the_channel_before_a_message_that_is_not_recorded_as_sent():
    _, right, _, last = played(generate("snapshot", 1399, version=2), "unclosed")
    assert [(it.start, it.end) for it in right.pictures[0].arrows if it.lit] == [("i", "d")]
    assert notes(right)[0][2:4] == ["[a,b]", "closes"]
    assert [it.pictures[0].caption.en.split()[-1] for it in (right, last)] == ["[m2].", "[m2,m3]."]


def test_a_term_that_begins_at_two_indexes_keeps_log_matching_but_needs_two_leaders():
    _, matching, _, last = frames("raft-possible", "1 1 2 2\n1 3\n1 1 2 3\nterm: 3", "matching-suffices")
    assert [sum(it.lit for it in row.cells.values()) for row in matching.board.rows] == [3, 1, 3]
    assert (last.finding.text.en, last.finding.marks) == ("Term 3 needs two leaders", ["n2/2", "n3/2"])


def test_a_survivor_first_decides_in_the_questions_own_partition():
    run = played(generate("commit-recovery", 2192, version=2), "majority")
    _, decided, *_ = (row for it in run if "then" in (row := rows(it)["n3"]).cells)
    assert (decided.side, decided.cells["then"].text.en) == (2, "committed")
