"""A course of 1.4.0 that is bound to a learning platform, and its file.

`course-1.4.0.json` has the browsers' cookies, and what that version answered.
"""

import json
from datetime import UTC, datetime

import pytest

from app.teach.classes.session import wall_milliseconds
from app.teach.courses import deleting
from tests.released.stored import HERE, serving_sample
from tests.serving import serving
from tests.teach.classes.held import Browser
from tests.teach.courses.term import Term, get

WAS = json.loads((HERE / "course-1.4.0.json").read_text(encoding="utf-8"))
YEARS_LATER = datetime(2030, 1, 5, tzinfo=UTC)


@pytest.fixture
def served(tmp_path):
    with serving_sample("course-1.4.0", tmp_path, YEARS_LATER, live=False) as served:
        now = wall_milliseconds()
        served.work(served.classes.sweep(now))
        served.work(deleting.sweep(served.database, served.classes, served.hub.settings, now))
        yield served


def browser_of(served, who):
    browser = Browser(served)
    browser.http.cookies.update(WAS[who])
    return browser


def test_its_marks_are_there_years_later(served):
    def results(marks):
        return [(it["name"], it["scores"][0] or 0, it["attended"]) for it in marks["students"]]

    marks = get(browser_of(served, "teacher"), f"courses/{WAS['course']}/marks")
    assert results(marks) == results(WAS["marks"]) == [("Ada Lovelace", 1, [True]), ("Bo", 0, [False])]
    assert get(browser_of(served, "student"), f"courses/{WAS['course']}/me")["you"]["name"] == "Ada Lovelace"
    for table, rows in WAS["rows"].items():
        assert served.work(served.database.read(f"SELECT count(*) FROM {table}")) == [(rows,)], table


def test_its_file_opens():
    with serving(live=False) as served:
        assert Term.from_file(served, WAS["file"]).get("/file") == WAS["file"]
