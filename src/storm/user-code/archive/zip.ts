/** Reads zip archives, which Storm calls jars, with size limits. It is loaded only when needed. */

import { getErrorMessage } from "../../../platform/base/index.ts";
import { beginsAsZip, listZipEntries, readZipEntry, type ZipEntry } from "../../../platform/base/zip-archive.ts";
import { invalidArchiveError } from "../errors/code-errors.ts";

export { zip } from "../../../platform/base/zip.ts";

export interface UnzipBounds {
  readonly bytesMax: number;
  readonly filesMax: number;
}

/**
 * Returns the files that `shouldExtract` accepts, by path. The size limit applies to the actual output, not the
 * declared size. Data that is not a zip yields no files. Throws SL-CODE-ARCHIVE.
 */
export function unzip(
  archive: Uint8Array,
  shouldExtract: (path: string) => boolean,
  { bytesMax, filesMax }: UnzipBounds,
): Map<string, Uint8Array> {
  const entries = listZipEntries(archive);
  if (entries === null && beginsAsZip(archive))
    throw invalidArchiveError({ en: "it is corrupted: the file list is missing", zh: "文件已损坏：缺少文件列表" });
  const files = new Map<string, Uint8Array>();
  let bytesLeft = bytesMax;
  for (const entry of entries ?? []) {
    if (entry.name.endsWith("/") || !shouldExtract(entry.name)) continue;
    if (files.size >= filesMax)
      throw invalidArchiveError({ en: `it contains more than ${filesMax} files`, zh: `文件数超过 ${filesMax} 个` });
    if (files.has(entry.name))
      throw invalidArchiveError({ en: `it contains ${entry.name} twice`, zh: `${entry.name} 出现了两次` });
    const content = extract(archive, entry, bytesLeft);
    if (content === null)
      throw invalidArchiveError({
        en: `it unpacks to more than ${bytesMax} bytes`,
        zh: `解压后超过 ${bytesMax} 字节`,
      });
    bytesLeft -= content.length;
    files.set(entry.name, content);
  }
  return files;
}

function extract(archive: Uint8Array, entry: ZipEntry, bytesMax: number): Uint8Array | null {
  try {
    return readZipEntry(archive, entry, bytesMax);
  } catch (error) {
    throw invalidArchiveError({
      en: `it is corrupted: ${getErrorMessage(error)}`,
      zh: `文件已损坏：${getErrorMessage(error)}`,
    });
  }
}
