/** Holds what is drawn at the end of ZAB's rows against the votes that the servers have sent and the rules that they have applied.
 * Reads the runs from its input. */

import '../page.js';
import {readFileSync} from 'node:fs';
import {messageOf} from '../../../static/js/core/reduce.js';
import {boardShapes} from '../../../static/js/figure/board/draw.js';
import {divideQuiet} from '../../../static/js/figure/board/parts.js';
import {readingOf} from '../../../static/js/figure/stage/reading.js';
import {briefBoard} from '../../../static/js/lenses/shared/boards/brief.js';
import {Clock, makeContext} from '../theatre.js';
import {frameOf} from './frame.js';
import {faultsOf} from './shapes.js';

const STAGES = {laptop: {w: 1366, h: 470, top: 12, type: 20}, phone: {w: 390, h: 480, top: 8, type: 14}};
const DECIDES = ['epoch decides', 'zxid decides', 'id decides'];
const DONE = ['election done', 'discovery done', 'sync done'];
/** How many phases a server has behind it after each rule. */
const PHASES = {
  ...{'look-for-leader': 0, 'election-over': 1, 'join-established': 1, 'snapshot-too-new': 1},
  ...{'epoch-accepted': 2, 'epoch-accepted-before': 2, 'new-leader': 3, 'epoch-quorum': 3, 'up-to-date': 4, established: 4},
};

const zxidText = zxid => `${BigInt(zxid) >> 32n}.${BigInt(zxid) & 0xffffffffn}`;
const numberOf = id => Number(id.slice(1));

/** What each server's own events say: how far it has come, with whom and in which epoch, and its last vote. */
function note(known, event, lens, errors) {
  const own = (known[event.node] ??= {done: 0});
  for (const [rule, {leader, epoch}] of event.why)
    if (rule in PHASES) Object.assign(own, {done: PHASES[rule], leader: leader ?? own.leader, epoch: epoch ?? own.epoch});
  const m = event.kind === 'send' && messageOf(event);
  if (m?.type !== 'Notification') return;
  const isVote = m.fields.state === 'looking';
  if (isVote) own.vote = m.fields;
  const expected = isVote ? `${m.fields.peerEpoch},${zxidText(m.fields.zxid)},${m.fields.leader}` : '';
  if (`${lens.message(m).card ?? ''}` !== expected) errors.push('not that only votes are cards, with their own fields');
}

/** The texts of the three fields, and the filled one. */
function expectedOf(id, {done, leader, epoch, vote}, {state, view, members}) {
  if (view.nodes[id].status === 'crashed' || done === 4 || !vote) return null;
  if (done) return {texts: [`✓ ${leader}`, done > 1 ? `epoch ${epoch}` : 'epoch', 'history'], filled: done - 1, name: DONE[done - 1]};
  const {currentEpoch, lastProcessed} = state(id);
  const [texts, own] = [[`${vote.peerEpoch}`, zxidText(vote.zxid), vote.leader], [`${currentEpoch}`, zxidText(lastProcessed), id]];
  const isTied = [true, vote.peerEpoch === currentEpoch, vote.peerEpoch === currentEpoch && vote.zxid === lastProcessed];
  const filled = [vote.peerEpoch > currentEpoch, vote.zxid > lastProcessed, numberOf(vote.leader) > numberOf(id)].findIndex((wins, i) => wins && isTied[i]);
  const compared = `${texts[filled]} > ${own[filled]}`;
  if (filled >= 0 && members.length < 10 && compared.length <= 9) texts[filled] = compared;
  return {texts, filled, name: DECIDES[filled] ?? 'own vote'};
}

function drawnOf(id, shapes) {
  const margin = shapes.find(([, {key}]) => key === 'margin')?.slice(2) ?? [];
  const fields = margin.find(([, it]) => it['data-label-of'] === id)?.filter(it => it[1]?.class?.startsWith('field'));
  return fields ? {texts: fields.map(field => field.at(-1)[2]), filled: fields.findIndex(([, it]) => it.class.includes('filled'))} : null;
}

