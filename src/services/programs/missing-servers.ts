/** Finds and installs the pinned servers that this machine lacks. */
import type { Service } from "../../platform/base/index.ts";
import { type Runtime, thisSystem } from "../../runtime/index.ts";
import { findPackageSet, installPackageSet, type PackageSet } from "../../tools/conda/index.ts";
import type { StormInstallEvent } from "../../tools/index.ts";
import { runTool } from "../../tools/index.ts";
import { buildInventoryScript, parseInventory } from "./inventory.ts";
import { getServerFolder } from "./user-packages.ts";

/** Returns each set with the folder to install it in. A server that is not pinned for this system is left out. */
export async function listMissingServers(
  runtime: Runtime,
  labHome: string,
  services: readonly Service[],
): Promise<{ readonly set: PackageSet; readonly path: string }[]> {
  const sets = services.flatMap((service) => (service === "kafka" ? [] : (findPackageSet(service, thisSystem) ?? [])));
  if (sets.length === 0) return [];
  const lines: string[] = [];
  await runTool(runtime, "/bin/sh", ["-c", buildInventoryScript(labHome, [])], (line) => lines.push(line));
  const inventory = parseInventory(lines.join("\n"));
  // The start of a server then reports if it is missing.
  if (inventory === null) return [];
  return sets
    .filter(({ name }) => !inventory.servers.some((server) => server === name))
    .map((set) => ({ set, path: getServerFolder(labHome, set) }));
}

/** For a run without a cluster, which has no plan. Throws SL-DOWNLOAD and SL-PACKAGE-INSTALL. */
export async function installMissingServers(
  { runtime, labHome, onEvent }: { runtime: Runtime; labHome: string; onEvent: (event: StormInstallEvent) => void },
  services: readonly Service[],
  signal: AbortSignal,
): Promise<void> {
  for (const { set, path } of await listMissingServers(runtime, labHome, services)) {
    onEvent({ type: "serverInstallStarted", title: set.title, path });
    await installPackageSet(runtime, labHome, set, path, {
      signal,
      onProgress: (receivedBytes, totalBytes) => onEvent({ type: "stormInstallProgress", receivedBytes, totalBytes }),
    });
    onEvent({ type: "stormInstallFinished" });
  }
}
