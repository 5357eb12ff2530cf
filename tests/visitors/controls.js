/** What a person can press in a room besides the invitations, and what the stage shows of it. */

import {pictureIn} from '../../static/js/figure/choice.js';
import {layout} from '../../static/js/figure/stage/layout.js';
import {clientModel, nodeModel} from '../../static/js/figure/stage/model.js';
import {linkMenu, messageMenu, nodeMenu} from '../../static/js/room/views/menu-contents.js';

/** Each with its target: the keys and bars, and the menus of a node, a client, a link and a message.
 * @param {any} ctx @returns {[string, any][]} */
export function controls(ctx) {
  const {nodes = {}, messages = {}} = ctx.playhead.shown.view ?? {};
  const [one, other] = Object.keys(nodes).filter(id => !nodes[id].client);
  const client = Object.keys(nodes).find(id => nodes[id].client);
  const [op, fields] = Object.entries(ctx.lens.described.operations ?? {})[0] ?? [];
  const menus = [
    nodeMenu(ctx, one),
    linkMenu({src: one, dst: other}),
    ...Object.keys(messages)
      .slice(0, 1)
      .map(id => messageMenu(ctx, Number(id))),
  ];
  const offered = menus
    .flatMap(({entries, more = []}) => [...entries, ...more].map(({id, target}) => [id, target]))
    .filter(([id]) => !AWAY.has(id));
  const ofClient = ['node.pause', 'node.resume', 'client.leave', 'client.loadOff', 'client.join'];
  const isAlone = (/** @type {any} */ {id, group, keys}) =>
    !AWAY.has(id) && (group === 'time' || group === 'page' || keys) && id !== 'branch.switch';
  return [
    ...offered,
    ...(client ? ofClient.map(id => [id, client]) : []),
    ...(client && op ? ['1', '2'].map(value => ['client.request', {client, text: [op, ...fields.map(name => FIELDS[name] ?? value)].join(' ')}]) : []),
    ...ctx.actions
      .list()
      .filter(isAlone)
      .map((/** @type {any} */ {id}) => [id, id === 'page.select' ? '9' : undefined]),
    ['network.partition', [[one], Object.keys(nodes).filter(id => id !== one && !nodes[id].client)]],
    ['node.click', other],
  ];
}

/** @type {Record<string, string>} */
const FIELDS = {key: 'x'};
/** They leave the room, let time go on, or go where a page has to fetch events. */
const AWAY = new Set(['page.class', 'page.search', 'story.why', 'time.toggle', 'time.reverse', 'time.home']);

/** All that a viewer can see while nothing moves by itself, and apart from that the moment. @param {any} ctx */
export function look(ctx) {
  const {playhead, selection, layers, opened, story, store} = ctx;
  const {view, time, seq, speed, playing} = playhead.shown;
  const names = Object.keys(view.nodes);
  const isClient = (/** @type {string} */ id) => view.nodes[id].client;
  const box = layout(
    900,
    600,
    names.filter(id => !isClient(id)),
    names.filter(isClient),
  );
  const figures = names.map(id =>
    isClient(id) ? clientModel(ctx, view, id, time) : nodeModel(ctx, view, id, time, box, []),
  );
  const {messages, network} = view;
  const stage = [pictureIn(ctx, view), figures, Object.values(messages).map(({id, held, arrives}) => [id, held, arrives]), network];
  const bar = [speed, playing, playhead.following, playhead.wantsPace, story.events, story.speed, story.background, story.asksFirst, store.branch];
  return {seen: JSON.stringify([stage, bar, selection.get(), [...layers], opened]), moment: [time, seq]};
}
