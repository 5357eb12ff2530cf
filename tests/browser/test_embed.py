"""A run in somebody else's page, and in a file by itself."""

from __future__ import annotations

import re
import subprocess
from io import BytesIO
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Browser, Page, expect

import quorumscope
from tests.browser.conftest import OpenPage, complains
from tests.browser.sizes import LAPTOP
from tests.people.controls import at_rest, drawn, from_menu, text_of
from tests.people.hands import GO_ON
from tests.serving import Served, hosting, serving


def watched(page: Page) -> list[str]:
    """What the page complains of."""
    complaints: list[str] = []
    page.on("pageerror", lambda error: complaints.append(str(error)))
    page.on("console", lambda said: complains(said) and complaints.append(said.text))
    return complaints


@pytest.mark.slow
def test_a_frame_that_was_shared_plays_in_a_page_of_another_origin(
    browser: Browser, served: Served, open_page: OpenPage, tmp_path: Path
) -> None:
    lesson = open_page("/lessons/raft-election", script="delete Navigator.prototype.clipboard;")
    from_menu(lesson, "Share")
    lesson.locator("select[name=from]").select_option("votes")
    lesson.get_by_role("button", name="Copy the frame").click()
    frame = lesson.locator(".sh-frame").input_value()
    wrong = frame.replace("from=votes", "from=nowhere")
    (tmp_path / "blog.html").write_text(f"<!doctype html><link rel=icon href=data:,>{frame}{wrong}")
    page = browser.new_page(locale="en-GB")
    complaints = watched(page)
    with hosting(tmp_path) as elsewhere:
        page.goto(f"{elsewhere}/blog.html")
        shown, other = (page.frame_locator("iframe").nth(n) for n in (0, 1))
        expect(shown.locator(".e-words")).to_contain_text("How many votes does it need")
        expect(shown.locator(".e-words")).to_contain_text("asks the others for their votes")
        expect(shown.locator(".node.leads")).to_have_count(1)
        expect(other.locator(".e-problem")).to_contain_text("is not part of this run")
        page.close()
    assert not complaints


def test_a_file_plays_from_disk_without_a_network(browser: Browser, tmp_path: Path) -> None:
    run = quorumscope.run("60-figure-8")
    file = tmp_path / "run.html"
    file.write_text(run.html(lang="zh", theme="dark"), encoding="utf-8")
    page = browser.new_page(viewport={"width": 480, "height": 300}, offline=True)
    complaints = watched(page)
    page.goto(file.as_uri())
    expect(page.locator(".e-words")).to_contain_text("n1 是任期 2 的领导者")
    page.get_by_role("slider").fill("1000")
    expect(page.locator(".e-words")).to_contain_text("覆盖")
    file.write_text(file.read_text()[: file.stat().st_size - 3000])
    page.reload()
    expect(page.locator(".cut")).to_be_visible()
    page.close()
    assert not complaints


@pytest.mark.slow
def test_what_never_plays_has_a_picture(browser: Browser, served: Served, tmp_path: Path) -> None:
    """Files without scripts, notebooks without frames, and a frame that nobody has scrolled to."""
    run = quorumscope.run("60-figure-8")
    (tmp_path / "run.html").write_text(run.html(theme="light"), encoding="utf-8")
    notebook = re.sub("<iframe.*?</iframe>", "", run._repr_html_(), flags=re.DOTALL)
    (tmp_path / "notebook.html").write_text(notebook, encoding="utf-8")
    plain = browser.new_context(java_script_enabled=False).new_page()
    plain.goto((tmp_path / "run.html").as_uri())
    expect(plain.locator("svg text", has_text="n5").first).to_be_visible()
    assert plain.locator(".cut").evaluate("it => getComputedStyle(it).display") == "none"
    plain.goto((tmp_path / "notebook.html").as_uri())
    assert plain.locator("img").evaluate("image => image.naturalWidth") > 800
    plain.context.close()
    frame = (
        f'<iframe src="{served.address}/embed/?scenario=10-leader-crash" width="720" height="450"></iframe>'
    )
    far = tmp_path / "far.html"
    far.write_text(f'<!doctype html><p style="height: 9000px">{frame}', encoding="utf-8")
    page = browser.new_page()
    page.goto(far.as_uri())
    shown = page.frame_locator("iframe")
    expect(shown.locator(".ready .stage-svg .node.leads")).to_have_count(1)
    expect(shown.locator(".still")).to_have_count(0)
    page.close()


