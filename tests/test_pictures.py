"""Pictures of runs are drawn without a browser, and every reader of SVG shows them alike."""

import json
import re
import subprocess
from functools import partial
from io import BytesIO
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import fromstring

import pytest
import resvg_py
from PIL import Image, ImageSequence

import quorumscope
from app.__main__ import main
from app.learn.web.stills import Lessons, StillAddress, draw_picture
from app.pictures.painted import _look_for_chinese_font, png
from app.pictures.picture import Moment, Size, Word, _balance_lines, drawing, picture, reel
from app.pictures.player import stretch
from app.pictures.styles import CHINESE_FONTS, FONTS, resolve_variables
from app.sim.config import ClusterConfig
from app.sim.previews import preview, scenario_run
from app.sim.timeline import Timeline
from app.sim.trace import encode
from app.texts import catalogue
from protocols.registry import PROTOCOLS
from tests.sweeping import sampled

pytestmark = pytest.mark.ci

SVG = "{http://www.w3.org/2000/svg}"
SKINS = ("#f6cfae", "#c68e63", "#a8734f", "#efc39c")
CRASHED = "stage.status.crashed"
KEY = re.compile(r"\b(?:role|message|note|stage|situation|rule|panels)\.[a-z]")


def moment(run: bytes, service: str, part: float = 0.5) -> Moment:
    told: dict[str, Any] = json.loads(run)
    return Moment(told, told["view"]["seq"] + int(len(told["events"]) * part), service)


def words(svg: str) -> str:
    return " ".join("".join(text.itertext()) for text in fromstring(svg).iter(f"{SVG}text"))


@pytest.mark.parametrize("service", sampled(PROTOCOLS, 4))
def test_every_protocol_is_drawn_with_all_its_nodes(service: str) -> None:
    it = moment(preview(service), service)
    lang = "zh" if len(service) % 2 else "en"
    svg = picture(it, lang)
    nodes = it.run["view"]["nodes"]
    unnamed = set(nodes) - set(re.findall(r"[\w-]+", words(svg)))
    assert all(nodes[name]["client"] for name in unnamed)
    faceless = len(unnamed) - sum(svg.count(f'fill="{skin}"') for skin in SKINS)
    assert faceless <= 0 or f"+{len(unnamed)}" in words(svg), "clients without room are counted"
    assert not KEY.search(words(svg))
    for needs_a_page in ("class=", "var(", "color-mix", "rgb(", "pathLength", "undefined", "NaN"):
        assert needs_a_page not in svg


@pytest.mark.parametrize("service", sampled(("2pc", "paxos", "raft", "zab", "3pc", "multi-paxos"), 4))
def test_a_server_with_a_shelf_is_drawn_once(service: str) -> None:
    svg = quorumscope.run({"protocol": service, "until": "600ms"}).svg("600ms", caption=False)
    discs = [it for it in fromstring(svg).iter(f"{SVG}text") if it.text == "n3" and it.get("x") == "0"]
    assert len([it for it in discs if it.get("color") == "#ffffff"]) == 1
    assert "@font-face" in svg


def test_a_picture_tells_the_moment() -> None:
    run = scenario_run("10-leader-crash")
    before, after = (words(picture(moment(run, "raft", part))) for part in (0.0, 0.4))
    assert "There is no leader yet" in before
    assert re.search(r"n\d leads term 2", after)


def test_the_marks_of_lanes_keep_their_colours_in_a_png() -> None:
    svg = picture(moment(scenario_run("40-partition-after-precommit"), "3pc", 1.0))
    assert ('stroke="currentColor"' in svg, "currentcolor" in svg) == (True, False)


def test_no_line_of_a_caption_has_a_word_alone() -> None:
    words = [Word("n3 wants to lead. ", ""), Word("It has one of five votes, and needs three", "")]
    lines = ["".join(word.text for word in line) for line in _balance_lines(words, 29)]
    assert len(lines) == 2
    assert min(map(len, lines)) > 20


