/** Fetches Apache ZooKeeper's jars for the interop tests and the benchmarks. */
import { join } from "node:path";
import { listArtifacts } from "../../src/software/index.ts";
import { fetchMavenJars } from "./maven-jars.ts";

export interface ApacheJars {
  readonly version: string;
  /** The class path for `java -cp`. */
  readonly classPath: string;
}

const named = process.env.STORM_LAB_ZOOKEEPER_VERSION;
/** The ZooKeeper version for most tests. Some use the older version below. An environment variable overrides both. */
export const apacheZooKeeperVersion = named ?? "3.10.0";
export const olderApacheZooKeeperVersion = named ?? "3.8.4";

/** Only the admin server needs these. The versions are those of ZooKeeper 3.10.0. */
const forAdminServer = [
  { group: "org.eclipse.jetty.ee10", artifact: "jetty-ee10-servlet", version: "12.1.12" },
  { group: "com.fasterxml.jackson.core", artifact: "jackson-databind", version: "2.22.3" },
];

export async function fetchAdminServerJars(): Promise<string> {
  return join(await fetchMavenJars("apache-zookeeper-admin-3.10.0", forAdminServer), "*");
}

export async function fetchZooKeeperJars(version = apacheZooKeeperVersion): Promise<ApacheJars> {
  const folder = await fetchMavenJars(`apache-zookeeper-${version}`, listArtifacts("apache-zookeeper", version));
  return { version, classPath: join(folder, "*") };
}
