"""Makes a level's move as a learner does."""

from app.learn.levels.shelf import level_named
from tests.browser.sizes import PHONE
from tests.simulated.expect import expect


def press_move(page, move):
    """Press its button. For a node's move, or a message without a place in the ring, open the menu first."""
    table = page.locator(".lv-table")
    table.locator(".node").first.wait_for()
    button = table.locator(f'[data-move="{move}"]')
    if not button.count():
        opener = ".lv-more" if " -> " in move else f"[data-node={move.split()[1]}] :is(.body, .focus-ring)"
        table.locator(opener).first.click(force=True)
    button.click()


def play_moves(page, moves):
    for move in moves:
        press_move(page, move)
        expect(page.locator(".lv-table")).to_have_attribute("aria-busy", "false")


def judged(open_page, name, size=PHONE, motion="reduce"):
    """Open a level and give the right verdict, after which its moves can be made."""
    page = open_page(f"/practice/rules/{name}", size, ready=False, motion=motion)
    page.locator(f"[data-verdict={level_named(name).about.verdict}]").click()
    return page
