"""The term by weeks: dates follow the weeks, and only what has opened counts."""

import re
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

from app.teach.courses.weeks import Term as Dates
from tests.teach.classes.held import Browser
from tests.teach.courses.term import LAB, PLAN, SKILL, Term, day_in, get, in_days

HOLIDAY = {"holiday": True}


def days_of(term, field="due"):
    """Each assignment's date, in days from today."""
    today = datetime.now(UTC).date()
    return {
        it["title"]: (datetime.fromtimestamp(it[field] / 1000, UTC).date() - today).days
        for it in term.get()["assignments"]
    }


def three_weeks(served, first_day=-8):
    weeks = [{"plan": PLAN, "assignments": [{"title": name, "tasks": [LAB]}]} for name in "ABC"]
    term = Term.from_file(served, {"version": 1, "title": "T", "weeks": weeks}, first_day)
    return term, term.weeks(), {it["title"]: it["id"] for it in term.get()["assignments"]}


def test_students_and_the_table_count_only_what_has_opened(served):
    term, weeks, ids = three_weeks(served)
    ada = term.student()
    page = ada.page()
    assert [(it["title"], it["open"]) for it in page["assignments"]] == [("A", False), ("B", True)]
    assert (page["week"]["id"], page["week"]["number"]) == (weeks[1]["id"], 2)
    assert page["opens"] == term.get()["assignments"][2]["opens"]
    assert [it["open"] for it in get(ada.browser, "courses")] == [1]
    assert ada.hand_in(ids["C"], LAB, 403, passed=True)["code"] == "course-not-open"
    get(ada.browser, f"{term.path}/assignments/{ids['C']}/task?id={LAB}", 403)
    row = term.rows()["Ada"]
    assert (row["scores"], row["of"], row["missed"]) == ([None, None], 2, 1)
    assert "C (of" not in term.teacher.http.get(f"/api/{term.path}/marks.csv").text
    due = term.get()["assignments"][2]["due"]
    term.post(f"/assignments/{ids['C']}", title="C", due=due, tasks=[LAB], opens=in_days(-0.01))
    ada.hand_in(ids["C"], LAB, passed=True)
    for opens, code in ((in_days(1), "course-opens-begun"), (due, "course-opens")):
        refused = term.post(f"/assignments/{ids['C']}", 422, title="C", due=due, tasks=[LAB], opens=opens)
        assert refused["code"] == code
    term.post(f"/assignments/{ids['C']}", title="Renamed", due=due, tasks=[LAB])
    assert term.get()["assignments"][2]["week"] == weeks[2]["id"]


def test_later_dates_follow_a_holiday_a_move_a_drop_and_a_new_week(served):
    term, (a, b, c), _ = three_weeks(served, first_day=1)
    ends = term.get()["ends"]
    assert days_of(term) == {"A": 7, "B": 14, "C": 21}
    term.set_weeks([a, HOLIDAY, b, c])
    assert (days_of(term), days_of(term, "opens")) == ({"A": 7, "B": 21, "C": 28}, {"A": 1, "B": 15, "C": 22})
    assert term.get()["ends"] == ends + timedelta(days=7) // timedelta(milliseconds=1)
    term.set_weeks([c, a, b])
    assert (days_of(term), term.get()["ends"]) == ({"C": 7, "A": 14, "B": 21}, ends)
    term.set_weeks([{"title": "New"}, c, b], first_day=day_in(3))
    assert days_of(term) == {"C": 16, "B": 23}
    term.post("/assignments", 201, title="D", opens=in_days(4), due=in_days(5), tasks=[SKILL])
    term.set_weeks(term.weeks()[::-1])
    assert days_of(term) == {"B": 9, "C": 16, "D": 19}


def test_work_that_has_begun_is_never_hidden_or_deleted(served):
    term, (a, b, c), ids = three_weeks(served)
    ada = term.student()
    ada.hand_in(ids["B"], LAB, passed=True)
    before = term.get()
    assert term.set_weeks([a, c, b], 409)["code"] == "course-weeks-begun"
    assert term.get() == before
    term.set_weeks([a, c, b], confirm=True)
    assert (days_of(term)["B"], days_of(term, "opens")["B"]) == (12, -1)
    assert [it["title"] for it in ada.page()["assignments"] if it["changed"]] == ["B"]
    term.set_weeks([a, c])
    assert (days_of(term)["B"], term.rows()["Ada"]["score"]) == (12, 1)


