/** Stores one small record as JSON. The file is complete even after a power failure. */

import * as z from "zod";
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { dirname } from "../../platform/base/paths.ts";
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

export const damagedError = defineError({
  code: "SL-CLASS-DAMAGED",
  meaning: {
    en: "A file with a class's settings, marks or a student's record is damaged.",
    zh: "保存课堂设置、成绩或学生记录的文件已损坏。",
  },
  hint: {
    en:
      "Restore the file from a backup, or delete it; the students' files stay. After deleting marks, run grade again. " +
      "After deleting a student's record, let the student join again on their last computer. " +
      "After deleting class.json, serve the class with its name, roster and labs, and reset each PIN.",
    zh:
      "从备份恢复这个文件，或者删除它；学生的文件不受影响。删除成绩文件后，请重新运行 grade。" +
      "删除学生记录后，请让这名学生在上次用的电脑上重新加入。" +
      "删除 class.json 后，请用原来的名字、名单和实验重新开放课堂，并重置每个人的 PIN。",
  },
  exitCode: exitCodes.conflict,
  describe: (path: string, line?: number) => ({
    what: { en: `${path} is damaged`, zh: `${path} 已损坏` },
    why: {
      en: "it was edited or copied incompletely, or the disk has failed",
      zh: "它被改动过、没有复制完整，或者磁盘出了故障",
    },
    ...(line !== undefined && {
      hint: {
        en:
          `stop class serve, and delete line ${line} of the file, or restore it from a backup; ` +
          "then let the student named in line 1 join again on their last computer",
        zh: `停止 class serve，删除这个文件的第 ${line} 行，或从备份恢复；再让第 1 行里的学生在上次用的电脑上重新加入`,
      },
    }),
  }),
});
