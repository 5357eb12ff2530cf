"""A class that a learning platform opens: who comes in, who does not and why, and the scores that go back."""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
from joserfc.jwk import RSAKey

from app.settings import BadSettings, load_settings
from app.teach.lti.platforms import read_platforms
from app.teach.wing import WING
from tests.postgresql import Postgresql
from tests.serving import Served, serving, wait_until
from tests.teach.classes.held import Browser
from tests.teach.lti.platform import CLAIM, CLIENT, NRPS, Platform, running, sending_every
from tests.test_shared import servers

PLAN = {
    "version": 1,
    "title": {"en": "Leaders"},
    "home": 7,
    "parts": [{"kind": "lesson", "minutes": 10, "lesson": "2pc-blocks"}],
}


class Visitor(Browser):
    """Somebody who opens a link in a course, in a browser of their own."""

    def __init__(
        self, served: Served, platform: Platform, person: str, link: str, client: str = CLIENT
    ) -> None:
        super().__init__(served)
        self.client = client
        self.platform = platform
        self.hint = f"{person} {link}"

    def launch(self, change: Callable[[dict[str, Any]], None] = lambda claims: None, **how: Any) -> Any:
        """What the tool's page has in its hands when the platform has posted to it."""
        query = {"iss": self.platform.address, "client_id": self.client, "login_hint": self.hint}
        sent = self.http.get("/lti/start", params=query)
        assert sent.status_code == 302, sent.text
        asked = dict(sent.next_request.url.params)  # type: ignore[union-attr]
        assert asked["redirect_uri"] == f"{self.served.address}/lti/launch"
        claims = self.platform.claims(asked)
        change(claims)
        return {"id_token": self.platform.sign(claims, **how), "state": asked["state"]}

    def enter(self, launched: Any = None) -> dict[str, Any]:
        answer = self.http.post("/api/lti/enter", json=launched or self.launch())
        return {"status": answer.status_code} | answer.json()

    def open(self, **how: Any) -> str:
        """As its teacher; gives the class's id."""
        ticket = self.enter()["ticket"]
        return self.post("lti/open", ticket=ticket, plan=PLAN, **how)["url"].split("/")[-2]


def solve(visitor: Visitor, id: str, where: Served | None = None) -> None:
    """The challenge of the lesson, at home: its coordinator crashes at the right moment. `where` the class is
    held, if not on the server that the visitor asks."""
    own = visitor.post(f"lessons/2pc-blocks/rooms?class={id}", step="moment")["id"]
    served = where or visitor.served
    room = served.hub.rooms[own]
    line = room.tree.current.timeline
    served.inside(lambda: line.advance(line.time + 30_000))
    served.inside(lambda: room.command("crash n1", None))
    served.inside(lambda: line.advance(line.time + 400_000))
    trial = {"lesson": "2pc-blocks", "step": "moment", "room": own, "branch": "b1"}
    assert visitor.post(f"classes/{id}/home", 200, **trial)["reached"] is True


def test_a_teacher_opens_a_class_and_a_student_finds_it(served: Served, platform: Platform) -> None:
    early = Visitor(served, platform, "7", "a").enter()
    assert (early["status"], early["code"]) == (404, "lti-closed")
    teacher = Visitor(served, platform, "1", "a")
    id = teacher.open()
    assert teacher.http.get(f"/api/classes/{id}/plan").json()[0]["title"]["en"] == "Two-phase commit blocks"
    again = Visitor(served, platform, "1", "a")
    assert again.enter()["url"] == f"/class/{id}/lead"
    assert again.http.get(f"/api/classes/{id}/answers.csv").status_code == 200
    student = Visitor(served, platform, "7", "a")
    assert student.enter()["url"] == f"/class/{id}"
    assert student.http.get(f"/api/classes/{id}/answers.csv").status_code == 403
    phone = Visitor(served, platform, "7", "a")
    phone.enter()
    with phone.talk(id, "student") as talk:
        assert talk.hear("you")["number"] == 1, "the same seat, from another browser"
        assert [it["seats"] for it in talk.seen if "seats" in it][-1] == 1


def test_names_come_from_the_course_where_the_teacher_says_so(served: Served, platform: Platform) -> None:
    for link, names in (("b", False), ("c", True)):
        teacher, student = (Visitor(served, platform, person, link) for person in "17")
        id = teacher.open(names=names)
        student.enter()
        listed = teacher.http.get(f"/api/classes/{id}/answers.json").json()["attendance"]
        assert (listed[0]["name"] == "Ada Lovelace") is names


def expired(claims: dict[str, Any]) -> None:
    claims["exp"] = time.time() - 100


