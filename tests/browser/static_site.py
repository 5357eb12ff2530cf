"""The static site on a plain file server, and somebody who visits it."""

import re
import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler
from pathlib import Path

from playwright.sync_api import Browser, BrowserContext, Page

from tests.browser.pages import Running, complains
from tests.browser.sizes import WIDE, viewport
from tests.serving import PlainServer, wait_until

TYPES = {
    ".html": "text/html",
    ".css": "text/css",
    ".js": "application/javascript",
    ".json": "application/json",
    ".svg": "image/svg+xml",
    ".txt": "text/plain",
}
"""As few as Debian 12's nginx knows."""
SAVES_DATA = """Object.defineProperty(navigator, 'connection', {
  get: () => ({saveData: !sessionStorage.testHasData}),
})"""
"""A page's `script` with which a room does not load the program by itself."""
UNLIKELY = "/lessons/shop-close/?moves=crash+n3,restart+n3,crash+n2,restart+n2,crash+n1,crash+n3"
"""A won round whose moves no file has: only the program can answer them."""
UNTIL = """async ([condition, patience]) => {
  const end = performance.now() + patience, holds = eval(condition);
  while (!await holds() && performance.now() < end) await new Promise(go => setTimeout(go, 250));
  return Boolean(await holds());
}"""


class Files(SimpleHTTPRequestHandler):
    def __init__(self, host: Host, *args, **options) -> None:
        self.host = host
        super().__init__(*args, directory=str(host.site.parent), **options)

    def guess_type(self, path) -> str:
        return TYPES.get(Path(path).suffix, "application/octet-stream")

    def copyfile(self, source, outputfile) -> None:
        if self.host.held and self.path.endswith(self.host.held):
            outputfile.write(source.read(1))
            self.host.released.wait()
        super().copyfile(source, outputfile)

    def log_request(self, code=200, _size=0) -> None:
        (self.host.missing if code == 404 else self.host.asked).append(self.path)

    def log_message(self, *_) -> None: ...


class Host:
    """A file server for the folder `site`. Of a file whose name ends with `held`, only the first byte comes
    until `released` is set."""

    def __init__(self, site: Path) -> None:
        self.site = site
        self.asked: list[str] = []
        self.missing: list[str] = []
        self.held, self.released = "", threading.Event()
        self._server = PlainServer(("127.0.0.1", 0), partial(Files, self))
        self.address = f"http://127.0.0.1:{self._server.server_port}/{site.name}"
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    def wait_for(self, file: str) -> None:
        """Wait until it is asked for this file."""
        wait_until(lambda: any(path.endswith(file) for path in self.asked))

    def go(self) -> None:
        self.released.set()
        self._server.shutdown()
        self._server.server_close()

    def large_files(self) -> list[str]:
        return [path for path in self.asked if re.search(r"pyodide|/program-|offline\.js", path)]

    def snapshots(self) -> list[str]:
        return [path for path in self.asked if re.search(r"/program-\w+\.zst", path)]

    def archives_after_snapshot(self) -> list[str]:
        """On a busy machine the line can seem slow, and the page then takes the archives instead."""
        archives = [path for path in self.asked if path.endswith((".xz", ".zip", ".zip.zst"))]
        return archives if self.snapshots() else []


class Visitor:
    """Call it with an address of the site. The first call, and each with `anew`, is made by a browser that
    has never been there. A `script` stays until then."""

    def __init__(self, browser: Browser, host: Host) -> None:
        self._browser, self._host = browser, host
        self._context: BrowserContext | None = None
        self.complaints: list[str] = []

    def __call__(self, path: str, script: str = "", anew: bool = False) -> Page:
        if anew:
            self.leave()
            self._host.asked.clear()
        if not self._context:
            self._context = self._browser.new_context(viewport=viewport(WIDE))
            self._page = self._context.new_page()
            self._page.on("pageerror", lambda error: self.complaints.append(str(error)))
            self._page.on("console", lambda said: complains(said) and self.complaints.append(said.text))
        if script:
            self._page.add_init_script(script)
        self._page.goto(self._host.address + path)
        return self._page

    def leave(self) -> None:
        if self._context:
            self._context.close()
        self._context = None


def until(page: Page, condition: str) -> None:
    """Wait for an asynchronous function, whose promise `wait_for_function` would take for an answer."""
    assert page.evaluate(UNTIL, [condition, Running.patience_ms])


def stop_saving_data(page: Page) -> None:
    """The program then starts from its snapshot, in a third of the time."""
    page.evaluate("sessionStorage.testHasData = 'yes'")


def forget_downloads(page: Page) -> None:
    """Empty the browser's own cache, as it is days later."""
    page.context.new_cdp_session(page).send("Network.clearBrowserCache")
