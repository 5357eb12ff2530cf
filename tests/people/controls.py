"""A room's controls, and the catalogue's texts."""

from __future__ import annotations

import re
from typing import Any

from playwright.sync_api import Locator, Page

from app.texts import Lang, full_catalogue
from tests.simulated.expect import expect

DETAILS_ON = """
  try {
    localStorage['quorumscope.details'] ??= 'yes';
  } catch {}
"""
"""A page's `script` with which rooms open with *Details*, until somebody switches it off."""


def text_of(key: str, /, lang: Lang = "en", **values: object) -> str:
    """Return a text of the catalogue with these values in it. For one with plural forms, use `like`."""
    return full_catalogue(lang)[key].format(**values)


def like(key: str, lang: Lang = "en", **values: object) -> re.Pattern[str]:
    """Return a pattern for a text of the catalogue. A place that has no value here matches anything."""
    parts = re.split(r"\{(.*?)\}", full_catalogue(lang)[key])
    parts[::2] = [r"\s+".join(map(re.escape, re.split(r"\s+", words))) for words in parts[::2]]
    parts[1::2] = [re.escape(str(values[name])) if name in values else ".*?" for name in parts[1::2]]
    return re.compile("".join(parts))


LAYERS = {"panel": "p", "diagram": "d", "tools": "o"}


def open_layers(page: Page, *names: str) -> Page:
    """Open these layers, or all, by their keys. The diagram and the tools also switch *Details* on."""
    page.wait_for_selector(".ready .node")
    for name in names or LAYERS:
        page.keyboard.press(LAYERS[name])
    return page


def show(page: Page, tab: str) -> None:
    """A tab of the panel, which is opened if it is not."""
    page.wait_for_selector(".ready .node")
    if not page.locator("body.panel-open").count():
        open_layers(page, "panel")
    choose_tab(page, tab)


def choose_tab(page: Page, tab: str) -> None:
    """Click a tab of the open panel, or its entry under *More*."""
    in_bar, entry = page.locator(f"#tab-{tab}"), page.locator(f'.tabs-more [data-tab="{tab}"]')
    expect(page.locator(f'#tab-{tab}:visible, .tabs-more [data-tab="{tab}"]:not([hidden])')).to_have_count(1)
    if in_bar.is_visible():
        in_bar.click()
    else:
        page.locator(".tabs-more summary").click()
        entry.click()


def choose(page: Page, name: str, exact: bool = False) -> None:
    """An entry of the open menu, from behind *More* where it is there."""
    page.locator(".menu").wait_for()  # what it needs may have to be loaded
    entry = page.get_by_role("menuitem", name=name, exact=exact)
    if not entry.count():
        page.locator(".menu-more").click()
    entry.click()


def from_menu(page: Page, name: str) -> None:
    """Choose an entry of the header's menu."""
    page.locator(".menu-button").click()
    page.locator(".site-menu").get_by_role("button", name=name, exact=True).click()


def share(page: Page) -> None:
    """Press *Share*. A phone has it in the menu."""
    page.locator(".share").wait_for(state="attached")
    if page.locator(".share").is_visible():
        page.locator(".share").click()
    else:
        from_menu(page, text_of("actions.export"))


def switch_details(page: Page) -> None:
    """Press the menu's switch *Details*."""
    in_header(page, ".menu-own .details").click()


def open_class(page: Page) -> None:
    """Press *Open a class*. A narrow window has it in the title's list."""
    page.wait_for_selector(".open-class:enabled", state="attached")
    if not page.locator(".top-end .open-class").is_visible():
        page.locator(".places > summary").click()
    page.locator(".open-class:visible").click()


def in_header(page: Page, selector: str) -> Locator:
    """Return a control of the header. On a phone, this opens the list that holds it."""
    control = page.locator(selector).first
    control.wait_for(state="attached")
    for summary in page.locator(".drop:not([open])", has=page.locator(selector)).locator("> summary").all():
        summary.click()
    return control


def skip_to_result(page: Page) -> None:
    """Of the story that is being told, or is about to be."""
    page.locator(".trail-marks .told").first.wait_for(state="attached")
    if page.locator("#controls").count():
        in_header(page, ".menu-own .skip").click()
    else:
        page.locator('[data-action="story.result"]:visible').click()


FIRST_ACTION = ".invitation-list .invitation >> nth=0"
"""The tab's request. At rest, a plain `.invitation` finds the forward button first."""


REQUESTS = ("write", "create", "propose", "transfer")


def large_button(page: Page, name: str) -> Locator:
    """Return the invitation of this name, such as `crash-leader`, and open the list that has it, if any."""
    names = (name, "still") if name in REQUESTS else (name,)  # a request's name during a fault
    button = page.locator(", ".join(f'.invitation[data-action$=".{it}"]' for it in names))
    page.locator(".invitation-list:not(.outdated)").wait_for(state="attached")
    button.wait_for(state="attached")
    if button.is_visible():
        return button
    if page.locator(".try").is_visible():
        page.locator(".try > summary").click()
        return button
    return show_me(page, f".{name}")


def show_me(page: Page, entry: str) -> Locator:
    """Open *Show me…*, and return the entry whose id ends like this."""
    if not page.locator(".show-me[open]").count():
        page.locator(".show-me > summary").click()
    return page.locator(f'.entry[data-entry$="{entry}"]')


def drawn(page: Page) -> None:
    """Until the page has drawn what it knows now."""
    page.evaluate("new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))")


AT_REST = """async pictures => {
  for (let before, same = 0, left = 600; left; left--) {
    const now = JSON.stringify(%s);
    same = now === before ? same + 1 : 0;
    if (same === pictures) return JSON.parse(now);
    before = now;
    await new Promise(requestAnimationFrame);
  }
  throw new Error('it goes on changing');
}"""


def at_rest(page: Page, seen: str, pictures: int = 5) -> Any:
    """What this expression gives once it has stayed the same for this number of pictures."""
    return page.evaluate(AT_REST % seen, pictures)


def room_of(page: Page) -> str:
    """The room that the page shows."""
    return page.url.split("?")[0].rsplit("/", 1)[1]


def said_of(within: Page | Locator, node: str, words: str | re.Pattern[str]) -> Locator:
    """Where the figure says these words of a node: in its label, or in its row of the board."""
    return within.locator(f'[data-label-of="{node}"]').filter(has_text=words).first
