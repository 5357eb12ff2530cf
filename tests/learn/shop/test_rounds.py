"""The rounds of the shop: their endings, and what is true under any attack."""

import re
from itertools import permutations
from random import Random

import pytest

from app.learn.lessons.struck import without_rule
from app.learn.tasks.challenge import judge
from app.sim.errors import Refused
from tests.learn.shop.judge import Truth
from tests.learn.shop.playing import CHALLENGES, game_of, play
from tests.learn.shop.reading import MOST_BEATS, MOST_WORDS, faults_in, keys_of, last_words
from tests.limits import report_over
from tests.sweeping import for_each, sampled

LOCKED = "deliver ClientRequest bob,deliver Prepare n1"
ANNOUNCED = "deliver Vote n2,deliver PreCommit n1"
ANNA_BUYS = "send anna n1,deliver Prepare n1,deliver Accept n1"
BOB_TRIES = "send bob n3,deliver Prepare n3,deliver Accept n3"

ATTEMPTS = [
    ("shop-close/close", "crash n2", None, "Still open"),
    ("shop-close/close", "crash n1,restart n1", None, "All three are back"),
    ("shop-close/close", "crash n2,crash n3", "won", "loss of quorum"),
    ("shop-close/close", "crash n1,crash n2,restart n1", "won", "The shop is open"),
    ("shop-close/close", "crash n1,crash n2,crash n3", "won", "All three are down"),
    ("shop-close/close", "crash n1,crash n2,crash n3,restart n2,restart n3", "won", "The shop is open"),
    ("shop-close/close", "crash n1,crash n2,restart n1,crash n3", "won", "loss of quorum"),
    ("shop-split/twice", "send anna n1,send bob n5", "missed", "One leader has both"),
    ("shop-split/twice", "cut n1,send anna n1,send bob n3", "held", "Two leaders"),
    ("shop-split/twice", "cut n1 n2,send anna n1,send bob n2", "missed", "Both wait"),
    ("shop-split/twice", "cut n2 n3 n4,send anna n3,send bob n5", "held", "Two leaders"),
    ("shop-split/twice", "cut n1 n2,send anna n1,send bob n4,heal", "held", "overwritten"),
    ("shop-freeze/freeze", "crash n1", "missed", "Too early"),
    ("shop-freeze/freeze", "deliver ClientRequest bob,crash n2", "missed", "was called off"),
    ("shop-freeze/freeze", f"{LOCKED},deliver Vote n2,crash n1", "won", "blocking"),
    ("shop-freeze/freeze", "deliver ClientRequest bob,crash n1", "missed", "Too early"),
    ("shop-freeze/freeze", f"{LOCKED},deliver Vote n2,deliver Commit n1", "missed", "went through"),
    ("shop-freeze/freeze", f"{LOCKED},deliver Vote n2,cut n3", "missed", "Only one account"),
    ("shop-freeze/freeze", f"{LOCKED},cut n1", "won", "blocking"),
    ("shop-vanish/vanish", "crash n1", "missed", "both aborted"),
    (
        "shop-vanish/vanish",
        "deliver Vote n2,deliver PreCommit n1,crash n1",
        "missed",
        "Both accounts committed",
    ),
    ("shop-vanish/vanish", "deliver Vote n2,crash n3", "missed", "crashed server"),
    ("shop-vanish/vanish", "deliver Vote n2,cut n2", "won", "Free money"),
    ("shop-post/twice", f"{ANNA_BUYS},deliver Chosen n1,send bob n3", "missed", "“Sold” letter"),
    ("shop-post/twice", f"cut n3,{ANNA_BUYS},deliver Chosen n1,cut n1,{BOB_TRIES}", "held", None),
    ("shop-post/twice", f"cut n3,{ANNA_BUYS},cut n1,{BOB_TRIES}", "held", "Any two majorities"),
    ("shop-post/stall", "deliver Prepare n3", None, "the other order too"),
    ("shop-post/stall", "deliver Prepare n3,deliver Accept n3", "missed", "completed the sale"),
    ("shop-post/stall", "deliver Prepare n3,deliver Prepare n1,deliver Accept n1", "won", "livelock is over"),
    ("shop-keys/keys", "pause anna", None, "How long"),
    ("shop-keys/keys", "pause anna,resume anna,wait", None, None),
    ("shop-keys/keys", "crash n3,wait", None, "keeps it"),
    ("shop-keys/keys", "crash anna,wait", "missed", "died with her"),
    ("shop-keys/keys", "pause bob,wait", "missed", "out of the line"),
    ("shop-keys/keys", "pause anna,wait", None, "Two keys!"),
    ("shop-keys/keys", "pause anna,wait,pause bob,resume anna", "missed", "has found out"),
    ("shop-keys/keys", "pause anna,wait,crash n1,resume anna", "won", "Two sellers"),
    ("shop-keys/keys", "crash n2,pause anna,wait,resume anna,restart n2", "won", "One key again"),
    ("shop-price/stale", "send bob n1", "missed", "still the right price"),
    ("shop-price/stale", "send anna n1", "missed", "All three"),
    ("shop-price/stale", "cut n3,send anna n3", None, "failed"),
    ("shop-price/stale", "cut n3,send anna n3,send bob n3", "missed", "not undone"),
    ("shop-price/stale", "cut n3,send anna n3,send bob n1", "missed", "never confirmed"),
    ("shop-price/stale", "cut n1,send anna n2,send bob n3", "missed", "Undo, and find the one"),
    ("shop-price/stale", "cut n1,send anna n2,heal,send bob n1", "won", "stale read"),
    ("shop-price/prevent", "send bob n3", "missed", "old price again"),
    ("shop-price/prevent", "send bob n2", "missed", "luck"),
    ("shop-price/prevent", "press three,send bob n2", "missed", "without a price"),
]


