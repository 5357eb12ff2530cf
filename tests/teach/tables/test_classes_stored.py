"""Classes and plans in the database: who leads them, and how long they and their images are kept."""

import pytest
from msgspec.structs import replace

from app.storage.digest import digest
from app.teach.classes import events as e
from app.teach.classes.facts import Fact
from app.teach.classes.images import MAX_PLAN_BYTES
from app.teach.classes.keeping import ClassFacts, Keeper, StoredClass
from app.teach.classes.plan import BreakPart, Plan, SlidePart
from app.teach.classes.plans import Plans
from app.teach.courses.course import set_assistant_token
from tests.teach.tables.rows import COURSE, add_class, put, refused, rows

pytestmark = pytest.mark.anyio

A, B, C = (it * 64 for it in "abc")


def slides(*images):
    return Plan(1, {"en": "T"}, (BreakPart(minutes=1), *(SlidePart(image=it, minutes=1) for it in images)))


async def test_each_field_of_a_class_is_read_back_and_was_used_at_its_last_fact(db):
    keeper, other = Keeper(db), add_class(db, "other")
    opened = ClassFacts("k", "CODE", "room", "lead", {"zh": "课"}, ("n1", "n2"), 9, 5, "lesson", "plan", "c")
    facts = [Fact(e.LEAD, 20_000, e.Close()), Fact(e.LEAD, 20_001, e.Reveal())]
    keeper.open(opened)
    assert await keeper.load("k") == StoredClass(opened, 5, [])
    for number, fact in enumerate(facts, 1):
        keeper.add("k", number, fact)
    moved = replace(opened, code="NEW", course="d", lead="renewed")
    keeper.move_to_course(moved, set())
    keeper.renew_link("k", "renewed")
    keeper.overwrite("k", {1: (first := Fact(e.LEAD, 7, e.Again()))})
    assert await keeper.load("k") == StoredClass(moved, 20_001, [first, facts[1]])
    assert await keeper.load("other") == StoredClass(other, 1, [])


async def test_a_role_comes_from_the_classs_own_teacher_or_its_own_course(db):
    own, held, foreign = (
        add_class(db, id, course=it) for id, it in (("own", ""), ("held", "c"), ("far", "d"))
    )
    put(db, "teacher", *((id, digest(id), 0, 0) for id in "tv"))
    put(db, "teacher_item", ("v", "class", "own"), ("v", "plan", "held"))
    set_assistant_token(db, COURSE, "helps")
    for teachers, assistant, roles in (
        (["t"], "", ["", "teacher", ""]),
        (["unknown", "v"], "", ["teacher", "", ""]),
        ([], "helps", ["", "assistant", ""]),
        (["t"], "helps", ["", "teacher", ""]),
        ([], "wrong", ["", "", ""]),
        ([], "", ["", "", ""]),
    ):
        assert [await Keeper(db).role_of(it, teachers, assistant) for it in (own, held, foreign)] == roles


async def test_a_course_a_deadline_or_recent_use_keeps_a_class(db):
    add_class(db, "old", 9, ended=1, due=9)
    add_class(db, "forgotten", 4)
    add_class(db, "running", 5)
    add_class(db, "used", 10, ended=1)
    add_class(db, "in-course", 1, "c", ended=1)
    add_class(db, "homework", 1, ended=1)
    Keeper(db).note_deadline("homework", 10)
    assert sorted(await Keeper(db).unused_since(10, 5)) == ["forgotten", "old"]


async def test_only_classes_that_have_been_silent_are_ended_and_a_code_finds_the_latest(db):
    keeper = Keeper(db)
    for id, opened, more in (
        ("b", 10, {"room": "s"}),
        ("a", 11, {}),
        ("silent", 9, {}),
        ("over", 1, {"ended": 1}),
    ):
        add_class(db, id, opened, **more)
    keeper.add("silent", 1, Fact(e.LEAD, 9, e.Close()))
    await keeper.end_unused(10, 99)
    assert await rows(db, "class_fact", "class, number") == [("silent", 1), ("silent", 2)]
    assert await keeper.running() == [("b", "s"), ("a", "r")]
    assert await keeper.running_in("r") == [("a", "r")]
    db.write("UPDATE class SET code = 'BX' WHERE id = 'over'")
    assert await keeper.home_of("code", "BX") == ("b", "s")


async def test_an_image_stays_while_a_plan_a_running_class_or_a_courses_class_shows_it(db):
    put(db, "image", *((id, "image/png", 1, b"x") for id in (A, B, C)))
    plans, keeper = Plans(db), Keeper(db)
    id, other = [digest(await plans.add(it)) for it in (slides(A, B, C), slides(C))]
    for name, course, image in (("alone", "", A), ("held", "c", B)):
        add_class(db, name, course=course)
        keeper.add(name, 1, Fact(e.SERVER, 1, e.Planned(slides(image))))
    await plans.change(id, slides())
    assert await rows(db, "image", "id") == [A, B, C]
    for name in ("alone", "held"):
        keeper.add(name, 2, Fact(e.LEAD, 2, e.End()))
    assert await rows(db, "image", "id") == [B, C]
    keeper.forget("held")
    assert (await rows(db, "image", "id"), await rows(db, "class_fact", "class")) == ([C], ["alone"] * 2)
    await plans.forget(other)
    assert (await rows(db, "image", "id"), await rows(db, "plan", "id")) == ([], [id])


async def test_a_merge_exchanges_a_plans_images_within_its_size(db):
    put(db, "image", (A, "", 1, b""), (B, "", MAX_PLAN_BYTES - 1, b""), (C, "", 2, b""))
    plans = Plans(db)
    id = digest(await plans.add(slides(A, B)))
    for store in (
        plans.add,
        lambda it: plans.change(id, it),
        lambda it: plans.merge(id, slides(A, B), it, None),
    ):
        with refused("plan-images"):
            await store(slides(B, C))
    await plans.merge(id, slides(A, B), slides(A, C), None)
    assert (await rows(db, "plan_image"), await rows(db, "image", "id")) == ([(id, A), (id, C)], [A, C])


async def test_a_plan_is_forgotten_unless_it_was_opened_or_a_week_has_it(db):
    put(db, "plan", (A, "{}", 9), (B, "{}", 9), (C, "{}", 10), ("opened", "{}", 9))
    put(db, "course_term", ("c", f'{{"plan": "~{B}"}}'))
    await Plans(db).find_by_id("opened")
    assert await Plans(db).forget_unopened(10) == 1
    assert await rows(db, "plan", "id") == [B, C, "opened"]
