"""A table of round trips between servers or sites, as people note them, `ping` sums them up, or spreadsheets
save them: a matrix, or a line for each pair."""

from __future__ import annotations

import csv
import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass

from app.operate.configs.ensemble import Member, Remark
from app.operate.configs.measured import read_measured
from app.sim.errors import Refused
from app.sim.separators import sniff_separator

MOST_ROWS, LONGEST_LINE = 400, 20_000
LONGEST = 600_000
"""Milliseconds: no round trip is longer than ten minutes."""
_UNIT = r"(?:(us|µs|μs|usec|ms|msec|s|sec|微秒|毫秒|秒)(?![\w-]))"
_NUMBER = r"([0-9]+(?:\.[0-9]+)?)"
_TIME = re.compile(
    rf"[~≈<]?\s*{_NUMBER}(?:\s*(?:-|–|\.\.)\s*{_NUMBER})?\s*{_UNIT}?(?:\s*±.*)?", re.IGNORECASE
)
_PING = re.compile(rf"{_NUMBER}/{_NUMBER}/{_NUMBER}(?:/{_NUMBER})?\s*{_UNIT}?", re.IGNORECASE)
"""The least, the mean, the most, and how much they vary."""
_PING_SAYS = re.compile(r"(?:rtt|round-trip)\s+min/avg/max\S*\s*=", re.IGNORECASE)
_HEADING_UNIT = re.compile(rf"(?:[(\[_/,]|\bin\s|\s)\s*{_UNIT}", re.IGNORECASE)
_MEAN = re.compile(r"avg|average|mean|median|p50|mittel|平均|中位", re.IGNORECASE)
_EMPTY = re.compile(r"[-–—.xX*/\\]*|n/?a|self", re.IGNORECASE)
_ARROW = re.compile(r"(?<!\s)\s*+(?:<?-{1,2}>|<={1,2}>|={1,2}>|(?<=\s)--(?=\s)|[↔→⇄])\s*")
_JOINS = {"to", "and", "-", "–", "—", "至", "到"}
"""What else stands between the two names of a pair."""
_SECONDS = re.compile(r"(?<![a-z])(micro|milli|)seconds(?![a-z])", re.IGNORECASE)
_SHORT = {"micro": "us", "milli": "ms", "": "s"}
_FACTORS = {"u": 0.001, "µ": 0.001, "μ": 0.001, "微": 0.001, "m": 1.0, "毫": 1.0, "s": 1_000.0, "秒": 1_000.0}

Range = tuple[float, float]
"""The least and the most, in milliseconds."""
Row = tuple[int, list[str]]
"""With the number of its line."""


@dataclass(frozen=True)
class RoundTrips:
    """The round trips of a table. `ranges` has each pair as often as the table does."""

    names: tuple[str, ...]
    ranges: dict[tuple[str, str], Range]

    def get(self, a: str, b: str) -> Range | None:
        return self.ranges.get((a, b)) or self.ranges.get((b, a))


def read_round_trips(text: str) -> RoundTrips:
    """Read a table of round trips. Raises Refused, naming the line."""
    text = unicodedata.normalize("NFKC", text.lstrip("\ufeff"))  # digits of full width, too
    text = read_measured(_SECONDS.sub(lambda spelt: _SHORT[spelt[1].lower()], text))
    rows = [
        (number, cells)
        for number, line in enumerate(text.splitlines(), start=1)
        if any(cells := _cells(line, number))
    ]
    title = ""
    while rows and (sum(map(bool, rows[0][1])) == 1 or _names_its_rows(rows[1:])):
        title += f" {' '.join(rows.pop(0)[1])}"
    if not rows:
        raise Refused("trips-empty")
    if len(rows) > MOST_ROWS:
        raise Refused("trips-long", most=MOST_ROWS)
    header = rows[0][1]
    if _names_its_rows(rows):
        return _matrix(rows, title)
    if any(map(_is_time, header)):
        return _pairs(rows, [], title)
    return _pairs(rows[1:], header, title) if _are_pairs(rows[1:]) else _matrix(rows, title)


def _cells(line: str, number: int) -> list[str]:
    """Return the cells of a line, whichever sign is between them: a bar, a tab, a semicolon, a comma, or
    spaces. Raises Refused for a line that is longer than any table's."""
    if len(line) > LONGEST_LINE:
        raise Refused("trips-form", line=number)
    line = _PING_SAYS.sub("", re.sub(r"(?:^|\s)(?:#|//).*", "", line).strip("\r\n"))
    if re.fullmatch(r"[\s|:+=-]*", line):
        return []
    line = _ARROW.sub(" ", line)
    decimal = re.search(r"\s", line) and not re.search(r"(?<!\d),|,(?!\d)|,\d+[.,]\d", line)
    if sign := sniff_separator([line], "|\t;" if decimal else "|\t;,"):
        line = line.strip().strip("|") if sign == "|" else line
        return [_clean_cell(part) for part in next(csv.reader([line], delimiter=sign, skipinitialspace=True))]
    line = re.sub(rf"(?<=\d)\s+(?={_UNIT})", "", line, flags=re.IGNORECASE)
    parts = [_clean_cell(part) for part in line.split() if part != "="]
    if len(parts) == 4 and parts[1] in _JOINS and not (_is_time(parts[2]) or _EMPTY.fullmatch(parts[2])):
        del parts[1]
    return parts


