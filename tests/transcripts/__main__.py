"""Plays transcripts in each way, and prints how they differ from their files."""

import sys
from argparse import ArgumentParser

from tests.simulated.browsers import started_browsers
from tests.transcripts.play import FILES, WAYS, difference, play


def main() -> int:
    parser = ArgumentParser(prog="python -m tests.transcripts", description=__doc__)
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help="how their names begin; all if none is given"
    )
    parser.add_argument("--renew", action="store_true", help="write the files anew, from a run without delay")
    parser.add_argument("--way", action="append", choices=WAYS, help="play them only in this way")
    given = parser.parse_args()
    names = [name for name in FILES if name.startswith(tuple(given.names or [""]))]
    if not names:
        parser.error("no transcript has such a name")
    differs = False
    with started_browsers() as browsers:
        for name in names:
            expected = FILES[name].read_text(encoding="utf-8")
            for way in ["0ms"] if given.renew else given.way or WAYS:
                found = play(expected, WAYS[way], browsers)
                print(f"{name} {way}: {'same' if found == expected else 'differs'}", flush=True)
                if found != expected:
                    print(difference(expected, found, way), flush=True)
                    differs = True
                if given.renew:
                    FILES[name].write_text(found, encoding="utf-8")
    return int(differs and not given.renew)


sys.exit(main())
