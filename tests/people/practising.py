"""How a learner answers practice questions, and enters a question of their own."""

import json
import re

from tests.browser.sizes import LAPTOP, PHONE
from tests.people.spoken import LISTENING
from tests.simulated.expect import expect

SITTING = "JSON.parse(sessionStorage['quorumscope.exam.sitting'])"
A_DAY_LATER = """() => {
  for (const key of Object.keys(localStorage).filter(key => /progress.(lesson|topic|skill):/.test(key)))
    localStorage[key] = localStorage[key].replace(/(?<="(due|day)":)[1-9]\\d*/g, day => day - 1);
}"""


def with_progress(records):
    """Return a script that stores these records, by their task ids, unless they are there."""
    return "".join(
        f"localStorage['quorumscope.progress.{id}'] ??= {json.dumps(json.dumps(it))};"
        for id, it in records.items()
    )


def having_read(*lessons, far=99):
    return with_progress({f"lesson:{it}": {"far": far} for it in lessons})


AFTER_RAFT = having_read("raft-replication", far=10)


def opened(open_page, path, **options):
    page = open_page(path, PHONE, ready=False, **options)
    page.wait_for_selector(".pq-prompt:visible, #start, #choice:visible")
    return page


def listening(open_page, path, size=LAPTOP, **options):
    page = open_page(path, size, ready=False, script=LISTENING, motion="reduce", **options)
    page.locator(".pq-submit, #start, [data-verdict]").first.wait_for()
    return page


def lesson(open_page, path, **options):
    page = open_page(path, ready=False, **options)
    page.wait_for_selector("body.ready .l-caption")
    return page


def key_of(page, served):
    shown = page.evaluate("history.state.practice")
    address = f"/api/practice/{shown['kind']}/{shown['seed']}?generator={shown.get('generator') or 1}"
    return served.http.get(address).json()["key"]


def give(page, field, value):
    """Select an option, type in a blank, or else move the cut."""
    button, blank = f'[data-field="{field}"][data-option="{value}"]', f'input[data-field="{field}"]'
    page.locator(f"{button}, {blank}, .pd-handle").first.wait_for()
    if page.locator(button).count():
        page.locator(button).first.click()
    elif page.locator(blank).count():
        page.locator(blank).fill(value)
    else:
        for handle, events in zip(page.locator(".pd-handle").all(), re.findall(r"\d+", value), strict=True):
            for key in ["Home", *["ArrowRight"] * int(events)]:
                handle.press(key)


def answer(page, response):
    for field, values in response.items():
        for value in values:
            give(page, field, value)
    for _ in range(1 if all(response.values()) else 2):
        page.locator(".pq-submit button").click()


def next_question(page):
    page.locator("#next").click()
    page.wait_for_selector(".pq-submit")


def leave_seconds(page, seconds):
    """Stop the date these seconds before the exam's deadline."""
    page.evaluate(f"(now => {{ Date.now = () => now; }})({SITTING}.deadline - {seconds * 1000})")


def expect_reading_from(page, selector):
    expect(page.locator(selector)).to_be_focused()
    page.wait_for_function("() => document.activeElement.contains(getSelection().focusNode)")


def editor(open_page, kind, text, **options):
    page = open_page(f"/practice/{kind}#own={text}", PHONE, ready=False, **options)
    page.locator("#own-board input").first.wait_for()
    return page


def confirmation(page):
    return page.get_by_role("button", name="Show the answer")


def confirm(page):
    page.get_by_label("I’ve checked the board against my question").check()
    page.wait_for_function("() => !document.querySelector('pq-diagram:not(:defined)')")
    confirmation(page).click()
