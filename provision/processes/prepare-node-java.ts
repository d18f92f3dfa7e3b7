/** Runs on a node: gets what its Java workers need, before the first one starts. */
import { createClassArchive, javaMin, readChunks, writeChunks } from "../../src/software/index.ts";
import { downloadBlob, NimbusClient, openBlobMeta, writeBlob } from "../../src/storm/client/index.ts";
import { javaTuningKey, readStormConf } from "../../src/storm/conf/index.ts";
import { createNodeJava } from "../../src/storm/java/daemon/index.ts";
import { getWorkerStormVersion } from "../cluster/cluster-spec.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { ProvisionContext } from "../site/provision-context.ts";

/** Whether a node gives its class archive to the other nodes, or first tries to get theirs. */
export type ArchiveSharing = "publish" | "fetch" | "none";

/** The blob in which one node passes its class archive to the others. */
export const archiveBlobKey = "storm-lab-worker-classes.jsa";

/** Gets Apache Storm from nimbus, and makes the class archive. Rejects with the errors of nimbus and of the disk. */
export async function prepareNodeJava(
  context: ProvisionContext,
  layout: ClusterLayout,
  sharing: ArchiveSharing,
  signal: AbortSignal,
): Promise<void> {
  const { runtime } = context;
  const { conf } = await readStormConf(runtime, { file: layout.clientYaml, candidates: [], overrides: [] });
  await using client = new NimbusClient({ runtime, conf, signal });
  const archive = await installForWorkers(context, layout, client);
  if (archive === null) return;
  const fetchCopy = sharing === "fetch" ? (path: string) => saveBlob(context, client, archiveBlobKey, path) : undefined;
  const dumped = await createClassArchive(runtime, archive, { fetchCopy, signal });
  if (dumped !== null && sharing === "publish")
    await writeBlob(client, archiveBlobKey, readChunks(runtime, dumped), openBlobMeta);
}

/** Installs what this machine's supervisors would. Returns the description of their archive, or null without Java. */
export async function installForWorkers(context: ProvisionContext, { spec }: ClusterLayout, client: NimbusClient) {
  const java = createNodeJava(context.runtime, context.home, getWorkerStormVersion(spec));
  if (((await java.readVersions())?.usual ?? 0) < javaMin) return null;
  const download = (key: string, path: string) => saveBlob(context, client, key, path);
  return (await java.install(download, spec.storm[javaTuningKey] !== false)).archive;
}

async function saveBlob({ runtime }: ProvisionContext, client: NimbusClient, key: string, path: string): Promise<void> {
  await writeChunks(runtime, path, (await downloadBlob(client, key)).chunks);
}
