/** Whether the words around a ring are true of its picture: at the nodes, at the clients and in the corners. */

import {shortText} from '../../static/js/lenses/values.js';
import {isKafkaImpaired, isKafkaStuck} from './claims/kafka.js';
import {MIDDLE, NUMBERS, ROLES} from './claims/labels.js';
import {MUTEX} from './claims/others.js';
import {majority} from './picture.js';
import {makeReader} from './reader.js';

const FROM = ' · ';
/** What a node's last transaction came to. */
const OUTCOMES = {'✓': 'c', '✕': 'a'};
const TIME = /^[\d.]+ [mµ]?s$/;

/** What a state has for some words; nothing where it lacks that part, and then they are false. @param {(s: any) => any} part @param {any} s */
function partOf(part, s) {
  try {
    return String(part(s));
  } catch {
    return null;
  }
}

export class Scrutiny {
  /** @param {Record<string, string>} texts */
  constructor(texts) {
    this.texts = texts;
    this.readRole = makeReader(texts, /^(role|board\.hdfs\.role|stage\.status|stage\.lie)\.|^stage\.(trap|clock(\.ahead)?)$/);
    this.wholeRoles = new Set(Object.entries(texts).flatMap(([key, text]) => (key.startsWith('role.') ? [text] : [])));
    this.readNumber = makeReader(texts, /^(stage\.era|board\.zookeeper\.znodes|note\..*\.(ballot|promised|view|battle|number))/);
    this.readNote = makeReader(texts, /^stage\.client\.(asks|got|told|refused|reads|read|read\.nothing)$/);
    this.readMeasure = makeReader(texts, /^stage\.client\.(took|so-far|connected)$/);
    this.readLaws = makeReader(texts, /^stage\.laws\.(one|hold|stuck.*|impaired.*|broken.*)$/);
    this.readFacts = makeReader(texts, /^(stage\.facts|(note|board)\..*\.facts)/);
  }

  /** @param {any} label @param {string} id @param {import('./picture.js').Picture} pic @returns {string[]} */
  errorsAt(label, id, pic) {
    const holds = pic.view.nodes[id].client ? this.client(label, id, pic) : this.node(label, id, pic);
    return Object.entries(holds).flatMap(([claim, is]) => (is ? [] : [`${id}: not that ${claim}`]));
  }

  node({role, state}, id, pic) {
    const wrapped = state && [`${role} ${state}`, role + state].find(words => this.wholeRoles.has(words));
    if (wrapped) return this.node({role: wrapped, state: ''}, id, pic); // a long role takes both lines
    const s = pic.state(id);
    const roles = role.split(FROM).filter(word => word && word !== id); // a name that its disc has no room for
    return {
      ...Object.fromEntries(roles.map(word => [`it is ${word}`, this.read(this.readRole(word), ROLES, (is, params) => is(pic, id, params))])),
      ...Object.fromEntries((state ? state.split(FROM) : []).map(part => [`it has ${part}`, this.has(part, s, pic)])),
    };
  }

  /** Of all that some words may be, one is true. A text of which nothing is known is no claim that somebody could make. */
  read(readings, claims, holds) {
    return readings.some(({key, params}) => key in claims && holds(claims[key], params));
  }

  numberIs(era, s) {
    const block = s.chain?.at(-1);
    return block ? block.id.startsWith(era) : this.read(this.readNumber(era), NUMBERS, (number, params) => partOf(number, s) === Object.values(params)[0]);
  }

  /** Its term, its value or its account. */
  has(part, s, pic) {
    return this.numberIs(part, s) || this.isOutcome(part, s, pic) || holdsValue(part, s, pic) || this.accountHas(part, s, pic);
  }

  /** What a transaction has come to, or what a general does. */
  isOutcome(value, s, {followed}) {
    const order = this.texts[`note.byzantine-generals.${s.decision}`];
    if (value in OUTCOMES) return (followed ? s.states[followed] : Object.values(s.states ?? {}).at(-1)) === OUTCOMES[value];
    return value === order;
  }

  /** What is not decided yet can still be undone, so it is not counted. */
  accountHas(part, s, pic) {
    const [name, amount] = part.split(' ');
    const account = name === this.texts['board.money.book'] ? 'book' : name;
    const kept = s.accounts?.[account];
    if (kept === undefined) return false;
    if (typeof kept === 'object') return kept.available === Number(amount);
    const vote = s.inDoubt?.length ? s.log.findLast(r => r.kind === 'yes' && s.inDoubt.includes(r.txn)) : null;
    return Number(amount) === (vote?.updates?.find(update => update.account === account)?.before ?? kept);
  }

  /** A note can be broken over both lines, but a measure has the last line to itself. */
  client({lines}, id, pic) {
    const s = pic.asks(id);
    const last = lines.at(-1) ?? '';
    const measure = this.measureIn(last, s);
    const note = (measure === null ? lines : lines.slice(0, -1)).join(' ');
    return {...this.note(note, s, pic), ...(measure === null ? {} : {[`“${last}”`]: measure})};
  }

