"""A database without a server."""

import pytest

from app.storage.sqlite import Sqlite
from app.teach.courses.course import add_course
from tests.teach.tables.rows import COURSE, OTHER


@pytest.fixture
async def db():
    """It has the courses `c` and `d`."""
    database = Sqlite(":memory:")
    await database.open()
    for course in (COURSE, OTHER):
        add_course(database, course)
    yield database
    await database.close()
