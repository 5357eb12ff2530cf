"""What may happen next in a small cluster, and what comes of it.

How all stand is one number, and what may still happen is another. Whatever happens to one process then is the
same sum and the same bits in each moment in which it may happen, and is computed once.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence, Set
from dataclasses import dataclass, replace
from itertools import chain
from typing import Any, NamedTuple

from app.explore.every.ahead import PossibleEvents
from app.explore.every.behaviour import Behaviour
from app.explore.every.limits import Small
from app.explore.every.nodes import Outcome, is_pure
from app.explore.every.spent import Place, Spent, place_of
from app.explore.every.values import Numbers, essence_of
from protocols.client import Client
from protocols.registry import PROTOCOLS

IDLE, SPENT, AT_ONCE, NAMES, LESS, UNREAD = "idle", "spent", "at once", "names", "less", "unread"
SHORT_CUTS = frozenset((IDLE, SPENT, AT_ONCE, NAMES, LESS, UNREAD))

Moment = tuple[int, int]
"""How all stand: the numbers of what clients have heard, of each process, and of what each law remembers,
with `WIDTH` bits each. And what may still happen, as the bits of `PossibleEvents`."""
WIDTH = 30
NUMBER = (1 << WIDTH) - 1

HEARD = "server", "attempts", "answers", "answered"
"""What clients know of those that they have asked."""

Passed = tuple[tuple[int, int, int], ...]
"""Where the number of a law is that must know; what a node has been, and what it is then."""
Heard = tuple[tuple[str, tuple[tuple[str, Any], ...]], ...]
"""Clients, and the rules that they have explained."""


class Move(NamedTuple):
    """An event of the search: a message arrived (`deliver`, or `duplicate` if it will arrive again), a timer
    fired (`timeout`), a node crashed and came back (`crash`), or somebody asked for something (`ask`, or `ask
    twice` if the request will arrive again). `what` is the message's number, the timer or the command;
    `crashed` is before which write the node crashed then."""

    kind: str
    process: int
    what: Any = None
    crashed: int = 0


@dataclass(slots=True)
class Effect:
    """What an outcome changes, whatever else may happen to the node."""

    outcome: Outcome
    """Kept, so that nothing else gets its identity."""
    process: int
    node: int
    """What the node is then."""
    stands: int
    """Added to how all stand."""
    judged: int
    """The number of what laws and clients are told of, or 0."""
    concerned: int
    """The bits of what the laws and clients remember that are told of it."""
    sent: tuple[tuple[int, int, int], ...]
    """Messages to others, with their receivers and first bits."""
    answers: tuple[tuple[int, int], ...]
    """Messages to clients that only wait for them, with their receivers."""
    own: tuple[int, ...]
    """Messages to itself."""
    phases: tuple[int, int]
    """Before and after it."""


Step = tuple[int, int, int, Effect]
"""The changes that a move makes, at every moment at which it is possible: the number of the move, the bits of
what may still happen that change, the bits of messages that were taken away, and the effect."""


class Steps:
    """The steps that a small cluster can take, one at a time."""

    def __init__(self, small: Small, short_cuts: Set[str], behaviour: Behaviour) -> None:
        self.small = small
        self.short_cuts = short_cuts - {LESS} if small.in_time else short_cuts
        """In time, fewer messages let timers fire earlier."""
        self.cluster, self.nodes = behaviour.cluster, behaviour.nodes.begin()
        self.memories, self.histories = behaviour.memories, behaviour.histories
        self.spent = Spent(self.nodes, SPENT in short_cuts)
        self.protocol = PROTOCOLS[small.config.services[0]]
        processes = self.cluster.processes
        self.servers = [p.index for p in processes if not p.machine.is_client]
        self.crashing = {p.index for p in processes if p.actor.crashes}
        self.simple_clients = {
            p.index for p in processes if type(p.actor) is Client and AT_ONCE in self.short_cuts
        }
        """The clients that only ask and wait for an answer."""
        self.asking = {
            command: self.nodes.index_of[command.split()[1]] for command in chain.from_iterable(small.ways)
        }
        """Who executes each command."""
        self._requests: dict[tuple[str, int], tuple[Effect, int]] = {}
        """By the command and the client: how a client changes that only asks, and its request."""
        self.unread_fields = dict(self._readers_of_unread_fields())
        """For a process: the fields that nothing reads any more."""
        self.places = [(p.index + 1) * WIDTH for p in processes]
        """Where the number of each process begins."""
        self.memory = (len(processes) + 1) * WIDTH
        self.laws = [self.memory + n * WIDTH for n in range(len(self.memories.laws))]
        """Where the number of what each law remembers begins."""
        self.possible, limits = PossibleEvents(len(processes)), small.limits
        self.request_bits = [self.possible.add(("ask", number)) for number in range(len(small.ways))]
        self.timeouts = self.possible.add("timeout", limits.timeouts)
        self.crashes = self.possible.add("crash", limits.crashes)
        self.duplicates = self.possible.add("duplicate", limits.duplicates)
        self.faults = 0
        """The bits of all three."""
        self.active: list[tuple[int, int]] = []
        """The processes to which something may happen, and where their numbers begin."""
        self.moves: Numbers[Move] = Numbers()
        self.spent_bits = 0
        """The bits of messages that were taken away because they are spent."""
        self.current_move = 0
        """The number of the move that is tried now."""
        self.steps_seen: dict[Hashable, list[Step]] = {}
        """What may happen where a process stands so, with that ahead of it."""
        self._effects: dict[tuple[int, tuple[int, int], int], Effect] = {}
        """By the node, the phases before and after, and the identity of the outcome."""
        self._effects_of_requests: dict[tuple[int, int], Effect] = {}
        """The effects of requests that arrive at once, by what the client does and what the server does."""
        self._matter: dict[tuple[Place, int], int] = {}
        """For a phase, a node and the messages on their way to it: those that may matter."""
        self._settled: dict[tuple[int, Place, int], int] = {}
        """The same, with the phase before."""
        self._judgements: Numbers[tuple[Passed, Heard]] = Numbers()
        """What laws and clients are told of."""
        self._judged: dict[tuple[int, int], int] = {}
        """For a judgement and what they remember: what it adds to how all stand."""
        self._tell((), ())

    def _readers_of_unread_fields(self) -> Iterator[tuple[int, Callable[[Any], Sequence[str]]]]:
        """Yield, for each process, the function that names the fields nothing reads any more. Actors of
        mutants are left out, for a bug may read them."""
        asking = [self.asking[commands[0]] for commands in self.small.ways]
        for process in self.simple_clients:
            if asking.count(process) == 1:
                yield process, lambda s: HEARD
        if UNREAD in self.short_cuts and not self.small.config.mutants and is_pure(self.cluster):
            yield from ((process, self.cluster.processes[process].actor.unread) for process in self.servers)

    def start(self) -> Moment:
        self.faults = self.timeouts | self.crashes | self.duplicates
        self.active = [it for it in enumerate(self.places) if it[0] not in self.simple_clients]
        numbers = self.histories.start, *self.nodes.start, *self.memories.start
        ahead = sum(self.request_bits) | self.faults
        for to, messages in enumerate(self.nodes.flying):
            for message in messages:
                ahead = self.possible.with_message(ahead, message, to)
        return sum(number << place * WIDTH for place, number in enumerate(numbers)), ahead

    def forget(self) -> None:
        """Clear what can be computed again."""
        for known in (self.steps_seen, self._matter, self._settled):
            known.clear()

    # --- what may happen next -----------------------------------------------------------------------------

    def possible_steps(self, moment: Moment) -> list[Step]:
        """Return all steps that are possible at this moment."""
        stands, ahead = moment
        found: list[Step] = []
        known, faults, bits_to = self.steps_seen, self.faults, self.possible.bits_to
        for process, place in self.active:
            key = stands >> place & NUMBER, ahead & (faults | bits_to[process])
            steps = known.get(key)
            if steps is None:
                steps = self.steps_seen[key] = [*self._steps_of_node(process, *key)]
            found += steps
        if self.small.in_time and self._is_busy(moment):
            found = [step for step in found if self.moves[step[0]].kind != "timeout"]
        for number, bit in enumerate(self.request_bits):
            if ahead & bit:
                found += self.steps_of_request(moment, number)
        return found

    def node(self, moment: Moment, process: int) -> int:
        """Return the number that `nodes.known` has for how the process stands at this moment."""
        return moment[0] >> self.places[process] & NUMBER

    def situation_of(self, moment: Moment, process: int) -> tuple[int, int]:
        """Return the number that `nodes.known` has for how the process stands at this moment, and what is
        ahead of it: faults, and messages on their way to it."""
        return moment[0] >> self.places[process] & NUMBER, moment[1] & (
            self.faults | self.possible.bits_to[process]
        )

    def _is_busy(self, moment: Moment) -> bool:
        """Return whether a message is on its way that would change something."""
        for process, bits in enumerate(self.possible.bits_to):
            node, ahead = self.situation_of(moment, process)
            if any(not self.spent.is_idle(node, message) for message in self.messages(ahead & bits)):
                return True
        return False

    def messages(self, ahead: int) -> Iterable[Any]:
        """Return the distinct messages in flight."""
        return dict.fromkeys(self.possible.events_of(ahead & sum(self.possible.bits_to)))

    def _steps_of_node(self, process: int, node: int, ahead: int) -> Iterator[Step]:
        """Yield each step that is possible for the node when these faults and messages are ahead of it."""
        if ahead & self.crashes and process in self.crashing:
            self.number(Move("crash", process))
            yield from self._steps(
                node, ahead, self.possible.without_event(ahead, self.crashes), self.nodes.blink(node)
            )
        for timer, then in self.timers_that_may_fire(process, node, ahead):
            self.number(Move("timeout", process, timer))
            yield from self._steps(node, ahead, then, self.nodes.time_out(node, timer))
        for message in self.messages(ahead & self.possible.bits_to[process]):
            if IDLE not in self.short_cuts or not self.spent.is_idle(node, message):
                yield from self.arrives(process, node, ahead, message)

    def timers_that_may_fire(self, process: int, node: int, ahead: int) -> Iterator[tuple[str, int]]:
        """Yield each timer that may fire at the node, with what is ahead of the node afterwards."""
        if ahead & self.timeouts and process in self.servers:
            then = self.possible.without_event(ahead, self.timeouts)
            yield from ((timer, then) for timer in self.nodes.nodes_seen[node].timers)

    def arrives(self, process: int, node: int, ahead: int, message: int) -> Iterator[Step]:
        """Yield the steps in which the message arrives, also those after which it will arrive again."""
        self.number(Move("deliver", process, message))
        outcomes = self.nodes.deliver(node, message)
        yield from self._steps(
            node, ahead, self.possible.without_event(ahead, self.possible.bits_of[message]), outcomes
        )
        if ahead & self.duplicates:
            self.number(Move("duplicate", process, message))
            yield from self._steps(node, ahead, self.possible.without_event(ahead, self.duplicates), outcomes)

    def steps_of_request(self, moment: Moment, number: int) -> list[Step]:
        """Return the steps in which the request or order of this number is given, in each of its forms."""
        each = [
            self._steps_of_command(moment, self.request_bits[number], command)
            for command in self.small.ways[number]
        ]
        return [*chain.from_iterable(each)]

    def _steps_of_command(self, moment: Moment, bit: int, command: str) -> list[Step]:
        """Return the steps that begin with this command. If a client's request arrives at once, they are
        steps of the node that receives it."""
        process = self.asking[command]
        node, ahead = self.situation_of(moment, process)
        if process not in self.simple_clients:
            key: Hashable = command, node, ahead
            if key not in self.steps_seen:
                self.number(Move("ask", process, command))
                outcomes = self.nodes.ask(node, command)
                self.steps_seen[key] = [*self._steps(node, ahead | bit, ahead, outcomes)]
            return self.steps_seen[key]
        request = self._requests.get((command, node))
        if request is None:
            self.number(Move("ask", process, command))
            (asked,) = self.nodes.ask(node, command)
            asks = self._effect(node, (0, 0), asked._replace(sent=()))
            request = self._requests[command, node] = asks, asked.sent[0]
        asks, message = request
        to = self.nodes.messages[message].receiver
        server, ahead = self.situation_of(moment, to)
        key = command, node, server, ahead
        if key not in self.steps_seen:
            self.steps_seen[key] = [*self._arrives_at_once(server, ahead, bit, asks, message, command)]
        return self.steps_seen[key]

    def _arrives_at_once(
        self, node: int, ahead: int, bit: int, asks: Effect, message: int, command: str
    ) -> Iterator[Step]:
        """Yield the steps in which a client asks for something and its request arrives at once."""
        process, outcomes = self.nodes.nodes_seen[node].process, self.nodes.deliver(node, message)
        self.number(Move("ask", process, command))
        steps = [*self._steps(node, ahead | bit, ahead, outcomes)]
        if ahead & self.duplicates:
            self.number(Move("ask twice", process, command))
            again = self.possible.with_message(
                self.possible.without_event(ahead, self.duplicates), message, process
            )
            steps += self._steps(node, ahead | bit, again, outcomes)
        for move, changed, spent, effect in steps:
            key = id(asks), id(effect)
            both = self._effects_of_requests.get(key)
            if both is None:
                both = self._effects_of_requests[key] = self._with_request(asks, effect)
            yield move, changed, spent, both

    def _with_request(self, asks: Effect, effect: Effect) -> Effect:
        """Return the effect on a server together with that on the client whose request it is."""
        issued, then = self._judgements[asks.judged], self._judgements[effect.judged]
        judged = self._tell((*issued[0], *then[0]), (*issued[1], *then[1]))
        return replace(
            effect,
            stands=asks.stands + effect.stands,
            judged=judged,
            concerned=self.concerned_by(judged),
        )

    def number(self, move: Move) -> int:
        """Return the move's number, and remember it as the move that is tried now."""
        self.current_move = self.moves.number_of(move, move)
        return self.current_move

    # --- what comes of it ---------------------------------------------------------------------------------

    def _steps(self, node: int, ahead: int, then: int, outcomes: Iterable[Outcome]) -> Iterator[Step]:
        """Yield a step for each outcome of a handler, also for those in which the node crashes meanwhile, if
        there may still be a crash."""
        move = self.moves[self.current_move]
        for outcome in outcomes:
            if not outcome.crashed:
                yield self._step(node, ahead, then, outcome)
            elif then & self.crashes:
                self.number(move._replace(crashed=outcome.crashed))
                yield self._step(node, ahead, self.possible.without_event(then, self.crashes), outcome)

    def _step(self, node: int, ahead: int, then: int, outcome: Outcome) -> Step:
        """Return the step that this outcome makes. `ahead` is what may happen to the node before the step,
        and `then` what may happen after it, without the messages that the node sends."""
        phases = self._phase(ahead), self._phase(then)
        key = node, phases, id(outcome)
        effect = self._effects.get(key)
        if effect is None:
            effect = self._effects[key] = self._effect(node, phases, outcome)
        for message in effect.own:
            then = self.possible.with_message(then, message, effect.process)
        left = self._that_matters(phases[1], effect.process, effect.node, then)
        return self.current_move, ahead ^ left, left ^ then, effect

    def _effect(self, node: int, phases: tuple[int, int], outcome: Outcome) -> Effect:
        """Return what this outcome changes, whatever else may happen to the node."""
        process = self.nodes.nodes_seen[node].process
        passed, last = list[tuple[int, int, int]](), node
        sent, answers, own = list[tuple[int, int, int]](), list[tuple[int, int]](), list[int]()
        before, after = phases
        self.spent.goes_on(place_of(before, node), place_of(after, node))
        for following in outcome.nodes:
            if following != last:
                self.spent.goes_on(place_of(after, last), place_of(after, following))
                passed += [
                    (self.laws[n], last, following) for n in self.memories.concerned_laws(last, following)
                ]
                last = following
        if process in self.unread_fields:
            read, last = last, self.nodes.without_unread_fields(last, self.unread_fields[process])
            self.spent.goes_on(place_of(after, read), place_of(after, last))
        for message in outcome.sent:
            to = self.nodes.messages[message].receiver
            if to == process:
                own.append(message)
            elif to in self.simple_clients:
                answers.append((message, to))
            else:
                sent.append((message, to, self.possible.lowest_bit_of(message, to)))
        heard = [] if process in self.servers else [(self.cluster.processes[process].node, outcome.reasons)]
        judged = self._tell(passed, heard)
        return Effect(
            outcome,
            process,
            last,
            last - node << self.places[process],
            judged,
            self.concerned_by(judged),
            tuple(sent),
            tuple(answers),
            tuple(own),
            phases,
        )

    def concerned_by(self, judged: int) -> int:
        """Return the bits of what the laws and clients remember that are told of this."""
        passed, heard = self._judgements[judged]
        return sum(NUMBER << place for place in {place for place, _, _ in passed}) | (NUMBER if heard else 0)

    def _phase(self, ahead: int) -> int:
        """Return whether time-outs, and crashes, are still to come, as two bits."""
        return (ahead & self.timeouts > 0) + 2 * (ahead & self.crashes > 0)

    def _tell(self, passed: Sequence[tuple[int, int, int]], heard: Sequence[tuple[str, Any]]) -> int:
        """Return a number for what laws and clients are told, or 0 if there is nothing to tell them."""
        told = tuple(passed), tuple(heard) if self.histories.judged else ()
        return self._judgements.number_of(told, (told[0], told[1] and essence_of(told[1])))

    def next_moment(self, moment: Moment, step: Step) -> Moment:
        """Return the moment that follows when this step is taken. Raises Broken if a law breaks or an answer
        is wrong. Most of a search's time is spent here."""
        (stands, ahead), (_, changed, spent, effect) = moment, step
        if effect.judged:
            key = effect.judged, stands & effect.concerned
            more = self._judged.get(key)
            if more is None:
                more = self._judged[key] = self.judge(stands, effect.judged) - stands
            stands += more
        stands += effect.stands
        ahead ^= changed
        before, after = effect.phases
        for message, to, bit in effect.sent:
            place = (stands >> self.places[to] & NUMBER) << 2 | after
            if message not in self.spent.still_needed[place] and self.spent.is_spent(place, message):
                spent |= bit
            else:
                ahead = self.possible.with_message(ahead, message, to) if ahead & bit else ahead | bit
        for message, client in effect.answers:
            heard = self._answer_step(stands >> self.places[client] & NUMBER, ahead & self.faults, message)
            stands, ahead = self.next_moment((stands, ahead), heard)
        if before != after:
            full, ahead = ahead, self._settle(stands, ahead, before, after)
            spent |= full ^ ahead
        if spent:
            self.spent_bits |= spent
        return stands, ahead

    def _answer_step(self, client: int, faults: int, message: int) -> Step:
        """Return the step in which the answer arrives at a client that only waits for it."""
        key = client, faults, message
        if key not in self.steps_seen:
            self.steps_seen[key] = [
                self._step(client, faults, faults, self.nodes.deliver(client, message)[0])
            ]
        return self.steps_seen[key][0]

    def judge(self, stands: int, judged: int) -> int:
        """Return `stands` after laws and clients have been told the news that has the number `judged`."""
        passed, heard = self._judgements[judged]
        known = self.memories.verdicts
        for place, old, new in passed:
            key = memory, _, _ = stands >> place & NUMBER, old, new
            after = known.get(key)
            if after is None:
                after = known[key] = self.memories.next_memory(*key)
            if after != memory:
                stands += after - memory << place
        for client, told in heard:
            history = stands & NUMBER
            stands += self.histories.next_history(history, client, told) - history
        return stands

    # --- what does not matter any more --------------------------------------------------------------------

    def _that_matters(self, phase: int, process: int, node: int, ahead: int) -> int:
        """Return `ahead` without the messages to that process that can no longer change anything."""
        own = ahead & self.possible.bits_to[process]
        if not own:
            return ahead
        key = place_of(phase, node), own
        found = self._matter.get(key)
        if found is None:
            messages = dict.fromkeys(self.possible.events_of(own))
            bits = [self.possible.bits_of[m] for m in messages if not self.spent.is_spent(key[0], m)]
            found = self._matter[key] = own & sum(bits)
        return ahead ^ own ^ found

    def _settle(self, stands: int, ahead: int, before: int, after: int) -> int:
        """Return what is ahead without the messages that do not matter any more, now that there are no more
        faults of some kind."""
        known, bits_to = self._settled, self.possible.bits_to
        for process, place in self.active:
            node, own = stands >> place & NUMBER, ahead & bits_to[process]
            key = before, node << 2 | after, own
            left = known.get(key)
            if left is None:
                self.spent.goes_on(place_of(before, node), key[1])
                left = known[key] = self._that_matters(after, process, node, own)
            ahead ^= own ^ left
        return ahead
