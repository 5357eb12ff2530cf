"""From a text to a draft, and from a draft to a `given`."""

from __future__ import annotations

import re
from copy import deepcopy
from dataclasses import dataclass, replace
from typing import Any

import msgspec

from app.learn.practice.form import Draft, Layout, checked
from app.learn.practice.kind import Kind
from app.learn.practice.names import NODE, Names, renamed
from app.learn.practice.reading import MAX_QUOTED_CHARS
from app.learn.practice.text import Text, say
from app.learn.practice.typed.prose import could_matter
from app.learn.practice.typed.quoting import sentences_with
from app.learn.practice.typed.reader import Reader, Unread
from app.learn.practice.typed.transcripts import Transcript, code_block_in, transcripts_in
from app.sim.errors import Refused

ASSUMPTIONS = (
    "practice-history-columns",
    "practice-history-strict",
    "practice-history-other-model",
    "practice-zab-pairs",
    "practice-commit-silent",
    "practice-quorum-when",
    "practice-story-acceptors",
    "practice-story-whom",
    "practice-order-no-message",
)
"""Objections that name a choice which may well be right. After any other, the draft is not the text."""


@dataclass(frozen=True)
class Reading:
    draft: Draft
    unread: list[Unread]
    doubt: Refused | None
    """Why the draft may be another question than the text. It is then answered only on demand."""
    is_transcript: bool = False
    """Whether an assistant has written it, who can have misread the question."""
    objections: tuple[Refused, ...] = ()
    """What speaks against the draft, besides the unread words."""

    @property
    def left_out(self) -> list[str]:
        return [it.words for it in self.unread if not it.only_asks]

    @property
    def needs_check(self) -> bool:
        """Whether a page asks for a look at the board before it shows the answer."""
        return self.is_transcript or bool(self.left_out or self.doubt)

    @property
    def caveat(self) -> Text | None:
        """The sentence with which an answer says what it leaves out."""
        quotes = [say("form.quoted", words=_beginning(it)) for it in self.left_out]
        return say("form.left-out", words=quotes) if quotes else None


def read_text(kind: Kind[Any], text: str) -> Reading:
    """Fill a draft as far as the text can be read. Raises Refused only if the text is too long."""
    if transcripts := transcripts_in(text):
        reading = read_transcript(kind, text, transcripts[0])
        several = Refused("practice-transcripts", count=len(transcripts))
        objections = (several, *reading.objections)
        return replace(reading, doubt=several, objections=objections) if transcripts[1:] else reading
    reading = _read(kind, Reader(text))
    if reading.doubt and (block := code_block_in(text)):
        # Without `kind:`, this need not be an assistant's reply, and the remarks can be part of the question.
        reader = Reader(text, block)
        reader.held += [it for it in reader.remarks if could_matter(it.words, False, (), kind.form.topic)]
        return replace(_read(kind, reader), is_transcript=True)
    return reading


def read_transcript(kind: Kind[Any], text: str, transcript: Transcript) -> Reading:
    """Read one block of an assistant's reply. The other blocks are questions of their own."""
    reader = Reader(text, transcript)
    others = {number for it in transcripts_in(text) if it != transcript for number in it.lines}
    reader.remarks = [it for it in reader.remarks if it.line not in others]
    return replace(_read(kind, reader), is_transcript=True)


def _read(kind: Kind[Any], reader: Reader) -> Reading:
    draft = kind.form.fill(reader)
    unread = [
        msgspec.structs.replace(it, matters=False, only_asks=True)
        if _is_title(kind, it, reader.typed)
        else it
        for it in reader.unread(kind.form.topic)
    ]
    cut_short = [Refused("practice-cut-short")] if _shorten(draft, kind.form.layout()) else []
    objections = cut_short + reader.objections
    doubts = objections + [
        Refused("practice-unread", line=it.line, words=_beginning(it.words)) for it in unread if it.matters
    ]
    return Reading(draft, unread, doubts[0] if doubts else None, objections=tuple(objections))


