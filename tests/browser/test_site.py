"""A site of static files, served by a plain file server: pages play at once, and the program runs in them."""

from __future__ import annotations

import asyncio
import fcntl
import json
import lzma
import re
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from functools import partial
from hashlib import sha256
from http.server import SimpleHTTPRequestHandler
from io import BytesIO
from pathlib import Path
from typing import Any, ClassVar
from zipfile import ZipFile

import pytest
from playwright.sync_api import Browser, Error, Page, expect

from app.learn.web.search import STATIC_ANSWERS
from app.learn.web.shop import static_answers as static_turns
from app.resources import STATIC
from app.sim.config import read_journal_config
from app.sim.grammar import parse
from app.sim.previews import first_config
from app.sim.show_me import claims
from app.sim.timeline import Timeline
from app.site import folder as site
from app.site.snapshot import QUICK, node
from app.site.turns import write_turns
from protocols.registry import PROTOCOLS
from tests.browser.conftest import PATIENCE_MS, complains
from tests.browser.deploying import CHANGED, NEW_VERSION, deploy_changed_word
from tests.browser.sizes import WIDE
from tests.browser.test_released_experiments import go_on_from_the_marks, read_until
from tests.people.controls import in_header, share, skip_to_result
from tests.people.hands import GO_ON, STEP_PACE, Hands
from tests.people.held import CONTEXT, TIME
from tests.people.levels import press_move
from tests.people.moves import play
from tests.people.shop import make, rest
from tests.released.stored import HERE
from tests.serving import PlainServer
from tests.visitors.claims import sentences_of

PAGES = (
    *("/", "/live", "/open", "/rooms/", "/lessons", "/lessons/raft-election", "/lessons/raft-election/text"),
    *("/compare", "/museum", "/join", "/quorum", "/foundations", "/embed/", "/offline/", "/search"),
    *("/practice/rules/tired-of-waiting", "/lessons/shop-close", "/lessons/shop-split", "/topics/raft"),
    *("/lessons/break-it", "/lessons/build-it", "/show/2pc-veto"),
)
OPENED = {"/live", "/rooms/", "/compare", "/open", "/show/2pc-veto"}
"""Those that other tests open."""
WRITTEN_TURNS = 12
SCENARIO = "60-figure-8"
START_MS = 4 * PATIENCE_MS
"""How long the program may take to start where many tests run at once."""


class Files(SimpleHTTPRequestHandler):
    """It knows as few types as Debian 12's nginx."""

    extensions_map: ClassVar[dict[str, str]] = {
        "": "application/octet-stream",
        ".html": "text/html",
        ".css": "text/css",
        ".js": "application/javascript",
        ".json": "application/json",
        ".svg": "image/svg+xml",
        ".txt": "text/plain",
    }

    def guess_type(self, path: Any) -> str:
        return self.extensions_map.get(Path(path).suffix, self.extensions_map[""])

    def __init__(self, host: Host, *args: Any, **options: Any) -> None:
        self.asked, self.slow = host.asked, host.slow
        super().__init__(*args, **options)

    def copyfile(self, source: Any, outputfile: Any) -> None:
        if self.slow and self.path.endswith(self.slow):
            outputfile.write(source.read(1))
            time.sleep(3)
        super().copyfile(source, outputfile)

    def log_request(self, code: object = 200, _size: object = 0) -> None:
        self.asked.append(self.path if code != 404 else f"missing: {self.path}")

    def log_message(self, *_: Any) -> None: ...


