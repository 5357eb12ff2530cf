"""Rosters as registrars export them and as teachers paste them."""

import io

import pytest
from xlsxwriter import Workbook

from app.sim.errors import Refused
from app.teach.courses.roster import Entry, read_roster
from app.teach.courses.roster_columns import Columns
from app.teach.courses.roster_matching import changes_by
from app.teach.courses.students import Student
from tests.sweeping import for_each

LATIN = [("Ada Lovelace", "0026001"), ("José Núñez", "0026002"), ("Cy Young", "0026003")]
CHINESE = [("张三", "2026001"), ("李四", "2026002"), ("欧阳修", "2026003")]


def lines(form, people, head="", foot=""):
    rows = (
        form.format(n=n, name=name, number=number, given=name.split()[0], family=name.split()[-1])
        for n, (name, number) in enumerate(people, 1)
    )
    return "\n".join(filter(None, [head, *rows, foot])) + "\n"


def spreadsheet(*sheets, numbers="General"):
    data = io.BytesIO()
    with Workbook(data, {"in_memory": True}) as book:
        for rows in sheets:
            sheet = book.add_worksheet()
            for number, row in enumerate(rows):
                sheet.write_row(number, 1, row, book.add_format({"num_format": numbers}))
    return data.getvalue()


REGISTRAR = [["2026 秋季 分布式系统 选课名单"], [], ["序号", "学 号", "姓  名", "院系"]]
REGISTRAR += [[n, int(number), name, "计算机"] for n, (name, number) in enumerate(CHINESE, 1)]
ROWS = [[number, name] for name, number in CHINESE]
HEAD = ["学号", "姓名"]
FORMS = {
    "a header": (lines("{number},{name}", LATIN, "Student ID,Name"), LATIN),
    "no header": (lines("{name},{number}", LATIN), LATIN),
    "pasted cells": (lines("{n}\t{number}\t{name}\tCS\ts{n}@example.edu", LATIN), LATIN),
    "a list": (lines("{n}. {name} {number}", LATIN), LATIN),
    "a list with a header": (lines("{number} {name}", CHINESE, "学号 姓名"), CHINESE),
    "only names": (lines("{name}", LATIN), [(name, "") for name, _ in LATIN]),
    "two columns for the name": (
        lines("{family};{given};{number};{n}", LATIN, "sep=;\nLast name;First name;ID number;ID"),
        LATIN,
    ),
    "titles and a footer": (
        lines(
            "{n};{name};{number}",
            LATIN,
            "Course list, autumn\nPrinted: 2026-09-01\n\nNo.;Name;Student #",
            ";Total;",
        ),
        LATIN,
    ),
    "a title without a header": (lines("{number},{name}", LATIN, "CS 425,Autumn"), LATIN),
    "guarded numbers": (lines('{name},"=""{number}"""', LATIN, "Name,Student number"), LATIN),
    "a header on each page": (2 * lines("{name},{number}", LATIN, "Name,Matric No."), LATIN),
    "a row of points": (
        lines('"{name}",{n},{number}', LATIN, "Student,ID,SIS User ID\n    Points Possible,,"),
        LATIN,
    ),
    "full-width commas": (lines("{name}，{number}", CHINESE), CHINESE),
    "GBK": (
        lines("{number};{name};男", CHINESE, "点名册\n学号;姓名;性别").replace("\n", "\r\n").encode("gbk"),
        CHINESE,
    ),
    "UTF-16": (lines("{number}\t{name}", LATIN, "ID\tName").encode("utf-16"), LATIN),
    "a byte order mark": (lines('"{name}","{number}"', LATIN, '"Name","ID"').encode("utf-8-sig"), LATIN),
    "family and given name in Chinese": (
        "姓,名,学号\n张,三,2026001\n李,四,2026002\n欧阳,修,2026003",
        CHINESE,
    ),
    "a spreadsheet": (spreadsheet([["Notes"]], [*REGISTRAR, ["教师签名："]]), CHINESE),
    "side by side": (spreadsheet([[*HEAD, "", *HEAD], [*ROWS[0], "", *ROWS[2]], ROWS[1]]), CHINESE),
    "side by side without a header": ("2026001,张三,2026003,欧阳修\n2026002,李四,,", CHINESE),
    "two sheets": (spreadsheet([HEAD, ROWS[0]], [HEAD[::-1], *(row[::-1] for row in ROWS[1:])]), CHINESE),
    "a second sheet without a header": (spreadsheet([HEAD, ROWS[0]], ROWS[1:]), CHINESE),
    "a second list with other columns": (
        "学号,姓名\n2026001,张三\n姓名,学号\n李四,2026002\n欧阳修,2026003",
        CHINESE,
    ),
    "zeros in the format": (
        spreadsheet([["ID", "Name"], *([int(number), name] for name, number in LATIN)], numbers="0000000"),
        LATIN,
    ),
    "Spanish": (lines("{given},{family},{number}", LATIN, "Nombre,Apellido(s),Número de ID"), LATIN),
    "unknown headings": (lines("{given},{family},{number}", LATIN, "Etunimi,Sukunimi,Tunnus"), LATIN),
    "a column of roles": (lines("{name},{number},Student", LATIN, "Name,ID,Role"), LATIN),
    "Windows-1252": (lines("{number},{name}", LATIN, "ID,Name").encode("cp1252"), LATIN),
    "HTML": (
        lines(
            "<tr><td>{number}&nbsp;<td><b>{name}</b>",
            CHINESE,
            "<table><tr><td colspan=2>名单<tr><th>学号<th>姓名",
        ).encode("gbk"),
        CHINESE,
    ),
    "a quote that is not closed": (lines("{number},{name}", LATIN, "ID,Name").replace("Ada", '"Ada'), LATIN),
    "a stray NUL": (b"ID,Name\n1001,Ada\0\n1002,Bobby", [("Ada", "1001"), ("Bobby", "1002")]),
    "名字 beside 姓氏": ("姓氏,名字,学生 ID\n张,三,2026001\n李,四,2026002\n欧阳,修,2026003", CHINESE),
    "whole names beside 姓": (lines("{name[0]},{name},{number}", CHINESE, "姓,名字,学号"), CHINESE),
    "whole names beside pinyin": (lines("{name},Li,{number}", CHINESE, "Name,Surname,ID"), CHINESE),
    "Name beside Surname": (lines("{given},{family},{number}", LATIN, "Name,Surname,ID"), LATIN),
    "Name beside Vorname": (lines("{family},{given},{number}", LATIN, "Name,Vorname,ID"), LATIN),
    "whole names beside Surname": (lines("{name},{family},{number}", LATIN, "Name,Surname,ID"), LATIN),
    "whole names beside First name": (lines("{name},{given},{number}", LATIN, "Name,First name,ID"), LATIN),
    "an unknown heading for a part of the name": (
        lines("{family},{given},{number}", LATIN, "Last name,Preferred first name,ID"),
        LATIN,
    ),
    "a middle name": ("Name,Middle name,Surname,ID\nAda,King,Byron,1001", [("Ada King Byron", "1001")]),
    "numbers guarded by #": (
        lines("#{number},{family},{given},#", LATIN, "OrgDefinedId,Last Name,First Name,End"),
        LATIN,
    ),
    "numbers guarded by # without a header": (lines("#{number},{name}", LATIN), LATIN),
    "a guard before a letter": (
        "Name,ID\n't Hart,'A1001\nBob,#N/A\nCy,'@1002",
        [("'t Hart", "A1001"), ("Bob", ""), ("Cy", "@1002")],
    ),
    "a column of names with commas": (
        "Name\nLovelace, Ada\nRay, Bob",
        [("Lovelace, Ada", ""), ("Ray, Bob", "")],
    ),
    "commas in the titles and in every row": (
        "CS 425, autumn\nPrinted: Jan 5, 2026\nID;Name;Mark\n1001;Ray, Bob;7,5\n1002;Lee, Ann;6,5",
        [("Ray, Bob", "1001"), ("Lee, Ann", "1002")],
    ),
    "semicolons in every row": (lines("{number},{name},A;B", LATIN, "ID,Name,Groups"), LATIN),
    "a formula": ("ID,Name\n1001,Ada\n1002,=1+1", [("Ada", "1001"), ("=1+1", "1002")]),
}


