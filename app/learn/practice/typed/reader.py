"""A text from which a kind takes what it understands. Whatever it does not take is reported.

Nothing here knows a protocol. A kind takes its settings from the whole text, and then the values of each row
from the part that follows the row's name.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from itertools import groupby
from typing import NamedTuple

from app.learn.practice.form import Entry, Values
from app.learn.practice.question import Data
from app.learn.practice.reading import MAX_QUOTED_CHARS
from app.learn.practice.typed.asking import only_asks, runs_on
from app.learn.practice.typed.labels import Label, identity, labels_in
from app.learn.practice.typed.lines import COMMENT, lines_of, plain
from app.learn.practice.typed.prose import QUESTION, could_matter, is_terse, says_something
from app.learn.practice.typed.quoting import GAP, quoted
from app.learn.practice.typed.transcripts import UNSUPPORTED, Transcript, is_frame
from app.learn.practice.typed.words import AND, EDGE, IS, LEADER, NODE, NUMBER, SIZE, compiled, count_of
from app.sim.errors import Refused

MAX_TEXT_CHARS = 4000
TAKEN = "\0"
SENTENCE_END = re.compile(r"\.(?: |$)|(?<=[a-z])\?")
NAMED = rf"(?:{NODE} ?)?(?:[a-z]{{0,6}}\d{{1,2}}(?!\d|\.\d)|(?-i:[A-Z])(?![\w(]))"
NAMES = rf"{NAMED}(?:{AND}{NAMED}){{0,24}}"
"""A list of nodes, as in `crash n3 and n4`."""


class Unread(Data, frozen=True):
    line: int
    words: str
    matters: bool = False
    """Whether they seem to state a fact. Other words can still do so, unless they only ask."""
    only_asks: bool = False


class Piece(NamedTuple):
    line: int
    start: int
    words: str


@dataclass
class Line:
    number: int
    text: str
    """What has been taken is blanked out, so that all else keeps its place."""
    strict: set[int] = field(default_factory=set)
    """The positions that belong to a row, where every word must be understood."""

    def blank(self, start: int, end: int) -> None:
        self.text = self.text[:start] + TAKEN * (end - start) + self.text[end:]


@dataclass
class Part:
    """A stretch of a line, and the names that stand before it."""

    line: Line
    start: int
    end: int
    names: list[str] = field(default_factory=list)
    head: int = 0
    """Where those names begin."""
    is_headed: bool = False

    @property
    def text(self) -> str:
        return self.line.text[self.start : self.end]

    def find(self, pattern: str) -> re.Match[str] | None:
        return compiled(pattern).search(self.text)

    def pieces(self, pattern: str) -> list[Piece]:
        found = compiled(pattern).finditer(self.text)
        return [Piece(self.line.number, self.start + it.start(), it[0]) for it in found if it[0]]

    def take(self, pattern: str) -> re.Match[str] | None:
        if found := self.find(pattern):
            self.line.blank(self.start + found.start(), self.start + found.end())
        return found

    def take_all(self, pattern: str) -> list[re.Match[str]]:
        found = [it for it in compiled(pattern).finditer(self.text) if it[0]]
        for it in found:
            self.line.blank(self.start + it.start(), self.start + it.end())
        return found

    def value(self, words: str, value: str = NUMBER) -> str:
        """Take `words: value`, and return the value."""
        found = self.take(rf"(?>(?:{words}){EDGE}){IS}[\"']?(?P<value>{value})[\"']?")
        return found["value"] if found else ""

    def run_of(self, item: str) -> list[str]:
        """Take the first run of items that only spaces, commas and bars divide."""
        found = self.take(rf"(?<![\w.-])(?:{item})(?:[ ,|]+(?:{item}))*(?!\w|\.\d)")
        return [it[0] for it in compiled(item).finditer(found[0])] if found else []

    def claim(self) -> None:
        """Take the names. From now on, whatever is left of this part matters."""
        if self.names:
            self.line.blank(self.head, self.start)
        self.line.strict.update(range(self.start, self.end))


class Reader:
    def __init__(self, text: str, transcript: Transcript | None = None) -> None:
        """With a transcript, only its lines are read, and the others are reported."""
        self.typed = text.splitlines()
        inside = transcript.lines if transcript else range(1, len(self.typed) + 1)
        text = "\n".join(it if at in inside else "" for at, it in enumerate(self.typed, start=1))
        if len(text) > MAX_TEXT_CHARS:
            raise Refused("practice-too-long", most=MAX_TEXT_CHARS)
        lines, rulers = lines_of(text)
        self.lines = [Line(number, it) for number, it in enumerate(lines, start=1) if it]
        late = {number: first for number, first in rulers.items() if first != 1}
        self.held = [Piece(number, 0, self.typed[number - 1].strip()) for number in late]
        self.skipped: list[Piece] = []
        self.remarks = [
            Piece(number, 0, found[0].strip())
            for number, line in enumerate(map(plain, self.typed), start=1)
            if (found := COMMENT.search(line) if number in inside else re.search(".+", line))
            and re.search(r"\w", found[0])
            and not is_frame(self.typed[number - 1])
        ]
        """Comments, and what stands around a transcript."""
        self.questions: list[Piece] = []
        self.used: list[Piece] = []
        """What is left of the questions from which a kind has taken something."""
        self.run_on: set[Piece] = set()
        """Questions whose first word could also be the last of a list before them."""
        for part in self.wholes():
            self.hold(part, UNSUPPORTED)
            self.take_questions(part, QUESTION.pattern)
        self.rows: list[Entry] = []
        """The nodes, in the order in which the text names them."""
        self.actors: set[str] = set()
        """Those who have a name but no row, so that a question can name them."""
        self.objections = [Refused("practice-ruler", line=number, first=it) for number, it in late.items()]
        self.size = 0
        """How many nodes the text says that there are."""

    def wholes(self) -> list[Part]:
        return [Part(line, 0, len(line.text)) for line in self.lines]

    def take_questions(self, whole: Part, pattern: str) -> None:
        for found in whole.take_all(pattern):
            self.questions.append(question := Piece(whole.line.number, found.start(), found[0].strip()))
            if runs_on(found.string[: found.start()], question.words):
                self.run_on.add(question)

    def use(self, question: Piece, taken: str = "") -> None:
        """Mark a question as read. Its unknown words, apart from those taken, are still reported."""
        self.questions.remove(question)
        self.used += [question._replace(words=it) for it in question.words.split(taken or TAKEN, 1)]

    def take_all(self, pattern: str) -> list[re.Match[str]]:
        return [found for part in self.wholes() for found in part.take_all(pattern)]

    def respell(self, pattern: str, spelling: str) -> None:
        """Write a kind's own short form out. This moves words, so it comes before the first `parts`."""
        for line in self.lines:
            line.text = compiled(pattern).sub(lambda it: it.expand(spelling), line.text)

    def skip(self, part: Part, pattern: str) -> None:
        """Take words that cannot change the answer, and report them."""
        self.skipped += part.pieces(pattern)
        part.take_all(pattern)

    def hold(self, part: Part, pattern: str) -> None:
        """Take words that would be misread, and report that they could change the answer."""
        self.held += part.pieces(pattern)
        part.take_all(pattern)

    def asks(self, pattern: str) -> bool:
        return any(compiled(pattern).search(it.words) for it in self.questions)

    def setting(self, values: Values, key: str, words: str, value: str = NUMBER) -> None:
        """Take `words: value` wherever it stands."""
        for part in self.wholes():
            while found := part.value(words, value):
                self.put(part, values, key, found)

    def listed(self, words: str) -> list[str]:
        """Take lists such as `down: S2, S3`, and return the names in them."""
        lead = rf"(?:^|(?<=[,;.(\0] )|(?<=[,;.(\0])|(?<=\d )(?=\S+:))(?:{words})(?: {NODE}s)?{IS}"
        found = self.take_all(rf"{lead}(?P<names>{NAMES})(?! ?[:=\[])")
        names = [name for it in found for name in names_in(it["names"])]
        # After a colon, any word is a name.
        for it in self.take_all(rf"^(?:{words}): ?(?P<names>[^:.;\0]+)$"):
            names += [name.strip("()") for name in re.split(AND, it["names"]) if name]
        return names

    def put(self, part: Part, values: Values, key: str, value: str) -> None:
        """Set a value, unless it is empty. One that contradicts an earlier one is objected to."""
        if value and values.setdefault(key, value) != value:
            self.twice(part, part.names[0] if part.names else key)

    def twice(self, part: Part, label: str) -> None:
        self.objections.append(
            Refused("practice-label-twice", line=part.line.number, label=label[:MAX_QUOTED_CHARS])
        )

    def doubt_leader(self, down: Collection[str] = ()) -> None:
        """Object to a running node that is called the leader, in a kind that cannot use that fact."""
        for row in self.rows:
            if compiled(LEADER).fullmatch(row.name) and row.name.lower() not in map(str.lower, down):
                self.objections.append(Refused("practice-named-leader", name=row.name))

    def take_size(self, most: int) -> None:
        """Take how many nodes there are, for a kind that can add those which the text does not describe."""
        for part in self.wholes():
            if not self.size and (found := part.take(SIZE)):
                self.size = min(count_of(found[1] or found[3]), most + 1)

    def parts(self, reserved: str = "", roles: str = "") -> Iterator[Part]:
        """Yield the whole text in parts, each with the names of the nodes that it is about, if any. A name
        that stands alone in a line heads the lines below it."""
        above: list[str] = []
        found = labels_in([line.text for line in self.lines], reserved, roles)
        for line, labels in zip(self.lines, found, strict=True):
            if above and not labels:
                yield Part(line, 0, len(line.text), above, 0, True)
                continue
            parts = [*_divided(line, labels)]
            for it in parts:  # `Carol: ???` is a row that cannot be read, and no remark.
                if it.is_headed and (len(it.names[0]) <= 2 or len(it.text.split()) <= 3):
                    line.strict.update(range(it.head, it.end))
            is_heading = len(parts) == 1 and parts[0].is_headed and not parts[0].text.strip()
            above = parts[0].names if is_heading else []
            yield from parts

    def row(self, name: str) -> Entry | None:
        """Return the row of a name. `s3` and `3` mean `Server 3`, unless another name has a 3 too."""
        same = [it for it in self.rows if it.name.lower() == name.lower()]
        loose = name.isdigit() or compiled(NODE).match(name)
        similar = [
            it
            for it in self.rows
            if identity(it.name) == identity(name) and (loose or compiled(NODE).match(it.name))
        ]
        return same[0] if same else similar[0] if len(similar) == 1 else None

    def rows_of(self, part: Part, stem: str = "n") -> list[Entry]:
        """Claim a part, and return the rows that it is about. Those that are new are added."""
        part.claim()
        if not part.names:
            taken = {it.name for it in self.rows}
            free = (f"{stem}{at}" for at in range(len(taken) + 1, 2 * len(taken) + 2))
            self.rows.append(Entry(next(it for it in free if it not in taken)))
            return self.rows[-1:]
        return [self.named(name) for name in part.names]

    def named(self, name: str) -> Entry:
        if not (row := self.row(name)):
            self.rows.append(row := Entry(name))
        return row

    def in_order(self, fills_gaps: bool = False) -> list[Entry]:
        """Return the rows by the numbers in their names, if all have one. With `fills_gaps`, a cluster that
        has `S3` also has `S1` and `S2`. It has as many rows as the text has said."""
        numbers = [re.fullmatch(r"(\D*)(\d+)", it.name) for it in self.rows]
        known = {int(it[2]): row for it, row in zip(numbers, self.rows, strict=True) if it}
        if len(known) < len(self.rows):
            return self.rows
        stem = numbers[0][1] if numbers and numbers[0] else "n"
        first, last = min([1, *known]), max(known, default=0)
        last = max(last if fills_gaps and last <= 9 else 0, self.size + first - 1 if last <= 9 else 0)
        known = {at: Entry(f"{stem}{at}") for at in range(first, last + 1)} | known
        self.rows = [known[at] for at in sorted(known)]
        return self.rows

    def positions(self, names: Collection[str]) -> str:
        """Return the value of a slot that has these rows. A name that has no row is objected to."""
        found = []
        for name in names:
            if row := self.row(name):
                found.append(next(at for at, it in enumerate(self.rows, start=1) if it is row))
            else:
                self.objections.append(Refused("practice-unknown-node", name=name))
        return " ".join(map(str, sorted(set(found))))

    def unread(self, topic: str) -> list[Unread]:
        """Return what no kind has taken: first what seems to state a fact, then other words where all must
        be understood, then the rest of each line, and last the questions that are recognised."""
        names, count = [it.name for it in self.rows], len(self.rows)
        if self.size and self.size != count:
            self.objections.append(Refused("practice-size-differs", said=self.size, count=count))

        def matters(words: str, is_question: bool) -> bool:
            if names:  # As in "the servers A to E".
                words = compiled(rf"{re.escape(names[0])} ?(?:[-~]|to|到) ?{re.escape(names[-1])}").sub(
                    "", words
                )
                listed = AND.join(map(re.escape, names)) if len(names) > 2 else "$^"
                words = compiled(rf"(?<=s )\(?{listed}\)?").sub("", words)  # "acceptors (A, B, C)"
            words = compiled(SIZE).sub(lambda it: "" if count_of(it[1] or it[3]) == count else "9", words)
            return could_matter(words, is_question, [*names, *sorted(self.actors)], topic)

        labels = [it["label"] for row in self.rows for it in row.items if "label" in it]
        known = [*names, *self.actors]
        doubtful = [it for it in self.used if not only_asks(it.words, known + labels)]
        judged = {it: matters(it.words, True) for it in self.questions}
        judged |= dict.fromkeys([*self.skipped, *self.remarks, *doubtful], False)
        judged |= dict.fromkeys(self.held, True)
        unknown = []
        for line in self.lines:
            for it in _left_in(line):
                if not (is_fact := matters(it.words, False)) and (
                    it.start in line.strict or is_terse(line.text)
                ):
                    unknown.append(it)
                else:
                    judged[it] = is_fact
        asked = [*self.questions, *(it for it in judged if it.words.endswith("?"))]
        asking = {it for it in asked if only_asks(it.words, known)} - self.run_on
        facts = sorted(it for it in judged if judged[it])
        found = [Unread(*it, True) for it in self._as_typed(facts + unknown)]
        for is_asking in (False, True):
            rest = self._as_typed(
                sorted(it for it in judged if not judged[it] and (it in asking) == is_asking)
            )
            for number, pieces in groupby(rest, key=lambda it: it[0]):
                found.append(Unread(number, GAP.join(words for _, words in pieces), only_asks=is_asking))
        return found

    def _as_typed(self, pieces: list[Piece]) -> list[tuple[int, str]]:
        return [*dict.fromkeys(quoted(it.words, it.line, self.typed) for it in pieces)]


