"""A run in somebody else's page, in a file by itself, and on paper."""

import re

from playwright.sync_api import expect

import quorumscope
from tests.browser.clock import pass_time, stop_clock
from tests.browser.pages import dress
from tests.browser.sizes import LAPTOP
from tests.people.controls import at_rest
from tests.serving import hosting

DECK = """<!doctype html><link rel=icon href=data:,><p id=keys></p>
<iframe src="{0}/embed/?lesson=raft-election&paused=1&title=1" width=720 height=450></iframe>
<p style="height: 9000px"></p>
<iframe src="{0}/embed/?scenario=10-leader-crash" width=720 height=450></iframe>
<script>onkeydown = e => keys.append(e.key + ' ')</script>"""
TELL = "word => frames[0].postMessage({quorumscope: word}, '*')"
NO_SCRIPT_WHILE_PRINTING = """const Real = ResizeObserver;
globalThis.ResizeObserver = class extends Real {
  constructor(told) { super((...seen) => innerWidth !== 500 && told(...seen)); }
};"""


def a_deck_keeps_its_keys_and_moves_the_run(page):
    shown, far = (page.frame_locator("iframe").nth(n) for n in (0, 1))
    expect(shown.locator(".e-title")).to_have_text("Raft: electing a leader")
    expect(shown.locator(".e-words")).to_contain_text("Five servers")
    page.evaluate(TELL, "next")
    expect(shown.locator(".e-words")).to_contain_text("when the first timer runs out")
    expect(shown.get_by_role("button", name="Play")).to_be_visible()
    stop_clock(page.frames[1])
    page.evaluate(TELL, "play")
    shown.get_by_role("button", name="Pause").click()
    pass_time(page.frames[1], 0.5)
    expect(shown.get_by_role("button", name="Play")).to_be_visible()
    page.wait_for_function("() => document.hasFocus() && document.activeElement === document.body")
    page.keyboard.press("ArrowRight")
    page.keyboard.press("Escape")
    expect(page.locator("#keys")).to_have_text("ArrowRight Escape")
    expect(far.locator(".ready .stage-svg .node.leads"), "nobody has scrolled there").to_have_count(1)
    expect(far.locator(".still")).to_have_count(0)


def a_frame_fits_on_narrower_paper(frame):
    dress(frame, (720, 450))
    frame.wait_for_function("() => document.querySelector('.stages').style.length")
    frame.evaluate("new Promise(drawn => { requestAnimationFrame(drawn); requestAnimationFrame = () => 0; })")
    frame.set_viewport_size({"width": 500, "height": 450})
    frame.emulate_media(media="print")
    box = frame.locator(".stage-svg").bounding_box()
    assert (box["x"], round(box["width"])) == (0, 500)
    frame.emulate_media(media="screen")


def a_file_plays_without_a_network(page, file):
    page.context.set_offline(True)
    page.set_viewport_size({"width": 480, "height": 300})
    page.goto(file.as_uri())
    expect(page.locator(".e-words")).to_contain_text("n1 是任期 2 的领导者")
    page.get_by_role("slider").fill("1000")
    expect(page.locator(".e-words")).to_contain_text("覆盖")
    file.write_text(file.read_text()[: file.stat().st_size - 3000])
    page.reload()
    expect(page.locator(".cut")).to_be_visible()
    page.context.set_offline(False)


def what_runs_no_script_has_a_picture(plain, file, notebook):
    plain.goto(file.as_uri())
    expect(plain.locator("svg text", has_text="n5").first).to_be_visible()
    assert plain.locator(".cut").evaluate("it => getComputedStyle(it).display") == "none"
    plain.goto(notebook.as_uri())
    assert plain.locator("img").evaluate("image => image.naturalWidth") > 800


def test_a_run_is_shown_on_paper_in_a_deck_and_from_disk(browser, open_page, served, tmp_path):
    run, file, notebook = quorumscope.run("60-figure-8"), tmp_path / "run.html", tmp_path / "notebook.html"
    file.write_text(run.html(lang="zh", theme="dark"), encoding="utf-8")
    notebook.write_text(
        re.sub("<iframe.*?</iframe>", "", run._repr_html_(), flags=re.DOTALL), encoding="utf-8"
    )
    (tmp_path / "deck.html").write_text(DECK.format(served.address))

    page = open_page("/embed/?lesson=raft-election&paused=1", LAPTOP, script=NO_SCRIPT_WHILE_PRINTING)
    expect(page.locator(".e-words")).to_contain_text("Five servers")
    assert at_rest(page, "document.querySelector('.node[data-node=n1]').getBoundingClientRect().top", 2) >= 0
    a_frame_fits_on_narrower_paper(page)
    page.set_viewport_size({"width": 800, "height": 600})
    with hosting(tmp_path) as elsewhere:
        page.goto(f"{elsewhere}/deck.html")
        a_deck_keeps_its_keys_and_moves_the_run(page)
    with browser.new_context(java_script_enabled=False) as profile:
        what_runs_no_script_has_a_picture(profile.new_page(), file, notebook)
    a_file_plays_without_a_network(page, file)
