"""Files of marks for Canvas and Moodle, and a column of the teacher's own sheet."""

import base64
import csv
import io

import pytest
from openpyxl import Workbook, load_workbook

from app.sim.errors import Refused
from app.storage.database import keep
from app.teach.courses.mark_files import canvas_file, filled_sheet, moodle_file
from app.teach.courses.outside_marks import OutsideColumn
from app.teach.courses.students import Student
from tests.sweeping import for_each
from tests.teach.courses.term import LAB, SKILL, Term, in_days

STUDENTS = [
    Student("ada", "Ada Lovelace", "002601", 1, email="ada@example.org"),
    Student("twin", "ada lovelace", "2601"),
    Student("alan", "Alan Turing", "2602", 1, email="alan@example.org"),
    Student("zhang", "张三", "2603", 1, email="one@example.org"),
    Student("zhang2", "张三", "", 1, email="two@example.org"),
    Student("li", "李四", "", 1),
]
EXAM = OutsideColumn("exam", "Exam", 100, {"ada": 85.5, "twin": 1, "zhang": 0, "zhang2": 60, "li": 9})


def rows_in(data):
    return list(csv.reader(io.StringIO(data.decode("utf-8-sig"))))


@pytest.mark.ci
def test_canvas_gets_its_own_identifiers_back_with_all_marks(served):
    term = Term(served)
    roster = "Student,ID,SIS User ID,SIS Login ID,Section\n Points Possible,,,,\n"
    term.post(
        "/roster", 200, text=roster + '"Lovelace, Ada",881,,ada0,DS\n"Turing, Alan",882,,alan1,DS', save=True
    )
    assert term.post("/mark-file", 422, to="canvas")["code"] == "marks-empty"
    ada, rows = term.student("Ada Lovelace"), term.rows()
    ada.hand_in(term.assign(LAB), LAB, passed=True)
    exam = term.post("/columns", 201, title="Exam", of=90, marks={rows["Turing, Alan"]["id"]: 70.5})["id"]
    assert term.post("/mark-file", 200, to="canvas")["left_out"] == [ada.id]
    term.post("/merges", pairs=[{"student": ada.id, "into": rows["Lovelace, Ada"]["id"]}])

    def made(**asked):
        return rows_in(base64.b64decode(term.post("/mark-file", 200, **asked)["data"]))

    assert made(to="canvas") == [
        ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Week 1", "Exam"],
        ["Points Possible", "", "", "", "", "1", "90"],
        ["Lovelace, Ada", "881", "", "ada0", "", "1", ""],
        ["Turing, Alan", "882", "", "alan1", "", "", "70.5"],
    ]
    assert made(to="moodle") == [
        ["Username", "Full name", "Week 1 (%)", "Exam (%)"],
        ["ada0", "Lovelace, Ada", "100", "-"],
        ["alan1", "Turing, Alan", "-", "78.33333"],
    ]
    assert made(to="moodle", points=True)[:2] == [
        ["Username", "Full name", "Week 1 (of 1)", "Exam (of 90)"],
        ["ada0", "Lovelace, Ada", "1", "-"],
    ]
    sheet = {"to": "sheet", "data": base64.b64encode(b"Name,Mark\nAlan Turing,\nAda Lovelace,").decode()}
    assert [row[2] for row in made(**sheet)] == ["Total (of 1)", "", "1"]
    assert [row[1] for row in made(**sheet, column=exam, into=1)] == ["Mark", "70.5", ""]
    term.post("/mark-file", 404, **sheet, column="gone")
    term.post("/mark-file", 422, to="sheet")
    book = load_workbook(io.BytesIO(term.teacher.http.get(f"/api/{term.path}/marks.xlsx").content))
    assert list(book.active.values)[2][-1] == 70.5