@pytest.mark.parametrize(
    ("code", "change"),
    [
        ("lti-expired", expired),
        ("lti-audience", lambda claims: claims.update(aud="somebody-else")),
        ("lti-platform", lambda claims: claims.update(iss="https://elsewhere.example")),
        ("lti-browser", lambda claims: claims.update(nonce="another")),
        (
            "lti-deployment",
            lambda claims: claims.update({key: "d2" for key in claims if "deployment" in key}),
        ),
        ("lti-token", lambda claims: claims.pop("sub")),
        ("lti-kind", lambda claims: claims.update({key: "Other" for key in claims if "message_type" in key})),
    ],
)
def test_what_is_wrong_with_a_launch_is_one_sentence(
    served: Served, platform: Platform, code: str, change: Callable[[dict[str, Any]], None]
) -> None:
    visitor = Visitor(served, platform, "1", "d")
    refused = visitor.enter(visitor.launch(change))
    assert refused["code"] == code
    assert "{" not in refused["message"]
    assert "ticket" in visitor.enter(), "nothing has changed"


def test_another_key_or_browser_or_a_second_time_is_refused(served: Served, platform: Platform) -> None:
    visitor = Visitor(served, platform, "1", "e")
    other = RSAKey.generate_key(2048)
    assert visitor.enter(visitor.launch(key=other))["code"] == "lti-signature"
    launched = visitor.launch()
    assert Visitor(served, platform, "1", "e").enter(launched)["code"] == "lti-browser"
    cookies = dict(visitor.http.cookies)
    assert "ticket" in visitor.enter(launched)
    assert visitor.enter(launched)["code"] == "lti-browser", "the cookie is gone"
    visitor.http.cookies.update(cookies)
    assert visitor.enter(launched)["code"] == "lti-used"


def test_a_ticket_is_for_teachers_and_only_this_server_makes_one(served: Served, platform: Platform) -> None:
    visitor = Visitor(served, platform, "7", "f")
    made = platform.sign({"aud": "open", "activity": "x", "exp": time.time() + 60})
    answer = visitor.http.post("/api/lti/open", json={"ticket": made, "plan": PLAN})
    assert answer.json()["code"] == "lti-expired"


@pytest.fixture
def unused(tmp_path: Path) -> Iterator[tuple[Served, Platform]]:
    """A server without an access token, and a platform that has not been asked for anything."""
    with (
        sending_every(0.05),
        running() as platform,
        serving(lti=platform.settings(tmp_path / "platforms.toml"), live=False) as served,
    ):
        platform.tool = served.address
        yield served, platform


def test_a_score_arrives_also_when_the_platform_was_away(unused: tuple[Served, Platform]) -> None:
    served, platform = unused
    served.state.lti.scores.again = 100
    teacher, student = (Visitor(served, platform, person, "g") for person in "17")
    id = teacher.open(alone=True)
    student.enter()
    assert student.http.get(f"/api/classes/{id}/mine").json()["lessons"][0]["met"] == []
    platform.away = "/token"
    solve(student, id)
    for part in ("/token", "/grades"):
        platform.away = part
        wait_until(lambda part=part: sum(path.startswith(part) for path in platform.asked) > 1)
    assert not platform.scores
    platform.away = ""
    wait_until(lambda: bool(platform.scores))
    (score,) = platform.scores
    assert score["to"] == "/grades/g/scores?type=lti"
    assert (score["userId"], score["scoreGiven"], score["scoreMaximum"]) == ("7", 1, 1)
    assert "Ada" not in str(score)


def test_the_lead_sees_whose_score_the_platform_refuses(served: Served, platform: Platform) -> None:
    teacher, student = (Visitor(served, platform, person, "refused") for person in "17")
    id = teacher.open(alone=True)
    assert 'data-scores="yes"' in teacher.http.get(f"/class/{id}/lead").text
    student.enter()
    served.work(served.state.lti.scores.refused_scores(id))
    assert teacher.http.get(f"/api/lti/refused/{id}").json() == []
    (person,) = served.state.classes.sessions[id].state.people
    served.inside(
        lambda: served.state.lti.keeper._db.write(
            "UPDATE lti_seat SET refused = 422 WHERE person = ?", person
        )
    )
    (told,) = teacher.http.get(f"/api/lti/refused/{id}").json()
    assert told["status"] == 422
    assert student.http.get(f"/api/lti/refused/{id}").status_code == 403


