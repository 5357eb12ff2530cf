"""Can the acceptors be in this state, and is a value chosen? ("Paxos Made Simple", section 2.2)"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from msgspec import Struct

from app.learn.practice.dice import Dice
from app.learn.practice.frames import Run
from app.learn.practice.kind import Kind, Solution, TooLarge, WrongRule
from app.learn.practice.paxos import acceptors, runs
from app.learn.practice.paxos.acceptors import Accepted, Promised, Proposal, names_of
from app.learn.practice.paxos.form import POSSIBLE
from app.learn.practice.paxos.histories import Round, Stuck, find_history
from app.learn.practice.paxos.story import STORY
from app.learn.practice.question import Cards, Field, Option, Question, Response
from app.learn.practice.reading import convert
from app.learn.practice.text import Text, say
from app.sim.config import MAX_NODES
from app.sim.errors import Refused

IMPOSSIBLE: Response = {"state": ["impossible"]}


class Given(Struct, frozen=True, omit_defaults=True, forbid_unknown_fields=True):
    accepted: Accepted
    promised: Promised = ()
    """Only in questions that people bring."""

    @property
    def need(self) -> int:
        return len(self.accepted) // 2 + 1

    @property
    def proposals(self) -> list[Proposal]:
        return [it for it in self.accepted if it]

    @property
    def chosen(self) -> Proposal | None:
        """The proposal that a majority holds. Otherwise some history of this state has chosen nothing,
        unless promises rule it out."""
        return next((it for it, count in Counter(self.proposals).items() if count >= self.need), None)

    def holders(self, ballot: int) -> list[str]:
        return names_of(place for place, it in enumerate(self.accepted) if it and it[0] == ballot)


def _possible(chosen: str | None) -> Response:
    return {"state": [f"chosen:{chosen}" if chosen else "open"]}


def _is_possible(given: Given) -> bool:
    return not acceptors.two_values(given.accepted) and not isinstance(
        find_history(given.accepted, given.promised), Stuck
    )


def right_response(given: Given) -> Response:
    """Return the key of a state without promises, and without its explanation."""
    return any_value(given) if _is_possible(given) else IMPOSSIBLE


def one_value(given: Given) -> Response | None:
    return IMPOSSIBLE if len({value for _, value in given.proposals}) > 1 else None


def any_ballots(given: Given) -> Response | None:
    counts = Counter(value for _, value in given.proposals)
    value = next((value for value, count in counts.items() if count >= given.need), None)
    return _possible(value) if value and _is_possible(given) else None


def nothing_else_accepted(given: Given) -> Response | None:
    chosen = given.chosen
    return IMPOSSIBLE if chosen and any(value != chosen[1] for _, value in given.proposals) else None


def any_value(given: Given) -> Response:
    """Each ballot has one value, but a proposer is free to choose it."""
    return IMPOSSIBLE if acceptors.two_values(given.accepted) else _possible(given.chosen and given.chosen[1])


def draw(dice: Dice, difficulty: int) -> Given:
    count = 3 if difficulty == 1 else 5 if difficulty == 3 else dice.choice((3, 5))
    values = dice.sample("xyz", dice.between(2, 2 + (difficulty > 1)))
    proposals = [(ballot, dice.choice(values)) for ballot in dice.sample(range(1, 8), dice.between(2, count))]
    accepted = [
        *proposals,
        *(None if dice.chance(0.2) else proposals[0] for _ in range(count - len(proposals))),
    ]
    return Given(tuple(dice.shuffled(accepted)))


def pose(given: Given) -> Question:
    values = sorted({value for _, value in given.proposals})
    options = [
        Option("impossible", say("paxos-possible.option.impossible")),
        Option("open", say("paxos-possible.option.open")),
        *(Option(f"chosen:{value}", say("paxos-possible.option.chosen", value=value)) for value in values),
    ]
    picture = Cards(acceptors.cards_of(given.accepted, given.promised), say("paxos-possible.caption"))
    field = Field("state", say("paxos-possible.field"), options)
    return Question(say("paxos-possible.prompt"), [picture], [field], _state(given).board)


def _state(given: Given) -> runs.State:
    return runs.State(given.accepted, given.promised)


def solve(given: Given) -> Solution:
    if clash := acceptors.two_values(given.accepted):
        names = names_of(clash)
        return Solution(False, IMPOSSIBLE, [say("paxos-possible.two-values", acceptors=names)], names)
    try:
        history = find_history(given.accepted, given.promised)
    except TooLarge:
        return Solution(None, {}, [say("paxos-possible.undecided")])
    if isinstance(history, Stuck):
        return _impossible(given, history)
    chosen = next((it for it in history if len(it.accepting) >= given.need), None)
    chosen = next((it for it in history if (it.ballot, it.value) == given.chosen), chosen)
    steps = [say("paxos-possible.history")] if history else []
    steps += [*(_describe(given, it, history[:at]) for at, it in enumerate(history)), _choice(given, chosen)]
    steps += [say("paxos-possible.promises.raised")] if given.promised else []
    run = (
        partial(runs.proof, _state(given), history)
        if 0 < len(history) <= MAX_NODES - len(given.accepted)
        else None
    )
    holders = given.holders(chosen.ballot) if chosen else ()
    return Solution(True, _possible(chosen.value if chosen else None), steps, holders, run)


def _describe(given: Given, it: Round, earlier: Sequence[Round]) -> Text:
    is_bound = any({*before.accepting} & {*it.quorum} for before in earlier)
    reason = say(f"paxos-possible.round.{'bound' if is_bound else 'free'}", value=it.value)
    key = "paxos-possible.round" + ("" if given.holders(it.ballot) else ".overwritten")
    return say(
        key, ballot=it.ballot, reason=reason, quorum=names_of(it.quorum), acceptors=names_of(it.accepting)
    )


def _choice(given: Given, chosen: Round | None) -> Text:
    if chosen is None:
        return say("paxos-possible.open", need=given.need)
    key = "paxos-possible.chosen" if given.chosen else "paxos-possible.promises.chosen"
    return say(key, ballot=chosen.ballot, value=chosen.value, acceptors=names_of(sorted(chosen.accepting)))


def _impossible(given: Given, stuck: Stuck) -> Solution:
    earlier = names_of(place for place, it in enumerate(given.accepted) if it and it[0] < stuck.ballot)
    steps = [
        say("paxos-possible.adopts", ballot=stuck.ballot, need=given.need),
        say("paxos-possible.stuck", ballot=stuck.ballot, value=stuck.value, acceptors=earlier),
    ]
    if given.promised:
        steps[1] = say("paxos-possible.promises.stuck", ballot=stuck.ballot, value=stuck.value)
    return Solution(False, IMPOSSIBLE, steps, earlier + given.holders(stuck.ballot))


def _run(refutation: Callable[[runs.State], Run]) -> Callable[[Given], Run]:
    return lambda given: refutation(_state(given))


def read(data: Any) -> Given:
    acceptors.check_accepted(data, "accepted")
    given = convert(data, Given)
    if len(given.promised) not in (0, len(given.accepted)):
        raise Refused("practice-acceptors", field="promised", most=acceptors.MAX_ACCEPTORS)
    for place, (promise, it) in enumerate(zip(given.promised, given.accepted, strict=False)):
        least = it[0] if it else 0
        if promise is not None and not least <= promise <= acceptors.MAX_BALLOT:
            name = acceptors.name_of(place)
            raise Refused("practice-promise", acceptor=name, least=least, most=acceptors.MAX_BALLOT)
    return given


KIND = Kind(
    name="paxos-possible",
    topic="paxos",
    draw=draw,
    pose=pose,
    solve=solve,
    rules=(
        WrongRule(
            "any-ballots",
            any_ballots,
            _run(runs.choose_another),
            "paxos-safe#not-chosen",
        ),
        WrongRule(
            "nothing-else",
            nothing_else_accepted,
            _run(runs.accept_after_choice),
            "paxos-safe#latecomer",
        ),
        WrongRule("any-value", any_value, _run(runs.choose_twice), "paxos-safe#rule"),
        WrongRule(
            "one-value",
            one_value,
            _run(runs.accept_different),
            "paxos-safe#blue",
            since=2,
            drawn_where=lambda given: not given.chosen,
        ),
    ),
    read=read,
    form=POSSIBLE,
    format=lambda given: acceptors.format_accepted(given.accepted, given.promised),
    example="acceptors: A, B, C\nprepare(1) to A, B\naccept(1, x) to A\n"
    "prepare(2) to B, C\naccept(2, y) to B, C",
    lessons=("paxos-safe",),
    searches=True,
).with_variant(STORY)
