"""The claims of *Show me…*: how they are written, how they play, and what follows a touch."""

import re

import pytest

from app.learn.lessons.shelf import Shelf
from app.rendering.navigation import TABS
from app.sim.expectations import end_of, run_scenario
from app.sim.scenario import SHOW_ME, catalogue
from app.sim.show_me import Claim, claims
from app.sim.timeline import Timeline
from app.texts import LANGS
from tests.judge.films.films import Camera, faults_in, has_ring
from tests.rooms.people import make_room
from tests.sweeping import sampled
from tests.visitors.claims import LONGEST_SECONDS, play_to_the_end, sentences_of, visitor_of
from tests.visitors.visitors import Browser, Visitor, browsing

CLAIMS = list(claims().values())


def plain(text: str) -> str:
    """A caption has spaces and joiners that keep words together."""
    return re.sub(r"[\s\u2060]", "", text)


def test_every_tab_lists_claims_whose_lessons_exist() -> None:
    assert set(claims()) == {it.name for it in catalogue() if it.folder == SHOW_ME}
    assert {it.tab for it in CLAIMS} == {tab.label.lower() for tab in TABS}
    assert {it.lesson for it in CLAIMS} <= set(Shelf().folders())


def test_each_has_few_short_sentences_that_point_at_something() -> None:
    for claim in CLAIMS:
        config = claim.scenario.config
        told = [step for step in config.script if step.say]
        assert config.interruptible, claim.name
        assert 3 <= len(told) <= 8, claim.name
        assert all(step.point is not None for step in told), claim.name
        assert max(map(len, sentences_of(claim))) <= 85, claim.name
        assert max(map(len, sentences_of(claim, "zh"))) <= 50, claim.name


def test_each_says_all_and_proves_its_last_sentence() -> None:
    """An expectation without a time is judged at the end, which is the last sentence's millisecond."""
    for claim in CLAIMS:
        config = claim.scenario.config
        run = run_scenario(config)
        said = [event.time for event in run.events if event.kind == "say"]
        assert len(said) == len(sentences_of(claim)), claim.name
        assert end_of(config) - said[-1] <= 1000, claim.name
        assert any(it.that and it.at is None for it in config.expect), claim.name
        assert not run.failed, claim.name


def test_the_claims_about_the_variant_of_3pc_name_it() -> None:
    variants = [it for it in CLAIMS if "missingAck" in it.scenario.config.model_dump_json()]
    assert len(variants) == 2
    for claim in variants:
        assert all(any("missingAck = abort" in it for it in sentences_of(claim, lang)) for lang in LANGS)


def test_a_command_from_outside_ends_the_script() -> None:
    config = claims()["zab-cold-start"].scenario.config
    line = Timeline(config)
    line.advance(100_000)
    touched = line.head
    line.execute("crash n1")
    line.advance(2 * end_of(config))
    assert [it.kind for it in line.events(touched + 1, line.head) if it.kind in ("say", "restart")] == []


@pytest.mark.parametrize("claim", sampled(CLAIMS, [*filter(has_ring, CLAIMS)]), ids=lambda it: it.name)
@pytest.mark.parametrize("lang", sampled(LANGS, 1))
def test_it_says_only_its_sentences_in_time_and_its_frames_agree(
    claim: Claim, lang: str, browser: Browser
) -> None:
    """The page's clock is simulated, so the time does not depend on the machine."""
    visitor = visitor_of(claim, browser, lang)
    camera = Camera(browser)
    assert play_to_the_end(visitor) < LONGEST_SECONDS
    assert list(map(plain, visitor.said)) == list(map(plain, sentences_of(claim, lang)))
    if has_ring(claim):
        [film] = camera.take(claim.name)
        assert not faults_in([film])


def at_sentence(claim: Claim, browser: Browser, number: int) -> Visitor:
    visitor = visitor_of(claim, browser)
    assert visitor.look_until(lambda: visitor.page.step == [number, len(sentences_of(claim))], 60)
    visitor.look_for(2.5)
    return visitor


