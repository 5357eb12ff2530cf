"""The socket's messages, as docs/api.md describes them: typed coming in, plain text going out."""

import re
from itertools import islice
from typing import Annotated, Any, Literal

import msgspec

from app.sim.errors import Refused
from app.sim.wellformed import check_message

VERSION = 1
MAX_SPAN_US = 35_000_000
"""Lessons whose elections are staged have timeouts of up to 30 s."""

Count = Annotated[int, msgspec.Meta(ge=0, le=2**53)]
Name = Annotated[str, msgspec.Meta(max_length=64)]
Id = Annotated[int, msgspec.Meta(ge=-(2**53), le=2**53)] | Name
Commands = Annotated[tuple[str, ...], msgspec.Meta(max_length=128)]


class At(msgspec.Struct, forbid_unknown_fields=True):
    """A moment: the state after event `seq` of `branch`, at virtual time `time`."""

    branch: Name
    seq: Count
    time: Count


class Resume(msgspec.Struct, forbid_unknown_fields=True):
    branch: Name
    seq: Count
    life: Name | None = None


class Hello(msgspec.Struct, tag="hello", forbid_unknown_fields=True):
    version: int
    token: Annotated[str, msgspec.Meta(max_length=200)] | None = None
    lang: Name | None = None
    resume: Resume | None = None
    services: Annotated[tuple[Name, ...], msgspec.Meta(max_length=24)] = ()
    """Those that the page needs described, with their clients; all if it names none."""
    page: Name = ""
    """A secret that the page has chosen. An earlier connection with the same one is closed."""
    tab: Name = ""
    """A secret that outlasts a reload. Commands under the same one count as one driver's."""
    actions: bool = False
    """Whether the page is sent its tab's actions, and shown its tab's copy without naming it."""
    replaces: Name = ""
    """The `page` that this tab had before it was loaded again."""
    leads: bool = False
    """Whether a branch that the sender drives stands still until the sender reports a later time."""


class Horizon(msgspec.Struct, forbid_unknown_fields=True):
    """What a look-ahead covers."""

    services: Annotated[tuple[Name, ...], msgspec.Meta(max_length=24)]
    span: Annotated[int, msgspec.Meta(ge=0, le=MAX_SPAN_US)]
    calm: bool = False
    """Whether it may end early, where only heartbeats can follow."""


class Sending(msgspec.Struct, forbid_unknown_fields=True):
    """The moment at which a service will have sent `count` more messages of a type."""

    service: Name
    message: Name
    """The type, or `*` for any message to a server."""
    count: Count
    rule: Name | None = None
    """If given, the count begins when the service applies this rule."""
    sender: Name = ""
    """If given, only this node's messages count."""
    beside: Name = ""
    """Another service that is waited for too, if it gets as far."""


class Mark(msgspec.Struct, forbid_unknown_fields=True):
    """One touch or press of an arrangement. The room passes it on and stores it, but does not execute it."""

    kind: Name
    target: Name
    commands: Annotated[tuple[Annotated[str, msgspec.Meta(max_length=600)], ...], msgspec.Meta(max_length=24)]


Marks = Annotated[tuple[Mark, ...], msgspec.Meta(max_length=48)]


class Press(msgspec.Struct, forbid_unknown_fields=True):
    """What the room records of a press. Consecutive commands with the same `id` are one action."""

    id: Name
    tab: tuple[Name, Name]
    """The services on stage, joined by commas, and their picture."""
    marks: Marks = ()
    """Those with which it was given while time stood."""


class Command(msgspec.Struct, tag="command", forbid_unknown_fields=True):
    id: Id
    text: str
    at: At | None = None
    answer: bool = False
    """Whether the branch runs on at once until the client that it tells to ask has its answer."""
    hold: bool = False
    """Whether the sender takes the clock, to tell what comes of the command."""
    seen: At | None = None
    """The moment on the sender's screen. A room that follows the sender's story advances to it first."""
    ahead: Horizon | None = None
    """The look-ahead that the answer is to carry. `hold` needs one."""
    after: Sending | None = None
    """The branch skips to that moment first."""
    careful: bool = False
    """Whether to refuse a command in the past that would end the sessions of real clients."""
    also: Commands | None = None
    """The rest of an arrangement. All of it is executed or none, and time goes on."""
    action: Press | None = None
    before: Commands = ()
    """Commands of the same press that come first. `at` and `seen` are theirs, and `after` follows them."""

    def __post_init__(self) -> None:
        if self.hold and self.ahead is None:
            raise ValueError("hold needs ahead")


class Arrange(msgspec.Struct, tag="arrange", forbid_unknown_fields=True):
    id: Id
    marks: Marks | None
    """A list pauses the branch. None ends the arrangement."""


class Move(msgspec.Struct, forbid_unknown_fields=True, kw_only=True):
    """A request that takes its sender to another branch."""

    ahead: Horizon | None = None
    """The look-ahead that the answer is to carry, if the sender leads there."""