def _is_title(kind: Kind[Any], unread: Unread, typed: list[str]) -> bool:
    """Return whether the words are the first line, and only name the kind, its protocol or its rows."""

    def bare(words: str) -> str:
        return "".join(words.lower().split()).strip("#*:：").removesuffix("s")

    called, noun = say(f"{kind.name}.called"), kind.form.layout().tables[0].noun
    rows = ["", noun.en, noun.zh, "log", "日志"]
    titles = [called.en, called.zh, *(topic + it for topic in ("", kind.topic) for it in rows)]
    number, line = next((at, it) for at, it in enumerate(typed, start=1) if it.strip())
    return unread.line == number and bare(unread.words) == bare(line) and bare(line) in map(bare, titles)


def _beginning(words: str) -> str:
    most = 2 * MAX_QUOTED_CHARS
    return words if len(words) <= most else re.sub(r" [!-~]*$", "", words[:most]) + "…"


def differs(kind: Kind[Any], reading: Reading, text: str) -> bool:
    """Return whether the draft is known to differ from the text, so that no page shows it. An assistant's
    reply is shown all the same, since no better text is to be had."""
    if not text.strip() or transcripts_in(text):
        return False
    table = kind.form.layout().tables[0]
    has_no_node = bool(table.stem and not table.count and not reading.draft.tables[table.key])
    # Words that were left out can contradict an assumption, or say more about an event.
    says_more = any(not it.endswith(("?", "？")) for it in reading.left_out)
    is_objected = any(says_more or it.code not in ASSUMPTIONS for it in reading.objections)
    rows = reading.draft.tables[table.key]
    events = {it.get("label") for row in rows for it in row.items} - {"a"}
    names_event = not events.isdisjoint(re.findall(r"\w+", " ".join(reading.left_out), re.A))
    return has_no_node or is_objected or names_event or any(it.matters for it in reading.unread)


def unread_sentences(reading: Reading, text: str) -> list[str]:
    """Return each sentence that was not read whole."""
    return [
        sentence
        for number, line in enumerate(text.splitlines(), start=1)
        for sentence in sentences_with(
            [it.words for it in reading.unread if it.line == number and not it.only_asks], line
        )
    ]


def lines_to_rewrite(kind: Kind[Any], reading: Reading, text: str) -> list[str]:
    """Return the lines that were not read whole, if the others have rows that were."""
    numbers = {it.line for it in reading.unread if not it.only_asks}
    lines = dict(enumerate(text.splitlines(), start=1))
    rest = read_text(kind, "\n".join(it for number, it in lines.items() if number not in numbers))
    has_rows = rest.draft.tables != read_text(kind, "").draft.tables
    return [lines[it].strip() for it in sorted(numbers)] if has_rows else []


def _shorten(draft: Draft, layout: Layout) -> bool:
    """Cut off what the editor has no room for. Return whether there was any."""
    is_long = False
    for table in layout.tables:
        rows = draft.tables.setdefault(table.key, [])
        lists: list[tuple[list[Any], int]] = [(row.items, table.items.most) for row in rows if table.items]
        for listed, most in [(rows, table.most), *lists]:
            is_long |= len(listed) > most
            del listed[most:]
    return is_long


def given_of(kind: Kind[Any], draft: Draft) -> tuple[Any, Names]:
    """Return a draft's `given`, and the names that differ from the ids of their nodes. Raises Refused."""
    draft = checked(draft, kind.form.layout())
    data, names = kind.form.given(deepcopy(draft))
    names = {key: name for key, name in names.items() if key != name}
    if _has_id_as_value(draft, names):
        names = {}
    try:
        given = kind.read(data)
    except Refused as refused:
        raise renamed(refused, names) from None
    return kind.as_asked(given) if kind.as_asked else given, names


def _has_id_as_value(draft: Draft, names: Names) -> bool:
    """Return whether a value looks like the id of a node, so that it would be renamed with that node."""
    rows = [row for table in draft.tables.values() for row in table]
    filled = [draft.settings, *(it.values for it in rows), *(item for it in rows for item in it.items)]
    return any(it in names for values in filled for value in values.values() for it in NODE.findall(value))