def _left_in(line: Line) -> Iterator[Piece]:
    """Yield each sentence that is left, or each piece of one."""
    for it in re.finditer(r"[^ ,;.:|\0](?:(?!\. )[^\0])*", line.text):
        if says_something(words := it[0].rstrip(" ,;.:|")):
            yield Piece(line.number, it.start(), words)


def names_in(listed: str) -> list[str]:
    return [_bare(it[0]) for it in compiled(NAMED).finditer(listed)]


def _bare(name: str) -> str:
    """`Server S1` is `S1`."""
    return re.sub(" ?[=:#] ?", " ", compiled(rf"^{NODE} ?(?=[a-z]+\d)").sub("", name))


def _divided(line: Line, labels: list[Label]) -> Iterator[Part]:
    """End each label's part at the next label, or with its sentence. `S1 and S2` share one part."""
    done, group, text = 0, list[Label](), line.text
    for label, following in zip(labels, [*labels[1:], None], strict=False):
        group.append(label)
        end = following.start if following else len(text)
        if following and not label.is_headed and re.fullmatch(AND, text[label.end : end]):
            continue
        if stop := SENTENCE_END.search(text, label.end, end):
            end = stop.start()
        head = group[0].start
        if word := compiled(rf"{NODE}s? ?$").search(text[done:head]):
            head = done + word.start()
        yield from _sentences(line, text, done, head)
        yield Part(line, label.end, end, [_bare(it.name) for it in group], head, label.is_headed)
        done, group = end, []
    yield from _sentences(line, text, done, len(text))


def _sentences(line: Line, text: str, start: int, end: int) -> Iterator[Part]:
    for stop in [*(it.end() for it in SENTENCE_END.finditer(text, start, end)), end]:
        if text[start:stop].strip(f" .{TAKEN}"):
            yield Part(line, start, stop)
        start = stop
