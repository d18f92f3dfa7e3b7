/** Watches a file that may be created, deleted or replaced, by watching its folder. */
import { watch } from "node:fs";
import { basename, dirname } from "../../platform/base/paths.ts";

/** Returns null when this system cannot watch this folder. Watching does not keep the process alive. */
export function watchFile(file: string, changed: () => void): { close(): void } | null {
  const name = basename(file);
  try {
    const watcher = watch(dirname(file), { persistent: false }, (_event, of) => {
      if (of === null || of === name) changed();
    });
    // The watcher fails if its folder is deleted. Callers also poll the file.
    watcher.on("error", () => watcher.close());
    return watcher;
  } catch {
    return null;
  }
}
