/** What happened to a cluster? Its logs are read in this browser. */

import {LogsPage} from './page.js';
import {mountPage} from '../../pages/page.js';

mountPage(({i18n, playhead}) => {
  const logs = new LogsPage(i18n);
  playhead.changed = what => logs.told?.frame?.ctx.playhead.changed(what);
  return () => logs.draw();
});
