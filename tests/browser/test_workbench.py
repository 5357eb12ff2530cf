"""The workbench: what a visitor writes runs in a frame that reaches nothing, and its room is on the stage."""

import re
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import complains
from tests.browser.pages import PATIENCE_MS
from tests.browser.sizes import LAPTOP, PHONE, WIDE
from tests.people.controls import at_rest, from_menu, text_of

START_MS = 4 * PATIENCE_MS
"""How long Python may take to start where many tests run at once."""

REACHES_OUT = """
import js

def socket(): return js.WebSocket.new("ws://ADDRESS/socket").readyState
def request():
    asked = js.XMLHttpRequest.new()
    asked.open("GET", "http://ADDRESS/request", False)
    asked.send()
def script(): js.importScripts("http://ADDRESS/script.js")
def stream(): js.EventSource.new("http://ADDRESS/stream")
def storage(): return js.localStorage.length
def cookies(): return js.document.cookie
def database(): return js.indexedDB.open("quorumscope")

js.fetch("http://ADDRESS/fetch").catch(lambda error: print("fetch: no"))
for what in (socket, request, script, stream, storage, cookies, database):
    try:
        print(f"{what.__name__}: {what()}")
    except Exception:
        print(f"{what.__name__}: no")
print("origin:", js.origin)
"""


@pytest.fixture
def mock():
    """A server of the test's own: its address, and what it was asked for."""
    asked = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            asked.append(self.path)
            self.send_response(200)
            self.send_header("Access-Control-Allow-Origin", "*")
            self.end_headers()

        def log_message(self, *_): ...

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"127.0.0.1:{server.server_port}", asked
    server.shutdown()
    server.server_close()


def change(page, old, new, press=""):
    """As somebody does who types, and at once presses that button. Without `old`, all is replaced."""
    page.evaluate(
        """([old, new_, press]) => {
          const editor = document.querySelector('.bench-editor').shadowRoot.querySelector('.cm-content');
          const {view} = editor.cmTile ?? editor.cmView, text = view.state.doc.toString();
          const from = text.indexOf(old), to = old ? from + old.length : text.length;
          view.dispatch({changes: {from, to, insert: new_}});
          if (press) document.querySelector(press).click();
        }""",
        [old, new, press],
    )


BESIDE = """['.cm-line', '.cm-lineNumbers .cm-gutterElement:not(:first-child)'].map(which =>
  [...document.querySelector('.bench-editor').shadowRoot.querySelectorAll(which)].map(
    it => Math.round(it.getBoundingClientRect().top)))"""
"""Where the lines of code stand on the screen, and where their numbers."""


class Workbench:
    """One page for all tests: Python takes seconds to start. A test that fails leaves it to no other."""

    def __init__(self, browser, address):
        self.browser, self.address = browser, address
        self.free = []
        self.complaints = []

    def open(self):
        page = self.browser.new_context().new_page()
        page.on("pageerror", lambda error: self.complaints.append(str(error)))
        page.on("console", lambda said: complains(said) and self.complaints.append(said.text))
        page.goto(f"{self.address}/workbench")
        expect(page.locator(".bench-state")).to_have_class("bench-state running", timeout=START_MS)
        return page

    @contextmanager
    def begin(self, what):
        """Somebody chooses that to begin with. It complains of nothing but what visitors' code is refused."""
        self.complaints.clear()
        page = self.free.pop() if self.free else self.open()
        page.set_viewport_size({"width": WIDE[0], "height": WIDE[1]})
        state = page.locator(".bench-state")
        change(page, "", "what was there before")
        expect(state).to_have_class("bench-state wrong")
        page.locator("[data-bench=start]").select_option(what)
        expect(state).to_have_class("bench-state running")
        yield page
        assert not [said for said in self.complaints if "Content Security Policy" not in said]
        self.free.append(page)


@pytest.fixture(scope="module")
def workbench(browser, served):
    workbench = Workbench(browser, served.address)
    yield workbench
    for page in workbench.free:
        page.context.close()


def without_python(page, address):
    """The page at that address, to which Python never comes."""
    page.route("**/pyodide*", lambda _: None)
    page.goto(address)


def test_the_first_protocol_is_seen_before_python_has_come(open_page, served):
    page = open_page("/healthz", ready=False)
    without_python(page, f"{served.address}/workbench")
    clock = page.locator(".ready .clock")
    expect(clock).not_to_have_text(clock.inner_text())
    expect(page.locator(".caption")).to_contain_text("got the token")
    expect(page.locator(".bench-state")).to_have_class("bench-state starting")


