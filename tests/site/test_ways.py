"""One module decides whether a page talks to a server or to the program in itself."""

import re

from app.resources import STATIC

OPENERS = re.compile(r"(?<![\w.])(?<!async )(fetch\(|new WebSocket\(|new EventSource\()")
ALLOWED = {
    "js/core/server.js": {"fetch(", "new WebSocket("},
    "js/site/offline.js": {"fetch("},  # a static site's service worker
    "js/figure/stills/small.js": {"fetch("},  # stills that were drawn beforehand, which are files
    "js/learn/progress/handing.js": {"fetch("},  # a course is on the server, also for a lab's page
    "js/core/reachable.js": {"fetch("},  # asks whether the network is back, so never the program
    "js/core-pages/open-main.js": {"fetch("},  # asks for a page, which is never the program's
    "js/core/pipe.js": {"new EventSource("},  # the way round a network that lets no WebSocket through
}


def test_whatever_leaves_a_page_goes_through_it() -> None:
    for file in (STATIC / "js").rglob("*.js"):
        name = file.relative_to(STATIC).as_posix()
        code = re.sub(r"/\*.*?\*/|//.*", "", file.read_text(encoding="utf-8"), flags=re.DOTALL)
        if not name.startswith("js/core/program/"):
            assert set(OPENERS.findall(code)) <= ALLOWED.get(name, set()), name