@for_each("form", FORMS)
def test_every_form_gives_the_same_students(form):
    source, expected = FORMS[form]
    assert [(it.name, it.number) for it in read_roster(source).entries] == expected


NAMESAKES = {
    "e-mail": "First name,Last name,Email address\nWei,Zhang,a@example.edu\nWei,Zhang,b@example.edu",
    "Canvas": "Student,ID,SIS User ID,SIS Login ID\n Points Possible,,,\n"
    '"Zhang, Wei",883,,w\n"Zhang, Wei",884,,x',
    "another cell": "Name,Group\nWei Zhang,A\nWei Zhang,B",
    "pasted addresses": "Wei Zhang <a@example.edu>\nWei Zhang <b@example.edu>",
}


@for_each("form", NAMESAKES)
def test_namesakes_stay_apart_also_in_a_second_import(form):
    entries = read_roster(NAMESAKES[form]).entries
    assert [sorted(it.name.replace(",", "").split()) for it in entries] == [["Wei", "Zhang"]] * 2
    known = [after for _, after in changes_by(entries, [])]
    assert changes_by(entries, known) == [(it, it) for it in known]


def test_every_row_has_a_student_or_a_reason_which_the_teacher_can_overrule():
    text = "Autumn,\nID,Name\n1001,Ada\n1001,Ada\n1002,\n1003,Bob\n1004,Cy\n,Dee"
    reasons = ["title", "heading", "", "repeated", "no-name", "", "", "no-number"]
    assert [(it.row, it.reason) for it in read_roster(text).lines] == list(enumerate(reasons, 1))
    chosen = read_roster(text, include={0: True, 5: False, 7: True, 99: True})
    assert [it.name for it in chosen.entries] == ["Ada", "Cy", "Dee"]


