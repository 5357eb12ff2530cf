/** In a lesson, a touch on a server or a message begins a detour: the same moment in a quiet room, with that touch arranged. */

import {handOver} from '../../core/handover.js';
import {openRoom} from './source.js';

/** @param {import('../../types.js').LessonCtx} ctx @param {import('./card.js').Card} card */
export function offerTouches(ctx, card) {
  const {navigation} = card;
  const {actions, playhead} = ctx;
  const isChoosingNode = () =>
    navigation.phase === 'ask' && navigation.step.predict?.choices.some(({id}) => playhead.shown.view?.nodes[id]);
  const enabled = () => (!isChoosingNode() && !card.isFixed && !ctx.away.isAway) || 'actions.why.unknown';
  const stop = () => navigation.player.isRunning && navigation.toggle();

  /** @param {[string, unknown]} touch */
  function detour(touch) {
    stop();
    const {lesson, step} = navigation;
    const {seq, time} = navigation.detourStart;
    const how = {show: lesson.services.length > 1 ? step.show : [], picture: step.picture, isTouched: true};
    return card.goTo(async () => {
      const address = await openRoom(lesson.name, {step: step.id, seq, time: Math.floor(time)}, how);
      handOver(address, {touch});
      return address;
    });
  }

  actions.add({id: 'time.stop', label: 'actions.time.pause', enabled, run: stop});
  actions.add({
    id: 'node.click',
    label: 'actions.power',
    enabled: (_, id) => (playhead.shown.view?.nodes[id]?.client ? 'actions.why.unknown' : enabled()),
    run: (_, id) => detour(['node.click', id]),
  });
  actions.add({
    id: 'message.touch',
    label: 'actions.message.drop',
    enabled,
    run: (_, id) => detour([navigation.player.isRunning ? 'time.stop' : 'message.touch', id]),
  });
  actions.add({
    id: 'network.partition',
    label: 'actions.partition',
    enabled,
    run: (_, sides) => detour(['network.partition', sides]),
  });
}
