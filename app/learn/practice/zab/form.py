"""The editors of the kinds about ZAB, and how a text fills them."""

from __future__ import annotations

import re
from typing import Any

from app.learn.practice.form import (
    ON,
    Draft,
    Entry,
    Items,
    Layout,
    Table,
    Values,
    choice,
    ids_of,
    label,
    slot,
)
from app.learn.practice.kind import Form
from app.learn.practice.reading import MAX_QUOTED_CHARS
from app.learn.practice.typed.reader import NAMES, Reader, names_in
from app.learn.practice.typed.words import DASH, DOWN, IS, LEADER, NODE, NOTHING, compiled
from app.learn.practice.zab.disks import MAX_LOG_LENGTH, MAX_SERVERS, MAX_STEPS, Zxid
from app.sim.errors import Refused

ZXID = r"0x[0-9a-f]{1,16}|[(<]\d{1,9}, ?\d{1,9}[)>]|\d{1,9}(?:[.:]\d{1,9})?"
ZXID_WORD = r"(?:last[ _]?)?zxid|事务 ?id"
EPOCH = r"(?:current[ _]?)?epoch|纪元"
START = r"(?:re)?start(?:s|ed)?|(?:re)?joins?|recovers|comes? (?:back|up)|boots?|启动|重启|加入|恢复"
CRASH = rf"{DOWN}|kill|stop|关闭"
IN_TURN = (
    r"(?:start(?:up|ed)? )?(?:in (?:the |this )?)?order|one by one|one after (?:the other|another)|in turn"
    r"|依[次序]|(?:启动|按)?顺序"
)
VOTE = r"\((\d{1,9}), ?(0x[0-9a-f]+|[\d.]{1,19}), ?(\d)\)"
"""An epoch, a zxid and an id, in the order in which they are compared."""
SERVERS = rf"{NAMES}(?: ?-> ?{NAMES}){{0,8}}"
STEP = (
    rf"(?:(?:{LEADER}) ?)?(?:(?P<verb>{START}|{CRASH}"
    rf"|{IN_TURN})(?: {NODE}s)?{IS}(?P<after>{SERVERS})(?! ?[:=(])"
    rf"|(?<![\w.=:])(?<![=:] )(?<!zxid )(?<!epoch )(?!\d)(?P<before>{SERVERS})"
    rf"(?: ?(?:has|have|is|are|then|both|都|已经?|同时|依次)){{0,3}} ?(?P<last>{START}|{CRASH}))"
    r"|start(?:ed)? (?:one by one|one after (?:the other|another)|in turn)(?!:| in)|依[次序]启动"
)
Step = tuple[str, list[str]]
EACH = "*"
"""Stands for all servers, one by one."""
TOPIC = rf"observer|weight|leads|\((?:(?:my|s)?id|zxid),|order|reverse|{START}|观察者|权重|顺序|倒序"


def _written(zxid: str) -> str:
    return ".".join(re.findall(r"\d+", zxid)) if zxid[:1] in "(<" or ":" in zxid else zxid


def _zxid(word: str, at: str, epoch: int = 0) -> Zxid:
    """Read `2.3`, ZooKeeper's own `0x200000003`, or a plain counter, which is one of this epoch or else of
    1."""
    if re.fullmatch("0x[0-9a-f]{9,16}|0x0+", word := word.lower().replace(",", ".")):
        return divmod(int(word, 16), 2**32)
    if found := re.fullmatch(r"(?:([0-9]{1,9})\.)?([0-9]{1,9})", word):
        return int(found[1] or epoch or min(1, int(found[2]))), int(found[2])
    raise Refused("practice-zab-zxid", word=word[:MAX_QUOTED_CHARS], at=at)


# --- who leads ----------------------------------------------------------------------------------------------


def _leader_layout() -> Layout:
    disk = [
        slot("epoch", optional=True, coloured=True),
        slot("zxid", "dotted", optional=True, coloured=True, hint="0.0"),
    ]
    step = [choice("event", "start", "crash"), slot("servers", "rows", among="servers")]
    return Layout(
        [
            Table("servers", label("server"), MAX_SERVERS, "n", disk),
            Table("steps", label("step"), MAX_STEPS, "", step),
        ]
    )


