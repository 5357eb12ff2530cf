"""Plays a run on a program's own listings: each call gets its place in the order, and its result.
Under them stand the servers."""

from __future__ import annotations

from collections.abc import Collection
from itertools import pairwise

from msgspec.structs import replace

from app.learn.practice.board import BoardCell, BoardRow, Note, word
from app.learn.practice.frames import Finding, Frame
from app.learn.practice.question import Line, Listings, Picture
from app.learn.practice.text import Text, plain, say
from app.learn.practice.zookeeper.model import READS, WRITES, Outcome, Program, Schedule, Variant
from app.learn.practice.zookeeper.reading import call_text
from app.learn.practice.zookeeper.servers import LEADER, WATCH, WATCH_COLOUR, Replay


def line_id(at: int) -> str:
    return f"call-{at + 1}"


def result_of(program: Program, outcome: Outcome, at: int) -> Text:
    result = outcome.results[at]
    is_yes_or_no = program.calls[at].verb == "exists" and not program.is_refused(at)
    return say(f"zookeeper-program.{result}") if is_yes_or_no else plain(result or '""')


def stale_reads(program: Program, schedule: Schedule) -> list[int]:
    """Return the reads whose servers have not applied all earlier writes."""
    found, written = [], 0
    for at, applied in schedule:
        if program.calls[at].verb in READS and applied < written:
            found.append(at)
        written += program.calls[at].verb in WRITES
    return found


def _with_lines(asked: list[Listings], done: dict[str, Line]) -> list[Picture]:
    return [
        replace(
            picture,
            listings=[replace(it, lines=[done.get(x.id, x) for x in it.lines]) for it in picture.listings],
        )
        for picture in asked
    ]


def _call_frames(replay: Replay, asked: list[Listings], outcome: Outcome) -> list[Frame]:
    """Return the start, and a frame after each call."""
    program, stale = replay.program, stale_reads(replay.program, replay.schedule)
    frames = [Frame(replay.board(0), say("zookeeper-program.run.servers"), pictures=[*asked])]
    done: dict[str, Line] = {}
    for number, (at, _) in enumerate(replay.schedule, start=1):
        call, result = program.calls[at], result_of(program, outcome, at)
        has_result = call.verb in READS or outcome.results[at] != "ok"
        words = {"client": f"c{call.client}", "server": f"n{call.client}", "call": call_text(call)}
        text = say("zookeeper-program.answered", result=result, **words)
        done[line_id(at)] = Line(text if has_result else plain(call_text(call)), line_id(at), number)
        key = "stale" if at in stale else "result" if has_result else "call"
        caption = say(f"zookeeper-program.run.{key}", result=result, **words)
        sent = replay.commits(number)
        says = [word("sent.Commit")] * len(sent)
        if call.watch:
            sent, says = [*sent, (f"c{call.client}", f"n{call.client}")], [*says, plain(call_text(call))]
        frames.append(Frame(replay.board(number), caption, sent, says, pictures=_with_lines(asked, done)))
    return frames


def _rows(frame: Frame) -> dict[str, BoardRow]:
    return {row.id: row for row in frame.board.rows} if frame.board else {}


def _notifying(program: Program, before: Frame, after: Frame) -> list[Frame]:
    """Split a step in which watches fire: the commit meets the watch, and then the event leaves."""
    old, rows = _rows(before), _rows(after)
    pairs = [(f"n{it}", f"c{it}") for it in program.watchers]
    sent = [(server, it) for server, it in pairs if old[it].cells.get(WATCH) != rows[it].cells.get(WATCH)]
    if not sent or not after.board:
        return [after]
    fires = BoardCell(say("zookeeper-program.board.watch.fires"), "solid", WATCH_COLOUR, lit=True)
    for server, client in sent:
        rows |= {
            server: replace(rows[server], cells=rows[server].cells | {WATCH: fires}),
            client: old[client],
        }
    firing = replace(after, board=replace(after.board, rows=[*rows.values()]))
    told = replace(after, sent=sent, says=[say("zookeeper-program.board.notifies")] * len(sent))
    words = say("zookeeper-program.run.fires", clients=[client for _, client in sent])
    if old[LEADER] == rows[LEADER]:  # A read returns only after the event.
        return [replace(firing, words=words, pictures=before.pictures), told]
    return [firing, replace(told, words=words)]


def with_events(program: Program, frames: list[Frame]) -> list[Frame]:
    return [frames[0], *(it for pair in pairwise(frames) for it in _notifying(program, *pair))]


def _contradiction(replay: Replay, outcome: Outcome, believed: Collection[Outcome]) -> int | None:
    """Return the number of calls after which the results so far fit no outcome that is believed."""
    calls = [at for at, _ in replay.schedule]
    for count in range(1, len(calls) + 1):
        if not any(all(it.results[at] == outcome.results[at] for at in calls[:count]) for it in believed):
            return count
    return None


