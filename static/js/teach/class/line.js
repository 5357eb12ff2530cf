/** The class's own connection, beside the room's: the same care for lost lines, another hello. */

import {owner} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {Connection} from '../../core/connection.js';
import {ClassModel} from './model.js';

export class ClassLine extends Connection {
  /** @param {{id: string, role: string, lang: () => string}} options */
  constructor({id, role, lang}) {
    const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:';
    const model = new ClassModel(role);
    super({
      url: `${scheme}//${location.host}${BASE}/ws/classes/${encodeURIComponent(id)}`,
      store: model,
      token: () => '',
      lang,
    });
    this.model = model;
    model.lang = lang;
    this.role = role;
  }

  /** @param {{send: (text: string) => void}} socket */
  hello(socket) {
    const seat = owner.seat || undefined;
    socket.send(JSON.stringify({type: 'hello', version: 1, role: this.role, lang: this.lang(), seat}));
  }

  /** The line is open once it has heard the class as it stands. @param {Parameters<Connection['receive']>[0]} message */
  receive(message) {
    super.receive(message);
    if (this.role === 'student') owner.seat ||= this.model.you?.id ?? '';
    if (message.type === 'class' && this.state !== 'open') {
      this.attempts = 0;
      this.become('open');
    }
    if (message.type === 'deleted') this.become('failed');
  }

  /** @param {string} type @param {Record<string, any>} [fields] */
  say(type, fields = {}) {
    return this.send({type: 'say', event: {type, ...fields}});
  }

  /** @param {{way: string, turn: number, screen: string}} press @returns {Promise<{id: string, stale?: boolean}>} */
  press(press) {
    return this.send({type: 'press', ...press});
  }

  /** What the player of a node does. @param {string} way @param {number} [message] */
  act(way, message = 0) {
    return this.send({type: 'act', way, message});
  }
}
