/** The room's gestures in a challenge: a drag cuts the network, and a touch loses a message, where the challenge allows that. */

/** @param {import('./played.js').Played} played */
export function offerGestures(played) {
  const {ctx, rules} = played;
  const verbs = rules.allow.length ? rules.allow : rules.moves.flatMap(move => move.do).map(text => text.split(' ')[0]);
  const isAtRest = () => !played.turns?.isTelling || Boolean(ctx.story?.isStepped);
  const enabled = () => (played.mayMove && isAtRest()) || 'lesson.moves.later';
  if (verbs.includes('partition')) {
    const run = (/** @type {unknown} */ _, /** @type {string[][]} */ sides) =>
      played.move([`partition ${sides.map(side => side.join(' ')).join(' | ')}`]);
    ctx.actions.add({id: 'network.partition', label: 'actions.partition', enabled, run});
  }
  if (verbs.includes('drop'))
    ctx.actions.add({
      id: 'message.touch',
      label: 'actions.message.drop',
      enabled,
      run: (_, id) => played.move([`drop #${id}`]),
    });
}
