/** What ZooKeeper's board claims beyond ZAB's: each cell names what its transaction does, and where. */

import {claimsWith} from './zab.js';

const WORDS = {setData: 'set', setACL: 'setAcl', createSession: 'new', closeSession: 'end', error: 'failed', multi: 'several'};

export default claimsWith(
  (text, {body}) => text.split(' ')[0] === (WORDS[body.txn] ?? body.txn) && text.endsWith(body.path?.at(-1) ?? ''),
);
