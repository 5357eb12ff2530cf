"""Brings pasted text into one spelling: ASCII punctuation, single spaces, and tables as lines with labels."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator
from itertools import groupby, pairwise

from app.learn.practice.typed.words import AND, DOWN, HAN, LEADER, NODE, compiled

PUNCTUATION = str.maketrans(
    dict(zip("【】〔〕〈〉⟨⟩“”‘’「」—–−∅⊥、│\0", '[][]()()""\'\'""-----,|\ufffd', strict=True))
    | {"。": ". ", "→": "->", "⇒": "->", "←": "=", "\ufeff": "", "\u200b": "", "`": ""}
)
"""What Unicode's normalisation leaves alone."""
CODE = r"[a-z]{1,6}\d{1,2}"
NAME = rf"{CODE}|(?-i:[A-Z])"
VALUE = r"\[[^\[\]]{0,80}\]|\([^()]{0,30}\)|\d[\w.]{0,18}(?<!\.)"
RESPECTIVELY = compiled(
    rf"(?P<names>(?:{NAME})(?:{AND}(?:{NAME})){{1,8}}),? ?(?:have |的)?(?P<word>[a-z]{{0,9}}|{HAN}{{0,4}}) ?"
    rf"(?P<zh>分别[为是]:?)? ?(?P<values>(?:{VALUE})(?:{AND}(?:{VALUE})){{1,8}})(?P<en>,? respectively)?"
)
SETTING = compiled(r" *(?:term|down|crashed|任期)")
COMMENT = re.compile(r"(?<![a-z] )#.*|#(?!\d).*")
LINE_END = re.compile(r"(?<![.;,])[.;,] *$")
CELL = re.compile(r"[|\t]")
RULE = re.compile(r"[\s:+=-]*[|+][\s|:+=-]*")
CALL = r"(?:[A-Za-z][\w.]{0,12} ?\([^()|]{0,16}\)(?: ?(?:->|[:=/])? ?[\w?\"]{1,12})?|[WR][a-z][\d?]+)"
BAR = re.compile(
    rf"\|-++ ?([A-Za-z][^|-]{{0,30}})-++(?=\|)|[|\[<][ =-]*+({CALL})[ =-]*+(?=[|\]>])|(?<=-) ?({CALL})(?= ?-)"
)
"""`|--Wx1--|`, `---[ q.enq(x) ]---` and `---W(x)1---`."""
AXIS = compiled(r"\s*(?:(?:real )?time|时间)?[\s:]*-{3,}>\s*(?:time|t|时间)?\s*")
SAME = compiled(
    rf"(?:(?:has |is )?(?:the )?same(?: log| state)? as|identical to) (?P<en>{CODE}|(?:{NODE} )?\w)(?:'s)?"
    rf"|[与和同] ?(?P<zh>{CODE}|(?:{NODE} ?)?\w) ?(?:相同|一样)"
)
CORNER = compiled(rf"{NODE}s?|(?:log )?index|slot|position|name|id|(?:日志)?(?:索引|下标)|位置|名称|")
SENTENCE = rf"(?!(?:accepted|promised|has|is) [^?]*$)[a-z]{{2,}},? [a-z]+ [a-z]|{HAN}{{4}}|[a-z ]+\?"
ROW = rf"(?:{NODE} ?)?(?:{NAME})(?: ?:| ?->|, | [a-z]{{2}}| ?{HAN})|{NODE} ?\d|(?:proposer|coordinator)\b"
"""What follows the number of a list's item. Before anything else, that number names a row."""
NUMBERING = compiled(
    r"^(?:(?:question|problem|exercise|task) ?\d[\d.]*[a-z]?|题目? ?\d+|第 ?\d+ ?题)[.:)]?"
    rf"|^\d{{1,2}}[.,] ?(?={SENTENCE})|^[*•>] |^- (?=[a-z]|{HAN})"
    rf"|^(?:\(?\d{{1,2}}[.)]|(?:step|time) ?\d{{1,2}}[.:)]|\(?[a-z]\)|[a-z]\.(?= )) ?(?={SENTENCE}|{ROW})"
    r"|[(\[]\d+ ?(?:points?|pts?|marks?|分)[)\]]|\*\*"
    r"|^(?:log )?(?:index|索引|下标):? ?1(?:[ ,]+\d+)*$"
)
"""Of questions, lists and columns."""


def plain(text: str) -> str:
    return unicodedata.normalize("NFKC", text).translate(PUNCTUATION)


def lines_of(text: str) -> tuple[list[str], dict[int, int]]:
    """Return one line for each line of the text, without comments and rulers, and by the number of its line
    where each ruler begins."""
    lines = [_timed(LINE_END.sub("", COMMENT.sub("", line))) for line in plain(text).splitlines()]
    written = [(number, line) for number, line in enumerate(lines, start=1) if line.strip()]
    rulers = {
        number: int(line.split()[0])
        for (number, line), (_, below) in pairwise(written)
        if _is_ruler(line, below)
    }
    lines = ["" if number in rulers else line for number, line in enumerate(lines, start=1)]
    blocks = [[*block] for _, block in groupby(lines, key=lambda line: bool(CELL.search(line)))]
    return _copied([_spelled(line) for block in blocks for line in _untabled(block)]), rulers


