"""Why a follower keeps what it keeps, and the runs that show it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from app.learn.practice.board import spots, told_row
from app.learn.practice.frames import Staged, breaking, showing
from app.learn.practice.kafka.boards import paint_logs
from app.learn.practice.kafka.cluster import cluster_script
from app.learn.practice.kafka.epochs import (
    FOLLOWER,
    LEADER,
    Cut,
    Logs,
    cuts,
    kept,
    to_first_answer,
    to_watermark,
)
from app.learn.practice.runs import Script
from app.learn.practice.text import Text, say

CUTS_TO_WATERMARK, CUTS_ONCE = "kafka-cuts-to-watermark", "kafka-cuts-once"
RESTARTS_AT_WATERMARK = "kafka-restarts-at-watermark"
READY = f"{LEADER}.role == 'leader' and sent('Fetch') == 1"


def _say(key: str, **params: Any) -> Text:
    return say(f"kafka-truncate.{key}", leader=LEADER, follower=FOLLOWER, **params)


def _reason(logs: Logs, cut: Cut) -> Text:
    key = "same" if cut.epoch == cut.asked else "older" if cut.epoch in logs.follower else "neither"
    return _say("why.none" if cut.epoch is None else f"why.{key}", **cut._asdict())


def reasons(logs: Logs) -> list[Text]:
    """Return a sentence for each fetch, up to the one that finds no divergence."""
    count, steps = kept(logs), [_reason(logs, it) for it in cuts(logs)]
    last = _say("why.agrees", asked=logs.follower[count - 1], keeps=count) if count else _say("why.empty")
    return [*steps, last]


def _begin(logs: Logs, isr: list[str], watermark: int, mutant: str = "") -> Script:
    """Begin with the replicas' disks. Only an unclean election leaves a high watermark above a divergence."""
    # With this bug, the leader too cuts to its own when it starts.
    known = len(logs.leader) if mutant == CUTS_TO_WATERMARK else min(watermark, kept(logs))
    initial = {
        LEADER: {"log": [*logs.leader], "checkpoint": known},
        FOLLOWER: {"log": [*logs.follower], "checkpoint": watermark},
    }
    options = {"firstEpoch": logs.epoch, "firstIsr": isr, "uncleanLeaderElection": watermark > kept(logs)}
    script = cluster_script(2, options, mutant, clients=1, initial=initial)
    script.after("0ms", "hold every Fetch * -> *")
    return script


def proof(logs: Logs) -> Staged:
    """Deliver the follower's fetches one by one."""
    script, (*steps, last) = _begin(logs, [LEADER], to_watermark(logs)), reasons(logs)
    script.when(READY)
    for number, (cut, words) in enumerate(zip(cuts(logs), steps, strict=True), start=2):
        script.after("10ms", "deliver Fetch * -> *")
        script.when(f"sent('Fetch') == {number} and len({FOLLOWER}.log) == {cut.keeps}", say=words)
    script.after("10ms", say=last)
    script.after("10ms", "deliver Fetch * -> *")
    script.after("20ms", say=_say("run.same"))
    script.expect(f"{FOLLOWER}.log == {LEADER}.log and rule('truncate') == {len(steps)}")
    return Staged(script.config(), partial(paint_logs, logs, None), setup_steps=2, opening=_say("run.begin"))


def _losing(logs: Logs) -> Staged:
    """Both replicas are in sync and have the record at the follower's high watermark, so it is committed."""
    offset = to_watermark(logs)
    script = _begin(logs, [LEADER, FOLLOWER], offset, RESTARTS_AT_WATERMARK)
    script.when(READY, "drop Fetch * -> *", f"crash {FOLLOWER}")
    script.after("10ms", f"restart {FOLLOWER}", say=_say("run.cuts"))
    script.after("10ms", f"crash {LEADER}", "heal", say=_say("run.crashes"))
    script.when(f"{FOLLOWER}.role == 'leader'", say=_say("run.elected"))
    script.after("10ms", f"restart {LEADER}")
    script.when(f"len({LEADER}.log) == {offset}", say=_say("run.lost", offset=offset))
    script.expect(f"len({FOLLOWER}.log) == {offset}")
    column = str(offset + 1)
    staged = Staged(
        script.config(), partial(paint_logs, logs, told_row(column)), opening=_say("run.told", offset=offset)
    )
    return breaking(
        staged,
        _say("found.lost", offset=offset),
        lambda board: spots(board, lambda key, _: key == column),
        _say("promise.record", offset=offset),
    )


def _diverging(logs: Logs, count: int, asks: bool) -> Staged:
    """Let the follower keep too much, and fetch what lies behind that. One that does not ask the leader cuts
    to its high watermark, so that stands for the wrong rule's length."""
    mutant = CUTS_ONCE if asks else CUTS_TO_WATERMARK
    script, offset = _begin(logs, [LEADER], to_watermark(logs) if asks else count, mutant), kept(logs)
    script.when(READY, *["deliver Fetch * -> *"] * asks)
    script.when(f"sent('Fetch') == {1 + asks}", say=_say("run.keeps", keeps=count))
    script.after("10ms", "deliver Fetch * -> *")
    script.after("20ms", "heal", "deliver Fetch * -> * if any")
    script.after("10ms", f"request c1 produce x at {LEADER}", say=_say("run.appends"))
    script.when(
        f"len({FOLLOWER}.log) == {len(logs.leader) + 1}", say=_say("run.differs", keeps=count, offset=offset)
    )
    script.expect(f"{FOLLOWER}.log[{offset}] != {LEADER}.log[{offset}]")
    staged = Staged(script.config(), partial(paint_logs, logs, None), opening=_say("run.restarts"))
    return breaking(
        staged,
        _say("found.differ"),
        lambda board: spots(board, lambda key, _: offset < int(key) <= count),
        _say("promise.copies"),
    )


def refutation(rule: Callable[[Logs], int], logs: Logs) -> Staged:
    """To cut too much loses a record, and to cut too little leaves two logs."""
    count, right = rule(logs), kept(logs)
    if count < right:
        return replace(_losing(logs), earlier=proof(logs))
    if right < len(logs.leader):
        return replace(_diverging(logs, count, asks=rule is to_first_answer), earlier=proof(logs))
    # A follower that is only ahead of the leader was cut back even before there were epochs.
    found, claim = (_say("keeps", keeps=it) for it in (right, count))
    return showing(proof(logs), found, lambda board: spots(board, lambda key, _: int(key) > right), claim)
