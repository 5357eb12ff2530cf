"""What a broker and a client know, and their options.

Offsets begin at 0. The log end offset (`len(log)`) and the high watermark are exclusive: a high watermark of
3 means that offsets 0 to 2 are committed.
"""

from __future__ import annotations

from typing import Annotated, Literal, TypeVar

import msgspec

from protocols import client
from protocols.actor import Leader, Persistent, Span, State, Volatile, Written
from protocols.kafka.messages import AlterPartition, Fetch, Partition, Record
from protocols.zookeeper.line import Line
from protocols.zookeeper.messages import ClientPacket

T = TypeVar("T")
OfController = Annotated[T, msgspec.Meta(extra={"group": "controller"})]
OfSession = Annotated[T, msgspec.Meta(extra={"group": "session"})]

Role = Literal["", "starting", "follower", "leader", "stopped", "zookeeper"]
"""A broker is `starting` until the controller has told it the partition's state. A machine on which ZooKeeper
runs has no broker."""


class EpochStart(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """A leader epoch, and its first offset."""

    epoch: int
    offset: int


class Progress(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """What the leader knows of a follower from its last fetch (Kafka: ReplicaState). -1 means unknown."""

    end_offset: int = -1
    caught_up_at: int | None = None
    fetched_at: int | None = None
    leader_end_offset: int = -1
    """The leader's own log end offset at that fetch."""
    broker_epoch: int = 0


class WaitingFetch(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """A fetch that waits for new records, but not beyond `until` (Kafka: DelayedFetch)."""

    fetch: Fetch
    until: int


class WaitingProduce(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """A write with `acks=all` that waits for the high watermark to pass `offset` (Kafka: DelayedProduce)."""

    serial: int
    offset: int
    until: int


class Session(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """A broker's session in ZooKeeper, and its connection to `server`. `id` is 0 while it has none."""

    server: str = ""
    connected: bool = False
    id: int = 0
    password: bytes = b""
    timeout: int = 0


class Registration(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """A broker's znode: the transaction that created it, and whether the broker had shut down uncleanly."""

    epoch: int
    unclean: bool = False


class KafkaState(State):
    role: Volatile[Role] = ""
    # The replica.
    log: Written[tuple[Record, ...]] = ()
    flushed: Written[int] = 0
    """The number of records that would survive a power loss."""
    epochs: Volatile[tuple[EpochStart, ...]] = ()
    high_watermark: Volatile[int] = 0
    checkpoint: Persistent[int] = 0
    """The high watermark as it was last written to disk."""
    clean_shutdown: Persistent[bool] = False
    unclean: Volatile[bool] = False
    """It has started after a crash, and the controller has not yet taken note."""
    # What the controller has told it.
    leader: Volatile[str | None] = None
    leader_epoch: Volatile[int] = -1
    isr: Volatile[tuple[str, ...]] = ()
    """A follower's may be out of date: it does not hear of the changes that the leader asks for."""
    version: Volatile[int] = -1
    alive: Volatile[tuple[str, ...]] = ()
    controller: Volatile[str | None] = None
    controller_epoch: Volatile[int] = 0
    controller_serial: Volatile[int] = 0
    # A follower.
    heard: Volatile[bool] = False
    """The leader has answered one of its fetches in this epoch."""
    # The leader.
    epoch_start: Leader[int] = 0
    followers: Leader[dict[str, Progress]] = {}
    proposal: Leader[AlterPartition | None] = None
    """The change of the ISR that the controller has not confirmed yet."""
    attempts: Leader[int] = 0
    waiting_fetches: Leader[dict[str, WaitingFetch]] = {}
    waiting_produces: Leader[dict[str, WaitingProduce]] = {}
    # The controller.
    controls: OfController[int] = 0
    """The controller epoch in which this broker is the controller; 0: it is not."""
    epoch_version: OfController[int] = 0
    """The version of `/controller_epoch` that all its writes are checked against."""
    partition: OfController[Partition | None] = None
    brokers: OfController[dict[str, Registration]] = {}
    failed: OfController[tuple[str, ...]] = ()
    """Brokers whose failure it has still to act on, even if they are back."""
    taking_over: OfController[bool] = False
    wanted_leader: OfController[str | None] = None
    writing: OfController[Partition | None] = None
    requests: OfController[dict[str, AlterPartition]] = {}
    """Each broker's latest request to change the ISR."""
    unanswered: OfController[tuple[str, ...]] = ()
    has_news: OfController[bool] = False
    announced: OfController[int] = 0
    uninformed: OfController[tuple[str, ...]] = ()
    # Its session in ZooKeeper.
    connection: Persistent[int] = 0
    session: OfSession[Session] = Session()
    line: OfSession[Line[ClientPacket]] = Line(0)
    last_zxid: OfSession[int] = 0
    broker_epoch: OfSession[int] = 0
    """The transaction that created its znode; 0 while it is not registered."""
    asking: OfSession[Literal["", "read", "create", "write", "pause"]] = ""
    """What it waits for ZooKeeper to do."""
    outdated: OfSession[bool] = True
    """The znodes may have changed since it read them."""


class KafkaOptions(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    """Kafka's settings. Its times are 30 s for the lag, 18 s for a session, 0.5 s for a fetch and 5 s for the
    checkpoint; here a hop takes about 20 ms."""

    min_insync_replicas: Annotated[int, msgspec.Meta(ge=1)] = 1
    unclean_leader_election: bool = False
    eligible_leader_replicas: bool = False
    strict_min_isr: bool = True
    """The high watermark stands still while the ISR is below the minimum, as since Kafka 3.7."""
    replica_lag_time: Span = Span(1_000_000)
    fetch_wait: Span = Span(200_000)
    session_timeout: Span = Span(600_000)
    resend: Span = Span(200_000)
    checkpoint_interval: Span = Span(1_000_000)
    flush_interval: Span = Span(30_000_000)
    flush_every_write: bool = False
    zookeepers: Annotated[int, msgspec.Meta(ge=1)] = 1
    """How many of the last nodes run ZooKeeper. Each of the others is a broker with one replica."""
    first_controller: str = ""
    """The last broker, if none is named."""
    first_isr: tuple[str, ...] = ()
    """All brokers, if none is named. The first of them leads."""
    first_epoch: Annotated[int, msgspec.Meta(ge=0, le=1_000_000)] = 0


class Seen(msgspec.Struct, frozen=True, gc=False, rename="camel"):
    """A record's value, and the offset that a client was told for it."""

    offset: int
    value: str


class KafkaClientState(client.ClientState):
    acks: Volatile[Literal["all", "1", "0"]] = "all"
    leader_epoch: Volatile[int] = -1
    refreshes: Volatile[int] = 0
    position: Volatile[int] = 0
    """The offset of the next record that it consumes."""
    promised: Volatile[tuple[Seen, ...]] = ()
    """The records that it has last read, or that were last acknowledged with `acks=all`."""
    refreshing: Volatile[bool] = False
    """Whether the timer runs after which it asks who leads."""


class KafkaClientOptions(msgspec.Struct, frozen=True, rename="camel", forbid_unknown_fields=True):
    acks: Literal["all", "1", "0", 1, 0] = "all"
    retries: bool = True
    idempotence: bool = True
    timeout: Span = Span(2_000_000)
    refresh: Span = Span(400_000)
    backoff: Span = Span(60_000, 120_000)
