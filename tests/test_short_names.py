"""A module with short names does what it did before."""

import json
from pathlib import Path

import pytest

from app.bundles.names import shorten_names
from tests.test_bundles import run

PROGRAMS = [
    "const f = (first, second = first + 1, ...rest) => [first, second, rest]; return f(1);",
    "const f = value => { const g = () => value; { const value = 2; return [value, g()]; } }; return f(1);",
    "const f = ({e, t}, value) => [e, t, value]; return f({e: 1, t: 2}, 3);",
    "const e = 5; const f = value => e + value; return f(1);",
    "const f = value => ({value, other: value}); return f(1);",
    "const f = ({key: value, [String(1)]: [one = 2]}) => value + one; return f({key: 1, 1: []});",
    "const f = text => { for (const part of text) return `${part}text`; }; return f('ab');",
    "const f = item => { for (item of [2]); return item; }; return f(1);",
    "const f = error => { try { throw 2; } catch (error) { return error; } }; return f(1);",
    "const f = () => { return twice(2); function twice(twice) { return twice * 2; } }; return f();",
    "const f = count => (function down(left) { return left ? down(left - 1) : count; })(2); return f(1);",
    "const f = key => ({[key](key) { return key; }}).a(2); return f('a');",
    "const f = kind => { switch (kind) { case 1: const Math = 2; } return Math.abs(kind); }; return f(1);",
    "const f = () => { class Box { size = start; } const start = 1; return new Box().size; }; return f();",
    "const f = () => { { var value = 1; } return value; }; return f();",
    "const f = () => { const "
    + ", ".join(f"v{i} = {i}" for i in range(900))
    + "; return v899; }; return f();",
]


def test_each_program_gives_the_same(tmp_path: Path) -> None:
    functions = [f"()=>{{{program}}}" for program in PROGRAMS]
    short = [shorten_names(function.encode()).decode() for function in functions]
    before, after = (
        json.loads(run(f"console.log(JSON.stringify([{','.join(them)}].map(f => f())))", tmp_path))
        for them in (functions, short)
    )
    assert dict(zip(PROGRAMS, after, strict=True)) == dict(zip(PROGRAMS, before, strict=True))


@pytest.mark.parametrize(
    ("code", "wanted"),
    [
        ("function total(all){return all}return{total}", "function total(e){return e}return{total}"),
        ("const f=(store,count)=>({store,size:count})", "const ZZ=(store,e)=>({store,size:e})"),
    ],
)
def test_what_names_a_property_is_not_renamed(code: str, wanted: str) -> None:
    assert shorten_names(f"()=>{{{code}}}".encode()).decode() == f"()=>{{{wanted}}}"
