"""A producer and a consumer in one client, with one request at a time.

It sends to the broker that it takes for the leader. While it has no answer from a leader, it asks the other
brokers who leads. It sends a request again after a change of leader and after silence, and reports every
other error. (Kafka's producer tries those again too, for two minutes.)
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from msgspec.structs import replace

from protocols.actor import Effects, Impossible, Rule, Span
from protocols.kafka.messages import (
    NOT_LEADER,
    OUT_OF_RANGE,
    TIMED_OUT,
    UNCLEAN,
    Consume,
    ConsumeResponse,
    ElectLeader,
    Metadata,
    MetadataResponse,
    Produce,
    ProduceResponse,
)
from protocols.kafka.state import KafkaClientOptions, KafkaClientState, Seen
from protocols.key_value import Command
from protocols.requester import PersistentRequester


class KafkaClient(PersistentRequester[KafkaClientState, KafkaClientOptions]):
    """The result of `produce` is `ok`, `sent` (with `acks=0`) or an error. That of `consume` is the values of
    the new records, with spaces between them."""

    asks = Produce
    messages = (ProduceResponse, ConsumeResponse, MetadataResponse)
    timers = ("retry", "refresh", "load")
    orders = {"acks": ("acks",), "seek": ("offset",), "elect": ("node",), "elect-unclean": ()}

    def initial(self, durable: Mapping[str, Any]) -> KafkaClientState:
        acks: Any = str(self.options.acks)
        return KafkaClientState(server=self.members[0], acks=acks)

    def order_acks(self, s: KafkaClientState, args: tuple[str, ...], out: Effects) -> None:
        acks: Any = args[0]
        if acks not in ("all", "1", "0"):
            raise Impossible("bad-acks", text=acks[:40])
        s.acks = acks

    def order_seek(self, s: KafkaClientState, args: tuple[str, ...], out: Effects) -> None:
        if not (args[0].isascii() and args[0].isdecimal() and len(args[0]) < 10):
            raise Impossible("bad-offset", text=args[0][:40])
        s.position = int(args[0])

    def order_elect(self, s: KafkaClientState, args: tuple[str, ...], out: Effects) -> None:
        """Ask for another leader. The client does not know the controller, so it asks every broker."""
        if args[0] not in self.brokers:
            raise Impossible("not-a-broker", node=args[0], known=", ".join(self.brokers))
        for broker in self.brokers:
            out.send(broker, ElectLeader(args[0]))

    def order_elect_unclean(self, s: KafkaClientState, args: tuple[str, ...], out: Effects) -> None:
        for broker in self.brokers:
            out.send(broker, ElectLeader(UNCLEAN))

    # --- asking -------------------------------------------------------------------------------------------

    def request(self, s: KafkaClientState, command: Command, server: str | None, out: Effects) -> None:
        """Give a write the `acks` that are set now, as its key: it may have to wait for its turn."""
        super().request(s, replace(command, key=s.acks) if command.op == "produce" else command, server, out)

    def ask(self, s: KafkaClientState, out: Effects) -> None:
        assert s.pending is not None
        assert s.server is not None
        s.attempts += 1
        acks: Any = s.pending.key
        timeout = self.options.timeout.high
        self.refresh_soon(s, out)
        out.set_timer("retry", Span(timeout + self.options.refresh.high))
        if s.pending.op == "consume":
            out.send(s.server, Consume(s.serial, s.position))
            return
        idempotent = self.options.idempotence and acks == "all"
        out.send(s.server, Produce(s.serial, s.pending.value, acks, timeout, idempotent))
        if acks == "0":
            self.finish(s, s.server, "sent", out)

    def on_retry_timeout(self, s: KafkaClientState, out: Effects) -> None:
        assert s.server is not None
        if self.options.retries:
            out.explain("retry", server=s.server, serial=s.serial)
            self.ask(s, out)
        else:
            self.finish(s, s.server, TIMED_OUT, out)

    # --- answers ------------------------------------------------------------------------------------------

    def on_produce_response(self, s: KafkaClientState, src: str, m: ProduceResponse, out: Effects) -> None:
        if s.pending is None or m.serial != s.serial:
            out.explain("late-answer", server=src)
        elif m.error == NOT_LEADER:
            self.redirect(s, src, m.leader, out)
        else:
            if not m.error and s.pending.key == "all":
                s.promised = (Seen(m.offset, s.pending.value),)
            self.stop_refreshing(s, out)
            self.finish(s, src, m.error or "ok", out)

    def on_consume_response(self, s: KafkaClientState, src: str, m: ConsumeResponse, out: Effects) -> None:
        if s.pending is None or m.serial != s.serial:
            out.explain("late-answer", server=src)
        elif m.error == NOT_LEADER:
            self.redirect(s, src, m.leader, out)
        else:
            if m.records:
                s.promised = tuple(Seen(at, record.value) for at, record in enumerate(m.records, m.offset))
            s.position = m.offset + len(m.records)  # out of range: it goes on at the high watermark
            self.stop_refreshing(s, out)
            result = m.error if m.error == OUT_OF_RANGE else " ".join(record.value for record in m.records)
            self.finish(s, src, result, out)

    # --- who leads ----------------------------------------------------------------------------------------

    @property
    def brokers(self) -> tuple[str, ...]:
        return self.members[: -self.server_options.zookeepers]

    def redirect(self, s: KafkaClientState, src: str, leader: str | None, out: Effects) -> None:
        """Ask the leader that the broker has named, or else the next broker, after a pause."""
        if src != s.server:
            return
        s.server = leader or self.brokers[(self.members.index(src) + 1) % len(self.brokers)]
        out.explain("redirected" if leader else "no-leader-yet", server=src, leader=leader)
        if self.options.retries:
            out.set_timer("retry", self.options.backoff)
        else:
            following = s.server
            self.finish(s, src, NOT_LEADER, out)
            s.server = following if s.pending is None else s.server

    def refresh_soon(self, s: KafkaClientState, out: Effects) -> None:
        """Start the timer unless it runs. If each request restarted it, a busy client would never refresh."""
        if not s.refreshing:
            s.refreshing = True
            out.set_timer("refresh", self.options.refresh)

    def stop_refreshing(self, s: KafkaClientState, out: Effects) -> None:
        s.refreshing = False
        out.cancel_timer("refresh")

    def on_refresh_timeout(self, s: KafkaClientState, out: Effects) -> None:
        s.refreshing = False
        others = [name for name in self.brokers if name != s.server]
        if others:
            s.refreshes += 1
            out.explain("refresh", server=others[s.refreshes % len(others)])
            out.send(others[s.refreshes % len(others)], Metadata())
        if s.pending is not None:
            self.refresh_soon(s, out)

    def on_metadata_response(self, s: KafkaClientState, src: str, m: MetadataResponse, out: Effects) -> None:
        if m.leader_epoch < max(0, s.leader_epoch):
            return
        s.leader_epoch = m.leader_epoch
        if m.leader is None and s.pending is not None and self.options.retries:
            out.explain("no-leader-yet", server=src)
            s.server = src
            out.set_timer("retry", self.options.backoff)
        elif m.leader not in (None, s.server):
            out.explain("new-leader", server=src, leader=m.leader)
            s.server = m.leader
            if s.pending is not None and self.options.retries:
                self.ask(s, out)


CLIENT_RULES = {
    "issue": Rule("KafkaProducer"),
    "queued": Rule("KafkaProducer"),
    "redirected": Rule("Metadata"),
    "no-leader-yet": Rule("Metadata", routine=True),
    "refresh": Rule("Metadata", routine=True),
    "new-leader": Rule("Metadata"),
    "retry": Rule("Sender", routine=True),
    "answered": Rule("KafkaProducer", mark="answer"),
    "late-answer": Rule("Sender", routine=True),
}
