"""The nodes of a transaction on a board: each one's state at the failure, and in a run what comes of it."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from app.learn.practice.board import Board, BoardCell, BoardRow, Column, Note, down_row, has_word, word
from app.learn.practice.commit.rules import (
    Action,
    Decision,
    Failure,
    Node,
    Rule,
    any_group_decides,
    decide,
    majority_decides,
    ready_in,
    restarts_count,
    right_action,
)
from app.learn.practice.frames import ACKNOWLEDGED, Finding, Frame, Moment
from app.learn.practice.text import Text, say

COLOURS = {"q": "era-0", "w": "era-3", "p": "era-9", "c": "era-1", "a": "era-6"}
DECIDED = (say("commit-recovery.state.c"), say("commit-recovery.state.a"))
BY_SURVIVORS = ("any-p", "all-w")
"""The rules of 3PC without quorums, which count only the nodes that stayed up."""


def names(nodes: list[int]) -> list[str]:
    return [f"n{at + 1}" for at in nodes]


def explain(group: list[int], decision: Decision) -> Text:
    return say(f"commit-recovery.why.{decision.rule}", group=names(group), nodes=names(decision.nodes))


def _cell(at: int, state: str | None) -> BoardCell:
    if state is None:
        return BoardCell("?", "hollow", said=word("unknown"), means=word("means.unknown"))
    key = "collecting" if (at, state) == (0, "w") else state
    meaning = word(f"state.{key}") if key in ("q", "p") else say(f"commit-recovery.state.{key}")
    if state in "ca":
        return BoardCell(meaning, "solid", COLOURS[state])
    return BoardCell(meaning, "dashed", COLOURS[state], means=word("means.undecided"))


def _row(failure: Failure, at: int) -> BoardRow:
    node = failure.nodes[at]
    cells, role = {"failure": _cell(at, node.state)}, say("commit-recovery.coordinator") if at == 0 else ""
    if node.status == "down":
        return replace(down_row(f"n{at + 1}", cells), note=Note(say("down"), role, "muted"))
    restarted = say("commit-recovery.restarted") if node.status == "restarted" else ""
    side = next(number for number, group in enumerate(failure.groups, start=1) if at in group)
    return BoardRow(f"n{at + 1}", cells, Note(restarted, role) if restarted or role else None, side=side)


def order_of(failure: Failure) -> list[int]:
    """Return the nodes that are down, and then group after group."""
    down = [at for at, node in enumerate(failure.nodes) if node.status == "down"]
    return [at for side in (down, *failure.groups) for at in side]


def _board(rows: list[BoardRow], remark: Note | None = None) -> Board:
    return Board(
        "state", [Column("failure", word("at-failure")), Column("then", word("then"))], rows, remark=remark
    )


def board_of(failure: Failure) -> Board:
    return _board([_row(failure, at) for at in order_of(failure)])


def setting_of(failure: Failure, key: str) -> Text:
    return say(f"commit-recovery.setting.{key}", protocol=say(f"commit-recovery.protocol.{failure.protocol}"))


def _majority(failure: Failure) -> Note:
    size = len(failure.nodes) - 1
    return Note(word("majority", need=size // 2 + 1, size=size))


def paint(failure: Failure, order: Sequence[int], remark: Note | None, moment: Moment) -> Board:
    rows = [_afterwards(failure, at, moment) for at in order]
    outcomes = {cell.text for row in rows for cell in row.cells.values()}
    if failure.protocol == "3pc-quorum":
        remark = _majority(failure)
    elif not remark and word("waits") in outcomes:
        remark = Note(word("unknowing"))
    return _board(rows, Note(word("mixed"), tone="bad") if {*DECIDED} <= outcomes else remark)


def paint_twin(asked: Failure, twin: Failure, group: list[str], moment: Moment) -> Board:
    board = paint(twin, order_of(asked), Note(word("twin", group=group)), moment)
    if twin.protocol == "3pc" and len(twin.groups) == 1:
        board = replace(board, remark=Note(word("silent-is-down")))
    return _unseen(asked, twin, group, _with_cause(twin, board))


def paint_missed(before: Failure, after: Failure, order: Sequence[int], moment: Moment) -> Board:
    """Show the survivors of `before` deciding, and then the crashes and restarts that lead to `after`."""
    (survivors,), (group,) = before.groups, after.groups
    absent = [f"n{at + 1}" for at in group if at not in survivors]
    gone = [f"n{at + 1}" for at in survivors if at not in group]
    if moment.is_up(gone[0]):
        return paint(before, order, Note(word("decide-without", nodes=absent)), moment)
    if moment.is_up(absent[0]):
        board = paint(after, order, Note(word("missed-decision", nodes=absent)), moment)
    else:
        untold = [f"n{at + 1}" for at in group]
        board = replace(moment.before, remark=Note(word("crash-untold", nodes=gone, group=untold)))
    decided = {row.id: down_row(row.id, row.cells) for row in moment.before.rows if row.id in gone}
    return replace(board, rows=[decided.get(row.id, row) for row in board.rows])


def lost_vote(twin: Failure) -> str | None:
    """Return the participant whose vote never arrives, where a twin's coordinator aborts for want of it."""
    have_voted = all(it.state == "w" for it in twin.nodes[1:])
    return f"n{len(twin.nodes)}" if twin.nodes[0].state == "a" and have_voted else None


