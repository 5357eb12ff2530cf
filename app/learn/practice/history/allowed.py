"""What may these reads return, or which models allow this history?"""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache, partial
from itertools import combinations

from msgspec.structs import replace

from app.learn.practice.dice import Dice
from app.learn.practice.frames import Finding, Frame, Pictured
from app.learn.practice.history import runs
from app.learn.practice.history.explaining import order_text, why_forbidden, why_not
from app.learn.practice.history.form import FORM
from app.learn.practice.history.frames import MARKERS, bar_id, frames_of
from app.learn.practice.history.models import (
    ALL_MODELS,
    MODELS,
    ORDERS,
    Before,
    History,
    Model,
    Operation,
    Value,
    Witness,
    fixed_order,
    formula_of,
    in_order,
    last_to_begin_wins,
    ordered,
    real_time,
    shown,
    witnesses,
)
from app.learn.practice.history.reading import format_given, notation, read
from app.learn.practice.kind import Example, Kind, Solution, TooLarge, WrongRule
from app.learn.practice.question import Bar, Bars, Field, Lane, Option, Question, Response
from app.learn.practice.text import Text, plain, say

Found = dict[Model, list[Witness]]
Step = tuple[Text, list[int], list[Example]]
"""A step of the solution, the operations that it marks, and the runs that show it."""


def draw_bars(dice: Dice) -> list[tuple[int, int, int]]:
    """Return two bars for each of three clients, roughly from early to late. Starts are even and ends are
    odd, so that no two bars just touch."""
    bars = []
    for client in (1, 2, 3):
        start = dice.between(0, 4)
        end = start + dice.between(3, 5)
        later = end + dice.between(0, 1)
        bars += [
            (client, 2 * start, 2 * end - 1),
            (client, 2 * later, 2 * min(13, later + dice.between(3, 5)) - 1),
        ]
    return sorted(bars, key=lambda bar: bar[1] + dice.between(0, 16))


def draw_history(dice: Dice, difficulty: int) -> History:
    """Draw three writes, and reads. Difficulty 1 has two open reads, and 2 adds a read whose result is known.
    Difficulty 3 asks about all models, for one read or for a complete history."""
    written = dice.sample(range(1, 10), 3)
    open_reads = 2 if difficulty < 3 else dice.choice((0, 1, 1, 1, 1))
    known = [dice.choice(written) for _ in range(min(3, difficulty + 1) - open_reads)]
    values = [*written, *dice.shuffled([*known, *[None] * open_reads])]
    operations = [
        Operation(client, "write" if at < len(written) else "read", "x", value, start, end)
        for at, ((client, start, end), value) in enumerate(zip(draw_bars(dice), values, strict=False))
    ]
    operations.sort(key=lambda operation: (operation.client, operation.start))
    return History(tuple(operations), {}, MODELS if difficulty == 3 else ("linearizable",))


def draw(dice: Dice, difficulty: int) -> History:
    """Draw until the known results are linearizable, and the open reads cannot all return every write."""
    while True:
        history = draw_history(dice, difficulty)
        listed = witnesses(history, "linearizable")
        if not history.open_reads or any(
            0 < len({it.values[at] for it in listed}) < 3 for at in history.open_reads
        ):
            return history


@lru_cache(maxsize=4)
def search(history: History) -> Found:
    """Return the witnesses for each model, or nothing if a search is incomplete. Posing, solving and each
    wrong rule need the same ones."""
    try:
        return {model: witnesses(history, model) for model in history.models}
    except TooLarge:
        return {}


def candidates(history: History, at: int, found: Found) -> list[Value]:
    """Return the values that are offered for an open read."""
    key = history.operations[at].key
    writes = [it for it in history.operations if it.op != "read" and it.key == key]
    constants = [it.value for it in writes if it.value is not None and not formula_of(history, it)]
    computed = [witness.values[at] for listed in found.values() for witness in listed]
    return in_order([history.first(key), *constants, *computed])


def marker(history: History, at: int) -> str:
    return MARKERS[history.open_reads.index(at)]


def picture(history: History) -> Bars:
    """Bars are drawn at the ranks of their times if these are far apart, which keeps every overlap."""
    times = sorted({time for operation in history.operations for time in (operation.start, operation.end)})
    place = {time: time if times[-1] <= 40 else rank for rank, time in enumerate(times)}
    lanes: dict[int, list[Bar]] = {}
    for at, it in sorted(enumerate(history.operations), key=lambda pair: (pair[1].client, pair[1].start)):
        text = notation(it, f"→{marker(history, at)}" if it.value is None else None)
        color = 1 if not it.returns else 2 if it.value is None else 3
        value = marker(history, at) if it.value is None else shown(it.value)
        said = say(
            f"history.said.{'open' if it.value is None and it.op == 'read' else it.op}",
            key=it.key,
            value=value,
        )
        lanes.setdefault(it.client, []).append(
            Bar(plain(text), place[it.start], place[it.end], bar_id(at), color, said)
        )
    first = [f"{key} = {shown(history.first(key))}" for key in sorted({it.key for it in history.operations})]
    notations = ".queues" if history.queues else ".appends" if history.appended else ""
    return Bars(
        [Lane(plain(f"c{client}"), bars) for client, bars in lanes.items()],
        say(f"history.caption{notations}", first=first),
    )