def test_work_that_closed_without_an_attempt_is_zero_in_every_file(served):
    term = Term(served)
    term.post("/roster", 200, text="2601 Ada\n2602 Bob\n2603 Cy\n2604 Di", save=True)
    rows, closed = term.rows(), term.assign(LAB, title="Closed")
    term.assign(LAB, title="Open", days=9)
    term.student("Di").hand_in(closed, LAB, passed=True)
    term.post(f"/assignments/{closed}/extensions", student=rows["Bob"]["id"], due=in_days(8))
    served.work(keep_due(served.database, closed, in_days(-1)))

    def made(**asked):
        return rows_in(base64.b64decode(term.post("/mark-file", 200, **asked)["data"]))

    assert [row[5:] for row in made(to="canvas")[2:]] == [["0", ""], ["", ""], ["0", ""], ["", ""]]
    assert [row[2] for row in made(to="moodle")[1:]] == ["0", "-", "0", "-"]
    sheet = {"to": "sheet", "data": base64.b64encode(b"Name,Mark\nAda,\nBob,\nDi,").decode(), "into": 1}
    assert [row[1] for row in made(**sheet, column=closed)[1:]] == ["0", "", ""]
    assert [row[1] for row in made(**sheet)[1:]] == ["0", "", ""], "Di's work is in a row to be confirmed"
    released = rows_in(term.teacher.http.get(f"/api/{term.path}/marks.csv").content)
    assert [cell for title, cell in zip(*released[:2], strict=True) if title.startswith("Closed")] == [""]


def test_work_that_is_begun_is_zero_only_when_it_is_due(served):
    term = Term(served)
    term.post("/roster", 200, text="2601 Ada", save=True)
    listed, assignment, ada = term.rows()["Ada"]["id"], term.assign(SKILL), term.student("Ada L")
    ada.answer(assignment)
    term.post("/merges", pairs=[{"student": ada.id, "into": listed}])
    sheet = {"to": "sheet", "data": base64.b64encode(b"Name,Mark\nAda,").decode(), "into": 1}

    def marks():
        asked = [{"to": "canvas"}, {"to": "moodle"}, sheet, sheet | {"column": assignment}]
        files = (base64.b64decode(term.post("/mark-file", 200, **it)["data"]) for it in asked)
        table = rows_in(term.teacher.http.get(f"/api/{term.path}/marks.csv").content)
        return [*(rows_in(it)[-1][-1] for it in files), table[-1][2]]

    assert marks() == ["", "-", "", "", ""]
    served.work(keep_due(served.database, assignment, in_days(-1)))
    assert marks() == ["0"] * 5


async def keep_due(db, assignment, due):
    await keep(db, db.write("UPDATE course_assignment SET due = ? WHERE id = ?", due, assignment))


def test_no_title_is_one_that_canvas_would_misread():
    titles = ["Lab (2)", "Lab (2)", "The Final Score", "ID", "a;b", "=1+1"]
    file = canvas_file(STUDENTS, [OutsideColumn("", it, 1) for it in titles])
    assert file.data.startswith(b'"Student"')
    assert rows_in(file.data)[0][5:] == [
        "Lab [2]",
        "Lab [2] [2]",
        "The Final-Score",
        "ID [2]",
        "a;b",
        "'=1+1",
    ]


def test_every_row_for_moodle_has_the_one_identifier():
    file = moodle_file(STUDENTS, [EXAM])
    assert [(row[0].partition("@")[0], row[2]) for row in rows_in(file.data)] == [
        ("Email address", "Exam"), ("ada", "85.5"), ("alan", "-"), ("one", "0"), ("two", "60"),
    ]  # fmt: skip
    assert file.left_out == ["twin", "li"]


def test_the_teacher_chooses_the_identifier_for_moodle_and_learns_who_lacks_it(served):
    term = Term(served)
    term.post("/roster", 200, text="Name,ID\nAda,2601\nBob,2602", save=True)
    term.post("/roster", 200, text="Name,ID,Username\nAda,2601,ada1\nCy,,cy3\nDi,,di4", save=True)
    term.assign(LAB)
    ids = {name: row["id"] for name, row in term.rows().items()}
    file = term.post("/mark-file", 200, to="moodle")
    assert (file["identifier"], file["identifiers"]) == ("login", {"login": 3, "number": 2})
    assert file["lacking"] == file["left_out"] == [ids["Bob"]]
    file = term.post("/mark-file", 200, to="moodle", identifier="number")
    assert [row[0] for row in rows_in(base64.b64decode(file["data"]))] == ["ID number", "2601", "2602"]
    assert set(file["lacking"]) == {ids["Cy"], ids["Di"]}
    assert term.post("/mark-file", 422, to="moodle", identifier="email")["code"] == "marks-roster"
    term.post("/mark-file", 422, to="moodle", identifier="name")


