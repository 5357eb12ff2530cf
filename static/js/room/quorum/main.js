/** Quorum NWR: the calculator. */

import {byId, mountPage} from '../../pages/page.js';
import {startFolds} from '../../pages/unfold.js';
import {liveAddress} from '../playground/addresses.js';
import {Calculator} from './calculator.js';
import {Finder} from './find.js';

/** The settings that the folded part about delays holds. A link that has one of them opens it. */
const OF_DELAYS = ['fit', 't', 'ownW', 'ownArs'];

const query = new URLSearchParams(location.search);
if (OF_DELAYS.some(name => query.has(name))) byId('q-delays').setAttribute('open', '');
startFolds();

mountPage(page => {
  const calculator = new Calculator(page.i18n);
  const finder = new Finder(calculator);
  const live = liveAddress(calculator.settings, calculator.room);
  if (location.hash === '#live' && live) location.replace(live); // earlier releases had a running store on this page
  calculator.start();
  return () => [calculator, finder].forEach(part => part.draw());
});
