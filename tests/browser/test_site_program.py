"""On a static site, pages play at once, and the program, which is Python in a worker, takes over."""

import json
import re
from hashlib import sha256

from playwright.sync_api import expect

from app.sim.config import read_journal_config
from app.sim.grammar import parse
from app.sim.previews import first_config
from app.sim.show_me import claims
from app.sim.timeline import Timeline
from protocols.registry import PROTOCOLS
from tests.browser.clock import pass_time, stop_clock
from tests.browser.static_site import SAVES_DATA, UNLIKELY, forget_downloads, stop_saving_data, until
from tests.people.controls import share, skip_to_result
from tests.people.hands import GO_ON, STEP_PACE, Hands
from tests.people.held import CONTEXT, TIME
from tests.people.levels import press_move
from tests.people.moves import play
from tests.people.readers import go_on_from_the_marks, read_until
from tests.people.shop import rest
from tests.released.stored import HERE
from tests.site.written import SCENARIO
from tests.visitors.claims import sentences_of

KEPT = """async () => {
  const found = await Promise.all((await caches.keys()).map(async name => (await caches.open(name)).keys()));
  const kept = found.flat().map(({url}) => url);
  const {snapshot} = document.documentElement.dataset;
  return [location.href, 'live.json', 'pyodide.asm.js', 'pyodide.asm.wasm', snapshot.split('/').pop()].every(
    one => kept.some(url => url.endsWith(one)));
}"""
"""What a page with a program needs is there without a network, and the snapshot from which Python goes on."""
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
FIRST_FAILS = """
globalThis.begun = [];
globalThis.Worker = class extends Worker {
  postMessage(said) {
    if (said.begin && begun.push(said.begin.snapshot) === 1) this.onmessage({data: {failed: 'unreachable'}});
    else super.postMessage(said);
  }
};"""


def crash(page, node):
    page.locator(f'.node[data-node="{node}"]').click()


def journal(service):
    """A run with a fault in it, as a link holds it."""
    line = Timeline(first_config(service))
    line.advance(200_000)
    fault = "crash n2" if PROTOCOLS[service].actor.crashes else "pause n2"
    line.execute(parse(fault), fault)
    line.advance(400_000)
    config = line.config.model_dump(mode="json", by_alias=True)
    return {"config": config, "commands": list(line.journal), "seq": line.head, "time": line.time}


def trace(told):
    """The hash of the trace that a server exports."""
    config = read_journal_config(told["config"])
    line = Timeline.replay(config, told["commands"], told["seq"], told["time"])
    return sha256(b"".join(line.trace_json())).hexdigest()


def test_the_program_takes_over_runs_as_on_a_server_and_comes_back_without_a_network(visit, host):
    page = visit("/live")
    host.wait_for("pyodide.asm.js")  # it loads during the first story, before anybody acts
    expect(page.locator(".site-said")).to_have_count(0)
    skip_to_result(page)
    page.locator('.node[aria-label*="leader" i]').wait_for()
    crash(page, "n2")
    crashed = page.locator(".node.crashed")
    expect(crashed).to_have_count(1)
    page.wait_for_function(HAS_STATUSES, arg={"n2": "crashed"})
    assert not host.archives_after_snapshot()

    journals = json.loads(json.dumps({service: journal(service) for service in PROTOCOLS}))
    assert page.evaluate(TRACES, journals) == {name: trace(told) for name, told in journals.items()}

    until(page, KEPT)
    host.go()
    forget_downloads(page)
    page.reload()
    expect(crashed).to_have_count(1)


def test_who_saves_data_loads_at_the_first_command_which_hits_the_moment_on_screen(visit, host):
    page = visit("/live", f"{SAVES_DATA}; {HELD_BACK}; testClock.stop()")
    pass_time(page, until=page.get_by_text("c1 sends x=5"))
    assert not host.large_files()
    stop_saving_data(page)
    with page.expect_worker():
        page.get_by_role("button", name="Crash the leader", exact=True).click()
    pass_time(page, until=page.locator(".site-said"))
    expect(page.locator(GO_ON)).to_be_hidden()
    page.evaluate("releaseProgram()")
    pass_time(page, 0, until=page.locator("body:not(:has(.site-said:visible))"))
    pass_time(page, until=page.get_by_text("Leader n3 is down"))
    expect(page.get_by_text("y=2")).to_have_count(0)
    expect(page.locator(GO_ON)).to_be_hidden()

    page.reload()  # a used room does not show its beginning while the program starts
    pass_time(page, until=page.locator(".site-said"))
    assert not page.locator(".first-picture").is_visible()


def test_another_size_is_shown_without_the_program_and_five_leads_back(visit, host):
    page = visit("/live/?show=raft", SAVES_DATA)
    page.locator('.size[data-servers="3"]').click()
    expect(page.locator('.ready .node[data-node^="n"]')).to_have_count(3)
    pass_time(page, until=page.locator(".node.leads"))
    assert not host.large_files()
    stop_saving_data(page)
    crash(page, "n2")
    page.locator(".trail-marks .told").first.wait_for()
    page.wait_for_function(HAS_STATUSES, arg={"n2": "crashed"})
    page.reload()
    expect(page.locator('[data-node="n2"].crashed')).to_be_visible()
    page.locator('.size[data-servers="5"]').click()
    expect(page.locator('.ready .node[data-node^="n"]')).to_have_count(5)


