"""Pictures are laid out without measuring, and so is the search for overlaps (tests/visitors/overlaps.py).
Both rely on every browser drawing a text as wide as `stageWidth` says."""

import json
import re

from tests.once import once
from tests.visitors.overlaps import first_story
from tests.visitors.visitors import browsing

SLACK_PX = 1
IN_OTHER_FONTS = re.compile("[\u2e80-\uffef]")
WIDTHS = """(async ({markup, lang}) => {
  await document.fonts.load('600 16px "Stage Sans"');
  const holder = Object.assign(document.createElement('div'), {className: 'stage', lang, innerHTML: markup});
  document.body.append(holder);
  const texts = [...holder.querySelectorAll('text')].filter(it => it.textContent.trim());
  const scaleOf = ({a, b}) => Math.hypot(a, b);
  const widths = texts.map(it => it.getComputedTextLength() * scaleOf(it.getCTM()));
  holder.remove();
  return widths;
})"""


def last_frames(common_folder, service="raft"):
    """Return the last frame of this tab's first story in each language, form and width."""

    def lay_out():
        with browsing() as browser:
            story = first_story(browser, service, with_markup=True)
        return list({(it.lang, it.picture, it.width): it for it in story}.values())

    return once(common_folder, f"frames-of-{service}", lay_out)


def check_widths(frames, run, letter_slack_px=0):
    """Chinese has the system's fonts, so it may be narrower."""
    wrong = {}
    for frame in frames:
        drawn = run(f"{WIDTHS}({json.dumps({'markup': frame.svg, 'lang': frame.lang})})")
        for text, width in zip(frame.texts, drawn, strict=True):
            excess = width - 2 * text["halfWidth"]
            slack = SLACK_PX + letter_slack_px * len(text["words"])
            if excess > slack or (excess < -slack and not IN_OTHER_FONTS.search(text["words"])):
                wrong[text["words"]] = round(excess, 1)
    assert not wrong
