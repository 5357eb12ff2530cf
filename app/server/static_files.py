"""Serves static/ with the joined scripts of pages (app/bundles), made when a page first asks for them."""

from starlette.requests import Request
from starlette.responses import Response
from starlette.types import Scope

from app.bundles.module import module, names_with_imports
from app.bundles.pages import FOLDER, bundle_at
from app.custom_protocols.shelf import lens_of
from app.jobs.answers_kept import AnswersKept
from app.jobs.threads import OneAtATime, giving_way
from app.rendering.caching import EDITION, KEEP, LENS, REVALIDATE, PageFiles
from app.rendering.encodings import ENCODINGS, accepted_encodings
from app.rendering.file_versions import static_version
from app.rendering.scripts import file_of

KEPT_BYTES = 60_000_000
_join = OneAtATime()
_made = AnswersKept[bytes](KEPT_BYTES)


class StaticFiles(PageFiles):
    async def get_response(self, path: str, scope: Scope) -> Response:
        name, _, rest = path.partition("/")
        if not (EDITION.fullmatch(name) and rest.startswith(FOLDER)):
            return await super().get_response(path, scope)
        version = _version_of(rest)
        encoding = next(iter(accepted_encodings(Request(scope).headers, ENCODINGS)), "")
        asked = rest.removeprefix(FOLDER), version, encoding
        script = _made.get(asked) or await _join(_bundle_at, *asked)  # a thread costs more than what it finds
        if script is None:
            return Response(status_code=404)
        # A page from before an update goes on with what there is today.
        kind = "text/css" if rest.endswith(".css") else "text/javascript"
        headers = (KEEP if name == version else REVALIDATE) | {"Vary": "Accept-Encoding"}
        return Response(script, 200, headers | ({"Content-Encoding": encoding} if encoding else {}), kind)


async def join_ahead(entry: str) -> None:
    """Bundle and compress a page's script in advance, so that the first request for it does not wait. That
    takes seconds, so it goes module by module, and gives way to visitors."""
    async for name in giving_way(await _join(names_with_imports, [f"js/{entry}"])):
        await _join(_shorten, name)
    async for encoding in giving_way(ENCODINGS):
        await _join(_bundle_at, entry, static_version().name, encoding)


def _shorten(name: str) -> str:
    return module(name).function


def _version_of(path: str) -> str:
    """Return the version of a joined script. A custom lens lies outside static/ and changes on its own, so
    its version is in no address, and browsers ask for it again."""
    named = LENS.search(path)
    custom = lens_of(named[1]) if named else None
    return static_version().name + (f" {custom} {custom.stat().st_mtime_ns}" if custom else "")


def _bundle_at(path: str, edition: str, encoding: str) -> bytes | None:
    """Return the joined script or styles at that path in that encoding, or None if no page has them."""
    known = _made.get((path, edition, encoding))
    if known is None and (text := bundle_at(path, file_of)) is not None:
        known = ENCODINGS[encoding](text.encode()) if encoding else text.encode()
        _made.keep((path, edition, encoding), known, len(known))
    return known
