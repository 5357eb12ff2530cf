"""Finds where a text names its nodes: `S1`, `Server 1`, `(a)`, `Alice:`, `甲：`, `B has …`."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from app.learn.practice.typed.words import HAN, NODE, compiled

CODE = r"(?<![\w/.-])(?P<stem>[a-z]{1,6}[_-]?)\d{1,2}(?!\w|\.\d)"
USUAL_STEMS = {"s", "n", "p", "a", "c", "r", "zk"}
WORDED = rf"{NODE} ?#?(?:\d{{1,2}}(?!\d|\.\d)|(?-i:[A-Z])(?![\w(])|[a-z](?= ?:))"
COLON = r" ?(?::|= ?(?=[\[(]))"
CLAUSE = r"(?:^|(?<=[,;.:\0])|(?<=[\d,;.:\0\])-] ))"
VERB = (
    r" ?(?:'s\b|(?:has|have|is|are|was|did|accept|promis|vot|report|repl|respon|hold|crash|fail|writ|read|"
    rf"creat|call|want|restart|start)|{HAN})"
)
HEADING = compiled(
    r"logs?|states?|question|answer|note|hint|given|history|follows|example|setup|steps?|then|raft|paxos|zab|"
    r"analy[sz]e|suppose|assume|consider|scenario|task|problem|exercise|timeline|time|events|messages|"
    r"initially|promises|replies|responses|votes|acceptors|participants|servers|nodes|are|is|"
    r".*(?:如下|日志|状态|问|题|已知|假设|初始|历史|回复|然后|为|是).*"
)
"""A word before a colon that is no name."""


class Label(NamedTuple):
    start: int
    end: int
    name: str
    is_headed: bool
    """Whether a colon or a bracket shows beyond doubt that it heads a row."""


def identity(name: str) -> str:
    """Return what `S3`, `n3`, `Server 3` and `3` have in common."""
    return re.sub(rf"^(?:{NODE} ?#?(?=\w)|[a-z]{{1,6}}[_-]?(?=\d))", "", name.lower())


def labels_in(lines: Sequence[str], reserved: str, roles: str) -> list[list[Label]]:
    """Return the labels of each line. `reserved` words are no names, and `roles` are names anywhere."""

    def allowed(found: Iterator[Label]) -> list[Label]:
        return [it for it in found if not (reserved and compiled(reserved).fullmatch(it.name))]

    has_items = any(re.match(r"\(?[a-z]\)", line, re.I) for line in lines)
    sure = [allowed(_certain(line, has_items)) for line in lines]
    names = {it.name for found in sure for it in found}
    stems = {it["stem"].lower() for name in names if (it := compiled(CODE).fullmatch(name))} or USUAL_STEMS
    return [
        _apart([*found, *allowed(_mentions(line, names, stems, roles))])
        for line, found in zip(lines, sure, strict=True)
    ]


def _certain(line: str, has_items: bool) -> Iterator[Label]:
    item = r"(?:^|(?<=[ ,;]))\(?([a-z])\)" if has_items else r"^\(?([a-z])\)"
    for pattern in (item, r"^([a-z])\.(?= )", r"^(\d)\)", rf"({WORDED}|{CODE}|\b[a-z]\b){COLON}"):
        for it in compiled(pattern).finditer(line):
            if pattern != item or line.count("(", 0, it.start()) <= line.count(")", 0, it.start()):
                yield Label(*it.span(), it[1], True)
    for it in compiled(rf"{CLAUSE}([a-z][\w-]{{1,15}}|{HAN}{{1,4}}|^\d{{1,2}}){COLON}").finditer(line):
        if not HEADING.fullmatch(it[1]):
            yield Label(*it.span(), it[1], True)
    data = r"(?= [\d\[(|-](?!\d* [a-z]{3})| [wr]\()"
    first = compiled(rf"(?!v\d){CODE}|[a-z](?:{data}|(?=\[))|(?-i:[A-Z])[a-z]{{2,11}}{data}").match(line)
    if first and not HEADING.fullmatch(first[0]) and not compiled(NODE).fullmatch(first[0]):
        yield Label(*first.span(), first[0], False)


def _mentions(line: str, names: set[str], stems: set[str], roles: str) -> Iterator[Label]:
    found = [
        it
        for it in compiled(CODE).finditer(line)
        if it["stem"].lower() in stems
        and not re.fullmatch(r"\W*\d+,? \w+\W*", line)  # In `3 s1`, that is a value.
    ]
    capital = rf"(?<![\w(=])(?<!\d )(?<!value )(?<!值)(?-i:[A-Z])(?=(?:(?:, ?| and |和)[A-Z]\b){{0,8}}{VERB})"
    known = [
        re.escape(it) if len(it) > 1 else rf"(?<![\w(])(?<!\d )(?-i:{it})(?![\w)])"
        for it in names
        if not it.isdigit() and not (len(it) == 1 and it.islower())
    ]
    known += [
        rf"(?<![\w(])(?-i:{it})(?= (?:is|has|crash|fail))" for it in names if len(it) == 1 and it.islower()
    ]
    for pattern in filter(None, [WORDED, capital, roles, *sorted(known)]):
        found += compiled(rf"(?:{pattern})(?!\d)").finditer(line)
    return (Label(*it.span(), it[0], False) for it in found)


def _apart(labels: list[Label]) -> list[Label]:
    """Of labels that overlap, keep the one that begins first, and of those the longest."""
    kept: list[Label] = []
    for it in sorted(labels, key=lambda it: (it.start, -it.end)):
        if not kept or it.start >= kept[-1].end:
            kept.append(it)
    return kept
