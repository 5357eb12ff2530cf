"""Every reading route answers as `openapi.json` says, in each state that a room can be brought into."""

import json
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import msgspec
import pytest
from kazoo.client import KazooClient

from app.learn.lessons import exam
from app.learn.lessons.rounds import ALL_ROUNDS, ROUNDS
from app.rooms.story import Story
from protocols.registry import PROTOCOLS
from tests.released.json_schema import Json, mismatches
from tests.released.reading import BRANCH, ROOM, description, read, read_all, read_room, reading_routes
from tests.serving import LIVE_TOKEN, PATIENCE, Member, Served, serving
from tests.sweeping import for_each, sampled
from tests.teach.classes.held import Browser, Class
from tests.teach.classes.homework import ELECT, Homework
from tests.teach.classes.images import picture
from tests.teach.classes.test_plan import a_plan
from tests.teach.classes.test_practice import RULE, Practising
from tests.teach.classes.test_slides import StoredPlan
from tests.teach.courses.term import SKILL, Term
from tests.web.test_given import bring, packed
from tests.zookeeper.live import leave

pytestmark = pytest.mark.ci

BEAT = {
    "from": 1, "to": 2, "key": "beat.crash", "params": {"node": "n1"}, "phase": "crash", "subject": ["n1"],
    "message": 0, "board": False, "timers": True,
    "slots": {"label": "votes", "node": "n2", "need": 2, "names": [["n2", 1]]},
}  # fmt: skip
HOLD = {"hold": True, "ahead": {"services": [], "span": 0}}


@pytest.fixture(scope="module")
def served() -> Iterator[Served]:
    with serving(
        rooms_per_minute=10_000, max_rooms=1_000, zookeeper=True, zookeeper_port=0, metrics=True
    ) as running:
        yield running


def ask(page: Member, type: str, **fields: Any) -> Json:
    answer = page.ask(type, **fields)
    assert answer["type"] == "ok", answer
    return answer


def tell(page: Member, service: str, seconds: float = 600) -> None:
    """Look ahead and tell one step, as a driver's page does."""
    future = ask(page, "ahead", services=[service], span=100_000)
    step = {"start": future["now"], "legs": [[future["now"], 0.01]], "beats": {service: BEAT}}
    ask(page, "tell", steps=[step], count=1, after=future["seq"], seconds=seconds, until=0)


def run_on(served: Served, room: str, span_us: int) -> None:
    line = served.hub.rooms[room].tree.current.timeline
    served.inside(lambda: line.advance(line.time + span_us))


# -- what a page brings about --------------------------------------------------------------------------------


def test_a_story_that_is_planned_told_and_read(served: Served) -> None:
    made = served.make(protocol="zookeeper")
    with served.enter(made["id"], token=made["token"]) as page:
        ask(page, "command", text="crash n1", **HOLD)
        read_room(served, made["id"])
        for seconds in (600, 0):
            tell(page, "zookeeper", seconds)
            story = read_room(served, made["id"])["transport"]["story"]
            assert (story["holds"], story["steps"][0]["beats"]) == (seconds > 0, {"zookeeper": BEAT})
            assert story == [it for it in page.seen if it["type"] == "transport"][-1]["transport"]["story"]
    read_room(served, made["id"])


def test_a_new_field_of_a_story_is_sent_without_a_model(
    served: Served, monkeypatch: pytest.MonkeyPatch
) -> None:
    position, describe = msgspec.defstruct("Position", ["beat"])(3), Story.describe
    monkeypatch.setattr(Story, "describe", lambda story: describe(story) | {"new": position})
    made = served.make()
    with served.enter(made["id"], token=made["token"]) as page:
        tell(page, "raft")
        assert read(served.http, ROOM, {"room": made["id"]}).json()["transport"]["story"]["new"] == {
            "beat": 3
        }


