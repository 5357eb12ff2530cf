"""A learner who leaves a lesson's step to try things."""

from functools import lru_cache

from app.learn.lessons.lesson import HOME, read_lesson
from app.learn.lessons.runner import run_lesson
from app.rooms.metrics import Metrics
from app.rooms.record import Record
from app.rooms.room import Room
from app.settings import Settings
from app.sim.timeline import Timeline
from tests.rooms.people import TOKEN
from tests.visitors.visitors import Visitor
from tests.visitors.walk import possible, press


@lru_cache(maxsize=1)
def run_of(lesson):
    return run_lesson(read_lesson(HOME / lesson))


def try_it(browser, lesson, step=None, picture="", share=1, show=()):
    """Return a visitor who has left the lesson where a step ends, by default the first, or after
    a share of its time."""
    run, settings = run_of(lesson), Settings()
    span, config = next(it for it in run.spans if step in (it.step.id, None)), run.lesson.config
    given = [entry for entry in run.line.journal if entry[0] < span.end.seq]
    line = Timeline.replay(config, given, span.end.seq, span.end.time, settings.max_events)
    if share < 1:
        time = span.start.time + int(share * (span.end.time - span.start.time))
        line = line.fork(sum(event.time <= time for event in line.events(1, line.head)), time)
    room = Room(Record.begin("r", {}, line, TOKEN, settings.max_branches), settings, Metrics(), TOKEN)
    room.tree.current.playing = False
    shown = ",".join(show or span.step.show or config.services[:1])
    visitor = Visitor(room, browser, shown + (picture and f"&picture={picture}"), led=True)
    assert not picture or visitor.look_until(lambda: "tree-queue" in visitor.page.names.values(), 2000)
    browser.draw(ask="leaveLesson", step={"plain": run.lesson.about.plain})
    return visitor


def accept(visitor, name):
    labels = {its_name: label for label, its_name in possible(visitor).items()}
    return press(visitor, labels[name])
