"""No acknowledged answer of homework is lost: not by a killed server, a move, or a change of servers.

`python -m tests.teach.classes.test_homework_kept 500 3` kills the server three times under 500 students.
"""

from __future__ import annotations

import asyncio
import subprocess
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Any

import httpx
import pytest

from tests.postgresql import Postgresql
from tests.serving import serving
from tests.teach.classes.homework import ELECT, QUORUM, Homework, any_response, tomorrow
from tests.test_killed import ROOT, Process, process
from tests.test_shared import fall_asleep, patiently, servers


def cookie_of(response: httpx.Response) -> dict[str, str]:
    return {"Cookie": response.raise_for_status().headers["set-cookie"].partition(";")[0]}


class Crowd:
    """Students who answer as fast as the server lets them, and remember what it has acknowledged."""

    def __init__(self, server: Process, students: int) -> None:
        made = server.http.post("/api/homework", json={"skills": [ELECT, QUORUM], "due": tomorrow()})
        self.path, self.lead = f"/api/classes/{made.json()['id']}", cookie_of(made)
        joining = {"code": made.json()["code"]}
        self.seats = [
            cookie_of(server.http.post("/api/join", json=joining, headers={"Cookie": ""}))
            for _ in range(students)
        ]
        self.acknowledged: set[tuple[str, str, str, bool]] = set()

    async def answer_until_killed(self, server: Process, answers: int) -> None:
        """Kill the server when it has acknowledged so many more answers."""
        enough = len(self.acknowledged) + answers

        async def study(seat: dict[str, str], skill: str) -> None:
            async with httpx.AsyncClient(
                base_url=server.address, headers=seat, timeout=120, verify=False
            ) as web:
                with suppress(httpx.TransportError):
                    while await self._answer(web, skill):
                        if len(self.acknowledged) >= enough:
                            server.child.kill()

        await asyncio.gather(*(study(seat, (ELECT, QUORUM)[n % 2]) for n, seat in enumerate(self.seats)))

    async def _answer(self, web: httpx.AsyncClient, skill: str) -> bool:
        path = f"{self.path}/homework/skills/{skill}"
        posed = (await web.get(f"{path}/question")).json()
        if posed.get("code") == "assign-complete":
            return False
        response = any_response(posed.pop("question"))
        reply = (await web.post(f"{path}/answer", json=posed | {"response": response})).json()
        assert reply.get("kept"), reply
        self.acknowledged.add((reply["you"]["id"], skill, posed["fingerprint"], reply["verdict"]["right"]))
        return True

    def stored(self, server: Any) -> set[tuple[str, str, str, bool]]:
        exported = patiently(lambda: self._export(server))
        return {(it["person"], it["skill"], it["fingerprint"], it["right"]) for it in exported}

    def _export(self, server: Any) -> Any:
        answer = server.http.get(f"{self.path}/answers.json", headers=self.lead)
        assert answer.status_code == 200
        return answer.json()["homework"]["answers"]


def kill_while_students_answer(folder: Path, students: int, kills: int) -> Crowd:
    with process(folder) as server:
        crowd = Crowd(server, students)
    for _ in range(kills):
        with process(folder) as server:
            assert crowd.acknowledged <= crowd.stored(server)
            asyncio.run(crowd.answer_until_killed(server, 2 * students))
    with process(folder) as server:
        assert crowd.acknowledged <= crowd.stored(server)
    return crowd


@pytest.mark.ci
def test_no_acknowledged_answer_is_lost_when_the_server_is_killed(tmp_path: Path) -> None:
    assert len(kill_while_students_answer(tmp_path, students=20, kills=1).acknowledged) >= 40


@pytest.mark.ci
def test_homework_moves_to_postgresql_and_any_server_answers_for_it(
    tmp_path: Path, postgresql: Postgresql
) -> None:
    file, database = str(tmp_path / "q.db"), postgresql.new_database()
    with serving(database=file, live=False) as first:
        homework = Homework(first)
        ada = homework.student()
        ada.answer()
        posed = ada.question()
    subprocess.run([sys.executable, "-m", "app", "move", file, database], cwd=ROOT, check=True)
    with servers(database) as (here, there):
        homework.teacher.http.base_url = here.address
        room = homework.get("answers.json").json()["room"]
        ada.browser.http.base_url, ada.holder, homework.served = there.address, here, here
        assert ada.question() == posed
        ada.answer()
        homework.student("Bob", at=there).answer()
        assert not there.classes.sessions
        fall_asleep(here, room)
        patiently(lambda: ada.get(""))
        ada.holder = there
        assert ada.complete() == 3
        students = homework.get().json()["students"]
        assert [it["progress"][ELECT]["answered"] for it in students] == [5, 1]


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        done = kill_while_students_answer(Path(scratch), int(sys.argv[1]), int(sys.argv[2]))
    print(f"All {len(done.acknowledged):,} acknowledged answers were stored.")
