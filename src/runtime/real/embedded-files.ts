/**
 * Packs the executable's embedded files into a single asset. With one asset per file, every process used 5 MB more
 * memory, because Node reads each asset's header and the kernel then maps the surrounding pages.
 */
import { getRawAsset } from "node:sea";

export type EmbeddedGroup = "program" | "source-maps" | "package" | "docs";

/** Groups that few processes read, which scripts/binary.ts therefore compresses. */
const compressedGroups: readonly EmbeddedGroup[] = ["source-maps", "docs"];

export function readEmbeddedFiles(group: EmbeddedGroup): ReadonlyMap<string, Buffer> {
  const asset = Buffer.from(getRawAsset(group));
  if (!compressedGroups.includes(group)) return splitFiles(asset);
  return splitFiles(process.getBuiltinModule("node:zlib").brotliDecompressSync(asset));
}

/** Writes the names and lengths as one line of JSON, then the files. */
export function joinFiles(files: ReadonlyMap<string, Uint8Array>): Buffer {
  const lengths = [...files].map(([name, { length }]) => [name, length]);
  return Buffer.concat([Buffer.from(`${JSON.stringify(lengths)}\n`), ...files.values()]);
}

export function splitFiles(joined: Buffer): ReadonlyMap<string, Buffer> {
  let start = joined.indexOf("\n") + 1;
  const lengths = JSON.parse(joined.toString("utf8", 0, start)) as [name: string, length: number][];
  return new Map(
    lengths.map(([name, length]) => {
      const bytes = joined.subarray(start, start + length);
      start += length;
      return [name, bytes];
    }),
  );
}
