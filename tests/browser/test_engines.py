"""A short walk in the browsers that are not made of Chromium: half of all phones have Safari's engine."""

from __future__ import annotations

import time
from base64 import b64decode
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from urllib.parse import quote

import pytest
from PIL import Image

from tests.browser.engines import RIGHT, Engine, started
from tests.needs import need
from tests.people.rooms import room_at
from tests.serving import PATIENCE, Served, hosting

WORDS = "document.querySelector('.caption-words')?.textContent ?? ''"


@pytest.fixture(scope="module", params=["Firefox", "WebKit"])
def engine(request: pytest.FixtureRequest) -> Iterator[Engine]:
    need(request.param)
    with started(request.param) as page:
        yield page


def wait_for(page: Engine, expression: str) -> None:
    end = time.monotonic() + PATIENCE
    while time.monotonic() < end:
        if page.run(f"(() => {{ try {{ return Boolean({expression}); }} catch {{ return false; }} }})()"):
            return
        time.sleep(0.1)
    raise AssertionError(
        f"never came true: {expression}; the page says: {page.run('document.body.innerText')}"
    )


def press(page: Engine, selector: str) -> None:
    wait_for(page, f"document.querySelector({selector!r})?.disabled === false")
    page.run(f"document.querySelector({selector!r}).click()")


@pytest.mark.slow
def test_the_front_page_begins_a_round(engine: Engine, served: Served) -> None:
    engine.open(f"{served.address}/")
    press(engine, "[data-do=crash]")
    press(engine, '[data-do="crash n1"]')
    wait_for(engine, "document.querySelector('.sp-sentence').textContent.includes('n1')")


def test_a_crash_in_a_room(engine: Engine, served: Served) -> None:
    engine.open(served.address + room_at(served, 400).driver)  # it has a leader, and stands still
    wait_for(engine, "document.querySelector('.ready .node.leads')")
    press(engine, ".invitation[data-action$=crash-leader]")
    wait_for(engine, "document.querySelector('.node.crashed')")
    wait_for(engine, f"({WORDS}).includes('is the new leader')")


@pytest.mark.slow
def test_a_lesson_begins_and_asks(engine: Engine, served: Served) -> None:
    engine.open(f"{served.address}/lessons/raft-election")
    wait_for(engine, "document.querySelector('.l-caption')?.textContent.length > 10")
    wait_for(engine, "document.querySelectorAll('.node').length >= 5")


@pytest.mark.slow
def test_a_phone_joins_a_class(engine: Engine, served: Served) -> None:
    made = served.http.post("/api/classes", json={"lesson": "raft-election"}).json()
    engine.open(f"{served.address}/join?id={made['id']}")
    press(engine, "#enter")
    wait_for(engine, "document.body.classList.contains('student-page') && document.querySelector('.node')")


@pytest.mark.slow
def test_the_workbench_opens_with_a_protocol(engine: Engine, served: Served) -> None:
    """What runs there is Python in a frame: that it starts in every browser is tried by hand."""
    engine.open(f"{served.address}/workbench")
    wait_for(engine, "document.body.innerText.includes('ring.py')")


DECK = """<!doctype html><iframe src="{}/embed/?lesson=raft-election&paused=1" width=720 height=450></iframe>
<script>
  const heard = [], keys = [];
  addEventListener('message', ({{data}}) => heard.push(data.quorumscope));
  addEventListener('keydown', ({{key}}) => keys.push(key));
</script>"""


@pytest.mark.slow
def test_slides_keep_their_keys_when_somebody_has_clicked_into_a_frame(
    engine: Engine, served: Served, tmp_path: Path
) -> None:
    (tmp_path / "deck.html").write_text(DECK.format(served.address))
    with hosting(tmp_path) as elsewhere:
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


@pytest.mark.slow
def test_a_picture_has_its_colours(engine: Engine, served: Served) -> None:
    engine.open(f"{served.address}/lessons")
    wait_for(engine, "document.querySelector('#language')?.disabled === false")
    kind, _, data = engine.run(PICTURE).partition(",")
    assert kind == "data:image/png;base64"
    seen = Image.open(BytesIO(b64decode(data))).convert("RGB").getcolors(1 << 20) or ()
    assert {(0xFA, 0xFA, 0xF7), (0x3A, 0x78, 0xAE)} <= {colour for _, colour in seen}


@pytest.mark.slow
def test_a_question_is_searched_and_its_answer_unfolds(engine: Engine, served: Served) -> None:
    engine.open(f"{served.address}/search?q={quote('zk为啥要奇数台')}")
    wait_for(engine, "document.querySelector('[data-state=ready] .se-result[href$=odd-number]')")
    engine.open(f"{served.address}/glossary#question-odd-number")
    answer, run = (
        f"document.querySelector('details[open]#question-odd-number{it}')?.getBoundingClientRect()"
        for it in ("", " iframe")
    )
    wait_for(engine, f"{answer}.top >= 0 && {run}.bottom <= innerHeight")


@pytest.mark.slow
def test_homework_is_set_and_a_question_is_answered(engine: Engine, served: Served) -> None:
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
