/** The keys that decide whether a Java worker waits and uses memory as Storm's does. docs/design/java.md says why. */

/** False gives Storm's own classes, and Java's own choice of collector, heap and compiler thresholds. */
export const javaTuningKey = "storm-lab.java.worker.tuning";

/** The defaults of a tuned Java worker. Its node sets them, because Apache's workers do not have these classes. */
export const blockingWaitStrategies = {
  "topology.bolt.wait.strategy": "stormlab.waits.BoltWait",
  "topology.spout.wait.strategy": "stormlab.waits.SpoutWait",
};
