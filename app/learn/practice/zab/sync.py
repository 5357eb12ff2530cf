"""What does each follower get from a new leader, and which writes survive?"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from functools import partial
from itertools import pairwise
from typing import Any

from msgspec.structs import replace

from app.learn.practice.board import Board, spots, told_row, word
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Run, Staged, breaking
from app.learn.practice.kind import Kind, Solution, WrongRule
from app.learn.practice.question import Cell, Field, Option, Question, Response, Row, Rows
from app.learn.practice.reading import convert
from app.learn.practice.runs import Script, shipped
from app.learn.practice.text import Text, plain, say
from app.learn.practice.zab.boards import (
    between_views,
    cell_id,
    committing,
    diverging,
    paint_recovery,
    recovery_board,
    unanswered,
)
from app.learn.practice.zab.disks import (
    MAX_LOG_LENGTH,
    MAX_NUMBER,
    MAX_SERVERS,
    OPTIONS,
    Log,
    Zxid,
    draw_disks,
    names,
    serving,
    switch_off,
    zxid_text,
)
from app.learn.practice.zab.form import SYNC
from app.learn.practice.zab.synchronisation import (
    Recovery,
    Synced,
    drops_uncommitted,
    keeps_everything,
    plan,
    synced,
)
from app.sim.errors import Refused

MAX_DRAWN_LENGTH = 6
"""So many zxids fit side by side on a phone."""


def draw(dice: Dice, difficulty: int) -> Recovery:
    """Difficulty 1 has three servers, 2 has five and a short window, and 3 has two epochs. Books and
    ZooKeeper differ on a follower that would be truncated across epochs, so no question has one."""
    size = 3 if difficulty == 1 else 5
    while True:
        logs, epochs, committed = draw_disks(dice, size, 2 if difficulty == 3 else 1)
        late = tuple(sorted(dice.sample(range(1, size + 1), dice.between(1, size // 2))))
        window = 500 if difficulty == 1 else dice.between(2, 4)
        recovery = Recovery(tuple(logs), dice.choice(committed[-3:]), late, window)
        if (
            epochs == [log[-1][0] for log in logs]
            and max(map(len, logs)) <= MAX_DRAWN_LENGTH
            and len(recovery.doubtful) >= 2
            and all(plan(recovery.history, window, log).rule != "other-epoch" for log in logs)
        ):
            return recovery


def row(recovery: Recovery, sid: int) -> Row:
    """Draw committed transactions in grey, and the others in the colour of their epoch."""
    cells = [
        Cell(zxid_text(zxid), cell_id(sid, zxid), 0 if zxid in recovery.certain else zxid[0])
        for zxid in recovery.logs[sid - 1]
    ]
    note = "leader" if sid == recovery.leader else "late" if sid in recovery.late else ""
    return Row(plain(f"n{sid}"), cells, note=say(f"zab-sync.{note}") if note else None)


def pose(recovery: Recovery) -> Question:
    logs = dict(enumerate(recovery.logs, start=1))
    writes = [
        Option(
            zxid_text(zxid), plain(zxid_text(zxid)), [cell_id(sid, zxid) for sid in logs if zxid in logs[sid]]
        )
        for zxid in recovery.doubtful
    ]
    label, subject = say("zab-sync.survive"), say("zab-sync.subject")
    fields = (
        [Field("survive", label, writes, multiple=True, offers_none=True, subject=subject)] if writes else []
    )
    modes = [Option(mode, plain(mode)) for mode in ("DIFF", "TRUNC", "SNAP")]
    fields += [Field(name, say("zab-sync.gets", server=name), modes) for name in names(recovery.followers)]
    caption = "caption" if recovery.certain else "caption-none"
    picture = Rows(
        [row(recovery, sid) for sid in (recovery.leader, *recovery.followers)],
        say(f"zab-sync.{caption}", zxid=zxid_text(recovery.committed)),
    )
    prompt = say("zab-sync.prompt", leader=f"n{recovery.leader}", window=recovery.window)
    return Question(prompt, [picture], fields, recovery_board(recovery))


def respond(rule: Callable[[Recovery], Synced], recovery: Recovery) -> Response:
    result = rule(recovery)
    survive = {"survive": list(map(zxid_text, result.survive))} if recovery.doubtful else {}
    return survive | {name: [mode] for name, mode in result.modes.items()}


def explain(recovery: Recovery, sid: int) -> Text:
    log, history = recovery.logs[sid - 1], recovery.history
    return say(
        f"zab-sync.why.{plan(history, recovery.window, log).rule}",
        server=f"n{sid}",
        last=zxid_text(log[-1] if log else (0, 0)),
        oldest=zxid_text(history[-recovery.window :][0]),
        missing=[zxid_text(zxid) for zxid in history if zxid not in log],
        extra=[zxid_text(zxid) for zxid in log if zxid not in history],
    )


def survivors(recovery: Recovery) -> Text:
    lost = [zxid_text(zxid) for zxid in recovery.doubtful if zxid not in recovery.history]
    leader, last = f"n{recovery.leader}", zxid_text(recovery.history[-1])
    return say(f"zab-sync.why.{'lost' if lost else 'kept'}", leader=leader, last=last, lost=lost)


def solve(recovery: Recovery) -> Solution:
    result = synced(recovery)
    answer = {
        "leader": f"n{recovery.leader}",
        "modes": result.modes,
        "survive": [list(it) for it in result.survive],
    }
    steps = [survivors(recovery), *(explain(recovery, sid) for sid in recovery.followers)]
    marks = [cell_id(sid, log[-1]) for sid, log in enumerate(recovery.logs, start=1) if log]
    return Solution(answer, respond(synced, recovery), steps, marks, partial(proof, recovery))


def _script(recovery: Recovery, mutant: str = "") -> Script:
    """Begin with the servers' disks, and take the late ones out."""
    epochs = [log[-1][0] if log else 0 for log in recovery.logs]
    initial: dict[str, dict[str, Any]] = {
        f"n{sid}": {"acceptedEpoch": max(epochs), "currentEpoch": epoch, "log": list(map(zxid_text, log))}
        for sid, (epoch, log) in enumerate(zip(epochs, recovery.logs, strict=True), start=1)
    }
    leader, keys = f"n{recovery.leader}", {"mutant": mutant} if mutant else {}
    if mutant:
        # After a restart, a server knows only its snapshot to be committed.
        initial[leader]["snapshot"] = {"zxid": zxid_text(recovery.committed)}
        del initial[leader]["log"][: len(recovery.certain)]
    options = OPTIONS | {"committedLog": recovery.window, "snapshotSizeFactor": 0}
    script = Script("zab", nodes=len(epochs), clients=0, initial=initial, options=options, **keys)
    script.after("0ms", *switch_off(recovery.late), say=say("zab-sync.run.begin", leader=leader))
    return script


