"""Playwright's locators, for a simulated page: the same names, without what needs a layout."""

from __future__ import annotations

import re
from base64 import b64encode
from mimetypes import guess_file_type
from pathlib import Path
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from tests.simulated.page import Page

Text = str | re.Pattern[str]
MODIFIERS = {"Shift": "shiftKey", "Alt": "altKey", "Control": "ctrlKey"}


def _pattern(text: Text, exact: bool = False) -> dict[str, str]:
    if isinstance(text, re.Pattern):
        return {"source": text.pattern, "flags": "i" * bool(text.flags & re.IGNORECASE) + "s"}
    words = re.escape(" ".join(text.split()))
    return {"source": f"^{words}$", "flags": ""} if exact else {"source": words, "flags": "i"}


def _step(part: str) -> list:
    """Return the step for one part of a selector such as `.entry >> nth=0`."""
    match part.partition("="):
        case "nth", _, index:
            return ["nth", int(index)]
        case "text", "=", words:
            return ["text", _pattern(words.strip("\"'"), exact=words[0] in "\"'")]
    return ["parent"] if part == ".." else ["css", part]


def _file(given: Path | str | dict) -> dict[str, str]:
    if not isinstance(given, dict):
        path = Path(given)
        given = {"name": path.name, "mimeType": guess_file_type(path)[0] or "", "buffer": path.read_bytes()}
    return {"name": given["name"], "type": given["mimeType"], "base64": b64encode(given["buffer"]).decode()}


class Finder:
    """How a page and a locator find what is in them."""

    page: Page
    steps: tuple[list, ...] = ()

    def then(self, *steps: list) -> Locator:
        return Locator(self.page, (*self.steps, *steps))

    def locator(self, selector: str, **filters: Any) -> Locator:
        return self.then(*map(_step, selector.split(" >> "))).filter(**filters)

    def get_by_role(
        self, role: str, name: Text = "", exact: bool = False, include_hidden: bool = False
    ) -> Locator:
        return self.then(["role", role, name and _pattern(name, exact), include_hidden])

    def get_by_text(self, text: Text, exact: bool = False) -> Locator:
        return self.then(["text", _pattern(text, exact)])

    def get_by_label(self, text: Text, exact: bool = False) -> Locator:
        return self.then(["label", _pattern(text, exact)])


class Locator(Finder):
    def __init__(self, page: Page, steps: tuple[list, ...]) -> None:
        self.page, self.steps = page, steps

    def __repr__(self) -> str:
        return " >> ".join(" ".join(map(str, step)) for step in self.steps)

    def filter(self, has_text=None, has_not_text=None, has=None, has_not=None, visible=None) -> Locator:
        texts = [
            ["has_text", _pattern(it), wanted]
            for it, wanted in ((has_text, True), (has_not_text, False))
            if it
        ]
        inner = [["has", it.steps, wanted] for it, wanted in ((has, True), (has_not, False)) if it]
        return self.then(*texts, *inner, *([] if visible is None else [["visible", visible]]))

    def nth(self, index: int) -> Locator:
        return self.then(["nth", index])

    @property
    def first(self) -> Locator:
        return self.nth(0)

    @property
    def last(self) -> Locator:
        return self.nth(-1)

    def or_(self, other: Locator) -> Locator:
        return self.then(["or", other.steps])

    def and_(self, other: Locator) -> Locator:
        return self.then(["and", other.steps])

    def all(self) -> list[Locator]:
        return [self.nth(index) for index in range(self.count())]

    # -- reading ---------------------------------------------------------------------------------------------

    def read(self, *fact: str) -> list:
        """Return a fact (find.js) of each element that matches now."""
        return self.page.call("find.js", "read", self.steps, *fact)

    def read_one(self, *fact: str) -> Any:
        __tracebackhide__ = True
        found = self.page.world.until(lambda: self.read(*fact), lambda: f"nothing matches {self}")
        assert len(found) == 1, f"several match {self}: {self.read('markup')}"
        return found[0]

    def count(self) -> int:
        return len(self.read("is_focused"))

    def is_visible(self) -> bool:
        return any(self.read("is_visible"))

    def is_enabled(self) -> bool:
        return self.read_one("is_enabled")

    def is_checked(self) -> bool:
        return self.read_one("is_checked")

    def get_attribute(self, name: str) -> str | None:
        return self.read_one("attribute", name)

    def input_value(self) -> str:
        return self.read_one("value")

    def inner_text(self) -> str:
        return self.read_one("inner_text")

    def text_content(self) -> str:
        return self.read_one("text")

    def all_inner_texts(self) -> list[str]:
        return self.read("inner_text")

    def all_text_contents(self) -> list[str]:
        return self.read("text")

    def evaluate(self, source: str, arg: Any = None) -> Any:
        self.read_one("is_focused")
        return self.page.evaluate(source, arg, steps=self.steps, is_single=True)

    def evaluate_all(self, source: str, arg: Any = None) -> Any:
        return self.page.evaluate(source, arg, steps=self.steps)

    def wait_for(self, state: str = "visible") -> Locator:
        __tracebackhide__ = True
        look = self.is_visible if state in ("visible", "hidden") else self.count
        wanted = state in ("visible", "attached")
        self.page.world.until(
            lambda: bool(look()) == wanted, lambda: f"{self} is not {state}: {self.read('markup')}"
        )
        return self

    # -- acting ----------------------------------------------------------------------------------------------

    def _act(self, action: str, *given: Any, force: bool = False) -> None:
        __tracebackhide__ = True
        refusals: list[str] = []

        def is_done() -> bool:
            refusals.append(
                self.page.call("input.js", "act", self.steps, action, force, *given, settles=True)
            )
            return not refusals[-1]

        self.page.world.until(
            is_done, lambda: f"cannot {action} {self}: {refusals[-1]} {self.read('markup')}"
        )
        self.page.let_react()

    def click(self, button: str = "left", click_count: int = 1, modifiers=(), force: bool = False) -> None:
        __tracebackhide__ = True
        keys = {MODIFIERS[name]: True for name in modifiers}
        self._act("click", {"count": click_count, "isRight": button == "right"} | keys, force=force)

    def dblclick(self, force: bool = False) -> None:
        self.click(click_count=2, force=force)

    def tap(self, force: bool = False) -> None:
        self._act("click", {"pointerType": "touch"}, force=force)

    def hover(self) -> None:
        self._act("hover", force=True)

    def focus(self) -> None:
        self._act("focus", force=True)

    def blur(self) -> None:
        self._act("blur", force=True)

    def press(self, key: str) -> None:
        self._act("press", key, force=True)

    def press_sequentially(self, text: str) -> None:
        self.focus()
        self.page.keyboard.type(text)

    def fill(self, value: str) -> None:
        __tracebackhide__ = True
        self._act("fill", value)

    def select_option(self, value: str = "", label: str = "") -> None:
        self._act("select", value or label)

    def set_checked(self, checked: bool) -> None:
        if self.is_checked() != checked:
            self.click()

    def check(self) -> None:
        self.set_checked(True)

    def uncheck(self) -> None:
        self.set_checked(False)

    def set_input_files(self, files: Any) -> None:
        self._act("upload", [_file(it) for it in (files if isinstance(files, list) else [files])], force=True)

    def dispatch_event(self, type: str) -> None:
        self._act("dispatch", type, force=True)
