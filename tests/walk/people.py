"""Who takes a walk: people with a browser each. What one has loaded need not be loaded again by the next."""

from __future__ import annotations

from playwright.sync_api import Browser, BrowserContext, Page

from tests.browser.pages import OVERLAY_SCROLLBARS, PATIENCE_MS
from tests.serving import Served
from tests.walk.screen import FRAME_MS, Notebook, Size

LOCALES = {"en": "en-GB", "zh": "zh-CN"}

FEW_FRAMES = f"""
  requestAnimationFrame = draw => setTimeout(() => draw(performance.now()), {FRAME_MS - 50});
  cancelAnimationFrame = id => clearTimeout(id);
"""
"""Five pictures a second are enough to see what stands there, and are soon drawn."""

NEWCOMER = """
  if (self === top) {
    if (!sessionStorage.walks) localStorage.clear();
    sessionStorage.walks = 'yes';
  }
"""
"""A new tab is a new person, who remembers nothing."""


class People:
    """Pages in profiles that are kept, one for each person, language and kind of clock."""

    def __init__(self, browser: Browser, served: Served) -> None:
        self.served = served
        self._browser = browser
        self._contexts: dict[tuple[str, str, bool], BrowserContext] = {}

    def enter(
        self, notes: Notebook, name: str, lang: str, size: Size, *, who: str = "", driven: bool = False
    ) -> Page:
        """A newcomer's page. `driven`: its clock can be put on, so that waiting costs nothing."""
        page = self._context(who, lang, driven).new_page()
        page.set_viewport_size({"width": size[0], "height": size[1]})
        notes.listen(page, name)
        return page

    def _context(self, who: str, lang: str, driven: bool) -> BrowserContext:
        found = self._contexts.get((who, lang, driven))
        if found is None:
            found = self._browser.new_context(locale=LOCALES[lang])
            self._contexts[who, lang, driven] = found
            found.set_default_timeout(PATIENCE_MS)
            if driven:
                found.clock.install()
            found.add_init_script(FEW_FRAMES + OVERLAY_SCROLLBARS + NEWCOMER)
        return found
