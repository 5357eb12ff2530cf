"""Frames in other people's pages: who may show them, and what is in them."""

import asyncio
import re
from html import unescape
from io import BytesIO

import pytest
from PIL import Image
from starlette.routing import Route

from app.rendering.headers import frame_headers
from app.rendering.scripts import modules_of
from app.server.application import all_routers
from tests.serving import Served
from tests.teach.classes.held import Browser

HTML = {"Accept": "text/html"}


def every_page() -> list[str]:
    """Each address that a browser can show, but for what is made for frames. (That of the workbench has its
    test in test_workbench.py.)"""
    routes = [route for router in all_routers() for route in router.routes if isinstance(route, Route)]
    paths = {re.sub("{[^}]*}", "x", route.path) for route in routes if "GET" in (route.methods or ())}
    return sorted(path for path in paths if not path.startswith(("/embed/", "/api/", "/workbench/frame")))


@pytest.mark.ci
def test_only_what_is_made_for_it_may_be_framed(served: Served, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(served.state.pictures, "_compute", lambda *_: asyncio.sleep(0, ""))

    def policy(path: str) -> str:
        return served.http.get(path, headers=HTML).headers["content-security-policy"]

    assert "frame-ancestors" not in policy("/embed/?lesson=raft-election")
    assert "frame-ancestors" not in policy("/embed/nowhere"), "a frame can say that there is nothing"
    picture = "/api/rooms/live/branches/b1/spacetime.svg"
    assert "frame-ancestors" not in policy(picture), "a picture may hang anywhere"
    assert "/class/x" in every_page()
    for path in ("/embed", "/embedded", *every_page()):
        assert "frame-ancestors 'none'" in policy(path), path
    some = frame_headers(["https://blog.example", "https://*.school.example"])["Content-Security-Policy"]
    assert some.endswith("frame-ancestors 'self' https://blog.example https://*.school.example")
    assert frame_headers([])["Content-Security-Policy"].endswith("frame-ancestors 'self'")


def test_a_frame_has_no_way_to_a_room() -> None:
    modules = modules_of("learn/embed-main.js").addresses(sources=True)
    assert "js/figure/player/tape-player.js" in modules
    assert not {"js/core/connection.js", "js/core/actions.js", "js/core/page.js"} & set(modules)


def test_the_frame_of_a_plan_has_its_agenda_and_the_way_in(served: Served) -> None:
    plan = served.http.get("/embed/plans/3-agreeing-with-raft?lang=zh").text
    assert "Raft：选出领导者" in plan
    assert 'href="/plans#plan-3-agreeing-with-raft" target="_blank"' in plan
    assert served.http.get("/embed/plans/none").status_code == 404


def test_the_frame_of_a_class_tells_nothing_that_will_be_asked(served: Served) -> None:
    parts = [
        {"kind": "question", "minutes": 2, "ask": "text", "text": {"en": "What is a term?"}},
        {"kind": "lesson", "minutes": 9, "lesson": "raft-election", "from": "votes"},
        {"kind": "lesson", "minutes": 9, "lesson": "raft-replication"},
    ]
    lead = Browser(served)
    made = lead.post("classes", plan={"version": 1, "title": {"en": "Leaders"}, "parts": parts})
    frame = f"/embed/classes/{made['id']}"
    shown = served.http.get(frame).text
    assert "What is a term?" not in shown
    assert f'href="/join?id={made["id"]}" target="_blank"' in shown
    assert "lesson=raft-replication&amp;from=leader&amp;to=request" in shown, (
        "the other begins with a question"
    )
    with lead.talk(made["id"], "lead") as talk:
        assert talk.does("end")["type"] == "ok"
    assert f'href="/class/{made["id"]}" target="_blank"' in served.http.get(frame).text


@pytest.mark.ci
def test_a_frame_has_a_picture_before_any_script_comes(served: Served) -> None:
    def shown(query: str) -> str:
        return served.http.get(f"/embed/?{query}").text

    lesson = shown("lesson=raft-election&from=votes&lang=zh")
    assert "票" in lesson.split('class="e-words"')[1]
    assert all(f">n{i}</" in lesson for i in range(1, 6))
    assert 'href="/lessons/raft-election/text"' in lesson
    assert "the leader" in shown("scenario=10-leader-crash&lang=en").split('class="e-words"')[1]
    for nothing in ("", "lesson=none", "scenario=none", "scenario=10-leader-crash&from=soon"):
        assert "<svg" not in shown(nothing)


@pytest.mark.ci
def test_an_address_that_is_pasted_elsewhere_unfolds(served: Served) -> None:
    """Its title, sentence and picture are in the page, and its player is a link away."""
    pages = {
        "/lessons/raft-election": "Raft: electing a leader",
        "/open?scenario=60-figure-8": "Figure 8",
        "/open?protocol=paxos": "Paxos",
    }
    for path, title in pages.items():
        page = served.http.get(path, headers=HTML).text
        found = re.findall(r'property="og:(\w+)" content="([^"]*)"', page)
        said = {name: unescape(text) for name, text in found}
        assert said["title"].startswith(title)
        assert len(said["description"]) > 20
        picture = served.http.get(said["image"])
        assert picture.headers["cross-origin-resource-policy"] == "cross-origin"
        assert Image.open(BytesIO(picture.content)).size == (1200, 750)
        player = re.search(r'json\+oembed" href="([^"]+)', page)
        assert player
        told = served.http.get(unescape(player[1])).json()
        (frame,) = re.findall('src="([^"]+)', told["html"])
        assert told["title"] == said["title"]
        assert 'class="e-frame still"' in served.http.get(unescape(frame)).text
    chinese = served.http.get("/open?scenario=60-figure-8&lang=zh", headers=HTML).text
    assert 'og:title" content="图 8' in chinese
    assert served.http.get("/embed/oembed?url=http://elsewhere/").status_code == 404


@pytest.mark.ci
@pytest.mark.parametrize(
    ("path", "words"),
    [
        ("/lessons/shop-close", "OPEN"),
        ("/lessons/shop-post?challenge=stall", "Any buyer?"),
        ("/lessons/shop-freeze?lang=zh", "商店的账户"),
    ],
)
def test_a_link_to_the_shop_shows_it_whole_at_two_to_one_and_by_oembed(
    served: Served, path: str, words: str
) -> None:
    page = served.http.get(path, headers=HTML).text
    said = {name: unescape(it) for name, it in re.findall(r'property="og:(\w+)" content="([^"]*)"', page)}
    assert f">{words}<" in served.http.get(said["image"].replace(".png", ".svg")).text
    picture = Image.open(BytesIO(served.http.get(said["image"]).content)).convert("RGB")
    assert picture.size == (1200, 750)
    assert [len(picture.crop((0, top, 1200, top + 75)).getcolors() or ()) for top in (0, 675)] == [1, 1]
    (address,) = re.findall(r'json\+oembed" href="([^"]+)', page)
    told = served.http.get(f"{unescape(address)}&maxwidth=400").json()
    assert (told["type"], told["width"], told["height"]) == ("photo", 400, 250)
    assert (told["title"], told["url"], told["thumbnail_url"]) == (said["title"], *[said["image"]] * 2)


def test_a_moment_can_have_a_unit_as_everywhere_else(served: Served) -> None:
    address = "/embed/picture.svg?scenario=60-figure-8&at="
    plain, second, less, wrong = (served.http.get(address + at) for at in ("1", "1s", "1000ms", "soon"))
    assert plain.content == second.content == less.content
    assert (wrong.status_code, wrong.json()["code"]) == (422, "duration")


@pytest.mark.ci
def test_a_challenge_that_is_sent_unfolds_without_its_solution(served: Served) -> None:
    """A friend sees the sentence, the task and how it begins. The lesson's summary tells who must crash."""
    page = served.http.get("/lessons/2pc-blocks?challenge=moment&lang=zh", headers=HTML).text
    said = dict(re.findall(r'property="og:(\w+)" content="([^"]*)"', page))
    assert said["title"].endswith("你能吗？")
    assert said["description"].startswith("让一台机器宕机，只有一次机会")
    assert "challenge=moment" in said["url"]
    picture = unescape(said["image"])
    begins, usual = served.http.get(picture), served.http.get(picture.replace("challenge", "nothing"))
    assert begins.headers["content-type"] == "image/png"
    assert begins.content != usual.content
    run = served.http.get("/api/lessons/2pc-blocks/recording?after=moment").json()
    assert {event[2] for event in run["events"]} >= {"send", "deliver", "save"}
    assert not {"command", "crash"} & {event[2] for event in run["events"]}
    assert served.http.get("/embed/picture.png?lesson=2pc-blocks&challenge=intro").status_code == 404


def test_a_room_stands_at_the_moment_of_a_recording(served: Served) -> None:
    for what in ({"scenario": "60-figure-8"}, {"protocol": "zab"}):
        made = served.make(**what, time=300_000)
        transport = served.http.get(f"/api/rooms/{made['id']}").json()["transport"]
        assert (transport["now"], transport["playing"]) == (300_000, False)
    late = served.http.post("/api/rooms", json={"scenario": "60-figure-8", "time": 2**52})
    assert late.json()["code"] == "no-such-moment"
    nowhere = served.http.post("/api/rooms", json={"config": {}, "time": 5})
    assert nowhere.status_code == 422
