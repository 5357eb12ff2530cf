"""Playing a node: its messages wait for a person, who says what becomes of them.

Every answer is made of ordinary commands, carried out by the protocol's own handlers, so what a player does
is in the trace like everything else and judged by the same laws. Only messages that call for a decision wait:
what the handlers would say of each is asked of them first.
"""

from __future__ import annotations

import contextlib
import copy
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from typing import Any

from app.rooms.room import Room
from app.sim.cluster import Cluster
from app.sim.commands import Command, Crash, OnMessage, Power, Selector, StandingRule, Tell
from app.sim.errors import Refused
from app.sim.events import Sent
from app.sim.process import CRASHED
from app.sim.trace import Event, as_plain_values
from app.teach.classes.events import AnswerOutcome, Rules
from protocols.actor import Effects
from protocols.playing import IGNORE, PlayerAnswer
from protocols.registry import protocol_of

IGNORED = PlayerAnswer(IGNORE, instead=IGNORE)


def answers_of(service: str) -> Mapping[str, tuple[PlayerAnswer, ...]]:
    """Return what a player can do with each message of this service that waits for one."""
    return protocol_of(service).answers


def ways_of(services: Iterable[str]) -> dict[str, dict[str, list[str]]]:
    """Return the names of the answers that players can give, by service and type of message, as pages are
    told them."""
    return {s: {type: [a.name for a in answers] for type, answers in answers_of(s).items()} for s in services}


# --- which messages wait ----------------------------------------------------------------------------------


def play(room: Room, node: str, services: Collection[str]) -> None:
    """Hold that node's messages of these services for its player from now on, those too that are on their way
    already; those of others, which may have waited until now, go on."""
    cluster = room.tree.current.cluster
    for service in room.config.services:
        theirs = [Selector(type=type, dst=node, service=service) for type in sorted(answers_of(service))]
        held = [each for each in theirs if str(_hold_every(each)) in cluster.network.rules]
        if service in services:
            _try(room, [_hold_every(each) for each in theirs if each not in held])
            _try(
                room,
                [
                    OnMessage(verb="hold", id=m.seq)
                    for m in _messages_sent_before_waiting(cluster, node, service)
                ],
            )
        elif held:
            _try(room, [StandingRule(action="allow", selector=each) for each in held])
            waiting = [m for m in _waiting_messages(cluster, node) if m.service == service]
            _try(room, [OnMessage(verb="deliver", id=m.seq) for m in waiting])


def _hold_every(selector: Selector) -> StandingRule:
    return StandingRule(action="hold", selector=selector)


def _messages_sent_before_waiting(cluster: Cluster, node: str, service: str) -> list[Event]:
    """Return the messages that call for the player of that node, but were sent before its messages were to
    wait."""
    sent = [m for m in cluster.in_flight.values() if m.seq not in cluster.moved and _is_for(m, node)]
    return [m for m in sent if m.service == service and not runs_alone(cluster, m)]


def _is_for(sent: Event, node: str) -> bool:
    message = Sent(*sent.body)
    return message.dst == node and message.type in answers_of(sent.service)


def _waiting_messages(cluster: Cluster, node: str) -> list[Event]:
    """Return the messages that wait for the player of that node, oldest first."""
    held = (cluster.in_flight[id] for id, moved in sorted(cluster.moved.items()) if moved.held)
    return [sent for sent in held if _is_for(sent, node)]


def by_the_rules(cluster: Cluster, sent: Event) -> Rules:
    """Return what the protocol's own handlers would say of that message now. They are pure, so that asking
    them changes nothing."""
    node, _, message, *_ = Sent(*sent.body)
    process = next(p for p in cluster.machines[node].processes if p.service == sent.service)
    out = Effects(cluster.now)
    process.actor.handlers[type(message)](copy.copy(process.state), sent.node, message, out)
    return [(rule, as_plain_values(data)) for rule, data in out.reasons]


def _rules_for_answer(sent: Event, rules: Rules) -> Rules:
    """Return the rules on which an answer to this message turns."""
    answers = answers_of(sent.service)[Sent(*sent.body).type]
    known = {rule for answer in answers for rule in (*answer.right, *answer.wrong)}
    return [(rule, data) for rule, data in rules if rule in known]


