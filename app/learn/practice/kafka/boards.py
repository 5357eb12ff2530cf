"""The boards of both kinds of question about Kafka, and of their runs."""

from __future__ import annotations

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
    with_losses,
    word,
)
from app.learn.practice.frames import Frame, Moment
from app.learn.practice.kafka.cluster import ZOOKEEPER
from app.learn.practice.kafka.epochs import FOLLOWER, LEADER, Logs, to_watermark
from app.learn.practice.kafka.partition import Partition, State
from app.learn.practice.raft.boards import cells_of
from app.learn.practice.raft.logs import Log
from app.learn.practice.text import Text, say

X = "x"
"""The record that is written, and the key of its column."""
OLDER = "w"
"""A record that was committed before, in the runs that need one."""
CONTROLLER = ":controller"
CLIENTS = {"c1": CLIENT, "c2": f"{CLIENT}2"}
"""The rows of the producer and the consumer."""


def _say(key: str, **params: Any) -> Text:
    return say(f"kafka.{key}", **params)


def _applied(moment: Moment, *rules: str, by: str = "") -> list[dict[str, Any]]:
    """Return the data of these rules of the brokers. ZooKeeper has some of the same names."""
    return [data for who, _, data in moment.rules(*rules) if who != ZOOKEEPER and by in ("", who)]


def _leads(moment: Moment, node: str) -> bool:
    return moment.is_up(node) and moment.state(node)["role"] == "leader"


# --- a write ------------------------------------------------------------------------------------------------


def _replica_row(node: str, state: State | None, in_isr: bool, record: BoardCell | None = None) -> BoardRow:
    """`state` is None for an old leader that is back."""
    cells = {
        "isr": BoardCell("✓", "none", said=_say("in-isr"))
        if in_isr
        else BoardCell("–", "none", said=_say("not-in-isr")),
        X: record or BoardCell("–", "none", said=say("empty")),
    }
    if state == "down":
        return down_row(node, cells)
    note = Note(_say(state or "follower"), _say("no-fetch") if state in ("slow", "out") else "")
    return BoardRow(node, cells, note, standing="leads" if state == "leader" else "")


def _partition_board(rows: list[BoardRow], remark: Note) -> Board:
    return Board("state", [Column("isr", "ISR"), Column(X, _say("log"))], rows, remark=remark)


def _settings(partition: Partition) -> Note:
    return Note(f"acks={partition.acks} · min.insync.replicas={partition.minimum}", tone="muted")


def partition_board(partition: Partition) -> Board:
    states = {f"n{at}": it for at, it in enumerate(partition.replicas, start=1)}
    rows = [_replica_row(node, it, node in partition.isr) for node, it in states.items()]
    return _partition_board(rows, _settings(partition))


def _holds(moment: Moment, node: str, value: str) -> bool:
    return any(it["value"] == value for it in moment.state(node)["log"])


def _record(moment: Moment, row: BoardRow) -> BoardCell | None:
    if not moment.state("c1")["serial"]:
        return None  # The row may be that of an earlier run.
    if not _holds(moment, row.id, X):
        return with_losses({}, {X: row.cells[X]})[X] if row.cells[X].text == X else None
    if _applied(moment, "commit"):
        return BoardCell(X, "solid", colour_of(1), said=_say("committed"))
    return BoardCell(X, "dashed", colour_of(1), said=_say("uncommitted"), means=_say("means.uncommitted"))


def _client_row(moment: Moment, client: str) -> BoardRow:
    state = moment.state(client)
    result = state["answers"][-1]["result"] if state["answered"] == state["serial"] else "waits"
    key = {X: "reads", OLDER: "reads-older", "": "reads-not"}.get(result, result)
    said, is_served = _say(f"got.{key.lower().replace('_', '-')}"), key in ("ok", "reads")
    sign = {"ok": "✓", "reads": X, "waits": "…", "sent": "?", "reads-not": "–", "reads-older": "–"}.get(
        key, "!"
    )
    cell = BoardCell(sign, "solid", "vote", said=said) if is_served else BoardCell(sign, "hollow", said=said)
    name = _say("producer" if client == "c1" else "consumer")
    cells = {X: cell} | ({OLDER: BoardCell(OLDER, "solid", "vote")} if result == OLDER else {})
    return BoardRow(
        CLIENTS[client], cells, Note(said, tone="good" if is_served else ""), name, standing="client"
    )


def paint_write(partition: Partition, moment: Moment) -> Board:
    """Show the ISR with which the latest leader has taken office, or after a commit its present one."""
    isr = _applied(moment, "leads", "leads-on")[-1]["isr"]
    for node in partition.isr:
        if _leads(moment, node) and _applied(moment, "commit", by=node):
            isr = moment.state(node)["isr"]
    rows = []
    for row, asked in zip(moment.before.rows, partition.replicas, strict=False):
        state: State | None = None if asked == "leader" else asked
        if asked == "slow" and _holds(moment, row.id, X):
            state = "fetches"
        state = "leader" if _leads(moment, row.id) else state if moment.is_up(row.id) else "down"
        shown = _replica_row(row.id, state, row.id in isr, _record(moment, row))
        if partition.power and (asked, state) == ("leader", "down"):
            shown = replace(shown, note=Note(say("down"), _say("power"), "muted"))
        is_heir = state == "leader" and row.id in partition.isr and partition.leader not in isr
        rows.append(replace(shown, note=Note(_say("leader"), _say("first-live"))) if is_heir else shown)
    remark = _settings(partition)
    if _applied(moment, "offline") and not any(it.standing == "leads" for it in rows):
        up = sum(not it.status for it in rows)
        remark = Note(_say("offline", up=up, size=len(rows)), tone="bad")
    clients = [_client_row(moment, it) for it in CLIENTS if moment.state(it)["serial"]]
    return _partition_board(rows + clients, remark)


