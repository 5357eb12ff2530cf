"""Reads a lesson, and comes back with what a browser has stored."""

import gzip
import json
import re
from pathlib import Path

from tests.simulated.expect import expect

RAFT = "/lessons/raft-election"
WAITING = "localStorage['quorumscope.lesson-waits'] = 'on';"
"""A page's `script` with which every sentence waits for a press."""
SAMPLES = Path(__file__).parent.parent / "released" / "browser"
"""What each release has stored in a browser."""


def lesson(open_page, path=RAFT, **options: object):
    page = open_page(path, ready=False, **options)
    page.wait_for_selector("body.ready .l-caption")
    page.wait_for_selector(".stage-box [data-node][aria-label]", state="attached")
    return page


def having_read(*names: str, far: int = 99):
    """Return a script after which these lessons' steps count as read, so that a test can jump past them."""
    return "".join(
        f"localStorage['quorumscope.progress.lesson:{it}'] ??= '{{\"far\": {far}}}';" for it in names
    )


def unfolded(page, selector):
    """On the list of lessons: open the topic that has this card, and return the card."""
    topic = page.locator(".le-fold", has=page.locator(selector))
    if topic.get_attribute("open") is None:
        topic.locator("> summary").click()
    return page.locator(selector)


def card(page):
    return page.locator("#card").get_attribute("data-phase") or ""


def shows(page, name, role):
    """On stage, `name` is drawn in this role, or soon will be."""
    expect(page.locator(f'[data-node="{name}"]')).to_have_attribute("aria-label", re.compile(role))


def expect_step(page, number):
    """The count shows only under the pointer, so this reads the dots."""
    expect(page.locator(".l-dot").nth(number - 1)).to_have_attribute("aria-current", re.compile("."))


def to_the_end(page):
    """Skips what is being played."""
    page.keyboard.press("ArrowRight")
    page.wait_for_selector('#card[data-phase="done"]')


def answered(open_page, step, **options):
    """Open `LESSON#STEP`, take the first choice, and skip to the step's end."""
    page = lesson(open_page, f"/lessons/{step}", **options)
    page.locator(".l-choice").first.click()
    page.wait_for_selector('#card[data-phase="playing"]')
    to_the_end(page)
    return page


def ended(open_page, step, **options):
    page = lesson(open_page, f"/lessons/{step}", **options)
    to_the_end(page)
    return page


def with_stored(open_page, stored, path):
    """Open a page in a browser that has this `localStorage`."""
    page = open_page("/healthz", ready=False)
    page.evaluate("stored => void Object.assign(localStorage, stored)", stored)
    page.goto(page.url.replace("/healthz", path))
    return page


def released(name):
    """Return all that 1.4.0 has stored after it was `played`, or on its `static-site`."""
    return json.loads(gzip.decompress((SAMPLES / "1.4.0" / f"{name}.json.gz").read_bytes()))
