"""A server in a visitor's browser has no templates, and none of what pages and their pictures need."""

from __future__ import annotations

import subprocess
import sys

import pytest

LOADS = """
import sys
sys.modules |= dict.fromkeys(
    ("jinja2", "markupsafe", "tree_sitter", "quickjs", "cssselect2", "tinycss2", "resvg_py", "PIL", "xml")
    + ("runpy",)
)
import app.server.live_room, app.server.application, app.web.rooms, app.web.routers
"""


@pytest.mark.ci
def test_no_address_needs_them_to_be_loaded() -> None:
    subprocess.run([sys.executable, "-c", LOADS], check=True)