def _with_failure(row: BoardRow, **changes: object) -> BoardRow:
    return replace(row, cells=row.cells | {"failure": replace(row.cells["failure"], **changes)})


def _with_cause(twin: Failure, board: Board) -> Board:
    """Say why the coordinator has aborted, if it has."""
    if twin.nodes[0].state != "a":
        return board
    causes = {f"n{at + 1}": word("voted-no") for at, it in enumerate(twin.nodes) if at and it.state == "a"}
    if voter := lost_vote(twin):
        causes = {"n1": word("timed-out"), voter: word("vote-lost")}
    rows = [_with_failure(row, sub=causes[row.id]) if row.id in causes else row for row in board.rows]
    return replace(board, rows=rows)


def _unseen(asked: Failure, twin: Failure, group: list[str], board: Board) -> Board:
    """Light the states that differ between the question and its twin. The group can see none of them."""
    means = word("means.unseen", group=group)
    changed = [
        f"n{at + 1}" for at, it in enumerate(twin.nodes) if it.state not in (None, asked.nodes[at].state)
    ]
    rows = [_with_failure(row, lit=True, means=means) if row.id in changed else row for row in board.rows]
    return replace(board, rows=rows)


def _silent(at: int, row: BoardRow) -> BoardRow:
    """From outside its group, a node that has crashed looks like one that is cut off."""
    note = Note(word("silent"), say("commit-recovery.coordinator") if at == 0 else "", "muted")
    return replace(row, cells={"failure": _cell(at, None)}, note=note)


def _earlier(rows: list[BoardRow], remark: Text) -> Board:
    return Board("state", [Column("failure", word("earlier")), Column("then", "")], rows, remark=Note(remark))


def _voting(twin: Failure, order: list[int], voter: str) -> Frame:
    """Show the time before the failure, at which the coordinator gets all votes but one."""
    voting = Failure(twin.protocol, (Node("w"),) * len(twin.nodes))
    rows = [replace(_row(voting, at), side=0) for at in order]
    fates = {
        row.id: word("vote-lost" if row.id == voter else "vote-arrives") for row in rows if row.id != "n1"
    }
    rows = [_with_failure(row, sub=fates.get(row.id, "")) for row in rows]
    return Frame(
        _earlier(rows, word("votes", have=len(fates) - 1, need=len(fates))),
        say("commit-recovery.run.vote-lost", voter=voter),
        setting=word("setting.before-failure"),
    )


def committing(twin: Failure, order: list[int]) -> Frame:
    """Show the time before the failure, at which the coordinator of 3PC commits without some answers."""
    earlier = Failure(twin.protocol, tuple(Node(it.state) for it in twin.nodes))
    remark = word(f"acknowledged.{twin.protocol}", count=len(twin.prepared), size=len(twin.nodes) - 1)
    sent = [(f"n{at + 1}", "n1") for at in twin.prepared]
    board = _earlier([replace(_row(earlier, at), side=0) for at in order], remark)
    words, says = say("commit-recovery.run.acknowledged"), [word("sent.Ack")] * len(sent)
    return Frame(board, words, sent, says, setting=word("setting.before-failure"))


