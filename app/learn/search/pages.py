"""The documents of pages, and of the sections of those that explain something."""

from collections.abc import Iterator

from app.learn.search.document import Document, Words
from app.learn.search.runs import catalogue_text
from app.rendering.navigation import Page
from app.texts import full_catalogue

SECTIONS = {
    "homework": "zk settings single old wrong java hdfs",
    "foundations": "many one scale principle pigeons apples failures message partition crash outcomes loss "
    "disks measures little nines scaling",
    "models": "map-title linearizable sequential regular causal eventual read-your-writes monotonic-reads "
    "monotonic-writes writes-follow-reads clocks",
    "cap": "play-title hand-title means-title",
    "compare": "map path pairs costs",
    "quorum": "odds delays fresh-title latency-title systems",
}
"""The anchors on each page. A section's texts are `PAGE.ANCHOR` and `PAGE.ANCHOR.…`, without `-title`."""


def page_documents(page: Page) -> Iterator[Document]:
    title = catalogue_text(f"pages.nav.{page.name}")
    keys = [f"pages.text.{page.name}", f"{page.name}.headline", f"{page.name}.sentence"]
    yield Document("page", page.address, title, _passages(keys))
    for anchor in SECTIONS.get(page.name, "").split():
        section = f"{page.name}.{anchor.removesuffix('-title')}"
        heading = f"{section}.title" if f"{section}.title" in full_catalogue("en") else section
        keys = [key for key in full_catalogue("en") if key.startswith(f"{section}.") and key != heading]
        href = f"{page.address}#{anchor}"
        yield Document("page", href, catalogue_text(heading), _passages(keys), place=title)


def _passages(keys: list[str]) -> list[Words]:
    """Return the texts that exist, except those that a page must fill in."""
    return [text for text in map(catalogue_text, keys) if text["en"] and "{" not in text["en"]]
