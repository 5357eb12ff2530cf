"""A visitor who poses a situation with a pointer, and counts the touches."""

from playwright.sync_api import Locator, Page

from tests.people.controls import large_button
from tests.people.held import CONTEXT
from tests.simulated.expect import expect

STEP_PACE = """localStorage['quorumscope.story'] ??= '{"speed": "wait"}';"""
"""A page's `script` with which no touch depends on how busy the machine is."""
GO_ON = '.forward-button:is([data-action="time.go"], [data-action="time.resume"])'
SHOWN = """() => [document.querySelectorAll('.trail-marks .told').length,
  document.querySelectorAll('.trail-marks i').length, document.querySelector('.caption-words').textContent]"""
RESTS = f"""last => {{ const [told, all, words] = ({SHOWN})();
  return words && (document.querySelector('.awaited') || (all && told === all && words !== last)) }}"""
HAS_ENDED = """document.querySelector('.forward-button:not([data-action="story.go"])')"""
HAS_NO_STOP_AHEAD = f"""() => {{ const {{player}} = {CONTEXT}.playhead;
  const isShownAtEnd = player?.hasMoved && !document.querySelector('.forward-button.awaited');
  const isShownAtStop = player?.state.name === 'waiting' && document.querySelector('.forward-button.awaited');
  return !player?.beat?.stops?.length || isShownAtEnd || isShownAtStop }}"""


def take_fresh_copy(page: Page) -> None:
    """Do what *Start over* does where others are present. Alone, the button would reset every test's room."""
    page.locator("body.ready").wait_for()
    page.evaluate(f"{CONTEXT}.actions.run('branch.startOver', {CONTEXT}.showing)")
    page.locator(".own-copy").wait_for()


class Hands:
    def __init__(self, page: Page) -> None:
        self.page, self.touches = page, 0
        self.caption = page.locator(".caption-words")
        self.pause = page.locator(".hands .pause")
        self.next = page.locator(".forward-button")
        page.locator(".hands:not([hidden])").wait_for(state="attached")  # a question may cover it

    def start_over(self) -> None:
        """Begin with a cluster of one's own, once that has its first data."""
        take_fresh_copy(self.page)
        self.page.wait_for_function(f"{CONTEXT}.playhead.shown.time > 1e6")

    def touch(self, target: Locator) -> None:
        """Whatever lies on top in the target's middle gets the touch."""
        self.touches += 1
        expect(target.and_(self.next).and_(self.page.locator('[aria-disabled="true"]'))).to_have_count(0)
        has_finger = self.page.evaluate("navigator.maxTouchPoints")
        (target.tap if has_finger else target.click)(force=True)

    def press(self, name: str) -> None:
        self.touch(large_button(self.page, name))

    def message(self, words: str) -> Locator:
        return self.page.locator(f'.message-target[aria-label*="{words}"]')

    def stop(self) -> None:
        self.touch(self.pause)
        self.page.locator(".is-stopped").wait_for()

    def stop_at(self, words: str) -> None:
        """Read on until a sentence rests on such a message. At reading pace, that takes one touch."""
        while True:
            self.page.locator(".forward-button.awaited").wait_for()
            self.page.evaluate("new Promise(requestAnimationFrame)")
            if self.message(words).count():
                self.touches += 1
                return
            self.read_on()

    def read_on(self) -> None:
        before = self.page.evaluate(SHOWN)
        skip = self.page.locator(".is-asking .ask-first .quiet")  # a question hides the forward button
        skip.or_(self.next).filter(visible=True).click()
        self.page.wait_for_function(f"before => String(({SHOWN})()) !== String(before)", arg=before)

    def lose(self, *links: str) -> None:
        for link in links:
            self.touch(self.message(link))
            expect(self.message(link)).to_have_attribute("aria-pressed", "true")

    def server(self, node: str) -> None:
        self.touch(self.page.locator(f'.node[data-node="{node}"] .body'))

    def timer(self, node: str) -> None:
        if not self.page.locator(".is-stopped").count():
            self.stop()  # clocks appear only then
        target = self.page.locator(f'.timer-target[aria-label*="{node}"]')
        self.touch(target)
        expect(target).to_have_attribute("aria-pressed", "true")

    def go(self) -> None:
        self.page.locator(GO_ON).wait_for()
        self.touch(self.next)
        expect(self.page.locator(".is-stopped")).to_have_count(0)
        self.begun()

    def begun(self) -> None:
        expect(self.page.locator(".trail-marks .told")).to_have_count(1)

    def undo(self) -> None:
        self.touch(self.page.locator(".undo"))
        self.page.locator(".is-stopped").wait_for()

    def story(self) -> list[str]:
        """Read the story on screen to its last sentence."""
        said: list[str] = []
        while True:
            self.page.wait_for_function(RESTS, arg=said[-1] if said else "")
            told, count, words = self.page.evaluate(SHOWN)
            said.append(words)
            if told != count or said.count(words) > 1:
                self.read_on()
            elif not self.stops_again() or self.ends_unchanged():
                return said

    def ends_unchanged(self) -> bool:
        """Go on from a stop of the last sentence, and return whether its words stay to the end."""
        before = self.page.evaluate(SHOWN)
        self.next.click()
        has_changed = f"String(({SHOWN})()) !== String(before)"
        self.page.wait_for_function(f"before => {has_changed} || {HAS_ENDED}", arg=before)
        return self.page.evaluate(SHOWN) == before

    def stops_again(self) -> bool:
        """At the pace *Step*, the last sentence can follow stops of its own."""
        self.page.wait_for_function(HAS_NO_STOP_AHEAD)
        return self.page.locator(".forward-button.awaited").count() > 0
