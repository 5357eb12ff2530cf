/** Follows a run with the tree's model, and reports what it holds and draws at some moments. test_tree_model.py compares that. */

import {readFileSync} from 'node:fs';
import {I18n} from '../../static/js/core/i18n.js';
import {decodeEvent} from '../../static/js/core/reduce.js';
import {castIn} from '../../static/js/figure/tree/cast.js';
import {clientsIn} from '../../static/js/figure/tree/clients.js';
import {leaderIn} from '../../static/js/figure/tree/ensemble.js';
import {joined} from '../../static/js/figure/tree/facts.js';
import {fittedFrame, mostBeside, scrolledFrame} from '../../static/js/figure/tree/frame.js';
import {geometryOf} from '../../static/js/figure/tree/geometry.js';
import {Folds, listingOf, rowNumberOf, stack} from '../../static/js/figure/tree/listing.js';
import {advance, copyOf, modelOf} from '../../static/js/figure/tree/model.js';
import {predictionIn} from '../../static/js/figure/tree/prediction.js';
import {pictureShapes} from '../../static/js/figure/tree/picture.js';
import {placesOf, wishesOf} from '../../static/js/figure/tree/places.js';
import {wireShapes} from '../../static/js/figure/tree/shapes-wires.js';
import {situationsIn} from '../../static/js/figure/tree/story.js';
import {labelsOf, notesIn} from '../../static/js/figure/tree/words.js';
import {znodesOf} from '../../static/js/figure/tree/znodes.js';
import {serversOf} from '../../static/js/figure/zookeeper-values.js';
import '../../static/js/figure/story/whole-library.js';
import {Experiment} from '../../static/js/figure/story/experiment.js';

const SPACES = [
  {width: 1366, height: 400, em: 17},
  {width: 390, height: 420, em: 13},
  {width: 360, height: 124, em: 13, isBare: true},
];
const texts = JSON.parse(readFileSync(new URL('../../static/i18n/en/later/tree.json', import.meta.url), 'utf8'));
const i18n = new I18n('en', {load: async () => texts});
await i18n.ready();

const sceneOf = (model, choice = {}) => ({model, i18n, time: model.view.time, cast: castIn(model), notesOf: notesIn(model, i18n, choice), ...choice});

/** What holds for every frame. */
function checksOf(model, {shot, layout}) {
  const {rows, faces, eyes, right, width, height} = layout;
  const shapes = [pictureShapes(shot, layout), wireShapes(layout, model.view.messages, model.view.time)];
  return {
    'rows are in their area': rows.every(({x, width}) => x + width <= right),
    'clients are in the picture': faces.every(({x, y, r}) => y >= 0.6 * r && y + 0.6 * r <= height && x + r <= width),
    'clients are apart': faces.every(a => faces.every(b => a === b || Math.hypot(a.x - b.x, a.y - b.y) >= a.r + b.r)),
    'a watched znode has an eye': rows.every(({path, state}) => state || !model.watches.some(it => it.path === path) || eyes.some(it => it.path === path)),
    'all has a value': !/NaN|undefined|tree\.\w/.test(JSON.stringify(shapes)),
  };
}

const failed = (checks, where) => Object.keys(checks).flatMap(name => (checks[name] ? [] : `${where}: not that ${name}`));

/** What is wrong with the picture of a model. */
function flawsOf(model, space, server) {
  const frame = fittedFrame(sceneOf(model, {server}), space);
  const {rows, faces, body} = frame.layout;
  const isDrawn = (name, some) => some.some(it => it.name === name);
  const checks = {
    ...checksOf(model, frame),
    ...(server && {'a watched znode has an eye': true}),
    'the last row is whole': rows.at(-1).y + body / 2 <= space.height,
    'a client that a sentence names is drawn': clientsIn(model).every(
      ({name}) => isDrawn(name, faces) || isDrawn(name, fittedFrame(sceneOf(model, {named: [name]}), space).layout.faces),
    ),
  };
  return failed(checks, space.width);
}

const folds = new Folds();
folds.set('/zookeeper', true);

/** What is wrong with the tree that a visitor scrolls, at its top and at its end. */
function scrolledFlawsOf(model, space) {
  const scene = sceneOf(model);
  const geometry = geometryOf({...space, scrolls: true}, scene.cast);
  const listing = listingOf(model, folds, '', scene.notesOf);
  const frameAt = (topOf, pinned) => {
    const places = placesOf(wishesOf(model, {pinned}), path => listing.numbers.has(path), mostBeside(geometry));
    stack(listing, places, geometry);
    return scrolledFrame(scene, geometry, {listing, places, scrollTop: topOf(places) * geometry.em});
  };
  const isReached = name => {
    const homeIn = ({beside}) => [...beside].find(([, clients]) => clients.some(it => it.name === name))?.[0] ?? '/';
    return frameAt(places => listing.rows[rowNumberOf(listing, homeIn(places))].top, name).layout.faces.some(it => it.name === name);
  };
  const folded = listing.rows.filter(({isOpen}) => isOpen === false);
  const isListed = path => listing.numbers.has(path) || folded.some(it => path.startsWith(`${it.path}/`));
  return [() => 0, () => Math.max(0, listing.height - (geometry.bottom - geometry.top) / geometry.em)].flatMap(topOf => {
    const frame = frameAt(topOf);
    const checks = {
      ...checksOf(model, frame),
      'every znode has a row': [...znodesOf(model.tree).keys()].every(isListed),
      'every client can be reached': frame.layout.moreClients.every(isReached),
    };
    return failed(checks, `${space.width}, scrolled`);
  });
}

const {view, side, outline, stretches} = JSON.parse(readFileSync(0, 'utf8'));
let model = modelOf(view, side, outline);
const all = [];
const nameOf = ({kind, who}) => [kind, ...who].join(' ');
const reports = stretches.map(({events}) => {
  const made = events.map(decodeEvent).filter(({time}, _, [first]) => time === first.time);
  const experiment = new Experiment({service: 'zookeeper', client: side, described: {}}, model.view, made);
  const prediction = predictionIn(model, experiment);
  const facts = events.flatMap(event => {
    const [next, found] = advance(model, decodeEvent(event));
    model = next;
    all.push(...found);
    return found.map(nameOf);
  });
  const {rows, faces, moreClients} = fittedFrame(sceneOf(model), SPACES[0]).layout;
  const clients = clientsIn(model).filter(({name}) => moreClients.includes(name) || faces.some(it => it.name === name));
  const asReal = Object.entries(model.owners).map(([session, {name}]) => [session, {name, isReal: true}]);
  return {
    ifReal: clientsIn({...model, owners: Object.fromEntries(asReal)}).filter(it => it.session),
    ...{facts, prediction, rows, clients, watches: model.watches, sentences: joined(all).map(nameOf)},
    caption: leaderIn(model.view) && situationsIn(model)[0].key,
    beliefs: Object.fromEntries(clients.map(it => [it.name, labelsOf(model, it, model.view.time, i18n, false)[0]])),
    copies: Object.fromEntries(serversOf(model.view).map(id => [id, [...znodesOf(copyOf(model, id)).values()]])),
    flaws: SPACES.flatMap(space => [...['', 'n1'].flatMap(server => flawsOf(model, space, server)), ...scrolledFlawsOf(model, space)]),
  };
});
console.log(JSON.stringify(reports));