@for_each(("numbered", "without", "left_out"), [(4, 1, 1), (30, 3, 3), (3, 1, 0), (30, 6, 0), (0, 5, 0)])
def test_a_row_without_the_number_that_nearly_all_have_is_left_out_unless_ticked(numbered, without, left_out):
    rows = [f"Smith_PreviewUser,Pat,psmith{n}_previewuser," for n in range(without)]
    rows += [f"Ray,Bob,bray{n},{4500 + n}" for n in range(numbered)]
    text = "\n".join(["Last Name,First Name,Username,Student ID", *rows])
    assert [it.reason for it in read_roster(text).lines[1:] if it.reason] == ["no-number"] * left_out
    assert read_roster(text, include={1: True}).entries[0].login == "psmith0_previewuser"


def test_an_id_of_canvas_counts_as_a_number():
    rows = [f"Bob Ray,88{n},{'' if n == 2 else 4500 + n}" for n in range(6)]
    assert len(read_roster("\n".join(["Student,ID,SIS User ID", *rows])).entries) == 6


def test_a_corrected_file_repairs_the_rows():
    stored = [
        ("Ada", "24001"),
        ("Bob Ray", "2.02401E+11"),
        ("Cy Young", "9999"),
        ("Wei Zhang", ""),
        ("Di", "0077"),
    ]
    known = [Student(str(n), name, number, listed=1) for n, (name, number) in enumerate(stored)]
    right = [("Ada Okafor", "0024001"), ("Bob Ray", "2002"), ("Cy Young", "2003"), ("Wei Zhang", "2004")]
    changes = changes_by([Entry(*it) for it in [*right, ("Di", "77"), ("Wei Zhang", "2005")]], known)
    assert [before for before, _ in changes] == [*known, None]
    assert [(it.name, it.number) for _, it in changes[:5]] == [*right, ("Di", "0077")]
    assert changes_by([Entry("Cy Young", "2003")], known)[0][0] is None, "a namesake who enrols late"


@for_each(
    "status", ["Withdrawn", "dropped", "退课", "休学", "已退选", "WITHDRAWN (2026-10-02)", "Not enrolled"]
)
def test_a_student_who_has_withdrawn_is_left_out_unless_ticked(status):
    text = f"ID,Name,Surname,Status\n2601,Ada,Drop,Enrolled\n2602,Bob,Ray,{status}\n2603,Cy,Young,未退课"
    assert [it.reason for it in read_roster(text).lines] == ["heading", "", "withdrawn", ""]
    assert len(read_roster(text, include={2: True}).entries) == 3


