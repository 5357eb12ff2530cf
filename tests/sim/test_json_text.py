"""JSON that people write: each ordinary mistake is named, with its line."""

import json

import pytest
from hypothesis import given
from hypothesis import strategies as st

from app.sim.errors import Refused
from app.sim.json_text import json_values, parse_json
from tests.sweeping import examples, for_each


@for_each(
    ("text", "line", "cause"),
    [
        ('{"a": [\n1,\n]}', 2, "trailing-comma"),
        ('{\r\n"a": 1,\r\n}', 2, "trailing-comma"),
        ('{"a": 1\n"b": 2}', 1, "comma"),
        ('{\n"a" 1}', 2, "colon"),
        ("{\na: 1}", 2, "key"),
        ("{\n'a': 1}", 2, "quotes"),
        ('{"a":\n“b”}', 2, "quotes"),
        ('{"a": 1，\n"b": 2}', 1, "wide"),
        ('{\n// why\n"a": 1}', 2, "comment"),
        ('{"a":\nTrue}', 2, "value"),
        ('{"a": "one\ntwo"}', 1, "control"),
        ('{\n"a": "C:\\slides"}', 2, "escape"),
        ('{"a": [\n1\n\n', 2, "cut-off"),
        ('{\n"a": "b', 2, "cut-off"),
        ('{"a": 1}\n}', 2, "extra"),
        ('{"a": {"b": "}"},\n"b": "a",\n"\\u0061": 2}', 3, "twice"),
        ('{"NaN": "\\" NaN",\n"a": NaN}', 2, "constant"),
        ("[true, null, 1e300, -1.5e-999,\n-Infinity]", 2, "constant"),
        ("[1,\n1e999]", 2, "huge"),
        (f"[{'1e200,' * 10_000}\n1e200]", 2, "huge"),
        (f"[{'9' * 400},\n-{'9' * 400}.0]", 2, "huge"),
        ('{"a": "b, "c":\n"NaN"}', 1, "comma"),
    ],
)
def test_a_mistake_has_its_line_and_its_cause(text, line, cause):
    with pytest.raises(Refused) as refused:
        parse_json(text)
    assert (refused.value.params["line"], refused.value.reasons["what"].code) == (line, f"json-{cause}")
    assert "errors." not in refused.value.message("en") + refused.value.message("zh")


@for_each(
    ("text", "said"),
    [
        (" \n", "empty"),
        ("[" * 5_000, "nested"),
        ("[" + "1" * 5_000, "digits"),
    ],
)
def test_what_has_no_line_is_refused_too(text, said):
    with pytest.raises(Refused, match=said):
        parse_json(text)


def test_half_a_character_has_its_place():
    with pytest.raises(Refused, match=r"^Line 2, column 16: \\ud800 is not a valid character"):
        parse_json('[\n"\\ud83d\\ude00\\n\\ud800"]')


def test_values_may_follow_each_other_in_any_layout():
    assert [*json_values('\n{"a": 1}\n\n{\n "a": 2\n}\n\ufeff[3]')] == [
        (2, {"a": 1}),
        (4, {"a": 2}),
        (7, [3]),
    ]


@examples(200)
@given(st.lists(st.sampled_from([*"{}[],:\n1\\", '"a"', '"', '{"a":1', ',"a":']), max_size=12).map("".join))
def test_any_text_is_read_as_python_reads_it_or_is_refused(text):
    try:
        value = parse_json(text)
    except Refused:
        return
    assert value == json.loads(text)
