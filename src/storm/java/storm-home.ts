/** Gets Apache Storm for Java topologies: onto this machine, and into clusters whose nodes need it. */
import { dirname, resolve } from "node:path";
import {
  type ApacheSoftware,
  getSoftware,
  getSoftwareKind,
  getStormBlobKey,
  isSoftwareInstalled,
  packSoftware,
  parseStormMajorFromName,
  resolveSoftware,
} from "../../../provision/index.ts";
import { listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import { keepBlob, type NimbusClient } from "../client/index.ts";
import type { JavaContext, StormInstallEvent } from "./context.ts";
import { stormTooOldError } from "./jar-errors.ts";

/** Apache Storm on this machine. */
export interface StormInstallation {
  /** The folder that contains `lib`. */
  readonly home: string;
  /** The version in the names of Storm's jars. Null: they do not tell. */
  readonly version: string | null;
}

/** Returns where Storm is or will be. `source` is a version, a URL, or the path of an archive or a folder. */
export function resolveStorm(labHome: string, source: string): ApacheSoftware {
  const isPath = getSoftwareKind(source) !== "version" && !source.includes("://");
  return resolveSoftware(labHome, "apache-storm", isPath ? resolve(source) : source);
}

/** Downloads or unpacks Storm if it is missing. Throws SL-APACHE-HOME for a folder of Storm 0 or 1. */
export async function installStorm(
  { runtime, onEvent }: JavaContext<StormInstallEvent>,
  software: ApacheSoftware,
): Promise<StormInstallation> {
  const { home } = software;
  const version = await readStormVersion(runtime, home);
  if (version !== null && (parseStormMajorFromName(version) ?? 2) < 2) throw stormTooOldError(home, version);
  if (await isSoftwareInstalled(runtime, software)) return { home, version };
  onEvent({ type: "stormInstallStarted", software });
  await getSoftware(runtime, software, (receivedBytes) => onEvent({ type: "stormInstallProgress", receivedBytes }));
  onEvent({ type: "stormInstallFinished" });
  return { home, version: await readStormVersion(runtime, home) };
}

/** Stores Apache Storm in the cluster, once, for the nodes that run Java topologies. `home`: the folder of Storm on this machine. */
export async function uploadStorm(
  context: JavaContext,
  client: NimbusClient,
  home: string,
  version: string,
): Promise<void> {
  const { runtime, labHome, onEvent } = context;
  const pack = `${labHome}/apache/${getStormBlobKey(version)}.${runtime.processes.pid}`;
  const buildArchive = async () => {
    const isRight = (await runtime.fs.stat(`${home}/lib/storm-client-${version}.jar`)) !== null;
    const right = isRight ? home : (await installStorm(context, resolveStorm(labHome, version))).home;
    await runtime.fs.makeDirectory(dirname(pack));
    try {
      await packSoftware(runtime, right, pack);
      const bytes = await runtime.fs.readFile(pack);
      onEvent({ type: "stormUploadStarted", version, totalBytes: bytes.length });
      return bytes;
    } finally {
      await runtime.fs.remove(pack);
    }
  };
  await keepBlob(client, getStormBlobKey(version), buildArchive, (sentBytes, totalBytes) =>
    onEvent({ type: "uploadProgress", sentBytes, totalBytes }),
  );
}

/** Returns the version in the names of Storm's jars, or null. Storm 1 has only storm-core. */
async function readStormVersion({ fs }: Runtime, home: string): Promise<string | null> {
  const versions = (await listFolderIfExists(fs, `${home}/lib`)).map(
    (name) => /^storm-(?:client|core)-(\d.*)\.jar$/.exec(name)?.[1],
  );
  return versions.find((version) => version !== undefined) ?? null;
}
