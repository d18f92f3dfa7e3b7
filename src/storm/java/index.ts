/**
 * Runs topologies that are written in Java, with Apache Storm's own jars. This module contains the code that calls or
 * emulates a cluster. `src/java` builds, bridges and starts a program. There are four entry points, so that each
 * process loads only its part:
 *
 * - `index.ts` submits a jar, runs a client, and uploads Apache Storm to a cluster.
 * - `local/index.ts` runs a jar in Storm's local mode.
 * - `worker/index.ts` builds the command and the storm.yaml of a Java worker, for the supervisor.
 * - `daemon/index.ts` finds Java and Storm for a supervisor's node, and builds the commands of Apache's own daemons.
 *
 * `listening/` has the Netty extension that controls access to the ports of workers and of the local mode.
 *
 * Some Java-related code belongs to other modules:
 *
 * - `src/platform/wire/thrift/java-topology.ts` decides whether a topology is in Java.
 * - `src/storm/cluster-state/java-nodes.ts` reads the Java version of each node from the supervisors'
 *   data in ZooKeeper.
 * - `src/storm/client/engine.ts` asks nimbus for those versions.
 * - `src/storm/supervisor/java-routes.ts` restarts a Java worker whose peers have a new address.
 * - `src/storm/topology/java-hash.ts` and `src/storm/executor/java-random.ts` reproduce Java's algorithms, so that both
 *   engines route tuples identically.
 * - `src/storm/flux/java-classes.ts` lists the Java classes that a Flux file may use.
 * - `src/software/apache` finds Java on a machine, downloads jars, and knows the class paths of Apache's scripts;
 *   `up` needs these too.
 * - `provision/hosts/java-on-nodes.ts` installs a JDK on hosts and containers.
 */

export { prepareSharedArchive } from "./jar-launcher/shared-archive.ts";
export { loadExtensionFiles } from "./listening/extension-files.ts";
export type { JavaEvent } from "./submit/events.ts";
export { startMainStandby } from "./submit/main-standby.ts";
export type { JavaProvision, JavaServices } from "./submit/map-services.ts";
export { runJavaClient } from "./submit/run-client.ts";
export type { MainStandby } from "./submit/run-program.ts";
export { type SubmitJarOptions, submitJar } from "./submit/submit-jar.ts";
export { submitToStorm1 } from "./submit/submit-to-storm-1.ts";
export { uploadStorm } from "./submit/upload-storm.ts";
