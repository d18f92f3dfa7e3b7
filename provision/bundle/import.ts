/** Unpacks a bundle that export has written. It checks everything first, and unpacks either all or nothing. */

import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { exitCodes, must, type StormLabError } from "../../src/platform/base/index.ts";
import { readTar, type TarFile } from "../../src/platform/base/tar.ts";
import { listZipEntries, readZipEntry } from "../../src/platform/base/zip-archive.ts";
import type { FileSystem } from "../../src/runtime/index.ts";
import { isSafePath, writeTarFiles } from "../../src/tools/index.ts";
import type { ProvisionContext } from "../index.ts";
import { installJdkFiles } from "./bundled-jdk.ts";
import { installMavenFiles } from "./bundled-maven.ts";
import { excludeSoftware, installSoftware } from "./bundled-software.ts";
import { bundleDamagedError, invalidBundleError, pathOccupiedError } from "./errors.ts";
import type { Installation } from "./installation.ts";

/** A bundle has some 200 MB, 500 MB with Java's files, and 400 MB more with two JDKs. */
const bytesMax = 2 * 1024 * 1024 * 1024;

/** A zip begins with "PK". */
const zipStart = 0x50;

export interface ImportOptions {
  /** The absolute path of the archive. */
  readonly file: string;
  /** The absolute path of the folder to unpack into. It must be new or empty. */
  readonly folder: string;
}

export interface ImportResult {
  readonly folder: string;
  /** The number of files in the folder. */
  readonly files: number;
  /** The folders of Apache's programs that the bundle has carried. */
  readonly software: readonly string[];
  /** Maven's local repository. Null means that the bundle has no files for Maven. */
  readonly maven: string | null;
  /** The folder of the JDK that was installed. Null means that the bundle has none, or this machine needs none. */
  readonly jdk: string | null;
}

/**
 * Checks a bundle and unpacks it.
 * Throws SL-BUNDLE-EXISTS and SL-BUNDLE-DAMAGED, in both cases before it writes anything. Throws SL-JDK-UNPACK.
 */
export async function importBundle(
  context: ProvisionContext,
  installation: Installation,
  { file, folder }: ImportOptions,
): Promise<ImportResult> {
  const { fs } = installation;
  if ((await fs.stat(folder)) !== null && !(await isEmpty(fs, folder))) throw pathOccupiedError(folder);
  const archive = await fs.readFile(file).catch((error: Error) => Promise.reject(bundleUnreadableError(file, error)));
  const carried = readVerifiedFiles(file, archive);
  const software = await installSoftware(context, carried);
  const maven = await installMavenFiles(context, installation, carried);
  const files = excludeSoftware(carried);
  const partial = `${folder}.${context.runtime.processes.pid}`;
  try {
    await writeTarFiles(fs, files, partial);
    // A rename replaces an empty folder, and fails if somebody has put a file there meanwhile.
    await fs.rename(partial, folder);
  } catch (error) {
    await fs.remove(partial);
    throw error;
  }
  // The rest is of use even if this fails.
  const jdk = await installJdkFiles(context, installation.system, carried);
  return { folder, files: files.length, software, maven, jdk };
}

/** Throws SL-BUNDLE-DAMAGED. */
export function readVerifiedFiles(file: string, archive: Uint8Array): TarFile[] {
  const files = archive[0] === zipStart ? readZip(file, archive) : readTar(decompress(file, archive));
  if (files === null)
    throw bundleDamagedError(file, {
      en: "the archive does not end as it should, or holds more than plain files",
      zh: "压缩包的结尾不正常，或者里面不只有普通文件",
    });
  const sums = files.find(({ path }) => path === "SHA256SUMS");
  if (sums === undefined) throw bundleDamagedError(file, { en: "it has no SHA256SUMS", zh: "它没有 SHA256SUMS" });
  const lines = Buffer.from(sums.bytes)
    .toString("utf8")
    .split("\n")
    .filter((line) => line !== "");
  const expected = new Map(lines.map((line) => [line.slice(66), line.slice(0, 64)]));
  const carried = files.filter((one) => one !== sums);
  const unsafe = carried.find(({ path }) => !isSafePath(path));
  if (unsafe !== undefined)
    throw bundleDamagedError(file, {
      en: `${JSON.stringify(unsafe.path)} would be outside the folder`,
      zh: `${JSON.stringify(unsafe.path)} 会落在文件夹之外`,
    });
  const changed = carried.find(
    ({ path, bytes }) => expected.get(path) !== createHash("sha256").update(bytes).digest("hex"),
  );
  if (changed !== undefined)
    throw bundleDamagedError(file, {
      en: `${changed.path} is not what was exported`,
      zh: `${changed.path} 与导出时的内容不同`,
    });
  const paths = new Set(carried.map(({ path }) => path));
  const missing = [...expected.keys()].find((path) => !paths.has(path));
  if (missing !== undefined) throw bundleDamagedError(file, { en: `${missing} is missing`, zh: `缺少 ${missing}` });
  if (paths.size !== carried.length)
    throw bundleDamagedError(file, { en: "a file is in it twice", zh: "有一个文件出现了两次" });
  return files;
}

function decompress(file: string, archive: Uint8Array): Uint8Array {
  try {
    return gunzipSync(archive, { maxOutputLength: bytesMax });
  } catch {
    throw bundleDamagedError(file, { en: "it is not a complete gzip file", zh: "它不是完整的 gzip 文件" });
  }
}

function readZip(file: string, archive: Uint8Array): TarFile[] {
  let bytesLeft = bytesMax;
  try {
    return must(listZipEntries(archive), "the list of files").map((entry) => {
      const bytes = must(readZipEntry(archive, entry, bytesLeft), "a file within the limit");
      bytesLeft -= bytes.length;
      return { path: entry.name, isExecutable: false, bytes };
    });
  } catch {
    throw bundleDamagedError(file, { en: "it is not a complete zip file", zh: "它不是完整的 zip 文件" });
  }
}

async function isEmpty(fs: FileSystem, folder: string): Promise<boolean> {
  return (await fs.stat(folder))?.kind === "directory" && (await fs.list(folder)).length === 0;
}

function bundleUnreadableError(file: string, error: NodeJS.ErrnoException): StormLabError {
  return invalidBundleError({
    what: { en: `${file} cannot be read (${error.code})`, zh: `无法读取 ${file}（${error.code}）` },
    why: {
      en: "it is not there, is a folder, or belongs to somebody else",
      zh: "它不存在、是个文件夹，或者属于别的用户",
    },
    hint: { en: "give the path of the archive that bundle export wrote", zh: "给出 bundle export 生成的压缩包的路径" },
    exitCode: exitCodes.usage,
  });
}
