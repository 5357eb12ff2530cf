"""Takes the progress in both games from one browser to another. `home` is the address of a static site."""

from app.texts import catalogue
from tests.learn.invent.test_guide import WINNING
from tests.people.build_it import begin, choose
from tests.people.shop import make, rest
from tests.simulated.expect import expect

AT_RULE_7 = f'[data-turn="{WINNING[-1]}"]'


WON_PICTURE = '[data-round=shop-close].done .r-picture[href*="moves=crash+n1%2Ccrash+n2"]'


def contents(page, home=""):
    page.goto(f"{home}/lessons")
    page.wait_for_selector("#export:enabled")


def load(page, file):
    page.locator("#import").set_input_files(
        {"name": "a.json", "mimeType": "application/json", "buffer": file}
    )


def play_both_games(page, home=""):
    """From the front page: win the first round of *Break it*, and play *Build it* up to its last rule."""
    for move in ("crash n1", "crash n2"):
        make(page, move)
        rest(page)
    page.goto(home + "/")
    expect(page.locator(".h-returning a[href$='/lessons/break-it']")).to_be_visible()
    page.goto(f"{home}/lessons/build-it")
    begin(page)
    for turn in WINNING[:-1]:
        choose(page, turn)


def expect_both_games(page, home=""):
    expect(page.locator("main .primary")).to_have_attribute("aria-describedby", "build-title")
    expect(page.locator("#build .le-go")).to_have_text(catalogue("en", "paths")["paths.continue"])
    page.goto(f"{home}/lessons/break-it")
    expect(page.locator(WON_PICTURE)).to_be_visible()
    page.goto(home + "/")
    page.locator(".h-returning a[href$='/lessons/build-it']").click()
    expect(page.locator(AT_RULE_7)).to_be_visible()
