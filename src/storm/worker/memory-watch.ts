/**
 * Monitors a worker's memory. It warns at 80% of a limit and signals when memory runs out, naming the largest state.
 */

import { defineError, exitCodes, getErrorMessage, verbatim } from "../../platform/base/index.ts";
import { type MemoryUsage, type Runtime, Scope, type Timer } from "../../runtime/index.ts";
import type { LargestState, MemoryProblem } from "../conf/index.ts";
import type { StateSize } from "../executor/index.ts";

/** The memory of one thread, and the states of its tasks. */
export interface ThreadMemory extends MemoryUsage {
  readonly states: readonly StateSize[];
}

export interface MemoryWatchOptions {
  readonly runtime: Pick<Runtime, "clock" | "timers" | "threads" | "log">;
  /**
   * The limit for the objects and buffers of all threads. Null means that only the limits of V8 and of the machine
   * apply.
   */
  readonly limitMb: number | null;
  readonly worker: {
    /** The heap limit of the worker's additional threads, or null if it has none. */
    readonly threadHeapMbMax: number | null;
    /** Returns the memory of each thread, starting with the main thread. */
    gatherMemory(collectsGarbage: boolean): Promise<readonly ThreadMemory[]>;
  };
  onWarning(problem: MemoryProblem): void;
  /** Called once when memory runs out, after which monitoring stops. */
  onFull(problem: MemoryProblem): void;
}

/** Memory use after garbage collection, as a fraction of the closest limit. */
interface Reading {
  readonly share: number;
  readonly atMs: number;
}

const checkMs = 250;
const warningShare = 0.8;
/** Beyond this share of its heap, V8 does little but collect garbage, and then aborts without identifying the state. */
const fullHeapShare = 0.95;
/** The warning is repeated because `storm-lab status` shows an error for only ten minutes. */
const warnAgainMs = 5 * 60_000;
/** Near a limit, forced garbage collection takes at most this share of the time, unless the memory grows fast. */
const timeShareMax = 0.1;
const megabyte = 1024 * 1024;

/** Checks are cheap while the process is far from all limits. Does nothing in a simulated runtime. */
export function watchMemory(options: MemoryWatchOptions): Timer {
  const { runtime, limitMb, worker } = options;
  const { clock, threads, log } = runtime;
  if (threads.readMemory() === null) return { cancel: () => {} };
  const scope = new Scope(runtime);
  const cancel = () => void scope.close();
  let isChecking = false;
  let checkDueMs = 0;
  let warningDueMs = 0;
  let last: Reading = { share: 0, atMs: clock.monotonicMs() };
  const judge = (memory: readonly ThreadMemory[]) => ({
    full: findFull(memory, limitMb),
    low: clock.monotonicMs() < warningDueMs ? null : findLow(memory, limitMb),
  });
  const check = async (): Promise<void> => {
    const rough = judge(await worker.gatherMemory(false));
    if (rough.full === null && rough.low === null) return;
    // Collect garbage first, so that only live memory is measured.
    const startMs = clock.monotonicMs();
    const memory = await worker.gatherMemory(true);
    const reading = { share: computeShare(memory, limitMb), atMs: clock.monotonicMs() };
    checkDueMs = Math.min(startMs + (reading.atMs - startMs) / timeShareMax, predictThresholdMs(last, reading));
    last = reading;
    const { full, low } = judge(memory);
    if (scope.signal.aborted) return;
    if (full !== null) {
      cancel();
      options.onFull(full);
    } else if (low !== null) {
      warningDueMs = clock.monotonicMs() + warnAgainMs;
      options.onWarning(low);
    }
  };
  scope.every(checkMs, async () => {
    if (isChecking || clock.monotonicMs() < checkDueMs || !isNearLimit(options)) return;
    isChecking = true;
    await check().catch((error: unknown) => log.debug(`Could not check memory usage: ${getErrorMessage(error)}`));
    isChecking = false;
  });
  return { cancel };
}

/** Replaces V8's error for a full `Map` or `Set` with one that has a hint. Other values are returned unchanged. */
export function explainFullMap(thrown: unknown): unknown {
  if (!(thrown instanceof RangeError) || !/^(Map|Set) maximum size exceeded$/.test(thrown.message)) return thrown;
  const error = mapFullError(thrown.name, thrown.message);
  return Object.assign(error, { stack: thrown.stack });
}

/** Additional threads need no query, because their memory is included in the process's total. */
function isNearLimit({ runtime, limitMb, worker }: MemoryWatchOptions): boolean {
  const own = runtime.threads.readMemory();
  if (own === null) return false;
  const mbMax = Math.min(limitMb ?? Number.POSITIVE_INFINITY, worker.threadHeapMbMax ?? Number.POSITIVE_INFINITY);
  const bytesMax = Math.min(own.heapBytesMax, own.machineBytes, mbMax * megabyte);
  return Math.max(own.residentBytes, own.heapBytes + own.externalBytes) >= warningShare * bytesMax;
}

