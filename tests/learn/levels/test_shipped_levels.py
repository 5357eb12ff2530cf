"""The levels that come with the program, and what the page shows of them. tests/learn/tasks solves them."""

import re
from collections import Counter
from pathlib import Path

import pytest

from app.learn.levels.checking import check_start
from app.learn.levels.diff import diff_of
from app.learn.levels.frames import comparison_of, position_of
from app.learn.levels.game import replay
from app.learn.levels.shelf import level_files, level_named, levels, shelf_of
from protocols.registry import PROTOCOLS
from tests.sweeping import for_each

NAMES = list(level_files())


def test_there_are_enough_levels_and_a_third_is_not_unsafe():
    found, mistakes = shelf_of()
    verdicts = Counter(level.about.verdict for level in found)
    assert not mistakes
    assert len(found) >= 36
    assert 3 * (verdicts["stalls"] + verdicts["harmless"]) >= len(found)
    assert {level.protocol for level in found} == {
        "raft", "paxos", "2pc", "3pc", "zab", "quorum", "broadcast", "ricart-agrawala", "kafka",
    }  # fmt: skip
    assert len({level.about.place for level in found}) == len(found)


@pytest.mark.ci
@for_each("name", NAMES, sample=9)
def test_the_replay_stops_where_the_protocols_part_and_points_at_a_line(name):
    level = level_named(name)
    check_start(level, Path(name))
    game = replay(level, level.challenge.solution)
    assert not game.board.broken_law() or level.about.verdict == "unsafe"
    runs = comparison_of(game)
    at, changed, correct = runs["at"], runs["changed"], runs["correct"]
    assert at or level.about.verdict == "harmless"
    if at:
        assert [frame["move"] for frame in changed[:at]] == [frame["move"] for frame in correct[:at]]
        assert changed[at : at + 1] != correct[at : at + 1]
    assert any(mark == "!" for hunk in runs["code"] for mark, _ in hunk.lines)
    assert (position_of(game)["loop"] is not None) == (level.about.verdict == "stalls")


@for_each("name", NAMES)
def test_the_diff_is_small(name):
    """A variant that copies a handler must follow it: otherwise the diff shows more than the changed rule."""
    marks = Counter(mark for hunk in diff_of(level_named(name)) for mark, _ in hunk.lines)
    assert 1 <= marks["+"] <= 4 or (not marks["+"] and marks["-"])


@for_each("name", NAMES)
def test_both_languages_say_the_same_names_and_keep_the_verdict_secret(name):
    about = level_named(name).about
    assert len(about.en.hints) == len(about.zh.hints) >= 2
    nodes = [set(re.findall(r"\b[nc]\d\b", words.task, re.ASCII)) for words in (about.en, about.zh)]
    assert nodes[0] == nodes[1]
    asked = f"{name} {about.en.title} {about.en.rule} {about.zh.title} {about.zh.rule}"
    assert not re.search("safe|stall|harmless|安全|停滞|无害", asked)


def test_a_level_of_kafka_tells_nothing_that_zookeeper_does():
    level = level_named("minimum-of-copies")
    frames = position_of(replay(level, level.challenge.solution))["frames"]
    assert {event["service"] for frame in frames for event in frame["events"]} <= {"kafka", "client-kafka"}


def test_every_variant_has_a_level_and_is_no_known_bug():
    variants = {name for protocol in PROTOCOLS.values() for name in protocol.variants}
    assert variants <= {level.mutant for level in levels()}
    assert not variants & {name for protocol in PROTOCOLS.values() for name in protocol.mutants}
