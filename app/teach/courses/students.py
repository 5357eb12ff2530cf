"""The students of a course. A token proves who a student is; a name or a number never does."""

from __future__ import annotations

import asyncio
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from difflib import SequenceMatcher
from typing import Any

import msgspec
from msgspec.structs import replace

from app.learn.tasks.free_answers import comparison_key
from app.sim.errors import Refused
from app.storage.database import Database
from app.storage.digest import digest
from app.teach.classes.wording import one_line
from app.teach.courses.course import Course, new_id, new_token
from app.teach.courses.outside_marks import merge_marks
from app.teach.courses.student_numbers import as_integer, number_key

UMLAUTS = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue", "ø": "oe", "å": "aa"})
STROKES = str.maketrans("øłđı", "oldi")
MAX_STUDENTS = 2_000
MAX_NAME_CHARS, MAX_NUMBER_CHARS = 60, 30
MIN_MISSPELT_CHARS = 7
"""Shorter names that differ in one character, as most Chinese ones do, are different names."""
MAX_ISSUED_LINKS = 10
"""Of one student. Beyond them the oldest ends."""
COLUMNS = "id, name, number, listed, joined, email, login, canvas_id"


class Student(msgspec.Struct, frozen=True):
    id: str
    name: str
    number: str = ""
    listed: int = 0
    """Whether name and number come from the roster."""
    joined: int = 0
    """When the student first came; 0 for a roster's row that nobody has taken."""
    email: str = ""
    login: str = ""
    canvas_id: str = ""
    """These three come only from the roster. Files of marks name the student by them."""

    @property
    def first_identifier(self) -> str:
        return self.number or self.email or self.login or self.canvas_id

    @property
    def has_name(self) -> bool:
        """False if an identifier stands for the name, because the roster had no names."""
        return self.name not in (
            it[:MAX_NAME_CHARS] for it in (self.number, self.email, self.login, self.canvas_id)
        )


def new_student(name: str, number: str = "", listed: int = 0, joined: int = 0) -> Student:
    """Return a student who is not stored yet. Raises Refused without a name."""
    return named(Student(new_id(), "", "", listed, joined), name, number)


def named(student: Student, name: str, number: str) -> Student:
    cleaned = one_line(name, MAX_NAME_CHARS)
    if not cleaned:
        raise Refused("course-name")
    if number != student.number:  # a roster's number may be longer than a typed one
        number = one_line(number, MAX_NUMBER_CHARS)
    return replace(student, name=cleaned, number=number)


def name_key(name: str) -> str:
    """Return what is equal for "Lovelace, Ada" and "ada lovelace", and for Chinese names with blanks."""
    words = comparison_key(name).replace(",", " ").split()
    is_chinese = all(ord(character) >= 0x2E80 for word in words for character in word)
    return "".join(words) if is_chinese else " ".join(sorted(words))


def _keyboard_forms(key: str) -> set[str]:
    """Return a name's key as it is typed without accents: `jorg` and `joerg` for `jörg`."""
    forms = (unicodedata.normalize("NFKD", it) for it in (key, key.translate(UMLAUTS)))
    plain = ("".join(c for c in it.translate(STROKES) if not unicodedata.combining(c)) for it in forms)
    return set(map(name_key, plain))


def _stored_student(row: Sequence[Any]) -> Student:
    """Return the student of a row. Rosters may have been stored with numbers such as 20240001.0, which
    platforms would not know."""
    it = Student(*row)
    return replace(
        it, number=as_integer(it.number), login=as_integer(it.login), canvas_id=as_integer(it.canvas_id)
    )


async def students_of(db: Database, course: str) -> list[Student]:
    rows = await db.read(f"SELECT {COLUMNS} FROM course_student WHERE course = ?", course)
    return sorted(map(_stored_student, rows), key=lambda it: (it.name.casefold(), it.number, it.id))


async def find_student(db: Database, course: str, id: str) -> Student:
    """Return the student. Raises Refused if the course has none with that id."""
    for row in await db.read(f"SELECT {COLUMNS} FROM course_student WHERE course = ? AND id = ?", course, id):
        return _stored_student(row)
    raise Refused("unknown-student")


