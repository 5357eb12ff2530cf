"""A course in the middle of its term, for the tests of a teacher's pages."""

from random import Random
from typing import Any

from msgspec.structs import replace
from playwright.sync_api import Page

from app.learn.practice.registry import KINDS
from app.learn.tasks.attempt import Attempt
from app.storage.database import keep
from app.teach.classes.state import DAY
from app.teach.courses.assignments import assignments_of, store_assignment
from app.teach.courses.attempts import Place, add_attempt
from app.teach.courses.students import mark_joined
from tests.serving import Served

SKILL = "raft-electable"
TASKS = [f"skill:{SKILL}", "level:second-vote", "lesson:raft-election", "skill:quorum"]
GIVEN = "Ada Bob Chen Dara Émile Fatima Goran Hana Ivo Jun Kofi Lena Mateo Nour Olga Priya Rui Sven Tara Yuki"
FAMILY = "Adler Brown Costa Diaz Eze Fischer Gupta Haddad Ito Jones Kim Li Moreau Novak Okafor Park Quinn"


def name_of(n: int) -> str:
    given, family = GIVEN.split(), FAMILY.split()
    return f"{given[n % len(given)]} {family[n % len(family)]}"


class Term:
    """All assignments but the last are past their date. Every eighth student does little."""

    def __init__(self, served: Served, students: int, assignments: int) -> None:
        self.served, self.now = served, int(served.date() * 1000)
        self.http = served.client()
        self.http.headers["Connection"] = "close"  # so no socket is left when a test ends
        made = self.post("/api/courses", title="Distributed Systems", ends=self.now + 100 * DAY)
        self.id, self.api = made["id"], f"/api/courses/{made['id']}"
        roster = "\n".join(f"{2026001 + n},{name_of(n)}" for n in range(students))
        self.post(f"{self.api}/roster", text=roster, save=True)
        for n in range(1, assignments + 1):
            self.post(f"{self.api}/assignments", title=f"Week {n}", due=self.now + n * DAY, tasks=TASKS)
        rows = sorted(self.marks()["students"], key=lambda it: it["number"])
        served.work(self._fill([it["id"] for it in rows]))
        self.link = self.post("/api/teacher")["url"].removeprefix(served.address)

    def post(self, path: str, **body: Any) -> Any:
        answer = self.http.post(path, json=body)
        assert answer.is_success, answer.text
        return answer.json() if answer.content else None

    def marks(self) -> Any:
        return self.http.get(f"{self.api}/marks").json()

    def enter(self, page: Page) -> Page:
        """Go on from the page that the private link has opened to the table of marks."""
        page.get_by_role("link", name="Distributed Systems").first.click()
        page.locator(".tc-marks").wait_for()
        return page

    async def _fill(self, students: list[str]) -> None:
        db, random = self.served.state.database, Random(1)
        assignments = await assignments_of(db, self.id)
        for student in students:
            mark_joined(db, self.id, student, self.now)
        for left, assignment in enumerate(reversed(assignments)):
            due = self.now + (3 - 7 * left) * DAY
            store_assignment(db, self.id, replace(assignment, due=due))
            for n, student in enumerate(students):
                chance = (0.2 if n % 8 == 7 else 0.93) / (1 if left else 2)
                for attempt in _attempts(random, chance, due - 4 * DAY):
                    add_attempt(db, Place(self.id, student, assignment.id, attempt.task), attempt, [])
            await keep(db, db.last_write)


def _attempts(random: Random, chance: float, at: int) -> list[Attempt]:
    """A student who fails the skill answers by one of its wrong rules."""
    done = [Attempt(task, at, right=True, completes=True) for task in TASKS if random.random() < chance]
    if not done or done[0].task == TASKS[0]:
        return done
    rule = random.choice(KINDS[SKILL].rules).name
    return [Attempt(TASKS[0], at, right=False, completes=False, diagnosed=(rule,)), *done]