async def write(folder: Path, effort: int = QUICK) -> None:
    """A part of the site: to write it all takes a minute."""
    app = site.application()
    program = site.write_files(folder, effort)
    for lang in ("en", "zh"):
        async for _ in site.write_pages(app, folder, lang, program, PAGES):
            pass
    site.write_installable(folder)
    list(write_turns(app.state.lessons, folder, WRITTEN_TURNS))
    async for _ in site.write_begun(app, folder, ["live", "3-servers", SCENARIO]):
        pass
    played = {f"/api/scenarios/{scene}/recording" for scene in (SCENARIO, "10-course-one-server")}
    lesson = {"/api/lessons/raft-election", "/api/lessons/raft-election/recording"}
    lesson |= {"/api/lessons/break-crash", "/api/lessons/break-crash/recording"}
    lesson |= {*static_turns(app.state.lessons), "/api/lessons/build-it/game", "/review.json", "/paths.json"}
    recordings = {f"/api/protocols/{name}/recording" for name in PROTOCOLS}
    maps = {"/api/protocols/2pc/map", "/api/protocols/2pc/map/0"}
    for address in {"/api/claims", "/api/protocols", *STATIC_ANSWERS, *played, *lesson, *recordings, *maps}:
        await site.write_answer(app, folder, address)


