"""Steps through every sentence of a lesson without waiting, and checks that the picture has what it names.

That proves only presence, so it can also write a contact sheet to look at.
"""

from __future__ import annotations

import io
from dataclasses import dataclass
from pathlib import Path

from PIL import Image, ImageDraw
from playwright.sync_api import Page

from tests.serving import Served
from tests.walk.screen import Notebook

PRESENCE = Path(__file__).with_name("presence.js").read_text(encoding="utf-8")
FAST_FRAMES = "() => { requestAnimationFrame = draw => setTimeout(() => draw(performance.now()), 15); }"
MAX_SCREENS = 200
SHEET_WIDTH_PX, LABEL_PX, GAP_PX = 2000, 16, 6


@dataclass(frozen=True)
class Screen:
    place: str
    words: int
    """In the picture."""
    has_board: bool
    scrolls: bool
    """Whether its words go on below the card's edge."""
    faults: list[str]
    picture: bytes | None


def step_through(
    page: Page, served: Served, notes: Notebook, name: str, *, takes_pictures: bool = False
) -> list[Screen]:
    """Note each screen's faults. The server must have the setting `sources`."""
    page.goto(f"{served.address}/lessons/{name}")
    page.wait_for_selector("body.ready .l-caption")
    page.evaluate(FAST_FRAMES)
    page.evaluate(PRESENCE)
    screens: list[Screen] = []
    size = ""
    for _ in range(MAX_SCREENS):
        seen = page.evaluate("presence.look()")
        faults = seen["faults"]
        if size and seen["size"] != size:
            faults.append(f"the frame changes from {size} to {seen['size']}")
        size = seen["size"]
        for fault in faults:
            notes.note(name, f"{seen['place']}: {fault}")
        picture = page.screenshot(type="jpeg", quality=80) if takes_pictures else None
        screens.append(
            Screen(seen["place"], seen["words"], seen["hasBoard"], seen["scrolls"], faults, picture)
        )
        if not page.evaluate("presence.next()"):
            return screens
    notes.note(name, "the lesson does not end")
    return screens


def write_sheet(screens: list[Screen], file: Path) -> None:
    """All pictures in rows, each under its place and its number of words. A faulty one has a red label."""
    pictures = [Image.open(io.BytesIO(screen.picture or b"")) for screen in screens]
    width, height = pictures[0].size
    columns = 4 if width > height else 7
    cell = SHEET_WIDTH_PX // columns
    size = (cell - GAP_PX, height * (cell - GAP_PX) // width)
    row = size[1] + LABEL_PX + GAP_PX
    sheet = Image.new("RGB", (SHEET_WIDTH_PX, row * -(-len(screens) // columns)), "#555")
    pen = ImageDraw.Draw(sheet)
    for i, (screen, picture) in enumerate(zip(screens, pictures, strict=True)):
        x, y = i % columns * cell, i // columns * row
        if screen.faults:
            pen.rectangle((x, y, x + size[0], y + LABEL_PX), fill="#c00")
        pen.text((x + 2, y), f"{screen.place} ({screen.words} words)", fill="white", font_size=13)
        sheet.paste(picture.resize(size, Image.Resampling.BICUBIC), (x, y + LABEL_PX))
    file.parent.mkdir(parents=True, exist_ok=True)
    sheet.save(file, compress_level=1)
