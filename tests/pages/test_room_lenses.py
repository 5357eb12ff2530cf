"""Any protocol is drawn: by its own lens if it has one, else from what the server says of it."""

import re
from collections.abc import Mapping
from typing import Any, ClassVar

import msgspec
import pytest

from app.resources import SCENARIOS
from app.texts import add_texts, full_catalogue
from protocols.actor import Actor, Effects, Message, Rule, Span, State, Volatile
from protocols.client import ClientReply, ClientRequest
from protocols.registry import PROTOCOLS, Protocol
from tests.people.controls import DETAILS_ON, choose, drawn, said_of, share, text_of
from tests.people.rooms import room_at
from tests.people.stages import branch_of
from tests.simulated.expect import expect
from tests.sweeping import sampled


class Hail(Message, frozen=True):
    family = "propose"


class HailAck(Message, frozen=True):
    family = "ack"

    epoch: int


class HailerState(State):
    role: Volatile[str] = "follower"
    epoch: Volatile[int] = 3
    value: Volatile[str] = ""


class HailerOptions(msgspec.Struct, frozen=True):
    every: Span = Span(50_000)


class Hailer(Actor[HailerState, HailerOptions]):
    """Told to `hail n2 n3`, a node leads, and calls the others."""

    messages = (Hail, HailAck, ClientRequest)
    timers = ("rest",)
    orders: ClassVar[Mapping[str, tuple[str, ...]]] = {"hail": ("node", "word*"), "rest": ()}
    operations: ClassVar[Mapping[str, tuple[str, ...]]] = {"shout": ("key",)}

    def initial(self, durable: Mapping[str, Any]) -> HailerState:
        return HailerState()

    def start(self, s: HailerState, out: Effects) -> None:
        out.set_timer("rest", self.options.every)

    def on_rest_timeout(self, s: HailerState, out: Effects) -> None:
        self.start(s, out)

    def order_hail(self, s: HailerState, args: tuple[str, ...], out: Effects) -> None:
        s.role, s.value = "coordinator", " ".join(args[1:])
        out.explain("hailed", quorum=(self.me, args[0]), of=3)
        out.send(args[0], Hail())

    def order_rest(self, s: HailerState, args: tuple[str, ...], out: Effects) -> None:
        s.role = "follower"

    def on_hail(self, s: HailerState, src: str, m: Hail, out: Effects) -> None:
        out.send(src, HailAck(s.epoch))

    def on_hail_ack(self, s: HailerState, src: str, m: HailAck, out: Effects) -> None:
        out.explain("hailed", quorum=(self.me, src), of=3)

    def on_client_request(self, s: HailerState, src: str, m: ClientRequest, out: Effects) -> None:
        out.send(src, ClientReply(m.command.serial, "ok", m.command.key.upper()))


@pytest.fixture
def hailer(registry):
    rules = {"hailed": Rule("§1", mark="commit")}
    PROTOCOLS["hailer"] = Protocol(Hailer, HailerState, HailerOptions, rules)
    add_texts("hailer", {"rule.hailer.hailed": "{node} has been hailed back."})


@pytest.mark.usefixtures("hailer")
def test_a_protocol_without_a_lens_is_drawn_and_told_what_to_do(open_page, make_room):
    """What its description offers is in the menus: orders with their arguments, and operations."""
    room = make_room(services=["hailer"], nodes=3, clients=1)
    page = open_page(room.driver)
    expect(said_of(page, "n1", "epoch 3")).to_be_visible()
    page.locator('.node[data-node="n1"]').dispatch_event("contextmenu")
    page.keyboard.press("1")
    page.keyboard.press("Enter")
    choose(page, "Tell it: hail …")
    page.locator(".menu-form select").select_option("n3")
    page.locator(".menu-form input").fill("good morning")
    page.get_by_role("button", name=text_of("stage.form.send"), exact=True).click()
    expect(page.locator('.node.leads[data-node="n1"]')).to_be_visible()
    expect(said_of(page, "n1", "good morning")).to_be_visible()
    expect(page.locator(".caption-words")).not_to_be_empty()
    page.keyboard.press("Enter")
    choose(page, "Tell it: rest", exact=True)
    expect(page.locator('.node.follows[data-node="n1"]')).to_be_visible()
    page.locator('.client[data-node="c1"]').click()
    expect(page.locator(".menu-form select").first).to_have_value("shout")
    expect(page.locator(".menu-form select").first.locator("option")).to_have_count(1)
    page.keyboard.press("Escape")
    page.locator(".client").blur()

    page.keyboard.press("?")
    expect(page.locator(".p-kinds li")).to_have_text(["HHail", "+HailAck", re.compile("ClientRequest")])
    expect(page.locator(".p-kinds .m-ack")).to_be_visible()


