"""The file that plays a run: everything that the player needs, and the run itself, packed."""

from __future__ import annotations

import json
import zlib
from base64 import urlsafe_b64encode
from collections.abc import Mapping, Sequence
from functools import lru_cache
from typing import Any

from app.bundles.css import minify_css
from app.bundles.module import closure, functions, loader, without_server
from app.pictures.styles import font_address
from app.resources import STATIC, TEMPLATES
from app.sim.config import ClusterConfig
from app.sim.describe import describe_services
from app.sim.errors import Refused
from app.sim.previews import directing_steps
from app.sim.simulation import Simulation
from app.sim.subject import picture_of_run
from app.sim.timeline import origin_view, plain_view
from app.sim.trace import Event, encode
from app.texts import DRAWN, LANGS, Lang, catalogue
from protocols.registry import PROTOCOLS

VERSION = 1
"""Of what is packed: static/js/figure/player/tape.js reads it."""
MOST = 20_000
"""Events of a run that a page holds in memory."""
STYLES = (
    "tokens",
    "base",
    "board",
    "stage",
    "ring",
    "stage-frame",
    "stage-window",
    "tree",
    "embed",
    "framed",
)
SAID = (*DRAWN, "embed", "errors", "player", "beat", "conclusion", "tree", "arranged", "whatif", "wave")
"""Kinds of texts that the file needs."""
LATE_CATALOGUES = ("embed", "player", "conclusions", "stories", "tree", "whatif", "playground")
ENTRY = "js/figure/player/alone.js"
FONT = "../vendor/stage-sans/stage-sans.woff2"
STILL = '<figure class="still">'
TAPE = '<script type="text/plain" id="tape">'


def pack(data: bytes) -> str:
    """Pack data as static/js/core/link.js packs a journal."""
    deflate = zlib.compressobj(9, zlib.DEFLATED, -15)
    return urlsafe_b64encode(deflate.compress(data) + deflate.flush()).decode().rstrip("=")


@lru_cache(maxsize=1)
def player(_edition: str = "") -> str:
    """Return the player's HTML file without a run. A packed run goes right behind `TAPE`, a picture of it
    behind `STILL`."""
    drawn = [name for name in PROTOCOLS if (STATIC / "js" / "lenses" / f"{name}.js").is_file()]
    parts = {
        "script": _script(drawn),
        "style": _style(),
        "texts": {lang: _texts(catalogue(lang, *LATE_CATALOGUES)) for lang in LANGS},
    }
    page = (TEMPLATES / "player.html").read_text(encoding="utf-8")
    page = page.encode("ascii", "xmlcharrefreplace").decode()  # it is the same file in every encoding
    start = (STATIC / "js" / "figure" / "player" / "start.js").read_text(encoding="utf-8")
    packed = pack(json.dumps(parts, ensure_ascii=False).encode())
    return page.replace("{start}", start).replace("{player}", packed)


def _style() -> str:
    """Return the player's style sheets, joined and minified, with the font embedded as a `data:` URL."""
    sheets = ((STATIC / "css" / f"{name}.css").read_text(encoding="utf-8") for name in STYLES)
    return minify_css("".join(sheets)).replace(FONT, font_address())


def _script(lenses: list[str]) -> str:
    """Return all modules as one plain script, for a file by itself can import nothing."""
    drawn = {name: f"js/lenses/{name}.js" for name in lenses}
    modules = closure([*drawn.values(), ENTRY], without_server).values()
    known = ",".join(f"'{name}':modules.get('{module}').default" for name, module in drawn.items())
    play = f"modules.get('{ENTRY}').play({{{known}}});"
    return f"'use strict';\n(()=>{{{loader()}{functions(modules)}{play}}})();\n"


def _texts(all_of_them: dict[str, str]) -> dict[str, str]:
    return {key: text for key, text in all_of_them.items() if key.partition(".")[0] in SAID}


def page_of_run(
    config: ClusterConfig, events: Sequence[Event], title: str, start: int, end: int, **how: str
) -> str:
    """Return the HTML file that plays a run from `start` to `end`; `how` holds `loop`, `lang` and `theme`, as
    a link's query says them. Raises Refused when it would be too long."""
    return page_of_stretch(
        stretch(config, events, start, end) | {"picture": picture_of_run(config)}, title, **how
    )


def page_of_stretch(run: dict[str, Any], title: str, **how: str) -> str:
    """Return the HTML file that plays what `stretch` returned; `how` is the same as for `page_of_run`."""
    tape = {"quorumscope": VERSION, "title": dict.fromkeys(LANGS, title), "run": run, "how": how}
    page = player().replace(TAPE, TAPE + pack(encode(tape)), 1)
    return page.replace(STILL, STILL + _stills(run, how), 1)


def _stills(run: dict[str, Any], how: Mapping[str, str]) -> str:
    """Draw how the run begins, in the chosen theme, or in both so that the reader's system can choose."""
    from app.pictures.picture import Moment, Theme, picture  # which takes time to load

    lang: Lang = "zh" if how.get("lang") == "zh" else "en"
    first = [event for event in run["events"] if event.time <= run["view"]["time"]]
    seq = first[-1].seq if first else run["view"]["seq"]
    begin = Moment(json.loads(encode(run | {"events": first})), seq, next(iter(run["services"])))
    begin = begin._replace(quiet=not any(event.kind == "say" for event in run["events"]))
    themes: tuple[Theme, ...] = ("light", "dark")
    wanted = [theme for theme in themes if theme == how.get("theme")]
    drawn = {theme: picture(begin, lang, theme) for theme in wanted or themes}
    classes = {theme: "" if wanted else f' class="{theme}"' for theme in themes}
    svg = "".join(text.replace("<svg", f"<svg{classes[theme]}", 1) for theme, text in drawn.items())
    return svg.encode("ascii", "xmlcharrefreplace").decode()


def stretch(
    config: ClusterConfig, events: Sequence[Event], start: int, end: int, begin: Simulation | None = None
) -> dict[str, Any]:
    """Return what happened from `start` to `end`, as pages play it; `begin` is the run at its beginning,
    where the configuration alone does not make one. Raises Refused when it would be too long."""
    inside = [event for event in events if start < event.time <= end or start == event.time == 0]
    if len(inside) > MOST:
        raise Refused("too-much-to-play", count=len(inside), most=MOST)
    sim = begin.copy() if begin else Simulation(config)
    sim.advance(start)
    return {
        "services": describe_services(config),
        "view": plain_view(sim) if start else origin_view(config),
        "events": inside,
        "now": end,
        "speed": config.speed,
        "script": directing_steps(config),
    }
