"""After 2PC has blocked, the forward button offers a retry and a comparison."""

from app.texts import catalogue
from tests.browser.sizes import LAPTOP
from tests.people.hands import STEP_PACE, Hands
from tests.simulated.expect import expect


def enter(open_page, service):
    hands = Hands(open_page(f"/live?show={service}", LAPTOP, script=STEP_PACE, motion="reduce"))
    hands.start_over()
    return hands


def follow(hands, *buttons):
    """Press each of these, and return the last one's story."""
    for name in buttons:
        hands.page.locator(f'.invitation[data-action$=".{name}"][aria-disabled="false"]').wait_for(
            state="attached"
        )
        before = hands.caption.text_content()
        hands.press(name)
        expect(hands.caption).not_to_have_text(before)
        hands.begun()
        said = hands.story()
    return said


def test_the_retry_is_offered_and_commits_the_transfer(open_page):
    said = follow(enter(open_page, "2pc"), "crash-after-votes", "restart", "retry")
    assert said[-1].endswith(catalogue("en", "conclusions")["conclusion.commit.committed"].split(". ")[-1])


def test_compare_blocks_2pc_again_beside_3pc(open_page):
    hands = enter(open_page, "2pc")
    follow(hands, "crash-after-votes")
    hands.page.locator(".forward-button", has_text="Compare with 3PC").click()
    expect(hands.page.locator(".stage-box")).to_have_count(2)
    hands.begun()
    hands.page.keyboard.press(">")
    expect(hands.page.locator(".node.crashed")).to_have_count(2)