@pytest.mark.parametrize("challenge", CHALLENGES)
def test_the_solution_solves_it_and_its_journal_counts(challenge):
    moves = game_of(challenge).rules.solution
    assert play(challenge, moves[:-1])["ending"] is None
    turn = play(challenge, moves)
    assert turn["ending"].kind in ("won", "held")
    assert turn["ending"].stamp
    verdict = judge(None, *challenge.split("/"), turn["journal"]["commands"], turn["journal"]["seq"])
    assert verdict.reached
    assert verdict.problem is None


@pytest.mark.parametrize(("challenge", "moves", "kind", "words"), ATTEMPTS)
def test_sensible_attempts_end_differently(challenge, moves, kind, words):
    turn = play(challenge, moves)
    assert (turn["ending"] and turn["ending"].kind) == kind
    said = turn["ending"].words if turn["ending"] else turn["remark"]
    assert words is None or words in said["en"]


UNPLANNED = [
    ("shop-freeze/freeze", False, f"{LOCKED},crash n2", "missed", "crash.unsent"),
    ("shop-split/twice", False, "cut n1,send anna n1,send bob n3", "held", "done"),
    ("shop-split/twice", True, "cut n1,send anna n1,send bob n3", "broken", "shop.struck.twice"),
    ("shop-split/twice", False, "send anna n1,cut n1 n2,send bob n3", "missed", "remarks.early"),
    ("shop-split/twice", False, "cut n2 n3,cut n1 n2", None, "deposed.outdated"),
    ("shop-split/twice", False, "cut n1,send anna n1,cut n1 n2,send bob n3", "held", "shop.solved.deposed"),
    ("shop-split/twice", False, "cut n1 n2,send anna n1,cut n1", None, "sale.majority"),
    ("shop-freeze/freeze", True, f"{LOCKED},deliver Vote n2,crash n3", "missed", "shop.struck.undecided"),
    ("shop-freeze/freeze", True, f"{LOCKED},deliver Vote n2,cut n1", "broken", "shop.struck.undone"),
    ("shop-freeze/freeze", False, f"{LOCKED} to n3,crash n1", "missed", "remarks.half"),
    ("shop-vanish/vanish", False, "deliver Vote n2,cut n1", "won", "shop.solved.unpaid"),
    ("shop-vanish/vanish", False, "deliver Vote n2,cut n3", "won", "shop.solved.cut"),
    ("shop-vanish/vanish", False, "deliver Vote n2,deliver PreCommit n1 to n2,crash n1", "won", "done"),
    ("shop-vanish/vanish", False, f"{ANNOUNCED} to n3,crash n1", "won", "shop.solved.crashed"),
    ("shop-vanish/vanish", False, "crash n1,restart n1", "missed", "coins.unanswered"),
    ("shop-freeze/freeze", False, f"{LOCKED},crash n1,restart n1", "won", "coins.unanswered"),
    ("shop-freeze/freeze", False, f"{LOCKED},deliver Vote n2,crash n1,restart n1", "won", "coins.unanswered"),
    ("shop-post/twice", False, f"send bob n1,{ANNA_BUYS}", "missed", "remarks.same"),
    (
        "shop-post/twice",
        False,
        "send anna n1,send bob n3,deliver Prepare n3,deliver Prepare n1",
        None,
        "remarks.stalled",
    ),
    ("shop-post/stall", False, "deliver Prepare n3 to n1", None, "post.overtaken"),
    ("shop-keys/keys", False, "pause anna,wait,crash n1,crash n2", None, "remarks.unaware"),
    ("shop-keys/keys", False, "pause anna,wait,resume anna,cure", "won", "key.fenced"),
]


