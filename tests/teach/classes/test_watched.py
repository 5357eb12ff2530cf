"""What a student has of the experiments afterwards, and the way back to the class."""

import json

import msgspec

from app.teach.classes.events import LEAD, End, Watched, Went
from app.teach.classes.facts import Fact, pack, unpack
from app.teach.classes.watched import MAX_WATCHED, experiments_of
from tests.serving import serving
from tests.teach.classes.test_experiments import LINK, PREDICTION, SLIDE, TOLD
from tests.teach.classes.test_lecture import held_on

FIRST = {"story": "0 a", "title": {"en": "What if?", "zh": "会怎样？"}, "link": LINK}


@held_on(TOLD, SLIDE)
async def test_each_story_is_kept_once_and_outlasts_a_restart(world):
    for fields in (FIRST, FIRST | {"story": "0 b", "is_other": True}, FIRST):
        await world.say(world.desk, "watched", **fields)
    await world.restart()
    assert experiments_of(world.state) == [
        {"title": FIRST["title"], "link": LINK, "isOther": is_other} for is_other in (False, True)
    ]


@held_on(TOLD, SLIDE)
async def test_no_ending_is_given_out_during_a_prediction(world):
    await world.say(world.desk, "watched", **FIRST)
    await world.say(world.desk, "ask", **PREDICTION)
    assert not experiments_of(world.state)
    await world.say(world.desk, "reveal")
    assert not experiments_of(world.state)
    await world.say(world.desk, "reveal")
    assert experiments_of(world.state)


def scenario(name, **fields):
    return {"kind": "scenario", "scenario": name} | fields


def links(world):
    return [it["link"] for it in experiments_of(world.state)]


@held_on(
    scenario("2pc-veto"),
    scenario("2pc-blocking", hidden=True),
    scenario("3pc-split"),
    scenario("60-figure-8"),
    scenario("nwr-cap"),
)
async def test_a_scenario_of_the_plan_is_listed_once_it_has_been_shown_to_its_end(world):
    await world.press(times=3)
    assert links(world) == []
    await world.press()
    await world.press("back")
    await world.press(times=3)
    assert world.position.screen.id == "2/1"
    await world.press("jump", "3/scenario")
    while world.position.screen.part == 3:
        await world.press()
    await world.restart()
    world.session.say(LEAD, End())
    assert links(world) == ["/show/2pc-veto", "/open?scenario=60-figure-8"]
    assert experiments_of(world.state)[0]["title"] == {"en": "One no vetoes", "zh": "一票否决"}


@held_on(scenario("2pc-veto"), SLIDE)
async def test_a_full_list_does_not_stop_the_class(world):
    for number in range(MAX_WATCHED):
        world.session.say(LEAD, Watched(**FIRST | {"story": str(number)}))
    await world.press(times=5)
    assert world.position.screen.id == "1/slide"


@held_on(SLIDE)
async def test_only_the_lead_adds_one_and_its_link_stays_on_this_server(world):
    for device, link in ((world.phones[0], LINK), (world.desk, "//example.org/open#e=1")):
        assert (await world.say(device, "watched", **FIRST | {"link": link}))["type"] == "refused"
    assert not world.state.watched


def test_a_version_without_them_reads_an_event_that_changes_nothing():
    fact = Fact(LEAD, 1, Watched(**FIRST))
    assert unpack(pack(fact)) == fact
    assert msgspec.convert(json.loads(pack(fact))[2], Went) == Went(LEAD)


def test_a_browser_is_told_only_the_classes_that_it_has_joined():
    with serving(live=False) as served:
        plans = [{"version": 1, "title": {"en": it}, "parts": [SLIDE | {"minutes": 1}]} for it in "AB"]
        first, _ = (served.http.post("/api/classes", json={"plan": it}).json() for it in plans)
        assert served.http.get("/api/seats").json() == []
        served.http.post("/api/join", json={"id": first["id"], "name": "Ada"})
        assert [(it["url"], it["title"]["en"]) for it in served.http.get("/api/seats").json()] == [
            (f"/class/{first['id']}", "A")
        ]


def test_an_empty_plan_is_kept_and_opens_a_class_on_a_live_cluster():
    plan = {"version": 1, "title": {"en": "Mine"}, "parts": []}
    with serving(live=False) as served:
        assert served.http.post("/api/plans", json={"plan": plan}).status_code == 201
        assert served.http.post("/api/plans/storyboard", json={"plan": plan}).json()["parts"] == []
        session = served.classes.get(served.http.post("/api/classes", json={"plan": plan}).json()["id"])
        assert (session.class_facts.title["en"], len(session.room.config.services)) == ("Mine", 7)
