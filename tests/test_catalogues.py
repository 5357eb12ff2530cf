"""Every text exists in both languages, and every refusal in the code has its sentence."""

import ast
import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from app.rendering.scripts import modules_of
from app.resources import STATIC
from app.texts import catalogue, catalogue_for, picture_texts, room_texts
from protocols.registry import PROTOCOLS
from tests.sweeping import for_each
from tests.syntax import syntax_tree

ROOT = Path(__file__).parent.parent
PLACEHOLDER = re.compile(r"\{(\w+)\}")
CHINESE = re.compile(r"[\u4e00-\u9fff]")


def files(lang: str) -> list[str]:
    """Those in later/ are fetched with the panels that need them."""
    home = STATIC / "i18n" / lang
    return sorted(path.relative_to(home).as_posix() for path in home.rglob("*.json"))


FILES = files("en")


def load(lang: str, file: str) -> dict[str, str]:
    def no_twins(pairs: list[tuple[str, str]]) -> dict[str, str]:
        keys = [key for key, _ in pairs]
        assert len(set(keys)) == len(keys), f"{lang}/{file} says a key twice"
        return dict(pairs)

    text = (STATIC / "i18n" / lang / file).read_text(encoding="utf-8")
    found: dict[str, str] = json.loads(text, object_pairs_hook=no_twins)
    return found


def merged(lang: str) -> dict[str, str]:
    return {key: text for file in FILES for key, text in load(lang, file).items()}


def test_both_languages_have_the_same_files() -> None:
    assert files("zh") == FILES


@for_each("file", FILES)
def test_both_languages_have_the_same_keys_and_placeholders(file: str) -> None:
    en, zh = load("en", file), load("zh", file)
    assert set(en) == set(zh)
    for key in en:
        assert isinstance(en[key], str), key
        assert isinstance(zh[key], str), key
        assert en[key].strip(), key
        assert zh[key].strip(), key
        assert set(PLACEHOLDER.findall(en[key])) == set(PLACEHOLDER.findall(zh[key])), key


def test_no_key_is_in_two_files() -> None:
    seen: dict[str, str] = {}
    for file in FILES:
        for key in load("en", file):
            assert key not in seen, f"{key} is in {seen[key]} and in {file}"
            seen[key] = file


INVITATION = re.compile(r"\b(?:invitation|requestInvitation)\('([\w-]+)'")


@for_each("service", PROTOCOLS)
def test_a_room_has_the_names_of_its_invitations(service: str) -> None:
    """Also of those that a protocol shares with another, whose texts the room doesn't have."""
    modules = modules_of(f"lenses/{service}.js").addresses(sources=True)
    sources = [(STATIC / module).read_text(encoding="utf-8") for module in modules]
    names = {f"invitation.{name}" for source in sources for name in INVITATION.findall(source)}
    assert names <= set(catalogue_for("en", [service]))


def test_chinese_is_chinese() -> None:
    """Sentences, that is; a name or a number may be the same in both."""
    zh = merged("zh")
    foreign = [key for key, text in zh.items() if len(text.split()) > 4 and not CHINESE.search(text)]
    assert not foreign


def refusals() -> Iterator[tuple[Path, str, set[str] | None]]:
    """Every `Refused("code", …)` in the source; None for parameters that only the run knows."""
    for path in sorted((ROOT / "app").rglob("*.py")):
        if b"Refused(" not in path.read_bytes():
            continue
        for node in ast.walk(syntax_tree(path)):
            if not (isinstance(node, ast.Call) and getattr(node.func, "id", "") == "Refused" and node.args):
                continue
            code = node.args[0]
            if isinstance(code, ast.Constant) and isinstance(code.value, str):
                names = [keyword.arg for keyword in node.keywords]
                given = None if None in names else {name for name in names if name}
                yield path, code.value, given


def test_every_refusal_has_its_sentence_with_everything_filled_in() -> None:
    en = merged("en")
    found = list(refusals())
    assert len(found) > 50
    for path, code, given in found:
        text = en.get(f"errors.{code}")
        assert text, f"{path.name}: no sentence for {code}"
        if given is not None:
            assert set(PLACEHOLDER.findall(text)) <= given, f"{path.name}: {code}"


NAMED = re.compile(r"""(?<=['`"])[a-z]+\.[\w.-]+""")


@pytest.mark.parametrize(
    ("entry", "texts"),
    [
        ("figure/stages.js", picture_texts("en", ["raft"])),
        ("room/around.js", room_texts("en", ["raft"])),
    ],
)
def test_a_page_begins_with_the_words_of_what_it_begins_with(entry: str, texts: dict[str, str]) -> None:
    """Other than labels of actions, which its picture does not show."""
    sources = [(STATIC / it).read_text(encoding="utf-8") for it in modules_of(entry).addresses(sources=True)]
    named = {key for source in sources for key in NAMED.findall(source) if key in catalogue("en")}
    assert len(named) > 10
    missing = named - texts.keys()
    assert not [key for key in missing if not key.startswith(("actions.", "home.", "rule."))]


NUMBERS = (
    "ahead count copies days entries have hints hours k keys messages need records rounds runs seconds steps "
    "stops trials"
)
"""Placeholders that can stand for one."""
COUNTED = re.compile(
    rf"(?<!of )\{{({NUMBERS.replace(' ', '|')})\}} (?:more |other |log )?(\w+[^s\W]s|entries|replicas)\b"
)
NEVER_ONE = {"errors.challenge-most", "errors.zip-lessons", "rule.pbft.joins", "situation.generals.too-few"}


def test_one_of_three_has_answered_and_two_have() -> None:
    """It is written `{have} of {of} {have:has|have} answered`."""
    plural = re.compile(r"\{(have|up)\} (of \{\w+\} (\w+ )?)?(have|are|know|say|follow)\b")
    assert {key: text for key, text in merged("en").items() if plural.search(text)} == {}


def test_one_node_has_agreed_and_two_have() -> None:
    """It is written `{quorum} {quorum:has|have} agreed`, for a quorum can be a single node."""
    plural = re.compile(
        r"\{quorum\}(,[^,]*\{of\}[^,]*,)? (still )?"
        r"(accept|agree|are|count|follow|have|hold|promise|say|vote|want)\b"
    )
    assert {key: text for key, text in merged("en").items() if plural.search(text)} == {}


def test_a_number_has_the_word_that_suits_it() -> None:
    """It is written `{count} {count:entry|entries}`, for nobody says “1 entries”."""
    texts = {key: text for key, text in merged("en").items() if COUNTED.search(text)}
    often = [key for key in texts if key.endswith((".2", ".many")) or key.startswith("errors.too-")]
    assert not {*texts} - {*often} - NEVER_ONE
