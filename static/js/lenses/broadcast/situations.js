/** What can be going on in the chat, the most urgent first. */

import {CALM, TROUBLE, TURN, WORK, absent, atRest, stuckIn, tell} from '../situations/telling.js';

/** @import {Scene} from '../shared/scene.js' */
/** @typedef {{sender: string, number: number, text: string, order: string, vector: number[], position: number}} Post */

/** @param {{sender: string, number: number}} post */
export const idOf = ({sender, number}) => `${sender}.${number}`;
/** What a node has delivered, oldest first. @param {Scene} scene @param {string} id @returns {Post[]} */
export const chatOf = (scene, id) => scene.state(id).chat ?? [];
/** @param {Scene} scene @param {string} id @returns {Post[]} */
export const heldBy = (scene, id) => scene.state(id).held ?? [];
/** The messages that are on their way. @param {Scene} scene @returns {{dst: string, post: Post}[]} */
export const flyingIn = ({view, lens}) =>
  Object.values(view.messages)
    .filter(m => m.service === lens.service)
    .map(({dst, fields}) => ({dst, post: fields.post ?? fields}));

/** Whether the sender of `post` had sent or delivered `other`, or a later message of the same node.
 * @param {Scene} scene @param {Post} post @param {Post} other */
const follows = ({members}, post, other) =>
  idOf(post) !== idOf(other) && post.vector[members.indexOf(other.sender)] >= other.number;

/** The first message that a held one waits for. One that no node remembers has its name for words.
 * @param {Scene} scene @param {string} id @param {Post} post @returns {{name: string, text: string}} */
export function awaitedBy(scene, id, post) {
  const {latest = {}, skipped = [], position = 0} = scene.state(id);
  const next = (/** @type {string} */ sender) =>
    Number(skipped.find((/** @type {string} */ name) => name.startsWith(`${sender}.`))?.split('.')[1]) ||
    (latest[sender] ?? 0) + 1;
  const isNeeded = (/** @type {string} */ sender, /** @type {number} */ i) =>
    sender === post.sender ? next(sender) < post.number : post.order === 'causal' && next(sender) <= post.vector[i];
  const sender = scene.members.find(isNeeded) ?? post.sender;
  const name = post.order === 'total' ? `#${position + 1}` : idOf({sender, number: next(sender)});
  const found = scene.members
    .flatMap(node => [...chatOf(scene, node), scene.state(node).said ?? []].flat())
    .find(one => name === idOf(one) || name === `#${one.position}`);
  return found ? {name: idOf(found), text: found.text} : {name, text: name};
}

/** A node that shows one of these messages before another that it follows.
 * @param {Scene} scene @param {Post[]} posts @returns {{node: string, post: Post, other: Post}|undefined} */
export function tooEarly(scene, posts) {
  for (const node of scene.members) {
    const ids = chatOf(scene, node).map(idOf);
    const place = (/** @type {Post} */ post) => (ids.includes(idOf(post)) ? ids.indexOf(idOf(post)) : ids.length);
    for (const post of posts) {
      const other = posts.find(one => follows(scene, post, one) && place(post) < place(one));
      if (other) return {node, post, other};
    }
  }
  return undefined;
}

/** Two nodes that show two of these messages in opposite orders: `node` has `text` first.
 * @param {Scene} scene @param {Post[]} posts */
export function disagreement(scene, posts) {
  const chats = scene.members.map(id => ({id, ids: chatOf(scene, id).map(idOf)}));
  const showing = (/** @type {Post} */ a, /** @type {Post} */ b) =>
    chats.find(({ids}) => ids.includes(idOf(a)) && ids.indexOf(idOf(a)) < ids.indexOf(idOf(b)))?.id;
  for (const a of posts)
    for (const b of posts) {
      const [node, witness] = [showing(a, b), showing(b, a)];
      if (node && witness) return {node, witness, text: a.text, other: b.text};
    }
  return undefined;
}

/** The last two lines of the longest chat, unless somebody has spoken after both. @param {Scene} scene */
function latestPosts(scene) {
  const [busiest] = [...scene.members].sort((a, b) => (scene.state(b).count ?? 0) - (scene.state(a).count ?? 0));
  const posts = chatOf(scene, busiest).slice(-2);
  const said = scene.members.flatMap(id => scene.state(id).said ?? []);
  return said.some(one => posts.every(post => follows(scene, one, post))) ? [] : posts;
}

/** @param {Scene} scene @returns {import('../../types.js').Situations} */
export function situation(scene) {
  const posts = latestPosts(scene);
  const flying = flyingIn(scene);
  const early = tooEarly(scene, posts);
  const differs = !early && disagreement(scene, posts);
  const found = [
    ...scene.up.map(node => holding(scene, node)),
    early && tell('broadcast.early', wordsOf(early), TROUBLE, early.node, idOf(early.post)),
    differs && tell('broadcast.differ', differs, TURN, ...posts.map(idOf)),
    flying[0] && tell('broadcast.flying', {text: flying[0].post.text}, WORK, idOf(flying[0].post)),
  ].flatMap(told => told || []);
  if (flying.length) return found;
  const rest = atRest(scene, tell('broadcast.idle', {}, CALM));
  return absent(scene).length ? [rest, ...found] : [...found, rest];
}

/** @param {{node: string, post: Post, other: Post}} early */
export const wordsOf = ({node, post, other}) => ({node, text: post.text, other: other.text});

/** What a node holds back, if anything. @param {Scene} scene @param {string} node */
export function holding(scene, node) {
  const [post] = heldBy(scene, node);
  if (!post) return null;
  const {name, text: other} = awaitedBy(scene, node, post);
  const coming = [...heldBy(scene, node), ...flyingIn(scene).flatMap(m => (isFor(node, m) ? m.post : []))];
  const params = {node, text: post.text, other};
  return coming.some(one => idOf(one) === name)
    ? tell('broadcast.held', params, TURN, node, idOf(post), name)
    : tell('broadcast.lost', params, TROUBLE, node, idOf(post), name);
}

/** What is on its way to the sequencer is for all nodes. @param {string} node @param {{dst: string, post: Post}} message */
const isFor = (node, {dst, post}) => dst === node || (post.order === 'total' && !post.position);

/** @param {Scene} scene */
export function limits(scene) {
  const nodes = absent(scene);
  const [sequencer] = scene.members;
  if (!nodes.length) return null;
  const isPaused = !scene.cut.size && nodes.every(id => scene.view.nodes[id].status === 'paused');
  return nodes.includes(sequencer) && scene.members.every(id => scene.state(id).order === 'total')
    ? stuckIn(tell('broadcast.no-sequencer', {node: sequencer}, CALM))
    : tell('broadcast.without', {nodes, isPaused}, CALM, nodes.join());
}