@pytest.mark.slow
def test_a_frame_fits_on_paper_that_is_narrower_than_the_screen(open_page: OpenPage) -> None:
    """While it is printed, no script can draw it anew."""
    once = """const Real = ResizeObserver;
    globalThis.ResizeObserver = class extends Real {
      constructor(told) { super((...seen) => innerWidth === 720 && told(...seen)); }
    };"""
    frame = open_page("/embed/?scenario=10-leader-crash&paused=1", size=(720, 450), script=once)
    expect(frame.locator(".ready .stage-svg .node").first).to_be_visible()
    frame.wait_for_function("() => document.querySelector('.stages').style.length")
    frame.evaluate("new Promise(drawn => { requestAnimationFrame(drawn); requestAnimationFrame = () => 0; })")
    frame.set_viewport_size({"width": 500, "height": 450})
    frame.emulate_media(media="print")
    box = frame.locator(".stage-svg").bounding_box()
    assert box
    assert (box["x"], round(box["width"])) == (0, 500)


NODE, AT_NIGHT = (0x3A, 0x78, 0xAE), (0x0E, 0x14, 0x1B)
"""Colours of a picture by day, and of a frame that plays at night."""


def colours(picture: bytes) -> set[object]:
    return {colour for _, colour in Image.open(BytesIO(picture)).convert("RGB").getcolors(1 << 20) or ()}


@pytest.mark.slow
def test_a_rooms_frame_brings_its_picture_along(
    browser: Browser, served: Served, open_page: OpenPage, tmp_path: Path
) -> None:
    """No server knows what stands behind the # of its address."""
    made = served.make(scenario="10-leader-crash", time=600_000)
    room = open_page(f"{made['url']}?open=tools", script="delete Navigator.prototype.clipboard;")
    from_menu(room, "Share")
    room.get_by_role("button", name="Copy the frame").click()
    (tmp_path / "blog.html").write_text(room.locator(".sh-frame").input_value(), encoding="utf-8")
    for scripts in (True, False):
        page = browser.new_context(java_script_enabled=scripts, color_scheme="dark").new_page()
        page.goto((tmp_path / "blog.html").as_uri())
        if scripts:
            expect(page.frame_locator("iframe").locator(".ready .stage-svg .node")).to_have_count(5)
        seen = colours(page.screenshot())
        assert (NODE in seen, AT_NIGHT in seen) == (not scripts, scripts)
        page.context.close()


@pytest.mark.slow
@pytest.mark.needs("rsvg-convert")
def test_a_picture_that_was_saved_is_the_same_elsewhere(open_page: OpenPage, tmp_path: Path) -> None:
    """librsvg knows no variables: with them, all would be black."""
    lesson = open_page("/lessons/raft-election")
    from_menu(lesson, "Share")
    with lesson.expect_download() as saved:
        lesson.get_by_role("button", name="SVG", exact=True).click()
    file = tmp_path / "moment.svg"
    saved.value.save_as(file)
    assert not re.search(r"class=|var\(|<style>(?!@font-face)|color\(", file.read_text(encoding="utf-8"))
    drawn = subprocess.run(["rsvg-convert", str(file)], capture_output=True, check=True).stdout
    assert {(0xFA, 0xFA, 0xF7), NODE} <= colours(drawn)


@pytest.mark.slow
def test_markdown_leads_to_the_moment_of_its_picture_and_who_records_no_video_is_told(
    open_page: OpenPage,
) -> None:
    lacks = "delete Navigator.prototype.clipboard; delete globalThis.MediaRecorder;"
    lesson = open_page("/lessons/raft-election", script=lacks)
    from_menu(lesson, "Share")
    lesson.locator("select[name=to]").select_option("votes")
    with lesson.expect_download() as saved:
        lesson.get_by_role("button", name="Markdown").click()
    expect(lesson.locator(".p-said")).to_contain_text("has been saved")
    text = lesson.locator(".sh-frame").input_value()
    assert text.startswith(f"[![Raft: electing a leader]({saved.value.suggested_filename})](")
    assert text.endswith("/lessons/raft-election#votes)")
    lesson.get_by_role("button", name="Video").click()
    expect(lesson.locator(".p-said.failed")).to_contain_text("cannot record video")


@pytest.mark.slow
def test_pictures_are_made_where_the_public_address_is_not_reached(browser: Browser) -> None:
    """As on a site of static files that its author looks at before it is published."""
    with serving(public_url="https://quorum.example.org") as served:
        made = served.make(scenario="10-leader-crash", time=600_000)
        page = browser.new_page(locale="en-GB")
        page.goto(f"{served.address}{made['url']}?open=tools")
        from_menu(page, "Share")
        page.get_by_role("button", name="Copy the frame").click()
        expect(page.locator(".sh-frame")).to_have_value(
            re.compile(r'src="https://quorum.example.org/embed/#run=.* url\(data:image/svg')
        )
        page.close()


DECK = """<!doctype html><link rel=icon href=data:,><p id=keys></p>
<iframe src="{}" width=720 height=450></iframe>
<script>onkeydown = e => keys.append(e.key + ' ')</script>"""


