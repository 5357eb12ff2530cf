/** How long is the outage? The calculator. */

import {Calculator} from './calculator.js';
import {mountPage} from '../../pages/page.js';

mountPage(({i18n, playhead}) => {
  const calculator = new Calculator(i18n);
  playhead.changed = what => calculator.player.ctx?.playhead.changed(what);
  return () => calculator.draw();
});
