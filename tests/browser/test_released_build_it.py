"""Released links to *Build it* lead to the same rules."""

import json

import pytest

from app.learn.invent.cards import designs
from tests.released.stored import HERE

FOLLOW = """
  const {designNamed, idOf, playablePath, turnAt} = await m('learn/invent/path.js');
  const game = await (await fetch('/api/lessons/build-it/game')).json();
  const paths = Object.keys(arg.paths).map(path => playablePath(game, path.split(',')));
  return {
    paths: Object.fromEntries(paths.map(path => [path.join(), idOf(turnAt(game, path).design)])),
    designs: arg.designs.map(id => idOf(designNamed(game, id))),
  };
"""


@pytest.mark.parametrize("release", ["2aa89f96", "1.2.0"])
def test_every_path_is_played_to_its_end_and_every_design_is_known(modules, release):
    links = json.loads((HERE / f"build-it-{release}.json").read_text(encoding="utf-8"))
    assert modules(FOLLOW, links) == links
    assert set(links["designs"]) <= set(designs())
