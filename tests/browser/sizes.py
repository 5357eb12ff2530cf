"""The windows in which pages are tested: what a browser's own bars leave of each screen, in CSS pixels."""

from playwright.sync_api import ViewportSize

Size = tuple[int, int]

PHONE, SMALL_PHONE, SIDEWAYS = (390, 664), (360, 640), (750, 340)
PHONES = (PHONE, SMALL_PHONE, SIDEWAYS)
LAPTOP = (1366, 640)
WIDE = (1440, 900)
PROJECTOR = (1024, 768)


def viewport(size: Size) -> ViewportSize:
    return {"width": size[0], "height": size[1]}