@pytest.mark.usefixtures("hailer")
def test_a_page_loads_the_lenses_of_its_room_and_no_others(served, make_room):
    raft = served.http.get(make_room().viewer).text
    assert "/js/lenses/raft.js" in raft
    other = served.http.get(make_room(services=["hailer"], nodes=3).viewer).text
    assert "/js/lenses/raft.js" not in other


@pytest.mark.usefixtures("hailer")
def test_tabs_choose_the_service_and_the_address_keeps_it(open_page, make_room):
    room = make_room(services=["raft", "hailer"], nodes=3, clients=1)
    page = open_page(room.driver)
    tabs = page.locator("button.lens-tab:not(.pairing)")
    expect(tabs).to_have_text(["Raft", "hailer"])
    expect(page.locator(".stage-box")).to_have_count(1)
    expect(said_of(page, "n1", "epoch")).to_have_count(0)
    tabs.nth(1).click()
    expect(said_of(page, "n1", "epoch 3")).to_be_visible()
    expect(page).to_have_url(re.compile(r"\?show=hailer$"))
    page.reload()
    expect(said_of(page, "n1", "epoch 3")).to_be_visible()
    page.locator('.client[data-node="c1"]').click()
    expect(page.locator(".menu-form select").first).to_have_value("shout")
    expect(page.locator(".menu-form select").first.locator("option")).to_have_count(1)
    page.locator(".menu-form input:visible").first.fill("hello")
    page.get_by_role("button", name=text_of("stage.form.send"), exact=True).click()
    expect(page.locator('.client[data-node="c1"] .note')).to_have_text(re.compile("shout hello"))
    page.keyboard.press("Escape")


@pytest.mark.usefixtures("hailer")
def test_two_services_stand_side_by_side_and_share_faults_and_moment(open_page, make_room):
    room = make_room(services=["raft", "hailer"], nodes=3, clients=1)
    page = open_page(f"{room.viewer}?show=raft,hailer#driver={room.token}", script=DETAILS_ON)
    left, right = page.locator('.stage-box[data-service="raft"]'), page.locator('[data-service="hailer"]')
    expect(said_of(right, "n2", "epoch 3")).to_be_visible()
    # Both in one call: a stage may be laid out again between two.
    first, second = page.locator('.stage .node[data-node="n2"]').evaluate_all(
        "nodes => nodes.map(node => node.getAttribute('transform'))"
    )
    assert first == second
    room.command("crash n2")
    for box in (left, right):
        expect(box.locator('.node.crashed[data-node="n2"]')).to_be_visible()

    expect(left).to_have_class(re.compile("focus"))
    right.locator('.node[data-node="n1"]').click(button="right")  # its menu is about this service
    expect(right).to_have_class(re.compile("focus"))
    choose(page, "Tell it: hail …")
    page.locator(".menu-form select").select_option("n3")
    page.locator(".menu-form input").fill("good day")
    page.get_by_role("button", name=text_of("stage.form.send"), exact=True).click()
    expect(right.locator('.node.leads[data-node="n1"]')).to_be_visible()
    expect(right.locator(".caption-words")).to_contain_text("n1 has been hailed back.")
    expect(left.locator(".caption-words")).not_to_contain_text("hailed")

    page.keyboard.press("Escape")
    page.keyboard.press("s")
    expect(page.locator(".stage-box")).to_have_count(1)
    expect(right).to_be_visible()
    page.keyboard.press("s")
    expect(page.locator(".stage-box")).to_have_count(2)
    expect(page).to_have_url(re.compile(r"\?show=hailer,raft$"))


@pytest.mark.usefixtures("hailer")
def test_a_link_to_a_moment_shows_the_same_stages(open_page, make_room):
    room = make_room(services=["raft", "hailer"], nodes=3)
    page = open_page(f"{room.viewer}?show=hailer")
    share(page)
    link = page.locator(".p-export textarea").input_value()
    assert "/open?show=hailer&open=stage#j=" in link
    again = open_page(link.replace(room.served.address, ""))
    expect(said_of(again, "n1", "epoch 3")).to_be_visible()


def test_who_is_blocked_says_for_how_long_it_has_held_its_locks(served, open_page, make_room):
    """They are taken at 30 ms."""
    begin = ["request c1 transfer 1000 at n1"]
    script = [{"at": "10ms", "do": begin}, {"at": "35ms", "do": ["crash n1"]}]
    room = make_room(services=["2pc"], nodes=3, script=script, network={"delay": "10ms"})
    line = branch_of(served, room.id)
    served.inside(lambda: setattr(served.hub.rooms[room.id].tree.current, "playing", False))
    served.inside(lambda: line.advance(2_630_000))
    page = open_page(room.driver, script=DETAILS_ON)
    expect(page.locator(".board-head[data-label-of=n2]")).to_contain_text("blocked 2 s")
    expect(page.locator(".board-cell[data-label-of=n2]")).to_contain_text("5000 → 4000?")
    expect(page.locator(".lane-span.blocked")).to_have_count(2)


