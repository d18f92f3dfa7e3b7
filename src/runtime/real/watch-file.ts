/**
 * Reports changes of a file that may come, go and be replaced.
 * It watches the folder, since the file itself may not be there.
 */
import { watch } from "node:fs";
import { basename, dirname } from "../../platform/base/paths.ts";

/** Returns null when this system cannot watch this folder. Watching does not keep the process alive. */
export function watchFile(file: string, changed: () => void): { close(): void } | null {
  const name = basename(file);
  try {
    const watcher = watch(dirname(file), { persistent: false }, (_event, of) => {
      if (of === null || of === name) changed();
    });
    // The watcher ends with its folder. Callers check the file from time to time as well.
    watcher.on("error", () => watcher.close());
    return watcher;
  } catch {
    return null;
  }
}
