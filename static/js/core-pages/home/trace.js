/** A run that was exported (`trace.json`), as the journal that makes it again. */

/** @param {string} text @returns {Record<string, any>|null} null where it is no such file */
export function journalOf(text) {
  if (!text.trimStart().startsWith('{')) return null;
  let run;
  try {
    run = JSON.parse(text);
  } catch {
    return null;
  }
  const {config, journal, events} = run;
  if (!config || !Array.isArray(journal) || !Array.isArray(events)) return null;
  const [seq, time] = events.at(-1) ?? [0, 0];
  return {config, commands: journal, seq, time: Math.max(time, journal.at(-1)?.[1] ?? 0)};
}
