"""A class that one part borrows from another's styles must not lose its rules unnoticed."""

import re

from app.resources import STATIC

ROOT = STATIC.parent
PREFIXED = r"[a-z]{1,2}-[a-z][\w-]*"
"""The classes of one page or panel begin alike, such as `q-form`. Others often only name a state."""
ONLY_NAMES = {
    *("a-you", "c-next", "k-after", "k-is", "k-look", "k-meter", "k-unfinished", "la-dare", "la-found"),
    *("la-shell", "lv-waiting", "o-chart", "p-field", "p-left", "p-levels", "p-messages-panel"),
    *("p-timers", "pe-board", "pe-lanes", "s-devices", "z-notices", "z-request"),
}
"""These need no rules."""
OPERATING = ("browser", "pages", "people", "walk")


def read(*patterns):
    return {file: file.read_text(encoding="utf-8") for pattern in patterns for file in ROOT.glob(pattern)}


def test_each_class_in_markup_has_a_rule_or_is_looked_for():
    markup = read("templates/**/*.html", "static/js/**/*.js")
    users = read("static/css/*.css", "tests/browser/*.js", *(f"tests/{it}/*.py" for it in OPERATING))
    selectors = "".join((markup | users).values())
    known = ONLY_NAMES | set(re.findall(rf"\.({PREFIXED})", selectors))
    lost = [
        f"{file.relative_to(ROOT)}: {name}"
        for file, text in markup.items()
        for names in re.findall(r"""\bclass(?:="|: ')([^"']*)""", text)
        for name in names.split()
        if re.fullmatch(PREFIXED, name) and name not in known
    ]
    assert not lost
