/**
 * V8 rejects all cached bytecode, Node's own included, once one of most flags differs from its default.
 * So such flags are set after the program has loaded, and not on the command line.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { isMainThread } from "node:worker_threads";

/** Does nothing in a further thread, since flags belong to the whole process. */
export function setV8Flag(flag: string): void {
  if (!isMainThread) return;
  // The code cache of dist/ saves itself now.
  (process as NodeJS.EventEmitter).emit("storm-lab:v8-flag");
  setFlagsFromString(flag);
}

/** Collects all garbage, and gives the free memory back to the system. It takes up to a tenth of a second. */
export function releaseMemory(): void {
  setV8Flag("--expose-gc");
  (runInNewContext("globalThis.gc") as NodeJS.GCFunction | undefined)?.({ type: "major", flavor: "last-resort" });
}
