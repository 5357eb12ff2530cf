/** Goes on from a snapshot as a page does, needs more memory than there was, and reads what is not in it:
 * `node goes_on.mjs STATIC SNAPSHOT PROGRAM NAMES`. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [files, snapshot, program, names] = process.argv.slice(2);
const runtime = join(files, 'vendor', 'pyodide', '/');
const load = (...path) => import(pathToFileURL(join(files, ...path)).href);
globalThis.self = globalThis;
globalThis.XMLHttpRequest = class {
  open(_, path) { Object.assign(this, { status: 200, response: readFileSync(path) }); }
  send() {}
};
const { load: loadPython } = await load('js', 'core', 'program', 'python.js');
const { servedParts } = await load('js', 'core', 'program', 'served.js');
const pyodide = Promise.all(['pyodide.js', 'pyodide.asm.js'].map((name) => load('vendor', 'pyodide', name)));
const file = async (path) => new Response(readFileSync(path));
const kept = servedParts(Promise.resolve(new Uint8Array(readFileSync(snapshot))), runtime, program);
const python = await loadPython(pyodide, runtime, file, {}, kept);
process.stdout.write(python.runPython(`
import app.site.worker, json, sys
from hashlib import sha256
from pathlib import Path
was = [name in sys.modules for name in ("quorumscope", "sched")]
import quorumscope, sched
from app.operate.configs.written import read_written
from app.sim.files import parse_toml
json.dumps({
    "toml 1.1": parse_toml('t = { a = "x", }'),
    "room": sum(len(some) for some in [bytes(1000) for _ in range(100_000)]),
    "there": was,
    "xml": read_written("<!DOCTYPE a [<!ENTITY b 'c'>]><configuration><a>&b;</a></configuration>")[0].value,
    "files": sha256(b"".join(Path("/program", name).read_bytes() for name in json.loads('${names}'))).hexdigest(),
})
`));
process.exit(0);
