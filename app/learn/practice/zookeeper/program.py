"""Two or three clients make these calls. Which results and watch events are possible?"""

from __future__ import annotations

from contextlib import suppress
from functools import partial
from itertools import groupby, islice, product

from msgspec.structs import replace

from app.learn.practice.dice import Dice
from app.learn.practice.frames import Pictured
from app.learn.practice.kind import Example, Kind, Solution, TooLarge, WrongRule
from app.learn.practice.question import Field, Line, Listing, Listings, Option, Question, Response
from app.learn.practice.text import Text, plain, say
from app.learn.practice.zookeeper import runs
from app.learn.practice.zookeeper.drawing import draw_program
from app.learn.practice.zookeeper.form import FORM
from app.learn.practice.zookeeper.frames import (
    caught_up,
    frames_of,
    line_id,
    refuting,
    result_of,
    stale_reads,
    with_events,
)
from app.learn.practice.zookeeper.model import READS, Outcome, Program, Schedule, Variant, outcomes
from app.learn.practice.zookeeper.reading import call_text, format_given, read
from app.learn.practice.zookeeper.servers import Replay

MIN_OPTIONS, MAX_OPTIONS = 4, 6
"""Of a generated question. One that somebody brings lists all possible outcomes, up to MAX_OUTCOMES."""
MAX_OUTCOMES = 64
MARKERS = "ABCDEFGHIJKL"
WRONG: tuple[Variant, ...] = ("fresh-reads", "watch-stays", "ephemeral-ends")
WEAKER: tuple[Variant, ...] = (
    "watch-stays",
    "ephemeral-ends",
    "sync-ignored",
    "own-write-missed",
    "goes-back",
)
"""An impossible outcome is explained by the first of these variants that has it."""


def variant_outcomes(program: Program, variant: Variant) -> set[Outcome]:
    """Return the outcomes under other rules; none where these have too many states."""
    verbs = {call.verb for call in program.calls}
    applies = {"watch-stays": bool(program.watchers), "ephemeral-ends": "disconnect" in verbs}
    with suppress(TooLarge):
        return set(outcomes(program, variant if applies.get(variant, True) else "real"))
    return set()


def offered(program: Program) -> list[Outcome]:
    """Return the possible outcomes, those of wrong rules, and as distractors other combinations of their
    results. Raises TooLarge."""
    found = set(outcomes(program))
    if len(found) > MAX_OUTCOMES:
        raise TooLarge
    for variant in (*WRONG, *WEAKER[2:]):
        more = sorted(variant_outcomes(program, variant) - found)
        found.update(more[: MAX_OUTCOMES if variant in WRONG else max(0, MAX_OPTIONS - len(found))])
    results = [{it.results[at] for it in found} for at in range(len(program.calls))]
    for at, call in enumerate(program.calls):
        results[at] |= {"yes", "no"} if call.verb == "exists" and not program.is_refused(at) else set()
    events = [sorted({(), *(it.events[at] for it in found)}) for at in range(program.clients)]
    others = (
        Outcome(*pair)
        for pair in product(islice(product(*map(sorted, results)), MAX_OUTCOMES), product(*events))
    )
    return sorted(
        [*found, *islice((it for it in others if it not in found), max(0, MAX_OPTIONS - len(found)))]
    )


def draw(dice: Dice, difficulty: int) -> Program:
    """Draw a program with a handful of options. That all of them are possible must stay rare."""
    while True:
        program = draw_program(dice, difficulty)
        count = len(offered(program))
        if MIN_OPTIONS <= count <= MAX_OPTIONS and (len(outcomes(program)) < count or dice.chance(0.25)):
            return program


def markers(program: Program, options: list[Outcome]) -> dict[int, str]:
    """Return a marker for each call whose result is asked for: reads, and writes that can fail."""
    calls = enumerate(program.calls)
    asked = [at for at, call in calls if call.verb in READS or any(it.results[at] != "ok" for it in options)]
    return dict(zip(asked, MARKERS, strict=False))


def label(program: Program, outcome: Outcome, marked: dict[int, str]) -> Text:
    parts = [
        say("zookeeper-program.result", marker=marker, result=result_of(program, outcome, at))
        for at, marker in marked.items()
    ]
    for client in program.watchers:
        events = list(outcome.events[client - 1])
        if len({call.path for call in program.calls if call.watch}) == 1:
            events = [event.split()[0] for event in events]
        parts.append(
            say(f"zookeeper-program.{'events' if events else 'no-event'}", client=f"c{client}", events=events)
        )
    if not parts:
        return say("zookeeper-program.all-succeed")
    return Text(" · ".join(part.en for part in parts), " · ".join(part.zh for part in parts))