def paint_older(partition: Partition, moment: Moment) -> Board:
    """Add the older record, and under both records how much of the ISR has them."""
    board = paint_write(partition, moment)
    older = {OLDER: BoardCell(OLDER, "solid", colour_of(1), means=_say("means.committed"))}
    rows = [
        replace(it, cells=it.cells | older)
        if it.standing != "client" and _holds(moment, it.id, OLDER)
        else it
        for it in board.rows
    ]
    isr = [it.id for it in rows if it.standing != "client" and it.cells["isr"].text == "✓"]

    def column(value: str, title: Text) -> Column:
        count = sum(_holds(moment, it, value) for it in isr)
        foot = Note(_say("copies", count=count, size=len(isr)), tone="good" if count == len(isr) else "")
        return Column(value, title, foot=foot)

    columns = [Column("isr", "ISR", foot=Note("ISR:")), column(OLDER, _say("older")), column(X, _say("log"))]
    return Board("state", columns, rows)


def reading_early(frames: list[Frame]) -> list[Frame]:
    """Repeat the consumer's read with the record as its result. A read changes nothing at the brokers, so
    the rest of the run stays as it is."""
    consumer, cells = CLIENTS["c2"], {X: BoardCell(X, "solid", "vote")}
    note = Note(_say("got.earlier"), word("by-rule"), "bad")

    def served(frame: Frame) -> Frame:
        assert frame.board
        rows = [replace(it, cells=cells, note=note) if it.id == consumer else it for it in frame.board.rows]
        return replace(frame, board=replace(frame.board, rows=rows))

    at = next(at for at, it in enumerate(frames) if any(to == consumer for _, to in it.sent))
    again = Frame(
        frames[at].board,
        _say("run.early"),
        frames[at].sent,
        [_say("whole-log")],
        setting=word("setting.wrong"),
    )
    return [*frames[: at + 1], *map(served, [again, *frames[at + 1 :]])]


def _without_logs(board: Board | None) -> Board:
    """Leave what the controller knows: the order of the replicas, the ISR, and who is up."""
    assert board
    hidden = BoardCell("?", "hollow", said=word("unknown"), means=_say("means.hidden"))
    rows = [
        replace(
            row,
            cells={it.key: hidden for it in board.columns} | {"isr": row.cells["isr"]},
            note=row.note if row.status or row.standing else Note(word("up")),
        )
        for row in board.rows
        if row.standing != "client"
    ]
    controller = BoardRow(CONTROLLER, {}, name=_say("controller"))
    return replace(board, columns=[replace(it, foot=None) for it in board.columns], rows=[*rows, controller])


def by_controller(heir: str, frames: list[Frame]) -> list[Frame]:
    """Show the election as the controller sees it, and then uncover the logs."""
    leads = [any(row.id == heir and row.standing for row in it.board.rows) for it in frames if it.board]
    before, (elected, *after) = frames[: leads.index(True)], frames[leads.index(True) :]
    return [
        *before,
        Frame(_without_logs(before[-1].board), _say("run.view"), setting=word("setting.controller")),
        Frame(_without_logs(elected.board), elected.words, [(CONTROLLER, heir)], [_say("appoints")]),
        Frame(elected.board, setting=frames[1].setting),
        *after,
    ]


# --- truncation ---------------------------------------------------------------------------------------------


def _log_row(node: str, log: Log, before: Log, leads: bool, sub: Text | str = "") -> BoardRow:
    cells = with_losses(cells_of(node, log), cells_of(node, before))
    return BoardRow(
        node, cells, Note(_say("leader" if leads else "follower"), sub), standing="leads" if leads else ""
    )


def _offsets_board(rows: list[BoardRow]) -> Board:
    """Cells have their positions from 1 as keys, as in other logs. Offsets begin at 0."""
    columns = [replace(it, title=str(at)) for at, it in enumerate(numbered(rows))]
    return Board("logs", columns, rows, _say("offset"), holds="epoch")


def logs_board(logs: Logs) -> Board:
    return _offsets_board(
        [
            _log_row(LEADER, logs.leader, (), True, _say("epoch", epoch=logs.epoch)),
            _log_row(FOLLOWER, logs.follower, (), False, _say("watermark", offset=to_watermark(logs))),
        ]
    )


def paint_logs(logs: Logs, client: BoardRow | None, moment: Moment) -> Board:
    """`client` is the row of one whose write is watched. A row keeps its note from the question until its
    replica cuts its log or is elected, because a run first has to start the brokers."""
    rows = []
    for asked, before in zip(logs_board(logs).rows, (logs.leader, logs.follower), strict=True):
        node, state = asked.id, moment.state(asked.id)
        cuts = [it["offset"] for it in _applied(moment, "truncate", by=node)]
        log = tuple(it["epoch"] for it in state["log"])
        if _leads(moment, node):
            row = _log_row(node, log, before, True, _say("epoch", epoch=state["leaderEpoch"]))
        else:
            row = _log_row(node, log, before, False, _say("cut", count=min(cuts, default=0)))
            row = row if cuts else replace(asked, cells=row.cells)
        rows.append(row if moment.is_up(node) else down_row(node, row.cells))
    return _offsets_board(rows + ([client] if client else []))
