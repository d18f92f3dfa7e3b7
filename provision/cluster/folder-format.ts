/** The file `format` has the format number of a cluster's folder, with the data of its daemons. */
import { dataFormats, type Runtime, readTextIfExists, requireDataFormat } from "../../src/runtime/index.ts";
import type { DesiredFile } from "../../src/tools/index.ts";

export function buildFormatFile(folder: string): DesiredFile {
  return { path: `${folder}/format`, text: `${dataFormats.clusterFolder}\n` };
}

/** Throws SL-DATA-FORMAT. A folder that `up` has not filled yet has no number, and is accepted. */
export async function requireFolderFormat({ fs }: Runtime, folder: string): Promise<void> {
  const format = await readTextIfExists(fs, buildFormatFile(folder).path);
  if (format?.trim()) requireDataFormat("clusterFolder", format, folder);
}
