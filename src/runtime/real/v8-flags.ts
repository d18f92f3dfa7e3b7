/**
 * Sets V8 flags after the program has loaded. On the command line, most flags would invalidate all cached bytecode,
 * including Node's own.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { isMainThread } from "node:worker_threads";

/** Sets a flag. Does nothing in a worker thread, because flags apply to the whole process. */
export function setV8Flag(flag: string): void {
  if (!isMainThread) return;
  // Tell the code cache of dist/ to save itself before the flag changes.
  (process as NodeJS.EventEmitter).emit("storm-lab:v8-flag");
  setFlagsFromString(flag);
}

/** Collects all garbage, and gives the free memory back to the system. It takes up to a tenth of a second. */
export function releaseMemory(): void {
  setV8Flag("--expose-gc");
  (runInNewContext("globalThis.gc") as NodeJS.GCFunction | undefined)?.({ type: "major", flavor: "last-resort" });
}
