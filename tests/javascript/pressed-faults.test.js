/** When an action on a machine, a link or a message is enabled, and which command it gives. */

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {quoteWord} from '../../static/js/room/actions/common.js';
import {OFFLINE, VIEWER, noted, press} from './pressing.js';

async function check(rows) {
  for (const [id, target, changes, done] of rows)
    assert.equal(await press(id, target, changes), done, JSON.stringify([id, target, changes]));
}

test('what can be done to a server that is up, paused or crashed', async () => {
  for (const [id, ...done] of [
    ['crashOrRestart', 'crash n1', 'crash n2', 'restart n3'],
    ['click', 'crash n1', 'resume n2', 'restart n3'],
    ['crash', 'crash n1', 'crash n2', 'why:crashed'],
    ['restart', 'why:up', 'why:paused', 'restart n3'],
    ['erase', 'why:up', 'why:paused', 'erase n3'],
    ['pause', 'pause n1', 'why:paused', 'why:crashed'],
    ['resume', 'why:up', 'resume n2', 'why:crashed'],
    ['powerloss', 'powerloss n1', 'powerloss n2', 'powerloss n3'],
    ['crashBeforeSave', 'crash n1 before save', 'crash n2 before save', 'why:crashed'],
    ['crashAfterSave', 'crash n1 after save', 'crash n2 after save', 'why:crashed'],
    ['timeout', 'why:no-timer', 'why:paused', 'why:crashed'],
    ['partition', 'partition n1 | n2 n3', 'partition n2 | n1 n3', 'partition n3 | n1 n2'],
    ['clock.fast', 'clock n1 1.5', 'clock n2 1.5', 'clock n3 1.5'],
    ['clock.slow', 'clock n1 0.5', 'clock n2 0.5', 'clock n3 0.5'],
    ['clock.true', 'why:same-clock', 'why:same-clock', 'why:same-clock'],
    ['clock.back', 'clock n1 -1s', 'clock n2 -1s', 'clock n3 -1s'],
    ['clock.forward', 'clock n1 +1s', 'clock n2 +1s', 'clock n3 +1s'],
    ['lie.silent', 'byzantine n1 silent', 'byzantine n2 silent', 'byzantine n3 silent'],
    ['lie.off', 'why:same-lie', 'why:same-lie', 'why:same-lie'],
  ])
    await check(done.map((it, i) => [`node.${id}`, `n${i + 1}`, {}, it]));
});

test('the key C takes the selected machine, and counts a crash that is on its way', () =>
  check([
    [{key: 'c'}, '', {}, 'why:choose-node'],
    [{key: 'C', shiftKey: true}, '', {'chosen.node': 'n2'}, 'crash n2'],
    [{key: 'c'}, 'n3', {'chosen.node': 'n1'}, 'restart n3'],
    [{key: 'c'}, 'n1', {'playhead.pending': ['crash n1']}, 'restart n1'],
    [{key: 'c'}, 'n1', {'playhead.pending': ['crash n1', 'restart n1']}, 'crash n1'],
    [{key: 'c'}, 'n1', {'playhead.pending': ['crash n1 before save', 'crash n2']}, 'crash n1'],
    [{key: 'c'}, 'k1', {}, 'why:client'],
    [{key: 'c'}, 'n1', {'view.nodes.n1.services.clock': {}}, 'why:never-crashes'],
  ]));

test('a click is left to the menu or to a question where it is taken', () =>
  check([
    ['node.click', 'k1', {}, 'why:unknown'],
    ['node.click', 'k1', {'lens.showsTree': true}, 'why:client'],
    ['node.click', 'k1', {'lens.showsTree': true, 'view.nodes.k1.status': 'paused'}, 'resume k1'],
    ['node.click', 'n1', {asksForNode: () => true}, 'why:unknown'],
    ['node.click', 'n1', {'connection.forbids': text => text === 'crash n1'}, 'why:unknown'],
    ['node.click', 'n1', {...VIEWER, seat: 'student'}, 'why:unknown'],
    ['node.click', 'n1', OFFLINE, 'why:offline'],
  ]));

