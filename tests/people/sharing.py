"""The dialog *Share*, and the frames that it makes."""

import re

from app.texts import catalogue
from tests.browser.sizes import LAPTOP
from tests.people.controls import drawn
from tests.people.hands import STEP_PACE, Hands

TEXTS = catalogue("en", "share", "whatif")


STOP = re.compile(
    "|".join(re.sub(r"\{.*?}", ".+", text) for key, text in TEXTS.items() if key.startswith("wave."))
)
"""The pace *Step* stops for messages that can be touched. In a frame none can."""
WHOLE_RUN = (
    "478.XVFLbsMgEN33FIhuxxI_Y1hUPUYXVhaWg2VLtkkwrtJdDtJeLifpQCqF1MgD8wZm3ryh8_TpKkFf2pbLRoMAJSyodCiWhEbx"
    "A7RGMfyAgdA1r3EzkmlgxeLSKAvaMqsZPqCz746k58QPA_ErCd0QKfxHz7sP-4J4cOfdbTGFTnskF2KKR8fgT-SVG6kKR_EyosuI"
    "LCNNGUkJ-tBtI1nTpTgtzmO5VRA3uz5OWPNRlmIbrUBufy60CDBQtpGoS7YZkMABT6lrWd5uc10835lLUEmXB4aca9DPGLJtwCSs"
    "98vSrcecyh5yoabmUkuQecuIQN2TqVSNP2JpVi03DXLiUqoa0z8xSh0HdFZBgbOU9j63hinDLMi8JbQGIYDrZCtucb6VxhI693mA"
    "dZ9noB9jF8k0kNv1e4s-OHJ5M7frDwmu60e3oZTzF2oLBPtAwUlW3m13P45uTcInRngVpzBMYYvvFAv8Agz"
)
"""A link to an experiment in Raft, with a timer as an action of its own."""
NO_PICTURES = """() => {
  quorumscopeModules.get('js/pages/share/making.js').Making.prototype.make = async (kind, address) => {
    globalThis.pictureAddress = address;
    return new Blob(['<svg/>']);
  };
}"""
"""For the simulated browser, which has no frames to make them in."""


def link_in(page):
    return page.locator("dialog textarea[readonly]").input_value()


def frame_address(page):
    return re.search(r'src="([^"]*)"', page.locator(".sh-frame").input_value())[1].replace("&amp;", "&")


def sentences_of(frame):
    """Step through a paused frame or file by its slider."""
    slider, said = frame.locator(".e-bar input"), []
    while True:
        words = frame.locator(".caption-words").inner_text()
        said += [words] if words and words not in said[-1:] else []
        position = slider.input_value()
        slider.press("ArrowRight")
        drawn(frame)
        if (slider.input_value(), frame.locator(".caption-words").inner_text()) == (position, words):
            return said


def arrange_example(open_page, script=""):
    """In a cluster that n3 leads, mark what the guide's example asks, and do not go on."""
    hands = Hands(open_page("/live?show=raft", LAPTOP, script=STEP_PACE + script, motion="reduce"))
    hands.start_over()
    hands.press("write")
    hands.stop_at("store x")
    hands.lose("→ n1", "→ n4", "→ n5")
    hands.server("n3")
    hands.timer("n4")
    return hands
