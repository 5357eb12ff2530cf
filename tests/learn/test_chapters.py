"""The ZooKeeper course, and the other pages of contents."""

import re

import pytest

from app.learn.chapters.source import ADDRESS, EVENINGS, PATH, chapters
from app.learn.glossary.entries import claims
from app.learn.lessons.lesson import PARTS
from app.learn.lessons.paths import path_summaries, paths, stops_at
from app.learn.lessons.shelf import Shelf
from app.learn.search.pages import SECTIONS
from app.learn.topics.source import topics
from app.learn.web.shelf import first_lesson
from tests.serving import serving

SHELF = Shelf()


@pytest.fixture(scope="module")
def served():
    with serving(live=False) as running:
        yield running


@pytest.mark.parametrize("evening", EVENINGS)
def test_an_evening_takes_at_most_two_hours(evening):
    timed = path_summaries(SHELF)[PATH]
    assert (
        60
        < sum(it["minutes"] for id in timed if chapters()[id].evening == evening for it in timed[id])
        <= 120
    )


def test_the_path_has_the_chapters_in_order_and_each_ends_with_its_notes():
    assert [*paths()[PATH], "homework"] == list(chapters())
    for id, stops in paths()[PATH].items():
        *earlier, last = (stops_at(SHELF, it.lesson)[PATH] for it in stops)
        assert (last["notes"], last["closing"]) == (f"{ADDRESS}#{id}", None)
        assert not any(it["notes"] for it in earlier)
    assert not chapters().keys() & paths()["short"].keys()


def test_each_note_leads_to_a_step_or_a_section(served):
    for chapter in chapters().values():
        assert set(chapter.optional) <= SHELF.folders().keys()
        for note in chapter.note.values():
            page, _, anchor = note.shown.partition("#")
            if note.lesson:
                assert anchor in [it.id for it in SHELF.lesson(note.lesson).about.step]
            else:
                assert f'id="{anchor}"' in served.http.get(page).text


def test_each_wrong_claim_is_corrected_in_the_course_or_on_its_topic_with_its_run(served):
    named = {it.address: it.claims for it in topics().values()}
    named[ADDRESS] = [id for it in chapters().values() for id in it.claims]
    assert {id for ids in named.values() for id in ids} == {it.id for it in claims()}
    for address, ids in named.items():
        page = served.http.get(address).text
        for claim in (it for it in claims() if it.id in ids):
            entry = page.partition(f'id="claim-{claim.id}"')[2].partition("</dd>")[0]
            assert claim.correction["zh"] in entry
            assert (f'scenario={claim.run}&amp;say=1" data-plays' in entry) == bool(claim.run)


def test_a_topic_is_the_index_to_all_that_is_about_it(served):
    page = served.http.get("/topics/raft").text
    for address in ("/lessons/old-term", "/practice/rules/second-vote", "/workbench#lab=raft-steps"):
        assert f'href="{address}"' in page
    bugs, museum = re.findall(r'href="/museum#(.+?)"', page), served.http.get("/museum").text
    assert "bug-counts-old-terms" in bugs
    assert [it for it in bugs if f'id="{it}"' not in museum] == []


def test_the_contents_have_each_lesson_once_and_keep_their_released_anchors(served):
    page = served.http.get("/lessons").text
    lessons = [it.name for it in SHELF.course() if it.about.part]
    assert sorted(re.findall(r'data-lesson="(.+?)"', page)) == sorted(lessons)
    assert (
        page.index('data-lesson="zk-queue"') < page.index('id="further"') < page.index('data-lesson="pbft"')
    )
    for anchor in (*(f"part-{it}" for it in PARTS), "chapters", "exam", "homework", "labs", "rounds"):
        assert page.count(f' id="{anchor}"') == 1, anchor


def test_a_site_with_some_lessons_links_only_to_those(served, monkeypatch):
    assert first_lesson(SHELF) == "/lessons/one-or-many?path=short"
    assert first_lesson(Shelf(only=["zk-lock"])) == "/lessons/zk-lock"
    monkeypatch.setattr(Shelf, "course", lambda self: [self.lesson("zk-lock")])
    page = served.http.get(ADDRESS).text
    assert set(re.findall(r'href="/lessons/([\w-]+)', page)) == {"zk-lock", "build-it"}


@pytest.mark.ci
@pytest.mark.parametrize("name", SECTIONS)
def test_the_search_knows_each_section_of_a_page(served, name):
    page, anchors = served.http.get(f"/{name}").text, SECTIONS[name].split()
    assert [it for it in anchors if f'id="{it}"' not in page] == []
    headings = set(re.findall(rf'<h[23] id="([\w-]+?)(?:-title)?"[^>]* data-t="{name}\.', page))
    only_links = {"here", "each", "hunts"}
    assert headings - only_links == {it.removesuffix("-title") for it in anchors}