def test_the_reason_is_about_the_identifier_that_the_file_uses():
    people = [("a", "1", "ada"), ("b", "=B1", ""), ("c", "3", "=C1"), ("d", "=D1", "x"), ("e", "5", "X")]
    students = [Student(name, name, number, 1, login=login) for name, number, login in people]
    file = moodle_file(students, [EXAM], identifier="login")
    assert (file.left_out, file.lacking, file.unsafe) == (["b", "c", "d", "e"], ["b"], ["c"])


def test_a_student_gets_a_mark_in_the_only_row_without_a_number():
    sheet = "ID,Name\n2601,Ada\n,李四\n2602,Alan\n,\n2603,张三\n2699,Eve"
    file = filled_sheet(sheet.encode(), STUDENTS, EXAM, None)
    assert ["", "李四", "9"] in rows_in(file.data)


@for_each(("mark", "of", "written"), [(4, 5, "80"), (150, 200, "75"), (0, 5, "0"), (0.5, 0.5, "100")])
def test_a_new_item_in_moodle_is_out_of_100(mark, of, written):
    assert rows_in(moodle_file(STUDENTS, [OutsideColumn("", "", of, {"ada": mark})]).data)[1][2] == written


@for_each("number", ["@00912345", "+A17", "-0042-x", "0f8fad5b-d9cb-469f-a165-70867728950e"])
def test_an_identifier_goes_back_as_it_came(served, number):
    term = Term(served)
    term.post("/roster", 200, text=f"Name,ID\nNia,{number}", save=True)
    term.post(f"/students/{term.rows()['Nia']['id']}", name="@Nia")
    term.assign(LAB)
    files = [base64.b64decode(term.post("/mark-file", 200, to=to)["data"]) for to in ("canvas", "moodle")]
    http, address = term.teacher.http, f"/api/{term.path}"
    for data in (*files, http.get(f"{address}/marks.csv").content, http.post(f"{address}/links.csv").content):
        assert {number, "'@Nia"} <= set(rows_in(data)[-1])


@pytest.mark.parametrize("make", [canvas_file, moodle_file])
@for_each("number", ["=1+1", "@SUM(A1)", "-2+3|x!A0", "7;=A1"])
def test_an_identifier_that_could_be_a_formula_is_not_written_and_the_teacher_is_told(make, number):
    odd, ada = Student("odd", "Odd", number, 1), Student("ada", "Ada", "2601", 1)
    file = make([odd, ada], [EXAM])
    assert (file.left_out, file.unsafe, b"Odd" in file.data) == (["odd"], ["odd"], False)
    with pytest.raises(Refused, match="as a formula"):
        make([odd], [EXAM])
    file = make([Student("odd", "Odd", number, 1, login="odd1")], [EXAM])
    assert ("odd1" in rows_in(file.data)[-1], number.encode() in file.data) == (True, False)


def test_guarded_identifiers_match_and_stay_guarded():
    students = [Student("zhang", "Wei Li", "00912347", 1), Student("zhang2", "Wei Li", "", 1, login="#wli2")]
    sheet = "OrgDefinedId,Username,Last Name,First Name,Exam,End\r\n"
    sheet += "#00912347,#wli,Li,Wei,{},#\r\n,#wli2,Li,Wei,{},#\r\n"
    sheet += "#00912349,#other,Li,Wei,,#\r\n"
    assert filled_sheet(sheet.format("", "").encode(), students, EXAM, 4).data == sheet.format(0, 60).encode()


