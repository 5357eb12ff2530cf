"""The editors of the kinds about Raft, and how a text fills them."""

from __future__ import annotations

import re
from contextlib import suppress
from functools import partial
from typing import Any

from app.learn.practice.form import ON, Draft, Entry, Items, Layout, Slot, Table, Values, label, slot
from app.learn.practice.kind import Form, TooLarge
from app.learn.practice.raft import logs as raft
from app.learn.practice.raft.histories import find_history
from app.learn.practice.text import plain
from app.learn.practice.typed.reader import Part, Reader
from app.learn.practice.typed.words import DASH, DOWN, IS, NOTHING, NUMBER, compiled
from app.sim.errors import Refused

TERM = r"(?:(?:the )?(?:current|highest|latest)[ _]?)?term|(?:当前|最高|最大)?任期号?"
ENTRY = r"t?\d{1,9}"
COMMAND = r"\(?(?:[a-z]+ ?(?:=|<-) ?\w+|[a-z]\w*)\)?"
PAIR = r"[(<\[](?:term[ =:]*)?(\d+), ?([^()<>\[\],]+)[)>\]]"
DOTTED = r"(?<![\w.])(\d{1,2})[./@](\d{1,2})(?!\w|[./@]\d)|[(<](\d+), ?(\d+), ?[a-z][^()<>,]*[)>]"
"""A term and an index, in either order, as in `2.3` and `<2, 3, add>`."""
ROLE = r"(?:(?:the|a|old|current|new) ){0,3}(?:leader|follower|candidate)|领导者|跟随者|候选[人者]"
LAST_TERM = r"last[ _]?(?:log)?[ _]?term|最后(?:一条日志的?)?任期号?"
LAST_INDEX = r"last[ _]?(?:log)?[ _]?index|(?:log )?length|最后(?:一条日志的?)?索引|日志长度"
TOPIC = r"pre-?vote|no-?op|snapshot|learner|non-voting|voted|commit(?:ted|index)|已提交|快照|投票给"


def _entries(after: str = "") -> Items:
    return Items(label("entry"), raft.MAX_ENTRIES, [slot("term", coloured=True)], after=after)


def _servers(*slots: Slot) -> Table:
    return Table("servers", label("server"), raft.MAX_SERVERS, "n", [*slots], _entries())


def _cells(terms: list[str]) -> list[Values]:
    return [{"term": term.lstrip("tT")} for term in terms]


def _log(row: Entry) -> list[int]:
    return [int(it["term"]) for it in row.items]


def take_log(part: Part) -> list[str] | None:
    """Take terms, also from pairs with an index or a command. None if the part says nothing of a log."""
    pairs = [it.groups() for it in compiled(PAIR).finditer(part.text)]
    dotted = [] if pairs else [[*filter(None, it.groups())] for it in compiled(DOTTED).finditer(part.text)]
    for terms, places in ([[it[side] for it in dotted] for side in sides] for sides in ((0, 1), (1, 0))):
        if dotted and places == [str(at + 1) for at in range(len(dotted))]:
            part.take_all(DOTTED)
            return terms
    indexes = [str(at + 1) for at in range(len(pairs))]
    first, second = ([it[side].strip() for it in pairs] for side in (0, 1))
    if pairs and all(compiled(COMMAND).fullmatch(it) for it in second):
        part.take_all(PAIR)
        return first
    if len(pairs) > 1 and indexes in (first, second) and all(it.isdigit() for it in second):
        part.take_all(PAIR)
        return second if first == indexes else first
    if terms := part.run_of(ENTRY):
        part.take(r"(?<=\0)(?:[ |,]+[-_])+[ |]*$")
        return terms
    return [] if part.take(rf"(?:an? )?(?:{NOTHING})|no entries|{DASH}|\[ ?\]") else None


