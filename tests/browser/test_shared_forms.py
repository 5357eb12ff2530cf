"""What *Share* makes in a frame of its own: pictures, a video, a file, and a frame with its background."""

import re
import subprocess
from base64 import b64encode
from io import BytesIO
from xml.etree.ElementTree import fromstring

import pytest
from PIL import Image
from playwright.sync_api import expect

from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP
from tests.people.controls import from_menu
from tests.people.rooms import Room
from tests.people.sharing import TEXTS, arrange_example, frame_address, link_in
from tests.people.stages import write_on_playground
from tests.people.znodes import TREE, forgetful_room
from tests.sweeping import sampled, split

PLAIN_HTTP = "delete Navigator.prototype.clipboard;"
PAPER, NODE, AT_NIGHT = (0xFA, 0xFA, 0xF7), (0x3A, 0x78, 0xAE), (0x0E, 0x14, 0x1B)
"""Colours of a picture by day, and of a frame that plays at night."""
SPY = """const {start} = MediaRecorder.prototype;
MediaRecorder.prototype.start = function () { globalThis.recorder = this; start.call(this) };
if (self !== top && top.cannotRecord) delete globalThis.MediaRecorder;"""
SET_HIDDEN = """hidden => {
  Object.defineProperty(document, 'hidden', {value: hidden, configurable: true});
  document.dispatchEvent(new Event('visibilitychange'));
  return recorder.state;
}"""
CHANGED_SHARE = """async ([data, seconds]) => {
  const video = document.createElement('video');
  const next = name => new Promise(done => video.addEventListener(name, done, {once: true}));
  video.src = URL.createObjectURL(new Blob([Uint8Array.from(atob(data), it => it.charCodeAt(0))]));
  await next('loadeddata');
  const {videoWidth: width, videoHeight: height} = video;
  const pen = new OffscreenCanvas(width, height).getContext('2d');
  const captionAt = async time => {
    video.currentTime = time;
    await next('seeked');
    pen.drawImage(video, 0, 0);
    return pen.getImageData(0, height * 0.85, width, height * 0.15).data;
  };
  const last = await captionAt(1e6);
  const earlier = await captionAt(video.duration - seconds);
  return last.filter((it, i) => Math.abs(it - earlier[i]) > 90).length / last.length;
}"""
"""How much of a video's caption changes in its last seconds."""


def saved(page, button):
    with page.expect_download() as saving:
        page.get_by_role("button", name=button, exact=True).click()
    return saving.value.path().read_bytes()


def colours(picture):
    return {colour for _, colour in Image.open(BytesIO(picture)).convert("RGB").getcolors(1 << 20) or ()}


def pasted(page):
    """Return what Ctrl+V gives."""
    page.locator("dialog[open]").evaluate("it => it.appendChild(document.createElement('textarea')).focus()")
    page.keyboard.press("ControlOrMeta+V")
    return page.locator(":focus").evaluate("field => (field.remove(), field.value)")


def check_svg(page):
    """librsvg knows no variables: with them, all would be black."""
    file = saved(page, "SVG")
    drawing, words = file.decode(), "".join(fromstring(file).itertext())
    assert "Figure <b>8</b> 🙂" in words
    assert [it for it in ("reaches only", "n3 crashes", "no answer") if it not in words] == []
    assert "term 2" not in words
    assert drawing.count("textLength") == drawing.count('lengthAdjust="spacingAndGlyphs"') > 0
    assert not re.search(r"class=|var\(|<style>(?!@font-face)|color\(", drawing)
    painted = subprocess.run(["rsvg-convert"], input=file, capture_output=True, check=True).stdout
    assert {PAPER, NODE} <= colours(painted)


def check_png(page):
    assert Image.open(BytesIO(saved(page, "PNG"))).width > 1000


def check_video(page):
    """It pauses in a hidden tab, and rests on its last sentence."""
    with page.expect_download(timeout=300_000) as saving:
        page.get_by_role("button", name=TEXTS["share.webm"], exact=True).click()
        expect(page.locator(".sh-making progress[value]")).to_be_attached()
        frame = page.locator(".sh-preview iframe").element_handle().content_frame()
        assert [frame.evaluate(SET_HIDDEN, it) for it in (True, False)] == ["paused", "recording"]
    data = b64encode(saving.value.path().read_bytes()).decode()
    player = page.context.new_page()  # our pages may not play media
    near, far = (player.evaluate(CHANGED_SHARE, [data, seconds]) for seconds in (4, 12))
    assert near < 0.001 < far