@pytest.mark.parametrize(("challenge", "struck", "moves", "kind", "key"), UNPLANNED)
def test_an_unplanned_attempt_gets_the_true_answer(challenge, struck, moves, kind, key):
    moves = moves.split(",")
    before, turn = (play(challenge, it, struck=struck) for it in (moves[:-1], moves))
    said = [*(it.words for it in turn["beats"]), last_words(turn)]
    assert (turn["ending"] and turn["ending"].kind) == kind
    assert any(key in keys_of(challenge, it) for it in said if it)
    assert [*faults_in(challenge, struck, moves, before, turn)] == []


def test_a_letter_to_one_server_goes_on_waiting_for_the_other():
    scene = play("shop-vanish/vanish", "deliver Vote n2,deliver PreCommit n1 to n3,deliver Ack n3")["scene"]
    assert [(it.id, it.dsts) for it in scene.letters] == [("PreCommit n1", ("n2",))]
    assert [bool(it.slips) for it in scene.servers] == [True, False, True]


def test_the_cure_follows_only_the_win_and_keeps_its_proof():
    moves = ["pause anna", "wait", "resume anna", "cure"]
    asleep, won, cured = (play("shop-keys/keys", moves[:count]) for count in (2, 3, 4))
    assert "cure" not in asleep["offers"]
    assert (cured["journal"], cured["offers"]) == (won["journal"], [])


def test_a_server_whose_number_is_too_low_tries_again():
    hidden = "cut n1,send anna n3,deliver Prepare n3,deliver Accept n3,heal,send bob n1,deliver Prepare n1"
    assert "asks again" in play("shop-post/twice", hidden)["beats"][-1].words["en"]
    assert play("shop-post/twice", f"{hidden},deliver Prepare n1,deliver Accept n1")["ending"].kind == "held"


def test_a_server_that_is_cut_off_is_said_to_need_the_cut_mended():
    [beat] = play("shop-post/twice", "cut n3,send bob n3,deliver Prepare n3")["beats"]
    assert "repair the cut" in beat.words["en"]


def test_the_replay_tells_only_what_differs():
    turn = play("shop-split/twice", "cut n1 n2,send anna n1,send bob n4", struck=True, whole=True)
    assert [beat.words["en"] for beat in turn["beats"]] == [
        "The same attack, without the rule.",
        "n1 answers Anna without waiting for a majority.",
        "Anna gets the bicycle.",
        "n3 answers Bob without waiting for a majority.",
        "Bob gets a receipt, but no bicycle.",
    ]
    assert turn["beats"][0].waves[0].scene.sides
    assert turn["beats"][-1].waves[-1].scene == turn["scene"]


def test_a_letter_shows_its_rank_and_whether_it_can_still_be_accepted():
    def letters(moves):
        return {it.id: (it.rank, it.is_outranked) for it in play("shop-post/stall", moves)["scene"].letters}

    assert letters("deliver Prepare n3") == {"Accept n3": (2, False), "Prepare n1": (3, False)}
    assert letters("deliver Prepare n3,deliver Prepare n1")["Accept n3"] == (2, True)


@for_each("first, second", permutations(("n1", "n2", "n3"), 2))
def test_one_buyer_has_odd_numbers_and_the_other_even_ones_that_never_change(first, second):
    def numbers(*moves):
        return {it.owner: it.rank for it in play("shop-post/twice", [*moves])["scene"].letters}

    alone, both = numbers(f"send anna {first}"), numbers(f"send anna {first}", f"send bob {second}")
    assert both == alone | {"bob": alone["anna"] + (1 if second > first else -1)}
    assert both["bob"] > 0


def test_a_letter_belongs_to_the_buyer_whom_it_names():
    letters = play("shop-post/twice", f"{ANNA_BUYS},send bob n3,deliver Prepare n3")["scene"].letters
    assert [it.owner for it in letters if it.id == "Accept n3"] == ["anna"]


def test_messages_that_arrive_together_are_one_letter():
    assert [it.srcs for it in play("shop-freeze/freeze", LOCKED)["scene"].letters] == [("n2", "n3")]


def test_nothing_is_remarked_while_the_decision_is_on_its_way():
    turn = play("shop-freeze/freeze", f"{LOCKED},deliver Vote n2")
    assert (turn["ending"], turn["remark"]) == (None, None)


def test_a_reader_is_shown_with_those_who_answered():
    alone, both = (
        play("shop-price/prevent", f"{it}send bob n3")["scene"].people[1] for it in ("", "press two,")
    )
    assert (alone.heard, alone.is_wronged) == (("n3",), True)
    assert (sorted(both.heard), both.is_wronged) == (["n2", "n3"], False)


