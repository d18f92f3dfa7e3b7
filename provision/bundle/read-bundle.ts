/** Reads and verifies a bundle one file at a time, because a whole bundle may not fit in memory. */
import { createHash } from "node:crypto";
import { pipeline } from "node:stream";
import { buffer } from "node:stream/consumers";
import { createGunzip } from "node:zlib";
import { must } from "../../src/platform/base/index.ts";
import type { TarEntry } from "../../src/platform/base/tar.ts";
import { readTarStream } from "../../src/platform/base/tar.ts";
import { beginsAsZip, readZipEntry, zipHeaderBytesMax } from "../../src/platform/base/zip-archive.ts";
import { FsError, type Runtime } from "../../src/runtime/index.ts";
import { isSafePath, openZipFile } from "../../src/tools/index.ts";
import { bundleDamagedError, bundleUnreadableError } from "./errors.ts";

export interface BundledFile {
  /** A relative path that cannot escape the destination folder. */
  readonly path: string;
  readonly mode: number;
  readonly chunks: readonly Uint8Array[];
}

export const checksumsFile = "SHA256SUMS";

/** The size limit. The largest real bundle is under 2 GB. */
const bytesMax = 4 * 1024 ** 3;

/** Yields the files. They are verified only when the iteration has ended. Throws SL-BUNDLE-DAMAGED. */
export async function* readBundle(runtime: Runtime, file: string): AsyncGenerator<BundledFile> {
  const damaged = (en: string, zh: string) => bundleDamagedError(file, { en, zh });
  const found = new Map<string, string>();
  let sums: string | null = null;
  let bytes = 0;
  for await (const { path, mode, content } of readEntries(runtime, file)) {
    const quoted = JSON.stringify(path);
    if (!isSafePath(path)) throw damaged(`${quoted} would be outside the folder`, `${quoted} 会落在文件夹之外`);
    if (content.kind !== "file") throw damaged(`${quoted} is not a plain file`, `${quoted} 不是普通文件`);
    if (found.has(path)) throw damaged("it contains a file twice", "有一个文件出现了两次");
    bytes += content.size;
    if (bytes > bytesMax) throw damaged("it is too large", "它太大了");
    const chunks: Uint8Array[] = [];
    for await (const chunk of content.bytes()) chunks.push(chunk);
    found.set(path, chunks.reduce((hash, chunk) => hash.update(chunk), createHash("sha256")).digest("hex"));
    if (path === checksumsFile) sums = Buffer.concat(chunks).toString("utf8");
    yield { path, mode, chunks };
  }
  if (sums === null) throw damaged("it has no SHA256SUMS", "它没有 SHA256SUMS");
  const expected = parseSha256Sums(sums);
  found.delete(checksumsFile);
  for (const [path, sum] of found)
    if (expected.get(path) !== sum) throw damaged(`${path} is not what was exported`, `${path} 与导出时的内容不同`);
  for (const path of expected.keys()) if (!found.has(path)) throw damaged(`${path} is missing`, `缺少 ${path}`);
}

/** Reads the output of `sha256sum`, and returns each checksum by its path. */
export function parseSha256Sums(text: string): Map<string, string> {
  return new Map(text.split("\n").flatMap((line) => (line === "" ? [] : [[line.slice(66), line.slice(0, 64)]])));
}

async function* readEntries(runtime: Runtime, file: string): AsyncGenerator<TarEntry> {
  let format = "gzip";
  try {
    const { read, listEntries } = await openZipFile(runtime, file);
    if (!beginsAsZip(await buffer(read(0, zipHeaderBytesMax)))) {
      // An error of either stream also ends the iteration, so the callback has nothing to do.
      const tar = pipeline(read(0, bytesMax), createGunzip({ chunkSize: 1 << 20 }), () => {});
      return yield* readTarStream(tar, (path) => path);
    }
    format = "zip";
    for (const entry of await listEntries()) {
      const packed = await buffer(read(entry.offset, entry.offset + zipHeaderBytesMax + entry.packedSize));
      const bytes = must(readZipEntry(packed, { ...entry, offset: 0 }, entry.size), entry.name);
      yield { path: entry.name, mode: 0o644, content: { kind: "file", size: bytes.length, bytes: () => [bytes] } };
    }
  } catch (error) {
    if (error instanceof FsError) throw bundleUnreadableError(file, error);
    throw bundleDamagedError(file, { en: `it is not a complete ${format} file`, zh: `它不是完整的 ${format} 文件` });
  }
}