def test_what_is_written_runs_and_reaches_nothing(workbench, mock):
    address, asked = mock
    with workbench.begin("ring") as page:
        state, note = page.locator(".bench-state"), page.locator(".cm-note")
        expect(page.locator('.node[data-node="n5"]')).to_be_visible()
        change(page, "Span(40_000)", "Soon(40_000)")
        expect(note).to_contain_text("NameError: name 'Soon' is not defined")
        change(page, "Soon(40_000)", "Span(40_000)")
        expect(state).to_have_class("bench-state running")
        change(page, "class Token", "clas Token")
        expect(note).to_contain_text("Python cannot parse this line")
        at_rest(page, BESIDE)
        lines, numbers = page.evaluate(BESIDE)
        assert lines[:12] == numbers[:12], "a line below the note has its number beside it"
        change(page, "clas Token", "class Token")
        expect(state).to_have_class("bench-state running")

        change(page, 's.value = "token"', 's.value = "token"\n        print("mine")')
        printed = page.locator(".bench-printed li", has_text="n1").last
        expect(printed).to_contain_text("s mine")
        printed.get_by_role("button").click()
        for line in ('s.value = "token"', "print", "out.explain"):  # what ran then is marked
            expect(page.locator(".cm-ran", has_text=line)).to_be_visible()

        change(page, 's.value = ""', "while True: pass")
        expect(note).to_contain_text("This loop never terminates")
        change(page, "while True: pass", 's.value = ""')
        expect(state).to_have_class("bench-state running")

        change(page, "class Worker(State)", REACHES_OUT.replace("ADDRESS", address) + "class Worker(State)")
        printed = page.locator(".bench-printed")
        expect(printed).to_contain_text("fetch: no")
        for what in ("storage: no", "cookies: no", "database: no", "origin: null"):
            expect(printed).to_contain_text(what)
        assert not asked


def test_what_is_sent_to_others_runs_when_they_want_it(workbench, open_page):
    with workbench.begin("ring") as page:
        change(page, 's.value = "token"', 's.value = "token"\n        print("mine")', "[data-bench=link]")
        expect(page).to_have_url(re.compile("#code="))
        from_menu(page, "Share")
        expect(page.locator(".p-export textarea")).to_have_value(re.compile("/workbench#code="))
        page.keyboard.press("Escape")
        own = page.context.new_page()
        without_python(own, page.url)
        expect(own.locator(".bench-state")).to_have_class("bench-state starting")  # one's own code
        own.close()
        other = open_page(page.url.removeprefix(workbench.address))
    state, clock = other.locator(".bench-state"), other.locator(".clock")
    expect(state).to_have_class("bench-state waiting")
    expect(other.locator(".bench-editor .cm-content")).to_contain_text('print("mine")')
    expect(clock).not_to_have_text(clock.inner_text())  # the recorded run goes on
    assert not other.workers, "nothing runs before somebody wants it"
    other.locator("[data-bench=run]").click()
    expect(state).to_have_class("bench-state starting")


def test_the_first_protocol_is_broken_and_the_story_waits_for_its_reader(workbench):
    with workbench.begin("ring") as page:
        judge, words, go = (
            page.locator(name) for name in ("[data-bench=judge]", ".caption-words", ".forward-button")
        )
        page.set_viewport_size({"width": PHONE[0], "height": PHONE[1]})
        page.get_by_role("button", name="Code", exact=True).click()
        judge.click()
        page.get_by_role("button", name="See what broke it").click()
        expect(words).to_contain_text("2 commands to violate “one works”")
        expect(go).to_have_attribute("data-action", "story.go")  # until then it offers a crash
        go.click()
        expect(words).to_contain_text("n1 crashes")
        go.click()
        expect(words).to_contain_text("one works (nodes: n1, n2)")
        expect(go).to_be_visible()
        for node in ("n1", "n2"):
            expect(page.locator(f"[data-label-of={node}]", has_text="token")).to_be_visible()
        page.get_by_role("button", name="Code", exact=True).click()
        expect(page.locator(".cm-ran", has_text="got the token")).to_be_visible()
        expect(page.locator(".bench-hunt")).to_contain_text("“one works” is violated")

        page.locator(".bench-drop").click()
        change(page, "class OneWorks(Law[Worker])", "class OneWorks")
        expect(page.locator(".bench-hunt")).to_have_count(0)  # what stood there before was broken
        judge.click()
        expect(page.locator(".bench-hunt")).to_contain_text("You haven’t defined any laws yet")


