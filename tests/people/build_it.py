"""Plays *Build it*."""

from tests.simulated.expect import expect

WATCH = """() => {
  const outcomes = [];
  for (let go; (go = document.querySelector('[data-do="go"]')); go.click())
    outcomes.push(document.querySelector('#build').dataset.state);
  return outcomes.filter(it => it !== 'telling');
}"""


def begin(page):
    """Press on through the ordinary sale, to the first question."""
    page.locator('[data-do="go"]').wait_for()
    assert page.evaluate(WATCH) == ["intro"]


def choose(page, turn):
    """Choose with the keyboard, press on to the next question, and return how each attack ended."""
    page.locator(f'[data-turn="{turn}"]').press("Enter")
    expect(page.locator('[data-do="go"]')).to_be_focused()
    return page.evaluate(WATCH)
