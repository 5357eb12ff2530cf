/** Checks a lens's shelves after each event of a run. Every command begins a story, which ends just before the next one.
 *
 * The module that the run names as `checks` reads the servers' state itself, and asks no lens what that means. It exports
 * `untrue(shelves, pic, {past, cargoes})`, a list of complaints, and `BUGS`, functions that each falsify the shelves in one way. */

import './page.js';
import {readFileSync} from 'node:fs';
import {decodeEvent, reduce} from '../../static/js/core/reduce.js';
import {countWhile} from '../../static/js/core/sorted.js';
import {Moment} from '../../static/js/lenses/shared/boards/moment.js';
import {logColours} from '../../static/js/lenses/shared/leaders/colours.js';
import {broken} from './judge.js';
import {Picture} from './picture.js';
import {Clock, makeContext} from './theatre.js';

/** A story has a sentence about this often. */
const BEAT_US = 150_000;
const MARKS = ['decides', 'note', 'verdict', 'discarded', 'foot', 'icon'];

/** What holds for the shelves of every protocol. */
function untrueOfAll({servers, columns}, pic) {
  const shelves = Object.values(servers);
  const cells = shelves.flatMap(shelf => shelf.cells);
  return broken('the shelves', {
    'each server has one': Object.keys(servers).join() === pic.servers.join(),
    'they have at most three cells': shelves.every(shelf => shelf.cells.length <= 3),
    'at most one cell has a verdict': cells.filter(cell => cell.verdict).length <= 1,
    'a whole log has a cell in each column': shelves.every(({log}) => log?.length === columns?.length),
    'no text has a gap': !/undefined|NaN|\bnull\b|\b(board|stage|role)\.[a-z]/.test(JSON.stringify({servers, columns})),
  });
}

/** The views that a frame can show, which excludes half a moment, in one list for each story. */
function storiesOf(events, first) {
  const stories = [[]];
  let view = first;
  events.forEach((event, i) => {
    view = reduce(view, event);
    if (event.kind === 'command' && stories.at(-1).length) stories.push([]);
    if (events[i + 1]?.time !== event.time) stories.at(-1).push(view);
  });
  return stories;
}

const given = JSON.parse(readFileSync(0, 'utf8'));
const {untrue: check, BUGS} = await import(`./${given.checks}`);
const events = given.events.map(decodeEvent);
const upTo = seq => countWhile(events, event => event.seq <= seq);
const trace = {range: (first, last) => events.slice(upTo(first - 1), upTo(last))};
const {lens, i18n} = await makeContext({...given, config: {}}, 'en', new Clock());
const [untrue, seen] = [[], new Set()];

for (const views of storiesOf(events, given.view)) {
  const [opening, ending] = [views[0], views.at(-1)];
  const told = [];
  const sends = events.filter(it => it.kind === 'send' && it.service === lens.client && it.time >= opening.time && it.seq <= ending.seq);
  const viewAt = seq => views.find(view => view.seq >= seq);
  const colours = lens.hasLogShelves ? logColours(new Moment(opening, lens, opening.time, i18n, trace), sends, viewAt) : undefined;
  const outline = {opening, rests: [{view: ending, named: {}, pointed: []}], spare: 1};
  views.forEach((view, i) => {
    if (!i || view.time >= told.at(-1).narration.from + BEAT_US)
      told.push({narration: {from: view.time, key: '', params: {}, subject: []}, before: views[i - 1] ?? opening});
    const moment = new Moment(view, lens, view.time, i18n, trace);
    const shelves = lens.shelves(moment, {named: {}, opening, ending, colours, outline, told: [...told]});
    const cargoes = moment.flying.map(message => ({message, cargo: lens.cargo?.(message, shelves, moment) ?? null}));
    const pic = new Picture(view, lens);
    if (given.bug) BUGS[given.bug](shelves, pic, cargoes);
    const past = told.map(({before}) => new Picture(before, lens));
    const errors = [...untrueOfAll(shelves, pic), ...check(shelves, pic, {past, cargoes})];
    untrue.push(...errors.map(error => `event ${view.seq}: ${error}`));
    for (const cell of Object.values(shelves.servers).flatMap(shelf => shelf.cells))
      for (const mark of [cell.look, ...MARKS.filter(name => cell[name])]) seen.add(mark);
    if (cargoes.some(({cargo}) => cargo)) seen.add('cargo');
  });
}
console.log(JSON.stringify({untrue: untrue.slice(0, 10), seen: [...seen]}));
