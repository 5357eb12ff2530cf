"""Pictures made of points: PNG, and GIF that moves."""

from __future__ import annotations

import logging
import re
from collections.abc import Iterable
from functools import cache
from io import BytesIO
from typing import TYPE_CHECKING

from app.pictures.styles import CHINESE_FONTS, FONT_FOLDER

if TYPE_CHECKING:
    from PIL.Image import Image as Painted

SAMPLES = 6
"""Frames from which the colours of all of them are taken: so nothing that stands still flickers."""
COLOURS = 255
CHINESE = re.compile("[\u4e00-\u9fff]")
TEXT = re.compile(r"<text\b.*?</text>", re.DOTALL)
LETTER = """<svg xmlns="http://www.w3.org/2000/svg" width="20" height="20" font-family="{}">
<text y="15">{}</text></svg>"""
IN_NO_FONT = "\ue123"
log = logging.getLogger("quorumscope")


def png(svg: str, zoom: float = 1) -> bytes:
    from resvg_py import svg_to_bytes

    if CHINESE.search(svg):
        _look_for_chinese_font()
        svg = TEXT.sub(_with_chinese_font, svg)
    return svg_to_bytes(svg_string=svg, zoom=zoom, font_files=[str(it) for it in FONT_FOLDER.glob("*.ttf")])


def _with_chinese_font(text: re.Match[str]) -> str:
    """Give an SVG text element a Chinese font if it has Chinese characters. Otherwise the PNG renderer would
    fall back to an arbitrary font, even one with serifs."""
    return (
        f"<g font-family=\"{CHINESE_FONTS}, 'Stage Sans'\">{text[0]}</g>"
        if CHINESE.search(text[0])
        else text[0]
    )


@cache
def _look_for_chinese_font() -> None:
    """Log one warning if no installed font can draw Chinese, as is common on a headless server."""
    from resvg_py import svg_to_bytes

    drawn, missing = (
        svg_to_bytes(svg_string=LETTER.format(CHINESE_FONTS, it)) for it in ("\u4e2d", IN_NO_FONT)
    )
    if drawn == missing:
        log.warning(
            "Pictures (PNG, GIF) lack their Chinese words, because no font for them is installed here. On "
            "Debian and Ubuntu, `apt install fonts-wqy-microhei` gives one."
        )


def gif(drawings: Iterable[str], pauses_ms: list[int]) -> bytes:
    """Return a GIF that plays the drawings for ever, each for its pause. Raises ImportError without
    Pillow."""
    from PIL import Image

    painted = [Image.open(BytesIO(png(svg))).convert("RGB") for svg in drawings]
    palette = _side_by_side(painted[:: max(1, len(painted) // SAMPLES)]).quantize(COLOURS)
    frames = [frame.quantize(palette=palette, dither=Image.Dither.NONE) for frame in painted]
    file = BytesIO()
    frames[0].save(file, "GIF", save_all=True, append_images=frames[1:], duration=pauses_ms, loop=0)
    return file.getvalue()


def _side_by_side(frames: list[Painted]) -> Painted:
    from PIL import Image

    width, height = frames[0].size
    all_of_them = Image.new("RGB", (width * len(frames), height))
    for i, frame in enumerate(frames):
        all_of_them.paste(frame, (width * i, 0))
    return all_of_them
