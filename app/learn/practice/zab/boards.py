"""The boards of both kinds of question about ZAB, and of their runs."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from msgspec.structs import replace

from app.learn.practice.board import (
    CLIENT,
    Board,
    BoardCell,
    BoardRow,
    Column,
    Note,
    colour_of,
    down_row,
    numbered,
    spots,
    told_row,
    with_losses,
    word,
)
from app.learn.practice.frames import Finding, Frame, Moment
from app.learn.practice.text import Text, say
from app.learn.practice.zab.disks import Log, Zxid, zxid_text
from app.learn.practice.zab.election import Ensemble, Stage
from app.learn.practice.zab.synchronisation import Recovery, keeps_everything

MODES = ("Diff", "Trunc", "Snap")
WRITE = "write"


def _zxid(number: int) -> Zxid:
    return divmod(number, 2**32)


def _last_zxid(state: dict[str, Any]) -> Zxid:
    return _zxid((state["log"] or [state["snapshot"]])[-1]["zxid"])


# --- elections ----------------------------------------------------------------------------------------------


def _vote_cells(epoch: int, zxid: Zxid) -> dict[str, BoardCell]:
    return {
        "epoch": BoardCell(str(epoch), "solid", colour_of(epoch)),
        "zxid": BoardCell(zxid_text(zxid), "solid", colour_of(zxid[0])),
    }


def _election_board(rows: list[BoardRow], remark: Note | None = None) -> Board:
    return Board(
        "state", [Column("epoch", word("epoch")), Column("zxid", word("last-zxid"))], rows, remark=remark
    )


def ensemble_board(ensemble: Ensemble) -> Board:
    servers = enumerate(ensemble.servers, start=1)
    return _election_board(
        [BoardRow(f"n{sid}", _vote_cells(it.epoch, it.zxid), status="crashed") for sid, it in servers]
    )


def paint_election(moment: Moment) -> Board:
    rows = [_voter(moment, row.id) for row in moment.before.rows if row.id != CLIENT]
    running = sum(not row.status for row in rows)
    need = len(rows) // 2 + 1
    return _election_board(
        rows, Note(word("running", count=running, need=need), tone="bad" if running < need else "muted")
    )


def _comparison(wrong: int, stage: Stage) -> tuple[str, Text]:
    """Compare the votes of the leader and of the server that a wrong rule elects, where they first differ."""
    best, other = stage.votes[stage.leader], stage.votes[wrong]
    if best.epoch != other.epoch:
        return "epoch", word("by-epoch", best=best.epoch, other=other.epoch)
    if best.zxid == other.zxid:
        return "zxid", word("by-id", best=f"n{stage.leader}", other=f"n{wrong}")
    return "zxid", word("by-zxid", best=zxid_text(best.zxid), other=zxid_text(other.zxid))


def passed_over(wrong: int, stage: Stage, board: Board) -> list[Frame]:
    column, remark = _comparison(wrong, stage)
    marks = [f"n{it}/{column}" for it in (wrong, stage.leader)]
    found, claim = word("found.wins", server=f"n{stage.leader}"), word("claim.leads", server=f"n{wrong}")
    return [Frame(replace(board, remark=Note(remark)), finding=Finding(found, marks, claim))]


def _write_cell(write: Zxid) -> BoardCell:
    return BoardCell(zxid_text(write), "solid", colour_of(write[0]))


def _with_writes(board: Board, rows: list[BoardRow]) -> Board:
    """With this third column, a phone has room only for a short name of the client."""
    rows = [replace(it, name="c1") if it.id == CLIENT else it for it in rows]
    columns = [board.columns[0], Column("zxid", "zxid"), Column(WRITE, word("write"))]
    return replace(board, columns=columns, rows=rows)


def _committed(write: Zxid, count: int, size: int) -> Note:
    return Note(word("committed", zxid=zxid_text(write), count=count, size=size), tone="good")


def committed_board(ensemble: Ensemble, write: Zxid) -> Board:
    """Return the disks with a write that a majority has, and the client that was told so."""
    board = ensemble_board(ensemble)
    rows = [
        replace(row, cells=row.cells | {WRITE: _write_cell(write)})
        if includes(server.zxid, write)
        else replace(row, note=Note("", word("missed")))
        for row, server in zip(board.rows, ensemble.servers, strict=True)
    ]
    remark = _committed(write, sum(WRITE in row.cells for row in rows), len(rows))
    return _with_writes(replace(board, remark=remark), [*rows, told_row(WRITE)])


def _reader(write: Zxid, epoch: int) -> BoardRow:
    note = Note(word("saw-not", zxid=zxid_text(write)), word("in-epoch", epoch=epoch))
    cell = BoardCell("–", "hollow", said=say("empty"))
    return BoardRow(CLIENT, {WRITE: cell}, note, standing="client")


def discarded_board(ensemble: Ensemble, write: Zxid, epoch: int) -> Board:
    """Return the time at which this epoch served clients without a write that older disks still have."""
    board, rows = ensemble_board(ensemble), []
    for row, server in zip(board.rows, ensemble.servers, strict=True):
        cells = row.cells | ({WRITE: _write_cell(write)} if includes(server.zxid, write) else {})
        rows.append((BoardRow if server.epoch == epoch else down_row)(row.id, cells))
    remark = Note(word("began-without", epoch=epoch, zxid=zxid_text(write)))
    return _with_writes(replace(board, remark=remark), [*rows, _reader(write, epoch)])


def paint_discarded(write: Zxid, epoch: int, moment: Moment) -> Board:
    board = paint_write(write, False, moment)
    return _with_writes(board, [*board.rows, _reader(write, epoch)])


def rightly_elected(wrong: int, stage: Stage, write: Zxid, board: Board) -> Board:
    """Return the same disks with the correct winner, and whether its history has the write."""
    (column, remark), leader = _comparison(wrong, stage), f"n{stage.leader}"

    def voter(sid: int, row: BoardRow) -> BoardRow:
        if sid not in stage.running:
            return down_row(row.id, row.cells)
        cells = row.cells | {column: replace(row.cells[column], lit=sid in (wrong, stage.leader))}
        if sid != stage.leader:
            return BoardRow(row.id, cells, Note(word("follows", server=leader)))
        fate = word("write-stays" if WRITE in cells else "write-gone", zxid=zxid_text(write))
        return BoardRow(row.id, cells, Note(word("leader"), fate, "good"), standing="leads")

    rows = [row if row.id == CLIENT else voter(sid, row) for sid, row in enumerate(board.rows, start=1)]
    return replace(board, rows=rows, remark=Note(remark))


def switched_off(board: Board) -> Board:
    rows = [it if it.id == CLIENT else down_row(it.id, it.cells) for it in board.rows]
    return replace(board, rows=rows)


def read_again(write: Zxid, server: str, board: Board) -> list[Frame]:
    """Let the client that saw the data without the write read once more."""
    zxid = zxid_text(write)
    reader = replace(
        _reader_row(1, server, WRITE, write, True), note=Note(word("sees", zxid=zxid), word("rereads"))
    )
    board = replace(board, rows=[*board.rows, reader], remark=Note(word("no-write-between"), tone="bad"))
    marks = [f"{it}/{WRITE}" for it in (CLIENT, reader.id)]
    found, promise = word("found.revived", zxid=zxid), word("promise.discarded", zxid=zxid)
    return [
        Frame(board, say("zab-leader.run.rereads"), [(server, reader.id)], [word("with", zxid=zxid)]),
        Frame(board, finding=Finding(found, marks, harm=True, promise=promise)),
    ]


def includes(last: Zxid, write: Zxid) -> bool:
    """Return whether a history that ends in `last` has this write of the same epoch."""
    return last[0] == write[0] and last >= write


def paint_write(write: Zxid, was_told: bool, moment: Moment) -> Board:
    """Add a column for a client's write: who has it, who has lost it, and whether the client was told."""
    board = paint_election(moment)
    had = {row.id: row.cells.get(WRITE) for row in moment.before.rows}

    def with_write(row: BoardRow) -> BoardRow:
        state = moment.state(row.id)
        holds = any(includes(_zxid(it["zxid"]), write) for it in (state["snapshot"], *state["log"]))
        now = {WRITE: _write_cell(write)} if holds else {}
        old = had[row.id]
        return replace(row, cells=row.cells | with_losses(now, {WRITE: old} if old else {}))

    rows = [*map(with_write, board.rows)]
    if any(row.standing == "leads" for row in rows):
        count = sum(WRITE in row.cells and row.cells[WRITE].look == "solid" for row in rows)
        board = replace(board, remark=Note(word("held", zxid=zxid_text(write), count=count, size=len(rows))))
    if was_told or moment.state("c1").get("answered"):
        rows.append(told_row(WRITE))
    return _with_writes(board, rows)


