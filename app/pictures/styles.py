"""Writes what the styles of pages say of a drawing into the drawing: it then looks the same everywhere."""

from __future__ import annotations

import math
import re
from base64 import b64encode
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING, Any

from app.resources import STATIC
from app.sim.xml_text import without_forbidden

if TYPE_CHECKING:  # loaded with the first picture, and never in a visitor's browser
    from xml.etree.ElementTree import Element

    from cssselect2 import ElementWrapper, Matcher

SHEETS = tuple(STATIC / "css" / f"{name}.css" for name in ("tokens", "board", "stage", "ring"))
DRAWN = {
    *("dominant-baseline", "fill", "fill-opacity", "font-size", "font-weight", "opacity", "paint-order"),
    *("stroke", "stroke-dasharray", "stroke-linecap", "stroke-linejoin", "stroke-opacity", "stroke-width"),
    *("text-anchor", "text-decoration", "transform", "color"),
}
"""Properties that an attribute of the same name can say."""
FOR_PAGES = ("aria-", "class", "data-", "role")
"""What the names of attributes begin with that only a page needs."""

FONT_FOLDER = STATIC / "vendor" / "stage-sans"
CHINESE_FONTS = "'PingFang SC', 'Microsoft YaHei', 'Noto Sans SC', 'Noto Sans CJK SC', 'WenQuanYi Micro Hei'"
FONTS = f"'Stage Sans', system-ui, 'Segoe UI', 'Noto Sans', {CHINESE_FONTS}, sans-serif"
"""The font stack of exported pictures. Only Stage Sans ships with Quorumscope, so a PNG can show Chinese text
only if a Chinese font is installed."""
ROTATED = re.compile(r"rotate\((-?[\d.]+)deg\)")
LOWERED = re.compile(r"translateY\((-?[\d.]+)px\)")
SEEN_THROUGH = re.compile(r"rgb\((\d+) (\d+) (\d+) / (\d+)%\)")
VARIABLE = re.compile(r"var\((--[\w-]+)(?:,((?:[^()]|\([^()]*\))*))?\)")
MIXED = re.compile(r"color-mix\(in srgb, *([^ ,]+) ([\d.]+)%, *([^ )]+)\)")

Values = dict[str, str]


@cache
def font_address() -> str:
    """Return the font Stage Sans as a `data:` URL, to embed in self-contained files."""
    return f"data:font/woff2;base64,{b64encode((FONT_FOLDER / 'stage-sans.woff2').read_bytes()).decode()}"


def font_rule() -> str:
    return f"@font-face{{font-family:'Stage Sans';font-weight:400 700;src:url({font_address()})}}"


def with_font(svg: str) -> str:
    """Return the SVG with the font Stage Sans embedded, because its text was laid out for that font."""
    return f"{svg.removesuffix('</svg>')}<style>{font_rule()}</style></svg>"


def with_plain_attributes(drawing: str, theme: str | None, *sheets: Path) -> tuple[Element, Values]:
    """Return the drawing with plain attributes instead of style sheets, and the variables of this theme.
    Without a theme, its colours stay variables, for a page to fill in. `sheets` come after the stage's."""
    from xml.etree.ElementTree import Element, SubElement, fromstring

    page = Element("html", {"data-theme": theme or ""})
    stage = SubElement(SubElement(page, "body"), "div", {"class": "stage"})
    stage.append(fromstring(without_forbidden(drawing)))
    root = _wrap_page(page)
    matcher = _matcher((*SHEETS, *sheets) if theme else (*SHEETS[1:], *sheets))
    resolve = resolve_variables if theme else _resolve_known
    variables: dict[Element, Values] = {}
    for wrapper in list(root.iter_subtree()):
        parent = wrapper.parent
        inherited = variables[parent.etree_element] if parent is not None else {}
        declared = _declared_properties(wrapper, matcher)
        own = {name: value for name, value in declared.items() if name.startswith("--")}
        variables[wrapper.etree_element] = known = inherited | own
        element = wrapper.etree_element
        given = {name: value for name, value in element.items() if "var(" in value}
        _write(element, {name: resolve(value, known) for name, value in (given | declared).items()})
    _prune(stage)
    return stage[0], variables[stage]


