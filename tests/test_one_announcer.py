"""Only the announcer speaks: a second live region would talk over it, and ignore the reader's setting."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[1]
LIVE_REGION = re.compile(
    r"""aria-live\W+(polite|assertive)|\brole\W{1,4}(status|alert|log)["']"""
    r"""|<output(?![^>]*aria-live="off")|h\('output'"""
)
ALLOWED = {
    "static/js/core/announcer.js",
    "static/js/pages/theme.js",  # tells browsers that cannot run our modules
}


def test_there_is_one_live_region():
    files = [*ROOT.glob("static/js/**/*.js"), *ROOT.glob("templates/**/*.html")]
    speaking = {file for file in files if LIVE_REGION.search(file.read_text(encoding="utf-8"))}
    assert {file.relative_to(ROOT).as_posix() for file in speaking} == ALLOWED
