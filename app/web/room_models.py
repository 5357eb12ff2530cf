"""What the routes of rooms send, as `/api/openapi.json` describes it. docs/api.md explains the fields.

The routes encode their answers as the socket does, and these models only describe them. So no model can
change or refuse an answer. tests/released/test_answers.py checks that the answers fit.
"""

from typing import Any, Literal

from pydantic import BaseModel, ConfigDict, Field
from pydantic.alias_generators import to_camel

ABSENT: Any = Field(default_factory=lambda: None)
"""The default of a field that is left out, and not null, where it has no value."""


class Answer(BaseModel):
    """A part of an answer. Later releases may add fields."""

    model_config = ConfigDict(extra="allow", alias_generator=to_camel)


# --- a room -------------------------------------------------------------------------------------------------


class BranchSummary(Answer):
    id: str
    parent: str | None
    fork_seq: int
    fork_time: int
    head: int
    time: int
    oldest: int
    private: bool


class RoomStory(Answer):
    """The story that a driver's page tells. The room only passes its steps on."""

    teller: str
    steps: list[dict[str, Any]]
    count: int
    holds: bool
    until: int


class RoomTransport(Answer):
    playing: bool
    speed: float
    max: bool
    now: int
    failed: bool | dict[str, str] = ABSENT
    experiment: tuple[int, int] = ABSENT
    repair: int = ABSENT
    story: RoomStory | None


class RoomPeople(Answer):
    viewers: int
    driving: bool
    in_class: bool = ABSENT


class RoomDescription(Answer):
    id: str
    life: str
    title: dict[str, str]
    config: dict[str, Any]
    services: dict[str, dict[str, Any]]
    mine: bool
    branches: list[BranchSummary]
    branch: str
    transport: RoomTransport
    people: RoomPeople


# --- a branch -----------------------------------------------------------------------------------------------

TraceEvent = tuple[int, int, str, str, str, int, list[Any], list[Any], list[Any]]
JournalEntry = tuple[int, int, str]


class ClusterView(Answer):
    seq: int
    time: int
    nodes: dict[str, dict[str, Any]]
    messages: dict[str, dict[str, Any]]
    network: dict[str, Any]
    laws: dict[str, Any]


class HistoryChunk(Answer):
    branch: str
    base: ClusterView
    events: list[TraceEvent]
    complete: bool


class ServiceExcerpt(Answer):
    branch: str
    since: int
    until: int
    events: list[TraceEvent]


class NetworkLink(Answer):
    src: str
    dst: str
    delay: str
    delays: dict[str, str]
    loss: float
    duplicate: float
    fifo: bool
    largest: int


class NetworkLinks(Answer):
    links: list[NetworkLink]


class TraceFile(Answer):
    config: dict[str, Any]
    journal: list[JournalEntry]
    events: list[TraceEvent]
    hash: str


class BranchJournal(Answer):
    config: dict[str, Any]
    commands: list[JournalEntry]
    seq: int
    time: int


# --- znodes -------------------------------------------------------------------------------------------------

Side = Literal["same", "differs", "here", "there", "nowhere"]


class ZooKeeperServer(Answer):
    server: str
    status: str
    seq: int
    time: int
    last_processed: int
    znodes: int
    digest: str


class ZnodeAcl(Answer):
    perms: int
    scheme: str
    id: str


class ZnodeSummary(Answer):
    name: str
    kinds: list[str]
    num_children: int
    ephemeral_owner: int
    data_length: int
    protected: bool = ABSENT
    ttl: int = ABSENT
    ttl_left: int | None = ABSENT


class ZnodeChild(ZnodeSummary):
    side: Side = ABSENT


class ZnodeDetails(ZnodeSummary):
    stat: dict[str, int]
    data: str | None
    withheld: bool = ABSENT
    acl: list[ZnodeAcl]


class ZnodePage(ZooKeeperServer):
    path: str
    node: ZnodeDetails | None
    side: Side = ABSENT
    children: list[ZnodeChild]
    first: int
    count: int


class FoundZnode(ZnodeSummary):
    path: str


class FoundZnodes(ZooKeeperServer):
    found: list[FoundZnode]
    more: bool


class ExportSource(Answer):
    server: str
    zxid: int
    root: str


class ExportedZnode(Answer):
    path: str
    text: str = ABSENT
    data: str | None = ABSENT
    withheld: bool = ABSENT
    acl: list[ZnodeAcl]
    kind: str
    version: int
    czxid: int
    creates: int
    ttl: int = ABSENT


class ExportedZnodes(Answer):
    zookeeper: ExportSource
    znodes: list[ExportedZnode]


class SessionWatch(Answer):
    path: str
    kind: str


class ZooKeeperSession(Answer):
    id: int
    timeout: int
    client: str
    server: str
    identities: list[tuple[str, str]]
    waiting: int
    expires: int | None
    ephemerals: list[str]
    watches: list[SessionWatch]


class ZooKeeperSessions(ZooKeeperServer):
    sessions: list[ZooKeeperSession]


class OutlinedZnode(Answer):
    path: str
    data: str
    protected: bool = ABSENT
    owner: int
    version: int
    creates: int
    children: int
    czxid: int
    mzxid: int
    pzxid: int


class OutlinedWatch(SessionWatch):
    server: str
    client: str
    session: int
    tables: list[str]


class EnsembleOutline(Answer):
    trees: dict[str, list[OutlinedZnode]]
    watches: list[OutlinedWatch]
    owners: dict[str, str]
