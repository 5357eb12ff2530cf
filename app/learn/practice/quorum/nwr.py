"""With these N, W and R and these replicas down, what succeeds, and what can a read return?"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import Any, Literal

from msgspec import UNSET

from app.learn.practice.board import Board, spots, word
from app.learn.practice.dice import Dice
from app.learn.practice.frames import Staged, showing
from app.learn.practice.kind import Example, Kind, Solution, WrongRule
from app.learn.practice.question import Cell, Field, Option, Question, Response, Row, Rows
from app.learn.practice.quorum import rules
from app.learn.practice.quorum.boards import board_of, paint, paint_failed
from app.learn.practice.quorum.form import FORM
from app.learn.practice.quorum.rules import (
    MAX_OPERATIONS,
    MAX_REPLICAS,
    Operation,
    Results,
    Store,
    Witness,
    results,
    witnesses,
)
from app.learn.practice.quorum.sizes import SIZES
from app.learn.practice.reading import convert
from app.learn.practice.runs import Script
from app.learn.practice.text import Text, plain, say
from app.sim.errors import Refused

MAX_QUORUMS = 2000
"""Of one read, not counting those that are alike."""
Rule = Callable[[Store], Results]
SEQUENCES: dict[int, tuple[tuple[Literal["write", "read"], ...], ...]] = {
    1: (("write", "read", "read"),),
    2: (("write", "write", "read"), ("write", "read", "read")),
    3: (("write", "write", "read", "read"), ("write", "read", "write", "read", "read")),
}


def draw(dice: Dice, difficulty: int) -> Store:
    """R + W is N or N + 1. Each operation has about as many running replicas as it needs, and a read often
    has those of the write before it."""
    n = dice.between(3, 4 if difficulty == 1 else 5)
    w = dice.between(2, n - 1)
    r = n - w + dice.between(0, 1)
    operations: list[Operation] = []
    for verb in dice.choice(SEQUENCES[difficulty]):
        running = w + dice.choice((-1, -1, 0, 1)) if verb == "write" else r + dice.choice((-1, 0, 0, 0, 0, 1))
        replicas = dice.shuffled(range(1, n + 1))
        if verb == "read" and operations[-1].op == "write" and dice.chance(0.4):
            replicas.sort(key=operations[-1].down.__contains__)
        operations.append(Operation(verb, tuple(sorted(replicas[max(1, running) :]))))
    return Store(n, w, r, tuple(operations))


def names(replicas: Iterable[int]) -> list[str]:
    return [f"n{replica}" for replica in replicas]


def title(store: Store, at: int) -> Text:
    """Return an operation's name. Writes are named by their values, and reads by letters."""
    writes = len(store.writes_before(at))
    operation = store.operations[at]
    name = say(f"quorum.{operation.op}", value=writes + 1, letter="ABCDEFGH"[at - writes])
    return say("quorum.own-level", name=name, level=level_text(operation)) if operation.level else name


def level_text(operation: Operation) -> str:
    return f"{operation.op[0].upper()}={operation.level}" if operation.level else ""


def field(store: Store, at: int) -> Field:
    fails, name = Option("fails", say("quorum.fails")), title(store, at)
    if store.operations[at].op == "write":
        return Field(f"op-{at + 1}", name, [Option("succeeds", say("quorum.succeeds")), fails])
    values = [Option(str(value), plain(value)) for value in range(len(store.writes_before(at)) + 1)]
    label, subject = say("quorum.returns", read=name), say("quorum.subject", read=name)
    return Field(f"op-{at + 1}", label, [*values, fails], multiple=True, subject=subject)


def pose(store: Store) -> Question:
    rows = []
    for at, operation in enumerate(store.operations):
        color = 1 if operation.op == "write" else 3
        cells = [
            Cell("✕") if replica in operation.down else Cell(f"n{replica}", f"{at + 1}-n{replica}", color)
            for replica in sorted({*operation.down, *store.running(operation)})
        ]
        rows.append(Row(title(store, at), cells))
    fields = [field(store, at) for at in range(len(store.operations))]
    prompt = say("quorum.prompt", n=store.n, w=store.w, r=store.r)
    board = board_of(store, [row.label for row in rows])
    return Question(
        prompt,
        [Rows(rows, say("quorum.caption.sloppy" if store.sloppy else "quorum.caption"))],
        fields,
        board,
    )


def respond(rule: Rule, store: Store) -> Response:
    return {
        f"op-{at + 1}": ["fails"]
        if not result
        else ["succeeds"]
        if result is True
        else list(map(str, result))
        for at, result in enumerate(rule(store))
    }


def explain_count(store: Store, at: int) -> Text:
    operation = store.operations[at]
    outcome = "succeeds" if store.succeeds(operation) else "fails"
    running = names(store.running(operation))
    need = store.need(operation)
    params = {"name": title(store, at), "count": len(running), "running": running, "w": need, "r": need}
    if stand_ins := [it for it in store.running(operation) if it > store.n]:
        return say("quorum.why.stand-ins", **params, stand_ins=names(stand_ins))
    return say(f"quorum.why.{operation.op}-{outcome}", **params)


