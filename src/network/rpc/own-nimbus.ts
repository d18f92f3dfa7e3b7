/**
 * Keys that storm-lab's nimbus adds to the configuration that it returns. Clients recognize it by the version key,
 * which is not a storm.yaml setting, so a storm.yaml shared with Apache Storm cannot mislead them.
 */
export const ownNimbusKey = "storm-lab.version";

/** Present if the cluster's workers load the snapshots of states in memory. */
export const keepsProgressKey = "storm-lab.keeps.progress";

/** The key that describes the nodes' Java if no node can run Java topologies. */
export const noJavaReasonKey = "storm-lab.no.java";

/** The key that lists the hosts whose supervisors cannot run Java topologies. */
export const hostsWithoutJavaKey = "storm-lab.hosts.without.java";

/** The key for the oldest Java version among the nodes that run Java topologies. */
export const oldestJavaKey = "storm-lab.oldest.java";
/** The newest Java that any node gives to a program that prefers an older one. */
export const newestOlderJavaKey = "storm-lab.newest.older.java";

/** The key that lists the nodes' platforms, such as `linux-x64`. */
export const nodeSystemsKey = "storm-lab.node.systems";

/** The key in a topology's configuration for its kind of worker: `Java` or `Node`. */
export const workerKindKey = "storm-lab.worker";
