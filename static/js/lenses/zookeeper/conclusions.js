/** What comes of an experiment in ZooKeeper. */

import {ownOrdersOnly} from '../shared/conclusions/any.js';
import {ofSessions} from './sessions.js';

export const conclusions = ownOrdersOnly(ofSessions, ({asks, scene}) => scene.members.includes(asks[0]?.node));
