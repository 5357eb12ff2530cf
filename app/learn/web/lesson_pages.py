"""The pages of the course: its contents, each lesson, the exam and the homework."""

from itertools import chain
from typing import Annotated, Any

from fastapi import APIRouter, Path, Query, Request, Response

from app.learn.labs.compiled import lab_summary as brief_lab
from app.learn.labs.lab import labs
from app.learn.lessons import exam
from app.learn.lessons.compiled import dare_text, lesson_as_json, lesson_summary, still_of
from app.learn.lessons.lesson import PARTS, Lesson
from app.learn.lessons.paths import path_summaries, stops_at
from app.learn.lessons.remember import line_to_remember
from app.learn.lessons.rounds import ALL_ROUNDS, ROUNDS, listed_challenges
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.words import spoken_text
from app.learn.topics.source import comparisons, topics
from app.learn.web.first_picture import PictureOfLesson
from app.learn.web.practice import skills
from app.learn.web.shelf import AShelf, LessonName, address_after, explaining_lessons
from app.learn.web.shop_page import shop_of
from app.learn.web.taught import skills_after
from app.rendering.language import language
from app.rendering.link_previews import Card, card
from app.rendering.render import render
from app.rendering.scripts import lenses_of, modules_of
from app.sim.errors import Refused
from app.texts import texts_of
from protocols.registry import PROTOCOLS

pages = APIRouter(include_in_schema=False)
WITH_SHELVES = ("2pc", "3pc", "paxos", "multi-paxos", "raft", "zab", "zookeeper")
TEXTS = ("pages", "lessons")
PATHS = "/paths.json"
REVIEW = "/review.json"
PRACTICE = ("zab-election", "zk-shell", "zk-drill", "zk-lock-shell", "zk-hdfs")
"""What the homework asks for, on a running cluster first."""
PLAY = {
    "one-or-many": "foundations#many",
    "silence": "foundations#failures",
    "did-it-happen": "foundations#outcomes",
    "clocks": "models#clocks",
    "measures": "foundations#measures",
    "own-writes": "models#read-your-writes",
    "consistency-models": "models",
    "raft-election": "outage",
    "pigeons": "quorum",
    "three-choices": "quorum",
    "cap": "cap",
    "base": "models#eventual",
    "which-one": "compare",
}
"""The page on which a lesson's subject can be played with, at the end of it."""
BESIDE_PARTS = {
    1: ("foundations", "models"),
    3: ("gallery",),
    4: ("cap", "quorum"),
    5: ("live", "znodes"),
    7: ("compare",),
}
"""The pages (app/rendering/navigation.py) that belong to each part of the course."""


@pages.get("/lessons")
def contents(request: Request, shelf: AShelf) -> Response:
    """Show the paths and games, the lessons by topic, all others by part, and this server's own lessons."""
    listed = [lesson_summary(lesson) for lesson in shelf.course()]
    further = {it["name"]: it for it in listed if it["part"]}
    by_topic = [
        (it, [further.pop(name) for name in it.lessons if name in further]) for it in topics().values()
    ]
    parts = [(part, [it for it in further.values() if it["part"] == part]) for part in PARTS]
    own = [it for it in listed if it["own"] and it["part"] is None]
    modules = modules_of("learn/lesson/list-main.js")
    return render(
        request, "lessons.html", later=(*TEXTS, "paths"), modules=modules, parts=parts, own=own,
        labs=[brief_lab(lab) for lab in labs()], takes=shelf.visitors_lessons is not None,
        explained=[part for part in PARTS if explaining_lessons(shelf, part)],
        still_of=lambda name: still_of(shelf.lesson(name)), paths=path_summaries(shelf),
        beside=BESIDE_PARTS, by_topic=by_topic, summaries=comparisons().values(),
        rounds=[
            f"{it['name']}/{id}" for it in listed if it["name"] in ROUNDS
            for id in listed_challenges(it["name"], it["challenges"])
        ],
    )  # fmt: skip


@pages.get(PATHS)
def offered_stops(shelf: AShelf) -> dict[str, Any]:
    """Return the paths, from which the front page finds a returning learner's next lesson."""
    return {name: [*chain(*path.values())] for name, path in path_summaries(shelf).items()}


@pages.get(REVIEW)
def predictions_to_review(shelf: AShelf) -> dict[str, dict[str, list[str]]]:
    """Return the predictions that a review may ask again, by the kind and name of their record in the
    learner's progress. A guess at what chance decides is never wrong."""
    apart = {*exam.tasks(), *ALL_ROUNDS}
    lessons = [it for it in shelf.course() if it.name not in apart and it.about.shop is None]
    return {
        "lesson": {
            it.name: [step.id for step in it.about.step if step.predict and not step.predict.chance]
            for it in lessons
        },
        "topic": {id: ["predict"] for id in topics()},
    }


