"""Whatever a visitor does in the shop, with or without the rule, the sentences and the picture are true."""

from random import Random

import pytest

from tests.learn.shop.beat_claims import BEATS, NO_FACTS
from tests.learn.shop.ending_claims import ENDINGS
from tests.learn.shop.playing import CHALLENGES, attacks, detours, play, random_attack
from tests.learn.shop.reading import SENTENCES, endings_of, faults_in
from tests.sweeping import for_each, sampled, split

EVERY_ORDER, EVERY_PICTURE = False, True
SWEEPS = [
    # challenge, without the rule, most moves, and whether pictures that look alike are tried only once
    ("shop-close/close", False, 4, EVERY_ORDER),
    ("shop-split/twice", False, 4, EVERY_PICTURE),
    ("shop-split/twice", True, 4, EVERY_PICTURE),
    ("shop-freeze/freeze", False, 10, EVERY_ORDER),
    ("shop-freeze/freeze", True, 10, EVERY_ORDER),
    ("shop-vanish/vanish", False, 10, EVERY_ORDER),
    ("shop-post/twice", False, 5, EVERY_PICTURE),
    ("shop-post/twice", True, 5, EVERY_PICTURE),
    ("shop-post/stall", False, 4, EVERY_PICTURE),
    ("shop-keys/keys", False, 4, EVERY_PICTURE),
    ("shop-price/stale", False, 4, EVERY_ORDER),
    ("shop-price/prevent", False, 3, EVERY_ORDER),
]
RANDOM_ATTACKS, RANDOM_MOVES = 20, 14


def faults_of(challenge, struck, played):
    return [(",".join(it[0]), fault) for it in played for fault in faults_in(challenge, struck, *it)]


def test_every_sentence_has_a_claim_and_every_challenge_a_sweep():
    assert SENTENCES.keys() == BEATS.keys() | NO_FACTS
    assert {it: {*endings_of(it)} for it in CHALLENGES} == {it: {*claims} for it, claims in ENDINGS.items()}
    with_rule = [it for it in CHALLENGES if any("struck" in key for key in ENDINGS[it])]
    assert {it[:2] for it in SWEEPS} == {(it, False) for it in CHALLENGES} | {(it, True) for it in with_rule}


@for_each("part", ["beats", "ending", "scene"])
def test_a_part_of_another_turn_is_found_untrue(part):
    challenge, moves = "shop-vanish/vanish", ["deliver Vote n2", "cut n3"]
    forged = play(challenge, moves) | {part: play(challenge, "deliver Vote n2,cut n2")[part]}
    assert any("False" in it for it in faults_in(challenge, False, moves, play(challenge, moves[:1]), forged))


@pytest.mark.parametrize(("challenge", "struck", "depth", "merges"), sampled(SWEEPS, SWEEPS[-1:]))
def test_all_short_attacks_are_told_truly(challenge, struck, depth, merges):
    assert faults_of(challenge, struck, attacks(challenge, struck, depth, merges)) == []


@pytest.mark.ci
@pytest.mark.parametrize("struck", sampled([False, True], 1))
def test_detours_from_a_solution_that_is_longer_than_the_sweep_are_told_truly(struck):
    assert faults_of("shop-post/twice", struck, detours("shop-post/twice", struck)) == []


@pytest.mark.ci
@pytest.mark.parametrize("seeds", split(range(RANDOM_ATTACKS), 1))
@pytest.mark.parametrize(("challenge", "struck"), [it[:2] for it in SWEEPS])
def test_long_random_attacks_are_told_truly(challenge, struck, seeds):
    for seed in seeds:
        assert (
            faults_of(challenge, struck, random_attack(challenge, struck, RANDOM_MOVES, Random(seed))) == []
        )
