"""What the editors of the four kinds share, and how a text fills their lanes.

A text lists each process's events (`P1: send m1, local`), tells them (`P1 sends m1 to P2`), or names them and
then joins the names (`P1: a b`, `P2: c d`, `b -> c`).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence

from app.learn.practice.form import Draft, Entry, Slot, Table, Values, diagram_table, slot
from app.learn.practice.order.events import EVENT, MAX_ON_A_LANE, MAX_PROCESSES, Lanes
from app.learn.practice.reading import MAX_QUOTED_CHARS
from app.learn.practice.typed.reader import Part, Reader
from app.learn.practice.typed.words import AND, COUNT, EDGE, HAN, IS, NODE, compiled, count_of
from app.sim.errors import Refused

NAME = r"[a-z][\w-]{0,15}(?<!-)"
LABEL = r"(?:[a-z]{1,2}\d|[a-z]\d\d|[a-z]'?)(?![\w'])"
MESSAGE = (
    rf"{EDGE}[ (]*(?:(?:a |the )?message |消息 ?)?(?!(?:to|from|marker|the|a \w{{4,}})\b)"
    r"(?P<message>\$?\w[\w']{0,12}(?:-\d{1,2})?)"
)
SEND = "sends?|sent|multicasts?|broadcasts?|发送|发出|广播|[多组]播"
RECEIVE = "receives?|received|recv|rcv|gets|接收|收到"
ALSO = rf"(?: and |和)(?-i:[A-Z])\d?\b(?! ?(?:{SEND}|{RECEIVE}))"
TO = rf"(?: ?(?:to|->|给|到) ?(?:{NODE} )?(?P<to>{NAME})(?:{ALSO})*)?"
FROM = rf"(?: from (?:{NODE} )?{NAME})?"
ACTIONS = {
    "local": r"(?:(?:has|does|performs) an? )?(?:local|internal)(?: event| step)?|(?:本地|内部)(?:事件)?",
    "send": rf"(?:{SEND}){MESSAGE}{TO}\)?",
    "receive": rf"(?:{RECEIVE}){MESSAGE}\)?{FROM}(?: ?\+ ?sends? (?P<then>\w{{1,16}}))?",
}
"""By what an event does. Each group of a pattern fills the slot of that name."""
SETTINGS = (
    r"(?-i:m)\d+|messages?|cut|frontier|at|clock|relation|shows|sequencer|order|start|vectors|balances?"
    r"|step|ties|消息|割集?|切割"
)
"""Before a colon, these name no process."""
ARROW = r"-+>|(?:sends (?:a message )?)?to|到|发给"
MESSAGE_LINE = rf"m\d* ?: ?(?:from |从)?{LABEL} ?(?:{ARROW})"
"""`M: a -> c` is a message, and `M: a b` a process."""
HEAD = (
    rf"(?:^|(?<=[;.] )|(?<=;))(?:(?:{NODE}|进程) ?)?(?P<name>{NAME}|\d|{HAN}{{1,4}}) ?:"
    rf"|(?:suppose )?(?:{NODE} ?)?(?P<owner>{NAME})(?: has (?:the )?events?| ?上?[的有]事件[为是有]?):?"
)
SUBJECT = rf"(?:{NODE} ?)?(?P<name>(?-i:[A-Z])\w{{0,15}}|[a-z]\d)(?<!then)(?<!it)(?<!and) ?(?:then |also )?"
BETWEEN = r"(?:[ ,;()]|->|and\b|then\b|然后|再|并)*"
JOINED = r"(?:(?:the )?messages?|消息) ?(?:are|transits?)?:?"
TASK = (
    r"(?:^|(?<=[.?)] ))(?:give|find|compute|label|mark|indicate|write|assign|when (?:is|are|does|do|will))\b"
    r"(?:(?!\b(?:if|assum|given|with \d))[^.?:=\0])*\??"
)
"""What is asked of the student, up to a condition."""
TOPIC = (
    r"events?\b.{0,30}(?:count|increment)|increment\w*|ticks?|initial\w*|starts?|ties?|tie-?break\w*"
    r"|初始|初值|并列|平局|步长"
)


def table(*, more: Sequence[str] = (), slots: Sequence[Slot] = (), cut: bool = False) -> Table:
    own = [slot("label", "word", optional=True), *slots]
    return diagram_table(MAX_PROCESSES, MAX_ON_A_LANE, more=more, slots=own, cut=cut)


def take_lanes(reader: Reader, actions: Mapping[str, str], keeps: Iterable[str]) -> list[Entry]:
    """Return the processes with their events, which have only the slots of all kinds and those in `keeps`."""
    reader.respell(r"([a-z]\d?)_\{?(\d{1,2})\}?", r"\1\2")
    reader.respell(r"(write|note) down", r"\1")  # No process is down.
    reader.respell(r"(m\d):(\d)", r"\1-\2")
    reader.respell(r"process (\d)(?!\d)", r"P\1")
    for part in reader.wholes():
        reader.take_questions(part, TASK)
        if size := part.take(rf"({COUNT})[ 个]?(?:process|node|进程|节点)(?:e?s)?"):
            reader.size = min(count_of(size[1]), MAX_PROCESSES + 1)
    _take_lists(reader, actions)
    is_listed = bool(reader.rows)
    if not is_listed:
        _infer_lanes(reader)
    _take_arrows(reader)
    _take_sentences(reader, actions)
    if not is_listed:
        reader.rows.sort(key=lambda it: it.name)
    reader.in_order()
    events, kept = [it for row in reader.rows for it in row.items], {"does", "message", "label", *keeps}
    for it in events:
        for key in it.keys() - kept:
            del it[key]
    if all(it["does"] == "local" for it in events):
        reader.objections.append(Refused("practice-order-no-message"))
    return reader.rows


def _take_lists(reader: Reader, actions: Mapping[str, str]) -> None:
    """Take `P1: …`. A name that stands alone in its line heads the lines below it."""
    above = ""
    for whole in reader.wholes():
        heads = [*compiled(HEAD).finditer(whole.text)]
        if above and not heads and (events := _take_events(whole, actions, True)):
            reader.named(above).items += events
            continue
        above = ""
        if heads and compiled(rf" ?{LABEL} ?:").match(whole.text, heads[0].end()):
            del heads[1:]  # In `P1: a: local; b: send m1`, b is an event.
        for head, end in zip(heads, [*(it.start() for it in heads[1:]), whole.end], strict=False):
            name, body = head["name"] or head["owner"], _sentence(whole, head.end(), end)
            name = f"P{name}" if name.isdigit() else name
            if compiled(SETTINGS).fullmatch(name) or compiled(MESSAGE_LINE).match(whole.text, head.start()):
                continue
            if not body.text.strip() and compiled(rf"{LABEL}").fullmatch(name):
                above = name
            if (events := _take_events(body, actions, True)) or above or body.take(r"^ ?-$"):
                whole.line.blank(*head.span())
                body.claim()
                reader.named(name).items += events


def _take_sentences(reader: Reader, actions: Mapping[str, str]) -> None:
    verbs = "|".join(re.sub(r"\(\?P<\w+>", "(?:", it) for it in actions.values())
    for whole in reader.wholes():
        heads = [*compiled(rf"{SUBJECT}(?={verbs})").finditer(whole.text)]
        for head, end in zip(heads, [*(it.start() for it in heads[1:]), whole.end], strict=False):
            body = _sentence(whole, head.end(), end)
            if events := _take_events(body, actions, False):
                whole.line.blank(*head.span())
                body.claim()
                reader.named(head["name"]).items += events


def _sentence(whole: Part, start: int, end: int) -> Part:
    stop = re.compile(r"\.(?: |$)|\0").search(whole.text, start, end)
    return Part(whole.line, start, stop.start() if stop else end)


def _take_events(part: Part, actions: Mapping[str, str], has_labels: bool) -> list[Values]:
    """Take events from the start of a part, as far as they go."""
    events, at, text = list[Values](), 0, part.text
    while True:
        between = compiled(BETWEEN).match(text, at)
        at = between.end() if between else at
        label = compiled(rf"({LABEL})(?: ?[:=(] ?| )?").match(text, at) if has_labels else None
        event, end = _action(text, at, actions)
        if label and not event:
            # In `a b record`, b is an event of its own.
            named = {it: actions[it] for it in actions if it in ACTIONS or label[0].strip() != label[1]}
            event, end = _action(text, label.end(), named)
            event = (event or {"does": "local"}) | {"label": label[1]}
        if not event:
            part.line.blank(part.start, part.start + at * bool(events))
            return events
        events.append(event)
        at = end


def _action(text: str, at: int, actions: Mapping[str, str]) -> tuple[Values, int]:
    for does, pattern in actions.items():
        if found := compiled(pattern).match(text, at):
            slots = {key.rstrip("_"): value for key, value in found.groupdict().items() if value}
            return {"does": does, **slots}, found.end()
    return {}, at


def _infer_lanes(reader: Reader) -> None:
    """In `P1 -> Q2`, these are the first event of P and the second of Q. In `P1 -> P2` they are processes."""
    text = " ".join(it.text for it in reader.wholes())
    arrows = re.findall(r"\b([A-Za-z])([1-9]\d?) ?-+> ?([A-Za-z])([1-9]\d?)\b", text, re.A)
    if all(sender != receiver for sender, _, receiver, _ in arrows):
        ends = sorted((letter, int(number)) for it in arrows for letter, number in (it[:2], it[2:]))
        for letter, count in dict(ends).items():
            events = [{"does": "local", "label": f"{letter}{at + 1}"} for at in range(count)]
            reader.named(letter.upper()).items += events


def _take_arrows(reader: Reader) -> None:
    """Without any arrows, `s1` sends what `r1` receives."""
    events = {it["label"].lower(): it for row in reader.rows for it in row.items if "label" in it}
    if not events:
        return
    known = "|".join(rf"{re.escape(it)}(?![\w'])" for it in events)
    found = reader.take_all(
        rf"(?:(?P<message>m\d{{0,2}}) ?(?:[:=(]|is sent|goes)? ?)?(?:from |从)?(?P<start>{known}) ?"
        rf"(?:{ARROW}) ?(?P<end>{known})\)?"
    )
    arrows = [(it["message"], it["start"].lower(), it["end"].lower()) for it in found]
    if arrows:
        reader.take_all(rf"(?:there are )?{JOINED}")
    elif all(it["does"] == "local" for it in events.values()):
        arrows = [
            (f"m{it[1:]}", f"s{it[1:]}", it) for it in events if it[0] == "r" and f"s{it[1:]}" in events
        ]
    taken = {it[0] for it in arrows} | {it.get("message") for row in reader.rows for it in row.items}
    free = (name for at in range(1, len(taken) + len(arrows) + 1) if (name := f"m{at}") not in taken)
    sent = dict[str, str]()
    for message, start, end in arrows:
        sent[start] = sent.get(start) or message or next(free)
        if events[end]["does"] != "local":
            reader.objections.append(Refused("practice-order-one-each", event=events[end]["label"]))
        events[end] |= {"does": "receive", "message": sent[start]}
    for start, message in sent.items():
        it = events[start]
        if it["does"] not in ("local", "receive"):
            reader.objections.append(Refused("practice-order-one-each", event=it["label"]))
        it |= {"then": message} if it["does"] == "receive" else {"does": "send", "message": message}


def take(reader: Reader, pattern: str) -> re.Match[str] | None:
    """Take words that may also stand in a question, which then counts as read. If they come again,
    as a second cut does, that is left unread."""
    for part in reader.wholes():
        if found := part.take(pattern):
            return found
    for it in reader.questions:
        if asked := compiled(pattern).search(it.words):
            reader.use(it, asked[0])
            if re.search(rf"{pattern}|[({{]\w{{1,3}},", it.words[asked.end() :], re.I):
                reader.held.append(it)
            return asked
    return None


def take_numbers(reader: Reader, words: str) -> str:
    """Take a number for each process: `words: 3 0 5`, or `words: P1 = 3, P3 = 5`."""
    pair = rf"({'|'.join(re.escape(it.name) for it in reader.rows) or '$^'}){IS}\$?(\d{{1,6}})"
    if found := take(reader, rf"(?:{words}){IS}[({{]?(?:{pair}(?:{AND})?)+[)}}]?"):
        given = {name.lower(): value for name, value in compiled(pair).findall(found[0])}
        return " ".join(given.get(it.name.lower(), "0") for it in reader.rows)
    found = take(reader, rf"(?:{words}){IS}[(\[]?(?P<all>\$?\d{{1,6}}(?:{AND}\$?\d{{1,6}})*)[)\]]?")
    return " ".join(re.findall(r"\d+", found["all"])) if found else ""


def per_process(draft: Draft, key: str, size: int = 1) -> dict[str, list[int]]:
    """Return a setting that has `size` numbers for each process, or that many for all of them."""
    rows, text = draft.tables["processes"], draft.settings[key]
    numbers = [int(it) for it in re.findall("[0-9]+", text)]
    numbers *= len(rows) if len(numbers) == size else 1
    if text and (len(numbers) != size * len(rows) or re.search(r"[^0-9 ,;()\[\]$]", text)):
        raise Refused("practice-order-each", text=text[:MAX_QUOTED_CHARS], count=size, at=f"settings/{key}")
    return {row.name: numbers[at * size : (at + 1) * size] for at, row in enumerate(rows) if text}


def lanes_of(draft: Draft) -> Lanes:
    """Slots that an event of its sort does not have may still hold what was typed earlier."""

    def written(it: Values) -> str:
        words = [f"{it['label']}:" * bool(it["label"]), it["does"]]
        words += [it["message"]] * (it["does"] not in ("local", "record"))
        words += ["send", it["then"]] if it.get("then") and it["does"] == "receive" else []
        words += ["to", it["to"]] if it.get("to") and it["does"] == "send" else []
        return " ".join(filter(None, words))

    return {row.name: [*map(written, row.items)] for row in draft.tables["processes"]}


def lines_of(lanes: Lanes, more: Callable[[re.Match[str]], str] = lambda _event: "") -> list[str]:
    """Write the lanes as `take_lanes` reads them."""

    def written(text: str) -> str:
        found = EVENT.fullmatch(text)
        assert found
        return text.replace(" send ", " + send " if found["then"] else " send ") + more(found)

    return [f"{name}: {', '.join(map(written, events)) or '-'}" for name, events in lanes.items()]
