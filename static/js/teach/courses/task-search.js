/** The site's search, for the addresses of tasks. */

import {Engine} from '../../pages/search/engine.js';
import {loadEngine} from '../../pages/search/loading.js';

/** As many as the search's page shows. */
const SITE_RESULTS = 30;
/** Skills and levels have so few words that lessons and the glossary crowd them out, so they are also ranked alone. */
const PRACTICE_RESULTS = 5;

export async function loadTaskSearch() {
  const site = await loadEngine(() => {});
  const practice = await new Engine(site.terms).add(
    site.ranking.docs.filter(it => ['skill', 'level'].includes(it.kind)),
  );
  return (/** @type {string} */ query, /** @type {string} */ lang) => {
    const all = site.search(query, lang, SITE_RESULTS);
    const answers = [all, practice.search(all.corrected || query, lang, PRACTICE_RESULTS)];
    const found = answers.flatMap(it => (it.good ? it.results : []));
    return found.flatMap(({doc}) => [doc.href, doc.href.split('#')[0]]); // a step also stands for its lesson
  };
}
