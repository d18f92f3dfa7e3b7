/** Lists the classes in a jar with the Java that each needs. It reads piece by piece, since jars of Java topologies are large. */
import { constants, inflateRawSync } from "node:zlib";
import { exitCodes, StormLabError } from "../../platform/base/index.ts";
import type { FileHandle, FileSystem } from "../../runtime/index.ts";

/** Each record begins with its signature, and has this length without names and comments (PKWARE's APPNOTE, 4.3.12 and 4.3.16). */
const entry = { signature: 0x02014b50, bytes: 46 } as const;
const end = { signature: 0x06054b50, bytes: 22 } as const;
/** This record stands before the data of each file (4.3.7). */
const localHeaderBytes = 30;
/** So many packed bytes hold the start of a class. */
const classStartBytes = 1024;
/** A class begins with its signature; its major version is that of its Java plus 44. Source: JVM specification, 4.1. */
const classFile = { signature: 0xcafebabe, majorOffset: 44 } as const;
const commentBytesMax = 65_535;
const classSuffix = ".class";
/** Java takes classes from `META-INF/versions/N` only from version N on, and reads no `module-info` on the class path. */
const notLoaded = /^META-INF\/|(^|\/)module-info\.class$/;
/** So much is read at once. One piece holds the longest header with its name and extra field, and the start of a class. */
const chunk = { bytes: 4 * 1024 * 1024, entryBytesMax: localHeaderBytes + 2 * 65_535 + classStartBytes } as const;

/** The oldest Java that runs each class, by full names: `org.example.WordCount` → 17. 0: the class does not tell. */
export type JarClasses = ReadonlyMap<string, number>;

/** Throws SL-JAR. */
export async function listJarClasses(fs: FileSystem, path: string): Promise<JarClasses> {
  const file = await openJar(fs, path);
  try {
    const { directory, shift } = await readDirectory(file, path);
    const classes = new Map<string, number>();
    let held: { from: number; bytes: Buffer } | null = null;
    const offsets = [...parseEntries(directory)].map(([name, at]) => [name, directory.readUInt32LE(at + 42)] as const);
    for (const [name, offset] of offsets.sort(([, a], [, b]) => a - b)) {
      if (!name.endsWith(classSuffix) || notLoaded.test(name)) continue;
      const at = offset + shift;
      if (held === null || at + chunk.entryBytesMax > held.from + chunk.bytes)
        held = { from: at, bytes: await read(file, at, at + chunk.bytes) };
      classes.set(
        name.slice(0, -classSuffix.length).replaceAll("/", "."),
        readJavaVersion(held.bytes.subarray(at - held.from)),
      );
    }
    return classes;
  } finally {
    await file.close();
  }
}

/** Reads the whole jar. `records`: where each file's record begins in `directory`; `shift` is added to their offsets. Throws SL-JAR. */
export async function readJar(fs: FileSystem, path: string) {
  const file = await openJar(fs, path);
  try {
    const { directory, shift } = await readDirectory(file, path);
    return { bytes: await read(file, 0, await file.size()), directory, shift, records: parseEntries(directory) };
  } finally {
    await file.close();
  }
}

async function openJar(fs: FileSystem, path: string): Promise<FileHandle> {
  const stat = await fs.stat(path);
  if (stat?.kind !== "file")
    throw invalidJarError(
      path,
      stat === null ? { en: "there is no such file", zh: "没有这个文件" } : { en: "it is a folder", zh: "它是文件夹" },
    );
  return fs.open(path, "read").catch((error: unknown) => {
    throw invalidJarError(path, { en: "it cannot be read", zh: "无法读取" }, error);
  });
}

/** `bytes` begins with the header of a class. For a broken one, Java itself says later what is wrong. */
function readJavaVersion(bytes: Buffer): number {
  try {
    const from = localHeaderBytes + bytes.readUInt16LE(26) + bytes.readUInt16LE(28);
    const packed = bytes.subarray(from, from + classStartBytes);
    const isStored = bytes.readUInt16LE(8) === 0;
    const start = isStored ? packed : inflateRawSync(packed, { finishFlush: constants.Z_SYNC_FLUSH });
    return start.readUInt32BE(0) === classFile.signature ? start.readUInt16BE(6) - classFile.majorOffset : 0;
  } catch {
    return 0;
  }
}

/** `shift` is added to the offsets in the directory. */
async function readDirectory(file: FileHandle, path: string): Promise<{ directory: Buffer; shift: number }> {
  const size = await file.size();
  const tail = await read(file, Math.max(0, size - end.bytes - commentBytesMax), size);
  const at = tail.lastIndexOf(encodeSignature(end.signature));
  if (at < 0 || at + end.bytes > tail.length)
    throw invalidJarError(path, { en: "it is not a zip archive", zh: "它不是 zip 压缩包" });
  const [bytes, offset] = [tail.readUInt32LE(at + 12), tail.readUInt32LE(at + 16)];
  // A program may stand before the archive. Offsets then count from the start of the archive or of the file.
  for (const from of [offset, size - tail.length + at - bytes]) {
    const directory = from < 0 || from + bytes > size ? null : await read(file, from, from + bytes);
    if (directory !== null && (bytes === 0 || isEntry(directory, 0))) return { directory, shift: from - offset };
  }
  throw invalidJarError(path, { en: "its list of files is broken", zh: "它的文件列表已损坏" });
}

/** Returns where each file's record begins, by its name. */
function parseEntries(directory: Buffer): Map<string, number> {
  const entries = new Map<string, number>();
  for (let at = 0; isEntry(directory, at); ) {
    const [name, extra, comment] = [28, 30, 32].map((field) => directory.readUInt16LE(at + field)) as number[];
    entries.set(directory.toString("utf8", at + entry.bytes, at + entry.bytes + (name ?? 0)), at);
    at += entry.bytes + (name ?? 0) + (extra ?? 0) + (comment ?? 0);
  }
  return entries;
}

function isEntry(directory: Buffer, at: number): boolean {
  return at + entry.bytes <= directory.length && directory.readUInt32LE(at) === entry.signature;
}

function encodeSignature(signature: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(signature);
  return bytes;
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

function invalidJarError(
  path: string,
  why: { readonly en: string; readonly zh: string },
  cause?: unknown,
): StormLabError {
  return new StormLabError({
    code: "SL-JAR",
    what: { en: `${path} is not a jar`, zh: `${path} 不是 jar` },
    why,
    hint: {
      en: "build it again, for example with mvn package, and give the path of the jar",
      zh: "重新构建它（例如 mvn package），再指定 jar 的路径",
    },
    exitCode: exitCodes.usage,
    cause,
  });
}