def resolve_variables(value: str, variables: Values) -> str:
    """Return the value with its variables and `color-mix()` replaced by what they stand for."""
    while found := VARIABLE.search(value):
        meant = variables.get(found[1], "initial")
        meant = (found[2] or "").strip() if meant == "initial" else meant
        value = value[: found.start()] + meant + value[found.end() :]
    return MIXED.sub(_mix_colours, value)


def _resolve_known(value: str, variables: Values) -> str:
    return VARIABLE.sub(lambda found: variables.get(found[1], found[0]), value)


def _mix_colours(found: re.Match[str]) -> str:
    first, part, second = found[1], float(found[2]) / 100, found[3]
    if second == "transparent":
        return f"rgb({' '.join(map(str, _channels(first)))} / {found[2]}%)"
    pairs = zip(_channels(first), _channels(second), strict=True)
    return "#" + "".join(f"{round(a * part + b * (1 - part)):02x}" for a, b in pairs)


def _channels(colour: str) -> list[int]:
    return [int(colour[at : at + 2], 16) for at in (1, 3, 5)]


def _write(element: Element, declared: Values) -> None:
    if declared.get("display") == "none" or element.get("opacity") == "0":
        element.set("hidden", "")
    for name, value in declared.items():
        if name == "transform":
            value = LOWERED.sub(r"translate(0 \1)", ROTATED.sub(r"rotate(\1)", value))
        if name == "dominant-baseline" and value == "central":
            if element.tag != "tspan":  # which moves with its text
                element.set("dy", "0.35em")  # not every reader knows the other
        elif found := SEEN_THROUGH.fullmatch(value):
            element.set(name, "#" + "".join(f"{int(found[i]):02x}" for i in (1, 2, 3)))
            element.set(f"{name}-opacity", str(int(found[4]) / 100))
        elif name in DRAWN:
            spelled = value.replace("currentcolor", "currentColor")  # the painter of PNGs knows only this
            element.set(name, spelled.removesuffix("px"))
    if element.tag == "text":
        element.set("xml:space", "preserve")
    if element.get("pathLength") and element.get("stroke-dasharray"):
        _measure_dashes(element)


def _measure_dashes(circle: Element) -> None:
    """Write a circle's dashes, given in hundredths of the circle, as lengths: not every reader knows
    `pathLength`."""
    around = 2 * math.pi * float(circle.get("r", "0"))
    parts = [float(part) for part in circle.get("stroke-dasharray", "").split()]
    circle.set("stroke-dasharray", " ".join(f"{part * around / 100:.2f}" for part in parts))
    del circle.attrib["pathLength"]


def _prune(element: Element) -> None:
    """Remove the elements that are not seen, and the attributes that only pages need."""
    for child in list(element):
        if child.get("hidden") is not None or child.get("fill") == child.get("stroke") == "none":
            element.remove(child)
            continue
        for name in [name for name in child.attrib if name.startswith(FOR_PAGES)]:
            del child.attrib[name]
        _prune(child)
        if child.tag == "g" and not len(child):
            element.remove(child)


def _wrap_page(page: Element) -> ElementWrapper:
    from cssselect2 import ElementWrapper

    return ElementWrapper.from_html_root(page)


def _declared_properties(wrapper: ElementWrapper, matcher: Matcher) -> Values:
    """Return the properties that the style sheets give an element. Of two rules the more specific one wins,
    and then the later one."""
    declared: Values = {}
    for _, _, pseudo, values in sorted(matcher.match(wrapper), key=lambda found: found[:2]):
        if pseudo is None:
            declared |= values
    return declared


@cache
def _matcher(sheets: tuple[Path, ...]) -> Matcher:
    import tinycss2
    from cssselect2 import Matcher, SelectorError, compile_selector_list

    matcher = Matcher()
    for sheet in sheets:
        text = sheet.read_text(encoding="utf-8")
        for rule in tinycss2.parse_stylesheet(text, skip_comments=True, skip_whitespace=True):
            if rule.type != "qualified-rule":
                continue  # for some screens
            values = _values(rule.content)
            try:
                for selector in compile_selector_list(rule.prelude):
                    matcher.add_selector(selector, values)
            except SelectorError:
                continue  # of a state that no picture is in
    return matcher


def _values(content: list[Any]) -> Values:
    import tinycss2

    parsed = tinycss2.parse_declaration_list(content, skip_comments=True, skip_whitespace=True)
    return {it.name: tinycss2.serialize(it.value).strip() for it in parsed if it.type == "declaration"}