def look_alikes(asked: Failure, twin: Failure, group: list[str]) -> list[Frame]:
    """Hide all that a group cannot see, and then put the twin's states there. The legend takes its sample
    from the first lit cell, which is hidden and so has no state's colour."""
    order = order_of(asked)
    rows = [_row(asked, at) for at in order]
    hidden = [row if row.id in group else _silent(at, row) for at, row in zip(order, rows, strict=True)]
    other = [_row(twin, at) for at in order]
    is_regrouped = any(it not in asked.groups for it in twin.groups)
    has_committed = twin.protocol != "2pc" and twin.nodes[0].state == "c" != asked.nodes[0].state

    def shown(rows: list[BoardRow], remark: Text) -> Board:
        return _unseen(asked, twin, group, _with_cause(twin, _board(rows, Note(remark))))

    frames = [
        Frame(
            _unseen(asked, twin, group, _board(hidden, Note(word("out-of-reach", group=group)))),
            say("commit-recovery.run.view", group=group),
            setting=word("setting.view", group=group),
        ),
        *([_voting(twin, order, voter)] if (voter := lost_vote(twin)) else []),
        *([committing(twin, order)] if has_committed else []),
        Frame(
            shown(
                [replace(it, side=row.side) for it, row in zip(other, rows, strict=True)]
                if is_regrouped
                else other,
                word("twin", group=group),
            ),
            say("commit-recovery.run.twin", group=group),
            setting=word("setting.twin", group=group),
        ),
    ]
    if not is_regrouped:
        return frames
    groups = " | ".join(" ".join(f"n{at + 1}" for at in it) for it in twin.groups)
    return [*frames, Frame(shown(other, word("regrouped", groups=groups)))]


def split_decision(rule: Rule, failure: Failure, board: Board) -> list[Frame]:
    """Mark the nodes that have decided in different ways."""
    marks = [
        f"{row.id}/{key}"
        for row in board.rows
        if row.cells[key := "then" if "then" in row.cells else "failure"].text in DECIDED
    ]
    remark = _majority(failure) if rule is majority_decides or failure.protocol == "3pc-quorum" else None
    return [Frame(replace(board, remark=remark), finding=Finding(word("found.split"), marks, harm=True))]


def _tally(rule: Rule, failure: Failure, group: list[int]) -> Text | str:
    """Return what a wrong rule counts, if anything."""
    if rule not in (majority_decides, restarts_count, any_group_decides):
        return ""
    if rule(failure, group) == "wait":
        return word("tally.few", count=sum(at > 0 for at in group), size=len(failure.nodes) - 1)
    return word("tally.ready", count=len(ready_in(failure, group)), size=len(group))


def _by_rule(rule: Rule, failure: Failure, group: list[int], row: BoardRow) -> BoardRow:
    """Show what a node does by a wrong rule, and what that rule has counted."""
    action = rule(failure, group)
    then = BoardCell(word("waits"), "hollow") if action == "wait" else _cell(1, action[0])
    cells = {
        "failure": replace(row.cells["failure"], sub=word("counted") if rule is restarts_count else ""),
        "then": replace(then, sub=_tally(rule, failure, group)),
    }
    return replace(row, cells=cells, note=Note(word("by-rule"), row.note.text if row.note else "", "bad"))


def _uncounted(row: BoardRow) -> BoardRow:
    """Remove what the correct rule has said about counting a node."""
    return _with_failure(row, sub="") if row.cells["failure"].sub == word("not-counted") else row


def guessed(rule: Rule, failure: Failure, group: list[int], board: Board) -> list[Frame]:
    """Let all groups act on a wrong rule, in place of what the real protocol has let them do."""
    wrong = (it for it in failure.groups if rule(failure, it) != right_action(failure, it))
    groups = {f"n{at + 1}": it for it in wrong for at in it}
    rows = [
        _by_rule(rule, failure, groups[row.id], row) if row.id in groups else _uncounted(row)
        for row in board.rows
    ]
    words = say(f"commit-recovery.run.by-rule.{rule(failure, group)}", group=[f"n{at + 1}" for at in group])
    frames = split_decision(rule, failure, _board(rows))
    return [replace(it, words=words, setting=setting_of(failure, "instead")) for it in frames]


def _reason(failure: Failure, group: list[int]) -> Note | None:
    _, rule, nodes = decide(failure, group)
    key = f"because.{rule}"
    return Note(word(key, nodes=[f"n{at + 1}" for at in nodes])) if has_word(key) else None


def blocked(rule: Rule, failure: Failure, group: list[int], board: Board) -> list[Frame]:
    """Say why the survivors could decide, and then let them wait for nodes that never come back."""
    members, gone = [f"n{at + 1}" for at in group], Note(say("down"), word("for-good"), "muted")
    rows = [
        _by_rule(rule, failure, group, row) if row.id in members else replace(row, note=gone)
        for row in board.rows
    ]
    key = "survivors" if decide(failure, group).rule in BY_SURVIVORS else "unvoted"
    marks = [f"{it}/then" for it in members]
    return [
        Frame(replace(board, remark=_reason(failure, group))),
        Frame(
            _board(rows, Note(word(f"in-vain.{key}"), tone="bad")),
            say(f"commit-recovery.run.blocked.{key}"),
            finding=Finding(word("found.blocked"), marks, harm=True, promise=word(f"promise.{key}")),
            setting=setting_of(failure, "instead"),
        ),
    ]


