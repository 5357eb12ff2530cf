"""The pages of practice as homework: to set it, to do it, and its results."""

from fastapi import APIRouter, Request, Response

from app.rendering.render import render
from app.rendering.scripts import modules_of
from app.teach.classes.session import Session
from app.teach.web.class_access import AClass, assists, has_course, renew_cookies, sends_scores
from app.visitors import public_address

pages = APIRouter(include_in_schema=False)


@pages.get("/assign")
async def assign_page(request: Request) -> Response:
    return render(
        request, "assign.html", later=("pages", "assign"), modules=modules_of("teach/assign/main.js")
    )


@pages.get("/class/{id}/homework")
async def practice_page(request: Request, session: AClass) -> Response:
    later = ("student", "join", "practice-question")
    return _page(request, session, "student", later, inCourse=bool(session.class_facts.course))


@pages.get("/class/{id}/lead/homework")
async def results_page(request: Request, session: AClass) -> Response:
    course, scores = await has_course(request, session), await sends_scores(request, session)
    about = {"course": course, "scores": scores, "assistant": await assists(request, session)}
    return _page(request, session, "lead", ("student", "class"), **about)


def _page(request: Request, session: Session, role: str, later: tuple[str, ...], **about: bool) -> Response:
    state = session.state
    join = public_address(request).partition("://")[2] + "/join"
    page = render(
        request, "assignment.html", later=("pages", "assign", *later), role=role,
        modules=modules_of(f"teach/assign/{role}-main.js"), title=session.class_facts.title,
        about={"id": session.id, "join": join, "hadClass": not state.is_only_homework} | about,
    )  # fmt: skip
    renew_cookies(request, page, session)
    return page
