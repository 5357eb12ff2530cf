"""A class's lesson never waits for the lessons that visitors ask for."""

from base64 import b64decode
from concurrent.futures import ThreadPoolExecutor
from threading import Event

import pytest

from app.learn.lessons import shelf as shelves
from app.learn.lessons import visitors_lessons
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.submitted import examine
from app.rooms.quotas import LESSONS, Admission
from tests.serving import PATIENCE, serving
from tests.web.test_given import packed


def is_given_beside_a_slow_run(monkeypatch, module, runner, shelf, kept, other):
    run, has_begun, may_end = shelf.run(kept), Event(), Event()
    monkeypatch.setattr(module, runner, lambda *_: (has_begun.set(), may_end.wait()))
    with ThreadPoolExecutor() as pool:
        try:
            pool.submit(shelf.run, other)
            assert has_begun.wait(PATIENCE)
            return pool.submit(shelf.run, kept).result(PATIENCE) is run
        finally:
            may_end.set()


def test_a_kept_run_waits_for_no_other(monkeypatch):
    assert is_given_beside_a_slow_run(monkeypatch, shelves, "run_lesson", Shelf(), "raft-election", "cap")


@pytest.mark.ci
def test_nor_does_that_of_an_uploaded_lesson(monkeypatch):
    with serving(live=False) as served:
        shelf, (text, _) = served.state.lessons, examine(b64decode(packed()))
        keys = [served.work(shelf.visitors_lessons.add(text, Admission(LESSONS, ""))) for _ in range(2)]
        names = map(visitors_lessons.name_of, keys)
        assert is_given_beside_a_slow_run(monkeypatch, visitors_lessons, "run_of", shelf, *names)