def pose(history: History) -> Question:
    if not history.open_reads:
        is_single = len(history.models) == 1
        options = [Option(it, say(f"history.{it}{'.single' * is_single}")) for it in ("allows", "forbids")]
        fields = [Field(model, say(f"history.model.{model}"), options) for model in history.models]
        prompt = say(f"history.prompt.{history.models[0] if is_single else 'models'}")
        return Question(prompt, [picture(history)], fields)
    found = search(history)
    fields = [
        Field(
            f"{model}-{at + 1}",
            say("history.field", model=say(f"history.model.{model}"), read=marker(history, at)),
            [Option(str(value), plain(shown(value))) for value in candidates(history, at, found)],
            multiple=True,
        )
        for model in history.models
        for at in history.open_reads
    ]
    return Question(say("history.prompt.values"), [picture(history)], fields)


def answer_of(history: History, found: Found) -> dict[Model, bool | list[list[Value]]]:
    """For each model, the values of each open read; without open reads, whether it allows the history."""
    return {
        model: [in_order(witness.values[at] for witness in listed) for at in history.open_reads]
        or bool(listed)
        for model, listed in found.items()
    }


def response_of(history: History, found: Found) -> Response:
    response: Response = {}
    for model, answer in answer_of(history, found).items():
        if isinstance(answer, bool):
            response[model] = ["allows" if answer else "forbids"]
        else:
            response |= {
                f"{model}-{at + 1}": [*map(str, it)]
                for at, it in zip(history.open_reads, answer, strict=True)
            }
    return response


def played(history: History, witness: Witness, keep_times: bool, finding: Finding | None = None) -> Pictured:
    frames = frames_of(history, picture(history), witness, keep_times, finding)
    return Pictured(runs.run(history, witness, keep_times), frames)


def example(history: History, model: Model, witness: Witness, label: Text) -> list[Example]:
    """Return the run for a witness. A single copy gives only one order for all, and has no appends."""
    return (
        []
        if model not in ORDERS or history.appended
        else [Example(label, partial(played, history, witness, model == "linearizable"))]
    )


def judge_history(history: History, model: Model, listed: list[Witness]) -> Step:
    name = say(f"history.model.{model}")
    if listed:
        step = say("history.why.allows", model=name, order=order_text(history, listed[0]))
        return step, [], example(history, model, listed[0], name)
    return *why_forbidden(history, model), []


def judge_value(history: History, model: Model, listed: list[Witness], at: int, value: Value) -> Step:
    result = plain(f"{marker(history, at)} = {shown(value)}")
    if len(history.models) > 1:
        result = say("history.under", result=result, model=say(f"history.model.{model}"))
    if witness := next((it for it in listed if it.values[at] == value), None):
        step = say("history.why.can", result=result, order=order_text(history, witness))
        return step, [], example(history, model, witness, result)
    reason, marks = why_not(history, model, at, value)
    return say("history.why.cannot", result=result, reason=reason), marks, []


def findings(history: History, found: Found) -> list[Step]:
    """Go from the strongest model to the weakest, which allows all that a stronger one does."""
    told: list[Step] = []
    settled: set[tuple[int, Value]] = set()
    for model in (model for model in ALL_MODELS if model in found):
        told.append((say(f"history.why.{model}"), [], []))
        if not history.open_reads or not found[model]:
            told.append(judge_history(history, model, found[model]))
            continue
        asked = [(at, value) for at in history.open_reads for value in candidates(history, at, found)]
        told += [judge_value(history, model, found[model], *pair) for pair in asked if pair not in settled]
        settled |= {(at, witness.values[at]) for at in history.open_reads for witness in found[model]}
    return told


def solve(history: History) -> Solution:
    if not (found := search(history)):
        return Solution(None, {}, [say("history.undecided")])
    told = findings(history, found)
    marks = sorted({bar_id(at) for _, operations, _ in told for at in operations})
    examples = [it for _, _, listed in told for it in listed]
    steps = [step for step, _, _ in told]
    return Solution(answer_of(history, found), response_of(history, found), steps, marks, None, examples)


def respond(before: Before, history: History) -> Response | None:
    """Answer like somebody who takes `before` for the order that linearizability demands."""
    if "linearizable" not in history.models or history.appended:
        return None
    believed = ordered(history, before)
    if history.open_reads and not believed:
        return None  # The known results contradict the rule, so its holder cannot answer by it.
    return response_of(history, search(history) | {"linearizable": believed})


