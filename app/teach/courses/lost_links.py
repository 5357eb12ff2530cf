"""What `quorumscope teacher-link` does in the database, and what it prints."""

import json
from datetime import datetime

from app.storage.database import Database, keep
from app.teach.classes.session import wall_milliseconds
from app.teach.courses.course import new_token
from app.teach.courses.teachers import add_item, add_teacher, replace_token, teachers_of


async def list_codes(db: Database) -> str:
    """Return a line for each course, and for each class outside a course, the latest last."""
    courses = await db.read("SELECT code, ends, title FROM course ORDER BY ends")
    classes = await db.read("SELECT code, opened, title FROM class WHERE course = '' ORDER BY opened")
    lines = [f"{code:<9}course, until {_day(ends)}  {title}" for code, ends, title in courses]
    lines += [f"{code:<9}class on      {_day(at)}  {_title(title)}" for code, at, title in classes]
    return "\n".join(lines) or "This database has no course and no class."


def _day(milliseconds: int) -> str:
    return datetime.fromtimestamp(milliseconds / 1000).date().isoformat()


def _title(by_language: str) -> str:
    """Return one of a class's titles, without characters that would control the terminal."""
    return "".join(filter(str.isprintable, next(iter(json.loads(by_language).values()), "")))


async def new_link(db: Database, code: str) -> str:
    """Replace the link of the teacher who has this course or class. A class with no teacher's link, or with
    several, gets one of its own. Raises LookupError if nothing has that code or id."""
    token, teachers = new_token(), await teachers_of(db, code)
    if len(teachers) == 1:
        replace_token(db, teachers[0], token)
        news = "The old link has ended. Put the server's address before the new one:"
    elif found := await db.read("SELECT id FROM class WHERE id = ? OR code = ?", code.lower(), code.upper()):
        add_item(db, add_teacher(db, token, wall_milliseconds()).id, "class", found[0][0])
        news = "Put the server's address before this new link to the class:"
    else:
        raise LookupError(f"No course or class has the code {code}.")
    await keep(db, db.last_write)
    return f"{news}\n/teach#key={token}"
