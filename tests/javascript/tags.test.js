/** Which write the tags follow, when one is struck out, and whom the band encloses. tests/judge/test_tags.py has whole runs. */

import './document.js';
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {bandOf} from '../../static/js/figure/stage/at-stake.js';
import {bandShapes} from '../../static/js/figure/stage/band.js';
import {layOutStage} from '../../static/js/figure/stage/layouts.js';
import {quietLayout, quietNode} from '../../static/js/figure/stage/quiet.js';
import {shotOf} from '../../static/js/figure/stage/shot.js';
import {stakeLines} from '../../static/js/figure/stage/stake-words.js';
import {tagShapes} from '../../static/js/figure/stage/tag.js';
import {withTag} from '../../static/js/figure/stage/tagged.js';
import {awayFrom} from '../../static/js/figure/stage/tracks.js';
import {baseLens} from '../../static/js/lenses/base.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import raft from '../../static/js/lenses/raft.js';

const lens = raft(baseLens('raft', {}));
const i18n = {
  t: (key, {name, node} = {}) => [key, name, node].filter(Boolean).join(' '),
  has: () => true,
  lang: () => 'en',
};
const write = (value, term = 1) => ({term, command: {op: 'put', key: 'x', value, client: 'c1', serial: value}});
const [OLD, NEW, NO_OP] = [write(7), write(8), {term: 2, command: null}];

/** Each server is its log, its commit index and its status. */
function viewOf(servers, rules = []) {
  const node = ([log, commitIndex, status = 'up']) => ({
    status,
    since: 0,
    services: {raft: {state: {log, commitIndex}, timers: {}}},
  });
  const nodes = Object.fromEntries(servers.map((server, i) => [`n${i + 1}`, node(server)]));
  return {seq: 2, time: 5, nodes, messages: {}, network: {cut: [], groups: [], rules}};
}
const stakeIn = (view, opening, earlier = [], named = {}) =>
  lens.stake(new Moment(view, lens, 5, i18n, {}), {named, opening, earlier});
const looks = stake => Object.entries(stake.tags).map(([id, {text, look}]) => `${id} ${text} ${look}`);

const settled = viewOf([
  [[OLD], 0, 'crashed'],
  [[OLD], 1],
  [[OLD], 1],
]);
const open = viewOf([
  [[OLD, NEW], 1],
  [[OLD], 1],
  [[OLD], 1],
]);
const replaced = viewOf([
  [[OLD, NO_OP], 2],
  [[OLD, NO_OP], 2],
  [[OLD, NO_OP], 2],
]);

test('an election without an open write has no tags', () => assert.equal(stakeIn(settled, settled), null));

test('a tag shows what its own server knows, and stays after the commit', () => {
  const known = viewOf([
    [[OLD, NEW], 2],
    [[OLD, NEW], 1],
    [[OLD], 1],
  ]);
  assert.deepEqual(looks(stakeIn(known, open)), ['n1 x=8 final', 'n2 x=8 stored']);
});

test('the tags follow the write that the sentence is about', () =>
  assert.equal(stakeIn(open, open, [], {op: OLD.command}).name, 'x=7'));

test('a removed entry is struck out only in a beat that began with it', () => {
  assert.deepEqual(looks(stakeIn(replaced, open, [open])), ['n1 x=8 removed']);
  assert.deepEqual(looks(stakeIn(replaced, open, [replaced])), []);
});

test('a retry is another entry, with another name', () => {
  const retried = viewOf([
    [[OLD, NEW], 0, 'crashed'],
    [[OLD, NO_OP, write(8, 2)], 2],
    [[OLD, NO_OP], 2],
  ]);
  assert.deepEqual(looks(stakeIn(retried, open)), ['n2 x=8\u00a0(2) stored']);
});

const store = {transport: {}, range: () => [{kind: 'command', time: 5, why: []}], viewAt: () => null};
const shotIn = (view, direction) => shotOf({lens, i18n, store, direction, layers: {isQuiet: true}}, {view});

test('a lesson that withholds the logs has no tags', () => {
  assert.equal(shotIn(open, {focus: [], since: 1}).stake.name, 'x=8');
  for (const part of ['board', 'logs'])
    assert.equal(shotIn(open, {focus: [], since: 1, hide: [part]}).stake, undefined);
});

test('the text form has the tags, the band and who is not heard', () => {
  const shot = shotIn({...open, network: {...open.network, rules: ['drop every * n1 -> * on raft']}});
  const band = bandOf({label: 'beat.slots.votes', node: 'n2', need: 2, names: ['n2', 'n3']});
  const lines = ['n1: stage.tag.stored x=8', 'n2, n3: stage.band.votes n2', 'n1: stage.tag.unheard'];
  assert.deepEqual(stakeLines({...shot, band}, i18n), lines);
});

