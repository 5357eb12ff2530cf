"""A class that has begun gets its place back, whatever else its address holds."""

from contextlib import ExitStack

import pytest

from tests.serving import serving, wait_until
from tests.teach.classes.held import Browser


@pytest.mark.parametrize("beginning", ["desk", "projector", "student", "begin"])
def test_a_class_that_has_lost_all_its_pages_comes_back(beginning):
    with serving(live=False, max_classes=4) as served, ExitStack() as pages:
        school = Browser(served)
        school.http.headers["X-Forwarded-For"] = "192.0.2.1"
        first, *others = [school.post("classes", fresh=True)["id"] for _ in range(3)]
        if beginning == "student":
            Browser(served).post("join", id=first, name="Ada")
        else:
            with school.talk(first, "projector" if beginning == "projector" else "lead") as page:
                page.hear("class")
                if beginning == "begin":
                    page.does("begin")
        wait_until(lambda: not served.classes.get(first).links)
        for id in others:
            pages.enter_context(school.talk(id, "lead")).hear("class")
        for _ in range(2):
            other = Browser(served)
            pages.enter_context(other.talk(other.post("classes", fresh=True)["id"], "lead")).hear("class")
        assert served.classes.get(first).is_paused
        with school.talk(first, "lead") as desk:
            assert desk.does("lock", on=True)["type"] == "ok"
        assert served.classes.get(first).room is not None
