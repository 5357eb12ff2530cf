"""Which columns of a roster have the names and the identifiers, by their headings or by their cells."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from itertools import combinations

import msgspec

from app.teach.courses.spreadsheets import Row
from app.teach.courses.student_numbers import as_integer, digits_of

HEADINGS = {
    "name": r"(student|full|display)?name|students?|lastnamefirstname|([学學]生)?姓名|名字|[学學]生|氏名"
    r"|名前|이름|성명|фио|піб|студент"
    r"|nombrecompleto|nombreyapellidos?|apellidos?y?nombres?|nomcomplet|nom(et)?prenom|nomecompleto",
    "given": r"(first|given|fore|middle)names?|vorname|nombres?|prenom|nome|voornaam|名|имя|імя",
    "family": r"(last|family|sur)name|nachname|(primer|segundo)?apellidos?|nom(defamille)?|cognome|sobrenome"
    r"|achternaam|姓氏?|фамилия|прізвище",
    "number": r"(student|matri[ck]\w*|registration|sis(user)?|orgdefined)(id|no|nr|number|nummer)|sid"
    r"|id(number|nummer)|numero(de?)?(id|identification|etudiant)?|matric[uo]la|学生?编?号|学生id"
    r"|學生?編?號|学[籍生]番号|학번|номер(студента|зачетки|зачетноикнижки)",
    "id": r"id|(user|net)id|number|номер",
    "email": r"e?mail(add?ress?e?)?|(direccionde)?correo(electronico)?|(adressede)?courriel"
    r"|(电子)?邮[箱件](地址)?|電子?郵件?|(電子)?信箱|メール\w*|이메일|(эл\w*)?почта",
    "login": r"(sis)?login(id)?|username|anmeldename|nombredeusuario|用户名",
}
"""`id` is often a database's own, so it counts only where `number` has no values."""
NAME_KINDS = ("name", "given", "family")
NUMBER = re.compile(r"@?[A-Za-z]{0,4}-?\d[\dA-Za-z-]{3,}")
ROUNDED = re.compile(r"\d([.,]\d+)?E\+\d+", re.IGNORECASE)
MAX_MARK_CHARS = 6
"""85.125 is rather a mark than a number with a thousands separator."""
EMAIL = re.compile(r"[^@\s]+@[^@\s]+\.[^@\s]+")
WHOLE_OR_PART = ("name", "名字")
"""Beside a given or a family name, only the cells show whether such a column has the other part."""
NAME_PART = re.compile("name|名|姓", re.IGNORECASE)
"""In an unknown heading beside a part of the name, such as "Preferred first name"."""
WORDS = re.compile(r"[^\d@]+")


class Columns(msgspec.Struct, frozen=True):
    name: Sequence[int]
    """The columns that make the name, in their order. A roster with identifiers may have none."""
    number: int | None = None
    email: int | None = None
    login: int | None = None
    canvas_id: int | None = None


def cell_at(row: Row, index: int | None) -> str:
    return row[index] if index is not None and index < len(row) else ""


def heading_key(heading: str) -> str:
    """Return a heading's letters in lower case, without accents and remarks."""
    apart = unicodedata.normalize("NFKD", heading).casefold().replace("#", "no")
    return unicodedata.normalize("NFC", re.sub(r"\(.*?\)|[\W_]", "", apart))


def kind_of(heading: str) -> str:
    key = heading and heading_key(heading)
    return next((kind for kind, pattern in HEADINGS.items() if key and re.fullmatch(pattern, key)), "")


def is_number(cell: str) -> bool:
    text = unicodedata.normalize("NFKC", cell)
    text = digits_of(text) if len(text) > MAX_MARK_CHARS else text
    return bool(NUMBER.fullmatch(text) or ROUNDED.fullmatch(text))


def is_chinese(text: str) -> bool:
    return all(ord(character) >= 0x2E80 for character in text.replace(" ", ""))


