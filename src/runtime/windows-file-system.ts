/** Adapts a Windows file system to the contract of `FileSystem`. */
import { pause } from "./pause.ts";
import { type FileSystem, FsError, type Timers } from "./runtime.ts";

/**
 * The retry policy for busy files. Windows cannot replace or remove an open file, and indexers and virus scanners often
 * open files briefly.
 */
const busy = { codes: ["EPERM", "EBUSY", "EACCES"], attempts: 40, firstPauseMs: 5, pauseMsMax: 100 };

export function adaptToWindows(fs: FileSystem, timers: Timers): FileSystem {
  return {
    ...fs,
    rename: (from, to) => retryWhileBusy(timers, () => rename(fs, from, to)),
    remove: (path) => retryWhileBusy(timers, () => fs.remove(path)),
    link: (_target, path) =>
      Promise.reject(new FsError("EPERM", path, `EPERM: Windows lets only administrators make the link ${path}`)),
    // Windows cannot sync a folder, but NTFS journals all changes to folders.
    syncDirectory: async (path) => void (await fs.list(path)),
  };
}

/** Handles renaming onto a folder, which Windows rejects with the same error as for an open file. */
async function rename(fs: FileSystem, from: string, to: string): Promise<void> {
  try {
    await fs.rename(from, to);
  } catch (error) {
    if (!isBusy(error) || (await fs.stat(to))?.kind !== "directory") throw error;
    if ((await fs.stat(from))?.kind !== "directory") throw new FsError("EISDIR", to, `EISDIR: ${to}`);
    if ((await fs.list(to)).length > 0) throw new FsError("ENOTEMPTY", to, `ENOTEMPTY: ${to}`);
    await fs.remove(to);
    await fs.rename(from, to);
  }
}

/** Retries for about 3.5 s, and then throws the last error. */
async function retryWhileBusy(timers: Timers, action: () => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await action();
    } catch (error) {
      if (attempt === busy.attempts || !isBusy(error)) throw error;
      await pause(timers, Math.min(busy.firstPauseMs * 2 ** (attempt - 1), busy.pauseMsMax));
    }
  }
}

function isBusy(error: unknown): boolean {
  return error instanceof FsError && busy.codes.includes(error.code);
}
