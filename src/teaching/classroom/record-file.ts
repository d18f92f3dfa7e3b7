/** Stores one small record as JSON. The file is complete even after a power failure. */

import * as z from "zod";
import { defineError, exitCodes, type StormLabError } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import {
  dataFormats,
  makeDurableDirectory,
  type Runtime,
  readTextIfExists,
  replaceFile,
  requireDataFormat,
} from "../../runtime/index.ts";
import { parseJson } from "./fields.ts";
import { generateId } from "./identity.ts";

const versioned = z.looseObject({ v: z.number() });

/** Returns null if the file is missing. Throws SL-CLASS-DAMAGED and SL-DATA-FORMAT. */
export async function readRecord<T>({ fs }: Runtime, path: string, schema: z.ZodType<T>): Promise<T | null> {
  const text = await readTextIfExists(fs, path);
  if (text === null) return null;
  // Notepad may add a byte order mark, which `trim` removes.
  const value = parseJson(versioned, text.trim());
  if (value !== null) requireDataFormat("classRecord", value.v, path);
  const record = schema.safeParse(value);
  if (!record.success) throw damagedError(path);
  return record.data;
}

/** Treats a damaged record as missing, and rethrows other errors. Use it for records that the next join recreates. */
export function ignoreDamaged(error: unknown): null {
  if (damagedError.is(error)) return null;
  throw error;
}

export function writeRecord(runtime: Runtime, path: string, record: object): Promise<void> {
  return writeDurably(runtime, path, Buffer.from(`${JSON.stringify({ v: dataFormats.classRecord, ...record })}\n`));
}

/** Replaces a file atomically, and creates its folder. Several processes may write the same file at once. */
export async function writeDurably(runtime: Runtime, path: string, bytes: Uint8Array): Promise<void> {
  await makeDurableDirectory(runtime.fs, dirname(path));
  await replaceFile(runtime.fs, path, bytes, `.${generateId(runtime, 4)}.tmp`);
}

/** Returns true if a power failure has left unwritten sectors in a line. They read as zeros. */
export function hasHole(line: string): boolean {
  return line.includes("\0");
}

/** Notes are known by their line numbers, so a damaged line must be emptied instead of deleted. */
export function damagedNoteError(path: string, line: number): StormLabError {
  return damagedError(path, {
    en:
      `restore the file from a backup, or delete the text of line ${line} and leave the line empty; afterwards, ` +
      "repeat the message, removal or PIN reset that it recorded",
    zh: `请从备份恢复该文件，或清空第 ${line} 行的内容并保留空行；然后重新执行该行记录的广播、移除或 PIN 重置`,
  });
}

export function damagedLineError(path: string, line: number): StormLabError {
  return damagedError(path, {
    en:
      `stop \`class serve\`, then delete line ${line} of the file or restore it from a backup; afterwards, have the ` +
      "student named on line 1 join again from the computer that they last used",
    zh: `请停止 \`class serve\`，删除该文件的第 ${line} 行或从备份恢复，再让第 1 行记录的学生在上次使用的电脑上重新加入`,
  });
}

export const damagedError = defineError({
  code: "SL-CLASS-DAMAGED",
  meaning: {
    en: "A file that contains class settings, marks or a student's record is damaged.",
    zh: "保存课堂设置、成绩或学生记录的文件已损坏。",
  },
  hint: {
    en:
      "Restore the file from a backup, or delete it; the students' files are not affected. After deleting marks, run " +
      "`grade` again. After deleting a student's record, have the student join again from the computer that they " +
      "last used. After deleting class.json, start the class again with the same name, roster and labs, and reset each " +
      "PIN.",
    zh:
      "从备份恢复这个文件，或者删除它；学生的文件不受影响。删除成绩文件后，请重新运行 grade。" +
      "删除学生记录后，请让这名学生在上次用的电脑上重新加入。" +
      "删除 class.json 后，请用原来的名字、名单和实验重新开放课堂，并重置每个人的 PIN。",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string, hint?: Text) => ({
    what: { en: `${path} is damaged`, zh: `${path} 已损坏` },
    why: {
      en: "the file was edited or only partly copied, or the disk failed",
      zh: "文件被修改过、复制不完整，或磁盘发生故障",
    },
    ...(hint && { hint }),
  }),
});
