"""The joined scripts of pages do what the modules of static/js do one by one."""

import json
import re
from graphlib import TopologicalSorter
from pathlib import Path

import pytest
import tinycss2

from app.bundles.css import minify_css
from app.bundles.files import _fetchers
from app.bundles.module import CannotJoin, Module, closure, functions, loader, module, names_with_imports
from app.bundles.pages import bundle_at, fetched_later
from app.bundles.syntax import find_nodes, minify, parse_code
from app.rendering.scripts import modules_of
from app.resources import STATIC
from tests.node import node
from tests.sweeping import for_each, split

MODULES = sorted(file.relative_to(STATIC).as_posix() for file in (STATIC / "js").rglob("*.js"))


def run(code: str, folder: Path) -> str:
    file = folder / "it.mjs"
    file.write_text(code, encoding="utf-8")
    done = node([str(file)], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


def written_as(code: str, folder: Path, name: str = "js/a/it.js") -> Module:
    file = folder / "it.js"
    file.write_text(code, encoding="utf-8")
    return module(name, lambda _: file)


@pytest.mark.ci
def test_modules_import_each_other_in_no_circle() -> None:
    """Neither at once nor later, but for the modules whose address is only known when they are needed."""
    graph = {
        name: {*module(name).imports, *(it for it in module(name).fetches if "${" not in it)}
        for name in MODULES
    }
    assert len(list(TopologicalSorter(graph).static_order())) >= len(MODULES)


@pytest.mark.ci
def test_what_a_module_fetches_later_is_served() -> None:
    """The server finds those addresses in the text, where a quote inside of `${…}` would hide one."""
    addresses = {it for name in MODULES for it in module(name).fetches}
    files = {it for address in addresses for it in STATIC.glob(re.sub(r"\$\{.*?\}", "*", address))}
    assert {it.relative_to(STATIC).as_posix() for it in files} <= fetched_later()


@pytest.mark.ci
@pytest.mark.parametrize("names", split(MODULES, 100))
def test_imports_are_found_in_the_text(names: list[str]) -> None:
    """Without reading it as a program, as `closure` does."""
    assert [name for name in names if names_with_imports([name]) != closure([name]).keys()] == []


@pytest.mark.ci
def test_no_module_exports_a_variable_that_changes() -> None:
    query = '(export_statement declaration: (lexical_declaration "let")) @it'
    assert not [name for name in MODULES if find_nodes(parse_code((STATIC / name).read_bytes()), query)]


def test_only_the_way_to_the_server_and_two_pages_wait() -> None:
    """Others may be used as soon as they have been fetched."""
    waiting = {name for name in MODULES if module(name).waits}
    assert waiting == {"js/core/server.js", "js/teach/lti/register-main.js", "js/site/unkept-main.js"}


@pytest.mark.parametrize(
    ("code", "wanted"),
    [
        ("export const a = 1, b = a + 1;", {"a": 1, "b": 2}),
        ("const own = 3;\nexport { own as its };", {"its": 3}),
        ("export default { x: 1 };", {"default": {"x": 1}}),
        ("export function* f() {}\nexport class C {}\nexport const n = [...f()].length;", {"n": 0}),
        (
            "export const t = `a  ${ [1, 2].map((n) => `${n} ${n}`) }  // b`;",
            {"t": "a  1 1,2 2  // b"},
        ),
        ("export const r = /[/]\\/ +/.test('//  '); // no comment */", {"r": True}),
        ("export async function* f() { await 0; }\nexport const g = 1;", {"g": 1}),
        ("const n = 4, r = / /.source.length;\nexport const m = 8 / n / r - -n + + +n", {"m": 10}),
        ("let n = 5;\nconst f = (a,) => { while (--n > a); };\nf(1,);\nexport const m = n;", {"m": 1}),
        ("let n = 1\n++n\n/* two\nlines */\nexport const m = n + +1 - -1", {"m": 4}),
    ],
)
def test_a_function_gives_what_the_module_exports(
    code: str, wanted: dict[str, object], tmp_path: Path
) -> None:
    function = written_as(code, tmp_path).function
    assert json.loads(run(f"console.log(JSON.stringify(({function})()))", tmp_path)) == wanted


def test_every_way_to_import(tmp_path: Path) -> None:
    code = """import one, {two as second} from '../b.js';
import * as all from '../b.js';
import '../c.js';
export {two as again} from '../b.js';
export const sum = one + second + all.two;"""
    it = written_as(code, tmp_path)
    assert it.imports == ("js/b.js", "js/c.js")
    modules = "const modules = {get: () => ({default: 1, two: 2})};"
    assert run(f"{modules} console.log(JSON.stringify(({it.function})()))", tmp_path) == '{"again":2,"sum":5}'


def test_a_module_runs_once_and_parts_come_when_they_are_needed(tmp_path: Path) -> None:
    """Shipped modules without a page: what a lens needs that the page has already is not fetched again."""
    page = closure(["js/core/reduce.js"])
    part = [it for name, it in closure(["js/lenses/raft.js"]).items() if name not in page]
    code = f"{loader()}{functions(page.values())}{functions(part)}"
    code += "const lens = () => modules.get('js/lenses/raft.js');"
    code += "console.log(lens() === lens(), typeof lens().default)"
    assert run(code, tmp_path) == "true function"


@pytest.mark.ci
def test_every_module_is_a_program_once_it_is_joined(tmp_path: Path) -> None:
    """Node only reads it: most modules need a page to run."""
    page = tmp_path / "all.mjs"
    page.write_text(loader() + functions(map(module, MODULES)), encoding="utf-8")
    done = node(["--check", str(page)], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr


def test_what_a_page_has_is_in_no_part() -> None:
    _, path = modules_of("core-pages/room-main.js", "core/store.js", "lenses/raft.js").addresses(False)
    assert path == "bundles/core-pages/room-main/js/lenses/raft.js"
    part = bundle_at(path.removeprefix("bundles/"))
    assert part is not None
    assert "modules.functions['js/lenses/raft.js']" in part
    assert "modules.functions['js/core/store.js']" not in part
    assert bundle_at("nothing.js") is None


@for_each(
    "path",
    [
        *(
            "stage.css",
            "+".join(["stage"] * 9) + ".css",
            "stage+room.css",
            "../css/stage.css",
            "core",
            "\0.js",
        ),
        *(
            "core/store.js",
            "room/around.js",
            "core-pages/room-main/js/core/store.js",
            "core/store/js/lenses/raft.js",
        ),
        *(
            "core-pages/room-main/js/lenses/nobody.js",
            "core-pages/room-main/js/../js/lenses/raft.js",
            "a" * 300 + ".js",
            "core-pages/room-main/js/\0.js",
        ),
    ],
)
def test_there_are_bundles_only_for_the_names_that_pages_use(path: str) -> None:
    assert bundle_at(
        "room+room-header+board+stage+ring+stage-frame+stage-chips+stage-window+controls+quiet.css"
    )
    assert bundle_at(path) is None


def test_joined_styles_say_the_same_in_fewer_characters() -> None:
    sheets = [f"static/css/{name}.css" for name in ("tokens", "base")]
    written = "".join((STATIC.parent / sheet).read_text(encoding="utf-8") for sheet in sheets)
    joined = bundle_at("tokens+base.css")
    assert joined is not None
    assert len(joined) < 0.9 * len(written)
    assert 'content:", "' in joined, "what people read keeps its space"
    assert _rules(joined) == _rules(written)


@pytest.mark.parametrize(
    "value",
    [
        '"a  b"',
        "'a: b; } 0.5, c'",
        '"/* a */"',
        '"/*"',
        r'"a\"  b\\"',
        '"it\'s  so"',
        '"a\\\n  b"',
        "url(a/*/b-0.5.svg)",
        "URL(data:a;b,0.5;})",
        "url(\"data:image/svg+xml,<g opacity='0.5'  d='M0, 0'/>\")",
        r"a\: b\31  c",
        "a\N{NO-BREAK SPACE}b",
    ],
)
def test_strings_urls_and_escapes_in_styles_stay_as_written(value: str) -> None:
    written = f"/* it's \" */a {{\n  b: {value};\n  c: 0.5,  'd'; /* url( */\n}}\n"
    assert minify_css(written) == f"a{{b:{value};c:.5,'d'}}"


def _rules(styles: str) -> list[str]:
    """Each rule without the spaces that mean nothing."""
    rules = tinycss2.parse_stylesheet(styles, skip_comments=True, skip_whitespace=True)
    texts = (re.sub(r"/\*.*?\*/", "", rule.serialize(), flags=re.DOTALL) for rule in rules)
    return [re.sub(r"\s|(?<![\w.])0(?=\.\d)", "", text).replace(";}", "}") for text in texts]


@pytest.mark.ci
def test_what_modules_fetch_later_is_found_in_their_text() -> None:
    assert fetched_later() == {*_fetchers()}


def test_comments_stay_where_they_are() -> None:
    assert minify(b"// a\nconst b = 'c // d' /* e */ + `/* f */`;\n") == b"let b='c // d'+`/* f */`;"


SPACE_MATTERS = [
    "let a = 1\n.5\nreturn a",
    "let a = 1, b = a\n.5.toFixed()\nreturn b",
    "return 1 .toString() + 2\n.toFixed(1) + 3. .toFixed()",
    "return [1. in [0, 0], /a/ instanceof RegExp, 0 ? .5 : .25, 6 / /ab/.source.length]",
    "let a = 1, b = 2; return [a + +b, a - -b, a++ + b, a + ++b, a - --b, a-- > b, a < !--b]",
    "let a = 1, b = 1\na\n++\nb\nreturn [a, b]",
    "return\n1",
    "return /* one\ntwo */ 1",
    "return /* one\u2028two */ 1",
    "let a = 1\rlet b = 2\rreturn a + b",
    "return typeof/**/ä + typeof \\u0061 + typeof $",
    "function* f() { yield\n1 } return [...f()]",
    "class A { a = 1\nb\n*c() {}\nstatic #d = 2; static e = #d in A } return [new A(), A.e]",
    "let n = 0; { while (n++ < 3); } { if (n) {} else; } { end:; } return [n, [1, , ].length, [,].length]",
    "let n = 1; if (n) { n++ }\n++n; const f = () => { return n }\nfunction g() {}\nreturn [f(), g()]",
    "let a; if (!a) a = function () {}\nelse a = class {}\nfor (const b of [1]) a = { b }\nreturn a",
    "let n = 0; for (const a of [0.5, 0., 10.5])\nif (a)\nn += a ? 0.25 : 0\nelse\nn++\nreturn n",
    "let n = 0; do n++; while (n < 2)\nreturn n",
    "return [`a ,) ;} ${ { b: 1, }.b }\n  c`, ' ,) ', / ,\\) ;}/.source]",
]


def test_a_minified_program_does_the_same(tmp_path: Path) -> None:
    def results(bodies: list[str]) -> dict[str, str]:
        code = f"for (const body of {json.dumps(bodies)}) console.log(JSON.stringify([Function(body)()]))"
        return dict(zip(SPACE_MATTERS, run(code, tmp_path).splitlines(), strict=True))

    assert results([minify(body.encode()).decode() for body in SPACE_MATTERS]) == results(SPACE_MATTERS)


@pytest.mark.ci
@for_each("name", MODULES, sample=60)
def test_a_minified_module_has_the_same_syntax_tree(name: str) -> None:
    it = module(name)
    trees = (str(parse_code(code.encode())) for code in (it.function_text, it.function))
    written, minified = (re.sub(r" (\w+: )?\(comment\)", "", tree) for tree in trees)
    assert minified == written


@pytest.mark.parametrize(
    ("code", "wanted"),
    [
        (
            "export default function lens(a) { return a; }\nexport const it = lens(2);",
            {"it": 2, "default": "f"},
        ),
        ("export default function (a) { return a; }", {"default": "f"}),
        ("export default class { }", {"default": "f"}),
        (
            "export const { a, b: { c }, ...d } = { a: 1, b: { c: 2 }, e: 3 };",
            {"a": 1, "c": 2, "d": {"e": 3}},
        ),
        ("export const [x, y = 5] = [4];", {"x": 4, "y": 5}),
        ("export * from './b.js';\nexport const two = 3;", {"one": 1, "two": 3}),
        ("export * as all from './b.js';", {"all": {"default": 0, "one": 1, "two": 2}}),
        ("export { default, one as 'first' } from './b.js';", {"default": 0, "first": 1}),
        ("let y = 1;\nexport const it = 1 < !--y;", {"it": False}),
        (
            "const x = 1, f = (a = x) => { const x = 2; return [a, x]; };\nexport const it = f();",
            {"it": [1, 2]},
        ),
    ],
)
def test_every_form_of_export(code: str, wanted: dict[str, object], tmp_path: Path) -> None:
    function = written_as(code, tmp_path).function
    begin = "const modules = {get: () => ({default: 0, one: 1, two: 2})};"
    said = "JSON.stringify(it, (_, value) => typeof value === 'function' ? 'f' : value)"
    assert json.loads(run(f"{begin} const it = ({function})(); console.log({said})", tmp_path)) == wanted


@pytest.mark.parametrize(
    ("code", "why"),
    [
        ("export let n = 1;", "a variable that may change: export let n = 1"),
        ("export var n = 1;", "a variable that may change: export var n = 1"),
        ("import all from './a.json' with { type: 'json' };", "what is no module"),
    ],
)
def test_what_cannot_be_joined_is_named_and_served_as_it_was_written(
    code: str, why: str, tmp_path: Path
) -> None:
    file = tmp_path / "mine.js"
    file.write_text(code, encoding="utf-8")
    with pytest.raises(CannotJoin, match=why):
        module("js/lenses/mine.js", lambda _: file)
    served = bundle_at(
        "core-pages/room-main/js/lenses/mine.js", lambda name: file if "mine" in name else STATIC / name
    )
    assert served is not None
    assert "import * as it from'../../../../../js/lenses/mine.js'" in served
