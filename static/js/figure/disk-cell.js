/** The cell of a crashed server in a lesson that shows values instead of logs. An empty cell would suggest that the crash has
 * wiped its data. */

import {logOf} from '../lenses/shared/boards/logs.js';

/** @import {Moment} from '../lenses/shared/boards/moment.js' */
/** @import {Cell} from '../lenses/shared/shelf-types.js' */

/** Returns a cell with the last value that the server has written to its log.
 * @param {Moment} moment with the protocol's whole lens @param {string} id @returns {Cell} */
export function diskCell(moment, id) {
  const log = logOf(moment, id);
  for (let position = log.last; position >= log.first; position--) {
    const {op, key, value} = log.commandAt(position) ?? {};
    if (op === 'put')
      return {key: 'value', text: `${key}=${value}`, look: 'outline', foot: moment.i18n.t('stage.status.on-disk')};
  }
  return {key: 'value', text: '', look: 'empty'};
}
