"""Draws a moment of a run as SVG. The page's own modules do it, in QuickJS: so it is the same picture."""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, NamedTuple

from app.bundles.module import closure, functions, loader, without_server
from app.pictures.styles import FONTS, Values, resolve_variables, with_plain_attributes
from app.resources import STATIC
from app.sim.xml_text import without_forbidden
from app.texts import Lang, catalogue, picture_texts
from protocols.registry import PROTOCOLS

if TYPE_CHECKING:  # a server in a visitor's browser has no XML
    from xml.etree.ElementTree import Element

Theme = Literal["light", "dark"]
Part = Literal["ring", "board", "either"]
"""With "either", it is the board once the machines hold something."""
TYPE_PX, PHONE_TYPE_PX = 16, 13
"""The smallest text of a stage, as static/css/stage.css has it."""
BOTH_PARTS_EM = 52
"""The width at which a board has room beside its ring."""
HIGH_EM = 22
"""The height at which the cells of five rows have two lines."""
DOCUMENT = "js/figure/stills/document.js"
FUNCTIONS = {
    "draw": "js/figure/stills/draw.js",
    "reel": "js/figure/stills/reel.js",
    "missingEvidence": "js/figure/stills/evidence.js",
}
STORY_TEXTS = ("conclusions", "stories")
_thread = ThreadPoolExecutor(1, "pictures")
"""QuickJS wants all that it does in one thread."""


class Size(NamedTuple):
    width: int = 800
    height: int = 500


class Word(NamedTuple):
    text: str
    look: str


USUAL = Size()


class Moment(NamedTuple):
    """The moment that a picture shows: a recorded run up to one of its events, and the protocol that is
    shown. The run's `picture` chooses between the ring and the tree."""

    run: Mapping[str, Any]
    seq: int
    service: str
    time: int | None = None
    """In virtual microseconds, where messages have gone on since that event."""
    plain: bool = False
    """Whether only values are shown, as in the first lessons."""
    hide: Sequence[str] = ()
    """The parts of the figure that a lesson has not brought in yet."""
    asks: bool = False
    """Whether a question stands beside it, so that the board's conclusions and the phases are left out."""
    quiet: bool = False
    """Whether it is drawn as in a room's quiet view."""
    scenario: str | None = None
    """With `quiet`: the name of the scenario that the room plays, if any."""
    details: bool = False
    """Whether to draw the *Details* picture (the servers beside a table of their whole state), even if the
    protocol has a simpler one."""
    beat: Mapping[str, Any] | None = None
    """The beat of a story that is told at this moment."""
    film: Mapping[str, Any] | None = None
    """The position in a film at which this moment is shown: see static/js/figure/stills/reel.js."""
    fields: Sequence[str] = ()
    """The fields to print under each znode."""
    lanes: Mapping[str, Any] | None = None
    """The settings for the clients' lanes, in the format of a lesson's step."""
    topics: Sequence[str] | None = None
    """The side facts of a lesson's step. With them, it is drawn as a step is."""
    named: Sequence[Sequence[Any]] = ()
    """The things that the caption of a lesson's step refers to, as pairs of a kind and a list of names."""
    caption: str | None = None
    """A scenario's sentence, which takes the place of the ring's own caption."""


class Drawing(NamedTuple):
    """A drawing as a page has it: what its classes mean is said by static/css."""

    svg: str
    words: list[Word]
    """The caption."""


def drawing(
    moment: Moment,
    lang: Lang,
    size: Size,
    top: int = 16,
    bottom: int = 16,
    bare: bool = False,
    type_px: int = TYPE_PX,
    part: Part = "ring",
) -> Drawing:
    """Draw a moment. `top` and `bottom` are left free in the picture. A `bare` one is a ring without room for
    labels. No text is smaller than `type_px`, and `part` stays where ring and board do not both fit."""
    if moment.run.get("picture"):
        return _tree_drawing(moment, lang, size, top, bottom, bare, type_px)
    asked = {"scale": 1, "top": top, "bottom": bottom, "bare": int(bare), "type": type_px, "part": part}
    sizes = {f"--stage-{name}": str(value) for name, value in asked.items()}
    return _thread.submit(_drawing, moment, lang, size, sizes).result()