def elected_without(ensemble: Ensemble, late: int, stage: Stage) -> Board:
    """Return the first election, and why a server that is still down would have won it."""
    with_late = Stage(stage.running, late, dict(enumerate(ensemble.servers, start=1)))
    column, remark = _comparison(stage.leader, with_late)

    def voter(sid: int, row: BoardRow) -> BoardRow:
        cells = row.cells | {column: replace(row.cells[column], lit=sid in (late, stage.leader))}
        if sid == late:
            return replace(row, cells=cells, note=Note(word("would-win"), say("down")))
        return _member(row.id, cells, f"n{stage.leader}") if sid in stage.running else down_row(row.id, cells)

    rows = enumerate(ensemble_board(ensemble).rows, start=1)
    return _election_board([voter(*it) for it in rows], Note(remark))


def _member(node: str, cells: dict[str, BoardCell], leader: str) -> BoardRow:
    if node == leader:
        return BoardRow(node, cells, Note(word("leader"), tone="good"), standing="leads")
    return BoardRow(node, cells, Note(word("follows", server=leader)))


def paint_joining(write: Zxid, late: str, leader: str, moment: Moment) -> Board:
    remark = word(
        "no-election" if moment.is_up(late) else "overtaken", server=leader, late=late, epoch=write[0]
    )
    return replace(paint_write(write, True, moment), remark=Note(remark))


