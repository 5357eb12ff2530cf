"""One person's connection: what is sent to it, and what happens when it cannot keep up."""

import asyncio
from collections.abc import Callable, Coroutine
from functools import partial
from typing import Any

from app.rooms.actions import Actions
from app.rooms.write_barrier import WriteBarrier
from app.sim.commands import Command
from app.texts import Lang

Send = Callable[[str], Coroutine[Any, Any, None]]


class Viewer:
    """A viewer of a room, for whom nobody ever waits.

    The coroutine that sends is stepped once by hand. It finishes at once unless the connection's write buffer
    is full; then it is taken back (it had written nothing), the viewer is *behind*, and whatever else happens
    is not sent to it. A task of its own waits until the buffer has drained and asks the room for the state of
    the world once.
    """

    def __init__(
        self,
        id: str,
        lang: Lang,
        send: Send,
        resync: Callable[[Viewer], None],
        barrier: WriteBarrier | None = None,
    ) -> None:
        self.id = id
        self.lang = lang
        self.author = id
        """Whose its commands and copies are."""
        self.actions: tuple[str, Actions] | None = None
        """The branch and the actions that it was last sent. None if it has not asked for them."""
        self.described_services: tuple[str, ...] = ()
        """Those that it wants described; all if it has named none."""
        self.config_text = ""
        """The configuration that it was last sent."""
        self.page = ""
        """The secret from its `hello`."""
        self.drives = False
        self.proved = False
        """It drives unless a class is held in the room."""
        self.wants_lead = False
        self.is_away = False
        """Whether others have waited in vain for it, so that it leads nothing until it shows attention."""
        self.seat = ""
        """In that class: `lead`, or a student's."""
        self.private: str | None = None
        self.host: Viewer | None = None
        """Whom it watches: it sees what that one sees, and can do nothing there."""
        self.shown_services: tuple[str, ...] = ()
        """The services that its page shows, as far as it says so."""
        self.picture = ""
        """`tree` while its page shows ZooKeeper's tree, in which no messages need slow motion."""
        self.paced: bool | None = None
        """Whether it wants the room to skip silence now; None if it leaves that to others."""
        self.background: bool | None = None
        """Whether it wants the room's own clients to work; None if it leaves that to others."""
        self.allows_rest = False
        """Whether its branch may rest, and be renewed, while it watches."""
        self.reads_until = 0.0
        """The wall time until which it counts as a reader of the past."""
        self.will: tuple[tuple[Command, str], ...] = ()
        """Commands to be given when it has been gone for `grace` seconds, however it went."""
        self.grace = 0.0
        self.hang_up: Callable[[], None] = lambda: None
        """Closes the connection, so that its page connects again."""
        self.is_behind = False
        self.has_left = False
        self.times_behind = 0
        self._send = send
        self._resync = resync
        self._barrier = barrier or WriteBarrier()
        self._catching_up: asyncio.Task[None] | None = None
        self._held: tuple[list[str], str] | None = None
        """While the room's gate is closed: what waits to be sent, and `config_text` from before."""

    @property
    def may_lead(self) -> bool:
        """Whether its branch is to wait for it. A student who drives a class's branch sets no pace."""
        drives = self.private is not None or (self.drives and self.seat in ("", "lead"))
        return self.wants_lead and drives and self.host is None and not self.is_away

    def push(self, text: str) -> None:
        if self._held is not None:
            self._held[0].append(text)
        else:
            self._barrier.run_when_durable(partial(self._send_now, text))

    def hold_messages(self) -> None:
        self._held = [], self.config_text

    def release_messages(self) -> None:
        held, self._held = self._held, None
        for text in held[0] if held else ():
            self.push(text)

    def discard_messages(self) -> None:
        """Send the present state in place of what was held."""
        if self._held is not None:
            (_, self.config_text), self._held = self._held, None
        self._resync(self)

    def _send_now(self, text: str) -> None:
        if self.is_behind or self.has_left:
            return
        try:
            sending = self._send(text)
            sending.send(None)
        except StopIteration:
            return
        except Exception:  # the connection is lost; its own task notices and leaves the room
            self.has_left = True
            return
        sending.close()
        self.is_behind = True
        self.times_behind += 1
        self._catching_up = asyncio.get_running_loop().create_task(self._catch_up(text))

    async def reply(self, text: str) -> None:
        """Send an answer to this viewer's own message; only this viewer waits for it."""
        try:
            await self._send(text)
        except Exception:
            self.has_left = True

    async def _catch_up(self, text: str) -> None:
        await self.reply(text)
        self.is_behind = False
        if not self.has_left:
            self._resync(self)

    def send_away(self) -> None:
        if not self.has_left:
            self.has_left = True
            self.hang_up()

    def leave(self) -> None:
        self.has_left = True
        if self._catching_up is not None:
            self._catching_up.cancel()