def pictures(program: Program, marked: dict[int, str]) -> list[Listings]:
    """Draw one block of columns for each phase."""
    phases = [list(calls) for _, calls in groupby(enumerate(program.calls), key=lambda pair: pair[1].phase)]
    drawn = []
    for calls in phases:
        listings = [
            Listing(
                plain(f"c{client}"),
                [
                    Line(
                        plain(call_text(it) + (f" →\u00a0{marked[at]}" if at in marked else "")),
                        line_id(at),
                    )
                    for at, it in calls
                    if it.client == client
                ],
            )
            for client in sorted({call.client for _, call in calls})
        ]
        drawn.append(Listings(listings, None if calls is phases[-1] else say("zookeeper-program.then")))
    return drawn


def _expiry(program: Program) -> str:
    """Return the ending of the keys whose texts would otherwise say that no session times out."""
    return ".expiry" if any(it.verb == "expire" for it in program.calls) else ""


def pose(program: Program) -> Question:
    try:
        listed = offered(program)
    except TooLarge:
        listed = []
    marked = markers(program, listed)
    options = [Option(str(at + 1), label(program, it, marked)) for at, it in enumerate(listed)]
    fields = [Field("possible", say("zookeeper-program.field"), options, multiple=True)] if options else []
    znodes = [f"{path} = {data}" if data else path for path, data in program.znodes]
    prompt = say(
        f"zookeeper-program.{'prompt' if znodes else 'prompt-empty'}{_expiry(program)}", znodes=znodes
    )
    return Question(prompt, [*pictures(program, marked)], fields)


def respond(variant: Variant, program: Program) -> Response | None:
    found = variant_outcomes(program, variant)
    return (
        {"possible": [str(at + 1) for at, it in enumerate(offered(program)) if it in found]}
        if found
        else None
    )


def forbidden_by(program: Program, outcome: Outcome) -> tuple[str, list[int]]:
    """Return the guarantee that forbids an outcome, and the calls that it is about."""
    variant = next((it for it in WEAKER if outcome in variant_outcomes(program, it)), "order")
    if variant == "order" and any(it.results == outcome.results for it in outcomes(program)):
        variant = "watch-fires"
    readers = {call.client for call in program.calls if call.verb in READS}
    verbs = {
        "ephemeral-ends": ("disconnect",),
        "sync-ignored": ("sync",),
        "own-write-missed": ("create", "set", "delete"),
    }
    about = [
        at
        for at, call in enumerate(program.calls)
        if (call.watch if variant.startswith("watch") else call.verb in verbs.get(variant, READS))
        and (variant != "own-write-missed" or call.client in readers)
    ]
    return variant, about


def _call_by_call(program: Program, outcome: Outcome) -> Pictured:
    marked, schedule = markers(program, offered(program)), outcomes(program)[outcome]
    conclusion = say("zookeeper-program.run.end", outcome=label(program, outcome, marked))
    frames = frames_of(Replay(program, schedule), pictures(program, marked), outcome, conclusion)
    return Pictured(runs.run(program, outcome, schedule, conclusion), frames)


def run_of(program: Program, outcome: Outcome) -> Pictured:
    run = _call_by_call(program, outcome)
    return Pictured(run.config, with_events(program, run.frames))


def _order(program: Program, schedule: Schedule, marked: dict[int, str]) -> Text:
    """Name the calls in the order in which they take effect, and those that a lagging server answers."""
    stale = stale_reads(program, schedule)
    calls = [
        say("zookeeper-program.lagging", call=name) if at in stale else plain(name)
        for at, name in ((at, marked.get(at) or call_text(program.calls[at])) for at, _ in schedule)
    ]
    return Text(" → ".join(it.en for it in calls), " → ".join(it.zh for it in calls))


def solve(program: Program) -> Solution:
    try:
        listed = offered(program)
    except TooLarge:
        return Solution(None, {}, [say("zookeeper-program.undecided")])
    possible, fresh, marked = (
        outcomes(program),
        variant_outcomes(program, "fresh-reads"),
        markers(program, listed),
    )
    steps, marks, examples = [], set(), []
    for outcome in listed:
        text = label(program, outcome, marked)
        if outcome in possible:
            reason = "can" if outcome in fresh else "stale"
            examples.append(Example(text, partial(run_of, program, outcome)))
        else:
            reason, calls = forbidden_by(program, outcome)
            marks |= {line_id(at) for at in calls}
        step = say(f"zookeeper-program.why.{reason}", outcome=text)
        if outcome in possible:
            schedule = outcomes(program, "fresh-reads" if outcome in fresh else "real")[outcome]
            step = say("zookeeper-program.why.in-order", step=step, order=_order(program, schedule, marked))
        steps.append(step)
    if any(map(program.is_refused, range(len(program.calls)))):
        steps.append(say("zookeeper-program.why.expired"))
    steps.append(say(f"zookeeper-program.why.complete{_expiry(program)}"))
    answer = [{"results": list(it.results), "events": list(map(list, it.events))} for it in sorted(possible)]
    return Solution(answer, respond("real", program) or {}, steps, sorted(marks), None, examples)


