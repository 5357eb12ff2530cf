"""What ZooKeeper plays, below one znode of its own: two clients want a lock, read and write, come and go.

What they create goes with their programs. The containers above it are swept once they have lost their last
child; those that never had one are deleted. `$client` keeps its session: people use that client, too.
"""

from protocols.demo import Demo, Step

HOME = "/stage"
CONTAINER = (
    'tell $client ask \'{"op": "createContainer", "path": "%s", "data": "", '
    '"acl": [{"perms": 31, "scheme": "world", "id": "anyone"}]}\''
)
DELETE = 'tell $client ask \'{"op": "delete", "path": "%s", "version": -1}\''
GUEST_AFTER_MS = 250
"""By then the containers exist. Earlier, the guest would try to create them too, and fail."""


def scene(place: str, one: str, other: str) -> list[Step]:
    """Return the steps that run two recipes at the same place."""
    path = f"{HOME}/{place}"
    return [
        (0, CONTAINER % path),
        (1, f"tell $client run {one.replace('@', path)}"),
        (GUEST_AFTER_MS, f"tell $guest run {other.replace('@', path)}"),
    ]


DEMO = Demo(
    acts=(
        [(0, CONTAINER % HOME), *scene("lock", "lock @ 200", "lock @ 60")],
        scene("group", "member @ 300", "member @ 100"),
        scene("file", "write-lock @ 200", "read-lock @ 60"),
    ),
    guest=True,
    busy="len($side.tasks) + len($side.queue) > 0",
    ending=(
        "tell $guest close",
        *(DELETE % path for path in (f"{HOME}/lock", f"{HOME}/group", f"{HOME}/file", HOME)),
    ),
)