test('a visitor acts on a private branch, a student not at all, and a command in the past names its moment', () => {
  const past = {'playhead.meant': {branch: 'b1', seq: 20, time: 400.7}};
  return check([
    ['node.pause', 'n1', VIEWER, 'fork {"at":{"branch":"b1","seq":50,"time":900}}, pause n1'],
    ['node.pause', 'n1', {...VIEWER, seat: 'student'}, 'why:viewer'],
    ['node.pause', 'n1', {seat: 'student'}, 'pause n1'],
    ['node.pause', 'n3', {...VIEWER, ...OFFLINE}, 'why:offline'],
    ['node.pause', 'n1', {'page.isMoving': true}, 'why:starting'],
    ['node.pause', 'n1', past, 'pause n1 {"branch":"b1","seq":20,"time":400}'],
    ['node.pause', 'n1', {...past, 'store.oldest': 30}, 'pause n1 {"branch":"b1","seq":30,"time":400}'],
    ['board.play', {}, VIEWER, 'why:viewer'],
    ['board.play', {}, {'showing.ofLesson': true}, 'why:viewer'],
  ]);
});

test('timers, orders, sides and lies depend on what the machine has already', () => {
  const timers = {'view.nodes.n1.services.raft.timers': {beat: 1, lease: 1, election: 1}};
  const sides = {'view.network.groups': [['n1'], ['n2', 'n3']]};
  const cut = (...pairs) => ({'view.network.cut': pairs.map(it => it.split(' '))});
  return check([
    ['node.timeout', 'n1', timers, 'timeout n1 election'],
    ['node.timeout', 'n1', {...timers, 'lens.ring': () => ''}, 'timeout n1 lease'],
    [
      'node.timeout',
      {id: 'n1', timer: 'beat'},
      {...timers, 'lenses.names': ['raft', 'paxos']},
      'timeout n1 beat on raft',
    ],
    ['node.timeout', {id: 'n1', timer: 'other'}, timers, 'why:no-timer'],
    ['node.order', {id: 'n1', order: 'transfer', args: ['n2']}, {}, 'tell n1 transfer n2'],
    ['node.order', {id: 'n2', order: 'transfer'}, {}, 'why:paused'],
    ['node.partition', 'n1', sides, 'why:cut-off'],
    ['node.partition', 'n2', sides, 'partition n2 | n1 | n3'],
    ['node.deafen', 'n1', {}, 'cut n2 -> n1; cut n3 -> n1'],
    ['node.deafen', 'n1', cut('n2 n1', 'n1 n3'), 'cut n3 -> n1'],
    ['node.deafen', 'n1', cut('n2 n1', 'n3 n1'), 'why:deaf'],
    ['node.powerloss', 'n3', {'view.nodes.n3.how': 'powerloss'}, 'why:crashed'],
    ['node.clock.true', 'n1', {'view.nodes.n1.clock': 1.5}, 'clock n1 1'],
    ['node.lie.off', 'n1', {'view.nodes.n1.byzantine': 'alters'}, 'byzantine n1 off'],
    ['node.lie.alters', 'n1', {'view.nodes.n1.byzantine': 'alters'}, 'why:same-lie'],
  ]);
});

test('clients ask, join and leave', () => {
  const others = {'view.nodes.k9': {client: true}, 'view.nodes.k10': {client: true}, 'view.nodes.z20': {client: true}};
  const none = {'view.nodes.k1.client': false};
  return check([
    ['client.request', {text: 'get x'}, others, 'request k1 get x'],
    ['client.request', {client: 'k9', text: 'get x', at: 'n2'}, others, 'request k9 get x at n2'],
    ['client.request', {text: 'get x'}, none, 'why:no-client'],
    ['dialog.request', undefined, none, 'why:no-client'],
    ['client.load', {client: 'k1', every: '50ms'}, {}, 'load k1 50ms'],
    ['client.loadOff', 'k1', {}, 'why:no-load'],
    ['client.loadOff', 'k1', {'view.nodes.k1.services.raft-client.state.load': 50}, 'load k1 off'],
    ['client.join', '', others, 'join k11'],
    ['client.join', '', none, 'join k1'],
    ['client.leave', 'k1', {}, 'why:not-joined'],
    ['client.leave', 'k1', {'view.nodes.k1.joined': true}, 'leave k1'],
  ]);
});

