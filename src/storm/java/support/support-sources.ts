/** The Java sources that belong to storm-lab itself. Each folder of them becomes one support jar. */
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

export interface SupportSources {
  readonly paths: readonly string[];
  /** The jar's name with a digest of the sources, so that a jar of other sources is never taken. */
  readonly id: string;
  /** A release has the jar there. */
  readonly releasedJar: string;
}

export async function findSupportSources(fs: FileSystem, jar: SupportJar): Promise<SupportSources> {
  const folder = `${getPackageFolder()}/${supportFolders[jar]}`;
  const names = (await fs.list(folder)).filter((name) => name.endsWith(".java"));
  const paths = names.sort().map((name) => `${folder}/${name}`);
  const hash = createHash("sha256");
  for (const path of paths) hash.update(await fs.readFile(path));
  const id = `${jar}-${hash.digest("hex").slice(0, 12)}`;
  return { paths, id, releasedJar: `${getPackageFolder()}/dist/java/${id}.jar` };
}
