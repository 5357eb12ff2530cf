/** What somebody chooses or drops, a folder, its files or a .zip, as one .zip. */

/** @typedef {{path: string, file: File}} Found */

const WANTED = /(^|\/)(lesson|en|zh)\.toml$/i;
const ZIP = /\.zip$/i;
/** Folders within folders that are looked into. */
const DEEPEST = 3;
/** Bytes; `app/learn/lessons/zipped.py` has the same. */
export const MOST = 1_000_000;

/** @param {Iterable<File>} files of an input */
export const chosenFiles = files => [...files].map(file => ({path: file.webkitRelativePath || file.name, file}));

/** @param {DataTransfer} dropped @returns {Promise<Found[]>} */
export async function dropped({items}) {
  const entries = [...items].map(item => item.webkitGetAsEntry()); // all at once: afterwards they are gone
  return (await Promise.all(entries.map(entry => filesWithin(entry, 0)))).flat();
}

/** @param {any} entry @param {number} depth @returns {Promise<Found[]>} */
async function filesWithin(entry, depth) {
  if (entry?.isFile)
    return [
      {
        path: entry.fullPath.slice(1),
        file: await new Promise((found, lost) => {
          entry.file(found, lost);
        }),
      },
    ];
  if (!entry?.isDirectory || depth > DEEPEST || entry.name.startsWith('.')) return [];
  const reader = entry.createReader(),
    found = [];
  for (;;) {
    const some = await new Promise((read, lost) => {
      reader.readEntries(read, lost);
    });
    if (!some.length) return found.flat();
    found.push(...(await Promise.all(some.map((/** @type {any} */ one) => filesWithin(one, depth + 1)))));
  }
}

/** @param {File} file */
const bytesOf = async file => new Uint8Array(await file.arrayBuffer());

/** @param {Found[]} found @returns {Promise<Uint8Array|null>} none: it is too large */
export async function packed(found) {
  const zip = found.length === 1 && ZIP.test(found[0].path);
  const wanted = zip ? found : found.filter(({path}) => WANTED.test(path));
  if (wanted.reduce((sum, {file}) => sum + file.size, 0) > MOST) return null;
  if (zip) return bytesOf(found[0].file);
  const files = await Promise.all(wanted.map(async ({path, file}) => [path, await bytesOf(file)]));
  const {zipSync} = await import('../../../vendor/fflate/browser.js');
  return zipSync(Object.fromEntries(files));
}
