"""The style sheet and the texts have what the lenses draw with."""

import json
import re

import pytest

from app.resources import STATIC
from app.sim.spacetime import COLOURS
from protocols.actor import FAMILIES


def test_every_family_has_its_colour_in_every_theme():
    tokens = (STATIC / "css" / "tokens.css").read_text(encoding="utf-8")
    light, dark, projector = re.split(r"\[data-theme=", tokens)
    for theme in (light, dark, projector):
        for family in FAMILIES:
            assert re.search(rf"--{family}: #", theme), family
    for family, colour in COLOURS.items():  # the picture that the server draws is on paper
        line = re.search(rf"--{family}-line: (#\w+)", light) or re.search(rf"--{family}: (#\w+)", light)
        assert line, family
        assert line[1] == colour, family


@pytest.mark.parametrize("lang", ["en", "zh"])
def test_every_mark_of_a_log_has_its_texts(lang):
    words = json.loads((STATIC / "i18n" / lang / "panels.json").read_text(encoding="utf-8"))
    for lens in (STATIC / "js" / "lenses").glob("*.js"):
        for key in re.findall(r"\['(\w+)', s\.", lens.read_text(encoding="utf-8")):
            assert f"panels.logs.legend.{key}" in words, (lens.name, key)
