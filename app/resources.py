"""Where the files that the program serves lie: beside this package, in a checkout and in a wheel."""

from pathlib import Path

_HOME = Path(__file__).resolve().parent.parent

STATIC = _HOME / "static"
TEMPLATES = _HOME / "templates"
SCENARIOS = _HOME / "scenarios"
DOCS = _HOME / "docs"
"""Installed, those alone that people are given."""
SITE_LESSONS = _HOME / "lessons"
"""In the program that a site's pages run: the lessons of the site's owner."""