def runs_alone(cluster: Cluster, sent: Event) -> bool:
    """Return whether there is nothing to decide: nobody hears the message, or the protocol does not answer
    it, or has before."""
    if cluster.machines[Sent(*sent.body).dst].status == CRASHED:
        return True
    if not any(answer.right for answer in answers_of(sent.service)[Sent(*sent.body).type]):
        return False
    inbox, rules = protocol_of(sent.service).inbox, by_the_rules(cluster, sent)
    settled = all(_is_among(inbox.settled, *said) for said in _rules_for_answer(sent, rules))
    return settled and inbox.early not in dict(rules)


def _is_among(settled: Rules, rule: str, data: Mapping[str, Any]) -> bool:
    return any(rule == known and least.items() <= data.items() for known, least in settled)


def _outdates(later: Event, sent: Event) -> bool:
    """Return whether `later` takes the place of `sent`: the same sender has sent it again, because it was not
    answered or has changed, or is in a later term by now. The last one counts."""
    if later.seq <= sent.seq or _link_of(later) != _link_of(sent):
        return False
    return _lasting_fields(later) == _lasting_fields(sent) or _term(later) > _term(sent)


def _counts(cluster: Cluster, sent: Event) -> bool:
    """Return whether somebody still waits for the answer: a candidate that leads by now, or has crashed, does
    not."""
    message, sender = Sent(*sent.body), cluster.machines[sent.node]
    counts = protocol_of(sent.service).inbox.counts.get(message.type)
    process = next((p for p in sender.processes if p.service == sent.service), None)
    if counts is None or process is None:
        return True
    return sender.status != CRASHED and counts(process.state, message.fields)


def _term(sent: Event) -> Any:
    """Return Raft's term or Paxos' ballot, or 0 where a message has neither."""
    return getattr(Sent(*sent.body).fields, protocol_of(sent.service).inbox.era, 0)


def _lasting_fields(sent: Event) -> tuple[str, dict[str, Any]]:
    message, news = Sent(*sent.body), protocol_of(sent.service).inbox.news
    return message.type, {
        name: value for name, value in as_plain_values(message.fields).items() if name not in news
    }


def _link_of(sent: Event) -> tuple[str, str, str]:
    return sent.service, sent.node, Sent(*sent.body).dst


class Inboxes:
    """The inboxes of played nodes. They hear what happens to these nodes, and let those messages go on that
    need no player."""

    has_clients = are_present = is_connecting = waiting = False

    def __init__(self, room: Room, played: Callable[[], set[str]], hold: Callable[[], None]) -> None:
        self._room = room
        self._played_nodes = played
        self.on_branch_changed = hold

    def leap_until(self) -> int:
        return 0

    def on_end(self) -> None:
        """Do nothing: the class notices the end of its room by itself."""

    def count_told_after(self, seq: int) -> int:
        """Return 0, because students who play nodes have no sessions."""
        return 0

    def on_events(self, events: Sequence[Event]) -> None:
        if any(e.kind == "network" for e in events):
            self.on_branch_changed()  # a network that is healed has no rules any more
        concerned = {e.node for e in events} | {Sent(*e.body).dst for e in events if e.kind == "send"}
        cluster = self._room.tree.current.cluster
        if cluster.network.manual:
            return  # the lead is the network
        for node in sorted(self._played_nodes()):
            waiting = _waiting_messages(cluster, node)
            for sent in waiting if node in concerned else [m for m in waiting if m.node in concerned]:
                if not _counts(cluster, sent) or any(_outdates(later, sent) for later in waiting):
                    _try(self._room, [OnMessage(verb="drop", id=sent.seq)])
                elif runs_alone(cluster, sent):
                    _try(self._room, [OnMessage(verb="delay", id=sent.seq, by="0ms")])  # it may be gone


# --- what others predict ----------------------------------------------------------------------------------

BREAKS_A_RULE = "break-rule"
"""The prediction that a player handles the message as one of the known bugs would."""


def as_predicted(room: Room, message: int, way: str) -> str:
    """Return the prediction that comes true when a player answers the message in this way."""
    sent = room.tree.current.cluster.in_flight.get(message)
    bugs = (
        {answer.name for answer in _offered_answers(sent) if answer.instead not in ("", IGNORE)}
        if sent
        else ()
    )
    return BREAKS_A_RULE if way in bugs else way


