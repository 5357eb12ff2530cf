"""Every setting of the server, read from the environment: QUORUMSCOPE_ and the field's name in capitals."""

import math
import os
import re
import secrets
from difflib import get_close_matches
from fractions import Fraction
from pathlib import Path
from typing import Annotated, ClassVar, Literal
from urllib.parse import urlsplit

from pydantic import Field, SecretStr, ValidationError, ValidationInfo, field_validator
from pydantic_settings import BaseSettings, NoDecode, SettingsConfigDict

from app.host_names import host_pattern, origin_as_sent
from app.terminal import Complaint

PREFIX = "QUORUMSCOPE_"
SERVICE_LINK = re.compile(
    PREFIX + r"(\w+_)?(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)"
)
SERVICE_ADDRESS = re.compile(r"(tcp|udp|sctp)://\S+:\d+")
"""Kubernetes tells every container where the services around it are. For a service `quorumscope` or
`quorumscope-zookeeper` these variables begin as our settings do, and QUORUMSCOPE_PORT is called like one."""
EVERYWHERE = ("0.0.0.0", "::")
"""Where one listens to other computers, too, and cannot know what they call this one."""
ORIGIN = re.compile(r"https?://(\*\.)?[\w.-]+(:\d+)?")
REPORT_DESTINATION = r"mailto:[^\s@?#]+@[\w.-]+(\?[^\s#]*)?|https?://[\w.-]+(:\d{1,5})?([/?][^\s#]*)?"
LOCAL_DATABASE = ".quorumscope/quorumscope.db"


def default_database() -> str:
    """Return the database in the starting folder if there is one, and otherwise the user's."""
    from platformdirs import user_data_path  # a browser's Python does not have it

    local = Path(LOCAL_DATABASE)
    return str(local if local.exists() else user_data_path("quorumscope", appauthor=False) / local.name)


