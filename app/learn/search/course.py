"""The documents of the course: terms, common questions, wrong claims, summaries, lessons and their steps."""

from collections.abc import Iterator
from typing import Any

from app.learn import invent
from app.learn.chapters.source import PATH, chapters
from app.learn.glossary.entries import addresses
from app.learn.labs.compiled import lab_summary
from app.learn.labs.lab import labs
from app.learn.lessons import exam
from app.learn.lessons.compiled import still_of
from app.learn.lessons.lesson import Lesson
from app.learn.lessons.paths import paths, stops_of
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.words import spoken_text
from app.learn.search.document import Document, Words, in_both
from app.learn.search.runs import catalogue_text
from app.learn.topics.source import summaries, topics
from app.texts import LANGS

PASSAGES = (("caption", "after"), ("predict.question", "predict.reveal"), ("challenge.task",), ("notes",))
"""The texts of a step that are searched, joined into passages. Wrong answers and hints are left out."""


def term_document(term: dict[str, Any]) -> Document:
    href, names = addresses()[term["id"]], [*term["also"], *term["pinyin"].split()]
    return Document("term", href, term["name"], [term["text"]], names=names, links=_links(term))


def question_document(question: dict[str, Any], term: dict[str, Any]) -> Document:
    href, title = addresses()[question["id"]], question["question"]
    links, plays = _links(question), _played(question)
    return Document("question", href, title, [question["answer"]], term["name"], links=links, plays=plays)


def claim_document(claim: dict[str, Any], term: dict[str, Any]) -> Document:
    href, title = addresses()[claim["id"]], claim["claim"]
    links, plays = _links(claim), _played(claim)
    return Document("claim", href, title, [claim["correction"]], term["name"], links=links, plays=plays)


def _links(entry: dict[str, Any]) -> list[str]:
    return [link["href"].removesuffix("&say=1") for link in (entry["step"], entry["run"]) if link]


def _played(entry: dict[str, Any]) -> str:
    return next((link["href"] for link in (entry["step"], entry["run"]) if link and link["plays"]), "")


def summary_documents() -> Iterator[Document]:
    """Yield each summary as a whole, and its tables. The glossary answers single questions on its topic."""
    for it in summaries():
        yield Document("summary", it.address, it.title, [it.question, it.problem])
    for topic in topics().values():
        for id, table in topic.table.items():
            rows = {lang: " · ".join(f"{k}: {v[lang]}" for k, v in table.row.items()) for lang in LANGS}
            yield Document("summary", f"{topic.address}#table-{id}", table.name, [rows], place=topic.name)


def chapter_documents() -> Iterator[Document]:
    """Yield each chapter of the ZooKeeper course, and each note that is more than a link to another page."""
    course = catalogue_text("pages.nav.chapters")
    for chapter in chapters().values():
        place = {lang: f"{course[lang]} {chapter.number}" for lang in LANGS}
        words = {lang: " · ".join(it.name[lang] for it in chapter.note.values()) for lang in LANGS}
        yield Document("chapter", chapter.address, chapter.title, [words], place, chapter.also)
        for id, note in chapter.note.items():
            if note.lesson:
                href = f"{chapter.address}-{id}"
                yield Document("chapter", href, note.name, [note.text], place, note.also, links=[note.shown])


def _is_in_course(lesson: str) -> bool:
    is_optional = any(lesson in it.optional for it in chapters().values())
    return is_optional or any(it.lesson == lesson for it in stops_of(paths()[PATH]))


def lessons(shelf: Shelf) -> Iterator[Document]:
    """Yield each lesson and its steps. The steps of the exam are left out, because they have the answers."""
    for lesson in shelf.listed():
        yield from _lesson(lesson)
    title, text = (catalogue_text(f"build.{key}") for key in ("assignment", "sentence"))
    yield Document("lesson", f"/lessons/{invent.NAME}", title, [text])
    for lab in map(lab_summary, labs()):
        yield Document("lesson", f"/workbench#lab={lab['name']}", lab["title"], [lab["summary"]])


def _lesson(lesson: Lesson) -> Iterator[Document]:
    href, title = f"/lessons/{lesson.name}", in_both(lambda lang: lesson.texts[lang].title)
    summary = in_both(lambda lang: lesson.texts[lang].summary)
    yield Document("lesson", href, title, [summary], picture=still_of(lesson))
    if lesson.name in exam.tasks():
        return
    in_course = _is_in_course(lesson.name)
    for number, step in enumerate(lesson.about.step, start=1):
        passages, picture = _passages(lesson, step.id), still_of(lesson, step.id)
        yield Document(
            "step", f"{href}#{step.id}", title, passages, step=number, picture=picture, in_course=in_course
        )


def _passages(lesson: Lesson, step: str) -> list[Words]:
    texts = {lang: lesson.texts[lang].step[step].by_key() for lang in LANGS}
    joined = (
        {lang: spoken_text(" ".join(texts[lang].get(key, "") for key in keys)).strip() for lang in LANGS}
        for keys in PASSAGES
    )
    return [passage for passage in joined if any(passage.values())]
