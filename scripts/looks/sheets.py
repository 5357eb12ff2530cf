"""Compares the pictures of two versions, and puts those that differ side by side."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from PIL import Image, ImageChops, ImageDraw, ImageFont

from scripts.looks.camera import WINDOWS, Shot

SHRINK = 2
ROWS = 5
GAP_PX, TITLE_PX = 12, 30
NOISE = 8
"""Of 255. Chromium shades the edge of a shape a little differently if it has drawn it in parts."""
FONT = ImageFont.load_default(16)


@dataclass(frozen=True)
class Pair:
    before: Shot
    after: Shot

    @cached_property
    def changed(self) -> Image.Image | None:
        """A mask of the pixels that differ, if both pictures exist."""
        if not self.before.file or not self.after.file:
            return None
        red, green, blue = ImageChops.difference(_read(self.before.file), _read(self.after.file)).split()
        return ImageChops.lighter(ImageChops.lighter(red, green), blue).point(lambda it: 255 * (it > NOISE))

    @property
    def share(self) -> float:
        """How much of the picture differs, from 0 to 1."""
        if self.changed is None:
            return 1.0
        return self.changed.histogram()[255] / (self.changed.width * self.changed.height)

    @property
    def outcome(self) -> str:
        """Empty if there is nothing to look at."""
        if self.after.problem:
            return f"FAILS: {self.after.problem}"
        if self.before.is_missing:
            return "new"
        if self.before.problem:
            return f"failed before: {self.before.problem}"
        return f"{max(self.share, 0.001):.1%} differs" if self.share else ""


@dataclass(frozen=True)
class Row:
    """A page in each window."""

    name: str
    pairs: dict[str, Pair]

    @property
    def title(self) -> str:
        outcomes = {window: pair.outcome or "same" for window, pair in self.pairs.items()}
        return f"{self.name}: " + "; ".join(f"{window} {outcome}" for window, outcome in outcomes.items())


def worth_a_look(rows: list[Row]) -> list[Row]:
    """Return the rows that fail or differ: failures first, then the largest changes."""

    def weight(row: Row) -> tuple[bool, float]:
        return max((bool(pair.after.problem), pair.share) for pair in row.pairs.values())

    found = [row for row in rows if any(pair.outcome for pair in row.pairs.values())]
    return sorted(found, key=weight, reverse=True)


def write_sheets(rows: list[Row], folder: Path) -> dict[Path, list[Row]]:
    """Return the sheets, each with its rows."""
    sheets = {
        folder / f"sheet-{at // ROWS + 1}.png": rows[at : at + ROWS] for at in range(0, len(rows), ROWS)
    }
    for file, its_rows in sheets.items():
        strips = [_strip(row) for row in its_rows]
        sheet = Image.new("RGB", (strips[0].width, strips[0].height * len(strips)))
        for i, strip in enumerate(strips):
            sheet.paste(strip, (0, i * strip.height))
        sheet.save(file)
    return sheets


def _read(file: Path) -> Image.Image:
    with Image.open(file) as picture:
        return picture.convert("RGB")


def _strip(row: Row) -> Image.Image:
    """In each window, the commit is on the left and the working tree on the right."""
    tiles = [
        _tile(shot, window, pair.changed and pair.changed.getbbox())
        for window, pair in row.pairs.items()
        for shot in (pair.before, pair.after)
    ]
    width = GAP_PX + sum(tile.width + GAP_PX for tile in tiles)
    strip = Image.new("RGB", (width, TITLE_PX + max(tile.height for tile in tiles) + GAP_PX), "#444")
    ImageDraw.Draw(strip).text((GAP_PX, 6), row.title, "white", FONT)
    left = GAP_PX
    for tile in tiles:
        strip.paste(tile, (left, TITLE_PX))
        left += tile.width + GAP_PX
    return strip


def _tile(shot: Shot, window: str, changed: tuple[int, int, int, int] | None) -> Image.Image:
    size = WINDOWS[window]["viewport"]
    if shot.file is None:
        tile = Image.new("RGB", (size["width"] // SHRINK, size["height"] // SHRINK), "#ddd")
        ImageDraw.Draw(tile).text(
            (GAP_PX, GAP_PX), "no such page" if shot.is_missing else "failed", "black", FONT
        )
        return tile
    picture = _read(shot.file)
    if changed:
        left, top, right, bottom = changed
        ImageDraw.Draw(picture).rectangle(
            (left - 6, top - 6, right + 6, bottom + 6), outline="magenta", width=3
        )
    return picture.reduce(SHRINK)
