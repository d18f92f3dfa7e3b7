/** Refuses a program that would garble a data file, by reading it as GBK or in Java's default charset, UTF-8. */
import { defineError, detectEncoding, exitCodes } from "../../platform/base/index.ts";
import { join, resolve } from "../../platform/base/paths.ts";
import { type FileSystem, readBytes } from "../../runtime/index.ts";
import type { JarFile } from "../bridge/jar-file.ts";
import { dataFile, type Needs } from "./find-needs.ts";

/** How much of a file is examined. */
const sampleBytes = 1024 * 1024;
/** How many files of a folder are examined. */
const folderFilesMax = 100;

/** Java's names for the detected encodings, other than UTF-16. */
const charsets: Readonly<Record<string, string>> = {
  "utf-8": "UTF-8",
  gb18030: "GB18030",
  big5: "Big5",
  "euc-kr": "EUC-KR",
};

/** The files' paths are relative to `folder`, or name resources of `jar`. Throws SL-JAVA-DATA-ENCODING. */
export async function requireReadableData(
  fs: FileSystem,
  { defaultCharsetFiles, gbkFiles }: Pick<Needs, "defaultCharsetFiles" | "gbkFiles">,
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
  const readAs = gbkFiles.length > 0 ? "GBK" : "UTF-8";
  const readable = readAs === "GBK" ? ["UTF-8", "GB18030", "UTF-16"] : ["UTF-8"];
  for (const path of (await Promise.all([...defaultCharsetFiles, ...gbkFiles].map(listFiles))).flat()) {
    // Best effort: a string that looks like a path may not be one.
    const bytes = (await readStart(fs, resolve(folder, path)).catch(() => null)) ?? jar?.read(path.replace(/^\//, ""));
    const charset = charsets[bytes ? detectEncoding(bytes) : "utf-8"] ?? "UTF-16";
    if (!readable.includes(charset)) throw dataEncodingError(path, charset, readAs);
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
    en: "A Java program would garble a data file, because the file isn't in UTF-8 and the program doesn't name its encoding.",
    zh: "数据文件不是 UTF-8 编码，而 Java 程序没有指定它的编码，读出来会是乱码。",
  },
  hint: {
    en: "Save the file as UTF-8, or name its encoding in the code that reads it.",
    zh: "请把文件保存为 UTF-8 编码，或在读取它的代码里指定编码。",
  },
  exitCode: exitCodes.usage,
  describe: (path: string, encoding: string, readAs: string) => {
    const reader = `new InputStreamReader(new FileInputStream(path), "${encoding}")`;
    const shown = encoding === "GB18030" ? "GBK" : encoding;
    return {
      what: {
        en: `${path} is in ${shown}, but the program reads text as ${readAs}`,
        zh: `${path} 是 ${shown} 编码的，但程序按 ${readAs} 读取文本`,
      },
      why: {
        en: "the code doesn't name this encoding, and storm-lab runs Java with UTF-8 as the default on every system",
        zh: "代码没有指定这种编码，而 storm-lab 在所有系统上都以 UTF-8 作为 Java 的默认编码",
      },
      hint: {
        en: `save the file as UTF-8, or read it with ${reader}`,
        zh: `请把文件保存为 UTF-8 编码，或改用 ${reader} 读取`,
      },
      details: { file: path, encoding },
    };
  },
});