async def student_with(db: Database, course: str, token: str) -> Student | None:
    query = (
        f"SELECT {COLUMNS} FROM course_student WHERE course = ?"
        " AND id = (SELECT student FROM course_key WHERE course = ? AND key = ?)"
    )
    rows = await db.read(query, course, course, digest(token)) if token else []
    return next(map(_stored_student, rows), None)


async def count_students(db: Database, course: str) -> int:
    ((count,),) = await db.read("SELECT count(*) FROM course_student WHERE course = ?", course)
    return int(count)


async def count_people(db: Database, course: str) -> int:
    """Return how many students there will be once the teacher has confirmed who is who."""
    students = await students_of(db, course)
    return len(students) - len(await asyncio.to_thread(matches_among, students))


async def has_roster(db: Database, course: str) -> bool:
    return bool(await db.read("SELECT 1 FROM course_student WHERE course = ? AND listed = 1 LIMIT 1", course))


async def check_may_join(db: Database, course: Course, student: Student, unique: bool) -> None:
    """Raise Refused if the course takes nobody new, or if `unique` and somebody has joined by that name or
    number."""
    if course.locked:
        raise Refused("course-locked")
    check_room_for(await count_students(db, course.id) + 1)
    same = "SELECT 1 FROM course_student WHERE course = ? AND joined > 0 AND lower(name) = lower(?)"
    if unique and await db.read(same, course.id, student.name):
        raise Refused("class-name-taken", name=student.name)
    if unique and (number := number_key(student.number)):
        taken = await db.read("SELECT number FROM course_student WHERE course = ? AND joined > 0", course.id)
        if any(number_key(it) == number for (it,) in taken):
            raise Refused("course-number-taken", number=student.number)


def check_room_for(count: int) -> None:
    if count > MAX_STUDENTS:
        raise Refused("course-full", limit=MAX_STUDENTS)


def add_student(db: Database, course: str, student: Student) -> int:
    values = msgspec.structs.astuple(student)
    return db.write("INSERT INTO course_student VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", course, *values)


def change_student(db: Database, course: str, student: Student) -> int:
    return db.write(
        "UPDATE course_student SET name = ?, number = ?, listed = ?, email = ?, login = ?, canvas_id = ?"
        " WHERE course = ? AND id = ?",
        student.name, student.number, student.listed, student.email, student.login, student.canvas_id,
        course, student.id,
    )  # fmt: skip


def mark_joined(db: Database, course: str, student: str, now: int) -> int:
    change = "UPDATE course_student SET joined = ? WHERE course = ? AND id = ? AND (joined = 0 OR joined > ?)"
    return db.write(change, now, course, student, now)


# -- tokens --------------------------------------------------------------------------------------------------


def add_key(db: Database, course: str, student: str, key: str, issued: int = 0) -> int:
    add = "INSERT INTO course_key VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING"
    return db.write(add, course, key, student, issued)


def enrol(db: Database, course: str, student: Student) -> str:
    """Store a student who joins, and return the token of the student's browser."""
    token = new_token()
    add_student(db, course, student)
    add_key(db, course, student.id, digest(token))
    return token


async def issue_tokens(db: Database, course: str, students: Iterable[Student], now: int) -> dict[str, str]:
    """Make another token for each of these students. Links that were mailed earlier stay valid."""
    query = "SELECT student, key FROM course_key WHERE course = ? AND issued > 0 ORDER BY issued DESC"
    earlier: dict[str, list[str]] = defaultdict(list)
    for student, key in await db.read(query, course):
        earlier[student].append(key)
    for key in (key for keys in earlier.values() for key in keys[MAX_ISSUED_LINKS - 1 :]):
        db.write("DELETE FROM course_key WHERE course = ? AND key = ?", course, key)
    tokens = {student.id: new_token() for student in students}
    for id, token in tokens.items():
        add_key(db, course, id, digest(token), now)
    return tokens


def replace_tokens(db: Database, course: str, student: str, now: int) -> str:
    """End all links and devices of a student, and return one new token."""
    token = new_token()
    db.write("DELETE FROM course_key WHERE course = ? AND student = ?", course, student)
    add_key(db, course, student, digest(token), now)
    return token


# -- the same person -----------------------------------------------------------------------------------------


