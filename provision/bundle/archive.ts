/**
 * The format of a bundle: a tar or zip archive whose last file lists the checksums of the others. It is streamed, since
 * it may not fit in memory. It is not compressed, because its files are. So `tar` extracts the executable at once.
 */
import { createHash } from "node:crypto";
import { buffer, text } from "node:stream/consumers";
import { listTarFiles, type StoredFile, toTarContent, writeTar } from "../../src/platform/base/tar.ts";
import { writeZip } from "../../src/platform/base/zip.ts";
import { beginsAsZip, skipZipHeader, zipHeaderBytesMax } from "../../src/platform/base/zip-archive.ts";
import { FsError, type Runtime } from "../../src/runtime/index.ts";
import { isSafePath, openZipFile, readFrom } from "../../src/software/index.ts";
import { type BundleContext, sumSizes } from "./bundle-context.ts";
import { bundleDamagedError, bundleUnreadableError } from "./errors.ts";

export interface BundledFile {
  /** A relative path that cannot escape the destination folder. */
  readonly path: string;
  readonly size: number;
  /** A chunk may be overwritten by the next one. */
  readonly bytes: () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

const checksumsFile = "SHA256SUMS";

/** Yields the archive: a zip for Windows, which opens it without extra tools. The first file is the executable. */
export function encodeBundle(context: BundleContext, files: readonly BundledFile[]): AsyncIterable<Uint8Array> {
  let sums = "";
  const hashed = hashFiles(context, files, (path, sum) => {
    sums += `${sum}  ${path}\n`;
  });
  function* listEntries() {
    for (const [index, file] of hashed.entries()) yield toEntry(file, index === 0 ? 0o755 : 0o644);
    yield toEntry({ path: checksumsFile, ...toTarContent(sums) }, 0o644);
  }
  return (context.system.startsWith("win32") ? writeZip : writeTar)(listEntries());
}

function toEntry({ path, size, bytes }: BundledFile, mode: number) {
  return { path, mode, content: { kind: "file", size, bytes } } as const;
}

/** Lists a bundle's files. Throws SL-BUNDLE-DAMAGED, as does the reading of a changed file when it reaches the end. */
export async function openBundle(context: BundleContext, file: string): Promise<BundledFile[]> {
  const damaged = (en: string, zh: string) => bundleDamagedError(file, { en, zh });
  const stored = await listStoredFiles(context.runtime, file).catch((error: unknown) => {
    if (error instanceof FsError) throw bundleUnreadableError(file, error);
    throw damaged(
      "the archive is incomplete or contains entries that are not regular files",
      "压缩包不完整，或含有非普通文件",
    );
  });
  const files = new Map<string, BundledFile>();
  for (const { path, size, offset } of stored) {
    const quoted = JSON.stringify(path);
    if (!isSafePath(path))
      throw damaged(`${quoted} would be extracted outside the target folder`, `${quoted} 会被解压到目标文件夹之外`);
    if (files.has(path)) throw damaged("the archive contains a duplicate file", "压缩包中有重复的文件");
    files.set(path, {
      path,
      size,
      bytes: () => readFrom(context.runtime, file, offset, offset + size, { reusesBuffer: true }),
    });
  }
  const sums = stored.at(-1);
  if (sums?.path !== checksumsFile) throw damaged("SHA256SUMS is missing", "缺少 SHA256SUMS");
  files.delete(checksumsFile);
  const lines = await text(readFrom(context.runtime, file, sums.offset, sums.offset + sums.size));
  const expected = new Map([...lines.matchAll(/^(\w+) {2}(.+)$/gm)].map(([, sum, path = ""]) => [path, sum]));
  for (const path of expected.keys()) if (!files.has(path)) throw damaged(`${path} is missing`, `缺少 ${path}`);
  return hashFiles(context, [...files.values()], (path, sum) => {
    if (expected.get(path) !== sum)
      throw damaged(`${path} differs from the exported file`, `${path} 与导出时的内容不同`);
  });
}

/** Wraps the files, so that reading them reports the progress, and each one's SHA-256 at its end. */
function hashFiles(
  { signal, onProgress }: BundleContext,
  files: readonly BundledFile[],
  onHashed: (path: string, sum: string) => void,
): BundledFile[] {
  const totalBytes = sumSizes(files);
  let doneBytes = 0;
  return files.map((file) => ({
    ...file,
    async *bytes() {
      const hash = createHash("sha256");
      for await (const chunk of file.bytes()) {
        signal.throwIfAborted();
        hash.update(chunk);
        yield chunk;
        doneBytes += chunk.length;
        onProgress(doneBytes, totalBytes);
      }
      onHashed(file.path, hash.digest("hex"));
    },
  }));
}

async function listStoredFiles(runtime: Runtime, file: string): Promise<StoredFile[]> {
  const { read, listEntries } = await openZipFile(runtime, file);
  const readAt = (offset: number, size: number) => buffer(read(offset, offset + size));
  if (!beginsAsZip(await readAt(0, zipHeaderBytesMax))) return listTarFiles(readAt);
  const files: StoredFile[] = [];
  for (const { name, packedSize, offset } of await listEntries()) {
    const start = await readAt(offset, zipHeaderBytesMax);
    files.push({ path: name, size: packedSize, offset: offset + start.length - skipZipHeader(start, 0).length });
  }
  return files;
}