def deciding(failure: Failure, group: list[int], guess: Action, board: Board) -> list[Frame]:
    """Mark the states by which a group acts otherwise than a wrong rule says."""
    action, rule, nodes = decide(failure, group)
    members, deciders = ([f"n{at + 1}" for at in it] for it in (group, nodes))
    marks = [*(f"{it}/failure" for it in deciders), *(f"{it}/then" for it in members)]
    finding = Finding(say(f"commit-recovery.found.{action}"), marks, say(f"commit-recovery.claim.{guess}"))
    words = say(f"commit-recovery.why.{rule}", group=members, nodes=deciders)
    return [Frame(replace(board, remark=_reason(failure, group)), words, finding=finding)]


def _ready(states: Sequence[str]) -> Text:
    return word("tally.ready", count=states.count("p"), size=len(states))


def _cause(node: str, moment: Moment) -> Text | str:
    """Return why a node has decided: its last count as the new coordinator, or who told it."""
    causes: list[Text | str] = [""]
    ready = {node, *(by for by, to, _ in moment.delivered("Ack") if to == node)}
    for who, rule, data in moment.rules("terminate-abort", "terminate-commit", "aborted", "committed"):
        if who == node and rule == "terminate-commit":
            causes.append(word("tally.ready", count=len(ready), size=len(data["states"])))
        elif who == node and (states := data.get("states")):
            # Those that have acknowledged preAbort are ready too, but not to commit.
            causes.append(word("tally.none") if len(ready) > 1 and "p" not in states else _ready(states))
        elif who == node and data.get("by"):
            causes.append(word("told-by", node=data["by"]))
    return causes[-1]


def _is_explained(failure: Failure, at: int, moment: Moment) -> bool:
    """Return whether a caption has said what a node's group does. That can be before the node's own timer
    tells it that it is blocked."""
    said = {it.body[0]["en"] for it in moment.events if it.kind == "say"}
    return any(explain(it, decide(failure, it)).en in said for it in failure.groups if at in it)


def _afterwards(failure: Failure, at: int, moment: Moment) -> BoardRow:
    """Add what has become of a node. One without a record of the transaction has aborted it in the end."""
    row, node = _row(failure, at), failure.nodes[at]
    if node.status == "down":
        if not moment.is_up(row.id):
            return row
        row = replace(
            row, status="", note=Note(say("commit-recovery.restarted"), row.note.sub if row.note else "")
        )
    if not moment.view["network"]["groups"]:
        row = replace(row, side=0)
    if not moment.is_up(row.id):
        return row
    decision = next((decide(failure, group) for group in failure.groups if at in group), None)
    by_survivors = decision and decision.rule in BY_SURVIVORS
    if by_survivors and node.status == "restarted":
        row = _with_failure(row, sub=word("not-counted"))
    is_stuck = not decision or decision.action == "wait"
    state = moment.state(row.id)
    states = [it["state"] for it in state["election"]["reports"].values()] if state.get("election") else []
    now = state["states"].get("t1", "a" if moment.is_last else node.state)
    waits = is_stuck and (state["blocked"] or _is_explained(failure, at, moment))
    if now in ("w", "p") and (waits or moment.is_last):
        then = BoardCell(word("waits"), "hollow", sub=word("locked"))
    elif not is_stuck and now not in ("c", "a") and len(states) > (0 if by_survivors else 1):
        # Elsewhere several nodes stand at once, so only one that has answers is shown.
        ballot = state["election"]["ballot"]
        has_asked = any(it.get("ballot") == ballot for _, _, it in moment.delivered(*ACKNOWLEDGED))
        then = BoardCell(
            word("takes-over"), "hollow", sub=word("awaits-acks") if has_asked else _ready(states)
        )
    elif now in COLOURS and (now != node.state or moment.is_last):
        then = replace(_cell(at, now), sub=_cause(row.id, moment) if now != node.state else "")
    else:
        return row
    if any(record.get("byHand") for record in state["log"]):
        row = replace(row, note=Note(word("guesses"), tone="bad"))
    return replace(row, cells=row.cells | {"then": then})
