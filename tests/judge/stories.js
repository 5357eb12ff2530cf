/** Holds the sentence of a story against every frame for which it stands, also those that lie between two pictures. */

import {messageOf} from '../../static/js/core/reduce.js';
import {AFTERMATH} from './claims/aftermath.js';
import {ARRANGED} from './claims/arranged.js';
import {BEATS} from './claims/beats.js';
import {BRIEF} from './claims/brief.js';
import {ofComparison} from './claims/comparison.js';
import {CONCLUSIONS} from './claims/conclusions.js';
import {ENTRIES} from './claims/entries.js';
import {OUTCOMES} from './claims/outcomes.js';
import {TREE} from './claims/tree.js';
import {Picture} from './picture.js';

/** Events before a frame in which a claim looks for a message. */
const MEMORY_EVENTS = 6000;

/** That a story has no result says nothing about the run. */
const NO_FACT = {unsettled: () => ({})};
const CLAIMS = {...BEATS, ...BRIEF, ...CONCLUSIONS, ...AFTERMATH, ...ARRANGED, ...ENTRIES, ...OUTCOMES, ...TREE, ...NO_FACT};

/** What a beat or a conclusion claims. @param {string} key */
export const storyClaimsOf = key => CLAIMS[key.replace(/^(beat|conclusion)\./, '')];

export class StoryJudge {
  /** @param {any} ctx */
  constructor(ctx) {
    this.ctx = ctx;
    this.seq = this.time = 0;
    this.branch = '';
    /** The beat that stood in the previous picture, and the frame in which it began. */ this.standing = null;
    /** A key whose beat is left standing, as if the run went on under it. */ this.stuck = '';
  }

  /** @returns {string[]} what has been false since the previous picture */
  look() {
    const {store, narrator, playhead, lens} = this.ctx;
    const {seq, live} = playhead.shown;
    const isElsewhere = this.branch !== store.branch || seq < this.seq || !live;
    // A look-ahead lacks other services' events. They come later, with times that have been judged.
    const events = isElsewhere ? [] : store.range(this.seq + 1, seq).filter(({time}) => time >= this.time);
    Object.assign(this, {seq, time: playhead.shown.time, branch: store.branch});
    const present = narrator.narrationOf(lens.service);
    const frames = events.filter((event, i) => events[i + 1]?.time !== event.time);
    if (!present || isElsewhere) return [];
    return [...frames, {seq, time: playhead.shown.time}].flatMap(frame => {
      const beat = this.story.findLast(({from}) => from <= frame.time);
      return beat && store.viewAt(frame.seq) ? this.errorsIn(frame.seq, beat) : [];
    });
  }

  /** The story's sentences so far, including those that this page has missed or that could not be judged. */
  get story() {
    const {playhead, lens} = this.ctx;
    const {beats = [], index = 0} = playhead.player?.state ?? {};
    return beats.slice(0, index + 1).flatMap(({narrations}) => narrations?.[lens.service] ?? []);
  }

  /** None where the page lacks the story's first events. @param {number} seq */
  claimsOfComparison(seq) {
    const {store, playhead} = this.ctx;
    const {since, began} = playhead.player.plan?.origin ?? {};
    return store.event(since + 1) && ((_p, _pic, _past, beat) => ofComparison(this.ctx, beat, seq, {since, began}));
  }

  /** @param {number} seq @param {any} told */
  errorsIn(seq, told) {
    const {store, lens} = this.ctx;
    const pic = new Picture(store.viewAt(seq), lens);
    const isNew = this.standing?.beat.key !== told.key || this.standing.beat.from !== told.from;
    if (isNew && this.standing?.beat.key !== this.stuck) this.standing = {beat: told, began: pic};
    const {beat, began} = this.standing;
    if (beat.about || beat.event) return []; // their words are made from the frame, or from an event that has happened
    if (beat.params.txn && beat.txn !== beat.params.txn) return [`${beat.key}: the board shows another transaction`];
    const claims = beat.key.startsWith('comparison.') ? this.claimsOfComparison(seq) : storyClaimsOf(beat.key);
    if (!claims) return /^(beat|conclusion)\./.test(beat.key) ? [`nothing is known of ${beat.key}`] : [];
    const snapshot = store.history?.tail?.base;
    if (snapshot?.seq && snapshot.time >= beat.from && !store.event(snapshot.seq)) return []; // this page lacks the beat's events
    let own;
    const recent = () => store.range(Math.max(1, seq - MEMORY_EVENTS), seq);
    const events = () => (own ??= recent().filter(e => e.service === lens.service || e.service === lens.client));
    const command = () => recent().find(e => e.kind === 'command' && e.time === beat.from)?.seq ?? 0; // it can share an event's time
    const past = {
      began,
      told: this.story.filter(one => one.from < beat.from || (one.from === beat.from && one.key !== beat.key)),
      sent: isOne => events().some(e => e.kind === 'send' && isOne(messageOf(e))),
      applied: (...rules) => events().flatMap(({why, node, time}) => why.filter(([rule]) => rules.includes(rule)).map(([, data]) => ({...data, node, time}))),
      happened: (...kinds) => recent().filter(({kind}) => kinds.includes(kind)),
      hasBeen: (id, isSo) => events().findLast(e => e.node === id && isSo(new Picture(store.viewAt(e.seq - 1) ?? pic.view, lens).state(id))) !== undefined,
      before: () => new Picture(store.viewAt(command() || (events().findLast(e => e.time < beat.from)?.seq ?? 0)) ?? began.view, lens),
    };
    return Object.entries(claims(beat.params, pic, past, beat)).flatMap(([claim, holds]) => (holds ? [] : `${beat.key}: not that ${claim}`));
  }
}