class Settings(BaseSettings):
    """The server's settings. docs/settings.md lists every field; a test compares the two."""

    model_config = SettingsConfigDict(env_prefix=PREFIX, frozen=True)
    prepares: ClassVar[bool] = True
    """Reads at the start what the first visitors will ask for."""

    host: str = Field(
        default="127.0.0.1", description="Address to serve on. 0.0.0.0 means every address of this machine."
    )
    port: int = Field(default=8000, ge=0, le=65535, description="Port to serve on. 0 takes a free one.")
    log_level: Literal["critical", "error", "warning", "info", "debug"] = Field(
        default="warning", description="Least severe level that the server writes to its log."
    )
    metrics: bool = Field(default=False, description="Offer figures for Prometheus at /metrics.")
    allowed_origins: Annotated[list[str], NoDecode] = Field(
        default_factory=list,
        description="Other origins, separated by commas, whose pages can use the socket and the API. The "
        "server's own pages always can. If a proxy changes Host, name the public origin here.",
    )
    allowed_hosts: Annotated[list[str], NoDecode] = Field(
        default_factory=list,
        description="Names, separated by commas, that requests can have in Host, besides those of this "
        "machine, of the public URL and of the allowed origins. `*.example.org` means its subdomains, and * "
        "every name. A port is ignored. If it is empty, a server that other computers can reach accepts "
        "every name. Probes and `/metrics` can always use an IP address.",
    )
    embedded_by: Annotated[list[str], NoDecode] = Field(
        default_factory=lambda: ["*"],
        description="Origins, separated by commas, whose pages can show runs of this server in a frame "
        "(`/embed/`). * means every page, and an empty value none.",
    )
    trusted_proxies: str = Field(
        default="127.0.0.1",
        description="Addresses, separated by commas, of proxies whose X-Forwarded- headers the server "
        "believes. * means all.",
    )
    prefix: str = Field(
        default="",
        pattern=r"^(/[\w.~-]+)*/?$",
        examples=["/quorumscope"],
        description="Path below which a proxy serves all pages, such as `/quorumscope`; see "
        "docs/deployment.md.",
    )
    public_url: str = Field(
        default="",
        pattern=r"^(https?://[^/?#@\s]+/?)?$",
        examples=["https://quorum.example.org"],
        description="Address at which people reach this server, such as `https://quorum.example.org`. "
        "Printed links, the QR codes of classes and what *Share* copies begin with it. Without "
        "it, pages use the address at which they were opened.",
    )

    name: str = Field(
        default="Quorumscope",
        min_length=1,
        max_length=40,
        description="Name that the pages give this site, for example that of a school or a course.",
    )
    footer: str = Field(
        default="",
        max_length=500,
        description="Text at the foot of every page with a menu, for example who runs the site, or an "
        "imprint. Addresses in it become links.",
    )
    reports_to: str = Field(
        default="",
        max_length=500,
        pattern=f"^({REPORT_DESTINATION})?$",
        examples=["mailto:course@example.org"],
        description="Where *Report a mistake* leads: a `mailto:` address, or the page for a new issue. The "
        "report takes the place of `{text}` in it, or else is added as the parameter `body`. Without "
        "it, readers copy the report.",
    )

    database: str = Field(
        default_factory=default_database,
        min_length=1,
        description="File in which everything is stored; the server creates it. Without this setting, it is "
        "`.quorumscope/quorumscope.db` if the starting folder has that, and otherwise in the user's data "
        "folder. `:memory:` stores nothing beyond the end of the server, and "
        "`postgresql://USER:PASSWORD@HOST/NAME` uses PostgreSQL.",
    )
    address: str = Field(
        default="",
        pattern=r"^(\S+:\d+)?$",
        examples=["10.0.0.7:8000"],
        description="HOST:PORT at which other servers with the same PostgreSQL database reach this one. "
        "Without it, the server finds out by itself.",
    )
    lease_seconds: float = Field(
        default=3.0,
        ge=1.0,
        description="With several servers: time without a sign of life after which other servers take over "
        "a server's rooms.",
    )
    keep_days: float | None = Field(
        default=None,
        gt=0,
        description="Days after which an unused room is deleted, unless a class needs it. Without it, rooms "
        "stay.",
    )
    class_days: float | None = Field(
        default=None,
        ge=0,
        description="Days after which a class is deleted, with its questions, answers and names. They count "
        "from its end, or from the date until which homework counts. Without it, only its lead deletes it.",
    )
    course_days: float | None = Field(
        default=None,
        ge=60,
        description="Days from a course's end after which it is deleted, with its classes and marks. It is "
        "at least 60, because homework can be due that late. Without it, only its teacher deletes it.",
    )
    plan_days: float | None = Field(
        default=None,
        gt=0,
        description="Days after which a plan that nobody opens is deleted, unless a course has it. Without "
        "it, only its owner deletes it.",
    )
    max_kept_rooms: int = Field(
        default=10_000,
        ge=1,
        description="Rooms in the database, besides those of classes. If there are more, those without "
        "a command are deleted. If all have commands, new rooms run in their visitors' browsers.",
    )

    lessons: Path | None = Field(
        default=None,
        description="Folder with your own lessons, one folder each. The server reads them again whenever "
        "they are saved.",
    )
    protocols: Path | None = Field(
        default=None,
        description="Folder with your own protocols, a Python file or a folder each. The server reads them "
        "again whenever they are saved.",
    )
    lti: Path | None = Field(
        default=None,
        description="File that names the learning platforms, such as Moodle or Canvas, that can open "
        "classes here; see docs/reference/lti.md.",
    )

    live: bool = Field(default=True, description="Offer the room 'live', which is there from the start.")
    live_seed: int = Field(
        default=7, ge=0, le=2**53, description="Seed for the random numbers of the live room."
    )
    speed: float = Field(
        default=0.02,
        description="Speed of the live room at the start, in virtual seconds a second: 1/1000 to 1 "
        "(`realtime`), or `max`, with which virtual time leaps ahead while a ZooKeeper client "
        "waits.",
    )
    live_token: SecretStr = Field(
        default_factory=lambda: SecretStr(secrets.token_urlsafe(18)),
        min_length=8,
        description="Token in the live room's driver link, which the server prints. Without it, the server "
        "makes one with the database, or at each start if nothing is stored.",
    )
    live_loopback_drives: bool = Field(
        default=True,
        description="Let visitors on this machine drive the live room, unless they come through a proxy.",
    )

    sources: bool = Field(
        default=False,
        description="Serve each module of static/js as it is written, for people who change them.",
    )

    max_rooms: int = Field(
        default=300,
        ge=1,
        description="Rooms that are running. If there are more, unused ones are put to sleep, provided that"
        " rooms are stored. The last fifth is reserved for classes.",
    )
    max_viewers: int = Field(default=1500, ge=1, description="Viewers of one room at the same time.")
    max_connections: int = Field(default=5000, ge=1, description="Viewers of all rooms at the same time.")
    max_nodes: int = Field(default=25, ge=5, le=25, description="Nodes of one cluster.")
    max_events: int = Field(
        default=100_000,
        ge=2_000,
        description="Events in the history of a branch. If there are more, the oldest are deleted.",
    )
    max_messages: int = Field(
        default=2_000,
        ge=100,
        description="Messages on their way in one branch. If there are more, its time stands still until "
        "some are delivered or dropped.",
    )
    max_branches: int = Field(
        default=24,
        ge=2,
        description="Shared branches of one room. If there are more, the oldest unused one is deleted.",
    )
    max_copies: int = Field(
        default=200,
        ge=0,
        description="Visitors of one room who use their own copy of it on the server. Further copies run in"
        " the visitors' browsers.",
    )
    max_message_bytes: int = Field(
        default=2_097_152,
        ge=256,
        description="Size of one message from a viewer. With the default, a znode of 1 MB can be edited.",
    )
    max_body_bytes: int = Field(
        default=2_097_152, ge=1024, description="Size of the body of one HTTP request."
    )
    max_replay_events: int = Field(
        default=1_000_000,
        ge=100,
        description="Number of events that the server replays when somebody opens a journal.",
    )
    message_rate: float = Field(
        default=20.0, gt=0, description="Messages a second from one viewer, in the long run."
    )
    message_burst: int = Field(default=60, ge=1, description="Messages that one viewer can send at once.")
    rooms_per_minute: float = Field(
        default=30.0,
        gt=0,
        description="New rooms a minute from one address. New classes count separately, and so does what else"
        " teachers create. Rooms of lessons, of claims and of other sizes may be ten times as many.",
    )
    hello_seconds: float = Field(
        default=5.0, gt=0, description="Time in which a new connection must say hello."
    )
    idle_minutes: float = Field(
        default=60.0,
        gt=0,
        description="Time after which an unused room sleeps in the file until somebody opens it, or ends if"
        " nothing is stored. The room 'live' does neither.",
    )

    max_plans: int = Field(default=20_000, ge=1, description="Stored plans of classes.")
    max_courses: int = Field(default=10_000, ge=1, description="Stored courses.")
    max_lessons: int = Field(
        default=2_000,
        ge=0,
        description="Lessons that visitors have uploaded. 0 turns uploads off.",
    )
    max_image_megabytes: int = Field(
        default=1_000, ge=0, description="Size of all images of slides together. 0 turns uploads off."
    )
    max_classes: int = Field(
        default=50, ge=1, description="Classes that are held at the same time, with at least one open page."
    )
    max_seats: int = Field(default=600, ge=1, description="Seats of one class.")

    ticks_per_second: int = Field(default=20, ge=1, le=60, description="Batches of events a second.")
    events_per_tick: int = Field(
        default=500,
        ge=1,
        description="Events of one branch in one batch. A cluster that has more runs more slowly.",
    )
    resume_events: int = Field(
        default=5_000,
        ge=0,
        description="Missed events that a returning viewer is sent. If there are more, the viewer gets a "
        "snapshot instead.",
    )

    zookeeper: bool = Field(
        default=True,
        description="Let ZooKeeper clients connect over TCP, to the live room's ensemble and, if their "
        "drivers ask for it, to those of other rooms.",
    )
    zookeeper_host: str = Field(
        default="127.0.0.1",
        description="Address for ZooKeeper clients. Anybody who reaches it can use and disturb the rooms "
        "that are open to them.",
    )
    zookeeper_port: int = Field(
        default=2181,
        ge=0,
        le=65535,
        description="Port of the live ensemble's first server. The other servers have the ports after it. 0"
        " takes free ones.",
    )
    zookeeper_rooms: int = Field(
        default=8,
        ge=0,
        description="Rooms, besides the live one, that can be open to ZooKeeper clients at the same time.",
    )
    zookeeper_room_port: int = Field(
        default=0,
        ge=0,
        le=65535,
        description="First port for the servers of such rooms. They get free ports from there on. 0 leaves "
        "the choice to the machine.",
    )
    zookeeper_words: str = Field(
        default="*", description="Four-letter words that are answered, separated by commas. * means all."
    )
    zookeeper_max_connections: int = Field(
        default=1000, ge=1, description="Connections of ZooKeeper clients at the same time."
    )
    zookeeper_max_connections_per_server: int = Field(
        default=600, ge=1, description="Connections of ZooKeeper clients to one server at the same time."
    )
    zookeeper_max_frame_bytes: int = Field(
        default=1_048_575, ge=1024, description="Size of one request of a ZooKeeper client."
    )
    zookeeper_max_outstanding: int = Field(
        default=1000,
        ge=1,
        description="Requests of one ZooKeeper client that wait for an answer. If there are more, the "
        "server stops reading from it.",
    )
    zookeeper_max_unsent_bytes: int = Field(
        default=16_777_216,
        ge=1024,
        description="Bytes that one ZooKeeper client can have waiting. A client that leaves so many unread "
        "is disconnected.",
    )
    zookeeper_hello_seconds: float = Field(
        default=10.0, gt=0, description="Time in which a ZooKeeper client must finish its handshake."
    )

    @property
    def start_of_links(self) -> str:
        """The beginning of links for other people, or "" if no `public_url` is set."""
        return self.public_url and self.public_url + self.prefix

    def reached_at(self, host: str) -> str:
        """Return the name by which others reach what listens at `host`."""
        if host not in EVERYWHERE:
            return host
        return urlsplit(self.public_url).hostname or "127.0.0.1"

    def address_of_room(self, id: str) -> str:
        return f"{self.prefix}/rooms/{id}"

    @field_validator("port", "zookeeper_port", mode="before")
    @classmethod
    def _no_service_address(cls, value: object, info: ValidationInfo) -> object:
        if isinstance(value, str) and SERVICE_ADDRESS.fullmatch(value):
            return cls.model_fields[str(info.field_name)].default
        return value

    @field_validator("speed", mode="before")
    @classmethod
    def _pace(cls, value: object) -> object:
        if isinstance(value, str):
            words = {"realtime": 1.0, "max": math.inf}
            try:
                value = words[value] if value in words else float(Fraction(value))
            except ValueError, ArithmeticError:
                value = 0.0
        if value != math.inf and not (isinstance(value, int | float) and 0.001 <= value <= 1):
            raise ValueError("it is 1/1000 to 1, realtime or max")
        return value

    @field_validator("prefix", "public_url")
    @classmethod
    def _without_slash(cls, value: str) -> str:
        return value.rstrip("/")

    @field_validator("embedded_by")
    @classmethod
    def _origins(cls, value: list[str]) -> list[str]:
        if any(part != "*" and not ORIGIN.fullmatch(part) for part in value):
            raise ValueError(
                "an origin is written https://example.org, all of its subdomains https://*.example.org"
            )
        return value

    @field_validator("allowed_hosts")
    @classmethod
    def _host_patterns(cls, value: list[str]) -> list[str]:
        return [host_pattern(part) for part in value]

    @field_validator("allowed_origins")
    @classmethod
    def _origins_as_sent(cls, value: list[str]) -> list[str]:
        return [origin_as_sent(part) for part in value]

    @field_validator("allowed_origins", "allowed_hosts", "embedded_by", mode="before")
    @classmethod
    def _commas(cls, value: object) -> object:
        if isinstance(value, str):
            return [part.strip().rstrip("/") for part in value.split(",") if part.strip()]
        return value


