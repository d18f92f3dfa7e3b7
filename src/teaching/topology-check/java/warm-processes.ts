/** Decides which runs of a check can reuse (warm) JVMs, and which waits it can skip. See docs/design/check.md. */
import type { ProgramCode } from "../../../java/index.ts";
import { isStormLabError } from "../../../platform/base/index.ts";
import type { RunRecord } from "../runner.ts";
import type { ProcessKind } from "./worker-pool.ts";

/**
 * Calls that prevent JVM reuse, because their effect outlives a class loader, or because they look for the user's
 * classes on the system class path.
 */
const processWideCalls = [
  /^java\/lang\/(System\.(set|clearProperty|getProperties|load)|Runtime\.(load|exec)|ProcessBuilder|ClassLoader\.getSystem)/,
  /^(org\/apache\/storm|stormlab)\/.*ShellSpout\./,
  /^javax?\/.*\.(setDefault\w*|addProvider|addHandler|registerMBean):/,
  /^java\/nio\/channels\/\w*FileChannel\.(lock|tryLock|map):/,
  /^org\/apache\/(logging\/log4j\/core|storm\/utils\/(RegisteredGlobalState|ServiceRegistry))/,
  /^org\/apache\/storm\/(task\/TopologyContext\.addTaskHook|.*State(Serializer|Encoder)\.)/,
];

const clockCalls = [
  /^java\/lang\/(System\.(currentTimeMillis|nanoTime)|management\/)/,
  /^java\/(time\/(Clock\.|.*\.now:)|util\/(Date\.<init>:\(\)|\w*Calendar\.))/,
  /^org\/apache\/storm\/(utils\/(Time\.(?!sleep)|TimeCacheMap)|shade\/.*(Cache|RateLimiter|Stopwatch))/,
  /^(com\/codahale|org\/apache\/commons\/lang3?\/time)\//,
];

/** Returns true if the program's own code uses something that all workers of a process would share. */
export function usesProcessState({ own }: ProgramCode["calls"]): boolean {
  return hasCall([...own], processWideCalls);
}

/** Returns true if the program or one of its libraries may read the clock. */
export function readsClock({ own, libraries }: ProgramCode["calls"]): boolean {
  return hasCall([...own, ...libraries], clockCalls);
}

/** Repeats a run in fresh JVMs if it throws in a warm one, because the class loader may be the cause. */
export class ProcessChoice {
  #kind: ProcessKind;
  /** The exceptions that were reproduced in fresh JVMs. */
  readonly #confirmed = new Set<string>();

  constructor(kind: ProcessKind) {
    this.#kind = kind;
  }

  async run(signal: AbortSignal, runIn: (kind: ProcessKind) => Promise<RunRecord>): Promise<RunRecord> {
    if (this.#kind === "new") return runIn("new");
    const warm = await runIn("warm").catch((error: unknown) => {
      // An endless loop has nothing to do with the class loader.
      if (isStormLabError(error, "SL-CHECK-STOPPED")) throw error;
      return null;
    });
    signal.throwIfAborted();
    if (warm !== null && this.#isConfirmed(warm)) return warm;
    const record = await runIn("new");
    for (const error of listErrors(record)) this.#confirmed.add(error);
    if (warm === null || !this.#isConfirmed(warm)) this.#kind = "new";
    return record;
  }

  #isConfirmed(record: RunRecord): boolean {
    return listErrors(record).every((error) => this.#confirmed.has(error));
  }
}

function listErrors({ events }: RunRecord): string[] {
  return events.flatMap((event) => (event.kind === "error" ? [event.text] : []));
}

function hasCall(calls: readonly string[], patterns: readonly RegExp[]): boolean {
  return patterns.some((pattern) => calls.some((call) => pattern.test(call)));
}