def test_no_line_of_a_caption_begins_with_a_full_stop() -> None:
    lines = _balance_lines([Word("甲乙丙", "bold"), Word("。丁戊", "")], 3)
    assert [line[0].text for line in lines] == ["甲", "丁"]


def test_a_preview_of_paxos_shows_each_accepted_value() -> None:
    assert {"1.n1 red", "2.n3 blue"} <= set(preview_of(lesson="paxos-safe", moment="rule"))


def test_themes_and_sizes() -> None:
    it = moment(scenario_run("10-leader-crash"), "raft")
    light, dark = (picture(it, theme=theme) for theme in ("light", "dark"))
    assert ("#fafaf7" in light, "#0e141b" in dark) == (True, True)
    root = fromstring(picture(it, size=Size(400, 300), words=False))
    assert (root.get("width"), root.get("viewBox")) == ("400", "0 0 400 300")
    assert picture(it) == light


def test_variables_and_mixtures_become_colours() -> None:
    known = {"--ink": "#000000", "--era": "var(--era-1)", "--era-1": "#ff0000", "--gone": "initial"}
    assert resolve_variables("var(--era)", known) == "#ff0000"
    assert resolve_variables("var(--gone, var(--ink))", known) == "#000000"
    assert resolve_variables("color-mix(in srgb, var(--era) 50%, var(--ink))", known) == "#800000"
    assert resolve_variables("color-mix(in srgb, var(--era) 45%, transparent)", known) == "rgb(255 0 0 / 45%)"


# -- from code -------------------------------------------------------------------------------------------


@pytest.fixture(scope="module")
def run() -> quorumscope.Run:
    return quorumscope.run("60-figure-8")


def test_a_run_is_drawn_at_a_time_and_after_an_event(run: quorumscope.Run) -> None:
    crash = run.events("crash")[0]
    before, after = run.svg(f"{crash.time - 1}us"), run.svg(crash, lang="zh", theme="dark")
    assert (catalogue("en")[CRASHED] in words_in(before), catalogue("zh")[CRASHED] in words_in(after)) == (
        False,
        True,
    )
    moving = [run.svg(time, caption=False) for time in ("483ms", "486ms")]
    assert run.events("send")
    assert moving[0] != moving[1]


def test_a_late_picture_has_the_colours_of_its_whole_story() -> None:
    svg = quorumscope.run("50-zab-partition").svg("1500ms")
    assert 'fill="#b85000"> =<' in svg  # of the caption's “x = 1”
    assert "#8034b8" in svg  # y=2 is purple


def test_a_picture_says_what_its_scenario_says_however_long_that_is() -> None:
    """As a frame does. A step speaks after it has done something, but about that."""
    said = " ".join(f"word{n}" for n in range(60))
    does = {"at": "200ms", "do": "crash n1", "say": {"en": said, "zh": "n1 宕机。"}}
    run = quorumscope.run({"protocol": "raft", "until": "300ms", "step": [does]})
    crash = run.events("crash")[0]
    assert said not in words(run.svg("199ms"))
    for size in ((800, 500), (300, 200)):
        assert said in words(run.svg(crash, size=size))
    assert "n1 宕机。" in words(run.svg("250ms", lang="zh"))


@pytest.mark.parametrize("sign", ["\x02", "\x0c", "\uffff"])
def test_a_character_that_xml_forbids_is_dropped_from_values_and_sentences(sign: str) -> None:
    run = json.loads(preview("raft").replace(b'"key":"', b'"key":"' + json.dumps(sign)[1:-1].encode()))
    said = [Word(f"Fig{sign}ure\ud800 8 🙂", "")]
    svg = picture(Moment(run, run["events"][-1][0], "raft"), said=said)
    assert "".join(fromstring(svg)[-1].itertext()) == "Figure 8 🙂"
    assert png(svg).startswith(b"\x89PNG")


