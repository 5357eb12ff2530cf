"""A class over real sockets: what docs/reference/classes.md promises."""

from __future__ import annotations

import contextlib
import csv
import json
import re
from pathlib import Path
from typing import Any

import pytest

from app.teach.classes import registry
from app.teach.classes.events import LEAD, Place, Play
from app.teach.classes.registry import LETTERS, WRONG_AT_ONCE
from tests.serving import Served, serving
from tests.teach.classes.held import Browser, Class, MakeClass

# --- opening and joining ---


def test_whoever_drives_a_room_opens_a_class_on_it(served: Served) -> None:
    room = served.make()
    stranger = Browser(served)
    assert stranger.post("classes", 403, room=room["id"])["code"] == "class-driver"
    stranger.http.headers["Authorization"] = f"Bearer {room['token']}"
    made = stranger.post("classes", room=room["id"])
    assert re.fullmatch(f"[{LETTERS}]{{6}}", made["code"])
    assert not set("0O1IL") & set(LETTERS)
    assert stranger.post("classes", 422, room=room["id"])["code"] == "class-exists"


def test_classes_on_the_live_cluster_leave_the_live_room_to_others() -> None:
    with serving(live=True, live_loopback_drives=True) as served:
        teacher, live = Browser(served), served.hub.get("live")

        def room_of(**asked: Any) -> Any:
            return served.classes.get(teacher.post("classes", **asked)["id"]).room

        fresh, copy = room_of(fresh=True), room_of(room="live", may_copy=True)
        assert live.audience.class_driver is None
        assert fresh.config.services == copy.config.services == live.config.services
        coming = served.inside(lambda: fresh.tree.current.timeline.advance(3_000_000))
        assert not [it for it in coming if it.kind in ("command", "request")], "it waits for the class"
        assert room_of(room="live") is live
        assert room_of(room="live", may_copy=True) is not live
        assert teacher.post("classes", 403, room=copy.id, may_copy=True)["code"] == "class-driver"


def test_cookies_are_for_the_server_alone(a_class: MakeClass, served: Served) -> None:
    held = a_class()
    answer = Browser(served).http.post("/api/join", json={"code": held.code})
    cookie = answer.headers["set-cookie"]
    assert cookie.startswith(f"qs-seat-{held.id}=p1.")
    assert "HttpOnly" in cookie
    assert "SameSite=strict" in cookie
    assert "Secure" not in cookie, "plain HTTP"
    proxied = {"X-Forwarded-Proto": "https", "X-Forwarded-For": "203.0.113.9"}
    behind_tls = Browser(served).http.post("/api/join", json={"code": held.code}, headers=proxied)
    assert "Secure" in behind_tls.headers["set-cookie"]


def test_secrets_are_kept_as_hashes_and_said_to_nobody(a_class: MakeClass) -> None:
    held = a_class()
    ada = held.student()
    session = held.served.classes.get(held.id)
    tokens = [held.token, next(iter(ada.http.cookies.values())).partition(".")[2]]
    with held.lead.talk(held.id, "lead") as lead:
        said = str([lead.hear("class"), lead.hear("lead")])
    for token in tokens:
        assert token not in said
        assert token not in repr(session.state) + repr(session.class_facts)


def test_a_nickname_is_made_up_in_the_students_language(a_class: MakeClass, served: Served) -> None:
    held = a_class()
    chinese = Browser(served).post("join", code=held.code, lang="zh")["name"]
    english = Browser(served).post("join", code=held.code, lang="en")["name"]
    assert re.fullmatch(r"[\u4e00-\u9fff]{3,}", chinese)
    assert re.fullmatch(r"[A-Z]\w+ [A-Z]\w+", english)


def test_a_code_is_read_as_people_type_it_and_a_wrong_one_is_told(a_class: MakeClass, served: Served) -> None:
    held = a_class()
    typed = f" {held.code[:3].lower()} {held.code[3:]} "
    assert Browser(served).post("join", code=typed)["id"] == held.id
    assert Browser(served).post("join", 404, code="AAAAAA")["code"] == "class-code"


