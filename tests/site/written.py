"""A part of the static site, written once for a run: to write all of it takes a minute."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from app.learn.web.search import STATIC_ANSWERS
from app.learn.web.shop import static_answers as static_turns
from app.site import folder as site
from app.site.snapshot import QUICK
from app.site.turns import write_turns
from protocols.registry import PROTOCOLS
from tests.once import once

PAGES = (
    *("/", "/live", "/open", "/rooms/", "/lessons", "/lessons/raft-election", "/lessons/raft-election/text"),
    *("/compare", "/museum", "/join", "/quorum", "/foundations", "/embed/", "/offline/", "/search"),
    *("/practice/rules/tired-of-waiting", "/lessons/shop-close", "/lessons/shop-split", "/topics/raft"),
    *("/lessons/break-it", "/lessons/build-it", "/show/2pc-veto", "/protocols"),
)
CHINESE_PAGES = ("/", "/join", "/offline/", "/search")
WRITTEN_TURNS = 12
SCENARIO = "60-figure-8"
ANSWERS = {
    *("/api/claims", "/api/protocols", "/api/scenarios", "/review.json", "/paths.json", *STATIC_ANSWERS),
    *(f"/api/scenarios/{name}/recording" for name in (SCENARIO, "10-course-one-server")),
    *(
        f"/api/lessons/{name}{part}"
        for name in ("raft-election", "break-crash")
        for part in ("", "/recording")
    ),
    *(f"/api/protocols/{name}/recording" for name in PROTOCOLS),
    *("/api/lessons/build-it/game", "/api/protocols/2pc/map", "/api/protocols/2pc/map/0"),
}


async def write(folder: Path) -> None:
    app = site.application()
    program = site.write_files(folder, QUICK)
    for lang, pages in ("en", PAGES), ("zh", CHINESE_PAGES):
        async for _ in site.write_pages(app, folder, lang, program, pages):
            pass
    site.write_installable(folder)
    list(write_turns(app.state.lessons, folder, WRITTEN_TURNS))
    async for _ in site.write_begun(app, folder, ["live", "3-servers", SCENARIO]):
        pass
    for address in {*ANSWERS, *static_turns(app.state.lessons)}:
        await site.write_answer(app, folder, address)


def written_site(common_folder: Path) -> Path:
    """Return the site's folder. It lies below a path, as a project's pages do."""

    def make() -> Path:
        folder = common_folder / "site" / "below"
        folder.mkdir(parents=True, exist_ok=True)
        with ThreadPoolExecutor() as thread:  # Playwright may have this thread's loop
            thread.submit(asyncio.run, write(folder)).result()
        return folder

    return once(common_folder, "site-folder", make)
