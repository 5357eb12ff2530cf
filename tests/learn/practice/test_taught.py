"""Which lessons teach each skill, and what the pages are told about that."""

import asyncio
import re

import pytest

from app.learn.lessons.paths import paths, stops_of
from app.learn.lessons.shelf import Shelf
from app.learn.practice.registry import KINDS
from app.learn.practice.taught import TAUGHT, TAUGHT_LATER
from app.learn.web.lesson_pages import predictions_to_review
from app.learn.web.taught import skills_after, teaching_of
from app.site import folder as site

SHELF = Shelf()


def test_every_skill_names_steps_and_wrong_rules_that_exist():
    assert TAUGHT.keys() == KINDS.keys()
    for name in KINDS:
        teaching = teaching_of(SHELF, name)
        assert [it["rule"] for it in teaching["later"]] == list(TAUGHT_LATER.get(name, {}))
        steps = [*teaching["taught"], *(it["step"] for it in teaching["later"])]
        assert all(step and step["index"] > 0 for step in steps), (
            "a lesson that was never opened is at step 0"
        )


@pytest.mark.parametrize("path", paths())
def test_no_path_leads_past_a_teaching_step_without_showing_it(path):
    """The learner's progress has only the furthest step, so such a step would count as seen."""
    teaching = {it for steps in TAUGHT.values() for it in steps}
    teaching |= {it for steps in TAUGHT_LATER.values() for it in steps.values()}
    for stop in stops_of(paths()[path]):
        lesson = SHELF.lesson(stop.lesson)
        passed = lesson.about.step[: lesson.about.step.index(stop.steps(lesson)[-1])]
        assert not teaching & {f"{stop.lesson}#{it.id}" for it in passed if it.id in stop.without}


def test_an_ending_has_the_skills_that_its_lesson_teaches_or_goes_on_with():
    def after(name):
        return [it["name"] for it in skills_after(SHELF, SHELF.lesson(name))]

    assert after("raft-replication") == ["raft-electable", "raft-append", "raft-possible"]
    assert after("2pc-single-point") == after("2pc-patience") == ["commit-recovery"]
    assert after("one-or-many") == after("two-phases") == after("cap") == []


def test_a_site_with_a_selection_names_and_reviews_only_its_own_lessons():
    shelf = Shelf(only=["zk-stale", "raft-election", "exam-deposed", "break-2pc"])
    steps = teaching_of(shelf, "zookeeper-program")["taught"]
    assert [it and it["lesson"] for it in steps] == ["zk-stale", None, None]
    lessons = predictions_to_review(shelf)["lesson"]
    assert lessons.keys() == {"zk-stale", "raft-election"}
    assert lessons["raft-election"] == ["timers", "votes", "same-moment"], "chance decides `crash`"


@pytest.mark.ci
def test_on_such_a_site_the_page_of_mistakes_links_only_to_its_own_lessons():
    app = site.application(site.SiteOptions(only=["pigeons"]))
    page = asyncio.run(site.ask(app, "GET", "/practice/mistakes", {"accept": "text/html"})).body.decode()
    assert set(re.findall(r"/lessons/([\w-]+)#", page)) == {"pigeons"}
