/** The conclusions that ZooKeeper's lens is handed. */

import {ownOrdersOnly} from '../shared/conclusions/any.js';
import {zookeeper as ofSessions} from './sessions.js';

export const zookeeper = ownOrdersOnly(ofSessions, ({asks, scene}) => scene.members.includes(asks[0]?.node));
