"""What *Share* makes of a pasted title, and how its video ends."""

from base64 import b64encode
from xml.etree.ElementTree import fromstring

import pytest
from PIL import Image
from playwright.sync_api import Page, expect

from tests.browser.sizes import LAPTOP
from tests.browser.test_sharing import TEXTS, saved
from tests.people.controls import from_menu
from tests.people.hands import STEP_PACE, Hands

SPY = """const {start} = MediaRecorder.prototype;
MediaRecorder.prototype.start = function () { globalThis.recorder = this; start.call(this) };"""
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


@pytest.fixture
def dialog(open_page) -> Page:
    """Shares a write, with all forms in sight."""
    hands = Hands(open_page("/live?show=raft", LAPTOP, script=STEP_PACE + SPY))
    hands.start_over()
    hands.press("write")
    hands.begun()
    from_menu(hands.page, "Share")
    hands.page.get_by_text(TEXTS["share.more"]).click()
    return hands.page


@pytest.mark.slow
def test_a_control_character_in_a_title_is_dropped(dialog, tmp_path):
    dialog.locator("dialog [name=title]").fill("Fig\x02ure\uffff 8 🙂")
    drawing = fromstring(saved(dialog, "SVG", tmp_path / "still.svg").read_bytes())
    assert "Figure 8 🙂" in "".join(drawing.itertext())
    with Image.open(saved(dialog, "PNG", tmp_path / "still.png")) as image:
        assert image.width > 1000


@pytest.mark.slow
@pytest.mark.patience(120)
def test_a_video_pauses_in_a_hidden_tab_and_rests_on_its_last_sentence(dialog, tmp_path):
    with dialog.expect_download() as saving:
        dialog.get_by_role("button", name=TEXTS["share.webm"], exact=True).click()
        expect(dialog.locator(".sh-making progress[value]")).to_be_attached()
        frame = dialog.locator(".sh-preview iframe").element_handle().content_frame()
        assert [frame.evaluate(SET_HIDDEN, it) for it in (True, False)] == ["paused", "recording"]
    saving.value.save_as(tmp_path / "video")
    data = b64encode((tmp_path / "video").read_bytes()).decode()
    player = dialog.context.new_page()  # our pages may not play media
    near, far = (player.evaluate(CHANGED_SHARE, [data, seconds]) for seconds in (4, 9))
    assert near < 0.001 < far
