"""When two rows are one student. A wrong match gives somebody another's marks."""

from msgspec.structs import replace

from app.teach.courses.roster import Entry
from app.teach.courses.roster_matching import changes_by
from app.teach.courses.students import Match, Student, matches_among
from tests.sweeping import for_each

ADA = Student("ada", "Ada Lovelace", "020240001", 1, email="ada@example.org", login="al", canvas_id="71")
OTHERS = [Student(name, name, f"2024100{n}", 1) for n, name in enumerate(("Bob", "Eve", "Joe", "Kim", "Liz"))]


@for_each(
    "row, name, number, certain",
    [
        (ADA, "lovelace, ada", "", True),
        (ADA, "Ada Lovelace", "20240001", True),
        (ADA, "Ada Lovelace", "20240002", False),
        (replace(ADA, joined=1), "Ada Lovelace", "20240001", False),
        (ADA, "Somebody Else", "20240001", False),
        (ADA, "Somebody Else", "", None),
        (replace(ADA, name="Jörg Weiß"), "Joerg Weiss", "20240001", True),
        (replace(ADA, name="Jörg Weiß"), "Jorg Weiss", "", False),
        (replace(ADA, name="Ada Lee"), "Ada Lea", "", False),
        (replace(ADA, name="Al Lee"), "Al Lea", "", None),
    ],
)
def test_a_certain_match_is_a_free_row_with_that_name_and_no_other_number(row, name, number, certain):
    found = matches_among([Student("own", name, number, joined=2), row])
    assert found == ([] if certain is None else [Match("own", "ada", certain)])


def test_a_row_that_two_claim_is_certain_for_neither():
    claims = [Student(id, ADA.name, ADA.number, joined=1) for id in "ab"]
    assert matches_among([ADA, *claims]) == [Match("a", "ada", False), Match("b", "ada", False)]


@for_each("number, into", [("20240001", "ada"), ("99990002", "twin")])
def test_among_namesakes_only_the_number_tells(number, into):
    rows = [ADA, Student("twin", ADA.name, "99990002", 1)]
    assert matches_among([*rows, Student("own", ADA.name, number, joined=1)]) == [Match("own", into, True)]
    assert not any(it.certain for it in matches_among([*rows, Student("own", ADA.name, joined=1)]))


@for_each(
    "entry, changes",
    [
        (Entry("Ada King", canvas_id="71"), {"name": "Ada King"}),
        (Entry("Ada King", "20240001"), {"name": "Ada King"}),
        (Entry("", email="ADA@example.org"), {"email": "ADA@example.org"}),
        (Entry("", login="AL"), {"login": "AL"}),
        (Entry("Ada Lovelace", "0020240001"), {"number": "0020240001"}),
        (Entry("Lovelace, Ada"), {"name": "Lovelace, Ada"}),
        (Entry("Ada Lovelace", "20249999"), None),
        (Entry("Ada Lovelace", email="other@example.org"), None),
    ],
)
def test_an_entry_finds_its_student_by_any_identifier_and_empties_nothing(entry, changes):
    ((before, after),) = changes_by([entry], [ADA, *OTHERS])
    assert before == (changes and ADA)
    assert after == replace(ADA, **changes) if changes else after.id != ADA.id


def test_an_import_takes_neither_a_row_that_a_student_typed_nor_one_with_the_same_short_number():
    assert changes_by([Entry(ADA.name, ADA.number)], [replace(ADA, listed=0)])[0][0] is None
    assert changes_by([Entry("Bob", "1")], [replace(ADA, number="1")])[0][0] is None


@for_each("known, listed, corrects", [(1, 1, False), (2, 2, True), (5, 2, False), (5, 3, True), (4, 2, True)])
def test_another_number_is_a_correction_only_in_a_file_with_most_students(known, listed, corrects):
    entries = [Entry(ADA.name, "20249999"), *(Entry(it.name, it.number) for it in OTHERS[:listed])]
    assert changes_by(entries, [ADA, *OTHERS[:known]])[0][0] == (ADA if corrects else None)


def test_the_row_of_a_student_who_has_withdrawn_goes_to_no_namesake():
    entries = [Entry(ADA.name, "20249999"), *(Entry(it.name, it.number) for it in OTHERS)]
    assert changes_by(entries, [ADA, *OTHERS], [Entry(ADA.name, ADA.number)])[0][0] is None
