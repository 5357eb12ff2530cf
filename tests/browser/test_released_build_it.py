"""Released links to *Build it* lead to the same rules."""

import json

from app.learn.invent.cards import designs
from tests.released.stored import HERE

LINKS = json.loads((HERE / "build-it-2aa89f96.json").read_text(encoding="utf-8"))
FOLLOW = """
  const {designNamed, idOf, playablePath, turnAt} = await m('learn/invent/path.js');
  const game = await (await fetch('/api/lessons/build-it/game')).json();
  const paths = Object.keys(arg.paths).map(path => playablePath(game, path.split(',')));
  return {
    paths: Object.fromEntries(paths.map(path => [path.join(), idOf(turnAt(game, path).design)])),
    designs: arg.designs.map(id => idOf(designNamed(game, id))),
  };
"""


def test_every_path_is_played_to_its_end_and_every_design_is_known(modules):
    assert modules(FOLLOW, LINKS) == LINKS
    assert set(LINKS["designs"]) <= set(designs())
