/** Reads the memory of this thread and its process from V8 and the system. */
import { totalmem } from "node:os";
import { getHeapSpaceStatistics, getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { resourceLimits } from "node:worker_threads";
import type { MemoryUsage } from "../threads.ts";

let limits: Pick<MemoryUsage, "heapBytesMax" | "machineBytes"> | null = null;

export function readMemory(): MemoryUsage {
  const { used_heap_size: heapBytes, external_memory: externalBytes, heap_size_limit } = getHeapStatistics();
  limits ??= {
    heapBytesMax: findOldGenerationBytes() ?? heap_size_limit,
    // Without a container's limit, Node returns 0 or a huge number.
    machineBytes: Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY),
  };
  const oldSpaces = getHeapSpaceStatistics().filter(({ space_name }) => !space_name.startsWith("new_"));
  const heapPagesBytes = oldSpaces.reduce((sum, { space_size }) => sum + space_size, 0);
  return { heapBytes, heapPagesBytes, externalBytes, residentBytes: process.memoryUsage.rss(), ...limits };
}

export function collectGarbage(): void {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("globalThis.gc") as NodeJS.GCFunction | undefined;
  collect?.();
  // A second collection makes V8 finish freeing dead buffers, which it does in the background.
  collect?.({ type: "minor" });
}

/**
 * Finds the old generation's limit, which is what crashes a process. V8 reports only the total for both generations. A
 * command-line flag overrides a thread's own limit.
 */
function findOldGenerationBytes(): number | null {
  const flags = [process.env.NODE_OPTIONS ?? "", ...process.execArgv].join(" ");
  const [, flagMb] = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1) ?? [];
  const mb = Number(flagMb ?? resourceLimits.maxOldGenerationSizeMb ?? 0);
  return mb > 0 ? mb * 1024 * 1024 : null;
}