def _unnamed_logs(part: Part) -> list[list[str]]:
    """Take `[1, 2] [1, 3]` or `1 2; 1 3`. `1, 2, 3` is one log, because no piece of it has two terms."""
    if lists := part.take_all(r"\[[\d ,]*\]" if part.find("[a-z]") else r"[\[(][\d ,]*[\])]"):
        return [re.findall(r"\d+", it[0]) for it in lists]
    if not (found := part.take(rf"^[\0 ]*(?:[\d;/|,-][\d ;/|,-]*|{NOTHING})(?=[.\0 ]*$)")):
        return []
    if not found[0].strip("\0 ;/|,"):  # Punctuation alone is no empty log.
        return []
    pieces = found[0].split(next((it for it in ";/|" if it in found[0]), ","))
    logs = [re.findall(r"\d+", it) for it in pieces if it.strip("\0 ")]
    return logs if any(len(it) > 1 for it in logs) else [re.findall(r"\d+", found[0])]


def _take_terms(asks: str, reader: Reader, part: Part) -> list[str]:
    """Take roles and current terms. They change no election, because any server can campaign in a later
    term. In `possible` they would count, so there a server's own are left unread."""
    if part.find("last|最后"):
        return []
    if part.names and asks != "possible":
        part.take_all(rf"\({ROLE}\)|(?:is )?(?:{ROLE})")
    term = rf"(?:{TERM}){IS}({NUMBER})"
    if asks == "electable":
        reader.skip(part, term)
    return [it[1] for it in part.take_all(rf"(?<!\(){term}" if asks == "possible" else term)]


def _take_summary(reader: Reader, part: Part) -> None:
    """Voters compare only the last term and the length, so any log that has them will do."""
    term, length = part.value(LAST_TERM), min(int(part.value(LAST_INDEX) or 0), raft.MAX_ENTRIES + 1)
    for row in reader.rows_of(part):
        row.items = _cells([term] * length)


def _take_server(reader: Reader, part: Part, is_down: bool, described: set[str]) -> None:
    log, is_bare = take_log(part), not part.text.strip("\0 ,;()")
    if log is not None or (part.is_headed and is_bare):
        for row in reader.rows_of(part):
            if log is not None and row.name in described:
                reader.twice(part, row.name)
            elif log is not None:
                described.add(row.name)
                row.items = _cells(log)
    elif is_down or (is_bare and all(map(reader.row, part.names))):
        part.claim()


def _fill_logs(asks: str, reader: Reader) -> Draft:
    """Only `electable` has servers that are down."""
    down = reader.listed(DOWN) if asks == "electable" else []
    terms, described = list[str](), set[str]()
    for part in reader.parts(reserved=rf"{TERM}|{DOWN}|terms|commit\w*"):
        if asks == "electable" and part.names and part.find(LAST_TERM) and part.find(LAST_INDEX):
            _take_summary(reader, part)
        terms += _take_terms(asks, reader, part)
        if not part.names:
            for log in _unnamed_logs(part):
                reader.rows_of(part)[0].items = _cells(log)
            continue
        is_down = asks == "electable" and not part.find("not|没|未") and bool(part.take(DOWN))
        down += part.names if is_down else []
        _take_server(reader, part, is_down, described)
    for at in reader.positions(down).split():
        reader.rows[int(at) - 1].values["down"] = ON
    if asks == "possible":
        reader.doubt_leader()
    if asks == "possible" and len(set(terms)) > 1:
        reader.objections.append(Refused("practice-own-terms"))
    return Draft({"servers": reader.rows}, {"term": max(terms, key=int)} if terms else {})


def _logs(draft: Draft) -> dict[str, Any]:
    return {"logs": {row.name: _log(row) for row in draft.tables["servers"]}}


def _electable(draft: Draft) -> tuple[Any, dict[str, str]]:
    return _logs(draft) | {"down": [row.name for row in draft.tables["servers"] if row["down"]]}, {}


def _safe(draft: Draft) -> tuple[Any, dict[str, str]]:
    last = max(max(_log(row), default=0) for row in draft.tables["servers"])
    return _logs(draft) | {"term": min(last, raft.MAX_TERM)} | draft.numbers("term"), {}


def _possible(draft: Draft) -> tuple[Any, dict[str, str]]:
    """Without a term, take the lowest one by which the logs can occur, if there is one."""
    data, _ = _safe(draft)
    raft.check_logs(data)
    logs = {name: tuple(log) for name, log in data["logs"].items()}
    if draft.settings["term"] or raft.find_flaw(logs):
        return data, {}
    highest = min(data["term"] + len(logs), raft.MAX_TERM)
    for term in range(data["term"], highest):
        with suppress(TooLarge):
            if find_history(logs, term) is not None:
                return data | {"term": term}, {}
    return data | {"term": highest}, {}


