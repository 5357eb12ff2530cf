"""Files in the code page of their user's language, which the browser names."""

import base64

import pytest

from app.learn.lessons.submitted import examine
from app.sim.encoding import code_page_of, decode_text
from app.teach.courses.roster import read_roster
from tests.encodings import READ, text_of
from tests.learn.lessons.test_submitted import anew, zipped
from tests.sweeping import for_each
from tests.teach.courses.term import Term

ROSTERS = {
    "zh-TW": ("cp950", "姓名,學號", ["陳志恒", "許功蓋"]),
    "zh-Hant-HK": ("big5hkscs", "姓名,學號", ["黃俊傑", "張雅婷"]),
    "ko-KR": ("cp949", "이름,학번", ["김민준", "이서연"]),
    "ja": ("cp932", "氏名,学籍番号", ["髙橋健", "渡辺さくら"]),
    "ru": ("cp1251", "ФИО,Номер", ["Пётр Орлов", "Анна Смирнова"]),
    "pl": ("cp1250", "Name,ID", ["Łukasz Wąs", "Michał Żak"]),
    "tr": ("cp1254", "Name,ID", ["Ayşe Yılmaz", "Can Işık"]),
    "el": ("cp1253", "Name,ID", ["Νίκος Παππάς", "Ελένη Δήμου"]),
    "he": ("cp1255", "Name,ID", ["דוד כהן", "נועה לוי"]),
    "ar": ("cp1256", "Name,ID", ["محمد علي", "فاطمة حسن"]),
    "th": ("cp874", "Name,ID", ["สมชาย ใจดี", "สุดา แสงทอง"]),
    "lt": ("cp1257", "Name,ID", ["Rūta Žukaitė", "Eglė Petraitytė"]),
}


def file_of(language):
    encoding, header, names = ROSTERS[language]
    return "\r\n".join([header, *(f"{it},202600{n}" for n, it in enumerate(names))]).encode(encoding)


@for_each("language", ROSTERS)
def test_a_roster_has_its_letters_and_its_header(language):
    roster = read_roster(file_of(language), code_page=code_page_of(language))
    assert [it.name for it in roster.entries] == ROSTERS[language][2]
    assert roster.header == ROSTERS[language][1].split(",")


@for_each("language", ROSTERS)
def test_unicode_is_read_in_every_language(language):
    for name in (it for it in READ if it.startswith("utf")):
        assert decode_text(READ[name], name, code_page_of(language)) == text_of(name)


@pytest.mark.parametrize(
    ("header", "code_page"),
    [
        ("zh, zh-TW, en", "big5hkscs"),
        ("en-US,en;q=0.9,ko;q=0.8", "cp949"),
        ("sr-Latn-RS", "cp1250"),
        ("sr-RS", "cp1251"),
        ("en, de, pl", ""),
        ("zh, zh-CN, ja", ""),
        ("kok", ""),
        ("", ""),
    ],
)
def test_the_first_language_that_says_something_decides(header, code_page):
    assert code_page_of(header) == code_page


def test_a_roster_its_marks_and_a_filled_sheet_keep_their_letters(served):
    term, data = Term(served), base64.b64encode(file_of("ko-KR")).decode()
    term.teacher.http.headers["Accept-Language"] = "en, ko-KR"
    term.post("/roster", 200, data=data, save=True)
    assert set(term.rows()) == {"김민준", "이서연"}

    sheet = base64.b64encode("이름,점수\n김민준,88".encode("cp949")).decode()
    (column,) = term.post("/mark-sheet", 200, data=sheet)["columns"]
    id = term.post("/columns", 201, title="시험", of=100, marks=column["marks"])["id"]
    filled = term.post("/mark-file", 200, to="sheet", data=data, column=id)["data"]
    assert "김민준,2026000,88" in base64.b64decode(filled).decode("cp949")
    assert term.teacher.post("encoding", 200, data=data) == {"encoding": "euc-kr"}


def test_an_uploaded_lesson_keeps_its_letters():
    comment = "# 這是我的課程，請學生先閱讀講義\n"
    files = anew(lambda data: (comment + data.decode()).encode("cp950", "replace"))
    assert comment.strip() in examine(zipped(files), code_page_of("zh-TW"))[0]
