"""Text that is pasted, too long, or typed with an input method."""

from playwright.sync_api import Locator, expect

from app.texts import full_catalogue
from tests.browser.sizes import PHONE
from tests.people.controls import show
from tests.people.held import on_room

TEXTS = full_catalogue("en")


def paste(field: Locator, text: str) -> None:
    field.page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    field.focus()
    field.page.evaluate("text => navigator.clipboard.writeText(text)", text)
    field.press("ControlOrMeta+V")


def test_the_shell_loses_no_input(open_page, make_room):
    page = open_page(make_room(services=["zookeeper"], nodes=3).driver, motion="reduce")
    show(page, "shell")
    field, printed = page.locator("#z-line"), page.locator(".z-screen")
    assert field.bounding_box()["width"] > 0.6 * printed.bounding_box()["width"]
    paste(field, f"create /a {'x' * 400}\r\n\r\ncreate /a/b\nstat /a\nquit")
    expect(printed).to_contain_text("dataLength = 400")
    expect(printed).to_contain_text("numChildren = 1")
    expect(page.locator(".z-closed")).to_have_text(TEXTS["zk.shell.closed"])
    paste(field, "connect\nls /a\n")
    expect(printed).to_contain_text("[b]")
    expect(page.locator(".z-closed")).to_have_count(0)
    too_long = "set /a " + "y" * 11_990
    paste(field, f"{too_long}\ndelete /a/b")
    expect(page.locator(".z-problem")).to_be_visible()
    expect(field).to_have_value(too_long)
    expect(printed).not_to_contain_text("delete")


def test_a_student_joins_and_asks_with_an_input_method(open_page, make_room):
    held = on_room(open_page, make_room())
    page = open_page("/join", PHONE, ready=False)
    expect(page.locator("#enter")).to_be_enabled()
    page.locator("#code").fill("".join(chr(ord(it) + 0xFEE0) for it in held.session.class_facts.code.lower()))
    page.locator("#name").fill("Ada")
    paste(page.locator("#name"), "x" * 22)
    expect(page.locator(".field-notice")).to_have_text(TEXTS["server.field.full"].format(most=24))
    expect(page.locator("#name")).to_have_value("Ada")
    page.locator("#enter").click()

    page.get_by_role("button", name=TEXTS["class.write"], exact=True).click()
    field = page.locator(".k-write textarea")
    field.fill("为什么")
    for key in ("Enter", "Escape"):  # in Safari's order
        field.dispatch_event("compositionend")
        field.dispatch_event("keydown", {"key": key, "keyCode": 229})
    page.keyboard.insert_text("长" * 300)
    expect(page.locator(".field-notice")).to_have_text(TEXTS["server.field.full"].format(most=300))
    page.keyboard.insert_text("要过半？")
    field.press("Enter")
    expect(held.lead.locator(".k-hands li")).to_contain_text("为什么要过半？")
