/** The `later.js` of every protocol, under the name by which a lens asks for it: `shipped.raft`. */

export {commit} from '../atomic-commit/later.js';
export {generals} from '../byzantine-generals/later.js';
export {hdfs} from '../hdfs/later.js';
export {multiPaxos} from '../multi-paxos/later.js';
export {paxos} from '../paxos/later.js';
export {pbft} from '../pbft/later.js';
export {proofOfWork} from '../proof-of-work/later.js';
export {quorum} from '../quorum/later.js';
export {raft} from '../raft/later.js';
export {mutex} from '../ricart-agrawala/later.js';
export {saga} from '../saga/later.js';
export {snapshot} from '../snapshot/later.js';
export {tcc} from '../tcc/later.js';
export {zab} from '../zab/later.js';
export {zookeeper} from '../zookeeper/later.js';
