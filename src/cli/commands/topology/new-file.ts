/** Checks user-specified output paths, so that commands do not overwrite existing files. */
import { open } from "node:fs/promises";
import { defineError, exitCodes } from "../../../platform/base/index.ts";

const headBytes = 256;

/**
 * Throws SL-FILE-EXISTS if the file exists, unless its start matches `marker`, which identifies output from an earlier
 * run. Call this before doing any work.
 */
export async function requireNewFile(file: string, marker: RegExp | null = null): Promise<void> {
  await using before = await open(file, "r").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return null;
    throw fileExistsError(file);
  });
  if (before === null) return;
  try {
    const { bytesRead, buffer } = await before.read(Buffer.alloc(headBytes), 0, headBytes, 0);
    const head = buffer.toString("utf8", 0, bytesRead);
    if (marker === null || (head !== "" && !marker.test(head))) throw fileExistsError(file);
  } catch (error) {
    // Opening a folder succeeds, so a folder is detected only when reading it fails.
    if ((error as NodeJS.ErrnoException).code === "EISDIR") throw fileExistsError(file);
    throw error;
  }
}

const fileExistsError = defineError({
  code: "SL-FILE-EXISTS",
  meaning: { en: "The output file already exists.", zh: "输出文件已存在。" },
  hint: { en: "specify a different file name", zh: "请改用其他文件名" },
  exitCode: exitCodes.conflict,
  describe: (file: string) => ({
    what: { en: `${file} already exists`, zh: `${file} 已存在` },
    why: { en: "storm-lab does not overwrite your files", zh: "storm-lab 不会覆盖你的文件" },
  }),
});
