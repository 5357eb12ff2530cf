"""The public part of a question: its prompt, its pictures and its answer form.

It is plain data, which static/js/learn/practice draws, and holds neither the key nor the seed. Each part of a
picture can have an `id`, unique in its question. Options name the ids that select them, and a solution names
the ids to mark.
"""

from __future__ import annotations

from msgspec import Struct

from app.learn.practice.board import Board
from app.learn.practice.text import Text, plain

Response = dict[str, list[str]]
"""An answer as people give it, by the name of the field: the ids of the selected options, or the one text
that was typed (`numbers.py`)."""


def same(one: Response, other: Response | None) -> bool:
    """Return whether two responses select the same options."""
    return other is not None and _selected(one) == _selected(other)


def _selected(response: Response) -> set[tuple[str, str]]:
    return {(name, option) for name, options in response.items() for option in options}


class Data(Struct, frozen=True, omit_defaults=True, rename="camel"):
    """What is sent to a page. Fields that have their default value are left out."""


class Cell(Data, frozen=True):
    text: str
    id: str = ""
    color: int = 0
    """A term, ballot or epoch. Equal numbers get equal colours, and 0 is grey."""


class Row(Data, frozen=True):
    label: Text
    cells: list[Cell]
    id: str = ""
    note: Text | None = None
    down: bool = False
    offset: int = 0
    """Empty columns before the first cell."""


class Rows(Data, frozen=True, tag="rows"):
    """Logs, as rows of cells."""

    rows: list[Row]
    caption: Text | None = None
    numbered: bool = False
    """Whether the columns are numbered from 1."""


class Card(Data, frozen=True):
    title: Text
    value: Text | None = None
    """Drawn large."""
    lines: list[Text] = []
    id: str = ""
    color: int = 0
    down: bool = False
    group: int = 0
    """Neighbours with the same number share a frame, such as the nodes on one side of a partition."""


class Cards(Data, frozen=True, tag="cards"):
    """Nodes and their states, side by side."""

    cards: list[Card]
    caption: Text | None = None


class Bar(Data, frozen=True):
    text: Text
    start: int
    end: int | None
    """None for an operation that never returned."""
    id: str = ""
    color: int = 0
    said: Text | None = None
    """The text without notation, for screen readers."""
    order: int = 0
    """In a run: its place in the order in which operations take effect, from 1."""
    effect: float | None = None
    """In a run: the time at which it takes effect."""


class Lane(Data, frozen=True):
    label: Text
    bars: list[Bar]


class Bars(Data, frozen=True, tag="bars"):
    """A history: operations as bars on a time axis, one lane for each client."""

    lanes: list[Lane]
    caption: Text | None = None


class Line(Data, frozen=True):
    text: Text
    id: str = ""
    order: int = 0
    """In a run: its place in the order in which calls take effect, from 1."""


class Listing(Data, frozen=True):
    title: Text
    lines: list[Line]


class Listings(Data, frozen=True, tag="listings"):
    """Programs or sequences of events, as numbered lines, side by side."""

    listings: list[Listing]
    caption: Text | None = None


class Dot(Data, frozen=True):
    """An event on its process's lane."""

    id: str
    at: int
    """Its column, from 0. It grows along a lane and along each arrow."""
    label: str = ""
    """Its name, of up to three characters. It stands inside the dot."""
    note: Text | None = None
    """A few characters beside it, such as its time."""
    square: bool = False
    """For what is no ordinary event, such as the recording of a state."""
    said: Text | None = None
    """What happens, where its arrows do not tell: "records its state". It is read in place of the note."""
    lit: bool = False
    """In a run: whether this frame is about it."""
    faint: bool = False
    """In a run: whether it has yet to happen, or does not matter."""


class Process(Data, frozen=True):
    label: Text
    events: list[Dot]
    note: Text | None = None
    """A few characters under its name, such as its first state."""


class Arrow(Data, frozen=True):
    """A message, by the ids of its two events. A broadcast is several arrows with one start."""

    start: str
    end: str
    label: str = ""
    id: str = ""
    dashed: bool = False
    """For a message of the algorithm itself, such as a marker."""
    lit: bool = False
    faint: bool = False


class Span(Data, frozen=True):
    """A stretch of one lane between two events, such as the time for which a message is held back."""

    start: str
    end: str
    label: Text
    id: str = ""


class Diagram(Data, frozen=True, tag="diagram"):
    """Events on lanes, and the messages between them. Options can have events and arrows as `targets`."""

    processes: list[Process]
    arrows: list[Arrow] = []
    spans: list[Span] = []
    cut: list[int] = []
    """How many events of each process lie before the cut. Empty if there is none."""
    explorable: bool = False
    """Whether a tap lights an event's past and future before the answer, too. It must give nothing away."""
    caption: Text | None = None


Picture = Rows | Cards | Bars | Listings | Diagram


class Option(Data, frozen=True):
    id: str
    label: Text
    """Complete without the picture: screen readers and paper use it."""
    targets: list[str] = []
    """The parts of the picture that select this option. Without any, the option is a button."""
    covers: list[str] = []
    """More parts that are highlighted while it is selected."""
    cells: list[Cell] = []
    """Drawn on the button in place of the label."""


class Field(Data, frozen=True):
    name: str
    label: Text
    options: list[Option]
    """Empty if `numbers` are typed."""
    multiple: bool = False
    """Whether any number of options can be selected, also none. Otherwise it is exactly one."""
    offers_none: bool = False
    """Whether selecting nothing is right in some questions of this kind, and so has a button."""
    numbers: int = 0
    """How many whole numbers are typed: one, or the entries of a vector."""
    at: str = ""
    """The event of the diagram at which they are typed. Without one, they are typed under the picture."""
    is_cut: bool = False
    """Whether they are a cut, as `Diagram.cut`, which is dragged. It starts at the diagram's, if any."""
    is_list: bool = False
    """Whether they are one number for each of several events, which must not be shown as a vector."""
    subject: Text | None = None
    """What stands beside the answer where nothing is selected, if the label is an instruction."""

    def words(self, response: Response) -> list[Text]:
        """Return what a response says here: the labels of its options, or what was typed."""
        given = response.get(self.name, ())
        return [*map(plain, given)] if self.numbers else [it.label for it in self.options if it.id in given]


class Question(Data, frozen=True):
    prompt: Text
    pictures: list[Picture]
    fields: list[Field]
    board: Board | None = None
    """Pages and paper draw it in place of `Rows` and `Cards`, which are for the terminal and the API."""


class Stated(Data, frozen=True):
    """A part of the answer to one's own question that has no field, and so is never graded."""

    label: Text
    answer: Text
    is_asked: bool = False
    """Whether it stands before the answers to the fields."""
