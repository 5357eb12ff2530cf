"""A class that is being held: its state, the pages that are open, and what each is told.

What everybody sees is encoded once and pushed to all, as in a room (app/rooms/viewer.py); nobody waits for
anybody. Counts may wait a little, so that five hundred answers are a few messages and not five hundred times
five hundred.
"""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import time
from collections.abc import Callable, Container, Iterable, Iterator

from msgspec.structs import replace

from app.rooms import wire
from app.rooms.room import Room
from app.rooms.viewer import Send, Viewer
from app.sim.errors import Refused
from app.storage.database import NotKept, keep, keep_unless_disk_refuses
from app.teach.classes import messages
from app.teach.classes.ballots import decision_after_vote
from app.teach.classes.events import (
    LEAD,
    PROJECTOR,
    SERVER,
    Answer,
    AnswerOutcome,
    Came,
    Cast,
    Claim,
    Decide,
    End,
    Erase,
    Event,
    GoLive,
    HandOver,
    Join,
    Merge,
    Place,
    Play,
    Reach,
    Remove,
    Rename,
    Respond,
    TakeBack,
    Went,
)
from app.teach.classes.facts import FLEETING, Fact
from app.teach.classes.keeping import ClassFacts, Keeper, StoredClass
from app.teach.classes.moderation import needs_moderation
from app.teach.classes.more_time import as_stored
from app.teach.classes.play import Inboxes, answering_node, answers_of, as_predicted, choose, play, ways_of
from app.teach.classes.reduce import fold, reduce, unique_name
from app.teach.classes.rules import Audience, find_person
from app.teach.classes.screen import Ending, Lecture
from app.teach.classes.state import ClassState
from app.texts import Lang

SOON = 0.25  # seconds that a count may be late
ATTENDANCE_SECONDS = 60.0
"""The most attendance that a student loses who is connected when the server ends."""
MOST_PROJECTORS = 20


def wall_milliseconds() -> int:
    return int(time.time() * 1000)


def _phase_of(state: ClassState) -> tuple[str, str] | None:
    """Return the id and the phase of the practice round on the screens."""
    question = state.question
    return (question.id, question.phase) if question and question.practice else None


