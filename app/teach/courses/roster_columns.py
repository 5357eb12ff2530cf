"""Which columns of a roster have the names and the identifiers, by their headings or by their cells."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from itertools import combinations

import msgspec

from app.teach.courses.spreadsheets import Row

HEADINGS = {
    "name": r"(student|full|display)?name|students?|lastnamefirstname|(学生)?姓名|名字|学生|氏名"
    r"|nombrecompleto|nombreyapellidos?|apellidos?y?nombres?|nomcomplet|nom(et)?prenom|nomecompleto",
    "given": r"(first|given|fore|middle)names?|vorname|nombres?|prenom|nome|voornaam|名",
    "family": r"(last|family|sur)name|nachname|(primer|segundo)?apellidos?|nom(defamille)?|cognome|sobrenome"
    r"|achternaam|姓氏?",
    "number": r"(student|matri[ck]\w*|registration|sis(user)?)(id|no|nr|number|nummer)|id(number|nummer)|sid"
    r"|numero(de?)?(id|identification|etudiant)?|matric[uo]la|学生?编?号|学籍番号",
    "id": r"id|(user|net)id|number",
    "email": r"e?mail(add?ress?e?)?|(direccionde)?correo(electronico)?|(adressede)?courriel"
    r"|(电子)?邮[箱件](地址)?",
    "login": r"(sis)?login(id)?|username|anmeldename|nombredeusuario|用户名",
}
"""`id` is often a database's own, so it counts only where `number` has no values."""
NAME_KINDS = ("name", "given", "family")
NUMBER = re.compile(r"[A-Za-z]{0,4}-?\d[\dA-Za-z-]{3,}")
ROUNDED = re.compile(r"\d([.,]\d+)?E\+\d+", re.IGNORECASE)
EMAIL = re.compile(r"[^@\s]+@[^@\s]+\.[^@\s]+")
WORDS = re.compile(r"[^\d@]+")


class Columns(msgspec.Struct, frozen=True):
    name: Sequence[int]
    """The columns that make the name, in their order."""
    number: int | None = None
    email: int | None = None
    login: int | None = None
    canvas_id: int | None = None


def cell_at(row: Row, index: int | None) -> str:
    return row[index] if index is not None and index < len(row) else ""


def kind_of(heading: str) -> str:
    plain = re.sub(r"\(.*?\)|[\W_]", "", unicodedata.normalize("NFKD", heading).casefold().replace("#", "no"))
    return next((kind for kind, pattern in HEADINGS.items() if re.fullmatch(pattern, plain)), "")


def is_number(cell: str) -> bool:
    text = unicodedata.normalize("NFKC", cell)
    return bool(NUMBER.fullmatch(text) or ROUNDED.fullmatch(text))


def is_chinese(text: str) -> bool:
    return all(ord(character) >= 0x2E80 for character in text.replace(" ", ""))


def columns_of(header: Row, rows: Sequence[Row]) -> Columns:
    """Return the columns that the headings name. The cells decide what those leave open."""

    def places(*kinds: str) -> list[int]:
        found = (at for kind in kinds for at, heading in enumerate(header) if kind_of(heading) == kind)
        return [at for at in found if any(cell_at(row, at) for row in rows)]

    def first(*kinds: str) -> int | None:
        return next(iter(places(*kinds)), None)

    guessed = _columns_by_content(rows)
    whole, given, family = places("name")[:1], places("given"), places("family")
    name = given + family if given and family else whole if family and whole else given + whole + family
    number, email = first("number", "id"), first("email")
    if number is None and not any(kind_of(it) in ("number", "id") for it in header):
        number = guessed.number if guessed.number not in (*name, first("login")) else None
    is_canvas = any(heading.startswith("SIS ") for heading in header)
    return Columns(
        name or guessed.name, number, guessed.email if email is None else email, first("login"),
        first("id") if is_canvas else None,
    )  # fmt: skip


def _count_different(rows: Sequence[Row]) -> tuple[list[int], ...]:
    """Return how many different numbers, words and e-mail addresses each column has."""
    columns = [{cell_at(row, at) for row in rows} for at in range(max(map(len, rows), default=1))]
    tests = (is_number, WORDS.fullmatch, EMAIL.fullmatch)
    return tuple([sum(bool(test(cell)) for cell in cells) for cells in columns] for test in tests)


def _columns_by_content(rows: Sequence[Row]) -> Columns:
    numbers, words, emails = _count_different(rows)

    def best(counts: list[int]) -> int | None:
        return counts.index(max(counts)) if max(counts) * 2 > len(rows) else None

    rounded = (at for row in rows for at, cell in enumerate(row) if ROUNDED.fullmatch(cell))
    name = [words.index(max(words))]
    neighbours = [
        at for at in (name[0] + 1, name[0] - 1) if 0 <= at < len(words) and words[at] * 2 > len(rows)
    ]
    for other in neighbours[:1]:
        if _has_single_words(rows, name[0]) or (_has_single_words(rows, other) and len(words) == 2):
            name = sorted([*name, other])
    return Columns(name, next(rounded, best(numbers)), best(emails))


def _has_single_words(rows: Sequence[Row], at: int) -> bool:
    """Return whether the column has only a part of each name."""
    return sum(" " not in (cell := cell_at(row, at)) and not is_chinese(cell) for row in rows) * 2 > len(rows)


def block_starts(header: Row, rows: Sequence[Row]) -> list[int]:
    """Return the first column of each list, where several are printed side by side."""
    for at, heading in enumerate(header):
        if kind_of(heading) in NAME_KINDS and header.count(heading) > 1:
            first = next(index for index, it in enumerate(header) if it and header.count(it) > 1)
            return [first + index - at for index, it in enumerate(header) if it == heading]
    if header:
        return [0]
    numbers, words, _ = _count_different(rows)
    numbered, name = (
        [at for at, count in enumerate(numbers) if count * 2 >= len(rows)],
        words.index(max(words)),
    )
    for left, right in combinations(numbered, 2):
        lengths = {len(cell) for row in rows for at in (left, right) if is_number(cell := cell_at(row, at))}
        if (
            len(lengths) == 1
            and name + right - left < len(words)
            and words[name + right - left] * 2 >= len(rows)
        ):
            return list(range(min(left, name), len(words), right - left))
    return [0]