def columns_of(header: Row, rows: Sequence[Row]) -> Columns:
    """Return the columns that the headings name. The cells decide what those leave open."""

    def places(*kinds: str) -> list[int]:
        return _places(header, rows, *kinds)

    def first(*kinds: str) -> int | None:
        return next(iter(places(*kinds)), None)

    guessed = _columns_by_content(rows)
    name = _name_columns(header, rows)
    identifying = places("number", "id", "email", "login")
    number, email = first("number", "id"), first("email")
    if number is None and not any(kind_of(it) in ("number", "id") for it in header):
        number = guessed.number if guessed.number not in (*name, first("login")) else None
    is_canvas = any(heading.startswith("SIS ") for heading in header)
    return Columns(
        name or [at for at in guessed.name if at not in identifying], number,
        guessed.email if email is None else email, first("login"), first("id") if is_canvas else None,
    )  # fmt: skip


def _places(header: Row, rows: Sequence[Row], *kinds: str) -> list[int]:
    """Return the columns that have a heading of these kinds, and are not empty."""
    found = (at for kind in kinds for at, heading in enumerate(header) if kind_of(heading) == kind)
    return [at for at in found if any(cell_at(row, at) for row in rows)]


def _name_columns(header: Row, rows: Sequence[Row]) -> list[int]:
    """Return the columns of the name, given name first."""
    given, family = _places(header, rows, "given"), _places(header, rows, "family")
    middle = [at for at in given if "middle" in heading_key(header[at])]
    first = [at for at in given if at not in middle]
    if first and family:
        return first + middle + family
    parts, other = first + family, _places(header, rows, "name")[:1]
    if other and not (parts and heading_key(header[other[0]]) in WHOLE_OR_PART):
        return other
    if not other:
        beside = (at for at in _places(header, rows, "") if any(abs(at - it) == 1 for it in parts + middle))
        other = [at for at in beside if NAME_PART.search(header[at])][:1]
    if other and parts and _includes(rows, other[0], parts[0]):
        return other
    return first + middle + other if first else other + middle + family


def _includes(rows: Sequence[Row], whole: int, part: int) -> bool:
    """Return whether most names in one column are whole: they have the other column's cell in them, a comma,
    or another script."""

    def includes(name: str, piece: str) -> bool:
        if is_chinese(name + piece):
            return name != piece and (name.startswith(piece) or name.endswith(piece))
        has_piece = set(piece.casefold().split()) < set(name.casefold().split())
        return has_piece or "," in name or is_chinese(name) != is_chinese(piece)

    pairs = [pair for row in rows if all(pair := (cell_at(row, whole), cell_at(row, part)))]
    return sum(includes(*it) for it in pairs) * 2 >= len(pairs)


def _count_different(rows: Sequence[Row]) -> tuple[list[int], ...]:
    """Return how many different numbers, words and e-mail addresses each column has."""
    columns = [{cell_at(row, at) for row in rows} for at in range(max(map(len, rows), default=1))]
    tests = (is_number, WORDS.fullmatch, EMAIL.fullmatch)
    return tuple([sum(bool(test(cell)) for cell in cells) for cells in columns] for test in tests)


def _columns_by_content(rows: Sequence[Row]) -> Columns:
    numbers, words, emails = _count_different(rows)

    def best(counts: list[int]) -> int | None:
        return counts.index(max(counts)) if max(counts) * 2 > len(rows) else None

    rounded = (at for row in rows for at, cell in enumerate(row) if ROUNDED.fullmatch(as_integer(cell)))
    number, email = next(rounded, best(numbers)), best(emails)
    if (number, email) != (None, None) and max(words) * 2 < len(rows):
        return Columns(_other_names(rows, {number, email}), number, email)
    name = [words.index(max(words))]
    neighbours = [
        at for at in (name[0] + 1, name[0] - 1) if 0 <= at < len(words) and words[at] * 2 > len(rows)
    ]
    for other in neighbours[:1]:
        if _has_single_words(rows, name[0]) or (_has_single_words(rows, other) and len(words) == 2):
            name = sorted([*name, other])
    return Columns(name, number, email)


def _other_names(rows: Sequence[Row], identifying: set[int | None]) -> list[int]:
    """Return the column of names that have digits, such as "Guest 7", if there is one."""
    for at in range(max(map(len, rows))):
        cells = {cell for row in rows if any(map(str.isalpha, cell := cell_at(row, at)))}
        if at not in identifying and len(cells) * 2 > len(rows):
            return [at]
    return []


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
