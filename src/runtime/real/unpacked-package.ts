/**
 * Unpacks the files that the single executable must provide on disk, such as the labs. This happens on first use, once
 * per user and build.
 */

import { createHash } from "node:crypto";
import { lstatSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { defineError, exitCodes, getErrorMessage, verbatim } from "../../platform/base/index.ts";
import { dirname, join } from "../../platform/base/paths.ts";
import { readEmbeddedFiles } from "./embedded-files.ts";

/** Unpacks the files if necessary, and returns their folder. Throws SL-PACKAGE-UNPACK. */
export function ensureUnpackedPackage(): string {
  const files = readEmbeddedFiles("package");
  const digest = createHash("sha256");
  for (const [path, bytes] of files) digest.update(`${path}\0${bytes.length}\0`).update(bytes);
  const name = `package-${digest.digest("hex").slice(0, 16)}`;
  const refusals: string[] = [];
  for (const home of listCacheFolders()) {
    try {
      return unpackInto(home, name, files);
    } catch (error) {
      refusals.push(getErrorMessage(error));
    }
  }
  throw packageUnpackError(refusals);
}

function listCacheFolders(): string[] {
  const { XDG_CACHE_HOME: cache = "" } = process.env;
  return [
    join(cache.startsWith("/") ? cache : join(homedir(), ".cache"), "storm-lab"),
    join(tmpdir(), `storm-lab-${process.getuid?.() ?? 0}`),
  ];
}

/** Unpacks atomically into a folder named after the content's hash, so an existing folder can be reused. */
function unpackInto(home: string, name: string, files: ReadonlyMap<string, Uint8Array>): string {
  mkdirSync(home, { recursive: true, mode: 0o700 });
  const { uid, mode } = lstatSync(home);
  // Code is loaded from this folder, so nobody else may write to it.
  if (uid !== process.getuid?.() || (mode & 0o022) !== 0) throw new Error(`others can write to ${home}`);
  const folder = join(home, name);
  if (isFolder(folder)) return folder;
  const aside = mkdtempSync(join(home, "new-"));
  try {
    for (const [path, bytes] of files) {
      mkdirSync(dirname(join(aside, path)), { recursive: true });
      writeFileSync(join(aside, path), bytes);
    }
    renameSync(aside, folder);
  } catch (error) {
    rmSync(aside, { recursive: true, force: true });
    // The rename may fail because another process has unpacked the files first.
    if (!isFolder(folder)) throw error;
  }
  return folder;
}

function isFolder(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

const packageUnpackError = defineError({
  code: "SL-PACKAGE-UNPACK",
  meaning: {
    en:
      "The single executable found no folder to unpack the labs and the web page into. It tries " +
      "~/.cache/storm-lab, then a temporary folder, and uses only a folder that nobody else can write to.",
    zh: "单文件版的 storm-lab 内置了实验和网页，但找不到可以解压它们的文件夹。它先尝试 ~/.cache/storm-lab，再尝试临时文件夹，并要求其他用户没有写权限。",
  },
  hint: { en: "Set XDG_CACHE_HOME to a folder of your own.", zh: "用 XDG_CACHE_HOME 指定一个你自己的文件夹。" },
  exitCode: exitCodes.preflight,
  describe: (refusals: readonly string[]) => ({
    what: { en: "the files of the labs and the web page cannot be written", zh: "无法写出实验和网页的文件" },
    why: verbatim(refusals.join("; ")),
    hint: {
      en: "name a folder where you can write: XDG_CACHE_HOME=/path storm-lab …",
      zh: "指定一个属于你自己、可以写入的文件夹：XDG_CACHE_HOME=/path storm-lab …",
    },
  }),
});