@pytest.mark.needs("rsvg-convert")
def test_others_read_the_svg(run: quorumscope.Run, tmp_path: Path) -> None:
    """librsvg knows neither variables nor the page's styles, and has fonts of its own."""
    drawn = subprocess.run(
        ["rsvg-convert"], input=run.svg("1s").encode(), capture_output=True, check=True
    ).stdout
    seen, ours = (Image.open(BytesIO(data)).convert("RGB") for data in (drawn, run.png("1s")))
    assert seen.getpixel((2, 2)) == ours.getpixel((4, 4)) == (0xFA, 0xFA, 0xF7)
    assert ours.size == (1600, 1000)
    for x, y in ((400, 57), (400, 470), (54, 80)):
        assert seen.crop((x - 30, y - 30, x + 30, y + 30)).getcolors(1) is None


@pytest.mark.needs("Chinese fonts")
def test_where_no_chinese_font_is_installed_that_is_said_once(
    run: quorumscope.Run, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    """The picture is there all the same."""
    run.png("1s")
    assert not caplog.messages
    _look_for_chinese_font.cache_clear()
    monkeypatch.setattr(resvg_py, "svg_to_bytes", partial(resvg_py.svg_to_bytes, skip_system_fonts=True))
    for lang in ("en", "zh", "zh"):
        assert run.png("1s", lang=lang)
    _look_for_chinese_font.cache_clear()
    assert [message.split(",")[1].strip() for message in caplog.messages] == [
        "GIF) lack their Chinese words",
    ]


def test_english_words_are_painted_alike_on_a_machine_without_fonts(monkeypatch: pytest.MonkeyPatch) -> None:
    def painted(words: str) -> bytes:
        return png(picture(moment(preview("raft"), "raft", 0), said=[Word(words, "")]))

    usual = painted("n1 × 2 ≥ 3")
    monkeypatch.setattr(resvg_py, "svg_to_bytes", partial(resvg_py.svg_to_bytes, skip_system_fonts=True))
    assert usual == painted("n1 × 2 ≥ 3") != painted("n1 × 2 ≥ 4")


@pytest.mark.needs("Chinese fonts")
def test_chinese_words_are_painted_in_one_of_the_named_fonts() -> None:
    line = '<svg xmlns="http://www.w3.org/2000/svg" width="99" height="20" font-family="{}">'
    line += '<text y="15">任期 2</text></svg>'
    assert png(line.format(FONTS)) == resvg_py.svg_to_bytes(svg_string=line.format(CHINESE_FONTS))


def test_a_gif_moves(run: quorumscope.Run) -> None:
    film = Image.open(BytesIO(run.gif("500ms", "540ms", length="2s", size=(300, 200))))
    assert (film.size, film.info["loop"]) == ((300, 200), 0)
    assert film.n_frames > 5


@pytest.mark.parametrize(
    "words", sampled([{}, {"say": {"en": "The leader is gone, and all of the others wait.", "zh": "好"}}], 1)
)
def test_a_gif_rests_on_each_sentence_until_it_has_been_read(words: dict[str, Any]) -> None:
    crash = quorumscope.run(
        {"protocol": "raft", "until": "1s", "step": [{"at": "600ms", "do": ["crash leader"], **words}]}
    )

    def pauses(length: str) -> list[int]:
        film = Image.open(BytesIO(crash.gif("590ms", "620ms", length=length, size=(300, 200))))
        return [frame.info["duration"] for frame in ImageSequence.Iterator(film)]

    assert sum(pause for pause in pauses("reading") if pause > 1000) > 4000
    assert sum(pauses("2s")) == pytest.approx(2000 + 3000, abs=120)


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        (lambda run: run.svg("9s"), "ended at 3s"),
        (lambda run: run.png("1s", size=(1, 1)), "between 100 and 4000"),
        (lambda run: run.svg("1s", theme="blue"), "dark, light"),
        (lambda run: run.html(theme="blue"), "dark, light"),
        (lambda run: run.html(lang="fr"), "en, zh"),
        (lambda run: run.svg("1s", service="zab"), "raft"),
        (lambda run: run.gif("1s", "0.2s"), "wrong way round"),
        (lambda run: run.gif(length="9h"), "between 1s and 60s"),
    ],
)
def test_what_cannot_be_drawn_is_refused(run: quorumscope.Run, wrong: Any, said: str) -> None:
    with pytest.raises(quorumscope.Refused, match=said):
        wrong(run)