def test_all_that_can_happen_to_a_protocol_is_a_map(workbench):
    with workbench.begin("ring") as page:
        there = page.locator(".bench-map .m-dot[data-at='2']")
        page.get_by_role("button", name="Map", exact=True).click()
        expect(page.locator(".bench-map .m-says")).to_contain_text("Select a dot")
        there.click()
        expect(there).to_have_attribute("aria-current", "true")
        expect(page.locator(".caption")).to_contain_text("This is the situation you selected")
        expect(page.locator("[data-label-of=n2]", has_text="token")).to_be_visible()
        page.get_by_role("button", name="ring.py").click()
        change(page, 's.value = ""', 's.value = ""\n        if s.value: s.value[0] = ""')
        expect(page.locator(".cm-note")).to_contain_text("s.value is modified in place")


UNTIL_KEPT = """async () => {
  const cache = await caches.open('quorumscope-workbench');
  while (!(await cache.keys()).length) await new Promise(requestAnimationFrame);
}"""


def test_a_later_visit_finds_what_was_written_and_begins_with_the_python_that_was_kept(workbench):
    with workbench.begin("ring") as page:
        change(page, "Span(40_000)", "Span(20_000)")
        page.evaluate(UNTIL_KEPT)
        said = []
        page.on("console", lambda message: said.append(message.text))
        page.reload()
        state = page.locator(".bench-state")
        expect(state).not_to_have_class(re.compile("starting"), timeout=START_MS)
        assert state.get_attribute("class") == "bench-state running", state.inner_text()
        expect(page.locator(".bench-editor .cm-content")).to_contain_text("Span(20_000)")
        assert not [text for text in said if "A new start" in text]

        page.locator("[data-bench=start]").select_option("ring")
        expect(page.locator(".bench-editor .cm-content")).to_contain_text("Span(40_000)")
        with page.expect_popup() as opened:  # it has all that the tab has, as a page that is reloaded
            page.evaluate("open('/healthz')")
        without_python(opened.value, page.url)
        expect(opened.value.locator(".bench-editor .cm-content")).to_contain_text("Span(40_000)")
        opened.value.close()


PROMISE = """
        if m.ballot > s.promised:
            s.promised = m.ballot
            out.save(s)
            out.send(src, Promise(m.ballot, s.accepted, s.value))
"""
ACCEPT = """
        if m.ballot >= s.promised:
            s.promised = s.accepted = m.ballot
            s.value = m.value
            out.save(s)
            out.send(src, Accepted(m.ballot))
"""
LOOP = "while s.promised: pass"
"""Where a lower number comes, which only a check brings about."""


def test_a_lab_tells_what_is_wrong_and_remembers_what_is_solved(workbench):
    with workbench.begin("#lab=acceptor/") as page:
        said, note, check = (page.locator(name) for name in (".task-said", ".cm-note", "[data-bench=check]"))
        page.set_viewport_size({"width": LAPTOP[0], "height": LAPTOP[1]})
        check.click()
        expect(said).to_contain_text("n3 was asked for its first promise")
        assert page.locator(".bench-editor").evaluate("it => it.clientHeight") > 160, "eight lines of code"
        page.set_viewport_size({"width": PHONE[0], "height": PHONE[1]})
        expect(page.locator("#bench-sides")).to_contain_text(text_of("workbench.side.broken"))
        page.set_viewport_size({"width": WIDE[0], "height": WIDE[1]})
        change(page, "# Your turn.", f"{PROMISE.strip()}\n        else:\n            {LOOP}\n        #")
        expect(note).to_have_count(0)
        expect(page.locator(".node[data-node=n3]")).to_have_accessible_name(re.compile(r"\D1"))  # it promises
        check.click()
        expect(note).to_contain_text("This loop never terminates")
        expect(said).to_be_empty()

        change(page, LOOP, "pass")
        expect(page.locator(".bench-state")).to_have_class("bench-state running")
        check.click()
        expect(said).to_contain_text("Right.")
        page.locator("[data-bench=next]").click()
        expect(page).to_have_url(re.compile("#lab=acceptor/accept"))
        expect(page.locator(".bench-state")).to_have_class("bench-state running")
        change(page, "# Your turn.", f"{ACCEPT.strip()}\n        #", press="[data-bench=check]")
        expect(said).to_contain_text("You have finished the lab.")
        page.locator("[data-bench=next]").click()
        expect(page).to_have_url(re.compile("#lab=in-doubt/ask"))

        later = page.context.new_page()
        without_python(later, f"{workbench.address}/lessons#labs")
        expect(later.locator("[data-lab=acceptor]")).to_contain_text("2 of 2 steps solved")
        later.locator("[data-lab=acceptor] a").click()
        expect(later.locator(".task-steps .done")).to_have_count(2)
        later.close()