def merge(db: Database, course: str, other: Student, into: Student) -> Student:
    """Give `into` the work, the seats and the devices of `other`, which goes, and return what it becomes. A
    roster's name and number stay, and of two extensions the later one."""
    for table in ("course_attempt", "course_seat", "course_key", "lti_learner"):
        db.write(
            f"UPDATE {table} SET student = ? WHERE course = ? AND student = ?", into.id, course, other.id
        )
    db.write(
        "INSERT INTO course_extension SELECT course, ?, assignment, due FROM course_extension"
        " WHERE course = ? AND student = ? ON CONFLICT (course, student, assignment)"
        " DO UPDATE SET due = excluded.due WHERE excluded.due > course_extension.due",
        into.id, course, other.id,
    )  # fmt: skip
    db.write("DELETE FROM course_extension WHERE course = ? AND student = ?", course, other.id)
    merge_marks(db, course, other.id, into.id)
    if other.joined:
        mark_joined(db, course, into.id, other.joined)
    official = other if other.listed and not into.listed else into
    identifiers = ("number", "email", "login", "canvas_id")
    merged = replace(
        official, id=into.id, **{it: getattr(official, it) or getattr(other, it) for it in identifiers}
    )
    merged = replace(
        merged, name=next((it.name for it in (official, other, into) if it.has_name), merged.name)
    )
    change_student(db, course, merged)
    db.write("DELETE FROM course_student WHERE course = ? AND id = ?", course, other.id)
    return merged


class Match(msgspec.Struct, frozen=True):
    """A student who may be the same person as another. Only the teacher can confirm that."""

    student: str
    into: str
    certain: bool
    """`into` is a roster's row with that name, which nobody has taken and nobody else claims."""


def matches_among(students: Sequence[Student]) -> list[Match]:
    """Return, for each student who is not on the roster, the only row with that name, or else one with that
    number, or nearly that name."""
    by_number: dict[str, Student] = {}
    by_spelling: dict[str, Student] = {}
    by_name: dict[str, list[Student]] = defaultdict(list)
    pairs: list[tuple[Student, Student]] = []
    for student in sorted(students, key=lambda it: (not it.listed, it.joined)):
        number, namesakes = number_key(student.number), by_name[name_key(student.name)]
        same = namesakes[0] if len(namesakes) == 1 else by_number.get(number)
        spellings = _spellings(student.name)
        same = same or next((by_spelling[it] for it in spellings if it in by_spelling), None)
        if same and not student.listed:
            pairs.append((student, _nearest(number, same, by_name[name_key(same.name)])))
            continue
        if student.listed:
            by_spelling |= dict.fromkeys(spellings, student)
        namesakes.append(student)
        if number:
            by_number[number] = student
    claims = Counter(into.id for _, into in pairs)
    return [
        Match(it.id, into.id, claims[into.id] == 1 and _fits(it, into, by_name[name_key(into.name)]))
        for it, into in pairs
    ]


def _nearest(number: str, row: Student, namesakes: Sequence[Student]) -> Student:
    """Return the namesake whose number is most like the typed one, or else the row."""
    if len(namesakes) < 2 or number == number_key(row.number):
        return row
    return max([row, *namesakes], key=lambda it: SequenceMatcher(None, number, number_key(it.number)).ratio())


def _spellings(name: str) -> list[str]:
    """Return a name without each of its letters. Names that differ by one typing error share one of these."""
    key = name_key(name)
    if len(key) < MIN_MISSPELT_CHARS:
        return []
    return [key[:at] + key[at + 1 :] for at in range(len(key) + 1)]


def _fits(student: Student, row: Student, namesakes: Sequence[Student]) -> bool:
    """Return whether the row is free, has the student's name, and has no other number. Among namesakes, only
    the number tells. With the row's number, the name may lack its accents."""
    if len(namesakes) > 1 and not (student.number and row.number):
        return False
    numbers = {number_key(it.number) for it in (student, row) if it.number}
    names = [name_key(it.name) for it in (student, row)]
    is_alike = student.number and row.number and _keyboard_forms(names[0]) & _keyboard_forms(names[1])
    return not row.joined and bool(names[0] == names[1] or is_alike) and len(numbers) < 2
