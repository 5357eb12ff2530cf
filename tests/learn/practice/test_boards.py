"""A question's board turns into its proof: the run plays on its rows, under its names."""

import json
import re
import zlib
from itertools import pairwise

import msgspec
import pytest

from app.learn.practice.exercises import PROOF, cycle_of, generate, seed_for, solve_text, target_of
from app.learn.practice.frames import Pictured, Staged, frames_of
from app.learn.practice.question import Cards, Rows
from app.learn.practice.registry import KINDS
from app.learn.practice.sheets import recording
from app.learn.practice.versions import LATEST
from app.sim.expectations import run_scenario
from app.teach.classes.events import Variant
from app.teach.classes.practice.sheets import encoded
from tests.limits import report_over
from tests.sweeping import sampled

ON_LANES = ("clocks", "cut", "snapshot", "delivery")
WITH_BOARD = [name for name in KINDS if name not in ("history", "zookeeper-program", *ON_LANES)]
REACHED = ("raft-possible", "paxos-possible")
"""Their proofs begin before the question's state, and end in it."""


def held(board, looks=("solid", "dashed", "hollow", "none")):
    return [
        (row.id, {key: cell.text for key, cell in row.cells.items() if cell.look in looks})
        for row in board.rows
    ]


def played(exercise, run=PROOF):
    staged = exercise.staged(run)
    return staged.frames if isinstance(staged, Pictured) else frames_of(staged, exercise.question.board)


def last_of(kind, text, run):
    return played(solve_text(kind, text), run)[-1].board


@pytest.mark.ci
@pytest.mark.parametrize("name", WITH_BOARD)
def test_a_proof_starts_on_the_questions_cells_and_names(name):
    exercises = [it for seed in range(12) if (it := generate(name, seed)).key.has_proof_run][:3]
    assert exercises
    for exercise in exercises:
        asked = exercise.question.board
        first, simulated, *_ = frames = played(exercise)
        assert first.board == asked
        assert held(simulated.board)[: len(asked.rows)] == held(asked)
        assert simulated.words
        assert frames[-1].board != asked
        for frame in frames:
            assert [row.id for row in frame.board.rows][: len(asked.rows)] == [row.id for row in asked.rows]
        if name in REACHED:
            assert not any(cells for _, cells in held(simulated.board, ["solid"]))
            for (_, wanted), (_, reached) in zip(held(asked), held(frames[-1].board, ["solid"]), strict=True):
                assert wanted.items() <= reached.items()


@pytest.mark.ci
@pytest.mark.parametrize("name", WITH_BOARD)
def test_each_wrong_rule_fails_on_the_questions_board(name):
    kind = KINDS[name]
    for seed in range(1, cycle_of(kind) - 3, 3):
        exercise, rule = generate(name, seed), target_of(kind, seed).name
        staged = exercise.staged(rule)
        assert isinstance(staged, Pictured if name == "raft-append" else Staged), (seed, rule)
        assert not run_scenario(staged.config).failed
        assert not re.findall(
            r"practice\.[\w.-]+|\{\w+[}:]", msgspec.json.encode(played(exercise, rule)).decode()
        )


@pytest.mark.parametrize("name", WITH_BOARD)
def test_a_board_has_every_part_that_is_tapped_or_marked_and_concludes_nothing(name):
    for seed in range(6):
        exercise = generate(name, seed)
        board, fields = exercise.question.board, exercise.question.fields
        parts = {it.id for row in board.rows for it in (row, *row.cells.values())}
        named = {
            it for field in fields for option in field.options for it in (*option.targets, *option.covers)
        }
        assert {*named, *exercise.key.marks} <= parts
        assert all(isinstance(it, Rows | Cards) for it in exercise.question.pictures)
        assert not any(column.lit or column.foot for column in board.columns)
        assert not any(cell.lit or cell.look == "doomed" for row in board.rows for cell in row.cells.values())