def test_an_attack_that_has_not_tested_the_rule_gets_no_marks():
    journal = play("shop-split/twice", "send anna n1,send bob n5")["journal"]
    with pytest.raises(Refused) as refused:
        judge(None, "shop-split", "twice", journal["commands"], journal["seq"])
    assert refused.value.code == "challenge-unmet"


def test_without_its_rule_the_money_thaws_and_a_cut_makes_it_vanish():
    thawed = play("shop-freeze/freeze", f"{LOCKED},crash n1", struck=True)
    assert [(it.balance, it.is_locked) for it in thawed["scene"].accounts] == [(1000, False)] * 2
    assert thawed["ending"].kind == "missed"
    vanished = play("shop-freeze/freeze", f"{LOCKED},deliver Vote n2,cut n3", struck=True)
    assert (vanished["scene"].missing, vanished["ending"].kind) == (400, "broken")


def test_the_first_hint_is_a_question():
    for challenge in CHALLENGES:
        game = game_of(challenge)
        assert game.lesson.texts["en"].step[game.step.id].challenge.hints[0].endswith("?")


def test_ordinary_business_ends_as_it_began():
    turn = play("shop-close/close", [])
    assert len(turn["beats"]) == len(turn["scene"].people)
    assert turn["beats"][-1].waves[-1].scene.people == turn["opening"].people


def random_moves(challenge, rng):
    game, moves = game_of(challenge), []
    while len(moves) < 12 and (offers := game.offers()):
        verb = rng.choice(sorted({move.split()[0] for move in offers}))
        move = rng.choice([it for it in offers if it.split()[0] == verb])
        if move == "cut":
            move = f"cut {' '.join(rng.sample(game.view.servers, rng.randint(1, 2)))}"
        if game.is_offered(move):
            was_met = game.watch.reached
            game.play(move)
            if game.watch.reached and not was_met and not game.watch.refused:
                assert game.is_true(game.challenge.goal), f"won only for a moment: {moves}, {move}"
            moves.append(move)
    return moves


@pytest.mark.parametrize("seed", sampled(range(8), 2))
@pytest.mark.parametrize("challenge", CHALLENGES)
def test_under_any_attack_the_picture_is_true_and_the_story_is_short(challenge, seed):
    rng, game = Random(f"{challenge} {seed}"), game_of(challenge)
    moves = random_moves(challenge, rng)
    for count in {rng.randint(1, len(moves)), len(moves)}:
        turn = play(challenge, moves[:count])
        assert Truth(game.lesson.config, turn["journal"]).untrue_in(turn["scene"]) == [], moves[:count]
        assert 1 <= len(turn["beats"]) <= MOST_BEATS, moves[:count]
        assert turn["beats"][-1].waves[-1].scene == turn["scene"]
        for beat in turn["beats"]:
            assert not re.search(r"[{}]|shop\.say", " ".join(beat.words.values()))
            report_over(MOST_WORDS, "words", beat.words["en"].split())
        assert turn["ending"] or turn["offers"], moves[:count]
    if game.rules.mutant:
        struck = play(challenge, moves, struck=True)
        config = without_rule(game.lesson.config, game.rules.mutant)
        assert Truth(config, struck["journal"]).untrue_in(struck["scene"]) == [], moves
        if game.challenge.refused and turn["ending"]:
            is_broken = struck["ending"] is not None and struck["ending"].kind == "broken"
            assert (turn["ending"].kind == "held") == is_broken, moves


def test_orders_that_have_waited_are_confirmed_once():
    challenge, moves = "shop-close/close", ["crash n2", "crash n3", "restart n2"]
    before, turn = play(challenge, moves[:-1]), play(challenge, moves)
    assert ["parcel.resumed"] in [keys_of(challenge, it.words) for it in turn["beats"]]
    assert [*faults_in(challenge, False, moves, before, turn)] == []


def test_a_commit_without_every_reply_has_its_reason():
    turn = play("shop-vanish/vanish", ["deliver Vote n2", "cut n3"])
    assert ["coins.acks-missing"] in [keys_of("shop-vanish/vanish", it.words) for it in turn["beats"]]


@pytest.mark.parametrize(
    ("challenge", "letters", "reason"),
    [
        ("shop-freeze/freeze", ["ClientRequest bob", "Prepare n1"], "coins.no-information"),
        ("shop-vanish/vanish", ["Vote n2"], "coins.adopts.abort"),
        ("shop-vanish/vanish", ["Vote n2", "PreCommit n1"], "coins.adopts.commit"),
    ],
)
def test_a_restarted_coordinator_has_its_reason(challenge, letters, reason):
    moves = [*(f"deliver {it}" for it in letters), "crash n1", "restart n1"]
    before, turn = play(challenge, moves[:-1]), play(challenge, moves)
    assert [reason] in [keys_of(challenge, it.words) for it in turn["beats"]]
    assert [*faults_in(challenge, False, moves, before, turn)] == []
