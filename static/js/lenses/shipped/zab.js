/** What the lenses of ZAB and ZooKeeper are handed. */

import {zab as ofZab} from '../zab/conclusions.js';
import {zookeeper as ofZookeeper} from '../zookeeper/conclusions.js';
import {zab, zookeeper} from '../zab/story.js';

export const stories = {zab, zookeeper};
export const conclusions = {zab: ofZab, zookeeper: ofZookeeper};
