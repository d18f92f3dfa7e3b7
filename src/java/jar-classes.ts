/** Lists the classes in a jar with their Java versions. It reads in chunks, because topology jars are large. */

import { exitCodes, type StormLabError } from "../platform/base/index.ts";
import {
  locateZipDirectory,
  parseZipDirectory,
  readZipEntryStart,
  type ZipEntry,
  zipHeaderBytesMax,
  zipTailBytes,
} from "../platform/base/zip-archive.ts";
import type { Text } from "../platform/i18n/index.ts";
import type { FileHandle, FileSystem } from "../runtime/index.ts";
import { jarError } from "./jar-errors.ts";

/** The number of compressed bytes to read to get a class file's header. */
const classStartBytes = 1024;
/**
 * A class file starts with a magic number. Its major version is the Java version plus 44. Source: JVM specification,
 * 4.1.
 */
const classFile = { signature: 0xcafebabe, majorOffset: 44 } as const;
const classSuffix = ".class";
/**
 * Entries whose Java version does not matter: Java loads `META-INF/versions/N` only from version N on, and ignores
 * `module-info` on the class path.
 */
const notLoaded = /^META-INF\/|(^|\/)module-info\.class$/;
/**
 * The read size. A chunk must fit the longest zip entry header, with name and extra field, plus the start of a class.
 */
const chunk = { bytes: 4 * 1024 * 1024, entryBytesMax: zipHeaderBytesMax + classStartBytes } as const;

/** The minimum Java version of each class, or 0 if unknown: `org.example.WordCount` → 17. */
export type JarClasses = ReadonlyMap<string, number>;

/** Lists a jar's classes with their Java versions. Throws SL-JAR. */
export async function listJarClasses(fs: FileSystem, path: string): Promise<JarClasses> {
  const file = await openJar(fs, path);
  try {
    const entries = await readDirectory(file, path);
    const classes = new Map<string, number>();
    let held: { from: number; bytes: Buffer } | null = null;
    for (const entry of entries.sort((a, b) => a.offset - b.offset)) {
      const { name, offset: at } = entry;
      if (!name.endsWith(classSuffix) || notLoaded.test(name)) continue;
      if (held === null || at + chunk.entryBytesMax > held.from + chunk.bytes)
        held = { from: at, bytes: await read(file, at, at + chunk.bytes) };
      classes.set(
        name.slice(0, -classSuffix.length).replaceAll("/", "."),
        readJavaVersion(held.bytes.subarray(at - held.from), entry),
      );
    }
    return classes;
  } finally {
    await file.close();
  }
}

/** Reads the whole jar. Throws SL-JAR. */
export async function readJar(fs: FileSystem, path: string): Promise<{ bytes: Buffer; entries: ZipEntry[] }> {
  const file = await openJar(fs, path);
  try {
    const entries = await readDirectory(file, path);
    return { bytes: await read(file, 0, await file.size()), entries };
  } finally {
    await file.close();
  }
}

async function openJar(fs: FileSystem, path: string): Promise<FileHandle> {
  const stat = await fs.stat(path);
  if (stat?.kind !== "file")
    throw invalidJarError(
      path,
      stat === null
        ? { en: "the file does not exist", zh: "文件不存在" }
        : { en: "it is a folder", zh: "该路径是文件夹" },
    );
  return fs.open(path, "read").catch((error: unknown) => {
    throw invalidJarError(path, { en: "it cannot be read", zh: "无法读取" }, error);
  });
}

/**
 * Reads the Java version of the class whose zip header starts `bytes`. A corrupt class is left for the JVM to report.
 */
function readJavaVersion(bytes: Buffer, entry: ZipEntry): number {
  try {
    const start = readZipEntryStart(bytes, entry, classStartBytes);
    return start.readUInt32BE(0) === classFile.signature ? start.readUInt16BE(6) - classFile.majorOffset : 0;
  } catch {
    return 0;
  }
}

async function readDirectory(file: FileHandle, path: string): Promise<ZipEntry[]> {
  const size = await file.size();
  const places = locateZipDirectory(await read(file, Math.max(0, size - zipTailBytes), size), size);
  if (places === null) throw invalidJarError(path, { en: "it is not a zip archive", zh: "该文件不是 zip 压缩包" });
  for (const { from, to, shift } of places) {
    const entries = parseZipDirectory(await read(file, from, to), shift);
    if (entries !== null) return entries;
  }
  throw invalidJarError(path, { en: "its file list is corrupted", zh: "文件列表已损坏" });
}

async function read(file: FileHandle, from: number, to: number): Promise<Buffer> {
  const bytes = Buffer.alloc(to - from);
  let have = 0;
  while (have < bytes.length) {
    const count = await file.read(bytes.subarray(have), from + have);
    if (count === 0) break;
    have += count;
  }
  return bytes.subarray(0, have);
}

function invalidJarError(path: string, why: Text, cause?: unknown): StormLabError {
  return jarError({
    what: { en: `${path} is not a jar`, zh: `${path} 不是 jar` },
    why,
    exitCode: exitCodes.usage,
    cause,
  });
}
