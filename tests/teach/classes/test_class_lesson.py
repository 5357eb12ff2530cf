"""What students are told of a lesson on which a class is held."""

from app.learn.lessons.runner import Moment, Run, Span
from app.learn.lessons.shelf import Shelf
from app.sim.timeline import Timeline
from app.teach.lecture.lesson_rooms import Advance, step_of
from tests.teach.classes.held import Browser
from tests.teach.lti.test_lti import solve


def test_no_step_of_any_lesson_says_anything_about_its_question_before_it_is_answered() -> None:
    """Whether its run has events (from 5 to 9) or none: then the class stands at its end when it is asked."""
    begins, asked = Moment(5, 0), 0
    lessons = Shelf().course()
    line = Timeline(lessons[0].config)  # not looked at
    for lesson in lessons:
        run = Run(lesson, line, [Span(step, begins, begins) for step in lesson.about.step])
        for step in lesson.about.step:
            if step.predict is None:
                continue
            asked += 1
            for ends in (Moment(9, 0), begins):
                span = Span(step, begins, ends, beats=[ends] * len(step.beat))
                told = step_of(run, span, False, Advance(begins.seq, "b1"))
                secret = [told[key] for key in ("caption", "after", "challenge", "beats")]
                secret += [told["predict"]["reveal"], told["predict"].get("truth"), *told["notes"].values()]
                assert not any(secret), (lesson.name, step.id)
                answered = step_of(run, span, False, Advance(begins.seq, "b1", {step.id}))
                assert answered["caption"]["zh"]
                assert len(answered["beats"]) == len(step.beat)
                assert answered["predict"]["reveal"]["zh"]
    assert asked > 100


def test_a_challenge_from_the_lessons_own_page_is_exported_with_its_lesson(served) -> None:
    lead, ada = Browser(served), Browser(served)
    id = lead.post("classes", lesson="2pc-blocks")["id"]
    ada.post("join", id=id, name="Ada")
    solve(ada, id)
    assert ",2pc-blocks/moment," in lead.http.get(f"/api/classes/{id}/students.csv").text