STATUSES = [
    ("Registration Status", ["**Web Registered**"], ["Web Drop", "Drop/Delete", "Drop Course", "Waitlist"]),
    ("Registration Status", ["**Web Registered**", "**Registered**", "**Registered**", ""], ["Pending"]),
    ("Status", ["Enrolled"], ["Wait Listed", "Wait Listed", "Not active", "Not registered"]),
    ("Reg Status", ["RE", "RE", "re"], ["DD", "WL"]),
    ("Status", ["", ""], ["Incomplete"]),
    ("Status", ["Senior", "Junior", "Sophomore"], []),
    ("Role", ["Student"], ["TA", "TA", "Non-editing teacher", "Student assistant", "Designer"]),
    ("Rolle", ["Teilnehmer/in", "Teilnehmer/in"], ["Trainer/in"]),
    ("选课状态", ["正常", "正常", "重修"], ["候补", "旁听", "待审核"]),
    ("可用性", ["是", "是"], ["否"]),
    ("Tila", ["Active", "Active"], ["Waitlist", "Pending"]),
    ("Remarks", ["", "", "front row"], ["Web Drop"]),
    ("Level", ["Graduate student", "Graduate student", "Undergraduate"], []),
    ("Group", ["Tutor A", "Tutor A", "Tutor B"], []),
    ("Marital status", ["Single", "Single", "Married"], []),
]


@for_each(("heading", "students", "others"), STATUSES)
def test_another_status_or_role_than_most_is_the_reason(heading, students, others):
    rows = (f"260{n},Ada {'ABCDEFG'[n]},{it}" for n, it in enumerate(students + others))
    roster = read_roster("\n".join([f"ID,Name,{heading}", *rows]))
    assert len(roster.entries) == len(students)
    assert [it.status for it in roster.lines if it.entry and it.reason] == others


def test_the_usual_status_is_that_of_all_pages():
    text = "ID,Name,Status\n2601,Ada,RE\n2602,Bob,RE\nID,Name,Status\n2603,Cy,WL"
    assert [it.name for it in read_roster(text).entries] == ["Ada", "Bob"]


def test_the_only_student_among_other_roles_is_no_header():
    assert read_roster("Name,Role\nAda,Teacher\nBob,Student\nCy,TA\nDi,TA").entries == [Entry("Bob")]


def test_a_guard_is_no_part_of_a_user_name():
    assert read_roster("Username,Name\n#nabara,Nia Abara").entries == [Entry("Nia Abara", login="nabara")]


def test_a_comma_in_a_name_stays():
    (entry,) = read_roster('Name,ID\n"Lovelace, Ada",2026001').entries
    assert entry.name == "Lovelace, Ada"


def test_the_teacher_can_choose_other_columns():
    roster = read_roster("Nom;Prénom;Numéro\nLovelace;Ada;2026001\nRay;Bob;2026002", Columns([1, 0], 2))
    assert [(it.name, it.number) for it in roster.entries] == [
        ("Ada Lovelace", "2026001"),
        ("Bob Ray", "2026002"),
    ]


BAD = {
    "roster-empty": ["", "Name,ID\n", "1\n2\n3", spreadsheet([])],
    "roster-file": [spreadsheet(REGISTRAR)[:900], b"\xd0\xcf\x11\xe0" + bytes(600), "<html><table>"],
    "roster-rounded": [
        "学号,姓名\n2.02401E+11,张三",
        "2,02E+11;Ada\n2,02E+11;Bob",
        spreadsheet([HEAD, [2e17, "张三"]]),
    ],
    "sheet-large": ["Ada\n" * 5_001],
    "course-full": ["\n".join(f"Student {n:04}x,{n:06}" for n in range(2_001))],
}


@for_each("code", BAD)
def test_what_is_no_roster_gets_a_sentence(code):
    for source in BAD[code]:
        with pytest.raises(Refused) as refused:
            read_roster(source)
        assert refused.value.code == code