def test_a_lost_entry_can_be_seen_under_the_students_own_names():
    frames = played(solve_text("raft-safe", "S1: 1 2\nS2: 1 2\nn1: 1 3"), "on-majority")
    last = frames[-1].board
    assert [(row.id, row.cells["2"].text, row.cells["2"].sub) for row in last.rows] == [
        ("S1", "3", "2"), ("S2", "3", "2"), ("n1", "3", ""),
    ]  # fmt: skip
    assert last.remark.text.en == "Entry 2 of term 2: 2 copies, now 0"
    said = [it.words.en for it in frames if it.words]
    assert "n1 is elected for term 4 with votes from S1, S2, n1." in said


@pytest.mark.parametrize(
    ("kind", "text", "names"),
    [
        ("paxos-value", "own: 40\nP4: -\nP2: 3 17", ["P4", "P2"]),
        ("paxos-value", "own: 40\nn3: -\nn1: 3 17", ["n3", "n1"]),
        ("paxos-possible", "甲: 1 x\n乙: 1 x\n丙: -", ["甲", "乙", "丙"]),
        ("zab-leader", "S2: 1.3\nS1: 2.1\nS3: 1.1", ["S1", "S2", "S3"]),
        ("zab-sync", "Server 1: 1.1\nServer 2: 1.1 1.2\nServer 3: 1.1", ["Server 2", "Server 1", "Server 3"]),
        ("commit-recovery", "node 1: down\nnode 2: w\nnode 3: c", ["node 1", "node 2", "node 3"]),
    ],
)
def test_typed_names_are_on_the_board_in_the_solution_and_in_the_run(kind, text, names):
    exercise, frames = solve_text(kind, text), json.loads(recording(kind, text, PROOF))["frames"]
    assert [row.name for row in exercise.question.board.rows][: len(names)] == names
    for frame in frames:
        shown = [str(row["name"]) for row in frame["board"]["rows"]]
        assert shown[: len(names)] == names
        assert len(set(shown)) == len(shown)
    for said in (str(exercise.key.steps), str([it.get("words") for it in frames])):
        assert any(name in said for name in names)
        assert "n2" not in said


def test_the_last_frame_contradicts_the_rule_without_its_caption():
    refused = last_of("raft-electable", "a: 1 1\nb: 1 2\nc: 1\ndown: c", "anybody")
    assert [row.note.text.en for row in refused.rows] == ["candidate", "refuses", "down"]
    cut = last_of("raft-append", "log: 1 1 1\nprevLogIndex: 1\nprevLogTerm: 1\nentries: 2", "never-truncate")
    assert [it.text for it in cut.rows[0].cells.values()] == ["1", "2", "1"]
    assert [row.note.text.en for row in cut.rows[:3]] == ["votes yes", "down", "new leader"]
    assert last_of("paxos-value", "own: w\n2 x\n5 y", "lowest").remark.text.en == (
        "Chosen: y by 2 of 3, and x by 2 of 3"
    )
    spread = last_of("paxos-possible", "1 x\n2 y\n3 x", "any-ballots")
    assert spread.remark.text.en == "y is chosen in ballot 4, by 3 of 3"
    guessed = last_of("commit-recovery", "2pc\nn1: down\nn2: w\nn3: w", "abort-in-doubt")
    assert [row.cells["then"].text.en for row in guessed.rows] == ["committed", "aborted", "aborted"]
    stale = last_of("quorum", "N=3 W=2 R=1\nwrite\nread", "sum-equals-n")
    assert [it.foot.text for it in stale.columns] == ["✓", "→ 0"]


def test_an_entry_on_half_of_the_servers_can_be_safe():
    last = last_of("raft-safe", "a: 1\nb: 2", "on-majority")
    assert [row.note.text.en for row in last.rows] == ["candidate", "refuses"]


def test_a_recording_keeps_its_fields_and_ends_with_the_frames():
    seed = seed_for(KINDS["zab-sync"], 0, 1, "drops-uncommitted")
    run = json.loads(recording("zab-sync", seed, "drops-uncommitted"))
    assert [*run] == ["services", "view", "events", "now", "speed", "frames", "isOther"]
    assert run["frames"][-1]["board"]["remark"]["text"]["en"].startswith("Kept: ")
    assert "pictures" in json.loads(recording("zookeeper-program", 0, "example-1"))["frames"][0]