def taken_over(ensemble: Ensemble, late: int, write: Zxid, board: Board) -> list[Frame]:
    """Go back to the last step, and let the latecomer lead with the history on its disk."""
    leader, zxid = f"n{late}", zxid_text(write)
    disks = {f"n{sid}": ensemble.servers[sid - 1] for sid in ensemble.steps[-1].start}
    running = [row.id for row in board.rows if not row.status and row.id != CLIENT]
    written = _vote_cells(write[0], write) | {WRITE: _write_cell(write)}
    old = {it: _vote_cells(disks[it].epoch, disks[it].zxid) if it in disks else written for it in running}
    history = _vote_cells(write[0] + 1, disks[leader].zxid)
    lost = history | with_losses({}, {WRITE: written[WRITE]})

    def led(cells: dict[str, dict[str, BoardCell]], remark: str) -> Board:
        rows = [_member(row.id, cells[row.id], leader) if row.id in cells else row for row in board.rows]
        return replace(board, rows=rows, remark=Note(word(remark, server=leader, zxid=zxid), tone="bad"))

    last = led({it: history if it in disks else lost for it in running}, "leader-lacks")
    sent, marks = (
        [(leader, it) for it in running if it != leader],
        spots(last, lambda _, it: it.look == "doomed"),
    )
    found, promise = (word(key, zxid=zxid) for key in ("found.dropped", "promise.write"))
    setting = word("setting.takeover", server=leader)
    return [
        Frame(led(old, "old-vote"), say("zab-leader.run.wrong", server=leader), setting=setting),
        Frame(last, say("zab-leader.run.lost", zxid=zxid), sent, [word("sent.NewLeader")] * len(sent)),
        Frame(last, finding=Finding(found, marks, harm=True, promise=promise)),
    ]


