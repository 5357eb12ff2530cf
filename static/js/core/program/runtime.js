/** The files of the program, and of the Python that runs it. */

/** As it is before Pyodide is given another (python.js). */
const load = globalThis.fetch.bind(globalThis);

/** All that the program needs to work without a network. @param {string} runtime its folder @param {string} program */
export const filesOf = (runtime, program) => [program, ...RUNTIME_FILES.map(name => runtime + name)];

const RUNTIME_FILES = [
  ...['pyodide.js', 'pyodide.asm.js', 'library.zip', 'packages.zip.zst', 'chardet.zip'],
  ...['pyodide.asm', 'msgspec._core', 'pydantic_core._pydantic_core'].map(name => `${name}.wasm.gz`),
];

/** @type {(response: Response) => Response} */ let observe = response => response;

/** From now on, each file passes through this function. @param {typeof observe} observer */
export function observeFiles(observer) {
  observe = observer;
}

/** @param {string} url @returns {Promise<Response>} */
export async function fetchFile(url) {
  const response = await load(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return observe(response);
}

/** For Python, which waits for the file. @param {string} url */
export function fetchBlocking(url) {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  request.responseType = 'arraybuffer';
  request.send();
  if (request.status !== 200) throw new Error(`${url}: ${request.status}`);
  return new Uint8Array(request.response);
}

/** Static hosts compress no WebAssembly, so a site has it compressed. @param {string} url @returns {Promise<Response>} */
async function fetchUnpacked(url) {
  const {body} = await fetchFile(`${url}.gz`);
  return new Response(body?.pipeThrough(new DecompressionStream('gzip')), {
    headers: {'Content-Type': 'application/wasm'},
  });
}

/** @param {Response|Promise<Response>} response @returns {Promise<Uint8Array<ArrayBuffer>>} */
export const bytes = async response => new Uint8Array(await (await response).arrayBuffer());

/** WebAssembly, `whole` where somebody between here and the files unpacks it; a service worker of an older version does not.
 * @param {string} url @param {boolean} whole */
export const wasm = (url, whole) => (whole ? fetchFile(url).catch(() => fetchUnpacked(url)) : fetchUnpacked(url));