@pytest.mark.slow
def test_a_deck_keeps_its_keys_and_moves_the_run(browser: Browser, served: Served, tmp_path: Path) -> None:
    address = f"{served.address}/embed/?lesson=raft-election&paused=1&title=1"
    (tmp_path / "deck.html").write_text(DECK.format(address))
    page = browser.new_page(locale="en-GB")
    complaints = watched(page)
    page.goto((tmp_path / "deck.html").as_uri())
    shown = page.frame_locator("iframe")
    expect(shown.locator(".e-title")).to_have_text("Raft: electing a leader")
    expect(shown.locator(".e-words")).to_contain_text("Five servers")
    tell = "word => frames[0].postMessage({quorumscope: word}, '*')"
    page.evaluate(tell, "next")
    expect(shown.locator(".e-words")).to_contain_text("when the first timer runs out")
    expect(shown.get_by_role("button", name="Play")).to_be_visible()
    page.evaluate(tell, "play")
    shown.get_by_role("button", name="Pause").click()
    expect(shown.get_by_role("button", name="Play")).to_be_visible()
    page.wait_for_function("() => document.hasFocus() && document.activeElement === document.body")
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Escape")
    expect(page.locator("#keys")).to_have_text("ArrowRight Escape")
    page.close()
    assert not complaints


@pytest.mark.slow
@pytest.mark.parametrize(
    ("what", "title"),
    [
        ("scenario=10-leader-crash&from=300ms&to=0.5s", "The leader crashes"),
        ("protocol=raft&lang=zh", "Raft"),
    ],
)
def test_a_frame_shows_the_title_and_not_the_name_in_its_address(
    open_page: OpenPage, what: str, title: str
) -> None:
    frame = open_page(f"/embed/?{what}&title=1&paused=1")
    expect(frame.locator(".e-title")).to_have_text(title)


@pytest.mark.slow
@pytest.mark.parametrize("what", ["scenario=60-figure-8", "protocol=raft"])
def test_who_takes_over_is_at_the_moment_that_was_watched(open_page: OpenPage, what: str) -> None:
    frame = open_page(f"/embed/?{what}&paused=1")
    frame.get_by_role("slider").fill("500")
    crashed = frame.locator(".node.crashed")
    expect(crashed).to_have_count(1)
    with frame.expect_popup() as opened:
        frame.get_by_role("link", name=text_of("embed.act")).click()
    room = opened.value
    expect(room.locator(".ready .node.crashed")).to_have_attribute(
        "data-node", crashed.get_attribute("data-node") or ""
    )
    expect(room.locator(GO_ON)).to_be_visible()  # the room waits


@pytest.mark.slow
def test_a_frame_concludes_nothing_beside_its_question(open_page: OpenPage) -> None:
    page = open_page("/embed/?lesson=raft-replication&from=answer&to=answer&paused=1", (720, 450))
    expect(page.locator('.cell[data-look="solid"]')).to_be_visible()
    expect(page.locator(".label-verdict, .label-majority")).to_have_count(0)
    page.keyboard.press("ArrowRight")  # the same moment, with the step's caption
    expect(page.locator(".label-verdict")).to_have_count(1)


@pytest.mark.slow
def test_a_small_frame_lines_the_logs_up(open_page: OpenPage) -> None:
    page = open_page("/embed/?scenario=60-figure-8&paused=1", (480, 300))
    expect(page.locator("[data-server]")).to_have_count(5)
    expect(page.locator(".label-title").first).to_contain_text("index")


@pytest.mark.slow
def test_a_frame_of_a_first_lesson_has_no_board(open_page: OpenPage) -> None:
    page = open_page("/embed/?lesson=one-or-many&paused=1", (960, 600))
    expect(page.locator(".e-words p")).to_be_visible()
    expect(page.locator(".board-head")).to_have_count(0)


def test_keys_go_through_the_beats_of_a_run_without_sentences(open_page: OpenPage) -> None:
    page = open_page("/embed/?lesson=raft-election&solution=majority&paused=1", (720, 450))
    expect(page.locator(".ring-picture")).to_be_visible()
    for words in ("Leader n1 is down", "Only 2 of 5 nodes are running"):
        expect(page.locator(".caption-words")).to_contain_text(words)
        page.keyboard.press("ArrowRight")
    page.get_by_role("slider").fill("1000")
    drawn(page)
    expect(page.locator(".caption-words")).to_contain_text("majority")


@pytest.mark.slow
def test_a_key_leads_to_where_a_scenarios_sentence_has_come_true(open_page: OpenPage) -> None:
    page = open_page("/embed/?scenario=60-figure-8&paused=1", (720, 450))
    page.keyboard.press("ArrowRight")
    expect(page.locator(".e-words")).to_contain_text("n5 is elected")
    expect(page.locator(".node.leads")).to_have_attribute("data-node", "n5")


def test_a_ring_without_its_board_is_whole_in_a_low_frame(open_page: OpenPage) -> None:
    page = open_page("/embed/?lesson=raft-election&paused=1", LAPTOP)
    expect(page.locator(".e-words")).to_contain_text("Five servers")
    assert at_rest(page, "document.querySelector('.node[data-node=n1]').getBoundingClientRect().top") >= 0
