"""Renders a page from its template: its texts, its styles, its scripts, and the navigation that all have."""

from __future__ import annotations

from functools import cache, partial
from typing import TYPE_CHECKING

from fastapi import Request
from starlette.responses import Response

from app import __version__
from app.rendering.file_versions import static_version
from app.rendering.language import language
from app.rendering.navigation import navigation
from app.rendering.scripts import Scripts, modules_of
from app.resources import TEMPLATES
from app.texts import LANGS
from app.texts import catalogue as texts
from app.visitors import prefix, start_of_links

if TYPE_CHECKING:
    from fastapi.templating import Jinja2Templates
    from markupsafe import Markup


@cache
def _templates() -> Jinja2Templates:
    """Load the templates, with the first page that needs them. Where the program runs in a page itself, it
    writes no pages."""
    from fastapi.templating import Jinja2Templates

    return Jinja2Templates(directory=TEMPLATES)


def prepare_pages(sources: bool) -> None:
    """Load what pages need. That takes a third of a second, in which the first visitor's page would hold up
    all rooms."""
    import app.rendering.stills  # noqa: F401 (it takes long to load)

    static_version()
    modules_of("core-pages/home/main.js").addresses(sources)
    for lang in LANGS:
        texts(lang, "pages")
    _templates().env.get_template("home.html")


def render(
    request: Request,
    name: str,
    status: int = 200,
    *,
    later: tuple[str, ...] = (),
    modules: Scripts | None = None,
    **context: object,
) -> Response:
    """Render a template as a page. `later` names the files of texts, static/i18n/LANG/later, that only some
    pages need."""
    lang = language(request)
    base = prefix(request)
    files = f"{base}/static/{static_version().name}"
    context |= {"base": base, "files": files, "lang": lang}
    context |= {"html_lang": "zh-CN" if lang == "zh" else "en", "t": texts(lang, *later)}
    context |= navigation(request)
    context["in_both"] = _in_both
    context["later"] = " ".join(later)
    context["app_version"] = __version__
    context["site_name"] = request.app.state.settings.name
    context["start_of_links"] = start_of_links(request)
    sources = request.app.state.settings.sources
    context["styles"] = partial(_styles, files, sources)
    if modules:
        context["modules"] = modules.addresses(sources)
    headers = {"Cache-Control": "no-cache", "Content-Language": lang, "Vary": "Accept-Language"}
    return _templates().TemplateResponse(request, name, context, status, headers)


@cache
def _in_both(key: str) -> dict[str, str]:
    """Return a text of the site's menu in each language."""
    return {lang: texts(lang, "pages")[key] for lang in LANGS}


def _styles(files: str, sources: bool, *names: str) -> Markup:
    """Return the links to these files of static/css. A page gets the files joined into one, unless `sources`
    is set."""
    from markupsafe import Markup  # templates are read on a server alone

    paths = [f"css/{name}.css" for name in names] if sources else [f"bundles/{'+'.join(names)}.css"]
    return Markup("\n  ").join(
        Markup('<link rel="stylesheet" href="{}/{}">').format(files, path) for path in paths
    )


def error_page(request: Request, status: int, message: str) -> Response:
    return render(request, "error.html", status, code=status, message=message)
