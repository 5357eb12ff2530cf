/** What the lenses of ZAB and ZooKeeper are handed. */

import {ownOrdersOnly} from '../conclusions/any.js';
import {zab as ofZab} from '../conclusions/leaders.js';
import {zookeeper as ofSessions} from '../conclusions/sessions.js';
import {zab, zookeeper} from '../stories/zab.js';

export const stories = {zab, zookeeper};
export const conclusions = {
  zab: ofZab,
  zookeeper: ownOrdersOnly(ofSessions, ({asks, scene}) => scene.members.includes(asks[0]?.node)),
};
