"""Slides: their text stays text, and their images live as long as their plan."""

from __future__ import annotations

import hashlib
import io
from typing import Any

import httpx
import pytest
from PIL import Image

from app.sim.errors import Refused
from app.teach.classes import images
from app.teach.classes.slides import parse_markdown
from tests.serving import Served, serving
from tests.sweeping import for_each
from tests.teach.classes.held import Browser
from tests.teach.classes.images import as_body, picture
from tests.teach.classes.test_plan import a_plan


def slide(**fields: Any) -> dict[str, Any]:
    return {"kind": "slide", "minutes": 1} | fields


def element(tag: str, *children: Any, **more: Any) -> dict[str, Any]:
    return {"tag": tag, "children": list(children)} | more


class StoredPlan:
    def __init__(self, served: Served, *parts: dict[str, Any]) -> None:
        self.http = served.http
        key = self.http.post("/api/plans", json={"plan": a_plan(*parts)}).json()["key"]
        self.headers = {"Authorization": f"Bearer {key}"}

    def upload(self, data: bytes) -> httpx.Response:
        return self.http.post("/api/plan/images", json=as_body(data), headers=self.headers)

    def change(self, *parts: dict[str, Any]) -> httpx.Response:
        return self.http.post("/api/plan", json={"plan": a_plan(*parts)}, headers=self.headers)

    def add_slide(self, data: bytes) -> str:
        id: str = self.upload(data).json()["id"]
        assert self.change(slide(image=id)).json() == {"lacks": ""}
        return id

    def delete(self) -> None:
        assert self.http.delete("/api/plan", headers=self.headers).status_code == 204


def is_stored(served: Served, id: str) -> bool:
    return served.http.get(f"/api/images/{id}").status_code == 200


@for_each(
    ("text", "tree"),
    [
        ("# A *b*", [element("h1", "A ", element("em", "b"))]),
        ("3. a", [element("ol", element("li", "a"), start=3)]),
        ("```go\nif a < b {\n```", [element("pre", "if a < b {")]),
        ("<script>alert(1)</script>", [element("p", "<script>alert(1)</script>")]),
        ("[a](https://a.test)", [element("p", element("a", "a", href="https://a.test"))]),
        ("[a](javascript:b)", [element("p", "[a](javascript:b)")]),
        ("[a](/api/plan)", [element("p", "a")]),
        ("![a](https://a.test)", [element("p", "!", element("a", "a", href="https://a.test"))]),
    ],
)
def test_markdown_becomes_harmless_elements(text: str, tree: list[Any]) -> None:
    assert parse_markdown(text) == tree


@for_each(
    "text",
    ["*" * 1999 + "a" + "*" * 1999, "> " * 1999 + "a", "[" * 3999 + "a", "*a **b " * 280 + "c** d* " * 280],
)
def test_deeply_nested_markdown_is_flattened(text: str) -> None:
    assert str(parse_markdown(text)).count("{") < 100


@for_each("kind", ["PNG", "JPEG", "WEBP"])
def test_an_image_is_served_as_what_it_is(served: Served, kind: str) -> None:
    data = picture("blue", kind)
    id = StoredPlan(served).add_slide(data)
    answer = served.http.get(f"/api/images/{id}")
    assert (id, answer.content) == (hashlib.sha256(data).hexdigest(), data)
    assert answer.headers["content-type"] == f"image/{kind.lower()}"
    assert answer.headers["x-content-type-options"] == "nosniff"


@for_each(
    ("data", "code"),
    [
        (b'<svg xmlns="http://www.w3.org/2000/svg"/>', "image-type"),
        (b"%PDF-1.7", "image-type"),
        (b"", "image-type"),
        (picture().ljust(images.MAX_IMAGE_BYTES + 1), "image-large"),
    ],
)
def test_only_small_raster_images_are_taken(served: Served, data: bytes, code: str) -> None:
    assert StoredPlan(served).upload(data).json()["code"] == code
    assert not is_stored(served, hashlib.sha256(data).hexdigest())


