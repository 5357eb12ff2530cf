"""How long a room's background work pauses after somebody has acted."""

from app.rooms.branch import Branch

COOLDOWN_SECONDS = 60.0
ASKED_SECONDS = 8.0
"""Where all who watch have asked for background work, the time in which they can read how a story ended."""


class Cooldown:
    def __init__(self) -> None:
        self._seconds_left = 0.0
        self._untold_seconds = 0.0
        """Since the cooldown began, or its last story ended."""

    @property
    def is_active(self) -> bool:
        return self._seconds_left > 0

    def begin(self) -> None:
        self._seconds_left, self._untold_seconds = COOLDOWN_SECONDS, 0.0

    def tick(self, branch: Branch, wall_seconds: float) -> None:
        self._seconds_left -= wall_seconds
        self._untold_seconds = 0.0 if branch.is_held else self._untold_seconds + wall_seconds
        if branch.background_wishes == {True} and self._untold_seconds >= ASKED_SECONDS:
            self._seconds_left = 0.0
