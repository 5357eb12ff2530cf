"""Only its owner deletes somebody's work, and one address cannot use up a limit."""

from contextlib import ExitStack

from app.__main__ import main
from app.teach.courses import deleting
from tests.serving import Member, serving
from tests.teach.classes.held import Browser
from tests.teach.courses.term import PLAN, Term, get, in_days
from tests.test_shared import servers

EMPTY_PLAN = PLAN | {"parts": []}


def visitor(served, address):
    browser = Browser(served)
    browser.http.headers["X-Forwarded-For"] = address
    return browser


def sweep(served, days):
    for later in (days, 2 * days):  # the first round ends a class, and the second may delete it
        served.work(served.classes.sweep(in_days(later)))
        served.work(deleting.sweep(served.database, served.classes, served.hub.settings, in_days(later)))


def owned(teacher):
    home = get(teacher, "teacher")
    return [len(home[it]) for it in ("courses", "classes", "plans")]


def test_by_default_nothing_is_deleted_by_age():
    with serving(live=False) as served:
        term = Term(served)
        term.hold_class(term.student())
        other = Browser(served)
        other.post("plans", plan=PLAN)
        other.post("classes", plan=PLAN)
        sweep(served, 5_000)
        assert (owned(term.teacher), owned(other)) == ([1, 1, 0], [0, 1, 1])
        assert (term.get()["kept"], term.get()["expiring"], list(term.rows())) == (None, False, ["Ada"])


def delete_by_age(served, caplog):
    term = Term(served)
    term.teacher.post("classes", plan=PLAN)
    term.teacher.post("plans", plan=PLAN)
    (used,) = get(term.teacher, "teacher")["plans"]
    term.set_weeks([{"plan": used["key"]}])
    term.teacher.post("plans", plan=EMPTY_PLAN)
    sweep(served, 40)
    assert owned(term.teacher) == [1, 0, 1]
    assert get(term.teacher, "teacher")["plans"] == [used]
    sweep(served, 200)
    assert owned(term.teacher) == [0, 0, 0]
    assert all(f"QUORUMSCOPE_{it}_DAYS" in caplog.text for it in ("CLASS", "COURSE", "PLAN"))


def test_the_operator_sets_periods_and_a_course_keeps_its_plans(caplog):
    with serving(live=False, class_days=30, course_days=90, plan_days=10) as served:
        delete_by_age(served, caplog)


def test_periods_in_postgresql(postgresql, caplog):
    with servers(postgresql.new_database(), 1, class_days=30, course_days=90, plan_days=10) as (served,):
        delete_by_age(served, caplog)


def make_way_for_classes(served):
    teacher, stranger = Browser(served), Browser(served)
    early = teacher.post("classes", fresh=True)
    Browser(served).post("join", code=early["code"], name="Ada")
    room = served.classes.get(early["id"]).state.room
    for _ in range(8):
        stranger.post("classes", fresh=True)
    assert room not in served.hub.rooms
    with teacher.talk(early["id"], "lead") as desk, teacher.watch(room, "lead") as stage:
        assert desk.does("lock", on=True)["type"] == "ok"
        assert stage.hear("welcome")["you"]["role"] == "driver"
    assert [it.name for it in served.classes.get(early["id"]).state.students] == ["Ada"]


def test_classes_without_a_page_make_way_and_come_back_whole(tmp_path):
    with serving(live=False, database=str(tmp_path / "q.db"), max_classes=2, max_rooms=5) as served:
        make_way_for_classes(served)


def test_classes_make_way_in_postgresql(postgresql):
    with servers(postgresql.new_database(), 1, max_classes=2, max_rooms=5) as (served,):
        make_way_for_classes(served)


def test_open_pages_of_one_address_leave_places_for_other_classes():
    with serving(live=False, max_classes=5) as served, ExitStack() as pages:
        stranger = visitor(served, "192.0.2.1")
        for _ in range(4):
            id = stranger.post("classes", plan=PLAN)["id"]
            pages.enter_context(stranger.talk(id, "lead")).hear("class")
        stranger.post("classes", 503, plan=PLAN)
        visitor(served, "192.0.2.2").post("classes", plan=PLAN)


def test_one_address_leaves_connections_for_others():
    with serving(max_connections=5) as served, ExitStack() as pages:

        def connect(address, **options):
            headers = {"X-Forwarded-For": address}
            return pages.enter_context(Member(served.address, "live", headers=headers, **options))

        for _ in range(4):
            connect("192.0.2.1").hear("welcome")
        assert connect("192.0.2.1", hello=False).ended()[0]["code"] == "server-full"
        connect("192.0.2.2").hear("welcome")


def test_two_servers_on_one_host_leave_each_others_cookie_alone():
    with serving(live=False) as first, serving(live=False) as second:
        teacher = Browser(first)
        term = Term(first, teacher)
        teacher.http.base_url = second.address
        teacher.post("plans", plan=PLAN)
        teacher.post("teacher/link")
        assert owned(teacher) == [0, 0, 1]
        teacher.post("teacher/leave", 204)
        assert owned(teacher) == [0, 0, 0]
        teacher.http.base_url = first.address
        assert owned(teacher) == [1, 0, 0]
        term.hold_class()


def test_the_teachers_cookie_of_1_4_0_still_opens_everything():
    with serving(live=False) as served:
        term = Term(served)
        held, (token,) = term.hold_class(), term.teacher.http.cookies.values()
        earlier = Browser(served)
        earlier.http.cookies.set("qs-teacher", token, domain="127.0.0.1")
        get(earlier, f"classes/{held}/answers.json")
        assert owned(earlier) == owned(earlier) == [1, 1, 0]
        earlier.post("teacher/leave", 204)
        assert not earlier.http.cookies


def test_the_operator_restores_a_class_whose_lead_has_no_teachers_link(tmp_path, capsys):
    file = str(tmp_path / "q.db")
    with serving(database=file, live=False) as served:
        made = Browser(served).post("classes", fresh=True)
        Browser(served).post("join", code=made["code"], name="Ada")
    assert main(["teacher-link", file]) == 0
    assert capsys.readouterr().out.split()[:2] == [made["code"], "class"]
    assert main(["teacher-link", file, made["code"]]) == 0
    token = capsys.readouterr().out.strip().rpartition("#key=")[2]
    with serving(database=file, live=False) as served:
        lead = Browser(served)
        lead.post("teacher/enter", 204, token=token)
        assert "Ada" in str(get(lead, f"classes/{made['id']}/answers.json"))