def _missed_write(replay: Replay, outcome: Outcome, count: int) -> Finding:
    """Mark the last stale read among the first `count` calls, and where its server differs from the
    leader."""
    program = replay.program
    at = stale_reads(program, replay.schedule[:count])[-1]
    client, result = program.calls[at].client, result_of(program, outcome, at)
    claim, text = (
        say(f"zookeeper-program.{key}.fresh-reads", client=f"c{client}", result=result)
        for key in ("claim", "found")
    )
    return Finding(text, [line_id(at), f"n{client}"], claim)


def _finding(variant: Variant, replay: Replay, outcome: Outcome, count: int) -> Finding:
    program = replay.program
    if variant == "fresh-reads":
        return _missed_write(replay, outcome, count)
    if variant == "watch-stays":
        believed = Replay(program, replay.schedule, variant).events
        client = max(program.watchers, key=lambda it: len(believed[it - 1]) - len(outcome.events[it - 1]))
        claim, text = (
            say("zookeeper-program.found.watch-stays", client=f"c{client}", count=len(it[client - 1]))
            for it in (believed, outcome.events)
        )
        return Finding(text, [f"n{client}/{WATCH}", f"c{client}"], claim)
    left = {call.client: line_id(at) for at, call in enumerate(program.calls) if call.verb == "disconnect"}
    kept = [f"{LEADER}/{it.path}" for it in replay.states[count].log[-1].znodes if it.owner in left]
    text, claim = (say(f"zookeeper-program.{key}.ephemeral-ends") for key in ("found", "claim"))
    return Finding(text, [*left.values(), *kept], claim)


def _waiting(replay: Replay, count: int, before: Frame, after: Frame) -> list[Frame]:
    """Return the frames of a sync or a write that takes its turn in the leader's queue to its server."""
    call = replay.program.calls[replay.schedule[count - 1][0]]
    first, *rest = replay.queued(count)
    if call.verb == "sync" and not rest:
        return [after]
    kind, server = "sync" if call.verb == "sync" else "write", f"n{call.client}"
    words = say(f"zookeeper-program.run.queued.{kind}", client=f"c{call.client}", server=server)
    down, answer = [(LEADER, server)], say(f"zookeeper-program.board.queued.{kind}")
    return [
        Frame(first, words, [(server, LEADER)], [plain(call_text(call))], pictures=before.pictures),
        *(Frame(it, None, down, [word("sent.Commit")], pictures=before.pictures) for it in rest),
        replace(after, sent=down, says=[answer]),
    ]


def caught_up(
    asked: list[Listings], variant: Variant, replay: Replay, outcome: Outcome, believed: Outcome
) -> list[Frame]:
    """End the frames at the last read that would have returned something older by a wrong rule."""
    program, order = replay.program, [at for at, _ in replay.schedule]
    at = [it for it in order if outcome.results[it] != believed.results[it]][-1]
    client = program.calls[at].client
    frames = _call_frames(replay, asked, outcome)[: order.index(at) + 2]
    shown, fences = frames[:1], ("sync",) if variant == "sync-ignored" else WRITES
    for count, (before, after) in enumerate(pairwise(frames), start=1):
        call = program.calls[order[count - 1]]
        shown += (
            _waiting(replay, count, before, after)
            if call.client == client and call.verb in fences
            else [after]
        )
    reason = Note(say(f"zookeeper-program.board.waits.{variant}", server=f"n{client}"))
    board = replace(replay.board(order.index(at) + 1), remark=reason)
    own = [call.verb for it in order[: order.index(at)] if (call := program.calls[it]).client == client]
    facts = {"client": f"c{client}", "verb": next((it for it in reversed(own) if it in fences), "")}
    claimed = "claim.after" if facts["verb"] else "claim.caught-up"
    claim, text = (
        say(f"zookeeper-program.{key}", result=result_of(program, it, at), **facts)
        for key, it in ((claimed, believed), ("found.caught-up", outcome))
    )
    finding = Finding(text, [line_id(at), f"n{client}"], claim)
    return [*with_events(program, shown), Frame(board, finding=finding, pictures=shown[-1].pictures)]


def frames_of(replay: Replay, asked: list[Listings], outcome: Outcome, conclusion: Text) -> list[Frame]:
    frames = _call_frames(replay, asked, outcome)
    return [*frames, Frame(replay.board(None), conclusion, pictures=frames[-1].pictures)]


def refuting(
    frames: list[Frame], variant: Variant, replay: Replay, outcome: Outcome, believed: Collection[Outcome]
) -> list[Frame]:
    """End the frames with a finding. If a result contradicts the rule, they end there, while the servers
    still hold what explains it."""
    count = None if variant == "watch-stays" else _contradiction(replay, outcome, believed)
    if variant == "fresh-reads" and not count:
        stale = stale_reads(replay.program, replay.schedule)
        count = 1 + [at for at, _ in replay.schedule].index(stale[-1])
    shown = with_events(replay.program, frames[: count + 1] if count else frames)
    finding = _finding(variant, replay, outcome, count or len(replay.schedule))
    return [*shown, Frame(shown[-1].board, finding=finding, pictures=shown[-1].pictures)]
