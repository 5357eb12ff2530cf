"""The judge of the stage (`tests/judge`) looks over a walker's shoulder."""

from __future__ import annotations

import json
import re
from functools import cache
from pathlib import Path

from playwright.sync_api import Page, Route

from app.resources import STATIC

ROOT = Path(__file__).parents[2]
PLACE = re.compile(r".*/judged/(tests/judge|static/js)/([\w/-]+\.js)$")
"""Where a page finds the judge, and what it imports."""

BEGIN = """async catalogues => {
  if (window.judged) return;
  window.judged = {untrue: new Set(), pictures: 0};
  const {src} = document.querySelector('script[type=module][src*="/js/"]');
  const {Playhead} = await import(src.split('/js/')[0] + '/js/core/playhead.js');
  const {judgeStages} = await import(`${location.origin}/judged/tests/judge/onpage.js`);
  judgeStages(Playhead, catalogues, window.judged);
}"""
TAKE = """() => {
  const {untrue} = window.judged;
  const found = [...untrue];
  untrue.clear();
  return found;
}"""


@cache
def texts(lang: str) -> dict[str, str]:
    files = (STATIC / "i18n" / lang).glob("*.json")
    return {key: text for file in files for key, text in json.loads(file.read_text(encoding="utf-8")).items()}


def begin(page: Page) -> None:
    """From now on the judge looks at each picture of this page."""
    page.route(PLACE, _fulfil)
    page.evaluate(BEGIN, {lang: texts(lang) for lang in ("en", "zh")})


def errors(page: Page) -> list[str]:
    """What was false since it was asked last."""
    found: list[str] = page.evaluate(TAKE)
    return found


def has_looked(page: Page) -> bool:
    """Whether the judge has seen any picture of this page."""
    return bool(page.evaluate("window.judged.pictures"))


def _fulfil(route: Route) -> None:
    found = PLACE.match(route.request.url)
    assert found
    route.fulfill(path=ROOT / found[1] / found[2], content_type="text/javascript")