test('a link that is open, cut in either direction, or cut in both', async () => {
  const [there, back, other] = ['n1 n2', 'n2 n1', 'n1 n3'].map(it => it.split(' '));
  for (const [cut, ...done] of [
    [[other], 'cut n1 -> n2', 'cut n1 -- n2', 'why:not-cut'],
    [[there], 'why:cut', 'cut n1 -- n2', 'mend n1 -- n2'],
    [[back], 'cut n1 -> n2', 'cut n1 -- n2', 'mend n1 -- n2'],
    [[there, back], 'why:cut', 'why:cut', 'mend n1 -- n2'],
  ])
    await check(
      ['cut', 'cutBoth', 'mend'].map((id, i) => [
        `link.${id}`,
        {src: 'n1', dst: 'n2'},
        {'view.network.cut': cut},
        done[i],
      ]),
    );
});

test('the network as a whole', () =>
  check([
    [{key: 'h'}, '', {}, 'why:whole'],
    ...['cut', 'groups', 'rules'].map(name => [{key: 'h'}, '', {[`view.network.${name}`]: [['n1', 'n2']]}, 'heal']),
    ['network.partition', [['n1', 'n3'], ['n2']], {}, 'partition n1 n3 | n2'],
    ['network.partition', undefined, {}, 'partition'],
    ['network.partition', undefined, {'view.nodes.n2.client': true}, 'partition'],
    ['network.partition', undefined, {'view.nodes': {n1: {}, k1: {client: true}}}, 'why:one-node'],
    [{key: 'n'}, '', {'playhead.playing': true}, 'network manual, pause'],
    [{key: 'n'}, '', {}, 'network manual'],
    [{key: 'n'}, '', {'view.network.manual': true}, 'network auto, play'],
    [{key: 'n'}, '', {'view.network.manual': true, 'playhead.playing': true}, 'network auto'],
    ['link.delay', {src: 'n1', dst: 'n2', delay: '5ms..9ms'}, {}, 'link n1 -- n2 delay 5ms..9ms'],
    ['link.loss', {src: 'n1', dst: 'n2', loss: '0.2'}, {}, 'link n1 -- n2 loss 0.2'],
  ]));

test('a message in flight, one that is held, one for a crashed server, and one that is gone', async () => {
  for (const [verb, ...done] of [
    ['deliver', 'deliver #7', 'deliver #8', 'why:receiver-crashed'],
    ['drop', 'drop #7', 'drop #8', 'drop #9'],
    ['duplicate', 'duplicate #7', 'duplicate #8', 'duplicate #9'],
    ['delay', 'delay #7 30ms', 'delay #8 30ms', 'delay #9 30ms'],
    ['hold', 'hold #7', 'why:held', 'hold #9'],
  ])
    await check([...done, 'why:gone'].map((it, i) => [`message.${verb}`, 7 + i, {}, it]));
  await check([['message.delay', {id: 7, delay: '1s'}, {}, 'delay #7 1s']]);
});

test('while time stands, a fault becomes a mark, a request goes on, and a setting is given at once', () => {
  const hands = {
    'hands.collectsMarks': true,
    'hands.goOn': noted('goOn'),
    'hands.markMessage': noted('mark'),
    'hands.toggle'({kind, target, commands}) {
      this(`${kind}/${target}:`, commands.join('; '));
    },
  };
  return check([
    ['node.crash', 'n1', hands, 'command/: crash n1'],
    ['node.crash', 'n1', {...hands, ...VIEWER}, 'command/: crash n1'],
    ['node.crashBeforeSave', 'n1', hands, 'crash n1 before save'],
    ['node.clock.fast', 'n1', hands, 'clock n1 1.5'],
    ['node.clock.fast', 'n1', {...hands, seat: 'lead'}, 'command/: clock n1 1.5'],
    ['node.clock.fast', 'n1', {...hands, seat: 'lead', 'view.network.manual': true}, 'clock n1 1.5'],
    ['node.deafen', 'n1', hands, 'cut/towards n1: cut n2 -> n1; cut n3 -> n1'],
    ['network.partition', [['n1'], ['n2']], hands, 'cut/network: partition n1 | n2'],
    ['client.request', {text: 'get x'}, hands, 'goOn ["request k1 get x"]'],
    ['message.drop', 7, hands, 'mark drop 7'],
    ['message.hold', 7, hands, 'mark hold 7'],
    ['message.duplicate', 7, hands, 'message/7: duplicate #7'],
  ]);
});

test('any text becomes one word of a command', () => {
  assert.deepEqual(['/a.b-c', 'a b', '', "it's 'x", 'a;b'].map(quoteWord), [
    '/a.b-c',
    "'a b'",
    "''",
    `'it'"'"'s '"'"'x'`,
    "'a;b'",
  ]);
});