/** Each entry's zxid stands over its column or in its cell. */
function faultsOfZxids({columns, rows}, whole, seen) {
  return columns.flatMap(({key, title}) =>
    rows.flatMap(({cells: {[key]: cell}}, i) => {
      if (!cell || cell.isCompacted) return [];
      if (cell.sub) seen.add('diverged');
      return `zxid ${cell.sub || title}` === whole.rows[i].cells[key].sub && !(cell.sub && title) ? [] : ['an entry lacks its zxid, or has two'];
    }),
  );
}

/** A screen reader gets a line for each mark, with the numbers and names that are drawn. */
function faultsInWords(frame, known, ctx) {
  const quiet = Object.create(ctx, {shot: {value: {board: 'brief', hidden: []}}});
  const {lines} = readingOf(quiet, {view: frame.view, time: frame.view.time, playing: true}, frame).lists.remarks;
  return frame.members.flatMap(id => {
    const drawn = expectedOf(id, known[id] ?? {}, frame)?.texts.join(' ').match(/n?[\d.]+/g) ?? [];
    const line = lines.find(it => it.startsWith(`${id}: `))?.slice(id.length) ?? '';
    return drawn.every(it => line.includes(it)) && Boolean(line) === drawn.length > 0 ? [] : [`${id} is read as “${line}”`];
  });
}

const judged = new Set();

function faultsIn(frame, known, ctx, seen) {
  const {i18n} = ctx;
  const brief = briefBoard(frame.board, i18n);
  const facts = JSON.stringify([brief, frame.members.map(id => expectedOf(id, known[id] ?? {}, frame))]);
  if (judged.has(facts)) return [];
  judged.add(facts);
  const ofStages = Object.entries(STAGES).flatMap(([name, stage]) => {
    const area = divideQuiet(stage, brief.rows.length, 'board', null).board;
    if (!area) return [];
    const {shapes, grid} = boardShapes(brief, area, stage.type, i18n);
    const wrong = grid.rows.filter(({row}) => row.title !== '…').flatMap(({row, others}) =>
      [row.id, ...others].flatMap(id => {
        const [expected, drawn] = [expectedOf(id, known[id] ?? {}, frame), drawnOf(row.id, shapes)];
        if (expected) seen.add(expected.name);
        const [is, should] = [drawn, expected].map(it => it && `${it.texts} (${it.filled})`);
        return is === should ? [] : [`${id} has ${is}, not ${should}`];
      }),
    );
    const lineEnds = [...shapes[0][2][1].d.matchAll(/H([\d.]+)/g)].map(([, x]) => Number(x));
    if (brief.margin && lineEnds.some(x => x > grid.notes.x)) wrong.push('the line of an empty log crosses the cards');
    return [...wrong, ...(brief.margin ? faultsOf(shapes, area, stage.type) : [])].map(fault => `${name}: ${fault}`);
  });
  return [...ofStages, ...faultsOfZxids(brief, frame.board, seen), ...faultsInWords(frame, known, ctx)];
}

const errors = new Map();
const seen = new Set();
for (const [name, run] of Object.entries(JSON.parse(readFileSync(0, 'utf8')))) {
  const ctx = await makeContext(run, 'en', new Clock());
  ctx.store.openRecording('r', run);
  const events = ctx.store.range(1, ctx.store.head);
  const known = {};
  let isNews = false;
  for (const [i, event] of events.entries()) {
    const found = [];
    note(known, event, ctx.lens, found);
    isNews ||= event.patch.some(([field]) => !/^(links|heard|ticks)/.test(field)) && !ctx.store.viewAt(event.seq).nodes[event.node]?.client;
    if (isNews && event.time !== events[i + 1]?.time) {
      found.push(...faultsIn(frameOf(ctx, ctx.store.viewAt(event.seq), [], 0), known, ctx, seen));
      isNews = false;
    }
    for (const error of found) if (!errors.has(error)) errors.set(error, `${name}: ${error} (event ${event.seq})`);
  }
}
console.log(JSON.stringify({errors: [...errors.values()], marks: [...seen]}));
