"""The course's page lists all that a class has seen to its end, as the class's own page does."""

import pytest

from tests.teach.courses.term import PLAN, Term, get

CLAIM = {"story": "/show/2pc-blocking", "link": "/show/2pc-blocking", "title": {"en": "Blocking"}}
OTHER = {"story": "b", "link": "/open#e=4.AAAAz", "title": {"en": "Blocking"}, "is_other": True}
UNLINKED = {"story": "c", "link": "", "title": {"en": "Too long for a link"}}
VETO = {"kind": "scenario", "scenario": "2pc-veto", "minutes": 5}


def runs_for_absentee(term, held):
    term.end_class(held)
    return get(term.student("Bob").browser, f"{term.path}/classes/{held}/review")["runs"]


@pytest.mark.parametrize("has_plan", [False, True])
def test_an_absent_student_gets_the_room_and_every_story_that_the_others_get(served, has_plan):
    term = Term(served)
    opened = {"plan": PLAN | {"parts": [VETO]}} if has_plan else {"fresh": True}
    ada, held = term.student(), term.teacher.post("classes", course=term.id, **opened)["id"]
    ada.attend()
    with term.teacher.talk(held, "lead") as desk:
        for story in (CLAIM, OTHER, UNLINKED):
            desk.does("watched", **story)
    room, *stories = runs_for_absentee(term, held)
    assert ada.browser.http.get(room["url"]).status_code == 200
    assert [it["url"] for it in stories] == [CLAIM["link"], OTHER["link"], ""]
    assert [(it["title"], it["isOther"]) for it in stories] == [
        (it["title"], it["isOther"]) for it in get(ada.browser, f"classes/{held}/mine")["experiments"]
    ]


def test_a_finished_claim_of_the_plan_is_listed_once_and_keeps_its_room(served):
    term = Term(served)
    held = term.open_class(PLAN | {"parts": [VETO]})
    title = {"en": "One no vetoes", "zh": "一票否决"}
    with term.teacher.talk(held, "lead") as desk:
        desk.does("watched", story="/show/2pc-veto", link="/show/2pc-veto", title=title)
    (run,) = runs_for_absentee(term, held)
    assert (run["title"], run["url"]) == (title, "/show/2pc-veto")
    assert term.teacher.http.get(run["room"]).status_code == 200
