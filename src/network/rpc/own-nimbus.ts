/**
 * storm-lab's nimbus adds its version to the configuration that it returns. Clients recognize it by that.
 * It is no key of storm.yaml, so a file that both clusters share cannot confuse them.
 */
export const ownNimbusKey = "storm-lab.version";

/** There it also says which Java its nodes have, if none of them runs Java topologies. */
export const noJavaReasonKey = "storm-lab.no.java";

/** There it also lists the hosts whose supervisors cannot run Java topologies. */
export const hostsWithoutJavaKey = "storm-lab.hosts.without.java";

/** There it also names the oldest Java among the nodes that run Java topologies. */
export const oldestJavaKey = "storm-lab.oldest.java";

/** There it also lists the systems of its nodes, such as `linux-x64`. */
export const nodeSystemsKey = "storm-lab.node.systems";

/** To a topology's configuration it adds what its workers are: `Java` or `Node`. */
export const workerKindKey = "storm-lab.worker";
