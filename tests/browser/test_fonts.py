"""Text is as wide as its layout expects, fits its buttons, and breaks between words."""

import pytest
from playwright.sync_api import expect

from tests.browser.clock import stop_clock
from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP, PHONE
from tests.browser.text_widths import check_widths, last_frames
from tests.sweeping import sampled

ROW_BUTTONS = """[...document.querySelectorAll('#invitations :is(button, summary)')]
  .filter(it => it.checkVisibility() && it.innerText.trim())
  .map(it => ({
    words: it.innerText,
    font: getComputedStyle(it).fontFamily,
    fits: it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight,
  }))"""
TORN = """([name, widths]) => {
    const caption = document.querySelector(name), han = /\\p{Script=Han}{2}/u, torn = [];
    for (const width of widths) {
      caption.style.width = `${width}px`;
      const texts = document.createTreeWalker(caption, NodeFilter.SHOW_TEXT), range = document.createRange();
      while (texts.nextNode()) {
        const {data} = texts.currentNode;
        for (let i = 1; i < data.length; i++) {
          range.setStart(texts.currentNode, i - 1);
          range.setEnd(texts.currentNode, i + 1);
          const lines = new Set([...range.getClientRects()].map(box => Math.round(box.top)));
          if (lines.size > 1 && han.test(data.slice(i - 1, i + 1))) torn.push(data.slice(i - 1, i + 1));
        }
      }
    }
    return torn;
}"""


@pytest.mark.parametrize("service", sampled(["raft", "2pc", "zookeeper"], 1))
def test_a_picture_and_the_rooms_buttons_have_the_products_font(open_page, common_folder, service):
    page = open_page("/live", LAPTOP)
    page.wait_for_function(f"() => {ROW_BUTTONS}.length >= 3")
    stop_clock(page)
    assert page.evaluate("""document.fonts.load('16px "Stage Sans"').then(it => it.length)""")
    check_widths(last_frames(common_folder, service), page.evaluate)
    for size in (LAPTOP, PHONE):
        dress(page, size)
        buttons = page.evaluate(ROW_BUTTONS)
        assert len(buttons) >= 3, size
        for button in buttons:
            assert button["font"].startswith('"Stage Sans"'), button
            assert button["fits"], button


@pytest.mark.needs("Chinese fonts")
def test_lines_of_a_large_chinese_caption_end_between_words(open_page, make_room, served):
    """However wide it is."""
    widths = list(range(200, 400, 10))
    page = open_page(make_room().driver, size=PHONE, locale="zh-CN")
    expect(page.locator(".caption-words wbr")).not_to_have_count(0)
    assert page.evaluate(TORN, [".caption-words", widths]) == []
    page.goto(f"{served.address}/lessons/raft-election")
    page.wait_for_selector("body.ready .l-caption wbr", state="attached")
    assert page.evaluate(TORN, [".l-caption", widths]) == []
