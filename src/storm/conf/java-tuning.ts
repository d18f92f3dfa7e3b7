/** The keys that tune a Java worker's wait strategies and memory use. docs/design/java.md says why. */

/** If false, workers use Storm's own classes and the JVM's default collector, heap and compiler thresholds. */
export const javaTuningKey = "storm-lab.java.worker.tuning";

/**
 * The default wait strategies of a tuned Java worker. The supervisor sets them, because Apache's workers lack these
 * classes.
 */
export const blockingWaitStrategies = {
  "topology.bolt.wait.strategy": "stormlab.waits.BoltWait",
  "topology.spout.wait.strategy": "stormlab.waits.SpoutWait",
  "topology.backpressure.wait.strategy": "stormlab.waits.BackPressureWait",
};