def test_joining_twice_keeps_the_seat(a_class: MakeClass) -> None:
    held = a_class()
    ada = held.student("Ada")
    assert ada.post("join", code=held.code, name="Eve")["name"] == "Ada"
    assert len(held.served.classes.get(held.id).state.people) == 1


def test_the_private_link_leads_and_nothing_else_does(a_class: MakeClass, served: Served) -> None:
    held = a_class()
    other = Browser(served)
    assert other.post(f"classes/{held.id}/lead", 403, token="wrong")["code"] == "class-lead"
    with other.talk(held.id, "lead") as refused:
        assert refused.ended()[0]["code"] == "class-lead"
    other.post(f"classes/{held.id}/lead", 204, token=held.token)
    with other.talk(held.id, "lead") as lead:
        assert lead.hear("class")["lead"] is True


def test_roles_are_checked_by_message(a_class: MakeClass) -> None:
    held = a_class()
    with held.student().talk(held.id, "student") as ada:
        for tag, fields in (("end", {}), ("reveal", {}), ("rename", {"name": "x", "person": "p2"})):
            assert ada.does(tag, **fields)["code"] == "class-not-yours"
        assert ada.does("join", person="p9", name="x", lang="en", seat="")["code"] == "bad-message"
    with Browser(held.served).talk(held.id, "projector") as projector:
        assert projector.does("lock", on=True)["code"] == "class-not-yours"
    with Browser(held.served).talk(held.id, "student") as nobody:
        assert nobody.ended()[0]["code"] == "class-seat"


