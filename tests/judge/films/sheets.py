"""Contact sheets: a film's frames in a grid, each above its sentence."""

from __future__ import annotations

from itertools import batched
from pathlib import Path
from textwrap import wrap
from xml.sax.saxutils import escape

from app.pictures.painted import CHINESE, png
from app.pictures.picture import Size, standalone
from app.resources import STATIC
from tests.judge.films.films import Film, Frame

MAX_WIDTH_PX = 2000
GAP_PX = 10
TYPE_PX = {"laptop": 26, "phone": 17}
GRID = {"laptop": (2, 4), "phone": (5, 2)}
"""Columns and rows of one sheet."""
LINES = {"laptop": 3, "phone": 5}


def write_sheets(film: Film, frames: list[Frame], stem: Path, device: str, is_covered: bool) -> list[Path]:
    """Write as many PNGs as the frames need. A covered sheet only numbers its frames."""
    columns, rows = GRID[device]
    numbered = [
        (frame.markup, str(number) if is_covered else _caption(frame))
        for number, frame in enumerate(frames, 1)
    ]
    pages = list(batched(numbered, columns * rows, strict=False))
    files = [
        stem.with_name(f"{stem.name}{f'.{i + 1}' if len(pages) > 1 else ''}.png") for i in range(len(pages))
    ]
    for file, page in zip(files, pages, strict=True):
        file.write_bytes(_sheet(page, Size(*film.size), device, 1 if is_covered else LINES[device]))
    return files


def _caption(frame: Frame) -> str:
    phase = "" if frame.phase == "rests" else f", {frame.phase}"
    return f"[{frame.place}{phase}] {frame.sentence}".replace("\u2060", "")


def _sheet(frames: tuple[tuple[str, str], ...], picture: Size, device: str, lines: int) -> bytes:
    columns, type_px = min(GRID[device][0], len(frames)), TYPE_PX[device]
    width, height = picture.width + GAP_PX, round(picture.height + (lines + 1) * 1.2 * type_px)
    cells = "".join(
        f'<g transform="translate({i % columns * width} {i // columns * height})">'
        f'<rect width="{picture.width}" height="{height - GAP_PX}" fill="none" stroke="#999"/>'
        f"{markup}{_text(words, picture, type_px)}</g>"
        for i, (markup, words) in enumerate(frames)
    )
    size = Size(columns * width, -(-len(frames) // columns) * height)
    svg = f'<svg class="ring-picture zt-svg" width="{size.width}" height="{size.height}">{cells}</svg>'
    return png(standalone(svg, "light", size, STATIC / "css/tree.css"), min(1, MAX_WIDTH_PX / size.width))


def _text(words: str, picture: Size, type_px: int) -> str:
    letter_px = type_px * (0.9 if CHINESE.search(words) else 0.52)
    lines = wrap(words, int(picture.width / letter_px))
    return "".join(
        f'<text x="6" y="{picture.height + 1.2 * type_px * i:g}" font-size="{type_px}">{escape(line)}</text>'
        for i, line in enumerate(lines, 1)
    )