def answering_node(room: Room, message: int, prediction: str) -> str:
    """Return the node whose player is to answer that message. Raises Refused where the message waits for no
    player, or where the prediction cannot come true."""
    cluster = room.tree.current.cluster
    sent = _find(cluster, message)
    node = Sent(*sent.body).dst
    known = {as_predicted(room, message, answer.name) for answer in _offered_answers(sent)}
    if sent not in _waiting_messages(cluster, node) or prediction not in known:
        raise Refused("class-prediction")
    return node


# --- what a player does -----------------------------------------------------------------------------------


def _find(cluster: Cluster, message: int) -> Event:
    sent = cluster.in_flight.get(message)
    if sent is None:
        raise Refused("message-gone", id=message)
    return sent


def _offered_answers(sent: Event) -> tuple[PlayerAnswer, ...]:
    return (*answers_of(sent.service).get(Sent(*sent.body).type, ()), IGNORED)


def choose(room: Room, node: str, message: int, name: str) -> AnswerOutcome | None:
    """Carry out what the player of `node` chose. Raises Refused, and nothing has changed."""
    if name in ("crash", "restart"):
        room.command(Crash(node=node) if name == "crash" else Power(verb="restart", node=node), None)
        return None
    branch = room.tree.current
    sent = _find(branch.cluster, message)
    answer = next((answer for answer in _offered_answers(sent) if answer.name == name), None)
    if answer is None or Sent(*sent.body).dst != node:
        raise Refused("class-inbox")
    before = [OnMessage(verb="deliver", id=m.seq) for m in _messages_due_before(branch.cluster, sent)]
    first: list[Command] = [*before, *_preparations(answer, sent)]
    rehearsal = branch.rehearsal()
    for command in first:
        with contextlib.suppress(Refused):  # it may be set on that already
            rehearsal.execute(command)
    rules = by_the_rules(rehearsal.cluster, sent)
    if protocol_of(sent.service).inbox.early in dict(rules):
        raise Refused("class-inbox-early", node=sent.node)
    said = _rules_for_answer(sent, rules) or rules
    agrees = not answer.right or any(rule in answer.right for rule, _ in said)
    done = answer.instead
    if not agrees:
        done = next((instead for rule, instead in answer.wrong.items() if rule in dict(said)), done)
    last = (
        OnMessage(verb="drop", id=message)
        if done == IGNORE
        else OnMessage(verb="deliver", id=message, mutant=done or None)
    )
    rehearsal.execute(last)
    _try(room, first)
    room.command(last, None)
    return AnswerOutcome(agrees and not done, sent.service, said, done)


def _preparations(answer: PlayerAnswer, sent: Event) -> list[Command]:
    """Return the commands that change the node before it handles the message."""
    node = Sent(*sent.body).dst
    order: list[Command] = [Tell(node=node, order=answer.order, service=sent.service)] if answer.order else []
    return order + ([Crash(node=node, trap=answer.crash)] if answer.crash else [])


def _messages_due_before(cluster: Cluster, sent: Event) -> list[Event]:
    """Return the messages that must arrive before this one: they were sent earlier over the same connection,
    which keeps the order, and are still on their way. Those that wait for the player are left out, for the
    player must answer them first."""
    connection, number = _place(sent)
    if connection is None:
        return []
    waiting = _waiting_messages(cluster, Sent(*sent.body).dst)
    same = [m for m in cluster.in_flight.values() if _link_of(m) == _link_of(sent) and m not in waiting]
    return [m for m in same if _place(m)[0] == connection and _place(m)[1] < number]


def _place(sent: Event) -> tuple[int | None, int]:
    """Return a message's connection, and its number there; no connection where the protocol keeps no
    order."""
    message, names = Sent(*sent.body).fields, protocol_of(sent.service).inbox.connection
    if names is None or not hasattr(message, names[0]):
        return None, 0
    return getattr(message, names[0]), getattr(message, names[1])


def _try(room: Room, commands: Iterable[Command]) -> None:
    for command in commands:
        with contextlib.suppress(Refused):
            room.command(command, None)
