/** Reads the record of a step. It is validated, since the student can edit the file. */
import * as z from "zod";
import { type FileSystem, readTextIfExists, requireDataFormat } from "../../runtime/index.ts";
import { getRecordPath, type StepRecord } from "../lab-engine/index.ts";
import { componentsSchema } from "./check-output.ts";

const text = z.object({ en: z.string(), zh: z.string() });

const recordSchema = z.object({
  atMs: z.number(),
  met: z.boolean(),
  seen: text,
  runs: z.array(z.object({ name: z.string(), components: componentsSchema, output: text })),
});

/** Returns null if the record is missing or damaged. Throws SL-DATA-FORMAT. */
export async function readStepRecord(fs: FileSystem, folder: string, step: string): Promise<StepRecord | null> {
  const path = getRecordPath(folder, step);
  const json = await readTextIfExists(fs, path);
  if (json === null) return null;
  let stored: { readonly v: number };
  try {
    stored = z.looseObject({ v: z.number() }).parse(JSON.parse(json));
  } catch {
    return null;
  }
  requireDataFormat("labProgress", stored.v, path);
  return recordSchema.safeParse(stored).data ?? null;
}