@for_each(
    ("heading", "taking", "other"),
    [
        ("Suspended", "No", "Yes"),
        ("suspended", "", "1"),
        ("Is active", "TRUE", "FALSE"),
        ("是否退课", "否", "是"),
    ],
)
def test_a_heading_can_be_the_status(heading, taking, other):
    rows = [
        f"ID,Name,Paid,{heading}",
        f"2601,Ada,Yes,{taking}",
        f"2602,Bob,No,{other}",
        f"2603,Cy,No,{other}",
    ]
    roster = read_roster("\n".join(rows))
    assert [it.name for it in roster.entries] == ["Ada"]
    assert [it.status for it in roster.lines[2:]] == [f"{heading}: {other}"] * 2


NAMELESS = {
    "numbers and e-mails": ("Student number,E-mail", "{number},s{n}@example.edu"),
    "without a header": ("", "s{n}@example.edu;{number}"),
    "unknown headings": ("Opiskelijanumero,Sähköposti", "{number},s{n}@example.edu"),
    "counted rows and a programme": ("序号,学号,邮箱,专业", "{n},{number},s{n}@example.edu,计算机"),
    "user names": ("Username,ID number", "user{given},{number}"),
    "only numbers": ("学号", "{number}"),
    "only numbers below two words": ("Student number", "{number}"),
}


@for_each("form", NAMELESS)
def test_without_names_students_are_called_by_their_numbers(form):
    head, row = NAMELESS[form]
    roster = read_roster(lines(row, LATIN, head, "Total"))
    assert [(it.name, it.number) for _, it in changes_by(roster.entries, [])] == [(n, n) for _, n in LATIN]


def test_a_roster_without_names_keeps_those_that_are_known():
    roster = read_roster("Student number,E-mail\n0026001,ada@example.edu\n0026002,jose@example.edu")
    known = [Student("ada", "Ada Lovelace", "0026001", 1)]
    (_, ada), (_, new) = changes_by(roster.entries, known)
    assert (ada.id, ada.name, ada.email, new.name) == ("ada", "Ada Lovelace", "ada@example.edu", "0026002")


def test_a_roster_without_names_adds_nobody_twice_and_its_header_alone_is_refused():
    entries = read_roster("Student number,Year\n1,3\n2,3").entries
    known = [it for _, it in changes_by(entries, [])]
    assert [before for before, _ in changes_by(entries, known)] == known
    with pytest.raises(Refused, match="No names"):
        read_roster("学号,邮箱")


SUMMARIES = [
    "Total", "Total,3", "3,Total", "Total:,3", ",Total: 3 students", "Total,3 students", "Grand total,,",
    "78006,TOTAL", "Average,71.5", "Class average,,71.5", "Mean,70", "Number of students,3", "合计,3",
    "合 计,3人", "共 3 人,", "平均分,71", "總計,3", "합계,3", "Итого,3", "Gesamt,3", "Summe:,3",
]  # fmt: skip


@for_each("foot", SUMMARIES)
def test_a_summary_is_no_student(foot):
    for head, form in [
        ("Student ID,Name", "{number},{name}"),
        ("Name,ID", "{name},{n}"),
        ("", "{name},{number}"),
        ("First name,Last name", "{given},{family}"),
        ("Name", "{name}"),
    ]:
        roster = read_roster(lines(form, LATIN, head, foot))
        assert [it.name for it in roster.entries] == [name for name, _ in LATIN], head


def test_names_that_look_like_headings_or_summaries_stay():
    assert len(read_roster("Max\nSid\nMin\nTotaro\n共田").entries) == 5
    assert len(read_roster("First name,Last name\nSum,Wong\nSid,Mean").entries) == 2
    assert len(read_roster("Name,ID\nSum,2026001\nMean,2026002").entries) == 2


def test_an_unknown_header_on_each_page_is_no_student():
    head, form = "Nimi,Numerot,Sähköposti", "{name},{number},{number}@example.edu"
    roster = read_roster(lines(form, LATIN[:2], head) + lines(form, LATIN[2:], head))
    assert [it.name for it in roster.entries] == [name for name, _ in LATIN]
