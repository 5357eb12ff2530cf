/** What the lenses of ZAB and ZooKeeper are handed. */

import {zab as ofZab} from '../conclusions/leaders.js';
import {zookeeper as ofZookeeper} from '../conclusions/zookeeper.js';
import {zab, zookeeper} from '../stories/zab.js';

export const stories = {zab, zookeeper};
export const conclusions = {zab: ofZab, zookeeper: ofZookeeper};
