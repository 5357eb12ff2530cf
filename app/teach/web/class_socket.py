"""`/ws/classes/{id}`: what a class tells its members, and what they say. See docs/reference/socket.md."""

from typing import Annotated, Any, Literal

import msgspec
from starlette.websockets import WebSocket

from app.rooms import wire
from app.rooms.hub import Hub
from app.rooms.shared import SharedHub
from app.rooms.viewer import Send, Viewer
from app.server.socket import Socket, Visit
from app.sim.errors import Refused
from app.teach.classes.events import LEAD, PROJECTOR, End, Said
from app.teach.classes.keeping import Role
from app.teach.classes.plan import ScreenName
from app.teach.classes.presses import Way
from app.teach.classes.registry import Classes
from app.teach.classes.session import Session
from app.teach.courses.rights import check_role
from app.teach.lecture.conductor import Conductor
from app.teach.web.class_access import check_named_seat
from app.teach.web.class_scores import record_final_scores
from app.texts import Lang
from app.visitors import from_this_machine


class Hello(msgspec.Struct, tag="hello", forbid_unknown_fields=True):
    version: int
    role: Literal["lead", "student", "projector"]
    lang: wire.Name | None = None
    seat: wire.Name | None = None


class Say(msgspec.Struct, tag="say", forbid_unknown_fields=True):
    id: wire.Id
    event: Said


class Act(msgspec.Struct, tag="act", forbid_unknown_fields=True):
    """The action of a node's player on a message, or `crash` or `restart` without one."""

    id: wire.Id
    way: wire.Name
    message: Annotated[int, msgspec.Meta(ge=0, le=2**53)] = 0


class Press(msgspec.Struct, tag="press", forbid_unknown_fields=True):
    """The lead moves the class. `turn` is the position that the sender saw, and `screen` where to jump, or
    the tab and the live cluster (see `effect_of`)."""

    id: wire.Id
    way: Way
    turn: int
    screen: ScreenName = ""


_hello = msgspec.json.Decoder(Hello)
_decoder: msgspec.json.Decoder[Say | Act | Press] = msgspec.json.Decoder(Say | Act | Press)


class ClassVisit(Visit):
    def __init__(self, session: Session, viewer: Viewer, role: Role, conductor: Conductor) -> None:
        super().__init__(viewer)
        self._conductor = conductor
        self._session = session
        self._role = role

    async def answer(self, text: str) -> str:
        """Execute what the message asks for, and return the acknowledgement. What is acknowledged survives a
        crash of the server, unless `kept` is false."""
        request, session = wire.decode_message(text, _decoder), self._session
        if isinstance(request, Press):
            return await self._press(request)
        if isinstance(request, Act):
            verdict, number = session.act(self.viewer.seat, request.message, request.way)
        else:
            check_role(session, self._role, request.event)
            verdict, number = None, session.say(self.viewer.seat, request.event, self.viewer)
            if isinstance(request.event, End):
                await record_final_scores(session, self._conductor.shelf)
        kept = await session.is_stored() if number else not session.keeper.database.trouble
        more: dict[str, Any] = ({"verdict": verdict} if verdict else {}) | ({} if kept else {"kept": False})
        return wire.message("ok", id=request.id, **more)

    async def _press(self, press: Press) -> str:
        if self.viewer.seat != LEAD:
            raise Refused("class-not-yours")
        is_current = await self._conductor.press(press.way, press.turn, press.screen)
        kept = {} if await self._session.is_stored() else {"kept": False}
        return wire.message("ok", id=press.id, stale=not is_current, **kept)

    def leave(self) -> None:
        self._session.leave(self.viewer)


class ClassSocket(Socket[Hello]):
    def __init__(self, hub: Hub, classes: Classes) -> None:
        super().__init__(hub)
        self._classes = classes

    async def locate(self, socket: WebSocket) -> None:
        """Find the class. Raises HeldElsewhere if another server has it."""
        await self._classes.locate(socket.path_params["id"])

    def read_hello(self, text: str) -> Hello:
        return wire.decode_message(text, _hello)

    async def enter(self, socket: WebSocket, hello: Hello, lang: Lang, say: Send) -> Visit:
        id = socket.path_params["id"]
        await self._classes.locate(id)  # it may have left memory before the `hello`
        role = (
            await self._classes.role_of(self._classes.get(id), socket.cookies) if hello.role == LEAD else ""
        )
        drives = self._settings.live_loopback_drives and from_this_machine(socket)
        conductor = Conductor(
            self._classes.get(id), self._classes, self._hub, socket.app.state.lessons, lang,
            drives_live_room=drives and not isinstance(self._hub, SharedHub),
        )  # fmt: skip
        await conductor.lecture()
        session = self._classes.get(id)  # it may have been deleted meanwhile
        seat = self._seat(session, hello, role, socket)
        self._classes.check_connections(session)
        viewer = session.enter(seat, lang, say)
        if socket.client is not None and seat != PROJECTOR:
            session.addresses.add(socket.client.host)
        return ClassVisit(session, viewer, role, conductor)

    def _seat(self, session: Session, hello: Hello, role: Role, socket: WebSocket) -> str:
        """Return the seat of whoever connects. To lead a class takes its private link, to take part a seat;
        its name is enough for a projector."""
        if hello.role == PROJECTOR:
            return PROJECTOR
        if hello.role == LEAD:
            if not role:
                raise Refused("class-lead")
            return LEAD
        seat = self._classes.student_of(session, socket.cookies)
        if not seat:
            raise Refused("class-seat")
        check_named_seat(session, seat, hello.seat)
        return seat
