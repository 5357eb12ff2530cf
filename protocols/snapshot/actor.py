"""A global snapshot of a bank while money moves: Chandy & Lamport, "Distributed Snapshots" (1985), sections
cited.

Every node has an account and pays the others now and then. Who begins a snapshot records its own state, then
sends a marker on every outgoing channel, before anything else (section 3.1). At the first marker a node
records its state and does the same; the channel by which it came is recorded as empty. Any other channel is
what comes between this recording and the marker of that channel. So n(n - 1) markers find all the money,
though nobody stands still, and though the recorded state may never have existed at one moment (section 3.3).

Channels keep the order (section 2): messages are numbered, and one that overtakes others waits for them. With
`fifo = false` it does not, and the sum is wrong. Several nodes may begin the same snapshot at once.

Left out: nodes that crash, and messages that are lost. The paper has neither; here, a channel that loses a
message delivers nothing after it, and the snapshot waits.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

import msgspec
from msgspec.structs import replace

from protocols.actor import Actor, Effects, Impossible, Span, State, Volatile
from protocols.numerals import whole_number
from protocols.snapshot.messages import Marker, Money

KEPT = 5
"""Snapshots that a node remembers."""


class Record(msgspec.Struct, frozen=True, gc=False):
    """A node's record for one snapshot. `channels` is the money that was on its way here, by sender; `open`
    are the channels whose marker has not come. `sent` and `received` count payments until then."""

    balance: int
    sent: dict[str, int]
    received: dict[str, int]
    channels: dict[str, int]
    open: tuple[str, ...]


class Early(msgspec.Struct, frozen=True, gc=False, omit_defaults=True):
    """A message that waits for those before it: money, or the marker of a snapshot."""

    number: int
    amount: int = 0
    snapshot: int = 0


class BankState(State):
    balance: Volatile[int] = 0
    sent: Volatile[dict[str, int]] = {}
    """Messages sent on each channel, markers too."""
    received: Volatile[dict[str, int]] = {}
    early: Volatile[dict[str, tuple[Early, ...]]] = {}
    """What has overtaken others, and waits for them."""
    records: Volatile[dict[int, Record]] = {}
    """By the snapshot's number."""


class BankOptions(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    balance: int = 1000
    pause: Span = Span(60_000, 180_000)
    """Between two payments of a node."""
    fifo: bool = True


class Branch(Actor[BankState, BankOptions]):
    """One node: a branch of the bank."""

    crashes = False
    messages = (Money, Marker)
    timers = ("pay",)
    work_timers = timers
    operations: ClassVar[Mapping[str, tuple[str, ...]]] = {}
    orders = {"snapshot": (), "pay": ("node", "amount")}

    def initial(self, durable: Mapping[str, Any]) -> BankState:
        return msgspec.convert(dict(durable), BankState, strict=True)

    def start(self, s: BankState, out: Effects) -> None:
        s.balance = self.options.balance
        s.sent, s.received = dict.fromkeys(self.peers, 0), dict.fromkeys(self.peers, 0)
        if self.peers:
            out.set_timer("pay", self.options.pause)

    # --- the bank's own work ------------------------------------------------------------------------------

    def on_pay_timeout(self, s: BankState, out: Effects) -> None:
        """Pay a tenth of the balance to the peer whose turn it is."""
        out.set_timer("pay", self.options.pause)
        turn = sum(s.sent.values()) % len(self.peers)
        if s.balance >= 10:
            self.pay(s, self.peers[turn], s.balance // 10, out)

    def order_pay(self, s: BankState, args: tuple[str, ...], out: Effects) -> None:
        to, amount = args[0], whole_number(args[1]) or 0
        if to not in self.peers or not 0 < amount <= s.balance:
            raise Impossible("cannot-pay", to=to[:60], amount=args[1][:20], balance=s.balance)
        self.pay(s, to, amount, out)

    def pay(self, s: BankState, to: str, amount: int, out: Effects) -> None:
        out.explain("pay", to=to, amount=amount)
        s.balance -= amount
        out.send(to, Money(self.next_number(s, to), amount))

    def next_number(self, s: BankState, to: str) -> int:
        s.sent = {**s.sent, to: s.sent[to] + 1}
        return s.sent[to]

    # --- channels that keep the order (section 2) -----------------------------------------------------------

    def on_money(self, s: BankState, src: str, m: Money, out: Effects) -> None:
        self.arrive(s, src, Early(m.number, amount=m.amount), out)

    def on_marker(self, s: BankState, src: str, m: Marker, out: Effects) -> None:
        self.arrive(s, src, Early(m.number, snapshot=m.snapshot), out)

    def arrive(self, s: BankState, src: str, m: Early, out: Effects) -> None:
        waiting = (*s.early.get(src, ()), m)
        if self.options.fifo and m.number > s.received[src] + 1:
            out.explain("early", sender=src)
            s.early = {**s.early, src: waiting}
            return
        for each in sorted(waiting, key=lambda one: one.number):
            if self.options.fifo and each.number != s.received[src] + 1:
                continue  # it has come before, or others are still missing
            if each.snapshot:
                self.record_marker(s, src, each.snapshot, out)
            else:
                self.take(s, src, each.amount, out)
            s.received = {**s.received, src: s.received[src] + 1}
        left = tuple(one for one in waiting if self.options.fifo and one.number > s.received[src])
        s.early = {name: kept for name, kept in {**s.early, src: left}.items() if kept}

    def take(self, s: BankState, src: str, amount: int, out: Effects) -> None:
        """Receive money. What was on its way when this node recorded its state belongs to the channel."""
        s.balance += amount
        on_its_way = [number for number, record in s.records.items() if src in record.open]
        out.explain("on-its-way" if on_its_way else "received", sender=src, amount=amount)
        for number in on_its_way:
            channels = s.records[number].channels
            self.change(s, number, channels={**channels, src: channels[src] + amount})

    # --- the snapshot (section 3.1) -------------------------------------------------------------------------

    def order_snapshot(self, s: BankState, args: tuple[str, ...], out: Effects) -> None:
        number = max(s.records, default=0) + 1
        out.explain("begin", snapshot=number)
        self.record(s, number, out)

    def record(self, s: BankState, number: int, out: Effects) -> None:
        """Marker-sending rule: its own state first, then a marker on every channel, before anything else."""
        empty = dict.fromkeys(self.peers, 0)
        record = Record(s.balance, s.sent, s.received, empty, self.peers)
        s.records = {**dict(list(s.records.items())[1 - KEPT :]), number: record}
        self.spread(s, number, out)

    def spread(self, s: BankState, number: int, out: Effects) -> None:
        for peer in self.peers:
            out.send(peer, Marker(self.next_number(s, peer), number))

    def record_marker(self, s: BankState, src: str, number: int, out: Effects) -> None:
        """Marker-receiving rule."""
        if number not in s.records:
            if number < max(s.records, default=0):
                return  # so old that it is forgotten
            out.explain("record", snapshot=number, sender=src, balance=s.balance)
            self.record(s, number, out)
        else:
            out.explain("channel", snapshot=number, sender=src, amount=s.records[number].channels[src])
        rest = tuple(name for name in s.records[number].open if name != src)
        self.change(s, number, open=rest)
        if not rest:
            record = s.records[number]
            out.explain("recorded", snapshot=number, amount=record.balance + sum(record.channels.values()))

    def change(self, s: BankState, number: int, **fields: Any) -> None:
        s.records = {**s.records, number: replace(s.records[number], **fields)}
