"""How teachers and students use a course's pages, and those who take part in it without a page."""

import asyncio
from datetime import UTC, datetime

from app.site.asgi import Line
from tests.people.controls import text_of
from tests.simulated.expect import expect
from tests.teach.classes.held import Browser, Talk
from tests.teach.courses.term import Pupil, Term

ADA = "Ada Lovelace"


class SimulatedTalk(Talk):
    """The socket of a class on the simulated server."""

    def __init__(self, browser, id, role):
        self._served, self._heard = browser.served, asyncio.Queue()
        self.socket, self.seen, self._ids = self, [], 0

        async def with_cookies(scope, receive, send):
            scope["headers"].append((b"cookie", browser.headers["Cookie"].encode()))
            await self._served.app(scope, receive, send)

        address, hear = f"/ws/classes/{id}", self._heard.put_nowait
        self._line = self._served.inside(lambda: Line(with_cookies, address, bool, hear, bool))
        self.say({"type": "hello", "version": 1, "role": role})

    def __exit__(self, *_):
        self._line.close()

    def send(self, text):
        self._line.receive(text)

    def recv(self, seconds):
        return self._served.work(asyncio.wait_for(self._heard.get(), seconds))


class Visitor(Browser):
    """Somebody with cookies on the simulated server."""

    def __init__(self, served):
        self.served, self.http = served, served.client()

    def talk(self, id, role):
        return SimulatedTalk(self, id, role)


class Course(Term):
    """A course on the simulated server, empty or a ready one."""

    def __init__(self, served, ready=""):
        teacher, today = Visitor(served), f"{datetime.fromtimestamp(served.date(), UTC):%Y-%m-%d}"
        made = ready and teacher.post("course-files/open", title="Systems", first_day=today, ready=ready)
        super().__init__(served, teacher, made=made)

    def student(self, name="Ada", **more):
        browser = Visitor(self.served)
        browser.post("join", code=self.code, name=name, **more)
        return Pupil(self, browser)

    def lead(self, open_page, view, **options):
        """Open a view of the teacher's page, by the private link."""
        page = open_page(self.teacher.post("teacher", 200)["url"], ready=False, **options)
        page.locator("#link").wait_for()
        page.goto(f"/course/{self.id}/lead#{view}")
        return page


def link_of(pupil):
    """Return a student's personal link, without its origin."""
    url = pupil.browser.post(f"{pupil.term.path}/me/link", 200)["url"]
    return url.removeprefix(pupil.term.served.address)


def press(within, name):
    within.get_by_role("button", name=name).first.click()


def go_to(page, view):
    page.locator(".tc-tabs").get_by_role("link", name=view).click()


def cells(page, name):
    return page.locator(".tc-marks tbody tr", has_text=name).locator("td")


def downloaded(page, control):
    return page.download(control.click)[1].decode("utf-8-sig")


def join(page, name=ADA):
    page.get_by_label("Your name").fill(name)
    page.get_by_role("button", name="Join", exact=True).click()
    return page


def start(page, kind):
    page.locator(".s-assignment li", has_text=kind).get_by_role("link").click()


def slide(text):
    return {"kind": "slide", "minutes": 1, "text": {"en": text}}


def editor_of(open_page, served, *parts):
    plan = {"version": 1, "title": {"en": "Evening"}, "parts": parts}
    key = served.http.post("/api/plans", json={"plan": plan}).json()["key"]
    page = open_page(f"/plan#{key}", ready=False, motion="reduce")
    page.locator(".fs-card").first.wait_for()
    return page


def stored_parts(page, served):
    expect(page.get_by_text(text_of("plan.saved"), exact=True)).to_be_visible()
    key = {"Authorization": f"Bearer {page.url.partition('#')[2]}"}
    return served.http.get("/api/plan", headers=key).json()["parts"]
