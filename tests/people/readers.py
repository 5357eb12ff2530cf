"""How somebody reads the link to an experiment."""

from tests.people.held import CONTEXT
from tests.simulated.expect import expect

OTHER_ENDING = '.forward-button[data-action="hands.other-ending"]'
READ_ON = """void (ctx.playhead.presented > (window.pressedAt ?? 0)
  && document.querySelector(
    ctx.linked?.openPrediction ? '.is-asking' : '.forward-button.awaited, .ask-first button')
  && (window.pressedAt = ctx.playhead.wall()) && ctx.actions.run('story.go'))"""
"""It presses once for each picture, because a second press would pass a sentence that was never drawn."""


def read_until(page, condition):
    """Go on from each sentence that waits, and from a question, until the condition holds."""
    page.wait_for_function(f"() => (ctx => Boolean({condition}) || {READ_ON})({CONTEXT})", polling=150)


def go_on_from_the_marks(reader, pose):
    page = reader.page
    read_until(page, "(ctx.playhead.arrangement?.length && document.querySelector('.is-stopped'))")
    assert page.evaluate(f"{CONTEXT}.playhead.arrangement.flatMap(it => it.commands)") == pose
    reader.touch(reader.next)
    expect(page.locator(".is-stopped")).to_have_count(0)
