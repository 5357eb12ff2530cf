"""What the core needs to know of the classes that are held in its rooms."""

from collections.abc import Mapping


class Seating:
    """By itself, the seating of a server that holds no classes."""

    @property
    def is_lost(self) -> bool:
        """Whether the background job of classes has failed for good."""
        return False

    async def locate(self, id: str) -> None:
        """Raise HeldElsewhere if another server holds that class."""

    async def seat_in(self, room: str, cookies: Mapping[str, str], role: str) -> str:
        """Return a viewer's seat in the class that is held in that room, or "" if there is none."""
        return ""

    def prepare_to_stop(self) -> None:
        """Note that the server is about to close all connections."""
