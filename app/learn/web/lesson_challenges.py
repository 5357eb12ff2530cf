"""Verdicts on the challenges of lessons."""

import asyncio
from typing import Annotated, Any
from weakref import WeakKeyDictionary

from fastapi import APIRouter, Path, Query, Request

from app.jobs.queue import compute
from app.learn.lessons.moves import offered_moves, remark_on, until_remark
from app.learn.lessons.runner import Moment, UndisturbedRun, Verdict, Watch
from app.learn.lessons.shelf import Shelf
from app.learn.lessons.visitors_lessons import NAMED
from app.learn.tasks.challenge import judge
from app.learn.web.shelf import AShelf, Name, the_shelf
from app.rendering.language import language
from app.rooms.branch import Branch
from app.sim.errors import Refused
from app.sim.timeline import Timeline
from app.texts import Lang
from app.web.dependencies import AHub, Strict
from app.web.rooms import Journal

router = APIRouter(prefix="/api/lessons", tags=["lessons"])

SLICE = 0.02
"""Seconds of a processor for which a challenge is judged before rooms get their turn."""
MOST_SLICES = 20
"""Slices for one request; a page asks again."""
_watches: WeakKeyDictionary[Branch, dict[tuple[str, str, str], Watch]] = WeakKeyDictionary()
"""Who follows which branch, for which challenge; they end with the branch."""


class At(Strict):
    """The state after event `seq`, at `time`."""

    seq: int
    time: int


class BrokenLaw(Strict):
    """Event `seq` broke the law, and `data` fills the gaps of the law's sentence."""

    seq: int
    data: dict[str, Any]


class ChallengeResult(Strict):
    """`seq` and `time` say when the goal was true first, `given` how many commands there were so far,
    `problem` why reaching it does not count. `back` is there where it can no longer be reached: the last
    moment from which it can. `again` are the laws that the lesson had broken and that are broken again, by
    their ids. `refused` is true where the goal cannot be met at all, and a node has shown
    why. For a challenge with moves of its own, `moves` names those that are offered now, `remark` what is
    said of the attempt, and `coming` is the time at which it will be met without another command. `rest`
    is the picture of a win. If that is still to come, `coming` is its time. When the commands are used up in
    vain, `explained` is the time at which a remark will be true."""

    reached: bool
    seq: int
    time: int
    given: int
    problem: str
    back: At | None = None
    again: dict[str, BrokenLaw] | None = None
    refused: bool = False
    moves: list[str] | None = None
    remark: str = ""
    coming: int | None = None
    rest: At | None = None
    explained: int | None = None


@router.get("/{name}/steps/{step}/verdict")
async def verdict(
    request: Request,
    shelf: AShelf,
    hub: AHub,
    name: Name,
    step: Annotated[str, Path(max_length=40)],
    room: Annotated[str, Query(max_length=40)],
    branch: Annotated[str, Query(max_length=64)],
) -> ChallengeResult:
    """Judges whether a branch has met the step's challenge. `seq` and `time` say where the goal was true
    first, `given` how many commands were given by then, and `problem` why they do not count, or `""`. If the
    goal can no longer be met, `back` is the last moment from which it can. `again` says which laws that the
    lesson had broken are broken again, and how."""
    where = await hub.find(room)
    where.record.touch()
    where.demos.be_silent()  # nothing goes on by itself while that is asked
    found = where.tree.get(branch)
    if found is None:
        raise Refused("unknown-branch", branch=branch)
    return await judged(shelf, name, step, found, language(request))


async def judged(shelf: Shelf, name: str, step: str, branch: Branch, lang: Lang) -> ChallengeResult:
    """Judge a challenge by running the branch again, event by event. Raises Refused when the step has no
    challenge, or when the branch does not begin where it does."""
    run = await asyncio.to_thread(shelf.run, name)
    asked = run.lesson.step(step)
    if asked.challenge is None:
        raise Refused("no-challenge", name=step)
    watches = _watches.setdefault(branch, {})
    key = (name, run.lesson.version, step)
    watch = watches[key] if key in watches else watches.setdefault(key, Watch(run, asked))
    line = branch.timeline
    await follow_in_slices(watch, line)
    if watch.sim.seq == line.head:
        watch.wait(line.time)
    journal = [*line.journal]  # the room can go on while this waits
    offers = await _offers(watch) if asked.challenge.has_moves else {}
    result = challenge_result(watch.verdict(journal), lang, watch.way_back(journal, SLICE))
    return result.model_copy(update=offers)


async def _offers(watch: Watch) -> dict[str, Any]:
    """Return the fields that only a challenge with moves of its own has."""
    offers: dict[str, Any] = {"moves": offered_moves(watch), "remark": remark_on(watch)}
    if watch.rest:
        return offers | {"rest": At(seq=watch.rest.seq, time=watch.rest.time)}
    if not watch.commands_given:
        return offers
    offers["coming"] = await _time_of_goal(watch.undisturbed())
    is_spent = watch.commands_given == watch.challenge.most and not (watch.reached or offers["coming"])
    if is_spent and watch.challenge.remarks and not offers["remark"]:
        offers["explained"] = await _time_of_goal(until_remark(watch))
    return offers


async def _time_of_goal(ahead: UndisturbedRun) -> int | None:
    for _ in range(MOST_SLICES):
        if ahead.reaches_goal(SLICE) is not None:
            break
        await asyncio.sleep(0)
    return ahead.time if ahead.reaches_goal(0) else None


async def follow_in_slices(watch: Watch, line: Timeline) -> None:
    """Judge the branch up to its last event, or as far as one request may."""
    for _ in range(MOST_SLICES):
        watch.follow(line.journal, line.head, SLICE)
        if watch.sim.seq == line.head:
            return
        await asyncio.sleep(0)


async def replayed(request: Request, name: str, step: str, journal: Journal) -> ChallengeResult:
    """Judge a run on somebody's own device by running its journal again. Raises Refused as `judged` does, and
    also if the run does not reach the goal."""
    shelf = the_shelf(request)
    text = await shelf.visitors_lessons.text(name) if shelf.visitors_lessons and NAMED.fullmatch(name) else ""
    asked = (shelf.folder, name, step, journal.commands, journal.seq, text)
    found = await compute(request, judge, *asked, for_class=True)
    return challenge_result(found, language(request))


def challenge_result(verdict: Verdict, lang: Lang, back: Moment | None = None) -> ChallengeResult:
    met, problem = verdict.reached, verdict.problem
    return ChallengeResult(
        reached=met is not None and problem is None,
        seq=met.seq if met else 0,
        time=met.time if met else 0,
        given=verdict.given,
        problem=problem.message(lang) if problem else "",
        back=At(seq=back.seq, time=back.time) if back else None,
        again={law: BrokenLaw(seq=it.seq, data=it.data) for law, it in verdict.again.items()} or None,
        refused=verdict.refused,
    )
