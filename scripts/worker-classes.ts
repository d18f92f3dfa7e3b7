/**
 * Records the classes that a Java worker loads until it has acked tuples of another worker. Nodes build their class
 * archive from this list. Run it with JDK 17 after a change of the default Storm version.
 */
import { execFileSync } from "node:child_process";
import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { getPackageFolder } from "../src/runtime/index.ts";
import { getWorkerClassListPath } from "../src/storm/java/worker/index.ts";

/** Long enough for a slow machine to start the workers, and for their first heartbeats and metrics. */
const runMs = 40_000;

using work = mkdtempDisposableSync(`${tmpdir()}/storm-lab-classes-`);
// With this option, storm-lab uses no class archive, which would hide the lambdas that it contains.
const env = { ...process.env, STORM_LAB_HOME: `${work.path}/home`, JAVA_TOOL_OPTIONS: "-XX:TieredStopAtLevel=1" };
const run = (...args: string[]) =>
  execFileSync(process.execPath, [`${getPackageFolder()}/bin/storm-lab.mjs`, ...args], { cwd: work.path, env });

run("new", "java", "words");
run("up", "--zookeeper", "1", "--supervisors", "1", "--ports", "free");
try {
  const listing = `topology.worker.gc.childopts=-XX:DumpLoadedClassList=${work.path}/%WORKER-PORT%.list`;
  run("submit", "-c", "topology.workers=2", "-c", listing, "words");
  await sleep(runMs);
} finally {
  run("down", "--yes");
}
const lines = globSync(`${work.path}/*.list`).flatMap((file) => readFileSync(file, "utf8").split("\n").slice(0, -1));
if (!lines.includes("org/apache/storm/tuple/TupleImpl")) throw new Error("the workers have processed no tuple");
/** Generated classes, and those whose jars come after Storm's, cannot be archived. */
const notArchived = / source: |\$Proxy\d|^jdk\/proxy|\/example\/|stormlab\/(?!waits|acks|throughput|evidence|compat)/;
writeFileSync(
  getWorkerClassListPath(),
  `${[...new Set(lines)].filter((line) => !notArchived.test(line)).join("\n")}\n`,
);