@pytest.fixture(scope="module")
def root(common_folder: Path) -> Path:
    """The site is below a path, as a project's pages are. The first process that needs it writes it."""
    root = common_folder / "site"
    with (common_folder / "site.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not root.exists():
            (root / "below").mkdir(parents=True)
            writing = threading.Thread(target=asyncio.run, args=(write(root / "below"),))
            writing.start()  # in a thread, because Playwright has our loop
            writing.join()
    return root


GOES_ON = Path(__file__).with_name("goes_on.mjs")


def test_the_site_has_its_snapshot(root: Path) -> None:
    assert [*(root / "below").glob("program-*.zst")]


@pytest.mark.slow
def test_the_program_goes_on_from_its_snapshot_has_room_for_more_and_finds_what_is_not_in_it(
    root: Path,
) -> None:
    (begun,), (sources,) = ([*(root / "below").glob(f"program-*.{kind}")] for kind in ("zst", "xz"))
    with ZipFile(BytesIO(lzma.decompress(sources.read_bytes()))) as archive:
        names = archive.namelist()
        files = sha256(b"".join(map(archive.read, names))).hexdigest()
    given = [begun, sources, json.dumps(names)]
    done = subprocess.run([str(node()), GOES_ON, STATIC, *given], capture_output=True, text=True)
    assert done.stdout, done.stderr[-2000:]
    assert json.loads(done.stdout) == {
        "toml 1.1": {"t": {"a": "x"}},
        "room": 100_000_000,
        "there": [False, False],
        "xml": "c",
        "files": files,
    }


class Host:
    """A file server; `asked` lists what it was asked for. What ends with `slow` comes slowly."""

    def __init__(self, root: Path) -> None:
        self.asked: list[str] = []
        self.slow = ""
        self.server = PlainServer(("127.0.0.1", 0), partial(Files, self, directory=str(root)))
        self.address = f"http://127.0.0.1:{self.server.server_port}/below"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def serve(self, root: Path) -> None:
        self.server.RequestHandlerClass = partial(Files, self, directory=str(root))

    def wait_for(self, file: str) -> None:
        """Until it is asked for it."""
        end = time.monotonic() + PATIENCE_MS / 1000
        while not any(path.endswith(file) for path in self.asked):
            assert time.monotonic() < end, file
            time.sleep(0.05)

    def go(self) -> None:
        self.server.shutdown()
        self.server.server_close()


@pytest.fixture
def host(root: Path) -> Iterator[Host]:
    host = Host(root)
    yield host
    host.go()
    assert not [path for path in host.asked if path.startswith("missing")]


Open = Callable[..., Page]


@pytest.fixture
def visit(browser: Browser, host: Host) -> Iterator[Open]:
    """Opens a page of the site in a browser that has never been there; none may complain."""
    complaints: list[str] = []
    context = browser.new_context(viewport={"width": WIDE[0], "height": WIDE[1]})
    page = context.new_page()
    page.on("pageerror", lambda error: complaints.append(str(error)))
    page.on("console", lambda said: complains(said) and complaints.append(said.text))

    def open_it(path: str, script: str = "") -> Page:
        page.add_init_script(script)
        page.goto(host.address + path)
        return page

    yield open_it
    context.close()
    assert not complaints


def large_files(host: Host) -> list[str]:
    return [path for path in host.asked if re.search(r"pyodide|/program-|offline\.js", path)]


def archives_after_snapshot(host: Host) -> list[str]:
    """On a busy machine the line can seem slow, and the page then takes the archives instead."""
    has_snapshot = any(re.search(r"/program-\w+\.zst", path) for path in host.asked)
    return [path for path in host.asked if has_snapshot and path.endswith((".xz", ".zip", ".zip.zst"))]


def store_for_offline(page: Page) -> None:
    page.locator("#keep-offline").click()
    page.locator(".site-said[data-key=stored]").wait_for(timeout=START_MS)


def crash(page: Page, node: str) -> None:
    page.locator(f'.node[data-node="{node}"]').click()


def journal(service: str) -> dict[str, Any]:
    """A run with a fault in it, as a link holds it."""
    line = Timeline(first_config(service))
    line.advance(200_000)
    fault = "crash n2" if PROTOCOLS[service].actor.crashes else "pause n2"
    line.execute(parse(fault), fault)
    line.advance(400_000)
    config = line.config.model_dump(mode="json", by_alias=True)
    return {"config": config, "commands": list(line.journal), "seq": line.head, "time": line.time}


def trace(told: dict[str, Any]) -> str:
    """The hash of the trace that a server exports."""
    config = read_journal_config(told["config"])
    line = Timeline.replay(config, told["commands"], told["seq"], told["time"])
    return sha256(b"".join(line.trace_json())).hexdigest()


KEPT = """async () => {
  const found = await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys()));
  const kept = found.flat().map(({url}) => url);
  const {snapshot} = document.documentElement.dataset;
  return [location.href, 'live.json', 'pyodide.asm.js', 'pyodide.asm.wasm', snapshot.split('/').pop()].every(
    one => kept.some(url => url.endsWith(one)));
}"""
"""What a page with a program needs is there without a network, and the snapshot from which Python goes on."""
UNTIL = """async ([condition, patience]) => {
  const end = performance.now() + patience, holds = eval(condition);
  while (!await holds() && performance.now() < end) await new Promise(go => setTimeout(go, 50));
  return Boolean(await holds());
}"""
TRACES = """async journals => {
  const {ask} = quorumscopeModules.get('js/core/server.js');
  const base = location.pathname.replace('/live/', ''), traces = {};
  for (const [name, journal] of Object.entries(journals)) {
    const headers = {'content-type': 'application/json'};
    const made = await ask(`${base}/api/rooms`, {method: 'POST', headers, body: JSON.stringify({journal})});
    const {id} = await made.json();
    const trace = await (await ask(`${base}/api/rooms/${id}/branches/b1/trace.json`)).arrayBuffer();
    traces[name] = new Uint8Array(await crypto.subtle.digest('SHA-256', trace)).toHex();
  }
  return traces;
}"""


SAVES_DATA = "Object.defineProperty(navigator, 'connection', {value: {saveData: true}})"
"""Then a room does not load the program by itself."""


def until(page: Page, condition: str) -> None:
    """Of an asynchronous function; `wait_for_function` takes its promise for an answer."""
    assert page.evaluate(UNTIL, [condition, START_MS])


@pytest.mark.slow
def test_scripts_are_joined_and_parts_come_when_they_are_used(visit: Open) -> None:
    page = visit("/live", SAVES_DATA)
    node = page.locator('.ready .node[data-node="n2"]')
    node.wait_for()
    page.locator(".hands .pause").wait_for()
    menu = "bundles/parts/js/room/views/menu-dialogs.js"
    scripts = """() => performance.getEntriesByType('resource')
      .map(it => it.name.split(/static\\/\\w+\\//)[1])
      .filter(name => name?.endsWith('.js'))"""
    loaded = set(page.evaluate(scripts))
    assert {name for name in loaded if "bundles/" not in name} == {"js/pages/theme.js", "js/site/language.js"}
    assert "bundles/core-pages/room-main.js" in loaded
    assert menu not in loaded
    node.click(button="right")
    expect(page.get_by_role("menu")).to_be_visible()
    assert menu in page.evaluate(scripts)


@pytest.mark.slow
def test_a_claim_plays_without_the_program_until_it_is_touched(visit: Open, host: Host) -> None:
    page = visit("/show/2pc-veto")
    expect(page.locator(".caption-words")).to_have_text(sentences_of(claims()["2pc-veto"])[-1])
    assert not large_files(host)
    page.locator('.node[data-node="n2"]').click()
    page.wait_for_url("**#room=*", timeout=START_MS)
    expect(page.locator('.node[data-node="n2"]')).to_have_accessible_name(re.compile("crashed"))


def test_the_program_takes_over_runs_as_on_a_server_and_comes_back_without_a_network(
    visit: Open, host: Host
) -> None:
    page = visit("/live")
    host.wait_for("pyodide.asm.js")  # it loads during the first story, before anybody acts
    expect(page.locator(".site-said")).to_have_count(0)
    skip_to_result(page)
    page.locator('.node[aria-label*="leader" i]').wait_for()
    crash(page, "n2")
    crashed = page.locator(".node.crashed")
    expect(crashed).to_have_count(1, timeout=START_MS)
    page.wait_for_function(HAS_STATUSES, arg={"n2": "crashed"}, timeout=START_MS)
    assert not archives_after_snapshot(host)

    journals = json.loads(json.dumps({service: journal(service) for service in PROTOCOLS}))
    assert page.evaluate(TRACES, journals) == {name: trace(told) for name, told in journals.items()}

    until(page, KEPT)
    host.go()
    page.context.new_cdp_session(page).send("Network.clearBrowserCache")  # as it is days later
    page.reload()
    expect(crashed).to_have_count(1, timeout=START_MS)


@pytest.mark.slow
def test_who_saves_data_loads_at_the_first_command_which_hits_the_moment_on_screen(
    visit: Open, host: Host
) -> None:
    page = visit("/live", SAVES_DATA)
    page.locator(".node").first.wait_for()
    page.get_by_text("c1 sends x=5").first.wait_for()
    assert not large_files(host)
    with page.expect_worker():
        page.get_by_role("button", name="Crash the leader", exact=True).click()
    expect(page.locator(".site-said")).to_be_visible()
    expect(page.locator(GO_ON)).to_be_hidden()
    expect(page.locator(".site-said")).to_be_hidden(timeout=START_MS)
    page.get_by_text("Leader n3 is down").first.wait_for()
    expect(page.get_by_text("y=2")).to_have_count(0)
    expect(page.locator(GO_ON)).to_be_hidden()


HELD_BACK = """
const released = new Promise(resolve => (globalThis.releaseProgram = resolve));
globalThis.Worker = class extends Worker {
  postMessage(said) { released.then(() => super.postMessage(said)); }
};"""
HAS_STATUSES = f"""wanted => {{
  const {{store}} = {CONTEXT}, {{nodes}} = store.viewAt(store.head);
  return Object.entries(wanted).every(([id, status]) => nodes[id].status === status);
}}"""
"""Reads the trace, because the picture shows a command before the program has taken it."""


@pytest.mark.slow
def test_try_it_shows_the_lesson_and_takes_commands_while_the_program_starts(visit: Open, host: Host) -> None:
    page = visit("/lessons/raft-election/", HELD_BACK)
    page.locator(".l-dots li").last.click()
    page.locator(".l-leave").click()
    page.locator(".la").wait_for()
    page.locator('.node[aria-label*="leader" i]').wait_for()
    names = page.locator(".node.up").evaluate_all("all => all.map(it => it.dataset.node)")[:2]
    for name in names:
        crash(page, name)
        page.locator(f'.node.crashed[data-node="{name}"]').wait_for()
    crash(page, names[0])
    page.locator(f'.node.up[data-node="{names[0]}"]').wait_for()
    page.evaluate("releaseProgram()")
    page.wait_for_function(HAS_STATUSES, arg={names[0]: "up", names[1]: "crashed"}, timeout=START_MS)
    assert not archives_after_snapshot(host)


@pytest.mark.slow
def test_another_size_is_shown_without_the_program_and_five_leads_back(visit: Open, host: Host) -> None:
    page = visit("/live/?show=raft", SAVES_DATA)
    page.locator('.size[data-servers="3"]').click()
    expect(page.locator('.ready .node[data-node^="n"]')).to_have_count(3)
    expect(page.locator(".node.leads")).to_be_visible()
    assert not large_files(host)
    crash(page, "n2")
    page.locator(".trail-marks .told").first.wait_for(timeout=START_MS)  # the program has taken the command
    page.reload()
    expect(page.locator('[data-node="n2"].crashed')).to_be_visible(timeout=START_MS)
    page.locator('.size[data-servers="5"]').click()
    expect(page.locator('.ready .node[data-node^="n"]')).to_have_count(5, timeout=START_MS)


def test_the_first_picture_of_the_live_room_is_the_beginning_of_its_recording(root: Path) -> None:
    picture = (root / "below/live/index.html").read_text(encoding="utf-8").partition("first-picture")[2]
    assert "n5" in picture
    assert "no-op" not in picture


@pytest.mark.slow
def test_a_used_live_room_does_not_show_its_beginning_while_the_program_starts(visit: Open) -> None:
    page = visit("/live/", f"{HELD_BACK} localStorage['quorumscope.went-on'] = 'yes';")
    page.locator(".site-said").wait_for()
    assert not page.locator(".first-picture").is_visible()


@pytest.mark.slow
def test_the_next_page_does_not_download_the_snapshot_again(visit: Open, host: Host) -> None:
    page = visit("/")
    page.context.add_init_script("delete Navigator.prototype.serviceWorker")
    for _ in range(2):
        page.context.new_cdp_session(page).send("Network.clearBrowserCache")
        page.goto(host.address + UNLIKELY)
        assert rest(page) == "won"
    assert sum(bool(re.search(r"/program-\w+\.zst", path)) for path in host.asked) <= 1


@pytest.mark.slow
def test_on_a_slow_line_the_program_is_fetched_and_not_the_larger_snapshot(visit: Open, host: Host) -> None:
    """That it starts from there is tested on a full server."""
    host.slow = "pydantic_core.wasm.gz"
    page = visit(f"/rooms/#begin={SCENARIO}")
    crash(page, "n2")
    host.wait_for("packages.zip.zst")
    assert not [path for path in host.asked if path.endswith(".zst") and "/program-" in path]


FIRST_FAILS = """
globalThis.begun = [];
globalThis.Worker = class extends Worker {
  postMessage(said) {
    if (said.begin && begun.push(said.begin.snapshot) === 1) this.onmessage({data: {failed: 'unreachable'}});
    else super.postMessage(said);
  }
};"""


@pytest.mark.slow
def test_after_a_failure_the_program_starts_without_the_snapshot(visit: Open) -> None:
    page = visit(f"/rooms/#begin={SCENARIO}", FIRST_FAILS)
    page.locator(".invitation").first.hover()
    page.wait_for_function("() => begun.length")
    crash(page, "n3")
    page.wait_for_function("() => begun.length > 1")
    first, second, *_ = page.evaluate("begun")
    assert first.endswith(".zst")
    assert second == ""


@pytest.mark.slow
def test_without_a_network_a_page_never_opened_says_so_and_leads_to_those_that_were(
    visit: Open, host: Host
) -> None:
    page = visit("/compare")
    expect(page.locator("#language")).to_be_enabled()
    store_for_offline(page)
    host.go()
    page.goto(f"{host.address}/zh/museum/")
    expect(page.locator(".message")).to_contain_text("当前处于离线状态")
    page.goto(f"{host.address}/museum/")
    expect(page.locator(".message")).to_contain_text("You are offline")
    expect(page).to_have_url(f"{host.address}/museum/")
    page.get_by_role("link", name="Which protocol").click()
    expect(page.locator("h1")).to_be_visible()
    expect(page).to_have_url(f"{host.address}/compare/")


@pytest.mark.slow
def test_after_one_search_it_works_without_a_network(visit: Open, host: Host) -> None:
    page = visit("/search/?q=epoch")
    first = page.locator("[data-state=ready] .se-result[href*=glossary]").first
    expect(first).to_have_attribute("href", "/below/glossary#term-epoch")
    store_for_offline(page)
    files = ["search/", "search/terms.json", "search/questions.json", "search/index.json"]
    wanted = f"{files}.map(it => caches.match('{host.address}/' + it))"
    until(page, f"async () => (await Promise.all({wanted})).every(Boolean)")
    host.go()
    page.goto(f"{host.address}/search/?q=脑裂")
    expect(first).to_have_attribute("href", "/below/glossary#term-split-brain")


@pytest.mark.slow
def test_what_a_browser_keeps_is_one_tabs_at_a_time(visit: Open, host: Host) -> None:
    first = visit("/open")
    second = first.context.new_page()
    second.goto(host.address + "/open")
    storage = (
        first.locator("script[type=module]")
        .get_attribute("src")
        .replace("bundles/core-pages/open-main.js", "js/core/program/storage.js")
    )
    load = f"import('{storage}').then(it => (globalThis.storage = it).load())"
    assert first.evaluate(load) == []
    first.evaluate("storage.keep({0: new Uint8Array([7])}, 1)")
    assert second.evaluate(f"{load}.then(([page]) => page[0])") == 7
    with pytest.raises(Error, match="another page has them"):
        first.evaluate("storage.keep({0: new Uint8Array([8])}, 1)")


@pytest.mark.slow
def test_every_kind_of_page_opens(visit: Open) -> None:
    for path in sorted({*PAGES} - OPENED):
        page = visit(path)
        page.wait_for_load_state("networkidle")
    page = visit("/embed/?lesson=raft-election")
    expect(page.locator(".e-words")).to_contain_text("Five servers")
    visit("/join/?lang=zh")  # a link may ask for a language, as on a server
    expect(page).to_have_url(re.compile("/zh/join/"))
    expect(page.locator("main")).to_contain_text("quorumscope serve")
    expect(page.locator("html")).to_have_attribute("lang", "zh-CN")


@pytest.mark.slow
def test_where_no_program_can_run_the_recording_goes_on(visit: Open) -> None:
    page = visit(f"/rooms/#begin={SCENARIO}", "delete globalThis.WebAssembly")
    page.locator(".ready .node").first.wait_for()
    crash(page, "n2")
    expect(page.locator(".site-said")).to_contain_text("WebAssembly")
    page.wait_for_function(f"before => {TIME} !== before", arg=page.evaluate(TIME))


@pytest.mark.slow
def test_a_level_is_played_and_compared_without_a_server(visit: Open) -> None:
    page = visit("/practice/rules/tired-of-waiting/")
    page.locator("[data-verdict=unsafe]").click()
    press_move(page, "timeout n2 decision")
    page.locator("#compare").click(timeout=START_MS)
    expect(page.locator(".lv-saving .saves")).to_contain_text("self.ask(")


def test_the_front_pages_round_is_played_without_the_program(visit: Open, host: Host) -> None:
    page = visit("/")
    documents: list[str] = []
    page.on("request", lambda it: documents.append(it.url) if it.is_navigation_request() else None)
    make(page, "crash n1")
    assert rest(page) == "open"
    make(page, "crash n2")
    assert (rest(page), documents) == ("won", [])
    expect(page.locator(".brand")).to_have_js_property("pathname", "/below/")
    page.reload()
    assert rest(page) == "won"
    page.get_by_role("button", name="Next round").click()
    expect(page.locator("h1:visible")).to_have_text("Round 2 of 7")
    assert not large_files(host)


UNLIKELY = "/lessons/shop-close/?moves=crash+n3,restart+n3,crash+n2,restart+n2,crash+n1,crash+n3"


@pytest.mark.slow
def test_an_unlikely_move_loads_the_program_and_shows_how_far_that_has_come(visit: Open, host: Host) -> None:
    host.slow = "asm.wasm.gz"
    page = visit(UNLIKELY)
    expect(page.locator(".site-said")).to_have_attribute("data-progress", re.compile(r"\d / [1-9].* MB"))
    notice, picture = (page.locator(it).bounding_box() for it in (".site-said", ".sp-picture"))
    assert 0 < notice["y"] - picture["y"] < picture["height"] - notice["height"]
    assert rest(page) == "won"
    assert not archives_after_snapshot(host)


@pytest.mark.slow
def test_whoever_has_asked_for_it_plays_any_move_without_a_network(visit: Open, host: Host) -> None:
    store_for_offline(visit("/"))
    rest(page := visit("/lessons/shop-close/"))
    offline = page.context.new_page()  # its console may report failed requests
    page.close()  # it may still be fetching ahead
    host.go()
    offline.context.new_cdp_session(offline).send("Network.clearBrowserCache")
    offline.set_default_timeout(START_MS)
    offline.goto(host.address + UNLIKELY)
    assert rest(offline) == "won"


@pytest.mark.slow
def test_an_open_page_loads_a_new_deployment_and_keeps_its_place(
    browser: Browser, host: Host, root: Path, tmp_path: Path
) -> None:
    with browser.new_context() as context:
        page, errors = context.new_page(), []
        page.on("pageerror", lambda error: errors.append(error))
        page.goto(f"{host.address}/")
        make(page, "crash n1")
        rest(page)
        host.serve(deploy_changed_word(root / "below", tmp_path / "below").parent)
        with page.expect_event("load"):
            in_header(page, '[data-do="report"]').click()
        rest(page)
        make(page, "crash n2")
        assert (rest(page), errors) == ("won", [])
    host.asked.clear()  # the old page has missed a file


@pytest.mark.slow
def test_after_a_deployment_the_offline_copy_fetches_only_what_has_changed(
    visit: Open, host: Host, root: Path, tmp_path: Path
) -> None:
    page = visit("/compare/")
    store_for_offline(page)
    (before,) = page.evaluate("caches.keys()")
    host.serve(deploy_changed_word(root / "below", tmp_path / "below").parent)
    host.asked.clear()
    page.evaluate("navigator.serviceWorker.ready.then(it => it.update()).then(() => {})")
    until(page, f"async () => !await caches.has('{before}')")
    store_for_offline(visit("/"))
    fetched = [path for path in host.asked if NEW_VERSION in path or "pyodide" in path]
    assert fetched == [f"/below/static/{NEW_VERSION}/{CHANGED}"]


@pytest.mark.slow
def test_a_released_link_to_the_first_round_opens_its_room(visit: Open) -> None:
    page = visit("/rooms/?lesson=break-crash&step=stop&challenge=moves#begin=first-round")
    page.set_default_timeout(START_MS)
    assert play(page, "@n1 @n2") == "won"


@pytest.mark.slow
def test_an_experiments_link_waits_at_its_marks_also_after_a_reload_and_is_shared_again(visit: Open) -> None:
    samples = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))
    fragment = f"#e={samples['posed']['packed']}"
    page = visit(f"/open?show=raft{fragment}", STEP_PACE)
    pose = [
        command for mark in samples["posed"]["experiment"]["pose"]["marks"] for command in mark["commands"]
    ]
    for is_last in (False, True):
        expect(page.locator(".what-if q")).to_have_text(
            samples["posed"]["experiment"]["title"], timeout=START_MS
        )
        page.locator(".forward-button.awaited").wait_for()  # a reload shows the marks before the story begins
        read_until(page, "document.querySelector('.plan')")
        assert page.url.endswith(fragment)
        if not is_last:
            page.reload()
    go_on_from_the_marks(Hands(page), pose)
    expect(page.locator(".node.crashed")).to_have_count(1)
    share(page)
    expect(page.locator("dialog textarea[readonly]")).to_have_value(re.compile(r"/below/open\?show=raft#e="))
