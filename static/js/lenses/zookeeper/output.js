/** What a client of ZooKeeper has printed last, short enough for its label. Like all of ZooKeeper's output, it is English. */

/** @typedef {{text: string}} Said */

export const PROMPT = /^\[zk: [^\]]*\] /;
const EVENT = /^WatchedEvent .*type:(Node\w+) path:(\S+)/;
/** A sequential znode is known by its number. */
const SEQUENTIAL = /[^\s/]*(?<!\d)(0\d{9})\b/g;

/** @param {Said[]} output @param {string} id the client's name, with which programs begin their lines
 * @param {(command: string) => string} [silent] what is said of a command that has printed nothing */
export function lastOutput(output, id, silent = command => command) {
  const lines = output.filter(({text}) => text && (EVENT.test(text) || !/^(WATCHER|WatchedEvent)/.test(text)));
  const last = lines.at(-1);
  if (!last) return '';
  const [, event, path] = EVENT.exec(last.text) ?? [];
  const typed = lines.findLastIndex(({text}) => PROMPT.test(text));
  const said = event ? `${event} ${path}` : typed >= 0 ? answerTo(lines.slice(typed), silent) : last.text;
  return (said.startsWith(`${id} `) ? said.slice(id.length + 1) : said).replace(SEQUENTIAL, (_, n) => `#${Number(n)}`);
}

/** A command and its answer; or the answer alone, if that is a sentence. Of a znode's numbers, its version.
 * @param {Said[]} lines from the prompt on @param {(command: string) => string} silent */
function answerTo(lines, silent) {
  const [typed, ...answers] = lines.map(({text}) => text).filter(text => !EVENT.test(text));
  const command = typed.replace(PROMPT, '');
  const isStat = answers.at(-1)?.startsWith('numChildren');
  const answer = answers.findLast(text => !isStat || text.startsWith('dataVersion'));
  if (!answer) return silent(command);
  return /^[^[].* /.test(answer) ? answer : `${command} → ${answer}`;
}
