/** The Java sources that belong to storm-lab itself. Each support jar has a folder of them, and some also have shared ones. */
import { createHash } from "node:crypto";
import { type FileSystem, getPackageFolder } from "../../../runtime/index.ts";

export const supportFolders = {
  launcher: "src/storm/java/jar-launcher",
  bridge: "src/storm/java/link/bridge",
  rewriter: "src/storm/java/rewriter",
  extension: "src/storm/java/listening/extension",
  "local-mode": "src/storm/java/local",
  submitter: "src/storm/java/submit",
  "services-agent": "src/storm/java/needs/agent",
  "check-agent": "src/teaching/topology-check/java/agent",
} as const;

export type SupportJar = keyof typeof supportFolders;

const standIns = "src/storm/java/stand-ins";
/** Each is a folder or a file. */
const sharedSources: Partial<Record<SupportJar, readonly string[]>> = {
  "local-mode": [standIns, supportFolders.launcher],
  submitter: [`${standIns}/LocalCluster.java`, `${standIns}/NimbusStandIn.java`, supportFolders.launcher],
  "check-agent": [standIns],
};

export interface SupportSources {
  readonly paths: readonly string[];
  /** The jar's name with a digest of the sources, so that a jar of other sources is never taken. */
  readonly id: string;
  /** A release has the jar there. */
  readonly releasedJar: string;
}

export async function findSupportSources(fs: FileSystem, jar: SupportJar): Promise<SupportSources> {
  const paths: string[] = [];
  for (const each of [...(sharedSources[jar] ?? []), supportFolders[jar]]) {
    const path = `${getPackageFolder()}/${each}`;
    const files = path.endsWith(".java") ? [path] : (await fs.list(path)).toSorted().map((name) => `${path}/${name}`);
    for (const file of files) if (file.endsWith(".java")) paths.push(file);
  }
  const hash = createHash("sha256");
  for (const path of paths) hash.update(await fs.readFile(path));
  const id = `${jar}-${hash.digest("hex").slice(0, 12)}`;
  return { paths, id, releasedJar: `${getPackageFolder()}/dist/java/${id}.jar` };
}
