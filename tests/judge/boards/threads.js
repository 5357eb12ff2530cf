/** Holds the marks of Paxos and Multi-Paxos against what each proposer's state was at the time. Reads runs from its input. */

import '../page.js';
import {readFileSync} from 'node:fs';
import {boardShapes} from '../../../static/js/figure/board/draw.js';
import {divideQuiet} from '../../../static/js/figure/board/parts.js';
import {askedBy} from '../../../static/js/figure/stage/asked.js';
import {briefBoard} from '../../../static/js/lenses/shared/boards/brief.js';
import {valueInk} from '../../../static/js/lenses/values.js';
import {Clock, makeContext} from '../theatre.js';
import {frameOf} from './frame.js';

const STAGES = {laptop: {w: 1366, h: 470, top: 12, type: 18}, phone: {w: 390, h: 480, top: 8, type: 14}};
const seen = new Set();
const keyOf = ({decree = 0, round, node}) => `${decree} ${round}.${node}`;
const same = (a, b) => JSON.stringify([...a].sort()) === JSON.stringify([...b].sort());

/** Notes each proposer's state while it works on a ballot. Its wish counts until it has picked a value. */
function remember(ballots, view, service) {
  for (const {status, services} of Object.values(view.nodes)) {
    const s = status !== 'crashed' && services[service]?.state;
    if (s?.phase !== 'prepare' && s?.phase !== 'accept') continue;
    const was = ballots.get(keyOf(s.ballot));
    if (was?.phase !== 'accept') ballots.set(keyOf(s.ballot), s);
  }
}

function claimsOfColumn({key, wish: [wish], thread, foot}, {wanted, value, phase, promises}, {rows}, isFollowed) {
  const reports = Object.entries(promises).filter(([, it]) => it);
  const order = ([, {ballot}]) => `${String(ballot.round).padStart(5, '0')} ${ballot.node}`;
  const highest = reports.filter(one => reports.every(other => order(one) >= order(other)));
  const isBound = phase === 'accept' && highest.length > 0;
  const isStruck = isBound && wanted !== null && wanted !== value;
  const promised = rows.filter(({cells}) => cells[key]?.text === 'promised').length;
  const marks = {thread: thread?.reporters.length, struck: isStruck, outbid: /outbid/.test(foot?.text)};
  for (const [name, is] of Object.entries({...marks, late: thread && isBound && promised > Object.keys(promises).length}))
    if (is) seen.add(name);
  const beads = Object.entries(promises).map(([id, it]) => `${id},${it ? valueInk(it.value) : ''}`);
  return {
    'the wish is what the proposer wanted': wanted === null || wish[0].text.endsWith(wanted),
    'only adoption strikes a wish out': Boolean(wish[0].isStruck) === isStruck,
    'the wish ends with the proposed value': phase !== 'accept' || wish.at(-1).text.endsWith(value),
    'the beads are the counted promises': !thread || wanted === null || same(Object.entries(thread.beads).map(String), beads),
    'the thread begins at the highest report': !isFollowed || same(thread.reporters, isBound ? highest.map(([id]) => id) : []),
    'the thread comes from its ballot': !isFollowed || !isBound || thread.source === keyOf(highest[0][1].ballot),
  };
}

function claimsOfPaxos(frame, ctx, ballots) {
  const board = briefBoard(frame.board, ctx.i18n);
  const followed = board.columns.find(({lit}) => lit) ?? board.columns.at(-1);
  const columns = board.columns.filter(({key}) => ballots.has(key));
  const source = followed?.thread.source;
  const isDrawn = stage => {
    const area = divideQuiet(stage, board.rows.length, '', {isHigher: true, showsAnswers: true}).board;
    const {grid, shapes} = boardShapes(board, area, stage.type, ctx.i18n);
    return grid.columns.some(({column}) => column.key === source) && JSON.stringify(shapes).includes('thread adopted');
  };
  const isDiscTrue = id => {
    const {isHollow, backs} = ctx.lens.quietDisc(frame.state(id), ctx);
    const {accepted} = frame.state(id);
    return accepted ? !isHollow && backs === valueInk(accepted.value) : isHollow;
  };
  return [
    ...columns.map(it => claimsOfColumn(it, ballots.get(it.key), board, it === followed)),
    {'the source of a thread is never folded': !source || Object.values(STAGES).every(isDrawn)},
    {'a disc is hollow until it accepts': frame.up.every(isDiscTrue)},
  ];
}

function claimsOfMultiPaxos({board: {reach}, state}, ctx) {
  const node = /n\d/.exec(reach.texts[0] ?? '')?.[0];
  if (!node) return [];
  seen.add(reach.isOpen ? 'asking' : 'leading');
  const {role, ballot, proposals} = state(node);
  const isIts = e => e.node === node && e.kind === 'send' && e.body[1] === 'Prepare' && keyOf(e.body[2].ballot) === keyOf(ballot);
  const sent = ctx.store.range(1, ctx.store.head).find(isIts);
  return [
    {
      'the arrow is dashed until its server leads': role === (reach.isOpen ? 'candidate' : 'leader'),
      'the arrow begins at the slot that phase 1 asked for': !sent || reach.from === sent.body[2].first,
      'the arrow covers all that its server proposes': Object.keys(proposals).every(slot => slot >= reach.from),
    },
  ];
}

function claimsOfClient({view, state}, ctx, answeredAtAction) {
  const asked = askedBy(ctx, view, 'c1');
  const {pending, answers, answered} = state('c1');
  const last = answers?.at(-1);
  const told = last?.op === 'propose' && last.result !== last.value ? 'refused' : 'confirmed';
  if (asked) seen.add(asked.outcome);
  return {
    'the client waits, or has an answer since the last action':
      asked?.outcome === (pending ? 'waiting' : answered > answeredAtAction ? told : undefined),
    'the client names its request': !asked || asked.request[0][0].text.includes((pending ?? last).value),
  };
}

const errors = new Map();
for (const [name, run] of Object.entries(JSON.parse(readFileSync(0, 'utf8')))) {
  const ctx = await makeContext(run, 'en', new Clock());
  ctx.store.openRecording('r', run);
  const events = ctx.store.range(1, ctx.store.head);
  const ballots = new Map();
  let answeredAtAction = 0;
  for (const {seq, kind, patch} of events) {
    if (!patch.length && kind !== 'command') continue;
    const view = ctx.store.viewAt(seq);
    remember(ballots, view, run.show);
    if (Object.values(view.nodes).some(({services}) => !Object.keys(Object.values(services)[0]?.state ?? {}).length)) continue;
    const frame = frameOf(ctx, view, []);
    if (kind === 'command') answeredAtAction = frame.state('c1').answered;
    const ofBoard = run.show === 'paxos' ? claimsOfPaxos(frame, ctx, ballots) : claimsOfMultiPaxos(frame, ctx);
    for (const [claim, holds] of [...ofBoard, claimsOfClient(frame, ctx, answeredAtAction)].flatMap(Object.entries))
      if (!holds && !errors.has(claim)) errors.set(claim, `${name}: not that ${claim} (event ${seq})`);
  }
}
console.log(JSON.stringify({errors: [...errors.values()], seen: [...seen]}));
