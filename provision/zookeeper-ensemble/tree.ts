/** Writes the folders, configurations and scripts of an ensemble. */
import type { Runtime } from "../../src/base/index.ts";
import { zooKeeperLogging } from "../apache/log-files.ts";
import { makeExecutable, type WantedFile } from "../machine/wanted-file.ts";
import { type EnsembleLayout, type Seat, zooConfigText } from "./layout.ts";
import { zkServerScript } from "./script.ts";

/** `program`: the command that starts storm-lab. `seats`: the servers whose files are returned. This function is pure. */
export function ensembleFiles(
  layout: EnsembleLayout,
  program: readonly string[],
  seats: readonly Seat[] = layout.seats,
): WantedFile[] {
  return seats.flatMap((seat) => [
    { path: `${seat.dataDir}/myid`, text: `${seat.id}\n` },
    { path: seat.scriptFile, text: zkServerScript(seat, program, layout.apacheHome), executable: true },
    { path: seat.configFile, text: zooConfigText(layout, seat) },
    ...(layout.apacheHome === null ? [] : [{ path: `${seat.home}/conf/logback.xml`, text: zooKeeperLogging }]),
  ]);
}

export function ensembleFolders(layout: EnsembleLayout): string[] {
  return layout.seats.flatMap(({ home, dataDir, dataLogDir }) => [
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
  for (const folder of ensembleFolders(layout)) await runtime.fs.makeDirectory(folder);
  const files = ensembleFiles(layout, program);
  for (const { path, text } of files) await runtime.fs.writeFile(path, Buffer.from(text));
  const scripts = layout.seats.map(({ scriptFile }) => scriptFile);
  await makeExecutable(runtime, scripts);
}
