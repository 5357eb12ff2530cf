"""What a challenge with moves of its own offers and remarks at a moment of an attempt."""

from __future__ import annotations

from app.learn.lessons.runner import PATIENCE, Run, Span, UndisturbedRun, Watch
from app.sim.config_parts import Step
from app.sim.evaluation import holds
from app.sim.grammar import parse
from app.sim.units import micros


def offered_moves(watch: Watch) -> list[str]:
    """Return the names of the buttons that are shown where the attempt stands."""
    moves = watch.challenge.moves.items()
    return [name for name, move in moves if move.if_ is None or _is_true(move.if_, watch)]


def remark_on(watch: Watch) -> str:
    """Return the name of the first remark that is true where the attempt stands, or ""."""
    return next((name for name, when in watch.challenge.remarks.items() if _is_true(when, watch)), "")


def until_remark(watch: Watch) -> UndisturbedRun:
    """Return how the attempt goes on without another command, until one of the remarks is true."""
    return UndisturbedRun(watch, lambda it, *state: any(holds(when, *state) for when in it.remarks.values()))


def _is_true(condition: str, watch: Watch) -> bool:
    return holds(condition, watch.sim.cluster, watch.counts)


def unoffered_command(run: Run, span: Span) -> str:
    """Play the solution press by press. Return its first command that no click, button or shell gives at
    that moment, or "" if there is none, or if the challenge has the whole room."""
    watch = Watch(run, span.step)
    challenge = watch.challenge
    if not challenge.has_moves:
        return ""
    verbs = [verb for verb in ("crash", "restart") if verb in (challenge.allow or [verb])]
    clicks = [[f"{verb} {name}"] for verb in verbs for name in challenge.click]
    prompts = tuple(f"tell {name} zk " for name in challenge.shell)
    for part in challenge.solution:
        _run_to(watch, part)
        left = part.do
        while left:
            presses = [challenge.moves[name].do for name in offered_moves(watch)] + clicks
            presses += [left[:1]] if left[0].startswith(prompts) else []
            press = max((it for it in presses if left[: len(it)] == it), key=len, default=[])
            if not press:
                return left[0]
            for text in press:
                watch.sim.execute(parse(text))
                watch.judge()
            left = left[len(press) :]
    return ""


def _run_to(watch: Watch, part: Step) -> None:
    """Run on to the moment at which this part of a solution is given."""
    until = watch.sim.now + (PATIENCE if part.when else micros(part.after or "0ms"))
    while not (part.when and _is_true(part.when, watch)) and watch.sim.step(until):
        watch.judge()
