/** Stores one small record as JSON. The file is complete even after a power failure. */
import * as z from "zod";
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

/** Returns null if the file is missing or damaged. Throws SL-DATA-FORMAT. */
export async function readRecord<T>({ fs }: Runtime, path: string, schema: z.ZodType<T>): Promise<T | null> {
  const value = parseJson(versioned, (await readTextIfExists(fs, path)) ?? "null");
  if (value === null) return null;
  requireDataFormat("classRecord", value.v, path);
  return schema.safeParse(value).data ?? null;
}

export function writeRecord(runtime: Runtime, path: string, record: object): Promise<void> {
  return writeDurably(runtime, path, Buffer.from(`${JSON.stringify({ v: dataFormats.classRecord, ...record })}\n`));
}

/** Replaces a file atomically, and creates its folder. Several processes may write the same file at once. */
export async function writeDurably(runtime: Runtime, path: string, bytes: Uint8Array): Promise<void> {
  await makeDurableDirectory(runtime.fs, dirname(path));
  await replaceFile(runtime.fs, path, bytes, `.${generateId(runtime, 4)}.tmp`);
}
