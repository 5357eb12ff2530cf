"""Who on a roster does not take the course, by a status or a role."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence

from app.teach.courses.roster_columns import Columns, cell_at, heading_key, kind_of
from app.teach.courses.spreadsheets import Row

WITHDRAWN = re.compile(
    r"\W*((web|late|admin\w*|course|student) )?"
    r"(withdrawn?|withdrew|withdrawal|dropped( out)?|drop|(un|dis|not )enroll?ed|deregistered|cancell?ed"
    r"|inactive|suspended|on leave|leave of absence|abgemeldet|exmatrikuliert|beurlaubt"
    r"|已?(退课|退选|退学|休学|转出|停修|保留学籍)中?)( course)?(\s*[-–:,/*(（\d].*)?",
    re.IGNORECASE,
)
"""A whole cell, in which a date or a remark may follow. It counts under any heading."""
HEADING = re.compile(
    r"(reg\w*|enrol\w*|student|course|class|user|participant|academic|current)?(status|roles?)(code|name)?"
    r"|(enrol\w*|user)(type|state)|registration|enroll?ment|availab\w+|\w*(rolle|rollen)|rol|estado|statut"
    r"|(选课|学籍|注册|修读|学生|课程)?(状态|角色|身份)|可用性"
)
NOT_TAKING = re.compile(
    r"(?<!not )\b(drop|withdr|wait|cancel|delet|inactive|suspend|audit"
    r"|(un|de|dis|not |non-?)(regist|enrol|active)"
    r"|former|teach|instructor|lecturer|tutor|assistant|ta\b|observer|guest)"
    r"|(?<!未)(退|休学)|未(注册|选)|候补|旁听|教师|老师|助教",
    re.IGNORECASE,
)
TAKING = re.compile(
    r"\b(registered|enroll?ed|active|student|learner|not (dropped|withdrawn))\b"
    r"|正常|在读|在籍|已选|已注册|学生|重修|未退",
    re.IGNORECASE,
)
"""The different words for students who take the course count as one status."""
LEVEL = re.compile(r"\w ?(student|学生)", re.IGNORECASE)
"""Such as "Graduate student", which says nothing about the course."""
ORDINARY = "taking"
YES = re.compile(r"y(es)?|true|1|x|[✓✔√]|是|ja|wahr|oui|s[ií]", re.IGNORECASE)
NO = re.compile(r"no?|false|0|否|nein|falsch|non", re.IGNORECASE)
SUBJECT = r"(is|has|是否)?(user|account|enroll?ment|账[号户])?已?"
LEFT_FLAG = re.compile(
    SUBJECT + r"(suspended|withdrawn|withdrew|dropped|inactive|disabled|deleted|unenroll?ed|cancell?ed"
    r"|waitlist(ed)?|audit(ing|or)?|onleave|gesperrt|暂停|停用|禁用|退课|退选|退学|休学|旁听)"
)
TAKING_FLAG = re.compile(SUBJECT + r"(active|enroll?ed|registered|enabled|在读|在籍|注册|选课)")
"""Headings that are themselves a status, above cells that say yes or no."""


def is_status_heading(heading: str) -> bool:
    return bool(HEADING.fullmatch(heading_key(heading)))


def other_statuses(header: Row, rows: Sequence[Row], columns: Columns) -> list[str]:
    """Return for each person's row the status or role that sets it apart, or ""."""
    identifying = {*columns.name, columns.number, columns.email, columns.login}
    found = [""] * len(rows)
    for at in range(max(map(len, rows), default=0)):
        heading, cells = cell_at(header, at), [cell_at(row, at) for row in rows]
        if at in identifying or kind_of(heading):
            continue
        apart = _statuses_in(heading, cells) | _flags_in(heading, cells)
        found = [before or apart.get(cell, "") for before, cell in zip(found, cells, strict=True)]
    return found


def _statuses_in(heading: str, cells: Sequence[str]) -> dict[str, str]:
    """Return the cells of a column that set a person apart, each with the status to show."""
    apart = set(filter(WITHDRAWN.fullmatch, set(cells)))
    if is_status_heading(heading) or _are_statuses(cells):
        apart |= _unlike_most(cells)
    return {cell: cell for cell in apart}


def _flags_in(heading: str, cells: Sequence[str]) -> dict[str, str]:
    """Return the same for a column of yes and no, such as `Suspended` or `Active`."""
    for flag, answer in ((LEFT_FLAG, YES), (TAKING_FLAG, NO)):
        if flag.fullmatch(heading_key(heading)):
            return {cell: f"{heading}: {cell}" for cell in filter(answer.fullmatch, set(cells))}
    return {}


def _is_not_taking(cell: str) -> bool:
    return bool(NOT_TAKING.search(cell) or WITHDRAWN.fullmatch(cell))


def _are_statuses(cells: Sequence[str]) -> bool:
    """Return whether a column with an unknown heading is one of statuses or roles."""
    short = [it for it in cells if it and len(it.split()) <= 3]
    taking = sum(bool(TAKING.search(it)) and not (_is_not_taking(it) or LEVEL.search(it)) for it in short)
    return taking > 0 and (taking + sum(map(_is_not_taking, short))) * 2 > len(cells)


def _unlike_most(cells: Sequence[str]) -> set[str]:
    """Return the statuses that are known not to take the course, however many have them, and the unknown ones
    that differ from the usual status of the others. An empty cell sets nobody apart."""
    known = set(filter(_is_not_taking, set(cells)))
    keys = {it: ORDINARY if TAKING.search(it) else re.sub(r"[\W\d]", "", it.casefold()) for it in set(cells)}
    usual = _usual(Counter(keys[it] for it in cells if it not in known))
    return known | {it for it, key in keys.items() if usual is not None and key not in ("", ORDINARY, usual)}


def _usual(counts: Counter[str]) -> str | None:
    """Return the status that most have, if there is one."""
    (first, most), (_, second), *_ = [*counts.most_common(2), ("", 0), ("", 0)]
    if counts[ORDINARY] == most:
        return ORDINARY
    return first if most > second and most * 2 >= counts.total() else None
