/**
 * Runs topologies that are written in Java, with Apache Storm's own jars.
 * There are seven entry points, so that each process loads only its part:
 *
 * - `index.ts` submits a jar, runs a client, and gets Apache Storm for this machine and for a cluster.
 * - `local/index.ts` runs a jar in Storm's local mode.
 * - `program/index.ts` prepares and inspects a program, for a module that starts Java by itself.
 * - `sources/index.ts` compiles a source file or a folder into a jar.
 * - `worker/index.ts` makes the command and the storm.yaml of a Java worker, for the supervisor.
 * - `daemon/index.ts` finds Java and Storm for a supervisor's node, and makes the commands of Apache's own daemons.
 * - `java-exception.ts` reads Java's stack traces.
 *
 * `failure/` reads why a program has failed. `rewriter/` changes bytecode, for all of them.
 * `listening/` has the Netty extension that decides who reaches the ports of workers and of the local mode.
 * `stand-ins/` lets Storm's worker run without daemons. `needs/` finds the services and files that a program needs,
 * and leads it to the services of this machine.
 *
 * The classes that run inside the JVM are in `src/jvm`. `support/` compiles them, and `java-channel.ts` talks to them.
 *
 * Some code about Java is a format or an algorithm of another module, and stays there:
 *
 * - `src/platform/wire/thrift/java-topology.ts` decides whether a topology is in Java.
 * - `src/storm/cluster-state/java-nodes.ts` reads the Java version of each node from the supervisors'
 *   data in ZooKeeper.
 * - `src/storm/client/engine.ts` asks nimbus for those versions.
 * - `src/storm/supervisor/java-routes.ts` restarts a Java worker whose peers have a new address.
 * - `src/storm/topology/java-hash.ts` and `src/storm/executor/java-random.ts` compute as Java does,
 *   so that both engines group and draw alike.
 * - `src/storm/flux/java-classes.ts` knows the Java classes that a Flux file may name.
 * - `src/tools/apache` finds Java on a machine, downloads jars, and knows the class paths of Apache's scripts;
 *   `up` needs these too.
 * - `provision/hosts/java-on-nodes.ts` brings a JDK to hosts and containers.
 */
export { requireBytecode } from "./bytecode.ts";
export { openClassArchive } from "./class-archive.ts";
export type { BuildEvent, JavaEvent } from "./context.ts";
export { listJarClasses } from "./jar-classes.ts";
export { parseJavaOptions } from "./jvm.ts";
export { linkJars } from "./link/link-jars.ts";
export { loadExtensionFiles } from "./listening/extension-files.ts";
export { installStorm, resolveStorm, uploadStorm } from "./storm-home.ts";
export { runJavaClient } from "./submit/run-client.ts";
export { type SubmitJarOptions, submitJar } from "./submit/submit-jar.ts";
export { compileSupportJar } from "./support/compile-support.ts";
export { cacheClassesForChecks, loadSupportClasses } from "./support/support-classes.ts";
export { findSupportSources, type SupportJar, supportJars } from "./support/support-sources.ts";
