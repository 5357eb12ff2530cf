/** Which lines of a shell's output, or of a pasted text, are commands. */

/** As in `[zk: localhost:2181(CONNECTED) 3]` and `[zkshell: 3]` (protocols/zookeeper/shell/pasted.py). */
const PROMPT = /^\[zk(?:shell)?(?::(?:[^[\]]|\[[^[\]]*\])*)?\]\s*/;
const COMMAND = /^(ls|create|[gs]et|stat|del|rmr|sync|add|remove|list)\w* (.* )?\//;
const WITHOUT_PATH =
  /^(addauth|close|config|connect|getEphemerals|help|history|printwatches|quit|redo|version|whoami)( |$)/;

/** In a transcript, a line without a prompt is output, unless it is a command with a path and not the answer to a `get`.
 * Other commands also stand in the output of `help`, so they count only if all such lines are commands. @param {string} text */
export function commandsIn(text) {
  const lines = text
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean);
  if (lines.length < 2 || !lines.some(line => PROMPT.test(line))) return {commands: lines, skipped: 0};
  const plain = lines.filter(line => !PROMPT.test(line));
  const isScript = plain.length > 1 && plain.every(line => COMMAND.test(line) || WITHOUT_PATH.test(line));
  const isData = (/** @type {number} */ i) => i > 0 && PROMPT.test(lines[i - 1]) && /\]\s*get /.test(lines[i - 1]);
  const typed = lines.filter((line, i) => isScript || PROMPT.test(line) || (COMMAND.test(line) && !isData(i)));
  return {commands: typed.map(line => line.replace(PROMPT, '')).filter(Boolean), skipped: lines.length - typed.length};
}

const NOT_FOUND = /^Command not found: Command not found (.*)/s;

/** As in protocols/zookeeper/sealed.py. */
const SEALED = /~sealed~[\w-]+/g;

/** A line with dots for each sealed value, and a sealed login as it was typed. @param {string} text */
const withDots = text => text.replace(/addauth sealed (?=\S*~sealed~)/, 'addauth digest ').replace(SEALED, '•••');

/** zkCli answers an unknown command with the list of all commands. The page shows one line instead, and dots for
 * what is sealed; the trace and the copied text keep it all.
 * @param {{number: number, text: string}[]} output @param {import('../../types.js').I18n} i18n */
export function withoutUsage(output, {t}) {
  /** @type {typeof output} */ const shown = [];
  const isUsage = (/** @type {string} */ text = '') => /^(\t|ZooKeeper -server )/.test(text);
  for (const line of output) {
    const name = NOT_FOUND.exec(line.text)?.[1];
    while (name !== undefined && isUsage(shown.at(-1)?.text)) shown.pop();
    shown.push({...line, text: name === undefined ? withDots(line.text) : t('zk.shell.unknown', {name})});
  }
  return shown;
}

/** Whether somebody typed this line of the output. @param {any} line */
export const isTyped = line => line.text.startsWith('[zk: ');

/** The last command of an output, without its prompt, and the lines printed since. @param {{text: string}[]} output */
export function lastExchange(output) {
  const at = output.findLastIndex(isTyped);
  if (at < 0) return null;
  const [typed, ...answer] = output.slice(at).map(line => line.text);
  return {command: typed.replace(PROMPT, ''), answer: answer.filter(Boolean)};
}