def _with_term() -> Layout:
    return Layout([_servers()], [slot("term", said="highest-term", optional=True)])


ELECTABLE = Form(
    lambda: Layout([_servers(slot("down", "switch"))]), partial(_fill_logs, "electable"), _electable, TOPIC
)
SAFE = Form(_with_term, partial(_fill_logs, "safe"), _safe, TOPIC)
POSSIBLE = Form(_with_term, partial(_fill_logs, "possible"), _possible, TOPIC)


# --- AppendEntries ------------------------------------------------------------------------------------------

FOLLOWER = r"(?:follower'?s?|跟随者的?) ?"
NUMBERS = {
    "prevLogIndex": r"prev(?:ious)?[ _]?(?:log)?[ _]?(?:index|idx)|pli",
    "prevLogTerm": r"prev(?:ious)?[ _]?(?:log)?[ _]?term|plt",
    "leaderCommit": r"leader(?:'s)?[ _]?commit(?:[ _]?index)?",
    "commitIndex": rf"(?:{FOLLOWER})?commit[ _]?index",
    "currentTerm": (
        rf"(?:{FOLLOWER})?(?:current[ _]?term|当前任期)"
        rf"|{FOLLOWER}(?:(?:is )?(?:in|at) )?(?:term|任期)"
    ),
    "term": r"(?:leader'?s? )?term|任期",
}
"""In the order in which they are taken, the more specific words first."""


def _append_layout() -> Layout:
    order = ("prevLogIndex", "prevLogTerm", "term", "currentTerm", "leaderCommit", "commitIndex")
    tables = [
        Table("log", label("log"), 1, items=_entries()),
        Table("entries", label("entries"), 1, items=_entries("prevLogIndex")),
    ]
    return Layout(tables, [Slot(key, plain(key), optional=not key.startswith("prev")) for key in order])


def _list_after(reader: Reader, words: str) -> list[str] | None:
    """Take the log that follows these words."""
    found = None
    listed = r"\[(?:[^\[\]\0]|\[[^\[\]]*\])*\]|(?:\([^()]*\)[ ,]*)+|[\d ,|t]*\d|-|" + NOTHING
    for whole in reader.wholes():
        while it := whole.find(rf"(?:{words})(?: ?(?:of |with )?terms?)?{IS}(?P<list>{listed})"):
            whole.line.blank(it.start(), it.start("list"))
            part = Part(whole.line, *it.span("list"))
            part.claim()
            if found is not None:
                reader.twice(part, it[0])
            part.take_all(r"(?:command|cmd) ?[=:] ?[^,})\]]*")
            found = [it[1] for it in part.take_all(r"term[ =:]*(\d+)")] or take_log(part) or []
    return found


def _fill_append(reader: Reader) -> Draft:
    settings: Values = {}
    reader.take_all(r"leader[ _]?id ?[:=] ?\w+|append ?entries(?: rpc)?")
    entries = _list_after(reader, r"entries(?:\[\])?|entry|(?:日志)?条目")
    log = _list_after(reader, rf"(?:{FOLLOWER})?(?:log|日志)|follower(?: has)?")
    reader.take_all(r"(?:with )?no entries|heartbeat|心跳" if not entries else "$^")
    for key, words in NUMBERS.items():
        reader.setting(settings, key, words)
    reader.take_all(r"to (?:an?|the) follower")
    if log is None:
        reader.objections.append(Refused("practice-missing-line", label="log"))
    rows = {key: [Entry(items=_cells(it or []))] for key, it in (("log", log), ("entries", entries))}
    return Draft(rows, settings)


def _append(draft: Draft) -> tuple[Any, dict[str, str]]:
    return {key: _log(rows[0]) for key, rows in draft.tables.items()} | draft.numbers(*NUMBERS), {}


APPEND = Form(_append_layout, _fill_append, _append, r"snapshot|快照")
