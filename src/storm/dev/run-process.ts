/**
 * Both ends of the channel between `storm-lab dev` and the process of one run. Each run has a process of its own, so that it gets fresh
 * modules, and so that code that hangs or crashes cannot end `dev`.
 */
import { type Child, type ParentChannel, type Runtime, withTimeout } from "../../runtime/index.ts";

type ToRun = { readonly type: "start" } | { readonly type: "stop" };
type FromRun = { readonly type: "source"; readonly path: string } | { readonly type: "stopping" };

/** A process that does not answer in this time is blocked by the user's code. */
const answerMs = 2000;
/** The time for `close` and `cleanup`. A run has its own shorter limits for them. */
const stopMs = 20_000;

export interface RunProcessOptions {
  /** The arguments of `storm-lab` that start the process. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** The process of one run, as `dev` sees it. It loads storm-lab, and then waits for `start`. */
export class RunProcess {
  hasExited = false;
  readonly exited: Child["exited"];
  readonly #runtime: Runtime;
  readonly #child: Child;
  readonly #answered = Promise.withResolvers<void>();
  #isStarted = false;

  /** `onSource` gets each source file that the run reads. */
  static async spawn(runtime: Runtime, options: RunProcessOptions, onSource: (path: string) => void) {
    const child = await runtime.processes.spawn({ program: "storm-lab", ...options, channel: true });
    return new RunProcess(runtime, child, onSource);
  }

  private constructor(runtime: Runtime, child: Child, onSource: (path: string) => void) {
    this.#runtime = runtime;
    this.#child = child;
    this.exited = child.exited.finally(() => {
      this.hasExited = true;
      this.#answered.resolve();
    });
    child.onMessage((received) => {
      // The user's code can send messages, too.
      const message = received as FromRun | null;
      if (message?.type === "source") onSource(message.path);
      if (message?.type === "stopping") this.#answered.resolve();
    });
  }

  start(): void {
    this.#isStarted = true;
    this.#child.send({ type: "start" } satisfies ToRun);
  }

  /** Ends the run in order, or else by SIGKILL. Resolves when the process has ended. */
  async stop(): Promise<void> {
    const { timers } = this.#runtime;
    const kill = () => this.#child.signal("SIGKILL");
    this.#child.send({ type: "stop" } satisfies ToRun);
    await withTimeout(timers, this.#isStarted ? answerMs : stopMs, this.#answered.promise, kill);
    await withTimeout<unknown>(timers, stopMs, this.exited, kill);
    await this.exited;
  }
}

/** `dev`, as the process of a run sees it. */
interface RunControl {
  /** Resolves when the run may read the user's files. */
  readonly started: Promise<void>;
  /** Aborted when the run must end. That may come before its start. */
  readonly stopped: AbortSignal;
  /** Asks `dev` to watch this file. */
  readonly reportSource: (path: string) => void;
}

export function connectToDev(parent: ParentChannel): RunControl {
  const started = Promise.withResolvers<void>();
  const stopped = new AbortController();
  parent.onMessage((message) => {
    if ((message as ToRun).type === "start") return started.resolve();
    parent.send({ type: "stopping" } satisfies FromRun);
    stopped.abort();
  });
  return {
    started: started.promise,
    stopped: stopped.signal,
    reportSource: (path) => parent.send({ type: "source", path } satisfies FromRun),
  };
}