@pytest.mark.ci
@pytest.mark.parametrize("name", KINDS)
def test_a_wrong_rules_last_frame_marks_and_names_what_it_breaks(name):
    kind = KINDS[name]
    for seed in range(1, cycle_of(kind, kind.since) - 3, 3):
        frames = json.loads(recording(name, seed, target_of(kind, seed, kind.since).name))["frames"]
        assert frames[0]["setting"]["en"] == "From the question"
        assert frames[1]["setting"]
        assert all("setting" in after for it, after in pairwise(frames) if "finding" in it)
        assert all(len(it.get("sent", ())) == len(it.get("says", ())) for it in frames)
        finding, rows = frames[-1]["finding"], frames[-1].get("board", {"rows": []})["rows"]
        parts = {row["id"] for row in rows} | {f"{row['id']}/{key}" for row in rows for key in row["cells"]}
        parts |= {*re.findall(r'"id": "(.+?)"', json.dumps(frames[-1].get("pictures")))}
        words = finding["text"]["en"].split()
        assert len(words) >= 2
        report_over(5, "words", words)
        assert finding["marks"]
        assert {*finding["marks"]} <= parts
        cells = [
            it
            for frame in frames
            for row in frame.get("board", {}).get("rows", ())
            for it in row["cells"].values()
        ]
        assert all("means" in it for it in cells if it["look"] in ("dashed", "doomed"))


@pytest.mark.parametrize(
    ("protocol", "state", "rule", "outcomes"),
    [
        ("3pc", "w restarted", "abort-in-doubt", ["aborted", "committed", "committed"]),
        ("3pc", "p restarted", "commit-in-doubt", ["committed", "aborted", "aborted"]),
        ("3pc quorum", "w", "abort-in-doubt", ["aborted", "committed", "committed"]),
    ],
)
def test_a_guess_in_3pc_meets_the_opposite_decision(protocol, state, rule, outcomes):
    text = f"{protocol}\nn1: down\nn2: {state}\nn3: w\nn4: w\npartition: n2 | n3 n4"
    last = last_of("commit-recovery", text, rule)
    assert [row.cells["then"].text.en for row in last.rows[1:]] == outcomes


def test_operations_take_effect_in_order_and_within_their_bars():
    for seed in range(6):
        exercise = generate("history", seed)
        for mistake in (
            it for it in exercise.key.mistakes if it.rule != "models-alike"
        ):  # that is sequential
            (picture,) = exercise.staged(mistake.rule).frames[-1].pictures
            bars = sorted((bar for lane in picture.lanes for bar in lane.bars), key=lambda it: it.order)
            assert all(it.start < it.effect < it.end for it in bars)
            assert all(a.effect < b.effect for a, b in pairwise(bars))


@pytest.mark.parametrize("name", WITH_BOARD)
def test_a_question_that_a_class_stored_without_a_board_gets_it(name):
    exercise = generate(name, 4)
    question = msgspec.structs.replace(exercise.question, board=None)
    stored = {"question": question, "key": exercise.key, "given": exercise.record()["given"], "diff": None}
    variant = Variant(zlib.compress(msgspec.json.encode(stored)), 4, exercise.fingerprint)
    assert bytes(encoded(variant, name).question) == msgspec.json.encode(exercise.question)


@pytest.mark.ci
@pytest.mark.parametrize("seed", sampled(range(24), range(6)))
def test_nodes_that_a_caption_calls_waiting_wait_on_its_board(seed):
    exercise = generate("commit-recovery", seed, version=LATEST)
    for run in (PROOF, *(it.rule for it in exercise.key.mistakes)):
        for frame in played(exercise, run):
            said = re.match("(.+?) ?继续持有锁", frame.words.zh if frame.words else "")
            cells = {row.id: row.cells.get("then") for row in frame.board.rows}
            for node in re.findall(r"n\d", said[1]) if said else ():
                assert cells[node], (run, node)
                assert cells[node].text.zh == "等待", (run, node)
