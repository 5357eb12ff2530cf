"""The Markdown of a slide as a tree of a few harmless elements. Pages build them one by one, so a teacher's
text never reaches a browser as markup."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, Any

from app.teach.classes.plan import SlidePart
from app.texts import Lang

if TYPE_CHECKING:
    from markdown_it.token import Token

Node = str | dict[str, Any]
"""Text, or `{tag, children}`. A link also has `href`, and a numbered list may have `start`."""

MAX_TITLE_CHARS = 80
MAX_DEPTH = 20
"""Of elements that are nested more deeply, only the text is shown."""


@lru_cache(maxsize=1024)
def parse_markdown(text: str) -> list[Node]:
    """Return the elements of CommonMark text with tables. HTML in it stays text, and no image is loaded."""
    from markdown_it import MarkdownIt  # it takes time to load, and most classes have no slides

    parser = MarkdownIt("commonmark", {"html": False}).enable(["table", "strikethrough"]).disable("image")
    tokens = [inner for token in parser.parse(text) for inner in token.children or [token]]
    open_lists: list[list[Node]] = [[]]
    for token in tokens:
        siblings = open_lists[-1]
        if token.nesting < 0:
            open_lists.pop()
        elif token.nesting == 0:
            siblings += _leaf(token)
        elif len(open_lists) <= MAX_DEPTH and (element := _element(token)):
            siblings.append(element)
            open_lists.append(element["children"])
        else:
            open_lists.append(siblings)
    return open_lists[0]


def _leaf(token: Token) -> list[Node]:
    match token.type:
        case "softbreak" | "hardbreak" | "hr":
            return [{"tag": token.tag, "children": []}]
        case "code_inline":
            return [{"tag": "code", "children": [token.content]}]
        case "fence" | "code_block":
            return [{"tag": "pre", "children": [token.content.rstrip("\n")]}]
    return [token.content] if token.content else []


def _element(token: Token) -> dict[str, Any] | None:
    """Return the empty element that a token opens, or None if only its content is shown."""
    href = str(token.attrs.get("href", "https://"))
    if token.hidden or not href.startswith(("https://", "http://")):
        return None
    attributes = {name: value for name, value in token.attrs.items() if name in ("href", "start")}
    return {"tag": token.tag, **attributes, "children": []}


def _plain_text(node: Node) -> str:
    if isinstance(node, str):
        return node
    return "".join(map(_plain_text, node["children"])) or " "


def title_of_slide(slide: SlidePart) -> dict[str, str]:
    """Return the slide's first heading or paragraph in each language, or else the label of its image."""
    trees = {lang: parse_markdown(text) for lang, text in slide.text.items()}
    titles: dict[str, str] = {
        lang: " ".join(_plain_text(tree[0]).split())[:MAX_TITLE_CHARS] for lang, tree in trees.items() if tree
    }
    return titles or ({"en": slide.label[:MAX_TITLE_CHARS]} if slide.label else {})


def words_of_slide(slide: SlidePart, lang: Lang) -> str:
    """Return the slide's text without its markup, with a line for each block."""
    text = slide.text.get(lang) or next(iter(slide.text.values()), "")
    return "\n".join(_plain_text(node).strip() for node in parse_markdown(text))


def view_of_slide(slide: SlidePart) -> dict[str, Any]:
    """Return the slide as pages draw it."""
    trees = {lang: tree for lang, text in slide.text.items() if (tree := parse_markdown(text))}
    return {"text": trees, "image": slide.image, "label": slide.label, "cluster": slide.cluster}