@pytest.mark.parametrize("make", [canvas_file, moodle_file])
def test_typed_names_and_namesakes_without_identifiers_are_not_sent(make):
    with pytest.raises(Refused, match="import it as the roster"):
        make([Student("a", "Ada", "2601"), Student("b", "Li", "", 1), Student("c", "Li", "", 1)], [EXAM])


@pytest.mark.parametrize(
    ("before", "into", "after", "reasons"),
    [
        ("选课名单,,|学号,姓名,成绩|2603,张三,9|2699,王五,8|2602,Alan Turing,7", 2,
         "选课名单,,|学号,姓名,成绩|2603,张三,0|2699,王五,8|2602,Alan Turing,7", ["unknown", "no-mark"]),
        ("sep=;|Name;Note|Lovelace, Ada;a|张三;b", None,
         "sep=;|Name;Note;Exam|Lovelace, Ada;a;85,5|张三;b;", ["unknown"]),
        ("Name,Email|张三,two@example.org|张三,two@example.org", None,
         "Name,Email,Exam|张三,two@example.org,60|张三,two@example.org,", ["repeated"]),
        ("学号,姓名,分,学号,姓名,分|2601,Ada,,2603,张三,", 2,
         "学号,姓名,分,学号,姓名,分|2601,Ada,85.5,2603,张三,0", []),
        ("学号,姓名,分|2601,Ada,|学号,姓名,班|2603,张三,A", 2,
         "学号,姓名,分|2601,Ada,85.5|学号,姓名,班|2603,张三,A", ["no-column"]),
        ("学号,姓名,状态|2601,Ada,退课|2601,Ada,正常|2603,张三,休学", None,
         "学号,姓名,状态,Exam|2601,Ada,退课,|2601,Ada,正常,85.5|2603,张三,休学,0", ["withdrawn"]),
        ("ID,Name,Role|2601,Ada,Auditor|2603,张三,Student", None,
         "ID,Name,Role,Exam|2601,Ada,Auditor,85.5|2603,张三,Student,0", []),
        ("2601,x|2603,x", None, "2601,x,85.5|2603,x,0", []),
    ],
)  # fmt: skip
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "gbk"])
def test_a_row_is_filled_or_has_a_reason_and_the_rest_stays(before, into, after, reasons, encoding):
    before, after = (f"{it}|".replace("|", "\r\n").encode(encoding) for it in (before, after))
    file = filled_sheet(before, STUDENTS, EXAM, into)
    assert (file.data, [it.reason for it in file.unfilled]) == (after, reasons)
    assert "twin" in file.left_out


def test_a_workbook_keeps_its_formulas_and_formats():
    book, data = Workbook(), io.BytesIO()
    for row in ([], ["Number", "Name", "Mark", "Half"], [2601, "Ada Lovelace", 3, "=C3/2"], [2603, "张三"]):
        book.active.append(row)
    book.active["A3"].number_format = "000000"
    book.active.merge_cells("C4:D4")
    book.save(data)
    file = filled_sheet(data.getvalue(), STUDENTS, EXAM, 2)
    sheet = load_workbook(io.BytesIO(file.data)).active
    assert [it.value for it in sheet[3]] == [2601, "Ada Lovelace", 85.5, "=C3/2"]
    assert (sheet["A3"].number_format, file.count, file.replaced) == ("000000", 2, 1)
    for into, words in ((1, "identify the students"), (3, "merged cell")):
        with pytest.raises(Refused, match=words):
            filled_sheet(data.getvalue(), STUDENTS, EXAM, into)


def test_html_comes_back_as_a_workbook_and_a_sheet_of_strangers_is_refused():
    file = filled_sheet(b"<table><tr><td>Name<tr><td>Ada Lovelace</table>", STUDENTS, EXAM, None)
    assert list(load_workbook(io.BytesIO(file.data)).active.values) == [
        ("Name", "Exam"),
        ("Ada Lovelace", 85.5),
    ]
    with pytest.raises(Refused, match="No row"):
        filled_sheet(b"Name\nNobody", STUDENTS, EXAM, None)
