/** Packs a student's files for the network, and validates the zips that come from it. */
import { isStormLabError } from "../../platform/base/index.ts";
import { type FileTree, hashFiles, readZip } from "../homework/index.ts";
import { labBytesMax, selectSendable, zipBytesMax } from "./source-paths.ts";

export async function packSources(files: FileTree): Promise<Uint8Array> {
  return (await import("../../platform/base/zip.ts")).zip(files);
}

/** Returns null if the zip is damaged, or unpacks to more than its kind allows. */
export function unpackSources(zip: Uint8Array, kind: keyof typeof zipBytesMax): FileTree | null {
  try {
    return readZip(zip, "upload", createByteLimit(zipBytesMax[kind]));
  } catch (error) {
    if (isStormLabError(error, "SL-LAB-FILES")) return null;
    throw error;
  }
}

/** Returns a function to call with the size of each file. It throws once their total exceeds the limit. */
export function createByteLimit(bytesMax = labBytesMax + zipBytesMax.main): (size: number) => void {
  let bytes = 0;
  return (size) => {
    bytes += size;
    if (bytes > bytesMax) throw new RangeError("the unpacked files are too large");
  };
}

/** Returns false if there are no files, if one of them is not allowed, or if they do not match `digest`. */
export function isValidWork(files: FileTree | null, digest: string): files is FileTree {
  return files !== null && files.size > 0 && selectSendable(files).size === files.size && hashFiles(files) === digest;
}
