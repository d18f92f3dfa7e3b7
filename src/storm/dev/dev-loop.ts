/** Runs a topology again whenever one of its source files is saved. */
import type { Runtime } from "../../runtime/index.ts";
import { FileWatcher } from "./file-watcher.ts";
import { RunProcess, type RunProcessOptions } from "./run-process.ts";

export type DevEvent =
  /** `changed` is empty for the first run. */
  | { readonly type: "runStarted"; readonly changed: readonly string[] }
  /**
   * The run has ended by itself, and has printed its result or its error. `signal`: the one that has ended its process.
   */
  | { readonly type: "runEnded"; readonly hasFailed: boolean; readonly signal: string | null };

export interface DevLoopOptions extends RunProcessOptions {
  /** Returns the files to watch. Each run adds those that it imports. It is called every second. */
  readonly listSources: () => Promise<readonly string[]>;
  /**
   * The process of the next run is started in advance, but only this long after a run has begun,
   * which needs the processor first.
   */
  readonly standbyAfterMs: number;
  readonly signal: AbortSignal;
  readonly onEvent: (event: DevEvent) => void;
}

/**
 * Resolves after `signal` is aborted, when no process of a run is left.
 * Two runs never overlap, since both may need the same port.
 */
export async function runDevLoop(runtime: Runtime, options: DevLoopOptions): Promise<void> {
  const { signal, onEvent } = options;
  const watcher = new FileWatcher(runtime, options.listSources);
  const spawn = () => RunProcess.spawn(runtime, options, (path) => watcher.add(path));
  const standby = new Standby(spawn);
  try {
    for (let changed: string[] = []; !signal.aborted; ) {
      const run = await standby.take();
      let isCurrent = true;
      onEvent({ type: "runStarted", changed });
      run.start();
      const timer = runtime.timers.after(options.standbyAfterMs, () => standby.prepare());
      void run.exited.then((status) => {
        if (!isCurrent || signal.aborted) return;
        onEvent({ type: "runEnded", hasFailed: status.code !== 0, signal: status.signal });
        standby.prepare();
      });
      try {
        changed = await watcher.waitForChange(signal);
        if (!signal.aborted) standby.prepare();
      } finally {
        isCurrent = false;
        timer.cancel();
        await run.stop();
      }
    }
  } finally {
    await standby.stop();
  }
}

/** Holds the process of the next run. */
class Standby {
  readonly #spawn: () => Promise<RunProcess>;
  #next: Promise<RunProcess | null> | null = null;

  constructor(spawn: () => Promise<RunProcess>) {
    this.#spawn = spawn;
  }

  /** If the start fails, `take` tries again, and throws the error. */
  prepare(): void {
    this.#next ??= this.#spawn().catch(() => null);
  }

  async take(): Promise<RunProcess> {
    const prepared = await this.#next;
    this.#next = null;
    return prepared === null || prepared.hasExited ? this.#spawn() : prepared;
  }

  async stop(): Promise<void> {
    await (await this.#next)?.stop();
  }
}