def _voter(moment: Moment, node: str) -> BoardRow:
    """Under what it has now stands what it last voted with, because that is why the leader has won."""
    state = moment.state(node)
    vote = [data for who, _, data in moment.rules("look-for-leader") if who == node][-1]
    then = _vote_cells(vote["epoch"], _zxid(int(vote["zxid"], 16)))
    now = _vote_cells(state["currentEpoch"], _last_zxid(state))
    leads = moment.is_up(node) and state["role"] == "leading"
    cells = {
        key: replace(it, sub=word("was", value=then[key].text) if then[key] != it else "", lit=leads)
        for key, it in now.items()
    }
    if not moment.is_up(node):
        return down_row(node, cells)
    if leads:
        return BoardRow(node, cells, Note(word("leader"), tone="good"), standing="leads")
    if state["role"] == "looking":
        return BoardRow(
            node, cells, Note(word("votes-for", server=state["vote"]["leader"])), standing="looks"
        )
    return BoardRow(node, cells, Note(word("follows", server=state["leaderId"])))


# --- synchronisation ----------------------------------------------------------------------------------------


def cell_id(sid: int, zxid: Zxid) -> str:
    return f"n{sid}-{zxid_text(zxid)}"


def _log_cells(sid: int, log: Log, committed: Log) -> dict[str, BoardCell]:
    return {
        str(at): BoardCell(zxid_text(it), "solid", colour_of(it[0]), cell_id(sid, it))
        if it in committed
        else BoardCell(
            zxid_text(it), "dashed", colour_of(it[0]), cell_id(sid, it), means=word("means.doubtful")
        )
        for at, it in enumerate(log, start=1)
    }


def _logs_board(rows: list[BoardRow], remark: Note | None) -> Board:
    return Board("logs", [Column(it.key, "") for it in numbered(rows)], rows, remark=remark, holds="zxid")


def _leader_row(recovery: Recovery, cells: dict[str, BoardCell]) -> BoardRow:
    return BoardRow(f"n{recovery.leader}", cells, Note(say("zab-sync.leader")), standing="leads")


def recovery_board(recovery: Recovery) -> Board:
    rows = [_leader_row(recovery, _log_cells(recovery.leader, recovery.history, recovery.certain))]
    for sid in recovery.followers:
        cells = _log_cells(sid, recovery.logs[sid - 1], recovery.certain)
        rows.append(BoardRow(f"n{sid}", cells, Note("", word("late")) if sid in recovery.late else None))
    return _logs_board(rows, Note(word("late.means"), tone="muted") if recovery.late else None)


def _reader_row(number: int, server: str, column: str, zxid: Zxid, sees: bool) -> BoardRow:
    text = zxid_text(zxid)
    cell = _write_cell(zxid) if sees else BoardCell("–", "hollow", said=word("sees-not", zxid=text))
    note = Note(word("sees" if sees else "sees-not", zxid=text), word("reads-at", server=server))
    return BoardRow(f"{CLIENT}{number}", {column: cell}, note, f"c{number}", standing="client")


def _all_kept(recovery: Recovery, columns: dict[Zxid, str]) -> list[BoardRow]:
    """Return the servers once each has the leader's history, and has removed nothing of its own."""
    modes = keeps_everything(recovery).modes

    def cells(log: Log) -> dict[str, BoardCell]:
        return {key: _write_cell(it) for it, key in columns.items() if it in log or it in recovery.history}

    def follower(sid: int) -> BoardRow:
        log = recovery.logs[sid - 1]
        note = (
            Note(modes[f"n{sid}"]) if {*log} <= {*recovery.history} else Note(word("keeps-all"), tone="bad")
        )
        return BoardRow(f"n{sid}", cells(log), note)

    return [_leader_row(recovery, cells(())), *map(follower, recovery.followers)]


