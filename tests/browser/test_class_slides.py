"""A skipped slide is the teacher's note, and students find the others after the class."""

from playwright.sync_api import expect

from app.teach.classes.plan import ready_plans
from tests.browser.test_class_tabs import button
from tests.people.held import on_plan


def slide(text, **more):
    return {"kind": "slide", "minutes": 1, "text": {"en": text}} | more


def test_the_evenings_corrections_are_skipped_at_first():
    for name in ("20-zookeeper-theory", "21-zookeeper-practice"):
        slides = [it for it in ready_plans()[name].parts if "✗" in getattr(it, "text", {}).get("en", "")]
        assert slides
        assert all(it.hidden for it in slides)


def test_only_the_teacher_reads_a_skipped_slide_and_students_find_the_others(open_page, served):
    parts = (
        slide("# First"),
        slide("> ✗ Half is **enough**", hidden=True),
        slide("# Second"),
        slide("# Never"),
    )
    held = on_plan(open_page, served, *parts)
    lead, ada = held.lead, held.phone("Ada")
    held.begin()
    expect(lead.get_by_role("note")).to_contain_text("✗ Half is enough")
    assert not ada.request.get(f"{served.address}/api/classes/{held.id}/mine").json()["slides"]
    lead.keyboard.press("PageDown")
    expect(ada.locator(".k-slide-text")).to_have_text("Second")
    expect(lead.get_by_role("note")).to_have_count(0)
    button(lead, "class.end").click()
    lead.get_by_role("button", name="Yes", exact=True).click()
    ada.get_by_role("heading", name="Slides").click()
    expect(ada.locator(".s-slides > li")).to_have_text(["First", "Second"])
    expect(ada.locator(".s-slides > li").first).to_be_visible()