def test_on_the_command_line_the_name_says_the_kind(
    tmp_path: Path, capfd: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "moment.png"
    assert main(["picture", "60-figure-8", "1s", "--size", "400x300", "--output", str(file)]) == 0
    assert Image.open(BytesIO(file.read_bytes())).size == (800, 600)
    assert main(["picture", "60-figure-8", "1s"]) == 0
    assert capfd.readouterr().out.startswith("<svg")
    assert main(["picture", "60-figure-8", "1s", "--output", str(tmp_path / "a.jpg")]) == 2
    assert not (tmp_path / "a.jpg").exists()


def words_in(svg: str | bytes) -> dict[str, float]:
    """With their sizes."""
    found: dict[str, float] = {}

    def read(element: Any, size: float) -> None:
        size = float(element.get("font-size", str(size)).removesuffix("px"))
        if element.tag.endswith("text") and (words := "".join(element.itertext())):
            found[words] = size
        for child in element:
            read(child, size)

    read(fromstring(svg), 0)
    return found


def preview_of(**asked: str) -> dict[str, float]:
    return words_in(draw_picture(Lessons(), StillAddress(**asked), "en", "light", "svg"))


def test_a_preview_has_the_whole_figure_in_large_type() -> None:
    words = preview_of(lesson="raft-replication", moment="away")
    assert {"leader · term 1", "x=5"} <= set(words)
    assert min(words.values()) >= 16


def test_beside_a_question_a_preview_shows_the_cells_and_no_conclusion() -> None:
    asked = preview_of(lesson="raft-replication", moment="answer")
    assert {"n1", "x=5"} <= set(asked)
    assert not [it for it in asked if re.search(r"^committed$|^\d of 5|^Write x=5", it)]


def test_a_preview_hides_what_its_question_hides() -> None:
    assert "?" in preview_of(lesson="paxos-parliament", moment="memory")


def test_a_preview_of_a_first_lesson_has_no_terms_or_logs() -> None:
    assert not [it for it in preview_of(lesson="one-or-many") if re.match(r"(term|index) \d", it)]


@pytest.mark.parametrize(("lesson", "heads"), [("the-shop", [1, 1, 0, 0]), ("two-phases", [0, 0, 1, 1])])
def test_clients_have_the_faces_of_the_shop(lesson: str, heads: list[int]) -> None:
    svg = draw_picture(Lessons(), StillAddress(lesson), "en", "light", "svg").decode()
    skins = [svg.count(f'fill="{colour}"') for colour in SKINS]
    assert skins == heads


@pytest.mark.parametrize(("size", "is_lined_up"), [((800, 500), False), ((480, 300), True)])
def test_a_picture_without_room_for_the_ring_is_lined_up(size: tuple[int, int], is_lined_up: bool) -> None:
    drawn = quorumscope.run({"protocol": "raft", "until": "600ms"}).svg("600ms", size=size)
    assert ("index 1" in words_in(drawn)) == is_lined_up


def test_the_messages_of_a_gif_fly() -> None:
    line = Timeline(ClusterConfig.model_validate({"services": ["raft"]}))
    line.advance(400_000)
    run = json.loads(encode(stretch(line.config, line.events(1, line.head), 0, line.time)))
    moments = reel(run, "raft", "en", 0, is_scripted=False, frame_ms=300)
    assert any('data-state="flying"' in drawing(it, "en", Size()).svg for it in moments)
