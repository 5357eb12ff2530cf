"""A student's number is the same however a spreadsheet has written it."""

import pytest

from app.sim.errors import Refused
from app.teach.courses.mark_sheets import read_mark_sheet
from app.teach.courses.roster import read_roster
from app.teach.courses.roster_matching import changes_by
from app.teach.courses.student_numbers import as_integer, number_key
from app.teach.courses.students import Student, add_student
from tests.sweeping import for_each
from tests.teach.courses.term import Term

AS_FLOAT = ["20240001.0", "20240001.00", "20240001,0", "2.0240001E+07", "2,0240001e+07", "2.0240001E7"]
GROUPED = ["20,240,001", "20.240.001", "20 240 001", "20'240'001", "20,240,001.00", "20.240.001,00"]
FORMS = [*AS_FLOAT, *GROUPED, "020240001.0", "'20240001.0", "20240001"]


def students_in(roster):
    return [after for _, after in changes_by(read_roster(roster).entries, [])]


@for_each("form", FORMS)
def test_marks_match_the_roster_whichever_of_them_has_the_form(form):
    for in_roster, in_marks in ((form, "20240001"), ("20240001", form)):
        for header in ("ID;Name\n", ""):
            ada, bob = students_in(f"{header}{in_roster};Ada Lovelace\n20240002;Bob Ray")
            sheet = read_mark_sheet(f"ID;Mark\n{in_marks};85,5\n20240002;60", [ada, bob])
            assert [it.marks for it in sheet.columns] == [{ada.id: 85.5, bob.id: 60}]


@for_each("form", AS_FLOAT)
def test_a_roster_keeps_the_number_that_a_platform_knows(form):
    (ada,) = students_in(f"Student;ID;SIS User ID\nAda;77.0;{form}")
    assert (ada.number, ada.canvas_id) == ("20240001", "77")


@for_each("number", ["2024.10", "2024.01", "12.000", "A1.0", "1.2345E2", "12E3", "2024-0", "2.024E+07"])
def test_other_numbers_stay_as_they_are(number):
    assert as_integer(number) == number


def test_different_numbers_stay_different():
    numbers = ["20240001.0", "202400010", "2024000.1", "20240001.5", "12.000", "12"]
    assert len(set(map(number_key, numbers))) == len(numbers)


def test_a_rounded_number_is_refused_and_one_without_its_last_zeros_is_not():
    assert students_in("ID,Name\n2.024001E7,Ada")[0].number == "20240010"
    with pytest.raises(Refused) as refused:
        read_roster("ID,Name\n2.024001E+07,Ada")
    assert refused.value.code == "roster-rounded"


@pytest.mark.ci
def test_a_roster_that_was_stored_with_fractions_is_matched_and_exported(served):
    term, ada = Term(served), Student("ada", "Ada Lovelace", "20240001.0", listed=1)
    served.inside(lambda: add_student(served.database, term.id, ada))
    sheet = term.post("/mark-sheet", 200, text="ID,Mark\n20240001,85")
    assert sheet["columns"][0]["marks"] == {"ada": 85}
    assert "Ada Lovelace,20240001," in term.teacher.http.get(f"/api/{term.path}/marks.csv").text
