/** Writes the folders, configurations and scripts of an ensemble. */
import { shellKind } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { type DesiredFile, makeExecutable, zooKeeperLogging } from "../../src/software/index.ts";
import { type EnsembleLayout, type EnsembleServer, formatZooConfig } from "./layout.ts";
import { buildZkServerBatchFile, buildZkServerScript } from "./script.ts";

/**
 * Returns the files of `servers`. `program` is the storm-lab command. `isKept` means that their node has
 * keep-running.sh. This function is pure.
 */
export function buildEnsembleFiles(
  layout: EnsembleLayout,
  program: readonly string[],
  servers: readonly EnsembleServer[] = layout.servers,
  isKept = false,
): DesiredFile[] {
  return servers.flatMap((server) => [
    { path: `${server.dataDir}/myid`, text: `${server.id}\n` },
    {
      path: server.scriptFile,
      text: buildZkServerScript(server, program, layout.apacheHome, isKept),
      executable: true,
    },
    ...(shellKind === "windows"
      ? [{ path: `${server.home}/bin/zkServer.cmd`, text: buildZkServerBatchFile(server, program) }]
      : []),
    { path: server.configFile, text: formatZooConfig(layout, server) },
    ...(layout.apacheHome === null ? [] : [{ path: `${server.home}/conf/logback.xml`, text: zooKeeperLogging }]),
  ]);
}

export function listEnsembleFolders(layout: EnsembleLayout): string[] {
  return layout.servers.flatMap(({ home, dataDir, dataLogDir }) => [
    `${home}/conf`,
    `${home}/bin`,
    `${home}/logs`,
    dataDir,
    dataLogDir,
  ]);
}

/** Overwrites existing files, but leaves data alone. */
export async function writeEnsemble(
  runtime: Runtime,
  layout: EnsembleLayout,
  program: readonly string[],
): Promise<void> {
  for (const folder of listEnsembleFolders(layout)) await runtime.fs.makeDirectory(folder);
  const files = buildEnsembleFiles(layout, program);
  for (const { path, text } of files) await runtime.fs.writeFile(path, Buffer.from(text));
  const scripts = layout.servers.map(({ scriptFile }) => scriptFile);
  await makeExecutable(runtime, scripts);
}
