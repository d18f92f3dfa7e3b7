/** Extends the shutdown timeout of a worker that is saving large results. */
import { type Runtime, readTextIfExists, stretchTimeout } from "../../runtime/index.ts";
import { savingFile } from "./node-paths.ts";

/** Saving needs a timeout because published values come from user code, which may never return. */
export const savingTimeoutMs = 60_000;

/**
 * Returns the milliseconds to add to a worker's shutdown timeout: 0 before it starts saving results, `savingTimeoutMs`
 * while it saves, and the actual duration afterwards. `home` is the worker's folder.
 */
export async function readSavingMs({ fs, timers }: Runtime, home: string): Promise<number> {
  const text = await readTextIfExists(fs, `${home}/${savingFile}`);
  return text === "" ? stretchTimeout(timers, savingTimeoutMs) : Number(text);
}
