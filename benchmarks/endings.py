"""Seconds from the frame with an experiment's last sentence to the one that offers its other ending, with
seven servers. The ending is looked for while the story plays, so this visitor skips to the answer at once."""

from __future__ import annotations

from benchmarks.browser import chromium
from benchmarks.measure import Ratio
from tests.people.controls import large_button, skip_to_result
from tests.processes import port_of, process

GOAL_SECONDS = 0.3
EXPERIMENTS = (
    ("raft", "interrupt-write"),
    ("zab", "interrupt-write"),
    ("multi-paxos", "interrupt-write"),
    ("paxos", "interrupt-proposal"),
    ("paxos", "duel"),
)
WATCH = """() => {
  let [sentence, since] = ['', 0];
  requestAnimationFrame(function look(now) {
    const marks = [...document.querySelectorAll('.trail-marks i')];
    const isLast = marks.length > 1 && marks.every(it => it.classList.contains('told'));
    const shown = isLast ? document.querySelector('.caption-words').textContent : '';
    if (shown !== sentence) [sentence, since] = [shown, now];
    if (!shown || !document.querySelector('[data-action="hands.other-ending"]')) requestAnimationFrame(look);
    else window.waited = {seconds: (now - since) / 1000};
  });
}"""


def report() -> list[Ratio]:
    ratios = []
    ports = {"QUORUMSCOPE_PORT": "0", "QUORUMSCOPE_ZOOKEEPER_PORT": "0"}
    with process("app", "serve", **ports) as server, chromium() as browser:
        port = port_of(server)
        for service, button in EXPERIMENTS:
            page = browser.new_page(viewport={"width": 1366, "height": 640})
            page.goto(f"http://127.0.0.1:{port}/live?show={service}")
            page.click('.size[data-servers="7"]')
            page.wait_for_selector('.node[data-node="n7"]')
            page.wait_for_timeout(3000)  # the page fetches the rest of its scripts
            page.evaluate(WATCH)
            large_button(page, button).click()
            skip_to_result(page)
            seconds = page.wait_for_function("() => window.waited").json_value()["seconds"]
            ratios.append(
                Ratio(f"s to the other ending of {button}, {service}", seconds, GOAL_SECONDS, False)
            )
            page.close()
    return ratios