class Undo(Move, tag="undo"):
    id: Id
    action: Name
    """The id of the sender's last action."""
    marks: Marks | None = ()
    """With None, time runs on."""
    careful: bool = False
    """As in a command."""


class Transport(msgspec.Struct, tag="transport", forbid_unknown_fields=True):
    id: Id
    action: Literal["play", "pause", "step", "rule"] | None = None
    speed: float | Literal["max"] | None = None
    services: Annotated[tuple[Name, ...], msgspec.Meta(max_length=24)] = ()


class Switch(Move, tag="switch"):
    id: Id
    branch: Name
    careful: bool = False
    """As in a command."""


class Fork(Move, tag="fork"):
    id: Id
    at: At | None = None
    private: bool = True


class Return(Move, tag="return"):
    id: Id
    keep: bool = False
    """Whether the copy waits, as after a lost connection, so that Undo can return to it."""
    action: Press | None = None


class StartOver(Move, tag="start-over"):
    id: Id
    everybody: bool = False
    """Whether a driver resets the room itself, although others use it."""
    careful: bool = False
    """With `everybody`: whether to refuse if that would end real clients' sessions or remove znodes."""
    action: Press | None = None


class Will(msgspec.Struct, tag="will", forbid_unknown_fields=True):
    id: Id
    commands: Annotated[tuple[Annotated[str, msgspec.Meta(max_length=600)], ...], msgspec.Meta(max_length=40)]
    after: Annotated[float, msgspec.Meta(ge=0, le=600)] = 0
    """Seconds."""


class Show(msgspec.Struct, tag="show", forbid_unknown_fields=True):
    id: Id
    services: Annotated[tuple[Name, ...], msgspec.Meta(max_length=24)]
    paced: bool | None = None
    background: bool | None = None
    """Whether the room's own clients and demos are wanted; None leaves that to others."""
    picture: Name = ""
    """`tree` while the page shows ZooKeeper's tree in place of the ring."""
    rests: bool = False
    """Whether the branch may rest and be renewed. The sender repeats `show` while somebody attends to it."""
    past: bool = False
    """Whether the sender reads or shares an earlier moment, which a renewal could discard."""


class Lead(msgspec.Struct, tag="lead", forbid_unknown_fields=True):
    id: Id
    leads: bool
    """As in `hello`."""


class Experiment(msgspec.Struct, tag="experiment", forbid_unknown_fields=True):
    id: Id
    events: tuple[Count, Count]
    speedup: Annotated[float, msgspec.Meta(ge=1, le=50)] = 1
    over: bool = False
    unseen: bool = False
    """Whether it is shown only afterwards, so that even an election may be fast."""


class Ahead(msgspec.Struct, tag="ahead", forbid_unknown_fields=True):
    id: Id
    services: Annotated[tuple[Name, ...], msgspec.Meta(max_length=24)]
    span: Annotated[int, msgspec.Meta(ge=0, le=MAX_SPAN_US)]
    """Virtual microseconds."""
    calm: bool = False
    """As in a horizon."""
    at: At | None = None
    """A past moment of the branch. The answer is then about a copy that gets `commands` there."""
    commands: Commands = ()


class Slots(msgspec.Struct, forbid_unknown_fields=True, omit_defaults=True):
    label: Name
    node: Name
    need: Annotated[int, msgspec.Meta(ge=0, le=1_000)]
    names: tuple[tuple[Name, Count], ...]
    entry: dict[str, Any] | None = None


class Band(msgspec.Struct, forbid_unknown_fields=True):
    label: Name
    node: Name
    members: tuple[Name, ...]


class Beat(msgspec.Struct, forbid_unknown_fields=True, omit_defaults=True):
    """A sentence, as a key of the catalogues, and what is shown with it. The room only passes it on."""

    start: Count = msgspec.field(name="from")
    to: Count
    key: Annotated[str, msgspec.Meta(max_length=128)]
    params: dict[str, Any]
    phase: Name
    subject: tuple[Name, ...]
    message: Count
    board: bool
    timers: bool
    slots: Slots | None = None
    client: Name = ""
    txn: Name = ""
    about: str = ""
    event: Count = 0
    is_summary: bool = msgspec.field(default=False, name="isSummary")
    cells: tuple[tuple[Name, Name], ...] = ()
    band: Band | None = None
    stake: dict[Literal["column"], Count] = {}
    words: dict[Literal["en", "zh"], Annotated[str, msgspec.Meta(max_length=300)]] = {}
    """A teacher's own or a claim's, which take the place of the key's."""


class Step(msgspec.Struct, forbid_unknown_fields=True):
    start: Count
    legs: Annotated[
        tuple[tuple[Count, Annotated[float, msgspec.Meta(ge=1e-6, le=100)]], ...], msgspec.Meta(max_length=32)
    ]
    """From `start` on: up to which virtual time the picture runs at which speed."""
    beats: Annotated[dict[Name, Beat], msgspec.Meta(max_length=2)]
    """By service."""