def proof(recovery: Recovery) -> Staged:
    """Elect the leader, let the late servers come back one by one, and say what each follower gets."""
    script, leader, modes = _script(recovery), f"n{recovery.leader}", synced(recovery).modes
    for sid in sorted(recovery.followers, key=lambda sid: sid in recovery.late):
        if sid in recovery.late:
            script.when(f"leader == '{leader}'", f"restart n{sid}")
        script.when(
            f"delivered('{modes[f'n{sid}'].title()}', '{leader}', 'n{sid}') == 1", say=explain(recovery, sid)
        )
        script.after("70ms")
    script.when(serving([recovery.leader, *recovery.followers]), say=survivors(recovery))
    script.expect(f"all(n.data.z == '{zxid_text(recovery.history[-1])}' for n in nodes)")
    opening = say("zab-sync.run.elected", leader=leader)
    return Staged(script.config(), partial(paint_recovery, recovery, recovery.history, None), opening=opening)


def _copies(zxid: Zxid, board: Board) -> list[str]:
    return spots(board, lambda _, cell: zxid_text(zxid) in (cell.text, cell.sub))


def _keep_unanswered(recovery: Recovery) -> Run:
    """Show that the log goes only from the leader to its followers, and then why they must cut the rest."""
    return dataclasses.replace(
        proof(recovery),
        other=shipped("zab-diff-for-trunc")(recovery),
        prelude=unanswered(recovery),
        setting=word("setting.really"),
        ending=lambda _: diverging(recovery),
    )


