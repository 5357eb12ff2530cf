"""The rows of a roster that are no people: totals, averages, and a platform's own rows."""

from __future__ import annotations

import re

from app.teach.courses.roster_columns import EMAIL, heading_key, is_number
from app.teach.courses.spreadsheets import Row

LABEL = re.compile(
    r"pointspossible|studenttest|teststudent"
    r"|(grand|sub|class|course|section|overall)?(totals?|totale|averages?|avg)(students?|rows|records|count)?"
    r"|(total)?(number|no)ofstudents|(ins)?gesamt|summe|durchschnitt|mittelwert|moyenne|promedio"
    r"|[合总總共小][计計].*|(班级)?平均[分值値点]?|最[高低]分|[总總]?人[数數]|共[人名](学生)?|합계|총계|평균|итого|всего|среднее"
)
"""Nobody has such a name. It is compared without digits, spaces and punctuation."""
LABEL_OR_NAME = re.compile(r"sum|mean|median|count|maximum|minimum")


def is_no_person(row: Row, name: str = "") -> bool:
    """Return whether the row's name or its first words are the label of a summary."""
    words = [key for cell in row if (key := _letters(cell))]
    if any(LABEL.fullmatch(it) for it in (_letters(name), *words[:1])):
        return True
    is_identified = any(is_number(cell) or EMAIL.fullmatch(cell) for cell in row)
    return not is_identified and bool(LABEL_OR_NAME.fullmatch("".join(words)))


def _letters(cell: str) -> str:
    return re.sub(r"\d", "", heading_key(cell))
