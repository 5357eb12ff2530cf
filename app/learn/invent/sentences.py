"""What is said of a step: clauses `build.say.KEY`, each read off the states before and after it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from app.learn.invent.actor import CLERKS, SERVERS, Answer, Ask, No, Order, Sold, TakeBack
from app.learn.invent.cards import COUNTS, NONE, PAXOS, Design
from app.learn.invent.run import Step
from app.learn.invent.scene import shown_number
from app.learn.shop.scene import Words, listed, name_of
from app.sim.errors import sentence
from app.texts import LANGS


class Clause(NamedTuple):
    key: str
    who: str = ""
    """A clerk."""
    nodes: Sequence[str] = ()
    name: str = ""
    number: int = 0
    card: str = ""
    """The card that acts."""

    def text(self, lang: str) -> str:
        names = {"who": name_of(self.who), "name": name_of(self.name), "nodes": listed((*self.nodes,), lang)}
        return sentence(f"build.say.{self.key}", {**names, "number": self.number}, lang)


def words_of(clauses: Sequence[Clause]) -> Words:
    return {lang: ("" if lang == "zh" else " ").join(it.text(lang) for it in clauses) for lang in LANGS}


def clauses_of(design: Design, step: Step) -> Iterator[Clause]:
    who, nodes = step.node, sorted(step.reached)
    match step.kind, step.letter:
        case "crash", _:
            yield Clause("vanishes", who) if who in CLERKS else Clause("crashes", nodes=[who])
        case "delay", _:
            yield Clause("delayed", name=step.after[who].name)
        case "expire", _:
            yield from _expiry(step)
        case "warn", _:
            yield Clause("warns", who, nodes, card="answered")
        case "hear", _:
            yield Clause("hears", who)
            yield from _result(design, step)
        case _, Ask():
            yield from _question(design, step)
        case _, Order() as order:
            yield from _order(design, step, order)
        case _, TakeBack():
            yield Clause("takes-back" if nodes else "takes-back.lost", who, card="conflict")
        case _, Sold():
            yield Clause("announces" if nodes else "announces.lost", who, nodes, card="ask")


def _expiry(step: Step) -> Iterator[Clause]:
    yield Clause("minute")
    if nodes := [it for it in SERVERS if step.before[it].name != step.after[it].name]:
        yield Clause("forgets", nodes=nodes, card="conflict")
    if nodes := [it for it in SERVERS if step.before[it].reserved != step.after[it].reserved]:
        yield Clause("released", nodes=nodes, card="late")


def _question(design: Design, step: Step) -> Iterator[Clause]:
    who, was, now = step.node, step.before[step.node], step.after[step.node]
    if was.phase == "checking":
        yield Clause("checks", who, card="late")
    elif number := shown_number(design, was.number):
        yield Clause("asks.numbered", who, number=number, card="ask")
    else:
        yield Clause("asks.again" if was.number > len(CLERKS) else "asks", who, card="ask")
    yield from _refusals(design, step)
    answers = {server: it for server, it in sorted(step.replies.items()) if isinstance(it, Answer)}
    names = {it.name for it in answers.values()} - {""}
    if len(answers) < COUNTS[design.ask]:
        yield Clause("few-answers" if step.reached else "lost")
    elif not names:
        yield _no_buyer(design, step, [*answers])
    else:
        yield from _reports(design, answers)
        if (was.phase, now.phase) != ("asking", "checking"):
            yield _decision(design, now.name, has_both=len(names) > 1)


def _reports(design: Design, answers: dict[str, Answer]) -> Iterator[Clause]:
    held = {server: it.name for server, it in answers.items() if it.name}
    name, *other = set(held.values())
    yield Clause("both") if other else Clause("reports", nodes=[*held], name=name)
    if design.late in ("lock", "lease"):
        yield Clause("locked", nodes=[*answers])
    elif empty := [it for it in answers if it not in held]:
        yield Clause("empty", nodes=empty)


def _no_buyer(design: Design, step: Step, nodes: list[str]) -> Clause:
    if design.answered == "promise":
        number = step.before[step.node].number
        bound = [it for it in SERVERS if step.after[it].answered == number and not step.after[it].name]
        return Clause("blank.promise", nodes=bound, number=number, card="answered")
    if design.late in ("lock", "lease"):
        return Clause("blank.reserve", nodes=nodes, card="late")
    return Clause("blank", nodes=nodes)


def _decision(design: Design, name: str, has_both: bool) -> Clause:
    card = "pick" if has_both and design.found == "finish" else "found"
    option = getattr(design, card)
    if option == NONE:
        return Clause("no-rule")
    return Clause("pick.waits" if card == "pick" and not name else f"{card}.{option}", name=name, card=card)


def _order(design: Design, step: Step, order: Order) -> Iterator[Clause]:
    nodes, number = sorted(step.reached), shown_number(design, order.attempt)
    is_old = order.attempt < step.before[step.node].number
    is_retry = order.attempt > len(CLERKS) and design.ask not in COUNTS
    key = "orders.numbered" if number else "orders.again" if is_retry else "orders"
    yield Clause("orders.old" if is_old else key, step.node, nodes, order.name, number)
    if changed := [it for it in nodes if step.before[it].name not in ("", step.after[it].name)]:
        yield Clause("replaces", nodes=changed, name=step.before[changed[0]].name, card="conflict")
    if unlocked := [it for it in nodes if step.before[it].reserved != step.after[it].reserved]:
        yield Clause("unlocks", nodes=unlocked, card="late")
    yield from _refusals(design, step)
    if step.replies:
        yield from _result(design, step)
    elif is_old:
        if newer := [it for it in nodes if shown_number(design, step.before[it].number) > number]:
            yield Clause("outdated", nodes=newer, card="late")
        yield Clause("replies-late")
    else:
        has_won = (
            design.need == PAXOS.need and sum(step.after[it].number == order.attempt for it in nodes) > 1
        )
        is_known = any(it.phase == "sold" for it in step.before.values())
        yield Clause("unknown-win" if has_won and not is_known else "replies-late")


def _refusals(design: Design, step: Step) -> Iterator[Clause]:
    reasons: dict[tuple[str, str, int], list[str]] = {}
    for server, reply in sorted(step.replies.items()):
        if isinstance(reply, No):
            s = step.before[server]
            number = {"answered": s.answered, "late": shown_number(design, s.number)}.get(reply.card, 0)
            name = s.name if reply.card in ("conflict", "ask") else ""
            reasons.setdefault((reply.card, name, number), []).append(server)
    for (card, name, number), nodes in reasons.items():
        lock = "reserved" if isinstance(step.letter, Ask) else "unlocked"
        reason = lock if card == "late" and not number else card
        yield Clause(f"refuses.{reason}", nodes=nodes, name=name, number=number, card=card)


def _result(design: Design, step: Step) -> Iterator[Clause]:
    who, now = step.node, step.after[step.node]
    if now.phase != "sold":
        is_counted = design.need in COUNTS
        yield (
            Clause("few-yeses", card="need")
            if is_counted
            else Clause("no-boss", nodes=[now.boss], card="need")
        )
        return
    if now.boss != SERVERS[0]:
        yield Clause("deputy", nodes=[now.boss])
    earlier = {it.name for it in step.before.values() if it.phase == "sold"}
    if earlier - {now.name}:
        key = "receipt.second"
    elif earlier:
        key = "receipt.same"
    else:
        key = "receipt" if now.name == who else "receipt.other"
    yield Clause(key, who, name=now.name, card="need")