class Origin(msgspec.Struct, forbid_unknown_fields=True):
    """The stretch of trace that a story was cut from. With it, a driver's page can cut the story again."""

    since: Count
    """The event after which it begins."""
    began: Count
    horizon: Count
    """The virtual time at which the look-ahead ended."""
    actions: Annotated[tuple[tuple[Count, Count], ...], msgspec.Meta(max_length=24)]
    """The first and last event of its commands, and then of the earlier ones that these interrupted."""
    after: Count
    """The event from which the driver has looked ahead."""
    settled: Count = 0
    """The virtual time at which the cluster has settled; 0 for a story that ends with its result."""
    arranged: bool | msgspec.UnsetType = msgspec.UNSET
    """Whether its opening sentence lists the parts of an arrangement."""


class PastAction(msgspec.Struct, forbid_unknown_fields=True):
    seq: Count
    time: Count
    tab: tuple[Name, Name]
    marks: Marks = ()
    origin: Origin | None = None


class Adopt(msgspec.Struct, tag="adopt", forbid_unknown_fields=True):
    """Makes commands of the journal the sender's actions, as in a room that a link has made."""

    id: Id
    actions: Annotated[tuple[PastAction, ...], msgspec.Meta(max_length=1_000)]


class Tell(msgspec.Struct, tag="tell", forbid_unknown_fields=True):
    id: Id
    steps: Annotated[tuple[Step, ...], msgspec.Meta(max_length=24)]
    count: Annotated[int, msgspec.Meta(ge=0, le=24)]
    after: Count
    """The event from which the sender has looked ahead."""
    seconds: Annotated[float, msgspec.Meta(ge=0, le=600)]
    """With 0 the sender lets go of the clock, and with more it holds it."""
    until: Count
    """The virtual time on the sender's screen. The branch advances to it, and no further."""
    position: Annotated[int, msgspec.Meta(ge=0, le=24)] | None = None
    """The index of the step on the sender's screen; without it, the last."""
    origin: Origin | None = None
    keep: bool = False
    """Whether only `until` is new."""
    resumes: Name = ""
    """The viewer whose story the sender takes over."""
    branch: Name = ""
    """The branch that the sender's page shows. The room may have moved the sender to another meanwhile."""


DriverRequest = Command | Transport | Will | Experiment | Ahead | Tell | Arrange | Adopt
Request = DriverRequest | Undo | Switch | Fork | Return | StartOver | Show | Lead
_decoder: msgspec.json.Decoder[Hello | Request] = msgspec.json.Decoder(Hello | Request)
_encoder = msgspec.json.Encoder()


_TOKEN = re.compile(r'"[^"\\]*+(?:\\.[^"\\]*+)*+"?|[][{}:,]|[^][{}:,"\s]+', re.DOTALL)
_LOOKED_AT = 50_000
"""Tokens of a wrong message in which its `id` is looked for. No right one has as many before it."""
_id: msgspec.json.Decoder[Id] = msgspec.json.Decoder(Id)


def decode(text: str) -> Hello | Request:
    return decode_message(text, _decoder)


def decode_message[T](text: str, decoder: msgspec.json.Decoder[T]) -> T:
    """Decode what somebody says over a socket. Raises Refused if it cannot be read."""
    try:
        check_message(text)
        return decoder.decode(text)
    except Refused as refused:
        raise Refused("bad-message", detail=refused) from None
    except msgspec.DecodeError as error:
        raise Refused("bad-message", detail=str(error)) from None


def id_of(text: str) -> int | str | None:
    """Return the `id` of a message that could not be read, so that the refusal can name it; None if there is
    none near its beginning."""
    depth, before = 0, ("", "")
    for match in islice(_TOKEN.finditer(text), _LOOKED_AT):
        token = match[0]
        if depth == 1 and before == ('"id"', ":"):
            try:
                return _id.decode(token)
            except msgspec.DecodeError:
                return None
        depth += (token in "[{") - (token in "]}")
        before = (before[1], token)
    return None


def message(type: str, **fields: Any) -> str:
    return _encoder.encode({"type": type, **fields}).decode()


def with_fields(text: str, **fields: Any) -> str:
    """Return an encoded message with further fields at its end."""
    return f"{text[:-1]},{_encoder.encode(fields).decode()[1:]}"


def batch(branch: str, now: int, events_json: bytes, skipped: int = 0, until: int | None = None) -> str:
    """Return a batch of events as a message. The events are encoded already; the envelope is laid around
    them."""
    more = f',"skipped":{skipped}' if skipped else ""
    more += "" if until is None else f',"until":{until}'
    return f'{{"type":"events","branch":"{branch}","now":{now},"events":{events_json.decode()}{more}}}'
