"""Makes clusters like the live room's, with 3, 4, 5 or 7 servers."""

from functools import cache
from typing import Literal, get_args

from app.resources import SCENARIOS
from app.rooms.hub import Hub
from app.rooms.start_over import OPENING_US
from app.sim.config import ClusterConfig, read_config
from app.sim.errors import sentence
from app.sim.scenario import read_file
from app.sim.timeline import Timeline
from app.texts import LANGS, catalogue

Size = Literal[3, 4, 5, 7]
SIZES: tuple[Size, ...] = get_args(Size)
USUAL: Size = 5


@cache
def quiet_config(servers: Size) -> ClusterConfig:
    """Return the live room's configuration for this number of servers, without its background load, so that
    only users cause requests. As in the live room, the first Paxos value is accepted by a bare majority."""
    values = read_file(SCENARIOS / "live.toml").config.model_dump(by_alias=True, exclude_none=True)
    minority = [f"drop Accept * -> n{2 + i} on paxos if any" for i in range((servers - 1) // 2)]
    for step in values["script"]:
        is_of_accepts = any(text.startswith("drop Accept") for text in step["do"])
        step["do"] = minority if is_of_accepts else [it for it in step["do"] if not it.startswith("load ")]
    return read_config(values | {"nodes": servers, "scenario": None})


def opened_cluster(hub: Hub, servers: Size = USUAL) -> tuple[dict[str, str], Timeline]:
    """Return the title and the timeline for a new room with this number of servers. The timeline has already
    run until the leaders are elected and the first writes are done."""
    timeline = hub.timeline(quiet_config(servers).model_copy(update={"seed": hub.settings.live_seed}))
    timeline.advance(OPENING_US)
    if servers == USUAL:
        return {lang: catalogue(lang)["server.live"] for lang in LANGS}, timeline
    return {lang: sentence("server.size", {"count": servers}, lang) for lang in LANGS}, timeline