def test_a_room_that_is_paused_rewound_and_started_over(served: Served) -> None:
    made = served.make(protocol="zookeeper", time=400_000)
    room, past = made["id"], {"branch": "b1", "seq": 20, "time": 0}
    assert not read_room(served, room)["transport"]["playing"]
    with served.enter(room, token=made["token"]) as page, served.enter(room) as viewer:
        ask(page, "transport", action="step")
        ask(page, "transport", speed="max")
        seq = ask(page, "command", text="partition n1 | n2 n3")["seq"]
        ask(page, "experiment", events=[seq, seq])
        assert read_room(served, room)["transport"]["experiment"] == [seq, seq]
        ask(page, "command", text="crash n2", at=past, **HOLD)
        tell(page, "zookeeper")
        assert read_room(served, room, ask(viewer, "fork", at=past)["branch"])["branch"] == "b2"
        ask(page, "start-over")
        ask(page, "switch", branch="b1")
        assert len(read_room(served, room)["branches"]) == 3


def test_a_room_that_an_error_has_stopped(served: Served) -> None:
    room = served.make()["id"]
    branch = served.hub.rooms[room].tree.current
    served.inside(branch.stop_failed)
    assert read_room(served, room)["transport"]["failed"] is True
    branch.failed = {"en": "A handler failed.", "zh": "处理函数出错。"}
    assert read_room(served, room)["transport"]["failed"] == branch.failed


def test_a_room_whose_history_is_trimmed() -> None:
    with serving(live=False, max_events=5_000) as served:
        room = served.make(protocol="zookeeper")["id"]
        while served.hub.rooms[room].tree.current.timeline.oldest_event == 1:
            run_on(served, room, 2_000_000)
        read_room(served, room)


def test_the_live_room(served: Served) -> None:
    with served.enter(token=LIVE_TOKEN) as page:
        ask(page, "command", text="crash n2", **HOLD)
        tell(page, "raft")
        assert read_room(served, "live")["transport"]["story"]["steps"]


@pytest.mark.parametrize("protocol", sampled(sorted(PROTOCOLS), 3))
def test_a_room_of_each_protocol(served: Served, protocol: str) -> None:
    room = served.make(protocol=protocol)["id"]
    run_on(served, room, 600_000)
    read_room(served, room)


def test_a_history_that_is_not_linearizable(served: Served) -> None:
    room = served.make(scenario="70-nwr-read-your-writes")["id"]
    run_on(served, room, 5_000_000)
    judged = read(served.http, f"{BRANCH}/linearizability", {"room": room, "branch": "b1"}).json()
    assert judged["refusals"]
    assert judged["sessions"]


@pytest.mark.parametrize("name", sampled(list(ALL_ROUNDS), 2))
def test_a_round_before_and_after_its_first_move(served: Served, name: str) -> None:
    step = next(
        it["id"] for it in served.http.get(f"/api/lessons/{name}").json()["steps"] if it.get("challenge")
    )
    made = served.http.post(f"/api/lessons/{name}/rooms", json={"step": step}).json()
    values = {"name": name, "step": step, "room": made["id"], "branch": "b1"}
    service = next(iter(read_room(served, made["id"])["services"]))
    with served.enter(made["id"], token=made["token"]) as page:
        ask(page, "command", text="crash n1", **HOLD)
        tell(page, service)
        read_room(served, made["id"])
        assert read(served.http, "/api/lessons/{name}/steps/{step}/verdict", values).is_success
        assert read(served.http, "/api/lessons/{name}/steps/{step}/play", values).is_success == (
            name in ROUNDS
        )
    read_room(served, f"lesson.{name}")


# -- real clients, and restarts ------------------------------------------------------------------------------


