"""What Python's JSON parser accepts and no answer can contain is refused with its place, on every route."""

from tests.serving import Served
from tests.sweeping import for_each

MISTAKES = ["NaN", "-Infinity", "1e999", '"\\udce9"']


@for_each("value", MISTAKES)
def test_a_body_names_the_place(served: Served, value: str) -> None:
    for path in ("/api/plans", "/api/rooms", "/api/quorum/find", "/api/join"):
        body = f'{{"a":\n{value}}}'
        answer = served.http.post(path, content=body, headers={"Content-Type": "application/json"})
        assert (answer.status_code, answer.json()["code"]) == (422, "bad-request")
        assert "line 2, column" in answer.json()["message"]


@for_each("value", MISTAKES)
def test_a_file_names_the_place(served: Served, value: str) -> None:
    text = f'{{"version":\n{value}}}'
    plan = served.http.post("/api/plans/syntax", content=text, headers={"Content-Type": "text/plain"})
    assert plan.json()["message"].startswith("Line 2, column")
    course = served.http.post("/api/course-files/outline", json={"file": text})
    assert "Line 2, column" in course.json()["message"]
