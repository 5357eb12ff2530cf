"""Plays the shop's challenges, and lists the attacks that the sweeps try."""

from collections import deque
from itertools import combinations

from msgspec.json import encode
from msgspec.structs import replace

from app.learn.lessons.rounds import ROUNDS
from app.learn.lessons.shelf import Shelf
from app.learn.shop.game import Game
from app.learn.shop.turn import turn_of
from app.learn.web.shop import challenges_in_shop

SHELF = Shelf()
CHALLENGES = [f"{name}/{step}" for lesson in ROUNDS for name, step in challenges_in_shop(SHELF, lesson)]


def play(challenge, moves, **how):
    name, step = challenge.split("/")
    return turn_of(SHELF.run(name), step, moves.split(",") if isinstance(moves, str) else moves, **how)


def game_of(challenge):
    name, step = challenge.split("/")
    return Game(SHELF.run(name), step)


def moves_after(turn):
    """Return the turn's offers, with each new cut spelled out."""
    servers = [it.id for it in turn["scene"].servers]
    sides = (side for size in range(1, len(servers) // 2 + 1) for side in combinations(servers, size))
    cuts = [f"cut {' '.join(side)}" for side in sides if side not in turn["scene"].sides]
    return [move for offer in turn["offers"] for move in (cuts if offer == "cut" else [offer])]


def attacks(challenge, struck, depth, merges):
    """Yield every attack of up to `depth` moves, with the turns around its last move. With `merges`,
    a move is tried only once in pictures that differ only in the names of their servers."""
    queue, tried = deque([([], play(challenge, [], struck=struck))]), set()
    while queue:
        earlier, before = queue.popleft()
        for move in moves_after(before):
            likeness = _without_names(before, move)
            if merges and likeness in tried:
                continue
            tried.add(likeness)
            moves = [*earlier, move]
            turn = play(challenge, moves, struck=struck)
            yield moves, before, turn
            if len(moves) < depth:
                queue.append((moves, turn))


def _without_names(turn, move):
    scene = turn["scene"]
    looks = {it.id: _look_of(it, scene) for it in scene.servers}
    people = [replace(it, at="") for it in scene.people]
    words = [looks.get(word, word) for word in move.split()]
    done = sorted(words) if words[0] == "cut" else words
    return encode([sorted(looks.values()), people, scene.queue, turn["ending"], done])


def _look_of(server, scene):
    side = [len(it) for it in scene.sides if server.id in it]
    guests = [it.id for it in scene.people if it.at == server.id]
    mail = sorted(
        (it.words["en"], it.rank, server.id in it.srcs, server.id in it.dsts) for it in scene.letters
    )
    return repr((server.status, server.crown, server.slips, side, guests, mail))


def detours(challenge, struck):
    """Yield the solution with any one move put in anywhere, like `attacks`."""
    solution = game_of(challenge).rules.solution
    for place in range(len(solution) + 1):
        start = play(challenge, solution[:place], struck=struck)
        for detour in moves_after(start):
            moves, turn = solution[:place], start
            for move in (detour, *solution[place:]):
                if move in moves_after(turn):
                    moves = [*moves, move]
                    before, turn = turn, play(challenge, moves, struck=struck)
                    yield moves, before, turn


def random_attack(challenge, struck, depth, rng):
    """Yield one attack as it grows, like `attacks`. Each kind of move is equally likely, except deliveries,
    of which an attempt needs many."""
    moves, turn = [], play(challenge, [], struck=struck)
    while len(moves) < depth and (offers := moves_after(turn)):
        verbs = sorted({it.split()[0] for it in offers})
        [verb] = rng.choices(verbs, [4 if it == "deliver" else 1 for it in verbs])
        moves = [*moves, rng.choice([it for it in offers if it.split()[0] == verb])]
        before, turn = turn, play(challenge, moves, struck=struck)
        yield moves, before, turn