def _clean_cell(cell: str) -> str:
    """Return the cell without quotes and a colon at its end, and with a point for the decimal comma."""
    cell = cell.strip().strip("\"'").rstrip(":")
    return cell if "." in cell else re.sub(r"(?<=\d),(?=\d)", ".", cell)


def _is_time(cell: str) -> bool:
    return bool(_TIME.fullmatch(cell) or _PING.fullmatch(cell))


def _names_its_rows(rows: Sequence[Row]) -> bool:
    """Return whether the first line has the names of the lines below. Servers can be called 1, 2, 3, like
    times."""
    if len(rows) < 2:
        return False
    header, below = [cell for cell in rows[0][1] if cell], [cells[0] for _, cells in rows[1:]]
    corner = len(header) > len(below) and not _is_time(header[0])
    are_pairs = all(len(cells) == 3 and cells[0] for _, cells in rows)
    return header[corner:] == below and not are_pairs


def _are_pairs(rows: Sequence[Row]) -> bool:
    """Return whether each row has two names, and then times."""
    return bool(rows) and all(
        len(cells) > 2 and not _is_time(cells[1]) and not _EMPTY.fullmatch(cells[1]) for _, cells in rows
    )


def _matrix(rows: Sequence[Row], title: str) -> RoundTrips:
    (_, header), *below = rows
    if below and len(header) == len(below[0][1]):  # a corner, empty or with a word
        title += f" {header[0]}"
        header = header[1:]
    header = [name for name in header if name]
    is_upper = bool(below) and len(below[0][1]) > len(below[-1][1])  # a triangle: rows lack their first cells
    between: dict[tuple[str, str], Range] = {}
    for line, (name, *cells) in below:
        while len(cells) > len(header) and not cells[-1]:
            cells.pop()
        if len(cells) > len(header):
            raise Refused("trips-cells", line=line, count=len(cells), names=", ".join(header))
        others = header[-len(cells) :] if is_upper and cells else header
        for other, cell in zip(others, cells, strict=False):
            if not _EMPTY.fullmatch(cell):
                between[name, other] = _time(cell, line, title)
    return _round_trips_from(between)


def _pairs(rows: Sequence[Row], header: Sequence[str], title: str) -> RoundTrips:
    """Read the round-trip time of each pair from a table with a row per pair. If rows have several times, the
    mean counts where the header names it, or else the first."""
    column = next((n for n, name in enumerate(header) if n > 1 and _MEAN.search(name)), 2)
    title += f" {header[column]}" if column < len(header) else ""
    between = {}
    for line, cells in rows:
        if len(cells) <= column or any(not _is_time(cell) for cell in cells[3:] if not header and cell):
            raise Refused("trips-form", line=line)
        between[cells[0], cells[1]] = _time(cells[column], line, title)
    return _round_trips_from(between)


def _time(text: str, line: int, title: str) -> Range:
    """Read a time in the unit that stands there, or in the table's."""
    if ping := _PING.fullmatch(text):
        low, high, unit = ping[2], ping[2], ping[5]
    elif match := _TIME.fullmatch(text):
        low, high, unit = match[1], match[2] or match[1], match[3]
    else:
        raise Refused("trips-time", line=line, value=text[:40])
    said = _HEADING_UNIT.search(title)
    factor = _FACTORS[(unit or (said[1] if said else "ms"))[0].lower()]
    least, most = sorted((float(low) * factor, float(high) * factor))
    if most > LONGEST:
        raise Refused("trips-time", line=line, value=text[:40])
    return least, most


def _round_trips_from(between: dict[tuple[str, str], Range]) -> RoundTrips:
    between = {(a.lower(), b.lower()): time for (a, b), time in between.items()}
    names = tuple(dict.fromkeys(name for pair in between for name in pair))
    if not between:
        raise Refused("trips-empty")
    return RoundTrips(names, between)


def places(trips: RoundTrips, members: Sequence[Member], remarks: list[Remark]) -> list[str]:
    """Return for each member the name under which the table has it: its own, its host's, or that of its site,
    which is a part of its host's name. Where no name fits but the number does, they are taken in order."""
    found = [_place(trips.names, member) for member in members]
    if all(found):
        return [name for name in found if name]
    if not any(found) and len(trips.names) == len(members):
        pairs = ", ".join(f"{name} = {m.id}" for name, m in zip(trips.names, members, strict=True))
        remarks.append(Remark("trips-in-order", {"pairs": pairs}))
        return list(trips.names)
    missing = ", ".join(m.host or m.id for m, name in zip(members, found, strict=True) if not name)
    raise Refused("trips-members", names=missing, known=", ".join(trips.names)[:200])


def _place(names: Sequence[str], member: Member) -> str | None:
    """Return the name that means this server, or else the only one of which most words do: `Ireland
    (eu-west-1)`. None if there is no such name."""
    if whole := [name for name in names if _is_name_of(name, member)]:
        return whole[0]
    fits = {
        name: sum(_is_name_of(word, member) for word in re.split(r"[\s()]+", name) if word) for name in names
    }
    best = [name for name, fit in fits.items() if fit == max(fits.values()) > 0]
    return best[0] if len(best) == 1 else None


def _is_name_of(name: str, member: Member) -> bool:
    name, host, id = "".join(name.lower().split()), member.host.lower(), member.id.lower()
    own = {id, host, host.partition(".")[0], f"server.{id}"}
    part = re.compile(rf"(?:^|[._-]){re.escape(name)}(?:[._-]|$)")
    return name in own or bool(part.search(host) or part.search(id))