def _matters(history: History, order: Sequence[int], pair: tuple[int, int]) -> tuple[bool, bool]:
    """Return whether a read would see another write with the pair's second operation before its first,
    whichever of them moves, and whether it would if one of them does."""

    def sources(order: Sequence[int]) -> dict[int, int | None]:
        last: dict[str, int] = {}
        found = {}
        for at in order:
            if (it := history.operations[at]).returns:
                found[at] = last.get(it.key)
            else:
                last[it.key] = at
        return found

    first, second = pair
    start, end = map(order.index, pair)
    between = order[start + 1 : end]
    moves = ([second, first, *between], [*between, second, first])
    changes = [sources([*order[:start], *it, *order[end + 1 :]]) != sources(order) for it in moves]
    return all(changes), any(changes)


def swapped(history: History, before: Before, witness: Witness, read: int | None) -> tuple[int, int]:
    """Return two operations that take effect in an order which `before` excludes, and that explain the
    read: at best a write that would have overwritten the read's value, and the write of that value."""
    (order,), operations = witness.orders, history.operations
    pairs = [(a, b) for a, b in combinations(order, 2) if before(operations[b], operations[a])]
    if read is None:
        return max(pairs, key=partial(_matters, history, order))
    earlier = [at for at in order[: order.index(read)] if operations[at].key == operations[read].key]
    writes = [at for at in earlier if operations[at].op == "write"]
    source = writes[-1] if writes else None

    def explains(pair: tuple[int, int]) -> tuple[bool, ...]:
        first, second = pair
        overwrites = first in writes and second == source and before(operations[first], operations[read])
        is_early = first == read and operations[second].op == "write"
        return overwrites, pair == (source, read) or is_early, source in pair

    return max(pairs, key=explains)


def refutation(model: Model, before: Before, history: History) -> Pictured:
    """Show an order that the rule allows, and then let a single copy give a result that it excludes."""
    believed, right = ordered(history, before), witnesses(history, model)
    known = {(at, it.values[at]) for it in believed for at in history.open_reads}
    excluded = [(it, at) for it in right for at in history.open_reads if (at, it.values[at]) not in known]

    def swaps_writes(choice: tuple[Witness, int]) -> bool:
        return all(history.operations[at].op == "write" for at in swapped(history, before, *choice))

    witness, read = max(excluded, key=swaps_writes) if excluded else (right[0], None)
    pair = swapped(history, before, witness, read)
    run = played(history, witness, model == "linearizable", _finding(history, model, witness, read, pair))
    asked, start, *rest = run.frames
    bars = {bar.id: bar.text for lane in picture(history).lanes for bar in lane.bars}
    first, second = (bars[bar_id(at)] for at in pair)
    start = replace(start, setting=say(f"history.setting.{model}", first=first, second=second))
    return Pictured(run.config, [asked, *_assumed(history, believed, witness), start, *rest])


def _assumed(history: History, believed: list[Witness], witness: Witness) -> list[Frame]:
    """Return the whole order that a wrong rule allows and that is most like the witness, if it allows any."""
    if not believed:
        return []
    nearest = max(believed, key=lambda it: len(it.values.items() & witness.values.items()))
    last = frames_of(history, picture(history), nearest, True, None)[-1]
    return [replace(last, words=say("history.run.assumed"), setting=say("history.setting.assumed"))]


def _finding(
    history: History, model: Model, witness: Witness, read: int | None, pair: tuple[int, int]
) -> Finding:
    if read is None:
        found = "order" if model == "linearizable" else model
        return Finding(say(f"history.found.{found}"), [*map(bar_id, pair)], say("history.claim.order"))
    result = {"read": marker(history, read), "value": witness.values[read]}
    marks = [bar_id(at) for at in sorted({*pair, read})]
    return Finding(say("history.found.read", **result), marks, say("history.claim.read", **result))


def models_alike(history: History) -> Response | None:
    """Give every model the answer of the strongest."""
    found = search(history)
    if len(found) < 2 or not {"linearizable", "sequential"} <= found.keys():
        return None
    strongest = found["linearizable"]
    if response_of(history, {"sequential": strongest}) == response_of(
        history, {"sequential": found["sequential"]}
    ):
        return None  # Only a sequential order has a run.
    return (
        response_of(history, dict.fromkeys(found, strongest)) if strongest or not history.open_reads else None
    )


def wrong_rule(name: str, before: Before, lesson: str) -> WrongRule[History]:
    return WrongRule(name, partial(respond, before), partial(refutation, "linearizable", before), lesson)


KIND = Kind(
    name="history",
    topic="quorum",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        wrong_rule("last-to-begin", last_to_begin_wins, "consistency-models#inversion"),
        wrong_rule("fixed-order", fixed_order, "consistency-models#writing"),
        WrongRule(
            "models-alike",
            models_alike,
            partial(refutation, "sequential", real_time),
            "consistency-models#sequential",
        ).added(2, difficulty=3),
    ),
    read=read,
    form=FORM,
    format=format_given,
    example="c1: W(x)1 0-4\nc2: R(x)1 1-2, R(x)0 5-8\nmodels: linearizable sequential",
    lessons=("consistency-models", "four-reads", "own-writes"),
    searches=True,
)
