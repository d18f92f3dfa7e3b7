/** Checks the file `format`, which records the format version of a cluster's folder and of its daemons' data. */
import { dataFormats, type Runtime, readTextIfExists, requireDataFormat } from "../../src/runtime/index.ts";
import type { DesiredFile } from "../../src/software/index.ts";

export function buildFormatFile(folder: string): DesiredFile {
  return { path: `${folder}/format`, text: `${dataFormats.clusterFolder}\n` };
}

/** Throws SL-DATA-FORMAT for an unsupported format. Accepts a new folder that has no format version yet. */
export async function requireFolderFormat({ fs }: Runtime, folder: string): Promise<void> {
  const format = await readTextIfExists(fs, buildFormatFile(folder).path);
  if (format?.trim()) requireDataFormat("clusterFolder", format, folder);
}