def _without_sessions(program: Program) -> Program:
    """Return the program with ordinary znodes and without its ends of sessions, if a read can still be
    stale in it. Otherwise a missing znode would look as if it had ended with its session."""
    calls = [replace(it, ephemeral=False) for it in program.calls if it.verb not in ("disconnect", "close")]
    simple = replace(program, calls=tuple(calls))
    with suppress(TooLarge):
        if calls and set(outcomes(simple)) - set(outcomes(simple, "fresh-reads")) and offered(simple):
            return simple
    return program


def refutation(variant: Variant, asked: Program) -> Pictured:
    """Play an outcome that the rule excludes, or else one that has the same results with fewer events."""
    program = _without_sessions(asked) if variant == "fresh-reads" else asked
    possible, believed = outcomes(program), variant_outcomes(program, variant)
    invented = {outcome.results for outcome in believed.difference(possible)}

    def tells(it: Outcome) -> tuple[int, ...]:
        fires_again = variant == "watch-stays" and Replay(program, possible[it], variant).events != [
            *it.events
        ]
        # A server that lags would apply both changes at once, as if they had shared one event.
        # It would also miss an ephemeral znode, as if that had ended.
        lag = len(stale_reads(program, possible[it])) if variant != "fresh-reads" else 0
        return fires_again, -lag, it not in believed, it.results in invented

    outcome = max(sorted(possible), key=tells)
    run = _call_by_call(program, outcome)
    frames = refuting(run.frames, variant, Replay(program, possible[outcome]), outcome, believed)
    if program != asked:
        frames[0] = replace(frames[0], words=say("zookeeper-program.run.simpler"))
    return Pictured(run.config, frames)


def lagging(variant: Variant, program: Program) -> Response | None:
    """Answer like somebody who lets a server lag where it cannot, if that gives other results."""
    return respond(variant, program) if _invented(variant, program) else None


def _invented(variant: Variant, program: Program) -> list[Outcome]:
    results = {it.results for it in outcomes(program)}
    return sorted(it for it in variant_outcomes(program, variant) if it.results not in results)


def catching_up(variant: Variant, program: Program) -> Pictured:
    """Play the outcome that is most like one which only the rule allows: it differs late, and little.
    Among those, the one in which a server lags longest leaves it the most to catch up with."""

    def differences(pair: tuple[Outcome, Outcome]) -> tuple[int, int, int]:
        calls = [at for at, result in enumerate(pair[0].results) if result != pair[1].results[at]]
        return len(calls), -calls[0], -len(stale_reads(program, possible[pair[0]]))

    possible = outcomes(program)
    outcome, believed = min(product(sorted(possible), _invented(variant, program)), key=differences)
    replay = Replay(program, possible[outcome], is_slow=True)
    asked = pictures(program, markers(program, offered(program)))
    return Pictured(run_of(program, outcome).config, caught_up(asked, variant, replay, outcome, believed))


def lagging_rule(variant: Variant, lesson: str) -> WrongRule[Program]:
    return WrongRule(variant, partial(lagging, variant), partial(catching_up, variant), lesson)


def wrong_rule(variant: Variant, lesson: str) -> WrongRule[Program]:
    return WrongRule(variant, partial(respond, variant), partial(refutation, variant), lesson)


KIND = Kind(
    name="zookeeper-program",
    topic="zookeeper",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        wrong_rule("fresh-reads", "zk-stale#stale"),
        wrong_rule("watch-stays", "zk-watches#twice"),
        wrong_rule("ephemeral-ends", "zk-sessions#client"),
        lagging_rule("sync-ignored", "zk-stale#sync").added(2),
        lagging_rule("own-write-missed", "zk-stale#own").added(2),
    ),
    read=read,
    form=FORM,
    format=format_given,
    example="/a = 0\nc1: get -w /a\nthen\nc2: set /a 1; set /a 2\nc1: get /a",
    lessons=("zk-stale", "zk-watches", "zk-sessions"),
    searches=True,
)
