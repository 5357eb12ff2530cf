"""The pages of a teacher. They are shells that ask the API, because a private link's token is in the
fragment, which the server does not see."""

from typing import Annotated

from fastapi import APIRouter, Path, Request, Response

from app.rendering.render import render
from app.rendering.scripts import modules_of

pages = APIRouter(include_in_schema=False)


@pages.get("/teach")
async def teach_page(request: Request) -> Response:
    modules = modules_of("teach/courses/teach-main.js")
    return render(request, "teach.html", later=("pages", "teacher"), modules=modules)


@pages.get("/course/{id}/lead")
async def course_page(request: Request, id: Annotated[str, Path(pattern=r"^[\w-]{1,40}$")]) -> Response:
    later, modules = ("pages", "teacher", "teacher-course"), modules_of("teach/courses/lead-main.js")
    return render(request, "course.html", later=later, modules=modules, course=id)
