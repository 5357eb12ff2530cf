"""Plays a run on a program's own listings: each call gets its place in the order, and its result."""

from __future__ import annotations

from msgspec.structs import replace

from app.learn.practice.frames import Finding, Frame
from app.learn.practice.question import Line, Listings, Picture
from app.learn.practice.text import Text, plain, say
from app.learn.practice.zookeeper.model import READS, WRITES, Outcome, Program, Schedule, Variant
from app.learn.practice.zookeeper.reading import call_text


def line_id(at: int) -> str:
    return f"call-{at + 1}"


def result_of(program: Program, outcome: Outcome, at: int) -> Text:
    result = outcome.results[at]
    return say(f"zookeeper-program.{result}") if program.calls[at].verb == "exists" else plain(result or '""')


def stale_reads(program: Program, schedule: Schedule) -> list[int]:
    """Return the reads whose servers have not applied all earlier writes."""
    found, written = [], 0
    for at, applied in schedule:
        if program.calls[at].verb in READS and applied < written:
            found.append(at)
        written += program.calls[at].verb in WRITES
    return found


def finding_of(variant: Variant, program: Program, schedule: Schedule) -> Finding:
    calls = enumerate(program.calls)
    if variant == "fresh-reads":
        about = stale_reads(program, schedule)
    elif variant == "watch-stays":
        about = [at for at, call in calls if call.watch]
    else:
        order = [at for at, _ in schedule]
        left = next(at for at in order if program.calls[at].verb == "disconnect")
        about = order[order.index(left) :]
    return Finding(say(f"zookeeper-program.found.{variant}"), [*map(line_id, about)])


def _with_lines(asked: list[Listings], done: dict[str, Line]) -> list[Picture]:
    return [
        replace(
            picture,
            listings=[replace(it, lines=[done.get(x.id, x) for x in it.lines]) for it in picture.listings],
        )
        for picture in asked
    ]


def frames_of(
    program: Program, asked: list[Listings], outcome: Outcome, schedule: Schedule, last: Frame
) -> list[Frame]:
    """`last` has the closing words and the finding."""
    frames, stale = [Frame(pictures=[*asked])], stale_reads(program, schedule)
    done: dict[str, Line] = {}
    for number, (at, _) in enumerate(schedule, start=1):
        call, result = program.calls[at], result_of(program, outcome, at)
        has_result = call.verb in READS or outcome.results[at] != "ok"
        words = {"client": f"c{call.client}", "server": f"n{call.client}", "call": call_text(call)}
        text = say("zookeeper-program.answered", result=result, **words)
        done[line_id(at)] = Line(text if has_result else plain(call_text(call)), line_id(at), number)
        key = "stale" if at in stale else "result" if has_result else "call"
        caption = say(f"zookeeper-program.run.{key}", result=result, **words)
        frames.append(Frame(words=caption, pictures=_with_lines(asked, done)))
    return [*frames, replace(last, pictures=_with_lines(asked, done))]
