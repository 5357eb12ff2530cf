"""The title of a room that was made from a configuration, which has none."""

from typing import Any

from app.sim.config import ClusterConfig
from app.sim.config_parts import POINTING
from app.sim.errors import sentence, texts
from app.sim.scenario import shipped_files, shipped_scenario
from app.texts import LANGS
from protocols.registry import PROTOCOLS

IGNORED: dict[str, Any] = {"edition": True, "script": {"__all__": set(POINTING)}}
"""In these, a room of an earlier release may differ from the scenario that it plays."""


def title_of(config: ClusterConfig, names_bugs: bool = True) -> dict[str, str]:
    """Name the shipped scenario that the configuration plays, or else its bugs, or else its size."""
    if config.scenario and config.scenario in shipped_files():
        scenario = shipped_scenario(config.scenario)
        if scenario.config.model_dump(exclude=IGNORED) == config.model_dump(exclude=IGNORED):
            return dict(scenario.title)
    bugs = [(service, mutant) for service, mutant in config.mutants.items() if mutant]
    if bugs and names_bugs:
        return {lang: " ".join(_bug_sentence(*bug, lang) for bug in bugs) for lang in LANGS}
    key = "server.cluster.one" if len(config.nodes) == 1 else "server.cluster"
    return {lang: sentence(key, {"nodes": len(config.nodes)}, lang) for lang in LANGS}


def _bug_sentence(service: str, mutant: str, lang: str) -> str:
    _, law = PROTOCOLS[service].mutants.get(mutant, (None, ""))
    known = texts(lang)
    names = {"bug": known.get(f"mutant.{mutant}", mutant), "law": known.get(f"law.{law}", law)}
    return sentence("museum.room.title" if law else "museum.room.title.slow", names, lang)
