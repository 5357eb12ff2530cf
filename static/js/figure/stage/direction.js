/** A lesson's direction: what its step is about. The shot (shot.js) is made from it. */

/** @typedef {[kind: string, names: string[]][]} Objects */
/**
 * @typedef {object} Direction
 * @property {Objects} focus
 * @property {Objects} [named] by the words that are said: never dimmed, and outlined if they are on the board
 * @property {string[]} [hide] parts of the figure
 * @property {number} [since] the event at which the step began: what has finished since then is still followed
 * @property {boolean} [hasPanel] it takes the place of a hidden board, so none is kept for that
 * @property {boolean} [prefersBoard] where there is room for only one part
 * @property {boolean} [asks] whether the step has a question
 * @property {boolean} [isAsked] whether that question is open, so that no message is left out which its answer may depend on
 * @property {string[]} [planned] the commands of the faults and repairs that the open question announces, to be drawn as marks
 * @property {boolean} [namesTimers] whether the sentence stresses the timers
 * @property {string[]} [topics] the side facts that the step declares: `TOPICS` in app/learn/lessons/lesson.py
 * @property {boolean} [hasShell] whether the clients' terminals stand beside the stage
 * @property {string[][]} [pointers] what each sentence of the step or the scenario points at, from which the picture is chosen
 * @property {number} [from] the event at which the sentence begins, if that is not `since`
 * @property {number} [until] the event at which the step ends
 * @property {import('../../lenses/shared/stake-types.js').Named} [tagged] the entry at stake
 * @property {boolean} [isLecture] whether a class sees it: its panels then keep to names and verdicts, also during a question
 * @property {string[]} [vectors] the vector timestamps that the sentence stresses
 * @property {string} [picture] `tree`, or '' for the ring. Without it, as in a class's detour, the picture stays
 * @property {import('../history/client-model.js').Lanes|null} [lanes] the clients' lanes, in place of the board
 * @property {string[]} [fields] of znodes, which the step declares
 * @property {string[][][]} [partitions] all that the lesson makes: a class has its run only up to the current step
 */

/** @param {Objects} objects @param {string} wanted */
export const namesOf = (objects, wanted) => objects.flatMap(([kind, names]) => (kind === wanted ? names : []));

/** Whether a scenario has the room's picture, because its sentences point at things.
 * @param {import('../../core/wire.js').ScriptStep[]|undefined} script */
export const hasPointers = script => Boolean(script?.some(({point}) => point));

/** @param {string} link */
export const ends = link => link.split('->').map(end => end.trim());

/** The nodes and clients that these objects are or connect. @param {Objects} objects */
export const endpointsOf = objects => [
  ...namesOf(objects, 'node'),
  ...namesOf(objects, 'client'),
  ...namesOf(objects, 'link').flatMap(ends),
];

/** @param {Objects} objects @param {import('../../types.js').View|null} view */
export function messagesOf(objects, view) {
  const [types, links] = [namesOf(objects, 'message'), namesOf(objects, 'link').map(link => `${ends(link)}`)];
  return Object.values(view?.messages ?? {}).filter(m => types.includes(m.type) || links.includes(`${m.src},${m.dst}`));
}

/** With both types and links in focus, a message between nodes must match both.
 * @param {Objects} focus @param {import('../../types.js').View|null} view */
export function followedIn(focus, view) {
  const [types, links] = ['message', 'link'].map(wanted => focus.filter(([kind]) => kind === wanted));
  if (!types.length || !links.length) return messagesOf(focus, view);
  const onLinks = messagesOf(links, view);
  return messagesOf(types, view).filter(m => onLinks.includes(m) || [m.src, m.dst].some(id => view?.nodes[id].client));
}

/** The clients in focus, then those that the words name. @param {Direction} [direction] */
export const clientsIn = ({focus, named = []} = {focus: []}) => namesOf([...focus, ...named], 'client');

/** Who is on the stage while a step hides the others, or null for everybody. @param {Direction} direction */
export const presentIn = ({focus, named = [], hide}) =>
  hide?.includes('others') && endpointsOf(focus).length ? endpointsOf([...focus, ...named]) : null;

/** Who has full contrast. Without a node or client in focus that is everybody, which is null.
 * @param {Direction} direction @param {import('../../types.js').View|null} view */
export function litBy({focus, named = []}, view) {
  if (!endpointsOf(focus).length) return null;
  const all = [...focus, ...named];
  return [
    ...endpointsOf(all),
    ...messagesOf(all, view).flatMap(m => [m.src, m.dst]),
    ...namesOf(all, 'board').flatMap(name => name.split(' ')),
  ];
}
