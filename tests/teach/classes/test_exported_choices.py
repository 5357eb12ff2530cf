"""An export has the choice that a student made, and not its place in the list."""

import csv
import io

from openpyxl import load_workbook

from app.teach.classes.events import LEAD
from app.teach.classes.export import answers_csv, answers_table
from app.teach.classes.workbook import workbook
from app.teach.courses.exports import _work_in
from tests.teach.classes.test_reduce import WHICH, a_class, after


def test_who_chose_5_of_2_3_and_5_has_answered_5() -> None:
    state = after(
        a_class("p1"),
        (LEAD, "ask", WHICH | {"choices": ["2", "3", "5"]}),
        ("p1", "answer", {"question": "q1", "value": "2"}),
    )
    assert next(csv.DictReader(io.StringIO(answers_csv(state, "en"))))["answer"] == "5"
    header, row, *_ = load_workbook(io.BytesIO(workbook({"a": answers_table(state, "en")})))["a"].values
    assert row[header.index("answer")] == "5"
    assert [it["answer"] for it in _work_in(state, "p1")["answers"]] == ["5"]
