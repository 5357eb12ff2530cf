"""What does this follower keep when it fetches from a new leader?"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from app.learn.practice.dice import Dice
from app.learn.practice.kafka import cutting
from app.learn.practice.kafka.boards import logs_board
from app.learn.practice.kafka.epochs import (
    FOLLOWER,
    LEADER,
    MAX_EPOCH,
    MAX_RECORDS,
    Logs,
    kept,
    to_first_answer,
    to_leaders_length,
    to_watermark,
)
from app.learn.practice.kafka.form import TRUNCATE
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Field, Option, Question, Response, Row, Rows
from app.learn.practice.raft.logs import Log, cell_id, cells_of, find_flaw, log_text
from app.learn.practice.reading import convert
from app.learn.practice.text import plain, say
from app.sim.errors import Refused

MAX_DRAWN_LENGTH = 6
"""The most records that fit side by side on a phone."""


def draw(dice: Dice, difficulty: int) -> Logs:
    """After a shared beginning, each epoch's records reach only one of the two replicas.
    Difficulty 1 has up to two such epochs, 2 up to three and 3 up to four."""
    shared: Log = ()
    epoch = dice.between(0, 1)
    for _ in range(dice.between(0, MAX_DRAWN_LENGTH)):
        epoch += bool(shared) and dice.chance(0.3)
        shared += (epoch,)
    logs = [shared, shared]
    logs[dice.between(0, 1)] += (epoch,) * dice.between(0, 2)
    side = dice.between(0, 1)
    for _ in range(dice.between(1, difficulty + 1)):
        epoch, side = epoch + 1, side ^ dice.chance(0.8)
        logs[side] += (epoch,) * dice.between(1, 2)
    follower, leader = (it[:MAX_DRAWN_LENGTH] for it in logs)
    if len(follower) < 2 or not leader:
        return draw(dice, difficulty)
    return Logs(follower, leader, epoch + (epoch not in leader or dice.chance(0.3)))


def pose(logs: Logs) -> Question:
    cells = [cell_id(FOLLOWER, at + 1) for at in range(len(logs.follower))]
    options = [
        Option(str(at + 1), say("kafka-truncate.option", count=at + 1, offset=at), [it], cells[:at])
        for at, it in enumerate(cells)
    ]
    none = Option("0", say("kafka-truncate.option.none"))
    field = Field("keeps", say("kafka-truncate.field", follower=FOLLOWER), [*options, none])
    rows = [
        Row(plain(name), cells_of(name, log), name, say(f"kafka.{role}"))
        for name, log, role in ((LEADER, logs.leader, "leader"), (FOLLOWER, logs.follower, "follower"))
    ]
    prompt = say(
        f"kafka-truncate.prompt{'.supposed' * (logs.watermark is None)}",
        leader=LEADER,
        follower=FOLLOWER,
        epoch=logs.epoch,
        watermark=to_watermark(logs),
    )
    return Question(prompt, [Rows(rows, say("kafka-truncate.caption"))], [field], logs_board(logs))


def respond(rule: Callable[[Logs], int], logs: Logs) -> Response:
    return {"keeps": [str(rule(logs))]}


def solve(logs: Logs) -> Solution:
    count = kept(logs)
    marks = [cell_id(name, at + 1) for name in (LEADER, FOLLOWER) for at in range(count)]
    return Solution(count, respond(kept, logs), cutting.reasons(logs), marks, partial(cutting.proof, logs))


def read(data: Any) -> Logs:
    logs = convert(data, Logs)
    both = {LEADER: logs.leader, FOLLOWER: logs.follower}
    epochs = (*logs.leader, *logs.follower, logs.epoch)
    if max(map(len, both.values())) > MAX_RECORDS or not all(0 <= it <= MAX_EPOCH for it in epochs):
        raise Refused("practice-kafka-logs", length=MAX_RECORDS, most=MAX_EPOCH)
    if flaw := find_flaw(both):
        epoch = both[flaw.server][flaw.position - 1]
        raise Refused(
            f"practice-kafka-{flaw.rule}", server=flaw.server, offset=flaw.position - 1, epoch=epoch
        )
    if max(epochs) > logs.epoch:
        raise Refused("practice-kafka-epoch", epoch=logs.epoch, later=max(epochs))
    if logs.follower.count(logs.epoch) > logs.leader.count(logs.epoch):
        raise Refused("practice-kafka-ahead", epoch=logs.epoch)
    if not 0 <= (logs.watermark or 0) <= len(logs.follower):
        raise Refused("practice-kafka-watermark", most=len(logs.follower))
    return logs


def format_given(logs: Logs) -> str:
    lines = [f"{LEADER} (leader): {log_text(logs.leader)}", f"{FOLLOWER}: {log_text(logs.follower)}"]
    watermark = [] if logs.watermark is None else [f"high watermark: {logs.watermark}"]
    return "\n".join([*lines, f"leader epoch: {logs.epoch}", *watermark])


def _rule(name: str, rule: Callable[[Logs], int], lesson: str) -> WrongRule[Logs]:
    return WrongRule(name, partial(respond, rule), partial(cutting.refutation, rule), lesson, since=2)


KIND = Kind(
    name="kafka-truncate",
    topic="kafka",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        _rule("watermark", to_watermark, "kafka-epochs#lag"),
        _rule("leaders-length", to_leaders_length, "kafka-epochs#diverge"),
        _rule("first-answer", to_first_answer, "kafka-epochs#same"),
    ),
    read=read,
    form=TRUNCATE,
    format=format_given,
    example="leader: 1 1 1 3\nfollower: 1 1 2\nleader epoch: 3",
    lessons=("kafka-epochs",),
    since=2,
)