def _is_ruler(line: str, below: str) -> bool:
    """Return whether a line only numbers the columns of a named row below it."""
    numbers = line.split()
    first = int(numbers[0]) if numbers and re.fullmatch("[0-9]{1,6}", numbers[0]) else 0
    is_count = len(numbers) > 1 and numbers == [str(first + at) for at in range(len(numbers))]
    return (
        is_count and "\t" not in line and bool(re.match(r" *\(?[^\W\d_]", below)) and not SETTING.match(below)
    )


def _respectively(found: re.Match[str]) -> str:
    """Write `A and B have zxids 5 and 7 respectively` as `A: zxid 5; B: zxid 7`."""
    names, values = (compiled(it).findall(found[group]) for it, group in ((NAME, "names"), (VALUE, "values")))
    if len(names) != len(values) or not (found["zh"] or found["en"]):
        return found[0]
    word = found["word"].removesuffix("s")
    return " " + "".join(f"{name}: {word} {value}; " for name, value in zip(names, values, strict=True))


def _timed(line: str) -> str:
    """Write a bar that is drawn as `|--Wx1--|` with its columns as times."""
    bars = [*BAR.finditer(line)] if re.search(r"--|\|-", line) else []
    if not bars:
        return "" if AXIS.fullmatch(line) else line
    rest = [" ".join(re.sub(r"[-|\[\]<>]", " ", it).split()) for it in BAR.split(line)[:: BAR.groups + 1]]
    name = rest[0] if rest[0].endswith(":") or not rest[0] else f"{rest[0]}:"
    timed = (
        f"{it[it.lastindex or 0].strip()} {it.start()}-{it.end()} {after}"
        for it, after in zip(bars, rest[1:], strict=True)
    )
    return " ".join([name, *timed])


def _copied(lines: list[str]) -> list[str]:
    """Write out `same as S2`, unless that row also says what becomes of S2."""
    split = (line.partition(":") for line in lines)
    rows = {
        name.lower(): held
        for name, _, held in split
        if held and not compiled(rf"{DOWN}|{LEADER}|;").search(held)
    }
    return [SAME.sub(lambda it: rows.get((it["en"] or it["zh"]).lower(), it[0]), line) for line in lines]


def _spelled(line: str) -> str:
    line = re.sub(r"(?<=\w) +:", ":", line)
    for _ in range(2):  # As in "(a) (5 points) Who …".
        line = NUMBERING.sub("", " ".join(line.split())).strip()
    line = RESPECTIVELY.sub(_respectively, line) if "分别" in line or "respectively" in line else line
    line = compiled(rf"(\d) ?号({NODE})").sub(r"\2\1", line)
    line = compiled(rf"({NODE})s (\d\b(?:(?:,| and|, and) \d\b){{1,8}})").sub(
        lambda it: ", ".join(f"{it[1]} {number}" for number in re.split(AND, it[2])), line
    )
    return compiled(r"([a-z]{1,6})(\d) ?(?:-|~|\.\.+) ?\1(\d)\b").sub(
        lambda it: ", ".join(f"{it[1]}{at}" for at in range(int(it[2]), int(it[3]) + 1)) or it[0], line
    )


def _untabled(block: list[str]) -> Iterator[str]:
    """Write each row of a table that has a heading as `name: title cell, title cell`."""
    rows = [_cells(line) for line in block if not RULE.fullmatch(line)]
    if len(rows) < 2 or len(rows[0]) < 2 or not CORNER.fullmatch(rows[0][0]):
        yield from ("" if RULE.fullmatch(line) else line.strip(" |") for line in block)
        return
    if all(re.fullmatch(rf"(?i:{CODE}|{NODE} ?\w)|[A-Z]", it) for it in rows[0][1:]) and _is_full(rows):
        rows = [[*column] for column in zip(*rows, strict=True)]
    titles = ["" if it.isdigit() or CORNER.fullmatch(it) else it for it in rows[0][1:]]
    written = [_row(titles, row[0], row[1:]) for row in rows[1:]]
    while len(written) > len(block):
        written[-2:] = ["; ".join(written[-2:])]
    yield from [""] * (len(block) - len(written)) + written


def _cells(line: str) -> list[str]:
    return [cell.strip() for cell in CELL.split(line.strip(" ").removeprefix("|").removesuffix("|"))]


def _is_full(rows: list[list[str]]) -> bool:
    return len({len(row) for row in rows}) == 1


def _row(titles: list[str], name: str, cells: list[str]) -> str:
    if not any(titles):
        return f"{name}: {' '.join(cell or '_' for cell in cells).rstrip(' _-') or '-'}"
    padded = titles + [""] * len(cells)
    return (
        f"{name}: {', '.join(f'{title} {cell}' for title, cell in zip(padded, cells, strict=False) if cell)}"
    )
