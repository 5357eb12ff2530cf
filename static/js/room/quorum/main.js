/** Quorum NWR: the calculator. */

import {byId, mountPage} from '../../pages/page.js';
import {Calculator} from './calculator.js';
import {Finder} from './find.js';

/** @type {import('./live.js').Live|undefined} */
let live;

mountPage(page => {
  const calculator = new Calculator(page.i18n);
  const finder = new Finder(calculator);
  calculator.start();
  chooseWhere(calculator);
  byId('q-start').addEventListener('click', () => void tryOut(calculator, page), {once: true});
  byId('q-start').removeAttribute('disabled');
  return () => [calculator, finder, live].forEach(part => part?.draw());
});

/** In the live room, unless the address names another or somebody wants one of its own. @param {Calculator} calculator */
function chooseWhere(calculator) {
  const where = /** @type {HTMLSelectElement} */ (byId('q-where'));
  if (calculator.room && ![...where.options].some(option => option.value === calculator.room))
    where.add(new Option(calculator.room, calculator.room));
  if (!calculator.isRoomChosen) calculator.room = [...where.options].find(option => option.value)?.value ?? '';
  where.value = calculator.room;
  where.disabled = false;
  const tell = () => {
    calculator.room = where.value;
    byId('q-where-own').hidden = Boolean(calculator.room);
    byId('q-where-there').hidden = !calculator.room;
  };
  where.addEventListener('change', () => {
    calculator.isRoomChosen = true;
    tell();
    live?.stop();
    calculator.keep();
  });
  tell();
}

/** The running store is fetched when somebody wants it. @param {Calculator} calculator
 * @param {import('../../pages/page.js').PageCtx} page */
async function tryOut(calculator, page) {
  const {Live} = await import('./live.js');
  live = new Live(calculator, page);
  byId('q-start').remove();
  await live.start().catch(error => live?.complain(error));
}