class BadSettings(Complaint):
    """One sentence that names the variable, its value and what would be right."""


def _is_service_link(name: str, value: str) -> bool:
    return bool(SERVICE_LINK.fullmatch(name) or (name.endswith("_PORT") and SERVICE_ADDRESS.fullmatch(value)))


def load_settings() -> Settings:
    """Return the settings that the environment gives. Raises BadSettings for the first that is wrong or does
    not exist."""
    known = [PREFIX + name.upper() for name in Settings.model_fields]
    for name, value in sorted(os.environ.items()):
        if name.startswith(PREFIX) and name not in known and not _is_service_link(name, value):
            near = get_close_matches(name, known, 1)
            hint = f"did you mean {near[0]}?" if near else "docs/settings.md lists them all."
            raise BadSettings(f"There is no setting {name}: {hint}")
    try:
        return Settings()
    except ValidationError as error:
        first = error.errors()[0]
        field = str(first["loc"][0])
        name = PREFIX + field.upper()
        message = first["msg"].removeprefix("Value error, ")
        reason = message[0].lower() + message[1:]
        if first["type"] == "string_pattern_mismatch":
            examples = Settings.model_fields[field].examples or []
            reason = f"it is written like {examples[0]}"
        said = repr(first["input"])
        if "token" in name.lower():
            said, reason = "a secret", reason.replace("items after validation", "characters")
        raise BadSettings(f"The setting {name} is {said}, which cannot be used: {reason}.") from None
