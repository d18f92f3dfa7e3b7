/**
 * Watches a worker's memory: it warns at 80 % of a limit, and tells when the worker must end.
 * Both name the largest state.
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
   * The limit for the objects and buffers of all threads.
   * Null means that only the limits of V8 and of the machine count.
   */
  readonly limitMb: number | null;
  readonly worker: {
    /** The heap limit of its further threads. Null means that it has none. */
    readonly threadHeapMbMax: number | null;
    /** Returns the memory of each thread, the first one first. */
    gatherMemory(collectsGarbage: boolean): Promise<readonly ThreadMemory[]>;
  };
  onWarning(problem: MemoryProblem): void;
  /** Called once. The watch has ended then. */
  onFull(problem: MemoryProblem): void;
}

/** The used share of the nearest limit, after a collection. */
interface Reading {
  readonly share: number;
  readonly atMs: number;
}

const checkMs = 250;
const warningShare = 0.8;
/**
 * Beyond this share of its heap, V8 does little but collect garbage, and then ends the process without a
 * word about the state.
 */
const fullHeapShare = 0.95;
/** `storm-lab status` shows an error for ten minutes. */
const warnAgainMs = 5 * 60_000;
/**
 * Near a limit, collecting garbage for the watch takes at most this share of the time, unless the memory grows fast.
 */
const timeShareMax = 0.1;
const megabyte = 1024 * 1024;

/** A check reads one number while the process is far from all limits. The simulated world has no memory to watch. */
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
    // Only what is left after a collection counts.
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
    await check().catch((error: unknown) => log.debug(`The memory was not checked: ${getErrorMessage(error)}`));
    isChecking = false;
  });
  return { cancel };
}

/** Turns V8's error for a full `Map` or `Set` into one that says what to do. Any other value stays as it is. */
export function explainFullMap(thrown: unknown): unknown {
  if (!(thrown instanceof RangeError) || !/^(Map|Set) maximum size exceeded$/.test(thrown.message)) return thrown;
  const error = mapFullError(thrown.name, thrown.message);
  return Object.assign(error, { stack: thrown.stack });
}

/** The memory of the further threads shows in that of the process. */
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

/** Returns when the memory reaches the next threshold, if it goes on growing like this. */
function predictThresholdMs(before: Reading, now: Reading): number {
  const threshold = [warningShare, fullHeapShare, 1].find((share) => share > now.share);
  if (threshold === undefined || now.share <= before.share) return Number.POSITIVE_INFINITY;
  return now.atMs + ((threshold - now.share) / (now.share - before.share)) * (now.atMs - before.atMs);
}

function sumBytes(memory: readonly ThreadMemory[]): number {
  return memory.reduce((sum, { heapBytes, externalBytes }) => sum + heapBytes + externalBytes, 0);
}

/**
 * A further thread whose heap is full ends in good order by itself, and the system decides about the machine's memory.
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

/**
 * Large objects leave gaps that count for V8's limit. Gaps are worth a warning, but V8 may still close them,
 * so they end no worker.
 */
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
    en: "A Map, a Set or the state of one task has reached V8's limit of 16,777,216 keys. The worker ends.",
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
      en: "a Map or Set of one task cannot have more than 16,777,216 keys",
      zh: "一个 task 的 Map 或 Set 最多只能有 16,777,216 个 key",
    },
  }),
});