def _missed(recovery: Recovery) -> tuple[Zxid, list[str]]:
    """Return the first write that the leader lacks, and the followers that have it."""
    zxid = next(it for it in recovery.doubtful if it not in recovery.history)
    return zxid, [f"n{sid}" for sid in recovery.followers if zxid in recovery.logs[sid - 1]]


def unanswered(recovery: Recovery) -> list[Frame]:
    """Show that nobody was promised what the leader lacks, if the count of its copies says so."""
    (zxid, holders), size = _missed(recovery), len(recovery.logs)
    count = Note(word("uncommitted", zxid=zxid_text(zxid), count=len(holders), size=size))
    words = say("zab-sync.run.unanswered", zxid=zxid_text(zxid))
    return [Frame(replace(recovery_board(recovery), remark=count), words)] if 2 * len(holders) <= size else []


def diverging(recovery: Recovery) -> list[Frame]:
    """Let followers keep what the leader lacks, and two clients read from servers that then differ."""
    zxid, holders = _missed(recovery)
    columns = {it: str(at) for at, it in enumerate(sorted({*recovery.history, *recovery.doubtful}), start=1)}
    leader, text, column = f"n{recovery.leader}", zxid_text(zxid), columns[zxid]
    rows = _all_kept(recovery, columns)
    sees, misses = _reader_row(1, holders[0], column, zxid, True), _reader_row(2, leader, column, zxid, False)
    lacks = Note(word("leader-lacks", server=leader, zxid=text))
    last = _logs_board([*rows, sees, misses], Note(word("synchronised")))
    marks = [f"{it}/{column}" for it in (*holders, sees.id, misses.id)]
    keeps, reads, differs = (
        say(f"zab-sync.run.{key}", server=holders[0], leader=leader, zxid=text)
        for key in ("keeps", "reads", "differs")
    )
    sent = [(leader, f"n{sid}") for sid in recovery.followers]
    return [
        Frame(
            _logs_board(rows, lacks),
            keeps,
            sent,
            [word("sent.NewLeader")] * len(sent),
            setting=word("setting.wrong"),
        ),
        Frame(_logs_board([*rows, sees], lacks), reads, [(holders[0], sees.id)], [word("with", zxid=text)]),
        Frame(last, differs, [(leader, misses.id)], [word("without", zxid=text)]),
        Frame(
            last, finding=Finding(word("found.diverged"), marks, harm=True, promise=word("promise.history"))
        ),
    ]


def committing(recovery: Recovery, zxid: Zxid, setting: Text) -> list[Frame]:
    """Show how the old leader commits a write that a majority has, answers, and crashes before the others
    hear of that. It is a server with the most of that epoch."""
    logs = {sid: recovery.logs[sid - 1] for sid in (recovery.leader, *recovery.followers)}
    holders = [sid for sid, log in logs.items() if zxid in log]
    old = max(holders, key=lambda sid: (sum(it[0] == zxid[0] for it in logs[sid]), sid != recovery.leader))
    leader, text, column = f"n{old}", zxid_text(zxid), str(logs[old].index(zxid) + 1)

    def rows(having: Collection[int], known: Log) -> list[BoardRow]:
        def row(sid: int) -> BoardRow:
            log = tuple(it for it in logs[sid] if it < zxid or (it == zxid and sid in having))
            if sid != old:
                return BoardRow(f"n{sid}", _log_cells(sid, log, recovery.certain))
            return BoardRow(leader, _log_cells(sid, log, known), Note(word("old-leader")), standing="leads")

        return [*map(row, logs)]

    def sending(board: Board, sent: list[tuple[str, str]], key: str, words: Text | None = None) -> Frame:
        return Frame(board, words, sent, [word(key)] * len(sent))

    others = [f"n{sid}" for sid in holders if sid != old]
    remark, stored = _committed(zxid, len(holders), len(logs)), rows(holders, logs[old])
    crashed = [
        (down_row if sid == old else BoardRow)(f"n{sid}", _log_cells(sid, log, recovery.certain))
        for sid, log in logs.items()
    ]
    proposes, commits, crashes = (
        say(f"zab-sync.run.{key}", server=leader, zxid=text) for key in ("proposes", "commits", "crashes")
    )
    return [
        Frame(_logs_board(rows([old], recovery.certain), None), proposes, setting=setting),
        sending(
            _logs_board(rows(holders, recovery.certain), None),
            [(leader, it) for it in others],
            "sent.Proposal",
        ),
        sending(_logs_board(stored, remark), [(it, leader) for it in others], "sent.Ack", commits),
        sending(_logs_board([*stored, told_row(column)], remark), [(leader, CLIENT)], "saved"),
        Frame(_logs_board([*crashed, told_row(column)], Note(word("commit-lost", server=leader))), crashes),
    ]