@pytest.mark.needs("rsvg-convert")
@pytest.mark.parametrize("checks", split([check_svg, check_png, check_video], [check_svg, check_png]))
def test_an_experiment_is_copied_and_saved_as_pictures_with_its_title(open_page, checks):
    author = arrange_example(open_page, PLAIN_HTTP + SPY)
    author.go()
    page = author.page
    from_menu(page, "Share")
    page.get_by_role("button", name=TEXTS["share.link.copy"]).click()
    expect(page.locator(".p-said")).to_contain_text("Copied")
    link = link_in(page)
    assert pasted(page) == link
    page.locator("dialog [name=title]").fill("Fig\x02ure\uffff <b>8</b> 🙂")
    page.get_by_text(TEXTS["share.more"]).click()
    for check in checks:
        check(page)
    page.evaluate("globalThis.cannotRecord = true")
    page.get_by_role("button", name=TEXTS["share.webm"], exact=True).click()
    expect(page.locator(".p-said.failed")).to_contain_text("cannot record video")
    page.keyboard.press("Escape")
    author.story()
    expect(author.next).to_have_attribute("data-action", "hands.other-ending")
    dress(page, (320, 568))
    assert author.next.bounding_box()["height"] == 44, "a long label leaves the forward button its height"

    page.route(re.compile(r"room-main[^/]*\.js"), lambda route: route.fulfill(content_type="text/javascript"))
    page.goto(link.partition("/open")[0] + "/healthz")
    page.goto(link)
    expect(page.locator(".first-picture")).to_have_count(1)
    expect(page.locator(".first-picture"), "the ending is not painted before the scripts run").to_be_hidden()


def open_tab(open_page, served, tab):
    """Return a room's page, and the selector of its picture."""
    if tab == "tree":
        return open_page(forgetful_room(served, 6000, playing=False).viewer + TREE, LAPTOP), ".zt-svg"
    if tab == "nwr":
        page = open_page(Room(served, services=["quorum"], nodes=5).driver, LAPTOP)
        write_on_playground(page)
        return page, ".row-formula"
    return open_page(
        served.make(scenario="10-leader-crash", time=600_000)["url"]
    ), ".stage-svg .node >> nth=0"


@pytest.mark.parametrize("tab", sampled(["tree", "ring", "nwr"], 1))
def test_a_rooms_file_and_frame_bring_their_picture_along(browser, open_page, served, tmp_path, tab):
    """No server knows what stands behind the # of a frame's address."""
    page, picture = open_tab(open_page, served, tab)
    page.evaluate("quorumscopeModules.get('js/room/room.js').context.dialogs.exports()")
    page.locator("dialog[open]").wait_for()
    for fold in page.get_by_text(TEXTS["share.more"]).all():
        fold.click()
    page.get_by_role("button", name=TEXTS["share.frame"]).click()
    assert "#run=" in frame_address(page)
    blog, file = tmp_path / "blog.html", tmp_path / "run.html"
    blog.write_text(page.locator(".sh-frame").input_value(), encoding="utf-8")
    file.write_bytes(saved(page, TEXTS["share.file"]))

    page.goto(file.as_uri())
    shown, caption = (page.locator(it).bounding_box() for it in (picture, ".e-bar"))
    assert shown["y"] + shown["height"] <= caption["y"] + 1
    page.emulate_media(color_scheme="dark")
    page.goto(blog.as_uri())
    expect(page.frame_locator("iframe").locator(f".ready {picture}")).to_be_visible()
    playing = colours(page.screenshot())
    with browser.new_context(java_script_enabled=False, color_scheme="dark") as profile:
        plain = profile.new_page()
        plain.goto(blog.as_uri())
        still = colours(plain.screenshot())
    assert [(NODE in it, AT_NIGHT in it) for it in (playing, still)] == [(False, True), (True, False)]
