"""Which student of a course each row of a roster or of a teacher's sheet is."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Sequence

from msgspec.structs import asdict, replace

from app.teach.courses.course import new_id
from app.teach.courses.roster import Entry
from app.teach.courses.roster_columns import ROUNDED, is_number
from app.teach.courses.student_numbers import number_key
from app.teach.courses.students import MAX_NAME_CHARS, Student, name_key

Person = Entry | Student
Key = Callable[[Person], str]


def _number(it: Person) -> str:
    return "" if ROUNDED.fullmatch(it.number) else number_key(it.number)


def _name(it: Person) -> str:
    return name_key(it.name) if isinstance(it, Entry) or it.has_name else ""


def _long_number(it: Person) -> str:
    """Short numbers may only count the rows of one file."""
    return _number(it) if is_number(it.number) else ""


def _login(it: Person) -> str:
    """Return it without an export's guard, which a stored row may still have."""
    return it.login.casefold().removeprefix("#")


IDENTIFIERS: tuple[Key, ...] = (lambda it: it.canvas_id, _long_number, lambda it: it.email.casefold(), _login)


def _differ(entry: Entry, student: Student) -> bool:
    """Return whether the best identifier that both have tells them apart."""
    pairs = ((key(entry), key(student)) for key in (*IDENTIFIERS, _number))
    return next((one != other for one, other in pairs if one and other), False)


class Matching:
    """Pairs each entry with at most one student, and each student with at most one entry."""

    def __init__(self, entries: Sequence[Entry], students: Sequence[Student]) -> None:
        self._entries, self._students = entries, students
        self.found: dict[int, Student] = {}
        """By the index of the entry."""
        self._pair(lambda it: _number(it) and f"{_number(it)} {_name(it)}")
        for key in IDENTIFIERS:
            self._pair(key)
        self._pair(_name, lambda entry, student: not _differ(entry, student))

    def _pair(
        self, key: Key, fits: Callable[[Entry, Student], bool] | None = None, any_of: bool = False
    ) -> None:
        """Pair those who are left and alone have the same key, or with `any_of`, in their order."""
        taken = {it.id for it in self.found.values()}
        students, entries = defaultdict(list), defaultdict(list)
        for student in self._students:
            if student.id not in taken:
                students[key(student)].append(student)
        for index, entry in enumerate(self._entries):
            if index not in self.found and key(entry):
                entries[key(entry)].append(index)
        for value, indexes in entries.items():
            if any_of or len(indexes) == len(students[value]) == 1:
                pairs = zip(indexes, students[value], strict=False)
                self.found |= {at: it for at, it in pairs if not fits or fits(self._entries[at], it)}

    def set_aside(self, entries: Sequence[Entry]) -> dict[int, Student]:
        """Return which of the students who are left these other entries are. No correction takes them."""
        taken = {it.id for it in self.found.values()}
        found = Matching(entries, [it for it in self._students if it.id not in taken]).found
        aside = {it.id for it in found.values()}
        self._students = [it for it in self._students if it.id not in aside]
        return found

    def pair_corrections(self) -> None:
        """Also pair what an earlier import has misread: namesakes whom nothing told apart, and other numbers.
        In a file of a few late enrolments, another number is another student."""
        self._pair(_name, lambda entry, student: not _differ(entry, student), any_of=True)
        names, taken = set(map(_name, self._entries)), {it.id for it in self.found.values()}
        covered = sum(it.id in taken or _name(it) in names for it in self._students)
        if covered > max(2, len(self._students) / 2):
            self._pair(_name)


def changes_by(
    entries: Sequence[Entry], known: Sequence[Student], withdrawn: Sequence[Entry] = ()
) -> list[tuple[Student | None, Student]]:
    """Return each entry's student before the import, if there is one, and after it."""
    matching = Matching(entries, [it for it in known if it.listed])
    matching.set_aside(withdrawn)
    matching.pair_corrections()
    return [
        (before, _corrected(before or Student(new_id(), "", listed=1), entry))
        for index, entry in enumerate(entries)
        for before in [matching.found.get(index)]
    ]


def _number_length(it: Person) -> int:
    """Return the length of the number with its leading zeros, but without a guard."""
    return len(it.number.removeprefix("#"))


def _corrected(student: Student, entry: Entry) -> Student:
    """Return the student with the roster's values. An empty cell, or a number without its zeros, changes
    nothing. A student without a name is called by an identifier."""
    values = {field: value for field, value in asdict(entry).items() if value}
    if (
        _number(entry)
        and _number(entry) == _number(student)
        and _number_length(entry) < _number_length(student)
    ):
        del values["number"]
    student = replace(student, **values)
    return replace(student, name=student.name or student.first_identifier[:MAX_NAME_CHARS])
