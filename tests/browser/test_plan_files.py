"""Files of plans and images with ordinary mistakes, as the pages tell them."""

import io
import json
from base64 import b64encode

import pytest
from PIL import Image
from playwright.sync_api import expect

from tests.browser.test_evening import drop, editor_of
from tests.teach.classes.images import picture

ID = "0" * 64
SLIDE = {"kind": "slide", "minutes": 1, "text": {"en": "a"}}
PLAN = {"version": 1, "title": {"zh": "选举"}, "parts": [SLIDE, SLIDE | {"image": ID}]}


def plan_file(image):
    return json.dumps(PLAN | {"images": {ID: b64encode(image).decode()}}, indent=2, ensure_ascii=False)


def test_a_plan_with_a_mistake_is_refused_with_its_cause(browser, served):
    """It has a page of its own, because Chromium logs each refusal."""
    large = picture().ljust(450_000)
    whole = plan_file(large)
    with browser.new_context(locale="en-GB") as context:
        page = context.new_page()
        page.goto(f"{served.address}/plans")

        def pick(text):
            data = text.replace("\n", "\r\n").encode("utf-16")
            page.locator("#file:enabled").set_input_files({"name": "a.json", "mimeType": "", "buffer": data})

        for text, said in (
            (whole.replace('"选举"', '"选举",'), "Line 4, column 15: JSON does not allow a comma"),
            (whole.replace('"version": 1', '"title": {}'), "Line 3, column 3: “title” is given twice"),
            (whole.replace('"version": 1', '"version": NaN'), "Line 2, column 14: JSON does not allow NaN"),
            (whole[:-9_000] + "\\q" + whole[-9_000:], "a backslash in JSON must be doubled"),
            (whole[:-9_000], "ends too early"),
            (whole.replace('"a"', f'"{"a" * 4_001}"', 1), "Part 1: “text.en” has 4001 characters"),
            (plan_file(picture()[:-20]), "Part 2: This image is incomplete"),
            ("", "The file is empty."),
        ):
            pick(text)
            expect(page.locator("#problem")).to_contain_text(said)
        # With these, the file is larger than a request may be.
        unused = "".join(f'"{n}": "{b64encode(large).decode()}",' for n in range(4))
        pick(whole.replace('"images": {', '"images": {' + unused))
        expect(page.locator(".fs-card img")).to_have_js_property("naturalWidth", 16)


LENIENT = """{
  const decode = createImageBitmap;
  window.createImageBitmap = file => decode(file).catch(() => decode(new ImageData(8, 8)));
}"""
"""WebKit decodes what there is of an image. Chromium refuses it."""


@pytest.mark.slow
def test_an_image_that_is_cut_off_is_no_slide(open_page, served):
    page = editor_of(open_page, served, SLIDE)
    drop(page, **{"notes.png": ("image/png", b"%PDF-1.7")})
    expect(page.locator(".pl-problem")).to_contain_text("is not really an image file")
    page.evaluate(f"() => {LENIENT}")
    for count, kind in enumerate(("PNG", "JPEG", "WEBP", "GIF", "BMP"), 1):
        file = io.BytesIO()
        Image.effect_noise((40, 30), 50).save(file, kind, exif=b"Exif\0\0" + picture(kind="JPEG"))
        drop(page, **{kind: ("image/png", file.getvalue()[:-100])})
        expect(page.locator(".pl-problem")).to_contain_text(f"{kind} is incomplete")
        drop(page, **{kind: ("image/png", file.getvalue())})  # its content counts, not its name
        expect(page.locator(".fs-card img")).to_have_count(count)