def explain_witness(name: Text, value: int, witness: Witness) -> Text:
    """Say where the write of this value and all later ones are, and who answers the read."""
    copies = [
        say("quorum.why.copies", value=number, replicas=names(replicas))
        for number, replicas in enumerate(witness.copies, start=1)
        if number >= value
    ]
    if not copies:
        return say("quorum.why.unwritten", name=name)
    where = Text("; ".join(it.en for it in copies), "；".join(it.zh for it in copies))
    return say("quorum.why.can", name=name, value=value, copies=where, quorum=names(witness.quorum))


def explain_sum(store: Store) -> Text:
    if not store.is_uniform:
        return say("quorum.why.sloppy" if store.sloppy else "quorum.why.levels", n=store.n)
    total = store.r + store.w
    return say(f"quorum.why.sum-{'above' if total > store.n else 'within'}", total=total, n=store.n)


def explain_values(store: Store, at: int) -> tuple[list[Text], list[str]]:
    """Say how the read gets each value or why it cannot, and mark the replicas that hide older values."""
    found, name = witnesses(store, at), title(store, at)
    writes = [position for position in range(at) if store.operations[position].op == "write"]
    running, oldest = store.running(store.operations[at]), min(found)
    steps = []
    for value in range(len(writes), oldest - 1, -1):
        if value in found:
            steps.append(explain_witness(name, value, found[value]))
        else:
            steps.append(say("quorum.why.out-of-reach", name=name, value=value))
    if not oldest:
        return steps, []
    shared = [it for it in store.running(store.operations[writes[oldest - 1]]) if it in running]
    steps.append(say("quorum.why.overlap", name=name, value=oldest, r=store.need(store.operations[at])))
    return steps, [f"{position + 1}-{it}" for position in (writes[oldest - 1], at) for it in names(shared)]


def solve(store: Store) -> Solution:
    answer = results(store)
    steps = [explain_sum(store)]
    marks: list[str] = []
    examples: list[Example] = []
    for at, result in enumerate(answer):
        if isinstance(result, bool) or not result:
            steps.append(explain_count(store, at))
            continue
        lines, cells = explain_values(store, at)
        steps, marks = steps + lines, marks + cells
        examples += [
            Example(say("quorum.example", name=title(store, at), value=value), partial(run, store, at, value))
            for value in result
        ]
    if store.is_uniform and not any(it.down for it in store.operations):
        steps.append(
            say(f"quorum.why.writes-{'meet' if 2 * store.w > store.n else 'miss'}", w=store.w, n=store.n)
        )
    if store.sloppy:  # The simulated store has a ring of its own, with other stand-ins.
        return Solution(answer, respond(results, store), steps, sorted(set(marks)))
    # Every read has its own examples. The whole sequence is played with the last read's oldest value.
    last = answer[-1]
    whole = partial(run, store, len(answer) - 1, last[0] if isinstance(last, list) and last else None)
    return Solution(answer, respond(results, store), steps, sorted(set(marks)), whole, examples)


# --- runs ---------------------------------------------------------------------------------------------------


def reached_by(store: Store, position: int, value: int | None) -> list[list[int]]:
    """Return the replicas that each operation must reach, so that the read at `position` returns `value`."""
    reached = [store.running(operation) for operation in store.operations[: position + 1]]
    if value is not None:
        quorum, copies = witnesses(store, position)[value]
        writes = [at for at in range(position) if store.operations[at].op == "write"]
        for at, replicas in [*zip(writes, copies, strict=True), (position, list(quorum))]:
            reached[at] = replicas
    return reached


def run(store: Store, position: int, value: int | None) -> Staged:
    """Run the operations up to this position. If that is a read which succeeds, it returns `value`."""
    options = {"n": store.n, "w": store.w, "r": store.r, "timeout": "60ms"}
    options |= {"versions": "last-write-wins", "readRepair": False}
    initial = {name: {"store": {"x": "0"}} for name in names(range(1, store.n + 1))}
    script = Script("quorum", nodes=store.n, options=options, initial=initial)
    down: tuple[int, ...] = ()
    for at, reached in enumerate(reached_by(store, position, value)):
        operation, number = store.operations[at], len(store.writes_before(at)) + 1
        faults = [f"restart n{replica}" for replica in down if replica not in operation.down]
        faults += [f"crash n{replica}" for replica in operation.down if replica not in down]
        down, writes = operation.down, operation.op == "write"
        message, request = ("StoreRequest", f"put x {number}") if writes else ("FetchRequest", "get x")
        lost = [
            f"{message} * -> n{replica}" for replica in store.running(operation) if replica not in reached
        ]
        script.after(
            "25ms" if at else "0ms",
            *faults,
            *(f"drop every {selector}" for selector in lost),
            *(
                []
                if store.is_uniform
                else [f"tell c1 levels {store.need(operation)} {store.need(operation)}"]
            ),
            f"request c1 {request} at n{reached[0]}",
            say=say("quorum.run.reaches", name=title(store, at), replicas=names(reached)),
        )
        caption = explain_count(store, at)
        if at == position and value is not None:
            caption = say("quorum.run.returns", name=title(store, at), value=value)
            script.expect(f"c1.answers[-1].result == '{value}'")
        script.when(f"c1.answered == {at + 1}", *(["heal"] if lost else []), say=caption)
        script.expect(f"c1.answers[{at}].outcome == '{'ok' if store.succeeds(operation) else 'failed'}'")
    setting = word("setting.quorums", n=store.n, w=store.w, r=store.r) if store.is_uniform else None
    return Staged(script.config(), partial(paint, store), setting=setting)


