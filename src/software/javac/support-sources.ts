/** The Java sources that belong to storm-lab itself. They are one tree, from which each jar takes some packages. */
import { createHash } from "node:crypto";
import { type FileSystem, getPackageFolder } from "../../runtime/index.ts";

export const supportSourceFolder = "src/java/agent/src/main/java";
/** The folder in STORM_LAB_HOME with the jars that were compiled here, or imported from a bundle. */
export const supportCacheFolder = "apache/support";

const launcher = ["stormlab/reflect", "stormlab/channel", "stormlab/launcher"];
const local = ["stormlab/local", "stormlab/stalls", "stormlab/watermarks", "stormlab/standby/ClassPath.java"];
const localCluster = "org/apache/storm/LocalCluster.java";
const transactionalState = "org/apache/storm/trident/topology/state/TransactionalState.java";

/** The packages and single files of each jar, below `supportSourceFolder`. */
export const supportJars = {
  launcher: [...local, ...launcher],
  waits: [
    "stormlab/waits",
    "stormlab/throughput",
    "stormlab/acks",
    "stormlab/standby",
    "stormlab/compat",
    "stormlab/reflect",
    "stormlab/evidence",
    "stormlab/stalls/ExecutorThreads.java",
    "stormlab/bytecode/ClassFiles.java",
    "stormlab/channel/Json.java",
  ],
  compiler: ["stormlab/compiler", "stormlab/channel", "stormlab/reflect"],
  bridge: ["stormlab/bridge", "stormlab/reflect"],
  rewriter: ["stormlab/rewriter", "stormlab/bytecode"],
  "kafka-authorizer": ["stormlab/kafka", "stormlab/accounts"],
  extension: ["stormlab/listening", "stormlab/accounts", "stormlab/stalls", "stormlab/reflect"],
  "local-mode": [
    "stormlab/localcluster",
    ...local,
    "stormlab/waits",
    "stormlab/acks/AckBatch.java",
    "stormlab/standins",
    localCluster,
    ...launcher,
  ],
  submitter: [
    "stormlab/submit",
    "stormlab/standby",
    "stormlab/standins/NimbusStandIn.java",
    "org/apache/storm/LocalDRPC.java",
    localCluster,
    ...launcher,
  ],
  "services-agent": ["stormlab/services", "stormlab/bytecode", "stormlab/reflect"],
  "progress-agent": [
    "stormlab/progress",
    "stormlab/watermarks",
    "stormlab/bytecode",
    "stormlab/reflect",
    "stormlab/channel/Json.java",
  ],
  "check-agent": [
    "stormlab/check",
    "stormlab/bytecode",
    "stormlab/standins",
    localCluster,
    transactionalState,
    ...launcher,
  ],
} as const;

export type SupportJar = keyof typeof supportJars;

export interface SupportSources {
  readonly paths: readonly string[];
  /** The jar's name with a digest of the sources, so that a stale jar is never used. */
  readonly id: string;
  /** The path of the prebuilt jar in a release. */
  readonly releasedJar: string;
  /** The path of the same jar in a bundle, and in STORM_LAB_HOME after the import. */
  readonly bundledPath: string;
}

export async function findSupportSources(fs: FileSystem, jar: SupportJar): Promise<SupportSources> {
  const paths: string[] = [];
  for (const each of supportJars[jar]) {
    const path = `${getPackageFolder()}/${supportSourceFolder}/${each}`;
    const files = path.endsWith(".java") ? [path] : (await fs.list(path)).toSorted().map((name) => `${path}/${name}`);
    for (const file of files) if (file.endsWith(".java")) paths.push(file);
  }
  const hash = createHash("sha256");
  for (const path of paths) hash.update(await fs.readFile(path));
  const id = `${jar}-${hash.digest("hex").slice(0, 12)}`;
  return {
    paths,
    id,
    releasedJar: `${getPackageFolder()}/dist/java/${id}.jar`,
    bundledPath: `${supportCacheFolder}/${id}.jar`,
  };
}
