/** Starts *Build it*. */

import {fetchJson, sentenceOf} from '../../core/api.js';
import {whenReachable} from '../../core/reachable.js';
import {byId, mountPage} from '../../pages/page.js';
import {assigned} from '../progress/assigned.js';
import {assignmentBar} from '../progress/barplace.js';
import {progress} from '../progress/store.js';
import {BuildPage, CHALLENGE} from './page.js';

const root = byId('build');
const fetchGame = () => fetchJson('/api/lessons/build-it/game');
/** It loads while the texts do. */
const firstTry = fetchGame().catch(error => ({error}));

/** @param {string[]} path */
const noteWin = path => progress.attempt('challenge', CHALLENGE, {solved: true}, {path: [...new Set(path)]});

mountPage(async ({i18n}) => {
  if (assigned) root.prepend(assignmentBar(i18n, `challenge:${CHALLENGE}`));
  let game = await firstTry;
  if (game.error) {
    byId('sentence').textContent = sentenceOf(game.error, i18n);
    game = await whenReachable().then(fetchGame);
  }
  new BuildPage(root, i18n, game, noteWin).start();
});
