/** Instead of any page, while the server's rooms come back: the page itself follows when they are there. */

import {BASE} from '../core/base.js';
import {ask} from '../core/server.js';

const AGAIN = 500;

async function look() {
  const status = await ask(`${BASE}/readyz`)
    .then(answer => answer.json())
    .then(
      said => said.status,
      () => 'away',
    );
  if (status === 'starting' || status === 'away') setTimeout(look, AGAIN);
  else location.reload();
}

look();