def test_a_stale_answer_is_a_green_apple_and_says_so(open_page, served):
    """W + R ≤ N: c2 was given “old” although “new” was written; n3 has it by the end."""
    text = (SCENARIOS / "quorum" / "11-nwr-stale-read.toml").read_text(encoding="utf-8")
    made = served.http.post("/api/rooms", json={"toml": text}).json()
    head = {"Authorization": f"Bearer {made['token']}"}
    served.http.post(f"/api/rooms/{made['id']}/commands", json={"text": "set speed 1"}, headers=head)
    page = open_page(f"{made['url']}#driver={made['token']}", script=DETAILS_ON)
    page.wait_for_selector("[data-node=c2] .apple.stale")
    assert "stale" in (page.locator("[data-node=c2]").get_attribute("aria-label") or "")
    page.wait_for_selector("[data-label-of=n3] .apple.fresh")
    expect(page.locator(".board").first).to_contain_text("Stale read: c2 got x = old, not new.")


def test_a_replica_without_a_version_holds_a_hollow_apple(open_page, make_room):
    room = make_room(services=["quorum"], nodes=8, clients=1, speed=0.001)
    page = open_page(room.driver)
    expect(page.locator(".board .apple.hollow .flesh:visible")).to_have_count(3)  # N = 3 of the eight


def test_the_scrubber_marks_what_happened_to_the_services_on_stage(open_page):
    marked = open_page("/healthz", ready=False).evaluate("""async () => {
        const m = path => importModule(`/static/js/${path}`);
        const {Playhead} = await m('core/playhead.js');
        const {Store} = await m('core/store.js');
        const {Scrubber} = await m('room/views/transport-scrubber.js');
        const store = new Store({fetchJson: async () => []});
        const playhead = new Playhead(store, {reduced: () => true});
        store.receive({type: 'welcome', room: {id: 'r', services: {}}, you: {}, people: {},
          branches: [{id: 'b1', parent: null, oldest: 1}], branch: 'b1', oldest: 1, now: 10000,
          view: {seq: 7, time: 10000, nodes: {}, messages: {}, network: {}, laws: {}},
          transport: {playing: false, speed: 0.01, now: 10000}});
        store.keepMarks('b1', [[2, 1000, 'election', 'n1', 'raft'], [5, 2000, 'election', 'n2', 'zab'],
          [6, 5000, 'crash', 'n1', '']]);
        const i18n = {t: key => key, time: String}, lenses = {onStage: lens => lens};
        const ctx = {store, playhead, i18n, lenses, lens: {}, actions: {}};
        const scrubber = new Scrubber(document.createElement('div'), ctx);
        scrubber.width = 600; // it is in no page, and marks need room
        return [[], ['raft']].map(services => {
          playhead.services = services;
          scrubber.draw(playhead.shown, {all: true});
          const crowns = scrubber.marks.querySelector('.election').getAttribute('d').split('M').length - 1;
          return [crowns, !!scrubber.marks.querySelector('.crash')];
        });
    }""")
    assert marked == [[2, True], [1, True]]


KIND = "|".join(sorted({key.partition(".")[0] for key in full_catalogue("en")}))


KEY = re.compile(rf"(?<![\w./-])(?:{KIND})(?:\.[a-z0-9-]+)+(?![\w/(])")
"""How a text looks that the page does not have."""


SAID = """() => {
  const told = ['title', 'aria-label', 'alt', 'placeholder'];
  const every = [...document.querySelectorAll('body *')];
  const drawn = every.filter(it => it.closest('svg') && !it.children.length).map(it => it.textContent);
  const heard = every.flatMap(it => told.map(name => it.getAttribute(name) ?? ''));
  return [document.body.innerText, ...drawn, ...heard].join(' ');
}"""
"""All that can be read or heard on the page."""


def missing(page):
    """By the tab of a protocol: what can be read or heard there and is no text."""
    found = {}
    for tab in page.locator("button.lens-tab:not(.pairing)").all():
        tab.click()
        expect(tab).to_have_attribute("aria-pressed", "true")
        drawn(page)
        found[tab.inner_text()] = set(KEY.findall(page.evaluate(SAID)))
    return {name: keys for name, keys in found.items() if keys}


@pytest.mark.parametrize(
    "services", sampled([list(PROTOCOLS)[first::9] for first in range(9)], 1), ids="+".join
)
def test_a_room_of_any_protocol_has_all_its_texts(open_page, served, services):
    """Several in one room. At the beginning, and when something has happened."""
    room = room_at(served, 0, services=services, nodes=4)
    line = served.hub.rooms[room.id].tree.current.timeline
    page = open_page(room.driver)
    assert missing(page) == {}
    served.inside(lambda: line.advance(line.time + 2_000_000))
    page.reload()
    page.locator(".ready .node").first.wait_for()
    assert missing(page) == {}
