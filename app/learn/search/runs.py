"""Builds the search documents for scenarios, incidents, known bugs and the demonstrations (claims) that the
*Show me…* menus list."""

from collections.abc import Iterator
from typing import Any

from msgspec.structs import replace

from app.learn.search.document import Document, Kind, Words, in_both
from app.rendering.moments import still_of
from app.rendering.navigation import TABS
from app.sim.scenario import PRODUCTION, Scenario, catalogue, shipped_scenario
from app.sim.show_me import Claim, claims
from app.texts import LANGS, full_catalogue
from app.web.protocols import summary_of
from protocols.registry import PROTOCOLS

TAB_NAMES = {tab.label.lower(): tab.label for tab in TABS}


def runs() -> Iterator[Document]:
    """Yield each known bug, and each scenario that is not the run of one."""
    shown = set()
    for protocol in PROTOCOLS:
        for mutant in summary_of(protocol).mutants:
            shown.add(mutant.scenario)
            yield _bug(protocol, mutant.id, mutant.scenario)
    for scenario in catalogue():
        if scenario.name in claims():
            yield _show(claims()[scenario.name])
        elif scenario.folder != "museum" or scenario.name not in shown:
            yield _scenario("incident" if scenario.folder == PRODUCTION else "scenario", scenario)


def _scenario(kind: Kind, scenario: Scenario) -> Document:
    said = [_words(step.say) for step in scenario.config.script if step.say]
    return Document(
        kind, f"/open?scenario={scenario.name}", _words(scenario.title), [_words(scenario.summary), *said],
        place=catalogue_text(f"protocol.{scenario.protocol}"), moments=len(said), picture=still_of(scenario),
    )  # fmt: skip


def _show(claim: Claim) -> Document:
    """Return the search document for a claim, which is a demonstration in a *Show me…* menu. The document has
    no links to single moments, because a claim always plays from its beginning."""
    place = in_both(lambda _: TAB_NAMES[claim.tab])
    document = _scenario("show", claim.scenario)
    return replace(document, href=claim.address, place=place, names=[*claim.names], moments=0, picture=None)


def _bug(protocol: str, id: str, scenario: str) -> Document:
    texts = (catalogue_text(f"mutant.{id}.{part}") for part in ("text", "origin"))
    href = f"/open?scenario={scenario}" if scenario else f"/museum#bug-{id}"
    return Document(
        "bug", href, catalogue_text(f"mutant.{id}", id), [text for text in texts if any(text.values())],
        place=catalogue_text(f"protocol.{protocol}", protocol),
        picture=still_of(shipped_scenario(scenario)) if scenario else None,
    )  # fmt: skip


def catalogue_text(key: str, default: str = "") -> Words:
    return in_both(lambda lang: full_catalogue(lang).get(key, default))


def _words(texts: Any) -> Words:
    return {lang: texts.get(lang) or texts["en"] for lang in LANGS}