def answering(at: int, board: Board) -> list[str]:
    return spots(board, lambda key, cell: key == str(at + 1) and cell.lit)


def found_in(store: Store, at: int, value: int) -> Text:
    """Say what is remarkable in a read of this value."""
    writes, newest = store.writes_before(at), store.last_success(at)
    if value < newest:
        return word("found.stale", value=value, newest=newest)
    if value and not store.succeeds(writes[value - 1]):
        return word("found.failed-write")
    return word("found.older", value=value)


def failed_write_returns(store: Store, at: int, value: int, claim: Text) -> Staged:
    """Follow a failed write to the read that returns it, and mark the replicas that took part in both."""

    def marks(board: Board) -> list[str]:
        sources = [
            row.id for row in board.rows if (it := row.cells[str(at + 1)]).lit and it.text == str(value)
        ]
        return [f"{row}/{position + 1}" for row in sources for position in (store.position_of(value), at)]

    staged = replace(run(store, at, value), paint=partial(paint_failed, store, value))
    return showing(staged, word("found.failed-write"), marks, claim)


def refutation(rule: Rule, store: Store) -> Staged:
    """Let a read return a value that the rule excludes."""
    for at, (right, wrong) in enumerate(zip(results(store), rule(store), strict=True)):
        if isinstance(right, list) and isinstance(wrong, list) and right != wrong:
            value = min(set(right) - set(wrong), default=right[0])
            claim = word("claim.returns", values=wrong)
            if rule is rules.failed_write_vanishes:
                return failed_write_returns(store, at, value, claim)
            return showing(run(store, at, value), found_in(store, at, value), partial(answering, at), claim)
    raise Refused("practice-no-run", name=rule.__name__)


# --- questions from outside ---------------------------------------------------------------------------------


def read(data: Any) -> Store:
    store = convert(data, Store)
    if not 1 <= store.n <= MAX_REPLICAS or not 1 <= len(store.operations) <= MAX_OPERATIONS:
        raise Refused("practice-quorum-size", replicas=MAX_REPLICAS, operations=MAX_OPERATIONS)
    if not (1 <= store.w <= store.n and 1 <= store.r <= store.n):
        raise Refused("practice-quorum-level", n=store.n)
    for number, operation in enumerate(store.operations, start=1):
        if not all(1 <= replica <= store.n for replica in operation.down) or not store.running(operation):
            raise Refused("practice-quorum-down", number=number, n=store.n)
        if operation.level is not UNSET and not 1 <= operation.level <= store.n:
            raise Refused("practice-quorum-level", n=store.n, at=f"operations/{number - 1}/level")
        if operation.op == "read" and [
            *islice(rules.quorums(store, number - 1), MAX_QUORUMS, MAX_QUORUMS + 1)
        ]:
            raise Refused("practice-quorum-varied", number=number)
    return store


def format_given(store: Store) -> str:
    lines = [
        " ".join(filter(None, [it.op, level_text(it), *(["down", *names(it.down)] if it.down else [])]))
        for it in store.operations
    ]
    return "\n".join([f"N={store.n} W={store.w} R={store.r}{' sloppy' * store.sloppy}", *lines])


def wrong_rule(name: str, rule: Rule, lesson: str) -> WrongRule[Store]:
    def believed(store: Store) -> Response | None:
        return respond(rule, store) if store.is_uniform else None

    return WrongRule(name, believed, partial(refutation, rule), lesson)


KIND = Kind(
    name="quorum",
    topic="quorum",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        wrong_rule("sum-equals-n", rules.sum_equals_n, "pigeons#one"),
        wrong_rule("no-trace", rules.failed_write_vanishes, "did-it-happen#look"),
        wrong_rule("linearizable", rules.overlap_is_linearizable, "consistency-models#inversion"),
    ),
    read=read,
    form=FORM,
    format=format_given,
    example="N=3 W=2 R=2\nwrite down n3\nread down n1",
    lessons=("pigeons", "did-it-happen"),
).with_variant(SIZES)
