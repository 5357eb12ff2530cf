/** A class's desk, wall or phone with both of its sockets, and without its elements. class_tabs.py runs it, one line for each frame. */

import {messages, say} from './lines.js';
import {Surroundings, openTab} from './surroundings.js';
import {mountParts, soon} from './parts.js';
import {makeContext} from '../judge/theatre.js';
import {playerOf} from '../../static/js/room/actions/common.js';
import {classPolicy} from '../../static/js/teach/class/story-policy.js';
import '../../static/js/figure/story/room-player.js';

const errors = [];
process.on('unhandledRejection', error => errors.push(String(error?.stack ?? error)));
Object.assign(globalThis, {setInterval() {}, window: globalThis, BroadcastChannel: class { postMessage() {} }});

class Page {
  static async load(page) {
    const around = new Surroundings(page.show);
    const ctx = await makeContext(page, 'en', around.clock);
    Object.assign(document.body.dataset, {seat: page.seat, class: 'c', lesson: page.lesson});
    return new Page(ctx, around, page.seat, await import('../../static/js/teach/class/lead.js'));
  }

  /** As in main.js, the class comes after the room's first picture. */
  constructor(ctx, around, seat, modules) {
    Object.assign(this, {ctx, around, seat, notices: []});
    Object.assign(ctx.story, {speed: seat === 'student' ? 'read' : 'wait', led: true, policy: classPolicy(ctx, seat, undefined, true)});
    ctx.playhead.wantsPace = false;
    ctx.store.fetchJson = url => around.fetch(url);
    Object.assign(this, mountParts(ctx, '', words => this.notices.push(words)));
    ctx.layers.needPicture = () => {};
    ctx.connection.subscribe(() => ctx.playhead.changed({transport: true}));
    ctx.store.subscribe(what => what === 'snapshot' && !this.desk && this.openClass(modules));
    openOverSockets(ctx.connection);
  }

  openClass({Desk, LeadView}) {
    const {ctx} = this;
    class UndrawnDesk extends Desk {
      draw() {
        queueMicrotask(() => this.drawNow());
      }
      drawNow() {
        this.stage?.draw();
      }
      applyLayout() {}
      enterRoom() {
        this.model.screen.hasLesson = false; // a lesson's view needs elements
        super.enterRoom(ctx);
      }
    }
    const frame = {ctx, i18n: ctx.i18n, page: {room: ctx.store.room.id}};
    this.desk = new UndrawnDesk(frame, {}, this.seat === 'lead' ? LeadView : class {});
    openOverSockets(this.desk.line);
    playerOf(ctx);
  }

  async frame({heard = [], act: [id, target] = [], ms = 0}) {
    const {around, ctx, desk} = this;
    if (id === 'press') desk.view.press(target);
    else if (id) {
      desk.follower.guide.take();
      ctx.actions.run(id, target);
    }
    await soon();
    for (const one of heard) {
      around.hear(...one);
      await soon();
    }
    around.clock.tick(ms);
    await soon();
    return {...this.look(), sent: around.sent.splice(0), notices: this.notices.splice(0), errors: errors.splice(0)};
  }

  look() {
    const {ctx, desk} = this;
    if (!desk?.stage || desk.line.state !== 'open' || ctx.connection.state !== 'open') return {sight: null, label: '', time: 0};
    const {everybody, question, screen} = desk.model;
    const {narrator, lens, playhead} = ctx;
    const sight = {
      screen: screen.id,
      is_detour: Boolean(everybody.detour),
      question: question ? `${question.id} ${question.phase}` : '',
      beat: (everybody.detour && narrator.narrationOf(lens.service)?.key) || '',
    };
    return {sight, label: desk.view.nextLabel ?? '', time: playhead.shown.time};
  }
}

function openOverSockets(connection) {
  connection.changeWay = connection.raceLater = () => {};
  connection.open();
}

let page;
openTab();
for (const frame of messages()) {
  if (frame.load) page = await Page.load(frame.load);
  say(await page.frame(frame));
}