def test_wrong_codes_are_slowed_down_and_a_class_behind_the_same_address_is_not(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Nobody is forgiven while this runs, however long it takes."""
    monkeypatch.setattr(registry, "WRONG_A_SECOND", 0)
    with serving() as own:
        held, other = Class(own), Class(own)
        own.classes.get(other.id).addresses.clear()  # that one is held elsewhere
        guesser = Browser(own)
        answers = [guesser.http.post("/api/join", json={"code": "AAAAAA"}) for _ in range(WRONG_AT_ONCE + 20)]
        codes = [answer.json()["code"] for answer in answers]
        assert codes == ["class-code"] * WRONG_AT_ONCE + ["too-many-codes"] * 20
        assert guesser.post("join", 429, code=other.code)["code"] == "too-many-codes"
        assert Browser(own).post("join", code=held.code)["id"] == held.id, "the class that sits here"
        assert Browser(own).post("join", id=other.id)["id"] == other.id, "the QR code"


def test_a_removed_student_is_out_and_a_locked_class_shut(a_class: MakeClass) -> None:
    held = a_class()
    ada = held.student()
    with held.lead.talk(held.id, "lead") as lead, ada.talk(held.id, "student") as page:
        page.hear("you")
        lead.does("remove", person="p1")
        assert page.until("you", removed=True)
        lead.does("lock", on=True)
    with ada.talk(held.id, "student") as again:
        assert again.ended()[0]["code"] == "class-seat"
    assert ada.post("join", 422, code=held.code)["code"] == "class-locked"


# --- in class ---


def test_a_question_from_asking_to_the_reveal(a_class: MakeClass) -> None:
    held = a_class()
    ada = held.student()
    with (
        held.lead.talk(held.id, "lead") as lead,
        ada.talk(held.id, "student") as page,
        Browser(held.served).talk(held.id, "projector") as projector,
    ):
        lead.does("ask", kind="choices", text="Who wins?", choices=["n1", "n2"], truth="1")
        while projector.hear("class")["question"] is None:
            pass
        assert page.does("answer", question="q1", value="1")["type"] == "ok"
        assert page.until("you")["answer"] == {"question": "q1", "round": 1, "value": "1"}
        hidden = projector.hear("class")["question"]
        assert (hidden["count"], hidden["of"]) == (1, 1)
        assert not {"truth", "tallies"} & set(hidden)
        lead.does("reveal")
        assert projector.hear("class")["question"]["tallies"] == [{"0": 0, "1": 1}]
        assert not any(message["type"] in ("lead", "you") for message in projector.seen)


def test_the_place_of_whoever_drives_reaches_all_and_who_comes_late(a_class: MakeClass) -> None:
    """The lead's other pages too; the page that says it is not told."""
    held = a_class()
    place = {"branch": "b1", "seq": 12, "time": 40_000.0, "live": False, "services": ["raft"]}
    with (
        held.lead.talk(held.id, "lead") as lead,
        held.lead.talk(held.id, "lead") as tablet,
        held.student().talk(held.id, "student") as ada,
        held.student("Bo").talk(held.id, "student") as bo,
    ):
        lead.does("place", **place)
        for page in (tablet, ada, bo):
            assert place.items() <= page.hear("place").items()
        lead.does("hand-over", person="p1")
        assert ada.does("place", **place | {"seq": 7})["type"] == "ok"
        for page in (lead, tablet, bo):
            assert page.until("place", seq=7)
        assert "place" not in {m["type"] for m in lead.seen if m.get("seq") == 12}
    with held.student().talk(held.id, "student") as late:
        assert late.hear("place")["seq"] == 7


def test_where_the_lead_goes_is_one_message_to_each_student(a_class: MakeClass) -> None:
    """But while nodes are played: then the messages that a student may answer are others."""
    held = a_class()
    held.student()
    session = held.served.classes.get(held.id)
    told: list[str] = []

    async def send(text: str) -> None:
        told.append(json.loads(text)["type"])

    def goes(services: tuple[str, ...]) -> list[str]:
        told.clear()
        session.say(LEAD, Place(branch="b1", seq=1, time=1.0, live=False, services=services))
        return list(told)

    held.served.inside(lambda: session.enter("p1", "en", send))
    assert held.served.inside(lambda: goes(("raft",))) == ["place"]
    held.served.inside(lambda: session.say(LEAD, Play(on=True)))
    assert held.served.inside(lambda: goes(("paxos",))) == ["place", "class"]


def test_one_seat_drives_the_room_and_nobody_else(a_class: MakeClass) -> None:
    held = a_class()
    room, ada = held.room["id"], held.student()
    bearer = {"Authorization": f"Bearer {held.room['token']}"}
    with (
        held.lead.talk(held.id, "lead") as lead,
        ada.talk(held.id, "student"),
        held.lead.watch(room, "lead") as desk,
        ada.watch(room) as phone,
        held.served.enter(room, token=held.room["token"]) as owner,
    ):
        assert desk.ask("command", text="crash n1")["type"] == "ok"
        for other in (phone, owner):
            assert other.ask("command", text="crash n2")["code"] == "not-driver"
        by_http = held.served.http.post(
            f"/api/rooms/{room}/commands", json={"text": "crash n2"}, headers=bearer
        )
        assert by_http.json()["code"] == "class-drives"
        lead.does("hand-over", person="p1")
        while phone.hear("people").get("you", {}).get("role") != "driver":
            pass
        assert phone.ask("command", text="restart n1")["type"] == "ok"
        assert desk.ask("command", text="crash n2")["code"] == "not-driver"
        assert desk.ask("transport", action="step")["code"] == "not-driver"
        assert desk.ask("transport", action="play")["type"] == "ok", "the lead still sets the pace"
        ahead = {"services": ["raft"], "span": 1000}
        assert [it.ask("ahead", **ahead)["type"] for it in (desk, phone, owner)] == ["ok", "ok", "refused"]
        lead.does("take-back")
        assert phone.ask("ahead", **ahead)["code"] == "not-driver"
        assert phone.ask("command", text="crash n2")["code"] == "not-driver"
        assert desk.ask("command", text="crash n2")["type"] == "ok"
        lead.does("end")
        assert owner.ask("command", text="restart n2")["type"] == "ok", "after class the room is its owner's"


def test_a_phone_that_slept_has_its_seat_its_answer_and_its_node(a_class: MakeClass) -> None:
    held = a_class()
    ada = held.student()
    with held.lead.talk(held.id, "lead") as lead:
        lead.does("play", on=True)
        lead.does("ask", kind="node", text="Who?")
        with ada.talk(held.id, "student") as page:
            page.does("claim", node="n2")
            page.does("answer", question="q1", value="n3")
        with ada.talk(held.id, "student") as again:
            you = again.hear("you")
            assert (you["node"], you["answer"]["value"]) == ("n2", "n3")
            assert [it["type"] for it in again.seen] == ["screen", "class", "you"]


def test_without_a_lead_the_class_goes_on(a_class: MakeClass) -> None:
    held = a_class()
    ada = held.student()
    with ada.talk(held.id, "student") as page:
        with held.lead.talk(held.id, "lead"):
            assert page.until("class", lead=True)
        assert page.until("class", lead=False)
        assert page.does("follow", on=False)["type"] == "ok"
        with ada.watch(held.room["id"]) as phone:
            assert phone.ask("fork")["type"] == "ok"
            assert phone.ask("command", text="crash n1")["type"] == "ok", "in a branch of one's own"


def test_a_vote_lets_the_run_stand_though_no_page_of_the_leads_shows_it(a_class: MakeClass) -> None:
    held = a_class()
    branch = held.served.hub.rooms[held.room["id"]].tree.current
    with held.lead.talk(held.id, "lead") as lead:
        for vote in ({"tag": "ask", "kind": "node", "text": "Who wins?"}, {"tag": "again"}):
            branch.playing = True
            assert lead.does(**vote)["type"] == "ok"
            assert not branch.playing
        branch.playing = True
        assert lead.does("reveal")["type"] == "ok"
        assert branch.playing


def test_a_whole_class_may_explore_at_once(served: Served) -> None:
    with serving(max_branches=4) as own, contextlib.ExitStack() as phones:
        held = Class(own)
        for _ in range(6):
            phone = phones.enter_context(held.student().watch(held.room["id"]))
            assert phone.ask("fork")["type"] == "ok"


# --- a lesson ---

CHALLENGE = "0/moment/0"


def test_a_class_on_a_lesson_gives_only_the_lead_its_answers(served: Served) -> None:
    """Before the class has come to them, no student's browser has the answer, nor the run that shows it."""
    lead, ada = Browser(served), Browser(served)
    made = lead.post("classes", lesson="2pc-blocks")
    ada.post("join", code=made["code"])

    id, vote = made["id"], next(it for it in lead.screens(made["id"]) if it.endswith("/vote"))
    lead.jump(id, vote)
    with (
        ada.watch(served.classes.get(id).class_facts.room) as phone,
        ada.talk(id, "student") as page,
        lead.talk(id, "lead") as desk,
    ):
        clip, question = page.hear("screen")["clip"], page.hear("class")["question"]
        assert phone.hear("welcome")["view"]["seq"] == clip["firstSeq"] == clip["lastSeq"]
        assert question["words"]["zh"]
        assert "truth" not in question
        assert desk.hear("lead")["questions"][0]["truth"] in "012"
    assert lead.post("classes", 404, lesson="no-such")["code"] == "unknown-lesson"


def test_the_lesson_goes_on_whatever_was_done_to_the_cluster(served: Served) -> None:
    lead = Browser(served)
    id = lead.post("classes", lesson="2pc-blocks")["id"]
    first, *_, last = (it for it in lead.screens(id) if it.endswith("/0"))
    lead.jump(id, first)
    room = served.hub.rooms[served.classes.get(id).class_facts.room]
    served.inside(lambda: room.command("crash n1", None))
    lead.jump(id, last)
    there = ("b2", room.tree.current.timeline.head)
    lead.jump(id, first)
    assert (room.tree.current.id, room.tree.current.timeline.head) == there, "the run is not played twice"


def test_who_has_met_a_challenge_is_for_the_server_to_judge(served: Served) -> None:
    lead, ada = Browser(served), Browser(served)
    made = lead.post("classes", lesson="2pc-blocks")
    ada.post("join", code=made["code"])
    lead.jump(made["id"], CHALLENGE)
    session = served.classes.get(made["id"])
    room = session.room
    assert room
    way = f"classes/{made['id']}/steps/moment/verdict"
    with ada.watch(room.id) as phone, ada.talk(made["id"], "student") as page:
        assert page.does("solve", step="moment")["code"] == "bad-message", "no page says so of itself"
        assert ada.post(way, 404, branch=room.tree.current.id)["code"] == "unknown-branch", "the class's own"
        assert phone.ask("fork")["type"] == "ok"
        own = next(branch for branch in room.tree if branch.private)
        assert ada.post(way, 200, branch=own.id)["reached"] is False
        assert session.state.people["p1"].solved == ""

        line = own.timeline
        served.inside(lambda: line.advance(line.time + 30_000))
        assert phone.ask("command", text="crash n1")["type"] == "ok"
        served.inside(lambda: line.advance(line.time + 400_000))
        assert lead.post(way, 422, branch=own.id)["code"] == "class-seat"
        assert ada.post(way, 200, branch=own.id)["reached"] is True
        assert page.until("class", solved={"moment": 1})


@pytest.mark.ci
def test_a_challenge_that_is_met_on_a_students_own_device_is_replayed_and_counted(served: Served) -> None:
    lead, ada = Browser(served), Browser(served)
    made = lead.post("classes", lesson="2pc-blocks")
    ada.post("join", code=made["code"])
    lead.jump(made["id"], CHALLENGE)
    room = served.classes.get(made["id"]).room
    assert room
    line = room.tree.current.timeline.fork(room.tree.current.timeline.head)
    line.advance(line.time + 30_000)
    way = f"classes/{made['id']}/steps/moment/verdict"

    def sent(commands: list[Any]) -> dict[str, Any]:
        return {"config": {}, "commands": commands, "seq": line.head, "time": line.time}

    assert ada.post(way, 422, journal=sent(line.journal))["code"] == "challenge-unmet"
    line.execute("crash n1")
    line.advance(line.time + 400_000)
    with ada.talk(made["id"], "student") as page:
        assert ada.post(way, 422, journal=sent(line.journal[1:]))["code"] == "not-this-challenge"
        long = [*line.journal, *[(line.head, line.time, "crash n1")] * 1_000]
        assert ada.post(way, 422, journal=sent(long))["code"] == "challenge-too-long"
        assert lead.post(way, 422, journal=sent(line.journal))["code"] == "class-seat"
        assert ada.post(way, 200, journal=sent(line.journal))["reached"] is True
        assert page.until("class", solved={"moment": 1})


# --- after ---


def test_what_is_taken_away_and_deleted_is_the_leads(a_class: MakeClass) -> None:
    held = a_class()
    ada = held.student()
    with held.lead.talk(held.id, "lead") as lead, ada.talk(held.id, "student") as page:
        lead.does("ask", kind="number", text="How many?")
        page.does("answer", question="q1", value="3")
        lead.does("end")
        assert ada.http.get(f"/api/classes/{held.id}/answers.csv").status_code == 403
        sheet = held.lead.http.get(f"/api/classes/{held.id}/answers.csv").text
        assert ",q1,How many?,1,3,3," in sheet
        assert ada.http.get(f"/api/classes/{held.id}/class.xlsx").status_code == 403
        assert held.lead.http.get(f"/api/classes/{held.id}/class.xlsx?ahead=480").content[:2] == b"PK"
        students = held.lead.http.get(f"/api/classes/{held.id}/students.csv").content.decode("utf-8-sig")
        head, row = csv.reader(students.splitlines())
        assert head[5:] == [
            "questions answered", "answered right", "written",
            "answers of nodes predicted", "predicted right", "How many?",
            "attended the class", "answered wrong", "solved in class", "solved at home",
        ]  # fmt: skip
        assert row[:2] + row[4:] == ["p1", "Ada", "", "1", "0", "0", "0", "0", "3", "yes", "0", "", ""]
        taken = held.lead.http.get(f"/api/classes/{held.id}/answers.json").json()
        assert taken["questions"][0]["votes"] == [{"p1": "3"}]
        assert ada.post(f"classes/{held.id}/delete", 403)["code"] == "class-lead"
        held.lead.post(f"classes/{held.id}/delete", 204)
        page.hear("deleted")
    assert ada.post("join", 404, id=held.id)["code"] == "unknown-class"


def test_of_a_deleted_class_nothing_is_kept_whatever_is_still_said(tmp_path: Path) -> None:
    said = [b"Ada Lovelace", b"Why does", b"How many"]

    def kept() -> list[bool]:
        files = b"".join(file.read_bytes() for file in tmp_path.iterdir())
        return [text in files for text in said]

    with serving(database=str(tmp_path / "db"), live_loopback_drives=True) as served:
        lead, ada = Browser(served), Browser(served)
        made = lead.post("classes", room="live")
        ada.post("join", code=made["code"], name="Ada Lovelace")
        with lead.talk(made["id"], "lead") as desk, ada.talk(made["id"], "student") as page:
            desk.does("ask", kind="number", text="How many?")
            page.does("write", text="Why does it wait?")
            assert kept() == [True] * 3
            lead.post(f"classes/{made['id']}/delete", 204)
            assert kept() == [False] * 3, "in no file of the database's, once the lead is told so"
            page.hear("deleted")
            assert page.does("write", text="Is anybody there?")["code"] == "class-over"
        assert b"Is anybody there" not in b"".join(file.read_bytes() for file in tmp_path.iterdir())


def test_what_is_acknowledged_survives_the_server(tmp_path: Path) -> None:
    settings = {"database": str(tmp_path / "db"), "live_loopback_drives": True}
    with serving(**settings) as first:
        lead, ada = Browser(first), Browser(first)
        made = lead.post("classes", room="live")
        ada.post("join", code=made["code"], name="Ada")
        with lead.talk(made["id"], "lead") as desk, ada.talk(made["id"], "student") as page:
            desk.does("ask", kind="number", text="How many?")
            assert page.does("answer", question="q1", value="3")["type"] == "ok"
            assert desk.does("hand-over", person="p1")["type"] == "ok"
            before = first.classes.get(made["id"]).state.questions
    with serving(**settings) as second:
        assert second.classes.get(made["id"]).state.questions == before
        kept = second.work(second.database.read("SELECT fact FROM class_fact"))
        assert any('"went"' in text for (text,) in kept), "when she left"
        ada.served = lead.served = second
        with ada.talk(made["id"], "student") as page:
            assert page.hear("class")["driver"]["name"] == "Ada"
            assert page.hear("you")["answer"]["value"] == "3"
        with lead.talk(made["id"], "lead") as desk:
            assert desk.does("reveal", truth="3")["type"] == "ok"
        assert Browser(second).post("join", code=made["code"])["id"] == made["id"], "the same code"


def test_a_class_that_cannot_be_ended_keeps_no_other_from_its_end(
    a_class: MakeClass, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    broken, other = a_class(), a_class()
    classes = other.served.classes
    monkeypatch.setattr(classes.get(broken.id), "say", lambda *_: 1 / 0)
    later = classes.get(other.id).class_facts.opened + 24 * 3_600_000
    other.served.work(classes.sweep(later))
    assert classes.get(other.id).state.ended
    assert broken.id in caplog.text


def test_a_class_that_is_forgotten_ends_and_goes(a_class: MakeClass) -> None:
    held = a_class()
    classes = held.served.classes
    session = classes.get(held.id)
    hour, day = 3_600_000, 24 * 3_600_000

    def over_after(later: int) -> bool:
        held.served.work(classes.sweep(session.class_facts.opened + later))
        return session.state.ended

    assert not over_after(hour)
    assert over_after(day)
    assert over_after(20 * day)
    assert held.id in classes.sessions
    assert over_after(40 * day)
    assert held.id not in classes.sessions


def test_so_many_classes_and_projectors(
    a_class: MakeClass, served: Served, monkeypatch: pytest.MonkeyPatch
) -> None:
    held = a_class()
    monkeypatch.setattr("app.teach.classes.session.MOST_PROJECTORS", 1)
    with Browser(served).talk(held.id, "projector"), Browser(served).talk(held.id, "projector") as second:
        assert second.ended()[0]["code"] == "class-projectors"
    few = served.classes._settings.model_copy(update={"max_classes": 1})
    monkeypatch.setattr(served.classes, "_settings", few)
    with held.lead.talk(held.id, "lead") as desk:
        desk.hear("class")
        assert Browser(served).post("classes", 503, lesson="raft-election")["code"] == "too-many-classes"
