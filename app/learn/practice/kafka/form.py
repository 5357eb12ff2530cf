"""The editors of the kinds about Kafka, and how a text fills them."""

from __future__ import annotations

from typing import Any

from app.learn.practice.form import (
    ON,
    Draft,
    Entry,
    Items,
    Layout,
    Slot,
    Table,
    Values,
    choice,
    ids_of,
    label,
    slot,
)
from app.learn.practice.kafka.epochs import MAX_RECORDS
from app.learn.practice.kafka.partition import MAX_REPLICAS
from app.learn.practice.kind import Form
from app.learn.practice.names import with_extras
from app.learn.practice.text import plain
from app.learn.practice.typed.reader import NAMES, Part, Reader, names_in
from app.learn.practice.typed.words import DASH, DOWN, IS, LEADER, NOTHING, compiled
from app.sim.errors import Refused

LEADS = rf"{LEADER}|leads|\(?(?:领导者|主副本)\)?"
FOLLOWS = r"\(?(?:(?:is|the|a) ){0,2}follower\)?(?:'s)?|\(?(?:跟随者|从副本)\)?"
ISR = r"(?:the )?(?:isr|in-sync (?:replicas|set))|同步副本集合"
PARTITION = (
    r"(?:(?:a|the|某|一个) ?)?kafka ?(?:partition|分区)|(?:a|the) partition(?= has)|topic: \S+ partition: \d+"
)
"""Other partitions can be those of the network."""

# --- a write ------------------------------------------------------------------------------------------------

TOPIC = (
    r"isr|acks|unclean|elr|eligible|flush\w*|fsync|retr(?:y|ies)|fetch\w*|slow|power|watermark|hw"
    r"|高水位|断电|刷盘|重试|拉取|慢"
)
RECORD = r"(?: ?(?:x|it|the (?:record|write|message)|这条消息))?"
STATES = {
    "out": rf"out(?: of (?:sync|{ISR}))?|(?:not in|outside|has left) (?:sync|{ISR})"
    rf"|不在 ?(?:{ISR}) ?[中里]?|不同步",
    "slow": rf"slow|stalled|(?:has not|hasn't|does not|doesn't) (?:yet )?fetch(?:ed)?{RECORD}(?: yet)?"
    rf"|很?慢|(?:还没有?|没有|尚?未)拉取到?{RECORD}",
    "fetches": rf"fetche[sd]{RECORD}|(?:已经?)?拉取[到了]?{RECORD}",
    "down": r"down|offline|dead|已经?宕机|离线",
    "leader": LEADS,
}
"""In the order in which they are taken, negations first."""
IN_SYNC = rf"(?:still )?in (?:sync|{ISR})|仍?在 ?(?:{ISR}) ?[中里]?"
UNCLEAN = r"unclean(?:[. ]leader)?(?:[. ]elections?)?(?:\.enable)?|unclean ?选举"
POWER = r"loses power|power (?:loss|failure)|断电"
DESCRIBED = (
    r"topic: \S+ topicid: \S+ partitioncount: \d+|configs:|(?:lastknown)?elr:(?: n/a|(?= ?(?:[a-z]|$)))"
)
"""What `kafka-topics --describe` also prints. Eligible leader replicas could change the election, so only
empty lists of them are taken."""
STORAGE_CONFIGS = r"(?:segment|retention)\.(?:bytes|ms)=-?\d+|cleanup\.policy=(?:,?(?:delete|compact))+"
WRITES = r"(?:(?:a|the) producer |生产者)?(?:writes|sends|写入|发送) ?(?:x|a (?:record|message)|一条消息)"


def _write_layout() -> Layout:
    state = choice("state", "fetches", "slow", "out", "down", "leader", said="replica-state")
    settings = [
        choice("acks", "all", "1", "0"),
        Slot("minimum", plain("min.insync.replicas"), default="1"),
        slot("unclean", "switch"),
        slot("power", "switch"),
    ]
    return Layout([Table("replicas", label("replica"), MAX_REPLICAS, "n", [state])], settings)


def _take_settings(reader: Reader) -> Values:
    settings: Values = {}
    reader.setting(settings, "acks", "acks", r"all|-1|[01](?!\d)")
    reader.setting(settings, "minimum", r"min[. _]?(?:in-?sync[. _]replicas|isr)|(?:the )?minimum")
    reader.setting(settings, "size", r"replication[. ]?factor|rf|副本[数因]子?")
    reader.size = min(int(settings.pop("size", 0)), MAX_REPLICAS + 1)
    reader.take_all(rf"(?:{UNCLEAN}){IS}(?:false|off|disabled|已?关闭)|(?:no |without |关闭 ?)(?:{UNCLEAN})")
    if reader.take_all(rf"(?:开启 ?)?(?:{UNCLEAN})(?:{IS}(?:true|on|enabled|已?开启))?"):
        settings["unclean"] = ON
    if reader.take_all(rf"(?:^|(?:{LEADER}) ?)(?:{POWER})"):
        settings["power"] = ON
    reader.take_all(rf"{WRITES}|(?:{LEADER}) ?(?:then )?(?:crashes|fails|宕机)")
    return settings | {"acks": settings.get("acks", "all").lower().replace("-1", "all")}


def _take_names(reader: Reader, words: str) -> list[str]:
    found = reader.take_all(rf"(?:{words}){IS}[{{\[(]? ?(?P<names>{NAMES}) ?[}}\])]?(?! ?:)")
    return [reader.named(name).name for it in found for name in names_in(it["names"])]


