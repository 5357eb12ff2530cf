"""The module `chardet` of the browser's Python (app/rendering/program.py). When it is first imported, it
downloads the real package and puts that in its own place. Most visitors open no file, and never need it."""

import sys
from importlib import import_module
from pathlib import Path

ARCHIVE = Path("/native/chardet.zip")
"""In a folder that snapshots include."""

if __name__ == "chardet":
    import js

    ARCHIVE.write_bytes(js.fetchRuntimeFile(ARCHIVE.name).to_bytes())
    sys.path.insert(0, str(ARCHIVE))
    del sys.modules["chardet"]
    import_module("chardet")