def picture(
    moment: Moment,
    lang: Lang = "en",
    theme: Theme = "light",
    size: Size = USUAL,
    words: bool = True,
    said: Iterable[Word] | None = None,
    part: Part = "either",
) -> str:
    """Return the picture of a moment as an SVG that needs no styles or scripts. If `words` is true, a caption
    is written below it: `said` if that is given, and otherwise the moment's own caption."""
    from xml.etree.ElementTree import Element, tostring

    margin = 4 if moment.run.get("picture") else 16
    bottom = round(4.8 * _letters(size)) if words else margin
    fitting = min(size.width // BOTH_PARTS_EM, (size.height - bottom) // HIGH_EM)
    drawn = drawing(moment, lang, size, margin, bottom, type_px=max(PHONE_TYPE_PX, fitting), part=part)
    root, variables = with_plain_attributes(drawn.svg, theme)
    left, top, *_ = map(float, root.attrib["viewBox"].split())
    if left or top:  # a ring without its board has been moved to the middle
        figure = Element("g", {"transform": f"translate({-left:g} {-top:g})"})
        figure[:], root[:] = root[:], [figure]
    _put_on_paper(root, variables, size)
    if words:
        _write(root, said or drawn.words, variables, size)
    return tostring(root, encoding="unicode")


def standalone(svg: str, theme: Theme, size: Size, sheet: Path) -> str:
    """Return a page's drawing, which has this size and style sheet, as an SVG that needs no styles."""
    from xml.etree.ElementTree import tostring

    root, variables = with_plain_attributes(svg, theme, sheet)
    _put_on_paper(root, variables, size)
    return tostring(root, encoding="unicode")


def _put_on_paper(root: Element, variables: Values, size: Size) -> None:
    from xml.etree.ElementTree import Element

    root.attrib |= {
        "viewBox": f"0 0 {size.width} {size.height}",
        "xmlns": "http://www.w3.org/2000/svg",
        "width": str(size.width),
        "height": str(size.height),
        "font-family": FONTS,
    }
    root.insert(0, Element("rect", {"width": "100%", "height": "100%", "fill": variables["--paper"]}))


def drawn_by(module: str, name: str, asked: Mapping[str, Any]) -> Any:
    """Call a function that a page's module exports, and that returns JSON. It is given no lenses."""
    return json.loads(_thread.submit(lambda: _function(name, module, False)(json.dumps(asked))).result())


class Lack(NamedTuple):
    """The names of things that a sentence refers to, but that are missing from its picture."""

    step: str
    sentence: str
    names: list[str]


def missing_evidence(run: Mapping[str, Any], steps: Sequence[Mapping[str, Any]] | None = None) -> list[Lack]:
    """Draw the picture for each sentence of a lesson's `steps`, or without steps, of a scenario's run. Return
    the things that the sentences refer to but the pictures do not show."""
    service = next(iter(run["services"]))
    asked = {"run": run, "steps": steps, "service": service, "lang": "en", "texts": catalogue("en")}
    return [Lack(**it) for it in _thread.submit(_call, "missingEvidence", asked).result()]


def reel(
    run: Mapping[str, Any],
    service: str,
    lang: Lang,
    start: int,
    is_scripted: bool,
    frame_ms: int,
) -> list[Moment]:
    """Return the frames of a GIF from the time `start` on, paced as a page tells the run."""
    asked = {
        "run": run,
        "service": service,
        "lang": lang,
        "texts": catalogue(lang, *STORY_TEXTS),
        "start": start,
        "isScripted": is_scripted,
        "frameMs": frame_ms,
    }
    frames = _thread.submit(_call, "reel", asked).result()
    return [Moment(run, service=service, quiet=not is_scripted, **frame) for frame in frames]


def _drawing(moment: Moment, lang: Lang, size: Size, sizes: dict[str, str]) -> Drawing:
    asked = moment._asdict() | {
        "lang": lang,
        "texts": catalogue(lang, *STORY_TEXTS)
        if moment.beat or moment.film
        else picture_texts(lang, [moment.service]),
        "width": size.width,
        "height": size.height,
        "sizes": sizes,
    }
    drawn = _call("draw", asked)
    return Drawing(drawn["drawing"], [Word(**word) for word in drawn["words"]])


def _tree_drawing(
    moment: Moment, lang: Lang, size: Size, top: int, bottom: int, bare: bool, type_px: int
) -> Drawing:
    """Draw ZooKeeper's tree. Pages fetch its style sheet late, so the drawing needs only their colours."""
    from xml.etree.ElementTree import tostring

    texts = catalogue(lang, "tree")
    space = {"width": size.width, "height": size.height - top - bottom, "em": type_px, "isBare": bare}
    asked = moment._asdict() | {"lang": lang, "texts": texts, "space": space, "top": top}
    svg = drawn_by("js/figure/tree/still.js", "treeStill", asked)
    root, _ = with_plain_attributes(svg, None, STATIC / "css/tree.css")
    root.attrib = {"class": "lt-still stage", "viewBox": f"0 0 {size.width} {size.height}"}
    for text in root.iter("text"):
        del text.attrib["xml:space"]  # `picture` sets it again
    return Drawing(tostring(root, encoding="unicode"), [Word(texts["beat.tree.rest"], "")])


def _call(name: Literal["draw", "reel", "missingEvidence"], asked: Mapping[str, Any]) -> Any:
    return json.loads(_function(name, FUNCTIONS[name], True)(json.dumps(asked)))


@cache
def _function(name: str, entry: str, has_lenses: bool) -> Any:
    """Return a function of the module `entry`, with the lenses of our protocols or with none."""
    from quickjs import Context

    protocols = PROTOCOLS if has_lenses else ()
    lenses = {it: f"js/lenses/{it}.js" for it in protocols if (STATIC / f"js/lenses/{it}.js").is_file()}
    modules = closure([DOCUMENT, *lenses.values(), entry], without_server).values()
    makers = ",".join(f"'{it}':modules.get('{path}').default" for it, path in lenses.items())
    begin = f"modules.get('{DOCUMENT}');const{{{name}}}=modules.get('{entry}'),makers={{{makers}}};"
    known = functions(modules, plain=True)
    context = Context()
    context.eval(f"{{{loader()}{known}{begin}globalThis.called=text=>{name}(JSON.parse(text),makers);}}")
    return context.get("called")


# -- the caption -----------------------------------------------------------------------------------------

LETTERS = 0.025
"""Size of its letters, as a part of the picture's width."""
SMALLEST, LARGEST = 12.0, 20.0
WIDEST = 0.86
"""The part of the picture that a line may fill."""


def _letters(size: Size) -> float:
    return max(SMALLEST, min(LARGEST, size.width * LETTERS))


def _write(root: Element, words: Iterable[Word], variables: Values, size: Size) -> None:
    """Write the words into the picture. Three lines have room; what would be longer has smaller letters."""
    from xml.etree.ElementTree import SubElement

    letters, words = _letters(size), [Word(without_forbidden(it.text), it.look) for it in words]
    while len(lines := _balance_lines(words, size.width * WIDEST / letters)) > 3:
        letters *= 0.95
    high = letters * (2 + (len(lines) - 1) * 1.4)
    band = {"y": f"{size.height - high:.1f}", "width": "100%", "height": f"{high:.1f}"}
    SubElement(root, "rect", band | {"fill": variables["--paper"]})  # a cut may reach down to here
    for i, line in enumerate(lines):
        y = size.height - letters * (1 + (len(lines) - 1 - i) * 1.4)
        text = SubElement(
            root,
            "text",
            {"x": str(size.width / 2), "y": f"{y:.1f}", "font-size": f"{letters:g}", "text-anchor": "middle"}
            | {"fill": variables["--ink"], "xml:space": "preserve"},
        )
        for word in line:
            SubElement(text, "tspan", _look(word, variables)).text = word.text


def _look(word: Word, variables: Values) -> dict[str, str]:
    """Return how a word is drawn: names wear the colour of what they name, as on the page."""
    kinds = [kind for kind in word.look.split() if kind != "word"]
    if not kinds:
        return {}
    colour = resolve_variables(f"var(--{kinds[0]}-line, var(--{kinds[0]}, var(--ink)))", variables)
    return {"font-weight": "700", "fill": colour}


CLOSING = "，。；：！？、”）"
"""No line begins with one of these."""


def _balance_lines(words: list[Word], widest: float) -> list[list[Word]]:
    """Return the words in lines as narrow as so many lines can be: no line has one word alone if others could
    spare some."""
    lines = list(_lines(words, widest))
    while len(narrower := list(_lines(words, widest := widest - 1))) == len(lines) > 1:
        lines = narrower
    return lines


def _lines(words: Iterable[Word], widest: float) -> Iterable[list[Word]]:
    """Break a sentence into lines where a word would not fit, by the usual widths of letters."""
    line: list[Word] = []
    used = 0.0
    for word in words:
        for piece in _pieces(word.text):
            width = sum(1.0 if letter > "⺀" else 0.53 for letter in piece)
            if used + width > widest and line and piece[0] not in CLOSING:
                yield line
                line, used, piece = [], 0.0, piece.lstrip()
            line.append(Word(piece, word.look))
            used += width
    if line:
        yield line


def _pieces(text: str) -> list[str]:
    """Chinese may be broken behind each character, other text before a space."""
    pieces: list[str] = []
    for letter in text:
        if not pieces or letter == " " or (letter > "⺀" and letter not in CLOSING):
            pieces.append(letter)
        else:
            pieces[-1] += letter
    return pieces