@for_each(
    ("kind", "options"),
    [("PNG", {}), ("JPEG", {}), ("JPEG", {"progressive": True}), ("WEBP", {}), ("WEBP", {"lossless": True})],
)
def test_an_image_that_is_cut_off_is_refused(served: Served, kind: str, options: dict[str, Any]) -> None:
    file = io.BytesIO()
    thumbnail = b"Exif\0\0" + picture(kind="JPEG")  # it has an end marker of its own
    Image.effect_noise((24, 24), 50).save(file, kind, exif=thumbnail, **options)
    data = file.getvalue()
    assert images.media_type_of(data + b"what a camera appends") == f"image/{kind.lower()}"
    for length in range(16, len(data)):
        with pytest.raises(Refused, match="incomplete"):
            images.media_type_of(data[:length])
    assert StoredPlan(served).upload(data[: len(data) // 2]).json()["code"] == "image-damaged"


def test_a_png_with_changed_pixels_is_refused() -> None:
    data = bytearray(picture())
    data[data.index(b"IDAT") + 6] ^= 1
    with pytest.raises(Refused, match="damaged"):
        images.media_type_of(bytes(data))


def test_an_image_needs_the_key_of_a_plan(served: Served) -> None:
    wrong = {"Authorization": "Bearer x"}
    assert served.http.post("/api/plan/images", json=as_body(picture()), headers=wrong).status_code == 404


def test_a_plan_and_the_server_have_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(images, "MAX_PLAN_BYTES", 700_000)
    red, green, blue = (picture(colour).ljust(400_000) for colour in ("red", "green", "blue"))
    with serving(max_image_megabytes=1, live=False) as served:
        first, second = StoredPlan(served), StoredPlan(served)
        one, other = first.add_slide(red), second.add_slide(green)
        assert first.upload(red).status_code == 201, "the same image counts once"
        assert first.upload(blue).json()["code"] == "plan-images"
        assert first.change(slide(image=one), slide(image=other)).json()["code"] == "plan-images"
        assert StoredPlan(served).upload(blue).json()["code"] == "images-full"
        first.delete()
        assert StoredPlan(served).upload(blue).status_code == 201


def test_an_image_goes_with_its_last_slide_or_plan(served: Served) -> None:
    plan = StoredPlan(served)
    replaced, id = plan.add_slide(picture("olive")), plan.add_slide(picture("teal"))
    assert not is_stored(served, replaced)
    copy = StoredPlan(served, slide(image=id))
    plan.delete()
    assert is_stored(served, id)
    copy.delete()
    assert not is_stored(served, id)
    assert StoredPlan(served).change(slide(image=id)).json()["lacks"].startswith("Part 1: This image is not")
    assert (
        "This image is not" in Browser(served).post("classes", 422, plan=a_plan(slide(image=id)))["message"]
    )


def test_a_class_keeps_its_images_until_it_ends(served: Served) -> None:
    plan, lead = StoredPlan(served), Browser(served)
    id = plan.add_slide(picture("navy"))
    made = lead.post("classes", plan=a_plan(slide(image=id)))
    plan.delete()
    assert is_stored(served, id)
    with lead.talk(made["id"], "lead") as desk:
        desk.does("end")
    assert not is_stored(served, id)


def test_an_empty_slide_and_too_many_parts_are_refused(served: Served) -> None:
    lead = Browser(served)
    empty = lead.post("classes", 422, plan=a_plan(slide(text={"en": " "})))
    assert empty["message"] == "Part 1: A slide needs text or an image."
    assert (
        lead.post("plans", 422, plan=a_plan(*[slide()] * 201))["message"]
        == "A plan can have at most 200 parts."
    )


def test_pages_get_only_the_current_slide_and_a_hidden_cluster_waits(served: Served) -> None:
    lead, ada = Browser(served), Browser(served)
    running = {"kind": "scenario", "minutes": 5, "toml": 'protocol = "raft"'}
    parts = [running, slide(text={"en": "One"}), slide(text={"en": "Two"}, cluster=True)]
    made = lead.post("classes", plan=a_plan(*parts, {"kind": "break", "minutes": 10}))
    session = served.classes.get(made["id"])
    ada.post("join", code=made["code"])
    lead.jump(session.id, 0)
    assert session.room
    assert session.room.tree.current.playing
    lead.jump(session.id, 1)
    assert not session.room.tree.current.playing
    with ada.talk(session.id, "student") as page:
        assert page.hear("slide")["text"] == {"en": [element("p", "One")]}
        assert page.hear("class")["cluster"] is False
        lead.jump(session.id, 2)
        assert page.hear("slide")["part"] == 2
        page.until("class", cluster=True)
        lead.jump(session.id, 3)
        assert page.until("class", cluster=False)["plan"]["kind"] == "break"
    assert "One" not in served.http.get(f"/embed/classes/{session.id}").text