test('only full slots of a decision give a band', () => {
  assert.equal(bandOf({label: 'beat.slots.votes', node: 'n2', need: 3, names: ['n2', 'n3']}), null);
  assert.equal(bandOf({label: 'beat.slots.majority', node: '', need: 2, names: ['n2', 'n3']}), null);
});

const tagged = (look, isStep = false) => ({isStep, stake: {tags: {n1: {text: 'ready', look}}}});

test('an open tag takes in the padlock, and no other sign comes in its place', () => {
  const model = {roleText: '', mostSigns: 1, signs: [{sign: 'padlock'}, {sign: 'blocked'}]};
  const [open, ended] = ['stored', 'aborted'].map(look => withTag(model, 'n1', tagged(look), i18n));
  assert.deepEqual([open.tag.isLocked, open.signs], [true, []]);
  assert.deepEqual([ended.tag.isLocked, ended.signs], [false, [{sign: 'padlock'}]]);
});

test('a story has no halo beside tags or a band, and no colour for votes that it does not count', () => {
  const model = {roleText: '', signs: [], flash: 0.3, backs: 'purple'};
  const drawn = shot => withTag(model, 'n2', shot, i18n);
  const stake = {name: 'x=8', tags: {}, entry: {}};
  assert.deepEqual(
    [{}, {band: {}}, {stake}].map(shot => drawn(shot).flash),
    [0.3, 0, 0],
  );
  assert.deepEqual(
    [{stake}, {stake, slots: {}}].map(shot => drawn(shot).backs),
    ['', 'purple'],
  );
});

test('only a lesson writes “crashed” beside a grey tag', () => {
  const model = {roleText: 'stage.status.crashed', signs: []};
  const roles = [false, true].map(isStep => withTag(model, 'n1', tagged('stored', isStep), i18n).roleText);
  assert.deepEqual(roles, ['', model.roleText]);
});

test('a crown has no word beside a band or an outcome', () => {
  const model = {standing: 'leads', status: 'up', roleText: 'coordinator', signs: []};
  const roleIn = shot => quietNode(model, 'n1', {labelled: ['n1'], hasCrowns: true, ...shot}).roleText;
  assert.deepEqual([tagged('stored'), tagged('final'), {band: {}}].map(roleIn), ['coordinator', '', '']);
});

const namesOf = count => Array.from({length: count}, (_, i) => `n${i + 1}`);
const RINGS = {laptop: [{w: 820, h: 470}, 12, 20], phone: [{w: 390, h: 250}, 8, 15], wall: [{w: 1150, h: 900}, 12, 30]};

for (const [name, [frame, top, type]] of Object.entries(RINGS))
  test(`the band touches no server that it leaves out, and no tag of one: ${name}`, () => {
    for (const count of [3, 4, 5, 7]) {
      const ids = namesOf(count);
      const box = quietLayout(frame, ids, ['c1'], top, type);
      const tags = Object.fromEntries(ids.map(id => [id, tagShapes(box, id, {tag: {text: 'x=8'}}, false).written]));
      for (let bits = 1; bits < 2 ** count; bits++) {
        const members = ids.filter((_, i) => bits & (1 << i));
        if (2 * members.length <= count) continue;
        const [[, {class: look}, ...parts]] = bandShapes({members}, box, 'voted', tags, []).shapes;
        if (count !== 4) assert.equal(look, count > 5 ? 'apart' : 'whole', `${members}`);
        const [, joining] = parts.filter(part => part?.[1].class === 'edge');
        if (!joining) continue;
        const corners = members.map(id => box.nodes[id]);
        const gapTo = point =>
          Math.min(...corners.map((a, i) => awayFrom(a, corners[(i + 1) % corners.length], point))) -
          joining[1]['stroke-width'] / 2;
        for (const id of ids.filter(it => !members.includes(it))) {
          const [{x, y, h}] = tags[id];
          assert.ok(
            gapTo(box.nodes[id]) > 1.3 * box.r && gapTo({x, y: y + h / 2}) > 0.3 * box.r,
            `${id} beside ${members}`,
          );
        }
      }
    }
  });

test('a window zoomed to 200 % shows the ring, with a place for the client’s words and for the coins', () => {
  const frame = {room: {w: 415, h: 324, top: 24, type: 13}, isSideways: true, quietPart: 'board', panelTop: null};
  const shot = {isQuiet: true, board: 'brief', hidden: [], stake: null};
  const cast = {nodes: namesOf(5), clients: ['c1']};
  const {box} = layOutStage({frame, shot, cast, board: {hasCoins: true}, chosen: ''});
  assert.ok(box.hasPurse);
  assert.equal(box.clients.c1.label.lines, 2);
});