class Session:
    def __init__(self, opened: ClassFacts, keeper: Keeper, room: Room | None) -> None:
        self.class_facts = opened
        self.id = opened.id
        self.room = room
        self.last_used = opened.opened
        self.last_led = wall_milliseconds()
        """When the lead last acted or closed a page, or else when this server took the class."""
        self.state = opened.first_state()
        self.addresses: set[str] = set()
        """From where people have come: whoever types a wrong code there locks nobody out of this class."""
        self.opener = ""
        """The address that opened the class, as `holder_of` names it. It is not stored."""
        self.has_had_page = False
        """Whether a page has been open since the class came into memory."""
        self.is_paused = False
        """Whether the class has given up its room, to make way for another class."""
        self.links: dict[str, Viewer] = {}
        self.on_room_change: Callable[[Room], None] = lambda room: None
        """Told of the room to which the class goes."""
        self.on_practice: Callable[[], None] = lambda: None
        """Called when students may need variants, now or soon."""
        self.moving = asyncio.Lock()
        """Held while the class goes to another screen."""
        self.lecture: Lecture | None = None
        """Unfolded when the first page asks for the class."""
        self.endings: dict[str, Ending] = {}
        """Where Back leads after an experiment. It is not stored, so after a restart Back finds the pose."""
        self.judging: set[str] = set()
        """Students whose challenges are being replayed."""
        self.keeper = keeper
        self._count = 0
        self._numbers = itertools.count(1)
        self._public = False
        self._is_batching = False
        self._screen_sent = ""
        self._people: set[str] = set()
        self._due: asyncio.TimerHandle | None = None
        self._attendance_due: asyncio.TimerHandle | None = None
        self._inboxes: Inboxes | None = None
        self._adopted: Room | None = None

    def restore(self, kept: StoredClass) -> None:
        """Restore the class as it was when the last fact was kept; nobody is here yet."""
        self.state = fold(self.state, kept.facts)
        self._count, self.last_used = len(kept.facts), kept.used
        self.keeper.follow(self.state.room)
        self.begin()

    def begin(self) -> None:
        """Make the room obey the class from now on."""
        if not self.state.ended and self.room is not None:
            self.is_paused = False
            self._settle()

    def pause(self) -> None:
        """Give up the room, so that it may sleep."""
        self._leave_room()
        self._release_adopted()
        self.room, self.is_paused = None, True

    def move(self, room: Room, reach: Reach | GoLive) -> None:
        """Move the class to a part of the plan or to its live cluster. A room that it leaves obeys its own
        driver again, except the server's live room, which stays the class's until its end."""
        if room is not self.room:
            self._leave_room()
            if self.room is not None and self.room.permanent:
                self.room.audience.set_class_driver(LEAD)
                self._adopted = self.room
            self.room = room
        self.say(SERVER, reach)
        self.on_room_change(room)
        self.begin()

    def _release_adopted(self) -> None:
        if self._adopted is not None:
            self._adopted.audience.set_class_driver(None)
            self._adopted = None

    def _leave_room(self) -> None:
        if self.room is None or self.state.ended:
            return
        for node in sorted(self.state.played_nodes):
            play(self.room, node, ())
        if self._inboxes is not None:
            self.room.clock.external.remove(self._inboxes)
            self._inboxes = None
        self.room.audience.set_class_driver(None)
        self.room.audience.is_predicting = False

    # -- what happens ----------------------------------------------------------------------------------------

    def say(self, by: str, event: Event, page: Viewer | None = None, vetted: bool = False) -> int:
        """Change the class by an event, and return the number of the write that keeps it, or 0 when nothing
        needs to be kept. `page` is where the event comes from: it need not be told what it shows already.
        `vetted` words were not typed by a student. Raises Refused."""
        if isinstance(event, Join | Rename):
            event = replace(event, name=unique_name(self.state, event.name, event.person or by))
        now = wall_milliseconds()
        if isinstance(event, Answer | Respond):
            event = as_stored(self.state, by, event, now)
        present = self._present() if isinstance(event, End | Merge) else ()
        fact = Fact(by, now, event, present, not vetted and needs_moderation(self.state, by, event))
        before = self.state
        self.state, told = reduce(before, fact)
        self.last_used = fact.at
        self.last_led = now if by == LEAD or event == Went(LEAD) else self.last_led
        number = self._store(fact) if self._is_kept(event) else 0
        self._follow_up(before, event, page)
        self._send_changes(told)
        return number

    def _store(self, fact: Fact) -> int:
        self._count += 1
        return self.keeper.add(self.id, self._count, fact)

    def _present(self) -> tuple[str, ...]:
        return () if self.state.ended else tuple(id for id, p in self.state.people.items() if p.is_connected)

    def record_attendance(self) -> None:
        """Store who is connected now, and do so again every ATTENDANCE_SECONDS while anybody is. The event of
        that fact changes nothing in a class that is restored."""
        self._cancel_attendance()
        if self.links and (present := self._present()):
            self.last_used = wall_milliseconds()
            self.state = self.state.with_attendance(present, self.last_used)
            self._store(Fact(SERVER, self.last_used, Went(LEAD), present))
            self._schedule_attendance()

    def _cancel_attendance(self) -> None:
        if self._attendance_due is not None:
            self._attendance_due.cancel()
            self._attendance_due = None

    def _schedule_attendance(self) -> None:
        if self._attendance_due is None:
            self._attendance_due = asyncio.get_running_loop().call_later(
                ATTENDANCE_SECONDS, self.record_attendance
            )

    def _is_kept(self, event: Event) -> bool:
        if isinstance(event, Went):
            return (
                event.person != LEAD
                and not self.state.people[event.person].is_connected
                and not self.state.ended
            )
        return not isinstance(event, FLEETING)

    async def is_stored(self) -> bool:
        """Wait for all that has happened in the class, and return whether it is committed. For answers that
        have a field `kept`."""
        return await self.keeper.database.wait_until_settled(self.keeper.database.last_write)

    async def keep(self) -> None:
        """Wait until all that has happened in the class is committed. Raises NotKept if it is not."""
        await keep(self.keeper.database, self.keeper.database.last_write)

    async def keep_unless_disk_refuses(self) -> bool:
        """Wait for the class and its room as `keep` does, but return False while the disk refuses all writes:
        a lecture goes on."""
        kept = await keep_unless_disk_refuses(self.keeper.database, self.keeper.database.last_write)
        if self.room is None or self.state.ended:
            return kept
        return await self.room.barrier.keep_unless_disk_refuses() and kept

    async def change(self, by: str, event: Event) -> None:
        """Change the class by an event, and wait until that is committed. Raises Refused or NotKept."""
        self.check_storable()
        self.say(by, event)
        await self.keep()

    def check_storable(self, in_lecture: bool = False) -> None:
        """Raise NotKept before anything changes if it is known that the change would be refused."""
        database = self.keeper.database
        if database.trouble and not (in_lecture and database.disk_refuses):
            raise NotKept

    def _follow_up(self, before: ClassState, event: Event, page: Viewer | None) -> None:
        """Apply to the room and the connections what follows from an event."""
        if self.state.vote not in (None, before.vote) or not self.state.shows_cluster:
            self._stand_still()
        if isinstance(event, Reach) and (slide := messages.slide(self.state)):
            self._push(self.links.values(), slide)
        if _phase_of(self.state) != _phase_of(before):
            self.show_sheets()
        if isinstance(event, Merge):
            self.show_sheets({event.into})
        if isinstance(event, Came | Reach) or _phase_of(self.state) != _phase_of(before):
            self.on_practice()
        if isinstance(event, Place):
            self._push((link for link in self.links.values() if link is not page), messages.place(self.state))
            if before.place is None or (before.place.services, before.place.branch) != (
                event.services,
                event.branch,
            ):
                # Other messages can be answered: while nodes are played, by all; the lead may let them be.
                self._push(
                    self.links.values() if self.state.plays else self._lead_pages(),
                    self._message_to_all(),
                )
                self._arm()
        if isinstance(event, End):
            self._release_adopted()
        if isinstance(event, Remove):
            self._close(event.person)
        is_new_rule = isinstance(event, Claim | Play | HandOver | TakeBack | Remove | Erase | Merge | End)
        if is_new_rule or before.is_predicting != self.state.is_predicting:
            self._settle(before)

    def _stand_still(self) -> None:
        """Pause the run while people answer, because it would tell them, and while no screen shows it. No
        page of the lead's may be there to stop it."""
        branch = self.room.tree.current if self.room else None
        if branch and branch.playing:
            branch.playing = False
            branch.show_transport()

    def _settle(self, before: ClassState | None = None) -> None:
        """Make the room do what the class decided: who drives, and which nodes wait for their players."""
        if self.room is None:
            return
        self.room.audience.set_class_driver(None if self.state.ended else self.state.driver or LEAD)
        self.room.audience.is_predicting = self.state.is_predicting
        self._listen(self.room)
        left = before.played_nodes - self.state.played_nodes if before else set()
        for node in sorted(left):
            play(self.room, node, ())
        self._arm()

    def _listen(self, room: Room) -> None:
        """Listen to what is sent to played nodes, while there are any."""
        if self._inboxes is None and self.state.plays:
            self._inboxes = Inboxes(room, lambda: self.state.played_nodes, self._arm)
            room.clock.external.append(self._inboxes)
        elif self._inboxes is not None and not self.state.plays:
            room.clock.external.remove(self._inboxes)
            self._inboxes = None

    def _arm(self) -> None:
        """Hold the messages for nodes that are played, also on a branch that the lead has just made."""
        if self.room is not None:
            for node in sorted(self.state.played_nodes):
                play(self.room, node, self.played_services())

    def played_services(self) -> list[str]:
        """Return the services that are played: those that the class looks at, else all that can be."""
        services = self.room.config.services if self.room else []
        shown = self.state.place.services if self.state.place else ()
        return [s for s in services if answers_of(s) and (s in shown or not shown)]

    def act(self, by: str, message: int, way: str) -> tuple[AnswerOutcome | None, int]:
        """Carry out what a student says of a message. The player of a node answers it, or crashes or restarts
        the node; a team votes on that; whoever has no node predicts it. Return what the protocol says of the
        answer, and the number of the write that keeps it. Raises Refused."""
        room, person = self.room, self.state.people.get(by)
        if room is None or person is None or person.removed or not (person.node or message):
            raise Refused("class-inbox")
        node = person.node or answering_node(room, message, way)
        cast = Cast(room.tree.current.id, node, message, way)
        done = decision_after_vote(self.state, cast, by) if person.node else ""
        if not done:
            return None, self.say(by, cast)
        predicted = as_predicted(room, message, done)
        outcome = choose(room, node, message, done)
        self.say(by, cast)
        number = self.say(SERVER, Decide(cast.branch, node, message, done, predicted, outcome))
        return (None if self.state.teams else outcome), number

    def watch(self, person: str, seat: str) -> None:
        """Show that student's cluster on the pages of `seat`, which is the lead's or a projector's. With no
        student, show what everybody sees."""
        if self.room is None:
            return
        audience = self.room.audience
        viewers = list(audience.viewers.values())
        of = [v for v in viewers if person and v.seat == person]
        if person and not of:
            sought = find_person(self.state, person)
            raise Refused("class-elsewhere" if sought.is_connected else "class-away", name=sought.name)
        for viewer in [v for v in viewers if v.seat == seat]:
            if of:
                audience.visit(viewer, max(of, key=lambda v: v.private is not None))
            elif viewer.host is not None:
                audience.show(viewer, self.room.tree.current)

    # -- pages -----------------------------------------------------------------------------------------------

    def enter(self, seat: str, lang: Lang, send: Send) -> Viewer:
        """Connect a page of the lead, of a student or of a projector, and send it at once all that it may
        see."""
        if seat == PROJECTOR and sum(v.seat == PROJECTOR for v in self.links.values()) >= MOST_PROJECTORS:
            raise Refused("class-projectors", limit=MOST_PROJECTORS)
        link = Viewer(f"k{next(self._numbers)}", lang, send, self._show_all)
        link.seat = seat
        if seat != PROJECTOR:
            self.say(SERVER, Came(seat))
            self._schedule_attendance()
        self.links[link.id] = link
        self.has_had_page = True
        self._show_all(link)
        return link

    def leave(self, link: Viewer) -> None:
        link.leave()
        if self.links.pop(link.id, None) and link.seat != PROJECTOR:
            self.say(SERVER, Went(link.seat))
        if not self.links:
            self._cancel_attendance()  # the timer would keep the class in memory

    def _close(self, person: str) -> None:
        """Send a removed person the reason, on each of the person's connections."""
        for link in [link for link in self.links.values() if link.seat == person]:
            link.push(messages.to_person(self.state, person))

    # -- what is told ----------------------------------------------------------------------------------------

    def _send_changes(self, told: Audience) -> None:
        self._public = self._public or told.public
        self._people |= set(told.people)
        if self._is_batching:
            return
        if told.at_once:
            self.flush()
        elif told.lead and self._due is None:
            with contextlib.suppress(RuntimeError):  # no loop: facts that are folded at the start
                self._due = asyncio.get_running_loop().call_later(SOON, self.flush)

    @contextlib.contextmanager
    def batch(self) -> Iterator[None]:
        """Tell the pages only the result of the events in this block, which must not await anything."""
        self._is_batching = True
        try:
            yield
        finally:
            self._is_batching = False
            self.flush()

    def flush(self) -> None:
        if self._due is not None:
            self._due.cancel()
            self._due = None
        people, self._people = self._people, set()
        if self._public:
            self._public = False
            self._send_new_screen()
            self._push(self.links.values(), self._message_to_all())
            if self.state.waits:
                self._push(
                    (link for link in self.links.values() if link.seat == PROJECTOR),
                    messages.arrivals(self.state),
                )
        owned = {person: messages.to_person(self.state, person) for person in people}
        for link in self.links.values():
            if link.seat in owned:
                link.push(owned[link.seat])
        if leads := self._lead_pages():
            self._push(leads, messages.to_lead(self.state, self.room, self.lecture, wall_milliseconds()))

    def _message_to_all(self) -> str:
        facts, ways = self.class_facts, ways_of(self.played_services())
        about = {"id": facts.id, "code": facts.code, "title": facts.title, "led": self.last_led}
        return messages.to_all(self.state, self.room, **about, now=wall_milliseconds(), ways=ways)

    def _send_new_screen(self) -> None:
        if (screen := messages.screen(self.state, self.room, self.lecture)) != self._screen_sent:
            self._screen_sent = screen
            self._push(self.links.values(), screen)

    def _lead_pages(self) -> list[Viewer]:
        return [link for link in self.links.values() if link.seat == LEAD]

    @staticmethod
    def _push(links: Iterable[Viewer], text: str) -> None:
        for link in list(links):
            link.push(text)

    def _show_all(self, link: Viewer) -> None:
        """Send everything to a page that has just come or could not keep up: its lead, too, goes on from
        where the class is."""
        if self.state.place is not None:
            link.push(messages.place(self.state))
        if slide := messages.slide(self.state):
            link.push(slide)
        self._show_sheet(link)
        if screen := messages.screen(self.state, self.room, self.lecture):
            link.push(screen)
        link.push(self._message_to_all())
        if link.seat in self.state.people:
            link.push(messages.to_person(self.state, link.seat))
        if link.seat == LEAD:
            link.push(messages.to_lead(self.state, self.room, self.lecture, wall_milliseconds()))
        if link.seat == PROJECTOR and self.state.waits:
            link.push(messages.arrivals(self.state))

    def show_sheets(self, seats: Container[str] | None = None) -> None:
        """Send the pages of these seats, or all pages, their practice question."""
        for link in list(self.links.values()):
            if seats is None or link.seat in seats:
                self._show_sheet(link)

    def _show_sheet(self, link: Viewer) -> None:
        if sheet := messages.sheet(self.state, link.seat):
            link.push(sheet)

    async def hang_up(self, seat: str = LEAD) -> None:
        """Disconnect all pages of a seat, so that they reconnect with the link that holds now."""
        room = self.room.audience.viewers.values() if self.room else ()
        for page in [it for it in (*self.links.values(), *room) if it.seat == seat]:
            page.hang_up()

    def let_go(self) -> None:
        """Disconnect everybody, because this server lets go of the class: whoever is here comes again."""
        links, self.links = self.links, {}
        for link in links.values():
            link.send_away()
        if self._due is not None:
            self._due.cancel()

    # -- seats -----------------------------------------------------------------------------------------------

    def take_seat(self, name: str, lang: Lang, seat: str, vetted: bool = False) -> str:
        """Add a student, and return the student's id from now on."""
        person = f"p{len(self.state.people) + 1}"
        self.say(SERVER, Join(person, name, lang, seat), vetted=vetted)
        return person

    def end(self) -> None:
        """End a class that is deleted: tell whoever is here, and let the room go on as any other."""
        text = wire.message("deleted")
        self._push(self.links.values(), text)
        self.links.clear()
        self._leave_room()
        self._release_adopted()
        self.state = replace(self.state, ended=True)  # what is said from now on is refused, not kept
        if self._due is not None:
            self._due.cancel()