def _take_steps(reader: Reader) -> list[Step]:
    """Take `start n1 n2`, `S3 crashes` and `order: 1 2 3`, in the order of the text."""
    steps: list[Step] = []
    for part in reader.wholes():
        is_in_turn = part.find(IN_TURN)
        for it in (found := part.take_all(STEP)):
            names = names_in(it["after"] or it["before"] or "") or [EACH]
            event = "crash" if compiled(CRASH).fullmatch(it["verb"] or it["last"] or "") else "start"
            steps += (
                [(event, [name]) for name in names] if is_in_turn and event == "start" else [(event, names)]
            )
        if found:
            part.take_all(rf"{IN_TURN}|(?:are |is )?started|启动|first|next|later|finally|之?后|先")
    return steps


def _take_votes(reader: Reader) -> list[str]:
    voters = []
    for part in reader.wholes():
        for vote in part.take_all(VOTE):
            voters.append(f"n{vote[3]}")
            reader.put(part, reader.named(voters[-1]).values, "epoch", vote[1])
            reader.put(part, reader.named(voters[-1]).values, "zxid", vote[2])
    return voters


def _take_disks(reader: Reader, crashing: list[str]) -> list[str]:
    """Return the servers that are marked as down. A server is called the leader only if it is gone."""
    down, pairs = [], []
    for part in reader.parts(reserved=rf"{EPOCH}|{ZXID_WORD}|myid|sid|id", roles=r"^(?:my|s)id ?[=:] ?\d"):
        if not part.names:
            continue
        if number := re.search(r"\d+$", part.names[0]):
            part.take(rf"(?:my|s)?id{IS}{number[0]}(?!\d)")
            pairs.append(part.find(rf"\({number[0]},"))
        values = {"epoch": part.value(EPOCH), "zxid": part.value(ZXID_WORD, ZXID)}
        if not values["zxid"] and (found := part.take(rf"(?<![\w.])(?:{ZXID})(?!\w|\.\w)")):
            values["zxid"] = found[0]
        down += part.names if part.take(DOWN) else []
        if part.names[0] in down + crashing:
            part.take(LEADER)
        if part.take(rf"{NOTHING}|{DASH}") or any(values.values()) or part.names[0] in down or part.is_headed:
            for row in reader.rows_of(part):
                for key, value in values.items():
                    reader.put(part, row.values, key, value and _written(value))
    if len(pairs) > 1 and all(pairs):
        reader.objections.append(Refused("practice-zab-pairs"))
    return down


def _fill_leader(reader: Reader) -> Draft:
    reader.take_size(MAX_SERVERS)
    reader.take_all(
        r"\(epoch, ?zxid, ?(?:my|s)?id\)|(?:with )?no data|(?:没有|无)(?:历史)?数据"
        rf"|(?:my|s)?ids? ?(?:are|分别为|为)? ?1 ?(?:to|到|-|~) ?{reader.size}"
    )
    voters, steps = _take_votes(reader), _take_steps(reader)
    down = _take_disks(reader, steps[0][1] if steps and steps[0][0] == "crash" else [])
    for name in [name for _, names in steps for name in names if name != EACH] if not reader.rows else ():
        reader.named(f"n{name}" if name.isdigit() else name)
    rows = reader.in_order(fills_gaps=True)
    steps = [
        it
        for step in steps
        for it in ([("start", [row.name]) for row in rows] if step[1] == [EACH] else [step])
    ]
    # The zxids are those at the time of a first crash. To start its servers before it would overwrite them.
    while steps and steps[0][0] == "crash":
        down += steps.pop(0)[1]
    reader.doubt_leader(down)
    if down or not steps:
        absent = reader.positions(down).split()
        up = [it.name for at, it in enumerate(rows, start=1) if str(at) not in absent]
        steps.insert(0, ("start", [it for it in up if it in voters or not voters]))
    listed = [Entry(values={"event": event, "servers": reader.positions(names)}) for event, names in steps]
    return Draft({"servers": rows, "steps": listed})


def _by_id(rows: list[Entry]) -> list[int]:
    """Return the rows' positions in the order of their ids: the numbers in their names, if all have one."""
    numbers = [re.search(r"[0-9]+$", it.name) for it in rows]
    ids = [int(it[0]) for it in numbers if it]
    return sorted(range(len(rows)), key=ids.__getitem__ if len(ids) == len(rows) else None)