def _within_reach(recovery: Recovery) -> list[BoardRow]:
    """Hide the logs of the servers that are down while the new leader decides."""
    hidden = {"1": BoardCell("?", "hollow", said=word("unknown"), means=word("means.unknown"))}
    late = [f"n{sid}" for sid in recovery.late]
    return [down_row(it.id, hidden) if it.id in late else it for it in recovery_board(recovery).rows]


def between_views(asked: Recovery, twin: Recovery, frames: list[Frame]) -> list[Frame]:
    """Show the leader's view before and after the frames that lead to another state, if it is the same."""
    rows, leader = _within_reach(asked), f"n{asked.leader}"
    if twin == asked or rows != _within_reach(twin):
        return frames

    def view(key: str, remark: Text) -> Frame:
        words, setting = say(f"zab-sync.run.{key}", leader=leader), word(f"setting.{key}", group=leader)
        return Frame(_logs_board(rows, Note(remark)), words, setting=setting)

    without = word("decides-without", server=leader, nodes=[it.id for it in rows if it.status])
    return [view("view", without), *frames, view("twin", word("twin", group=leader))]


def paint_recovery(recovery: Recovery, history: Log, client: BoardRow | None, moment: Moment) -> Board:
    """`history` is what the leader hands on, and `client` the row of a client whose write is watched."""
    rows = [_synchronised(recovery, history, moment, sid) for sid in (recovery.leader, *recovery.followers)]
    rows += [client] if client else []
    if not moment.is_last or not recovery.doubtful:
        return _logs_board(rows, None)
    held = {cell.text for row in rows for cell in row.cells.values() if cell.look == "solid"}
    doubtful = [zxid_text(it) for it in recovery.doubtful]
    kept, lost = [it for it in doubtful if it in held], [it for it in doubtful if it not in held]
    return _logs_board(rows, Note(word("survivors", kept=kept, lost=lost)))


def _synchronised(recovery: Recovery, history: Log, moment: Moment, sid: int) -> BoardRow:
    """Return a server's row, with a snapshot as the transactions that are in it."""
    node = f"n{sid}"
    state = moment.state(node)
    snapshot = tuple(it for it in history if it <= _zxid(state["snapshot"]["zxid"]))
    log = snapshot + tuple(it for txn in state["log"] if (it := _zxid(txn["zxid"])) not in snapshot)
    committed = log if state["phase"] == "broadcast" else recovery.certain
    cells = with_losses(_log_cells(sid, log, committed), _log_cells(sid, recovery.logs[sid - 1], ()))
    if sid == recovery.leader:
        return _leader_row(recovery, cells)
    if not moment.is_up(node):
        return down_row(node, cells)
    got = [
        it.body[2] for it in moment.events if (it.kind, it.node) == ("deliver", node) and it.body[2] in MODES
    ]
    if got and history != recovery.history:
        # The question's DIFF, TRUNC and SNAP are for the leader's whole log, and do not apply to a cut one.
        return BoardRow(node, cells, Note(word("follows", server=f"n{recovery.leader}")))
    return BoardRow(node, cells, Note(got[0].upper()) if got else None)