def _take_replica(reader: Reader, part: Part, settings: Values) -> None:
    states = [state for state, words in STATES.items() if part.take(words)]
    is_named = any([part.take(IN_SYNC), part.take(FOLLOWS)])
    rows = reader.rows_of(part) if states or is_named or part.find(f"{DOWN}|{POWER}") else []
    for row in rows:
        for state in states:
            reader.put(part, row.values, "state", state)
    # When a follower fails could change the answer, so only the leader's failure is taken.
    if [it["state"] for it in rows] == ["leader"]:
        settings |= {"power": ON} if part.take(POWER) else {}
        part.take(DOWN)


def _fill_write(reader: Reader) -> Draft:
    """Let a replica of which nothing else is said fetch the write, unless a list of the ISR leaves it out."""
    reader.take_all(f"{PARTITION}|{DESCRIBED}|{STORAGE_CONFIGS}")
    settings = _take_settings(reader)
    isr = _take_names(reader, rf"(?<!in )(?<!of )(?<!the )(?<!在)(?<!在 )(?:{ISR})")
    assigned = _take_names(reader, r"(?:replicas|brokers|assignment|副本)(?!\W+\d(?![, ]+\d))")
    reader.take_size(MAX_REPLICAS)
    for name in _take_names(reader, LEADER):
        reader.named(name).values["state"] = "leader"
    for part in reader.parts(reserved="isr|acks|(?:lastknown)?elr"):
        if part.names:
            _take_replica(reader, part, settings)
    if assigned:
        reader.rows.sort(key=lambda it: [*assigned, it.name].index(it.name))
    else:
        reader.rows.sort(key=lambda it: it.name)
        reader.in_order()
    names = with_extras(ids_of(reader.rows), max(0, reader.size - len(reader.rows)))
    for row in (reader.named(name) for name in names.values()):
        is_out = bool(isr) and row.name not in isr
        state = row.values.setdefault("state", "out" if is_out else "fetches")
        if isr and state != "down" and is_out != (state == "out"):
            reader.objections.append(Refused("practice-kafka-isr", name=row.name))
    return Draft({"replicas": reader.rows}, settings)


def _write(draft: Draft) -> tuple[Any, dict[str, str]]:
    rows, settings = draft.tables["replicas"], draft.settings
    data = {"replicas": [it["state"] for it in rows], "acks": settings["acks"], **draft.numbers("minimum")}
    return data | {key: bool(settings[key]) for key in ("unclean", "power")}, ids_of(rows)


# --- truncation ---------------------------------------------------------------------------------------------

EPOCH = r"(?:(?:in|the|its|current|present) ){0,3}(?:leader[ _]?)?epoch|(?:当前的?)?(?:纪元|epoch)"
WATERMARK = r"(?:(?:the )?follower's )?(?:hw|high[ -]?water ?mark|watermark)|高水位"


def _truncate_layout() -> Layout:
    log = Items(label("record"), MAX_RECORDS, [slot("epoch", coloured=True)], from_zero=True)
    settings = [slot("epoch", said="leader-epoch", optional=True), slot("watermark", optional=True)]
    return Layout([Table("logs", label("replica"), 2, "n", items=log, first=label("leader"))], settings)


def _fill_truncate(reader: Reader) -> Draft:
    """Put the leader's row first, wherever the text has it."""
    settings: Values = {}
    roles = dict[str, bool]()
    reader.respell(rf"^(\w+) ?(?=\()({LEADS}|{FOLLOWS}) ?:", r"\1: \2")
    reader.take_all(rf"{PARTITION}|columns are numbered from 0|^offsets?:? ?0(?:[ ,]+\d+)*$")
    reader.take_size(2)
    reader.setting(settings, "epoch", EPOCH, r"\d{1,9}(?![ ,]*\d)")
    reader.setting(settings, "watermark", WATERMARK)
    for part in reader.parts(reserved="epochs?", roles=rf"^(?:{LEADER}|{FOLLOWS})(?! ?\(?(?-i:[A-Z])\b)"):
        if not part.names:
            continue
        leads = part.take(LEADS) or compiled(LEADS).fullmatch(part.names[0])
        follows = part.take(FOLLOWS) or compiled(FOLLOWS).fullmatch(part.names[0])
        part.take("epochs|纪元")
        log = part.run_of(r"e?\d{1,9}")
        if log or leads or follows or part.take(rf"{NOTHING}|{DASH}|\[ ?\]"):
            part.take(rf"{NOTHING}|{DASH}")
            for row in reader.rows_of(part):
                if log and row.items:
                    reader.twice(part, row.name)
                row.items = row.items or [{"epoch": it.lstrip("eE")} for it in log]
                roles |= {row.name: bool(leads)} if leads or follows else {}
    if reader.rows and not (roles and len({*roles.values()}) == len(roles)):
        reader.objections.append(Refused("practice-kafka-roles"))
    rows: list[Entry] = sorted(reader.rows, key=lambda it: -roles.get(it.name, 0.5))
    return Draft({"logs": rows}, settings)


def _truncate(draft: Draft) -> tuple[Any, dict[str, str]]:
    """Without an epoch, the leader has just been elected."""
    rows = draft.tables["logs"]
    if len(rows) < 2:
        raise Refused("practice-kafka-roles")
    leader, follower = ([int(it["epoch"]) for it in row.items] for row in rows)
    data = {"follower": follower, "leader": leader, "epoch": max([*leader, *follower], default=0) + 1}
    return data | draft.numbers("epoch", "watermark"), ids_of(rows)


WRITE = Form(_write_layout, _fill_write, _write, TOPIC)
TRUNCATE = Form(_truncate_layout, _fill_truncate, _truncate, r"kip|before|old|旧")