def test_the_last_sentence_stays_with_its_picture(browser: Browser) -> None:
    """The livelock would end by itself if time went on."""
    claim = claims()["paxos-livelock"]
    visitor = at_sentence(claim, browser, len(sentences_of(claim)))
    before = visitor.page.caption, visitor.page.time
    visitor.look_for(15)
    assert (visitor.page.caption, visitor.page.time) == before


@pytest.mark.parametrize(
    "claim",
    sampled(CLAIMS, [claims()["2pc-single-point"], claims()["zab-cold-start"]]),
    ids=lambda it: it.name,
)
def test_a_touch_ends_its_sentences_and_undo_brings_them_back(claim: Claim, browser: Browser) -> None:
    visitor = at_sentence(claim, browser, 2)
    written = list(map(plain, sentences_of(claim)))
    visitor.look(control=("node.click", "n2"))
    visitor.look_for(0.5)
    visitor.said = []
    visitor.look_for(30)
    assert visitor.given
    assert visitor.said
    assert not set(map(plain, visitor.said)) & set(written), visitor.said
    visitor.look(control=("hands.undo", None))
    visitor.look_for(1)
    visitor.look(control=("time.go", None))
    assert visitor.look_until(lambda: plain(visitor.page.caption) == written[-1], 50), visitor.said


@pytest.mark.parametrize("seconds", [1, 20])
@pytest.mark.parametrize(("control", "first"), sampled([("branch.startOver", 1), ("hands.undo", 2)], 1))
def test_a_slow_page_skips_no_sentence(control: str, first: int, seconds: int, browser: Browser) -> None:
    """The room runs on until the page holds its clock. In 20 seconds it has passed the last sentence."""
    claim = claims()["2pc-blocking"]
    visitor = at_sentence(claim, browser, 2)
    browser.draw(ask="asQuietRoom")
    visitor.look(control=("node.click", "n2"))
    visitor.look_for(1)
    visitor.look(control=(control, None))
    visitor.look_for(0.2)
    visitor.room.tick(seconds)
    assert visitor.look_until(lambda: visitor.page.step is not None, 1)
    visitor.said = [visitor.page.caption]
    assert visitor.look_until(lambda: visitor.page.is_over, LONGEST_SECONDS)
    assert list(map(plain, visitor.said)) == list(map(plain, sentences_of(claim)[first - 1 :]))


def test_a_follower_reads_each_sentence_from_the_start_of_its_step(browser: Browser) -> None:
    claim = claims()["2pc-blocking"]
    driver, read = visitor_of(claim, browser), set()
    with browsing() as other:
        follower = Visitor(driver.room, other, "2pc", drives=False)
        while not driver.page.is_over:
            driver.look()
            follower.look()
            if follower.page.step:
                read.add((follower.page.step[0], plain(follower.page.caption)))
    assert read == set(enumerate(map(plain, sentences_of(claim)), 1))


def test_a_page_that_comes_after_the_last_sentence_does_not_tell_the_claim_again(browser: Browser) -> None:
    """This claim is so short that its room would pass for a scenario that has just begun."""
    claim = claims()["2pc-blocking"]
    room = make_room(claim.scenario.config)
    room.tree.current.timeline.advance(end_of(claim.scenario.config))
    visitor = Visitor(room, browser, "2pc")
    visitor.look_for(10)
    assert visitor.said
    assert plain(sentences_of(claim)[0]) not in map(plain, visitor.said)


def test_a_latecomer_sees_that_a_claim_has_been_changed(browser: Browser) -> None:
    """Its page says what the crash has led to, and does not introduce a script that has ended."""
    claim = claims()["2pc-blocking"]
    room = make_room(claim.scenario.config)
    room.tree.current.timeline.advance(51_000)
    room.command("crash n2", None)
    room.tree.current.playing = False
    late = Visitor(room, browser, "2pc", drives=False)
    late.look_for(3)
    assert plain(late.said[0]).startswith(plain("n1 is waiting for n2"))