@pages.get("/exam")
def examination(request: Request, shelf: AShelf) -> Response:
    """Show the timed exam and the challenges. Only the visitor's browser knows the answers and results."""
    tasks = [lesson_summary(shelf.lesson(name)) for name in exam.tasks() if name in shelf.folders()]
    tasks.sort(key=lambda it: shelf.lesson(it["name"]).about.place)
    return render(
        request, "exam.html", later=("pages", "exam", "practice", "practice-question"),
        modules=modules_of("learn/exam/main.js"), tasks=tasks, searched=exam.SEARCHED, skills=skills(),
    )  # fmt: skip


@pages.get("/homework")
def homework(request: Request, shelf: AShelf) -> Response:
    """Show the homework: how to set up a real ZooKeeper ensemble, and what is built on it."""
    lessons = [lesson_summary(shelf.lesson(name)) for name in PRACTICE if name in shelf.folders()]
    modules = modules_of("core-pages/plain-main.js")
    return render(request, "homework.html", later=("pages", "homework"), modules=modules, lessons=lessons)


@pages.get("/lessons/{name}")
def lesson_page(
    request: Request,
    shelf: AShelf,
    name: LessonName,
    picture: PictureOfLesson,
    challenge: Annotated[str, Query(max_length=40)] = "",
) -> Response:
    """Show the stage with the lesson. If one of this server's own lessons has a mistake just now, the page
    says so and asks for the lesson again. A friend's link leads to a `challenge` of the lesson, named by its
    step."""
    _, own = shelf.folders().get(name, (None, False))
    try:
        it: dict[str, Any] | None = lesson_summary(shelf.lesson(name))
    except Refused:
        if not own:
            raise
        it = None
    about = _card(request, shelf, it, challenge) if it else None
    if it and shelf.lesson(name).about.shop is not None:
        return render(
            request, "shop.html", later=("pages",), modules=modules_of("learn/shop/main.js"), it=it,
            card=about, shop=shop_of(shelf, name),
        )  # fmt: skip
    lenses = lenses_of(it["services"] if it else PROTOCOLS)
    stages = stages_of(shelf.lesson(name)) if it else []
    modules = modules_of("learn/lesson/main.js", *stages, *(f"lenses/{lens}.js" for lens in lenses))
    return render(
        request, "lesson.html", later=TEXTS, modules=modules, lenses=" ".join(lenses), lesson=name, it=it,
        own=own, card=about, after=address_after(shelf, name), texts=texts_of(it["services"]) if it else "",
        contents="exam" if name in exam.tasks() else "lessons", play=PLAY.get(name, ""),
        begin=texts_of(it["services"], "picture") if it else "", picture=picture,
        ending=_ending(shelf, name) if it else {}, paths=stops_at(shelf, name),
    )  # fmt: skip


def stages_of(lesson: Lesson) -> list[str]:
    """Return the JavaScript module that will probably draw a lesson's first step, so that the page can load
    it early. If the guess is wrong, the page fetches the right one itself."""
    first = lesson.about.step[0]
    service = (first.show or lesson.config.services)[0]
    has_shelves = service in WITH_SHELVES and first.panel not in ("znodes", "shell")
    return ["figure/ring/live.js" if has_shelves else "figure/stage/stage.js"]


def _ending(shelf: Shelf, name: str) -> dict[str, Any]:
    """Return what static/js/learn/lesson/ending.js shows."""
    lesson = shelf.lesson(name)
    return {"remember": line_to_remember(lesson), "skills": skills_after(shelf, lesson)}


def _card(request: Request, shelf: Shelf, it: dict[str, Any], challenge: str) -> Card:
    """Return the card that other sites show for a link to the lesson. For a challenge, the card has the task
    instead of the lesson's summary, which would tell a friend how the challenge is met."""
    name, lang = it["name"], language(request)
    if challenge not in it["challenges"]:
        return card(request, "lesson", name, it["title"][lang], it["summary"][lang])
    lesson = shelf.lesson(name)
    texts = lesson.texts[lang].step[challenge]
    task = spoken_text(texts.by_key()["challenge.task"])
    return card(request, "lesson", name, dare_text(lesson, texts, lang), task, challenge)


@pages.get("/lessons/part/{part}")
def end_of_part(
    request: Request, shelf: AShelf, part: Annotated[int, Path(ge=PARTS.start, lt=PARTS.stop)]
) -> Response:
    """Show what a learner can explain after this part, and the lessons that have shown it."""
    explained = [lesson_summary(lesson) for lesson in explaining_lessons(shelf, part)]
    later = (it for it in shelf.course() if it.about.part and it.about.part > part)
    following = next(later, None)
    return render(
        request, "part.html", later=(*TEXTS, "part"), modules=modules_of("learn/lesson/part-main.js"),
        part=part, explained=explained, following=following and lesson_summary(following),
        beside=BESIDE_PARTS,
    )  # fmt: skip


@pages.get("/lessons/{name}/text")
def lesson_text(request: Request, shelf: AShelf, name: LessonName) -> Response:
    """Show the whole lesson as a text to read or print, without motion."""
    it = lesson_as_json(shelf.run(name))
    lenses = lenses_of(it["services"])
    modules = modules_of("learn/lesson/text-main.js", *(f"lenses/{lens}.js" for lens in lenses))
    return render(request, "lessontext.html", later=TEXTS, modules=modules, lenses=" ".join(lenses), it=it)