def test_any_server_answers_and_one_of_them_sends_the_score(postgresql: Postgresql, tmp_path: Path) -> None:
    file = tmp_path / "platforms.toml"
    with (
        sending_every(0.05),
        running() as platform,
        servers(postgresql.new_database(), lti=platform.settings(file)) as (here, there),
    ):
        platform.tool = there.address
        id = Visitor(here, platform, "1", "h").open(alone=True)
        student = Visitor(there, platform, "8", "h")
        launched = student.launch()
        assert student.enter(launched)["url"] == f"/class/{id}"
        assert student.enter(launched)["code"] == "lti-browser"
        solve(student, id, here)
        wait_until(lambda: bool(platform.scores))
        assert [score["userId"] for score in platform.scores] == ["8"]


def test_who_teaches_is_said_by_the_role_in_this_course(served: Served, platform: Platform) -> None:
    """Canvas tells the roles in the whole school as well."""
    vocabulary = "http://purl.imsglobal.org/vocab/lis/v2/"

    def enter(*roles: str) -> dict[str, Any]:
        visitor = Visitor(served, platform, "1", "i")
        names = [vocabulary + role for role in roles]
        return visitor.enter(visitor.launch(lambda claims: claims.update({f"{CLAIM}roles": names})))

    assert enter("institution/person#Instructor", "membership#Learner")["code"] == "lti-closed"
    assert "ticket" in enter("membership/Instructor#TeachingAssistant")


@pytest.mark.parametrize(
    ("address", "taken"),
    [
        ("https://lms.example/grades/3?type=lti", True),
        ("https://lms.example/grades", True),
        ("https://lms.example/gradesheet", False),
        ("https://lms.example/grades/../admin", False),
        ("https://lms.example/grades/%2e%2e/admin", False),
        ("https://lms.example:444/grades/3", False),
        ("http://lms.example/grades/3", False),
        ("https://lms.example@evil.example/grades/3", False),
        ("https://x@lms.example/grades/3", False),
        ("https://lms.example:x/grades/3", False),
    ],
)
def test_scores_go_only_where_the_operator_has_said(address: str, taken: bool, tmp_path: Path) -> None:
    (platform,) = read_platforms(Platform("https://lms.example").settings(tmp_path / "p.toml")).platform
    assert platform.takes_scores_at(address) is taken


@pytest.mark.parametrize(
    ("written", "said"),
    [
        ("", "missing required field `platform`"),
        ("[[platform]]\nissuer = 3", "`$.platform[0].issuer`"),
        ("http", "token is no https:// address: http://lms.example/token"),
    ],
)
def test_a_file_that_names_no_platform_is_refused_at_the_start(
    written: str, said: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "platforms.toml"
    if written == "http":
        text = Platform("https://lms.example").settings(file).read_text()
        written = text.replace("https://lms.example/token", "http://lms.example/token")
    file.write_text(written)
    monkeypatch.setenv("QUORUMSCOPE_LTI", str(file))
    with pytest.raises(BadSettings, match=re.escape(said)):
        WING.check(load_settings())


def test_a_teacher_sees_who_has_not_come_and_names_only_on_asking(served: Served, platform: Platform) -> None:
    teacher, ada = Visitor(served, platform, "1", "roster"), Visitor(served, platform, "7", "roster")
    id = teacher.open()
    assert 'data-course="yes"' in teacher.http.get(f"/class/{id}/lead").text
    ada.enter()
    asked = f"/api/lti/missing/{id}"
    assert teacher.http.get(asked).json() == {"students": 3, "missing": 2}
    assert teacher.http.get(asked, params={"names": True}).json()["names"] == ["Bo", "Chen"]
    assert ada.http.get(asked).status_code == 403


def test_a_platform_that_tells_nobody_who_is_there_says_so_in_one_sentence(
    served: Served, platform: Platform
) -> None:
    """As where the tool was registered before it asked for that."""
    teacher = Visitor(served, platform, "1", "untold")
    url = {"context_memberships_url": f"{platform.address}/members/none"}
    there = teacher.enter(
        teacher.launch(lambda claims: claims.update({f"{NRPS}claim/namesroleservice": url}))
    )
    id = teacher.post("lti/open", ticket=there["ticket"], plan=PLAN)["url"].split("/")[-2]
    assert teacher.http.get(f"/api/lti/missing/{id}").json()["code"] == "lti-members"
    silent = Visitor(served, platform, "1", "silent")
    there = silent.enter(silent.launch(lambda claims: claims.pop(f"{NRPS}claim/namesroleservice")))
    id = silent.post("lti/open", ticket=there["ticket"], plan=PLAN)["url"].split("/")[-2]
    assert "data-course" not in silent.http.get(f"/class/{id}/lead").text