function computeShare(memory: readonly ThreadMemory[], limitMb: number | null): number {
  const ofConf = limitMb === null ? 0 : sumBytes(memory) / (limitMb * megabyte);
  return memory.reduce((share, thread) => Math.max(share, getOccupiedBytes(thread) / thread.heapBytesMax), ofConf);
}

/** Predicts when memory use will reach the next threshold at the current growth rate. */
function predictThresholdMs(before: Reading, now: Reading): number {
  const threshold = [warningShare, fullHeapShare, 1].find((share) => share > now.share);
  if (threshold === undefined || now.share <= before.share) return Number.POSITIVE_INFINITY;
  return now.atMs + ((threshold - now.share) / (now.share - before.share)) * (now.atMs - before.atMs);
}

function sumBytes(memory: readonly ThreadMemory[]): number {
  return memory.reduce((sum, { heapBytes, externalBytes }) => sum + heapBytes + externalBytes, 0);
}

/**
 * Checks whether the configured limit or the main thread's heap is exhausted. Other limits need no check: an additional
 * thread with a full heap fails cleanly, and the OS enforces the machine's limit.
 */
function findFull(memory: readonly ThreadMemory[], limitMb: number | null): MemoryProblem | null {
  return (
    findOverConf(memory, limitMb, 1) ?? findOverHeap(memory.slice(0, 1), fullHeapShare, ({ heapBytes }) => heapBytes)
  );
}

function findLow(memory: readonly ThreadMemory[], limitMb: number | null): MemoryProblem | null {
  const { residentBytes = 0, machineBytes = Number.POSITIVE_INFINITY } = memory[0] ?? {};
  if (residentBytes >= warningShare * machineBytes)
    return createProblem("machine", residentBytes, machineBytes, memory);
  return findOverConf(memory, limitMb, warningShare) ?? findOverHeap(memory, warningShare, getOccupiedBytes);
}

function findOverConf(memory: readonly ThreadMemory[], limitMb: number | null, share: number): MemoryProblem | null {
  const bytes = sumBytes(memory);
  if (limitMb === null || bytes < share * limitMb * megabyte) return null;
  return createProblem("conf", bytes, limitMb * megabyte, memory);
}

function findOverHeap(
  memory: readonly ThreadMemory[],
  share: number,
  getBytes: (thread: MemoryUsage) => number,
): MemoryProblem | null {
  const thread = memory.find((each) => getBytes(each) >= share * each.heapBytesMax);
  return thread === undefined ? null : createProblem("heap", getBytes(thread), thread.heapBytesMax, [thread]);
}

/** Includes fragmentation, which counts toward V8's limit. Used only for warnings, because V8 may still compact. */
function getOccupiedBytes({ heapBytes, heapPagesBytes }: MemoryUsage): number {
  return Math.max(heapBytes, heapPagesBytes);
}

function createProblem(
  limit: MemoryProblem["limit"],
  bytes: number,
  bytesMax: number,
  memory: readonly ThreadMemory[],
): MemoryProblem {
  const state = findLargestState(memory.flatMap(({ states }) => states));
  return { limit, usedMb: Math.round(bytes / megabyte), limitMb: Math.round(bytesMax / megabyte), state };
}

function findLargestState(states: readonly StateSize[]): LargestState | null {
  const sums = new Map<string, StateSize>();
  for (const state of states) {
    const id = JSON.stringify([state.componentId, state.name]);
    sums.set(id, { ...state, keys: (sums.get(id)?.keys ?? 0) + state.keys });
  }
  const [largest] = [...sums.values()].filter(({ keys }) => keys > 0).sort((a, b) => b.keys - a.keys);
  return largest ?? null;
}

const mapFullError = defineError({
  code: "SL-MAP-FULL",
  meaning: {
    en: "A Map, Set or state in a single task has reached the V8 limit of 16,777,216 keys. The worker exits.",
    zh: "一个 task 的 Map、Set 或状态达到了 V8 的上限 16,777,216 个 key。worker 会退出。",
  },
  hint: {
    en: "spread the keys over more tasks with a fields grouping, or remove keys that are no longer needed",
    zh: "用 fields grouping 把 key 分散到更多 task，或删除不再需要的 key",
  },
  exitCode: exitCodes.refused,
  describe: (name: string, message: string) => ({
    what: verbatim(`${name}: ${message}`),
    why: {
      en: "a Map or Set in a single task cannot hold more than 16,777,216 keys",
      zh: "一个 task 的 Map 或 Set 最多只能有 16,777,216 个 key",
    },
  }),
});