def test_a_deadline_keeps_its_time_of_day_over_a_change_of_the_clocks():
    berlin = Dates(date(2027, 3, 22), "Europe/Berlin", 60)
    day, clock = berlin.day_and_clock(berlin.time_at(0, datetime.max.time().replace(microsecond=0)))
    later = datetime.fromtimestamp(berlin.time_at(day + 7, clock) / 1000, ZoneInfo("Europe/Berlin"))
    assert later.isoformat() == "2027-03-29T23:59:59+02:00"
    for zone in ("Nowhere/Town", "/etc/passwd", "Europe"):
        assert Dates(date(1970, 1, 2), zone, 480).time_at(0) == 16 * 3_600_000


def test_the_teacher_is_told_of_a_zone_that_the_server_does_not_know(served):
    for zone, is_fixed in (("Europe/Berlin", False), ("Nowhere/Town", True)):
        term = Term(served)
        term.post("/weeks", first_day=day_in(0), zone=zone, ahead=60, weeks=[{}])
        assert term.get("/weeks")["fixed_offset"] is is_fixed


def test_a_change_that_makes_no_sense_changes_nothing(served):
    term, weeks, _ = three_weeks(served)
    foreign = Term(served).teacher
    foreign.post("plans", plan=PLAN)
    before = term.get(), term.weeks()
    for code, status, asked, more in (
        ("course-weeks-stale", 409, weeks[:1], {"revision": 7}),
        ("unknown-week", 404, [{"id": "gone"}], {}),
        ("unknown-plan", 404, [{"plan": get(foreign, "teacher")["plans"][0]["key"]}], {}),
        ("unknown-plan", 404, [{"plan": "99-nothing"}], {}),
        ("course-weeks", 422, [{}] * 53, {}),
        ("course-ends", 422, weeks, {"first_day": day_in(-100)}),
        ("course-ends", 422, weeks, {"first_day": day_in(800)}),
    ):
        assert term.set_weeks(asked, status, **more)["code"] == code
    assert (term.get(), term.weeks()) == before


def test_a_weeks_class_starts_with_one_request_also_for_an_assistant(served):
    term, (a, *_), _ = three_weeks(served)
    held = term.assistant().post("classes", course=term.id, week=a["id"])["id"]
    assert served.classes.get(held).state.progress.plan.title == PLAN["title"]
    assert term.get("/weeks")["classes"] == {held: a["id"]}
    Browser(served).post("classes", 403, course=term.id, week=a["id"])
    Browser(served).post("classes", 404, week=a["id"])
    term.teacher.http.delete("/api/plan", headers={"Authorization": f"Bearer {a['plan']}"})
    assert a["plan"] not in term.get("/weeks")["plans"]
    assert term.teacher.post("classes", 404, course=term.id, week=a["id"])["code"] == "unknown-plan"


def test_the_exam_begins_with_the_skills_that_were_taught(served):
    def checked(browser, query=""):
        page = browser.http.get(f"/paper{query}").text
        return set(re.findall(r'name="skill" value="([\w-]+)" checked', page))

    term = Term.from_file(served, "distributed-systems", first_day=-15)
    query = f"?course={term.id}"
    assert checked(term.teacher, query) == {"clocks", "delivery", "cut", "snapshot"}
    paxos = next(it["id"] for it in term.weeks() if "paxos" in it["plan"])
    term.teacher.post("classes", course=term.id, week=paxos)
    assert "paxos-value" not in checked(term.teacher, query)  # nobody has come
    term.student("Bob").attend()
    assert {"paxos-value", "clocks"} < checked(term.assistant(), query)
    assert len(checked(term.teacher)) == 18
    assert term.student().browser.http.get(f"/paper{query}").status_code == 403


def test_the_wall_has_the_homework_of_the_week_that_was_held_also_when_that_is_continued(served):
    term = Term.from_file(served, "distributed-systems")
    week = term.weeks()[5]
    early = term.teacher.post("classes", course=term.id, week=week["id"])["id"]
    term.teacher.jump(early, 0)
    for id in (early, term.teacher.post("classes", course=term.id, continues=early)["id"]):
        due = get(term.teacher, f"classes/{id}/due")
        assert (due["assignments"][0]["title"], due["reading"]) == ("Raft", week["reading"])
        assert "Many machines" not in [it["title"] for it in due["assignments"]]
