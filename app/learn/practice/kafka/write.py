"""Is this write acknowledged, is it visible, who leads after the leader's crash, and does it survive?"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from msgspec.structs import asdict

from app.learn.practice.dice import Dice
from app.learn.practice.kafka import partition as kafka
from app.learn.practice.kafka import writing
from app.learn.practice.kafka.boards import partition_board
from app.learn.practice.kafka.form import WRITE
from app.learn.practice.kafka.partition import MAX_REPLICAS, NO_LEADER, Fate, Partition, Rules, State, fate_of
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Card, Cards, Field, Option, Question, Response
from app.learn.practice.reading import convert
from app.learn.practice.text import Text, plain, say
from app.sim.errors import Refused


def draw(dice: Dice, difficulty: int) -> Partition:
    """Difficulty 2 adds unclean elections and replicas that are down, and 3 five replicas and power loss."""
    size = dice.between(3, 5 if difficulty == 3 else 4)
    behind: list[State] = ["out", "down" if difficulty > 1 else "out"]
    in_sync: list[State] = ["fetches", "fetches", "slow"]
    share = dice.choice((0.3, 0.7, 0.9))
    followers = [dice.choice(in_sync if dice.chance(share) else behind) for _ in range(size - 1)]
    return Partition(
        tuple(dice.shuffled(["leader", *followers])),
        "1" if dice.chance(0.3) else "all",
        dice.choice((1, 2, 2, 3)),
        unclean=difficulty > 1 and dice.chance(0.3),
        power=difficulty == 3 and dice.chance(0.4),
    )


def _say(key: str, **params: Any) -> Text:
    return say(f"kafka-write.{key}", **params)


def _options(field: str, *ids: str) -> list[Option]:
    return [Option(it, _say(f"{field}.{it}")) for it in ids]


def pose(partition: Partition) -> Question:
    leaders = [Option(it, plain(it)) for it in partition.survivors] + _options("leader", NO_LEADER)
    silence = "none" if partition.acks == "0" else "timeout"
    options = {
        "reply": [*_options("reply", "acknowledged", "refused"), Option("none", _say(f"reply.{silence}"))],
        "visible": _options("visible", "yes", "no"),
        "leader": leaders,
        "kept": _options("kept", "yes", "no"),
    }
    fields = [Field(name, _say(name, leader=partition.leader), it) for name, it in options.items()]
    cards = [
        Card(plain(f"n{at}"), lines=[_say(f"card.{it}")], id=f"n{at}")
        for at, it in enumerate(partition.replicas, start=1)
    ]
    prompt = _say(
        "prompt",
        acks=partition.acks,
        minimum=partition.minimum,
        unclean=_say("on" if partition.unclean else "off"),
        crash=_say("power" if partition.power else "crash", leader=partition.leader),
    )
    return Question(prompt, [Cards(cards)], fields, partition_board(partition))


def respond(rule: Callable[[Partition], Fate], partition: Partition) -> Response:
    fate = asdict(rule(partition))
    return {name: [{True: "yes", False: "no"}.get(it, it)] for name, it in fate.items()}


def solve(partition: Partition) -> Solution:
    steps = [*writing.reasons(partition).values()]
    answer, response = asdict(fate_of(partition)), respond(fate_of, partition)
    return Solution(answer, response, steps, partition.isr, partial(writing.proof, partition))


def read(data: Any) -> Partition:
    partition = convert(data, Partition)
    if not 2 <= len(partition.replicas) <= MAX_REPLICAS or not 1 <= partition.minimum <= MAX_REPLICAS:
        raise Refused("practice-kafka-size", most=MAX_REPLICAS)
    if len(partition.those("leader")) != 1:
        raise Refused("practice-kafka-leader")
    return partition


def format_given(partition: Partition) -> str:
    lines = [f"n{at}: {it}" for at, it in enumerate(partition.replicas, start=1)]
    lines += [f"acks={partition.acks}", f"min.insync.replicas={partition.minimum}"]
    return "\n".join(lines + ["unclean election"] * partition.unclean + ["power loss"] * partition.power)


def _rule(name: str, rule: Callable[[Partition], Fate], lesson: str) -> WrongRule[Partition]:
    return WrongRule(name, partial(respond, rule), partial(writing.refutation, rule), lesson, since=2)


KIND = Kind(
    name="kafka-write",
    topic="kafka",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _rule("minimum", Rules(copies=lambda it: min(it.minimum, len(it.replicas))), "kafka-acks#slow"),
        _rule("majority", Rules(copies=lambda it: len(it.replicas) // 2 + 1), "kafka-acks#quorum"),
        _rule("every-replica", Rules(copies=lambda it: len(it.replicas)), "kafka-acks#shrink"),
        _rule("refuses-any", Rules(refuses=lambda it: it.is_short), "kafka-acks#refuse"),
        _rule("live-majority", Rules(elects=kafka.by_live_majority), "kafka-unclean#crash"),
        _rule("longest-log", Rules(elects=kafka.longest_log), "kafka-leader#crash"),
        _rule("reads-to-end", kafka.reads_to_end, "kafka-leader#early"),
        _rule("error-means-lost", kafka.error_means_lost, "kafka-acks#back"),
    ),
    read=read,
    form=WRITE,
    format=format_given,
    example="n1: leader\nn2: fetches\nn3: out\nacks=all\nmin.insync.replicas=2",
    lessons=("kafka-acks", "kafka-leader", "kafka-unclean"),
    since=2,
)