  /** Whether the measure that a line gives is true, or null if it gives none. A time alone says that the wait is over. */
  measureIn(line, s) {
    if (TIME.test(line.replace(/^> /, ''))) return Boolean(s.pending) === line.startsWith('>');
    const reading = this.readMeasure(line).find(({params}) => params.server || TIME.test(params.time));
    if (!reading) return null;
    if (reading.params.server) return s.phase === 'connected' && s.server === reading.params.server;
    return Boolean(s.pending) === (reading.key === 'stage.client.so-far');
  }

  note(note, s, pic) {
    const [reading] = this.readNote(note);
    const answer = s.answers?.at(-1);
    const told = {
      'stage.client.asks': () => Boolean(s.pending || s.typing),
      'stage.client.reads': ({key}) => s.pending?.op === 'get' && s.pending.key === key,
      'stage.client.read': ({key, result}) => !s.pending && answer?.key === key.trim() && shortText(answer.result) === result.trim(),
      'stage.client.read.nothing': ({key}) => !s.pending && answer?.key === key && answer.result === null,
      'stage.client.got': () => (s.shell ? !s.typing : !s.pending && Boolean(answer) && !pic.lens.refuses(answer.result)),
      'stage.client.told': ({result}) => !s.pending && shortText(answer?.result) === result.trim(),
      'stage.client.refused': () => !s.pending && Boolean(answer) && pic.lens.refuses(answer.result),
    };
    return {[`“${note}”`]: !reading || told[reading.key](reading.params)};
  }

  /** The chips over the ring. @param {string} laws @param {string} facts @param {import('./picture.js').Picture} pic
   * @param {string[]} judged the laws of whatever is on the stage @returns {string[]} */
  errorsInChips(laws, facts, pic, judged) {
    const broken = judged.filter(law => pic.view.laws[law]);
    const isHindered = () => !broken.length && hasFault(pic);
    const isBroken = ({law}) => broken.some(one => [law, law.replace(/ \(.*\)$/, '')].includes(this.texts[`law.${one}`]));
    const holds = {
      'stage.laws.one': () => !broken.length && judged.length === 1,
      'stage.laws.hold': ({count}) => !broken.length && judged.length === Number(count),
      'stage.laws.stuck': isHindered,
      'stage.laws.stuck.snapshot': isHindered,
      'stage.laws.stuck.ricart-agrawala': isHindered,
      'stage.laws.impaired': isHindered,
      'stage.laws.impaired.quorum': isHindered,
      'stage.laws.broken': isBroken,
      'stage.laws.broken.brief': isBroken,
    };
    const lawful = !laws || this.read(this.readLaws(laws), holds, (is, params) => is(params));
    const counted = this.readFacts(facts).map(({params}) => params);
    const sized = !facts || counted.some(p => isSize(p, pic));
    return [...(lawful ? [] : [`not that ${laws}`]), ...(sized ? [] : [`not that ${facts}`])];
  }
}

/** `x=5`, or what this protocol has in the middle. */
function holdsValue(value, s, pic) {
  const [key, kept] = value.split('=');
  if (pic.lens.service === 'quorum') return s.store?.[key]?.map(version => version.value).join(' | ') === kept;
  if (kept !== undefined) return shortText((s.data ?? s.store)?.[key] ?? null) === kept;
  return pic.lens.service in MIDDLE && partOf(MIDDLE[pic.lens.service], s) === value;
}

/** Which faults stop which writes is checked by probes (claims/probed.js). Here, a chip needs a cause in the picture. */
function hasFault(pic) {
  if (pic.cut.size || pic.members.some(id => !pic.runs(id) || pic.view.nodes[id].byzantine)) return true;
  if (pic.lens.service === 'kafka') return isKafkaStuck(pic) || isKafkaImpaired(pic);
  const isLost = (node, other) => node !== other && Object.values(MUTEX['mutex.lost']({node, other}, pic)).every(Boolean);
  if (pic.lens.service === 'ricart-agrawala') return pic.up.some(node => pic.up.some(other => isLost(node, other)));
  const active = pic.all.find(({s}) => s.role === 'active');
  const isOutOfSync = ({s}) => !s.writing || s.segments.at(-1).last < active.s.synced;
  return pic.lens.service === 'hdfs' && (!active || pic.all.slice(pic.option('namenodes')).some(isOutOfSync));
}

const isSize = ({count, majority: most, voters, sum, replicas, min}, pic) =>
  replicas ? Number(replicas) === pic.members.length - 1 && Number(min) === pic.option('minInsyncReplicas') :
  sum !== undefined || ((count === undefined || Number(count) === pic.members.length) && (most === undefined || Number(most) === majority(Number(voters ?? pic.members.length))));
