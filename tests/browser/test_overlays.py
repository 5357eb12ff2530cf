"""What appears over a room covers no control, and the keys that are meant for it do nothing else."""

from __future__ import annotations

from playwright.sync_api import Locator, Page, Route, expect

from tests.browser.conftest import OpenPage
from tests.browser.test_quiet import open_quiet
from tests.browser.test_tree_browsing import visit
from tests.people.controls import drawn
from tests.people.held import CONTEXT
from tests.people.rooms import room_at
from tests.serving import Served


def type_while_nothing_loads(page: Page, opening: str, text: str) -> list[str]:
    """Return the actions that the letters have run."""
    held: list[Route] = []
    page.route("**/*.{js,css,json}*", lambda route: held.append(route))
    page.evaluate(f"() => {{ {opening}; window.ran = []; {CONTEXT}.actions.run = id => ran.push(id); }}")
    page.keyboard.type(text)
    assert held
    expect(page.locator("dialog[open]")).to_have_count(0)
    page.unroute_all()
    return page.evaluate("ran")


def test_a_name_that_is_typed_before_the_form_has_loaded_is_kept(open_page: OpenPage, served: Served) -> None:
    _, page = visit(open_page, served)
    expect(page.get_by_role("button", name="New znode")).to_be_visible()
    twice = "for (const _ of [1, 2]) document.querySelector('.zt-create').click()"
    assert type_while_nothing_loads(page, twice, "cat") == []
    expect(page.get_by_label("Name", exact=True)).to_have_value("cat")
    page.keyboard.type("s\n")
    expect(page.locator(".z-card .z-path")).to_have_text("/cats")


def test_no_letter_is_a_shortcut_while_a_dialog_loads(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600))
    assert type_while_nothing_loads(page, f"{CONTEXT}.dialogs.help()", "t") == []
    expect(page.locator("dialog[open]")).to_be_visible()
    page.keyboard.press("Escape")
    page.wait_for_function("() => !document.activeElement.closest('dialog')")
    page.keyboard.type("t")
    assert len(page.evaluate("ran")) == 1


def overlap(one: Locator, other: Locator) -> bool:
    a, b = (it.bounding_box() if it.is_visible() else None for it in (one, other))
    axes = (("x", "width"), ("y", "height"))
    return bool(a and b) and all(a[at] < b[at] + b[size] and b[at] < a[at] + a[size] for at, size in axes)


def test_a_notice_leaves_the_choice_of_protocols_free(open_page: OpenPage, served: Served) -> None:
    page = open_quiet(open_page, room_at(served, 600, services=["raft", "2pc"]), "?show=raft,2pc")
    expect(page.locator(".side-choice").first).to_be_visible()
    page.evaluate(f"{CONTEXT}.actions.notice({CONTEXT}.i18n.t('actions.done.start-over.pair'))")
    drawn(page)
    assert not any(overlap(page.locator("#stage > .notice"), it) for it in page.locator(".side-choice").all())
