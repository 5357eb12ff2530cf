"""Films the tree of znodes without a browser, and prints its sentences and faults.

python -m tests.judge.films.tree STEP …    the steps of `play`, or the name of one claim
"""

from __future__ import annotations

import argparse
from collections.abc import Sequence
from pathlib import Path

from app.rooms.sizes import USUAL, Size
from app.sim.show_me import claims
from tests.judge.films.films import Camera, Film, act, settled_room
from tests.judge.films.sheets import write_sheets
from tests.rooms.people import make_room
from tests.visitors.claims import play_to_the_end
from tests.visitors.visitors import Browser, Visitor, browsing

SIZES = {"laptop": (1366, 420), "phone": (390, 390)}
"""The tree's picture in windows of 1366×640 and 390×664."""


class TreeCamera(Camera):
    def __init__(self, browser: Browser, device: str = "", is_seeded: bool = False) -> None:
        self._browser, self._size = browser, SIZES.get(device)
        options = {"sizes": SIZES, "drawn": device, "isTree": True, "isSeeded": is_seeded}
        browser.draw(ask="startFilming", options=options)


def turn_to_the_tree(visitor: Visitor) -> Visitor:
    visitor.turn_to("zookeeper tree")
    assert visitor.look_until(lambda: "tree-queue" in visitor.page.names.values(), patience=2000)
    return visitor


def film_steps(
    browser: Browser, steps: Sequence[str], servers: Size = USUAL, lang: str = "en", device: str = ""
) -> list[Film]:
    visitor = turn_to_the_tree(Visitor(settled_room(servers), browser, "zookeeper", lang=lang))
    camera = TreeCamera(browser, device)
    act(visitor, steps)
    return camera.take("tree")


def film_claim(browser: Browser, name: str, lang: str = "en", device: str = "") -> list[Film]:
    room = make_room(claims()[name].scenario.config)
    visitor = turn_to_the_tree(Visitor(room, browser, "zookeeper", lang=lang))
    camera = TreeCamera(browser, device)
    play_to_the_end(visitor)
    visitor.look_for(0.5)
    return camera.take(name)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("steps", nargs="+")
    parser.add_argument("--servers", type=int, default=USUAL)
    parser.add_argument("--lang", choices=("en", "zh"), default="en")
    parser.add_argument("--phone", dest="device", action="store_const", const="phone", default="laptop")
    parser.add_argument("--pictures", type=Path, metavar="STEM", help="write contact sheets")
    args = parser.parse_args()
    with browsing() as browser:
        if args.steps[0] in claims():
            films = film_claim(browser, args.steps[0], args.lang, args.device)
        else:
            films = film_steps(browser, args.steps, args.servers, args.lang, args.device)
    frames = [it for film in films for it in film.frames if it.phase == "rests"]
    print(*(f"{it.place}. {it.sentence}" for it in frames), sep="\n")
    print(*(f"! {it}" for film in films for it in film.faults), sep="\n")
    if args.pictures:
        print(*write_sheets(films[0], frames, args.pictures, args.device, False), sep="\n")


if __name__ == "__main__":
    main()
