/** The Java sources that belong to storm-lab itself. Each support jar has a folder of them, and some also have shared ones. */
import { createHash } from "node:crypto";
import { type FileSystem, getPackageFolder } from "../../../runtime/index.ts";

export const supportFolders = {
  launcher: "src/storm/java/jar-launcher",
  bridge: "src/storm/java/link/bridge",
  rewriter: "src/storm/java/rewriter",
  extension: "src/storm/java/listening/extension",
  "local-mode": "src/storm/java/local",
  "check-agent": "src/teaching/topology-check/java/agent",
} as const;

export type SupportJar = keyof typeof supportFolders;

const standIns = "src/storm/java/stand-ins";
const sharedFolders: Partial<Record<SupportJar, readonly string[]>> = {
  "local-mode": [standIns, supportFolders.launcher],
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
  for (const each of [...(sharedFolders[jar] ?? []), supportFolders[jar]]) {
    const folder = `${getPackageFolder()}/${each}`;
    for (const name of (await fs.list(folder)).toSorted()) if (name.endsWith(".java")) paths.push(`${folder}/${name}`);
  }
  const hash = createHash("sha256");
  for (const path of paths) hash.update(await fs.readFile(path));
  const id = `${jar}-${hash.digest("hex").slice(0, 12)}`;
  return { paths, id, releasedJar: `${getPackageFolder()}/dist/java/${id}.jar` };
}
