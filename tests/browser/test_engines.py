"""A short walk in the browsers that are not made of Chromium: half of all phones have Safari's engine."""

from base64 import b64decode
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import quote

import pytest
from PIL import Image

from tests.browser.engines import RIGHT, WORDS, press, read_until, started, step_through_stories, wait_for
from tests.browser.text_widths import check_widths, last_frames
from tests.needs import need
from tests.people.rooms import room_at
from tests.serving import hosting
from tests.sweeping import sampled

LETTER_SLACK_PX = {"Firefox": 0, "WebKit": 1}
"""WebKit for Linux fits each letter to whole pixels."""


def the_front_page_begins_a_round(engine, served):
    engine.open(f"{served.address}/")
    press(engine, "[data-do=crash]")
    press(engine, '[data-do="crash n1"]')
    wait_for(engine, "document.querySelector('.sp-sentence').textContent.includes('n1')")


def a_crash_in_a_room(engine, served):
    step_through_stories(engine, served)
    engine.open(served.address + room_at(served, 400).driver)  # it has a leader, and stands still
    wait_for(engine, "document.querySelector('.ready .node.leads')")
    press(engine, ".invitation[data-action$=crash-leader]")
    wait_for(engine, "document.querySelector('.node.crashed')")
    read_until(engine, f"({WORDS}).includes('is the new leader')")


def a_lesson_begins_and_asks(engine, served):
    engine.open(f"{served.address}/lessons/raft-election")
    wait_for(engine, "document.querySelector('.l-caption')?.textContent.length > 10")
    wait_for(engine, "document.querySelectorAll('.node').length >= 5")


def a_phone_joins_a_class(engine, served):
    made = served.http.post("/api/classes", json={"lesson": "raft-election"}).json()
    engine.open(f"{served.address}/join?id={made['id']}")
    press(engine, "#enter")
    wait_for(engine, "document.body.classList.contains('student-page') && document.querySelector('.node')")


def the_workbench_opens_with_a_protocol(engine, served):
    """What runs there is Python in a frame: that it starts in every browser is tried by hand."""
    engine.open(f"{served.address}/workbench")
    wait_for(engine, "document.body.innerText.includes('ring.py')")


DECK = """<!doctype html><iframe src="{}/embed/?lesson=raft-election&paused=1" width=720 height=450></iframe>
<script>
  const heard = [], keys = [];
  addEventListener('message', ({{data}}) => heard.push(data.quorumscope));
  addEventListener('keydown', ({{key}}) => keys.push(key));
</script>"""


def slides_keep_their_keys_when_somebody_has_clicked_into_a_frame(engine, served):
    with TemporaryDirectory() as folder, hosting(Path(folder)) as elsewhere:
        Path(folder, "deck.html").write_text(DECK.format(served.address), encoding="utf-8")
        engine.open(f"{elsewhere}/deck.html")
        wait_for(engine, "heard.includes('ready')")
        engine.click(360, 200)
        wait_for(engine, "document.activeElement === document.body")
        engine.press(RIGHT)
        wait_for(engine, "keys.join() === 'ArrowRight'")


PICTURE = """(async () => {
  const frame = document.createElement('iframe');
  Object.assign(frame, {width: 720, height: 450, src: '/embed/?scenario=10-leader-crash&to=0.6&film=png'});
  const made = new Promise(done => addEventListener('message', ({data}) => data.blob && done(data.blob)));
  document.body.append(frame);
  const reader = new FileReader();
  reader.readAsDataURL(await made);
  await new Promise(done => { reader.onload = done; });
  return reader.result;
})()"""


def a_picture_has_its_colours(engine, served):
    engine.open(f"{served.address}/lessons")
    wait_for(engine, "document.querySelector('#language')?.disabled === false")
    kind, _, data = engine.run(PICTURE).partition(",")
    assert kind == "data:image/png;base64"
    seen = Image.open(BytesIO(b64decode(data))).convert("RGB").getcolors(1 << 20) or ()
    assert {(0xFA, 0xFA, 0xF7), (0x3A, 0x78, 0xAE)} <= {colour for _, colour in seen}


def a_question_is_searched_and_its_answer_unfolds(engine, served):
    engine.open(f"{served.address}/search?q={quote('zk为啥要奇数台')}")
    wait_for(engine, "document.querySelector('[data-state=ready] .se-result[href$=odd-number]')")
    engine.open(f"{served.address}/glossary#question-odd-number")
    answer, run = (
        f"document.querySelector('details[open]#question-odd-number{it}')?.getBoundingClientRect()"
        for it in ("", " iframe")
    )
    wait_for(engine, f"{answer}.top >= 0 && {run}.bottom <= innerHeight")


def homework_is_set_and_a_question_is_answered(engine, served):
    engine.open(f"{served.address}/assign")
    press(engine, "[value=raft-electable]")
    press(engine, "#create")
    wait_for(engine, "document.querySelector('#share input')")
    engine.open(engine.run("document.querySelector('#share input').value"))
    wait_for(engine, "document.querySelector('[name=name]')")
    engine.run("document.querySelector('[name=name]').value = 'Ada'")
    press(engine, ".a-join button")
    press(engine, ".pq-option")
    press(engine, ".pq-submit button")
    engine.run("document.querySelector('.pq-submit button')?.click()")  # confirms a part that is left empty
    wait_for(engine, "document.querySelector('.pq-verdict')")


STEPS = {
    "learning": (
        the_front_page_begins_a_round,
        a_phone_joins_a_class,
        a_question_is_searched_and_its_answer_unfolds,
        homework_is_set_and_a_question_is_answered,
    ),
    "teaching": (
        a_lesson_begins_and_asks,
        the_workbench_opens_with_a_protocol,
        slides_keep_their_keys_when_somebody_has_clicked_into_a_frame,
        a_picture_has_its_colours,
    ),
}
WALKS = [(name, steps) for name in LETTER_SLACK_PX for steps in STEPS]


@pytest.mark.parametrize(("name", "steps"), sampled(WALKS, [("WebKit", "learning"), ("Firefox", "teaching")]))
def test_pages_work_and_text_is_as_wide_as_it_was_laid_out(served, common_folder, name, steps):
    need(name)
    with started(name) as engine:
        a_crash_in_a_room(engine, served)
        check_widths(last_frames(common_folder), engine.run, LETTER_SLACK_PX[name])
        for step in STEPS[steps]:
            step(engine, served)
