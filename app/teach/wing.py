"""What classes add to the core."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import AbstractAsyncContextManager
from typing import TYPE_CHECKING

from app.server.wings import Command, Wing

if TYPE_CHECKING:
    from fastapi import APIRouter
    from starlette.routing import WebSocketRoute

    from app.server.services import Services
    from app.settings import Settings


class Teach(Wing):
    needs_server = True
    commands = {
        "exam": Command(
            "app.teach.exams.cli", "write variants of an exam and their key, for paper, Moodle or Canvas"
        ),
        "tidy": Command("app.teach.cli", "list what is stored and unused, or delete it; a server may run"),
        "teacher-link": Command("app.teach.courses.cli", "replace a teacher's private link that is lost"),
    }

    def check(self, settings: Settings) -> None:
        from app.teach.services import check_platforms

        check_platforms(settings)

    def install(self, services: Services) -> None:
        from app.teach.services import install_classes
        from app.teach.web.lesson_keys import refuse_students_ahead

        install_classes(services)
        services.own_lesson_checks.append(refuse_students_ahead)

    def running(self, services: Services) -> AbstractAsyncContextManager[None]:
        from app.teach.services import running_classes

        return running_classes(services)

    def routers(self) -> Iterable[APIRouter]:
        from app.teach.web.routers import ROUTERS

        return ROUTERS

    def sockets(self, services: Services) -> Iterable[WebSocketRoute]:
        from starlette.routing import WebSocketRoute

        from app.teach.web.class_socket import ClassSocket

        return (WebSocketRoute("/ws/classes/{id}", ClassSocket(services.hub, services.classes)),)


WING = Teach()
