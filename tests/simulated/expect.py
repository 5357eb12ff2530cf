"""Playwright's `expect`, for a simulated page too. Each check plays frames until it holds."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from playwright.sync_api import expect as expect_in_browser

from tests.browser.visible_text import has_texts
from tests.simulated.locator import Finder, Locator, Text

Check = tuple[Callable[[], list], Callable[[list], bool]]
"""How to read the page, and whether what was read is right."""


def expect(subject: Any) -> Any:
    return Expectations(subject) if isinstance(subject, Finder) else expect_in_browser(subject)


def _equals(expected: Text, found: str | None) -> bool:
    return found == expected if isinstance(expected, str) else bool(expected.search(found or ""))


def _one(locator: Locator, expected: Text | bool, *fact: str) -> Check:
    def is_right(found: list) -> bool:
        assert len(found) <= 1, f"several match {locator}: {locator.read('markup')}"
        return (
            found == [expected] if isinstance(expected, bool) else any(_equals(expected, it) for it in found)
        )

    return partial(locator.read, *fact), is_right


def _texts(
    locator: Locator, expected: Text | Sequence[Text], *, whole: bool, use_inner_text=True, ignore_case=False
) -> Check:
    """Only visible text counts, unless `use_inner_text` is false."""
    read = partial(locator.read, "visible_text" if use_inner_text else "text")
    return read, lambda found: has_texts(found, expected, whole=whole, ignore_case=ignore_case)


CHECKS: dict[str, Callable[..., Check]] = {
    "to_have_text": partial(_texts, whole=True),
    "to_contain_text": partial(_texts, whole=False),
    "to_be_empty": lambda it: _one(it, re.compile(r"^\s*$"), "text"),
    "to_have_count": lambda it, count: (partial(it.read, "markup"), lambda found: len(found) == count),
    "to_be_attached": lambda it: (partial(it.read, "markup"), bool),
    "to_be_visible": lambda it: _one(it, True, "is_visible"),
    "to_be_hidden": lambda it: (partial(it.read, "is_visible"), lambda found: not any(found)),
    "to_be_enabled": lambda it: _one(it, True, "is_enabled"),
    "to_be_disabled": lambda it: _one(it, False, "is_enabled"),
    "to_be_checked": lambda it, checked=True: _one(it, checked, "is_checked"),
    "to_be_focused": lambda it: _one(it, True, "is_focused"),
    "to_have_attribute": lambda it, name, value: _one(it, value, "attribute", name),
    "to_have_class": lambda it, value: _one(it, value, "attribute", "class"),
    "to_have_value": lambda it, value: _one(it, value, "value"),
    "to_have_accessible_name": lambda it, name: _one(it, name, "name"),
    "to_have_accessible_description": lambda it, text: _one(it, text, "description"),
    "to_have_url": lambda page, url: (lambda: [page.url], lambda found: _equals(url, *found)),
    "to_have_title": lambda page, title: (lambda: [page.title()], lambda found: _equals(title, *found)),
}
TRUE_OF_NOTHING = ("not_to_be_attached", "not_to_be_visible", "not_to_have_count")
"""Every other `not_` needs an element, so that a mistyped selector cannot pass."""


class Expectations:
    def __init__(self, subject: Finder) -> None:
        self._subject = subject

    def __getattr__(self, name: str) -> Callable[..., None]:
        check = CHECKS[name.removeprefix("not_")]

        def wait(*expected: Any, **options: Any) -> None:
            __tracebackhide__ = True
            read, is_right = check(self._subject, *expected, **options)

            def holds() -> bool:
                found = read()
                if name.startswith("not_"):
                    return not is_right(found) and (bool(found) or name in TRUE_OF_NOTHING)
                return is_right(found)

            self._subject.page.world.until(
                holds, lambda: f"expected {self._subject} {name} {expected}, but found {read()}"
            )

        return wait
