"""On each phone and in both languages: the picture comes first, and what one must press is in sight."""

import pytest
from playwright.sync_api import expect

from app.learn.lessons.paths import paths, stops_of
from app.learn.lessons.rounds import ROUNDS
from tests.browser.clock import pass_time
from tests.browser.pages import barriers, dress
from tests.browser.phone import Phone
from tests.browser.sizes import PHONE, PHONES, SIDEWAYS, SMALL_PHONE
from tests.learn.invent.test_guide import WINNING
from tests.people.controls import drawn
from tests.people.held import on_lesson
from tests.people.learner import WAITING
from tests.people.moves import outwait_double_press
from tests.people.rooms import quiet, room_at
from tests.people.shop import buttons_for
from tests.sweeping import sampled

NEXT = '[data-action="story.go"]'
TABS = {
    "Raft": "raft",
    "ZAB": "zookeeper",
    "Znodes": "zookeeper",
    "NWR": "quorum",
    "Multi-Paxos": "multi-paxos",
    "Paxos": "paxos",
    "2PC": "2pc",
    "3PC": "3pc",
}
SHORT_PATH = [stop.lesson for stop in stops_of(paths()["short"])]
STALL = ("stall", "stall0-bob", "stall1-anna", "stall2-anna", "stall3-bob", "leader")


def on_every_phone(names, *sample):
    cases = [(name, size, lang) for name in names for size in PHONES for lang in ("en", "zh")]
    ids = [f"{name}-{size[0]}-{lang}" for name, size, lang in cases]
    return pytest.mark.parametrize(("name", "size", "lang"), sampled(cases, sample), ids=ids)


def open_phone(open_page, path, size, lang, next_button=NEXT):
    page = open_page(path, size, ready=False, script=WAITING, motion="reduce", locale=lang, has_touch=True)
    page.wait_for_selector(".ready, [data-state]")
    return Phone(page, next_button)


def read_story(phone):
    phone.look()
    while phone.has(f'{NEXT}[aria-disabled="false"]'):
        phone.tap_next()
        phone.look()


def press_in_shop(phone, name):
    outwait_double_press(phone.page)
    phone.tap(f'[data-do="{name}"]')
    phone.page.wait_for_selector('#shop:not([data-state="asking"])')
    read_story(phone)


@on_every_phone(ROUNDS, ("shop-close", SIDEWAYS, "zh"))
def test_a_round(open_page, served, name, size, lang):
    phone = open_phone(open_page, f"/lessons/{name}", size, lang)
    step = (phone.page.locator("#shop").get_attribute("data-round") or "").split("/")[1]
    while True:
        played = served.http.get(f"/api/lessons/{name}/steps/{step}/play").json()["round"]
        phone.look()
        for _ in played["hints"]:
            press_in_shop(phone, "hint")
        for move in played["solution"]:
            for at, button in enumerate(buttons_for(move)):
                if not at or phone.has(".is-choosing"):
                    press_in_shop(phone, button)
        for sequel in ("strike", "cure"):
            if phone.has(f'[data-do="{sequel}"]'):
                press_in_shop(phone, sequel)
        assert phone.has('[data-do="next"]')
        if not played["next"] or played["next"]["lesson"] != name:
            break
        step = played["next"]["step"]
        press_in_shop(phone, "next")
    phone.expect_no_faults()


ROUTES = {
    "first": ("need-boss", "need-deputy", "need-two", "conflict-undo"),
    "whole": (*WINNING[:4], "late-lock", *WINNING[4:], *STALL),
}


@on_every_phone(ROUTES, ("first", SMALL_PHONE, "en"))
def test_build_it(open_page, name, size, lang):
    phone = open_phone(open_page, "/lessons/build-it", size, lang, '[data-do="go"]')
    for turn in (*ROUTES[name], None):
        while phone.has('[data-do="go"]'):
            phone.look()
            phone.tap_next()
        phone.look(is_playing=False)
        if turn:
            phone.tap(f'[data-turn="{turn}"]')
    assert barriers(phone.page) == []
    phone.expect_no_faults()


@on_every_phone(TABS, ("Raft", SMALL_PHONE, "en"))
def test_a_tab(open_page, served, name, size, lang):
    services = ["paxos" if name == "2PC" else "2pc", TABS[name]]
    room = room_at(served, 2500, playing=True, services=services, nodes=5)
    quiet(room)
    phone = open_phone(open_page, room.driver, size, lang)
    page = phone.page
    phone.tap(".places summary")
    phone.tap(f'.lens-tab:text-is("{name}")')
    expect(page.locator("#where")).to_have_text(name)
    page.wait_for_selector(f'.forward-button[data-action^="invitation.{TABS[name]}."]')
    page.wait_for_selector(".zt-znode" if name == "Znodes" else ".stage-svg:not(.awaits-lens) .node")
    phone.look()
    for place in (1, 3):
        phone.tap(".try > summary")
        phone.tap(f'.try .invitation:nth-child({place})[aria-disabled="false"]')
        page.wait_for_selector(f'{NEXT}[aria-disabled="false"]')
        read_story(phone)
        if name != "Znodes":
            expect(page.locator(".stage .node:visible")).to_have_count(5)
            values = page.locator(".stage .shelf")
            expect(values.first).to_be_in_viewport(ratio=0.99)
    phone.expect_no_faults()


@on_every_phone(SHORT_PATH, ("raft-election", PHONE, "en"))
def test_a_lesson_of_the_short_path(open_page, name, size, lang):
    phone = open_phone(open_page, f"/lessons/{name}?path=short", size, lang, "#next")
    phone.page.locator(".first-picture").wait_for(state="detached")  # the server's, which is not to scale
    phone.tap(".l-path .primary")
    while True:
        phone.look()
        if phone.has("a#next"):
            break
        if phone.has(".l-choice"):
            phone.tap(".l-choice")
        else:
            phone.tap_next()
    phone.expect_no_faults()


@on_every_phone(["raft-replication"], ("raft-replication", SMALL_PHONE, "en"))
def test_a_student(open_page, served, name, size, lang):
    held = on_lesson(open_page, served, name)
    page = held.phone("Ada", locale=lang, has_touch=True)
    dress(page, size)
    page.wait_for_selector(".ready .node")
    phone = Phone(page, ".k-raise")
    while not phone.has(".k-way"):
        phone.look(is_playing=not phone.has(".k-asked"))
        held.lead.keyboard.press("PageDown")
        pass_time(held.lead, 0.25)  # until the server has answered
        drawn(page)
    phone.look(is_playing=False)
    phone.tap(".k-way:last-child")
    expect(page.locator(".k-way:last-child")).to_have_attribute("aria-pressed", "true")
    phone.expect_no_faults()


def test_on_a_students_phone_the_shell_stands_under_the_tree(open_page, served):
    held = on_lesson(open_page, served, "zk-watches", "read")
    page = held.phone("Ada")
    held.lead.keyboard.press("PageDown")
    expect(page.locator(".k-panel .z-typed").last).to_be_in_viewport()
    znode = page.locator('#stage .zt-znode[data-path="/a"]').bounding_box()
    assert znode["y"] + znode["height"] < page.locator(".k-panel").bounding_box()["y"]
