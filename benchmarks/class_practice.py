"""Five hundred students each get their own variant: how soon, and what the lead's page notices.

The students and the lead's Chromium are processes of their own on the loopback interface. The server
stores in a file. Stalls are measured from the choice of a skill to the reveal, with all answers in between.
"""

from __future__ import annotations

import asyncio
import json
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import Any

from app.teach.classes.practice.dealer import Dealer
from benchmarks.measure import Ratio
from tests.find_chromium import find
from tests.people.controls import DETAILS_ON
from tests.processes import process
from tests.serving import serving
from tests.teach.classes.crowd import STUDENTS, Student, open_class, until

ROUNDS = (("raft-electable", True), ("zookeeper-program", True), ("raft-append", False))
"""A skill, and whether the press comes after its variants are drawn, as in a plan, or at once.
`zookeeper-program` is the slowest to draw."""
ANSWER_SECONDS = 3.0
WATCH = """() => {
  const worst = (window.worst = {frame: 0, server: 0});
  let last = performance.now();
  const frame = () => {
    worst.frame = Math.max(worst.frame, performance.now() - last);
    last = performance.now();
    requestAnimationFrame(frame);
  };
  frame();
  new PerformanceObserver(list => {
    for (const it of list.getEntries().filter(it => it.name.endsWith('/healthz')))
      worst.server = Math.max(worst.server, it.responseStart - it.requestStart);
  }).observe({type: 'resource'});
  const probe = () => fetch('/healthz').then(it => it.text()).then(() => setTimeout(probe, 20));
  probe();
}"""
"""Notes the longest time between two frames, and the longest that the server leaves a request waiting."""


class LoopWatch:
    """Notes the longest turn of the server's event loop in processor time, which load does not change."""

    def __init__(self) -> None:
        self.longest = 0.0

    async def start(self) -> None:
        self._tick(time.thread_time())

    def _tick(self, last: float) -> None:
        now = time.thread_time()
        self.longest = max(self.longest, now - last)
        asyncio.get_running_loop().call_later(0.005, self._tick, now)


async def sit(port: int, id: str, code: str) -> None:
    """Join. In each round, print when the last variant came and how many differ, and then answer."""
    students = [Student(port, id) for _ in range(STUDENTS)]
    for first in range(0, STUDENTS, 25):
        await asyncio.gather(*(student.join(code) for student in students[first : first + 25]))
        await asyncio.gather(*(student.connect() for student in students[first : first + 25]))
    print("here", flush=True)
    for number in range(1, len(ROUNDS) + 1):
        await until(lambda id=f"q{number}": all(it.sheet.get("id") == id for it in students), 180)
        arrived = time.time()
        await asyncio.gather(*(answer(it, ANSWER_SECONDS * n / STUDENTS) for n, it in enumerate(students)))
        print(json.dumps([arrived, len({json.dumps(it.sheet["question"]) for it in students})]), flush=True)
    await asyncio.Event().wait()


async def answer(student: Student, delay: float) -> None:
    await asyncio.sleep(delay)
    response = {field["name"]: [field["options"][0]["id"]] for field in student.sheet["question"]["fields"]}
    await student.say(type="respond", question=student.sheet["id"], response=response)


def one_round(lead: Any, students: Any, loop: LoopWatch, skill: str, ahead: Dealer | None) -> Iterator[Ratio]:
    lead.get_by_role("button", name="Practise").click()
    lead.locator("select[name=what]").select_option(f"skill:{skill}")
    lead.locator("select[name=who]").select_option("own")
    lead.evaluate("() => Object.assign(worst, {frame: 0, server: 0})")
    loop.longest = 0.0
    chosen = time.monotonic()
    while ahead and (ahead.is_working or time.monotonic() < chosen + 1):
        lead.wait_for_timeout(100)
    waited = time.monotonic() - chosen
    pressed = lead.evaluate(
        "() => (document.querySelector('.k-chooser .primary').click(), Date.now() / 1000)"
    )
    arrived, different = json.loads(students.stdout.readline())
    lead.locator(".k-practice .primary").click()
    lead.locator(".k-practice > .k-rules").wait_for()
    lead.wait_for_timeout(500)
    worst = lead.evaluate("worst")
    lead.get_by_role("button", name="Done", exact=True).click()
    name = (
        f"{skill}, {f'drawn ahead in {waited:.0f} s' if ahead else 'not drawn ahead'}: s to the last variant"
    )
    yield Ratio(name, arrived - pressed, 2, False, f"{different} different questions")
    yield Ratio("  longest turn of the server's loop, ms of processor time", loop.longest * 1000, 150, False)
    yield Ratio("  longest wait for the server, ms", worst["server"], 150, False)
    yield Ratio("  longest time between two frames of the lead's page, ms", worst["frame"], 150, False)


def report() -> Iterator[Ratio]:
    from playwright.sync_api import sync_playwright

    with tempfile.TemporaryDirectory() as folder, serving(database=f"{folder}/class.db") as served:
        port, loop = int(served.address.rpartition(":")[2]), LoopWatch()
        served.work(loop.start())
        made, _ = open_class(port)
        sitting = process("benchmarks.class_practice", str(port), made["id"], made["code"])
        with sitting as students, sync_playwright() as playwright:
            assert students.stdout is not None
            students.stdout.readline()
            browser = playwright.chromium.launch(executable_path=find())
            lead = browser.new_page(viewport={"width": 1366, "height": 768}, locale="en-GB")
            lead.add_init_script(DETAILS_ON)  # which has *Practise*
            lead.goto(f"http://127.0.0.1:{port}{made['url']}/lead#lead={made['token']}")
            lead.evaluate(WATCH)
            dealer = served.classes.dealer_of(served.classes.get(made["id"]))
            for skill, is_ahead in ROUNDS:
                yield from one_round(lead, students, loop, skill, dealer if is_ahead else None)


if __name__ == "__main__":
    import uvloop

    uvloop.run(sit(int(sys.argv[1]), *sys.argv[2:]))
