"""Whatever goes wrong becomes `{code, params, message}` for programs and a page for people."""

from http import HTTPStatus
from json import JSONDecodeError
from typing import Any

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from starlette.exceptions import HTTPException
from starlette.responses import JSONResponse, Response

from app.rendering.language import language
from app.rendering.render import error_page
from app.sim.errors import Refused
from app.sim.json_text import syntax_mistake
from app.storage.database import NotKept, Unavailable
from app.texts import Lang
from app.web.dependencies import in_body

REFRESH_SECONDS = 5
"""After which a browser asks again for a page that needs the database."""
STATUS = {
    "unknown-room": 404,
    "unknown-class": 404,
    "unknown-plan": 404,
    "unknown-course": 404,
    "unknown-assignment": 404,
    "unknown-student": 404,
    "teacher-link": 403,
    "course-link": 403,
    "course-staff": 403,
    "course-teacher": 403,
    "course-student": 403,
    "course-own-name": 403,
    "course-begun": 409,
    "course-weeks-begun": 409,
    "course-weeks-stale": 409,
    "course-not-open": 403,
    "unknown-week": 404,
    "unknown-column": 404,
    "too-many-courses": 503,
    "plan-no-part": 404,
    "plan-conflict": 409,
    "plan-notes-long": 409,
    "unknown-image": 404,
    "image-large": 413,
    "plan-images": 413,
    "images-full": 507,
    "class-seat-link": 403,
    "class-code": 404,
    "class-name-taken": 409,
    "course-number-taken": 409,
    "other-student": 409,
    "student-changed": 409,
    "other-teacher": 409,
    "class-lead": 403,
    "lesson-in-class": 403,
    "network-elsewhere": 403,
    "class-driver": 403,
    "too-many-codes": 429,
    "too-many-classes": 503,
    "unknown-branch": 404,
    "unknown-page": 404,
    "unknown-scenario": 404,
    "unknown-lesson": 404,
    "unknown-level": 404,
    "unknown-step": 404,
    "lessons-off": 503,
    "lessons-full": 503,
    "no-such-znode": 404,
    "history-trimmed": 410,
    "journal-forgotten": 410,
    "moment-discarded": 410,
    "lti-off": 404,
    "lti-closed": 404,
    "lti-away": 502,
    "bad-token": 401,
    "bad-origin": 403,
    "bad-host": 421,
    "bad-method": 405,
    "too-large": 413,
    "too-busy": 503,
    "too-fast": 429,
    "too-many-tokens": 429,
    "too-many-new-rooms": 429,
    "address-share": 429,
    "too-many-plans": 503,
    "too-many-rooms": 503,
    "server-full": 503,
    "not-kept": 503,
    "no-database": 503,
    "starting": 503,
    "zookeeper-off": 503,
    "zookeeper-rooms": 503,
    "zookeeper-no-port": 503,
    "failed": 500,
}


def body_of(refused: Refused, lang: Lang) -> dict[str, Any]:
    return {"code": refused.code, "params": refused.params, "message": refused.message(lang)}


def status_of(refused: Refused) -> int:
    """Return the HTTP status of a refusal: 422, unless the table knows better; 400 for a body that no parser
    should be given."""
    if any(reason.code == "too-deep" for reason in refused.reasons.values()):
        return 400
    return STATUS.get(refused.code, 422)


def response_of(refused: Refused, request: Request, status: int | None = None) -> Response:
    lang = language(request)
    status = status or status_of(refused)
    if not request.scope["path"].startswith(("/api/", "/i18n/")) and "text/html" in request.headers.get(
        "accept", ""
    ):
        return error_page(request, status, refused.message(lang))
    headers: dict[str, str] = {"Content-Language": lang}
    if status == 401:
        headers["WWW-Authenticate"] = "Bearer"
    return JSONResponse(body_of(refused, lang), status, headers)


def install(app: FastAPI) -> None:
    @app.exception_handler(Refused)
    async def refused(request: Request, error: Refused) -> Response:
        return response_of(error, request)

    @app.exception_handler(NotKept)
    async def not_kept(request: Request, _: NotKept) -> Response:
        return response_of(Refused("not-kept"), request)

    @app.exception_handler(Unavailable)
    async def no_database(request: Request, _: Unavailable) -> Response:
        response = response_of(Refused("no-database"), request)
        if request.method == "GET":
            response.headers["Refresh"] = str(REFRESH_SECONDS)
        return response

    @app.exception_handler(RequestValidationError)
    async def invalid(request: Request, error: RequestValidationError) -> Response:
        if isinstance(error.__cause__, JSONDecodeError):
            return response_of(in_body(syntax_mistake(error.__cause__)), request)
        first = error.errors()[0]
        where = ".".join(str(part) for part in first["loc"])
        return response_of(
            Refused("bad-request", where=where, detail=first["msg"].removeprefix("Value error, ")), request
        )

    @app.exception_handler(HTTPException)
    async def http(request: Request, error: HTTPException) -> Response:
        if error.status_code == HTTPStatus.NOT_FOUND:
            return response_of(Refused("unknown-page", path=request.scope["path"][:80]), request)
        if error.status_code == HTTPStatus.METHOD_NOT_ALLOWED:
            return response_of(Refused("bad-method", method=request.method), request)
        if error.status_code == HTTPStatus.BAD_REQUEST:
            return response_of(Refused("bad-request", where="body", detail=str(error.detail)), request, 400)
        return response_of(Refused("http", status=error.status_code), request, error.status_code)

    @app.exception_handler(Exception)
    async def failed(request: Request, error: Exception) -> Response:
        return response_of(Refused("failed"), request)
