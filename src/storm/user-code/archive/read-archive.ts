/**
 * Reads a topology's archive, so that the topology can be resubmitted to a cluster that starts components differently.
 */
import { codeBytesMax, codeFilesMax } from "./code-limits.ts";
import { codeFolder, manifestFile, readManifest, resourcesFolder } from "./manifest.ts";
import { listUserSources, type PackedCode } from "./pack.ts";

/** Throws SL-CODE-ARCHIVE and SL-DATA-FORMAT. */
export async function readArchive(archive: Uint8Array<ArrayBuffer>): Promise<PackedCode> {
  const { unzip } = await import("./zip.ts");
  const manifestPath = `${resourcesFolder}/${manifestFile}`;
  const codePrefix = `${resourcesFolder}/${codeFolder}/`;
  const shouldExtract = (path: string) => path === manifestPath || path.startsWith(codePrefix);
  const files = unzip(archive, shouldExtract, { bytesMax: 2 * codeBytesMax, filesMax: codeFilesMax + 1 });
  const manifest = files.get(manifestPath);
  // An archive from another tool has no manifest and no entry module, only executables.
  const entry = manifest === undefined ? "" : readManifest(new TextDecoder().decode(manifest)).entry;
  return { archive, entry, sources: listUserSources(files) };
}