def _on_a_majority(recovery: Recovery) -> tuple[Recovery, Zxid]:
    """Return a doubtful write of the leader that a majority has, so that the old leader can have committed
    it. If there is none, more servers get the first one. Those that would then win the election are late,
    and so are the question's late ones, if that leaves a majority."""
    doubtful, size = synced(recovery).survive, len(recovery.logs)
    for zxid in reversed(doubtful):
        if 2 * sum(zxid in log for log in recovery.logs) > size:
            return recovery, zxid
    zxid = doubtful[0]
    holders = [sid for sid, log in enumerate(recovery.logs, start=1) if zxid in log]
    lacking = sorted({*recovery.followers} - {*holders}, key=lambda sid: (sid not in recovery.late, sid))
    added = lacking[: size // 2 + 1 - len(holders)]
    prefix = recovery.history[: recovery.history.index(zxid) + 1]
    logs = tuple(prefix if sid in added else log for sid, log in enumerate(recovery.logs, start=1))
    rivals = [
        sid
        for sid, log in enumerate(logs, start=1)
        if (log[-1:], sid) > (recovery.history[-1:], recovery.leader)
    ]
    late = sorted({*rivals, *recovery.late})
    return replace(recovery, logs=logs, late=tuple(late if 2 * len(late) < size else rivals)), zxid


def _drop_acknowledged(asked: Recovery) -> Run:
    """Let the leader drop what it does not know to be committed, and with it a write that was."""
    recovery, zxid = _on_a_majority(asked)
    if 2 * len(recovery.late) >= len(recovery.logs):
        return shipped("zab-drops-uncommitted")(asked)
    script, leader, text = _script(recovery, "zab-drops-uncommitted"), f"n{recovery.leader}", zxid_text(zxid)
    script.when(f"{leader}.phase == 'synchronization'", say=say("zab-sync.run.drops", leader=leader))
    script.when(f"leader == '{leader}'", *(f"restart {name}" for name in names(recovery.late)))
    script.when(serving([recovery.leader, *recovery.followers]), say=say("zab-sync.run.lost", zxid=text))
    script.expect(f"all(len(n.log) <= {len(recovery.certain)} for n in nodes)")
    painter = partial(
        paint_recovery, recovery, recovery.certain, told_row(str(recovery.history.index(zxid) + 1))
    )
    earlier = word("setting.earlier" if recovery is asked else "setting.elsewhere")
    staged = Staged(
        script.config(),
        painter,
        opening=say("zab-sync.run.unaware", zxid=text, leader=leader),
        setting=None if recovery is asked else word("setting.wrong-elsewhere"),
        prelude=between_views(asked, recovery, committing(recovery, zxid, earlier)),
    )
    return breaking(
        staged, word("found.dropped", zxid=text), partial(_copies, zxid), word("promise.write", zxid=text)
    )


# --- questions from outside ---------------------------------------------------------------------------------


def read(data: Any) -> Recovery:
    recovery = convert(data, Recovery)
    size = len(recovery.logs)
    if not 2 <= size <= MAX_SERVERS or max(map(len, recovery.logs)) > MAX_LOG_LENGTH:
        raise Refused("practice-sync-size", servers=MAX_SERVERS, length=MAX_LOG_LENGTH)
    check_logs(recovery.logs)
    late = set(recovery.late)
    if not late <= set(range(1, size + 1)) or len(late) < len(recovery.late) or 2 * len(late) >= size:
        raise Refused("practice-sync-late")
    if not 1 <= recovery.window <= MAX_NUMBER:
        raise Refused("practice-sync-window", most=MAX_NUMBER)
    if not recovery.history:
        raise Refused("practice-sync-empty")
    history = recovery.history
    for sid, log in enumerate(recovery.logs, start=1):
        if log[-1:] > history[-1:] and log[: len(history)] != history:
            raise Refused("practice-sync-epoch", server=f"n{sid}", epoch=log[-1][0])
    committed = recovery.committed
    is_kept = 2 * sum(committed in log for log in recovery.logs) > size and committed in recovery.history
    if committed != (0, 0) and not is_kept:
        raise Refused("practice-sync-committed", zxid=zxid_text(committed))
    return recovery


def check_logs(logs: tuple[Log, ...]) -> None:
    """Refuse gaps, and two logs that have the same transaction after different ones."""
    seen: dict[Zxid, tuple[int, Zxid]] = {}
    for sid, log in enumerate(logs, start=1):
        for before, zxid in pairwise([(0, 0), *log]):
            follows = zxid == (before[0], before[1] + 1) or (zxid[0] > before[0] and zxid[1] == 1)
            if not follows or not 1 <= zxid[0] <= MAX_NUMBER:
                raise Refused("practice-sync-gap", server=f"n{sid}", zxid=zxid_text(zxid))
            other, theirs = seen.setdefault(zxid, (sid, before))
            if theirs != before:
                raise Refused(
                    "practice-sync-differ", server=f"n{sid}", other=f"n{other}", zxid=zxid_text(zxid)
                )


def format_given(recovery: Recovery) -> str:
    lines = [
        f"n{sid}: {' '.join(map(zxid_text, log)) or '-'}" for sid, log in enumerate(recovery.logs, start=1)
    ]
    lines += [f"committed: {zxid_text(recovery.committed)}", f"window: {recovery.window}"]
    return "\n".join(lines + ([f"late: {' '.join(names(recovery.late))}"] if recovery.late else []))


KIND = Kind(
    name="zab-sync",
    topic="zab",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        WrongRule(
            "drops-uncommitted",
            partial(respond, drops_uncommitted),
            _drop_acknowledged,
            "zab-recovery#half",
        ),
        WrongRule(
            "keeps-everything",
            partial(respond, keeps_everything),
            _keep_unanswered,
            "zab-recovery#trunc",
        ),
    ),
    read=read,
    form=SYNC,
    format=format_given,
    example="n1: 1.1 1.2 1.3\nn2: 1.1 1.2\nn3: 1.1\nlate: n1",
    lessons=("zab-recovery", "zab-broadcast"),
)