def test_a_room_with_a_real_client(served: Served) -> None:
    made = served.make(protocol="zookeeper", zookeeper=True)
    client = KazooClient("{}:{}".format(*made["zookeeper"]["n1"]), auth_data=[("digest", "ada:secret")])
    client.start(PATIENCE)
    try:
        client.create("/bytes", b"\xff" * 5_000)
        client.create("/bytes/ephemeral-", None, ephemeral=True, sequence=True)
        client.get("/bytes", watch=lambda event: None)
        read_room(served, made["id"], path="/bytes", server="n1")
        values = {"room": made["id"], "branch": "b1"}
        assert any(
            it["watches"] for it in read(served.http, f"{BRANCH}/znodes/sessions", values).json()["sessions"]
        )
    finally:
        leave(client)
    read_room(served, made["id"])


def test_rooms_and_a_class_after_a_restart(tmp_path: Path) -> None:
    with serving(database=str(tmp_path / "db")) as first:
        made, held = first.make(protocol="zookeeper", time=400_000), Class(first)
        with first.enter(made["id"], token=made["token"]) as page:
            ask(page, "command", text="crash n2", at={"branch": "b1", "seq": 20, "time": 0}, **HOLD)
            tell(page, "zookeeper")
        held.student()
    with serving(database=str(tmp_path / "db")) as second:
        assert read_room(second, made["id"])["branch"] == "b2"
        read_room(second, "live")
        held.lead.served, held.lead.http.base_url = second, second.address
        assert "/api/classes/{id}/answers.json" in read_class(second, held.id, held.lead)


# -- classes and courses -------------------------------------------------------------------------------------

CLASSES, COURSES = "/api/classes/{id}", "/api/courses/{id}"


def read_class(served: Served, id: str, *people: Browser, **more: Any) -> set[str]:
    """Call every reading route of a class and of its room, as each of these people and as a stranger. Return
    the class's routes that answered somebody."""
    values = {"id": id, "question": "q1", "person": "p1", "name": RULE, "skill": ELECT, "number": 0} | more
    clients = [served.http, *(it.http for it in people)]
    answered = {path for http in clients for path in read_all(http, reading_routes(CLASSES), values)}
    if room := served.classes.get(id).state.room:
        read_room(served, room)
    return answered


def test_a_class_in_each_state(served: Served) -> None:
    answered = _read_a_plan(served) | _read_practice(served) | _read_homework(served)
    assert answered == set(reading_routes(CLASSES))


def _read_a_plan(served: Served) -> set[str]:
    lead, ada, answered = Browser(served), Browser(served), set[str]()
    plan = a_plan()
    made = lead.post("classes", plan=plan)
    ada.post("join", code=made["code"], name="Ada")
    with lead.talk(made["id"], "lead") as desk, ada.talk(made["id"], "student"):
        for part in range(len(plan["parts"])):
            lead.jump(made["id"], part)
            answered |= read_class(served, made["id"], lead, ada)
        assert desk.does("end")["type"] == "ok"
    return answered | read_class(served, made["id"], lead, ada)


def _read_practice(served: Served) -> set[str]:
    held = Practising(Class(served), "Ada")
    people = held.class_.lead, *held.browsers
    with held.lead, held.phones[0]:
        held.start(own=True, rule=RULE)
        held.answer(0, RULE)
        answered = read_class(served, held.id, *people)
        held.reveal()
        held.post("/play", run=RULE)
        answered |= read_class(served, held.id, *people)
        held.start(skill="", level="write-later")
        held.reveal()
        return answered | read_class(served, held.id, *people)


def _read_homework(served: Served) -> set[str]:
    homework = Homework(served)
    ada = homework.student()
    ada.answer(believes=RULE)
    return read_class(served, homework.id, homework.teacher, ada.browser, name="proof")


def test_a_class_whose_lead_tells_a_story_and_whose_student_plays_a_node(served: Served) -> None:
    held = Class(served)
    ada, room = held.student(), held.room["id"]
    with ExitStack() as stack:
        desk, phone = stack.enter_context(held.lead.talk(held.id, "lead")), ada.talk(held.id, "student")
        stack.enter_context(phone)
        tell(stack.enter_context(held.lead.watch(room, "lead")), "raft")
        described = read_room(served, room)
        assert described["people"]["inClass"]
        assert described["transport"]["story"]["steps"]
        assert desk.does("play", on=True)["type"] == phone.does("claim", node="n2")["type"] == "ok"
        run_on(served, room, 600_000)
        read_class(served, held.id, held.lead, ada)


