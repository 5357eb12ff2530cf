"""Makes a level's move as a learner does."""


def press_move(page, move):
    """Press its button. For a node's move, or a message without a place in the ring, open the menu first."""
    table = page.locator(".lv-table")
    table.locator(".node").first.wait_for()
    button = table.locator(f'[data-move="{move}"]')
    if not button.count():
        opener = ".lv-more" if " -> " in move else f"[data-node={move.split()[1]}] :is(.body, .focus-ring)"
        table.locator(opener).first.click(force=True)
    button.click()
