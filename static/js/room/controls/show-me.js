/** Draws the *Show me…* menu. It lists the tab's claims (prepared demonstrations, each in a cluster of its own), and
 * then the experiments that can be run in the current cluster. */

import {fetchJson} from '../../core/api.js';
import {BASE} from '../../core/base.js';
import {claimAddress, claimOnStage} from '../../core/claims.js';
import {button, h, replace} from '../../core/dom.js';
import {wayBack} from '../claims/ending.js';

/** @import {Ctx} from '../../types.js' */
/** @import {Claim} from '../../core/claims.js' */
/**
 * @typedef {object} Entry
 * @property {string} id names it among the entries
 * @property {string} title
 * @property {string} [line] what it shows
 * @property {string} [refusal] why it cannot be shown now, in the line's place
 * @property {() => unknown} press
 */

/** Maps a service to the tab under which its demonstrations are listed, where the two names differ.
 * @type {Record<string, string>} */
const TABS = {zookeeper: 'zab', quorum: 'nwr', 'multi-paxos': 'paxos'};

/** The cached list of demonstrations (claims). It is fetched when the menu is first opened, and after a failure, again
 * at the next opening or connection.
 * @type {{state: 'unasked'|'asked'|'failed'|'known', claims: Claim[]}} */
const fetched = {state: 'unasked', claims: []};

/** @param {HTMLElement} root @param {Ctx} ctx */
async function fetchClaims(root, ctx) {
  fetched.state = 'asked';
  try {
    Object.assign(fetched, {claims: await fetchJson('/api/claims'), state: 'known'});
  } catch {
    fetched.state = 'failed';
    const askAgain = () => {
      leave();
      if (fetched.state === 'failed') fetched.state = 'unasked';
    };
    const leave = ctx.connection.subscribe(state => state === 'open' && askAgain());
    root.parentElement?.addEventListener('toggle', askAgain, {once: true});
  }
  ctx.playhead.changed({all: true});
}

/** Draws the open menu: in a claim the way back, then the tab's claims, then `entries`. The elements are rebuilt only
 * when their content changes, so that keyboard focus is not lost.
 * @param {HTMLElement} root @param {Ctx} ctx @param {Entry[]} entries */
export function drawEntries(root, ctx, entries) {
  if (!root.closest('[open]')) return;
  if (fetched.state === 'unasked') fetchClaims(root, ctx);
  const {i18n, lens, showing} = ctx;
  const {state} = fetched;
  const tab = showing.picture ? 'znodes' : (TABS[lens.service] ?? lens.service);
  const claims = fetched.claims.filter(it => it.tab === tab);
  const note = (/** @type {string} */ key) => h('p', {class: 'entries-note'}, [i18n.t(key)]);
  const list = (/** @type {HTMLElement[]} */ items) => (items.length ? [h('ul', {class: 'entries'}, items)] : []);
  const href = wayBack(ctx);
  const back = () => h('li', {}, [h('a', {class: 'entry to-live', href}, wordsOf(i18n.t('invitation.row.show.live')))]);
  replace(root, JSON.stringify([entries, state, tab, i18n.lang(), claimOnStage(ctx.store)]), () => {
    if (state === 'asked') return [note('invitation.row.show.loading')]; // or the entries would move under the pointer
    return [
      ...list(href ? [back()] : []),
      ...(state === 'failed' ? [note('invitation.row.show.failed')] : []),
      ...list(claims.map(it => itemOfClaim(ctx, it))),
      ...(claims.length && entries.length ? [note('invitation.row.show.here')] : []),
      ...list(entries.map(itemOf)),
    ];
  });
}

/** @param {string} title @param {string} [line] */
const wordsOf = (title, line) => [h('b', {}, [title]), ...(line ? [h('small', {}, [line])] : [])];

/** Returns the menu item for a demonstration (a claim). The item is a link. In a class, the teacher's page intercepts
 * the click and takes the whole class there.
 * @param {Ctx} ctx @param {Claim} claim */
function itemOfClaim(ctx, {name, title, summary, lesson}) {
  const {i18n, store} = ctx;
  const lang = i18n.lang();
  const entry = {
    class: 'entry',
    href: BASE + claimAddress(name),
    'data-entry': name,
    'aria-current': name === claimOnStage(store) ? 'true' : null,
    onclick: (/** @type {MouseEvent} */ click) => {
      if (ctx.takesClaim?.(name)) click.preventDefault();
    },
  };
  const hasLesson = document.documentElement.dataset.lessons?.split(' ').includes(lesson) ?? true; // a site may leave it out
  const toLesson = {
    class: 'entry-lesson',
    href: `${BASE}/lessons/${lesson}`,
    target: ctx.takesClaim ? '_blank' : null,
    'aria-label': i18n.t('invitation.row.show.lesson-of', {title: title[lang]}),
  };
  return h('li', {}, [
    h('a', entry, wordsOf(title[lang], summary[lang])),
    ...(hasLesson ? [h('a', toLesson, [i18n.t('invitation.row.show.lesson')])] : []),
  ]);
}

/** @param {Entry} entry */
function itemOf({id, title, line, refusal, press}) {
  const attributes = {'data-entry': id, 'aria-disabled': String(Boolean(refusal))};
  return h('li', {}, [button('entry', press, wordsOf(title, refusal || line), attributes)]);
}