def test_a_claim_a_lesson_and_a_level_begin_without_the_program_and_go_on_with_it(visit, host):
    page = visit("/show/2pc-veto")
    last = sentences_of(claims()["2pc-veto"])[-1]
    pass_time(page, until=page.locator(".caption-words", has_text=last))
    assert not host.large_files()
    crash(page, "n2")
    page.wait_for_url("**#room=*")
    expect(page.locator('.node[data-node="n2"]')).to_have_accessible_name(re.compile("crashed"))

    visit("/lessons/raft-election/", HELD_BACK)  # *Try it* takes commands while the program starts
    page.locator(".l-dots li").last.click()
    page.locator(".l-leave").click()
    page.locator(".la").wait_for()
    page.locator('.node[aria-label*="leader" i]').wait_for()
    first, second, *_ = page.locator(".node.up").evaluate_all("all => all.map(it => it.dataset.node)")
    for name, status in (first, "crashed"), (second, "crashed"), (first, "up"):
        crash(page, name)
        page.locator(f'.node.{status}[data-node="{name}"]').wait_for()
    page.evaluate("releaseProgram()")
    page.wait_for_function(HAS_STATUSES, arg={first: "up", second: "crashed"})
    assert not host.archives_after_snapshot()

    page = visit("/practice/rules/tired-of-waiting/", anew=True)
    page.locator("[data-verdict=unsafe]").click()
    press_move(page, "timeout n2 decision")
    page.locator("#compare").click()
    expect(page.locator(".lv-saving .saves")).to_contain_text("self.ask(")


def test_an_unlikely_move_shows_how_far_the_program_has_loaded_and_the_next_page_has_it(visit, host):
    host.held = "asm.wasm.gz"
    page = visit(UNLIKELY, "delete Navigator.prototype.serviceWorker")
    expect(page.locator(".site-said")).to_have_attribute("data-progress", re.compile(r"\d / [1-9].* MB"))
    notice, picture = (page.locator(it).bounding_box() for it in (".site-said", ".sp-picture"))
    assert 0 < notice["y"] - picture["y"] < picture["height"] - notice["height"]
    host.released.set()
    assert rest(page) == "won"
    assert not host.archives_after_snapshot()
    forget_downloads(page)
    assert rest(visit(UNLIKELY)) == "won"
    assert len(host.snapshots()) <= 1


def test_a_room_copes_with_a_slow_line_a_failed_start_and_a_browser_that_can_run_no_program(visit, host):
    """That the program starts from its archives is tested on a full server."""
    room = f"/rooms/#begin={SCENARIO}"
    host.held = "pydantic_core.wasm.gz"
    crash(visit(room), "n2")
    host.wait_for("packages.zip.zst")
    assert not host.snapshots(), "they are larger"

    page = visit(room, FIRST_FAILS, anew=True)
    page.locator(".invitation").first.hover()
    page.wait_for_function("() => begun.length")
    crash(page, "n3")
    page.wait_for_function("() => begun.length > 1")
    first, second, *_ = page.evaluate("begun")
    assert (first[-4:], second) == (".zst", ""), "the second start does without the snapshot"

    page = visit(room, "delete globalThis.WebAssembly", anew=True)
    page.locator(".ready .node").first.wait_for()
    stop_clock(page)
    crash(page, "n2")
    pass_time(page, until=page.locator(".site-said", has_text="WebAssembly"))
    before = page.evaluate(TIME)
    pass_time(page, 8)
    assert page.evaluate(TIME) != before, "the recording goes on"


def test_released_links_open_their_rooms_and_an_experiment_waits_at_its_marks_also_after_a_reload(visit):
    page = visit("/rooms/?lesson=break-crash&step=stop&challenge=moves#begin=first-round")
    assert play(page, "@n1 @n2") == "won"

    posed = json.loads((HERE / "experiment-links.json").read_text(encoding="utf-8"))["posed"]
    experiment, fragment = posed["experiment"], f"#e={posed['packed']}"
    visit(f"/open?show=raft{fragment}", STEP_PACE)
    for is_last in (False, True):
        expect(page.locator(".what-if q")).to_have_text(experiment["title"])
        page.locator(".forward-button.awaited").wait_for()  # a reload shows the marks before the story begins
        read_until(page, "document.querySelector('.plan')")
        assert page.url.endswith(fragment)
        if not is_last:
            page.reload()
    go_on_from_the_marks(Hands(page), [it for mark in experiment["pose"]["marks"] for it in mark["commands"]])
    expect(page.locator(".node.crashed")).to_have_count(1)
    share(page)
    expect(page.locator("dialog textarea[readonly]")).to_have_value(re.compile(r"/below/open\?show=raft#e="))
