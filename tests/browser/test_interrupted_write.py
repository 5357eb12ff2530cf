"""A button with a timed fault shows its story in order, and nothing but its story."""

import pytest
from playwright.sync_api import expect

from tests.browser.sizes import LAPTOP
from tests.people.hands import Hands
from tests.people.held import CONTEXT
from tests.people.spoken import LISTENING, spoken

NOTE_FRAMES = """ctx => {
  Object.assign(window, {wasDown: false, written: []});
  const note = () => {
    const isDown = Object.values(ctx.playhead.shown.view.nodes).some(it => it.status === 'crashed');
    window.wasDown ||= isDown && !ctx.playhead.directed && !ctx.playhead.roomPlayer?.plan;
    for (const words of document.querySelectorAll('.flight text, .flight-words'))
      window.written.push([words.textContent, document.querySelector('.caption-words').textContent]);
    requestAnimationFrame(note);
  };
  note();
}"""
SLOW_STORY = """({showing}) => {
  const {fetch} = showing;
  showing.fetch = names => new Promise(go => setTimeout(go, 500)).then(() => fetch.call(showing, names));
}"""


def watching(open_page, service):
    hands = Hands(open_page(f"/live?show={service}", LAPTOP, script=LISTENING))
    hands.start_over()
    hands.page.evaluate(NOTE_FRAMES, hands.page.evaluate_handle(CONTEXT))
    return hands


@pytest.mark.parametrize("service", ["raft", pytest.param("zab", marks=pytest.mark.slow)])
def test_the_crash_is_not_shown_before_the_request(open_page, service):
    hands = watching(open_page, service)
    hands.page.evaluate(SLOW_STORY, hands.page.evaluate_handle(CONTEXT))
    hands.press("interrupt-write")
    hands.begun()
    assert not hands.page.evaluate("wasDown")
    assert "is dropped" not in " ".join(spoken(hands.page))


@pytest.mark.slow
def test_the_votes_have_no_words_under_the_sentence_about_the_losses(open_page):
    hands = watching(open_page, "raft")
    hands.press("interrupt-write")
    expect(hands.caption).to_contain_text("elects", timeout=60_000)
    written = hands.page.evaluate("written")
    assert "x=8" in {words for words, _ in written}
    assert [words for words, sentence in written if "reaches only" in sentence and "vote" in words] == []
