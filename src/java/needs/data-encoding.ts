/** Refuses a program that would read a GBK or UTF-16 data file in Java's default charset, which is UTF-8 here. */
import { defineError, detectEncoding, exitCodes } from "../../platform/base/index.ts";
import { join, resolve } from "../../platform/base/paths.ts";
import { type FileSystem, readBytes } from "../../runtime/index.ts";
import type { JarFile } from "../bridge/jar-file.ts";
import { dataFile } from "./find-needs.ts";

/** How much of a file is examined. */
const sampleBytes = 1024 * 1024;
/** How many files of a folder are examined. */
const folderFilesMax = 100;

/** `paths` are relative to `folder`, or name resources of `jar`. Throws SL-JAVA-DATA-ENCODING. */
export async function requireUtf8Data(
  fs: FileSystem,
  paths: readonly string[],
  folder: string,
  jar: JarFile | undefined,
): Promise<void> {
  const listFiles = async (path: string) => {
    if (dataFile.test(path)) return [path];
    // Best effort: most strings are not folders.
    const names = await fs.list(resolve(folder, path)).catch(() => []);
    return names
      .filter((name) => dataFile.test(name))
      .slice(0, folderFilesMax)
      .map((name) => join(path, name));
  };
  for (const path of (await Promise.all(paths.map(listFiles))).flat()) {
    // Best effort: a string that looks like a path may not be one.
    const bytes = (await readStart(fs, resolve(folder, path)).catch(() => null)) ?? jar?.read(path.replace(/^\//, ""));
    const encoding = bytes ? detectEncoding(bytes) : "utf-8";
    if (encoding !== "utf-8") throw dataEncodingError(path, encoding === "gb18030" ? "GB18030" : "UTF-16");
  }
}

/** Returns null unless the path is a regular file. A sample of a large file ends with a line. */
async function readStart(fs: FileSystem, path: string): Promise<Uint8Array | null> {
  if ((await fs.stat(path))?.kind !== "file") return null;
  const file = await fs.open(path, "read");
  const bytes = await readBytes(file, 0, sampleBytes).finally(() => file.close());
  return bytes.length < sampleBytes ? bytes : bytes.subarray(0, bytes.lastIndexOf("\n") + 1);
}

const dataEncodingError = defineError({
  code: "SL-JAVA-DATA-ENCODING",
  meaning: {
    en: "A Java program names no encoding when it reads text, so it would garble a data file that isn't in UTF-8.",
    zh: "Java 程序读取文本时没有指定编码，不是 UTF-8 编码的数据文件会变成乱码。",
  },
  hint: {
    en: "Save the file as UTF-8, or name its encoding in the code that reads it.",
    zh: "请把文件保存为 UTF-8 编码，或在读取它的代码里指定编码。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, encoding: string) => {
    const reader = `new InputStreamReader(new FileInputStream(path), "${encoding}")`;
    const shown = encoding === "GB18030" ? "GBK" : encoding;
    return {
      what: {
        en: `${path} is in ${shown}, but the program reads text as UTF-8`,
        zh: `${path} 是 ${shown} 编码的，但程序按 UTF-8 读取文本`,
      },
      why: {
        en: "the code names no encoding, and storm-lab runs Java with UTF-8 as the default on every system",
        zh: "代码没有指定编码，而 storm-lab 在所有系统上都以 UTF-8 作为 Java 的默认编码",
      },
      hint: {
        en: `save the file as UTF-8, or read it with ${reader}`,
        zh: `请把文件保存为 UTF-8 编码，或改用 ${reader} 读取`,
      },
      details: { file: path, encoding },
    };
  },
});
