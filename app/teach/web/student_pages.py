"""A student's page of a course, and the way to it from a code."""

from typing import Annotated

from fastapi import APIRouter, Request, Response
from pydantic import Field

from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.sim.errors import Refused
from app.teach.web.course_access import ACourse
from app.teach.web.course_joining import course_by_code, open_class_of, student_address
from app.web.dependencies import Strict

pages = APIRouter(include_in_schema=False)
router = APIRouter(prefix="/api", tags=["courses"])


class CourseCode(Strict):
    code: Annotated[str, Field(max_length=20)]


@pages.get("/course/{id}")
async def course_page(request: Request, course: ACourse) -> Response:
    """Show the same to everybody: a browser that follows a link from another site sends no cookies yet."""
    later = ("pages", "mycourse", "progress", "assign", "student", "join", "practice-question")
    return render(
        request, "course-student.html", later=later, modules=modules_of("teach/student/main.js"),
        id=course.id, title=course.title,
    )  # fmt: skip


@router.post("/join/course")
async def find_course_page(asked: CourseCode, request: Request) -> dict[str, str]:
    """Give the `url` of the page of the course that has this code, without joining it. That page asks a
    newcomer for a name, and leads on to the class that is being held."""
    course = await course_by_code(request, asked.code)
    if course is None:
        raise Refused("unknown-course")
    return {"url": student_address(request, course.id, await open_class_of(request, course))}