def _leader(draft: Draft) -> tuple[Any, dict[str, str]]:
    rows, servers = draft.tables["servers"], []
    for at in (order := _by_id(rows)):
        epoch, word = rows[at]["epoch"], rows[at]["zxid"]
        zxid = _zxid(word, f"servers/{at}/zxid", int(epoch or 0)) if word else (0, 0)
        servers.append({"epoch": int(epoch or zxid[0]), "zxid": zxid})
    steps = [
        {it["event"]: sorted(order.index(at - 1) + 1 for at in it.positions("servers"))}
        for it in draft.tables["steps"]
    ]
    return {"servers": servers, "steps": steps}, ids_of(rows[at] for at in order)


# --- synchronisation ----------------------------------------------------------------------------------------

LATE = (
    r"late|(?:re)?joins (?:later|after the election)|comes? back later"
    r"|misses the election|(?:稍后|选举后)(?:加入|恢复|重启)|迟到"
)


def _sync_layout() -> Layout:
    log = Items(label("transaction"), MAX_LOG_LENGTH, [slot("zxid", "dotted", coloured=True)])
    settings = [slot("committed", "dotted", optional=True), slot("window", optional=True, hint="500")]
    return Layout(
        [Table("servers", label("server"), MAX_SERVERS, "n", [slot("late", "switch")], log)], settings
    )


def _rivals(reader: Reader, name: str) -> list[str]:
    """Return the servers that must have missed the election, because they would have beaten this leader. If
    ids are only places in the list, it gets the last one, which wins a tie."""
    rows, leader = reader.rows, reader.row(name)
    if leader and not all(it.name[-1].isdigit() for it in rows):
        rows.sort(key=lambda it: it is leader)
    try:
        ranked = sorted(rows, key=lambda it: [_zxid(last["zxid"], "") for last in it.items[-1:]])
    except Refused:
        return []  # The draft's check names that zxid.
    return [it.name for it in ranked[ranked.index(leader) + 1 :]] if leader else []


def _fill_sync(reader: Reader) -> Draft:
    settings: Values = {}
    reader.setting(settings, "committed", r"(?:last )?committed(?: up to| zxid)?|已提交到?", ZXID)
    reader.setting(settings, "window", "window|窗口")
    late, leaders = reader.listed("late"), list[str]()
    for part in reader.parts(reserved=ZXID_WORD):
        if (
            part.names
            and not part.find("old")
            and (part.take(LEADER) or compiled(LEADER).fullmatch(part.names[0]))
        ):
            leaders += part.names
            part.claim()
        if part.names and part.take(LATE):
            late += part.names
            part.claim()
        if not part.names and part.find(r"[^\d\0 .,x\[\]a-f-]"):
            continue
        part.take(r"zxids?")
        log = [_written(it) for it in part.run_of(ZXID)]
        if log or part.take(rf"{NOTHING}|{DASH}|\[ ?\]") or part.is_headed:
            for row in reader.rows_of(part):
                if row.items:
                    reader.twice(part, row.name)
                row.items = row.items or [{"zxid": it} for it in log]
    named, rows = [it.name for it in reader.rows], reader.in_order(fills_gaps=True)
    if len(rows) > len(named):
        reader.objections.append(
            Refused("practice-sync-missing", server=next(it.name for it in rows if it.name not in named))
        )
    for name in leaders[:1]:
        late += _rivals(reader, name)
    for at in reader.positions(late).split():
        rows[int(at) - 1].values["late"] = ON
    return Draft({"servers": rows}, {key: _written(it) for key, it in settings.items()})


def _sync(draft: Draft) -> tuple[Any, dict[str, str]]:
    rows, committed = draft.tables["servers"], draft.settings["committed"]
    order = _by_id(rows)
    logs = [
        [_zxid(it["zxid"], f"servers/{at}/{place}/zxid") for place, it in enumerate(rows[at].items)]
        for at in order
    ]
    late = [sid for sid, at in enumerate(order, start=1) if rows[at]["late"]]
    data = {"logs": logs, "late": late, "committed": _zxid(committed or "0", "settings/committed")}
    return data | draft.numbers("window"), ids_of(rows[at] for at in order)


WHO_LEADS = Form(_leader_layout, _fill_leader, _leader, TOPIC)
SYNC = Form(_sync_layout, _fill_sync, _sync, rf"{TOPIC}|committed|已提交")