def test_a_course(served: Served) -> None:
    term = Term(served)
    ada, assignment = term.student(), term.assign(SKILL)
    ada.answer(assignment, RULE)
    values = {
        "id": term.id,
        "student": ada.id,
        "assignment": assignment,
        "held": term.hold_class(ada),
        "number": 0,
    }
    answered = set[str]()
    for http in (served.http, term.teacher.http, ada.browser.http):
        answered |= read_all(http, reading_routes(COURSES), values | {"?id": SKILL})
    assert answered == set(reading_routes(COURSES))


# -- all other routes ----------------------------------------------------------------------------------------


def test_every_other_route(served: Served) -> None:
    plan, teacher = StoredPlan(served), Term(served).teacher
    lesson_key = {"Authorization": f"Bearer {bring(served, packed())['key']}"}
    challenge = {"name": "2pc-blocks", "step": "moment", "branch": "b1"}
    room = teacher.post("lessons/2pc-blocks/rooms", step="moment")["id"]
    usual = {
        "service": "2pc",
        "situation": 0,
        "kind": ELECT,
        "seed": 1,
        "run": RULE,
        "room": room,
    } | challenge
    special = {
        "/api/lessons/{name}/proof": {"name": next(iter(exam.tasks()))},
        "/api/lessons/{name}/steps/{step}/play": {"name": "shop-keys", "step": "keys"},
        "/api/lessons/build-it/designs/{design}": {"design": "two-keep-none-none-none-none-none"},
        "/i18n/": {"name": "en"},
        "/api/scenarios/": {"name": "60-figure-8"},
        "/api/levels/": {"name": "write-later"},
        "/api/models/": {"model": "linearizable"},
        "/api/images/": {"id": plan.add_slide(picture())},
    }
    refused = {}
    for path in sorted({*reading_routes()} - {*reading_routes(ROOM, CLASSES, COURSES)}):
        values = next((it for beginning, it in special.items() if path.startswith(beginning)), usual)
        teacher.http.headers.update(lesson_key if "/mine/" in path else plan.headers)
        if not (answer := read(teacher.http, path, values)).is_success:
            refused[path] = answer.json()["code"]
    assert refused == {}


def test_every_answer_of_a_room_has_a_model() -> None:
    for path in reading_routes(ROOM):
        content = description()["paths"][path]["get"]["responses"]["200"]["content"]
        assert path.endswith(".svg") or content["application/json"]["schema"].keys() & {"$ref", "items"}, path


# -- the validation itself -----------------------------------------------------------------------------------

PAIR = {"type": "array", "prefixItems": [{"type": "integer"}, {"type": "string"}], "maxItems": 2}
NAMED = {
    "Row": {
        "type": "object",
        "properties": {"pair": PAIR},
        "required": ["pair"],
        "additionalProperties": False,
    }
}
ROWS = {"type": "array", "items": {"anyOf": [{"$ref": "#/components/schemas/Row"}, {"type": "null"}]}}


@for_each(
    "text, fits",
    [
        ('[{"pair": [1, "a"]}, null]', True),
        ("{}", False),
        ("[{}]", False),
        ('[{"pair": [true, "a"]}]', False),
        ('[{"pair": [1, null]}]', False),
        ('[{"pair": [1, "a", 2]}]', False),
        ('[{"pair": [1, "a"], "more": 1}]', False),
    ],
)
def test_only_what_fits_a_schema_passes(text: str, fits: bool) -> None:
    assert (not list(mismatches(json.loads(text), ROWS, NAMED))) == fits
