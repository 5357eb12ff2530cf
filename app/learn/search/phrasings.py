"""How people ask for the glossary's entries and for pages, in their own words."""

from functools import cache
from pathlib import Path

import tomli

from app.learn.glossary.entries import addresses

HOME = Path(__file__).parent / "phrasings"


@cache
def phrasings() -> dict[str, list[str]]:
    """Return the phrasings that each address answers."""
    return {
        key if file.stem == "pages" else addresses()[key]: texts
        for file in sorted(HOME.glob("*.toml"))
        for key, texts in tomli.loads(file.read_text(encoding="utf-8")).items()
    }
