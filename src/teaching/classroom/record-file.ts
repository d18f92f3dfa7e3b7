/** Stores one small record as JSON. The file is complete even after a power failure. */
import { isRecord } from "../../platform/base/index.ts";
import {
  dataFormats,
  makeDurableDirectory,
  type Runtime,
  replaceFile,
  requireDataFormat,
} from "../../runtime/index.ts";
import { parseJson } from "./student.ts";

/** Returns null when there is no file, or a damaged one. Throws SL-DATA-FORMAT. */
export async function readRecord({ fs }: Runtime, path: string): Promise<Readonly<Record<string, unknown>> | null> {
  if ((await fs.stat(path)) === null) return null;
  const value = parseJson(new TextDecoder().decode(await fs.readFile(path)));
  if (!isRecord(value) || value.v === undefined) return null;
  requireDataFormat("classRecord", value.v, path);
  return value;
}

/** Several commands of a student may write the same record at the same time. */
export async function writeRecord(
  { fs, processes }: Runtime,
  folder: string,
  name: string,
  record: object,
): Promise<void> {
  await makeDurableDirectory(fs, folder);
  const bytes = new TextEncoder().encode(`${JSON.stringify({ v: dataFormats.classRecord, ...record })}\n`);
  await replaceFile(fs, `${folder}/${name}`, bytes, `.${processes.pid}`);
}
