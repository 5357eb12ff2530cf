/** Holds the money on the boards of many runs against the nodes' own accounts and locks. Reads the runs from its input. */

import '../page.js';
import {readFileSync} from 'node:fs';
import {boardShapes} from '../../../static/js/figure/board/draw.js';
import {divideQuiet} from '../../../static/js/figure/board/parts.js';
import {briefBoard} from '../../../static/js/lenses/shared/boards/brief.js';
import {Clock, makeContext} from '../theatre.js';
import {frameOf} from './frame.js';
import {faultsOf} from './shapes.js';

const STAGES = {laptop: {w: 1366, h: 470, top: 12, type: 18}, phone: {w: 390, h: 480, top: 8, type: 14}};
const TOTAL = 10_000;

/** The changes that a node has voted for, each with its outcome there. A crashed node has only its log. */
function changesOf({log = []}) {
  const outcome = txn => log.find(r => r.txn === txn && ['commit', 'abort'].includes(r.kind))?.kind;
  return log.flatMap(({txn, updates = []}) => updates.map(it => ({txn, by: it.after - it.before, outcome: outcome(txn)})));
}

function isAccountTrue({id, name, balance, isLocked}, {state, view}) {
  const changes = changesOf(state(id));
  const open = changes.filter(it => !it.outcome);
  if (view.nodes[id].status === 'crashed')
    return isLocked === open.length > 0 && balance === changes.reduce((sum, it) => sum + (it.outcome === 'commit' ? it.by : 0), TOTAL / 2);
  return isLocked === name in state(id).locks && balance + (open[0]?.by ?? 0) === state(id).accounts[name];
}

/** What is missing for good: the transfers that one account has committed and the other has not, and never will. */
function missingOf({board, state}) {
  const [a, b] = board.money.accounts.map(({id}) => changesOf(state(id)));
  const isOpenAt = (changes, txn) => changes.some(it => it.txn === txn && !it.outcome);
  const settled = (own, other) => own.filter(it => it.outcome === 'commit' && !isOpenAt(other, it.txn));
  return -[...settled(a, b), ...settled(b, a)].reduce((sum, it) => sum + it.by, 0);
}

function claims(frame) {
  const {accounts, notes, coins} = frame.board.money;
  const said = pattern => Number(notes.map(({text}) => pattern.exec(text)?.[1]).find(Boolean) ?? 0);
  const count = look => 1000 * (coins?.looks.filter(it => it === look).length ?? 0);
  const [lost, extra, owed, owes] = [/(\d+) lost/, /(\d+) from nowhere/, /(\d+) owed/, /still owes (\d+)/].map(said);
  const moving = said(/(\d+) to [AB]\?/) + owed + owes;
  return {
    'each account has its balance and lock': accounts.every(it => isAccountTrue(it, frame)),
    'only what is gone for good is lost': lost - extra === missingOf(frame),
    'balances and notes add up': accounts[0].balance + accounts[1].balance + lost - extra + owed - owes === TOTAL,
    'a locked account has money in doubt': accounts.some(it => it.isLocked) === moving > 0,
    'the trays hold the balances': !coins || (1000 * coins.left === accounts[0].balance && 1000 * coins.right === accounts[1].balance),
    'the coins in doubt are the transfer': !coins || count('open') === moving,
    'the holes are the loss': !coins || moving > 0 || (count('lost') === lost && count('extra') === extra),
    'no coin is red while nothing is lost': lost + extra > 0 || count('lost') + count('extra') === 0,
    'whole thousands are coins': Boolean(coins) || [moving, ...accounts.map(it => it.balance)].some(it => it % 1000 || it > TOTAL),
  };
}

function faultsInLayout({board}, i18n) {
  return Object.entries(STAGES).flatMap(([name, stage]) => {
    const area = divideQuiet(stage, board.rows.length, '', {isHigher: true, showsAnswers: true}).board;
    const {shapes} = boardShapes(briefBoard(board, i18n), area, stage.type, i18n);
    const money = shapes.filter(([, {key}]) => key === 'money');
    const drawn = JSON.stringify(money);
    const unseen = [board.money.notes[0]?.text, board.money.coins && 'coin 9'].filter(it => it && !drawn.includes(`"${it}`));
    return [...faultsOf(money, area, stage.type), ...unseen.map(it => `${it} is not drawn`)].map(fault => `${name}: ${fault}`);
  });
}

const errors = new Map();
const seen = new Map();
for (const [name, run] of Object.entries(JSON.parse(readFileSync(0, 'utf8')))) {
  const ctx = await makeContext(run, 'en', new Clock());
  ctx.store.openRecording('r', run);
  const events = ctx.store.range(1, ctx.store.head);
  for (const {seq} of events.filter((e, i) => e.time !== events[i + 1]?.time && (e.patch.length || !e.service))) {
    const frame = frameOf(ctx, ctx.store.viewAt(seq), [], 0);
    if (frame.up.some(id => !frame.state(id).log)) continue;
    const key = JSON.stringify(frame.board.money);
    const untrue = Object.entries(claims(frame)).flatMap(([claim, holds]) => (holds ? [] : `not that ${claim}`));
    for (const error of [...untrue, ...(seen.has(key) ? [] : faultsInLayout(frame, ctx.i18n))])
      if (!errors.has(error)) errors.set(error, `${name}: ${error} (event ${seq}: ${key})`);
    seen.set(key, frame.board.money);
  }
}
const notes = [...seen.values()].flatMap(it => it.notes.map(({text}) => text.replace(/\d+/, 'N').replace(/\b[AB]\b/, 'X')));
console.log(JSON.stringify({errors: [...errors.values()], notes: [...new Set(notes)]}));
